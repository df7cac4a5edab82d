//! JSON Lines export: one object per event, one per verdict, then a summary.

use super::Export;
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_scenario::link::Link;
use faultline_scenario::notation::Notation;
use faultline_scenario::program::NO_ERRORS;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::transcript::{ending_word, loss_word};
use faultline_sim::name::{LocalName, MessageName};
use faultline_sim::trace::{EventIndex, FaultIndex, Step, StepKind};
use faultline_text::Text;
use serde_json::{Map, Value, json};

pub(super) fn write(export: &Export) -> String {
    let Export { run, link, range, .. } = export;
    let mut text = String::new();
    let mut line = |value: Value| {
        text.push_str(&value.to_string());
        text.push('\n');
    };
    let events = (0..).zip(run.narration()).skip(range.first as usize);
    for (event, narration) in events.take_while(|(event, _)| range.contains(*event)) {
        line(narrated_event(run, event, &narration));
    }
    for result in &run.verdicts {
        line(if export.hides_source_of(run) { verdict_without_source(run, result) } else { verdict(result, None) });
    }

    let mut summary = ending(run, link);
    if export.carried_link().is_none() {
        summary["link"] = Value::Null;
    }
    line(summary);
    text
}

/// The summary of a run. It lists the faults that did not apply, because the verdicts don't cover them.
pub fn ending(run: &ShownRun, link: &Link) -> Value {
    let missed = (0..run.scenario.faults.len() as FaultIndex).filter(|index| !run.trace.applied(*index));
    json!({
        "events": run.len(),
        "ending": ending_word(run.ending),
        "end_us": run.trace.end().as_micros(),
        "digest": run.digest.to_string(),
        "did_not_apply": missed.map(|index| fault(run, index)).collect::<Vec<Value>>(),
        "link": link.to_string(),
    })
}

/// A text in both languages.
pub fn text(text: &Text) -> Value {
    json!({ "en": text.en, "zh": text.zh })
}

/// One event with its effects, and its sentence from [`Run::narration`].
pub fn narrated_event(run: &ShownRun, event: EventIndex, narration: &Text) -> Value {
    let steps = run.trace.steps_of(event);
    let mut object = step(run, steps[0]);
    object.insert("event".to_owned(), event.into());
    object.insert("at_us".to_owned(), steps[0].at.as_micros().into());
    object.insert("node".to_owned(), run.topology.name(steps[0].node).into());
    let effects: Vec<Value> = steps[1..].iter().map(|effect| Value::Object(step(run, *effect))).collect();
    object.insert("effects".to_owned(), effects.into());
    object.insert("narration".to_owned(), text(narration));
    Value::Object(object)
}

fn step(run: &ShownRun, step: Step) -> Map<String, Value> {
    let trace = &run.trace;
    let message = |index| message_name(run, trace.message(index).name);
    let local = |index| local_name(trace.local(index).name);
    let object = match step.kind {
        StepKind::Start => json!({ "what": "start" }),
        StepKind::Deliver(index) => json!({ "what": "deliver", "message": message(index) }),
        StepKind::Fire(index) => json!({ "what": "fire", "timer": local(index) }),
        StepKind::Durable(index) => json!({ "what": "durable", "record": local(index) }),
        StepKind::Disconnected(peer) => json!({ "what": "disconnected", "peer": run.topology.name(peer) }),
        StepKind::Lose(index, loss) => json!({ "what": "lose", "message": message(index), "why": loss_word(loss) }),
        StepKind::Inject(index) => json!({ "what": "strike", "fault": fault(run, index) }),
        StepKind::Heal(index) => json!({ "what": "heal", "fault": fault(run, index) }),
        StepKind::Send(index) => json!({ "what": "send", "message": message(index) }),
        StepKind::Write(index) => json!({ "what": "write", "record": local(index) }),
        StepKind::Fsync => json!({ "what": "fsync" }),
        StepKind::Set(index) => {
            json!({ "what": "set", "timer": local(index), "due_us": trace.local(index).due.as_micros() })
        }
        StepKind::Cancel(index) => json!({ "what": "cancel", "timer": local(index) }),
    };
    match object {
        Value::Object(object) => object,
        _ => Map::new(),
    }
}

fn message_name(run: &ShownRun, name: MessageName) -> Value {
    json!({
        "from": run.topology.name(name.from),
        "to": run.topology.name(name.to),
        "kind": name.kind,
        "subject": name.subject.0,
        "ordinal": name.ordinal,
    })
}

fn local_name(name: LocalName) -> Value {
    json!({ "kind": name.kind, "subject": name.subject.0, "ordinal": name.ordinal })
}

fn fault(run: &ShownRun, index: FaultIndex) -> Value {
    let notation = Notation::new(run.scenario.protocol, &run.topology);
    run.scenario.faults.get(usize::from(index)).map_or(Value::Null, |fault| notation.write(fault).into())
}

/// A property's ID and its `why` quote the program. A picture has only a sentence about the property that it is about.
fn verdict_without_source(run: &ShownRun, result: &PropertyVerdict) -> Value {
    let mut object = verdict(result, None);
    if result.property.id != NO_ERRORS {
        object["property"] = Value::Null;
    }
    let is_shown = result.fails() && run.asked().is_some_and(|asked| asked.property.id == result.property.id);
    object["why"] = is_shown.then(|| text(run.verdict_text(result, run.len().saturating_sub(1)))).into();
    object
}

/// One property with its verdict, and the one expected if there is one.
pub fn verdict(result: &PropertyVerdict, expected: Option<&str>) -> Value {
    let (at_event, why) = match &result.verdict {
        Verdict::Violated { at, why } => (Value::from(*at), text(why)),
        Verdict::NotYet { why } => (Value::Null, text(why)),
        Verdict::Holds | Verdict::NotSeen => (Value::Null, Value::Null),
    };
    json!({
        "property": result.property.id,
        "kind": result.property.kind.word(),
        "verdict": result.verdict.word(),
        "at_event": at_event,
        "why": why,
        "expected": expected,
    })
}
