//! The chunks of sandboxes. A figure runs one protocol, so such a chunk depends on no other: it has its own copy of what the
//! protocol shares with others, and nothing that only its scenarios need.

use crate::boundaries::Boundaries;
use crate::graph::{Graph, Symbol};
use crate::names;
use std::collections::{BTreeMap, HashSet};

/// The name of the chunk for a protocol's sandboxes.
pub fn chunk_of(folder: &str) -> String {
    format!("{folder}.sandbox")
}

/// What each protocol's sandboxes need beyond the main module, by its folder. A program needs the language instead.
pub fn needs<'a>(
    graph: &Graph,
    boundaries: &Boundaries,
    main_module: &HashSet<Symbol>,
    entry_points: &'a BTreeMap<String, Vec<Symbol>>,
) -> BTreeMap<&'a str, HashSet<Symbol>> {
    if !boundaries.has_sandboxes {
        return BTreeMap::new();
    }

    let mut needs = BTreeMap::new();
    for (folder, entry_points) in entry_points.iter().filter(|(folder, _)| !folder.starts_with(names::PROGRAMS)) {
        let is_later = |name: &str| boundaries.is_later(name) && !boundaries.is_of_sandboxes(name, folder);
        let is_boundary = |name: &str| is_later(name) || names::is_of_scenarios(name);
        let common = graph.main_module(|name| is_boundary(name) || names::protocol(name).is_some());
        let own = graph.reach(entry_points.iter().copied().chain(vtable(graph, entry_points)), is_boundary);
        let beyond_main = own.union(&common).filter(|symbol| !main_module.contains(symbol));
        needs.insert(folder.as_str(), beyond_main.copied().collect());
    }
    needs
}

/// The table that has most of a protocol's entry points. Its other methods have been merged with those of other protocols, and
/// are named after one of them.
fn vtable(graph: &Graph, entry_points: &[Symbol]) -> Option<Symbol> {
    let mut counts: BTreeMap<Symbol, usize> = BTreeMap::new();
    let takers = entry_points.iter().filter_map(Symbol::function).flat_map(|id| graph.address_takers(id));
    for taker in takers.filter(|taker| taker.function().is_none()) {
        *counts.entry(*taker).or_default() += 1;
    }
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(table, _)| table)
}
