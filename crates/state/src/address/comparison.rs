//! Looks up the comparison that an address names. It is a module of its own so that the text of all comparisons stays out
//! of the initial load (`xtask/wasm/modules.txt`).

use super::COMPARISON;
use crate::ComparisonHandle;
use faultline_catalogue::COMPARISONS;
use faultline_scenario::parsing::ParseError;
use faultline_text::{Text, say};

/// `id` is a part of `address`.
pub(super) fn find(address: &str, id: &str) -> Result<ComparisonHandle, Box<ParseError>> {
    if let Some(comparison) = COMPARISONS.iter().find(|comparison| comparison.id == id) {
        return Ok(ComparisonHandle(comparison));
    }
    let start = address.find(COMPARISON).map_or(0, |at| at + COMPARISON.len());
    let known = COMPARISONS.iter().map(|comparison| comparison.id).collect::<Vec<_>>().join(", ");
    Err(Box::new(ParseError {
        part: id.chars().take(60).collect(),
        range: start..start + id.len(),
        what: Text::new("unknown comparison", "未知的对比项"),
        fix: say!("Expected one of: {known}", "可选值：{known}"),
        instead: None,
        nearest: None,
    }))
}
