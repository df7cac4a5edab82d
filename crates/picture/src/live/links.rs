//! The links between nodes, and what a partition does to them. If the nodes have moved to its sides, there is a wall between
//! those. Otherwise each link that it cuts is crossed out.

use super::route::{Route, samples};
use super::{Key, Source, Sprite};
use crate::colour::stroked;
use crate::flow::Point;
use crate::path::Path;
use crate::svg;
use faultline_sim::trace::NodeId;

/// The length and the height of the zigzag's teeth.
const TOOTH_PX: (f64, f64) = (8.0, 3.0);

/// Its ends, the lower ID first.
pub(super) type Link = [NodeId; 2];

pub(super) fn between(one: NodeId, other: NodeId) -> Link {
    [one.min(other), one.max(other)]
}

pub(super) fn draw(source: &Source, links: &[Link]) -> [Sprite; 2] {
    let [mut open, mut cut, mut crosses, mut walls] = [(); 4].map(|()| Path::default());
    for &[one, other] in links {
        let route = source.routes.between(one, other);
        let is_cut = is_cut(source, one, other) || is_cut(source, other, one);
        route.draw(if is_cut { &mut cut } else { &mut open });
        if is_cut && wall_on(source, &route).is_none() {
            cross(&mut crosses, route.at(0.5), 6.0);
        }
    }
    for &ends in &source.layout.walls {
        zigzag(&mut walls, ends);
    }

    let mut below = String::new();
    svg::path(&mut below, "stem dead", cut);
    svg::path(&mut below, "stem link", open);

    let mut above = String::new();
    let is_one_way = source.moment.partitions.iter().all(|(_, is_one_way)| *is_one_way);
    if !walls.is_empty() || !crosses.is_empty() {
        walls.join(&crosses);
        svg::path(&mut above, if is_one_way { "barrier one-way" } else { "barrier" }, walls);
    }
    [Sprite::new(Key::Routes, Point::ORIGIN, &below), Sprite::new(Key::Walls, Point::ORIGIN, &above)]
}

/// Each link with a message on it, in that message's colour.
pub(super) fn highlights(source: &Source) -> Vec<Sprite> {
    let mut sprites: Vec<Sprite> = Vec::new();
    for flight in source.moment.flights.iter().rev() {
        if flight.label.is_routine || flight.loss.is_some() {
            continue;
        }

        let name = source.run.trace.message(flight.message).name;
        let link @ [one, other] = between(name.from, name.to);
        let colour = source.colour_of(flight.message);
        let is_plain = colour.is_none() && flight.arrival.is_none();
        if is_plain || is_cut(source, name.from, name.to) || sprites.iter().any(|it| it.key == Key::Link(link)) {
            continue;
        }

        let mut path = Path::default();
        source.routes.between(one, other).draw(&mut path);
        let mut text = String::new();
        let class = if flight.arrival.is_some() { "stem link decisive" } else { "stem link" };
        svg::path(&mut text, &stroked(class, colour), path);
        sprites.push(Sprite::new(Key::Link(link), Point::ORIGIN, &text));
    }
    sprites
}

/// The share of a route at which a partition stops its messages.
pub(super) fn crossing(source: &Source, route: &Route, from: NodeId, to: NodeId) -> Option<f64> {
    is_cut(source, from, to).then(|| wall_on(source, route).unwrap_or(0.5))
}

fn is_cut(source: &Source, from: NodeId, to: NodeId) -> bool {
    source.moment.partitions.iter().any(|(groups, is_one_way)| {
        let [own, other] = [from, to].map(|node| groups.iter().position(|group| group.contains(&node)));
        own.zip(other).is_some_and(|(own, other)| own != other && (own == 0 || !is_one_way))
    })
}

/// The share of a route at which it meets the first wall.
fn wall_on(source: &Source, route: &Route) -> Option<f64> {
    let side = |[from, to]: &[Point; 2], share| (route.at(share) - *from).dot((*to - *from).normal()) > 0.0;
    samples().find(|share| source.layout.walls.iter().any(|wall| side(wall, *share) != side(wall, 0.0)))
}

pub(super) fn cross(path: &mut Path, Point { x, y }: Point, arm: f64) {
    path.stroke((x - arm, y - arm), (x + arm, y + arm)).stroke((x - arm, y + arm), (x + arm, y - arm));
}

fn zigzag(path: &mut Path, [from, to]: [Point; 2]) {
    let teeth = ((to - from).length() / TOOTH_PX.0) as u32;
    path.to(from.x, from.y);
    for tooth in 1..teeth {
        let aside = if tooth % 2 == 0 { TOOTH_PX.1 } else { -TOOTH_PX.1 };
        let point = from.towards(to, f64::from(tooth) / f64::from(teeth)) + (to - from).normal() * aside;
        path.line(point.x, point.y);
    }
    path.line(to.x, to.y);
}
