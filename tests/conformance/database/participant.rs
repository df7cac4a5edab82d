//! Replays a history on the transaction protocols' participant database. It has row locks, and takes all writes of a
//! transaction at once, so it covers the histories whose transactions add to one row.

use super::schedule::{Executed, History, Outcome, Step};
use faultline_sim::payload::Outcome as Decision;
use faultline_transactions::components::database::{
    Database, Resumed, RowDelta, RowNumber, Schema, Stored, Transaction, Writing,
};

const SCHEMA: Schema = Schema { rows: 4, initially: 0, at_least: i64::MIN, at_most: i64::MAX };

#[derive(Default)]
struct Participant {
    database: Database,
    stored: Stored,
}

impl Participant {
    fn end(&mut self, transaction: Transaction, decision: Decision) -> Vec<Resumed> {
        if let Some(record) = self.database.prepare(transaction, Transaction(1)) {
            self.stored.read(&record);
        }
        self.stored.read(&self.database.decide(transaction, decision));
        self.database.settle(&self.stored, &SCHEMA)
    }

    fn read(&self, transaction: Option<Transaction>, row: RowNumber) -> i64 {
        let own = self.database.uncommitted(row).filter(|_| self.database.holder(row) == transaction);
        own.unwrap_or_else(|| self.stored.committed(&SCHEMA, row))
    }
}

/// The history that the model gives for the same steps, or `None` if it lacks one of them.
pub fn replay(history: &History) -> Option<History> {
    let row = |key: i64| history.before.iter().any(|(known, _)| *known == key).then_some(key as RowNumber);
    let mut model = Participant::default();
    let initial: Vec<RowDelta> =
        history.before.iter().map(|&(key, by)| RowDelta { row: key as RowNumber, by }).collect();
    model.database.write(&model.stored, &SCHEMA, Transaction(1), &initial);
    model.end(Transaction(1), Decision::Commit);

    let mut open: [Option<Transaction>; 2] = [None; 2];
    // The turn of the statement that waits for a lock.
    let mut waiting = None;
    let mut turns: Vec<Executed> = Vec::new();
    for (turn, &Executed { session, step, .. }) in history.turns.iter().enumerate() {
        let outcome = match step {
            Step::Begin => {
                open[session] = Some(Transaction(turn as u32 + 2));
                Outcome::Done
            }
            Step::Get(key) => Outcome::Row(Some(model.read(open[session], row(key)?))),
            Step::Add(key, by, None) => {
                let transaction = open[session].filter(|it| model.database.state_of(*it).is_none())?;
                let writing =
                    model.database.write(&model.stored, &SCHEMA, transaction, &[RowDelta { row: row(key)?, by }]);
                if matches!(writing, Writing::Waits { .. }) {
                    waiting = Some(turn);
                }
                Outcome::Changed(writing == Writing::Granted)
            }
            Step::Commit | Step::Rollback => {
                let decision = if step == Step::Commit { Decision::Commit } else { Decision::Abort };
                for (_, writing) in model.end(open[session].take()?, decision) {
                    let resumed = &mut turns[waiting.take().expect("only a waiter resumes")];
                    resumed.finished = turn;
                    resumed.outcome = Outcome::Changed(writing == Writing::Granted);
                }
                Outcome::Done
            }
            _ => return None,
        };
        turns.push(Executed { session, step, finished: turn, outcome });
    }
    let after = history.before.iter().map(|&(key, _)| (key, model.read(None, key as RowNumber))).collect();
    Some(History { before: history.before.clone(), turns, after })
}
