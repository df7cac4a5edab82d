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
    let groups = [0, 1].map(|side| node_names(sources[side], columns[side]));
    let [left, right] = &groups;

    let mut order = left.concat();
    let mut next = 0;
    for name in right.concat() {
        let position = order.iter().position(|own| *own == name).unwrap_or_else(|| {
            order.insert(next, name);
            next
        });
        next = position + 1;
    }

    order.chunk_by(|one, other| are_together(sources, &groups, one, other)).map(<[_]>::to_vec).collect()
}

/// The names of each column's nodes.
fn node_names(source: Source, columns: &[Column]) -> Vec<Vec<&'static str>> {
    let nodes = &source.run.topology.nodes;
    columns.iter().map(|column| column.nodes.iter().map(|node| nodes[node.index()].name).collect()).collect()
}

/// Whether two nodes share a column in one run, and no run that has both keeps them apart.
fn are_together(sources: [Source; 2], groups: &[Vec<Vec<&str>>; 2], one: &str, other: &str) -> bool {
    let mut share_column = false;
    for side in [0, 1] {
        let topology = &sources[side].run.topology;
        let has_both = topology.named(one).is_some() && topology.named(other).is_some();
        let [column, other_column] =
            [one, other].map(|name| groups[side].iter().position(|group| group.contains(&name)));
        if has_both && column != other_column {
            return false;
        }
        share_column |= column.is_some() && column == other_column;
    }
    share_column
}
