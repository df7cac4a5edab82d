//! A proof with one fault, one action and short outages, for a program whose full proof is slow.
//!
//! Most states come from overlapping actions, and from the retries that pile up while a fault lasts. This proof leaves those
//! out, so it is soon done, and the search then goes on.

use super::exceptions::Stated;
use super::search::Search;
use crate::checker::{Checker, Limits, Proof};
use crate::fault_space::FaultSpace;
use faultline_sim::time::Span;
use faultline_text::{Text, say};

/// Its budget is one part in this many of the model checker's.
const SHARE: u64 = 4;
const SLICE: u64 = 200;

/// Narrower assumptions.
pub(super) struct Narrower {
    space: FaultSpace,
    /// As a program writes them.
    pub call: String,
    /// Whether they limit the length of faults.
    pub has_limits: bool,
}

#[derive(Default)]
pub(super) struct NarrowProof {
    /// Once it has begun.
    assumptions: Option<Narrower>,
    checker: Option<Checker>,
}

impl Narrower {
    /// `None` if the assumptions are as narrow already. `wait` is the design's shortest.
    pub fn of(space: &FaultSpace, wait: Option<Span>) -> Option<Narrower> {
        let mut narrow = space.clone().with_at_most(1);
        let mut arguments = Vec::new();
        if space.budget.in_all() > 1 {
            arguments.push("faults=1".to_owned());
        }
        if space.free_actions > 1 {
            narrow.free_actions = 1;
            arguments.push("actions=1".to_owned());
        }

        let unlimited = arguments.len();
        let assumptions = &mut narrow.assumptions;
        for (name, limit) in [
            ("max_pause", &mut assumptions.pause_max),
            ("max_delay", &mut assumptions.delay_max),
            ("max_downtime", &mut assumptions.downtime_max),
        ] {
            if let Some(wait) = wait.filter(|wait| limit.is_none_or(|limit| limit > *wait)) {
                let millis = wait.as_micros().div_ceil(1_000);
                *limit = Some(Span::millis(millis));
                arguments.push(format!("{name}={}", as_code(millis)));
            }
        }

        let call = format!("assume({})", arguments.join(", "));
        (!arguments.is_empty()).then_some(Narrower { space: narrow, call, has_limits: arguments.len() > unlimited })
    }
}

impl NarrowProof {
    pub fn is_running(&self) -> bool {
        self.checker.as_ref().is_some_and(|checker| !checker.is_done())
    }

    pub fn work(&self) -> u64 {
        self.checker.as_ref().map_or(0, Checker::work)
    }
}

impl Search {
    /// It begins if the model checker has had its early turn without a proof for one fault.
    pub(super) fn consider_narrow_proof(&mut self) {
        let Some(checker) = self.checker.as_ref().filter(|_| self.narrow.assumptions.is_none()) else { return };
        let space = &self.setup.space;
        let limits = self.options.checker;
        let is_slow = checker.is_done() || checker.work() >= self.early_check_max();
        let applies = self.setup.is_strict && space.budget.in_all() > 0 && checker.can_prove();
        if !is_slow || !applies || !self.lacks_proof(1) || self.is_proved_within_bounds() {
            return;
        }

        // With only fewer faults, it would repeat what the model checker is doing.
        let narrower = Narrower::of(space, checker.shortest_wait());
        let Some(narrower) = narrower.filter(|it| it.has_limits || space.free_actions > 1) else { return };
        let limits = Limits { work_max: limits.work_max / SHARE, ..limits };
        let open = self.open().collect();
        let checker = Checker::new(&self.setup.scenario, &self.setup.properties, open, narrower.space.clone(), limits);
        self.narrow = NarrowProof { assumptions: Some(narrower), checker: Some(checker) };
    }

    pub(super) fn prove_narrowly(&mut self) {
        let Some(checker) = &mut self.narrow.checker else { return };
        checker.advance(SLICE);
        self.findings.adopt(&self.setup, self.planner.scope, checker);
    }

    /// The narrower assumptions and the proofs, if they verify every property that lacks a proof for one fault.
    pub(super) fn narrow_proofs(&self) -> Option<(&Narrower, Vec<Proof>)> {
        let proofs = self.open_proofs(self.narrow.checker.as_ref().filter(|checker| checker.is_done())?, 1)?;
        self.narrow.assumptions.as_ref().filter(|_| self.lacks_proof(1) && !self.has_counterexample()).zip(Some(proofs))
    }

    /// That result, with what it leaves out.
    pub(super) fn narrow_result(&self) -> Option<Text> {
        let (Narrower { call, .. }, proofs) = self.narrow_proofs()?;
        let proofs: Vec<Stated> = proofs.into_iter().map(Stated::Timed).collect();
        let exceptions = self.exceptions(&proofs).clause();
        Some(say!("Verified only with {call}{exceptions}.", "仅在 {call} 下已验证{}。", exceptions.zh))
    }
}

fn as_code(millis: u64) -> String {
    if millis.is_multiple_of(1_000) { format!("seconds({})", millis / 1_000) } else { format!("ms({millis})") }
}
