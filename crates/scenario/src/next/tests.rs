use super::*;
use crate::Scenario;
use crate::fixture::scenario;
use faultline_sim::fault::InjectionPoint;

/// The run, the event after which both workers have started, and the choice that delivers the request to each.
fn two_requests() -> (Run, EventIndex, [Fault; 2]) {
    let run = Run::of(scenario("1/errand"));
    let event = 2;
    let possible_events = Next::after(&run, event).unwrap().possible_events;
    let in_flight = possible_events.into_iter().filter(|possible| possible.group == Group::InProgress);
    let choices: Vec<Fault> = in_flight.filter_map(|possible| possible.fault).collect();
    (run, event, choices.try_into().expect("two requests in flight"))
}

fn chosen(run: &Run, fault: &Fault) -> Run {
    Run::of(Scenario { faults: vec![fault.clone()], ..run.scenario.clone() })
}

#[test]
fn the_chosen_request_arrives_first() {
    let (run, event, choices) = two_requests();
    let receivers = choices.map(|choice| run.topology.name(chosen(&run, &choice).trace.event(event + 1).node));
    assert_eq!(receivers, ["w1", "w2"]);
}

#[test]
fn undoing_a_choice_restores_the_run() {
    let (run, event, [_, second]) = two_requests();
    let mut other = chosen(&run, &second);
    // Make a second choice, then undo both.
    let then = Next::after(&other, event + 1).unwrap();
    let then = then.possible_events.iter().filter_map(|possible| possible.fault.clone()).nth(1).unwrap();
    let before = Before::of(&run.scenario);
    other = Run::of(Trail { run: &other, before, event: event + 1 }.and_then(then));
    for at in [event + 2, event + 1] {
        let (scenario, last) = Trail { run: &other, before, event: at }.without_last().expect("a choice");
        assert_eq!(last, at - 1);
        other = Run::of(scenario);
    }
    assert_eq!((other.digest, &other.scenario), (run.digest, &run.scenario));
    assert!(Trail { run: &other, before, event }.without_last().is_none());
}

#[test]
fn choosing_again_discards_later_choices() {
    let (run, event, [first, second]) = two_requests();
    let before = Before::of(&run.scenario);
    let other = Run::of(Trail { run: &run, before, event }.and_then(second));
    let again = Run::of(Trail { run: &other, before, event }.and_then(first));
    assert_eq!(again.scenario.faults.len(), run.scenario.faults.len() + 1);
    assert_eq!(again.digest, run.digest);
}

#[test]
fn a_choice_whose_message_is_never_sent_changes_nothing() {
    let run = Run::of(scenario("1/errand"));
    let idle = Run::of(scenario("1/errand?first=a:ask.9:w1@1ms"));
    assert_eq!(idle.digest, run.digest);
    assert!(!idle.trace.applied(0));
    assert_eq!(
        idle.scenario.faults[0].injection_point(),
        Some(InjectionPoint::At(faultline_sim::time::Instant::from_micros(1_000)))
    );
}
