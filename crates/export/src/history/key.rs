//! One checked object, prepared for drawing.

use super::lanes::Lanes;
use faultline_history::{Explanation, KeyReport, Line, Operation, Verdict};
use faultline_picture::history::{Fault, Picture, Shown, Window, told};
use faultline_sim::show::{self, Contradiction, Effect, Explained};
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text, say};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Source lines are truncated to this many characters.
const LINE_MAX: usize = 200;

/// The operations of one key.
#[derive(Debug, Serialize, Deserialize)]
pub struct Key {
    pub name: String,
    pub history: show::History,
    /// The names of the history's clients.
    pub clients: Vec<String>,
    /// The source line of each operation's response, or of its invocation if it has none.
    pub lines: Vec<Line>,
    pub faults: Vec<Fault>,
}

impl Key {
    /// A violated object needs its explanation. Of a long history, it has about `operations_max` operations: those around
    /// the violation, or else the first.
    pub fn of(report: &KeyReport, explanation: Option<&Explanation>, operations_max: usize) -> Result<Key, Text> {
        let object = &report.object;
        let history = report.object.history;
        let indices = selection(report, explanation, operations_max);
        let mut operations: Vec<&Operation> = indices.iter().map(|index| &object.operations[*index]).collect();
        let failed = explanation.and_then(|explanation| explanation.failed.as_ref());
        let failed_at = failed.map(|failed| operations.partition_point(|other| other.called < failed.called));
        failed_at.zip(failed).into_iter().for_each(|(position, failed)| operations.insert(position, failed));
        let position = |index: usize| {
            let position = indices.binary_search(&index).ok()?;
            Some(position as u32 + u32::from(failed_at.is_some_and(|failed| failed <= position)))
        };
        let explained = match (&report.verdict, explanation) {
            (Verdict::Linearizable(order), _) => {
                let order = &order[..order.iter().take_while(|index| position(**index as usize).is_some()).count()];
                let effects = order.iter().filter_map(|index| position(*index as usize)).zip(object.states(order).1);
                Explained::InOrder(effects.map(|(operation, holds)| Effect { operation, holds }).collect())
            }
            (Verdict::Violated { operation, .. }, Some(Explanation { says, conflicting, possible, .. })) => {
                let others =
                    conflicting.iter().filter_map(|index| position(*index)).chain(failed_at.map(|at| at as u32));
                Explained::Not(Contradiction {
                    operation: position(*operation).unwrap_or_default(),
                    excluded_by: others.collect::<BTreeSet<_>>().into_iter().collect(),
                    text: says.clone(),
                    possible: possible.clone(),
                })
            }
            _ => Explained::Undecided,
        };
        // The picture numbers this object's steps from 1. Invocations before an excerpt share the first.
        let responses = operations.iter().filter(|it| it.is_completed()).map(|it| it.returned);
        let steps = Vec::from_iter(operations.iter().map(|it| it.called).chain(responses).collect::<BTreeSet<_>>());
        let step = |step: u32| steps.partition_point(|other| *other <= step) as u32;
        let lanes = Lanes::of(history, &operations)?;
        let drawn = |(position, (operation, client)): (usize, (&&Operation, &NodeId))| {
            let (mut says, value) = object.label(operation);
            if failed_at == Some(position) {
                says = say!("{says} (:fail)", "{says:#}（:fail）");
            }
            if lanes.are_shared {
                let process = history.client(operation.process);
                says = say!("{process}: {says}", "{process}：{says:#}");
            }
            let answered = operation.is_completed().then(|| step(operation.returned));
            let changes = !operation.action.is_read();
            show::Operation { client: *client, called: step(operation.called), answered, changes, text: says, value }
        };
        let line = |operation: &&Operation| {
            let Line { number, text } = history.line(operation.response);
            Line { number, text: text.chars().take(LINE_MAX).collect() }
        };
        // Only the faults that overlap the object's lifetime.
        let first = steps.first().copied().unwrap_or(0);
        let last = steps.last().copied().unwrap_or(0);
        let faults = history.faults.iter().filter(|it| it.from < last && it.to.is_none_or(|to| to + 1 >= first));
        Ok(Key {
            name: object.name(),
            history: show::History {
                title: Text::new("Client history", "客户端操作历史"),
                clients: (0..=u8::MAX).take(lanes.names.len()).map(NodeId).collect(),
                initially: object.states(&[]).0,
                operations: operations.iter().zip(&lanes.assigned).enumerate().map(drawn).collect(),
                explained,
            },
            lines: operations.iter().map(line).collect(),
            faults: faults
                .map(|it| Fault { name: it.name.clone(), from: step(it.from), to: it.to.map(step) })
                .collect(),
            clients: lanes.names,
        })
    }

    /// The picture of a window, for a width in pixels.
    pub fn picture(&self, window: Window, width: f64, language: Language) -> Picture {
        let shown = Shown { history: &self.history, name: &|lane| &self.clients[lane.index()], language };
        Picture::of(&shown, &window.room(&self.history, width)).with_faults(&self.faults)
    }

    /// The verdict in one sentence.
    pub fn sentence(&self) -> Text {
        match self.history.explained {
            Explained::InOrder(_) => {
                Text::new("A linearization exists that explains every response.", "存在与所有响应都相符的线性化顺序。")
            }
            _ => told(&Shown { history: &self.history, name: &|_| "", language: Language::English }),
        }
    }
}

/// The indices of the operations to draw, in ascending order.
fn selection(report: &KeyReport, explanation: Option<&Explanation>, count: usize) -> Vec<usize> {
    let length = report.object.operations.len();
    let middle = if let Verdict::Violated { operation, .. } = report.verdict { operation } else { 0 };
    let start = middle.saturating_sub(count / 2).min(length.saturating_sub(count));
    let conflicting = explanation.iter().flat_map(|explanation| explanation.conflicting.iter().copied());
    Vec::from_iter((start..length).take(count).chain(conflicting).collect::<BTreeSet<_>>())
}
