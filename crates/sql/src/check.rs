//! From a workload to its answer.

use crate::answer::{Answer, Finding, Level, Variant, Verdict};
use crate::error::Error;
use crate::explain::{self, advice};
use crate::log::{Likeness, Log, Sought};
use crate::options::{Budget, Options, levels};
use crate::run::Trace;
use crate::schedule::Schedule;
use crate::search::optimistic::rejected_write;
use crate::search::{Conclusion, Property, Results, Sample, Stage};
use crate::variants::{self, Searched, Variants, counterparts};
use crate::workload::Workload;
use faultline_check::search::Watch;
use faultline_text::{Text, say};

/// Searches every interleaving of every variant, or checks the one in [`Options::order`]. `watch` can stop the search.
pub fn check(workload: &Workload, options: &Options, budget: Budget, watch: &mut Watch) -> Result<Answer, Error> {
    answer(workload, None, &Property::selected(workload, options)?, options, budget, watch)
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
    let answer = answer(workload, Some(Sought { log, likeness }), &[Property::NoDeadlock], options, budget, watch)?;
    Ok((answer.verdict() == Verdict::Violated).then_some(answer))
}

fn answer(
    workload: &Workload,
    logged: Option<Sought>,
    properties: &[Property],
    options: &Options,
    budget: Budget,
    watch: &mut Watch,
) -> Result<Answer, Error> {
    let (variants, mut searched) = match &options.order {
        Some(schedule) => {
            let variants = Variants::of_run(workload, options, schedule)?.seeking(logged);
            let design = &variants.designs[0];
            let searched = Searched::of(Results::of_run(design, &counterparts(design, properties), schedule)?);
            (variants, searched)
        }
        None => {
            let variants = Variants::of(workload, options)?.seeking(logged);
            let searched = variants.search(properties, budget, watch)?;
            (variants, searched)
        }
    };
    let position = properties.iter().position(|it| matches!(it, Property::Serializable));
    let mut remark = None;
    if let Some(position) = position.filter(|_| options.order.is_none()) {
        remark = search_past_retries(&variants, position, &mut searched, budget, watch)?.map(|it| (position, it));
    }
    let mut answer = explained(&variants, properties, &searched, options)?;
    if let Some((position, remark)) = remark {
        let sentence = &mut answer.findings[position].sentence;
        *sentence = say!("{sentence} {remark}", "{sentence:#}{remark:#}");
    }
    let is_unreproduced = logged.is_some() && answer.verdict() != Verdict::Violated;
    if !budget.other_levels || searched.results.is_out_of_memory || is_unreproduced {
        return Ok(answer);
    }

    // What is offered as safe must be so in every variant, and not only in that of a given run.
    let mut open = options.clone();
    open.forget_run();
    let at = |isolation| {
        Variants::of(workload, &Options { isolation: Some(isolation), ..open.clone() }).map(|it| it.seeking(logged))
    };

    let mut failing = Vec::new();
    for &isolation in levels(answer.engine).iter().filter(|it| **it != answer.isolation) {
        // What cannot be modelled at another level leaves only that level undecided.
        let variants = at(isolation)?;
        let other = variants.search(properties, budget, watch);
        if other.as_ref().is_ok_and(|it| it.has_serialization_failure) {
            failing.push(isolation);
        }
        let verdicts = other.map(|it| explain::verdicts(&variants.designs[0], properties, &it.results));
        for (position, finding) in answer.findings.iter_mut().enumerate() {
            let verdict = verdicts.as_ref().map_or(Verdict::NoViolationFound, |it| it[position]);
            finding.other_levels.push(Level { isolation, verdict });
        }
    }

    let conclusions = &searched.results.conclusions[..];
    if let ([Property::NoDeadlock, ..], [Conclusion::Violated(schedule), ..]) = (properties, conclusions) {
        let design = &variants.designs[searched.origins[0]];
        let trace = Trace::shown(design, schedule)?;
        let mut changes = Vec::from_iter(advice::lock_order(design, &trace, &at(answer.isolation)?, budget, watch));
        changes.extend(advice::other_level(answer.isolation, &answer.findings, &failing));
        if changes.is_empty() {
            changes.extend(advice::usual_for_run(design, &trace, answer.run(&answer.findings[0])));
        }
        // The index that the run needs comes first.
        let place = usize::from(!design.choices.other_indexes().is_empty());
        answer.findings[0].advice.splice(place..place, changes);
    }
    Ok(answer)
}

