//! The notes of a user's program: what it prints, or else what a fault does, what a timeout leaves open, and which condition
//! lets the violation happen.

use super::exchanges::route;
use super::order::{Item, LATE_LATENCIES, Part, is_late};
use super::overtaking::{Damage, Overtaking};
use super::{Leg, Row, RowKind, Source, branches, fields};
use crate::words::instant;
use faultline_protocol::card::Icon;
use faultline_sim::payload::Tone;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind, StretchKind};
use faultline_text::{Text, say};

type Rows<'a> = [(&'a mut Row, &'a Part)];

/// The note of the last of these rows.
pub(super) fn of(source: Source, rows: &Rows) -> Option<Text> {
    let ((row, part), earlier) = rows.split_last()?;
    if let Some((_, printed)) = source.diagnosis.printed.iter().rfind(|(event, _)| part.shows(source, *event))
        && earlier.iter().all(|(other, _)| other.note.as_ref() != Some(printed))
    {
        return Some(printed.clone());
    }

    let handler = source.violation().filter(|event| part.is_at(source, *event));
    let is_key = row.is_culprit || handler.is_some();
    let of_event = match (&row.kind, part.items[0]) {
        (RowKind::Fault(_), Item::Local(event)) => source
            .loss_note(event)
            .or_else(|| source.failover_note(event))
            .or_else(|| survived(source, event))
            .or_else(|| started_over(source, event))
            .or_else(|| resumed(source, event, earlier)),
        (RowKind::Local(_), Item::Local(event)) => timed_out(source, event),
        (RowKind::Messages(arrow), Item::End(message, event)) if arrow.leg == Leg::Duplicate => {
            duplicated(source, message, event, earlier)
        }
        (RowKind::Messages(_), Item::End(message, end)) if !source.is_lost(message) => {
            let overtaking = overtaking(source, message, end, earlier);
            let is_destructive = overtaking.as_ref().is_some_and(|it| it.damage.is_some());
            reapplied(source, message, earlier)
                .filter(|_| !is_destructive)
                .or_else(|| overtaking.map(|it| it.sentence(source)))
                .or_else(|| abandoned(source, message, end, earlier))
                .or_else(|| superseded(source, message, end, earlier))
                .or_else(|| source.replication_note(message))
        }
        (RowKind::Messages(arrow), Item::Send(message)) => preempted(source, message)
            .or_else(|| held_back(source, message))
            .or_else(|| redelivered(source, message))
            .or_else(|| hasty(source, &arrow.messages))
            .or_else(|| {
                part.messages().into_iter().find_map(|it| {
                    source.rollback_note(it).or_else(|| source.replication_note(it).filter(|_| part.is_whole(it)))
                })
            })
            .or_else(|| {
                is_key.then(|| reapplied(source, message, earlier).or_else(|| retried(source, message, earlier)))?
            }),
        _ => None,
    };
    let branch = source.diagnosis.branches.iter().rfind(|branch| part.is_at(source, branch.event));
    let is_first = |event| part.shows(source, event) && !earlier.iter().any(|(_, other)| other.shows(source, event));
    let deadline = source.diagnosis.deadline.as_ref().filter(|(event, _)| is_first(*event));
    let condition = deadline.map(|(_, words)| words.clone()).or_else(|| branch.map(|it| it.sentence(source)));
    let task = source.diagnosis.tasks.iter().find(|(event, _)| is_first(*event)).map(|(_, words)| words.clone());
    let race = branch.and_then(|branch| recovering(source, branch.event, earlier));
    let pending = handler.and_then(|_| in_flight(source, rows).or_else(|| unfinished(source, part)));
    let intent = handler.and_then(|event| branches::intent(source.run, source.trigger_at_node(event)));

    let is_new =
        |sentence: &Text| !earlier.iter().flat_map(|(row, _)| &row.note).any(|note| note.en.contains(&*sentence.en));
    let sentences = [race.or(of_event), task, intent, condition, pending].into_iter().flatten().filter(is_new);
    sentences.reduce(|all, next| say!("{all} {next}", "{}{}", all.zh, next.zh))
}

fn step_of(rows: &Rows, message: MessageIndex) -> Option<u32> {
    rows.iter().find(|(_, part)| part.items.contains(&Item::Send(message)))?.0.number
}

fn overtaking(source: Source, message: MessageIndex, end: EventIndex, earlier: &Rows) -> Option<Overtaking> {
    let steps: Vec<&Part> = earlier.iter().map(|(_, part)| *part).collect();
    Overtaking::of(source, &steps, message, end)
}

