//! The reference graph of a module's functions and data.

use crate::names;
use crate::references::{Object, References, Uses};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use walrus::ir::{Const, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, ElementItems, ElementKind, ExportItem, FunctionId, Module};

/// The compiler merges identical functions and names the result after any of them, so the name of a shorter one says little
/// about its module.
const UNMERGED_INSTRUCTIONS_MIN: u64 = 40;
/// A short function still counts if it reaches this much data: a protocol's `scenarios` passes on one address, with all its
/// texts behind it.
const DATA_BYTES_MIN: usize = 256;

/// Slice copies are merged across all types of one size, so their names say nothing about their callers.
const SLICE_COPY: &str = "ConvertVec>::to_vec";

/// The exported function that a stub calls with the number of its chunk and with its slot, which it returns.
pub const LOADER: &str = "load_chunk";

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Symbol {
    Function(FunctionId),
    Object(Object),
}

pub struct Graph {
    /// The outgoing references of each symbol.
    uses: HashMap<Symbol, BTreeSet<Symbol>>,
    /// The functions that the module defines.
    functions: BTreeMap<FunctionId, Function>,
    /// Functions that never enter a part.
    pinned: HashSet<FunctionId>,
    /// Symbols that are always in the main module.
    pub roots: Vec<Symbol>,
    pub loader: FunctionId,
    /// The slot of each function whose address is taken.
    pub slots: BTreeMap<FunctionId, u32>,
    /// The memory range of each object. Mutable objects are included, as roots.
    pub ranges: Vec<std::ops::Range<u32>>,
    /// Data that is read only when a panic is printed.
    pub panic_data: BTreeSet<Object>,
}

struct Function {
    /// Stable across builds.
    name: String,
    instructions: u64,
    callees: BTreeSet<FunctionId>,
}

type ByName<'a> = HashMap<&'a str, Vec<FunctionId>>;

impl Graph {
    pub fn of(module: &Module, references: References) -> Result<Graph, String> {
        let mut by_name = ByName::new();
        for function in module.funcs.iter() {
            if let Some(name) = &function.name {
                by_name.entry(names::without_suffix(name)).or_default().push(function.id());
            }
        }
        let mut graph = Graph {
            uses: HashMap::new(),
            functions: BTreeMap::new(),
            pinned: HashSet::new(),
            roots: Vec::new(),
            loader: module.exports.get_func(LOADER).map_err(|_| format!("the module exports no `{LOADER}`."))?,
            slots: slots(module)?,
            ranges: references.ranges,
            panic_data: BTreeSet::new(),
        };

        let mut address_taken = HashSet::new();
        for (id, function) in module.funcs.iter_local() {
            let mut collector = Collector { ranges: &graph.ranges, callees: BTreeSet::new(), objects: BTreeSet::new() };
            dfs_in_order(&mut collector, function, function.entry_block());
            let Collector { callees, objects, .. } = collector;
            let user = Symbol::Function(id);
            let name = module.funcs.get(id).name.as_deref().unwrap_or_default();
            graph.uses.entry(user).or_default().extend(callees.iter().copied().map(Symbol::Function));
            match references.functions.get(names::without_suffix(name)) {
                Some(uses) => address_taken.extend(graph.add(user, uses, &by_name)),
                // Without relocations, conservatively treat any constant that could be an address as one.
                None => graph.uses.entry(user).or_default().extend(objects.into_iter().map(Symbol::Object)),
            }
            graph.functions.insert(id, Function { name: names::stable(name), instructions: function.size(), callees });
        }
        for (object, uses) in references.objects.iter().enumerate() {
            address_taken.extend(graph.add(Symbol::Object(object), uses, &by_name));
            if !references.read_only[object] {
                graph.roots.push(Symbol::Object(object));
            }
        }
        graph.separate_panic_data(&references.locations);
        graph.find_roots(module, &references.unowned, &by_name, &address_taken);
        Ok(graph)
    }

