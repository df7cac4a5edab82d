//! How the default search divides its budget among the plan, the sampler, random walks and the two proofs.

use super::exceptions::Stated;
use super::planner::Section;
use super::sampler::Focus;
use super::search::Search;
use faultline_check::PropertyKind;

/// A step of a timed run costs about as much as this many transitions of the model checker.
pub(super) const STEP_COST: u64 = 2;

/// Without a proof, the sampler takes one step for this many of the budget.
const SAMPLES_SHARE: u64 = 3;
/// The same for the other options of what is unspecified.
const CHOICES_SHARE: u64 = 8;
/// The same for races inside statements.
const RACES_SHARE: u64 = 32;
/// The same for the guided runs, even if the other timed runs have used up the budget.
const GUIDED_SHARE_MIN: u64 = 4;
/// The same for the model checker, once it can only add runs beyond the bounds of a proof for any number of faults.
const BEYOND_BOUNDS_SHARE: u64 = 8;
/// A plan with no more than one part in this many of its pairs left may exceed its budget by as much.
const OVERRUN_SHARE: u64 = 16;

/// In steps of a timed run.
#[derive(Default)]
pub(super) struct Spent {
    pub singles: u64,
    pub lengths: u64,
    pub actions: u64,
    pub pairs: u64,
    pub beyond: u64,
    pub samples: u64,
    pub races: u64,
    pub choices: u64,
    pub guided: u64,
    /// In transitions, once the model checker has had its early turn.
    pub early_check: Option<u64>,
    /// How often the plan has started again.
    pub replans: u8,
}

#[derive(Clone, Copy)]
pub(super) enum Work {
    Run(Section),
    Sample,
    RunLong,
    Load,
    FewerFaults,
    Walk,
    Prove,
    CheckEarly,
    ProveNarrowly,
    Check,
    Race,
    Choose,
    Guided(Focus),
}

impl Search {
    /// How many steps the timed runs have taken.
    pub fn steps(&self) -> u64 {
        let Spent { singles, lengths, actions, pairs, beyond, samples, choices, guided, .. } = self.spent;
        singles + lengths + actions + pairs + beyond + samples + choices + guided
    }

    /// The stages come in the order of how soon they usually find a violation, and of how simple that is.
    pub(super) fn next_work(&self) -> Option<Work> {
        let Spent { singles, lengths, actions, pairs, samples, .. } = self.spent;
        let quarter = self.request.steps_max / 4;
        let has_singles = self.wants(Section::Singles);
        let has_pairs = self.wants(Section::Pairs);
        let first_section =
            [Section::Singles, Section::Lengths, Section::Actions].into_iter().find(|it| self.wants(*it));
        let has_samples = samples < self.samples_max();
        let has_walks = self.wants_walks();

        // A counterexample without any fault is the simplest.
        if self.wants_choices() && self.choices.has_singles() && self.spent.choices < quarter / CHOICES_SHARE {
            return Some(Work::Choose);
        }

        if let Some(work) = self.work_towards_first_proof() {
            return Some(work);
        }

        // Faults beyond the assumptions get an eighth of the plan's steps throughout.
        let has_beyond = self.wants_beyond();
        if has_beyond && self.spent.beyond * 8 < self.planned_steps() {
            return Some(Work::Run(Section::Beyond));
        }

        // A protocol's walks begin early, because timed runs rarely get through several elections. A program's come last,
        // because few of them replay with the faults that it assumes.
        if has_walks && !self.setup.is_program() && self.steps() >= quarter / 8 && self.walks.steps < self.steps() {
            return Some(Work::Walk);
        }

        // A counterexample without a race is easier to reproduce. But a proof leaves races out, so they follow the first one.
        if self.wants_races() && self.has_proof() {
            return Some(Work::Race);
        }

        // The other lengths wait for a proof that may make them unnecessary, unless actions wait for them.
        let is_early = has_singles || self.planner.has(Section::Actions);
        if let Some(section) = first_section.filter(|_| is_early && singles + lengths + actions < quarter) {
            return Some(Work::Run(section));
        }
        // They are few, and likely to violate another property, which saves its proof.
        if has_pairs && self.planner.pairs.has_follow_up() {
            return Some(Work::Run(Section::Pairs));
        }
        if samples >= self.samples_first() && self.any_faults.is_beginning() {
            return Some(Work::Prove);
        }
        if samples >= self.samples_first() && self.long_runs.has_more() {
            return Some(Work::RunLong);
        }
        if samples < self.samples_min() {
            return Some(Work::Sample);
        }
        if self.load.has_more() && (0..).zip(self.open()).any(|(it, is_open)| is_open && self.setup.is_invariant(it)) {
            return Some(Work::Load);
        }
        if self.narrow.is_running() {
            return Some(Work::ProveNarrowly);
        }
        if self.any_faults.is_pending() {
            // A long proof must not hold up a violation that the model checker finds at once.
            let is_due = self.any_faults.is_long() && self.spent.early_check.is_none();
            return Some(if is_due { Work::CheckEarly } else { Work::Prove });
        }
        if self.wants_check() && !((first_section.is_some() || has_pairs) && self.checker_yields()) {
            return Some(Work::Check);
        }
        if let Some(section) = first_section.filter(|_| self.setup.is_program()) {
            return Some(Work::Run(section));
        }
        if self.fewer_faults.is_pending() {
            return Some(Work::FewerFaults);
        }

        // The rest takes turns.
        let turns = [
            (has_singles, singles.saturating_sub(quarter), Work::Run(Section::Singles)),
            (has_pairs, pairs, Work::Run(Section::Pairs)),
            (has_samples, samples.saturating_sub(self.samples_min()), Work::Sample),
            (self.wants_choices(), self.spent.choices, Work::Choose),
            (has_beyond, u64::MAX, Work::Run(Section::Beyond)),
            (has_walks, u64::MAX, Work::Walk),
            (self.wants_races(), u64::MAX, Work::Race),
        ];
        let wanted = turns.into_iter().filter(|(is_wanted, ..)| *is_wanted);
        let turn = wanted.min_by_key(|(_, spent, _)| *spent).map(|(.., work)| work);
        turn.or_else(|| self.wanted_focus().map(Work::Guided))
    }

