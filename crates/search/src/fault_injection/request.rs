//! The serialisable request and report that the page and the worker exchange.

use super::{Bounds, Budget, Found, Progress, Search, SearchParameters, SearchStatus, StopCondition};
use crate::Verdicts;
use crate::searchable;
use faultline_check::{Property, PropertyKind};
use faultline_link::parsing::{InputSlice, Read, listed};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, Position};
use faultline_scenario::notation::Notation;
use faultline_scenario::program::{Warning, unreached_lines};
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use faultline_text::say;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The error for a fault search on an untimed interleaving.
pub const BY_ORDER: Text = Text::new(
    "a fault search needs a timed run, but this run is an untimed interleaving",
    "故障搜索需要带时间信息的运行，而本次运行只有事件顺序，没有时间信息",
);

/// A search request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchRequest {
    /// The scenario; faults are added only after its instant, if it has one.
    pub link: String,
    /// Property IDs; all safety properties if empty.
    pub properties: Vec<String>,
    /// In the syntax of [`Budget::read`]; crashes and dropped messages if empty.
    pub faults: String,
    /// The maximum number of faults per run; see [`Budget::read`] for the default.
    pub at_most: Option<u8>,
    /// The stop condition.
    pub stop_condition: StopCondition,
    pub bounds: Bounds,
    /// Whether to try random walks first, where they apply; see [`crate::random_walk`].
    pub walks_first: bool,
}

impl SearchRequest {
    /// Any safety property, crashes and dropped messages, one fault, then two.
    pub fn of(link: &Link) -> SearchRequest {
        SearchRequest {
            link: link.to_string(),
            properties: Vec::new(),
            faults: String::new(),
            at_most: None,
            stop_condition: StopCondition::First,
            bounds: Bounds::default(),
            walks_first: false,
        }
    }

    /// Parses and validates the request.
    pub fn parameters(&self, catalogue: Catalogue) -> Read<SearchParameters> {
        let link = timed(&self.link, catalogue)?;
        let mut parameters = SearchParameters {
            from: link.at.and_then(Position::last_complete_instant),
            stop_condition: self.stop_condition,
            bounds: self.bounds,
            ..SearchParameters::of(link.scenario)
        };

        let protocol = parameters.scenario.protocol;
        if !self.properties.is_empty() {
            parameters.properties =
                self.properties.iter().map(|id| breakable(&parameters.scenario, id)).collect::<Read<_>>()?;
        }

        if !self.faults.is_empty() {
            let topology = protocol.topology(&parameters.scenario.values);
            parameters.budget = Budget::read(&self.faults, self.at_most, protocol, &topology)?;
        } else if let Some(at_most) = self.at_most {
            parameters.budget = parameters.budget.with_in_all(at_most);
        }

        Ok(parameters.with_extended_horizon())
    }
}

/// Parses the link of a timed run; rejects an untimed interleaving.
pub(crate) fn timed(link: &str, catalogue: Catalogue) -> Read<Link> {
    let link = searchable(Link::read(link, catalogue)?)?;
    if link.scenario.schedule.is_some() {
        return Err(InputSlice::of("order")
            .bad(BY_ORDER, Text::new("Remove “order” from the link", "请从链接中去掉 order 参数")));
    }
    Ok(link)
}

/// The safety or liveness property with this ID.
pub(crate) fn breakable(scenario: &Scenario, id: &str) -> Read<&'static Property> {
    let is_breakable = |property: &&Property| property.kind != PropertyKind::Sometimes;
    let property = scenario.property(id).and_then(|property| {
        let counterexamples = Some(property).filter(is_breakable);
        counterexamples.ok_or(Text::new("is not a safety or liveness property", "不是安全性或活性性质"))
    });
    property.map_err(|why| {
        let known = listed(scenario.properties().filter(is_breakable).map(|property| property.id));
        InputSlice::of(id)
            .bad(say!("this {why}", "{}", why.zh), say!("Expected one of: {known}", "可选值：{}", known.zh))
    })
}

