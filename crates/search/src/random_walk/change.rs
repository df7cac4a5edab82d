//! Random mutations of a walk. [`super::shrink`] keeps those that preserve the violation.

use super::context::{Context, Draws};
use super::step::{Cause, Extent, Step};
use super::walk::Walk;
use super::walker::timers;

#[derive(Clone, Copy)]
enum Mutation {
    Remove,
    Replace,
    Insert,
    /// Moves a few steps earlier or later.
    Move,
    /// Two nodes swap roles, for a few steps or to the end.
    Swap,
    /// A step's extent changes.
    Extend,
}

/// Replays these steps with up to three mutations.
pub(super) fn replay_mutated(walk: &mut Walk, steps: &[Step], context: &Context, draws: &mut Draws) {
    use Mutation::{Extend, Insert, Move, Remove, Replace, Swap};
    let last = steps.iter().map(|step| step.number).max().unwrap_or(0);
    let mut steps = steps.to_vec();

    // The enabled steps at a position are known only once the replay reaches it.
    let mut gaps = Vec::new();
    for _ in 0..draws.among("changes", &[1, 1, 2, 2, 3]) {
        if steps.is_empty() {
            break;
        }
        let index = draws.place("place of a change", steps.len());
        match draws.among("change", &[Remove, Remove, Replace, Replace, Insert, Insert, Move, Move, Swap, Extend]) {
            Remove => drop(steps.drain(index..steps.len().min(index + draws.among("left out", &[1, 1, 2])))),
            Replace => {
                steps.remove(index);
                gaps.push(index);
            }
            Insert => gaps.push(index),
            Move => {
                let end = steps.len().min(index + draws.among("moved", &[1, 1, 2, 3]));
                let moved: Vec<Step> = steps.drain(index..end).collect();
                let to = draws.place("moved to", steps.len() + 1);
                steps.splice(to..to, moved);
            }
            Swap => {
                let end = steps.len().min(index + draws.among("swapped", &[1, 2, 3, steps.len(), steps.len()]));
                let one = steps[index].cause.node();
                let other = draws.among("swapped with", &context.nodes);
                steps[index..end].iter_mut().for_each(|step| step.cause.swap(one, other));
            }
            Extend => steps[index].extent = draws.among("extent", &[Extent::Begun, Extent::Durable, Extent::Answered]),
        }
    }

    // A mutation may leave the run one step short of its end.
    gaps.push(steps.len());
    gaps.sort_unstable();
    let mut replayed = 0;
    for (number, gap) in (last + 1..).zip(gaps) {
        let gap = gap.min(steps.len());
        walk.follow(&steps[replayed..gap]);
        replayed = gap;
        take_any(walk, number, context, draws);
    }
}

/// Takes a random enabled step.
fn take_any(walk: &mut Walk, number: u32, context: &Context, draws: &mut Draws) {
    if walk.has_violation() {
        return;
    }

    let requests: Vec<_> = context.requests.iter().copied().filter(|request| draws.uses(request)).collect();
    let mut causes: Vec<Cause> = match draws.place("kind of step", 10) {
        0 => vec![Cause::LosesPower(draws.among("whose power", &context.nodes))],
        1 if !requests.is_empty() => {
            let request = draws.among("request", &requests);
            draws.request_causes(request, &context.nodes)
        }
        2..5 => timers(walk).into_iter().map(|(_, timer)| timer).collect(),
        _ => walk.in_flight().filter_map(|message| walk.arrival(message)).collect(),
    };

    let first = draws.place("which step", causes.len().max(1));
    causes.rotate_left(first);
    let extent = draws.among("extent", &[Extent::Durable, Extent::Answered, Extent::Answered, Extent::Answered]);
    causes.into_iter().find_map(|cause| walk.take(Step { number, exchange: number, cause, extent }));
}

/// Merges the response at this index into the step of its request.
pub(super) fn merge_response(steps: &mut Vec<Step>, index: usize) {
    let Some(&Step { number, cause: Cause::Arrives { by, name }, .. }) = steps.get(index) else { return };
    let is_open_request = |step: &&mut Step| {
        let is_request = matches!(step.cause, Cause::Arrives { name: request, .. } if request.from == name.to);
        is_request && step.number == by && step.extent != Extent::Answered
    };
    let Some(request) = steps.iter_mut().find(is_open_request) else { return };

    request.extent = Extent::Answered;
    steps.remove(index);
    for step in steps {
        match &mut step.cause {
            Cause::Arrives { by: sender, .. } if *sender == number => *sender = by,
            _ => {}
        }
    }
}

/// Drops the response to the request at this index.
pub(super) fn drop_response(steps: &mut [Step], index: usize) {
    if let Some(step) = steps.get_mut(index) {
        step.extent = step.extent.min(Extent::Durable);
    }
}

/// Decrements the request's last argument, so that with three servers “2 to 5” shrinks to “2 to 3”.
pub(super) fn lower_argument(steps: &mut [Step], index: usize, context: &Context) {
    if let Some(Step { cause: Cause::Requested { key, arguments, .. }, .. }) = steps.get_mut(index)
        && let Some(request) = context.requests.iter().find(|request| request.key == *key)
        && let Some((value, argument)) = arguments.last_mut().zip(request.arguments.last())
    {
        *value = value.saturating_sub(1).max(argument.minimum);
    }
}
