//! The closing row: what became of the headline property, and the measures that answer the question.

use super::labels::{joined, titled};
use super::{Ending, Source, brevity, components};
use crate::figures::{LOAD_EVENTS_MIN, answering, named};
use crate::run::PropertyVerdict;
use crate::untriggered::untriggered;
use faultline_check::{PropertyKind, Verdict};
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};

pub(super) struct Summary {
    pub ending: Ending,
    pub label: Text,
    pub details: Vec<Text>,
}

impl Summary {
    pub fn of(source: Source) -> Option<Summary> {
        let run = source.run;
        let ending = source.ending()?;
        let label = source.verdict_label();
        let mut reason = source.annotations.reason.map_or_else(|| source.reason(), |written| vec![written.clone()]);
        reason.extend(source.violation().into_iter().flat_map(|event| source.overdue_timers(event)));
        reason.extend(source.invariant_violation().into_iter().flat_map(|event| source.slow_timers(event)));

        let Some(ids) = source.annotations.results else {
            // A short failure has its reason, to which counters add nothing.
            let measures = if reason.is_empty() || run.len() >= LOAD_EVENTS_MIN { answering(run) } else { Vec::new() };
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
        if let Some(conclusion) = source.annotations.reason.filter(|_| !has_verdict) {
            return Some(Summary { ending: Ending::Measured, label: conclusion.clone(), details: lines.collect() });
        }

        let first = lines.next()?;
        let has_failure = results.iter().any(|(ending, _)| matches!(ending, Ending::Violated | Ending::Unmet));
        let (ending, label) = if has_failure { (Ending::Measured, first) } else { results[0].clone() };
        Some(Summary { ending, label, details: reason.into_iter().chain(lines).collect() })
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
    pub fn invariant_violation(self) -> Option<EventIndex> {
        self.violation().filter(|_| self.run.failed().is_some_and(|it| it.property.kind != PropertyKind::Eventually))
    }

    /// `None` if a pass would say nothing, because a fault never triggered or the run was cut short.
    fn ending_of(self, result: &PropertyVerdict) -> Option<Ending> {
        match result.verdict {
            Verdict::Violated { .. } => Some(Ending::Violated),
            Verdict::NotYet { .. } => Some(Ending::Unmet),
            Verdict::Holds if result.property.kind == PropertyKind::Sometimes => Some(Ending::Reached),
            _ if untriggered(self.run).next().is_some() || self.run.ending.is_limit() => None,
            Verdict::Holds => Some(Ending::Holds),
            Verdict::NotSeen => self.annotations.results.map(|_| Ending::Measured),
        }
    }

    /// The verdicts and the measures that have these IDs.
    fn results(self, ids: &[&str]) -> Vec<(Ending, Text)> {
        let run = self.run;
        let measures = run.measures();
        let result = |id: &&str| match run.verdicts.iter().find(|result| result.property.id == *id) {
            Some(result) => Some((self.ending_of(result)?, run.verdict_text(result, run.len() - 1).clone())),
            None => measures.iter().find(|measure| measure.id == *id).map(|it| (Ending::Measured, named(it))),
        };
        ids.iter().filter_map(result).collect()
    }

    /// Why the headline property fails. A picture has no source beside it, so a program's reason keeps only its values.
    fn reason(self) -> Vec<Text> {
        let Some(note) = &self.run.story().note else { return Vec::new() };
        let is_of_program = note.text.en.starts_with("Line ") && note.text.en.contains(" is false");
        if !is_of_program {
            return vec![note.text.clone()];
        }

        let values = |reason: &str, colon| reason.split_once(colon).map_or(Vec::new(), |(_, all)| self.by_field(all));
        let lines = values(&note.text.en, ": ").into_iter().zip(values(&note.text.zh, "："));
        let lines: Vec<Text> = lines.map(|(en, zh)| Text { en: en.into(), zh: zh.into() }).collect();

        if !self.is_own_program() {
            return lines;
        }

        let brief =
            |line: &Text| brevity::differing(line, &lines).unwrap_or_else(|| self.diagnosis.contrasted(line.clone()));
        let lines = self.by_node(lines.iter().map(brief));
        lines.into_iter().chain(self.diagnosis.omission.clone()).collect()
    }

    /// "Store: x = 1; y = 2" for the lines "store.x = 1" and "store.y = 2". Nodes with the same values share a line.
    fn by_node(self, lines: impl Iterator<Item = Text>) -> Vec<Text> {
        let mut states: Vec<(Option<NodeId>, Text)> = Vec::new();
        for line in lines {
            let (node, state) = self.owned(&line).map_or((None, line), |(node, state)| (Some(node), state));
            match states.iter_mut().find(|(own, _)| *own == node) {
                Some((_, known)) => *known = joined([known.clone(), state].into_iter(), "; "),
                None => states.push((node, state)),
            }
        }

        let line = |alike: &[(Option<NodeId>, Text)]| {
            let nodes: Vec<NodeId> = alike.iter().filter_map(|(node, _)| *node).collect();
            titled(&self.names(&nodes), &alike[0].1)
        };
        states.chunk_by(|one, other| one.1 == other.1).map(line).collect()
    }

    /// The node whose field a line begins with, and the line without it.
    fn owned(self, line: &Text) -> Option<(NodeId, Text)> {
        let (name, en) = line.en.split_once('.')?;
        let (_, zh) = line.zh.split_once('.')?;
        let node = self.run.topology.named(name)?;
        if let Some((field, "set()" | "[]" | "{}")) = en.split_once(" = ") {
            return Some((node, say!("{field} is empty", "{field} 为空")));
        }
        Some((node, components::state(self.icon(node), say!("{en}", "{zh}"))))
    }

    /// Splits "a.x = [1, 2], b.y = 3" before each node's name.
    fn by_field(self, values: &str) -> Vec<String> {
        let mut fields: Vec<String> = Vec::new();
        for piece in values.split(", ") {
            let begins_field = piece.split_once('.').is_some_and(|(node, _)| self.run.topology.named(node).is_some());
            match fields.last_mut().filter(|_| !begins_field) {
                Some(field) => *field += &format!(", {piece}"),
                None => fields.push(piece.to_owned()),
            }
        }
        fields
    }

    fn verdict_label(self) -> Text {
        match (&self.run.story().note, self.run.asked()) {
            // A user's property has no wording for its failure, and must not read as if it were true.
            (Some(note), Some(asked)) if note.is_violation && self.is_own_program() => {
                let title = &asked.property.title;
                say!("Violates “{title}”", "违反性质“{}”", title.zh)
            }
            (Some(note), _) => note.heading.clone(),
            (None, Some(asked)) => self.run.verdict_text(asked, self.run.len() - 1).clone(),
            (None, None) => Text::NONE,
        }
    }
}
