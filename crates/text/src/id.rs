//! The random IDs in a program's texts.

use std::ops::RangeInclusive;

/// Private-use characters. A random ID starts with one, which decides how it sorts and is never shown.
pub const ID_RANKS: RangeInclusive<char> = '\u{10fe00}'..='\u{10feff}';

pub fn has_id(text: &str) -> bool {
    !text.is_ascii() && text.contains(|letter| ID_RANKS.contains(&letter))
}

/// A program's text as it is shown.
pub fn without_ranks(text: &str) -> String {
    text.replace(|letter| ID_RANKS.contains(&letter), "")
}
