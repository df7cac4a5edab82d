//! The faults that a search may add to a run. The plan, the sampler and the model checker share this one definition.

use crate::budget::{Allowance, Budget};
use crate::threshold::with_duration;
use faultline_protocol::Assumptions;
use faultline_protocol::assumptions::DUPLICATES;
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_scenario::assumptions::{Breach, breach, free_actions};
use faultline_scenario::program::PREEMPT;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::Anchor;
use faultline_sim::schedule::Scheduled;
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;

/// The kinds that a link can express, but that a user's budget cannot name.
const CONTINUOUS: [FaultKind; 3] = [FaultKind::SlowLink, FaultKind::DiskStall, FaultKind::ClockRate];

#[derive(Clone)]
pub(crate) struct FaultSpace {
    /// Its number of faults is the budget's.
    pub assumptions: Assumptions,
    pub budget: Budget,
    /// Whether the user has chosen the kinds, so that no other is tried.
    pub is_restricted: bool,
    /// How many actions a run may have before each further one counts as a fault.
    pub free_actions: u8,
    actions: &'static [&'static str],
}

/// Whether a fault only chooses the order of steps inside a `Database`.
pub(crate) fn is_preemption(fault: &Fault) -> bool {
    matches!(fault, Fault::CustomFault { key: PREEMPT, .. })
}

/// Whether a fault only chooses which message a node handles first when its pause ends.
fn orders_inbox(fault: &Fault, faults: &[Fault]) -> bool {
    let Fault::First { action: Scheduled::Arrives(message), .. } = fault else { return false };
    faults.iter().any(|other| matches!(other, Fault::Pause { node, .. } if *node == message.to))
}

impl FaultSpace {
    /// Every kind of fault inside the scenario's assumptions, and at most this many in a run.
    pub fn assumed(scenario: &Scenario, topology: &Topology, faults_max: u8) -> FaultSpace {
        let mut assumptions = in_force(scenario, topology);
        let mut kinds = [&FaultKind::ALL[..], &CONTINUOUS].concat();
        // A protocol in Rust gets resets only on request: its assumptions were not written for them.
        if !scenario.protocol.source().is_some_and(|source| source.has_connections(&scenario.values)) {
            kinds.retain(|kind| *kind != FaultKind::Reset);
        }
        let budget = Budget::up_to(assumptions.faults.min(faults_max), &kinds);
        assumptions.faults = budget.in_all();

        FaultSpace {
            assumptions,
            budget,
            is_restricted: false,
            free_actions: free_actions(scenario, topology).unwrap_or(0),
            actions: scenario.protocol.requests(),
        }
    }

    /// With at most this many faults, of the same kinds.
    pub fn with_at_most(mut self, faults: u8) -> FaultSpace {
        let kinds: Vec<FaultKind> = self.budget.allowances().iter().map(|allowance| allowance.kind).collect();
        self.budget = Budget::up_to(self.budget.in_all().min(faults), &kinds);
        self.assumptions.faults = self.budget.in_all();
        self
    }

    /// With pauses, delays and partitions of up to this length, whatever the assumptions say.
    pub fn lasting_up_to(mut self, longest: Span) -> FaultSpace {
        self.assumptions.pause_max = Some(longest);
        self.assumptions.delay_max = Some(longest);
        self
    }

    /// Only the faults that a user has named. They count as inside the assumptions.
    pub fn restricted_to(mut self, chosen: &Budget) -> FaultSpace {
        let (restarts, faults): (Vec<Allowance>, Vec<Allowance>) =
            chosen.allowances().iter().partition(|allowance| allowance.kind == FaultKind::Restart);
        let names = |kind| faults.iter().any(|allowance| allowance.kind == kind);

        let is_unnamed = |node: &_| faults.iter().all(|allowance| allowance.node != Some(*node));
        self.assumptions.clients.retain(is_unnamed);
        self.assumptions.reliable.retain(is_unnamed);
        let kind_of = |key| if key == DUPLICATES { FaultKind::Duplicate } else { FaultKind::CustomFault };
        self.assumptions.excluded.retain(|key| !names(kind_of(*key)));

        // A crash that is chosen without a restart may be permanent.
        if restarts.is_empty() && (names(FaultKind::Crash) || names(FaultKind::PowerLoss)) {
            self.assumptions.stops = self.assumptions.stops.max(chosen.in_all());
        }

        // Restarts are free.
        let budget = Budget::new(faults, chosen.in_all());
        self.assumptions.faults = budget.in_all();
        FaultSpace { budget, is_restricted: true, free_actions: 0, ..self }
    }

