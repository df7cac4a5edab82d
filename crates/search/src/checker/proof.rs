//! A finished search, and what it leaves out.

use super::space::{Observations, Space};
use faultline_sim::choice::USUAL_LATENESS;
use faultline_sim::fault_kind::FaultKind;
use faultline_text::{Text, say};

/// Every run with up to this many faults satisfies a property, apart from the [exclusions](Proof::excluded).
#[derive(Clone, Copy)]
pub(crate) struct Proof {
    pub faults: u8,
    pub states: u64,
    /// The assumptions allow these two kinds, but the checker does not inject them. One slow link delays any number of
    /// messages, and one stall defers any number of responses, so neither has finitely many states.
    omits_slow_links: bool,
    omits_disk_stalls: bool,
    /// A protocol in Rust gets them only on request.
    omits_resets: bool,
    /// Nor does it pause a background task before its start.
    omits_stalled_tasks: bool,
    /// Whether there are background tasks. It starts each within [`USUAL_LATENESS`], whatever is assumed.
    pub has_tasks: bool,
    /// Messages take no time here. Where their latencies add up to a wait, deadlines can change their order.
    omits_drift: bool,
    /// The bound on equal messages that wait for a node, if a run exceeds it.
    retries_max: Option<u8>,
}

impl Proof {
    pub(super) fn new(faults: u8, states: u64, space: &Space, seen: &Observations) -> Proof {
        let assumptions = &space.faults.assumptions;
        let allows = |kind| faults > 0 && space.faults.has_kind(kind);
        let reliable = assumptions.reliable.iter().fold(0, |set, node| set | 1 << node.0);
        let can_stall = assumptions.pause_max.is_none() && seen.writing & !reliable != 0;

        Proof {
            faults,
            states,
            omits_slow_links: allows(FaultKind::SlowLink) && !seen.links.is_empty(),
            omits_disk_stalls: allows(FaultKind::DiskStall) && can_stall,
            omits_resets: faults > 0
                && seen.has_connections
                && !space.faults.is_restricted
                && !allows(FaultKind::Reset),
            omits_stalled_tasks: allows(FaultKind::Pause)
                && seen.spawning & !reliable != 0
                && assumptions.pause_max.is_none_or(|longest| longest > USUAL_LATENESS),
            has_tasks: seen.spawning != 0,
            omits_drift: seen
                .shortest_wait
                .is_some_and(|wait| seen.lag == u32::MAX || wait.as_micros() <= seen.lag.into()),
            retries_max: seen.has_folded_retries.then_some(space.retries_max),
        }
    }

    /// The runs inside the assumptions that it does not cover.
    pub fn excluded(&self) -> Vec<Exclusion> {
        let slow_links = self.omits_slow_links.then_some(Exclusion::SlowLinks);
        let disk_stalls = self.omits_disk_stalls.then_some(Exclusion::DiskStalls);
        let resets = self.omits_resets.then_some(Exclusion::Resets);
        let drift = self.omits_drift.then_some(Exclusion::Drift);
        let stalled_tasks = self.omits_stalled_tasks.then_some(Exclusion::StalledTasks);
        let retries = self.retries_max.map(Exclusion::Retries);
        [retries, slow_links, disk_stalls, resets, stalled_tasks, drift].into_iter().flatten().collect()
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exclusion {
    SlowLinks,
    DiskStalls,
    Resets,
    StalledTasks,
    Drift,
    /// With the most that may wait.
    Retries(u8),
}

impl Exclusion {
    pub fn noun(self) -> Text {
        match self {
            Exclusion::SlowLinks => FaultKind::SlowLink.name(2),
            Exclusion::DiskStalls => FaultKind::DiskStall.name(2),
            Exclusion::Resets => FaultKind::Reset.name(2),
            Exclusion::StalledTasks => {
                let lateness = USUAL_LATENESS.short();
                say!("background tasks that start over {lateness} late", "后台任务推迟 {lateness} 以上才启动")
            }
            Exclusion::Drift => Text::new("timers that drift apart as latency adds up", "延迟累积导致的定时器错位"),
            Exclusion::Retries(most) => say!("over {most} queued retries", "超过 {most} 个重试同时排队"),
        }
    }
}
