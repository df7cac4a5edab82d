//! Live's pace and picture, for every sandbox and scenario.

use crate::catalogue::{KNOWN, run};
use faultline_figure::ShownRun;
use faultline_figure::live::{Input, Observer, Pace};
use faultline_figure::subject::Kind;
use faultline_picture::flow::Area;
use faultline_picture::live::{Key, Sprite, Stage, target_at};
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_testkit::Player;
use faultline_text::Language;
use std::collections::BTreeSet;

/// The picture on a phone, in a blog's column, on a laptop, on a small phone, and on that in landscape.
pub(super) const SIZES: [(f64, f64); 5] =
    [(376.0, 340.0), (666.0, 340.0), (1150.0, 490.0), (346.0, 340.0), (358.0, 338.0)];

pub(super) fn sandboxes() -> impl Iterator<Item = Player> {
    KNOWN.sandboxes().map(|listed| Player::open(KNOWN, &format!("1/{}", listed.scenario_spec.id)))
}

pub(super) fn frame(run: &ShownRun, stage: &mut Stage, now: Instant) -> Vec<Sprite> {
    let event = run.trace.event_at(now);
    stage.shot(run, &run.scene(event), &Observer::default().moment(run, event)).frame(now.as_micros() as f64)
}

/// Every node is in view and can be tapped, and no label covers another. Returns the zoom.
#[track_caller]
fn assert_legible(run: &ShownRun, now: Instant, size: (f64, f64), what: &str) -> f64 {
    let mut stage = Stage::of(run, size, Language::English);
    let sprites = frame(run, &mut stage, now);
    let zoom = stage.zoom();

    let nodes: Vec<_> = sprites.iter().filter(|sprite| matches!(sprite.key, Key::Node(_))).collect();
    // A ring shows only the servers that are on it.
    let is_ring = Kind::of(run) == Some(Kind::Ring);
    let unhidden = run.topology.nodes.len() - run.composition().hidden.len();
    assert!(nodes.len() >= unhidden || (is_ring && !nodes.is_empty()), "{what}");
    for node in nodes {
        let Area { x, y, width, height } = node.bounds.unwrap();
        assert!(
            x >= 0.0 && y >= 0.0 && (x + width) * zoom <= size.0 && (y + height) * zoom <= size.1,
            "{what} {size:?}"
        );
        assert_eq!(target_at(&sprites, node.at), Some(node.key), "{what} {size:?}");
    }

    let labels = sprites.iter().filter(|sprite| matches!(sprite.key, Key::Message(_)) && sprite.svg.contains("<text"));
    let labels: Vec<Area> = labels.filter_map(|sprite| sprite.bounds).collect();
    for (index, label) in labels.iter().enumerate() {
        assert!(!labels[..index].iter().any(|other| other.meets(label)), "{what} {size:?}");
    }
    zoom
}

#[test]
fn every_sandbox_fits_every_screen_at_full_size() {
    let mut shrunk = Vec::new();
    for mut player in sandboxes() {
        let link = player.link();
        player.play_randomly(1, 2, &["Isolate"]);
        let sizes = SIZES.into_iter().filter(|size| assert_legible(&player.run, player.now, *size, &link) < 1.0);
        shrunk.extend(sizes.map(|size| format!("{link} {size:?}")));
    }
    assert!(shrunk.is_empty(), "{shrunk:#?}");
}

/// What a reader could not read in a frame. `expected` has lines of [`Player::contents`].
fn illegible(sprites: &[Sprite], run: &ShownRun, expected: &[&str]) -> Vec<String> {
    let texts = |sprite: &Sprite| -> Vec<String> {
        let elements = sprite.svg.split("</text>").filter(|element| element.contains("<text"));
        elements.filter_map(|element| Some(element.rsplit_once('>')?.1.to_owned())).collect()
    };
    let mut problems: Vec<String> = sprites.iter().flat_map(texts).filter(|text| text.contains('…')).collect();

    let nodes = || sprites.iter().filter(|sprite| matches!(sprite.key, Key::Node(_)));
    let is_card = |node: &&Sprite| !node.svg.contains("<circle class=\"body");
    for label in sprites.iter().filter(|sprite| matches!(sprite.key, Key::Message(_)) && sprite.svg.contains("<text")) {
        let is_covered = nodes().filter(is_card).any(|node| node.bounds.unwrap().meets(&label.bounds.unwrap()));
        problems.extend(is_covered.then(|| format!("{:?} is behind a node", texts(label))));
    }

    for (node, row) in expected.iter().filter_map(|line| line.split_once(": ")) {
        let Some((_, value)) = row.split_once(" = ") else { continue };
        let places = [Key::Node(run.topology.named(node).unwrap()), Key::Subject];
        // Queued requests are dots, which `stage` counts.
        let is_drawn = row.starts_with("queued")
            || sprites.iter().any(|sprite| places.contains(&sprite.key) && sprite.svg.contains(value));
        problems.extend((!is_drawn).then(|| format!("{node} does not show {row}")));
    }
    problems
}

