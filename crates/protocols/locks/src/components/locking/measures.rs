//! The measures that all locks share, so that they can be compared.

use super::Probe;
use super::leases::Ends;
use super::terms;
use faultline_check::measure::{Measure, Total, Unit, stretches_of};
use faultline_components::leading::Leading;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{Ending, EventIndex, Stretch, StretchKind, Trace};

/// The measured costs of a lock's run.
pub fn measures<P: Probe>(trace: &Trace, ending: Ending) -> Vec<Measure> {
    let ends = Ends::of::<P>(trace);
    let messages = trace.messages.len() as u64;
    let grants = stretches_of(trace, ConditionKind::Holds).count() as u64;
    let polls = polls(trace);
    let per_grant = |count: u64| Total { value: (count * 10 + grants / 2).checked_div(grants), goes_on: false };
    let leading = Leading::of(trace);
    let measure = |id, en, zh, unit, total: Total| Measure::of(id, Text::new(en, zh), unit, total, ending);
    vec![
        measure("messages", "Messages sent", "发送的消息数", Unit::Count, Total::of(messages)),
        measure("grants", "Lock acquisitions", "加锁成功次数", Unit::Count, Total::of(grants)),
        measure(
            "messages-per-grant",
            "Messages per acquisition",
            "每次加锁的消息数",
            Unit::Tenths,
            per_grant(messages),
        ),
        measure("polls-per-grant", "Polls per acquisition", "每次加锁的轮询次数", Unit::Tenths, per_grant(polls)),
        measure(
            "hand-over",
            "Longest handoff of a free lock",
            "锁空闲后的最长交接耗时",
            Unit::Micros,
            longest_handover(trace, &ends),
        ),
        measure(
            "freed-after",
            "Longest recovery time after a holder crash",
            "从持有者宕机到锁释放的最长时间",
            Unit::Micros,
            freed_after(trace, &ends),
        ),
        measure(
            "only-believed",
            "Time a client wrongly believed it held the lock",
            "客户端误以为自己持有锁的时长",
            Unit::Micros,
            false_belief_time(trace, &ends),
        ),
        measure(
            "without-leader",
            "Longest time without a live holder",
            "无有效持有者的最长时间",
            Unit::Micros,
            // A lock that ends up free is an outage only if a client is waiting for it.
            Total { goes_on: leading.without.goes_on && is_waited_for(trace), ..leading.without },
        ),
        measure("two-leaders", "Time with two lock holders", "两个客户端同时持锁的时长", Unit::Micros, leading.several),
        measure("locks-held", "Total lock hold time", "总持锁时长", Unit::Micros, held(trace, &ends)),
    ]
}

/// The number of retries not prompted by a notification.
fn polls(trace: &Trace) -> u64 {
    let polls = |kind| matches!(kind, StepKind::Fire(timer) if trace.local(timer).name.kind == terms::RETRY.kind);
    trace.steps.iter().filter(|step| polls(step.kind)).count() as u64
}

fn start_time(trace: &Trace, stretch: &Stretch) -> Instant {
    trace.event(stretch.from).at
}

fn end_time(trace: &Trace, to: Option<EventIndex>) -> Instant {
    to.map_or(trace.end(), |event| trace.event(event).at)
}

/// The total time for which the lock was granted.
fn held(trace: &Trace, leases: &Ends) -> Total {
    let holds = stretches_of(trace, ConditionKind::Holds);
    sum(holds.map(|hold| (leases.over(trace, hold).since(start_time(trace, hold)), hold.to.is_none())))
}

/// The total time for which clients wrongly believed they held the lock, counted from the lease's expiry.
fn false_belief_time(trace: &Trace, leases: &Ends) -> Total {
    let mut over: SortedMap<(NodeId, EventIndex), Instant> = SortedMap::new();
    for hold in stretches_of(trace, ConditionKind::Holds) {
        if let Some(event) = hold.to {
            over.insert((hold.node, event), leases.over(trace, hold));
        }
    }
    sum(stretches_of(trace, ConditionKind::BelievesToHold).map(|belief| {
        let from = over.get(&(belief.node, belief.from)).copied().unwrap_or(start_time(trace, belief));
        (end_time(trace, belief.to).since(from), belief.to.is_none())
    }))
}

fn sum(durations: impl Iterator<Item = (Span, bool)>) -> Total {
    durations.fold(Total::of(0), |total, (span, goes_on)| Total {
        value: total.value.map(|micros| micros + span.as_micros()),
        goes_on: total.goes_on || goes_on,
    })
}

/// The longest time from a release, or a later waiter's arrival, until the next holder learns of its grant. Some
/// services grant the lock long before they notify the client. Time spent waiting for an orphaned lock to expire is
/// not a handoff.
fn longest_handover(trace: &Trace, leases: &Ends) -> Total {
    let holds: Vec<&Stretch> = stretches_of(trace, ConditionKind::Holds).collect();
    let waits: Vec<&Stretch> = stretches_of(trace, ConditionKind::WaitsForLock).collect();
    let mut longest = Total::default();
    for (index, hold) in holds.iter().enumerate() {
        let Some(released) = hold.to.map(|_| leases.over(trace, hold)) else { continue };
        let next = holds.get(index + 1);
        let notified = next.map_or(trace.end(), |next| notified_at(trace, next, &waits));
        let waiting =
            waits.iter().filter(|wait| start_time(trace, wait) < notified && end_time(trace, wait.to) > released);
        let Some(from) = waiting.map(|wait| start_time(trace, wait).max(released)).min() else { continue };
        longest.value = longest.value.max(Some(notified.since(from).as_micros()));
        longest.goes_on |= next.is_none();
    }
    longest
}

/// The time at which a holder learns of its grant.
fn notified_at(trace: &Trace, hold: &Stretch, waits: &[&Stretch]) -> Instant {
    let granted = start_time(trace, hold);
    let waited = waits.iter().filter(|wait| wait.node == hold.node && start_time(trace, wait) <= granted);
    waited.map(|wait| end_time(trace, wait.to)).fold(granted, Instant::max)
}

/// The longest time from a holder's crash to the end of its hold.
fn freed_after(trace: &Trace, leases: &Ends) -> Total {
    let mut longest = Total::default();
    for hold in stretches_of(trace, ConditionKind::Holds) {
        let Some(down) = crash_time(trace, hold.node, hold) else { continue };
        let duration: Span = leases.over(trace, hold).since(down);
        longest.value = longest.value.max(Some(duration.as_micros()));
        longest.goes_on |= hold.to.is_none();
    }
    longest
}

/// The node's first crash within an interval.
fn crash_time(trace: &Trace, node: NodeId, within: &Stretch) -> Option<Instant> {
    let inside = |event: EventIndex| event >= within.from && within.to.is_none_or(|to| event < to);
    let down = |stretch: &&Stretch| stretch.node == node && stretch.what == StretchKind::Down && inside(stretch.from);
    trace.stretches.iter().find(down).map(|stretch| start_time(trace, stretch))
}

/// Whether a client is still waiting when the run ends.
fn is_waited_for(trace: &Trace) -> bool {
    let mut open = trace.stretches.iter().filter(|stretch| stretch.to.is_none());
    open.any(|stretch| matches!(&stretch.what, StretchKind::Condition(is) if is.kind == ConditionKind::WaitsForLock))
}
