//! What a run is about besides its messages, and whether that answers its question better than they do.

use crate::ShownRun;
use crate::measures::LOAD_EVENTS_MIN;
use faultline_check::chart::{Chart, Shape};
use faultline_protocol::ShownBy;
use faultline_protocol::annotation::Show;
use faultline_scenario::link::Picture;
use faultline_sim::show::{ConditionKind, LockState, Panel};
use faultline_sim::trace::StretchKind;

const CHARTS_MAX: usize = 3;

/// The picture that answers a run's question best. Messages explain nothing about load or the placement of keys.
pub fn suited_to(run: &ShownRun) -> Picture {
    if let Some(show) = run.outline().annotations().show {
        return if show == Show::Subject { Picture::Subject } else { Picture::Steps };
    }
    if let Some(origin) = run.origin() {
        return suited_to(origin);
    }

    let is_about_placement = match Kind::of(run) {
        Some(Kind::Ring) => true,
        Some(Kind::Shards { .. }) => run.scene(run.story().decisive).panels.iter().any(tells_all),
        _ => false,
    };
    if is_about_placement || shows_charts(run) { Picture::Subject } else { Picture::Steps }
}

fn tells_all(panel: &Panel) -> bool {
    matches!(panel, Panel::Shards(shards) if shards.tells_all)
}

/// Whether its charts are its subject.
pub fn shows_charts(run: &ShownRun) -> bool {
    if let Some(origin) = run.origin() {
        return shows_charts(origin) && run.has_charts();
    }
    match &run.outline().annotations().charts {
        Some(named) => !named.is_empty(),
        None => Kind::of(run) != Some(Kind::Ring) && is_about_load(run),
    }
}

/// Whether a run is long enough to have rates. If it corrupts data, the few messages that do so matter more.
fn is_about_load(run: &ShownRun) -> bool {
    let corrupts = run.story().note.is_some()
        && run.asked().is_some_and(|asked| !run.scenario.protocol.service_properties().contains(&asked.property.id));
    if !run.has_charts() || run.len() < LOAD_EVENTS_MIN || corrupts {
        return false;
    }
    charts(run).iter().any(|chart| chart.shape == Shape::Slopes)
}

/// The charts of the run's origin, or those that its scenario names, or else the first that show anything.
pub fn charts(run: &ShownRun) -> Vec<Chart> {
    let all = run.charts();
    match (run.origin(), &run.outline().annotations().charts) {
        (Some(origin), _) => {
            let mut same = Vec::new();
            for chart in charts(origin) {
                if let Some(own) = all.iter().find(|own| own.id == chart.id) {
                    same.push(own.clone());
                }
            }
            if !same.is_empty() {
                return same;
            }
        }
        (None, Some(named)) => return named.iter().filter_map(|position| all.get(*position)).cloned().collect(),
        (None, None) => {}
    }

    all.into_iter().filter(|chart| chart.has_lines() && chart.greatest() > 0).take(CHARTS_MAX).collect()
}

/// What a run's panel shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A lock whose service keeps its waiters in order.
    Queue,
    /// A lock whose waiters compete for it.
    Lock,
    Ring,
    Shards {
        count: usize,
    },
    Sum,
    Views {
        count: usize,
    },
    /// A database's indexes, with room for this many transactions.
    Tables {
        lanes: usize,
    },
}

impl Kind {
    /// The panel of a run, if it has one.
    pub fn of(run: &ShownRun) -> Option<Kind> {
        // By then every node has started, and the first holder of a lock has its place in the queue.
        let started = (run.topology.nodes.len() as u32).min(run.len().checked_sub(1)?);
        let first_hold = run.trace.stretches.iter().find(
            |stretch| matches!(&stretch.what, StretchKind::Condition(lasting) if lasting.kind == ConditionKind::Holds),
        );
        run.scene(first_hold.map_or(started, |stretch| stretch.from)).panels.iter().find_map(|panel| match panel {
            Panel::Queue(queue) => match &queue.lock {
                LockState::Held(holder) if holder.entry.is_some() => Some(Kind::Queue),
                _ => Some(Kind::Lock),
            },
            Panel::Ring(_) => Some(Kind::Ring),
            Panel::Shards(shards) => Some(Kind::Shards { count: shards.shards.len() }),
            Panel::Ledger(ledger) => ledger.sum.as_ref().map(|_| Kind::Sum),
            Panel::Views(views) => Some(Kind::Views { count: views.len() }),
            Panel::Tables(tables) => Some(Kind::Tables { lanes: usize::from(tables.clients).clamp(2, 4) }),
            _ => None,
        })
    }
}

/// Whether a panel adds little to the cards, so that a small picture does without it.
pub fn is_optional(kind: Kind, run: &ShownRun) -> bool {
    let scenario = &run.scenario;
    let is_about_waiting =
        scenario.about.as_ref().is_some_and(|about| scenario.protocol.shown_by(about.property) == ShownBy::Queue);
    kind == Kind::Sum || (kind == Kind::Lock && !is_about_waiting)
}
