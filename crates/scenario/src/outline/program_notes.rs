//! The notes of a user's program, which has no author: what a fault does, what a timeout leaves open, and which condition
//! lets the violation happen.

use super::order::{Item, Part, Phase, is_late};
use super::{Leg, Row, RowKind, Source};
use faultline_sim::show::Panel;
use faultline_sim::trace::{EventIndex, MessageIndex, StepKind};
use faultline_text::{Text, say};

/// A longer condition is hard to read without its source.
const CONDITION_CHARS_MAX: usize = 70;
const COMPARISONS: [&str; 7] = [" < ", " <= ", " > ", " >= ", " == ", " != ", " in "];

type Rows<'a> = [(&'a mut Row, &'a Part)];

/// The note of the last of these rows.
pub(super) fn of(source: Source, rows: &Rows) -> Option<Text> {
    let ((row, part), earlier) = rows.split_last()?;
    let of_event = match (&row.kind, part.items[0]) {
        (RowKind::Fault(_), Item::Local(event)) => source.fault_note(event).or_else(|| resumed(source, event, earlier)),
        (RowKind::Local(_), Item::Local(event)) => timed_out(source, event),
        (RowKind::Messages(arrow), Item::End(message, _)) if arrow.leg == Leg::Duplicate => step_of(earlier, message)
            .map(|step| say!("The network repeats the message of step {step}.", "网络重复投递了第 {step} 步的消息。")),
        _ => None,
    };
    let of_violation = row.is_culprit.then(|| [condition(source, part), in_flight(source, rows)]);

    let sentences = [of_event].into_iter().chain(of_violation.into_iter().flatten()).flatten();
    let note = sentences.reduce(|all, next| say!("{all} {next}", "{}{}", all.zh, next.zh))?;
    earlier.iter().all(|(row, _)| row.note.as_ref() != Some(&note)).then_some(note)
}

fn step_of(rows: &Rows, message: MessageIndex) -> Option<u32> {
    rows.iter().find(|(_, part)| part.items.contains(&Item::Send(message)))?.0.number
}

/// The end of a pause during which other nodes have acted.
fn resumed(source: Source, event: EventIndex, earlier: &Rows) -> Option<Text> {
    let StepKind::Heal(fault) = source.kind(event) else { return None };
    let name = source.names(&[source.node_of(event)?]);
    let is_pause = |item: &Item| matches!(item, Item::Local(own) if source.kind(*own) == StepKind::Strike(fault));
    let step = earlier.split_last()?.1.iter().find(|(_, part)| part.items.iter().any(is_pause))?.0.number?;
    Some(say!("{name} continues with what it knew at step {step}.", "{name:#}仍按第 {step} 步时掌握的状态继续执行。"))
}

fn timed_out(source: Source, event: EventIndex) -> Option<Text> {
    let request = source.timed_out(event)?;
    let name = source.message(request).name;
    let [caller, callee] = [name.from, name.to].map(|node| source.names(&[node]));
    let has_arrived = !source.is_lost(request) && source.ends(request).any(|end| end < event);
    has_arrived.then(|| {
        say!("{callee} got the request, but {caller} cannot tell.", "{callee:#}已收到请求，但{caller:#}无从得知。")
    })
}

/// The first delayed message of these rows that is still on its way at the violation.
fn in_flight(source: Source, rows: &Rows) -> Option<Text> {
    let violation = source.violation()?;
    let is_pending = |message: &MessageIndex| {
        is_late(source, *message) && !source.awaits_resume(*message) && source.ends(*message).all(|end| end > violation)
    };
    let message = rows.split_last()?.1.iter().flat_map(|(_, part)| part.messages()).find(is_pending)?;
    let step = step_of(rows, message)?;
    let receiver = source.names(&[source.message(message).name.to]);
    Some(say!(
        "The message of step {step} has not reached {receiver} yet.",
        "第 {step} 步的消息此时还没到达{receiver:#}。"
    ))
}

/// The last `if` that compares a field or the time in a part's handlers, with its outcome.
fn condition(source: Source, part: &Part) -> Option<Text> {
    let lines: Vec<&str> = source.run.scenario.own_source()?.text().lines().map(str::trim).collect();
    let mut handlers =
        part.moments.iter().filter(|(_, moment)| moment.phase == Phase::During && moment.event <= source.last);

    handlers.find_map(|(node, moment)| {
        let panels = source.run.scene(moment.event).panels;
        let ran = panels.iter().find_map(|it| if let Panel::Program(marks) = it { Some(&marks.ran) } else { None })?;
        let (test, is_true) = ran.iter().rev().find_map(|line| branch(&lines, usize::from(*line), ran))?;
        let name = source.names(&[*node]);
        Some(match is_true {
            true => say!("At {name}, “{test}” is true.", "在{name:#}上，“{test}”成立。"),
            false => say!("At {name}, “{test}” is false.", "在{name:#}上，“{test}”不成立。"),
        })
    })
}

/// The condition on a line, counted from 1, and whether its body is among the lines that `ran`.
fn branch(lines: &[&str], line: usize, ran: &[u16]) -> Option<(String, bool)> {
    let code = lines.get(line.checked_sub(1)?)?;
    let test = code.strip_prefix("if ").or(code.strip_prefix("elif "))?.strip_suffix(':')?;
    let reads_state = test.contains("self.") || test.contains("now()");
    let is_telling = reads_state && !test.contains('#') && COMPARISONS.iter().any(|operator| test.contains(operator));

    let body = line + 1 + lines[line..].iter().position(|code| !code.is_empty() && !code.starts_with('#'))?;
    let is_true = ran.iter().any(|own| usize::from(*own) == body);
    (is_telling && test.chars().count() <= CONDITION_CHARS_MAX).then(|| (test.to_owned(), is_true))
}
