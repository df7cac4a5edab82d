//! Serializability: whether the committed transactions, run one at a time in some order, give the same results and rows.
//! In that order, no other session may change a read before the write that relies on it.

use super::premise::Premise;
use crate::run::{Design, Executed, Reply, State, Transaction, committed_rows, execute_alone, hash};
use crate::workload::Command;
use faultline_database::{
    Action, Begin, Database, Datum, Encoding, Engine, Error, Expression, Initial, Isolation, NewRow, Query, Statement,
    Wait,
};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The most transactions to run in search of one serial order.
const ATTEMPTS_MAX: usize = 5_000;

/// The first difference between a serial order and the run.
pub(crate) enum Difference {
    /// With the statement's result in the serial order.
    Result(Arc<Executed>, Result<Reply, Error>),
    /// With the table's final rows in the serial order.
    Table(usize, Vec<Vec<Datum>>),
}

/// A read that no serial order keeps fresh until its write.
pub(crate) struct Stale {
    pub premise: Premise,
    /// The session that changes it in the order of the commits, with the probe's rows before and after.
    pub change: Option<(usize, [Vec<Vec<Datum>>; 2])>,
}

/// A stale read, and a write that may or may not rely on it. Their positions would differ between variants.
pub(crate) struct Unclear {
    pub session: String,
    pub read: Command,
    pub write: Command,
}

struct Orders<'s> {
    run: &'s State,
    premises: &'s [Premise],
    is_used: Vec<bool>,
    dead_ends: BTreeSet<u64>,
    attempts_left: usize,
}

/// `None` if there are too many orders to try.
pub(crate) fn is_serializable(design: &Design, run: &State) -> Option<bool> {
    has_order(design, run, &certain_premises(design, run))
}

/// For a run that is not serializable, if only a premise makes it so.
pub(crate) fn stale_read(design: &Design, run: &State) -> Option<Stale> {
    let premises = certain_premises(design, run);
    if premises.is_empty() || !has_order(design, run, &[])? {
        return None;
    }
    first_stale(design, run, premises)
}

/// For a serializable run, if it would not be so with the premises that are only possible.
pub(crate) fn unclear_read(design: &Design, run: &State) -> Option<Unclear> {
    let mut premises = Premise::all(design, &run.committed);
    if premises.iter().all(|it| it.reliance.is_certain()) || has_order(design, run, &premises) == Some(true) {
        return None;
    }

    premises.retain(|it| !it.reliance.is_certain());
    let Premise { read, write, .. } = first_stale(design, run, premises)?.premise;
    let session = design.name(read.session).to_owned();
    let [read, write] = [read, write].map(|it| design.command(it.session, it.command).clone());
    Some(Unclear { session, read, write })
}

fn certain_premises(design: &Design, run: &State) -> Vec<Premise> {
    Premise::all(design, &run.committed).into_iter().filter(|it| it.reliance.is_certain()).collect()
}

fn has_order(design: &Design, run: &State, premises: &[Premise]) -> Option<bool> {
    if premises.is_empty() && difference(design, run, &run.committed).is_none() {
        return Some(true);
    }
    let is_used = vec![false; run.committed.len()];
    Orders { run, premises, is_used, dead_ends: BTreeSet::new(), attempts_left: ATTEMPTS_MAX }
        .can_extend(&design.database)
}

fn first_stale(design: &Design, run: &State, mut premises: Vec<Premise>) -> Option<Stale> {
    let mut database = design.database.clone();
    for (position, transaction) in run.committed.iter().enumerate() {
        let before = database.clone();
        if replay(&mut database, transaction).is_some() {
            break;
        }

        let session = transaction[0].session;
        for (at, premise) in premises.iter().enumerate() {
            let is_open = premise.read.session != session && (premise.source..premise.target).contains(&position);
            if is_open && let Some(rows) = premise.change(&before, &database) {
                return Some(Stale { premise: premises.swap_remove(at), change: Some((session, rows)) });
            }
        }
    }
    Some(Stale { premise: premises.into_iter().next()?, change: None })
}

pub(crate) fn difference(design: &Design, run: &State, order: &[Transaction]) -> Option<Difference> {
    let mut database = design.database.clone();
    order.iter().find_map(|transaction| replay(&mut database, transaction)).or_else(|| compare_tables(&database, run))
}

impl Orders<'_> {
    fn can_extend(&mut self, database: &Database) -> Option<bool> {
        let unused: Vec<usize> = (0..self.is_used.len()).filter(|it| !self.is_used[*it]).collect();
        if unused.is_empty() {
            return Some(compare_tables(database, self.run).is_none());
        }

        let mut prefix = database.encoding().bytes;
        prefix.extend(self.is_used.iter().copied().map(u8::from));
        if !self.dead_ends.insert(hash(&prefix)) {
            return Some(false);
        }

        for next in unused {
            if self.premises.iter().any(|it| it.target == next && !self.is_used[it.source]) {
                continue;
            }

            self.attempts_left = self.attempts_left.checked_sub(1)?;
            let transaction = &self.run.committed[next];
            let mut after = database.clone();
            self.is_used[next] = true;
            if replay(&mut after, transaction).is_none()
                && self.keeps_premises(transaction, database, &after)
                && self.can_extend(&after)?
            {
                return Some(true);
            }
            self.is_used[next] = false;
        }
        Some(false)
    }

    fn keeps_premises(&self, transaction: &Transaction, before: &Database, after: &Database) -> bool {
        let is_open = |it: &&Premise| self.is_used[it.source] && !self.is_used[it.target];
        let mut others = self.premises.iter().filter(is_open).filter(|it| it.read.session != transaction[0].session);
        let writes = transaction.iter().flat_map(|it| it.statement.queries()).any(|it| !it.is_select());
        !writes || others.all(|it| it.change(before, after).is_none())
    }
}

