//! The resting frame of a failed run has its faults and its violation in one picture, and an embed is tall enough for it.

use crate::catalogue::KNOWN;
use faultline_figure::ShownRun;
use faultline_picture::flow::marks::Shape;
use faultline_picture::flow::recap::Recap;
use faultline_picture::flow::{Flow, FlowLayout, Layout, Orientation};
use faultline_picture::panel::Kind;
use faultline_picture::{Axis, Scale};
use faultline_scenario::link::Link;
use faultline_sim::trace::MessageIndex;
use faultline_text::Language;
use std::sync::LazyLock;

type Screen = (Orientation, f64, f64);

/// The picture on a desktop, beside a program or a search result, in a blog's column and on a phone.
const SCREENS: [Screen; 5] = [
    (Orientation::Right, 1_316.0, 480.0),
    (Orientation::Right, 950.0, 480.0),
    (Orientation::Right, 800.0, 480.0),
    (Orientation::Right, 600.0, 420.0),
    (Orientation::Down, 366.0, 430.0),
];

/// What `faultline explore` found in five designs.
const COUNTEREXAMPLES: [&str; 5] = [
    "1/own?drop=bank:charge-reply:api",
    "1/redis-lock?fencing=on&retry=5s&think=0ms&until=60s&pause=c1@before:write.1:r+40s&crash=m@after:integer.1:c1&restart=m@2ms\
     &about=no-stale-write",
    "1/cache-beside-database?strategy=lease&cached=off&reads=3&every=30s&until=90s&delay=r1:fill.100:c+10ms&crash=db@after:row.100:r1\
     &restart=db@4ms",
    "1/leader-follower?strategy=after-sync&clients=read-later&followers=1&failover=fenced&until=15s&delay=s1:log.1:s2+11s\
     &crash=s1@after:done.3:c1&about=writes-kept",
    "1/kafka-replication?until=33s&crash=broker1@after:produce-reply:producer&pause=broker2@before:fetch:broker1+22s&about=two-replicas",
];

fn fails_after_a_fault(run: &ShownRun) -> bool {
    let story = run.story();
    story.note.is_some() && story.faults.first().is_some_and(|(event, _)| *event <= story.decisive)
}

static FAILURES: LazyLock<Vec<(&str, &ShownRun)>> = LazyLock::new(|| {
    let runs = crate::catalogue::runs().iter().map(|(listed, run)| (listed.scenario_spec.id, run));
    runs.filter(|(_, run)| fails_after_a_fault(run)).collect()
});

struct Frame<'a> {
    run: &'a ShownRun,
    axis: Axis,
    flow: Flow,
    layout: Layout,
}

