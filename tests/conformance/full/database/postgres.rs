//! A temporary PostgreSQL cluster, and schedules executed on it through `psql`.

use super::schedule::{A, B, Executed, History, Outcome, Schedule, Step, Table};
use crate::full::process::{Folder, skip};
use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

/// The timeout for the server to start, and for a statement to finish or block.
const WAIT_MAX: Duration = Duration::from_secs(60);
const POLL: Duration = Duration::from_millis(2);
/// Starts the line that follows a statement's output.
const END: &str = "end ";

/// The folder of the server's programs. Debian keeps them off the PATH.
fn programs() -> Option<PathBuf> {
    let versions = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let path = env::var_os("PATH").unwrap_or_default();
    let mut folders = versions.map(|version| version.path().join("bin")).chain(env::split_paths(&path));
    folders.find(|folder| ["initdb", "postgres", "psql"].iter().all(|name| folder.join(name).is_file()))
}

fn output(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|error| panic!("{command:?}: {error}"));
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

fn wait_for(what: &str, mut is_done: impl FnMut() -> bool) {
    let since = Instant::now();
    while !is_done() {
        assert!(since.elapsed() < WAIT_MAX, "timeout while waiting for {what}");
    }
}

/// The server's files and its Unix socket.
struct Cluster {
    programs: PathBuf,
    folder: Folder,
    /// The user and group to run as, because PostgreSQL refuses to run as root.
    owner: Option<[u32; 2]>,
}

impl Cluster {
    fn create(programs: PathBuf) -> Cluster {
        let folder = Folder::new();
        let is_root = fs::metadata(&folder.0).expect("the folder exists").uid() == 0;
        let id = |kind| output(Command::new("id").args([kind, "nobody"])).parse().expect("a number");
        let owner = is_root.then(|| ["-u", "-g"].map(id));
        if let Some([user, group]) = owner {
            chown(&folder.0, Some(user), Some(group)).expect("root can change the owner");
        }
        // The server trusts everyone who can reach its socket.
        fs::set_permissions(&folder.0, fs::Permissions::from_mode(0o700)).expect("the folder exists");
        let cluster = Cluster { programs, folder, owner };
        output(cluster.command("initdb").args(["--no-sync", "--no-locale", "--auth=trust", "--username=postgres"]));
        cluster
    }

    /// The environment is cleared, so that the user's own `PG…` variables cannot select another server.
    fn command(&self, program: &str) -> Command {
        let folder: &Path = &self.folder.0;
        let mut command = Command::new(self.programs.join(program));
        command.current_dir(folder).env_clear().stdin(Stdio::null());
        command.env("PGDATA", folder.join("data")).env("PGHOST", folder).env("PGUSER", "postgres");
        if let Some([user, group]) = self.owner {
            command.uid(user).gid(group);
        }
        command
    }
}

/// A running server, stopped on drop.
struct Server {
    cluster: Cluster,
    child: Child,
}

impl Server {
    fn start(cluster: Cluster) -> Server {
        let mut command = cluster.command("postgres");
        command.args(["-F", "-h", "", "-k"]).arg(&cluster.folder.0).stdout(Stdio::null()).stderr(Stdio::null());
        let mut server = Server { child: command.spawn().expect("postgres starts"), cluster };
        wait_for("the server to start", || {
            thread::sleep(POLL * 10);
            assert!(server.child.try_wait().is_ok_and(|status| status.is_none()), "postgres exited");
            server.cluster.command("pg_isready").arg("--quiet").status().is_ok_and(|status| status.success())
        });
        server
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // Killing the server would leave its shared memory behind.
        let stopped = self.cluster.command("pg_ctl").args(["stop", "--silent", "--mode=immediate"]).status();
        if !stopped.is_ok_and(|status| status.success()) {
            let _ = self.child.kill();
        }
        let _ = self.child.wait();
    }
}

struct Response {
    /// The rows of a query, or the command tag of another statement.
    lines: Vec<String>,
    sqlstate: String,
}

