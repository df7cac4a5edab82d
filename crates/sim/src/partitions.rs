//! The network partitions that searches enumerate.
//!
//! [`both_ways`] and [`one_way`] are the common ones, which split all nodes into two sides. A search over those alone misses
//! a bug that needs a partial partition, such as one broken link, or three sides.

use super::trace::NodeId;

/// Up to this many nodes, every two-way split is tried. Above it, only single nodes are isolated.
const ALL_SPLITS_NODES_MAX: usize = 6;

/// Up to this many nodes, every partition can be listed.
pub const ALL_SHAPES_NODES_MAX: usize = 8;

/// The sides of a partition.
pub type Sides = Vec<Vec<NodeId>>;

fn nodes(count: usize) -> impl Iterator<Item = NodeId> {
    (0..count as u8).map(NodeId)
}

fn isolate(node: NodeId, count: usize) -> [Vec<NodeId>; 2] {
    [vec![node], nodes(count).filter(|other| *other != node).collect()]
}

/// Symmetric partitions of `count` nodes.
pub fn both_ways(count: usize) -> Vec<Sides> {
    let mut cuts: Vec<Sides> = Vec::new();
    if count >= 2 {
        cuts = nodes(count).map(|node| isolate(node, count).into()).collect();
        // With two nodes, isolating either gives the same partition.
        cuts.truncate(if count == 2 { 1 } else { count });
    }

    if (4..=ALL_SPLITS_NODES_MAX).contains(&count) {
        // Leaving out the last node lists each split once. Single-node splits were added above.
        for set in 1u64..1 << (count - 1) {
            let (one, other): (Vec<NodeId>, Vec<NodeId>) = nodes(count).partition(|node| set & (1 << node.0) != 0);
            if one.len() > 1 && other.len() > 1 {
                cuts.push(vec![one, other]);
            }
        }
    }

    cuts
}

/// Asymmetric partitions, which block traffic from the first side to the second: one node cannot send, or cannot
/// receive.
pub fn one_way(count: usize) -> Vec<Sides> {
    if count < 2 {
        return Vec::new();
    }
    nodes(count)
        .flat_map(|node| {
            let [one, rest] = isolate(node, count);
            [vec![one.clone(), rest.clone()], vec![rest, one]]
        })
        .collect()
}

/// The common partitions, and then every other that a link can express, each with whether it is one-way. Some occur twice.
/// With more than [`ALL_SHAPES_NODES_MAX`] nodes, there are only the common ones.
pub fn all_shapes(count: usize) -> Vec<(Sides, bool)> {
    let common = both_ways(count).into_iter().map(|sides| (sides, false));
    let common = common.chain(one_way(count).into_iter().map(|sides| (sides, true)));

    // Each node joins no side, an existing one, or a new one.
    let mut shapes: Vec<Sides> = vec![Vec::new()];
    for node in nodes(count).filter(|_| count <= ALL_SHAPES_NODES_MAX) {
        for index in 0..shapes.len() {
            for side in 0..=shapes[index].len() {
                let mut sides = shapes[index].clone();
                match sides.get_mut(side) {
                    Some(members) => members.push(node),
                    None => sides.push(vec![node]),
                }
                shapes.push(sides);
            }
        }
    }

    let mut all: Vec<(Sides, bool)> = common.collect();
    for sides in shapes.into_iter().filter(|sides| sides.len() >= 2) {
        // A one-way partition treats all sides but the first alike, so two sides are enough.
        if let [one, other] = &sides[..] {
            all.push((vec![one.clone(), other.clone()], true));
            all.push((vec![other.clone(), one.clone()], true));
        }
        all.push((sides, false));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::Cut;
    use std::collections::BTreeSet;

    fn blocked(sides: &[Vec<NodeId>], is_one_way: bool) -> Vec<bool> {
        let cut = Cut::new(sides, is_one_way);
        nodes(4).flat_map(|from| nodes(4).map(move |to| (from, to))).map(|(from, to)| cut.blocks(from, to)).collect()
    }

    #[test]
    fn every_assignment_of_four_nodes_to_sides_is_listed() {
        let listed: BTreeSet<_> = all_shapes(4).iter().map(|(sides, is_one_way)| blocked(sides, *is_one_way)).collect();

        // Each node has a digit in base 5: one of four sides, or none.
        for digits in 0..5u32.pow(4) {
            let side = |side| nodes(4).filter(|node| digits / 5u32.pow(node.0.into()) % 5 == side).collect();
            let sides: Sides = (0..4).map(side).collect();
            for links in [false, true].map(|is_one_way| blocked(&sides, is_one_way)) {
                assert!(listed.contains(&links) || !links.contains(&true), "{sides:?}");
            }
        }
    }
}
