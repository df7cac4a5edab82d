//! Schedules executed on PostgreSQL.

use super::client::{POLL, Response, SUCCESS, Server, Session, wait_for};
use super::cluster::Running;
use super::schedule::{A, B, Executed, History, Outcome, Schedule, Step, Table};

pub struct Postgres {
    sessions: [Session; 2],
    /// Sets up the table, and sees which session is blocked.
    observer: Session,
    server: Running,
}

impl Postgres {
    /// Starts a server, or reports the test as skipped.
    pub fn start() -> Option<Postgres> {
        let server = Running::start()?;
        let [a, b, mut observer] = [(); 3].map(|()| server.connect());
        observer.query("CREATE TABLE t (k int PRIMARY KEY, v int NOT NULL)");
        observer.query("CREATE SEQUENCE ids");
        Some(Postgres { sessions: [a, b], observer, server })
    }

    pub fn run(&mut self, schedule: &Schedule) -> History {
        self.observer.query("DELETE FROM t");
        self.observer.query("SELECT setval('ids', 1, false)");
        for (key, value) in &schedule.table {
            self.observer.query(&sql(Step::Insert(*key, *value)));
        }
        let mut steps = schedule.steps.clone();
        let mut turns = Vec::new();
        // For each session, the turn of the statement that it is executing.
        let mut running = [None; 2];
        while let Some(next) = steps.iter().position(|(session, _)| running[*session].is_none()) {
            let (session, step) = steps.remove(next);
            let turn = turns.len();
            turns.push(Executed { session, step, finished: turn, outcome: Outcome::Done });
            if step == Step::Disconnect {
                self.reconnect(session);
            } else {
                // A waiter checks for a deadlock once, after `deadlock_timeout`. The model's turns are longer,
                // so only the second waiter can find one. This has the same effect without the delay.
                let timeout = if running == [None; 2] { "1h" } else { "1ms" };
                self.sessions[session].execute(&format!("SET deadlock_timeout = '{timeout}'"));
                self.sessions[session].send(&sql(step));
                running[session] = Some(turn);
            }
            wait_for("a statement to finish or block", || {
                for session in [A, B] {
                    if let Some(started) = running[session]
                        && let Some(response) = self.sessions[session].receive(POLL)
                    {
                        turns[started].outcome = outcome(turns[started].step, &response);
                        turns[started].finished = turn;
                        running[session] = None;
                    }
                }
                match running {
                    [None, None] => true,
                    [Some(_), None] => self.is_blocked(A),
                    [None, Some(_)] => self.is_blocked(B),
                    // One is about to finish, if only with a deadlock error.
                    [Some(_), Some(_)] => false,
                }
            });
        }
        assert_eq!(running, [None; 2], "a transaction never ends in {schedule:?}");
        History { before: schedule.table.clone(), turns, after: table(&self.observer.query(&sql(Step::Scan(None)))) }
    }

    fn is_blocked(&mut self, session: usize) -> bool {
        let [waiter, holder] = [session, 1 - session].map(|session| &self.sessions[session].id);
        self.observer.query(&format!("SELECT {holder} = ANY (pg_blocking_pids({waiter}))")) == ["t"]
    }

    fn reconnect(&mut self, session: usize) {
        let old = format!("SELECT pid FROM pg_stat_activity WHERE pid = {}", self.sessions[session].id);
        self.sessions[session] = self.server.connect();
        wait_for("a backend to exit", || self.observer.query(&old).is_empty());
    }
}

fn sql(step: Step) -> String {
    let and = |value: Option<i64>| value.map_or(String::new(), |value| format!(" AND v = {value}"));
    let insert = |key, value| format!("INSERT INTO t VALUES ({key}, {value})");
    match step {
        Step::Begin => "BEGIN ISOLATION LEVEL READ COMMITTED".into(),
        Step::Commit => "COMMIT".into(),
        Step::Rollback => "ROLLBACK".into(),
        Step::Disconnect => unreachable!("it is not a statement"),
        Step::Get(key) => format!("SELECT v FROM t WHERE k = {key}"),
        Step::GetForUpdate(key) => format!("SELECT v FROM t WHERE k = {key} FOR UPDATE"),
        Step::Scan(value) => format!("SELECT k, v FROM t WHERE true{} ORDER BY k", and(value)),
        Step::Insert(key, value) => insert(key, value),
        Step::InsertIfAbsent(key, value) => insert(key, value) + " ON CONFLICT DO NOTHING",
        Step::Put(key, value) => insert(key, value) + " ON CONFLICT (k) DO UPDATE SET v = excluded.v",
        Step::Update(key, value, old) => format!("UPDATE t SET v = {value} WHERE k = {key}{}", and(old)),
        Step::Add(key, amount, minimum) => {
            let and = minimum.map_or(String::new(), |minimum| format!(" AND v + {amount} >= {minimum}"));
            format!("UPDATE t SET v = v + {amount} WHERE k = {key}{and}")
        }
        Step::Delete(key, old) => format!("DELETE FROM t WHERE k = {key}{}", and(old)),
        Step::NextId => "SELECT nextval('ids')".into(),
    }
}

fn outcome(step: Step, Response { lines, code }: &Response) -> Outcome {
    match (code.as_str(), step) {
        ("23505", _) => Outcome::Raised("DuplicateKey"),
        ("40P01", _) => Outcome::Raised("Deadlock"),
        ("25P02", _) => Outcome::Raised("Failed"),
        (code, _) if code != SUCCESS => panic!("{step:?} failed with SQLSTATE {code}"),
        (_, Step::Commit) if lines[0] == "ROLLBACK" => Outcome::RolledBack,
        (_, Step::Begin | Step::Commit | Step::Rollback | Step::Disconnect | Step::Put(..)) => Outcome::Done,
        (_, Step::Get(_) | Step::GetForUpdate(_)) => Outcome::Row(lines.first().map(|line| number(line))),
        (_, Step::Scan(_)) => Outcome::Rows(table(lines)),
        (_, Step::NextId) => Outcome::Id(number(&lines[0])),
        (_, Step::Insert(..) | Step::InsertIfAbsent(..) | Step::Update(..) | Step::Add(..) | Step::Delete(..)) => {
            Outcome::Changed(lines[0].ends_with(" 1"))
        }
    }
}

fn number(text: &str) -> i64 {
    text.parse().expect("a number")
}

fn table(lines: &[String]) -> Table {
    let rows = lines.iter().map(|line| line.split_once('|').expect("two columns"));
    rows.map(|(key, value)| (number(key), number(value))).collect()
}
