//! What every sandbox must do.

use super::text::{in_both_languages, named};
use crate::{Catalogue, Player, ShownRun, expanded, scenario};
use faultline_figure::composition::{Composition, Control, ControlKind, TryKind};
use faultline_figure::live::horizon::EVENTS_MAX;
use faultline_figure::live::{Grade, Input, Pace, variants};
use faultline_protocol::scenario::Sandbox;
use faultline_sim::fault::Fault;
use faultline_sim::trace::Ending;
use std::collections::BTreeSet;

/// What fits on a phone.
const NODES_MAX: usize = 8;
const CONTROLS_MAX: usize = 6;
const TEN_MINUTES_MS: f64 = 600_000.0;

fn sandboxes(catalogue: Catalogue) -> impl Iterator<Item = (&'static Sandbox, String)> {
    catalogue.protocols().flat_map(|protocol| protocol.sandboxes()).map(|it| (it, format!("1/{}", it.spec.id)))
}

fn composition(catalogue: Catalogue, sandbox: &Sandbox, link: &str) -> Composition {
    let read = Composition::of_sandbox(sandbox, &scenario(catalogue, link));
    read.unwrap_or_else(|problem| panic!("{link}: {}", problem.text))
}

pub fn a_sandbox_starts_small_and_healthy(catalogue: Catalogue) {
    for (sandbox, link) in sandboxes(catalogue) {
        named(&link, &sandbox.spec.question);
        in_both_languages(&link, &sandbox.spec.answer);
        let composition = composition(catalogue, sandbox, &link);
        let buttons = composition.controls.iter().filter(|it| !matches!(it.kind, ControlKind::Key(_)));
        assert!(buttons.count() <= CONTROLS_MAX, "{link}");
        let ids: BTreeSet<_> = composition.controls.iter().map(|control| &control.id).collect();
        assert_eq!(ids.len(), composition.controls.len(), "{link}: two controls have one ID");
        for name in composition.controls.iter().map(|it| &it.name).chain(composition.tries.iter().map(|it| &it.name)) {
            assert!(!name.en.is_empty() && !name.zh.is_empty(), "{link}");
        }

        let mut player = Player::open(catalogue, &link);
        let variants = variants(&player.run);
        let nodes: BTreeSet<_> = variants.iter().flat_map(|run| &run.topology.nodes).map(|node| node.name).collect();
        let placed = composition.grid.iter().flat_map(|tier| &tier.nodes).map(String::as_str);
        assert_eq!(nodes, placed.collect(), "{link}: its grid");
        assert!(nodes.len() <= NODES_MAX, "{link}");
        assert_eq!(player.run.scenario.protocol.conflict(&player.run.scenario.values), None, "{link}");

        player.watch(60.0);
        assert_eq!((player.violations(), player.unmet()), (vec![], vec![]), "{link}");

        let events = f64::from(player.run.len()) * TEN_MINUTES_MS / Pace::of(&player.run).length_ms();
        assert!(
            player.run.ending == Ending::Quiescent || events < EVENTS_MAX.into(),
            "{link}: {events} in ten minutes"
        );
    }
}

pub fn every_sandbox_control_works(catalogue: Catalogue) {
    for (sandbox, link) in sandboxes(catalogue) {
        let mut player = Player::open(catalogue, &link);
        let controls = composition(catalogue, sandbox, &link).controls;
        let mut unused: BTreeSet<String> = controls.iter().flat_map(|it| names(&player.run, it)).collect();
        for seed in 0..120 {
            if unused.is_empty() {
                break;
            }
            if seed % 30 == 29 {
                player = Player::open(catalogue, &link);
            }

            let Some((name, input)) = player.buttons().into_iter().find(|(name, _)| unused.remove(name)) else {
                player.play_randomly(seed, 1, if seed < 30 { &[] } else { &["Crash"] });
                continue;
            };
            let run = &player.apply(&input).run;
            assert!(run.trace.applied(run.scenario.faults.len() as u16 - 1), "{name} has no effect: {}", player.link());
        }
        assert!(unused.is_empty(), "{link}: never enabled: {unused:?}");

        for (name, input) in Player::open(catalogue, &link).buttons() {
            if matches!(input, Input::Set(..)) {
                let mut player = Player::open(catalogue, &link);
                let scenario = &player.apply(&input).play_randomly(1, 4, &[]).run.scenario;
                assert_eq!(scenario.protocol.conflict(&scenario.values), None, "{link}: {name}");
            }
        }
    }
}

