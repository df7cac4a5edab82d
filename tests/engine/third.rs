//! Integration of a protocol outside the catalogue: links, diagrams, worker transfer and comparisons.

use crate::engine::runs::{CATALOGUE as KNOWN, scenario};
use crate::lease::Lease;
use crate::wild::{LIMITS, any_picks, any_scenario, cases, with_faults};
use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_figure::wire::WireShownRun;
use faultline_picture::axis::{Axis, Scale};
use faultline_picture::flow::Flow;
use faultline_picture::flow::marks::{Shape, Target};
use faultline_picture::table::{Filter, Table};
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::link::Link;
use faultline_scenario::side_by_side::{carry, first_difference};
use faultline_sim::fault::Fault;
use faultline_sim::show::{Holder, LockState, Panel};
use faultline_sim::topology::Position;
use faultline_text::Language;
use proptest::prelude::*;
use std::collections::BTreeSet;

fn runs() -> impl Iterator<Item = ShownRun> {
    KNOWN.scenarios().map(|listed| ShownRun::of(listed.scenario()))
}

#[test]
fn links_round_trip() {
    for listed in KNOWN.scenarios() {
        let link = Link::of_scenario(listed);
        let run = ShownRun::of(listed.scenario());
        for link in [Link::of(listed.scenario()), link.clone(), link.sharing(&run, Some(run.trace.end().into()))] {
            let text = link.fragment();
            let read = Link::read(&text, KNOWN).unwrap_or_else(|bad| panic!("{text}: {}", bad.sentence()));
            assert_eq!(read.scenario, listed.scenario(), "{text}");
            assert_eq!(read.fragment(), text);
            assert_eq!(ShownRun::of(read.scenario).digest, run.digest);
        }
    }
}

#[test]
fn the_queue_panel_shows_the_remaining_lease() {
    let lease = 30_000;
    let mut left = Vec::new();
    for scene in ShownRun::of(scenario(&Lease, &[("lease", "30ms")], &[])).scenes() {
        let [Panel::Queue(queue)] = &scene.panels[..] else { continue };
        if let LockState::Held(Holder { lease: Some(lease), .. }) = &queue.lock {
            left.push(lease.ends.since(scene.at).as_micros());
        }
    }
    assert!(left.iter().all(|micros| *micros <= lease) && left.contains(&lease));
    assert!(left.iter().any(|micros| *micros < lease));
}

#[test]
fn diagrams_show_every_message_and_event() {
    for run in runs() {
        for scale in [Scale::Folded, Scale::True] {
            let axis = Axis::of(&run, scale);
            let flow = Flow::of(&run, &axis);
            let marks = flow.marks(&run, &axis, 0.0, axis.length());
            let messages: BTreeSet<Option<Target>> =
                marks.iter().filter(|mark| matches!(mark.shape, Shape::Arrow(_))).map(|mark| mark.target).collect();
            let is_drawn = |index: &u32| scale == Scale::True || !run.story().is_folded(*index);
            let drawn = (0..run.trace.messages.len() as u32).filter(is_drawn).count();
            assert_eq!(messages.len(), drawn, "{}", run.scenario.seed);
            assert!(marks.iter().all(|mark| mark.from.is_finite() && mark.from <= mark.to));
            // Only the run's main property gets the violation marker.
            let is_broken = run.asked().is_some_and(|result| result.verdict.word() == "violated");
            assert_eq!(flow.breaks().is_empty(), !is_broken);
        }
        let thumbnail = Thumbnail::of(&run);
        assert!(!thumbnail.lanes.is_empty() && !thumbnail.requests.is_empty());
        for language in [Language::English, Language::SimplifiedChinese] {
            let table = Table::of(&run, language);
            assert_eq!(table.matching(&Filter::default(), 0, run.len()).len(), run.len() as usize);
            assert!((0..run.len()).all(|event| !table.event(event).is_empty()));
        }
    }
}

#[test]
fn runs_survive_worker_transfer() {
    for run in runs() {
        let back = WireShownRun::of(&run).into_run(run.scenario.clone()).expect("it fits its protocol");
        assert_eq!(back.digest, run.digest);
        assert_eq!(back.trace.steps, run.trace.steps);
        assert_eq!(back.trace.stretches, run.trace.stretches);
        let names = |run: &ShownRun| run.trace.messages.iter().map(|message| message.name).collect::<Vec<_>>();
        assert_eq!(names(&back), names(&run));
    }
}

#[test]
fn runs_can_be_compared_and_carried_to_other_protocols() {
    for run in runs() {
        assert!(first_difference(&run, &run).is_none());
        let again = carry(&run, &Lease);
        assert!(again.parameters_left.is_empty());
        for protocol in CATALOGUE {
            let carried = carry(&run, *protocol);
            let other = ShownRun::of(carried.scenario.clone());
            let left = carried.left_behind_by(&other);
            // Every fault is either carried over or reported as omitted.
            assert!(carried.origins.len() + left.len() >= run.scenario.faults.len());
            assert!(first_difference(&run, &other).is_some());
        }
    }
}

#[test]
fn faults_carry_over_by_node_position() {
    let run = ShownRun::of(scenario(&Lease, &[], &["crash=s@3ms", "pause=c2@4ms+5ms"]));
    for protocol in CATALOGUE {
        let carried = carry(&run, *protocol);
        let topology = carried.scenario.protocol.topology(&carried.scenario.values);
        let position = |fault: &Fault| fault.node().map(|node| topology.nodes[node.index()].position);
        let positions: Vec<Position> = carried.scenario.faults.iter().filter_map(position).collect();
        // Paxos has no single decider.
        let has = |position: &Position| topology.nodes.iter().any(|node| node.position == *position);
        let expected = [Position::Decider, Position::Service(2)].into_iter().filter(has);
        assert_eq!(positions, expected.collect::<Vec<_>>(), "{}", protocol.id());
    }
}

proptest! {
    #![proptest_config(cases(64))]

    /// Any scenario round-trips through a link and can be drawn.
    #[test]
    fn any_scenario_round_trips_through_a_link(
        seed in any::<u64>(),
        parameters in any::<[u32; 16]>(),
        faults in proptest::collection::vec(any_picks(), 0..4),
    ) {
        let scenario = with_faults(any_scenario(&Lease, seed, &parameters), &faults);
        let text = Link::of(scenario.clone()).fragment();
        let read = Link::read(&text, KNOWN);
        let read = read.map_err(|bad| TestCaseError::fail(format!("{text}: {}", bad.sentence())))?;
        prop_assert_eq!(&read.scenario, &scenario);
        let run = ShownRun::within(scenario, LIMITS);
        let axis = Axis::of(&run, Scale::Folded);
        let flow = Flow::of(&run, &axis);
        prop_assert!(flow.marks(&run, &axis, 0.0, axis.length()).iter().all(|mark| mark.from <= mark.to));
    }
}
