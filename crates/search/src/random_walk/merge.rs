//! Merging of the reports of parallel workers.

use super::{Exploring, sentence};
use crate::fault_injection::{Counterexample, Progress, Report, SearchParameters, SearchStatus, StopCondition};
use crate::verdicts::{Row, Verdict};
use faultline_sim::sorted::sort_by_key;

impl Exploring {
    /// Merges each worker's report and done flag. A counterexample counts only once no worker can find an earlier one,
    /// so the result equals a single worker's.
    pub fn together(parts: &[(&Report, bool)], parameters: &SearchParameters) -> (Report, bool) {
        let breaks = first_counterexamples(parts, parameters.aim);
        let can_stop = parameters.aim == StopCondition::First && breaks.iter().any(|(_, found)| found.is_new());
        let is_past = |at: (u8, u64)| parts.iter().all(|(part, done)| *done || part.at > at);
        let is_found = (can_stop || breaks.len() == parameters.properties.len())
            && breaks.last().is_some_and(|(at, _)| is_past(*at));
        let is_over = is_found || parts.iter().all(|(_, done)| *done);
        let limit_reached = parts.iter().map(|(part, _)| part.standing);
        let limit_reached =
            limit_reached.filter(|status| matches!(status, SearchStatus::OutOfRuns | SearchStatus::OutOfMemory)).min();
        let status = match (is_over, is_found, limit_reached) {
            (false, ..) => SearchStatus::Searching,
            (_, true, _) => SearchStatus::Found,
            (_, _, Some(limit_reached)) => limit_reached,
            _ => SearchStatus::Covered,
        };
        // Report on the walks while any worker is still walking, or if they found the counterexample.
        let walks = match is_over {
            true => breaks.last().is_some_and(|((round, _), _)| *round == 0),
            false => parts.iter().any(|(part, _)| part.at.0 == 0),
        };
        let reported: Vec<&Report> =
            parts.iter().map(|(part, _)| *part).filter(|part| (part.at.0 == 0) == walks).collect();
        let total = |count: fn(&Report) -> u64| reported.iter().map(|part| count(part)).sum::<u64>();
        let progress = Progress {
            standing: status,
            runs: total(|part| part.runs),
            merged: total(|part| part.merged),
            repeating: total(|part| part.repeating),
            cut: total(|part| part.cut),
            open: reported.iter().flat_map(|part| part.open.iter().copied()).collect(),
            candidates: total(|part| part.candidates),
            steps: total(|part| part.steps),
            states: total(|part| part.states),
            depth: reported.iter().map(|part| part.depth).min().unwrap_or(0),
            place: 0,
            // A worker that found a counterexample stopped early.
            covered: reported.iter().map(|part| part.covered).min().flatten(),
            trying: Vec::new(),
            memory_bytes: total(|part| part.memory_bytes),
            not_replayed: 0,
        };
        let (found_at, breaks): (Vec<_>, Vec<Counterexample>) =
            breaks.into_iter().map(|(at, found)| (at, found.clone())).unzip();
        let found_none = breaks.is_empty();
        let mut report = Report { found_at, ..Report::new(&progress, parameters, breaks) };
        report.trying =
            reported.iter().map(|part| part.trying.clone()).find(|trying| !trying.is_empty()).unwrap_or_default();
        report.unreached.retain(|line| parts.iter().all(|(part, _)| part.unreached.contains(line)));
        // Only the worker whose run reached a limit knows of it.
        for row in parts.iter().flat_map(|(part, _)| &part.table.rows).filter(|row| row.verdict == Verdict::NotChecked)
        {
            let is_passed = |own: &&mut Row| own.property == row.property && own.verdict == Verdict::NoViolationFound;
            report.table.rows.iter_mut().filter(is_passed).for_each(|own| own.clone_from(row));
        }
        if walks {
            report.sentence = sentence(status, progress.runs, found_none);
        }
        (report, is_over)
    }
}

/// The first counterexample of each property, in search order, up to the stopping condition.
fn first_counterexamples<'a>(
    parts: &[(&'a Report, bool)],
    stop_condition: StopCondition,
) -> Vec<((u8, u64), &'a Counterexample)> {
    let mut found: Vec<_> =
        parts.iter().flat_map(|(part, _)| part.found_at.iter().copied().zip(&part.breaks)).collect();
    sort_by_key(&mut found, |(at, _)| *at);
    let mut breaks: Vec<((u8, u64), &Counterexample)> = Vec::new();
    for one in found {
        let is_known = breaks.iter().any(|(_, other)| other.property == one.1.property);
        let can_stop = stop_condition == StopCondition::First && breaks.iter().any(|(_, other)| other.is_new());
        if !is_known && !can_stop {
            breaks.push(one);
        }
    }
    breaks
}