fn survived(source: Source, crash: EventIndex) -> Option<Text> {
    let written = fields::surviving(source, crash)?;
    Some(say!("Just before the crash, it wrote to disk: {written}.", "宕机前，它刚刚写入了磁盘：{}。", written.zh))
}

/// A restart after which a node at once repeats a request that has taken effect before.
fn started_over(source: Source, restart: EventIndex) -> Option<Text> {
    let start = source.restarted(restart)?;
    let sending = source.synced(start).unwrap_or(start);
    let again = source.sent_in(sending..sending + 1).next()?;

    let request = |index: MessageIndex| {
        let name = source.message(index).name;
        (name.from, name.to, source.full_label(index))
    };
    let is_applied = |index: &MessageIndex| source.ends(*index).any(|end| end < restart && source.applies(*index, end));
    let is_repeated = source.sent_in(0..restart).filter(is_applied).any(|it| request(it) == request(again));

    let name = source.name(source.node_of(restart)?);
    let call = source.call_noun(again);
    is_repeated.then(|| say!("{name} starts over, and sends {call} again.", "{name:#}从头开始执行，再次发出 {call}。"))
}

fn duplicated(source: Source, message: MessageIndex, event: EventIndex, earlier: &Rows) -> Option<Text> {
    let step = step_of(earlier, message)?;
    let repeats = say!("The network repeats the message of step {step}", "网络重复投递了第 {step} 步的消息");
    if let Some(Overtaking { step, damage: Some(Damage { verb, path }), .. }) =
        overtaking(source, message, event, earlier)
    {
        return Some(say!(
            "{repeats}. It {verb} {path}, which step {step} had set.",
            "{}，{}第 {step} 步写入的 {path}。",
            repeats.zh,
            verb.zh
        ));
    }

    let name = source.name(source.message(message).name.to);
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
    let request = applied(message)
        .filter(|(_, it)| it.en.contains(['(', ' ']) && !it.en.ends_with("()") && !it.en.contains('…'))?;

    // An equal request before a late one says nothing about the delay, but a retry does.
    let is_rival = |other: MessageIndex| other > message || (other < message && !is_late(source, message));
    let first = earlier
        .iter()
        .flat_map(|(_, part)| part.messages())
        .find(|it| is_rival(*it) && applied(*it).as_ref() == Some(&request))?;

    let step = step_of(earlier, first)?;
    let name = source.name(request.0);
    Some(say!(
        "The same request as in step {step}: {name} applies both.",
        "与第 {step} 步的请求相同，{name:#}两次都执行了。"
    ))
}

/// A call of the same method as one that has timed out, if both take effect.
fn retried(source: Source, message: MessageIndex, earlier: &Rows) -> Option<Text> {
    let arrival = source.ends(message).next()?.min(source.last);
    let applied = |index: MessageIndex| {
        let is_applied = source.ends(index).any(|end| end <= arrival && source.applies(index, end));
        is_applied.then_some(route(source.message(index)))
    };
    let own = applied(message)?;
    let mut messages = earlier.iter().flat_map(|(_, part)| part.messages());
    let first = messages.find(|it| applied(*it) == Some(own) && gave_up(source, *it, earlier).is_some())?;

    let step = step_of(earlier, first)?;
    let name = source.name(source.message(message).name.to);
    let call = source.call_noun(message);
    Some(say!(
        "{name} applies both this {call} and that of step {step}.",
        "这次 {call} 和第 {step} 步的那次，{name:#}都执行了。"
    ))
}

/// The end of a pause during which a node has changed that had responded to the paused one.
fn resumed(source: Source, event: EventIndex, earlier: &Rows) -> Option<Text> {
    let StepKind::Heal(fault) = source.kind(event) else { return None };
    let node = source.node_of(event)?;
    let pause = (0..event).rfind(|it| source.kind(*it) == StepKind::Strike(fault))?;
    let is_peer = |peer: NodeId| {
        let mut sent = source.sent_in(0..pause).map(|it| source.message(it));
        sent.any(|it| (it.name.from, it.name.to, it.payload.tone()) == (peer, node, Tone::Reply))
    };

    let mut meanwhile = earlier.iter().filter(|(row, part)| part.start().event > pause && !row.effects.is_empty());
    let (peer, step) = meanwhile.find_map(|(row, part)| {
        let (peer, _) = part.moments.iter().find(|(peer, moment)| is_peer(*peer) && source.assigns(moment.event))?;
        Some((*peer, row.number?))
    })?;

    let [name, peer] = [node, peer].map(|node| source.name(node));
    Some(say!(
        "{name} does not know that {peer} changed at step {step}.",
        "{name:#}不知道{peer:#}的状态已在第 {step} 步改变。"
    ))
}