impl<'a> Frame<'a> {
    /// On the axis of playback.
    fn playing(run: &'a ShownRun, (orientation, width, height): Screen) -> Frame<'a> {
        let axis = Axis::of(run, Scale::Folded);
        let flow = Flow::of(run, &axis);
        let layout = Layout::fit(run, &axis, &flow, orientation, (width, height), 1.0);
        Frame { run, axis, flow, layout }
    }

    fn resting(run: &'a ShownRun, screen: Screen) -> Frame<'a> {
        let frame = Frame::playing(run, screen);
        let Some(axis) = frame.layout.resting_axis(run, &frame.axis) else { return frame };
        Frame { flow: Flow::of(run, &axis), axis, ..frame }
    }

    fn flow(&self) -> FlowLayout<'_> {
        let run = self.run;
        let geometry = self.layout.geometry;
        FlowLayout { run, axis: &self.axis, flow: &self.flow, geometry, language: Language::English }
    }

    fn window(&self) -> (f64, f64) {
        let start = self.layout.camera.start(self.axis.px(self.run.trace.event(self.run.story().decisive).at));
        (start, start + self.layout.camera.view)
    }

    /// Whether no fault has scrolled out of view.
    fn has_faults(&self) -> bool {
        Recap::of(&self.layout, &self.flow(), self.window().0, self.run.story().decisive).faults.is_empty()
    }

    fn has_faults_and_violation(&self) -> bool {
        let labels = self.flow().still_labels(self.run.story().decisive, self.window());
        self.has_faults() && labels.iter().any(|label| label.points_at.is_some())
    }
}

#[test]
fn a_failed_scenario_shows_its_faults_and_its_violation_together() {
    let all = FAILURES.len();
    for screen in SCREENS {
        let playing = FAILURES.iter().filter(|(_, run)| Frame::playing(run, screen).has_faults()).count();
        let without = FAILURES.iter().filter(|(_, run)| !Frame::resting(run, screen).has_faults_and_violation());
        let without: Vec<&str> = without.map(|(id, _)| *id).collect();
        println!(
            "{screen:?}: {} of {all} at rest, {playing} on the axis of playback; not {without:?}",
            all - without.len()
        );
        assert!(all > 100 && without.len() * 100 <= all, "{screen:?}: {without:?}");
    }
}

#[test]
fn a_counterexample_shows_and_names_its_faults() {
    for link in COUNTEREXAMPLES {
        let run = ShownRun::of(Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario);
        assert!(fails_after_a_fault(&run), "{link}");
        for screen in SCREENS {
            let frame = Frame::resting(&run, screen);
            assert!(frame.has_faults_and_violation(), "{link}, {screen:?}");
            let labels = frame.flow().still_labels(run.story().decisive, frame.window());
            assert!(labels.iter().any(|label| label.class == "label fault"), "{link}, {screen:?}");
        }
    }
}

#[test]
fn what_is_left_out_is_marked_and_nothing_moves_from_the_violation_on() {
    let mut left_out = 0;
    for ((id, run), screen) in FAILURES.iter().flat_map(|failure| SCREENS.map(|screen| (failure, screen))) {
        let playing = Frame::playing(run, screen);
        let resting = Frame::resting(run, screen);
        let trace = &run.trace;
        let story = run.story();
        let places: Vec<f64> = (0..run.len()).map(|event| resting.axis.px(trace.event(event).at)).collect();
        assert!(places.is_sorted(), "{id}, {screen:?}");
        for event in story.decisive..run.len() {
            assert_eq!(places[event as usize], playing.axis.px(trace.event(event).at), "{id}, {screen:?}");
        }
        let (from, to) = resting.window();
        let marks = resting.flow.marks(run, &resting.axis, from, to);
        let is_left_out = |index: &MessageIndex| resting.axis.folds(run, *index) && !story.is_folded(*index);
        for index in (0..trace.messages.len() as MessageIndex).filter(is_left_out) {
            assert_ne!(story.note.as_ref().and_then(|note| note.message), Some(index), "{id}, {screen:?}");
            let stretch = resting.axis.elision_at(trace.steps[trace.message(index).sent as usize].at).unwrap();
            let inside = resting.axis.px(stretch.start)..resting.axis.px(stretch.end);
            let shapes =
                || marks.iter().filter(|mark| inside.contains(&mark.from.midpoint(mark.to))).map(|mark| &mark.shape);
            assert!(shapes().any(|shape| matches!(shape, Shape::Gap { .. })), "{id}, {screen:?}: no axis break");
            assert!(shapes().any(|shape| matches!(shape, Shape::Fold { .. })), "{id}, {screen:?}: no count");
            left_out += 1;
        }
    }
    assert!(left_out > 100, "only {left_out} messages were left out");
}

#[test]
fn the_height_of_an_embed_holds_every_lane_and_the_panel() {
    for (id, run) in &*FAILURES {
        for (orientation, width) in [(Orientation::Right, 680.0), (Orientation::Down, 380.0)] {
            let height = Layout::height(run, orientation, width);
            let layout = Frame::playing(run, (orientation, width, height)).layout;
            assert!(layout.size().1 <= height + 0.5 && height < 760.0, "{id}, {orientation:?}: {height} px");
            let is_optional = matches!(Kind::of(run), None | Some(Kind::Sum | Kind::Lock));
            assert!(is_optional || layout.panel.is_some(), "{id}, {orientation:?}");
        }
    }
}
