//! References between functions and data, read from the linker's relocations (`--emit-relocs`, see `build.rs`).
//!
//! The module that is split is wasm-bindgen's output, which has no relocations and renumbered functions. Function names
//! and data addresses are unchanged, and connect the two.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use wasmparser::{DataKind, KnownCustom, Linking, Name, Operator, Parser, Payload, RelocationEntry, SymbolInfo};

/// The prefix of read-only segments. Only these can move to a chunk, because loading a chunk twice initialises its data
/// again.
const READ_ONLY: &str = ".rodata";

/// The size of a panic location: the file name's address and length, the line and the column.
const LOCATION_BYTES: usize = 16;
/// The suffix of a location's file name. No other string in the program ends in a NUL.
const LOCATION_FILE_END: &[u8] = b".rs\0";

/// The index of a data object: a range of memory that is referenced as a unit.
pub type Object = usize;

/// What a function or a data object refers to.
#[derive(Clone, Default)]
pub struct Uses {
    /// Functions whose address is taken, by name.
    pub functions: BTreeSet<String>,
    pub objects: BTreeSet<Object>,
}

impl Uses {
    fn add(&mut self, target: &Target) {
        match target {
            Target::Function(name) => drop(self.functions.insert(name.clone())),
            Target::Object(object) => drop(self.objects.insert(*object)),
        }
    }
}

enum Target {
    Function(String),
    Object(Object),
}

/// The references within a module.
pub struct References {
    /// By function name.
    pub functions: BTreeMap<String, Uses>,
    /// By data object.
    pub objects: Vec<Uses>,
    /// The memory range of each object, sorted and disjoint.
    pub ranges: Vec<Range<u32>>,
    /// Which objects are never written.
    pub read_only: Vec<bool>,
    /// References from bytes that belong to no object.
    pub unowned: Uses,
    /// Panic locations.
    pub locations: BTreeSet<Object>,
}

impl References {
    pub fn read(bytes: &[u8]) -> Result<References, String> {
        read(bytes).map_err(|error| error.to_string())?
    }
}

/// The relevant sections of a module.
#[derive(Default)]
struct Sections<'a> {
    imported: u32,
    /// By function index.
    names: BTreeMap<u32, &'a str>,
    /// The range of each function's body in the code section, in order.
    bodies: Vec<Range<u32>>,
    /// Each segment's memory address, and its range in the data section.
    segments: Vec<(u32, Range<u32>)>,
    segment_bytes: Vec<&'a [u8]>,
    segment_names: Vec<&'a str>,
    symbols: Vec<SymbolInfo<'a>>,
    code_relocations: Vec<RelocationEntry>,
    data_relocations: Vec<RelocationEntry>,
}

fn read(bytes: &[u8]) -> wasmparser::Result<Result<References, String>> {
    let mut sections = Sections::default();
    let mut code_start = 0;
    for payload in Parser::new(0).parse_all(bytes) {
        match payload? {
            Payload::ImportSection(imports) => {
                let imports = imports.into_imports().collect::<wasmparser::Result<Vec<_>>>()?;
                let functions = imports.iter().filter(|import| matches!(import.ty, wasmparser::TypeRef::Func(_)));
                sections.imported = functions.count() as u32;
            }
            Payload::CodeSectionStart { range, .. } => code_start = range.start,
            Payload::CodeSectionEntry(body) => {
                let range = body.range();
                sections.bodies.push((range.start - code_start) as u32..(range.end - code_start) as u32);
            }
            Payload::DataSection(segments) => {
                let data_start = segments.range().start;
                for segment in segments {
                    let segment = segment?;
                    let end = segment.range.end - data_start;
                    let start = end - segment.data.len();
                    let address = match segment.kind {
                        DataKind::Active { offset_expr, .. } => match offset_expr.get_operators_reader().read()? {
                            Operator::I32Const { value } => value as u32,
                            _ => return Ok(Err("a data segment has a computed address.".to_owned())),
                        },
                        DataKind::Passive => return Ok(Err("a data segment is passive.".to_owned())),
                    };
                    sections.segments.push((address, start as u32..end as u32));
                    sections.segment_bytes.push(segment.data);
                }
            }
            Payload::CustomSection(section) => match section.as_known() {
                KnownCustom::Name(names) => {
                    for subsection in names {
                        if let Name::Function(map) = subsection? {
                            for naming in map {
                                let naming = naming?;
                                sections.names.insert(naming.index, naming.name);
                            }
                        }
                    }
                }
                KnownCustom::Linking(linking) => {
                    for subsection in linking.subsections() {
                        match subsection? {
                            Linking::SegmentInfo(segments) => {
                                for segment in segments {
                                    sections.segment_names.push(segment?.name);
                                }
                            }
                            Linking::SymbolTable(symbols) => {
                                for symbol in symbols {
                                    sections.symbols.push(symbol?);
                                }
                            }
                            _ => {}
                        }
                    }
                }
                KnownCustom::Reloc(relocations) => {
                    let entries = relocations.entries().into_iter().collect::<wasmparser::Result<Vec<_>>>()?;
                    match section.name() {
                        "reloc.CODE" => sections.code_relocations = entries,
                        "reloc.DATA" => sections.data_relocations = entries,
                        _ => {}
                    }
                }
                _ => {}
            },
            _ => {}
        }
    }
    Ok(sections.references())
}

