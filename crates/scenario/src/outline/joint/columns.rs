//! The columns that two runs share.

use crate::outline::{Column, Source};
use faultline_sim::trace::NodeId;

/// Each run's nodes in the common columns, given those that it needs itself.
pub(super) fn common(sources: [Source; 2], columns: [&Vec<Column>; 2]) -> [Vec<Vec<NodeId>>; 2] {
    let names = common_names(sources, columns);
    sources.map(|source| {
        let mut groups: Vec<Vec<NodeId>> = Vec::new();
        for column in &names {
            groups.push(column.iter().filter_map(|name| source.run.topology.named(name)).collect());
        }
        groups.retain(|nodes| !nodes.is_empty());
        groups
    })
}

/// The names of the nodes, in the left run's order. They share a column only if they do in each run that has them.
fn common_names(sources: [Source; 2], columns: [&Vec<Column>; 2]) -> Vec<Vec<&'static str>> {
    let names = |side: usize, column: &Column| -> Vec<&'static str> {
        column.nodes.iter().map(|node| sources[side].run.topology.nodes[node.index()].name).collect()
    };
    let [left, right] = [0, 1].map(|side| columns[side].iter().map(|column| names(side, column)).collect::<Vec<_>>());

    let mut order = left.concat();
    let mut next = 0;
    for name in right.concat() {
        let position = order.iter().position(|own| *own == name).unwrap_or_else(|| {
            order.insert(next, name);
            next
        });
        next = position + 1;
    }

    let are_together = |one: &str, other: &str| {
        let agrees = |side: usize, groups: &[Vec<&str>]| {
            let is_missing = [one, other].iter().any(|name| sources[side].run.topology.named(name).is_none());
            let [one, other] = [one, other].map(|name| groups.iter().position(|group| group.contains(&name)));
            (is_missing, one == other, one.is_some())
        };
        let sides = [agrees(0, &left), agrees(1, &right)];
        sides.iter().all(|(is_missing, is_same, _)| *is_missing || *is_same)
            && sides.iter().any(|(_, is_same, has_column)| *is_same && *has_column)
    };
    order.chunk_by(|one, other| are_together(one, other)).map(<[_]>::to_vec).collect()
}
