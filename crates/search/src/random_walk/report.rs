//! The report of a random-walk search, in the fault search's format.

use super::Search;
use crate::fault_injection::{Counterexample, FaultInjectionReport, SearchStatus};
use crate::verdicts::{Row, Verdicts};
use crate::{Effort, Search as _};
use faultline_check::Property;
use faultline_text::Text;
use faultline_text::say;
use faultline_text::{counted, grouped};
use std::collections::BTreeSet;

impl Search {
    /// The current report.
    pub fn report(&self) -> FaultInjectionReport {
        FaultInjectionReport {
            status: self.status,
            runs: self.walks,
            merged: 0,
            repeating: 0,
            cut: 0,
            open: BTreeSet::new(),
            candidates: self.exchanges,
            steps: self.steps,
            states: 0,
            depth: self.found.iter().map(|found| found.added.len()).max().unwrap_or(0) as u8,
            covered: None,
            memory_bytes: 0,
            trying: Vec::new(),
            sentence: sentence(self.status, self.walks, self.found.is_empty()),
            counterexamples: self.found.iter().map(Counterexample::of).collect(),
            at: (0, self.last),
            found_at: self.found_at.clone(),
            unreached: Vec::new(),
            verdicts: self.verdicts(),
        }
    }
}

impl crate::Search for Search {
    fn advance(&mut self, steps: u32) -> bool {
        self.run_slice(steps.into()) != SearchStatus::Searching
    }

    /// Walks have no plan to finish, so a property without a violation is never complete.
    fn verdicts(&self) -> Verdicts {
        let walks = counted(self.walks, "random walk");
        let number = grouped(self.walks);
        let row = |property: &&Property| match self.found.iter().find(|found| found.property.id == property.id) {
            Some(found) => Row::violated(property, Some(Counterexample::of(found))),
            None => {
                Row::no_violation(property, say!("no violation in {walks}", "随机游走 {number} 次，未发现反例"), false)
            }
        };
        Verdicts::of(&self.parameters.scenario, self.parameters.properties.iter().map(row).collect())
    }

    fn effort(&self) -> Effort {
        Effort { runs: self.walks, states: 0 }
    }

    fn stop(&mut self) {
        if self.status == SearchStatus::Searching {
            self.status = SearchStatus::OutOfRuns;
        }
    }
}

/// The result in one sentence.
pub(super) fn sentence(status: SearchStatus, walks: u64, found_none: bool) -> Text {
    let counted = counted(walks, "random walk");
    let walks = grouped(walks);
    match (status, found_none) {
        (SearchStatus::Searching, _) => {
            say!("Searching: {counted} so far", "正在搜索：已随机游走 {walks} 次")
        }
        (SearchStatus::Found, _) => say!("Found in {counted}", "随机游走 {walks} 次后找到"),
        (_, found_none) => {
            let (result, result_zh) = if found_none {
                ("No violation", "未发现反例")
            } else {
                ("No further violation", "未发现其他反例")
            };
            say!(
                "{result} in {counted}; not a proof for other runs",
                "随机游走 {walks} 次，{result_zh}；对其他运行不作保证"
            )
        }
    }
}
