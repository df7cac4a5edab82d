//! The reference graph of a module's functions and data.

use crate::names;
use crate::references::{Object, References, Uses};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use walrus::ir::{Const, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, ElementItems, ElementKind, ExportItem, FunctionId, Module};

/// Functions with fewer instructions are not worth a boundary: the stub would be as long.
const BOUNDARY_INSTRUCTIONS_MIN: u64 = 12;
/// A small function may still be a boundary if it reaches this much data: a protocol's `scenarios` passes on one address,
/// with all its texts behind it.
const BOUNDARY_DATA_BYTES_MIN: usize = 256;

/// The compiler merges identical functions and names the result after any of them, so the name of a short function says
/// little about its module. Only protocols, which are reached through many short methods, take it at its word.
const UNMERGED_INSTRUCTIONS_MIN: u64 = 40;

/// Slice copies are merged across all types of one size, so their names say nothing about their callers.
const SLICE_COPY: &str = "ConvertVec>::to_vec";

/// The exported function that loads a chunk synchronously, given its number.
pub const LOADER: &str = "load_chunk";

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Symbol {
    Function(FunctionId),
    Object(Object),
}

pub struct Graph {
    /// The outgoing references of each symbol.
    uses: HashMap<Symbol, BTreeSet<Symbol>>,
    /// Symbols that are always in the main module.
    roots: Vec<Symbol>,
    /// Address-taken functions, with the symbols that take their address.
    address_taken: HashMap<FunctionId, Vec<Symbol>>,
    /// Stable function names.
    names: HashMap<FunctionId, String>,
    /// Functions that are never boundaries.
    pinned: HashSet<FunctionId>,
    /// The memory range of each object. Mutable objects are included, as roots.
    pub ranges: Vec<std::ops::Range<u32>>,
    /// Data that is read only when a panic is printed.
    pub panic_data: BTreeSet<Object>,
}

impl Graph {
    pub fn of(module: &Module, references: References) -> Result<Graph, String> {
        let mut by_name: HashMap<&str, Vec<FunctionId>> = HashMap::new();
        for function in module.funcs.iter() {
            if let Some(name) = &function.name {
                by_name.entry(names::without_suffix(name)).or_default().push(function.id());
            }
        }
        let mut graph = Graph {
            uses: HashMap::new(),
            roots: Vec::new(),
            address_taken: HashMap::new(),
            names: HashMap::new(),
            pinned: HashSet::new(),
            ranges: references.ranges,
            panic_data: BTreeSet::new(),
        };
        for (id, function) in module.funcs.iter_local() {
            let mut collector = Collector { ranges: &graph.ranges, callees: BTreeSet::new(), objects: BTreeSet::new() };
            dfs_in_order(&mut collector, function, function.entry_block());
            let Collector { callees, objects, .. } = collector;
            let user = Symbol::Function(id);
            let name = module.funcs.get(id).name.as_deref().unwrap_or_default();
            graph.uses.entry(user).or_default().extend(callees.into_iter().map(Symbol::Function));
            match references.functions.get(names::without_suffix(name)) {
                Some(uses) => graph.add(user, uses, &by_name),
                // Without relocations, conservatively treat any constant that could be an address as one.
                None => graph.uses.entry(user).or_default().extend(objects.into_iter().map(Symbol::Object)),
            }
            graph.names.insert(id, names::stable(name));
        }
        for (object, uses) in references.objects.iter().enumerate() {
            graph.add(Symbol::Object(object), uses, &by_name);
            if !references.read_only[object] {
                graph.roots.push(Symbol::Object(object));
            }
        }
        graph.separate_panic_data(&references.locations);
        let limit = |id| {
            if names::protocol(graph.name(id)).is_some() {
                BOUNDARY_INSTRUCTIONS_MIN
            } else {
                UNMERGED_INSTRUCTIONS_MIN
            }
        };
        let small = module.funcs.iter_local().filter(|(id, function)| function.size() < limit(*id)).map(|(id, _)| id);
        let pinned: Vec<FunctionId> = small.filter(|id| graph.data_bytes(*id) < BOUNDARY_DATA_BYTES_MIN).collect();
        graph.pinned.extend(pinned);
        let is_copy =
            |id: &FunctionId| module.funcs.get(*id).name.as_deref().is_some_and(|name| name.contains(SLICE_COPY));
        graph.pinned.extend(module.funcs.iter_local().map(|(id, _)| id).filter(is_copy));
        graph.find_roots(module, &references.unowned, &by_name)?;
        Ok(graph)
    }

