//! Checks of the next fixes. Once the user's search has answered, the worker searches the design of each candidate in
//! turn, until one survives.

use super::fixes::{Candidate, Candidates, Fix, FixStatus, Setting};
use super::inquiry::{Inquiry, SearchPhase};
use super::saved_run::Opening;
use crate::history::History;
use crate::shared::Shared;
use crate::{Action, State};
use faultline_search::verdicts::{Row, Verdict, Verdicts};
use faultline_worker::work::{Task, TaskResult};

/// The fixes for the properties that a default search has violated.
#[derive(Clone, Default)]
pub(super) struct Fixes {
    offers: Vec<Offer>,
    check: Option<Check>,
    /// The checks that ran to their end. One change often fixes several properties.
    finished: Vec<(Setting, Shared<TaskResult>)>,
}

/// The fix for one property.
#[derive(Clone)]
struct Offer {
    candidates: Candidates,
    /// The survivor, or else the best candidate.
    fix: Option<(Setting, Fix)>,
    /// What is known of that fix alone.
    status: FixStatus,
    /// Whether no further candidate will be searched.
    is_settled: bool,
}

/// The search of one candidate's design.
#[derive(Clone)]
struct Check {
    /// The index of its offer.
    offer: usize,
    candidate: Candidate,
    search: Shared<Inquiry>,
}

impl Fixes {
    pub fn has(&self, property: &str) -> bool {
        self.offer(property).is_some()
    }

    pub fn add(&mut self, counterexample: &Opening, history: &History) {
        let mut candidates = Candidates::of(counterexample, history);
        let best = candidates.best(history);
        let status = best.as_ref().map_or(FixStatus::NotChecked, |(_, status)| *status);
        let fix = best.map(|(best, _)| (best.setting, candidates.fix(&best)));
        self.offers.push(Offer { candidates, fix, status, is_settled: false });
    }

    pub fn fix(&self, property: &str) -> Option<&Fix> {
        self.offer(property)?.fix.as_ref().map(|(_, fix)| fix)
    }

    /// The status of a property's fix, given the phase of the user's search.
    pub fn status(&self, property: &str, phase: SearchPhase) -> FixStatus {
        let Some(offer) = self.offer(property) else { return FixStatus::NotChecked };
        let will_check = !offer.is_settled && matches!(phase, SearchPhase::InProgress | SearchPhase::Answered);
        if will_check { FixStatus::Checking } else { offer.status }
    }

    /// The search that the worker should run.
    pub fn search(&self) -> Option<&Shared<Inquiry>> {
        self.check.as_ref().map(|check| &check.search)
    }

    fn offer(&self, property: &str) -> Option<&Offer> {
        self.offers.iter().find(|offer| offer.candidates.property == property)
    }
}

impl Offer {
    fn record(&mut self, candidate: &Candidate, status: FixStatus) {
        if status == FixStatus::Survives {
            self.fix = Some((candidate.setting, self.candidates.fix(candidate)));
            self.is_settled = true;
        }
        if self.fix.as_ref().is_some_and(|(setting, _)| *setting == candidate.setting) {
            self.status = status;
        }
    }
}

/// Whether a report decides the running check. The first counterexample does, so most partial fixes take little time.
pub(super) fn is_decisive(state: &State, answer: &TaskResult, done: bool) -> bool {
    let Some(inquiry) = state.default_search() else { return false };
    let Some(check) = &inquiry.fixes.check else { return false };
    let property = inquiry.fixes.offers[check.offer].candidates.property;
    done || evaluate(inquiry, property, answer, done) == FixStatus::Partial
}

/// Records a decisive report of the running check, and starts the next one.
pub(super) fn hear(state: &mut State, answer: TaskResult, done: bool) {
    let Some(inquiry) = state.default_search() else { return };
    let mut fixes = inquiry.fixes.clone();
    let Some(Check { offer, candidate, .. }) = fixes.check.take() else { return };

    let offer = &mut fixes.offers[offer];
    offer.record(&candidate, evaluate(inquiry, offer.candidates.property, &answer, done));
    if done {
        fixes.finished.push((candidate.setting, Shared::new(answer)));
    }

    fixes.check = next_check(state, inquiry, &mut fixes);
    store(state, fixes);
}

