//! The wire format in which the worker sends a run to the page. Snapshots stay in the worker. Both sides are built from
//! the same sources, so the postcard encoding needs no version.

use super::Scenario;
use super::key_event::KeyEvent;
use super::run::{Digest, NodeScene, Precomputed, PropertyVerdict, Run, Scene};
use faultline_check::Verdict;
use faultline_sim::clock::Clock;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::name::{LocalName, MessageName};
use faultline_sim::payload::{Payload, Subject, Tone};
use faultline_sim::recorder::Status;
use faultline_sim::sorted::SortedMap;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Ending, EventIndex, Local, Message, NodeId, Step, StepIndex, Stretch, StretchKind, Trace};
use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::any::Any;
use std::sync::Arc;

/// A serialisable run without its snapshots.
#[derive(Serialize, Deserialize)]
pub struct WireRun {
    /// First, so that `tests/browser/lib/digests.mjs` can read it without decoding the rest.
    digest: Digest,
    /// The kinds of messages, records and timers. Other fields refer to them by index.
    kinds: Vec<String>,
    steps: Vec<Step>,
    events: Vec<StepIndex>,
    messages: Vec<WireMessage>,
    locals: Vec<WireLocal>,
    stretches: Vec<Stretch>,
    injected: Vec<Vec<StepIndex>>,
    clocks: Vec<(Instant, NodeId, Clock)>,
    ending: Ending,
    /// In the order of the checked properties.
    verdicts: Vec<(Verdict, Option<u16>, Vec<EventIndex>)>,
    key_events: Vec<KeyEvent>,
    precomputed: Precomputed,
}

#[derive(Serialize, Deserialize)]
struct WireMessage {
    from: NodeId,
    to: NodeId,
    payload: Summary<u16>,
    ordinal: u32,
    connected: bool,
    sent: StepIndex,
    due: Instant,
    ends: Vec<StepIndex>,
}

#[derive(Serialize, Deserialize)]
struct WireLocal {
    node: NodeId,
    payload: Summary<u16>,
    ordinal: u32,
    due: Instant,
}

/// The part of a payload that pictures need.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct Summary<K> {
    kind: K,
    subject: Subject,
    tone: Tone,
}

impl Payload for Summary<&'static str> {
    fn kind(&self) -> &'static str {
        self.kind
    }
    fn subject(&self) -> Subject {
        self.subject
    }
    fn tone(&self) -> Tone {
        self.tone
    }
    fn hash_into(&self, hasher: &mut Hasher) {
        hasher.text(self.kind).number(u64::from(self.subject.0));
    }
    fn as_any(&self) -> &dyn Any {
        self
    }
}

