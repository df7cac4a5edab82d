//! The ring itself: each arc has its owner's colour, virtual nodes are outside it and keys inside. A few of either are
//! labelled, and many are ticks. Positions run clockwise from the top.

use super::{KEY_RADIUS_PX, KEYS_MAX, Placed, colour, dot, is_striped};
use crate::flow::Area;
use crate::path::{Path, written};
use crate::svg;
use crate::text_metrics::abbreviated;
use faultline_figure::ShownRun;
use faultline_protocol::placement::Keys;
use faultline_sim::sorted::sort_by_key;
use std::f64::consts::TAU;

/// With more virtual nodes for each server, they have no labels.
const POINTS_MAX: u32 = 8;
/// How far labels are from the ring, and from each other.
const TAG_OFFSET_PX: f64 = 30.0;
const TAG_GAP_PX: f64 = 32.0;
const KEY_OFFSET_PX: f64 = 28.0;
const KEY_GAP_PX: f64 = 2.0 * KEY_RADIUS_PX + 2.0;

/// Where a ring is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Circle {
    x: f64,
    y: f64,
    radius: f64,
    has_tags: bool,
}

pub(crate) fn angle(position: u64) -> f64 {
    position as f64 / 2f64.powi(64) * TAU
}

impl Circle {
    /// The largest ring in an area.
    pub fn fit(area: Area, Placed { placement, .. }: Placed) -> Circle {
        let half = area.width.min(area.height) / 2.0;
        let half_min = if placement.arcs.len() <= POINTS_MAX as usize { 95.0 } else { 150.0 };
        let has_tags = half >= half_min
            && placement.shares.iter().all(|share| share.points <= POINTS_MAX)
            && placement.arcs.len() as f64 * TAG_GAP_PX <= 0.9 * TAU * (half - 18.0);
        let radius = (half - if has_tags { TAG_OFFSET_PX + 18.0 } else { 15.0 }).max(1.0);
        Circle { x: area.x + area.width / 2.0, y: area.y + area.height / 2.0, radius, has_tags }
    }

    /// A ring whose virtual nodes are ticks.
    pub(crate) fn untagged(x: f64, y: f64, radius: f64) -> Circle {
        Circle { x, y, radius, has_tags: false }
    }

    /// The point at an angle, so many pixels outside the ring.
    fn point(&self, angle: f64, offset: f64) -> (f64, f64) {
        (self.x + (self.radius + offset) * angle.sin(), self.y - (self.radius + offset) * angle.cos())
    }

    fn arc(&self, from: f64, to: f64, offset: f64) -> String {
        // An arc of a whole turn would not be drawn.
        let to = to.min(from + TAU - 0.005);
        let (x, y) = self.point(from, offset);
        let (to_x, to_y) = self.point(to, offset);
        let [x, y, radius, to_x, to_y] = [x, y, self.radius + offset, to_x, to_y].map(written);
        format!("M{x} {y}A{radius} {radius} 0 {} 1 {to_x} {to_y}", u8::from(to - from > TAU / 2.0))
    }

