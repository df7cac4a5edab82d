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
    let recording = Recording::of(&player.run, start.scenario.values.clone(), player.now);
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
