//! The stage that proves a program's invariants for any number of faults, and replays what its abstraction violates.

use super::execution::Setup;
use super::findings::Findings;
use super::planner::Scope;
use crate::checker::Limits;
use faultline_abstraction::{Budget, Design, Proof, Prover, Suspect};
use faultline_check::{Property, PropertyKind};
use faultline_scenario::program::NO_ERRORS;
use faultline_sim::time::Instant;
use faultline_text::{Text, say};

/// Its budget, in its own transitions, for two steps of the timed runs' budget.
const WORK_PER_TWO_STEPS: u64 = 3;
/// A smaller budget would not repay the setup.
const STEPS_MIN: u64 = 1_000;
const BEGINNING_SHARE: u64 = 64;
const FIRST_PROOF_SHARE: u64 = 8;
/// A proof's bounds are widened until one part in this many of its budget is used.
const REFINEMENT_SHARE: u64 = 2;

#[derive(Default)]
pub(super) struct AnyFaults {
    /// Zero if the stage does not apply.
    pub work_max: u64,
    pub work: u64,
    is_done: bool,
    prover: Option<Prover>,
    /// It is replayed after the sampler has had its turn, whose counterexamples are simpler.
    suspect: Option<Suspect>,
    proof: Option<Proof>,
    /// Each invariant whose suspect no run has confirmed, with the reason.
    suspicions: Vec<(usize, Text)>,
    /// Why the others have no proof.
    obstacle: Option<Text>,
    /// Whether that is only the number of states.
    pub is_too_large: bool,
}

impl AnyFaults {
    pub fn new(setup: &Setup, steps_max: u64) -> AnyFaults {
        let applies = setup.is_program() && steps_max >= STEPS_MIN;
        AnyFaults {
            work_max: if applies { (steps_max / 2).saturating_mul(WORK_PER_TWO_STEPS) } else { 0 },
            ..AnyFaults::default()
        }
    }

    pub fn is_pending(&self) -> bool {
        (self.work_max > 0 && !self.is_done) || self.suspect.is_some()
    }

    /// Whether it has done so little that it may go before the sampler. Small proofs end within this time.
    pub fn is_beginning(&self) -> bool {
        self.is_pending() && self.suspect.is_none() && self.work < self.work_max / BEGINNING_SHARE
    }

    /// Whether it has no proof yet, and has done so little that one would still come within seconds.
    pub fn may_prove_soon(&self) -> bool {
        let has_proof = self.proof.as_ref().is_some_and(|proof| !proof.is_narrow);
        self.is_pending() && self.suspect.is_none() && !has_proof && self.work < self.work_max / FIRST_PROOF_SHARE
    }

    /// Whether it is past its beginning, with no suspect and at most a narrow proof.
    pub fn is_long(&self) -> bool {
        !self.is_beginning()
            && self.suspect.is_none()
            && self.prover.as_ref().is_some_and(|prover| prover.proof().is_none_or(|proof| proof.is_narrow))
    }

    /// The states so far, while it runs.
    pub fn states(&self) -> Option<u64> {
        self.prover.as_ref().map(Prover::states)
    }

    pub fn proof(&self, setup: &Setup, index: usize) -> Option<&Proof> {
        self.proof.as_ref().filter(|proof| proof.properties & bit(setup, setup.properties[index]) != 0)
    }

    /// Why an invariant has no proof. It continues a sentence after a colon.
    pub fn reason(&self, index: usize) -> Option<&Text> {
        let suspicion = self.suspicions.iter().find(|(own, _)| *own == index);
        suspicion.map(|(_, reason)| reason).or(self.obstacle.as_ref())
    }

    pub fn advance(&mut self, setup: &Setup, scope: Scope, findings: &mut Findings, limits: Limits) {
        if let Some(suspect) = self.suspect.take() {
            return self.replay(setup, scope, findings, &suspect);
        }
        let Some(prover) = &mut self.prover else {
            self.prover = self.begin(setup, findings, limits);
            self.is_done = self.prover.is_none();
            return;
        };

        self.suspect = prover.advance();
        self.work = prover.work();
        self.proof = prover.proof().cloned();
        if let Some(prover) = self.prover.take_if(|prover| prover.is_done()) {
            self.is_done = true;
            self.obstacle = prover.obstacle().cloned();
            self.is_too_large = prover.is_too_large();
        }
    }

    fn begin(&self, setup: &Setup, findings: &Findings, limits: Limits) -> Option<Prover> {
        let open = setup.properties.iter().zip(findings.unsettled());
        let open: Vec<_> = open.filter(|(it, is_open)| *is_open && it.kind == PropertyKind::Always).collect();
        if open.iter().all(|(property, _)| property.id == NO_ERRORS) {
            return None;
        }

        let Setup { topology, space, scenario, .. } = setup;
        let design = Design::of(topology, &space.assumptions, space.free_actions, Instant::START + scenario.until)?;
        let properties = open.iter().fold(0, |bits, (property, _)| bits | bit(setup, property));
        let mut budget = Budget::of(self.work_max);
        budget.refinement_work = self.work_max / REFINEMENT_SHARE;
        budget.states = limits.states_max;
        budget.memory_bytes = limits.memory_bytes_max;
        Some(Prover::new(design, properties, budget))
    }

    fn replay(&mut self, setup: &Setup, scope: Scope, findings: &mut Findings, suspect: &Suspect) {
        let violated = setup.properties.iter().enumerate().filter(|(_, it)| suspect.properties & bit(setup, it) != 0);
        for (index, property) in violated {
            let is_open = findings.0[index].counterexample.is_none();
            if is_open && !findings.replay(setup, scope, index, &suspect.faults, suspect.end) {
                self.suspicions.push((index, unconfirmed(property, suspect)));
            }
        }
    }
}

/// The abstraction numbers properties in the order of the source.
fn bit(setup: &Setup, property: &Property) -> u32 {
    setup.scenario.protocol.properties().iter().position(|it| it.id == property.id).map_or(0, |position| 1 << position)
}

fn unconfirmed(Property { title, .. }: &Property, suspect: &Suspect) -> Text {
    let line = suspect.line;
    match suspect.clock.or(suspect.wait) {
        Some(line) => say!(
            "“{title}” may rely on timing, such as that of line {line}. A fencing token or a version check works without it.",
            "“{title:#}”可能依赖时序，例如第 {line} 行的时长或时刻。fencing token 或版本号校验不依赖时序。"
        ),
        None => say!(
            "“{title}” may be violated at line {line} by some order of messages and restarts, although no run has shown that. Check that handlers are idempotent and reject stale requests.",
            "在消息和重启的某种顺序下，执行到第 {line} 行时“{title:#}”可能不成立，但尚未在运行中复现。请检查处理函数是否幂等、是否拒绝过期的请求。"
        ),
    }
}
