//! Merging of the reports of parallel workers.

use super::{Exploring, sentence};
use crate::fault_injection::{
    Counterexample, FaultInjectionReport, Progress, SearchParameters, SearchStatus, StopCondition,
};
use crate::verdicts::{Row, Verdict};
use faultline_sim::sorted::sort_by_key;

impl Exploring {
    /// Merges each worker's report and done flag. A counterexample counts only once no worker can find an earlier one,
    /// so the result equals a single worker's.
    pub fn together(
        partials: &[(&FaultInjectionReport, bool)],
        parameters: &SearchParameters,
    ) -> (FaultInjectionReport, bool) {
        let counterexamples = first_counterexamples(partials, parameters.stop_condition);
        let can_stop = parameters.stop_condition == StopCondition::First
            && counterexamples.iter().any(|(_, found)| found.is_new());
        let is_past = |at: (u8, u64)| partials.iter().all(|(partial, done)| *done || partial.at > at);
        let is_found = (can_stop || counterexamples.len() == parameters.properties.len())
            && counterexamples.last().is_some_and(|(at, _)| is_past(*at));
        let is_over = is_found || partials.iter().all(|(_, done)| *done);

        let limit_reached = partials.iter().map(|(partial, _)| partial.status);
        let limit_reached =
            limit_reached.filter(|status| matches!(status, SearchStatus::OutOfRuns | SearchStatus::OutOfMemory)).min();
        let status = match (is_over, is_found, limit_reached) {
            (false, ..) => SearchStatus::Searching,
            (_, true, _) => SearchStatus::Found,
            (_, _, Some(limit_reached)) => limit_reached,
            _ => SearchStatus::Covered,
        };

        // Report on the walks while any worker is still walking, or if they found the counterexample.
        let walks = if is_over {
            counterexamples.last().is_some_and(|((round, _), _)| *round == 0)
        } else {
            partials.iter().any(|(partial, _)| partial.at.0 == 0)
        };
        let reported: Vec<&FaultInjectionReport> =
            partials.iter().map(|(partial, _)| *partial).filter(|partial| (partial.at.0 == 0) == walks).collect();

        let total =
            |count: fn(&FaultInjectionReport) -> u64| reported.iter().map(|partial| count(partial)).sum::<u64>();
        let progress = Progress {
            status,
            runs: total(|partial| partial.runs),
            merged: total(|partial| partial.merged),
            repeating: total(|partial| partial.repeating),
            cut: total(|partial| partial.cut),
            open: reported.iter().flat_map(|partial| partial.open.iter().copied()).collect(),
            candidates: total(|partial| partial.candidates),
            steps: total(|partial| partial.steps),
            states: total(|partial| partial.states),
            depth: reported.iter().map(|partial| partial.depth).min().unwrap_or(0),
            place: 0,
            // A worker that found a counterexample stopped early.
            covered: reported.iter().map(|partial| partial.covered).min().flatten(),
            trying: Vec::new(),
            memory_bytes: total(|partial| partial.memory_bytes),
            not_replayed: 0,
        };

        let (found_at, counterexamples): (Vec<_>, Vec<Counterexample>) =
            counterexamples.into_iter().map(|(at, found)| (at, found.clone())).unzip();
        let found_none = counterexamples.is_empty();
        // Every worker reports the same warnings.
        let warnings = || partials.first().map_or_else(Vec::new, |(partial, _)| partial.verdicts.warnings.clone());
        let mut report = FaultInjectionReport {
            found_at,
            ..FaultInjectionReport::new(&progress, parameters, counterexamples, &warnings)
        };
        report.trying =
            reported.iter().map(|partial| partial.trying.clone()).find(|trying| !trying.is_empty()).unwrap_or_default();
        report.unreached.retain(|line| partials.iter().all(|(partial, _)| partial.unreached.contains(line)));

        // Only the worker whose run reached a limit knows of it.
        let rows = partials.iter().flat_map(|(partial, _)| &partial.verdicts.rows);
        for row in rows.filter(|row| row.verdict == Verdict::NotChecked) {
            let is_passed = |own: &&mut Row| own.property == row.property && own.verdict == Verdict::NoViolationFound;
            report.verdicts.rows.iter_mut().filter(is_passed).for_each(|own| own.clone_from(row));
        }

        if walks {
            report.sentence = sentence(status, progress.runs, found_none);
        }
        (report, is_over)
    }
}

/// The first counterexample of each property, in search order, up to the stopping condition.
fn first_counterexamples<'a>(
    partials: &[(&'a FaultInjectionReport, bool)],
    stop_condition: StopCondition,
) -> Vec<((u8, u64), &'a Counterexample)> {
    let mut found: Vec<_> = partials
        .iter()
        .flat_map(|(partial, _)| partial.found_at.iter().copied().zip(&partial.counterexamples))
        .collect();
    sort_by_key(&mut found, |(at, _)| *at);

    let mut counterexamples: Vec<((u8, u64), &Counterexample)> = Vec::new();
    for one in found {
        let is_known = counterexamples.iter().any(|(_, other)| other.property == one.1.property);
        let can_stop =
            stop_condition == StopCondition::First && counterexamples.iter().any(|(_, other)| other.is_new());
        if !is_known && !can_stop {
            counterexamples.push(one);
        }
    }
    counterexamples
}
