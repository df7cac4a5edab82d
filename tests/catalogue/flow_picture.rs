//! The picture of every catalogue scenario at phone and desktop size: cards, labels, folding and the resting frame.

use crate::catalogue::KNOWN;
use faultline_figure::ShownRun;
use faultline_picture::flow::camera::{Camera, TILE_PX, tile_start};
use faultline_picture::flow::flow_layout::LEAD_PX;
use faultline_picture::flow::lanes::Area;
use faultline_picture::flow::marks::Shape;
use faultline_picture::flow::recap::Recap;
use faultline_picture::flow::{Flow, FlowLayout, Layout, Orientation, Target, cards};
use faultline_picture::svg::{ColourScheme, TOKENS, View, write};
use faultline_picture::{Axis, Scale};
use faultline_protocol::Value;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::Link;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId};
use faultline_text::Language;
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// The picture's width and height on a phone and on a desktop.
const PHONE: (Orientation, f64, f64) = (Orientation::Down, 366.0, 430.0);
const DESKTOP: (Orientation, f64, f64) = (Orientation::Right, 1_390.0, 620.0);
const VIEWPORTS: [(Orientation, f64, f64); 2] = [PHONE, DESKTOP];
const LANGUAGES: [Language; 2] = [Language::English, Language::SimplifiedChinese];

static PICTURES: LazyLock<Vec<(Listed, Picture)>> =
    LazyLock::new(|| crate::catalogue::runs().iter().map(|(listed, run)| (*listed, Picture::of_run(run))).collect());

struct Picture {
    run: &'static ShownRun,
    axis: Axis,
    flow: Flow,
}

impl Picture {
    fn of_run(run: &'static ShownRun) -> Picture {
        let axis = Axis::of(run, Scale::Folded);
        let flow = Flow::of(run, &axis);
        Picture { run, axis, flow }
    }

    fn of_scenario(scenario: Scenario) -> Picture {
        Picture::of_run(Box::leak(Box::new(ShownRun::of(scenario))))
    }

    fn of(id: &str) -> Picture {
        Picture::of_scenario(KNOWN.find(id).expect("the catalogue has it").scenario())
    }

    fn layout(&self, (orientation, width, height): (Orientation, f64, f64)) -> Layout {
        Layout::fit(self.run, &self.axis, &self.flow, orientation, (width, height), 1.0)
    }

    fn flow_layout(&self, screen: (Orientation, f64, f64), language: Language) -> (FlowLayout<'_>, Camera) {
        let Layout { geometry, camera, .. } = self.layout(screen);
        (FlowLayout { run: self.run, axis: &self.axis, flow: &self.flow, geometry, language }, camera)
    }

    /// Whether a message has its own arrow.
    fn is_drawn(&self, index: usize) -> bool {
        let sent = self.run.trace.steps[self.run.trace.messages[index].sent as usize].at;
        let is_in_tail = self.axis.repeat().is_some_and(|(repeat, ..)| (repeat.from..repeat.to).contains(&sent));
        !is_in_tail && !self.run.story().is_folded(index as MessageIndex)
    }

    fn px(&self, event: EventIndex) -> f64 {
        self.axis.px(self.run.trace.event(event).at)
    }
}

#[test]
fn in_the_resting_frame_no_label_overlaps_or_is_cut_and_a_failure_has_its_note() {
    let mut labels_seen = 0;
    for (listed, picture) in &*PICTURES {
        let id = listed.scenario_spec.id;
        let story = picture.run.story();
        for (screen, language) in VIEWPORTS.into_iter().flat_map(|screen| LANGUAGES.map(|language| (screen, language)))
        {
            let (flow, camera) = picture.flow_layout(screen, language);
            let start = camera.start(picture.px(story.decisive));
            let end = start + camera.view;
            assert!((start..end).contains(&picture.px(story.decisive)), "{id}, {screen:?}");
            let recap = Recap::of(&picture.layout(screen), &flow, start, story.decisive);
            let seen = flow.still_labels(story.decisive, (recap.labels_from, end));
            let has_note = seen.iter().any(|label| label.points_at.is_some());
            assert_eq!(has_note, story.note.is_some(), "{id}, {screen:?}, {language:?}: the note");
            labels_seen += seen.len();
            let view = flow.geometry.area(start, end, 0.0, flow.geometry.across);
            for (index, label) in seen.iter().enumerate() {
                assert!(within(&label.area, &view), "{id}, {screen:?}: “{}” is cut", label.text);
                for other in &seen[index + 1..] {
                    assert!(
                        !label.area.meets(&other.area),
                        "{id}, {screen:?}: “{}” overlaps “{}”",
                        label.text,
                        other.text
                    );
                }
            }
        }
    }
    assert!(labels_seen > 10 * PICTURES.len(), "only {labels_seen} labels were seen");
}

