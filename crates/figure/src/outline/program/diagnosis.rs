//! What is known about a run of a user's program. It takes replays and further runs, so it is computed once.

use super::fix::{self, Fix};
use super::losses::{self, Loss};
use super::mistake::Mistake;
use super::{causes, contrast, decisions, slice, verdict};
use crate::ShownRun;
use crate::outline::Source;
use crate::outline::order::Item;
use faultline_explanation::{Activity, Decision, Fact, FieldChange, Place, Reason, TracedProgram};
use faultline_protocol::card::literal;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::Text;
use std::sync::OnceLock;

/// Of a replay, and of each further run.
pub(super) const EVENTS_MAX: EventIndex = crate::neighbours::EVENTS_MAX;
const PRINTED_MAX: usize = 5;

/// Empty for any other run.
#[derive(Debug, Default)]
pub struct Diagnosis {
    /// For each of the first events.
    pub(super) activities: Vec<Activity>,
    /// For the same events. Each takes two replays, so it is computed on first use.
    pub(super) changes: Vec<OnceLock<Vec<FieldChange>>>,
    /// What the program prints, whether it fails or not: its author's notes.
    pub(super) printed: Vec<(EventIndex, Text)>,
    pub(super) losses: Vec<Loss>,
    pub(super) reason: Option<Reason>,
    pub(super) decisions: Vec<(EventIndex, Decision)>,
    pub(super) slice: Vec<bool>,
    pub(super) causes: Vec<Item>,
    pub(super) causal_past: Vec<bool>,
    pub(super) contrast: Vec<Item>,
    pub(super) fix: Option<Fix>,
    /// The request that a liveness failure waits for in vain.
    pub(super) omission: Option<verdict::Call>,
}

impl Diagnosis {
    pub(in crate::outline) fn of(source: Source) -> Diagnosis {
        let run = source.run;
        if run.is_remote() {
            return Diagnosis::default();
        }
        let Some(program) = TracedProgram::of(&run.topology) else { return Diagnosis::default() };

        let activities = replay(&program, run);
        let printed = printed(&activities, source.last);
        let changes = vec![OnceLock::new(); if activities.is_empty() { 0 } else { source.run.len() as usize }];
        let reason = reason(source, &program);

        // Each stage builds on those before it.
        let mut known = Diagnosis { activities, changes, printed, reason, ..Diagnosis::default() };
        known.losses = losses::of(Source { diagnosis: &known, ..source });
        if run.failed().is_none() {
            return known;
        }

        let actions = run.scenario.faults.iter().filter(|fault| run.is_action(fault));
        let calm = run.with_faults(actions.cloned().collect());
        known.fix = fix::confirmed(Source { diagnosis: &known, ..source });
        known.causal_past = contrast::causal_past(Source { diagnosis: &known, ..source });
        known.decisions =
            decisions::deciding(Source { diagnosis: &known, ..source }, &program, &replay(&program, &calm));

        let source = Source { diagnosis: &known, ..source };
        Diagnosis {
            slice: slice::of(source),
            causes: causes::of(source),
            contrast: contrast::of(source),
            omission: verdict::omission(source, &calm),
            ..known
        }
    }

    /// The events that its notes are about.
    pub fn key_events(&self) -> impl Iterator<Item = EventIndex> {
        let printed = self.printed.iter().map(|(event, _)| *event);
        printed.chain(self.decisions.iter().map(|(event, _)| *event)).chain(self.mistaken_event())
    }

    pub fn is_key(&self, event: EventIndex) -> bool {
        self.key_events().any(|own| own == event)
    }

    /// The event that its author's fix changes.
    pub fn mistaken_event(&self) -> Option<EventIndex> {
        self.mistake().map(|mistake| mistake.event)
    }

    pub(super) fn mistake(&self) -> Option<&Mistake> {
        self.fix.as_ref()?.mistake.as_ref()
    }

    pub fn fix(&self) -> Option<Text> {
        self.fix.as_ref().map(Fix::sentence)
    }

    /// Whether one of a node's fields makes the property false.
    pub fn names(&self, node: NodeId) -> bool {
        self.verdict_places().any(|place| place.node == node.0)
    }

    /// Whether a field of this name does.
    pub(super) fn quotes(&self, field: &str) -> bool {
        self.verdict_places().any(|place| place.field == field)
    }

    pub(super) fn verdict_places(&self) -> impl Iterator<Item = &Place> {
        self.reason.iter().flat_map(|reason| &reason.places)
    }

    pub(super) fn deciding_places(&self) -> impl Iterator<Item = &Place> {
        let of_decisions = self.decisions.iter().flat_map(|(_, decision)| decision.places());
        let mistake = self.mistake().filter(|mistake| !self.time_checks().any(|event| event == mistake.event));
        of_decisions.chain(mistake.into_iter().flat_map(|mistake| &mistake.places))
    }

    /// The events whose decisions compare times. Their notes take the place of the bug's.
    pub(super) fn time_checks(&self) -> impl Iterator<Item = EventIndex> {
        let timed = self.decisions.iter().filter(|(_, decision)| decision.facts.iter().any(Fact::is_about_time));
        timed.map(|(event, _)| *event)
    }
}

/// At the start of the same run in the traced program.
pub(super) fn driver(program: &TracedProgram, run: &ShownRun) -> Driver {
    let scenario = &run.scenario;
    let limits = Limits { events_max: EVENTS_MAX, ..Limits::default() };
    let driver =
        Driver::new(&program.topology, scenario.seed, &scenario.faults, Instant::START + scenario.until, limits);
    driver.without_digest().following(scenario.schedule.clone(), &program.topology)
}

pub(super) fn replay(program: &TracedProgram, run: &ShownRun) -> Vec<Activity> {
    program.activities(driver(program, run), &run.trace, EVENTS_MAX)
}

/// The index of the failed property.
pub(super) fn failed_property(run: &ShownRun) -> Option<usize> {
    let id = run.failed()?.property.id;
    run.scenario.protocol.properties().iter().position(|property| property.id == id)
}

fn reason(source: Source, program: &TracedProgram) -> Option<Reason> {
    let run = source.run;
    let property = failed_property(run)?;
    let state = run.driver_after(source.invariant_violation().unwrap_or(run.len() - 1))?;
    program.reason(property, state.nodes())
}

/// The latest few, each with its first event.
fn printed(activities: &[Activity], last: EventIndex) -> Vec<(EventIndex, Text)> {
    let mut all: Vec<(EventIndex, Text)> = Vec::new();
    for (event, activity) in (0..=last).zip(activities) {
        let words = activity.report.as_ref().and_then(|report| report.printed.last()).map_or(Text::NONE, literal);
        if words != Text::NONE && all.iter().all(|(_, known)| *known != words) {
            all.push((event, words));
        }
    }
    all.split_off(all.len().saturating_sub(PRINTED_MAX))
}
