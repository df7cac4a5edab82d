//! The wall time of each phase of a command.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

static PHASES: Mutex<Vec<(String, Duration)>> = Mutex::new(Vec::new());

pub fn timed<T>(name: &str, phase: impl FnOnce() -> T) -> T {
    let start = Instant::now();
    let result = phase();
    PHASES.lock().unwrap_or_else(PoisonError::into_inner).push((name.to_owned(), start.elapsed()));
    result
}

pub fn print() {
    println!("\nPhases, some of which overlap:");
    for (name, time) in PHASES.lock().unwrap_or_else(PoisonError::into_inner).iter() {
        println!("{:>8} s  {name}", time.as_secs());
    }
}
