//! The closing row: what became of the headline property, and the measures that answer the question.

use super::{Ending, Source};
use crate::measures::{LOAD_EVENTS_MIN, answering, named};
use faultline_check::{PropertyKind, Verdict};
use faultline_protocol::annotation::Name;
use faultline_scenario::program::InputError;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, StepKind};
use faultline_text::{Text, say};

pub(super) struct Summary {
    pub ending: Ending,
    pub label: Text,
    pub details: Vec<Text>,
}

impl Summary {
    pub fn of(source: Source) -> Option<Summary> {
        match source.closing {
            Some(closing) => closing.summary(source).or_else(|| Summary::inconclusive(source)),
            None => Some(Summary::computed(source)?.under_heading(source)),
        }
    }

    /// The headline property with its reason, and nothing else.
    pub(crate) fn of_failure(source: Source) -> Option<Summary> {
        Some(Summary::of_headline(source)?.under_heading(source))
    }

    /// An author's heading goes above the computed one, which is never hidden.
    fn under_heading(mut self, source: Source) -> Summary {
        if let Some(heading) = &source.annotations.heading {
            self.details.insert(0, std::mem::replace(&mut self.label, source.expand(heading)));
        }
        self
    }

    fn of_headline(source: Source) -> Option<Summary> {
        let mut details = match &source.annotations.reason {
            Some(written) => vec![source.expand(written)],
            None => source.reason(),
        };
        if let Some(violation) = source.violation() {
            details.extend(source.overdue_timers(violation));
        }
        Some(Summary { ending: source.ending()?, label: source.verdict_label(), details })
    }

    fn computed(source: Source) -> Option<Summary> {
        let run = source.run;
        let Some(Summary { ending, label, details: reason }) = Summary::of_headline(source) else {
            return Summary::inconclusive(source);
        };

        let Some(ids) = &source.annotations.results else {
            // A short failure has its reason, to which counters add nothing.
            let measures = if run.story().note.is_none() || run.len() >= LOAD_EVENTS_MIN {
                answering(source.worded_run())
            } else {
                Vec::new()
            };
            return Some(Summary { ending, label, details: reason.into_iter().chain(measures).collect() });
        };

        // An author may add to a failure, but never replace its verdict.
        let results = source.results(ids);
        let mut lines = results.iter().map(|(ending, label)| ending.signed(label));
        if run.failed().is_some() {
            return Some(Summary { ending, label, details: reason.into_iter().chain(lines).collect() });
        }

        // Measures only support the author's conclusion.
        let has_verdict = results.first().is_some_and(|(ending, _)| *ending != Ending::Measured);
        if !has_verdict && let Some(conclusion) = &source.annotations.reason {
            return Some(Summary {
                ending: Ending::Measured,
                label: source.expand(conclusion),
                details: lines.collect(),
            });
        }

        let first = lines.next()?;
        let has_failure = results.iter().any(|(ending, _)| matches!(ending, Ending::Violated | Ending::Unmet));
        let (ending, label) = if has_failure { (Ending::Measured, first) } else { results[0].clone() };
        Some(Summary { ending, label, details: reason.into_iter().chain(lines).collect() })
    }

    /// An edit that has avoided its fault must not look like a fix.
    fn inconclusive(source: Source) -> Option<Summary> {
        let run = source.run;
        if source.annotations.groups.is_empty() || run.ending.is_limit() {
            return None;
        }

        let fault = untriggered(run).next()?;
        Some(Summary {
            ending: Ending::Measured,
            label: Text::new("Inconclusive", "无法下结论"),
            details: vec![warning(source.worded_run(), fault)],
        })
    }
}

impl Source<'_> {
    pub fn ending(self) -> Option<Ending> {
        self.ending_of(self.run.asked()?)
    }

    /// The event that violates the headline property.
    pub fn violation(self) -> Option<EventIndex> {
        self.run.story().note.as_ref().filter(|note| note.is_violation).map(|note| note.event)
    }

    /// The same, unless the property is about the final state.
    pub(crate) fn invariant_violation(self) -> Option<EventIndex> {
        let violation = self.violation()?;
        if self.run.failed()?.property.kind == PropertyKind::Eventually { None } else { Some(violation) }
    }

    /// `None` if a pass would say nothing, because a fault never triggered, the run was cut short or the program has an
    /// input error.
    pub(crate) fn ending_of(self, result: &PropertyVerdict) -> Option<Ending> {
        match result.verdict {
            Verdict::Violated { .. } => Some(Ending::Violated),
            Verdict::NotYet { .. } => Some(Ending::Unmet),
            Verdict::Holds if result.property.kind == PropertyKind::Sometimes => Some(Ending::Reached),
            _ if untriggered(self.run).next().is_some() || self.run.ending.is_limit() => None,
            _ if InputError::of_run(&self.run.scenario).is_some() => None,
            Verdict::Holds => Some(Ending::Holds),
            Verdict::NotSeen => self.annotations.results.as_ref().map(|_| Ending::Measured),
        }
    }

    /// The verdicts and the measures that have these IDs.
    fn results(self, ids: &[Name]) -> Vec<(Ending, Text)> {
        let run = self.run;
        let measures = self.worded_run().measures();
        let mut results = Vec::new();
        for id in ids {
            if let Some(result) = run.verdicts.iter().find(|result| result.property.id == *id) {
                let Some(ending) = self.ending_of(result) else { continue };
                results.push((ending, run.verdict_text(result, run.len() - 1).clone()));
            } else if let Some(measure) = measures.iter().find(|measure| measure.id == *id) {
                results.push((Ending::Measured, named(measure)));
            }
        }
        results
    }

    /// Why the headline property fails, unless its author's heading says that.
    fn reason(self) -> Vec<Text> {
        if self.annotations.heading.is_some() {
            return Vec::new();
        }

        let Some(note) = &self.worded_run().story().note else { return Vec::new() };
        if self.is_own_program()
            && let Some(sentences) = self.program_reason()
        {
            return sentences;
        }
        vec![note.text.clone()]
    }

    /// A sentence for each timer that a scheduling choice holds back at this event. Nothing else would show that.
    pub(crate) fn overdue_timers(self, event: EventIndex) -> Vec<Text> {
        if !self.run.scenario.faults.iter().any(|fault| matches!(fault, Fault::First { .. })) {
            return Vec::new();
        }

        let trace = &self.run.trace;
        let mut sentences = Vec::new();
        for later in event + 1..self.run.len() {
            let StepKind::Fire(timer) = self.kind(later) else { continue };
            let due = trace.local(timer).due;
            if due >= self.at(event) {
                continue;
            }

            let node = self.name(trace.event(later).node);
            let late = self.at(event).since(due).short();
            sentences.push(say!(
                "A timer of {node} is delayed: it was due {late} ago",
                "{node:#}的定时器被推迟，本应在 {late} 前触发"
            ));
        }
        sentences
    }

    fn verdict_label(self) -> Text {
        match (&self.run.story().note, self.run.asked()) {
            (Some(note), Some(asked)) if note.is_violation && self.is_own_program() => {
                self.failure(&asked.property.title)
            }
            (Some(note), _) => note.heading.clone(),
            (None, Some(asked)) => self.run.verdict_text(asked, self.run.len() - 1).clone(),
            (None, None) => Text::NONE,
        }
    }
}