    /// What the guided runs aim at, if a proof leaves anything out and there is budget left.
    ///
    /// A program's proof for fewer faults than assumed counts too, so that assuming more does not lose these runs.
    fn wanted_focus(&self) -> Option<Focus> {
        let steps_max = self.request.steps_max;
        if !self.guided.has_more() || (self.steps() >= steps_max && self.spent.guided >= steps_max / GUIDED_SHARE_MIN) {
            return None;
        }

        let mut proofs = Vec::new();
        for (index, (property, finding)) in self.setup.properties.iter().zip(&self.findings.0).enumerate() {
            if property.kind != PropertyKind::Sometimes && !finding.is_settled() {
                proofs.extend(self.stated_proof(index));
            }
        }
        let assumed = self.setup.space.budget.in_all();
        proofs.retain(|proof| self.setup.is_program() || matches!(proof, Stated::Timed(it) if it.faults == assumed));

        let exceptions = self.exceptions(&proofs);
        (!exceptions.is_empty()).then(|| Focus { races: exceptions.has_races, drift: exceptions.has_drift() })
    }

    /// A proof makes the pairs and the other lengths unnecessary, and one without bounds the single faults too. The sampler
    /// and the guided runs try what it leaves out.
    ///
    /// A program's single faults have a budget of their own, so that nothing else can crowd them out.
    fn wants(&self, section: Section) -> bool {
        let spent = match section {
            Section::Singles | Section::Lengths if self.setup.is_program() => self.spent.singles + self.spent.lengths,
            _ => self.planned_steps(),
        };
        let is_needless = match section {
            Section::Singles => self.setup.is_program() && !self.open().any(|is_open| is_open),
            Section::Lengths | Section::Pairs => self.is_verified(),
            Section::Actions | Section::Beyond => false,
        };
        let is_finishing = section == Section::Pairs && self.planner.pairs.is_nearly_complete(OVERRUN_SHARE);
        let overrun = if is_finishing { self.plan_max() / OVERRUN_SHARE } else { 0 };
        self.planner.has(section) && spent < self.plan_max().saturating_add(overrun) && !is_needless
    }

    fn wants_beyond(&self) -> bool {
        self.wants(Section::Beyond)
            && self.spent.beyond < self.request.steps_max / 4
            && self.findings.unsettled_beyond(&self.setup).contains(&true)
    }

    pub(super) fn wants_walks(&self) -> bool {
        self.walks.has_more() && !self.is_verified()
    }