    /// Adds a symbol's references, and returns the functions whose address it takes.
    fn add(&mut self, user: Symbol, uses: &Uses, by_name: &ByName) -> Vec<FunctionId> {
        let functions = functions_of(uses, by_name);
        let used = self.uses.entry(user).or_default();
        used.extend(uses.objects.iter().copied().map(Symbol::Object));
        used.extend(functions.iter().copied().map(Symbol::Function));
        functions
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

    fn find_roots(&mut self, module: &Module, unowned: &Uses, by_name: &ByName, address_taken: &HashSet<FunctionId>) {
        for export in module.exports.iter() {
            if let ExportItem::Function(id) = export.item {
                self.roots.push(Symbol::Function(id));
            }
        }
        let imported = module.funcs.iter().map(walrus::Function::id).filter(|id| !self.functions.contains_key(id));
        self.roots.extend(imported.map(Symbol::Function));

        // The users of these are unknown.
        self.roots.extend(unowned.objects.iter().copied().map(Symbol::Object));
        self.roots.extend(functions_of(unowned, by_name).into_iter().map(Symbol::Function));
        self.roots.extend(self.slots.keys().copied().filter(|id| !address_taken.contains(id)).map(Symbol::Function));

        // The loader must not itself need a chunk.
        let mut pending = vec![Symbol::Function(self.loader)];
        let mut reached = HashSet::new();
        while let Some(symbol) = pending.pop() {
            if reached.insert(symbol) {
                pending.extend(self.used_by(symbol));
            }
        }
        self.pinned.extend(reached.iter().filter_map(Symbol::function));
    }

    /// The functions that the module defines.
    pub fn functions(&self) -> impl Iterator<Item = FunctionId> {
        self.functions.keys().copied()
    }

    pub fn name(&self, id: FunctionId) -> &str {
        self.functions.get(&id).map_or("", |function| &function.name)
    }

    pub fn callees(&self, id: FunctionId) -> impl Iterator<Item = FunctionId> {
        self.functions.get(&id).into_iter().flat_map(|function| &function.callees).copied()
    }

    pub fn used_by(&self, symbol: Symbol) -> impl Iterator<Item = Symbol> {
        self.uses.get(&symbol).into_iter().flatten().copied()
    }

    /// These objects and all that they transitively reference.
    fn reach_objects(&self, from: impl IntoIterator<Item = Symbol>) -> impl Iterator<Item = Object> {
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

    /// Whether a function's name may decide that calling it enters a listed part.
    pub fn may_enter_part(&self, id: FunctionId) -> bool {
        let is_own =
            |it: &Function| it.instructions >= UNMERGED_INSTRUCTIONS_MIN || self.data_bytes(id) >= DATA_BYTES_MIN;
        !self.pinned.contains(&id) && self.functions.get(&id).is_some_and(is_own) && !self.name(id).contains(SLICE_COPY)
    }

    /// Whether a protocol's method is more than a constant, and so worth a stub.
    pub fn may_enter_protocol(&self, id: FunctionId) -> bool {
        let objects = self.reach_objects(self.used_by(Symbol::Function(id))).map(Symbol::Object);
        let mut used = objects.chain([Symbol::Function(id)]).flat_map(|user| self.used_by(user));
        self.may_enter_part(id) || used.any(|it| it.function().is_some_and(|id| self.functions.contains_key(&id)))
    }
}

fn functions_of(uses: &Uses, by_name: &ByName) -> Vec<FunctionId> {
    uses.functions.iter().filter_map(|name| by_name.get(names::without_suffix(name))).flatten().copied().collect()
}

impl Symbol {
    pub fn function(&self) -> Option<FunctionId> {
        match self {
            Symbol::Function(id) => Some(*id),
            Symbol::Object(_) => None,
        }
    }

    pub fn object(&self) -> Option<Object> {
        match self {
            Symbol::Function(_) => None,
            Symbol::Object(object) => Some(*object),
        }
    }
}

/// The slot of each function in the table.
fn slots(module: &Module) -> Result<BTreeMap<FunctionId, u32>, String> {
    let mut slots = BTreeMap::new();
    for element in module.elements.iter() {
        let (ElementKind::Active { offset: ConstExpr::Value(Value::I32(offset)), .. }, ElementItems::Functions(ids)) =
            (&element.kind, &element.items)
        else {
            continue;
        };
        slots.extend(ids.iter().copied().zip(*offset as u32..));
    }
    let functions = module.elements.iter().map(|element| match &element.items {
        ElementItems::Functions(ids) => ids.len(),
        ElementItems::Expressions(..) => 0,
    });
    let count: usize = functions.sum();
    if slots.len() != count {
        return Err("the function table has an unsupported element segment, or a function twice.".to_owned());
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