/// A progress report or final result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FaultInjectionReport {
    /// The status.
    pub status: SearchStatus,
    pub runs: u64,
    pub merged: u64,
    pub repeating: u64,
    pub cut: u64,
    pub open: BTreeSet<usize>,
    pub candidates: u64,
    pub steps: u64,
    pub states: u64,
    pub depth: u8,
    pub covered: Option<u8>,
    pub memory_bytes: u64,
    /// The faults being tried, in link syntax.
    pub trying: Vec<String>,
    /// Coverage or progress, in one sentence.
    pub sentence: Text,
    /// The counterexamples.
    pub counterexamples: Vec<Counterexample>,
    /// The current iteration and the position within it; `found_at` has the same for each counterexample.
    pub at: (u8, u64),
    pub found_at: Vec<(u8, u64)>,
    /// The lines of a program that no run reached, once the search has ended without a counterexample.
    pub unreached: Vec<(u16, String)>,
    pub table: Verdicts,
}

/// A counterexample.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The property's ID.
    pub property: String,
    /// The run, paused where the property is violated; its last faults are those that were added.
    pub link: String,
    /// The faults that were added, in link syntax; empty if the scenario violates the property by itself.
    pub added: Vec<String>,
    /// The length of its schedule, if it is an untimed interleaving.
    pub order: Option<u32>,
    pub at: EventIndex,
    pub instant: Instant,
    pub why: Text,
}

impl FaultInjectionReport {
    /// The search's current report.
    pub fn of(search: &Search) -> FaultInjectionReport {
        let counterexamples = search.found().iter().map(Counterexample::of).collect();
        FaultInjectionReport {
            found_at: search.found_at().to_vec(),
            ..FaultInjectionReport::new(&search.progress(), search.parameters(), counterexamples, &|| search.warnings())
        }
    }

    pub(crate) fn new(
        progress: &Progress,
        parameters: &SearchParameters,
        counterexamples: Vec<Counterexample>,
        warnings: &dyn Fn() -> Vec<Warning>,
    ) -> FaultInjectionReport {
        let protocol = parameters.scenario.protocol;
        let topology = protocol.topology(&parameters.scenario.values);
        let notation = Notation::new(protocol, &topology);

        let Progress { status, runs, merged, repeating, cut, candidates, steps, states, .. } = *progress;
        let Progress { depth, place, covered, memory_bytes, ref trying, ref open, .. } = *progress;
        let found_nothing = status != SearchStatus::Searching && counterexamples.is_empty();

        FaultInjectionReport {
            status,
            runs,
            merged,
            repeating,
            cut,
            open: open.clone(),
            candidates,
            steps,
            states,
            depth,
            covered,
            memory_bytes,
            trying: trying.iter().map(|fault| notation.write(fault)).collect(),
            sentence: progress.sentence(parameters, counterexamples.len()),
            table: progress.warned_verdicts(parameters, &counterexamples, warnings),
            counterexamples,
            at: (1 + depth, place),
            found_at: Vec::new(),
            unreached: if found_nothing { unreached_lines(&parameters.scenario) } else { Vec::new() },
        }
    }
}

impl Counterexample {
    /// The serialisable form of a counterexample.
    pub fn of(found: &Found) -> Counterexample {
        let Scenario { protocol, values, .. } = &found.scenario;
        let topology = protocol.topology(values);
        let notation = Notation::new(*protocol, &topology);
        Counterexample {
            property: found.property.id.to_owned(),
            link: found.link().to_string(),
            added: found.added.iter().map(|fault| notation.write(fault)).collect(),
            order: found.scenario.schedule.as_ref().map(|schedule| schedule.actions.len() as u32),
            at: found.at,
            instant: found.instant,
            why: found.why.clone(),
        }
    }
}
