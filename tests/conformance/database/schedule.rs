//! Schedules of two sessions over one table of numbers, and their results.

use crate::conformance::sequence::Choices;

pub const A: usize = 0;
pub const B: usize = 1;

/// Keys and values, in the order of the keys.
pub type Table = Vec<(i64, i64)>;

/// What a session does in one turn. The first number is a key. Outside a transaction, a statement commits by itself.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Step {
    Begin,
    Commit,
    Rollback,
    /// The client dies. This is its last step.
    Disconnect,
    Get(i64),
    GetForUpdate(i64),
    /// All rows, or those with this value.
    Scan(Option<i64>),
    Insert(i64, i64),
    InsertIfAbsent(i64, i64),
    Put(i64, i64),
    /// The new value, and the value that the row must have.
    Update(i64, i64, Option<i64>),
    /// The amount, and the minimum of the sum.
    Add(i64, i64, Option<i64>),
    /// The value that the row must have.
    Delete(i64, Option<i64>),
    NextId,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    Done,
    /// The commit of an aborted transaction. It raises nothing, so a program cannot tell it from `Done`.
    RolledBack,
    Row(Option<i64>),
    Rows(Table),
    Changed(bool),
    Id(i64),
    /// The name of the language's exception.
    Raised(&'static str),
}

#[derive(Debug)]
pub struct Schedule {
    pub table: Table,
    /// Each with its session. A blocked session's steps are postponed.
    pub steps: Vec<(usize, Step)>,
}

/// A step that PostgreSQL has executed. Its index in the history is the turn in which it started.
#[derive(Clone, Debug, PartialEq)]
pub struct Executed {
    pub session: usize,
    pub step: Step,
    /// A later turn if the step was blocked.
    pub finished: usize,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, PartialEq)]
pub struct History {
    pub before: Table,
    pub turns: Vec<Executed>,
    pub after: Table,
}

impl History {
    pub fn has_waited(&self, turn: usize) -> bool {
        self.turns[turn].finished > turn
    }
}

impl Schedule {
    /// Two transactions over two keys. One of them may have a single statement before or after it.
    pub fn random(seed: u64) -> Schedule {
        let choices = &mut Choices::of(seed);
        let table = [(1, 1), (2, 2)].into_iter().filter(|_| choices.below(5) > 0).collect();
        let mut scripts = [A, B].map(|_| {
            let mut script = vec![Step::Begin];
            script.extend((0..2 + choices.below(4)).map(|_| statement(choices)));
            script.push(choices.one_of(&[Step::Commit, Step::Commit, Step::Commit, Step::Rollback]));
            script
        });
        let single = statement(choices);
        match choices.below(3) {
            0 => scripts[B].insert(0, single),
            1 => scripts[B].push(single),
            _ => {}
        }
        Schedule { table, steps: interleave(scripts, choices) }
    }

    /// Each session runs two transactions, which add to one row between two reads.
    pub fn of_increments(seed: u64) -> Schedule {
        let choices = &mut Choices::of(seed);
        let mut transaction = || {
            let key = choices.one_of(&[1, 1, 2]);
            let amount = choices.one_of(&[-1, 1, 5]);
            let end = choices.one_of(&[Step::Commit, Step::Commit, Step::Rollback]);
            [Step::Begin, Step::Get(1), Step::Add(key, amount, None), Step::Get(key), end]
        };
        let scripts = [A, B].map(|_| [transaction(), transaction()].concat());
        Schedule { table: vec![(1, 1), (2, 2)], steps: interleave(scripts, choices) }
    }

    /// Single statements, and transactions of two writes, one after the other.
    pub fn serial(seed: u64) -> Schedule {
        let choices = &mut Choices::of(seed);
        let mut steps = Vec::new();
        for session in [A, B].repeat(4) {
            let key = choices.one_of(&[1, 2]);
            let value = choices.one_of(&[1, 2, 3]);
            let old = choices.one_of(&[1, 2]);
            let script = match choices.below(8) {
                0 => vec![Step::Get(key)],
                1 => vec![Step::Scan(None)],
                2 => vec![Step::InsertIfAbsent(key, value)],
                3 | 4 => vec![Step::Update(key, value, Some(old))],
                5 => vec![Step::Delete(key, None)],
                _ => vec![Step::Begin, Step::Put(3, value), Step::Insert(key, value), Step::Commit],
            };
            steps.extend(script.into_iter().map(|step| (session, step)));
        }
        Schedule { table: vec![(1, 1)], steps }
    }
}

fn interleave(mut scripts: [Vec<Step>; 2], choices: &mut Choices) -> Vec<(usize, Step)> {
    let mut steps = Vec::new();
    while scripts.iter().any(|script| !script.is_empty()) {
        let is_first = choices.below((scripts[A].len() + scripts[B].len()) as u64) < scripts[A].len() as u64;
        let session = if is_first { A } else { B };
        steps.push((session, scripts[session].remove(0)));
    }
    steps
}

/// The values are few, so that conditions often hold.
fn statement(choices: &mut Choices) -> Step {
    let key = choices.one_of(&[1, 2]);
    let value = choices.one_of(&[1, 2, 3]);
    let condition = choices.one_of(&[None, None, Some(key), Some(3)]);
    match choices.below(16) {
        0 => Step::Get(key),
        1 | 2 => Step::GetForUpdate(key),
        3 => Step::Scan(condition),
        4 => Step::Insert(key, value),
        5 | 6 => Step::InsertIfAbsent(key, value),
        7 | 8 => Step::Put(key, value),
        9 | 10 => Step::Update(key, value, condition),
        11 | 12 => Step::Add(key, choices.one_of(&[-1, 1]), choices.one_of(&[None, Some(0), Some(1)])),
        13 | 14 => Step::Delete(key, condition),
        _ => Step::NextId,
    }
}
