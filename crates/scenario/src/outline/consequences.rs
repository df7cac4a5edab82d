//! What a fault leads to, as far as the rows show it. It continues the fault's clause in a program's verdict.

use super::order::{Item, Part, is_late};
use super::overtaking::Overtaking;
use super::{Source, fields};
use faultline_protocol::card::literal;
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, StepKind, StretchKind};
use faultline_text::{Text, say};

/// Of the fault that this item shows.
pub(super) fn of(source: Source, steps: &[&Part], fault: Item) -> Option<Text> {
    match fault {
        Item::Send(message) => overtaken(source, steps, message)
            .or_else(|| timeout(source, steps, message))
            .or_else(|| outdated(source, steps, message)),
        Item::End(message, end) => duplicate(source, steps, message, end),
        Item::Local(event) if source.partition(event).is_some() => cut_off(source, steps, event),
        Item::Local(event) if source.is_crash(event) => interrupted(source, steps, event),
        Item::Local(event) => during_pause(source, steps, event).or_else(|| around_pause(source, steps, event)),
        _ => None,
    }
}

/// The words for the first item that has any, with its step.
fn first(steps: &[&Part], words: &dyn Fn(Item) -> Option<Text>) -> Option<Text> {
    steps.iter().zip(1..).find_map(|(part, step)| {
        let words = part.items.iter().find_map(|item| words(*item))?;
        Some(say!("{words} (step {step})", "{}（第 {step} 步）", words.zh))
    })
}

fn overtaken(source: Source, steps: &[&Part], message: MessageIndex) -> Option<Text> {
    let end = source.ends(message).next()?;
    let overtaking = Overtaking::of(source, steps, message, end)?;

    if let Some(words) = damage(&overtaking) {
        return first(steps, &|item| (item == Item::End(message, end)).then(|| words.clone()));
    }

    let call = source.call_noun(overtaking.newer);
    let step = overtaking.step;
    let is_shown = steps.iter().any(|part| part.items.contains(&Item::End(message, end)));
    is_shown.then(|| {
        say!(" and takes effect after a later {call} (step {step})", "，在后发的 {call}（第 {step} 步）之后才生效")
    })
}

fn damage(overtaking: &Overtaking) -> Option<Text> {
    let verb = &overtaking.damage.as_ref()?.verb;
    Some(say!(" and {verb} a newer value", "，{}较新的值", verb.zh))
}

fn duplicate(source: Source, steps: &[&Part], message: MessageIndex, end: EventIndex) -> Option<Text> {
    let is_twice = source.ends(message).take(2).all(|end| source.applies(message, end));
    let twice = is_twice.then(|| Text::new(" and applied twice", "，执行了两次"));
    Overtaking::of(source, steps, message, end).as_ref().and_then(damage).or(twice)
}

/// The timeout of the call that a dropped or delayed message belongs to.
fn timeout(source: Source, steps: &[&Part], message: MessageIndex) -> Option<Text> {
    steps.iter().zip(1..).find_map(|(part, step)| {
        let Item::Local(event) = *part.items.first()? else { return None };
        let is_missing = source.is_lost(message) || source.ends(message).all(|end| end > event);
        let request = source.timed_out(event).filter(|request| is_missing && source.is_of_call(message, *request))?;
        let name = source.message(request).name;
        let [caller, callee] = [name.from, name.to].map(|node| source.name(node));

        let words = say!(", so {caller} times out (step {step})", "，导致{caller:#}等待超时（第 {step} 步）");
        Some(match source.ends(request).any(|end| end <= source.last && source.applies(request, end)) {
            true => say!("{words} although {callee} applies the request", "{}，{callee:#}却执行了请求", words.zh),
            false => words,
        })
    })
}

/// A change at the sender of a delayed response, while that is on its way.
fn outdated(source: Source, steps: &[&Part], response: MessageIndex) -> Option<Text> {
    let message = source.message(response);
    if message.payload.tone() == Tone::Request || !is_late(source, response) {
        return None;
    }

    let flight = source.sent(response) + 1..source.ends(response).next()?.min(source.last);
    first(steps, &|item| {
        let Item::End(request, end) = item else { return None };
        let name = source.message(request).name;
        let sender = source.name(name.from);
        let call = source.call_noun(request);

        let intervenes = flight.contains(&end) && name.to == message.name.from && source.applies(request, end);
        intervenes.then(|| say!(", and meanwhile {sender}'s {call} takes effect", "，其间{sender:#}的 {call} 生效"))
    })
}

