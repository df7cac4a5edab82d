//! Choosing the next event, in runs of the catalogue's protocols.

use crate::catalogue::scenario;
use faultline_figure::ShownRun;
use faultline_scenario::link::Link;
use faultline_scenario::next::{Endings, Next, PossibleEvent};
use faultline_sim::fault::Fault;
use faultline_sim::schedule::Scheduled;
use faultline_sim::trace::{EventIndex, Loss, Step, StepKind};

/// The run with this choice applied, replayed from its link.
fn chosen(run: &ShownRun, fault: &Fault) -> ShownRun {
    let mut scenario = run.scenario.clone();
    scenario.faults.push(fault.clone());
    let link = Link::of(scenario.clone()).to_string();
    let direct = ShownRun::of(scenario);
    let opened = ShownRun::of(crate::catalogue::scenario(&link));
    assert_eq!(direct.digest, opened.digest, "{link}");
    opened
}

fn performs(run: &ShownRun, step: Step, action: &Scheduled) -> bool {
    let trace = &run.trace;
    match (action, step.kind) {
        (Scheduled::Arrives(name), StepKind::Deliver(index) | StepKind::Lose(index, _)) => {
            trace.message(index).name == *name
        }
        (Scheduled::Fires { node, kind, subject }, StepKind::Fire(index)) => {
            let name = trace.local(index).name;
            (name.node, name.kind, name.subject) == (*node, *kind, *subject)
        }
        (Scheduled::Syncs(node), StepKind::Durable(_)) => step.node == *node,
        (Scheduled::Disconnects { node, peer }, StepKind::Disconnected(gone)) => (step.node, gone) == (*node, *peer),
        (Scheduled::Breaks { .. }, StepKind::Lose(_, Loss::ConnectionBroken)) => true,
        _ => false,
    }
}

/// Runs with crashes, pauses, partitions, disks, connections and timers.
const RUNS: [&str; 6] = [
    "1/2pc",
    "1/2pc?participants=3&crash=c@after:prepare.1:p1&restart=c@40ms",
    "1/2pc?partition=c/p1,p2@2ms+10ms&seed=3",
    "1/redis-lock-pause?seed=18&retry=45s",
    "1/zookeeper-lock",
    "1/3pc-quorum-commits",
];

/// Evenly spaced events of a run; all of them if it is short.
fn sampled_events(run: &ShownRun) -> impl Iterator<Item = EventIndex> {
    (0..run.len()).step_by((run.len() as usize / 12).max(1))
}

#[test]
fn a_choice_happens_next_and_preserves_the_prefix() {
    for link in RUNS {
        let run = ShownRun::of(scenario(link));
        for event in sampled_events(&run) {
            for possible in Next::after(&run, event).unwrap().possible_events {
                let Some(fault) = possible.fault else { continue };
                let other = chosen(&run, &fault);
                let end = run.trace.events[event as usize] as usize + run.trace.steps_of(event).len();
                let what = &possible.name;
                assert!(other.trace.steps[..end] == run.trace.steps[..end], "{link} after {event}: {what}");
                let next = other.trace.steps.get(end).copied();
                match &fault {
                    Fault::First { action, .. } => {
                        assert!(
                            next.is_some_and(|next| performs(&other, next, action)),
                            "{link} after {event}: {what}: {next:?}"
                        );
                    }
                    Fault::Drop { .. } => assert!(other.trace.applied(run.scenario.faults.len() as u16), "{what}"),
                    _ => {
                        let faults = StepKind::Inject(run.scenario.faults.len() as u16);
                        assert!(next.is_some_and(|next| next.kind == faults), "{link} after {event}: {what}: {next:?}");
                    }
                }
            }
        }
    }
}

#[test]
fn the_first_choice_is_the_default_event() {
    for link in RUNS {
        let run = ShownRun::of(scenario(link));
        for event in sampled_events(&run).filter(|event| event + 1 < run.len()) {
            let next = Next::after(&run, event).unwrap();
            let first = &next.possible_events[0];
            if let Some(fault) = &first.fault {
                let other = chosen(&run, fault);
                let differs = other.trace.steps.iter().zip(&run.trace.steps).find(|(one, other)| one != other);
                assert_eq!(other.digest, run.digest, "{link} after {event}: {}: {differs:?}", first.name);
            }
        }
    }
}

/// Two clients both believe that they hold the lock, and both have a write in flight to the same store.
const TWO_WRITES: &str = "1/redis-lock-pause?seed=18&retry=45s&pause=c1@before:write.1:r+31807ms";

/// The run, the first event after which both writes are in flight, and the choice that delivers each.
fn two_writes() -> (ShownRun, EventIndex, [Fault; 2]) {
    let run = ShownRun::of(scenario(TWO_WRITES));
    let is_write = |possible: &PossibleEvent| matches!(&possible.fault, Some(Fault::First { action: Scheduled::Arrives(name), .. }) if name.kind == "write");
    let found = (0..run.len()).find_map(|event| {
        let next = Next::after(&run, event)?;
        let writes: Vec<Fault> =
            next.possible_events.into_iter().filter(is_write).filter_map(|possible| possible.fault).collect();
        Some((event, <[Fault; 2]>::try_from(writes).ok()?))
    });
    let (event, writes) = found.expect("two writes in flight");
    (run, event, writes)
}

#[test]
fn write_order_decides_the_final_value() {
    let (run, _, [first, second]) = two_writes();
    let last = |run: &ShownRun| {
        let mut writes = run.trace.steps.iter().filter_map(|step| match step.kind {
            StepKind::Deliver(index) => Some(run.trace.message(index).name).filter(|name| name.kind == "write"),
            _ => None,
        });
        writes.next_back().map(|name| name.from)
    };
    assert_eq!(last(&chosen(&run, &first)), last(&run));
    assert_ne!(last(&chosen(&run, &second)), last(&run));
}

#[test]
fn each_outcome_matches_its_full_run() {
    let (run, event, _) = two_writes();
    let possible_events = Next::after(&run, event).unwrap().possible_events;
    let mut endings = Endings::new(&run, &possible_events);
    let mut slices = 0;
    while !endings.advance(20) {
        slices += 1;
    }
    assert!(slices > possible_events.len());
    for (possible, end) in possible_events.iter().zip(endings.known()) {
        let (end, _) = end.as_ref().expect("a short run");
        let own =
            possible.fault.as_ref().map_or_else(|| ShownRun::of(run.scenario.clone()), |fault| chosen(&run, fault));
        let verdict = own.verdicts.iter().find(|result| result.property.id == end.property.id).unwrap();
        assert_eq!(verdict.verdict.word(), end.verdict.word(), "{}", possible.name);
    }
}