/// Interns kinds in order of first appearance.
#[derive(Default)]
struct Kinds(SortedMap<&'static str, u16>, Vec<String>);

impl Kinds {
    fn summarize(&mut self, payload: &dyn Payload) -> Summary<u16> {
        let next = self.1.len() as u16;
        let kind = *self.0.entry(payload.kind()).or_insert(next);
        if kind == next {
            self.1.push(payload.kind().to_string());
        }
        Summary { kind, subject: payload.subject(), tone: payload.tone() }
    }
}

impl WireRun {
    pub fn of(run: &Run) -> WireRun {
        let mut kinds = Kinds::default();
        let trace = &run.trace;
        let messages = trace.messages.iter().map(|message| WireMessage {
            from: message.name.from,
            to: message.name.to,
            payload: kinds.summarize(&*message.payload),
            ordinal: message.name.ordinal,
            connected: message.connected,
            sent: message.sent,
            due: message.due,
            ends: message.ends.clone(),
        });
        let messages = messages.collect();
        let locals = trace.locals.iter().map(|local| WireLocal {
            node: local.name.node,
            payload: kinds.summarize(&*local.payload),
            ordinal: local.name.ordinal,
            due: local.due,
        });
        WireRun {
            messages,
            locals: locals.collect(),
            kinds: kinds.1,
            steps: trace.steps.clone(),
            events: trace.events.clone(),
            stretches: trace.stretches.clone(),
            injected: trace.injected.clone(),
            clocks: trace.clocks.clone(),
            precomputed: Precomputed { measures: run.measures(), charts: run.charts() },
            ending: run.ending,
            verdicts: run
                .verdicts
                .iter()
                .map(|result| (result.verdict.clone(), result.line, result.turns.clone()))
                .collect(),
            key_events: run.key_events.clone(),
            digest: run.digest,
        }
    }

    /// Rebuilds the run; `None` if it does not match the scenario's protocol.
    pub fn into_run(self, scenario: Scenario) -> Option<Run> {
        let terms = scenario.protocol.terms();
        let mut kinds = Vec::with_capacity(self.kinds.len());
        for kind in &self.kinds {
            kinds.push(terms.iter().find(|term| term.kind == kind)?.kind);
        }
        let payloads = |payload: Summary<u16>| -> Option<Arc<dyn Payload>> {
            let kind = *kinds.get(usize::from(payload.kind))?;
            Some(Arc::new(Summary { kind, subject: payload.subject, tone: payload.tone }))
        };
        let mut messages = Vec::with_capacity(self.messages.len());
        for wire in self.messages {
            let payload = payloads(wire.payload)?;
            let kind = payload.kind();
            let subject = payload.subject();
            let name = MessageName { to: wire.to, kind, subject, from: wire.from, ordinal: wire.ordinal };
            let WireMessage { connected, sent, due, ends, .. } = wire;
            messages.push(Message { name, payload, connected, sent, due, ends });
        }
        let mut locals = Vec::with_capacity(self.locals.len());
        for wire in self.locals {
            let payload = payloads(wire.payload)?;
            let kind = payload.kind();
            let subject = payload.subject();
            let name = LocalName { node: wire.node, kind, subject, ordinal: wire.ordinal };
            locals.push(Local { name, payload, due: wire.due });
        }
        let result = scenario.properties().zip(self.verdicts);
        let result =
            result.map(|(property, (verdict, line, turns))| PropertyVerdict { property, verdict, line, turns });
        let run = Run {
            topology: scenario.protocol.topology(&scenario.values),
            trace: Trace {
                steps: self.steps,
                events: self.events,
                messages,
                locals,
                stretches: self.stretches,
                injected: self.injected,
                clocks: self.clocks,
            },
            ending: self.ending,
            verdicts: result.collect(),
            key_events: self.key_events,
            digest: self.digest,
            snapshots: Vec::new(),
            precomputed: Some(self.precomputed),
            scenario,
        };
        Some(run)
    }
}

impl Run {
    /// The scene after an event, from the trace alone: without statuses, cards, panels or narration.
    pub fn sketch(&self, event: EventIndex) -> Scene {
        let event = event.min(self.len().saturating_sub(1));
        let at = self.trace.event(event).at;
        let mut nodes: Vec<NodeScene> = (0..self.topology.nodes.len())
            .map(|index| {
                let latest = self.trace.clocks.iter().rfind(|(when, node, _)| node.index() == index && *when <= at);
                let clock = latest.map(|(.., clock)| clock.clone()).unwrap_or_default();
                NodeScene { role_status: None, status: Status::Running, conditions: Vec::new(), clock }
            })
            .collect();
        // Stretches are sorted by their start.
        let begun = self.trace.stretches.partition_point(|stretch| stretch.from <= event);
        for stretch in self.trace.stretches[..begun].iter().filter(|stretch| stretch.to.is_none_or(|to| to > event)) {
            let node = &mut nodes[stretch.node.index()];
            match &stretch.what {
                StretchKind::Down => node.status = Status::Down,
                StretchKind::Paused => node.status = Status::Paused,
                StretchKind::Condition(condition) => node.conditions.push(condition.clone()),
            }
        }
        Scene { event, at, nodes, cards: Vec::new(), panels: Vec::new(), narration: Text::new("", "") }
    }
}
