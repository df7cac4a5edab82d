//! Shows the steps of one move to the monitors, and notes what they reveal about the design.

use super::space::Observations;
use crate::watch::Watch;
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::time::Span;
use faultline_sim::trace::{Local, LocalIndex, Message, MessageIndex, NodeId, Step, StepKind, Trace};
use faultline_sim::world::World;
use faultline_text::Text;
use std::sync::Arc;

/// What a transition did besides changing the state.
#[derive(Default)]
pub(super) struct Outcome {
    /// The safety properties that it violates.
    pub violated: Vec<usize>,
    /// Its sends and writes, between which a fault can interrupt it.
    pub effects: u8,
    /// The fsyncs that it completes along with a handler, each by its node.
    pub syncs: Vec<NodeId>,
    pub limit: Option<Text>,
}

pub(super) struct Observer<'a> {
    pub watch: &'a mut Watch,
    pub seen: &'a mut Observations,
    pub outcome: &'a mut Outcome,
    /// `None` for a program, whose properties read only its nodes.
    pub names: Option<Names<'a>>,
    /// Holds only what the current step refers to.
    pub trace: Trace,
}

/// The messages, timers and records that steps can refer to.
pub(super) struct Names<'a> {
    pub before: World,
    pub messages: Vec<(MessageIndex, Message)>,
    pub locals: &'a mut Vec<(LocalIndex, Local)>,
}

impl Names<'_> {
    /// The step, renumbered to refer to the only entry of `trace`.
    fn resolve(&self, kind: StepKind, trace: &mut Trace) -> StepKind {
        trace.messages.clear();
        trace.locals.clear();
        let mut message = |index| {
            let sent = self.messages.iter().find(|(other, _)| *other == index).map(|(_, message)| message.clone());
            trace.messages.extend(sent.or_else(|| self.before.message(index)));
            0
        };
        let mut local = |index| {
            let named = self.locals.iter().find(|(other, _)| *other == index).map(|(_, local)| local.clone());
            trace.locals.extend(named.or_else(|| self.before.timer(index)));
            0
        };
        match kind {
            StepKind::Send(index) => StepKind::Send(message(index)),
            StepKind::Deliver(index) => StepKind::Deliver(message(index)),
            StepKind::Lose(index, loss) => StepKind::Lose(message(index), loss),
            StepKind::Write(index) => StepKind::Write(local(index)),
            StepKind::Durable(index) => StepKind::Durable(local(index)),
            StepKind::Set(index) => StepKind::Set(local(index)),
            StepKind::Cancel(index) => StepKind::Cancel(local(index)),
            StepKind::Fire(index) => StepKind::Fire(local(index)),
            other => other,
        }
    }
}

impl Recorder for Observer<'_> {
    fn message(&mut self, index: MessageIndex, message: Message) {
        self.seen.links.add(&message);
        if let Some(names) = &mut self.names {
            names.messages.push((index, message));
        }
    }

    fn local(&mut self, index: LocalIndex, local: Local) {
        if let Some(names) = &mut self.names {
            names.locals.push((index, local));
        }
    }

    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        let is_effect = matches!(step.kind, StepKind::Send(_) | StepKind::Write(_));
        self.outcome.effects = self.outcome.effects.saturating_add(is_effect.into());
        if step.kind.is_event() {
            let node = &nodes[step.node.index()];
            let time_use = node.time_use();
            self.seen.reads_clock |= time_use.reads_clock;
            time_use.durations.iter().for_each(|micros| self.seen.durations.insert(Span::micros(*micros)));
            self.outcome.limit = self.outcome.limit.take().or_else(|| node.limit().cloned());
        }
        let kind = self.names.as_ref().map_or(step.kind, |names| names.resolve(step.kind, &mut self.trace));
        self.watch.observe(Step { kind, ..step }, &self.trace, nodes, &mut self.outcome.violated);
    }
}
