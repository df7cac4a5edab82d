//! Composed figures: what a description says, what it may not hide, and tries that are recorded and replayed.

use super::{KNOWN, run};
use faultline_figure::ShownRun;
use faultline_figure::composition::change::{Change, Sentence};
use faultline_figure::composition::{Description, Recording, offered};
use faultline_figure::edits::encoding::{decode, encode};
use faultline_figure::edits::{FigureEdit, Runs, stored_after};
use faultline_figure::live::{Grade, Guide, Observer, Played, Twin};
use faultline_picture::live::{Direction, Key, Stage};
use faultline_protocol::Value;
use faultline_protocol::card::literal;
use faultline_scenario::link::{Link, Picture};
use faultline_scenario::notation::Notation;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use faultline_text::Language;
use proptest::prelude::*;

const RING: &str = "1/load-balancer-ring-sandbox?standby=0&figure.hide=c,b1&figure.controls=virtual-nodes,seed";

/// The run after each of these changes in turn, as its link opens it.
fn changed(mut shown: ShownRun, changes: impl IntoIterator<Item = Change>) -> ShownRun {
    for change in changes {
        let edits = encode(stored_after(&[FigureEdit::Compose(change)], Runs::alone(&shown))).unwrap();
        let link = Link::of(shown.with_figure_edits(edits).scenario.clone());
        shown = run(&link.to_string());
    }
    shown
}

fn described(link: &str, lines: &str) -> ShownRun {
    changed(run(link), [Change::Put(Description::parse(lines.lines()).unwrap())])
}

/// The IDs of the nodes that are drawn after an event, with their positions.
fn drawn(run: &ShownRun, event: u32, width: f64) -> Vec<(&'static str, f64, f64)> {
    let mut stage = Stage::of(run, (width, Stage::height(run, width, Language::English)), Language::English);
    let frame = stage.shot(run, &run.scene(event), &Observer::default().moment(run, event)).frame(0.0);
    let nodes =
        frame.iter().filter_map(|sprite| if let Key::Node(node) = sprite.key { Some((node, sprite.at)) } else { None });
    nodes.map(|(node, at)| (run.topology.name(node), at.x, at.y)).collect()
}

fn names(run: &ShownRun, event: u32) -> Vec<&'static str> {
    drawn(run, event, 680.0).into_iter().map(|(name, ..)| name).collect()
}

#[test]
fn typed_lists_compose_a_figure_and_stay_readable() {
    let link = Link::read(RING, KNOWN).unwrap();
    assert_eq!(link.to_string(), RING);

    let ring = run(RING);
    let tools = Observer::default().controls(&ring, 0).listed();
    assert_eq!(Vec::from_iter(tools.iter().map(|tool| tool.name().to_string())), ["Virtual nodes", "Reshuffle"]);
    assert_eq!(names(&ring, ring.len() - 1), ["p1", "p2", "p3"]);

    let bare = Link::read("1/2pc?figure.controls=", KNOWN).unwrap();
    assert_eq!((bare.diagram(), bare.to_string().as_str()), (Some(Picture::Live), "1/2pc?figure.controls="));
    assert!(ShownRun::of(bare.scenario).is_composed());
}

#[test]
fn a_mistake_names_what_exists() {
    for (lines, expected) in [
        ("0hide\n1\tp9", "no node “p9”. Did you mean “p1”? Expected one of: cl, c, p1"),
        ("0controls\n1\tslider", "no control “slider”. Expected one of: "),
        ("0grid\n1\tcl nobody", "no node “nobody”"),
        ("0beside\tspeed=2", "no parameter “speed”"),
        ("0try\n1\n2kind\tbreak", "the key `ends` is missing"),
        ("0try\n1\n2kind\tfix\n2repeat\tx\n2ends\t1s", "no steps to repeat"),
        ("0hide\tp1", "expected a list"),
    ] {
        let shown = described("1/2pc", lines);
        let error = shown.figure_error().unwrap_or_else(|| panic!("{lines}")).to_string();
        assert!(error.contains(expected) && !shown.is_composed(), "{error}");

        let line = shown.description_problem().unwrap().line;
        assert_eq!(changed(shown, [Change::RemoveLine(line)]).figure_error(), None, "{lines}");
    }
}

