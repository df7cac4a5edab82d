//! A node's status: a fault outranks an alert, and an alert outranks the role's own word.

use faultline_protocol::card::{BandKind, Card, Icon};
use faultline_scenario::run::{Run, Scene};
use faultline_sim::fault::Fault;
use faultline_sim::payload::Outcome;
use faultline_sim::recorder::Status;
use faultline_sim::show::StatusKind;
use faultline_sim::time::Instant;
use faultline_sim::trace::{NodeId, StepKind, StretchKind};
use faultline_text::{Text, without_gloss};

#[derive(Clone, PartialEq)]
pub(crate) struct Badge {
    pub word: Text,
    pub class: &'static str,
}

impl Badge {
    pub fn of(run: &Run, scene: &Scene, node: NodeId) -> Badge {
        let badge = |en, zh, class| Badge { word: Text::new(en, zh), class };
        let state = scene.nodes.get(node.index());
        let card = scene.cards.get(node.index());
        let has_crashed = || {
            let mut begun = run.trace.stretches.iter().take_while(|stretch| stretch.from <= scene.event);
            scene.at > Instant::START || begun.any(|stretch| stretch.node == node && stretch.what == StretchKind::Down)
        };
        match state.map(|state| state.status) {
            Some(Status::Paused) => return badge("Paused", "停顿中", "fault"),
            Some(Status::Down) if has_crashed() => return badge("Crashed", "已宕机", "fault"),
            Some(Status::Down) | None => return badge("Starting", "启动中", "idle"),
            Some(Status::Running) => {}
        }
        if let Some(alert) = card.and_then(|card| card.alert.clone()) {
            return Badge { word: alert, class: "wrong" };
        }
        let Some(status) = state.and_then(|state| state.face.as_ref()) else { return badge("Up", "正常", "idle") };
        let band = card.and_then(|card| card.band.as_ref()).map(|band| band.kind);
        let class = match (band, status.mood) {
            (Some(BandKind::Leader), _) => "leader",
            (Some(BandKind::FalseBelief), _) | (_, StatusKind::Waiting) => "waiting",
            (_, StatusKind::Holding) => "held",
            (_, StatusKind::Decided(Outcome::Commit)) => "value",
            (_, StatusKind::Idle | StatusKind::Busy | StatusKind::Decided(Outcome::Abort)) => "idle",
        };
        let mut en = status.word.en.to_string();
        if let Some(initial) = en.get_mut(..1) {
            initial.make_ascii_uppercase();
        }
        Badge { word: Text { en: en.into(), zh: without_gloss(&status.word.zh).to_owned().into() }, class }
    }
}

/// A node's status in a scene, as its card shows it.
pub fn status(run: &Run, scene: &Scene, node: NodeId) -> Text {
    Badge::of(run, scene, node).word
}

/// Whether a node is on the minority side of a partition: the one with the fewest voters, then servers, then nodes.
pub(super) fn is_partitioned(run: &Run, scene: &Scene, node: NodeId) -> bool {
    let size = |group: &&Vec<NodeId>| {
        let cards = group.iter().filter_map(|node| scene.cards.get(node.index()));
        let weight = |card: &Card| usize::from(card.voters) << 16 | usize::from(card.icon != Icon::Client) << 8;
        cards.map(weight).sum::<usize>() + group.len()
    };
    run.scenario.faults.iter().zip(&run.trace.struck).any(|(fault, steps)| {
        let Fault::Partition { groups, .. } = fault else { return false };
        let last = steps.iter().rfind(|step| run.trace.event_of(**step) <= scene.event);
        last.is_some_and(|step| matches!(run.trace.steps[*step as usize].kind, StepKind::Strike(_)))
            && groups.iter().min_by_key(size).is_some_and(|group| group.contains(&node))
    })
}