    /// A proof has tried every option.
    fn wants_choices(&self) -> bool {
        self.choices.has_more() && self.spent.choices < self.request.steps_max / CHOICES_SHARE && !self.is_verified()
    }

    fn wants_races(&self) -> bool {
        self.races.has_more() && self.spent.races < self.request.steps_max / RACES_SHARE
    }

    fn has_proof(&self) -> bool {
        (0..self.findings.0.len()).any(|index| self.proof(index).is_some() || self.provisional_proof(index).is_some())
    }

    pub(super) fn wants_check(&self) -> bool {
        self.checker.as_ref().map_or(self.is_checkable, |checker| !checker.is_done())
    }

    /// A proof may not finish, so after two fifths of its budget it waits until the plan has, unless its end is in sight.
    fn checker_yields(&self) -> bool {
        let is_converging = self.checker.as_ref().is_some_and(|checker| checker.is_converging());
        self.checker_work() >= self.options.checker.work_max / 5 * 2 && !is_converging
    }

    /// Whether the model checker and the plan have together used the checker's budget. If the plan has not finished,
    /// only a proof can complete the search, so the checker keeps its budget. An overrun of the plan takes none of it either.
    pub(super) fn is_checker_spent(&self) -> bool {
        if self.is_proved_within_bounds() {
            return self.checker_work() >= self.options.checker.work_max / BEYOND_BOUNDS_SHARE;
        }
        self.planner.is_complete()
            && self.planned_steps() <= self.plan_max()
            && self.checker_yields()
            && self.checker_work() + self.planned_steps() * STEP_COST >= self.options.checker.work_max
    }

    pub(super) fn is_proved_within_bounds(&self) -> bool {
        (0..).zip(self.open()).all(|(index, is_open)| !is_open || self.provisional_proof(index).is_some())
    }

    pub(super) fn checker_work(&self) -> u64 {
        self.checker.as_ref().map_or(0, |checker| checker.work())
    }

    /// Of a program's single faults, only the early ones count.
    fn planned_steps(&self) -> u64 {
        let Spent { singles, actions, pairs, beyond, .. } = self.spent;
        let singles = if self.setup.is_program() { singles.min(self.request.steps_max / 4) } else { singles };
        singles + actions + pairs + beyond
    }

    /// A program's plan is small enough to finish, so it may take twice the budget.
    fn plan_max(&self) -> u64 {
        self.request.steps_max.saturating_mul(if self.setup.is_program() { 2 } else { 1 })
    }

    /// The sampler's share of every search, even of one that ends in a proof.
    fn samples_first(&self) -> u64 {
        self.request.steps_max / 64
    }

    /// Its share unless a proof without exceptions leaves it nothing to find.
    fn samples_min(&self) -> u64 {
        if self.open().any(|is_open| is_open) { self.request.steps_max / 8 } else { self.samples_first() }
    }

    /// The plan covers single faults well, so the sampler gets more only where faults and actions combine.
    pub(super) fn samples_max(&self) -> u64 {
        let space = &self.setup.space;
        let combines = space.budget.in_all() + space.free_actions > 1;
        if combines && !self.is_verified() { self.request.steps_max / SAMPLES_SHARE } else { self.samples_min() }
    }

    /// All that has been done, in transitions of the model checker.
    pub(super) fn work(&self) -> u64 {
        (self.steps() + self.walks.steps + self.spent.races + self.long_runs.steps + self.load.steps) * STEP_COST
            + self.narrow.work()
            + self.fewer_faults.work
            + self.any_faults.work
            + self.checker_work()
            + self.spent.early_check.unwrap_or(0)
    }

    /// How much of the budget is used, in percent. A search may end before it has used all of it.
    pub fn percent_spent(&self) -> u8 {
        let plan = self.plan_max().saturating_mul(STEP_COST);
        let plan_and_proof = if self.is_checkable { plan.max(self.options.checker.work_max) } else { plan };
        let others =
            (self.request.steps_max / SAMPLES_SHARE).saturating_add(self.walks.steps_max).saturating_mul(STEP_COST);
        let single_faults = if self.setup.is_program() { plan } else { 0 };
        let all =
            [others, single_faults, self.any_faults.work_max].into_iter().fold(plan_and_proof, u64::saturating_add);
        (self.work().saturating_mul(100) / all.max(1)).min(100) as u8
    }
}
