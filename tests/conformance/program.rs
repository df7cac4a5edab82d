//! Runs a generated program, whose property `conforms` compares a component of the language with a real server.

use faultline_check::Verdict;
use faultline_scenario::Scenario;
use faultline_scenario::notation::Notation;
use faultline_scenario::program::compile;
use faultline_scenario::run::Run;

/// The verdict that fails under these faults, if any, followed by the program.
pub fn failure(source: &str, faults: &[String]) -> Option<String> {
    let protocol =
        compile(source).unwrap_or_else(|error| panic!("line {}: {}\n{source}", error.at.line, error.message.en));
    let mut scenario = Scenario::of(protocol);
    let topology = protocol.topology(&scenario.values);
    scenario.faults =
        faults.iter().map(|fault| Notation::new(protocol, &topology).fault(fault).expect("a fault")).collect();
    let run = Run::of(scenario);
    assert!(run.verdicts.iter().any(|checked| checked.property.id == "conforms"));
    // In reverse, because a run-time error explains a wrong result.
    let failed = run.verdicts.iter().rev().find(|checked| checked.verdict != Verdict::Holds)?;
    Some(format!("{:?}\n{source}", failed.verdict))
}