#[test]
fn a_hidden_node_comes_back_with_a_fault_or_a_violation_at_it() {
    let crashed = run("1/2pc?crash=p1@3ms&figure.hide=p1,cl");
    let crash = crashed.trace.event_of(crashed.trace.injected[0][0]);
    assert!(!names(&crashed, crash - 1).contains(&"p1") && names(&crashed, crash).contains(&"p1"));
    assert!(!names(&crashed, crash).contains(&"cl"));

    let plain = run("1/redis-lock-pause");
    let (event, _) = faultline_figure::live::violations(&plain).max_by_key(|(event, _)| *event).unwrap();
    let culprit = plain.topology.name(plain.trace.event(event).node);
    let violated = run(&format!("1/redis-lock-pause?figure.hide={culprit}"));
    assert!(!names(&violated, 0).contains(&culprit) && names(&violated, event).contains(&culprit));

    assert_eq!(names(&run("1/2pc?participants=2&figure.hide=cl,c,p1,p2"), 0).len(), 4, "a picture needs a node");
}

#[test]
fn every_sandbox_can_list_each_control_and_hide_each_node() {
    for listed in KNOWN.sandboxes() {
        let link = format!("1/{}", listed.scenario_spec.id);
        let sandbox = run(&link);
        for control in offered(&sandbox) {
            let shown = run(&format!("{link}?figure.controls={}", control.id));
            assert_eq!((shown.figure_error(), shown.composition().controls.len()), (None, 1), "{link}: {}", control.id);
        }
        for node in &sandbox.topology.nodes {
            let shown = run(&format!("{link}?figure.hide={}", node.name));
            let count = drawn(&shown, sandbox.topology.nodes.len() as u32, 390.0).len();
            assert!(count + 1 == sandbox.topology.nodes.len() || link.contains("ring"), "{link}: {}", node.name);
        }
    }
}

#[test]
fn an_authors_grid_is_kept_at_every_width_and_a_move_changes_one_node() {
    let shown = described("1/2pc?participants=2", "0grid\n1\tp2 p1\n1\tcl\n1\tc");
    for (width, is_wide) in [(680.0, true), (390.0, false)] {
        let nodes = drawn(&shown, 0, width);
        let [cl, c, p1, p2] =
            [0, 1, 2, 3].map(|node| (nodes[node].1, nodes[node].2)).map(|(x, y)| if is_wide { (x, y) } else { (y, x) });
        assert!(p2.0 == p1.0 && p2.1 < p1.1 && p1.0 < cl.0 && cl.0 < c.0, "{nodes:?}");
    }

    let stage = Stage::of(&shown, (680.0, 400.0), Language::English);
    let [cl, c, p1, p2] = [0, 1, 2, 3].map(NodeId);
    assert_eq!(stage.moved(p1, Direction::Up), [vec![p1, p2], vec![cl], vec![c]]);
    assert_eq!(stage.moved(p1, Direction::Right), [vec![p2], vec![p1], vec![cl], vec![c]]);
    assert_eq!(stage.moved(c, Direction::Left), [vec![p2, p1], vec![cl, c]]);
}

/// Plays a sandbox's own "Break it", and records that as an author's try.
fn with_recorded_break(link: &str) -> Option<(ShownRun, Played)> {
    let sandbox = run(link);
    let index = sandbox.composition().tries.iter().position(|it| it.name.en == "Break it" && it.property.is_some())?;
    let start = ShownRun::of(Guide::start(&sandbox, index)?.scenario);
    let mut player = faultline_testkit::Player::open(KNOWN, link);
    player.follow(index, &mut |_, _| {});

    let original = Played::of(&player.run, false)?;
    let recording = Recording::of(&player.run, &start.scenario, player.now);
    Some((changed(start, [Change::AddTry(recording)]), original))
}