/// One connection, closed on drop.
struct Session {
    psql: Child,
    responses: Receiver<Response>,
    backend: String,
}

impl Session {
    fn open(cluster: &Cluster) -> Session {
        let mut command = cluster.command("psql");
        command.args(["--no-psqlrc", "--no-align", "--tuples-only"]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut psql = command.spawn().expect("psql starts");
        let (stdout, (sender, responses)) = (psql.stdout.take().expect("a pipe"), channel());
        thread::spawn(move || {
            let mut lines = Vec::new();
            for line in BufReader::new(stdout).lines().map_while(Result::ok) {
                match line.strip_prefix(END) {
                    Some(code) => drop(sender.send(Response { lines: lines.split_off(0), sqlstate: code.into() })),
                    None => lines.push(line),
                }
            }
        });
        let mut session = Session { psql, responses, backend: String::new() };
        session.backend = session.query("SELECT pg_backend_pid()").concat();
        session
    }

    fn send(&mut self, sql: &str) {
        let text = format!("{sql};\n\\echo {END}:SQLSTATE\n");
        self.psql.stdin.as_mut().expect("a pipe").write_all(text.as_bytes()).expect("psql is running");
    }

    fn receive(&self, timeout: Duration) -> Option<Response> {
        let received = self.responses.recv_timeout(timeout);
        assert!(!matches!(received, Err(RecvTimeoutError::Disconnected)), "psql exited");
        received.ok()
    }

    fn execute(&mut self, sql: &str) -> Response {
        self.send(sql);
        self.receive(WAIT_MAX).unwrap_or_else(|| panic!("timeout: {sql}"))
    }

    fn query(&mut self, sql: &str) -> Vec<String> {
        let response = self.execute(sql);
        assert_eq!(response.sqlstate, "00000", "{sql}");
        response.lines
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        let _ = self.psql.kill();
        let _ = self.psql.wait();
    }
}

pub struct Postgres {
    sessions: [Session; 2],
    /// Sets up the table, and sees which session is blocked.
    observer: Session,
    server: Server,
}

impl Postgres {
    /// Starts a server, or reports the test as skipped.
    pub fn start() -> Option<Postgres> {
        let Some(programs) = programs() else {
            skip("postgresql");
            return None;
        };
        let server = Server::start(Cluster::create(programs));
        let [a, b, mut observer] = [(); 3].map(|()| Session::open(&server.cluster));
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
        let (mut steps, mut turns) = (schedule.steps.clone(), Vec::new());
        // For each session, the turn of the statement that it is executing.
        let mut running = [None; 2];
        while let Some(next) = steps.iter().position(|(session, _)| running[*session].is_none()) {
            let ((session, step), turn) = (steps.remove(next), turns.len());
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
                        (turns[started].finished, running[session]) = (turn, None);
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
        let [waiter, holder] = [session, 1 - session].map(|session| &self.sessions[session].backend);
        self.observer.query(&format!("SELECT {holder} = ANY (pg_blocking_pids({waiter}))")) == ["t"]
    }

    fn reconnect(&mut self, session: usize) {
        let old = format!("SELECT pid FROM pg_stat_activity WHERE pid = {}", self.sessions[session].backend);
        self.sessions[session] = Session::open(&self.server.cluster);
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

fn outcome(step: Step, Response { lines, sqlstate }: &Response) -> Outcome {
    match (sqlstate.as_str(), step) {
        ("23505", _) => Outcome::Raised("DuplicateKey"),
        ("40P01", _) => Outcome::Raised("Deadlock"),
        ("25P02", _) => Outcome::Raised("Failed"),
        (code, _) if code != "00000" => panic!("{step:?} failed with SQLSTATE {code}"),
        // Only the command tag says that an aborted transaction did not commit. The model raises an exception.
        (_, Step::Commit) if lines[0] == "ROLLBACK" => Outcome::Raised("Failed"),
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
