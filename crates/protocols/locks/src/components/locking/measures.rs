//! The measures that all locks share, so that they can be compared.

use super::Probe;
use super::leases::Ends;
use super::{property, terms};
use faultline_check::measure::{Finished, Interval, Measure, Total, Unit, stretches_of};
use faultline_components::leading::Leading;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{EventIndex, Stretch, StretchKind, Trace};

/// The measured costs of a lock's run.
pub fn measures<P: Probe>(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let ends = Ends::of::<P>(trace);
    let messages = trace.messages.len() as u64;
    let waits = waits(trace);
    let holds = holds(trace);
    let grants = waits.iter().filter(|wait| is_successful(trace, wait)).count() as u64;
    let polls = polls(trace);
    let per_grant = |count: u64| Total { value: (count * 10 + grants / 2).checked_div(grants), goes_on: false };
    let leading = Leading::of(run, tenures(trace, &waits));
    // An overlap within one instant still counts, as the least time that can be measured.
    let least_overlap = Total::of(run.unmet_since(property::ONE_HOLDER.id).is_some().into());
    let overlap = Total::longest([leading.several, least_overlap]);
    let longest_wait =
        Total::longest(waits.iter().map(|wait| Interval::of(trace, wait)).map(|it| run.duration(it.from, it.to)));
    let measure = |id, en, zh, unit, total: Total| run.measure(id, Text::new(en, zh), unit, total);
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
        measure("longest-wait", "Longest wait for the lock", "等锁的最长时间", Unit::Micros, longest_wait),
        measure(
            "hand-over",
            "Longest handoff of a free lock",
            "锁空闲后的最长交接耗时",
            Unit::Micros,
            longest_handover(run, &ends, &holds, &waits),
        ),
        measure(
            "freed-after",
            "Longest recovery time after a holder crash",
            "从持有者宕机到锁释放的最长时间",
            Unit::Micros,
            freed_after(run, &ends, &holds),
        ),
        measure(
            "only-believed",
            "Time a client wrongly believed it held the lock",
            "客户端误以为自己持有锁的时长",
            Unit::Micros,
            false_belief_time(run, &ends),
        ),
        measure(
            "without-leader",
            "Longest time with no client acting as the holder",
            "没有客户端自认持锁的最长时间",
            Unit::Micros,
            // A lock that ends up free is an outage only if a client is waiting for it.
            if longest_wait.goes_on { leading.without } else { leading.between },
        ),
        measure("two-leaders", "Time with two lock holders", "两个客户端同时持锁的时长", Unit::Micros, overlap),
        measure("locks-held", "Total lock hold time", "总持锁时长", Unit::Micros, held(run, &ends, &holds)),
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

/// Each wait from its first attempt until the client has the lock, or crashes. The trace has a stretch for each attempt.
fn waits(trace: &Trace) -> Vec<Stretch> {
    let mut waits: Vec<Stretch> = Vec::new();
    for attempt in stretches_of(trace, ConditionKind::WaitsForLock) {
        match waits.iter_mut().rfind(|wait| wait.node == attempt.node) {
            Some(wait) if wait.to == Some(attempt.from) => wait.to = attempt.to,
            _ => waits.push(attempt.clone()),
        }
    }
    waits
}

fn is_successful(trace: &Trace, wait: &Stretch) -> bool {
    wait.to.is_some() && wait.to != first_crash(trace, wait.node, wait.from)
}

/// The service's grants. One that the service recovers after its own crash has not ended in between.
fn holds(trace: &Trace) -> Vec<Stretch> {
    let mut holds: Vec<Stretch> = Vec::new();
    for hold in stretches_of(trace, ConditionKind::Holds) {
        match holds.last_mut() {
            Some(last) if (last.node, &last.what) == (hold.node, &hold.what) => last.to = hold.to,
            _ => holds.push(hold.clone()),
        }
    }
    holds
}

/// The event at which a client learns of a grant. `None` if it never does, as when the response is lost.
fn notification(trace: &Trace, hold: &Stretch, waits: &[Stretch]) -> Option<EventIndex> {
    let wait = waits.iter().rfind(|wait| wait.node == hold.node && wait.from <= hold.from)?;
    let end = wait.to.filter(|end| hold.to.is_none_or(|to| *end < to))?;
    is_successful(trace, wait).then_some(end)
}

/// The intervals in which a client acts as the holder: from learning of its grant until that ends, it crashes or it asks
/// again, and while it is mistaken.
fn tenures(trace: &Trace, waits: &[Stretch]) -> Vec<(NodeId, Interval)> {
    let beliefs = stretches_of(trace, ConditionKind::BelievesToHold);
    let mut tenures: Vec<_> = beliefs.map(|belief| (belief.node, Interval::of(trace, belief))).collect();
    for hold in stretches_of(trace, ConditionKind::Holds) {
        let Some(notified) = notification(trace, hold, waits) else { continue };
        let crash = first_crash(trace, hold.node, notified);
        let next_wait = waits.iter().find(|wait| wait.node == hold.node && wait.from > notified).map(|wait| wait.from);
        let to = [hold.to, crash, next_wait].into_iter().flatten().min();
        let from = notified.max(hold.from);
        if to.is_none_or(|to| from < to) {
            tenures.push((hold.node, Interval::of(trace, &Stretch { from, to, ..hold.clone() })));
        }
    }
    tenures
}

/// The total time for which the lock was granted.
fn held(run: &Finished, leases: &Ends, holds: &[Stretch]) -> Total {
    Total::sum(holds.iter().map(|hold| run.duration(start_time(run.trace, hold), leases.over(run, hold))))
}

/// The total time for which clients wrongly believed they held the lock, counted from the lease's expiry.
fn false_belief_time(run: &Finished, leases: &Ends) -> Total {
    let trace = run.trace;
    let mut over: SortedMap<(NodeId, EventIndex), Instant> = SortedMap::new();
    let mut beliefs = Vec::new();
    for hold in stretches_of(trace, ConditionKind::Holds) {
        let Some(end) = leases.over(run, hold) else { continue };
        if let Some(event) = hold.to {
            over.insert((hold.node, event), end);
        } else if crash_time(trace, hold.node, hold).is_none() && run.unmet_since(property::SERVED.id).is_some() {
            // The lease of a holder that is still working expires after the last event.
            beliefs.push(run.duration(end, None));
        }
    }

    for belief in stretches_of(trace, ConditionKind::BelievesToHold) {
        let Interval { from, to } = Interval::of(trace, belief);
        beliefs.push(run.duration(over.get(&(belief.node, belief.from)).copied().unwrap_or(from), to));
    }
    Total::sum(beliefs)
}

/// The longest time from a release, or a later waiter's arrival, until the next holder learns of its grant. Some
/// services grant the lock long before they notify the client. Time spent waiting for an orphaned lock to expire is
/// not a handoff.
fn longest_handover(run: &Finished, leases: &Ends, holds: &[Stretch], waits: &[Stretch]) -> Total {
    let trace = run.trace;
    let mut handovers = Vec::new();
    for (index, hold) in holds.iter().enumerate() {
        let Some(released) = leases.over(run, hold) else { continue };
        let notified = holds.get(index + 1).map(|next| {
            trace.event(notification(trace, next, waits).map_or(next.from, |event| event.max(next.from))).at
        });
        let is_waiting = |wait: &Interval| match notified {
            Some(notified) => wait.from < notified && wait.to.is_none_or(|to| to > released),
            None => wait.to.is_none(),
        };
        let waiting = waits.iter().map(|wait| Interval::of(trace, wait)).filter(is_waiting);
        handovers.extend(waiting.map(|wait| wait.from.max(released)).min().map(|from| run.duration(from, notified)));
    }
    Total::longest(handovers)
}

/// The longest time from a holder's crash to the end of its hold.
fn freed_after(run: &Finished, leases: &Ends, holds: &[Stretch]) -> Total {
    let trace = run.trace;
    let recovery = |hold: &Stretch| {
        let down = crash_time(trace, hold.node, hold)?;
        Some(run.duration(down, leases.over(run, hold)))
    };
    Total::longest(holds.iter().filter_map(recovery))
}

/// The node's first crash within an interval.
fn crash_time(trace: &Trace, node: NodeId, within: &Stretch) -> Option<Instant> {
    let crash = first_crash(trace, node, within.from).filter(|crash| within.to.is_none_or(|to| *crash < to))?;
    Some(trace.event(crash).at)
}

fn first_crash(trace: &Trace, node: NodeId, since: EventIndex) -> Option<EventIndex> {
    let is_crash = |it: &&Stretch| it.node == node && it.what == StretchKind::Down && it.from >= since;
    trace.stretches.iter().find(is_crash).map(|outage| outage.from)
}
