//! Runs a schedule on the model of one engine at one isolation level.

use super::format::{Answer, Op, Outcome, PAIRS, Schedule, row, schema, values};
use super::serial;
use faultline_database::{Database, Effects, Engine, Event, Isolation, Row, Session, Statement};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

const STEPS_MAX: usize = 1_000;
const ROWS_MAX: usize = 1_000;
const SESSIONS_MAX: usize = 8;

/// A schedule that can be run.
pub struct Checked<'a> {
    pub schedule: &'a Schedule,
    /// One for each step.
    pub statements: Vec<(Session, Statement)>,
}

impl<'a> Checked<'a> {
    pub fn of(schedule: &'a Schedule) -> Result<Checked<'a>, String> {
        if schedule.steps.len() > STEPS_MAX || schedule.rows.len() > ROWS_MAX {
            return Err(format!("a schedule has at most {STEPS_MAX} steps and {ROWS_MAX} rows"));
        }
        let mut ids = BTreeSet::new();
        if let Some([id, ..]) = schedule.rows.iter().find(|[id, ..]| !ids.insert(id)) {
            return Err(format!("two rows have the id {id}; it is the primary key"));
        }
        let mut sessions = BTreeMap::new();
        let mut open = BTreeSet::new();
        let mut statements = Vec::new();
        for (number, step) in schedule.steps.iter().enumerate() {
            let name = &step.session;
            let next = Session(sessions.len() as u32);
            match step.op {
                Op::Begin if !open.insert(name) => {
                    return Err(format!("step {number}: {name} has begun already; commit first"));
                }
                Op::Commit | Op::Rollback => drop(open.remove(name)),
                _ => {}
            }
            statements.push((
                *sessions.entry(name).or_insert(next),
                step.statement().map_err(|why| format!("step {number}: {why}"))?,
            ));
        }
        match open.first() {
            _ if sessions.len() > SESSIONS_MAX => Err(format!("a schedule has at most {SESSIONS_MAX} sessions")),
            Some(name) => Err(format!("{name} never ends its transaction; add a commit or a rollback")),
            None => Ok(Checked { schedule, statements }),
        }
    }

    /// The outcome for each pair.
    pub fn results(&self) -> Result<Vec<(&'static str, Outcome)>, String> {
        let mut results: Vec<(&str, Outcome)> = Vec::new();
        for (pair, engine, isolation) in PAIRS {
            let mut outcome = self.run(engine, isolation)?;
            outcome.anomaly = !serial::is_serializable(self, &outcome)?;
            // Only PostgreSQL's serializable has this cause, and its repeatable read precedes it.
            if let Some((_, unchecked)) =
                results.last().filter(|_| outcome.steps.iter().any(|it| it.cause == Some("dependencies")))
            {
                let commits = |outcome| serial::committed(self, outcome).len();
                outcome.false_positive = !unchecked.anomaly && commits(unchecked) > commits(&outcome);
            }
            results.push((pair, outcome));
        }
        Ok(results)
    }

    /// Always sends the earliest unsent step whose session does not wait.
    fn run(&self, engine: Engine, isolation: Isolation) -> Result<Outcome, String> {
        let rows: Vec<Row> = self.schedule.rows.iter().copied().map(row).collect();
        let mut committed: BTreeMap<_, _> = rows.iter().map(|row| (row.key.clone(), values(row))).collect();
        let mut database = Database::new(Arc::new(schema(engine, isolation)), &[rows]);
        let mut unsent: Vec<usize> = (0..self.statements.len()).collect();
        let mut steps = vec![Answer::default(); unsent.len()];
        let mut order = Vec::new();
        let mut running = BTreeMap::new();
        let mut two_waiters = false;
        while let Some(next) = unsent.iter().position(|step| !running.contains_key(&self.statements[*step].0)) {
            let step = unsent.remove(next);
            let mut effects = Effects::default();
            let (session, statement) = self.statements[step].clone();
            order.push(step);
            running.insert(session, step);
            database.execute(session, statement, &mut effects);
            let mut handled = 0;
            while let Some(event) = effects.events.get(handled).cloned() {
                handled += 1;
                match event {
                    // As with a very short deadlock_timeout.
                    Event::Waits(waiter, _) if engine == Engine::Postgres => {
                        database.check_deadlock(waiter, &mut effects)
                    }
                    Event::Finished(session, _, result) => {
                        let Some(own) = running.remove(&session) else { continue };
                        let answer = Answer::of(result).map_err(|why| format!("step {own}: {why}"))?;
                        steps[own] = Answer { blocked_until: (own != step).then_some(step), ..answer };
                    }
                    _ => {}
                }
            }
            two_waiters |= running.len() > 1;
            for change in effects.changes {
                match change.value {
                    Some(value) => committed.insert(change.key.clone(), values(&Row { key: change.key, value })),
                    None => committed.remove(&change.key),
                };
            }
        }
        if let Some(step) = running.values().next() {
            return Err(format!("step {step} waits forever in {} at {}", engine.name(), isolation.name()));
        }
        let rows = committed.into_values().collect();
        let order = (!order.is_sorted()).then_some(order);
        Ok(Outcome { steps, rows, order, two_waiters, anomaly: false, false_positive: false })
    }
}