#[test]
fn a_phone_labels_a_write_as_uncommitted_only_while_it_is() {
    let picture = Picture::of("cache-beside-database-inside-transaction");
    let (flow, _) = picture.flow_layout(PHONE, Language::SimplifiedChinese);
    let extent = picture.layout(PHONE).cards;
    let is_labelled = |event| cards::draw(&flow, extent, &picture.run.scene(event)).concat().contains(">未提交<");

    let mut phases: Vec<bool> = (0..picture.run.len()).map(is_labelled).collect();
    phases.dedup();
    assert_eq!(phases, [false, true, false]);
}

#[test]
fn every_node_has_a_name_and_a_status_and_shows_its_data() {
    for (listed, picture) in &*PICTURES {
        let id = listed.scenario_spec.id;
        let run = &picture.run;
        let scene = run.scene(run.story().decisive);
        assert_eq!(scene.cards.len(), run.topology.nodes.len(), "{id}");
        let nodes = || (0..run.topology.nodes.len() as u8).map(NodeId);
        let names: BTreeSet<_> = nodes().map(|node| run.topology.display_name(node).en).collect();
        assert_eq!(names.len(), scene.cards.len(), "{id}: {names:?}");
        for screen in VIEWPORTS {
            let drawn =
                cards::draw(&picture.flow_layout(screen, Language::English).0, picture.layout(screen).cards, &scene);
            for ((node, card), svg) in run.topology.nodes.iter().zip(&scene.cards).zip(drawn) {
                let has = |class: &str| svg.contains(&format!("class=\"{class}"));
                assert!(has("name") && has("status"), "{id}, {screen:?}: {svg}");
                assert!(!node.node.has_disk() || !card.fields.is_empty(), "{id}: {} has a disk", node.name);
                assert!(card.fields.is_empty() || has("datum") || has("cell"), "{id}, {screen:?}: {svg}");
            }
        }
    }
}

#[test]
fn a_typical_run_has_five_to_twelve_key_steps_and_its_cause_in_view() {
    let count = |is: &dyn Fn(&Picture) -> bool| PICTURES.iter().filter(|(_, picture)| is(picture)).count();
    let typical = count(&|picture| (5..=12).contains(&picture.run.story().steps.len()));
    let with_cause = count(&|picture| {
        let story = picture.run.story();
        picture.layout(DESKTOP).camera.start(picture.px(story.decisive)) <= picture.px(story.cause)
    });
    let all = PICTURES.len();
    println!("of {all} scenarios, {typical} have 5 to 12 key steps and {with_cause} their cause in view on a desktop");
    assert!(typical * 10 >= all * 9 && with_cause * 10 >= all * 9, "{typical} and {with_cause} of {all}");
}

#[test]
fn every_fault_before_the_decisive_event_is_in_the_resting_frame_or_in_its_recap() {
    for screen in VIEWPORTS {
        let mut recaps = 0;
        for (listed, picture) in &*PICTURES {
            let id = listed.scenario_spec.id;
            let story = picture.run.story();
            let layout = picture.layout(screen);
            let flow = picture.flow_layout(screen, Language::English).0;
            let start = layout.camera.start(picture.px(story.decisive));
            let recap = Recap::of(&layout, &flow, start, story.decisive);
            for (event, fault) in story.faults.iter().filter(|(event, _)| *event <= story.decisive) {
                assert!(picture.px(*event) >= recap.labels_from || recap.faults.contains(fault), "{id}, {screen:?}");
            }
            let frame = layout.compose(&layout.still(&flow, start, &picture.run.scene(story.decisive)));
            assert_eq!(frame.contains(">Earlier: "), !recap.faults.is_empty(), "{id}, {screen:?}");
            recaps += usize::from(!recap.faults.is_empty());
        }
        println!("{screen:?}: {recaps} resting frames have a recap");
    }
    let picture = Picture::of("redis-lock-pause");
    let layout = picture.layout(PHONE);
    let last = picture.run.len() - 1;
    let recap = Recap::of(&layout, &picture.flow_layout(PHONE, Language::English).0, picture.px(last), last);
    assert!(recap.svg.contains("Earlier: Paused for 40 s (Client 1) · TTL expires"), "{}", recap.svg);
}

