//! The words for a program's failure.

use crate::ShownRun;
use crate::outline::Source;
use crate::outline::exchanges::route;
use faultline_check::PropertyKind;
use faultline_explanation::{Reason, negation};
use faultline_scenario::untriggered::untriggered;
use faultline_sim::payload::Tone;
use faultline_sim::sorted::SortedSet;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    from: NodeId,
    kind: &'static str,
    to: NodeId,
}

pub(in crate::outline) fn violates(title: &Text) -> Text {
    say!("Violates “{title}”", "违反性质“{}”", title.zh)
}

impl Source<'_> {
    /// A user's property has no wording for its failure, and must not read as if it were true.
    pub fn failure(self, title: &Text) -> Text {
        let quoted = violates(title);

        // Without a reason, the property may have raised an error instead of being false.
        match negation(&title.en) {
            Some(statement) if self.diagnosis.reason.is_some() => Text { en: statement.into(), ..quoted },
            _ => quoted,
        }
    }

    /// The sentences under it. `None` if nothing is known beyond what the property's monitor reports.
    pub(crate) fn program_reason(self) -> Option<Vec<Text>> {
        let sentence = self.reason_sentence(self.diagnosis.reason.as_ref()?);
        let omission = self.diagnosis.omission.map(|call| self.omission_sentence(call));
        Some(sentence.into_iter().chain(omission).collect())
    }

    fn omission_sentence(self, Call { from, kind, to }: Call) -> Text {
        let from = self.name(from);
        let callee = self.name(to);
        let method = kind.trim_end_matches("-request");
        say!("{from} never sends {method}() to {callee}", "{from:#}始终没有向{callee:#}发出 {method}()")
    }

    fn reason_sentence(self, reason: &Reason) -> Option<Text> {
        let title = &self.run.failed()?.property.title.en;
        let words = self.words()?.reason(reason)?;
        let has_settled = self.violation().is_some() && !title.contains("in the end");
        let has_tags =
            reason.places.iter().all(|place| self.is_field_written(reason, &place.field) || reason.finds_empty(place));

        match self.invariant_violation() {
            _ if reason.message.is_some() => Some(words),
            Some(_) if reason.is_evident() && has_tags && negation(title).is_some() => None,
            None if has_settled => Some(say!("In the end, {words}", "最终{words:#}")),
            _ => Some(capitalised(words)),
        }
    }

    /// Whether one of a reason's fields of this name, on any node, changes by the last row.
    fn is_field_written(self, reason: &Reason, field: &str) -> bool {
        reason.places.iter().any(|it| it.field == field && self.writes_to(it).any(|event| event <= self.last))
    }
}

/// A value of the program keeps its case.
fn capitalised(mut text: Text) -> Text {
    if ["the ", "in ", "row "].iter().any(|word| text.en.starts_with(word)) {
        text.en.to_mut()[..1].make_ascii_uppercase();
    }
    text
}

/// Only liveness is about the final state. A run that misses one of the actions is no fair comparison.
fn is_comparable(run: &ShownRun, calm: &ShownRun) -> bool {
    let is_liveness = run.failed().is_some_and(|failed| failed.property.kind == PropertyKind::Eventually);
    is_liveness && run.is_passed_by(calm) && untriggered(calm).next().is_none()
}

/// The first call that one of the program's own nodes makes only without the faults.
pub(super) fn omission(source: Source, calm: &ShownRun) -> Option<Call> {
    if !is_comparable(source.run, calm) {
        return None;
    }

    let made: SortedSet<_> = source.run.trace.messages.iter().map(route).collect();
    let requests = calm.trace.messages.iter().filter(|message| message.payload.tone() == Tone::Request);
    let (from, kind, to) =
        requests.map(route).find(|call| !made.contains(call) && source.component(call.0).is_none())?;
    Some(Call { from, kind, to })
}
