//! The bounds that a program's author has not written. They keep a search small, and excuse no violation.

use super::execution::Setup;
use super::reasons::Excluded;
use super::search::Search;
use crate::counterexample::Found;
use faultline_scenario::assumed::Assumed;
use faultline_text::{Text, counted, say};

/// Which of a search's bounds are only defaults.
#[derive(Clone, Copy, Default)]
pub(super) struct Defaults {
    faults: bool,
    actions: bool,
}

impl Defaults {
    pub fn has_actions(self) -> bool {
        self.actions
    }

    /// For a search of a program with all the assumed faults.
    pub fn of(setup: &Setup) -> Defaults {
        let Some(system) = setup.system() else { return Defaults::default() };
        let is_in_link = setup.scenario.assumed.iter().any(|assumed| matches!(assumed, Assumed::Faults(_)));
        Defaults { faults: system.assumed.faults.is_none() && !is_in_link, actions: system.assumed.actions.is_none() }
    }
}

impl Setup {
    /// A counterexample's faults and its actions.
    pub(super) fn amounts(&self, found: &Found) -> (u8, u8) {
        let actions = self.space.actions_in(&found.added);
        (self.space.count(&found.added).saturating_sub(actions.saturating_sub(self.space.free_actions)), actions)
    }

    /// Whether all that it exceeds is the default number of actions.
    pub(super) fn has_only_more_actions(&self, found: &Found) -> bool {
        self.defaults.actions && self.amounts(found).0 <= self.space.budget.in_all()
    }

    fn exceeds_only_defaults(&self, excluded: &Excluded) -> bool {
        let (_, actions) = self.amounts(&excluded.found);
        let has_assumed_actions = self.defaults.actions || actions <= self.space.free_actions;
        excluded.has_only_more_faults() && self.defaults.faults && has_assumed_actions
    }

    /// For a counterexample that exceeds a default: how an author can make that an assumption.
    pub(super) fn default_advice(&self, found: &Found) -> Text {
        let (faults, _) = self.amounts(found);
        let (name, noun, most) = match self.space.budget.in_all() {
            most if faults > most => ("faults", Text::new("fault", "故障"), most),
            _ => ("actions", Text::new("action", "动作"), self.space.free_actions),
        };
        let amount = counted(most.into(), &noun.en);
        say!(
            "The program states no limit. If it only has to survive {amount}, write assume({name}={most}).",
            "程序没有声明上限。如果只需要承受 {most} 个{}，请写 assume({name}={most})。",
            noun.zh
        )
    }
}

impl Search {
    /// Once no counterexample within the default number of faults can turn up, one with more takes its place.
    pub(super) fn accept_more_faults(&mut self) {
        for index in 0..self.findings.0.len() {
            let finding = &self.findings.0[index];
            let mut all = finding.with_more_faults.iter().chain(&finding.beyond);
            let excluded = all.find(|excluded| self.setup.exceeds_only_defaults(excluded));
            if let Some(found) = excluded.filter(|_| finding.counterexample.is_none()).map(|it| it.found.clone()) {
                self.findings.accept(&self.setup, self.planner.scope, index, found);
                self.findings.0[index].exceeds_default = true;
            }
        }
    }
}
