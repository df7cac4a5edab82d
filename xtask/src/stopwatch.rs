//! Times each test from its runner's output.
//!
//! Node prints a test's time, but Rust's runner does so only on nightly. It starts its tests in the order of their names,
//! one for each thread and then one whenever another ends. So the times of its result lines also give each test's start.

use crate::costs::Cost;
use std::time::Instant;

pub struct Stopwatch {
    /// The value of `--test-threads`.
    threads: usize,
    /// The name of the Rust test program that is running.
    program: String,
    /// When each of its tests has started or will be taken to, in the order of their names.
    starts: Vec<Instant>,
    ends: Vec<(String, Instant)>,
    /// In milliseconds.
    pub times: Vec<Cost>,
}

impl Stopwatch {
    pub fn new(threads: usize) -> Stopwatch {
        Stopwatch { threads, program: String::new(), starts: Vec::new(), ends: Vec::new(), times: Vec::new() }
    }

    /// Reads a line of Cargo's or Node's output that was printed at `now`.
    pub fn add(&mut self, line: &str, now: Instant) {
        if let Some(program) = program(line) {
            self.program = program.to_owned();
        } else if line.starts_with("running ") {
            self.starts = vec![now; self.threads];
        } else if line.starts_with("test result: ") {
            self.end_program();
        } else if let Some(name) = rust_test(line) {
            self.ends.push((name.to_owned(), now));
            self.starts.push(now);
        } else if let Some(time) = node_test(line) {
            self.times.push(time);
        }
    }

    fn end_program(&mut self) {
        self.ends.sort();
        for ((name, end), start) in self.ends.drain(..).zip(&self.starts) {
            let amount = end.saturating_duration_since(*start).as_millis() as u64;
            self.times.push(Cost { amount, test: format!("{}: {name}", self.program) });
        }
    }
}

/// `Running unittests src/lib.rs (target/debug/deps/faultline_sim-0123abcd)`, or `Doc-tests faultline`.
fn program(line: &str) -> Option<&str> {
    let line = line.trim_start();
    if line.starts_with("Doc-tests ") {
        return Some(line);
    }
    let file = line.strip_prefix("Running ")?.rsplit(['/', '\\']).next()?;
    Some(file.rsplit_once('-')?.0)
}

/// `test clock::tests::ticks ... ok`
fn rust_test(line: &str) -> Option<&str> {
    Some(line.strip_prefix("test ")?.split_once(" ... ")?.0)
}

/// `✔ a run is exported (1520.3ms)`
fn node_test(line: &str) -> Option<Cost> {
    let (name, time) = line.strip_prefix("✔ ")?.strip_suffix("ms)")?.rsplit_once(" (")?;
    Some(Cost { amount: time.parse::<f64>().ok()? as u64, test: format!("browser: {name}") })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn a_test_starts_when_a_thread_becomes_free() {
        let output = [
            (0, "     Running unittests src/lib.rs (target/debug/deps/faultline_sim-0123abcd)"),
            (10, "running 4 tests"),
            (30, "test b ... ok"),
            (35, "test c ... FAILED"),
            (60, "test a has been running for over 60 seconds"),
            (75, "test d ... ok"),
            (110, "test a ... ok"),
            (110, "test result: FAILED. 3 passed; 1 failed"),
            (200, "✔ a run (of 2PC) is exported (1520.3ms)"),
        ];

        let start = Instant::now();
        let mut stopwatch = Stopwatch::new(2);
        for (millis, line) in output {
            stopwatch.add(line, start + Duration::from_millis(millis));
        }

        let times: Vec<(u64, &str)> = stopwatch.times.iter().map(|time| (time.amount, &*time.test)).collect();
        let expected = [
            (100, "faultline_sim: a"),
            (20, "faultline_sim: b"),
            (5, "faultline_sim: c"),
            (40, "faultline_sim: d"),
            (1520, "browser: a run (of 2PC) is exported"),
        ];
        assert_eq!(times, expected);
    }
}
