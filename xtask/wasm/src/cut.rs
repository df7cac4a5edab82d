//! Splits a module according to a plan.
//!
//! A call into another chunk goes through a stub, which loads that chunk if necessary and then calls through a function
//! table slot that the chunk fills. Each caller has its own stubs, so calls between chunks do not enlarge the main
//! module. Chunks import everything else from the main module, and share its memory, stack and tables.

use crate::graph::{LOADER, slots};
use crate::plan::Plan;
use crate::{data, names, pack, sections};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use walrus::ir::{BinaryOp, Value};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind, GlobalId, GlobalKind,
    ImportKind, ImportedFunction, InstrSeqBuilder, LocalId, Module, ModuleConfig, RefType, TableId, ValType, passes,
};

/// The import module name under which chunks see the main module's exports (`static/boot.js`,
/// `src/bin/worker/chunks.js`).
const MAIN_MODULE: &str = "rest";
/// The export name of the table of functions that chunks import.
const FUNCTIONS: &str = "functions";

/// What a split is optimised for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Goal {
    Size,
    /// Stubs remember in a global that a chunk is loaded, because reading the table on every call is slow.
    Speed,
}

/// The result of a split.
pub struct Split {
    pub main_module: Vec<u8>,
    pub chunks: Vec<Vec<u8>>,
}

pub fn parse(bytes: &[u8]) -> Result<Module, String> {
    let module = ModuleConfig::new().generate_producers_section(false).parse(bytes);
    let mut module = module.map_err(|error| error.to_string())?;
    // The linker's metadata refers to outdated indices.
    for section in ["linking", "reloc.CODE", "reloc.DATA"] {
        module.customs.remove_raw(section);
    }
    Ok(module)
}

/// Splits a module. Each chunk starts as a fresh parse of `bytes`, the same module in binary form.
pub fn split(
    bytes: &[u8],
    mut main_module: Module,
    plan: &Plan,
    ranges: &[Range<u32>],
    goal: Goal,
) -> Result<Split, String> {
    let loader = main_module.exports.get_func(LOADER).map_err(|error| error.to_string())?;
    let table = main_module
        .tables
        .main_function_table()
        .map_err(|error| error.to_string())?
        .ok_or("the module has no function table.")?;
    let function_table = main_module.tables.get_mut(table);
    let first_slot = function_table.initial;
    let slot_count = plan.stubbed.len() as u64;
    function_table.initial += slot_count;
    function_table.maximum = function_table.maximum.map(|maximum| maximum.max(first_slot + slot_count));
    let stubbed: Vec<Vec<FunctionId>> = (0..plan.chunks.len())
        .map(|chunk| plan.stubbed.iter().copied().filter(|id| plan.chunk(*id) == Some(chunk)).collect())
        .collect();
    let new_slots: Vec<(u64, FunctionId)> = (first_slot..).zip(stubbed.concat()).collect();
    let slot_loader = add_slot_loader(&mut main_module, table, loader, first_slot, &stubbed)?;
    // Functions are identified by index, which is the same in every parse.
    let ids: BTreeMap<usize, FunctionId> =
        main_module.funcs.iter().map(|function| (function.id().index(), function.id())).collect();

    let mut exports = Exports::default();
    let old_slots = slots(&main_module)?;
    let chunks = (0..plan.chunks.len())
        .map(|chunk| {
            let (own, foreign): (Vec<_>, Vec<_>) = new_slots.iter().partition(|(_, id)| plan.contains(chunk, *id));
            let old = old_slots.iter().filter(|(_, id)| plan.fills(Some(chunk), **id)).map(|(slot, id)| (*slot, *id));
            let contents = Contents {
                belongs: &|index| plan.contains(chunk, ids[&index]),
                filled: old.chain(own).map(|(slot, id)| (slot, id.index())).collect(),
                foreign: foreign.into_iter().map(|(slot, id)| (slot, (id.index(), plan.chunk(id)))).collect(),
                slot_loader: slot_loader.index(),
            };
            // Parsing the other functions for every chunk would take most of the time.
            let mut module = parse(&sections::with_bodies(bytes, contents.belongs)?)?;
            data::keep(&mut module, ranges, |object| plan.contains_object(chunk, object))?;
            write_chunk(module, &contents, &mut exports, goal)
        })
        .collect::<Result<Vec<_>, String>>()?;

    let mut stubs = Stubs { table, slot_loader, goal, loaded: BTreeMap::new() };
    for (slot, id) in new_slots {
        stubs.replace(&mut main_module, id, to_i32(slot)?, plan.chunk(id));
    }
    let kept = old_slots.into_iter().filter(|(_, id)| plan.fills(None, *id));
    set_elements(&mut main_module, table, &kept.collect())?;
    let image = data::take_main(&mut main_module, ranges, |object| !plan.keeps(object))?;
    exports.add_to(&mut main_module, &ids)?;
    passes::gc::run(&mut main_module);
    pack::pack(&mut main_module, &image)?;
    // wasm-opt sorts the functions by name, and then removes the names.
    for function in main_module.funcs.iter_mut() {
        function.name = function.name.as_deref().map(names::sortable);
    }
    Ok(Split { main_module: main_module.emit_wasm(), chunks })
}

