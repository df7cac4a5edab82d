//! Looks up the comparison that an address names.

use crate::ComparisonHandle;
use faultline_catalogue::COMPARISONS;
use faultline_link::parsing::{InputSlice, Read};
use faultline_text::{Text, say};

pub(super) fn find(id: InputSlice) -> Read<ComparisonHandle> {
    if let Some(comparison) = COMPARISONS.iter().find(|comparison| comparison.id == id.text()) {
        return Ok(ComparisonHandle(comparison));
    }
    let known = COMPARISONS.iter().map(|comparison| comparison.id).collect::<Vec<_>>().join(", ");
    Err(id.bad(Text::new("unknown comparison", "未知的对比项"), say!("Expected one of: {known}", "可选值：{known}")))
}