/// The step at which a message's call times out.
fn gave_up(source: Source, message: MessageIndex, earlier: &Rows) -> Option<u32> {
    let is_its_timeout = |event| {
        source.timed_out(event).is_some_and(|request| {
            // The requests of a broadcast are one call.
            let [own, call] = [message, request].map(|index| source.message(index));
            let caller = if own.payload.tone() == Tone::Request { own.name.from } else { own.name.to };
            own.payload.call() == call.payload.call() && caller == call.name.from
        })
    };
    earlier.iter().find(|(_, part)| matches!(part.items[0], Item::Local(event) if is_its_timeout(event)))?.0.number
}

/// The arrival of a message whose call has timed out.
fn abandoned(source: Source, index: MessageIndex, end: EventIndex, earlier: &Rows) -> Option<Text> {
    let step = gave_up(source, index, earlier)?;
    let message = source.message(index);
    let [from, to] = [message.name.from, message.name.to].map(|node| source.name(node));

    match message.payload.tone() {
        Tone::Request => source.assigns(end).then(|| {
            say!(
                "{from} gave up at step {step}, but {to} still applies the request.",
                "{from:#}已在第 {step} 步放弃等待，但{to:#}仍执行了请求。"
            )
        }),
        _ => Some(say!(
            "{to} gave up at step {step}, and ignores this response.",
            "{to:#}已在第 {step} 步放弃等待，会忽略这个响应。"
        )),
    }
}

/// A response that takes effect after a newer one to an equal request.
fn superseded(source: Source, response: MessageIndex, end: EventIndex, earlier: &Rows) -> Option<Text> {
    let request = |index| {
        let request = source.request_of(index)?;
        Some((route(source.message(request)), source.full_label(request)))
    };
    let own = request(response).filter(|(_, label)| source.assigns(end) && !label.en.contains('…'))?;
    let mut later = earlier
        .iter()
        .flat_map(|(_, part)| part.messages())
        .filter(|it| *it > response && request(*it).as_ref() == Some(&own));
    let newer = later.rfind(|it| source.ends(*it).any(|arrival| arrival < end && source.assigns(arrival)))?;

    let step = step_of(earlier, newer)?;
    let name = source.name(source.message(response).name.to);
    Some(say!(
        "This response is older than that of step {step}, but {name} applies it.",
        "这个响应比第 {step} 步的更旧，{name:#}却采用了它。"
    ))
}

/// A request that a restarted node handles while it waits for its first call.
fn recovering(source: Source, event: EventIndex, earlier: &Rows) -> Option<Text> {
    let node = source.node_of(event)?;
    source.handled(event).filter(|it| source.message(*it).payload.tone() == Tone::Request)?;
    let loss = source.diagnosis.losses.iter().rfind(|loss| loss.node == node && loss.crash < event)?;
    let call = source.recovery_call(loss).filter(|call| source.sent(*call) < event)?;

    let response = source.sent_in(source.sent(call) + 1..source.run.len()).find(|it| source.is_of_call(*it, call))?;
    let step = step_of(earlier, call).filter(|_| source.ends(response).all(|end| end > event))?;
    let name = source.name(node);
    let call = source.call_noun(call);
    Some(say!(
        "{name} handles this before its {call} of step {step} has returned.",
        "第 {step} 步的 {call} 还没返回，{name:#}就处理了这个请求。"
    ))
}

fn preempted(source: Source, request: MessageIndex) -> Option<Text> {
    let end = instant(source.preempted_until(request)?);
    Some(say!(
        "This statement is preempted until {end}, while other sessions run.",
        "这条语句被抢占，到 {end} 才继续；其他会话在此期间照常执行。"
    ))
}

/// A message that has waited for a stalled disk, or for the end of a pause.
fn held_back(source: Source, message: MessageIndex) -> Option<Text> {
    let sent = source.sent(message);
    let ready = source.at(source.trigger_at_node(sent));
    let is_held =
        source.at(sent).since(ready) > source.latencies(LATE_LATENCIES) && source.run.scenario.schedule.is_none();

    let sender = source.message(message).name.from;
    let mut pauses = source.run.trace.stretches.iter().filter(|it| it.node == sender && it.what == StretchKind::Paused);
    let reason = match pauses.any(|it| (source.trigger_at_node(sent)..sent).contains(&it.from)) {
        true => Text::new("before its pause", "但随即停顿"),
        false => Text::new("but was waiting for its disk", "但一直在等刷盘"),
    };

    let name = source.name(sender);
    let ready = instant(ready);
    is_held.then(|| {
        say!("{name} had this ready at {ready}, {reason}.", "{name:#}在 {ready} 时就要发出它，{}。", reason.zh)
    })
}

