//! Chooses the red row: the step that does the harm.

use super::Source;
use super::order::{Item, Part, is_late, numbered};
use faultline_check::PropertyKind;
use faultline_sim::trace::{EventIndex, MessageIndex};

/// If a write violates the property when it is synced, and other rows come before that, it is the row of the fsync.
pub(super) fn of(source: Source, parts: &[Part]) -> Option<usize> {
    if source.annotations.culprit.is_some() {
        let item = source.named_culprit()?;
        return parts.iter().position(|part| part.items.contains(&item));
    }

    if source.is_neutral() {
        return None;
    }

    let failed = source.run.failed()?;
    let event = source.violation()?;
    let mistake = source.diagnosis.mistaken_event().and_then(|event| mistaken(source, parts, event));
    if let Some(position) = stale_request(source, parts, event).or(mistake) {
        return Some(position);
    }

    let has_settled = source.is_own_program() && failed.property.kind == PropertyKind::Eventually;
    if has_settled && let Some(position) = setback(source, parts, event) {
        return Some(position);
    }

    // A response only brings to light what a crash has lost.
    let is_reported = source.handled(event).is_some_and(|message| !source.is_request(message));
    if is_reported && let Some(position) = latest_loss(source, parts) {
        return Some(position);
    }

    let written = parts.iter().rposition(|part| !part.is_verdict() && part.is_at(source, event))?;
    let synced = parts.iter().position(|part| !part.is_verdict() && part.start().event == event);
    match synced {
        Some(synced) if synced > written + 1 && source.trigger_at_node(event) != event => Some(synced),
        _ => Some(written),
    }
}

/// The part that shows the event which a program's fix changes. A handler that only makes the next call is shown by that.
fn mistaken(source: Source, parts: &[Part], event: EventIndex) -> Option<usize> {
    if let Some(call) = source.sent_in(event..event + 1).rfind(|it| source.is_request(*it))
        && !source.assigns(event)
        && let Some(position) = parts.iter().position(|part| part.items.contains(&Item::Send(call)))
    {
        return Some(position);
    }
    parts.iter().position(|part| part.shows(source, event))
}

/// The `last` change before a program settles in a wrong state is to blame only if a late or repeated message makes it.
/// Otherwise it is the latest restart that loses state, or else the latest timeout or crash.
fn setback(source: Source, parts: &[Part], last: EventIndex) -> Option<usize> {
    if let Some(message) = source.handled(last)
        && (is_late(source, message) || source.ends(message).count() > 1 || repeats_timed_out(source, message))
    {
        return None;
    }
    latest_loss(source, parts)
        .or_else(|| latest_local(parts, &|event| source.is_timeout(event) || source.is_crash(event)))
}

/// Whether a message is sent when a request with the same label times out.
fn repeats_timed_out(source: Source, message: MessageIndex) -> bool {
    let first = source.timed_out(source.trigger_at_node(source.sent(message)));
    first.is_some_and(|first| source.label(first).long == source.label(message).long)
}

/// The latest restart that loses state.
fn latest_loss(source: Source, parts: &[Part]) -> Option<usize> {
    latest_local(parts, &|event| source.loss_note(event).is_some())
}

fn latest_local(parts: &[Part], applies: &dyn Fn(EventIndex) -> bool) -> Option<usize> {
    parts.iter().rposition(|part| matches!(part.items[0], Item::Local(event) if applies(event)))
}

/// Whether an item is a cause, or the end of a message whose send is one.
fn shows_cause(source: Source, item: Item) -> bool {
    source.is_cause(item) || matches!(item, Item::End(message, _) if source.is_cause(Item::Send(message)))
}

/// The arrival of a request that takes effect twice or out of order, if no cause of a program's failure comes later.
/// The steps after it only bring the harm to light, unless they pass the request on.
fn stale_request(source: Source, parts: &[Part], violation: EventIndex) -> Option<usize> {
    let item = parts.iter().rev().find_map(|part| part.items.iter().find(|item| shows_cause(source, **item)))?;
    let Item::End(message, end) = *item else { return None };

    // If another request to the same node completes the violation, the late one may be harmless by itself.
    let is_completed = source.node_of(violation) == source.node_of(end)
        && source.handled(violation).is_some_and(|it| it != message && source.applies(it, violation));
    let overtaking = source.overtaking(&numbered(parts), message, end);
    let is_stale = source.is_cause(*item)
        || overtaking.is_some_and(|it| it.undoes || !is_completed || source.invariant_violation().is_none());

    let is_passed_on = source.handled(violation).is_some_and(|it| source.trigger_at_node(source.sent(it)) == end);
    let does_harm = is_stale && !is_passed_on && end <= source.last && source.applies(message, end);
    if !does_harm {
        return None;
    }
    parts.iter().position(|part| part.items.contains(item))
}
