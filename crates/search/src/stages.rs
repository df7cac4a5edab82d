//! Engines that run one after another, as one search.

use crate::verdicts::{Row, Verdict, Verdicts, skipped};
use crate::{Effort, Search};
use faultline_scenario::Scenario;
use std::collections::VecDeque;

/// Begins a stage, unless the verdicts so far leave it nothing to do.
type Plan<'a> = Box<dyn FnOnce(&Verdicts) -> Option<Box<dyn Search>> + 'a>;

/// A search whose later stages check what the earlier ones have left open.
pub struct Stages<'a> {
    scenario: &'a Scenario,
    /// The caller keeps it, to report its statistics.
    first: &'a mut dyn Search,
    later: Vec<Box<dyn Search>>,
    planned: VecDeque<Plan<'a>>,
}

impl<'a> Stages<'a> {
    pub fn new(scenario: &'a Scenario, first: &'a mut dyn Search) -> Stages<'a> {
        Stages { scenario, first, later: Vec::new(), planned: VecDeque::new() }
    }

    /// Adds a stage. `begin` gets the verdicts of those before it, and may decline.
    #[must_use]
    pub fn then<S: Search + 'static>(mut self, begin: impl FnOnce(&Verdicts) -> Option<S> + 'a) -> Stages<'a> {
        self.planned.push_back(Box::new(|verdicts| Some(Box::new(begin(verdicts)?))));
        self
    }

    fn current(&mut self) -> &mut dyn Search {
        match self.later.last_mut() {
            Some(stage) => &mut **stage,
            None => self.first,
        }
    }
}

impl Search for Stages<'_> {
    fn advance(&mut self, steps: u32) -> bool {
        if !self.current().advance(steps) {
            return false;
        }

        while let Some(begin) = self.planned.pop_front() {
            if let Some(stage) = begin(&self.verdicts()) {
                self.later.push(stage);
                return false;
            }
        }
        true
    }

    fn verdicts(&self) -> Verdicts {
        let mut verdicts = self.first.verdicts();
        for stage in &self.later {
            verdicts = merged(self.scenario, verdicts, stage.verdicts());
        }
        verdicts
    }

    fn effort(&self) -> Effort {
        self.later.last().map_or_else(|| self.first.effort(), |stage| stage.effort())
    }

    fn stop(&mut self) {
        self.planned.clear();
        self.current().stop();
    }
}

/// A stage that is over.
impl Search for Verdicts {
    fn advance(&mut self, _steps: u32) -> bool {
        true
    }

    fn verdicts(&self) -> Verdicts {
        self.clone()
    }

    fn effort(&self) -> Effort {
        Effort::default()
    }

    fn stop(&mut self) {}
}

fn merged(scenario: &Scenario, mut earlier: Verdicts, later: Verdicts) -> Verdicts {
    let was_skipped = skipped(scenario, &earlier.rows);
    let is_stopped = later.rows.iter().any(|row| row.counterexample.is_some());
    for row in later.rows {
        match earlier.rows.iter_mut().find(|old| old.property == row.property) {
            Some(old) if says_more(&row, old, is_stopped) => *old = row,
            Some(_) => {}
            None => earlier.rows.push(row),
        }
    }

    earlier.left_out.retain(|text| Some(text) != was_skipped.as_ref());
    earlier.left_out.extend(skipped(scenario, &earlier.rows));
    for row in &mut earlier.rows {
        row.doubt(scenario, &later.warnings);
    }
    Verdicts { beyond: later.beyond, warnings: later.warnings, ..earlier }
}

/// `is_stopped` says whether the later stage has ended at a counterexample, and so left its other rows unchecked.
fn says_more(new: &Row, old: &Row, is_stopped: bool) -> bool {
    // Engines differ in their faults and their timing, so no pass of one undoes a counterexample of another.
    if old.counterexample.is_some() && new.counterexample.is_none() {
        return false;
    }

    match new.verdict {
        // A state that one engine has reached is reachable.
        Verdict::Violated => old.verdict != Verdict::Verified,
        Verdict::Verified => true,
        Verdict::NoViolationFound => {
            let is_partly_proved = new.verified_faults.is_some() && old.verdict != Verdict::Violated;
            new.is_complete && (is_partly_proved || old.verdict == Verdict::NotChecked)
        }
        Verdict::NotChecked => !is_stopped && old.verdict == Verdict::NoViolationFound,
    }
}