/// How the caller covers a timeout up, or else that the request may have had an effect.
fn timed_out(source: Source, event: EventIndex) -> Option<Text> {
    let request = source.timed_out(event)?;
    let name = source.message(request).name;
    let [caller, callee] = [name.from, name.to].map(|node| source.name(node));
    if let Some(result) = branches::fallback(source.run, event) {
        return Some(say!(
            "{caller} catches the timeout and returns {result}.",
            "{caller:#}捕获超时异常，返回 {result}。"
        ));
    }

    let arrival = source.ends(request).find(|end| *end < event).filter(|_| !source.is_lost(request))?;
    let is_passed_on = source.sent_in(arrival..arrival + 1).any(|it| !source.is_of_call(it, request));
    let is_answered = source.sent_in(arrival..event).any(|it| source.is_of_call(it, request));
    (source.assigns(arrival) || (is_passed_on && is_answered)).then(|| {
        say!("{callee} got the request, but {caller} cannot tell.", "{callee:#}已收到请求，但{caller:#}无从得知。")
    })
}

/// A queue's second attempt at a message that was not acknowledged in time.
fn redelivered(source: Source, message: MessageIndex) -> Option<Text> {
    let queue = Some(source.message(message).name.from).filter(|node| source.icon(*node) == Icon::Queue)?;
    let first = source.timed_out(source.trigger_at_node(source.sent(message)))?;
    let is_repeated = source.full_label(first) == source.full_label(message) && !source.is_lost(message);

    let name = source.name(queue);
    is_repeated.then(|| say!("{name} redelivers the unacknowledged message.", "{name:#}重新投递未确认的消息。"))
}

/// A caller that goes on with a quorum, although the other responses would tell it something else.
fn hasty(source: Source, requests: &[MessageIndex]) -> Option<Text> {
    let [first, _, _, ..] = *requests else { return None };
    let later = source.sent_in(source.sent(first)..source.run.len());
    let responses =
        later.filter(|it| !requests.contains(it) && requests.iter().any(|own| source.is_of_call(*it, *own)));
    let mut responses: Vec<_> = responses.filter_map(|it| Some((source.ends(it).next()?, it))).collect();
    responses.retain(|(_, response)| !source.is_lost(*response));
    sort_by_key(&mut responses, |(end, _)| *end);

    let resumes = |end| branches::marks(&source.run.scene(end)).is_some_and(|marks| !marks.ran.is_empty());
    let count = responses.iter().position(|(end, _)| resumes(*end))? + 1;
    let (read, unread) = responses.split_at(count);
    let is_news = |other| read.iter().all(|(_, own)| source.label(*own).long != source.label(other).long);

    let caller = source.message(first).name.from;
    let all = requests.len();
    let is_broadcast = requests.iter().all(|it| source.sent(*it) == source.sent(first));
    let name = source.name(caller);
    let senders = source.names(&read.iter().map(|(_, it)| source.message(*it).name.from).collect::<Vec<_>>());
    (is_broadcast && unread.iter().any(|(_, other)| is_news(*other))).then(|| {
        say!(
            "{name} waits for only {count} of {all} responses, from {senders}.",
            "{name:#}只等 {all} 个响应中的 {count} 个，来自{senders:#}。"
        )
    })
}

/// A broadcast that goes on to change a node after the verdict has quoted it.
fn unfinished(source: Source, part: &Part) -> Option<Text> {
    let violation = source.invariant_violation()?;
    let is_later = |item: &Item| match *item {
        Item::End(message, end) if source.applies(message, end) => {
            source.synced(end).unwrap_or(end) > violation && fields::is_named(source, source.message(message).name.to)
        }
        _ => false,
    };

    let name = source.name(source.node_of(violation)?);
    part.items
        .iter()
        .any(is_later)
        .then(|| say!("The property fails as soon as {name} has handled it.", "{name:#}一处理完，性质就不成立了。"))
}

/// The first delayed message of these rows that is still on its way at the violation.
fn in_flight(source: Source, rows: &Rows) -> Option<Text> {
    let violation = source.violation()?;
    let is_pending = |message: &MessageIndex| {
        is_late(source, *message) && !source.awaits_resume(*message) && source.ends(*message).all(|end| end > violation)
    };
    let message = rows.split_last()?.1.iter().flat_map(|(_, part)| part.messages()).find(is_pending)?;
    let step = step_of(rows, message)?;
    let receiver = source.name(source.message(message).name.to);
    Some(say!(
        "The message of step {step} has not reached {receiver} yet.",
        "第 {step} 步的消息此时还没到达{receiver:#}。"
    ))
}
