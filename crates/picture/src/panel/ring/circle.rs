//! The ring itself: each arc has its owner's colour, the servers' points are on it, and the keys are inside. Positions run
//! clockwise from the top.

use super::super::canvas::Canvas;
use super::marks::{CHIP_PX, DISC_PX, Emphasis, Server, chip, paint};
use super::{COLOURS, KEYS_MAX, Lookup, Placed, colour, words};
use crate::colour::filled;
use crate::flow::{Area, Point};
use crate::path::{Path, written};
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use faultline_figure::ShownRun;
use faultline_protocol::placement::Keys;
use faultline_sim::sorted::sort_by_key;
use faultline_text::{Language, Text, say};
use std::f64::consts::TAU;

/// With more virtual nodes for each server, the arcs alone show them.
const POINTS_MAX: u32 = 8;
const POINT_PX: f64 = 17.0;
/// How far inside the ring a key with its name is, a key without, and a lookup's walk.
const CHIP_OFFSET_PX: f64 = -34.0;
const DOT_OFFSET_PX: f64 = -23.0;
const WALK_OFFSET_PX: f64 = -25.0;
const DOT_PX: f64 = 10.0;
/// The least radius that leaves room for words in the middle.
const WORDS_PX_MIN: f64 = 78.0;

/// Where a ring is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Circle {
    centre: Point,
    radius: f64,
}

fn angle(position: u64) -> f64 {
    position as f64 / 2f64.powi(64) * TAU
}

impl Circle {
    /// The largest ring in an area.
    pub fn fit(area: Area) -> Circle {
        Circle { centre: area.middle(), radius: (area.width.min(area.height) / 2.0 - DISC_PX - 1.0).max(1.0) }
    }

    pub(super) fn side(&self) -> f64 {
        2.0 * (self.radius + DISC_PX + 1.0)
    }

    /// The point at an angle, so many pixels outside the ring.
    fn point(&self, angle: f64, offset: f64) -> Point {
        self.centre + Point::on_dial(angle) * (self.radius + offset)
    }

    fn arc(&self, from: f64, to: f64, offset: f64) -> String {
        // An arc of a whole turn would not be drawn.
        let to = to.min(from + TAU - 0.005);
        let [start, end] = [from, to].map(|angle| self.point(angle, offset));
        let [x, y, radius, to_x, to_y] = [start.x, start.y, self.radius + offset, end.x, end.y].map(written);
        format!("M{x} {y}A{radius} {radius} 0 {} 1 {to_x} {to_y}", u8::from(to - from > TAU / 2.0))
    }

