//! A connection to a real database server, through its command-line client.

use std::io::{BufRead, BufReader, Write, pipe};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::thread;
use std::time::{Duration, Instant};

/// The timeout for the server to start, and for a statement to finish or block.
const WAIT_MAX: Duration = Duration::from_secs(60);
pub const POLL: Duration = Duration::from_millis(2);
pub const SUCCESS: &str = "00000";
/// Starts the line that follows a statement's output.
const END: &str = "end ";

/// What differs between the servers. In a statement, `?` stands for a connection's ID.
pub struct Dialect {
    /// Prints `end` and a code.
    pub end: &'static str,
    /// Turns the client's output into what `psql` would print.
    pub normalize: fn(Response) -> Response,
    pub own_id: &'static str,
    /// Returns the IDs of the connections that this one waits for.
    pub waits: &'static str,
    pub cancel: &'static str,
    pub terminate: &'static str,
    pub drop_tables: &'static [&'static str],
    /// How the client prints `FALSE` and `TRUE`.
    pub booleans: [&'static str; 2],
}

pub trait Server {
    fn connect(&self) -> Session;
}

pub fn output(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|error| panic!("{command:?}: {error}"));
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

pub fn wait_for(what: &str, mut is_done: impl FnMut() -> bool) {
    let since = Instant::now();
    while !is_done() {
        assert!(since.elapsed() < WAIT_MAX, "timeout while waiting for {what}");
    }
}

#[derive(Debug)]
pub struct Response {
    /// The rows of a query, or the command tag of another statement.
    pub lines: Vec<String>,
    /// PostgreSQL's SQLSTATE, or MySQL's error number.
    pub code: String,
}

/// One connection, closed on drop.
pub struct Session {
    client: Child,
    responses: Receiver<Response>,
    pub dialect: &'static Dialect,
    pub id: String,
}

impl Session {
    pub fn open(mut command: Command, dialect: &'static Dialect) -> Session {
        let (reader, writer) = pipe().expect("a pipe");
        let (sender, responses) = channel();
        command.stdin(Stdio::piped()).stderr(writer.try_clone().expect("a pipe")).stdout(writer);
        let client = command.spawn().expect("the client starts");
        drop(command);
        thread::spawn(move || {
            let mut lines = Vec::new();
            for line in BufReader::new(reader).lines().map_while(Result::ok) {
                match line.strip_prefix(END) {
                    Some(code) => drop(sender.send(Response { lines: lines.split_off(0), code: code.into() })),
                    None => lines.push(line),
                }
            }
        });
        let mut session = Session { client, responses, dialect, id: String::new() };
        session.id = session.query(dialect.own_id).concat();
        session
    }

    pub fn send(&mut self, sql: &str) {
        let text = format!("{sql};\n{}\n", self.dialect.end);
        self.client.stdin.as_mut().expect("a pipe").write_all(text.as_bytes()).expect("the client is running");
    }

    pub fn receive(&self, timeout: Duration) -> Option<Response> {
        let received = self.responses.recv_timeout(timeout);
        assert!(!matches!(received, Err(RecvTimeoutError::Disconnected)), "the client exited");
        received.ok().map(self.dialect.normalize)
    }

    pub fn execute(&mut self, sql: &str) -> Response {
        self.send(sql);
        self.receive(WAIT_MAX).unwrap_or_else(|| panic!("timeout: {sql}"))
    }

    pub fn query(&mut self, sql: &str) -> Vec<String> {
        let response = self.execute(sql);
        assert_eq!(response.code, SUCCESS, "{sql}: {:?}", response.lines);
        response.lines
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        let _ = self.client.kill();
        let _ = self.client.wait();
    }
}
