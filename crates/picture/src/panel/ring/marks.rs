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
    /// It has none while it gets no keys.
    pub colour: Option<Colour>,
}

impl Server {
    pub fn of(ring: &HashRing, index: usize) -> Server {
        let owner = &ring.owners[index];
        Server { node: owner.node, colour: paint(index).filter(|_| owner.available) }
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

/// A key in its owner's colour, around the origin. It is filled if it has moved. Without an owner it is dark.
pub(super) fn chip(owner: Option<u16>, has_moved: bool, size: (f64, f64), words: &[&str]) -> String {
    let colour = owner.and_then(|owner| paint(owner.into()));
    let is_filled = has_moved || owner.is_none();
    let area = Area::around(Point::ORIGIN, size);
    let mut text = String::new();
    let class = if is_filled { filled("asks", colour) } else { stroked("hollow", colour) };
    svg::rect(&mut text, &class, area, area.height / 2.0);

    let ink = if is_filled { "held" } else { "" };
    match words {
        [only] => {
            let style = Style { class: &format!("name small middle {ink}"), ..Style::NAME_ABOVE };
            style.write(&mut text, (0.0, 4.2), only, area.width - 6.0);
        }
        [own, aside] => {
            svg::words(&mut text, &format!("name small {ink}"), area.x + 9.0, 4.2, own);
            svg::words(&mut text, &format!("small end {ink}"), area.x + area.width - 9.0, 4.2, aside);
        }
        _ => {}
    }
    text
}