pub fn every_try_has_its_result(catalogue: Catalogue) {
    let mut problems = Vec::new();
    for (sandbox, link) in sandboxes(catalogue) {
        let composition = composition(catalogue, sandbox, &link);
        for (index, script) in composition.tries.iter().enumerate() {
            let mut player = Player::open(catalogue, &link);
            let mut outcome = None;
            player.follow(index, &mut |player, stop| {
                in_both_languages(&link, &expanded(&player.run, &stop.text));
                outcome = stop.outcome.clone();
            });

            let outcome = outcome.unwrap_or_else(|| panic!("{link}: {} has no outcome", script.name));
            assert_eq!(outcome.focus.is_some(), script.focus.is_some(), "{link}: {}", script.name);
            assert!(outcome.is_as_recorded && !script.shows.is_empty(), "{link}: {}", script.name);
            assert_keeps_to_its_kind(&composition, index, &player.run, outcome.grade);

            let run = &player.run;
            let mut failed = [player.violations(), player.unmet()].concat();
            failed.sort_unstable();
            let contents = player.contents();
            assert_eq!(outcome.decisive.len(), script.decisive.len(), "{link}: {}", script.name);
            let is_shown = script.shows.iter().all(|line| contents.iter().any(|own| own == line));
            let is_applied = (0..run.scenario.faults.len() as u16).all(|fault| run.trace.applied(fault));
            if failed != script.fails.clone().unwrap_or_default() || !is_shown || !is_applied {
                problems.push(format!("{}: {}\nfails {failed:?}\nshows {contents:?}\n", script.name, player.link()));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.concat());
}

fn assert_keeps_to_its_kind(sandbox: &Composition, index: usize, run: &ShownRun, grade: Grade) {
    let script = &sandbox.tries[index];
    let what = format!("{}: {}", run.scenario.protocol.id(), script.name);
    let kind = script.kind;
    assert_eq!(kind == TryKind::Work, index == 0, "{what}: a sandbox opens in the plain flow");

    match kind {
        TryKind::Work => {
            let is_operation = |fault: &Fault| matches!(fault, Fault::CustomFault { .. });
            assert!(run.scenario.faults.iter().all(is_operation), "{what} has a fault");
            assert!(script.settings.is_empty() && script.fails.is_none(), "{what}");
            assert_eq!(grade, Grade::Good, "{what}");
        }
        TryKind::Break => {
            assert_eq!(grade, Grade::Bad, "{what}");
            assert!(index + 1 < sandbox.tries.len(), "{what} has no fix or recovery");
        }
        TryKind::Fix => {
            let broken = &sandbox.tries[index - 1];
            let repeats =
                broken.steps.iter().zip(&script.steps).skip(1).all(|(one, other)| one.instruction == other.instruction);
            assert!(broken.kind == TryKind::Break && repeats && script.steps.len() >= broken.steps.len(), "{what}");
            assert_eq!(broken.property, script.property, "{what}");
            assert_eq!(grade, Grade::Good, "{what}");
        }
        _ => assert_ne!(grade, Grade::Bad, "{what}"),
    }
}

fn names(run: &ShownRun, control: &Control) -> Vec<String> {
    let expanded = |name| expanded(run, name).to_string();
    match &control.kind {
        ControlKind::Button(alternatives) => alternatives.iter().map(|it| expanded(&it.name)).collect(),
        ControlKind::Menu(items) => {
            items.iter().map(|it| format!("{} › {}", expanded(&control.name), expanded(&it.name))).collect()
        }
        _ => Vec::new(),
    }
}

pub fn a_sandbox_link_replays_random_play(catalogue: Catalogue) {
    for (_, link) in sandboxes(catalogue) {
        let mut player = Player::open(catalogue, &link);
        let link = player.play_randomly(1, 16, &["Crash", "Pause", "Isolate"]).link();

        let replayed = ShownRun::of(scenario(catalogue, &link));
        assert_eq!((replayed.digest, replayed.ending), (player.run.digest, player.run.ending), "{link}");
        assert!(!replayed.outline().rows.is_empty(), "{link}");
        for scene in replayed.scenes().take(player.event() as usize) {
            in_both_languages(&link, &scene.narration);
        }
    }
}
