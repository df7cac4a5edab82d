//! The initial logs of Figure 7 in the Raft paper.

use super::log::{Command, Entry, Record};
use faultline_protocol::prelude::*;

/// A server's currentTerm, and the term of each entry in its log.
type InitialState = (u32, &'static [u32]);

/// The future leader of term 8, then followers (a) to (f).
const FIGURE_7: [InitialState; 7] = [
    (7, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6]),
    (6, &[1, 1, 1, 4, 4, 5, 5, 6, 6]),
    (4, &[1, 1, 1, 4]),
    (6, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
    (7, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
    (4, &[1, 1, 1, 4, 4, 4, 4]),
    (3, &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
];

/// The records that put the server's disk in its initial state.
pub fn figure_7(server: NodeId) -> Vec<Record> {
    let Some((term, terms)) = server.index().checked_sub(1).and_then(|row| FIGURE_7.get(row)) else {
        return Vec::new();
    };
    let entries = terms.iter().map(|term| Entry { term: *term, command: Command::Nothing }).collect();
    vec![Record::Term { term: *term, vote: None }, Record::Entries { first: 1, entries }]
}