    /// The key that is nearest in direction to a point.
    pub fn key_near(&self, keys: &Keys, x: f64, y: f64) -> Option<usize> {
        let direction = (x - self.centre.x).atan2(self.centre.y - y);
        let nearness = keys.positions.iter().map(|position| (angle(*position) - direction).cos());
        nearness.enumerate().max_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(key, _)| key)
    }

    /// The ring alone, with its servers and keys, as SVG elements.
    pub fn draw(&self, run: &ShownRun, language: Language, placed: Placed) -> String {
        let mut canvas = Canvas::new(run, language);
        self.draw_band(&mut canvas.svg, placed);
        for (_, at, key) in self.keys(placed) {
            canvas.svg += &svg::moved(&key, at.x, at.y);
        }
        for (index, at) in self.servers(placed) {
            Server::of(placed.ring, index).draw(&mut canvas, at, DISC_PX);
        }
        canvas.svg
    }

    /// The walk of one of its keys, as SVG elements.
    pub fn lookup(&self, placed: Placed, key: usize) -> String {
        let mut text = String::new();
        if let Some(lookup) = Lookup::of_key(placed, key) {
            self.draw_lookup(&mut text, placed, &lookup);
        }
        text
    }

    /// Where each server is, if each has one point. Those that would touch make way for each other.
    pub(super) fn servers(&self, Placed { placement, .. }: Placed) -> Vec<(usize, Point)> {
        if placement.shares.iter().any(|share| share.points > 1) {
            return Vec::new();
        }
        let angles =
            spread(placement.arcs.iter().map(|arc| angle(arc.until)).collect(), (2.0 * DISC_PX + 2.0) / self.radius);
        placement.arcs.iter().zip(angles).map(|(arc, angle)| (arc.owner.into(), self.point(angle, 0.0))).collect()
    }

    /// The arcs, with a few virtual nodes as points, and many keys as ticks.
    pub(super) fn draw_band(&self, text: &mut String, placed @ Placed { keys, placement, .. }: Placed) {
        self.draw_arcs(text, placed);
        let most = placement.shares.iter().map(|share| share.points).max().unwrap_or(0);
        for arc in placement.arcs.iter().filter(|_| (2..=POINTS_MAX).contains(&most)) {
            let area = Area::around(self.point(angle(arc.until), 0.0), (POINT_PX, POINT_PX));
            svg::rect(text, &filled("point", paint(arc.owner.into())), area, POINT_PX / 2.0);
        }
        if keys.positions.len() > KEYS_MAX {
            self.draw_ticks(text, placed);
        }
    }

    /// One path for each owner, with no more pieces than the ring has pixels.
    fn draw_arcs(&self, text: &mut String, Placed { ring, placement, .. }: Placed) {
        let mut paths = vec![String::new(); ring.owners.len()];
        // Positions after the last virtual node belong to the first.
        let wrapped = placement.arcs.first().map(|first| (TAU, first.owner));
        let mut from = 0.0;
        for (to, owner) in placement.arcs.iter().map(|arc| (angle(arc.until), arc.owner)).chain(wrapped) {
            if let Some(path) = paths.get_mut(usize::from(owner))
                && (to - from) * self.radius >= 1.0
            {
                *path += &self.arc(from, to, 0.0);
                from = to;
            }
        }

        for (index, path) in paths.iter().enumerate().filter(|(_, path)| !path.is_empty()) {
            *text += &format!("<path class=\"arc {}\" d=\"{path}\"/>", colour(index));
            // An earlier owner has the same colour.
            if index >= COLOURS {
                *text += &format!("<path class=\"inlay\" d=\"{path}\"/>");
            }
        }
    }

    /// A tick for each key, long if it has moved: one path for each owner, and one tick where several would touch.
    fn draw_ticks(&self, text: &mut String, Placed { ring, keys, placement }: Placed) {
        const PITCH_PX: f64 = 2.5;
        for (class, has_moved, length) in [("stayed", false, 5.0), ("moved", true, 16.0)] {
            let mut is_taken = vec![false; (TAU * self.radius / PITCH_PX) as usize + 1];
            let mut paths: Vec<Path> = ring.owners.iter().map(|_| Path::default()).collect();
            for (key, (position, owner)) in keys.positions.iter().zip(&placement.now).enumerate() {
                let at = angle(*position);
                if placement.moved_from(key).is_some() == has_moved
                    && let Some(path) = owner.and_then(|owner| paths.get_mut(usize::from(owner)))
                    && let Some(is_taken) = is_taken.get_mut((at * self.radius / PITCH_PX) as usize)
                    && !std::mem::replace(is_taken, true)
                {
                    path.stroke(self.point(at, -8.0).pair(), self.point(at, -8.0 - length).pair());
                }
            }
            for (owner, path) in paths.into_iter().enumerate().filter(|(_, path)| !path.is_empty()) {
                svg::path(text, &format!("spoke {class} {}", colour(owner)), path);
            }
        }
    }

    /// The width of the keys' chips, if there is room for all their names.
    pub(super) fn named_px(&self, keys: &Keys) -> Option<f64> {
        if keys.positions.len() > KEYS_MAX || self.radius < 100.0 {
            return None;
        }
        let width = keys.labels.iter().map(|label| Style::NAME_ABOVE.width(label) + 9.0).fold(CHIP_PX, f64::max);
        (keys.positions.len() as f64 * (width + 1.0) <= TAU * (self.radius + CHIP_OFFSET_PX)).then_some(width)
    }

    /// Each of a few keys with its centre and its chip, which has its name if there is room.
    pub(super) fn keys(&self, placed @ Placed { keys, placement, .. }: Placed) -> Vec<(usize, Point, String)> {
        if keys.positions.len() > KEYS_MAX {
            return Vec::new();
        }
        let mut order: Vec<(usize, u64)> = keys.positions.iter().copied().enumerate().collect();
        sort_by_key(&mut order, |(_, position)| *position);

        let named_px = self.named_px(keys);
        let (size, offset) = match named_px {
            Some(width) => ((width, CHIP_PX - 2.0), CHIP_OFFSET_PX),
            None => ((DOT_PX, DOT_PX), DOT_OFFSET_PX),
        };
        let gap = (size.0 + 1.0) / (self.radius + offset).max(1.0);
        let angles = spread(order.iter().map(|(_, position)| angle(*position)).collect(), gap);

        let mut chips = Vec::new();
        for (&(key, _), angle) in order.iter().zip(angles) {
            let Some(owner @ Some(_)) = placement.now.get(key) else { continue };
            let label = [keys.labels[key].as_str()];
            let chip = chip(
                *owner,
                placed.emphasis(key),
                Area::around(Point::ORIGIN, size),
                &label[..usize::from(named_px.is_some())],
            );
            chips.push((key, self.point(angle, offset), chip));
        }
        chips
    }

    /// In the middle: how many fair shares the busiest server has.
    pub(super) fn draw_balance(&self, canvas: &mut Canvas, placed: Placed) {
        let Some(factor) = words::busiest(placed).filter(|_| self.radius >= WORDS_PX_MIN) else { return };

        let Point { x, y } = self.centre;
        let small = Style { class: "key small middle", ..Style::KEY };
        let room = 2.0 * WORDS_PX_MIN - 64.0;
        canvas.say(small, (x, y - 18.0), &Text::new("busiest server", "最忙的服务器是"), room);
        canvas.say(
            Style { class: "tally middle", size: 22.0 * BOLD },
            (x, y + 7.0),
            &say!("{factor}", "{factor}"),
            room,
        );
        canvas.say(small, (x, y + 24.0), &Text::new("the fair share", "平均份额"), room);
    }

    /// From a key's position clockwise to its owner's point, past those of servers that are full.
    pub(super) fn draw_lookup(&self, text: &mut String, placed: Placed, lookup: &Lookup) {
        let Some([position, end]) = lookup.walk else { return };
        let from = angle(position);
        let to = from + angle(end.wrapping_sub(position));
        // Among the other keys, it runs on the ring itself.
        let offset = if lookup.is_typed { WALK_OFFSET_PX } else { 0.0 };
        *text += &format!("<path class=\"sought\" pathLength=\"1\" d=\"{}\"/>", self.arc(from, to, offset));

        let start = Area::around(self.point(from, offset), (DOT_PX, DOT_PX));
        svg::rect(text, "point asks", start, DOT_PX / 2.0);
        if !lookup.is_typed {
            for (_, at, _) in self.keys(placed).into_iter().filter(|(key, ..)| placed.keys.labels[*key] == lookup.label)
            {
                let mut leader = Path::default();
                leader.stroke(start.middle().pair(), start.middle().towards(at, 0.6).pair());
                svg::path(text, "edge", leader);
            }
            return;
        }

        let tip = self.point(to, offset);
        let mut head = Path::default();
        let [left, right] = [5.0, -5.0].map(|aside| self.point(to - 7.0 / self.radius, offset + aside));
        head.stroke(left.pair(), tip.pair()).line(right.x, right.y);
        svg::path(text, "sought head", head);

        let label = words::cut(&lookup.label);
        let size = ((Style::NAME_ABOVE.width(&label) + 16.0).min(self.radius), CHIP_PX + 2.0);
        let inward = Point::on_dial(from);
        let at = self.point(from, offset - 10.0 - (inward.x.abs() * size.0 + inward.y.abs() * size.1) / 2.0);
        *text += &chip(None, Emphasis::None, Area::around(at, size), &[&label]);
    }
}

/// Pushes ascending angles apart until neighbours on the circle are about `gap` from each other.
fn spread(mut angles: Vec<f64>, gap: f64) -> Vec<f64> {
    const ROUNDS_MAX: usize = 600;
    let count = angles.len();
    let gap = gap.min(TAU / count as f64);
    for _ in 0..ROUNDS_MAX {
        let mut is_settled = true;
        for index in 0..count {
            let next = (index + 1) % count;
            let missing = gap - (angles[next] - angles[index] + if next == 0 { TAU } else { 0.0 });
            if missing > 0.01 * gap {
                angles[index] -= missing / 2.0;
                angles[next] += missing / 2.0;
                is_settled = false;
            }
        }
        if is_settled {
            break;
        }
    }
    angles
}
