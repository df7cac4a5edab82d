//! A short history encoded in a link (docs/guide/histories.md): a line with its specification and initial value, then its
//! operations and faults. The first line is like `register nil`, and the rest is Jepsen's text format or EDN.

use faultline_history::{History, Nil, Operation, Reading, Specification, quoted, value};
use faultline_link::migration::unpack_history;
use faultline_link::packing::pack;
use faultline_text::Text;

/// With the page's URL, this fits a chat message of 4,000 characters.
const ENCODED_MAX: usize = 3_800;
/// The maximum uncompressed size, in bytes.
const TEXT_MAX: usize = 1 << 17;

/// None if the history is too long for a link. `failed` are the failed operations that its explanations name.
pub fn write(history: &History, failed: &[Operation]) -> Option<String> {
    let specification = history.reading.specification;
    let initial = quoted(history.reading.initial.as_deref());
    let text = format!("{} {initial}\n{}", specification.word(), history.written(failed));
    (text.len() < TEXT_MAX).then(|| pack(&text)).filter(|encoded| encoded.len() <= ENCODED_MAX)
}

/// Decodes a link's operations and parsing options.
pub fn read(link: &str) -> Result<(String, Reading), Text> {
    let unpacked = || {
        let text = unpack_history(link, TEXT_MAX)?;
        let (head, operations) = text.split_once('\n')?;
        let (specification, initial) = head.split_once(' ')?;
        let specification = Specification::of(specification)?;
        let initial = value(initial).ok()?;
        // Reads without a result were omitted when the link was written.
        Some((operations.to_owned(), Reading { specification, initial, nil: Nil::Nothing }))
    };
    unpacked().ok_or(Text::new(
        "This link was cut off or corrupted. Ask for the full link or the original file.",
        "链接不完整或已损坏。请向分享者索取完整链接或原文件。",
    ))
}