fn replay(database: &mut Database, transaction: &Transaction) -> Option<Difference> {
    // Alone, a transaction has the same results at every level, and this one takes the fewest locks.
    let begin = Begin { isolation: Some(Isolation::ReadCommitted), ..Begin::default() };
    let last = transaction.last()?;
    if let Err(error) = execute_alone(database, Statement::Begin(begin)) {
        return Some(Difference::Result(last.clone(), Err(error)));
    }

    for executed in transaction.iter() {
        if let Some(difference) = repeat(database, executed) {
            return Some(difference);
        }
    }

    let error = execute_alone(database, Statement::Commit).err()?;
    Some(Difference::Result(last.clone(), Err(error)))
}

fn repeat(database: &mut Database, executed: &Arc<Executed>) -> Option<Difference> {
    let seen = &executed.reply;
    let mut statement = executed.statement.clone();
    if let Statement::Query(query) = &mut statement {
        if skips_locked(query) || (query.is_select() && query.limit.is_some() && query.order.is_empty()) {
            return repeat_subset(database, executed, query);
        }
        if !seen.generated.is_empty() {
            reuse_keys(database, Arc::make_mut(query), &seen.generated);
        }
    }

    let result = execute_alone(database, statement);
    let is_same = result.as_ref().is_ok_and(|reply| reply.count == seen.count && same_rows(&reply.rows, &seen.rows));
    (!is_same).then(|| Difference::Result(executed.clone(), result))
}

/// Sequences are not transactional, so no order is expected to explain their values.
fn reuse_keys(database: &mut Database, query: &mut Query, keys: &[i64]) {
    if database.schema().engine == Engine::InnoDb {
        return database.set_next_key(query.table, keys[0]);
    }

    // In PostgreSQL, another session can take a key between two rows.
    let columns = &database.schema().tables[query.table].columns;
    let column = columns.iter().find(|it| it.initial == Initial::Generated).map(|it| it.column());
    let (Some(column), Action::Insert(rows, _)) = (column, &mut query.action) else { return };
    let without_key = rows.iter_mut().filter_map(|row| match row {
        NewRow::Values(values) if values.iter().all(|(own, _)| *own != column) => Some(values),
        _ => None,
    });
    for (values, key) in without_key.rev().zip(keys.iter().rev()) {
        values.push((column.clone(), Expression::Constant(Datum::Int(*key))));
    }
}

fn skips_locked(query: &Query) -> bool {
    query.locking().is_some_and(|it| it.wait == Wait::SkipLocked)
}

/// `SKIP LOCKED` asks for any subset of the matching rows, and `LIMIT` without `ORDER BY` for any of that size.
fn repeat_subset(database: &mut Database, executed: &Arc<Executed>, query: &Query) -> Option<Difference> {
    if skips_locked(query) && query.projection.as_ref().is_some_and(|it| it.is_summary()) {
        return None;
    }

    let seen = &executed.reply.rows;
    let unlimited = Query { limit: None, offset: 0, ..query.clone() };
    let all = execute_alone(database, Statement::Query(Arc::new(unlimited)));
    let is_subset = all.is_ok_and(|all| seen.iter().all(|row| copies(seen, row) <= copies(&all.rows, row)));

    let result = execute_alone(database, executed.statement.clone());
    let has_size = skips_locked(query) || result.as_ref().is_ok_and(|reply| reply.count == seen.len());
    (!is_subset || !has_size).then(|| Difference::Result(executed.clone(), result))
}

fn copies(rows: &[Vec<Datum>], row: &[Datum]) -> usize {
    rows.iter().filter(|it| *it == row).count()
}

fn compare_tables(serial: &Database, run: &State) -> Option<Difference> {
    for table in 0..serial.schema().tables.len() {
        let rows = committed_rows(serial, table);
        if !same_rows(&rows, &committed_rows(&run.database, table)) {
            return Some(Difference::Table(table, rows));
        }
    }
    None
}

/// In any order, and exactly: a collation would take 'a' for 'A'.
pub(crate) fn same_rows(ours: &[Vec<Datum>], theirs: &[Vec<Datum>]) -> bool {
    sorted_encodings(ours) == sorted_encodings(theirs)
}

fn sorted_encodings(rows: &[Vec<Datum>]) -> Vec<Vec<u8>> {
    let mut encodings = Vec::with_capacity(rows.len());
    for row in rows {
        let mut out = Encoding::default();
        for value in row {
            out.add(value);
        }
        encodings.push(out.bytes);
    }
    encodings.sort_unstable();
    encodings
}
