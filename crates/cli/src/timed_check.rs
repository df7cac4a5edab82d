//! `faultline check` in time, under the assumptions: the default search, with the limits and the JSON keys of `check`.

use super::conclusion::Coverage;
use super::search_report::{Bounds, Replay, SearchResult, hit_limit};
use super::verdicts::Printing;
use super::{Conclusion, Failure, progress, verdicts};
use faultline_check::PropertyKind;
use faultline_check::search::{self, End, Finding, Identity, Outcome, Path, Report};
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::Request;
use faultline_search::checker::{self, Limits, Statistics};
use faultline_search::default_search::{DefaultSearchReport, Options, Search, Status};
use faultline_search::verdicts::{Row, Verdict};
use serde_json::{Value, json};
use std::io::Write;

/// Without a limit of the user's, a program's model checker gets this many times its default budget.
pub(super) const BUDGET_FACTOR: u64 = 10;
pub(super) const MEMORY_BYTES_DEFAULT: u64 = 2_000_000_000;
pub(super) const LONGER: &str = "a larger --seconds or --states";
/// The most events of a counterexample that its JSON lists: the last ones.
const PATH_MAX: u32 = 200;

/// A finished search.
pub(super) struct TimedCheck {
    pub report: DefaultSearchReport,
    result: SearchResult,
}

impl TimedCheck {
    pub fn of(
        scenario: &Scenario,
        request: &Request,
        bounds: &Bounds,
        catalogue: Catalogue,
    ) -> Result<TimedCheck, Failure> {
        let is_reachability =
            |id: &String| scenario.property(id).is_ok_and(|property| property.kind == PropertyKind::Sometimes);
        let (reachable, mut properties): (Vec<_>, Vec<_>) =
            request.properties.iter().cloned().partition(is_reachability);
        if properties.is_empty() && !reachable.is_empty() {
            properties.push(faultline_scenario::program::NO_ERRORS.to_owned());
        }

        let options = Options::of(request);
        let checker = limits(scenario, bounds, options.checker);
        let options = Options { checks_reachability: !reachable.is_empty(), checker, ..options };
        let mut search = Search::with(&Request { properties, ..request.clone() }, options, catalogue)?;
        let result = SearchResult::measure::<Failure>(bounds, |_| {
            let is_in_time = progress::finish_in_time(&mut search, &|| bounds.is_out_of_time());
            Ok(as_report(&search, is_in_time))
        })?;
        Ok(TimedCheck { report: search.report(), result })
    }

    /// Whether it has a violation or a proof.
    pub fn is_decisive(&self) -> bool {
        matches!(self.report.brief.verdict, Verdict::Violated | Verdict::Verified)
    }

    pub fn write(
        self,
        scenario: &Scenario,
        bounds: &Bounds,
        is_verbose: bool,
        catalogue: Catalogue,
        out: &mut dyn Write,
    ) -> Result<Conclusion, Failure> {
        let TimedCheck { report, mut result } = self;
        let stopped_at_limit = hit_limit(result.report.end);
        if bounds.json {
            report.verdicts.rows.iter().for_each(|row| correct(&mut result, row, catalogue));
            writeln!(out, "{}", to_json(&report, &result, scenario))?;
        } else {
            Printing { is_verbose, longer: LONGER }.write_report(&report, scenario, catalogue, out)?;
            if stopped_at_limit && report.brief.verdict == Verdict::NoViolationFound {
                writeln!(out, "The model checker did not finish, so the check is incomplete.")?;
                result.write_advice(out)?;
            }
        }
        Conclusion::of_search(&report.verdicts, scenario, Coverage::Exhaustive { stopped_at_limit })
    }
}

fn to_json(report: &DefaultSearchReport, result: &SearchResult, scenario: &Scenario) -> Value {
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
    object
}

fn limits(scenario: &Scenario, bounds: &Bounds, default: Limits) -> Limits {
    // A protocol in Rust leaves the larger budget to the untimed model.
    let (work_max, memory_bytes_default) = match scenario.protocol.source() {
        None => (default.work_max, default.memory_bytes_max),
        Some(_) if bounds.limits_work() => (u64::MAX, MEMORY_BYTES_DEFAULT),
        Some(_) => (default.work_max * BUDGET_FACTOR, MEMORY_BYTES_DEFAULT),
    };
    Limits {
        work_max,
        states_max: bounds.states_max(search::Options::STATES_MAX).into(),
        memory_bytes_max: bounds.memory_bytes_max.unwrap_or(memory_bytes_default),
    }
}

/// The search in the terms of the untimed model's report, without violations; see [`correct`].
fn as_report(search: &Search, is_in_time: bool) -> Report<()> {
    let Statistics { states, transitions, depth, frontier, memory_bytes, end, .. } =
        search.statistics().unwrap_or_default();
    let report = search.report();
    let finding = |row: &Row| {
        let property = search.scenario().property(&row.property).ok()?;
        let outcome = if row.verdict == Verdict::Verified { Outcome::Holds } else { Outcome::Undecided };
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
        (Verdict::NotChecked, _) => finding.outcome = Outcome::Undecided,
        (Verdict::Verified | Verdict::NoViolationFound, _) => {}
    }
}
