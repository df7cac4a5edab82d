//! Tests of the client history panel.

use super::super::properties::LINEARIZABLE;
use super::*;
use crate::raft::Raft;
use crate::tests::scenario;
use faultline_check::Verdict;
use faultline_protocol::ShownBy;
use faultline_scenario::run::Run;
use faultline_sim::trace::EventIndex;
use faultline_testkit::stocked;

fn run(id: &str) -> Run {
    Run::of(scenario(&format!("1/{id}")))
}

fn history(run: &Run, event: EventIndex) -> Option<History> {
    run.scene(event).panels.into_iter().find_map(|panel| match panel {
        Panel::History(history) => Some(history),
        _ => None,
    })
}

fn at_end(id: &str) -> History {
    let run = run(id);
    history(&run, run.len() - 1).unwrap_or_else(|| panic!("{id} has a history"))
}

fn explanation(history: &History) -> (&str, &str) {
    match &history.explained {
        Explained::Not(not) => (&not.text.en, &not.text.zh),
        explained => panic!("{explained:?}"),
    }
}

#[test]
fn a_stale_read_is_explained_by_the_write_that_it_missed() {
    let history = at_end("raft-stale-read");
    assert_eq!(
        explanation(&history),
        ("Reader got 1 after Client had incremented to 2.", "客户端已将计数器加到 2，读客户端之后却读到旧值 1。")
    );
    let Explained::Not(not) = &history.explained else { unreachable!() };
    let [wrong, other] = [not.operation, not.excluded_by[0]].map(|index| &history.operations[index as usize]);
    assert!(other.answered.unwrap() < wrong.called && other.changes && !wrong.changes);
}

#[test]
fn a_correct_run_has_a_linearization() {
    for id in ["raft-read-index", "raft-lease-read", "raft-leader-dies-after-majority"] {
        let history = at_end(id);
        let Explained::InOrder(order) = &history.explained else { panic!("{id}: {:?}", history.explained) };
        let answered = history.operations.iter().filter(|operation| operation.answered.is_some()).count();
        assert!(order.len() >= answered && answered >= 3, "{id}: {order:?}");
    }
}

#[test]
fn scenarios_about_linearizability_show_the_history() {
    let has_history = |id: &str| history(&run(id), 0).is_some();
    assert!(!has_history("raft-figure-8"), "it has no client requests");
    for entry in stocked::<Raft>().scenarios().iter().filter(|entry| entry.about == LINEARIZABLE.id) {
        assert!(has_history(entry.id), "{}", entry.id);
        assert_eq!(Protocol::shown_by(&super::super::Raft, entry.about), ShownBy::History);
    }
}

/// The panel uses the general checker and the property a specialized monitor, so this cross-checks the two.
#[test]
fn the_history_and_the_property_fail_at_the_same_event() {
    for entry in stocked::<Raft>().scenarios() {
        let run = run(entry.id);
        let last = run.len() - 1;
        let Some(history) = history(&run, last) else { continue };
        let result = run.verdicts.iter().find(|result| result.property.id == LINEARIZABLE.id).expect("a verdict");
        let is_violated = |event| {
            let history = self::history(&run, event).expect("a history");
            matches!(history.explained, Explained::Not(_))
        };
        match result.verdict {
            Verdict::Violated { at, .. } => {
                assert!(is_violated(last) && is_violated(at) && !is_violated(at - 1), "{}", entry.id)
            }
            _ => assert!(matches!(history.explained, Explained::InOrder(_)), "{}: {:?}", entry.id, history.explained),
        }
    }
}
