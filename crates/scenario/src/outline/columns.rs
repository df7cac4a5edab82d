//! The columns: only nodes that have a row, with those that behave alike together and the sides of a partition adjacent.

use super::labels::joined;
use super::order::{Item, Part};
use super::{Column, Source};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_text::{Text, say};

/// Up to this many nodes, each keeps its own column.
const UNMERGED_MAX: usize = 4;

pub(super) fn of(source: Source, parts: &[Part]) -> Vec<Column> {
    let mut nodes: Vec<NodeId> = (0..source.run.topology.nodes.len() as u8).map(NodeId).collect();
    let history = |node: NodeId| parts.iter().map(|part| involvement(source, part, node)).collect::<Vec<_>>();
    nodes.retain(|node| history(*node).iter().any(|involvement| *involvement != 0));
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
    let sides = |part: &Part| if let Item::Local(event) = part.items[0] { source.partition(event) } else { None };
    let partitions: Vec<&[Vec<NodeId>]> = parts.iter().rev().filter_map(sides).collect();
    let sides_of = |node: NodeId| -> Vec<Option<NodeId>> {
        let side = |sides: &&[Vec<NodeId>]| sides.iter().find(|side| side.contains(&node))?.iter().min().copied();
        partitions.iter().map(side).collect()
    };
    sort_by_key(&mut nodes, |node| sides_of(*node));

    let order = &source.annotations.columns;
    sort_by_key(&mut nodes, |node| order.iter().position(|own| own == node).unwrap_or(order.len()));

    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for &node in &nodes {
        let is_alike = |group: &&mut Vec<NodeId>| {
            let other = group[0];
            source.role(other) == source.role(node)
                && sides_of(other) == sides_of(node)
                && history(other) == history(node)
        };
        match groups.iter_mut().find(is_alike).filter(|_| nodes.len() > UNMERGED_MAX) {
            Some(group) => group.push(node),
            None => groups.push(vec![node]),
        }
    }
    groups.into_iter().map(|nodes| Column { name: source.names(&nodes), nodes }).collect()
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
            StepKind::Strike(index) | StepKind::Heal(index) => self.run.scenario.faults.get(usize::from(index))?.node(),
            _ => Some(self.run.trace.event(event).node),
        }
    }

    /// "Client 1, Servers 2–4".
    pub fn names(self, nodes: &[NodeId]) -> Text {
        let mut nodes = nodes.to_vec();
        sort_by_key(&mut nodes, |node| *node);
        nodes.dedup();
        joined(
            nodes.chunk_by(|one, other| self.role(*one) == self.role(*other)).map(|alike| self.name_of_alike(alike)),
            ", ",
        )
    }

    fn name_of_alike(self, nodes: &[NodeId]) -> Text {
        let names: Vec<Text> = nodes.iter().map(|node| self.run.topology.display_name(*node)).collect();
        let stem = |name: &str| name.trim_end_matches(|letter: char| letter.is_ascii_digit()).to_owned();
        let numbers: Option<Vec<u32>> = names.iter().map(|name| name.en[stem(&name.en).len()..].parse().ok()).collect();
        let Some(mut numbers) = numbers.filter(|numbers| numbers.len() > 1) else {
            return joined(names.into_iter(), ", ");
        };

        sort_by_key(&mut numbers, |number| *number);
        let is_range = numbers.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
        let numbers = match is_range {
            true => format!("{}–{}", numbers[0], numbers[numbers.len() - 1]),
            false => numbers.iter().map(u32::to_string).collect::<Vec<_>>().join(", "),
        };

        let en = plural(&stem(&names[0].en));
        say!("{en}{numbers}", "{}{numbers}", stem(&names[0].zh))
    }
}

/// Of a name before its number. Only a plain noun has one: not Redis, ZooKeeper, etcd or a program's `holder1`.
fn plural(stem: &str) -> String {
    let is_plain = |noun: &&str| noun.chars().enumerate().all(|(index, it)| it.is_uppercase() == (index == 0));
    match stem.strip_suffix(' ').filter(is_plain) {
        Some(noun) if noun.ends_with("ry") => format!("{}ies ", &noun[..noun.len() - 1]),
        Some(noun) if !noun.ends_with(['s', 'x', 'h']) && !noun.ends_with("xy") => format!("{noun}s "),
        _ => stem.to_owned(),
    }
}
