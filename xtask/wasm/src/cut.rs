//! Writes the main module and the chunks of a plan.
//!
//! All share the main module's memory, globals and function table. Loading a chunk copies its constant data and fills its
//! slots of the table. Mutable data stays in the main module, so loading a chunk twice is harmless.
//!
//! A chunk imports what its bases have by slot, because thousands of names would be large. A call that enters another
//! part goes through the table. Until that part is loaded, the slot has a stub which calls the loader.

use crate::graph::{Graph, Symbol};
use crate::plan::{Chunk, Plan};
use crate::source::Source;
use crate::{names, pack};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use walrus::FunctionId;
use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{
    CodeSection, ConstExpr, DataCountSection, DataSection, ElementSection, Elements, EntityType, ExportKind,
    ExportSection, Function, FunctionSection, GlobalSection, ImportSection, MemorySection, Module, StartSection,
    TableSection, TableType, TypeSection,
};
use wasmparser::Operator;

/// The import module name under which chunks see the main module (`static/boot.js`, `src/bin/worker/chunks.js`).
const MAIN_MODULE: &str = "_";
/// The index of the function table, which is exported as `table0`.
const FUNCTION_TABLE: u32 = 0;

type Outcome<T> = Result<T, reencode::Error<String>>;

pub struct Split {
    pub main_module: Vec<u8>,
    pub chunks: Vec<Vec<u8>>,
    pub slots: Slots,
}

/// The slot of each function that has one.
pub type Slots = BTreeMap<FunctionId, u32>;

pub fn split(source: &Source, graph: &Graph, plan: &Plan) -> Result<Split, String> {
    let slots = slots(source, graph, plan);
    let cut = Cut { source, graph, plan, slots: &slots };
    let main_module = cut.main_module().map_err(|error| error.to_string())?;
    let chunks = plan.chunks.iter().map(|chunk| cut.chunk(chunk)).collect::<Outcome<_>>();
    Ok(Split { main_module, chunks: chunks.map_err(|error| error.to_string())?, slots })
}

/// The functions that a chunk calls in its bases and in the main module.
fn imports(graph: &Graph, plan: &Plan, chunk: &Chunk) -> BTreeSet<FunctionId> {
    let callees = chunk.symbols.iter().filter_map(Symbol::function).flat_map(|id| graph.callees(id));
    callees.filter(|id| plan.is_below(chunk, Symbol::Function(*id))).collect()
}

/// Adds a slot for every function that is called from another module.
fn slots(source: &Source, graph: &Graph, plan: &Plan) -> Slots {
    let mut slots = graph.slots.clone();
    let mut shared: BTreeSet<FunctionId> = plan.chunks.iter().flat_map(|chunk| imports(graph, plan, chunk)).collect();
    shared.extend(plan.entries.keys());

    // Neighbouring slots share an element segment.
    let holders = |id: FunctionId| -> Vec<usize> {
        (0..plan.chunks.len()).filter(|chunk| plan.chunks[*chunk].symbols.contains(&Symbol::Function(id))).collect()
    };
    let mut added: Vec<FunctionId> = shared.into_iter().filter(|id| !slots.contains_key(id)).collect();
    added.sort_by_cached_key(|id| (holders(*id), names::sortable(graph.name(*id))));
    slots.extend(added.into_iter().zip(source.tables[FUNCTION_TABLE as usize].initial as u32..));
    slots
}

#[derive(Clone, Copy)]
struct Cut<'a> {
    source: &'a Source<'a>,
    graph: &'a Graph,
    plan: &'a Plan,
    slots: &'a Slots,
}

