//! Runs a schedule on a real server, and notes its results, waits and locks.

use crate::conformance::database::client::{POLL, Response, SUCCESS, Server, Session, wait_for};
use crate::recording::{Engine, Recording, Step, describe_lock, describe_success};
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

/// How long a cycle of waits must last to count as undetected. InnoDB follows one blocker of each waiter, and does not
/// see `GET_LOCK`.
const DETECTION_MAX: Duration = Duration::from_secs(1);
/// The server's views of its locks are not atomic, so they must show the same waits this many times.
const CONFIRMATIONS: usize = 2;
/// `LOCK_STATUS` can say `WAITING` for a waiter's implicit lock that another transaction has made explicit.
const LOCKS: &str = "SELECT ENGINE_TRANSACTION_ID, PROCESSLIST_ID, OBJECT_NAME, INDEX_NAME, LOCK_MODE, \
                     ENGINE_LOCK_ID IN (SELECT REQUESTING_ENGINE_LOCK_ID FROM performance_schema.data_lock_waits), \
                     LOCK_DATA FROM performance_schema.data_locks \
                     LEFT JOIN performance_schema.threads USING (THREAD_ID) WHERE OBJECT_SCHEMA = 'test'";
/// Even with `FORCE INDEX`, MySQL scans all of a tiny index instead of a few ranges of it.
const LARGE_TABLES: &str = "UPDATE mysql.innodb_table_stats SET n_rows = 100000, clustered_index_size = 1000; \
                            UPDATE mysql.innodb_index_stats SET stat_value = 100000 WHERE stat_name LIKE 'n_diff%'; \
                            FLUSH TABLES";

pub struct Recorder<'a> {
    server: &'a dyn Server,
    engine: Engine,
    observer: Session,
    sessions: BTreeMap<char, Session>,
    /// The unfinished statements.
    running: BTreeMap<char, String>,
}

