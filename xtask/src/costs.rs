//! What the tests cost in time and in simulated steps, and the merge gate's budget.
//!
//! Each tier leaves its costs in `target/test-costs/`, where the gate's last tier finds those of the first.
//!
//! The gate prints the time of each phase and its twenty slowest tests, but its budget is in steps, which the simulator
//! and the model checkers count themselves (`crates/meter`). Over budget, the slow tier fails and lists the largest
//! tests.

use crate::files;
use crate::process::{Outcome, target};
use std::cmp::Reverse;
use std::fs::{self, File};
use std::io::Write;
use std::path::PathBuf;

/// The simulated steps of all native tests in the gate. Unlike time, they are the same on every machine.
/// Do not raise this for a new test: shorten another one, or move it to the release tier.
const STEPS_MAX: u64 = 430_000_000;
/// A step of the quick tier counts this many times, because its code is not optimised.
const UNOPTIMISED_WEIGHT: u64 = 4;
const LISTED_TESTS: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tier {
    Quick,
    Slow,
    Release,
}

/// A test's milliseconds or steps. In a file it is one line, with a tab after the amount, as `crates/meter` writes it.
pub struct Cost {
    pub amount: u64,
    pub test: String,
}

impl Tier {
    fn folder(self) -> PathBuf {
        let name = match self {
            Tier::Quick => "quick",
            Tier::Slow => "slow",
            Tier::Release => "release",
        };
        target().join("test-costs").join(name)
    }

    /// The value of `FAULTLINE_METER`.
    pub fn steps_file(self) -> PathBuf {
        self.folder().join("steps.tsv")
    }

    fn times_file(self) -> PathBuf {
        self.folder().join("milliseconds.tsv")
    }

    /// Forgets the costs of the previous run.
    pub fn reset(self) -> Outcome {
        files::empty_folder(&self.folder())
    }

    pub fn record(self, times: &[Cost]) -> Outcome {
        let lines: String = times.iter().map(|time| format!("{}\t{}\n", time.amount, time.test)).collect();
        let file = File::options().append(true).create(true).open(self.times_file());
        let written = file.and_then(|mut file| file.write_all(lines.as_bytes()));
        written.map_err(|error| format!("{}: {error}.", self.times_file().display()))
    }

    fn weighted_steps(self) -> Vec<Cost> {
        let weight = match self {
            Tier::Quick => UNOPTIMISED_WEIGHT,
            Tier::Slow => 1,
            Tier::Release => return Vec::new(),
        };
        read(self.steps_file()).into_iter().map(|steps| Cost { amount: steps.amount * weight, ..steps }).collect()
    }
}

/// A tier that has not run has no costs.
fn read(file: PathBuf) -> Vec<Cost> {
    let parse = |line: &str| {
        let (amount, test) = line.split_once('\t')?;
        Some(Cost { amount: amount.parse().ok()?, test: test.to_owned() })
    };
    fs::read_to_string(file).unwrap_or_default().lines().filter_map(parse).collect()
}

fn largest(mut costs: Vec<Cost>) -> Vec<Cost> {
    costs.sort_by_key(|cost| Reverse(cost.amount));
    costs.truncate(LISTED_TESTS);
    costs
}

pub fn print_slowest(tiers: &[Tier]) {
    println!("\nThe slowest tests:");
    for Cost { amount, test } in largest(tiers.iter().flat_map(|tier| read(tier.times_file())).collect()) {
        println!("{:>8.1} s  {test}", amount as f64 / 1e3);
    }
}

/// The line that sums up the steps of the gate's two tiers, as an error if they exceed the budget.
pub fn check_budget() -> Outcome<String> {
    if !Tier::Slow.steps_file().is_file() {
        return Err("The slow tier has counted no steps. `faultline-meter` needs debug assertions.".to_owned());
    }
    let line = within_budget([Tier::Quick, Tier::Slow].into_iter().flat_map(Tier::weighted_steps).collect())?;
    Ok(if Tier::Quick.steps_file().is_file() { line } else { line + ", without the quick tier, which has not run" })
}

fn within_budget(steps: Vec<Cost>) -> Outcome<String> {
    let millions = |steps: u64| steps as f64 / 1e6;
    let total: u64 = steps.iter().map(|steps| steps.amount).sum();
    let line = format!("budget: {:.1} of {} million simulated steps", millions(total), millions(STEPS_MAX));
    if total <= STEPS_MAX {
        return Ok(line);
    }

    let rows = largest(steps).into_iter().map(|Cost { amount, test }| format!("\n{:>8.1}  {test}", millions(amount)));
    let advice = "Shorten a test, or move one to the release tier. These take the most, in millions:";
    Err(format!("The gate is over its {line}. {advice}{}", rows.collect::<String>()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_tests_share_one_budget() {
        let steps = |extra| {
            let first = Cost { amount: STEPS_MAX / 4, test: "short".to_owned() };
            let second = Cost { amount: STEPS_MAX - first.amount + extra, test: "long".to_owned() };
            vec![first, second]
        };

        assert!(within_budget(steps(0)).is_ok());

        let error = within_budget(steps(1)).unwrap_err();
        let tests: Vec<&str> = error.lines().skip(1).filter_map(|row| row.split(' ').next_back()).collect();
        assert_eq!(tests, ["long", "short"], "{error}");
    }
}
