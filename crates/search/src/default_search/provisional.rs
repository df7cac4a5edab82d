//! What a search of a fix can say within seconds, while the other stages go on.

use super::brief::proved_faults;
use super::exceptions::Stated;
use super::schedule::Work;
use super::search::Search;
use crate::checker::Checker;
use faultline_scenario::program::{NO_ERRORS, warnings};
use faultline_text::{Text, say};

/// Proofs go first after this much [work](Search::work), which takes about half a second whatever the budget is.
const FIRST_PROOF_WORK: u64 = 400_000;

/// What the model checker has shown in its early turn.
pub(super) enum EarlyResult {
    /// With at least one fault.
    Proof(Text),
    ProofWithoutFaults(Text),
    /// Why it can prove nothing. The abstraction may still do so.
    Gap(Text),
}

impl Search {
    /// A design that has survived its first runs is probably a fix, whose author should not wait for all the other stages.
    pub(super) fn work_towards_first_proof(&self) -> Option<Work> {
        if !self.setup.is_strict || self.work() < FIRST_PROOF_WORK || self.has_counterexample() {
            return None;
        }

        if self.any_faults.is_beginning() {
            return Some(Work::Prove);
        }
        if self.wants_check() && self.spent.early_check.is_none() && self.checker_work() < self.early_check_max() {
            return Some(Work::CheckEarly);
        }
        if self.narrow.is_running() {
            return Some(Work::ProveNarrowly);
        }

        // Only the abstraction can prove a design that compares clock readings.
        let has_proof = || matches!(self.early_result, Some(EarlyResult::Proof(_))) || self.narrow_proofs().is_some();
        (self.any_faults.may_prove_soon() && !has_proof()).then_some(Work::Prove)
    }

    pub(super) fn early_result_of(&self, checker: &Checker) -> Option<EarlyResult> {
        if let Some(proof) = self.timed_proof(checker, 1) {
            return Some(EarlyResult::Proof(proof));
        }

        let gap = checker.gap().map(|gap| say!("No violation. {gap}", "未发现违反。{}", gap.zh));
        self.timed_proof(checker, 0).map(EarlyResult::ProofWithoutFaults).or(gap.map(EarlyResult::Gap))
    }

    /// The best proof, with what it leaves out. The rest of the search can still widen or withdraw it. A property that has
    /// seen nothing so far has no useful one.
    pub(super) fn result_so_far(&self) -> Option<Text> {
        if self.has_counterexample() {
            return None;
        }

        let timed = self.checker.as_ref().and_then(|checker| self.timed_proof(checker, 1));
        let others = || self.narrow_result().or_else(|| self.untimed_proof());
        let result = timed.or_else(|| match &self.early_result {
            Some(EarlyResult::Proof(proof)) => Some(proof.clone()),
            Some(EarlyResult::ProofWithoutFaults(proof)) => others().or_else(|| Some(proof.clone())),
            Some(EarlyResult::Gap(gap)) if !self.any_faults.may_prove_soon() => others().or_else(|| Some(gap.clone())),
            _ => others(),
        });
        result.filter(|_| warnings(&self.setup.scenario, true).is_empty())
    }

    /// Of all the open properties, with at least this many faults.
    fn timed_proof(&self, checker: &Checker, faults: u8) -> Option<Text> {
        let proofs = self.open_proofs(checker, faults)?;
        let faults = proved_faults(false, proofs.iter().map(|proof| proof.faults).min()?);
        let limits = self.stated_exceptions(&proofs.into_iter().map(Stated::Timed).collect::<Vec<_>>()).clause();
        Some(say!("Verified {faults}{limits}.", "{faults:#}时已验证{}。", limits.zh))
    }

    /// Of the first invariant that has one.
    fn untimed_proof(&self) -> Option<Text> {
        let mut own = self.setup.properties.iter().enumerate().filter(|(_, property)| property.id != NO_ERRORS);
        let (title, proof) =
            own.find_map(|(index, it)| Some((&it.title, Stated::Untimed(self.provisional_proof(index)?))))?;
        let faults = proved_faults(self.is_unlimited(proof), self.setup.space.budget.in_all());
        let limits = self.exceptions(&[proof]).clause();
        Some(say!("“{title}” is verified {faults}{limits}.", "“{title:#}”在{faults:#}时已验证{}。", limits.zh))
    }
}