#[test]
fn labels_show_the_state_and_messages_behind_a_stale_write() {
    let picture = Picture::of("redis-lock-pause");
    let (flow, camera) = picture.flow_layout(DESKTOP, Language::English);
    let story = picture.run.story();
    let start = camera.start(picture.px(story.decisive));
    let labels = flow.still_labels(story.decisive, (start, start + camera.view));
    let texts: Vec<&str> = labels.iter().map(|label| label.text.as_str()).collect();
    for expected in ["SET lock NX PX 30000", "Paused for 40 s", "TTL expires", "lock = Client 1", "→ nil"] {
        assert!(texts.iter().any(|text| text.contains(expected)), "“{expected}” is not among {texts:?}");
    }
    let culprit = story.note.as_ref().and_then(|note| note.message).expect("a write causes the violation");
    assert_eq!(picture.run.topology.name(picture.run.trace.message(culprit).name.from), "c1");
}

#[test]
fn a_liveness_failure_rests_on_its_cause_and_not_on_the_end_of_the_run() {
    let run = Picture::of("cache-beside-database-late-fill").run;
    let at = run.trace.event(run.story().decisive).at;
    assert!(at < Instant::START + Span::millis(100) && run.trace.end() >= Instant::START + Span::seconds(60), "{at}");
}

fn within(area: &Area, canvas: &Area) -> bool {
    /// The floating-point tolerance, in pixels.
    const EPSILON: f64 = 1e-6;
    area.x >= canvas.x - EPSILON
        && area.y >= canvas.y - EPSILON
        && area.x + area.width <= canvas.x + canvas.width + EPSILON
        && area.y + area.height <= canvas.y + canvas.height + EPSILON
}

#[test]
fn ruler_labels_do_not_overlap() {
    for (listed, picture) in &*PICTURES {
        for screen in VIEWPORTS {
            let (flow, _) = picture.flow_layout(screen, Language::SimplifiedChinese);
            for page in 0..flow.pages() {
                for pair in flow.ruler(page).windows(2) {
                    let apart = pair[1].along - pair[0].along;
                    assert!(
                        apart >= (pair[0].extent + pair[1].extent) / 2.0,
                        "{}: “{}” overlaps “{}”",
                        listed.scenario_spec.id,
                        pair[0].text,
                        pair[1].text
                    );
                }
            }
        }
    }
}

#[test]
fn consecutive_ruler_labels_differ() {
    let long = Link::read("1/2pc?orders=800&at-once=32&rows=64&until=100000s", KNOWN).expect("it is a link");
    let picture = Picture::of_scenario(long.scenario);
    let (flow, _) = picture.flow_layout(DESKTOP, Language::English);
    assert!(flow.pages() > 10, "the edges of pages are what matters");
    let ticks: Vec<_> = (0..flow.pages()).flat_map(|page| flow.ruler(page)).collect();
    let instants: Vec<_> = ticks.iter().filter(|tick| tick.stroke.is_some()).map(|tick| &tick.text).collect();
    for pair in instants.windows(2) {
        assert_ne!(pair[0], pair[1]);
    }
}

#[test]
fn a_window_shows_exactly_the_marks_of_the_trace_in_it() {
    for (listed, picture) in &*PICTURES {
        let trace = &picture.run.trace;
        let extent = |index: usize| {
            let message = &trace.messages[index];
            let sent = trace.steps[message.sent as usize].at;
            let ended = message.ends.iter().map(|step| trace.steps[*step as usize].at).max();
            (picture.axis.px(sent), ended.map_or(picture.flow.length(), |at| picture.axis.px(at)))
        };
        let mut from = -LEAD_PX;
        while from < picture.flow.length() {
            let to = from + 211.0;
            let marks = picture.flow.marks(picture.run, &picture.axis, from, to);
            let drawn: BTreeSet<MessageIndex> = marks
                .iter()
                .filter_map(|mark| match (&mark.shape, mark.target) {
                    (Shape::Arrow(_), Some(Target::Message(index))) => Some(index),
                    _ => None,
                })
                .collect();
            let expected: BTreeSet<MessageIndex> = (0..trace.messages.len())
                .filter(|index| {
                    let (sent, ended) = extent(*index);
                    picture.is_drawn(*index) && sent < to && ended >= from
                })
                .map(|index| index as MessageIndex)
                .collect();
            assert_eq!(drawn, expected, "{} from {from} to {to}", listed.scenario_spec.id);
            assert!(marks.is_sorted_by(|a, b| a.from <= b.from));
            from = to;
        }
    }
}

