//! A program as a specification in the style of TLA+, against TLC's state count.

use faultline_check::search::{Options, Outcome, Search};
use faultline_program::specification::Specification;

#[test]
fn two_phase_with_six_resource_managers_has_50_816_states() {
    let source = include_str!("../../crates/program/src/specification/two_phase.py");
    let specification = Specification::compile(source, &[6]).unwrap();

    let report = Search::new(&specification, Options::default()).run_watched(&mut |_| None);

    assert_eq!(report.distinct, 50_816);
    assert!(matches!(report.findings[0].outcome, Outcome::Holds));
}
