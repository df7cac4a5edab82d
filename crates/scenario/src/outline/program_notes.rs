//! The notes of a user's program, which has no author: what a fault does, what a timeout leaves open, and which condition
//! lets the violation happen.

use super::order::{Item, LATE_LATENCIES, Part, is_late};
use super::{Leg, Row, RowKind, Source, branches};
use crate::words::instant;
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, StepKind};
use faultline_text::{Text, say};

type Rows<'a> = [(&'a mut Row, &'a Part)];

/// The note of the last of these rows.
pub(super) fn of(source: Source, rows: &Rows) -> Option<Text> {
    let ((row, part), earlier) = rows.split_last()?;
    let of_event = match (&row.kind, part.items[0]) {
        (RowKind::Fault(_), Item::Local(event)) => source.loss_note(event).or_else(|| resumed(source, event, earlier)),
        (RowKind::Local(_), Item::Local(event)) => timed_out(source, event),
        (RowKind::Messages(arrow), Item::End(message, event)) if arrow.leg == Leg::Duplicate => {
            duplicated(source, message, event, earlier)
        }
        (RowKind::Messages(_), Item::End(message, _)) if !source.is_lost(message) => ignored(source, message, earlier),
        (RowKind::Messages(_), Item::Send(message)) => preempted(source, message)
            .or_else(|| held_back(source, message))
            .or_else(|| row.is_culprit.then(|| reapplied(source, message, earlier))?),
        _ => None,
    };
    let branch = source.diagnosis.branches.iter().rfind(|branch| part.is_at(source, branch.event));
    let pending = row.is_culprit.then(|| in_flight(source, rows)).flatten();
    let handler = source.violation().filter(|event| part.is_at(source, *event));
    let intent = handler.and_then(|event| branches::intent(source.run, source.trigger_at_node(event)));

    let sentences = [of_event, intent, branch.map(|it| it.sentence(source)), pending].into_iter().flatten();
    let note = sentences.reduce(|all, next| say!("{all} {next}", "{}{}", all.zh, next.zh))?;
    earlier.iter().all(|(row, _)| row.note.as_ref() != Some(&note)).then_some(note)
}

fn step_of(rows: &Rows, message: MessageIndex) -> Option<u32> {
    rows.iter().find(|(_, part)| part.items.contains(&Item::Send(message)))?.0.number
}

fn duplicated(source: Source, message: MessageIndex, event: EventIndex, earlier: &Rows) -> Option<Text> {
    let step = step_of(earlier, message)?;
    let repeats = say!("The network repeats the message of step {step}", "网络重复投递了第 {step} 步的消息");
    let name = source.names(&[source.message(message).name.to]);
    Some(match source.ends(message).filter(|end| *end <= event).all(|end| source.assigns(end)) {
        true => say!("{repeats}, and {name} applies it again.", "{}，{name:#}又执行了一次。", repeats.zh),
        false => say!("{repeats}.", "{}。", repeats.zh),
    })
}

/// A request that changes its receiver's state, as an equal one has before.
fn reapplied(source: Source, message: MessageIndex, earlier: &Rows) -> Option<Text> {
    let applied = |index: MessageIndex| {
        let own = source.message(index);
        let is_applied = own.payload.tone() == Tone::Request
            && source.ends(index).any(|end| end <= source.last && source.assigns(end));
        is_applied.then(|| (own.name.to, source.full_label(index)))
    };

    // Labels without arguments (COMMIT), or with abridged ones, can be equal for different requests.
    let request =
        applied(message).filter(|(_, it)| it.en.contains('(') && !it.en.ends_with("()") && !it.en.contains('…'))?;
    let first =
        earlier.iter().flat_map(|(_, part)| part.messages()).find(|it| applied(*it).as_ref() == Some(&request))?;

    let step = step_of(earlier, first)?;
    let name = source.names(&[request.0]);
    Some(say!(
        "The same request as in step {step}: {name} applies both.",
        "与第 {step} 步的请求相同，{name:#}两次都执行了。"
    ))
}

/// The end of a pause during which other nodes have acted.
fn resumed(source: Source, event: EventIndex, earlier: &Rows) -> Option<Text> {
    let StepKind::Heal(fault) = source.kind(event) else { return None };
    let name = source.names(&[source.node_of(event)?]);
    let is_pause = |item: &Item| matches!(item, Item::Local(own) if source.kind(*own) == StepKind::Strike(fault));
    let step = earlier.split_last()?.1.iter().find(|(_, part)| part.items.iter().any(is_pause))?.0.number?;
    Some(say!("{name} does not know what has happened since step {step}.", "{name:#}不知道第 {step} 步之后发生的事。"))
}

/// The arrival of a response whose call has timed out.
fn ignored(source: Source, response: MessageIndex, earlier: &Rows) -> Option<Text> {
    let message = source.message(response);
    let is_its_call = |request| {
        source.message(request).payload.call() == message.payload.call()
            && source.message(request).name.from == message.name.to
    };
    let gave_up =
        |part: &Part| matches!(part.items[0], Item::Local(event) if source.timed_out(event).is_some_and(is_its_call));
    let step = earlier.iter().find(|(_, part)| gave_up(part))?.0.number?;
    let name = source.names(&[message.name.to]);
    Some(say!(
        "{name} gave up at step {step}, and ignores this response.",
        "{name:#}已在第 {step} 步放弃等待，会忽略这个响应。"
    ))
}

fn preempted(source: Source, request: MessageIndex) -> Option<Text> {
    let end = instant(source.preempted_until(request)?);
    Some(say!(
        "This statement is preempted until {end}, while other sessions run.",
        "这条语句被抢占，到 {end} 才继续；其他会话在此期间照常执行。"
    ))
}

/// A message that has waited for a stalled disk.
fn held_back(source: Source, message: MessageIndex) -> Option<Text> {
    let sent = source.sent(message);
    let ready = source.at(source.trigger_at_node(sent));
    let is_held =
        source.at(sent).since(ready) > source.latencies(LATE_LATENCIES) && source.run.scenario.schedule.is_none();

    let name = source.names(&[source.message(message).name.from]);
    let ready = instant(ready);
    is_held.then(|| {
        say!(
            "{name} had this ready at {ready}, but was waiting for its disk.",
            "{name:#}在 {ready} 时就要发出它，但一直在等刷盘。"
        )
    })
}

fn timed_out(source: Source, event: EventIndex) -> Option<Text> {
    let request = source.timed_out(event)?;
    let name = source.message(request).name;
    let [caller, callee] = [name.from, name.to].map(|node| source.names(&[node]));
    match source.kind(source.ends(request).find(|end| *end < event)?) {
        StepKind::Deliver(_) => Some(say!(
            "{callee} got the request, but {caller} cannot tell.",
            "{callee:#}已收到请求，但{caller:#}无从得知。"
        )),
        StepKind::Lose(_, Loss::Dropped) => Some(say!(
            "{callee} never got the request, but {caller} cannot tell.",
            "{callee:#}没有收到请求，但{caller:#}无从得知。"
        )),
        _ => None,
    }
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