#[test]
fn every_message_leaves_in_exactly_one_tile() {
    for (listed, picture) in &*PICTURES {
        let tiles = (picture.flow.length() / TILE_PX).ceil() as i64 + 1;
        let drawn: Vec<Target> = (-1..tiles)
            .flat_map(|tile| {
                let from = tile_start(tile);
                picture.flow.arrows_starting(picture.run, &picture.axis, from, from + TILE_PX)
            })
            .filter_map(|mark| mark.target)
            .collect();
        let unfolded = (0..picture.run.trace.messages.len()).filter(|index| picture.is_drawn(*index)).count();
        assert_eq!(drawn.len(), unfolded, "{}", listed.scenario_spec.id);
        assert_eq!(drawn.iter().collect::<BTreeSet<_>>().len(), unfolded, "{}", listed.scenario_spec.id);
    }
}

#[test]
fn a_fault_moves_nothing_before_it() {
    let before = Picture::of("2pc-all-yes");
    let middle = before.run.len() / 2;
    let at = before.run.trace.event(middle).at;
    let mut scenario = KNOWN.find("2pc-all-yes").expect("it is there").scenario();
    scenario.faults.push(Fault::Crash { node: NodeId(1), injection_point: InjectionPoint::At(at) });
    let after = Picture::of_scenario(scenario);
    for event in 0..middle {
        assert_eq!(before.px(event), after.px(event), "event {event}");
    }
    assert_ne!(before.run.digest, after.run.digest);
}

#[test]
fn several_runs_share_one_axis() {
    let one = Picture::of("2pc-all-yes").run;
    let other = Picture::of("2pc-vote-lost").run;
    let axis = Axis::shared(&[one, other], Scale::Folded);
    let stations: BTreeSet<Instant> = axis.stations(0.0, axis.length()).map(|(at, _)| at).collect();
    for run in [&one, &other] {
        let own = Axis::of(run, Scale::Folded);
        assert!(own.stations(0.0, own.length()).all(|(at, _)| stations.contains(&at)));
    }
}

#[test]
fn exported_svg_has_every_message_and_the_theme_colours() {
    let picture = Picture::of("2pc-all-yes");
    let (flow, _) = picture.flow_layout(DESKTOP, Language::English);
    let text = write(&flow, &View::whole(&flow, ColourScheme::Both));
    let named = text.split("data-message=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let mut named: Vec<usize> = named.flat_map(str::split_whitespace).map(|index| index.parse().unwrap()).collect();
    named.sort_unstable();
    assert_eq!(named, (0..picture.run.trace.messages.len()).collect::<Vec<_>>(), "each message once");
    let page = include_str!("../../static/faultline.css");
    for (name, light, dark) in TOKENS {
        assert!(page.contains(&format!("--{name}: var(--light, {light}) var(--dark, {dark});")), "{name}");
    }
    assert_eq!(text.matches("<svg").count(), text.matches("</svg>").count());
    assert_eq!(text.matches("<g").count(), text.matches("</g>").count());
}

#[test]
fn drawing_a_long_run_costs_only_what_is_visible() {
    let mut scenario = KNOWN.find("2pc-rush").expect("it is there").scenario();
    scenario.values.set("orders", Value::Number(800));
    scenario.until = Span::seconds(10_000);
    let picture = Picture::of_scenario(scenario);
    assert!(!picture.run.story().is_detailed, "{} events", picture.run.len());
    let (flow, camera) = picture.flow_layout(DESKTOP, Language::English);
    let trace = &picture.run.trace;
    for part in 0..40 {
        let playhead = picture.flow.length() * f64::from(part) / 40.0;
        let (first, last) = camera.in_view(playhead);
        assert!((last - first) as f64 <= (camera.view / TILE_PX).ceil(), "{} tiles", last - first + 1);
        for tile in first..=last {
            let from = tile_start(tile);
            let to = tile_start(tile + 1);
            let flow = flow.from_origin(from);
            let arrows = flow.draw_arrows(from, to);
            let leaving = trace
                .messages
                .iter()
                .filter(|message| (from..to).contains(&picture.axis.px(trace.steps[message.sent as usize].at)))
                .count();
            assert_eq!(arrows.len(), leaving, "tile {tile}");
            let pieces = arrows.len() + flow.draw_lasting(from, to).len() + flow.draw_points(from, to).len();
            assert!(pieces < 600, "{pieces} marks in tile {tile}");
        }
    }
}