#[test]
fn every_stop_of_every_try_is_legible() {
    let mut problems = BTreeSet::new();
    for mut player in sandboxes() {
        let composition = player.run.composition().clone();
        let sandbox = player.run.scenario.sandbox().unwrap();
        let screens =
            SIZES.into_iter().flat_map(|size| [(size, Language::English), (size, Language::SimplifiedChinese)]);
        for (index, script) in composition.tries.iter().enumerate() {
            let shows: Vec<&str> = script.shows.iter().map(String::as_str).collect();
            let mut stages = Vec::new();
            player.follow(index, &mut |Player { run, now, .. }, stop| {
                if stages.is_empty() {
                    stages.extend(screens.clone().map(|(size, language)| Stage::of(run, size, language)));
                }

                for (stage, (size, language)) in stages.iter_mut().zip(screens.clone()) {
                    let is_result = stop.choice.is_none() && language == Language::English;
                    let mut found = illegible(&frame(run, stage, *now), run, if is_result { &shows } else { &[] });
                    found.extend((stage.zoom() < 1.0).then(|| "shrunk".to_owned()));
                    problems.extend(found.iter().map(|problem| format!("{} {size:?}: {problem}", sandbox.spec.id)));
                }
            });
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn a_tap_on_a_link_picks_its_message_or_else_the_link() {
    let mut player = Player::open(KNOWN, "1/outbox-sandbox");
    let mut stage = Stage::of(&player.run, SIZES[2], Language::English);
    let mut target_between = |Player { run, now, .. }: &Player, ends: [&str; 2]| {
        let event = run.trace.event_at(*now);
        let shot = stage.shot(run, &run.scene(event), &Observer::default().moment(run, event));
        let sprites = shot.frame(now.as_micros() as f64);

        let nodes =
            ends.map(|name| sprites.iter().find(|it| it.key == Key::Node(run.topology.named(name).unwrap())).unwrap());
        let points = (0..50).map(|step| nodes[0].at + (nodes[1].at - nodes[0].at) * (f64::from(step) / 50.0));
        let mut targets: Vec<_> = points.map(|point| shot.target_at(&sprites, point)).collect();
        targets.retain(|target| !matches!(target, Some(Key::Node(_))));
        targets.dedup();
        targets
    };

    assert!(matches!(target_between(&player, ["cl", "a"])[..], [Some(Key::Link(_))]));
    player.press("Place an order").watch(0.1);
    assert!(matches!(target_between(&player, ["cl", "a"])[..], [Some(Key::Message(_))]));
}

#[test]
fn a_millisecond_flight_and_a_long_lease_are_both_watchable() {
    let run = run("1/redis-lock-pause");
    let pace = Pace::of(&run);
    let first = &run.trace.messages[0];
    let flight_ms = pace.position_of(first.due) - pace.position_of(run.trace.steps[first.sent as usize].at);

    assert!((900.0..1_100.0).contains(&flight_ms), "{flight_ms}");
    assert!(pace.position_of(run.trace.event(run.story().decisive).at) < 60_000.0);
    for step in &run.trace.steps {
        assert_eq!(pace.instant_at(pace.position_of(step.at)), step.at);
    }
}

#[test]
fn a_seek_finds_the_same_messages_and_timers_as_playback() {
    for link in ["1/raft-stale-read", "1/zookeeper-lock-herd", "1/2pc-abort-overtakes-prepare"] {
        let run = run(link);
        let mut observer = Observer::default();
        for event in (0..run.len().min(300)).step_by(7) {
            let [played, sought] = [&mut observer, &mut Observer::default()].map(|it| it.moment(&run, event));
            assert_eq!((played.flights, played.countdowns), (sought.flights, sought.countdowns), "{link} {event}");
        }
    }
}

#[test]
fn a_message_travels_from_its_sender_to_its_receiver() {
    let run = run("1/2pc-all-yes");
    let message = &run.trace.messages[0];
    let sent = run.trace.steps[message.sent as usize].at.as_micros();
    let mut stage = Stage::of(&run, SIZES[2], Language::English);

    let distances = [1, 5, 9].map(|tenths| {
        let sprites =
            frame(&run, &mut stage, Instant::from_micros(sent + (message.due.as_micros() - sent) * tenths / 10));
        let at = |key| sprites.iter().find(|sprite| sprite.key == key).unwrap().at;
        [message.name.from, message.name.to].map(|node| (at(Key::Message(0)) - at(Key::Node(node))).length())
    });
    assert!(distances.is_sorted_by(|one, next| one[0] < next[0] && one[1] > next[1]), "{distances:?}");
}

#[test]
fn no_search_can_inject_an_operation() {
    for protocol in KNOWN.protocols() {
        for operation in protocol.operations() {
            assert!(protocol.custom_faults().iter().all(|fault| fault.key != operation.key), "{}", operation.key);
        }
    }
}

#[test]
fn a_restarted_client_takes_operations_again() {
    let is_at_client = |input: &Input| matches!(input, Input::Inject(Fault::CustomFault { node: NodeId(0), .. }));
    let can_send = |player: &Player| player.buttons().iter().any(|(_, input)| is_at_client(input));

    let mut stuck = Vec::new();
    for mut player in sandboxes().filter(can_send) {
        let client = player.run.topology.name(NodeId(0));
        player.tap(client, "Crash").watch(1.0).tap(client, "Restart").watch(10.0);
        stuck.extend((!can_send(&player)).then(|| player.link()));
    }
    assert!(stuck.is_empty(), "{stuck:#?}");
}

mod release {
    use super::*;
    use faultline_protocol::{ParameterKind, Value};
    use faultline_scenario::link::Link;
    use faultline_sim::fault::FAULTS_MAX;

    #[test]
    #[ignore = "release"]
    fn every_scenario_is_legible_in_live() {
        for (listed, run) in crate::catalogue::runs() {
            for size in SIZES {
                assert_legible(run, run.trace.event(run.story().decisive).at, size, listed.scenario_spec.id);
            }
        }
    }

    #[test]
    #[ignore = "release"]
    fn every_sandbox_can_be_played_to_its_limit() {
        for mut player in sandboxes() {
            let clicks = FAULTS_MAX - player.run.scenario.faults.len();
            let link = player.play_randomly(2, clicks as u64, &["Crash"]).link();

            assert_eq!(run(&link).digest, player.run.digest, "{link}");
            assert_legible(&player.run, player.now, SIZES[0], &link);
            assert!(!player.run.outline().rows.is_empty(), "{link}");
        }
    }

    #[test]
    #[ignore = "release"]
    fn a_sandbox_plays_under_every_setting_that_its_link_accepts() {
        for listed in KNOWN.sandboxes() {
            for parameter in listed.protocol.parameters() {
                let values = match parameter.kind {
                    ParameterKind::Number { minimum, maximum, .. } => [minimum, maximum].map(Value::Number).to_vec(),
                    ParameterKind::Time { minimum, maximum, .. } => [minimum, maximum].map(Value::Time).to_vec(),
                    ParameterKind::Choice(choices) => choices.iter().map(|choice| Value::Choice(choice.key)).collect(),
                };

                let links =
                    values.iter().map(|value| format!("1/{}?{}={value}", listed.scenario_spec.id, parameter.key));
                for link in links.filter(|link| Link::read(link, KNOWN).is_ok()) {
                    println!("{link}");
                    let mut player = Player::open(KNOWN, &link);
                    player.play_randomly(3, 4, &["Crash"]);
                    assert_legible(&player.run, player.now, SIZES[0], &link);
                }
            }
        }
    }
}