/// Starts the first check, if the user's search has answered.
pub(super) fn begin(state: &mut State) {
    let Some(inquiry) = state.default_search() else { return };
    if inquiry.phase == SearchPhase::Answered && inquiry.fixes.check.is_none() {
        let mut fixes = inquiry.fixes.clone();
        fixes.check = next_check(state, inquiry, &mut fixes);
        store(state, fixes);
    }
}

/// Ends all checks when the worker is lost: the next would probably run out of memory too.
pub(super) fn abandon(state: &mut State) {
    let Some(inquiry) = state.default_search() else { return };
    let mut fixes = Fixes { check: None, ..inquiry.fixes.clone() };
    fixes.offers.iter_mut().for_each(|offer| offer.is_settled = true);
    store(state, fixes);
}

fn store(state: &mut State, fixes: Fixes) {
    let Some(inquiry) = state.default_search() else { return };
    state.inquiry = Some(Shared::new(Inquiry { fixes, ..(**inquiry).clone() }));
}

fn next_check(state: &State, inquiry: &Inquiry, fixes: &mut Fixes) -> Option<Check> {
    // The fix on the button goes first.
    let shown = state.player.run.asked().map(|result| result.property.id);
    let shown = inquiry.fix(shown).map(|fix| fix.property);

    loop {
        let open = fixes.offers.iter_mut().enumerate().filter(|(_, offer)| !offer.is_settled);
        let (index, offer) = open.min_by_key(|(_, offer)| Some(offer.candidates.property) != shown)?;
        let Some(candidate) = offer.candidates.next() else {
            offer.is_settled = true;
            continue;
        };

        if let Some((_, answer)) = fixes.finished.iter().find(|(setting, _)| *setting == candidate.setting) {
            offer.record(&candidate, evaluate(inquiry, offer.candidates.property, answer, true));
        } else if let Some(search) = search_after(state, inquiry, offer.candidates.fix(&candidate)) {
            return Some(Check { offer: index, candidate, search: Shared::new(search) });
        }
    }
}

/// The very search that applying the fix would start. Searches are deterministic, so that one cannot contradict the check.
fn search_after(state: &State, inquiry: &Inquiry, fix: Fix) -> Option<Inquiry> {
    let applied = state.after(Action::Try(fix.name, fix.change))?;
    let search = applied.default_search().filter(|search| search.is_in_progress())?;
    let mut search = Inquiry { is_fix_check: true, ..(**search).clone() };

    // A violation that took a longer search to find would otherwise seem fixed by anything.
    if let (Task::DefaultSearch(check), Task::DefaultSearch(own)) = (&mut search.asked.task, &inquiry.asked.task) {
        check.steps_max = own.steps_max;
    }
    Some(search)
}

/// What a report on a candidate's design says about it as a fix for this property.
fn evaluate(inquiry: &Inquiry, property: &str, answer: &TaskResult, done: bool) -> FixStatus {
    let before = inquiry.answer.as_ref().and_then(TaskResult::verdicts);
    let (Some(before), Some(after)) = (before, answer.verdicts()) else { return FixStatus::NotChecked };
    let verdict = |verdicts: &Verdicts, id: &str| verdicts.row(id).map(|row| row.verdict);

    // Safety often costs availability, so only a new violation that concerns data counts against a fix.
    let service = inquiry.asked.scenario.protocol.service_properties();
    let counts =
        |id: &str| id == property || (!service.contains(&id) && verdict(before, id) != Some(Verdict::Violated));
    let is_final = |row: &&Row| done || row.counterexample.is_some();
    if after.rows.iter().filter(is_final).any(|row| row.verdict == Verdict::Violated && counts(&row.property)) {
        return FixStatus::Partial;
    }

    match verdict(after, property) {
        Some(Verdict::Verified | Verdict::NoViolationFound) if done => FixStatus::Survives,
        _ => FixStatus::NotChecked,
    }
}