fn to_i32(slot: u64) -> Result<i32, String> {
    i32::try_from(slot).map_err(|error| error.to_string())
}

/// Adds a function that takes a slot, loads its chunk if the slot is empty, and returns the slot, so that a stub has its
/// number only once. Each chunk's slots are contiguous, in chunk order from `first_slot`.
fn add_slot_loader(
    main_module: &mut Module,
    table: TableId,
    loader: FunctionId,
    first_slot: u64,
    stubbed: &[Vec<FunctionId>],
) -> Result<FunctionId, String> {
    let mut ends = Vec::new();
    let mut end = first_slot;
    for functions in stubbed {
        end += functions.len() as u64;
        ends.push(to_i32(end)?);
    }
    let slot = main_module.locals.add(ValType::I32);
    let mut builder = FunctionBuilder::new(&mut main_module.types, &[ValType::I32], &[ValType::I32]);
    let mut body = builder.func_body();
    body.local_get(slot).table_get(table).ref_is_null();
    body.if_else(
        None,
        |missing| {
            chunk_of_slot(missing, slot, &ends);
            missing.call(loader);
        },
        |_| {},
    );
    body.local_get(slot);
    Ok(main_module.funcs.add_local(builder.local_func(vec![slot])))
}

/// Emits code that computes a slot's chunk number by counting the chunks that end before it.
fn chunk_of_slot(body: &mut InstrSeqBuilder, slot: LocalId, ends: &[i32]) {
    body.i32_const(0);
    for end in &ends[..ends.len().saturating_sub(1)] {
        body.local_get(slot).i32_const(*end).binop(BinaryOp::I32GeU).binop(BinaryOp::I32Add);
    }
}

/// Writes the stubs of one module.
struct Stubs {
    table: TableId,
    slot_loader: FunctionId,
    goal: Goal,
    /// For [`Goal::Speed`]: each chunk's flag.
    loaded: BTreeMap<Option<usize>, GlobalId>,
}

impl Stubs {
    /// Replaces a function's body with a stub that loads its chunk and calls through the slot.
    fn replace(&mut self, module: &mut Module, id: FunctionId, slot: i32, chunk: Option<usize>) {
        let ty = module.funcs.get(id).ty();
        let params = module.types.get(ty).params().to_vec();
        let results = module.types.get(ty).results().to_vec();
        let arguments: Vec<_> = params.iter().map(|param| module.locals.add(*param)).collect();
        let mut builder = FunctionBuilder::new(&mut module.types, &params, &results);
        let mut body = builder.func_body();
        for argument in &arguments {
            body.local_get(*argument);
        }
        match self.goal {
            Goal::Size => {
                body.i32_const(slot).call(self.slot_loader);
            }
            Goal::Speed => {
                let new_flag = || module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
                let loaded = *self.loaded.entry(chunk).or_insert_with(new_flag);
                body.block(None, |load| {
                    let end = load.id();
                    load.global_get(loaded).br_if(end);
                    load.i32_const(slot).call(self.slot_loader).drop().i32_const(1).global_set(loaded);
                });
                body.i32_const(slot);
            }
        }
        body.call_indirect(ty, self.table);
        module.funcs.get_mut(id).kind = FunctionKind::Local(builder.local_func(arguments));
    }
}

