//! Packs a module's data into one segment, which its start function copies to the right addresses.
//!
//! Splitting leaves that data in thousands of fragments. As segments, each would have a header with an absolute address,
//! which hardly compresses and interrupts the text around it. A table of distances takes less than half as much.

use std::ops::Range;
use wasm_encoder::{BlockType, Function, MemArg, ValType};

/// Where a row of the table is read: at the far end of the stack, which lies below the data and is not in use.
const ROW_ADDRESS: i32 = 1024;

/// So many needless bytes cost less than a row of the table.
const GAP_MAX: usize = 3;

/// A row of the table: how many bytes of memory to skip, and how many to fill after that.
type Row = [u16; 2];
const ROW_BYTES: i32 = size_of::<Row>() as i32;

pub struct Packed {
    /// The table, and then the fragments.
    pub segment: Vec<u8>,
    pub unpacker: Function,
}

/// Sets the marks in these ranges. An object beyond the end of the image is all zeros.
pub fn mark<'a>(marks: &mut [bool], ranges: impl Iterator<Item = &'a Range<u32>>, value: bool) {
    let length = marks.len();
    for range in ranges {
        marks[length.min(range.start as usize)..length.min(range.end as usize)].fill(value);
    }
}

/// Packs the kept bytes of an initial memory.
pub fn pack(image: &[u8], is_kept: &[bool]) -> Result<Packed, String> {
    let fragments = fragments(image, is_kept);
    if fragments.first().is_some_and(|first| first.start < (ROW_ADDRESS + ROW_BYTES) as usize) {
        return Err("the module's stack must lie below its data.".to_owned());
    }

    let mut segment: Vec<u8> = rows(&fragments).into_iter().flatten().flat_map(u16::to_le_bytes).collect();
    let unpacker = unpacker(segment.len() as i32);
    segment.extend(fragments.into_iter().flat_map(|fragment| &image[fragment]));
    Ok(Packed { segment, unpacker })
}

/// The runs of kept bytes, without the zeros at their ends.
fn fragments(image: &[u8], is_kept: &[bool]) -> Vec<Range<usize>> {
    let mut fragments: Vec<Range<usize>> = Vec::new();
    let mut skipped = 0;
    for (address, is_kept) in is_kept.iter().enumerate() {
        if !is_kept {
            skipped += 1;
        } else if image[address] != 0 {
            match fragments.last_mut() {
                Some(last) if skipped <= GAP_MAX => last.end = address + 1,
                _ => fragments.push(address..address + 1),
            }
            skipped = 0;
        }
    }
    fragments
}

/// The table for fragments in the order of their addresses. A distance or length that does not fit takes several rows.
fn rows(fragments: &[Range<usize>]) -> Vec<Row> {
    let take = |rest: &mut usize| {
        let taken = u16::try_from(*rest).unwrap_or(u16::MAX);
        *rest -= usize::from(taken);
        taken
    };
    let mut rows = Vec::new();
    let mut end = 0;
    for fragment in fragments {
        let mut gap = fragment.start - end;
        let mut length = fragment.len();
        end = fragment.end;
        while length > 0 {
            rows.push([take(&mut gap), if gap == 0 { take(&mut length) } else { 0 }]);
        }
    }
    rows
}

fn unpacker(table_bytes: i32) -> Function {
    let [row, to, from, length] = [0, 1, 2, 3];
    let column = |offset| MemArg { offset, align: 1, memory_index: 0 };
    let mut function = Function::new([(4, ValType::I32)]);
    let mut code = function.instructions();

    if table_bytes > 0 {
        code.i32_const(table_bytes).local_set(from).loop_(BlockType::Empty);
        code.i32_const(ROW_ADDRESS).local_get(row).i32_const(ROW_BYTES).memory_init(0, 0);
        code.i32_const(ROW_ADDRESS).i32_load16_u(column(0)).local_get(to).i32_add().local_set(to);
        code.i32_const(ROW_ADDRESS).i32_load16_u(column(2)).local_set(length);

        code.local_get(to).local_get(from).local_get(length).memory_init(0, 0);
        for position in [to, from] {
            code.local_get(position).local_get(length).i32_add().local_set(position);
        }
        code.local_get(row).i32_const(ROW_BYTES).i32_add().local_tee(row);
        code.i32_const(table_bytes).i32_lt_u().br_if(0).end();
    }
    code.data_drop(0).end();
    function
}

#[cfg(test)]
mod tests {
    use super::{GAP_MAX, ROW_ADDRESS, fragments, pack, rows};

    #[test]
    fn long_gaps_and_fragments_take_several_rows() {
        let fragments = [10..13, 70_013..135_549, 135_550..135_551];
        assert_eq!(rows(&fragments), [[10, 3], [65_535, 0], [4_465, 65_535], [0, 1], [1, 1]]);
    }

    #[test]
    fn fragments_bridge_small_gaps_and_end_before_zeros() {
        let is_kept = [&[true; 3][..], &[false; GAP_MAX], &[true], &[false; GAP_MAX + 1], &[true; 2]].concat();
        let mut image = vec![7; is_kept.len() - 1];
        image.push(0);
        assert_eq!(fragments(&image, &is_kept), [0..GAP_MAX + 4, 2 * GAP_MAX + 5..2 * GAP_MAX + 6]);
    }

    #[test]
    fn data_where_a_row_is_read_is_rejected() {
        let mut image = vec![0; ROW_ADDRESS as usize];
        image.push(1);
        assert!(pack(&image, &vec![true; image.len()]).is_err_and(|it| it.contains("stack must lie below its data")));
    }
}
