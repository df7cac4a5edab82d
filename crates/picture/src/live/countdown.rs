//! A node's lease or next timer: an arc that runs down, and the time that is left.

use super::geometry::ORIGIN;
use super::layout::Slot;
use super::{Key, Source, Sprite, node};
use crate::contents::write_row;
use crate::flow::{Area, Point};
use crate::path::written;
use faultline_protocol::card::{Field, FieldValue};
use faultline_sim::recorder::Status;
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text};
use std::f64::consts::TAU;

const EXPIRED: Text = Text::new("expired", "已到期");

pub(super) struct Dial {
    node: NodeId,
    slot: Slot,
    class: &'static str,
    name: Text,
    language: Language,
    ends_micros: f64,
    length_micros: f64,
    /// Where the time is written, if the card has a row for it.
    row: Option<Area>,
}

pub(super) struct Arc {
    pub class: &'static str,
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
        format!("<path class=\"dial {}\" d=\"M{x} {y}A{radius} {radius} 0 {is_large} 1 {to_x} {to_y}\"/>", self.class)
    }
}

impl Dial {
    pub fn of(source: &Source, node: NodeId, row: Option<Area>) -> Option<Dial> {
        let card = source.scene.cards.get(node.index());
        let is_paused = source.scene.nodes.get(node.index())?.status == Status::Paused;
        let lease = |Field { label, value }: &Field| match value {
            FieldValue::Lease(lease) if !is_paused => Some(("of-lease", label.clone(), lease.ends, lease.length)),
            _ => None,
        };
        let timer = source.moment.countdowns.get(node.index())?.as_ref();
        let timer = timer.map(|timer| ("of-timer", timer.name.clone(), timer.to, timer.to.since(timer.from)));
        let (class, name, ends, length) = card.and_then(|card| card.fields.iter().find_map(lease)).or(timer)?;

        Some(Dial {
            node,
            slot: source.layout.slots[node.index()],
            class,
            name,
            language: source.language,
            ends_micros: ends.as_micros() as f64,
            length_micros: length.as_micros().max(1) as f64,
            row,
        })
    }

    pub fn arc(&self, now_micros: f64) -> Arc {
        // An arc of a whole turn would not be drawn.
        let share = (self.left_micros(now_micros) / self.length_micros).min(0.995);
        let (centre, radius) = node::dial(self.slot.shape);
        Arc { class: self.class, centre: self.slot.centre + centre, radius, share }
    }

    fn left_micros(&self, now_micros: f64) -> f64 {
        (self.ends_micros - now_micros).max(0.0)
    }

    /// Two digits of the whole length are enough, and change seldom enough to be read.
    fn time_left(&self, now_micros: f64) -> Option<Sprite> {
        let row = self.row?;
        let unit = 10u64.pow((self.length_micros as u64).ilog10().saturating_sub(1));
        let left =
            match (self.left_micros(now_micros).ceil() as u64).next_multiple_of(unit).min(self.length_micros as u64) {
                0 => EXPIRED.in_language(self.language).to_owned(),
                micros => Span::micros(micros).short(),
            };

        let mut text = String::new();
        let timer = Text::new("timer", "定时器");
        let names = [&self.name, &timer].map(|name| name.in_language(self.language));
        write_row(&mut text, row, &names, &left, "key");
        Some(Sprite::new(Key::TimeLeft(self.node), self.slot.centre, &text))
    }
}

pub(super) fn draw(sprites: &mut Vec<Sprite>, dials: &[Dial], now_micros: f64) {
    let arcs: String = dials.iter().map(|dial| dial.arc(now_micros).path()).collect();

    sprites.push(Sprite::new(Key::Arcs, ORIGIN, &arcs));
    sprites.extend(dials.iter().filter_map(|dial| dial.time_left(now_micros)));
}
