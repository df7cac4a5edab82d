//! Packs the main module's data into one segment, which a start function copies to its addresses.
//!
//! Splitting leaves that data in more than a thousand fragments. As segments, each would have a header with an absolute
//! address, which hardly compresses and interrupts the text around it. A table of distances takes less than half as much.

use crate::data;
use std::ops::Range;
use walrus::ir::{BinaryOp, ExtendedLoad, LoadKind, MemArg, Value};
use walrus::{ConstExpr, DataId, DataKind, FunctionBuilder, FunctionId, InstrSeqBuilder, MemoryId, Module, ValType};

/// Where the table is until it has been read: at the far end of the stack, which lies below the data and is still empty.
/// wasm-opt may assume that the first kilobyte is unused.
const TABLE_ADDRESS: u32 = 1024;

/// So many zeros in a row cost less than a row of the table.
const ZEROS_MAX: usize = 24;

/// A row of the table: how many bytes of memory to skip, and how many to fill after that.
type Row = [u16; 2];
const ROW_BYTES: i32 = size_of::<Row>() as i32;

/// Gives a module without data segments this initial memory.
pub fn pack(module: &mut Module, image: &[u8]) -> Result<(), String> {
    let memory = module.get_memory_id().map_err(|error| error.to_string())?;
    let runs: Vec<Range<usize>> = data::runs(&image.iter().map(|byte| *byte != 0).collect::<Vec<_>>(), ZEROS_MAX);
    let table: Vec<u8> = rows(&runs).into_iter().flatten().flat_map(u16::to_le_bytes).collect();
    let table_end = TABLE_ADDRESS + table.len() as u32;
    if module.start.is_some() || runs.first().is_none_or(|run| run.start < table_end as usize) {
        return Err("the module must have no start function, and its stack must lie below its data.".to_owned());
    }
    let offset = ConstExpr::Value(Value::I32(TABLE_ADDRESS as i32));
    let table = module.data.add(DataKind::Active { memory, offset }, table);
    module.memories.get_mut(memory).data_segments.insert(table);
    let packed = module.data.add(DataKind::Passive, runs.into_iter().flat_map(|run| &image[run]).copied().collect());
    module.start = Some(add_unpacker(module, memory, packed, table_end));
    Ok(())
}

/// The table for runs in the order of their addresses. A distance or length that does not fit takes several rows.
fn rows(runs: &[Range<usize>]) -> Vec<Row> {
    let take = |rest: &mut usize| {
        let taken = u16::try_from(*rest).unwrap_or(u16::MAX);
        *rest -= usize::from(taken);
        taken
    };
    let mut rows = Vec::new();
    let mut end = 0;
    for run in runs {
        let mut gap = run.start - end;
        let mut length = run.len();
        end = run.end;
        while length > 0 {
            rows.push([take(&mut gap), if gap == 0 { take(&mut length) } else { 0 }]);
        }
    }
    rows
}

fn add_unpacker(module: &mut Module, memory: MemoryId, packed: DataId, table_end: u32) -> FunctionId {
    let [row, to, from] = [(); 3].map(|()| module.locals.add(ValType::I32));
    let column = |body: &mut InstrSeqBuilder, offset| {
        body.local_get(row).load(
            memory,
            LoadKind::I32_16 { kind: ExtendedLoad::ZeroExtend },
            MemArg { align: 2, offset },
        );
    };
    let advance = |body: &mut InstrSeqBuilder, local, offset| {
        column(body, offset);
        body.local_get(local).binop(BinaryOp::I32Add).local_set(local);
    };
    let skipped = 0;
    let filled = 2;
    let mut builder = FunctionBuilder::new(&mut module.types, &[], &[]);
    let mut body = builder.func_body();
    body.i32_const(TABLE_ADDRESS as i32).local_set(row);
    body.loop_(None, |body| {
        let again = body.id();
        advance(body, to, skipped);
        column(body.local_get(to).local_get(from), filled);
        body.memory_init(memory, packed);
        advance(body, to, filled);
        advance(body, from, filled);
        body.local_get(row).i32_const(ROW_BYTES).binop(BinaryOp::I32Add).local_tee(row);
        body.i32_const(table_end as i32).binop(BinaryOp::I32LtU).br_if(again);
    });
    body.data_drop(packed);
    builder.finish(Vec::new(), &mut module.funcs)
}

#[cfg(test)]
mod tests {
    use super::{TABLE_ADDRESS, ZEROS_MAX, pack, rows};
    use crate::fixture::Machine;
    use walrus::Module;

    #[test]
    fn long_gaps_and_pieces_take_several_rows() {
        let runs = [10..13, 70_013..135_549, 135_550..135_551];
        assert_eq!(rows(&runs), [[10, 3], [65_535, 0], [4_465, 65_535], [0, 1], [1, 1]]);
    }

    fn packed(image: &[u8]) -> Result<Module, String> {
        let mut module = Module::default();
        module.memories.add_local(false, false, 4, None, None);
        pack(&mut module, image)?;
        crate::cut::parse(&module.emit_wasm())
    }

    #[test]
    fn the_start_function_restores_the_image() {
        const DATA: usize = 2_000;
        let mut image = vec![0; DATA];
        for (length, zeros) in [(3, ZEROS_MAX), (1, ZEROS_MAX + 1), (5, 70_000), (70_000, 0)] {
            image.extend((1..=251).cycle().take(length));
            image.extend(vec![0; zeros]);
        }
        let modules = [packed(&image).expect("a packed module")];
        let machine = Machine::start(&modules, None);
        assert!(machine.memory[DATA..image.len()] == image[DATA..]);
    }

    #[test]
    fn data_where_the_table_would_be_is_rejected() {
        let mut image = vec![0; TABLE_ADDRESS as usize];
        image.push(1);
        assert!(packed(&image).is_err_and(|message| message.contains("stack must lie below its data")));
    }
}