impl Cut<'_> {
    fn main_module(self) -> Outcome<Vec<u8>> {
        let mut writer = Writer::new(self);
        for (index, import) in self.source.imports.iter().enumerate() {
            writer.import(index, import.module, import.name)?;
        }
        writer.define(&self.plan.main)?;
        for (id, chunk) in &self.plan.entries {
            writer.add_stub(*id, *chunk)?;
        }
        for (id, slot) in self.slots.iter().filter(|(id, _)| id.index() < self.source.imports.len()) {
            writer.filled.insert(*slot, id.index() as u32);
        }

        let size = self.slots.values().max().map_or(0, |last| u64::from(*last) + 1);
        for (index, ty) in (0..).zip(&self.source.tables) {
            let mut ty = writer.table_type(*ty)?;
            if index == FUNCTION_TABLE {
                ty.minimum = ty.minimum.max(size);
                ty.maximum = Some(ty.minimum);
            }
            writer.tables.table(ty);
            writer.exports.export(&format!("table{index}"), ExportKind::Table, index);
        }
        let memory = writer.memory_type(self.source.memory)?;
        writer.memories.memory(memory);
        writer.exports.export("memory0", ExportKind::Memory, 0);
        for (index, global) in (0..).zip(&self.source.globals) {
            let ty = writer.global_type(global.ty)?;
            let initial = writer.const_expr(global.init_expr.clone())?;
            writer.globals.global(ty, &initial);
            writer.exports.export(&format!("global{index}"), ExportKind::Global, index);
        }
        for export in &self.source.exports {
            let kind = writer.export_kind(export.kind)?;
            let index = writer.external_index(export.kind, export.index)?;
            writer.exports.export(export.name, kind, index);
        }

        // Bytes that belong to no object stay too.
        let moved =
            self.graph.ranges.iter().enumerate().filter(|(it, _)| !self.plan.main.contains(&Symbol::Object(*it)));
        let mut is_kept = vec![true; self.source.image.len()];
        pack::mark(&mut is_kept, moved.map(|(_, range)| range), false);
        writer.finish(&is_kept)
    }

    fn chunk(self, chunk: &Chunk) -> Outcome<Vec<u8>> {
        let mut writer = Writer::new(self);
        for (index, ty) in self.source.tables.iter().enumerate() {
            let ty = TableType { maximum: None, ..writer.table_type(*ty)? };
            writer.imports.import(MAIN_MODULE, &format!("table{index}"), ty);
        }
        let memory = writer.memory_type(self.source.memory)?;
        writer.imports.import(MAIN_MODULE, "memory0", memory);
        for (index, global) in self.source.globals.iter().enumerate() {
            let ty = writer.global_type(global.ty)?;
            writer.imports.import(MAIN_MODULE, &format!("global{index}"), ty);
        }

        let mut imported = Vec::from_iter(imports(self.graph, self.plan, chunk));
        imported.sort_by_key(|id| self.slots[id]);
        for id in imported {
            writer.import(id.index(), MAIN_MODULE, &self.slots[&id].to_string())?;
        }
        writer.define(&chunk.symbols)?;

        let mut is_kept = vec![false; self.source.image.len()];
        pack::mark(
            &mut is_kept,
            chunk.symbols.iter().filter_map(Symbol::object).map(|it| &self.graph.ranges[it]),
            true,
        );
        writer.finish(&is_kept)
    }
}

fn unsupported(what: &str) -> reencode::Error<String> {
    reencode::Error::UserError(format!("the module has {what}."))
}

/// The sections of one module. It renumbers the functions and types that it copies from the source.
struct Writer<'a> {
    cut: Cut<'a>,
    /// The index of each function that it defines or imports, by its index in the source.
    indices: HashMap<usize, u32>,
    /// Likewise of types.
    type_indices: HashMap<u32, u32>,
    /// The function of each slot that it fills.
    filled: BTreeMap<u32, u32>,
    imported: u32,
    types: TypeSection,
    imports: ImportSection,
    functions: FunctionSection,
    tables: TableSection,
    memories: MemorySection,
    globals: GlobalSection,
    exports: ExportSection,
    code: CodeSection,
}

impl Reencode for Writer<'_> {
    type Error = String;

    fn function_index(&mut self, index: u32) -> Outcome<u32> {
        self.indices
            .get(&(index as usize))
            .copied()
            .ok_or_else(|| unsupported("a reference to another chunk's function"))
    }

    fn type_index(&mut self, index: u32) -> Outcome<u32> {
        if !self.type_indices.contains_key(&index) {
            let ty = self.func_type(self.cut.source.types[index as usize].clone())?;
            self.type_indices.insert(index, self.types.len());
            self.types.ty().func_type(&ty);
        }
        Ok(self.type_indices[&index])
    }
}

