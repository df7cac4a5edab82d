//! The columns: the nodes that have a row or are named, with those that behave alike together and the sides of a partition adjacent.

use super::order::{Item, Part};
use super::{Column, Source};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

/// Up to this many nodes, each keeps its own column.
const UNMERGED_MAX: usize = 4;

pub(super) fn of(source: Source, parts: &[Part]) -> Vec<Column> {
    let mut nodes: Vec<NodeId> = (0..source.run.topology.nodes.len() as u8).map(NodeId).collect();
    nodes.retain(|node| is_named(source, *node) || parts.iter().any(|part| involvement(source, part, *node) != 0));
    if nodes.is_empty() {
        nodes.push(source.run.trace.event(source.decisive).node);
    }

    // A program declares its nodes in any order. That of their first messages keeps the arrows short.
    if source.is_own_program() {
        let names = parts.iter().flat_map(Part::messages).map(|message| source.message(message).name);
        let roles: Vec<u32> = names.flat_map(|name| [name.from, name.to]).map(|node| source.role(node)).collect();
        sort_by_key(&mut nodes, |node| {
            roles.iter().position(|role| *role == source.role(*node)).unwrap_or(roles.len())
        });
    }

    // The latest partition decides first, because the failure usually happens under it.
    let mut partitions = Vec::new();
    for part in parts.iter().rev() {
        if let Item::Local(event) = part.items[0]
            && let Some(sides) = source.partition(event)
        {
            partitions.push(sides);
        }
    }
    sort_by_key(&mut nodes, |node| sides_of(&partitions, *node));

    let order = &source.annotations.columns;
    sort_by_key(&mut nodes, |node| order.iter().position(|own| own == node).unwrap_or(order.len()));

    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for &node in &nodes {
        let alike = groups.iter_mut().find(|group| {
            let other = group[0];
            let may_share = match (inherited_group(source, other), inherited_group(source, node)) {
                (Some(one), Some(own)) => one == own,
                _ => nodes.len() > UNMERGED_MAX,
            };
            may_share
                && source.role(other) == source.role(node)
                && sides_of(&partitions, other) == sides_of(&partitions, node)
                && parts.iter().all(|part| involvement(source, part, other) == involvement(source, part, node))
        });
        match alike {
            Some(group) => group.push(node),
            None => groups.push(vec![node]),
        }
    }
    groups
        .into_iter()
        .map(|nodes| Column { name: source.names(&nodes), colour: source.column_colour(&nodes), nodes })
        .collect()
}

/// Whether a node has a column even if it takes part in no row.
fn is_named(source: Source, node: NodeId) -> bool {
    let is_small = source.is_own_program() && source.run.topology.nodes.len() <= UNMERGED_MAX + 1;
    source.annotations.idle.contains(&node)
        || inherited_group(source, node).is_some()
        || (is_small && source.diagnosis.names(node))
}

/// The index of a node's column in another run's figure.
fn inherited_group(source: Source, node: NodeId) -> Option<usize> {
    source.annotations.groups.iter().position(|group| group.contains(&node))
}

/// For each partition, the lowest node of the side that has this one.
fn sides_of(partitions: &[&[Vec<NodeId>]], node: NodeId) -> Vec<Option<NodeId>> {
    let own_sides = partitions.iter().map(|sides| sides.iter().find(|side| side.contains(&node)));
    own_sides.map(|side| side?.iter().min().copied()).collect()
}

/// One bit for each way in which a node takes part in a row.
fn involvement(source: Source, part: &Part, node: NodeId) -> u8 {
    let items = part.items.iter().copied().chain(part.unordered.iter().copied().map(Item::Send));
    let bits = items.map(|item| match item {
        Item::Send(message) | Item::End(message, _) => {
            let name = source.message(message).name;
            let is_lost = source.is_lost(message);
            u8::from(name.from == node) | u8::from(name.to == node) << if is_lost { 3 } else { 1 }
        }
        Item::Local(event) => u8::from(source.node_of(event) == Some(node)) << 2,
        Item::Expiry(index) => u8::from(source.story.expiries[index].node == node) << 2,
        Item::Verdict(_) => 0,
    });
    bits.fold(0, |all, next| all | next)
}

impl Source<'_> {
    /// `None` for a fault of the network.
    pub fn node_of(self, event: EventIndex) -> Option<NodeId> {
        match self.kind(event) {
            StepKind::Inject(index) | StepKind::Heal(index) => self.run.scenario.faults.get(usize::from(index))?.node(),
            _ => Some(self.run.trace.event(event).node),
        }
    }
}
