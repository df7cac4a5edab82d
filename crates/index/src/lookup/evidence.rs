//! What a passage has of a query. Both scenarios and chapters are ranked by it.

use super::index::Index;
use super::query::{Query, Terms};

/// How a passage matches the query.
#[derive(Clone, Copy, Default)]
pub struct Evidence {
    pub terms: Terms,
    /// The terms that it has other than by a synonym.
    pub literal: Terms,
    /// It has all required terms next to each other.
    pub is_phrase: bool,
    /// It is a keyword or an ID, and the query has all of it.
    pub is_named: bool,
}

/// Whether a passage that has the `wanted` terms has them next to each other.
pub fn has_phrase(index: &Index, query: &Query, passage: usize, wanted: Terms) -> bool {
    let sequence = &index.sequences[passage];
    let mut adjacent = 0;
    wanted.count_ones() <= 1
        || query.locate(sequence).into_iter().zip(sequence).any(|(terms, token)| {
            adjacent = if terms != 0 || index.is_stop(*token) { adjacent | terms } else { 0 };
            adjacent & wanted == wanted
        })
}