/// The first message that a run's only partition loses.
fn cut_off(source: Source, steps: &[&Part], partition: EventIndex) -> Option<Text> {
    if (0..=source.last).any(|event| event != partition && source.partition(event).is_some()) {
        return None;
    }

    first(steps, &|item| {
        let Item::End(message, end) = item else { return None };
        let what = source.message_name(message);
        let is_cut = source.kind(end) == StepKind::Lose(message, Loss::Partitioned);
        is_cut.then(|| say!(", so {what} is lost", "，导致{what:#}丢失"))
    })
}

/// The call that a crash cuts short, or else the first message that the node misses.
fn interrupted(source: Source, steps: &[&Part], crash: EventIndex) -> Option<Text> {
    let outage = source.run.trace.stretches.iter().find(|it| it.what == StretchKind::Down && it.from == crash)?;
    if source.diagnosis.losses.iter().any(|loss| loss.crash == crash) {
        return None;
    }

    let previous = (0..crash).rfind(|event| source.node_of(*event) == Some(outage.node))?;
    if let StepKind::Deliver(request) = source.kind(previous)
        && (crash..=source.last).any(|event| source.timed_out(event) == Some(request))
        && source.sent_in(previous..previous + 1).is_empty()
        && source.writes(previous)
        && fields::surviving(source, crash).is_some()
    {
        let call = source.call_noun(request);
        return Some(say!(" after it applies {call}, but before it responds", "，此时已执行 {call}，但还没有响应"));
    }

    let events = crash..outage.to.unwrap_or(EventIndex::MAX);
    let (item, message) = steps.iter().flat_map(|part| &part.items).find_map(|item| match *item {
        Item::End(it, end) if events.contains(&end) && source.message(it).name.to == outage.node => Some((*item, it)),
        _ => None,
    })?;

    let call = source.call_noun(message);
    match source.message(message).payload.tone() {
        Tone::Request => first(steps, &|it| (it == item).then(|| say!(" and misses {call}", "，没有收到 {call}"))),
        _ => Some(say!(" before its {call} returns", "，此时它发出的 {call} 还没有返回")),
    }
}

/// The first timeout, expiry or change by a timer elsewhere.
fn during_pause(source: Source, steps: &[&Part], pause: EventIndex) -> Option<Text> {
    let stretch = source.run.trace.stretches.iter().find(|it| it.what == StretchKind::Paused && it.from == pause)?;
    let events = pause..stretch.to.unwrap_or(EventIndex::MAX);

    first(steps, &|item| {
        let Item::Local(event) = item else { return None };
        let node = source.node_of(event).filter(|_| events.contains(&event) && !source.is_fault(event))?;
        let name = source.name(node);

        if source.is_expiry(event) {
            return Some(say!(", and meanwhile a key expires in {name}", "，其间{name:#}中的 key 过期"));
        }
        if source.is_timeout(event) {
            return Some(say!(", and meanwhile {name} times out", "，其间{name:#}等待超时"));
        }
        let (_, change) = fields::assigned(source, node, &|it| source.trigger_at_node(it) == event)?;
        Some(say!(", and meanwhile {name} sets {change}", "，其间{name:#}的状态变为{change:#}"))
    })
}

/// The two consecutive calls that a pause separates.
fn around_pause(source: Source, steps: &[&Part], pause: EventIndex) -> Option<Text> {
    let stretch = source.run.trace.stretches.iter().find(|it| it.what == StretchKind::Paused && it.from == pause)?;
    let is_call = |it: &MessageIndex| {
        source.message(*it).name.from == stretch.node && source.message(*it).payload.tone() == Tone::Request
    };
    let shown = |call| first(steps, &|item| (item == Item::Send(call)).then(|| literal(source.call_noun(call))));

    let before = shown(source.sent_in(0..pause).rfind(is_call)?)?;
    let after = shown(source.sent_in(pause..source.last).find(is_call)?)?;
    Some(say!(" between {before} and {after}", "，正好在 {}和 {}之间", before.zh, after.zh))
}
