//! `faultline check` of a program under its assumptions: the default search, with the limits and the JSON keys of `check`.

use super::search_report::{Bounds, Replay, SearchResult};
use super::verdicts::Printing;
use super::{Failure, verdicts};
use faultline_check::PropertyKind;
use faultline_check::search::{self, End, Finding, Identity, Outcome, Path, Report};
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::Search as _;
use faultline_search::checker::{self, Limits, Statistics};
use faultline_search::default_search::{Options, Request, Search, Status};
use faultline_search::verdicts::{Row, Verdict};
use serde_json::{Value, json};
use std::io::Write;
use web_time::Instant;

/// Without a limit of the user's, the model checker gets this many times its default budget.
pub(super) const BUDGET_FACTOR: u64 = 10;
pub(super) const MEMORY_BYTES_DEFAULT: u64 = 2_000_000_000;
pub(super) const LONGER: &str = "a larger --seconds or --states";
const STEPS_PER_CLOCK_CHECK: u32 = 2_000;
/// The most events of a counterexample that its JSON lists: the last ones.
const PATH_MAX: u32 = 200;

pub(super) fn check(
    scenario: &Scenario,
    request: &Request,
    bounds: &Bounds,
    is_verbose: bool,
    catalogue: Catalogue,
    out: &mut dyn Write,
) -> Result<i32, Failure> {
    let is_reachability =
        |id: &String| scenario.property(id).is_ok_and(|property| property.kind == PropertyKind::Sometimes);
    let (reachable, mut properties): (Vec<_>, Vec<_>) = request.properties.iter().cloned().partition(is_reachability);
    if properties.is_empty() && !reachable.is_empty() {
        properties.push(faultline_scenario::program::NO_ERRORS.to_owned());
    }
    let options = Options::of(request);
    let options =
        Options { checks_reachability: !reachable.is_empty(), checker: limits(bounds, options.checker), ..options };
    let mut search = Search::with(&Request { properties, ..request.clone() }, options, catalogue)?;
    let mut result = SearchResult::measure::<Failure>(bounds, |_, _| {
        let is_in_time = run(&mut search, bounds, Instant::now());
        Ok(as_report(&search, is_in_time))
    })?;
    let report = search.report();
    if bounds.json {
        report.verdicts.rows.iter().for_each(|row| correct(&mut result, row, catalogue));
        let at_most = in_force(scenario, &scenario.protocol.topology(&scenario.values)).faults;
        let mut object = json!({
            "protocol": scenario.protocol.id(),
            "timers": "timed",
            "partial_order": false,
            "symmetry": false,
            "faults": report.coverage.kinds.iter().map(|kind| (kind.key.clone(), at_most.into())).collect::<serde_json::Map<_, _>>(),
            "at_most": at_most,
        });
        result.to_json().into_iter().for_each(|(key, value): (String, Value)| object[key] = value);
        object["threads"] = 1.into();
        verdicts::add_to_json(&report.verdicts, &mut object);
        writeln!(out, "{object}")?;
    } else {
        Printing { is_verbose, longer: LONGER }.write_report(&report, scenario, catalogue, out)?;
        if result.report.end == End::Time {
            writeln!(out, "The search stopped at its time limit.")?;
        }
    }
    Ok(bounds.requirement.exit_code(&report.verdicts, scenario))
}

fn limits(bounds: &Bounds, default: Limits) -> Limits {
    let given = &bounds.options;
    let unbounded = search::Options::default();
    let has_memory_limit = given.memory_bytes_max != unbounded.memory_bytes_max;
    let is_limited = bounds.has_time_limit() || has_memory_limit || given.states_max != unbounded.states_max;
    Limits {
        work_max: if is_limited { u64::MAX } else { default.work_max * BUDGET_FACTOR },
        states_max: given.states_max.into(),
        memory_bytes_max: if has_memory_limit { given.memory_bytes_max } else { MEMORY_BYTES_DEFAULT },
    }
}

/// Searches to the end, or to the time limit since `start`. Returns whether it was the former.
pub(super) fn run(search: &mut Search, bounds: &Bounds, start: Instant) -> bool {
    while start.elapsed() < bounds.time_max {
        if search.advance(STEPS_PER_CLOCK_CHECK) {
            return true;
        }
    }
    search.stop();
    false
}

/// The search in the terms of the untimed model's report, without violations; see [`correct`].
fn as_report(search: &Search, is_in_time: bool) -> Report<()> {
    let Statistics { states, transitions, depth, frontier, memory_bytes, end, .. } =
        search.statistics().unwrap_or_default();
    let report = search.report();
    let finding = |row: &Row| {
        let property = search.scenario().property(&row.property).ok()?;
        let outcome = if row.verdict == Verdict::Verified { Outcome::Holds } else { Outcome::NotJudged };
        Some(Finding {
            id: property.id,
            kind: property.kind,
            title: &property.title.en,
            outcome,
            why: None,
            by_random_walk: false,
        })
    };
    let end = match end {
        _ if report.status == Status::Found => End::Decided,
        _ if !is_in_time => End::Time,
        Some(checker::End::Complete) => End::Complete,
        Some(checker::End::Memory) => End::Memory,
        Some(checker::End::Work | checker::End::States) => End::States,
        Some(checker::End::Limit(_) | checker::End::Stopped) | None => End::Cancelled,
    };
    let identity = Identity::of_fingerprints(states);
    let findings = report.verdicts.rows.iter().filter_map(finding).collect();
    Report { end, distinct: states, generated: transitions, depth, frontier, memory_bytes, identity, findings }
}

/// Makes a property's finding agree with a row of a search in time.
pub(super) fn correct(result: &mut SearchResult, row: &Row, catalogue: Catalogue) {
    let Some(index) = result.report.findings.iter().position(|finding| finding.id == row.property) else { return };
    result.replays.resize_with(result.report.findings.len(), || None);
    let finding = &mut result.report.findings[index];
    match (row.verdict, &row.counterexample) {
        (Verdict::Violated, Some(found)) => {
            let run = Link::read(&found.link, catalogue).map(|link| Run::of(link.scenario));
            let events = (found.at + 1).saturating_sub(PATH_MAX)..=found.at;
            let steps =
                run.iter().flat_map(|run| events.clone().map(|event| (run.scene(event).narration.to_string(), ())));
            finding.outcome =
                Outcome::Violated { path: Path { initial: (), steps: steps.collect() }, trapped_among: None };
            finding.why = Some(found.why.to_string());
            result.replays[index] = Some(Replay { link: found.link.clone(), order_only: found.order.is_some() });
        }
        (Verdict::Violated, None) => finding.outcome = Outcome::NotSeen,
        (Verdict::Verified, _) if finding.outcome == Outcome::NotSeen => finding.outcome = Outcome::Holds,
        (Verdict::NotChecked, _) => finding.outcome = Outcome::NotJudged,
        (Verdict::Verified | Verdict::NoViolationFound, _) => {}
    }
}
