//! What the reader makes of SQL. The files in `pasted/` were printed by MySQL 8.4 and PostgreSQL 18.

mod limits;
mod pasted;
mod queries;
mod refusals;
mod schema;
mod sessions;

use faultline_database::{Datum, Engine, Statement};
use faultline_sql::{Error, Options, Outcome, Runner, Workload};
use faultline_sql_parser::parse;

const MYSQL: Engine = Engine::InnoDb;
const POSTGRES: Engine = Engine::Postgres;

/// Three lines, so that the first statement after it is on line 4.
const START: &str = "CREATE TABLE t (id INT PRIMARY KEY, n INT, s VARCHAR(9)); CREATE INDEX by_s ON t (s);
INSERT INTO t VALUES (1, 10, 'a'), (2, 20, 'B'), (3, NULL, '7');
-- session A
";

fn read(engine: Engine, text: &str) -> Workload {
    parse(text, Some(engine)).unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]))
}

fn error(engine: Engine, text: &str) -> Error {
    parse(text, Some(engine)).err().unwrap_or_else(|| panic!("accepted: {text}")).remove(0)
}

fn statements(engine: Engine, session: &str) -> Vec<Statement> {
    let mut workload = read(engine, &format!("{START}{session}"));
    workload.sessions.remove(0).commands.into_iter().map(|command| command.statement).collect()
}

/// Runs the first session, and returns the rows of its last statement.
fn result(engine: Engine, text: &str) -> String {
    let workload = read(engine, text);
    let mut runner = Runner::new(&workload, &Options::default()).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut rows = Vec::new();
    for command in &workload.sessions[0].commands {
        match runner.send(0).map(|mut reports| reports.remove(0).outcome) {
            Ok(Outcome::Finished(Ok(reply))) => rows = reply.rows,
            other => panic!("{}: {other:?}", command.sql),
        }
    }
    Vec::from_iter(rows.iter().map(|row| Vec::from_iter(row.iter().map(Datum::literal)).join(", "))).join("; ")
}

/// The cases of a table that has `input => expectation` on each line.
fn cases(table: &str) -> impl Iterator<Item = (&str, &str)> {
    table.trim().lines().map(|line| line.trim().rsplit_once(" => ").expect("an arrow"))
}