#[test]
fn a_recorded_try_replays_the_run_that_its_author_played() {
    let mut count = 0;
    for listed in KNOWN.sandboxes() {
        let link = format!("1/{}", listed.scenario_spec.id);
        let Some((composed, original)) = with_recorded_break(&link) else { continue };
        let replayed = Played::of(&composed, true).unwrap_or_else(|| panic!("{link}"));

        assert_eq!(replayed.run.scenario.faults, original.run.scenario.faults, "{link}");
        let outcome = replayed.said_at(replayed.end()).1.unwrap_or_else(|| panic!("{link}"));
        assert!(outcome.grade == Grade::Bad && outcome.is_as_recorded, "{link}: {}", outcome.headline);
        count += 1;
    }
    assert!(count >= 20, "{count}");
}

#[test]
fn the_run_decides_whether_a_fix_works() {
    for (setting, grade, says) in [
        (("fencing", Value::Choice("on")), Grade::Good, "The token stops it."),
        (("latency", Value::Time(Span::micros(1_001))), Grade::Bad, "This try no longer ends as it was recorded."),
    ] {
        let (composed, _) = with_recorded_break("1/redis-lock-sandbox").unwrap();
        let words = Change::Word(1, Sentence::Result, literal("The token stops it."));
        let composed = changed(composed, [Change::AddFix { setting, shows_bug: true }, words]);

        let fixed = ShownRun::of(Guide::start(&composed, 1).unwrap().scenario);
        let played = Played::of(&fixed, true).unwrap();
        let (sentence, outcome) = played.said_at(played.end());
        assert_eq!((outcome.unwrap().grade, &*sentence.en), (grade, says));

        let bug = Twin::of(&played.run, Some(&played.guide)).unwrap();
        assert!(bug.is_first && bug.run.failed().is_some() && bug.run.scenario.faults == played.run.scenario.faults);
        assert_eq!(Guide::start(&played.run, 0).unwrap().scenario.values, composed.scenario.values, "the bug is back");
    }
}

#[test]
fn a_try_does_not_pass_by_ending_before_its_violation() {
    let lines = "0try\n1\n2kind\twork\n2ends\t1us\n2result\tAll is well.";
    let shown =
        described("1/redis-lock-pause", &format!("{lines}\n2step\n3\n4inject\tpause=c1@0us+15s\n4wait\t1500us"));
    let played = Played::of(&ShownRun::of(faultline_figure::composition::blank(&shown.scenario)), true).unwrap();
    let has_failed = played.run.asked().unwrap().fails();
    let (sentence, outcome) = played.said_at(played.end());
    assert_eq!((outcome.unwrap().grade == Grade::Bad, sentence.en != "All is well."), (has_failed, has_failed));
    assert!(played.end() > Instant::START);
}

/// Plays the try with this index, and gives its run, its end, its sentence and its grade.
fn result_of(figure: &ShownRun, index: usize) -> (ShownRun, Instant, String, Grade) {
    let played = Played::up_to(Guide::start(figure, index).unwrap(), figure.warmed_up(), usize::MAX).unwrap();
    let end = played.end();
    let (sentence, outcome) = played.said_at(end);
    let grade = outcome.unwrap().grade;
    (played.run, end, sentence.to_string(), grade)
}

/// In link syntax, without their times.
fn inputs(run: &ShownRun) -> Vec<String> {
    let notation = Notation::new(run.scenario.protocol, &run.topology);
    let timeless = |text: String| match text.split_once('@') {
        Some((node, rest)) => format!("{node}{}", rest.find(':').map_or("", |colon| &rest[colon..])),
        None => text,
    };
    run.scenario.faults.iter().map(|fault| timeless(notation.write(fault))).collect()
}

