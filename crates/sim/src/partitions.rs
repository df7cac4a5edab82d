//! The network partitions that searches enumerate.
//!
//! This is a heuristic: every candidate splits all nodes into two sides. A search over them can miss a bug that needs a
//! partial partition (such as one broken link), three or more sides, or a split that is not listed here.

use super::trace::NodeId;

/// Up to this many nodes, every two-way split is tried. Above it, only single nodes are isolated.
const ALL_SPLITS_NODES_MAX: usize = 6;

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
