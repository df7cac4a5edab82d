//! Time that runs down: a lease as a bar, and a pause or an awaited timer as an arc. Their words do not change meanwhile.

use super::layout::Shape;
use super::{Key, Source, Sprite, node};
use crate::colour::filled;
use crate::contents::Contents;
use crate::flow::{Area, Point};
use crate::path::written;
use crate::svg::{self, Style};
use faultline_sim::recorder::Status;
use faultline_sim::show::{self, StatusKind};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use std::f64::consts::TAU;

const BAR_PX: f64 = 6.0;
const LABEL: Style = Style { class: "key small end", ..Style::KEY };

#[derive(Clone, Copy)]
struct Interval {
    ends: Instant,
    length: Span,
}

impl Interval {
    /// How much of it is left, from 1 to 0.
    fn share(self, now_micros: f64) -> f64 {
        ((self.ends.as_micros() as f64 - now_micros) / self.length.as_micros().max(1) as f64).clamp(0.0, 1.0)
    }
}

pub(super) struct Dial {
    centre: Point,
    radius: f64,
    interval: Interval,
}

pub(super) struct Arc {
    pub centre: Point,
    pub radius: f64,
    /// The share of the circle, clockwise from the top.
    pub share: f64,
}

impl Arc {
    fn path(&self) -> String {
        let [from, to] = [0.0, self.share].map(|share| self.centre + Point::on_dial(share * TAU) * self.radius);
        let [x, y, radius, to_x, to_y] = [from.x, from.y, self.radius, to.x, to.y].map(written);
        let is_large = u8::from(self.share > 0.5);
        format!("<path class=\"dial\" d=\"M{x} {y}A{radius} {radius} 0 {is_large} 1 {to_x} {to_y}\"/>")
    }
}

impl Dial {
    /// A peer always shows its timer, which decides the next election. A client shows one while it waits, and any node its pause.
    pub fn of(source: &Source, node: NodeId) -> Option<Dial> {
        let slot = source.layout.slots[node.index()];
        let state = source.scene.nodes.get(node.index())?;
        let is_waiting =
            state.role_status.as_ref().is_some_and(|face| face.kind == StatusKind::Waiting) && source.load.is_none();
        let is_client = matches!(slot.shape, Shape::Client { .. });
        if slot.shape != Shape::Peer && state.status != Status::Paused && !(is_client && is_waiting) {
            return None;
        }

        let timer = source.moment.countdowns.get(node.index())?.as_ref()?;
        let (centre, radius) = node::dial(slot.shape);
        let interval = Interval { ends: timer.to, length: timer.to.since(timer.from) };
        Some(Dial { centre: slot.centre + centre, radius, interval })
    }

    pub fn arc(&self, now_micros: f64) -> Arc {
        // An arc of a whole turn would not be drawn.
        Arc { centre: self.centre, radius: self.radius, share: self.interval.share(now_micros).min(0.995) }
    }
}

pub(super) struct Lease {
    node: NodeId,
    centre: Point,
    track: Area,
    class: String,
    interval: Interval,
    /// The track with its label, while the lease runs and after it.
    still: [String; 2],
}

impl Lease {
    pub fn of(source: &Source, node: NodeId, contents: &Contents) -> Option<Lease> {
        let slot = source.layout.slots[node.index()];
        let (lease, name, row, colour) = match slot.shape {
            Shape::Card(card) => contents.lease(card.form.inner(card.frame()), card.columns)?,
            _ => return None,
        };

        let label = format!("{} {}", name.in_language(source.language), lease.length.short());
        let expired = Text::new("expired", "已过期");
        let labels = [&label, expired.in_language(source.language)];
        let label_px = LABEL.width(labels[0]).max(LABEL.width(labels[1])).min(0.75 * row.width);
        let track = Area { x: row.x + 4.0, y: row.y + 6.0, width: row.width - label_px - 12.0, height: BAR_PX };

        let still = labels.map(|label| {
            let mut text = String::new();
            LABEL.write(&mut text, (row.x + row.width - 4.0, row.y + 13.0), label, label_px);
            svg::rect(&mut text, &filled("mark tint", colour), track, BAR_PX / 2.0);
            text
        });
        let interval = Interval { ends: lease.ends, length: lease.length };
        Some(Lease { node, centre: slot.centre, track, class: filled("mark", colour), interval, still })
    }

    /// In the holder's tile of a queue, without words.
    pub fn in_tile((node, centre, track, lease): (NodeId, Point, Area, show::Lease)) -> Lease {
        let interval = Interval { ends: lease.ends, length: lease.length };
        Lease { node, centre, track, class: "remaining".to_owned(), interval, still: Default::default() }
    }

    fn sprite(&self, now_micros: f64) -> Sprite {
        let share = self.interval.share(now_micros);
        let mut text = self.still[usize::from(share == 0.0)].clone();
        svg::rect(
            &mut text,
            &self.class,
            Area { width: (self.track.width * share).ceil(), ..self.track },
            BAR_PX / 2.0,
        );
        Sprite::new(Key::TimeLeft(self.node), self.centre, &text)
    }
}

pub(super) fn draw(sprites: &mut Vec<Sprite>, dials: &[Dial], leases: &[Lease], now_micros: f64) {
    let arcs: String = dials.iter().map(|dial| dial.arc(now_micros).path()).collect();

    sprites.push(Sprite::new(Key::Arcs, Point::ORIGIN, &arcs));
    sprites.extend(leases.iter().map(|lease| lease.sprite(now_micros)));
}
