//! The verdicts of a search of chosen faults.

use super::{Counterexample, Progress, SearchParameters, SearchStatus};
use crate::verdicts::{Row, Verdicts};
use faultline_check::{Property, PropertyKind};
use faultline_scenario::program::Warning;
use faultline_scenario::words::span;
use faultline_text::{counted, grouped, say};

impl Progress {
    pub(super) fn verdicts(
        &self,
        parameters: &SearchParameters,
        found: &[Counterexample],
        warnings: &dyn Fn() -> Vec<Warning>,
    ) -> Verdicts {
        let scenario = &parameters.scenario;
        let is_covered = self.status == SearchStatus::Covered;
        let limit = scenario.protocol.source().and_then(|source| source.limit(&scenario.values));
        let runs = counted(self.runs, "run");
        let number = grouped(self.runs);

        let row = |(index, property): (usize, &&Property)| {
            if let Some(found) = found.iter().find(|found| found.property == property.id) {
                return Row::violated(property, Some(found.clone()));
            }
            match &limit {
                _ if self.status == SearchStatus::Found => Row::not_checked(property, &Row::STOPPED),
                Some(limit) => Row::not_checked(property, limit),
                None if property.kind == PropertyKind::Eventually && self.open.contains(&index) => {
                    Row::not_checked(property, &Row::PENDING)
                }
                None => Row::no_violation(
                    property,
                    say!("no violation in {runs}", "运行 {number} 次，未发现反例"),
                    is_covered,
                ),
            }
        };

        let rows = parameters.properties.iter().enumerate().map(row).collect();
        let mut verdicts = Verdicts::searched(scenario, rows, warnings());
        verdicts.left_out.push(parameters.budget.left_out());
        let until = span(scenario.until);
        verdicts.left_out.extend((self.cut > 0).then(|| say!("anything after {until}", "{until} 之后的行为")));
        verdicts
    }
}