    fn add(&mut self, user: Symbol, uses: &Uses, by_name: &HashMap<&str, Vec<FunctionId>>) {
        let used = self.uses.entry(user).or_default();
        used.extend(uses.objects.iter().map(|object| Symbol::Object(*object)));
        for id in uses.functions.iter().filter_map(|name| by_name.get(names::without_suffix(name))).flatten() {
            used.insert(Symbol::Function(*id));
            self.address_taken.entry(*id).or_default().push(user);
        }
    }

    /// Removes panic locations and their file names from the graph: many functions pass them on, but none reads them.
    fn separate_panic_data(&mut self, locations: &BTreeSet<Object>) {
        self.panic_data = self.reach_objects(locations.iter().copied().map(Symbol::Object)).collect();
        let is_location = |symbol: &Symbol| matches!(symbol, Symbol::Object(object) if locations.contains(object));
        self.uses.retain(|user, _| !is_location(user));
        for used in self.uses.values_mut() {
            used.retain(|symbol| !is_location(symbol));
            // The linker may have merged a string with a file name.
            for symbol in used.iter() {
                if let Symbol::Object(object) = symbol {
                    self.panic_data.remove(object);
                }
            }
        }
    }

    fn find_roots(
        &mut self,
        module: &Module,
        unowned: &Uses,
        by_name: &HashMap<&str, Vec<FunctionId>>,
    ) -> Result<(), String> {
        self.roots.extend(module.start.map(Symbol::Function));
        for export in module.exports.iter() {
            if let ExportItem::Function(id) = export.item {
                self.roots.push(Symbol::Function(id));
            }
        }
        // The users of these are unknown.
        self.roots.extend(unowned.objects.iter().map(|object| Symbol::Object(*object)));
        let named = unowned.functions.iter().filter_map(|name| by_name.get(names::without_suffix(name))).flatten();
        self.roots.extend(named.map(|id| Symbol::Function(*id)));
        let unreferenced = slots(module)?.into_values().filter(|id| !self.address_taken.contains_key(id));
        self.roots.extend(unreferenced.map(Symbol::Function));
        // Roots are called from outside, and the loader must not itself need a chunk.
        self.pinned.extend(self.roots.iter().filter_map(Symbol::function));
        let loader = module.exports.get_func(LOADER).map_err(|_| format!("the module exports no `{LOADER}`."))?;
        let needed = self.reach([Symbol::Function(loader)], |_| false);
        self.pinned.extend(needed.iter().filter_map(Symbol::function));
        Ok(())
    }

    pub fn name(&self, id: FunctionId) -> &str {
        self.names.get(&id).map_or("", String::as_str)
    }

    pub fn all_names(&self) -> BTreeSet<&str> {
        self.names.values().map(String::as_str).collect()
    }

    pub fn uses(&self) -> impl Iterator<Item = (Symbol, Symbol)> {
        self.uses.iter().flat_map(|(user, used)| used.iter().map(|used| (*user, *used)))
    }

    pub fn used_by(&self, symbol: Symbol) -> impl Iterator<Item = Symbol> {
        self.uses.get(&symbol).into_iter().flatten().copied()
    }

    /// These objects and all that they transitively reference.
    pub fn reach_objects(&self, from: impl IntoIterator<Item = Symbol>) -> impl Iterator<Item = Object> {
        let mut reached = BTreeSet::new();
        let mut stack = from.into_iter().collect::<Vec<_>>();
        while let Some(symbol) = stack.pop() {
            if let Symbol::Object(object) = symbol
                && reached.insert(object)
            {
                stack.extend(self.used_by(symbol));
            }
        }
        reached.into_iter()
    }

    /// How much data a function refers to, directly and through other data.
    fn data_bytes(&self, id: FunctionId) -> usize {
        self.reach_objects(self.used_by(Symbol::Function(id))).map(|object| self.ranges[object].len()).sum()
    }

    /// The symbols that take a function's address.
    pub fn address_takers(&self, id: FunctionId) -> &[Symbol] {
        self.address_taken.get(&id).map_or(&[], Vec::as_slice)
    }

