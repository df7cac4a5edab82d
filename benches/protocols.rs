//! The model checker on real protocols, on one thread: states per second, instructions and memory.
//!
//! `cargo bench --bench protocols -- BASELINE` also runs `BASELINE`, this benchmark's executable from another commit, in
//! turns with this one. Each search is a process of its own. Instructions are counted if Valgrind is installed.

use faultline_catalogue::CATALOGUE;
use faultline_check::model::Model;
use faultline_check::search::Search;
use faultline_check::state_space::TimerRule;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::Request;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

/// A link, its timer rule and its faults. All of its properties are checked, unless one is named.
const WORKLOADS: [(&str, TimerRule, &str, Option<&str>); 4] = [
    ("1/raft", TimerRule::WhenIdle, "", None),
    ("1/paxos", TimerRule::WhenIdle, "crash=1,drop=1", None),
    ("1/2pc", TimerRule::WhenIdle, "crash=1,restart=1,drop=1", None),
    ("1/cache-beside-database?strategy=delete-twice&writers=2&cached=off", TimerRule::Any, "", Some("cache-agrees")),
];
const STATES: u32 = 100_000;
/// Valgrind is some thirty times slower.
const COUNTED_STATES: u32 = 20_000;
const TURNS: usize = 3;

#[derive(Clone, Copy)]
struct Measured {
    transitions: u64,
    microseconds: u64,
    /// The search's own memory, and that of the interned tables and the memo.
    search_bytes: u64,
    table_bytes: u64,
}

/// Searches in this process, and prints a [`Measured`].
fn search(workload: usize, states: u32) {
    let (link, timers, faults, property) = WORKLOADS[workload];
    let link = Link::read(link, Catalogue(CATALOGUE)).expect("a valid link");
    let ids = link.scenario.properties().map(|property| property.id);
    let properties = ids.filter(|id| property.is_none_or(|only| only == *id)).map(str::to_owned).collect();
    let mut request = Request { properties, timers, ..Request::of(&link).with_faults(faults) };
    request.limits.states_max = states;
    request.limits.memory_bytes_max = u64::MAX;
    let request = request.model(Catalogue(CATALOGUE)).expect("a valid request");
    let start = Instant::now();
    let report = Search::new(&request.state_space, request.options).run();
    let microseconds = start.elapsed().as_micros();
    let tables = request.state_space.shared_bytes();
    assert_eq!(report.distinct, u64::from(states));
    println!("{} {microseconds} {} {tables}", report.generated, report.memory_bytes.saturating_sub(tables));
}

fn measure(program: &Path, workload: usize) -> Measured {
    let output = Command::new(program).args([workload.to_string(), STATES.to_string()]).output().expect("it runs");
    let numbers: Vec<u64> = String::from_utf8_lossy(&output.stdout).split_whitespace().flat_map(str::parse).collect();
    let [transitions, microseconds, search_bytes, table_bytes] = numbers[..] else {
        panic!("{}", String::from_utf8_lossy(&output.stderr))
    };
    Measured { transitions, microseconds, search_bytes, table_bytes }
}

fn instructions(program: &Path, workload: usize) -> Option<u64> {
    let mut valgrind = Command::new("valgrind");
    valgrind.args(["--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"]).arg(program);
    let output = valgrind.args([workload.to_string(), COUNTED_STATES.to_string()]).output().ok()?;
    let report = String::from_utf8(output.stderr).ok()?;
    report.lines().find_map(|line| line.split_once("refs:"))?.1.trim().replace(',', "").parse().ok()
}

fn compare(programs: &[(&str, PathBuf)], workload: usize) {
    let turn = |_| programs.iter().map(|(_, program)| measure(program, workload)).collect();
    let turns: Vec<Vec<Measured>> = (0..TURNS).map(turn).collect();
    println!("{}", WORKLOADS[workload].0);
    for (index, (name, program)) in programs.iter().enumerate() {
        let fastest = turns.iter().map(|turn| turn[index]).min_by_key(|measured| measured.microseconds);
        let Measured { transitions, microseconds, search_bytes, table_bytes } = fastest.expect("there is a turn");
        let states = u64::from(STATES);
        let speed = states * 1_000_000 / microseconds;
        let search = search_bytes / states;
        let tables = table_bytes / states;
        print!("  {name:<8} {transitions} transitions, {speed} states/s, {search} + {tables} bytes per state");
        match instructions(program, workload) {
            Some(count) => println!(", {} instructions per state", count / u64::from(COUNTED_STATES)),
            None => println!(),
        }
    }
}

fn main() {
    // Cargo adds `--bench`.
    let words: Vec<String> = env::args().skip(1).filter(|word| !word.starts_with("--")).collect();
    if let [workload, states] = &words[..] {
        return search(workload.parse().expect("an index"), states.parse().expect("a number"));
    }
    let baseline = words.first().map(|path| ("baseline", PathBuf::from(path)));
    let own = ("this", env::current_exe().expect("this program has a path"));
    let programs: Vec<_> = baseline.into_iter().chain([own]).collect();
    (0..WORKLOADS.len()).for_each(|workload| compare(&programs, workload));
}
