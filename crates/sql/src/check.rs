//! From a workload to its answer.

use crate::answer::{Answer, Level, Verdict};
use crate::error::Error;
use crate::explain::{self, advice};
use crate::log::{Likeness, Log, Sought};
use crate::options::{Budget, Options, levels};
use crate::run::{Design, Trace};
use crate::schedule::Schedule;
use crate::search::{Conclusion, Property, Results, Sample, Stage};
use crate::workload::Workload;
use faultline_check::search::Watch;

/// Searches every interleaving, or checks the one in [`Options::order`]. `watch` can stop the search.
pub fn check(workload: &Workload, options: &Options, budget: Budget, watch: &mut Watch) -> Result<Answer, Error> {
    answer(&Design::new(workload, options)?, &Property::selected(workload, options)?, options, budget, watch)
}

/// Searches for the deadlock of a log. `None` if it finds none like it.
pub fn check_against(
    log: &Log,
    likeness: Likeness,
    workload: &Workload,
    options: &Options,
    budget: Budget,
    watch: &mut Watch,
) -> Result<Option<Answer>, Error> {
    let design = Design { logged: Some(Sought { log, likeness }), ..Design::new(workload, options)? };
    let answer = answer(&design, &[Property::NoDeadlock], options, budget, watch)?;
    Ok((answer.verdict() == Verdict::Violated).then_some(answer))
}

fn answer(
    design: &Design,
    properties: &[Property],
    options: &Options,
    budget: Budget,
    watch: &mut Watch,
) -> Result<Answer, Error> {
    let results = match &options.order {
        Some(schedule) => Results::of_run(design, properties, schedule)?,
        None => Results::of_search(design, properties, budget, watch)?,
    };
    let mut answer = explain::answer(design, properties, &results, options.order.as_ref())?;
    let is_unreproduced = design.logged.is_some() && answer.verdict() != Verdict::Violated;
    if !budget.other_levels || results.is_out_of_memory || is_unreproduced {
        return Ok(answer);
    }

    let mut failing = Vec::new();
    for &isolation in levels(answer.engine).iter().filter(|it| **it != answer.isolation) {
        let design = Design::new(design.workload, &Options { isolation: Some(isolation), ..options.clone() })?;
        // What cannot be modelled at another level leaves only that level undecided.
        let results = Results::of_search(&design, properties, budget, watch);
        if results.as_ref().is_ok_and(|it| it.examples[0].is_some()) {
            failing.push(isolation);
        }
        for (position, finding) in answer.findings.iter_mut().enumerate() {
            let verdict = results.as_ref().map_or(Verdict::NoViolationFound, |it| it.conclusions[position].verdict());
            let is_unchecked = finding.verdict == Verdict::NotChecked && verdict != Verdict::Violated;
            finding
                .other_levels
                .push(Level { isolation, verdict: if is_unchecked { finding.verdict } else { verdict } });
        }
    }

    if let ([Property::NoDeadlock, ..], [Conclusion::Violated(schedule), ..]) = (properties, &results.conclusions[..]) {
        let trace = Trace::shown(design, schedule)?;
        let mut changes = Vec::from_iter(advice::lock_order(design, &trace, budget, watch));
        changes.extend(advice::other_level(answer.isolation, &answer.findings, &failing));
        if changes.is_empty() {
            changes.extend(advice::usual_for_run(design, &trace, answer.run(&answer.findings[0])));
        }
        answer.findings[0].advice.splice(..0, changes);
    }
    Ok(answer)
}

/// A schedule for [`Options::order`]. An odd seed allows races inside statements.
pub fn random_schedule(workload: &Workload, options: &Options, seed: u64) -> Result<Schedule, Error> {
    let design = Design::new(workload, options)?;
    let stage = if seed.is_multiple_of(2) { Stage::Statements } else { Stage::Races };
    Ok(Sample::new(&design, &stage.moves(&design), seed)?.schedule)
}
