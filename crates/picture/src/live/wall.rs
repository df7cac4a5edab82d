//! A partition as one wall, along the borders of the nodes' Voronoi cells, so that no node has to move. A partial
//! partition has no two sides, and its links are crossed out instead.

use super::geometry::ORIGIN;
use super::route::{Route, samples};
use super::{Key, Source, Sprite};
use crate::flow::{Area, Point};
use crate::path::Path;
use crate::svg;
use faultline_sim::trace::NodeId;

/// The length and the height of the zigzag's teeth.
const TOOTH_PX: (f64, f64) = (8.0, 3.0);

type Groups = [Vec<NodeId>];

pub(super) fn draw(source: &Source) -> Sprite {
    let mut text = String::new();
    for (groups, is_one_way) in &source.moment.partitions {
        let mut wall = Path::default();
        let mut links = Path::default();
        for (one, other) in separated(groups) {
            if is_complete(source, groups) {
                border(source, one, other).into_iter().for_each(|ends| zigzag(&mut wall, ends));
            } else {
                let route = Route::between(source, one, other);
                route.draw(&mut links);
                cross(&mut wall, route.at(0.5), 7.0);
            }
        }
        svg::path(&mut text, "border", links);
        svg::path(&mut text, if *is_one_way { "barrier one-way" } else { "barrier" }, wall);
    }
    Sprite::new(Key::Walls, ORIGIN, &text)
}

/// The share of a route at which a partition stops its messages.
pub(super) fn crossing(source: &Source, route: &Route, from: NodeId, to: NodeId) -> Option<f64> {
    let blocks = |(groups, is_one_way): &&(Vec<Vec<NodeId>>, bool)| {
        let [own, other] = [from, to].map(|node| groups.iter().position(|group| group.contains(&node)));
        own.zip(other).is_some_and(|(own, other)| own != other && (own == 0 || !is_one_way))
    };
    let (groups, _) = source.moment.partitions.iter().find(blocks)?;

    let is_beyond = |share: &f64| {
        let distance = |node: &NodeId| (site(source, *node) - squeezed(source, route.at(*share))).length();
        let nearest = groups.iter().flatten().min_by(|one, other| distance(one).total_cmp(&distance(other)));
        nearest.is_some_and(|nearest| !groups.iter().any(|group| group.contains(nearest) && group.contains(&from)))
    };
    Some(samples().find(is_beyond).filter(|_| is_complete(source, groups)).unwrap_or(0.5))
}

pub(super) fn cross(path: &mut Path, Point { x, y }: Point, arm: f64) {
    path.stroke((x - arm, y - arm), (x + arm, y + arm)).stroke((x - arm, y + arm), (x + arm, y - arm));
}

fn is_complete(source: &Source, groups: &Groups) -> bool {
    groups.iter().map(Vec::len).sum::<usize>() >= source.slots.len()
}

fn separated(groups: &Groups) -> Vec<(NodeId, NodeId)> {
    let mut pairs = Vec::new();
    for (index, group) in groups.iter().enumerate() {
        for other in groups[index + 1..].iter().flatten() {
            pairs.extend(group.iter().map(|one| (*one, *other)));
        }
    }
    pairs
}

/// The nodes' mean width for a height of 1. Cells are computed as if nodes were square, so that borders miss wide cards.
fn aspect(source: &Source) -> f64 {
    source.slots.iter().map(|slot| slot.body().width / slot.body().height).sum::<f64>() / source.slots.len() as f64
}

fn squeezed(source: &Source, point: Point) -> Point {
    Point { x: point.x / aspect(source), ..point }
}

fn site(source: &Source, node: NodeId) -> Point {
    squeezed(source, source.slots[node.index()].centre)
}

/// The part of two nodes' bisector that is in the field, and nearer to them than to any other node.
fn border(source: &Source, one: NodeId, other: NodeId) -> Option<[Point; 2]> {
    let own = site(source, one);
    let middle = own.towards(site(source, other), 0.5);
    let along = (middle - own).normal();

    // Each bound is a point and the direction that leads out from there.
    let Area { x, y, width, height } = source.field;
    let [first, last] = [Point { x, y }, Point { x: x + width, y: y + height }].map(|corner| squeezed(source, corner));
    let edges = [(first, -1.0, 0.0), (first, 0.0, -1.0), (last, 1.0, 0.0), (last, 0.0, 1.0)];
    let edges = edges.map(|(corner, x, y)| (corner, Point { x, y }));
    let thirds = (0..source.slots.len() as u8).map(NodeId).filter(|node| ![one, other].contains(node));
    let bisectors = thirds.map(|node| site(source, node)).map(|third| (own.towards(third, 0.5), third - own));

    let mut from = f64::MIN;
    let mut to = f64::MAX;
    for (point, outward) in bisectors.chain(edges) {
        let room = (point - middle).dot(outward);
        match along.dot(outward) {
            rate if rate > 1e-9 => to = to.min(room / rate),
            rate if rate < -1e-9 => from = from.max(room / rate),
            _ if room < 0.0 => return None,
            _ => {}
        }
    }
    (from < to)
        .then(|| [from, to].map(|length| middle + along * length).map(|it| Point { x: it.x * aspect(source), ..it }))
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
