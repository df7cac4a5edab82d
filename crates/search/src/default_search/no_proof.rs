//! Why a search has no proof, and the change that is most likely to give one.

use super::narrow::Narrower;
use super::search::Search;
use crate::brief::NextStep;
use crate::checker::{Checker, End};
use crate::request::LONGER_FACTOR;
use crate::verdicts::Verdicts;
use faultline_text::{Text, say};

const TOO_LARGE: Text = Text::new(
    "No proof: this workload has too many states with the assumed faults.",
    "未能证明：在假设的故障下，当前负载的状态太多。",
);
const SMALLER_WORKLOAD: Text =
    Text::new("Try fewer nodes or requests, as far as the bug allows.", "请在仍能触发 bug 的前提下减少节点或请求。");

impl Search {
    /// A longer search is the next step only if it may end in a proof.
    pub(super) fn why_no_proof(&self, verdicts: &Verdicts, longer: Option<NextStep>) -> Option<NextStep> {
        let checker = self.checker.as_ref()?;
        if longer.is_some() && checker.may_finish_with(LONGER_FACTOR) {
            return longer;
        }

        let reason = match self.any_faults_obstacle() {
            Some(obstacle) => say!("No proof: {obstacle}", "未能证明：{}", obstacle.zh),
            None => checker.gap().or_else(|| self.checker_limit()).unwrap_or(TOO_LARGE),
        };
        Some(NextStep::Change(match self.change_for_proof(checker, verdicts) {
            Some(change) => say!("{reason} {change}", "{}{}", reason.zh, change.zh),
            None => reason,
        }))
    }

    /// `None` unless a proof has only run out of room. Every other reason comes with its own advice.
    fn change_for_proof(&self, checker: &Checker, verdicts: &Verdicts) -> Option<Text> {
        if !self.setup.is_program() || self.narrow_proofs().is_some() {
            return None;
        }

        let verified = self.least_verified(verdicts);
        if let Some(faults @ 1..) = verified
            && faults < self.setup.space.budget.in_all()
        {
            return Some(say!(
                "With assume(faults={faults}), it is verified.",
                "写上 assume(faults={faults}) 即可得到证明。"
            ));
        }

        let is_too_large = matches!(checker.statistics().end, Some(End::Work | End::States | End::Memory));
        if !is_too_large || !checker.can_prove() {
            return self.any_faults.is_too_large.then_some(SMALLER_WORKLOAD);
        }
        Some(self.narrower_assumptions(checker, verified.is_some()).unwrap_or(SMALLER_WORKLOAD))
    }

    fn narrower_assumptions(&self, checker: &Checker, is_verified_without_faults: bool) -> Option<Text> {
        let space = &self.setup.space;
        let has_several_actions = space.free_actions > 1;
        if !is_verified_without_faults && !has_several_actions {
            return None;
        }

        let Narrower { call, has_limits, .. } = Narrower::of(space, checker.shortest_wait())?;
        Some(if has_limits {
            say!("Try {call}, which leaves out longer outages.", "可以试试 {call}，但证明不再覆盖更长时间的故障。")
        } else {
            say!("Try {call}.", "可以试试 {call}。")
        })
    }
}
