//! The model checker's turns, and what it and the abstraction have proved so far.

use super::execution::Setup;
use super::report::Status;
use super::search::Search;
use crate::checker::{Checker, End, Proof, Statistics};
use faultline_check::PropertyKind;

/// The model checker does this much work at a time.
const CHECKER_SLICE: u64 = 200;
/// Its early turn takes one part in this many of its budget.
const EARLY_CHECK_SHARE: u64 = 64;

impl Search {
    pub(super) fn check(&mut self) {
        let Setup { scenario, properties, space, .. } = &self.setup;
        let is_spent = self.is_checker_spent();
        let open = self.open().collect();
        let checker = self
            .checker
            .get_or_insert_with(|| Checker::new(scenario, properties, open, space.clone(), self.options.checker));
        if is_spent && !checker.is_done() {
            return checker.stop(End::Work);
        }

        checker.advance(CHECKER_SLICE);
        self.findings.adopt(&self.setup, self.planner.scope, checker);
        if !self.lacks_proof(1) {
            self.planner.note_single_fault_proof();
        }
        self.consider_narrow_proof();
    }

    /// The checker starts again after the proof for any number of faults, with only the properties that are left.
    pub(super) fn check_early(&mut self) {
        self.check();
        let work_max = self.early_check_max();
        if let Some(checker) = self.checker.take_if(|checker| checker.is_done() || checker.work() >= work_max) {
            self.spent.early_check = Some(checker.work());
            self.early_result = self.early_result_of(&checker);
        }
    }

    pub(super) fn early_check_max(&self) -> u64 {
        self.options.checker.work_max / EARLY_CHECK_SHARE
    }

    /// The proofs of the open properties, if each has one with at least this many faults.
    pub(super) fn open_proofs(&self, checker: &Checker, faults: u8) -> Option<Vec<Proof>> {
        let mut proofs = Vec::new();
        for ((property, result), is_open) in self.setup.properties.iter().zip(checker.results()).zip(self.open()) {
            if is_open && property.kind != PropertyKind::Sometimes {
                proofs.push(result.proof.filter(|proof| proof.faults >= faults)?);
            }
        }
        Some(proofs)
    }

    /// The proof of a property with the most faults.
    pub(super) fn proof(&self, index: usize) -> Option<Proof> {
        self.checker.as_ref()?.results()[index].proof
    }

    /// Whether the model checker has verified a property for all faults inside the assumptions.
    fn is_proved(&self, index: usize) -> bool {
        self.proof(index).is_some_and(|proof| proof.faults == self.setup.space.budget.in_all())
    }

    /// A proof that nothing has refuted so far. A narrow one verifies nothing.
    pub(super) fn provisional_proof(&self, index: usize) -> Option<&faultline_abstraction::Proof> {
        let proof = self.any_faults.proof(&self.setup, index)?;
        (!proof.is_narrow && !self.findings.0[index].is_refuted()).then_some(proof)
    }

    /// A run that exceeds its bounds can still refute it, so one with bounds counts only once the search is over. So does one of
    /// a property that a crash may only deceive.
    pub(super) fn any_faults_proof(&self, index: usize) -> Option<&faultline_abstraction::Proof> {
        let is_final = |proof: &faultline_abstraction::Proof| !proof.is_bounded() && !self.setup.has_tally[index];
        self.provisional_proof(index).filter(|proof| is_final(proof) || self.status != Status::Searching)
    }

    /// For each property, whether it is neither settled nor verified for any number of faults.
    pub(super) fn open(&self) -> impl Iterator<Item = bool> {
        (0..).zip(&self.findings.0).map(|(index, it)| !it.is_settled() && self.any_faults_proof(index).is_none())
    }

    /// Whether every property is settled, or verified for all faults inside the assumptions.
    pub(super) fn is_verified(&self) -> bool {
        self.checker.is_some() && (0..).zip(self.open()).all(|(index, is_open)| !is_open || self.is_proved(index))
    }

    /// How far the model checker has got, if it has begun. If a proof for any number of faults has left it nothing to
    /// do, the figures are that proof's.
    pub fn statistics(&self) -> Option<Statistics> {
        let own = self.checker.as_ref()?.statistics();
        Some(match self.any_faults_proof(0).filter(|_| own.states == 0) {
            Some(it) => Statistics {
                states: it.states,
                transitions: it.transitions,
                depth: it.depth,
                memory_bytes: it.memory_bytes,
                ..own
            },
            None => own,
        })
    }
}
