//! The cost of model checking the example `paxos.py`, beside the same protocol written as Rust roles.
//!
//! `cargo bench -p faultline-program` prints the time of each search and, if Valgrind is installed, its instructions.

mod roles;

use faultline_check::search::{Options, Search};
use faultline_check::state_space::{Budget, StateSpace, TimerRule};
use faultline_program::examples::EXAMPLES;
use faultline_protocol::{Value, Values};
use std::env;
use std::process::Command;
use std::time::Instant;

/// Both searches stop after the level that reaches this many states.
const STATES: u32 = 20_000;
const VARIANTS: [&str; 2] = ["roles", "program"];

fn state_space(variant: &str) -> StateSpace {
    let (topology, properties) = if variant == "roles" {
        (roles::topology(), vec![&roles::ONE_VALUE])
    } else {
        let example = EXAMPLES.iter().find(|example| example.file == "paxos.py").expect("the example");
        let program = faultline_program::compile(example.source, |_| false).expect("a valid program");
        let mut values = Values::defaults(program.parameters());
        values.set("majority", Value::Choice("on"));
        (program.topology(&values), vec![&program.properties()[0]])
    };
    StateSpace::new(topology, 1, properties, TimerRule::WhenIdle, Budget::default())
}

/// Returns the number of transitions.
fn search(variant: &str) -> u64 {
    let space = state_space(variant);
    let start = Instant::now();
    let report = Search::new(&space, Options { states_max: STATES, ..Options::default() }).run();
    println!("{variant:<8} {} states, {} transitions, {:.2?}", report.distinct, report.generated, start.elapsed());
    report.generated
}

fn instructions(variant: &str) -> Option<u64> {
    let options = ["--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null"];
    let output = Command::new("valgrind").args(options).arg(env::current_exe().ok()?).arg(variant).output().ok()?;
    let report = String::from_utf8(output.stderr).ok()?;
    report.lines().find_map(|line| line.split_once("refs:"))?.1.trim().replace(',', "").parse().ok()
}

fn main() {
    if let Some(variant) = env::args().find(|argument| VARIANTS.contains(&argument.as_str())) {
        search(&variant);
        return;
    }
    let per_transition = |variant| {
        let transitions = search(variant);
        Some(instructions(variant)? / transitions)
    };
    if let [Some(roles), Some(program)] = VARIANTS.map(per_transition) {
        println!("instructions per transition: {program} against {roles}, {} %", 100 * program / roles);
    }
}
