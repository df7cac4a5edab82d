//! Schedules of SQL statements and what a server did, in the format that `tests/vectors/README.md` describes.

use std::collections::BTreeSet;
use std::fmt;

const HEADING: &str = "== ";
const INDENT: &str = "  ";

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Engine {
    Postgres,
    MySql,
}

impl Engine {
    pub fn name(self) -> &'static str {
        match self {
            Engine::Postgres => "postgresql",
            Engine::MySql => "mysql",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    pub engine: Engine,
    pub isolation: String,
    pub name: String,
    pub setup: Vec<String>,
    pub steps: Vec<Step>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    pub session: char,
    pub sql: String,
    /// The statements that finished in this step, and this one if it waits, sorted by session.
    pub results: Vec<String>,
    /// All of InnoDB's record locks after the step.
    pub locks: BTreeSet<String>,
}

impl Step {
    pub fn new(session: char, sql: &str) -> Step {
        Step { session, sql: sql.to_owned(), ..Step::default() }
    }
}

/// A row of `data_locks`.
pub fn describe_lock(session: char, [table, index, mode, data]: [&str; 4], is_waiting: bool) -> String {
    let values: Vec<&str> = data.split(", ").map(describe_lock_value).collect();
    let status = if is_waiting { " waiting" } else { "" };
    format!("{session} {table}.{index} {mode} ({}){status}", values.join(", "))
}

fn describe_lock_value(value: &str) -> &str {
    match value {
        "supremum pseudo-record" => "supremum",
        // A hidden row ID has six bytes, and comes from a counter that all tables share.
        _ if value.strip_prefix("0x").is_some_and(|digits| digits.len() == 12) => "#",
        _ => value,
    }
}

pub fn describe_success(sql: &str, rows: impl Iterator<Item = String>, count: &str) -> String {
    match sql.split(' ').next().unwrap_or_default() {
        verb if verb == "SELECT" || sql.contains(" RETURNING ") => describe_rows(sql, rows),
        "INSERT" | "REPLACE" | "UPDATE" | "DELETE" => format!("count {count}"),
        _ => "ok".to_owned(),
    }
}

/// They are sorted unless the query orders them.
fn describe_rows(sql: &str, rows: impl Iterator<Item = String>) -> String {
    let mut rows: Vec<String> = rows.map(|row| format!("({row})")).collect();
    if !(sql.starts_with("SELECT") && sql.contains("ORDER BY")) {
        rows.sort();
    }
    if rows.is_empty() { "no rows".to_owned() } else { rows.join(" ") }
}

impl Recording {
    pub fn parse_all(text: &str) -> Vec<Recording> {
        let mut all: Vec<Recording> = Vec::new();
        for line in text.lines().filter(|line| !line.is_empty()) {
            match line.strip_prefix(HEADING) {
                Some(heading) => all.push(Recording::from_heading(heading)),
                None => all.last_mut().expect("a heading comes first").parse_line(line),
            }
        }
        all
    }

    fn from_heading(heading: &str) -> Recording {
        let mut words = heading.splitn(3, ' ');
        let mut word = || words.next().expect("an engine, a level and a name").to_owned();
        let name = word();
        let engine = [Engine::Postgres, Engine::MySql].into_iter().find(|it| it.name() == name).expect("an engine");
        Recording { engine, isolation: word(), name: word(), setup: Vec::new(), steps: Vec::new() }
    }

    fn parse_line(&mut self, line: &str) {
        if let Some(observed) = line.strip_prefix(INDENT) {
            let step = self.steps.last_mut().expect("a step comes before its results");
            match observed.split_once(' ') {
                Some(("+", lock)) => step.locks.extend([lock.to_owned()]),
                Some(("-", lock)) => step.locks.retain(|held| held != lock && owner(held) != lock),
                _ => step.results.push(observed.to_owned()),
            }
        } else if let Some((session, sql)) = line.split_once(": ")
            && let Ok(session) = session.parse()
        {
            let locks = self.steps.last().map(|step| step.locks.clone()).unwrap_or_default();
            self.steps.push(Step { locks, ..Step::new(session, sql) });
        } else {
            self.setup.push(line.to_owned());
        }
    }

    /// Recordings with the same heading are different outcomes of a race.
    pub fn heading(&self) -> String {
        format!("{} {} {}", self.engine.name(), self.isolation, self.name)
    }

    pub fn sessions(&self) -> BTreeSet<char> {
        self.steps.iter().map(|step| step.session).collect()
    }
}

fn owner(lock: &str) -> &str {
    &lock[..1]
}

impl fmt::Display for Recording {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        writeln!(out, "{HEADING}{}", self.heading())?;
        self.setup.iter().try_for_each(|sql| writeln!(out, "{sql}"))?;

        let mut before = &BTreeSet::new();
        for Step { session, sql, results, locks } in &self.steps {
            writeln!(out, "{session}: {sql}")?;
            results.iter().try_for_each(|result| writeln!(out, "{INDENT}{result}"))?;

            let keeps_any = |lock| locks.iter().any(|held| owner(held) == owner(lock));
            let released: BTreeSet<&str> = before
                .difference(locks)
                .map(String::as_str)
                .map(|lock| if keeps_any(lock) { lock } else { owner(lock) })
                .collect();
            released.iter().try_for_each(|lock| writeln!(out, "{INDENT}- {lock}"))?;
            locks.difference(before).try_for_each(|lock| writeln!(out, "{INDENT}+ {lock}"))?;
            before = locks;
        }
        writeln!(out)
    }
}
