//! A server's disc and a key's chip, which look the same on a ring and in buckets.

use super::super::canvas::Canvas;
use super::COLOURS;
use crate::colour::{filled, stroked};
use crate::flow::{Area, Point};
use crate::svg::{self, Style};
use crate::text_metrics::abbreviated;
use faultline_figure::ownership::Colour;
use faultline_sim::show::HashRing;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

/// The radius of a server's disc, and the least that has its name.
pub(crate) const DISC_PX: f64 = 15.0;
const NAMED_DISC_PX_MIN: f64 = 9.0;
pub(super) const CHIP_PX: f64 = 20.0;

pub(super) fn paint(owner: usize) -> Option<Colour> {
    Some(Colour((owner % COLOURS) as u8))
}

/// "S2"
pub(super) fn short_name(name: &Text) -> String {
    abbreviated(name).unwrap_or_else(|| name.en.chars().take(2).collect())
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Server {
    pub node: NodeId,
    /// It has none while it gets no keys, or has stopped.
    pub colour: Option<Colour>,
}

impl Server {
    pub fn of(ring: &HashRing, index: usize) -> Server {
        let owner = &ring.owners[index];
        Server { node: owner.node, colour: paint(index).filter(|_| owner.available && owner.outage.is_none()) }
    }

    pub fn draw(self, canvas: &mut Canvas, centre: Point, radius: f64) {
        let (body, ink) = if self.colour.is_some() { ("point", "held") } else { ("body fault", "key") };
        let area = Area::around(centre, (2.0 * radius, 2.0 * radius));
        svg::rect(&mut canvas.svg, &filled(body, self.colour), area, radius);

        if radius >= NAMED_DISC_PX_MIN {
            let style = Style { class: &format!("name small middle {ink}"), ..Style::NAME_ABOVE };
            let name = short_name(&canvas.name(self.node));
            style.write(&mut canvas.svg, (centre.x, centre.y + 4.2), &name, 2.0 * radius - 4.0);
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Emphasis {
    None,
    /// The last change has given it another owner. It is filled.
    Moved,
    /// Its owner has stopped. It is dashed like that owner's disc.
    Unreachable,
}

/// A key in its owner's colour. Without an owner it is dark.
pub(super) fn chip(owner: Option<u16>, emphasis: Emphasis, area: Area, words: &[&str]) -> String {
    let colour = owner.and_then(|owner| paint(owner.into()));
    let is_filled = emphasis == Emphasis::Moved || owner.is_none();
    let baseline = area.middle().y + 4.2;
    let mut text = String::new();
    let class = match emphasis {
        Emphasis::Unreachable => "body fault".to_owned(),
        _ if is_filled => filled("asks", colour),
        _ => stroked("hollow", colour),
    };
    svg::rect(&mut text, &class, area, area.height / 2.0);

    let ink = if is_filled { "held" } else { "" };
    match words {
        [only] => {
            let style = Style { class: &format!("name small middle {ink}"), ..Style::NAME_ABOVE };
            style.write(&mut text, (area.middle().x, baseline), only, area.width - 6.0);
        }
        [own, aside] => {
            svg::words(&mut text, &format!("name small {ink}"), area.x + 9.0, baseline, own);
            svg::words(&mut text, &format!("small end {ink}"), area.x + area.width - 9.0, baseline, aside);
        }
        _ => {}
    }
    text
}
