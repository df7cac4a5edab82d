//! Interactive scheduling. The chosen action happens at its own due time, and everything due earlier is delayed until
//! after it. Every choice is therefore a valid run: no clock or timer ever runs early.

use super::{Driver, PendingFaults};
use crate::fault::Fault;
use crate::recorder::Silent;
use crate::schedule::{Scheduled, Upcoming};
use crate::time::Instant;
use crate::trace::FaultIndex;
use crate::world::World;

/// An enabled action that can be scheduled next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    pub action: Scheduled,
    /// When it is due, which is when it happens.
    pub due: Instant,
    /// The position in the run; see [`Fault::First`].
    at: Instant,
    after: u32,
}

impl Choice {
    /// The fault that schedules this action next. It has no effect if the action is next anyway.
    pub fn fault(&self) -> Fault {
        Fault::First { action: self.action, at: self.at, after: self.after }
    }
}

impl Driver {
    /// Applies the pending effects that record no step, such as cancelling a timer that is not set.
    #[must_use]
    pub fn settled(mut self) -> Driver {
        while self.plan.ready.is_empty() && self.world.next_to_perform().is_some() {
            let mut next = self.clone();
            next.advance(&mut Silent);
            if next.steps > self.steps {
                break;
            }
            self = next;
        }
        self
    }

    /// The enabled actions other than faults, by due time. Those due after the next fault starts or ends are omitted,
    /// because a fault cannot be delayed.
    pub fn choices(&self) -> Vec<Choice> {
        let world = &self.world;
        // Only a fault comes between a handler and its effects.
        let is_between = self.is_between_events() && self.following.is_none();
        let Some((next, _)) = world.next_due().filter(|_| is_between) else { return Vec::new() };

        let at = next.at.max(world.now);
        let after = if at > world.now { 0 } else { self.events_now };

        let is_choice = |fault: FaultIndex| matches!(self.faults[usize::from(fault)], Fault::First { .. });
        let next_fault = self.plan.timed.iter().find(|(_, fault, _)| !is_choice(*fault)).map(|(at, ..)| *at);
        let pending_actions =
            world.pending_actions().filter(|(due, _)| next_fault.is_none_or(|next_fault| *due < next_fault));
        pending_actions.map(|(due, action)| Choice { action, due, at, after }).collect()
    }
}

/// The next action of a timed run, ignoring the starts and ends of faults.
pub(super) fn upcoming(world: &World, plan: &PendingFaults, faults: &[Fault], events_now: u32) -> Upcoming {
    let natural = Upcoming::in_time(world);
    let is_here = |from: u32| match natural {
        Upcoming::Act(at, ..) if at == world.now => events_now >= from,
        _ => true,
    };

    let first = plan.first.iter().find_map(|index| match &faults[usize::from(*index)] {
        Fault::First { action, after, .. } if is_here(*after) => world.seen(action).map(|next| (*index, next)),
        _ => None,
    });
    match first {
        Some((index, (due, action))) => Upcoming::First(due.at.max(world.now), due, action, index),
        None => natural,
    }
}
