//! Decides which functions and data each chunk has.
//!
//! There is one rule. The main module has all that the exports reach without entering a part. A part's chunk has all that
//! is reached from where others enter it, up to the next part, less what its bases and the main module have. So a chunk
//! needs only its bases, and two parts that share code which no base has each get a copy.
//!
//! A listed part is entered by a call of a function in its modules. A protocol is entered through its table of methods, and
//! has two parts without being listed: one for a sandbox, and one on top of it for its scenarios. What all sandboxes
//! of a family have is in a common base.

use crate::graph::{Graph, Symbol};
use crate::names;
use crate::parts::{self, Part};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use walrus::FunctionId;

/// The base of a catalogue program.
const LANGUAGE: &str = "language";
/// The base of a protocol's scenarios.
const STORY: &str = "story";
/// It has the panics' locations. An earlier panic is printed without one.
const LATER: &str = "later";

pub struct Plan {
    pub main: HashSet<Symbol>,
    /// By number. A chunk comes after its bases.
    pub chunks: Vec<Chunk>,
    /// The functions that may be called before they are loaded, each with a chunk that brings it.
    pub entries: BTreeMap<FunctionId, usize>,
}

pub struct Chunk {
    /// A protocol's chunks are named after its folder: `locks/redis_lock.sandbox` and `locks/redis_lock`.
    pub name: String,
    /// Those of the list.
    pub bases: Vec<usize>,
    /// Also the bases of those.
    pub all_bases: BTreeSet<usize>,
    pub symbols: HashSet<Symbol>,
}

impl Plan {
    pub fn of(graph: &Graph, mut parts: Vec<Part>) -> Plan {
        let borders = Borders::of(graph, &mut parts);
        let mut chunks: Vec<Chunk> = Vec::new();
        for Part { name, bases, .. } in parts {
            let all_bases = bases.iter().flat_map(|base| &chunks[*base].all_bases).chain(&bases).copied().collect();
            chunks.push(Chunk { name, bases, all_bases, symbols: HashSet::new() });
        }
        let mut plan = Plan { main: HashSet::new(), chunks, entries: BTreeMap::new() };

        let mut entered = plan.fill(None, graph.roots.clone(), graph, &borders);
        while let Some((chunk, id)) = entered.pop() {
            if !plan.main.contains(&Symbol::Function(id)) {
                plan.entries.entry(id).or_insert(chunk);
                entered.extend(plan.fill(Some(chunk), vec![Symbol::Function(id)], graph, &borders));
            }
        }

        for (family, members) in &borders.families {
            let mut common = plan.chunks[members[0]].symbols.clone();
            common.retain(|symbol| members.iter().all(|member| plan.chunks[*member].symbols.contains(symbol)));
            plan.chunks[*family].symbols = common;
        }
        for number in 0..plan.chunks.len() {
            let (earlier, [chunk, ..]) = plan.chunks.split_at_mut(number) else { continue };
            chunk.symbols.retain(|symbol| chunk.all_bases.iter().all(|base| !earlier[*base].symbols.contains(symbol)));
            if chunk.name == LATER {
                chunk.symbols.extend(graph.panic_data.iter().copied().map(Symbol::Object));
            }
        }
        plan
    }

    /// Adds what these symbols reach to a chunk or the main module. Returns the functions at which other parts are entered.
    fn fill(
        &mut self,
        chunk: Option<usize>,
        mut pending: Vec<Symbol>,
        graph: &Graph,
        borders: &Borders,
    ) -> Vec<(usize, FunctionId)> {
        let mut entered = Vec::new();
        while let Some(user) = pending.pop() {
            let is_new = match chunk {
                Some(chunk) => !self.main.contains(&user) && self.chunks[chunk].symbols.insert(user),
                None => self.main.insert(user),
            };
            if !is_new {
                continue;
            }

            let is_loaded = |part| chunk.is_some_and(|it| it == part || self.chunks[it].all_bases.contains(&part));
            for used in graph.used_by(user) {
                match borders.between(user, used).filter(|(part, _)| !is_loaded(*part)) {
                    Some(entry) => entered.push(entry),
                    None => pending.push(used),
                }
            }
        }
        entered
    }

    /// Whether a chunk can count on a symbol that it does not have itself.
    pub fn is_below(&self, chunk: &Chunk, symbol: Symbol) -> bool {
        self.main.contains(&symbol) || chunk.all_bases.iter().any(|base| self.chunks[*base].symbols.contains(&symbol))
    }
}

/// The references that enter a part.
struct Borders {
    /// Any reference to one of these functions.
    listed: HashMap<FunctionId, usize>,
    /// Those from a protocol's table to its methods. The compiler merges the identical methods of several protocols and
    /// names the result after one of them, so only the table tells whose a method is.
    methods: HashMap<(Symbol, FunctionId), usize>,
    /// The part of each family, with those of its sandboxes.
    families: BTreeMap<usize, Vec<usize>>,
}

impl Borders {
    /// Adds the protocols to the parts.
    fn of(graph: &Graph, parts: &mut Vec<Part>) -> Borders {
        let functions = graph.functions().filter(|id| graph.may_enter_part(*id));
        let listed = functions.filter_map(|id| Some((id, parts::of_function(parts, graph.name(id))?))).collect();

        let mut methods = HashMap::new();
        let mut families: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for ((family, protocol), tables) in protocol_tables(graph) {
            let language = parts::position(parts, LANGUAGE).filter(|_| family == names::PROGRAMS);
            let common =
                parts::position(parts, family).unwrap_or_else(|| parts::add(parts, family.to_owned(), language));
            let sandbox = parts::add(parts, format!("{family}/{protocol}.sandbox"), [common]);
            let story = parts::position(parts, STORY);
            let scenarios = parts::add(parts, format!("{family}/{protocol}"), story.into_iter().chain([sandbox]));
            families.entry(common).or_default().push(sandbox);

            for table in tables {
                for id in methods_of(graph, table) {
                    methods
                        .insert((table, id), if names::is_of_scenarios(graph.name(id)) { scenarios } else { sandbox });
                }
            }
        }
        Borders { listed, methods, families }
    }

    fn between(&self, user: Symbol, used: Symbol) -> Option<(usize, FunctionId)> {
        let id = used.function()?;
        let part = self.methods.get(&(user, id)).or(self.listed.get(&id))?;
        Some((*part, id))
    }
}

/// The functions in a table that can wait until its protocol runs.
fn methods_of(graph: &Graph, table: Symbol) -> impl Iterator<Item = FunctionId> {
    let functions = graph.used_by(table).filter_map(|used| used.function());
    functions.filter(|id| graph.may_enter_protocol(*id) && !names::is_of_listing(graph.name(*id)))
}

/// The tables of methods by their protocols' families and folders. A table belongs to the protocol that most of them are named after.
fn protocol_tables(graph: &Graph) -> BTreeMap<(&str, &str), Vec<Symbol>> {
    let mut tables: BTreeMap<_, Vec<Symbol>> = BTreeMap::new();
    for table in (0..graph.ranges.len()).map(Symbol::Object) {
        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        for folder in methods_of(graph, table).filter_map(|id| names::protocol(graph.name(id))) {
            *counts.entry(folder).or_default() += 1;
        }
        if let Some((folder, _)) = counts.into_iter().max_by_key(|(_, count)| *count) {
            tables.entry(folder).or_default().push(table);
        }
    }
    tables
}

#[cfg(test)]
mod tests;
