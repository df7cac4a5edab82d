//! What every sandbox must do.

use super::text::{in_both_languages, named};
use crate::{Catalogue, Player, Run, expanded, scenario};
use faultline_protocol::sandbox::{Control, Sandbox};
use faultline_scenario::live::horizon::EVENTS_MAX;
use faultline_scenario::live::{Input, Pace};
use faultline_sim::trace::Ending;
use std::collections::BTreeSet;

/// What fits on a phone.
const NODES_MAX: usize = 8;
const CONTROLS_MAX: usize = 6;
const TEN_MINUTES_MS: f64 = 600_000.0;

fn sandboxes(catalogue: Catalogue) -> impl Iterator<Item = (&'static Sandbox, String)> {
    catalogue.protocols().flat_map(|protocol| protocol.sandboxes()).map(|it| (it, format!("1/{}", it.spec.id)))
}

pub fn a_sandbox_starts_small_and_healthy(catalogue: Catalogue) {
    for (sandbox, link) in sandboxes(catalogue) {
        named(&link, &sandbox.spec.question);
        in_both_languages(&link, &sandbox.spec.answer);
        assert!(sandbox.controls.len() <= CONTROLS_MAX, "{link}");

        let mut player = Player::open(catalogue, &link);
        let nodes: BTreeSet<_> = player.run.topology.nodes.iter().map(|node| node.name).collect();
        let placed = sandbox.tiers.iter().flat_map(|tier| tier.trim_matches(['(', ')']).split(' '));
        assert_eq!(nodes, placed.collect(), "{link}: its tiers");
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
        let mut unused: BTreeSet<String> = sandbox.controls.iter().flat_map(|it| names(&player.run, it)).collect();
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
        for (index, script) in sandbox.tries.iter().enumerate() {
            let mut player = Player::open(catalogue, &link);
            player.follow(index, &mut |player, stop| in_both_languages(&link, &expanded(&player.run, stop.text)));

            let run = &player.run;
            let mut failed = [player.violations(), player.unmet()].concat();
            failed.sort_unstable();
            let contents = player.contents();
            let is_shown = script.shows.iter().all(|line| contents.iter().any(|own| own == line));
            let is_applied = (0..run.scenario.faults.len() as u16).all(|fault| run.trace.applied(fault));
            if failed != script.fails || !is_shown || !is_applied {
                problems.push(format!("{}: {}\nfails {failed:?}\nshows {contents:?}\n", script.name, player.link()));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.concat());
}

fn names(run: &Run, control: &Control) -> Vec<String> {
    let expanded = |name| expanded(run, name).to_string();
    match control {
        Control::Button(alternatives) => alternatives.iter().map(|(name, _)| expanded(name)).collect(),
        Control::Menu(menu, items) => {
            items.iter().map(|(name, _)| format!("{} › {}", expanded(menu), expanded(name))).collect()
        }
        _ => Vec::new(),
    }
}

pub fn a_sandbox_link_replays_random_play(catalogue: Catalogue) {
    for (_, link) in sandboxes(catalogue) {
        let mut player = Player::open(catalogue, &link);
        let link = player.play_randomly(1, 16, &["Crash", "Pause", "Isolate"]).link();

        let replayed = Run::of(scenario(catalogue, &link));
        assert_eq!((replayed.digest, replayed.ending), (player.run.digest, player.run.ending), "{link}");
        assert!(!replayed.outline().rows.is_empty(), "{link}");
        for scene in replayed.scenes().take(player.event() as usize) {
            in_both_languages(&link, &scene.narration);
        }
    }
}