impl Sections<'_> {
    fn references(&self) -> Result<References, String> {
        if self.code_relocations.is_empty() || self.symbols.is_empty() {
            return Err("the linked module has no relocations.".to_owned());
        }
        let ranges = self.ranges();
        let read_only = ranges.iter().map(|range| self.is_read_only(range.start)).collect();
        let indices = (0..self.bodies.len()).map(|index| self.imported + index as u32);
        let names = indices.map(|index| self.name(index)).collect::<Result<Vec<_>, _>>()?;
        let mut functions: BTreeMap<String, Uses> = names.iter().map(|name| (name.clone(), Uses::default())).collect();
        let mut objects = vec![Uses::default(); ranges.len()];
        let mut unowned = Uses::default();
        for entry in &self.code_relocations {
            let Some(target) = self.target(entry, &ranges)? else { continue };
            let index = self.bodies.partition_point(|body| body.end <= entry.offset);
            let name = names.get(index).ok_or("a relocation points past the code section.")?;
            functions.entry(name.clone()).or_default().add(&target);
        }
        for entry in &self.data_relocations {
            let Some(target) = self.target(entry, &ranges)? else { continue };
            let address = self.segments.iter().find(|(_, bytes)| bytes.contains(&entry.offset));
            let address = address.map(|(start, bytes)| start + entry.offset - bytes.start);
            match address.and_then(|address| object_at(&ranges, address)) {
                Some(object) => objects[object].add(&target),
                None => unowned.add(&target),
            }
        }
        let names_file =
            |object: &Object| self.bytes(&ranges[*object]).is_some_and(|name| name.ends_with(LOCATION_FILE_END));
        let is_location = |object: &Object| {
            ranges[*object].len() == LOCATION_BYTES && objects[*object].objects.iter().any(names_file)
        };
        let locations = (0..ranges.len()).filter(is_location).collect();
        Ok(References { functions, objects, ranges, read_only, unowned, locations })
    }

    /// The initial contents of a memory range.
    fn bytes(&self, range: &Range<u32>) -> Option<&[u8]> {
        self.segments.iter().zip(&self.segment_bytes).find_map(|((start, _), bytes)| {
            bytes.get(range.start.checked_sub(*start)? as usize..(range.end - start) as usize)
        })
    }

    fn name(&self, function: u32) -> Result<String, String> {
        let name = self.names.get(&function).ok_or(format!("function {function} has no name."))?;
        Ok(rustc_demangle::try_demangle(name).map_or_else(|_| (*name).to_owned(), |name| name.to_string()))
    }

    fn is_read_only(&self, address: u32) -> bool {
        let contains = |(start, bytes): &(u32, Range<u32>)| (*start..start + bytes.len() as u32).contains(&address);
        let segment = self.segments.iter().position(contains);
        segment.and_then(|segment| self.segment_names.get(segment)).is_some_and(|name| name.starts_with(READ_ONLY))
    }

    /// The ranges of the data symbols. Overlapping ones are joined, because the linker merges strings with a common
    /// suffix.
    fn ranges(&self) -> Vec<Range<u32>> {
        let mut ranges: Vec<Range<u32>> = self.symbols.iter().filter_map(|symbol| self.range(symbol)).collect();
        ranges.sort_by_key(|range| (range.start, range.end));
        let mut disjoint: Vec<Range<u32>> = Vec::new();
        for range in ranges {
            match disjoint.last_mut() {
                Some(last) if range.start < last.end => last.end = last.end.max(range.end),
                _ => disjoint.push(range),
            }
        }
        disjoint
    }

    fn range(&self, symbol: &SymbolInfo) -> Option<Range<u32>> {
        let SymbolInfo::Data { symbol: Some(data), .. } = symbol else { return None };
        let (start, _) = self.segments.get(data.index as usize)?;
        (data.size > 0).then(|| start + data.offset..start + data.offset + data.size)
    }

    /// A relocation's target; `None` unless it is the address of a function or of data.
    fn target(&self, entry: &RelocationEntry, ranges: &[Range<u32>]) -> Result<Option<Target>, String> {
        use wasmparser::RelocationType::*;
        let symbol = self.symbols.get(entry.index as usize);
        Ok(match (entry.ty, symbol) {
            (TableIndexSleb | TableIndexI32, Some(SymbolInfo::Func { index, .. })) => {
                Some(Target::Function(self.name(*index)?))
            }
            (MemoryAddrSleb | MemoryAddrLeb | MemoryAddrI32, Some(symbol)) => {
                self.range(symbol).and_then(|range| object_at(ranges, range.start)).map(Target::Object)
            }
            // Calls are read from the instructions, and the other kinds name nothing that can move.
            (FunctionIndexLeb | TypeIndexLeb | GlobalIndexLeb | TableNumberLeb, _) => None,
            (kind, _) => return Err(format!("unsupported relocation kind {kind:?}.")),
        })
    }
}

/// The object that contains an address.
fn object_at(ranges: &[Range<u32>], address: u32) -> Option<Object> {
    let after = ranges.partition_point(|range| range.start <= address);
    (after > 0 && ranges[after - 1].contains(&address)).then(|| after - 1)
}

#[cfg(test)]
mod tests;