const QUEUE: &str = "1/zookeeper-lock-sandbox?work=5min&do=c1@100ms:acquire&do=c2@600ms:acquire&do=c3@4s:acquire";
const QUEUED: [&str; 3] = ["do=c1:acquire", "do=c2:acquire", "do=c3:acquire"];
const NOT_AS_RECORDED: &str = "This try no longer ends as it was recorded.";

fn releasing(client: &str) -> String {
    format!("1\n2kind\twork\n2ends\t2s\n2result\tReleased.\n2step\n3\n4do\t{client}:release")
}

#[test]
fn every_try_starts_from_the_inputs_of_its_link_whatever_has_been_played() {
    let figure =
        described(QUEUE, &format!("0try\n{}\n2set\tclients=2\n{}\n2set\tclients=3", releasing("c1"), releasing("c1")));
    let (smaller, ..) = result_of(&figure, 0);
    assert_eq!(inputs(&smaller), ["do=c1:acquire", "do=c2:acquire", "do=c1:release"]);

    let reloaded = run(&Link::of(smaller.scenario.clone()).to_string());
    let (whole, end, sentence, grade) = result_of(&reloaded, 1);
    assert_eq!(inputs(&whole), [&QUEUED[..], &["do=c1:release"]].concat());
    assert!(end > Instant::START + Span::seconds(4), "its step comes after the last input");
    assert_eq!((sentence.as_str(), grade), ("Released.", Grade::Good));
}

#[test]
fn a_link_without_a_copy_of_its_inputs_keeps_those_of_its_warm_up() {
    let mut link = Link::read(QUEUE, KNOWN).unwrap();
    let lines = format!("0warm-up\t5s\n0try\n{}", releasing("c1"));
    link.scenario.figure_edits = described("1/zookeeper-lock-sandbox", &lines).scenario.figure_edits.clone();

    let (played, ..) = result_of(&run(&link.to_string()), 0);
    let (again, ..) = result_of(&played, 0);
    assert_eq!(inputs(&again), [&QUEUED[..], &["do=c1:release"]].concat());
}

#[test]
fn a_try_that_repeats_the_inputs_of_its_link_ends_as_written() {
    let crash = "0try\n1\n2kind\tbreak\n2ends\t6s\n2result\tBlocked.\n2step\n3\n4do\tcl:place-order\n3\n4wait\tp2:yes:c\n4crash\tc";
    let (played, _, sentence, _) = result_of(&described("1/2pc-sandbox?do=cl@1ms:place-order&crash=c@325ms", crash), 0);
    assert_eq!((inputs(&played), sentence.as_str()), (vec!["do=cl:place-order".into(), "crash=c".into()], "Blocked."));

    let queue = "0try\n1\n2kind\twork\n2ends\t2s\n2result\tQueued.\n2step\n3\n4do\tc2:acquire";
    assert_eq!(result_of(&described(QUEUE, queue), 0).2, "Queued.");

    let order = "0try\n1\n2kind\twork\n2ends\t2s\n2step\n3\n4wait\t2s\n4do\tcl:place-order";
    let (played, ..) = result_of(&described("1/2pc-sandbox?do=cl@1ms:place-order", order), 0);
    assert_eq!(inputs(&played), ["do=cl:place-order"; 2], "a second request is no repetition");
}

#[test]
fn a_try_that_its_run_does_not_bear_out_has_no_tick() {
    let harmless = "1\n2kind\tbreak\n2ends\t1s\n2result\tTwo holders.".to_owned();
    for lines in [releasing("c2"), harmless] {
        let (.., sentence, grade) = result_of(&described("1/zookeeper-lock-sandbox", &format!("0try\n{lines}")), 0);
        assert_eq!((sentence.as_str(), grade), (NOT_AS_RECORDED, Grade::Unconfirmed), "{lines}");
    }
}

