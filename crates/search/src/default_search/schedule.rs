//! How the default search divides its budget among timed runs, random walks and the model checker.

use super::planner::Section;
use super::search::Search;

/// A step of a timed run costs about as much as this many transitions of the model checker.
pub(super) const STEP_COST: u64 = 2;

/// In steps.
#[derive(Default)]
pub(super) struct Spent {
    pub singles: u64,
    pub pairs: u64,
    pub walks: u64,
    pub beyond: u64,
}

#[derive(Clone, Copy)]
pub(super) enum Work {
    Run(Section),
    Walk,
    Check,
}

impl Search {
    /// How much of the timed search's budget is used. The walks for a deliberate mistake have their own.
    pub fn steps(&self) -> u64 {
        let Spent { singles, pairs, walks, beyond } = self.spent;
        singles + pairs + beyond + if self.walks_for_mistake { 0 } else { walks }
    }

    /// Single faults have the first quarter of the budget to themselves. The model checker follows, and then singles, pairs
    /// and walks share the rest evenly. Faults beyond the assumptions get an eighth throughout. Walks for a deliberate mistake
    /// begin early, because it often takes several elections to show.
    pub(super) fn next_work(&self) -> Option<Work> {
        let Spent { singles, pairs, walks, beyond } = &self.spent;
        let quarter = self.request.steps_max / 4;
        let has_budget = self.steps() < self.steps_max();
        let is_planned = has_budget && (self.planner.has(Section::Singles) || self.wants(Section::Pairs));
        let has_walks = self.walker.is_some() && (has_budget || self.walks_for_mistake);

        if has_walks && self.walks_for_mistake && (self.steps() >= quarter / 8 || !is_planned) {
            return Some(Work::Walk);
        }

        let is_checker_due = self.steps() >= quarter || self.checker.is_some() || !(is_planned || has_walks);
        if self.wants_check() && is_checker_due && !(is_planned && self.checker_yields()) {
            return Some(Work::Check);
        }

        let has_extra = has_budget && self.wants(Section::Extra) && self.work() < self.work_max();
        let singles = singles.saturating_sub(quarter);
        if has_budget && self.wants_beyond() && (!(is_planned || has_walks) || beyond * 8 < self.steps()) {
            Some(Work::Run(Section::Beyond))
        } else if has_walks && (*walks < singles.max(*pairs) || !is_planned) {
            Some(Work::Walk)
        } else if !is_planned {
            has_extra.then_some(Work::Run(Section::Extra))
        } else if self.wants(Section::Pairs) && (*pairs < singles || !self.planner.has(Section::Singles)) {
            Some(Work::Run(Section::Pairs))
        } else {
            Some(Work::Run(Section::Singles))
        }
    }

    /// For the sections with pairs, which a proof makes unnecessary.
    ///
    /// They are skipped even where they would cover one of the gaps in the [checker](crate::checker)'s model.
    pub(super) fn wants(&self, section: Section) -> bool {
        self.planner.has(section) && !self.is_verified()
    }

    fn wants_beyond(&self) -> bool {
        self.planner.has(Section::Beyond)
            && self.spent.beyond < self.request.steps_max / 4
            && self.findings.unsettled_beyond(&self.setup).contains(&true)
    }

    fn wants_check(&self) -> bool {
        self.checker.as_ref().map_or(self.is_checkable, |checker| !checker.is_done())
    }

    /// A proof may not finish, so after two fifths of its budget it waits until the plan has.
    fn checker_yields(&self) -> bool {
        self.checker.as_ref().is_some_and(|checker| checker.work() >= self.options.checker.work_max / 5 * 2)
    }

    /// Whether the model checker and the plan have together used the checker's budget.
    pub(super) fn is_checker_spent(&self) -> bool {
        self.checker_yields() && self.work() >= self.options.checker.work_max
    }

    /// The plan for a user's program may take twice the budget, so that it usually finishes.
    fn steps_max(&self) -> u64 {
        self.request.steps_max.saturating_mul(if self.setup.scenario.own_source().is_some() { 2 } else { 1 })
    }

    /// All that has been done, in transitions of the model checker.
    pub(super) fn work(&self) -> u64 {
        let Spent { singles, pairs, walks, beyond } = self.spent;
        (singles + pairs + walks + beyond) * STEP_COST + self.checker.as_ref().map_or(0, |checker| checker.work())
    }

    /// How much of the budget is used, in percent. A search may end before it has used all of it.
    pub fn percent_spent(&self) -> u8 {
        let timed = self.steps_max().saturating_mul(STEP_COST);
        let budget = if self.is_checkable { timed.max(self.work_max()) } else { timed };
        (self.work().saturating_mul(100) / budget.max(1)).min(100) as u8
    }

    fn work_max(&self) -> u64 {
        self.options.checker.work_max.max(self.request.steps_max.saturating_mul(STEP_COST))
    }
}
