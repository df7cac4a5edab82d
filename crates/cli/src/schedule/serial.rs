//! Whether some serial order of the committed transactions explains their results and the final table.

use super::execute::Checked;
use super::format::{Answer, Outcome, Values, row, schema, values};
use faultline_database::{
    Action, Column, Engine, Isolation, Locking, NewRow, OnConflict, Query, Schema, Statement, Wait,
};
use std::collections::{BTreeMap, BTreeSet};

/// The most rows that the search may copy and compare.
const WORK_MAX: usize = 5_000_000;

/// The rows by their IDs.
type Table = BTreeMap<i64, Values>;
type Transaction<'a> = Vec<(&'a Query, &'a Answer)>;

/// The transactions that took effect, in the order of their commits. A statement outside any is one of its own.
pub fn committed<'a>(checked: &'a Checked, outcome: &'a Outcome) -> Vec<Transaction<'a>> {
    let mut done = Vec::new();
    let mut open = BTreeMap::new();
    let order = outcome.order.clone().unwrap_or_else(|| (0..outcome.steps.len()).collect());
    for ((session, statement), answer) in
        order.into_iter().map(|step| (&checked.statements[step], &outcome.steps[step]))
    {
        match statement {
            _ if answer.error.is_some_and(|error| error != "duplicate_key") || answer.rolled_back => {
                drop(open.remove(session))
            }
            Statement::Begin(_) => drop(open.insert(session, Vec::new())),
            Statement::Commit => done.push(open.remove(session).unwrap_or_default()),
            Statement::Query(query) => match open.get_mut(session) {
                Some(transaction) => transaction.push((&**query, answer)),
                None => done.push(vec![(&**query, answer)]),
            },
            _ => drop(open.remove(session)),
        }
    }
    done
}

pub fn is_serializable(checked: &Checked, outcome: &Outcome) -> Result<bool, String> {
    let transactions = committed(checked, outcome);
    let table: Table = checked.schedule.rows.iter().map(|row| (row[0], *row)).collect();
    let mut stack = vec![(table, vec![false; transactions.len()], 0)];
    let mut seen = BTreeSet::new();
    let schema = schema(Engine::Postgres, Isolation::Serializable);
    let mut work = 0;
    // Depth first: the table after some transactions, which those are, and the next one to try.
    while let Some((table, is_done, next)) = stack.pop() {
        if !is_done.contains(&false) && table.values().eq(&outcome.rows) {
            return Ok(true);
        }
        let Some(own) = (next..transactions.len()).find(|own| !is_done[*own]) else { continue };
        work += (table.len() + 1) * (transactions[own].len() + 1) + is_done.len();
        if work > WORK_MAX {
            return Err("it has too many transactions to look for a serial order; split it".to_owned());
        }
        let mut after = table.clone();
        let mut now_done = is_done.clone();
        now_done[own] = true;
        stack.push((table, is_done, own + 1));
        if transactions[own].iter().all(|(query, answer)| replay(&schema, &mut after, query, answer))
            && seen.insert((after.clone(), now_done.clone()))
        {
            stack.push((after, now_done, 0));
        }
    }
    Ok(false)
}

/// Applies a query with nothing else running, and returns whether it gives this answer.
fn replay(schema: &Schema, table: &mut Table, query: &Query, answer: &Answer) -> bool {
    let mut found: Vec<Values> =
        table.values().copied().filter(|it| query.matches(schema, &row(*it)) == Ok(true)).collect();
    let updated = |old: Values| query.updated(schema, &row(old), None).map_or(old, |new| values(&new));
    match &query.action {
        // It promises only some of the rows.
        Action::Select(Some(Locking { wait: Wait::SkipLocked, .. })) => {
            return answer.rows.iter().flatten().all(|row| found.contains(row));
        }
        Action::Select(_) => {
            let uses = |column: Column| query.tests().iter().any(|(own, ..)| **own == column);
            if uses(Column::named("k")) && !uses(Column::Key) {
                found.sort_by_key(|[_, k, _]| *k);
            }
            found.truncate(query.limit.unwrap_or(usize::MAX));
            return answer.rows.as_ref() == Some(&found);
        }
        Action::Insert(new, on_conflict) => {
            let [NewRow::Whole(new)] = &new[..] else { return false };
            let new = values(new);
            let old = table.get(&new[0]).copied();
            table.insert(new[0], old.map_or(new, updated));
            return matches!(on_conflict, OnConflict::Update { .. }) || old.is_some() != (answer.count == Some(1));
        }
        Action::Update(_) => table.extend(found.iter().map(|old| (old[0], updated(*old)))),
        Action::Delete => table.retain(|_, own| found.binary_search(own).is_err()),
    }
    answer.count == Some(found.len())
}