/// A counterexample in which optimistic locking works must not hide one with a real anomaly, which then replaces it.
/// Otherwise, this returns what is known of the other runs. `position` is that of `serializable`.
fn search_past_retries(
    variants: &Variants,
    position: usize,
    searched: &mut Searched,
    budget: Budget,
    watch: &mut Watch,
) -> Result<Option<Text>, Error> {
    let Conclusion::Violated(schedule) = &searched.results.conclusions[position] else { return Ok(None) };
    let design = &variants.designs[searched.origins[position]];
    if rejected_write(design, &Trace::shown(design, schedule)?.last).is_none() {
        return Ok(None);
    }

    let mut retrying = variants.clone();
    for design in &mut retrying.designs {
        design.checks_row_counts = true;
    }
    if let Ok(mut other) = retrying.search(&[Property::Serializable], budget, watch) {
        if matches!(other.results.conclusions[..], [Conclusion::Violated(_)]) {
            searched.results.conclusions[position] = other.results.conclusions.remove(0);
            searched.origins[position] = other.origins[0];
            return Ok(None);
        }
        if explain::verdicts(&retrying.designs[0], &[Property::Serializable], &other.results) == [Verdict::Verified] {
            return Ok(Some(Text::new("The search found no other anomaly.", "搜索没有发现其他并发异常。")));
        }
    }
    Ok(Some(Text::new("An anomaly in another run is not ruled out.", "尚未排除其他运行中出现并发异常的可能。")))
}

/// The answer for the first variant, with each violation of another one in place of its finding.
fn explained(
    variants: &Variants,
    properties: &[Property],
    Searched { results, origins, with_assumed_indexes, .. }: &Searched,
    options: &Options,
) -> Result<Answer, Error> {
    let mut own = results.clone();
    let others = Vec::from_iter((0..properties.len()).filter(|it| origins[*it] > 0));
    for &position in &others {
        own.conclusions[position] = Conclusion::HoldsInGivenRun;
    }
    let first = &variants.designs[0];
    let mut answer = explain::answer(first, &counterparts(first, properties), &own, options.order.as_ref())?;

    for position in others {
        let design = &variants.designs[origins[position]];
        let violation = Results { conclusions: vec![results.conclusions[position].clone()], ..Results::default() };
        let mut other = explain::answer(design, &counterparts(design, &[properties[position]]), &violation, None)?;
        answer.findings[position] = other.findings.remove(0);
        if other.sessions.len() > answer.sessions.len() {
            answer.sessions = other.sessions;
        }
    }

    // A search for a logged deadlock ignores any other.
    let assumed = with_assumed_indexes.as_ref().filter(|_| first.logged.is_none());
    let assumed = assumed.map(|it| explain::verdicts(first, properties, it));
    for (position, finding) in answer.findings.iter_mut().enumerate().filter(|(_, it)| it.verdict == Verdict::Violated)
    {
        let is_confirmed = assumed.as_ref().is_some_and(|verdicts| verdicts[position] == Verdict::Verified);
        finding.advice.splice(..0, advice::assumed_indexes(&variants.designs[origins[position]], is_confirmed));
    }

    for Finding { sentence, counterexample, .. } in &mut answer.findings {
        if let Some(Variant { condition, .. }) = counterexample.as_ref().and_then(|run| run.variant.as_ref()) {
            *sentence = say!("{sentence} {condition}", "{sentence:#}{condition:#}");
        }
    }
    if options.order.is_none() && answer.findings.iter().any(|finding| finding.verdict != Verdict::Violated) {
        let scope = &answer.scope;
        let more = variants.scope(options);
        answer.scope = say!("{scope}{more}", "{scope:#}{more:#}");
    }
    Ok(answer)
}

/// A schedule for [`Options::order`]. An odd seed allows races inside statements.
pub fn random_schedule(workload: &Workload, options: &Options, seed: u64) -> Result<Schedule, Error> {
    let design = variants::design(workload, options)?;
    let stage = if seed.is_multiple_of(2) { Stage::Statements } else { Stage::Races };
    Ok(Sample::new(&design, &stage.moves(&design), seed)?.schedule)
}
