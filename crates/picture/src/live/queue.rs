//! Under load: the requests that a node serves, and those that wait for it. Each is a dot that moves up its queue.

use super::layout::Shape;
use super::{Key, Source, Sprite};
use crate::card::Form;
use crate::contents::Contents;
use crate::flow::{Area, Point};
use crate::svg;
use faultline_figure::load::Age;
use faultline_sim::show::contents::{Item, Mark};
use faultline_sim::trace::NodeId;

pub(super) const DOT_PX: f64 = 11.0;
const PITCH_PX: f64 = 14.0;
/// In a long queue the dots overlap. Those that would be closer than this are left out.
const PITCH_PX_MIN: f64 = 2.5;
const DUCT_PX: f64 = 20.0;

/// A request's class. Its age is also in the chart, and in the length of its queue.
pub(super) fn class(age: Option<Age>) -> &'static str {
    match age {
        Some(Age::Fresh) => "fresh",
        Some(Age::Waiting) => "aging",
        Some(Age::Late) => "late",
        None => "mark",
    }
}

pub(super) fn dot(class: &str, diameter: f64) -> String {
    let mut text = String::new();
    svg::rect(&mut text, class, Area::around(Point::ORIGIN, (diameter, diameter)), diameter / 2.0);
    text
}

/// The duct in which a node's requests wait, followed by the dots.
pub(super) fn draw(source: &Source, node: NodeId, contents: &Contents) -> Vec<Sprite> {
    let slot = source.layout.slots[node.index()];
    let Shape::Card(card) = slot.shape else { return Vec::new() };
    let Some((row, requests)) = contents.requests(card.form.inner(card.frame()), card.columns) else {
        return Vec::new();
    };
    let (waiting, serving): (Vec<&Item>, Vec<&Item>) = requests.iter().partition(|item| item.mark == Mark::Pending);

    let mut queue = Queue { source, node, centre: slot.centre, sprites: Vec::new() };
    let row = Area { y: row.y + 1.0, height: DUCT_PX, ..row };
    if card.queue_px > 0.0 {
        let duct = Area { x: slot.shape.body().x, y: -DUCT_PX / 2.0, width: card.queue_px - 1.0, height: DUCT_PX };
        queue.duct(duct, &waiting);
        queue.dots(duct, &waiting);

        let width = (serving.len() as f64 * PITCH_PX + DUCT_PX - PITCH_PX).min(row.width);
        queue.dots(Area::around(row.middle(), (width, DUCT_PX)), &serving);
    } else {
        if card.form != Form::Pipe {
            queue.duct(row, &waiting);
        }
        queue.dots(row, &requests);
    }
    queue.sprites
}

struct Queue<'a> {
    source: &'a Source<'a>,
    node: NodeId,
    centre: Point,
    sprites: Vec<Sprite>,
}

impl Queue<'_> {
    fn age(&self, request: &Item) -> Option<Age> {
        self.source.load?.age(request.subject, self.source.scene.at)
    }

    fn duct(&mut self, area: Area, waiting: &[&Item]) {
        let is_late = waiting.iter().any(|request| self.age(request) == Some(Age::Late));
        let mut text = String::new();
        svg::rect(&mut text, if is_late { "duct wrong" } else { "duct" }, area, area.height / 2.0);
        self.sprites.push(Sprite::new(Key::Queue(self.node), self.centre, &text));
    }

    /// From the right.
    fn dots(&mut self, area: Area, requests: &[&Item]) {
        let length = area.width - DUCT_PX;
        let pitch = (length / requests.len().saturating_sub(1).max(1) as f64).clamp(PITCH_PX_MIN, PITCH_PX);
        let first = self.centre + Point { x: area.x + area.width - DUCT_PX / 2.0, y: area.middle().y };

        // There is one more dot than pitches. The extra hundredth keeps a rounding error from dropping the last dot.
        for (place, request) in requests.iter().enumerate().take((length / pitch + 1.01) as usize) {
            // A retry has the number of its first attempt.
            let is_twin =
                |sprite: &&Sprite| matches!(sprite.key, Key::Queued(_, number, _) if number == request.subject.0);
            let key = Key::Queued(self.node, request.subject.0, self.sprites.iter().filter(is_twin).count() as u8);

            let at = first - Point { x: place as f64 * pitch, y: 0.0 };
            let outline = if pitch > 2.0 * PITCH_PX_MIN { "request-dot " } else { "" };
            let class = format!("{outline}{}", class(self.age(request)));
            self.sprites.push(Sprite::new(key, at, &dot(&class, DOT_PX + 1.0)));
        }
    }
}
