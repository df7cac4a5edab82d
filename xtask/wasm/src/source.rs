//! The module to split, in the pieces from which its chunks are written.

use wasmparser::{
    DataKind, Export, FuncType, FunctionBody, Global, Import, MemoryType, Operator, Parser, Payload, TableType, TypeRef,
};

pub struct Source<'a> {
    pub types: Vec<FuncType>,
    pub imports: Vec<Import<'a>>,
    /// The index of each function's type. The imported functions come first.
    pub function_types: Vec<u32>,
    pub bodies: Vec<FunctionBody<'a>>,
    pub tables: Vec<TableType>,
    pub memory: MemoryType,
    pub globals: Vec<Global<'a>>,
    pub exports: Vec<Export<'a>>,
    /// The initial memory, up to the end of the last data segment.
    pub image: Vec<u8>,
}

impl Source<'_> {
    pub fn read(bytes: &[u8]) -> Result<Source<'_>, String> {
        read(bytes).map_err(|error| error.to_string())
    }
}

fn read(bytes: &[u8]) -> Result<Source<'_>, Box<dyn std::error::Error>> {
    let mut source = Source {
        types: Vec::new(),
        imports: Vec::new(),
        function_types: Vec::new(),
        bodies: Vec::new(),
        tables: Vec::new(),
        memory: MemoryType { memory64: false, shared: false, initial: 0, maximum: None, page_size_log2: None },
        globals: Vec::new(),
        exports: Vec::new(),
        image: Vec::new(),
    };
    for payload in Parser::new(0).parse_all(bytes) {
        match payload? {
            Payload::TypeSection(types) => {
                source.types = types.into_iter_err_on_gc_types().collect::<Result<_, _>>()?
            }
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    let import = import?;
                    let TypeRef::Func(ty) = import.ty else {
                        return Err("the module may import only functions.".into());
                    };
                    source.function_types.push(ty);
                    source.imports.push(import);
                }
            }
            Payload::FunctionSection(types) => {
                for ty in types {
                    source.function_types.push(ty?);
                }
            }
            Payload::TableSection(tables) => {
                for table in tables {
                    source.tables.push(table?.ty);
                }
            }
            Payload::MemorySection(memories) => {
                source.memory = memories.into_iter().next().ok_or("the module has no memory.")??;
            }
            Payload::GlobalSection(globals) => source.globals = globals.into_iter().collect::<Result<_, _>>()?,
            Payload::ExportSection(exports) => source.exports = exports.into_iter().collect::<Result<_, _>>()?,
            Payload::StartSection { .. } => return Err("the module must have no start function.".into()),
            Payload::CodeSectionEntry(body) => source.bodies.push(body),
            Payload::DataSection(segments) => {
                for segment in segments {
                    let segment = segment?;
                    let start = address(segment.kind).ok_or("a data segment has no constant address.")?;
                    let end = start + segment.data.len();
                    source.image.resize(source.image.len().max(end), 0);
                    source.image[start..end].copy_from_slice(segment.data);
                }
            }
            _ => {}
        }
    }
    Ok(source)
}

fn address(kind: DataKind) -> Option<usize> {
    let DataKind::Active { offset_expr, .. } = kind else { return None };
    let Ok(Operator::I32Const { value }) = offset_expr.get_operators_reader().read() else { return None };
    usize::try_from(value).ok()
}
