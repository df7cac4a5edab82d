//! The serialisable report that the worker sends to the page.

use super::{Found, Progress, Search, SearchParameters, SearchStatus};
use crate::Verdicts;
use faultline_scenario::Scenario;
use faultline_scenario::notation::Notation;
use faultline_scenario::program::{Warning, unreached_lines};
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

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
    pub verdicts: Verdicts,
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
    /// For a program: the line that is false or has raised an exception.
    pub line: Option<u16>,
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
            verdicts: progress.verdicts(parameters, &counterexamples, warnings),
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
            line: found.line,
        }
    }
}
