//! From a workload to its answer.

use crate::answer::{Answer, Level, Verdict};
use crate::error::Error;
use crate::explain;
use crate::options::{Budget, Options, levels};
use crate::run::Design;
use crate::schedule::Schedule;
use crate::search::{Property, Results, Sample, Stage};
use crate::workload::Workload;
use faultline_check::search::Watch;

/// Searches every interleaving, or checks the one in [`Options::order`]. `watch` can stop the search.
pub fn check(workload: &Workload, options: &Options, budget: Budget, watch: &mut Watch) -> Result<Answer, Error> {
    let properties = Property::selected(workload, options)?;
    let design = Design::new(workload, options)?;
    let results = match &options.order {
        Some(schedule) => Results::of_run(&design, &properties, schedule)?,
        None => Results::of_search(&design, &properties, budget.states, watch)?,
    };
    let mut answer = explain::answer(&design, &properties, &results, options.order.as_ref())?;

    for &isolation in levels(answer.engine).iter().filter(|it| budget.other_levels && **it != answer.isolation) {
        let design = Design::new(workload, &Options { isolation: Some(isolation), ..options.clone() })?;
        // What cannot be modelled at another level leaves only that level undecided.
        let results = Results::of_search(&design, &properties, budget.states, watch);
        for (position, finding) in answer.findings.iter_mut().enumerate() {
            let verdict = results.as_ref().map_or(Verdict::NoViolationFound, |it| it.conclusions[position].verdict());
            finding.other_levels.push(Level { isolation, verdict });
        }
    }
    Ok(answer)
}

/// A schedule for [`Options::order`]. An odd seed allows races inside statements.
pub fn random_schedule(workload: &Workload, options: &Options, seed: u64) -> Result<Schedule, Error> {
    let design = Design::new(workload, options)?;
    let stage = if seed.is_multiple_of(2) { Stage::Statements } else { Stage::Races };
    Ok(Sample::new(&design, &stage.moves(&design), seed)?.schedule)
}
