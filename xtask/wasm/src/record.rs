//! Instruments the module to record called functions, and compares `modules.txt` with recorded initial loads.

use crate::boundaries::Boundaries;
use crate::graph::{Graph, Symbol};
use crate::names;
use crate::plan::{LATER, Plan};
use std::collections::{BTreeMap, HashSet};
use walrus::ir::{GlobalSet, Value};
use walrus::{ConstExpr, FunctionId, Module, ValType};

/// The prefix of the exported globals. Each is followed by a function's index, and is 1 once that function has been
/// called.
const CALLED: &str = "called_";
/// The tags of recorded calls: the front page's initial load, or a deep link's.
const FRONT: &str = "front";
const LINKED: &str = "linked";
/// Smaller savings are not worth an entry in the list.
const LARGE_BYTES: u64 = 300;
/// The approximate size of an instruction.
const INSTRUCTION_BYTES: u64 = 2;

/// Makes every function set its flag on entry.
pub fn instrument(module: &mut Module) {
    let functions: Vec<FunctionId> = module.funcs.iter_local().map(|(id, _)| id).collect();
    for id in functions {
        let flag = module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
        module.exports.add(&format!("{CALLED}{}", id.index()), flag);
        let mut body = module.funcs.get_mut(id).kind.unwrap_local_mut().builder_mut().func_body();
        body.const_at(0, Value::I32(1)).instr_at(1, GlobalSet { global: flag });
    }
}

/// A recording, with a line for each called function: the tag, then `called_` and its index.
pub struct Recording<'a>(HashSet<&'a str>);

impl Recording<'_> {
    pub fn parse(text: &str) -> Recording<'_> {
        Recording(text.lines().collect())
    }

    fn was_called(&self, tag: &str, id: FunctionId) -> bool {
        self.0.contains(format!("{tag} {CALLED}{}", id.index()).as_str())
    }
}

/// A line for each function that an initial load calls but that is in a later chunk.
pub fn missed(module: &Module, graph: &Graph, plan: &Plan, recording: &Recording) -> Vec<String> {
    let missed = module.funcs.iter_local().filter_map(|(id, _)| {
        let chunk = plan.chunk(id)?;
        let is_initial = recording.was_called(FRONT, id) || (chunk == LATER && recording.was_called(LINKED, id));
        is_initial.then(|| {
            format!("{} is called during the initial load, but is in chunk `{}`", graph.name(id), plan.chunks[chunk])
        })
    });
    missed.collect()
}

/// Modules that could be added to the list because the front page never calls them, each with its section and estimated
/// saving, largest first.
pub fn proposals(module: &Module, graph: &Graph, boundaries: &Boundaries, recording: &Recording) -> Vec<String> {
    let mut boundary_names: HashSet<&str> =
        graph.all_names().into_iter().filter(|name| boundaries.contains(name)).collect();
    let main_size = |boundary_names: &HashSet<&str>| -> u64 {
        let main_module = graph.main_module(|name| boundary_names.contains(name));
        main_module.iter().map(|symbol| bytes(module, graph, *symbol)).sum()
    };
    let mut lines = candidates(module, graph, recording);
    let mut size = main_size(&boundary_names);
    let mut gains: Vec<(u64, String)> = lines.keys().map(|line| (u64::MAX, line.clone())).collect();
    let mut proposals = Vec::new();
    // Lazy greedy selection: a gain is recomputed only when it may be the best, since other choices rarely increase it.
    while let Some(best) =
        (0..gains.len()).max_by_key(|index| gains[*index].0).filter(|index| gains[*index].0 >= LARGE_BYTES)
    {
        let (known, line) = gains.swap_remove(best);
        let (section, names) = &lines[&line];
        let with: HashSet<&str> = boundary_names.iter().chain(names).copied().collect();
        let gain = size - main_size(&with).min(size);
        if gain < known {
            gains.push((gain, line));
            continue;
        }
        proposals.push(format!("{section} {line} ({gain} bytes)"));
        boundary_names = with;
        size -= gain;
        lines.remove(&line);
    }
    proposals
}

fn bytes(module: &Module, graph: &Graph, symbol: Symbol) -> u64 {
    match symbol {
        Symbol::Object(object) => graph.ranges[object].len() as u64,
        Symbol::Function(id) => match &module.funcs.get(id).kind {
            walrus::FunctionKind::Local(function) => function.size() * INSTRUCTION_BYTES,
            _ => 0,
        },
    }
}

/// The modules that the front page's initial load never calls, with their section and functions.
fn candidates<'a>(
    module: &Module,
    graph: &'a Graph,
    recording: &Recording,
) -> BTreeMap<String, (&'static str, HashSet<&'a str>)> {
    let mut lines: BTreeMap<String, (&str, HashSet<&str>)> = BTreeMap::new();
    let mut needed: HashSet<String> = HashSet::new();
    for (id, _) in module.funcs.iter_local() {
        let name = graph.name(id);
        for line in names::modules(name) {
            if recording.was_called(FRONT, id) {
                needed.insert(line);
                continue;
            }
            let (section, names) = lines.entry(line).or_insert(("[later]", HashSet::new()));
            names.insert(name);
            if recording.was_called(LINKED, id) {
                *section = "[linked]";
            }
        }
    }
    lines.retain(|line, _| !needed.contains(line));
    lines
}

#[cfg(test)]
mod tests;
