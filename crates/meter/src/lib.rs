//! Counts simulated steps for the merge gate's budget (`docs/internals/testing.md`).
//!
//! The engines call [`count`] themselves, so no test can run a search without being charged for it. If `FAULTLINE_METER`
//! names a file, each thread appends its total and its name when it ends. The test runner names a thread after its test.
//!
//! Without debug assertions, as in everything that is published, this crate does nothing.

use std::cell::Cell;
use std::fs::File;
use std::io::Write;
use std::{env, thread};

thread_local! {
    static METER: Meter = Meter { thread: thread::current().name().map(str::to_owned), steps: Cell::new(0) };
}

struct Meter {
    thread: Option<String>,
    steps: Cell<u64>,
}

/// Counts actions of the simulator, or transitions of a model checker.
#[inline(always)]
pub fn count(steps: u64) {
    if cfg!(all(debug_assertions, not(target_family = "wasm"))) {
        // The meter may already be gone if a destructor simulates.
        let _ = METER.try_with(|meter| meter.steps.set(meter.steps.get() + steps));
    }
}

impl Drop for Meter {
    fn drop(&mut self) {
        let Some(path) = env::var_os("FAULTLINE_METER") else { return };

        // One write, so that the lines of different threads do not mix.
        let line = format!("{}\t{}\n", self.steps.get(), self.thread.as_deref().unwrap_or_default());
        let file = File::options().append(true).create(true).open(path);
        if let Err(error) = file.and_then(|mut file| file.write_all(line.as_bytes())) {
            eprintln!("FAULTLINE_METER cannot be written: {error}");
        }
    }
}
