//! Verdicts relative to the playhead: before its violation, a property is "not violated yet".

use super::{partial_run, words};
use faultline_check::{PropertyKind, Verdict};
use faultline_figure::ShownRun;
use faultline_scenario::program::InputError;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::untriggered::untriggered;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The status of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum PropertyStatus {
    Violated,
    /// A liveness property that is unmet at the end of the run.
    Open,
    /// Not decided yet, or a reachability property that was not seen.
    Undecided,
    /// A reachability property that was seen: neither good nor bad.
    Seen,
    Holds,
}

/// A property's status at the end of its run.
pub fn at_end(result: &PropertyVerdict) -> PropertyStatus {
    match result.verdict {
        Verdict::Violated { .. } => PropertyStatus::Violated,
        Verdict::NotYet { .. } => PropertyStatus::Open,
        Verdict::NotSeen => PropertyStatus::Undecided,
        Verdict::Holds => held(result),
    }
}

/// Whether a property is violated, or still unmet at the end of its run.
pub fn fails(result: &PropertyVerdict) -> bool {
    result.fails()
}

/// Whether a property may hold only because a fault never triggered.
fn is_untested(run: &ShownRun, result: &PropertyVerdict) -> bool {
    at_end(result) == PropertyStatus::Holds && untriggered(run).next().is_some()
}

/// Whether a property may hold only because of a mistake in the program, such as that it runs nothing.
fn is_vacuous(run: &ShownRun, result: &PropertyVerdict) -> bool {
    at_end(result) == PropertyStatus::Holds && InputError::of_run(&run.scenario).is_some()
}

/// The status of a satisfied property, by its kind.
fn held(result: &PropertyVerdict) -> PropertyStatus {
    if result.property.kind == PropertyKind::Sometimes { PropertyStatus::Seen } else { PropertyStatus::Holds }
}

/// A property's status after an event, with its label and reason.
pub fn at(run: &ShownRun, result: &PropertyVerdict, cursor: EventIndex) -> (PropertyStatus, Text, Option<Text>) {
    let ended = cursor + 1 >= run.len();
    match &result.verdict {
        Verdict::Violated { at, why } if *at <= cursor => {
            (PropertyStatus::Violated, words::VIOLATED, Some(why.clone()))
        }
        Verdict::Holds if ended && is_vacuous(run, result) => (PropertyStatus::Undecided, words::NOT_CHECKED, None),
        Verdict::Holds if ended && is_untested(run, result) => (PropertyStatus::Undecided, words::HOLDS_UNTESTED, None),
        Verdict::Holds if ended => (held(result), word(result), None),
        Verdict::NotYet { why } if ended => (PropertyStatus::Open, words::NOT_BY_THE_END, Some(why.clone())),
        Verdict::NotSeen if ended => (PropertyStatus::Undecided, words::NOT_SEEN, None),
        _ if result.property.kind == PropertyKind::Always => (PropertyStatus::Undecided, words::NOT_BROKEN_YET, None),
        _ => (PropertyStatus::Undecided, words::NOT_YET, None),
    }
}

/// A property's sign and sentence for the whole run. It gets a tick only if the run is complete and every fault triggered.
pub fn outcome(run: &ShownRun, result: &PropertyVerdict) -> (PropertyStatus, &'static Text) {
    match at_end(result) {
        PropertyStatus::Holds if partial_run::is_begun(run) => {
            (PropertyStatus::Undecided, const { &words::INCOMPLETE })
        }
        _ if is_vacuous(run, result) => (PropertyStatus::Undecided, const { &words::INPUT_ERROR }),
        _ if is_untested(run, result) => (PropertyStatus::Undecided, const { &words::INCONCLUSIVE }),
        status => (status, run.verdict_text(result, run.len().saturating_sub(1))),
    }
}

/// The event that decided a verdict.
pub fn decided_at(run: &ShownRun, result: &PropertyVerdict) -> EventIndex {
    match result.verdict {
        Verdict::Violated { at, .. } => at,
        _ => run.len().saturating_sub(1),
    }
}

/// The label of the final verdict.
pub fn word(result: &PropertyVerdict) -> Text {
    match result.verdict {
        Verdict::Holds if held(result) == PropertyStatus::Seen => words::SEEN,
        Verdict::Holds => words::HOLDS,
        Verdict::Violated { .. } => words::VIOLATED,
        Verdict::NotYet { .. } => words::NOT_BY_THE_END,
        Verdict::NotSeen => words::NOT_SEEN,
    }
}

/// The pairs of verdicts that differ between two runs of a protocol.
pub fn changes<'a>(from: &'a ShownRun, to: &'a ShownRun) -> Vec<(&'a PropertyVerdict, &'a PropertyVerdict)> {
    let there = |result: &PropertyVerdict| to.verdicts.iter().find(|other| other.property.id == result.property.id);
    let pairs = from.verdicts.iter().filter_map(|result| Some((result, there(result)?)));
    pairs.filter(|(here, there)| here.verdict.word() != there.verdict.word()).collect()
}
