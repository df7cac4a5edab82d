//! Key events ("beats"): faults, decisions, waits and verdicts. They are derived from the trace, never listed by index.

use faultline_sim::payload::Tone;
use faultline_sim::show::ConditionKind;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::{EventIndex, StepKind, StretchKind, Trace};
use serde::{Deserialize, Serialize};

/// A key event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyEvent {
    pub event: EventIndex,
    pub kind: KeyEventKind,
}

/// Why an event is a key event. If several reasons apply, the first one listed wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum KeyEventKind {
    /// A property's verdict is decided.
    Verdict,
    /// A fault begins or ends, or a message is lost. A retry that is lost for the same reason does not count.
    Fault,
    /// A decision becomes durable for the first time.
    Decision,
    WaitBegins,
    WaitEnds,
}

/// The key events of a run, in order and without duplicates.
pub fn key_events(trace: &Trace, settled: &[EventIndex]) -> Vec<KeyEvent> {
    let mut found: SortedMap<EventIndex, KeyEventKind> = SortedMap::new();
    let mut add = |event: EventIndex, kind: KeyEventKind| {
        let entry = found.entry(event).or_insert(kind);
        *entry = kind.min(*entry);
    };
    for event in settled {
        add(*event, KeyEventKind::Verdict);
    }
    let mut decided = SortedSet::new();
    let mut lost = SortedSet::new();
    for (event, step) in trace.events.iter().enumerate() {
        match trace.steps[*step as usize].kind {
            StepKind::Inject(_) | StepKind::Heal(_) => add(event as EventIndex, KeyEventKind::Fault),
            StepKind::Lose(message, why) => {
                let name = trace.message(message).name;
                if lost.insert((name.subject, name.kind, name.from, name.to, why as u8)) {
                    add(event as EventIndex, KeyEventKind::Fault);
                }
            }
            StepKind::Durable(record) => {
                let local = trace.local(record);
                if let Tone::Decision(outcome) = local.payload.tone()
                    && decided.insert((local.payload.subject(), outcome))
                {
                    add(event as EventIndex, KeyEventKind::Decision);
                }
            }
            _ => {}
        }
    }
    for stretch in &trace.stretches {
        let StretchKind::Condition(condition) = &stretch.what else { continue };
        if matches!(condition.kind, ConditionKind::InDoubt | ConditionKind::WaitsForLock) {
            add(stretch.from, KeyEventKind::WaitBegins);
            if let Some(to) = stretch.to {
                add(to, KeyEventKind::WaitEnds);
            }
        }
    }
    found.into_iter().map(|(event, kind)| KeyEvent { event, kind }).collect()
}