impl<'a> Writer<'a> {
    fn new(cut: Cut<'a>) -> Writer<'a> {
        Writer {
            cut,
            indices: HashMap::new(),
            type_indices: HashMap::new(),
            filled: BTreeMap::new(),
            imported: 0,
            types: TypeSection::new(),
            imports: ImportSection::new(),
            functions: FunctionSection::new(),
            tables: TableSection::new(),
            memories: MemorySection::new(),
            globals: GlobalSection::new(),
            exports: ExportSection::new(),
            code: CodeSection::new(),
        }
    }

    fn next_index(&self) -> u32 {
        self.imported + self.functions.len()
    }

    fn type_of(&mut self, function: usize) -> Outcome<u32> {
        self.type_index(self.cut.source.function_types[function])
    }

    fn import(&mut self, function: usize, module: &str, name: &str) -> Outcome<()> {
        let ty = self.type_of(function)?;
        self.imports.import(module, name, EntityType::Function(ty));
        self.indices.insert(function, self.imported);
        self.imported += 1;
        Ok(())
    }

    /// Copies the functions among these symbols. Similar ones lie side by side, to compress better.
    fn define(&mut self, symbols: &HashSet<Symbol>) -> Outcome<()> {
        let Cut { source, graph, slots, .. } = self.cut;
        let functions = symbols.iter().filter_map(Symbol::function);
        let mut own: Vec<FunctionId> = functions.filter(|id| id.index() >= source.imports.len()).collect();
        own.sort_by_cached_key(|id| (names::sortable(graph.name(*id)), *id));

        for (id, index) in own.iter().zip(self.next_index()..) {
            self.indices.insert(id.index(), index);
            self.filled.extend(slots.get(id).map(|slot| (*slot, index)));
        }
        for id in own {
            let body = self.body(id)?;
            let ty = self.type_of(id.index())?;
            self.functions.function(ty);
            self.code.function(&body);
        }
        Ok(())
    }

    fn body(&mut self, id: FunctionId) -> Outcome<Function> {
        let Cut { source, graph, slots, .. } = self.cut;
        let body = &source.bodies[id.index() - source.imports.len()];
        let mut copy = self.new_function_with_parsed_locals(body)?;
        for operator in body.get_operators_reader()? {
            match operator? {
                Operator::Call { function_index } if !self.indices.contains_key(&(function_index as usize)) => {
                    let callee = graph.callees(id).find(|callee| callee.index() == function_index as usize);
                    let slot = callee.and_then(|it| slots.get(&it)).ok_or_else(|| unsupported("an unplanned call"))?;
                    let ty = self.type_of(function_index as usize)?;
                    copy.instructions().i32_const(*slot as i32).call_indirect(FUNCTION_TABLE, ty);
                }
                operator => drop(copy.instruction(&self.instruction(operator)?)),
            }
        }
        Ok(copy)
    }

    /// Fills a function's slot with one that has its chunk loaded, and then calls through the slot again.
    fn add_stub(&mut self, id: FunctionId, chunk: usize) -> Outcome<()> {
        let Cut { source, graph, slots, .. } = self.cut;
        let loader = self.function_index(graph.loader.index() as u32)?;
        let ty = self.type_of(id.index())?;
        let parameters = source.types[source.function_types[id.index()] as usize].params().len();

        let mut stub = Function::new([]);
        let mut code = stub.instructions();
        for parameter in 0..parameters as u32 {
            code.local_get(parameter);
        }
        // The loader returns the slot.
        code.i32_const(chunk as i32).i32_const(slots[&id] as i32).call(loader).call_indirect(FUNCTION_TABLE, ty).end();

        self.filled.insert(slots[&id], self.next_index());
        self.functions.function(ty);
        self.code.function(&stub);
        Ok(())
    }

    fn elements(&self) -> ElementSection {
        let filled = Vec::from_iter(&self.filled);
        let mut elements = ElementSection::new();
        for run in filled.chunk_by(|(slot, _), (next, _)| **slot + 1 == **next) {
            let functions = run.iter().map(|(_, index)| **index).collect();
            elements.active(None, &ConstExpr::i32_const(*run[0].0 as i32), Elements::Functions(functions));
        }
        elements
    }

    /// Adds these bytes of the initial memory, and joins the sections.
    fn finish(mut self, is_kept: &[bool]) -> Outcome<Vec<u8>> {
        let packed = pack::pack(&self.cut.source.image, is_kept).map_err(reencode::Error::UserError)?;
        let start = StartSection { function_index: self.next_index() };
        self.functions.function(self.types.len());
        self.types.ty().function([], []);
        self.code.function(&packed.unpacker);
        let mut data = DataSection::new();
        data.passive(packed.segment);

        let mut module = Module::new();
        module.section(&self.types).section(&self.imports).section(&self.functions).section(&self.tables);
        module.section(&self.memories).section(&self.globals).section(&self.exports).section(&start);
        module.section(&self.elements()).section(&DataCountSection { count: 1 }).section(&self.code).section(&data);
        Ok(module.finish())
    }
}

#[cfg(test)]
mod tests;
