//! The time and memory for reading and checking long histories.
//!
//! `cargo bench -p faultline-history` generates them in the temporary folder, and `-- FILE` measures one of your own. Each
//! is a process of its own. Memory is the peak resident size, on Linux only.

#[path = "../src/testing.rs"]
mod testing;

use faultline_history::{History, Limits, Options};
use std::process::Command;
use std::time::Instant;
use std::{env, fs, thread};
use testing::{Kind, Workload};

const LONG: Workload = Workload {
    kind: Kind::Register,
    functions: &["read", "write"],
    operations: 1_000_000,
    clients: 5,
    values: None,
    timeouts: 10_000,
    bugs: 0,
};
const REPEATED: Workload = Workload { functions: &["read", "write", "cas"], values: Some(5), ..LONG };
const WIDE: Workload = Workload { operations: 100_000, clients: 50, timeouts: 1_000, ..LONG };
/// Each read returns the whole collection, so reads must be rare.
const fn mostly(function: &'static str) -> [&'static str; 500] {
    let mut functions = [function; 500];
    functions[0] = "read";
    functions
}
const LISTS: [&str; 500] = mostly("append");
const SETS: [&str; 500] = mostly("add");
const STALE_READ: &str = "999999 :invoke :read nil\n999999 :ok :read STALE\n";

fn workloads() -> Vec<(&'static str, Workload, &'static str)> {
    vec![
        ("unique", LONG, ""),
        ("unique-stale", LONG, STALE_READ),
        ("repeated", REPEATED, ""),
        ("repeated-unwritten", REPEATED, "999999 :invoke :read nil\n999999 :ok :read 7\n"),
        ("repeated-stale", Workload { timeouts: 0, ..REPEATED }, STALE_READ),
        ("deletes", Workload { functions: &["read", "write", "delete"], ..LONG }, ""),
        ("versioned", Workload { kind: Kind::Versioned, ..REPEATED }, ""),
        ("counter", Workload { kind: Kind::Counter, functions: &["read", "add"], ..REPEATED }, ""),
        ("mutex", Workload { kind: Kind::Mutex, functions: &["acquire", "release"], ..LONG }, ""),
        ("queue", Workload { kind: Kind::Queue, functions: &["enqueue", "dequeue"], ..LONG }, ""),
        ("wide-unique", WIDE, ""),
        ("wide-unique-stale", WIDE, STALE_READ),
        ("wide-appends", Workload { kind: Kind::List, functions: &LISTS, ..WIDE }, ""),
        ("wide-appends-stale", Workload { kind: Kind::List, functions: &LISTS, ..WIDE }, STALE_READ),
        ("wide-set", Workload { kind: Kind::Set, functions: &SETS, ..WIDE }, ""),
        ("wide-queue", Workload { kind: Kind::Queue, functions: &["enqueue", "dequeue"], ..WIDE }, ""),
    ]
}

fn measure(file: &str) {
    let text = fs::read_to_string(file).expect("a readable file");
    let megabytes = text.len() as f64 / 1e6;
    let start = Instant::now();
    let history = History::read(text, &Options::default()).expect("a valid history");
    let read = start.elapsed();
    let start = Instant::now();
    let threads = thread::available_parallelism().map_or(1, usize::from);
    let configurations = 5_000_000 + 50 * history.operations().len() as u64;
    let report = history.check(&Limits { configurations, bytes: 512 << 20, threads, decides_all: false }, &|_| {});
    let check = start.elapsed();
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap_or("?").trim();
    let verdict = report.is_linearizable().map_or("undecided", |is| if is { "linearizable" } else { "violated" });
    let read = read.as_secs_f64();
    let check = check.as_secs_f64();
    let configurations = report.configurations;
    println!(
        "{verdict}, {megabytes:.1} MB, read {read:.6} s, check {check:.6} s, peak {peak}, {configurations} configurations"
    );
}

fn main() {
    if let Some(file) = env::args().skip(1).find(|argument| !argument.starts_with("--")) {
        return measure(&file);
    }
    for (name, workload, ending) in workloads() {
        let text = workload.history(1);
        // An early read's value, unless that is also the last one's.
        let mut values = text.lines().filter_map(|line| Some(line.split_once(":ok :read ")?.1));
        let last = values.next_back();
        let stale = values.skip(100).find(|value| Some(*value) != last).unwrap_or_default();
        let file = env::temp_dir().join(format!("faultline-{name}.txt"));
        fs::write(&file, format!("{text}{}", ending.replace("STALE", stale))).expect("a writable folder");
        let output = Command::new(env::current_exe().expect("a path")).arg(&file).output().expect("it runs");
        print!("{name:20} {}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        fs::remove_file(file).expect("it was just written");
    }
}