/// The contents of a chunk. Functions are identified by their index in the unsplit module.
struct Contents<'a> {
    belongs: &'a dyn Fn(usize) -> bool,
    /// The slots that it fills.
    filled: BTreeMap<u64, usize>,
    /// The slots through which it calls other chunks, each with its function and that function's chunk.
    foreign: BTreeMap<u64, (usize, Option<usize>)>,
    /// The main module's function that loads a slot's chunk.
    slot_loader: usize,
}

/// Reduces a copy of the unsplit module to one chunk and its stubs. Everything else is imported.
fn write_chunk(mut chunk: Module, contents: &Contents, exports: &mut Exports, goal: Goal) -> Result<Vec<u8>, String> {
    let table = chunk
        .tables
        .main_function_table()
        .map_err(|error| error.to_string())?
        .ok_or("the module has no function table.")?;
    chunk.start = None;
    // The main module already provides the start function and the exports.
    for export in chunk.exports.iter().map(walrus::Export::id).collect::<Vec<_>>() {
        chunk.exports.delete(export);
    }
    let foreign: BTreeSet<usize> = contents.foreign.values().map(|(index, _)| *index).collect();
    import_all(&mut chunk, &|index| (contents.belongs)(index) || foreign.contains(&index));
    let ids: BTreeMap<usize, FunctionId> =
        chunk.funcs.iter().map(|function| (function.id().index(), function.id())).collect();
    let slot_loader_type = chunk.types.add(&[ValType::I32], &[ValType::I32]);
    let (slot_loader, _) = chunk.add_import_func(MAIN_MODULE, "", slot_loader_type);
    let mut stubs = Stubs { table, slot_loader, goal, loaded: BTreeMap::new() };
    for (slot, (index, home)) in &contents.foreign {
        stubs.replace(&mut chunk, ids[index], to_i32(*slot)?, *home);
    }
    set_elements(&mut chunk, table, &contents.filled.iter().map(|(slot, index)| (*slot, ids[index])).collect())?;
    // An import states only the minimum size; the main module owns the table.
    chunk.tables.get_mut(table).maximum = None;
    passes::gc::run(&mut chunk);
    for import in chunk.imports.iter_mut() {
        import.module = MAIN_MODULE.to_owned();
        import.name = match import.kind {
            ImportKind::Function(id) if id == slot_loader => exports.position(contents.slot_loader),
            ImportKind::Function(id) => exports.position(id.index()),
            ImportKind::Table(id) => exports.name(Shared::Table(id.index())),
            ImportKind::Memory(id) => exports.name(Shared::Memory(id.index())),
            ImportKind::Global(id) => exports.name(Shared::Global(id.index())),
            ImportKind::Tag(_) => return Err("the module uses exceptions.".to_owned()),
        };
    }
    Ok(chunk.emit_wasm())
}

