//! The conditions that decide a counterexample. A comparison sends nothing and changes no field, so only a note can show it.

use super::diagnosis::{driver, failed_property};
use crate::outline::Source;
use faultline_explanation::{Activity, Decision, Deed, Fact, Outcome, Reason, Recorded, TracedProgram};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::EventIndex;

const DECISIONS_MAX: usize = 2;
/// Each takes a run.
const CANDIDATES_MAX: usize = 8;

/// Why a decision may matter, the best reason first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Interest {
    /// It removes something because of its age.
    Expiry,
    /// It is never made without the faults, and makes the change that violates the property.
    Harmful,
    /// It is the first to read a field that a crash has reset.
    Misled,
    /// Without the faults, it always goes the other way.
    Reversed,
    Timed,
    /// It turns a request down, and is never made without the faults.
    New,
    /// A lookup decides the response that violates the property.
    Response,
}

/// The most telling decisions of which a further run confirms that the property holds if they go the other way.
/// `calm` is the run without faults.
pub(super) fn deciding(source: Source, program: &TracedProgram, calm: &[Activity]) -> Vec<(EventIndex, Decision)> {
    let Some(property) = failed_property(source.run) else { return Vec::new() };
    let until = source.at(source.last);

    let has_mistake = source.diagnosis.mistake().is_some_and(|mistake| mistake.sentence.is_some());
    let room = DECISIONS_MAX - usize::from(has_mistake);

    let mut chosen: Vec<(EventIndex, Decision)> = Vec::new();
    for (_, event, decision) in candidates(source, calm) {
        if chosen.len() == room {
            break;
        }

        let is_new = chosen.iter().all(|(own, other)| *own != event && !other.has_same_condition(decision));
        if is_new && program.is_critical(driver(program, source.run), (event, decision), property, until) {
            chosen.push((event, decision.clone()));
        }
    }
    chosen
}

/// Of a decision that recurs, only the latest two count.
fn candidates<'a>(source: Source<'a>, calm: &[Activity]) -> Vec<(Interest, EventIndex, &'a Decision)> {
    let mut usual: Vec<&Decision> = Vec::new();
    for decision in calm.iter().flat_map(|activity| &activity.decisions) {
        if !usual.iter().any(|known| known.repeats(decision)) {
            usual.push(decision);
        }
    }

    let mut all: Vec<(Interest, EventIndex, &Decision)> = Vec::new();
    for (event, activity) in (0..source.last + 1).zip(&source.diagnosis.activities).rev() {
        for decision in activity.decisions.iter().rev().filter(|it| is_telling(source, event, it)) {
            let Some(interest) = interest(source, event, decision, &usual) else { continue };
            if all.iter().filter(|(own, _, later)| *own == interest && later.repeats(decision)).count() < 2 {
                all.push((interest, event, decision));
            }
        }
    }

    sort_by_key(&mut all, |(interest, ..)| *interest);
    all.truncate(CANDIDATES_MAX);
    all
}

/// Whether it says something that its row and the other notes do not.
fn is_telling(source: Source, event: EventIndex, decision: &Decision) -> bool {
    let diagnosis = source.diagnosis;
    let falls_back = source.activity(event).is_some_and(|it| matches!(it.recovery, Some(Deed::FallsBack(..))));
    let is_news = match &decision.outcome {
        Outcome::Skips(_) => {
            let is_idle = !source.assigns(event) && source.handled(event).is_some() && !source.calls(event);
            let is_flag = matches!(&decision.facts[..], [Fact::Is(term)] if matches!(term.value, Recorded::Bool(_)));
            is_idle && !is_flag
        }
        // A program that checks its own property only repeats the verdict.
        _ if decision.changed_place().is_some_and(|place| diagnosis.quotes(&place.field)) => {
            !diagnosis.reason.as_ref().is_some_and(Reason::is_flag)
        }
        _ => true,
    };
    let is_of_mistake = diagnosis.mistake().is_some_and(|it| it.event == event && it.sentence.is_some())
        && !decision.facts.iter().any(Fact::is_about_time);
    is_news && !is_of_mistake && !falls_back && decision.facts.iter().any(Fact::is_informative)
}

fn interest(source: Source, event: EventIndex, decision: &Decision, usual: &[&Decision]) -> Option<Interest> {
    let facts = &decision.facts;
    let is_unusual = !usual.iter().any(|other| other.repeats(decision));
    let is_refusal =
        matches!(decision.outcome, Outcome::Skips(_) | Outcome::Does(Deed::Raises | Deed::Stops | Deed::Returns(_)));
    let mistake = source.diagnosis.mistake();
    let mut harmful = source.violation().into_iter().chain(mistake.map(|it| it.event));
    let is_harmful = harmful.any(|it| source.trigger_at_node(it) == event);

    let changes_quoted = decision.changed_place().is_some_and(|place| source.diagnosis.quotes(&place.field));
    let is_timed = facts.iter().any(Fact::is_about_time);

    if is_timed && matches!(decision.outcome, Outcome::Does(Deed::Removes(..))) {
        Some(Interest::Expiry)
    } else if is_harmful && is_unusual && changes_quoted && !facts.iter().all(Fact::is_state) {
        Some(Interest::Harmful)
    } else if facts.iter().any(|fact| source.is_misled(event, fact)) {
        Some(Interest::Misled)
    } else if facts.iter().all(Fact::is_state) && !is_refusal {
        None
    } else if is_unusual && usual.iter().any(|other| other.has_same_condition(decision)) {
        Some(Interest::Reversed)
    } else if is_timed {
        Some(Interest::Timed)
    } else if is_unusual && is_refusal {
        Some(Interest::New)
    } else if source.responds_with_harm(event) && matches!(facts[..], [Fact::Member { .. }]) {
        Some(Interest::Response)
    } else {
        None
    }
}

impl Source<'_> {
    /// Whether an event sends the response that violates the property.
    fn responds_with_harm(self, event: EventIndex) -> bool {
        let response =
            self.violation().and_then(|violation| self.handled(violation)).filter(|it| !self.is_request(*it));
        response.is_some_and(|response| self.trigger_at_node(self.sent(response)) == event)
    }

    /// Whether a fact is about a field that a crash has reset, and this event is the first to use that.
    pub(super) fn is_misled(self, event: EventIndex, fact: &Fact) -> bool {
        self.diagnosis.losses.iter().any(|loss| loss.first_use == Some(event) && fact.places().any(|it| loss.has(it)))
    }
}