    /// The key that is nearest in direction to a point.
    pub fn key_near(&self, keys: &Keys, x: f64, y: f64) -> Option<usize> {
        let direction = (x - self.x).atan2(self.y - y);
        let nearness = keys.positions.iter().map(|position| (angle(*position) - direction).cos());
        nearness.enumerate().max_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(key, _)| key)
    }

    /// The ring with its virtual nodes and keys, as SVG elements.
    pub fn draw(&self, run: &ShownRun, placed: Placed) -> String {
        let mut text = String::new();
        self.virtual_nodes(&mut text, run, placed);
        self.arcs(&mut text, placed);
        if placed.keys.positions.len() > KEYS_MAX {
            self.key_ticks(&mut text, placed);
            return text;
        }
        let (dots, radius, offset) = self.dots(placed.keys);
        let mut leaders = Path::default();
        for (_, at, shown) in &dots {
            leaders.stroke(self.point(*at, -4.0), self.point(*shown, offset));
        }
        svg::path(&mut text, "line", leaders);
        for (key, _, shown) in dots {
            dot(&mut text, placed.placement, key, self.point(shown, offset), radius);
        }
        text
    }

    /// One path for each owner, with no more pieces than the ring has pixels. A server that has just joined is drawn thicker.
    fn arcs(&self, text: &mut String, Placed { ring, placement, .. }: Placed) {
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
        for (index, (path, owner)) in paths.iter().zip(&ring.owners).enumerate() {
            let joined = if owner.was_available { "" } else { " joined" };
            *text += &format!("<path class=\"arc {}{joined}\" d=\"{path}\"/>", colour(index));
            if is_striped(index) {
                *text += &format!("<path class=\"inlay\" d=\"{path}\"/>");
            }
        }
    }

    fn virtual_nodes(&self, text: &mut String, run: &ShownRun, Placed { ring, placement, .. }: Placed) {
        let at: Vec<f64> = placement.arcs.iter().map(|arc| angle(arc.until)).collect();
        if !self.has_tags {
            let ticks = at.iter().zip(&placement.arcs).map(|(at, arc)| (*at, arc.owner));
            return self.ticks(text, "spoke", ticks, (4.0, 10.0));
        }
        let shown = spread(at.clone(), TAG_GAP_PX / (self.radius + TAG_OFFSET_PX));
        let mut leaders = String::new();
        let mut tags = String::new();
        for ((arc, at), shown) in placement.arcs.iter().zip(at).zip(shown) {
            let Some(owner) = ring.owners.get(usize::from(arc.owner)) else { continue };
            let colour = colour(arc.owner.into());
            let (x, y) = self.point(shown, TAG_OFFSET_PX);
            let mut leader = Path::default();
            leader.stroke(self.point(at, -7.0), self.point(at, 11.0)).line(x, y);
            svg::path(&mut leaders, &format!("spoke {colour}"), leader);
            svg::rect(&mut tags, &colour, Area { x: x - 13.0, y: y - 9.0, width: 26.0, height: 18.0 }, 5.0);
            let name = run.topology.display_name(owner.node);
            let tag = abbreviated(&name).unwrap_or_else(|| name.en.chars().take(2).collect());
            svg::words(&mut tags, "status middle held", x, y + 4.0, &tag);
        }
        *text += &(leaders + &tags);
    }

    fn key_ticks(&self, text: &mut String, Placed { keys, placement, .. }: Placed) {
        for (class, has_moved, length) in [("spoke stayed", false, 5.0), ("spoke moved", true, 16.0)] {
            let owned = keys.positions.iter().zip(&placement.now).enumerate();
            let owned = owned.filter(|(key, _)| placement.moved_from(*key).is_some() == has_moved);
            let ticks = owned.filter_map(|(_, (position, owner))| Some((angle(*position), (*owner)?)));
            self.ticks(text, class, ticks, (-8.0, -8.0 - length));
        }
    }

    /// Ticks at angles, in their owners' colours: one path for each owner, and one tick where several would touch.
    fn ticks(&self, text: &mut String, class: &str, ticks: impl Iterator<Item = (f64, u16)>, (from, to): (f64, f64)) {
        let mut is_taken = vec![false; (TAU * self.radius / 2.5) as usize + 1];
        let mut paths: Vec<Path> = Vec::new();
        for (at, owner) in ticks {
            let Some(is_taken) = is_taken.get_mut((at * self.radius / 2.5) as usize) else { continue };
            if !std::mem::replace(is_taken, true) {
                let owner = usize::from(owner);
                paths.resize_with(paths.len().max(owner + 1), Path::default);
                paths[owner].stroke(self.point(at, from), self.point(at, to));
            }
        }
        for (owner, path) in paths.into_iter().enumerate().filter(|(_, path)| !path.is_empty()) {
            svg::path(text, &format!("{class} {}", colour(owner)), path);
        }
    }

    /// Each of a few keys with its angle and the angle of its dot; the dots' radius; and their offset from the ring.
    fn dots(&self, keys: &Keys) -> (Vec<(usize, f64, f64)>, f64, f64) {
        let mut order: Vec<(usize, u64)> = keys.positions.iter().copied().enumerate().collect();
        sort_by_key(&mut order, |(_, position)| *position);
        let has_numbers = order.len() as f64 * KEY_GAP_PX <= 0.9 * TAU * (self.radius - KEY_OFFSET_PX - 2.0);
        let (radius, offset) = if has_numbers { (KEY_RADIUS_PX, -KEY_OFFSET_PX + 4.0) } else { (3.0, -13.0) };
        let at = order.iter().map(|(_, position)| angle(*position));
        let shown = spread(at.clone().collect(), (2.0 * radius + 2.0) / (self.radius + offset).max(1.0));
        (order.iter().zip(at).zip(shown).map(|(((key, _), at), shown)| (*key, at, shown)).collect(), radius, offset)
    }

    /// A key's lookup: from its position clockwise to its owner's virtual node, past those of servers that are full.
    pub fn lookup(&self, Placed { keys, placement, .. }: Placed, key: usize) -> String {
        let Some(position) = keys.positions.get(key) else { return String::new() };
        let Some(Some(owner)) = placement.now.get(key) else { return String::new() };
        let distance = placement.walk(*position, *owner).last().map_or(0, |arc| arc.until.wrapping_sub(*position));
        let from = angle(*position);
        let mut text = format!("<path class=\"sought\" d=\"{}\"/>", self.arc(from, from + angle(distance), 0.0));
        if keys.positions.len() <= KEYS_MAX {
            let (dots, radius, offset) = self.dots(keys);
            for (.., shown) in dots.into_iter().filter(|(own, ..)| *own == key) {
                let (x, y) = self.point(shown, offset);
                let mut halo = Path::default();
                halo.circle(x, y, radius + 2.5);
                svg::path(&mut text, "edge", halo);
            }
        }
        let (x, y) = self.point(from, 0.0);
        let mut start = Path::default();
        start.circle(x, y, 4.0);
        svg::path(&mut text, "hollow", start);
        text
    }
}

/// Pushes ascending angles apart until neighbours on the circle are about `gap` from each other.
pub(crate) fn spread(mut angles: Vec<f64>, gap: f64) -> Vec<f64> {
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