    pub fn has_kind(&self, kind: FaultKind) -> bool {
        self.budget.allowances().iter().any(|allowance| allowance.kind == kind)
    }

    /// Whether a custom fault is an operation of the workload.
    pub fn is_action(&self, key: &str) -> bool {
        self.actions.contains(&key)
    }

    /// Whether a fault only postpones a client's next request.
    pub fn is_postponement(&self, fault: &Fault) -> bool {
        let Fault::Pause { node, injection_point: InjectionPoint::Before(Anchor::Fires(_)), .. } = fault else {
            return false;
        };
        self.assumptions.clients.contains(node)
    }

    /// How many faults these are. Recoveries, postponements, choices, preemptions, the order in which a paused node resumes and the
    /// first actions are free.
    pub fn count(&self, faults: &[Fault]) -> u8 {
        let is_free = |fault: &Fault| {
            let orders_steps = fault.is_free_choice() || is_preemption(fault) || orders_inbox(fault, faults);
            fault.is_recovery() || self.is_postponement(fault) || orders_steps
        };
        let counted = faults.iter().filter(|fault| !is_free(fault)).count();
        let free = self.actions_in(faults).min(self.free_actions);
        (counted - usize::from(free)).min(u8::MAX.into()) as u8
    }

    pub fn actions_in(&self, faults: &[Fault]) -> u8 {
        let is_action = |fault: &&Fault| matches!(fault, Fault::CustomFault { key, .. } if self.is_action(key));
        faults.iter().filter(is_action).count().min(u8::MAX.into()) as u8
    }

    /// Why the assumptions exclude these faults, whether or not they end.
    pub fn breach(&self, faults: &[Fault]) -> Option<Breach> {
        let most = self.assumptions.faults;
        let too_many = (self.count(faults) > most).then_some(Breach::TooManyFaults(most));
        faults.iter().find_map(|fault| breach(&self.assumptions, fault)).or(too_many)
    }

    /// All the reasons, with their number first.
    pub fn breaches(&self, faults: &[Fault]) -> Vec<Breach> {
        let mut all = Vec::new();
        // One node can break several assumptions with several faults, and granting one of them grants the others.
        for part in faults.chunks(1).chain([faults]).filter(|part| self.breach(part).is_some()) {
            let mut granted = self.clone();
            let mut latest = None;
            while let Some(breach) = granted.breach(part).filter(|breach| latest != Some(*breach)) {
                if !all.contains(&breach) {
                    all.insert(if matches!(breach, Breach::TooManyFaults(_)) { 0 } else { all.len() }, breach);
                }
                breach.grant(&mut granted.assumptions);
                latest = Some(breach);
            }
        }
        all
    }

    /// Whether a fault commits this breach by itself.
    pub fn is_culprit(&self, fault: &Fault, breach: Breach) -> bool {
        self.breaches(std::slice::from_ref(fault)).contains(&breach)
    }

    /// If the breach is that of a longest length: with the faults that commit it cut to that length.
    pub fn shortened(&self, faults: &[Fault], breach: Breach) -> Vec<Fault> {
        let mut shorter = faults.to_vec();
        if let Breach::LongPause(longest) | Breach::LongDelay(longest) = breach {
            for index in (0..faults.len()).filter(|index| self.is_culprit(&faults[*index], breach)) {
                shorter = with_duration(&shorter, index, longest);
            }
        }
        shorter
    }

    /// Whether the user's choice of kinds, if there is one, allows these faults together.
    pub fn is_chosen(&self, faults: &[Fault]) -> bool {
        !self.is_restricted || self.budget.allows(faults)
    }

    pub fn contains(&self, faults: &[Fault]) -> bool {
        self.is_chosen(faults) && self.breach(faults).is_none()
    }
}
