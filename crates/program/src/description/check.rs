//! Compares a description with its program, for tests. The build step does not compile the program, so it cannot.

use super::{Description, Table, find, node_view};
use crate::names;
use crate::node::ProgramNode;
use crate::payload::Item;
use faultline_lang::ParameterKind;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{NodeId, Trace};
use std::collections::BTreeSet;

/// The keys that only one side has.
fn differences<'a, T>(kind: &str, table: Table<T>, declared: impl Iterator<Item = &'a str>) -> Vec<String> {
    let declared: BTreeSet<&str> = declared.map(names::key).collect();
    let described = table.iter().map(|(key, _)| *key).collect();
    declared.symmetric_difference(&described).map(|key| format!("[{kind}.{key}]")).collect()
}

/// The tables that a run needs and the description lacks, or that describe nothing in the program.
pub fn mismatches(description: &Description, topology: &Topology, trace: &Trace) -> BTreeSet<String> {
    let system = ProgramNode::of(&*topology.nodes[0].node).expect("the run of a program").system();
    let module = &system.module;
    let mut all = BTreeSet::new();
    all.extend(differences("parameter", description.parameters, system.parameters.iter().map(|it| &*it.name)));
    all.extend(differences("property", description.properties, module.properties.iter().map(|it| &*it.name)));
    let own_nodes = system.nodes.iter().filter(|node| node.component.is_none());
    let actions = own_nodes.flat_map(|node| &node.actions).map(|action| names::key(module.name(*action)));
    all.extend(actions.filter(|key| find(description.actions, key).is_none()).map(|key| format!("[action.{key}]")));
    for parameter in &system.parameters {
        let key = names::key(&parameter.name);
        if let (ParameterKind::Choice(words), Some(text)) = (&parameter.kind, find(description.parameters, key)) {
            let missing = words.iter().filter(|word| text.choices.iter().all(|choice| choice.key != *word));
            all.extend(missing.map(|word| format!("[parameter.{key}.choice.{word}]")));
        }
    }
    let nodes = (0..system.nodes.len() as u8).filter(|node| node_view(description, system, *node).is_none());
    all.extend(nodes.map(|node| format!("[node.{}]", system.class_name(node))));
    // A database's messages are labelled with their SQL.
    let is_sql = |node: NodeId| system.nodes[node.index()].schema.is_some();
    let sent = trace
        .messages
        .iter()
        .filter(|it| !is_sql(it.name.from) && !is_sql(it.name.to))
        .filter_map(|message| Item::message(&*message.payload));
    let missing = sent.map(|sent| module.name(sent.method)).filter(|name| find(description.messages, name).is_none());
    let unknown =
        description.messages.iter().map(|(name, _)| *name).filter(|name| module.parameters_of(name).is_none());
    all.extend(missing.chain(unknown).map(|name| format!("[message.{name}]")));
    all
}
