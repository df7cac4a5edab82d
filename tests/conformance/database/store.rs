//! Replays a history on the shared `store` component. It runs one transaction at a time, so it covers serial histories.

use super::schedule::{Executed, History, Outcome, Step, Table};
use faultline_components::store::{Log, Row, Tables, Write};
use faultline_protocol::prelude::*;

/// A key and a value, which is also the version that an update compares.
#[derive(Clone, Debug, Serialize)]
struct Pair(i64, i64);

/// Only the server names its statements.
#[derive(Clone, Debug, Serialize, Named)]
#[word("statement", "语句")]
struct Call;

impl About for Call {
    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

impl Row for Pair {
    type Key = i64;
    type Call = Call;

    fn key(&self) -> Option<i64> {
        Some(self.0)
    }

    fn version(&self) -> u32 {
        self.1 as u32
    }

    fn status(_log: &Log<Pair>) -> NodeStatus {
        unreachable!("the tables are never drawn")
    }
}

fn table(tables: &Tables<Pair>) -> Table {
    tables.rows().map(|&Pair(key, value)| (key, value)).collect()
}

/// The history that the model gives for the same steps, or `None` if it lacks one of them.
pub fn replay(history: &History) -> Option<History> {
    let initial: Vec<Pair> = history.before.iter().map(|&(key, value)| Pair(key, value)).collect();
    let mut tables = Tables::recovered(&initial, &Log::default());
    // The session that is in a transaction, and its writes so far.
    let mut open: Option<(usize, Vec<Write<Pair>>)> = None;
    let mut turns = Vec::new();
    for (turn, &Executed { session, step, .. }) in history.turns.iter().enumerate() {
        let mut execute = |write| Outcome::Changed(tables.transact(&[write]).is_ok());
        let outcome = match (step, &mut open) {
            (_, Some((owner, _))) if *owner != session => return None,
            (Step::Begin, None) => {
                open = Some((session, Vec::new()));
                Outcome::Done
            }
            (Step::Put(key, value), Some((_, writes))) => {
                writes.push(Write::Put(Pair(key, value)));
                Outcome::Done
            }
            (Step::Insert(key, value), Some((_, writes))) => {
                writes.push(Write::Insert(Pair(key, value)));
                tables.clone().transact(writes).map_or(Outcome::Raised("DuplicateKey"), |()| Outcome::Changed(true))
            }
            (Step::Commit, Some(_)) => tables.transact(&open.take()?.1).map_or(Outcome::RolledBack, |()| Outcome::Done),
            (Step::InsertIfAbsent(key, value), None) => execute(Write::Insert(Pair(key, value))),
            (Step::Update(key, value, Some(old)), None) => execute(Write::Update(Pair(key, value), old as u32)),
            (Step::Delete(key, None), None) => execute(Write::Delete(key)),
            (Step::Get(key), None) => Outcome::Row(tables.get(&key).map(|Pair(_, value)| *value)),
            (Step::Scan(None), None) => Outcome::Rows(table(&tables)),
            _ => return None,
        };
        turns.push(Executed { session, step, finished: turn, outcome });
    }
    Some(History { before: history.before.clone(), turns, after: table(&tables) })
}
