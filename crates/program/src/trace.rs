//! Reads the values in a program's trace, for measures.

use crate::node::ProgramNode;
use crate::payload::Item;
use faultline_lang::{Body, Observed};
use faultline_sim::payload::Payload;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{Message, NodeId};

fn shown<'a>(node: &ProgramNode, values: impl IntoIterator<Item = &'a Observed>) -> Vec<String> {
    let show = |value| Some(node.instance.own_presentation()?.show(value, &[]).en.into_owned());
    values.into_iter().filter_map(show).collect()
}

/// A request's arguments, or a response's one value, as English templates show them.
pub fn content(topology: &Topology, message: &Message) -> Vec<String> {
    let body = Item::message(&*message.payload).map(|message| &message.body);
    match ProgramNode::of(&*topology.nodes[0].node).zip(body) {
        Some((node, Body::Request { arguments: values, .. } | Body::Response { value: values, .. })) => {
            shown(node, &node.system().observe(values))
        }
        _ => Vec::new(),
    }
}

/// The items of a list or a set, or the keys of a dict, in a field of a node's disk record.
pub fn durable_field(topology: &Topology, node: NodeId, record: &dyn Payload, field: &str) -> Vec<String> {
    let Some((node, Item::Record(values))) = ProgramNode::of(&*topology.nodes[node.index()].node).zip(Item::of(record))
    else {
        return Vec::new();
    };
    let system = node.system();
    let durable = system.nodes[usize::from(node.me)].fields.iter().filter(|field| field.is_durable);
    match durable.zip(system.observe(values)).find(|(own, _)| system.module.name(own.name) == field) {
        Some((_, Observed::Items(items))) => shown(node, &items),
        Some((_, Observed::Entries(entries))) => shown(node, entries.iter().map(|(key, _)| key)),
        _ => Vec::new(),
    }
}