#[test]
fn a_recording_has_only_what_was_played_after_the_inputs_of_its_link() {
    let start = run(QUEUE);
    let played = run(&format!("{QUEUE}&do=c1@6s:release&until=9s"));
    let recording = Recording::of(&played, &start.scenario, Instant::START + Span::seconds(8));
    let figure = changed(start, [Change::AddTry(recording)]);

    assert_eq!(figure.tries()[0].steps.len(), 1);
    assert_eq!(result_of(&figure, 0).0.scenario.faults, played.scenario.faults);
    assert_eq!(Guide::start(&changed(figure, [Change::ClearInputs]), 0).unwrap().scenario.faults.len(), 2);
}

#[test]
fn a_fix_is_judged_when_the_wait_that_it_ends_is_over() {
    let start = run("1/2pc-sandbox");
    let played = run("1/2pc-sandbox?do=cl@1ms:place-order&crash=c@50ms&until=10s");
    // Its author stops at once, before the databases have even voted.
    let recording = Recording::of(&played, &start.scenario, Instant::START + Span::micros(60_000));
    let fix = Change::AddFix { setting: ("mistake", Value::Choice("prepared-timeout-abort")), shows_bug: false };
    let figure = changed(start, [Change::AddTry(recording), fix]);

    for (index, expected, locks) in [(0, Grade::Bad, 2), (1, Grade::Good, 0)] {
        let (run, end, _, grade) = result_of(&figure, index);
        let mut player = faultline_testkit::Player::open(KNOWN, &Link::of(run.scenario.clone()).to_string());
        player.now = end;
        let locked = player.contents().iter().filter(|line| line.contains("locked by = order")).count();
        assert_eq!((grade, locked), (expected, locks), "{player}");
    }
}

#[test]
fn a_step_has_the_label_of_the_button_that_does_the_same() {
    let controls = "0controls\n1\n2use\tpause:holder\n2name\tLong GC\n1\n2use\tcrash:m\n2name\tPull the plug\n1\n2use\tisolate:c2\n2name\tUnplug";
    for (step, label) in [
        ("4pause\tc1", "Long GC"),
        ("4crash\tm", "Pull the plug"),
        ("4partition\n5\tc2", "Unplug"),
        ("4crash\tc2", "Crash Client 2"),
    ] {
        let figure =
            described("1/redis-lock-sandbox", &format!("{controls}\n0try\n1\n2name\tIt\n2ends\t1s\n2step\n3\n{step}"));
        let played = Played::up_to(Guide::start(&figure, 0).unwrap(), figure.warmed_up(), 0).unwrap();
        assert_eq!(played.stops[0].choice.as_ref().unwrap().name.en, label);
    }
}

proptest! {
    /// Anyone can write a link.
    #[test]
    fn no_description_panics(lines in prop::collection::vec((0..4usize, 0..16usize, prop::option::of(0..12usize)), 0..14)) {
        let keys = "hide,grid,zone,controls,try,beside,traffic,,,,step,ends,kind,name,nodes,do".split(',').collect::<Vec<_>>();
        let words = ["c", "(c c p1)", "", "1s", "work", "cl:x", "seed", "orders=2", "c:yes:p1", "()", "0us", "crash:c"];
        let line = |(depth, key, word): &(usize, usize, Option<usize>)| {
            format!("{depth}{}{}", keys[*key], word.map(|word| format!("\t{}", words[word])).unwrap_or_default())
        };
        let lines: Vec<String> = lines.iter().map(line).collect();
        let valid = (0..=lines.len()).rev().find_map(|count| Description::parse(lines[..count].iter().map(String::as_str)));

        let shown = changed(run("1/2pc"), valid.map(Change::Put));
        prop_assert!(!drawn(&shown, 0, 390.0).is_empty());
        if let Some(encoded) = &shown.scenario.figure_edits {
            prop_assert_eq!(encode(decode(encoded).unwrap()).unwrap(), Some(encoded.clone()));
        }
    }
}
