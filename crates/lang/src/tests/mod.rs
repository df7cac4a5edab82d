//! Tests of the language, without the simulator.

mod autonomous;
mod backoff;
mod changed;
mod components;
mod database;
mod errors;
mod first_drafts;
mod identity;
mod lints;
mod mutations;
mod mysql_choices;
mod network;
mod python;
mod redis;
mod redis_values;
mod relational;
mod tasks;
mod unmodelled;
mod unsupported;

use crate::{Error, Module, System};
use std::sync::Arc;

const PAY: &str = include_str!("../../../program/src/examples/pay.py");
const LOCK: &str = include_str!("../../../program/src/examples/lock.py");
const COMMIT: &str = include_str!("../../../program/src/examples/commit.py");
const PAXOS: &str = include_str!("../../../program/src/examples/paxos.py");

fn build(source: &str) -> Result<System, Box<Error>> {
    System::new(Arc::new(Module::compile(source)?), &[])
}

/// A program whose node `a` runs these statements in `main`, from line 4 and column 9. `rest` follows the class.
fn with_main(body: &str, rest: &str) -> String {
    let body = body.trim_start_matches('\n').replace('\n', "\n        ");
    format!("class A(Node):\n    out = None\n    def main(self):\n        {body}\n{rest}\na = A()\n")
}