    /// The symbols of the main module: those reachable from the roots without crossing a boundary.
    pub fn main_module(&self, is_boundary: impl Fn(&str) -> bool) -> HashSet<Symbol> {
        self.reach(self.roots.iter().copied(), is_boundary)
    }

    /// The symbols reachable from the roots without calling one protocol's own entry point, however short it is.
    pub fn outside_protocols(&self) -> HashSet<Symbol> {
        let mut reached = HashSet::new();
        let mut stack = self.roots.clone();
        while let Some(symbol) = stack.pop() {
            // The compiler merges identical methods, and names the result after one of their protocols.
            let is_of_one = |id| names::entry_point(self.name(id)).is_some() && self.address_takers(id).len() <= 1;
            if !symbol.function().is_some_and(is_of_one) && reached.insert(symbol) {
                stack.extend(self.used_by(symbol));
            }
        }
        reached
    }

    /// The symbols reachable from these without crossing a boundary.
    pub fn reach(&self, from: impl IntoIterator<Item = Symbol>, is_boundary: impl Fn(&str) -> bool) -> HashSet<Symbol> {
        self.reach_beyond(HashSet::new(), from, is_boundary)
    }

    /// Like [`Graph::reach`], added to symbols whose own references are not followed.
    pub fn reach_beyond(
        &self,
        mut reached: HashSet<Symbol>,
        from: impl IntoIterator<Item = Symbol>,
        is_boundary: impl Fn(&str) -> bool,
    ) -> HashSet<Symbol> {
        let mut stack: Vec<Symbol> = from.into_iter().collect();
        while let Some(symbol) = stack.pop() {
            if !self.stops_at(symbol, &is_boundary) && reached.insert(symbol) {
                stack.extend(self.uses.get(&symbol).into_iter().flatten());
            }
        }
        reached
    }

    fn stops_at(&self, symbol: Symbol, is_boundary: &impl Fn(&str) -> bool) -> bool {
        // Imported functions have no name here, and cannot move.
        let name = symbol.function().filter(|id| !self.pinned.contains(id)).and_then(|id| self.names.get(&id));
        name.is_some_and(|name| is_boundary(name))
    }
}

impl Symbol {
    pub fn function(&self) -> Option<FunctionId> {
        match self {
            Symbol::Function(id) => Some(*id),
            Symbol::Object(_) => None,
        }
    }
}

/// The contents of the function table, by slot.
pub fn slots(module: &Module) -> Result<BTreeMap<u64, FunctionId>, String> {
    let mut slots = BTreeMap::new();
    for element in module.elements.iter() {
        let (ElementKind::Active { offset: ConstExpr::Value(Value::I32(offset)), .. }, ElementItems::Functions(ids)) =
            (&element.kind, &element.items)
        else {
            continue;
        };
        slots.extend((*offset as u64..).zip(ids.iter().copied()));
    }
    let functions = module.elements.iter().map(|element| match &element.items {
        ElementItems::Functions(ids) => ids.len(),
        ElementItems::Expressions(..) => 0,
    });
    let count: usize = functions.sum();
    if slots.len() != count {
        return Err("the function table has an unsupported element segment.".to_owned());
    }
    Ok(slots)
}

/// Collects a function's callees, and the objects that its constants may point to.
struct Collector<'a> {
    ranges: &'a [std::ops::Range<u32>],
    callees: BTreeSet<FunctionId>,
    objects: BTreeSet<Object>,
}

impl Collector<'_> {
    fn add_address(&mut self, address: u32) {
        let after = self.ranges.partition_point(|range| range.start <= address);
        if after > 0 && self.ranges[after - 1].contains(&address) {
            self.objects.insert(after - 1);
        }
    }
}

impl<'instructions> Visitor<'instructions> for Collector<'_> {
    fn visit_function_id(&mut self, id: &FunctionId) {
        self.callees.insert(*id);
    }

    fn visit_const(&mut self, instruction: &Const) {
        if let Value::I32(address) = instruction.value {
            self.add_address(address as u32);
        }
    }

    fn visit_load(&mut self, instruction: &walrus::ir::Load) {
        self.add_address(instruction.arg.offset as u32);
    }

    fn visit_store(&mut self, instruction: &walrus::ir::Store) {
        self.add_address(instruction.arg.offset as u32);
    }
}

#[cfg(test)]
mod tests;
