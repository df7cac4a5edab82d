//! A node's status: a fault outranks an alert, and an alert outranks the role's own word.

use faultline_figure::ShownRun;
use faultline_protocol::card::{BandKind, Icon};
use faultline_scenario::run::Scene;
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
    fn new(en: &'static str, zh: &'static str, class: &'static str) -> Badge {
        Badge { word: Text::new(en, zh), class }
    }

    pub fn of(run: &ShownRun, scene: &Scene, node: NodeId) -> Badge {
        let state = scene.nodes.get(node.index());
        match state.map(|state| state.status) {
            Some(Status::Paused) => return Badge::new("Paused", "停顿中", "fault"),
            Some(Status::Down) if has_crashed(run, scene, node) => return Badge::new("Crashed", "已宕机", "fault"),
            Some(Status::Down) | None => return Badge::new("Starting", "启动中", "idle"),
            Some(Status::Running) => {}
        }

        let card = scene.cards.get(node.index());
        if let Some(alert) = card.and_then(|card| card.alert.clone()) {
            return Badge { word: alert, class: "wrong" };
        }

        let Some(status) = state.and_then(|state| state.role_status.as_ref()) else {
            return Badge::new("Up", "正常", "idle");
        };
        let band = card.and_then(|card| card.band.as_ref()).map(|band| band.kind);
        let class = match (band, status.kind) {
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

/// Whether a node that is down has crashed. At time zero it may just not have started yet.
fn has_crashed(run: &ShownRun, scene: &Scene, node: NodeId) -> bool {
    let mut begun = run.trace.stretches.iter().take_while(|stretch| stretch.from <= scene.event);
    scene.at > Instant::START || begun.any(|stretch| stretch.node == node && stretch.what == StretchKind::Down)
}

/// A node's status in a scene, as its card shows it.
pub fn status(run: &ShownRun, scene: &Scene, node: NodeId) -> Text {
    Badge::of(run, scene, node).word
}

/// Whether a node is on the minority side of a partition: the one with the fewest voters, then servers, then nodes.
pub(super) fn is_partitioned(run: &ShownRun, scene: &Scene, node: NodeId) -> bool {
    for (fault, steps) in run.scenario.faults.iter().zip(&run.trace.injected) {
        let Fault::Partition { groups, .. } = fault else { continue };
        let Some(&last) = steps.iter().rfind(|step| run.trace.event_of(**step) <= scene.event) else { continue };
        if !matches!(run.trace.steps[last as usize].kind, StepKind::Inject(_)) {
            continue;
        }

        let minority = groups.iter().min_by_key(|group| weight(scene, group));
        if minority.is_some_and(|group| group.contains(&node)) {
            return true;
        }
    }
    false
}

/// A group's voters, servers and nodes, packed so that they compare in that order.
fn weight(scene: &Scene, group: &[NodeId]) -> usize {
    let mut weight = group.len();
    for card in group.iter().filter_map(|node| scene.cards.get(node.index())) {
        weight += usize::from(card.voters) << 16 | usize::from(card.icon != Icon::Client) << 8;
    }
    weight
}