/// Turns everything outside the chunk into an import. Unused imports are removed later.
fn import_all(chunk: &mut Module, belongs: &dyn Fn(usize) -> bool) {
    for id in chunk.tables.iter().map(walrus::Table::id).collect::<Vec<_>>() {
        chunk.tables.get_mut(id).import = Some(chunk.imports.add(MAIN_MODULE, "", id));
    }
    for id in chunk.memories.iter().map(walrus::Memory::id).collect::<Vec<_>>() {
        chunk.memories.get_mut(id).import = Some(chunk.imports.add(MAIN_MODULE, "", id));
    }
    for id in chunk.globals.iter().map(walrus::Global::id).collect::<Vec<_>>() {
        if matches!(chunk.globals.get(id).kind, GlobalKind::Local(_)) {
            chunk.globals.get_mut(id).kind = GlobalKind::Import(chunk.imports.add(MAIN_MODULE, "", id));
        }
    }
    let local: Vec<FunctionId> = chunk.funcs.iter_local().map(|(id, _)| id).collect();
    for id in local.into_iter().filter(|id| !belongs(id.index())) {
        let ty = chunk.funcs.get(id).ty();
        let import = chunk.imports.add(MAIN_MODULE, "", id);
        chunk.funcs.get_mut(id).kind = FunctionKind::Import(ImportedFunction { import, ty });
    }
}

/// Replaces the element segments, so that instantiation fills exactly these slots.
fn set_elements(module: &mut Module, table: TableId, filled: &BTreeMap<u64, FunctionId>) -> Result<(), String> {
    for element in module.elements.iter().map(walrus::Element::id).collect::<Vec<_>>() {
        module.elements.delete(element);
    }
    for table in module.tables.iter_mut() {
        table.elem_segments.clear();
    }
    let mut runs: Vec<(u64, Vec<FunctionId>)> = Vec::new();
    for (slot, id) in filled {
        match runs.last_mut() {
            Some((start, ids)) if *start + ids.len() as u64 == *slot => ids.push(*id),
            _ => runs.push((*slot, vec![*id])),
        }
    }
    for (start, ids) in runs {
        let offset = ConstExpr::Value(Value::I32(to_i32(start)?));
        let element = module.elements.add(ElementKind::Active { table, offset }, ElementItems::Functions(ids));
        module.tables.get_mut(table).elem_segments.insert(element);
    }
    Ok(())
}

/// A non-function item that chunks import, by its index in the unsplit module.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Shared {
    Table(usize),
    Memory(usize),
    Global(usize),
}

/// The main module's exports for chunks. Names for thousands of functions would be too large, so they are exported in
/// one table and imported by position (`static/boot.js`).
#[derive(Default)]
struct Exports {
    /// Each function's position in that table, by its index in the unsplit module.
    functions: BTreeMap<usize, usize>,
    others: BTreeMap<Shared, String>,
}

impl Exports {
    fn position(&mut self, function: usize) -> String {
        let count = self.functions.len();
        self.functions.entry(function).or_insert(count).to_string()
    }

    fn name(&mut self, shared: Shared) -> String {
        let count = self.others.len();
        self.others.entry(shared).or_insert_with(|| format!("_{count:x}")).clone()
    }

    fn add_to(self, main_module: &mut Module, functions: &BTreeMap<usize, FunctionId>) -> Result<(), String> {
        let by_position: BTreeMap<usize, FunctionId> =
            self.functions.iter().map(|(index, position)| (*position, functions[index])).collect();
        let size = by_position.len() as u64;
        let table = main_module.tables.add_local(false, size, Some(size), RefType::FUNCREF);
        let all = ElementKind::Active { table, offset: ConstExpr::Value(Value::I32(0)) };
        let all = main_module.elements.add(all, ElementItems::Functions(by_position.into_values().collect()));
        main_module.tables.get_mut(table).elem_segments.insert(all);
        main_module.exports.add(FUNCTIONS, table);
        for (shared, name) in self.others {
            let item = match shared {
                Shared::Table(index) => {
                    let found = main_module.tables.iter().find(|table| table.id().index() == index);
                    ExportItem::Table(found.ok_or("a table is missing.")?.id())
                }
                Shared::Memory(index) => {
                    let found = main_module.memories.iter().find(|memory| memory.id().index() == index);
                    ExportItem::Memory(found.ok_or("a memory is missing.")?.id())
                }
                Shared::Global(index) => {
                    let found = main_module.globals.iter().find(|global| global.id().index() == index);
                    ExportItem::Global(found.ok_or("a global is missing.")?.id())
                }
            };
            main_module.exports.add(&name, item);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