impl<'a> Recorder<'a> {
    pub fn new(server: &'a dyn Server, engine: Engine) -> Recorder<'a> {
        let mut observer = server.connect();
        if engine == Engine::MySql {
            observer.query("SET GLOBAL innodb_stats_auto_recalc = OFF");
        }
        Recorder { server, engine, observer, sessions: BTreeMap::new(), running: BTreeMap::new() }
    }

    /// The earliest unsent step whose session is not waiting goes next.
    pub fn record(&mut self, schedule: &Recording) -> Recording {
        self.set_up(schedule);

        let writers = schedule.sessions().into_iter().filter(|session| *session != super::READER).count();
        let mut unsent = schedule.steps.clone();
        let mut steps = Vec::new();
        while let Some(next) = unsent.iter().position(|step| !self.running.contains_key(&step.session)) {
            let Step { session, sql, .. } = unsent.remove(next);
            self.send(session, &sql, writers);

            let mut results = self.settle();
            results.extend(self.running.contains_key(&session).then(|| format!("{session} waits")));
            results.sort();
            steps.push(Step { session, sql, results, locks: self.locks() });
        }

        self.reset();
        Recording { steps, ..schedule.clone() }
    }

    fn set_up(&mut self, schedule: &Recording) {
        for sql in self.observer.dialect.drop_tables.iter().copied().chain(schedule.setup.iter().map(String::as_str)) {
            self.observer.query(sql);
        }

        let level = schedule.isolation.replace('-', " ");
        let settings = match self.engine {
            Engine::Postgres => format!(
                "SET enable_seqscan = off; SET enable_bitmapscan = off; SET jit = off; \
                 SET default_transaction_isolation = '{level}'"
            ),
            Engine::MySql => {
                self.observer.query(LARGE_TABLES);
                // An open snapshot holds off the purge.
                self.observer.query("START TRANSACTION WITH CONSISTENT SNAPSHOT");
                format!("SET SESSION TRANSACTION ISOLATION LEVEL {level}")
            }
        };
        for name in schedule.sessions() {
            self.sessions.entry(name).or_insert_with(|| self.server.connect()).query(&settings);
        }
    }

    fn send(&mut self, name: char, sql: &str, writers: usize) {
        let session = self.sessions.get_mut(&name).expect("a connection for each session");
        if self.engine == Engine::Postgres {
            // The waiter that closes a cycle must be the one to find it. Of two sessions, that is never the first.
            let timeout = if writers <= 2 && self.running.is_empty() { "1h" } else { "1ms" };
            session.execute(&format!("SET deadlock_timeout = '{timeout}'"));
        }
        session.send(sql);
        self.running.insert(name, sql.to_owned());
    }

    /// Waits until every statement has finished or is blocked, and returns the results.
    fn settle(&mut self) -> Vec<String> {
        let since = Instant::now();
        let mut results = Vec::new();
        let mut confirmations = 0;
        wait_for("the statements to finish or block", || {
            self.running.retain(|name, sql| {
                let Some(response) = self.sessions[name].receive(POLL * 2) else { return true };
                results.push(format!("{name} {}", describe(sql, &response)));
                confirmations = 0;
                false
            });

            let waits = self.waits();
            let are_blocked = waits.values().all(|blockers| !blockers.is_empty());
            let is_stable = are_blocked && (!has_cycle(waits) || since.elapsed() > DETECTION_MAX);
            confirmations = if is_stable { confirmations + 1 } else { 0 };
            self.running.is_empty() || confirmations == CONFIRMATIONS
        });
        results
    }

    /// The blockers of each unfinished statement, by connection ID.
    fn waits(&mut self) -> BTreeMap<String, Vec<String>> {
        let waiters = self.running.keys().map(|name| &self.sessions[name]);
        waiters.map(|it| (it.id.clone(), self.observer.query(&it.dialect.waits.replace('?', &it.id)))).collect()
    }

    fn locks(&mut self) -> BTreeSet<String> {
        if self.engine == Engine::Postgres {
            return BTreeSet::new();
        }
        let lines = self.observer.query(LOCKS);
        let rows = lines.iter().map(|line| line.splitn(7, '|').collect::<Vec<_>>());
        let rows = rows.map(|row| <[&str; 7]>::try_from(row).expect("seven columns"));
        let (tables, records): (Vec<_>, _) = rows.partition(|[_, _, _, index, ..]| *index == "NULL");

        let describe = |[transaction, _, table, index, mode, waits, data]: [&str; 7]| {
            let [_, id, ..] = tables.iter().find(|[own, ..]| *own == transaction).expect("an intention lock");
            let (name, _) = self.sessions.iter().find(|(_, session)| session.id == *id).expect("a session's lock");
            describe_lock(*name, [table, index, mode, data], waits == "1")
        };
        records.into_iter().map(describe).collect()
    }

    fn reset(&mut self) {
        while let Some((name, _)) = self.running.pop_first() {
            let stuck = self.sessions.remove(&name).expect("a connection for each session");
            self.observer.query(&stuck.dialect.terminate.replace('?', &stuck.id));
        }
        for session in self.sessions.values_mut() {
            session.query(match self.engine {
                Engine::Postgres => "ROLLBACK; DISCARD ALL",
                Engine::MySql => "ROLLBACK; SET autocommit = 1; DO RELEASE_ALL_LOCKS(), LAST_INSERT_ID(0)",
            });
        }
    }
}

fn has_cycle(mut waits: BTreeMap<String, Vec<String>>) -> bool {
    while let Some((free, _)) = waits.iter().find(|(_, blockers)| blockers.iter().all(|id| !waits.contains_key(id))) {
        waits.remove(&free.clone());
    }
    !waits.is_empty()
}

fn describe(sql: &str, Response { lines, code }: &Response) -> String {
    if code != SUCCESS {
        return format!("error {code}");
    }
    let (rows, tag) = match lines.split_last() {
        Some((tag, rows)) if !sql.starts_with("SELECT") => (rows, tag.as_str()),
        _ => (&lines[..], ""),
    };
    describe_success(sql, rows.iter().map(|row| row.replace('|', ", ")), tag.rsplit(' ').next().unwrap_or_default())
}
