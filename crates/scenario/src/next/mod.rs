//! The events that can happen next in a run: in-flight messages, timers and a few faults. Each choice is stored as one
//! more fault, so it is part of the link, and removing it restores the original run.
//!
//! # Why a choice is a fault
//!
//! With a fault such as `first=c:commit.1:p1@12ms`, the chosen event happens at its own time, and everything that would
//! have preceded it is delayed until after it. That is always a legal execution, because any message or process can be
//! slow; a faster message or an early timer might not be. Links, the fault list, undo and searches handle a choice like
//! any other fault, and choosing the event that was next anyway changes nothing.
//!
//! The cost is that the delayed events then happen at the same instant, in their original order. Other faults keep
//! their instants, so a choice cannot move an event across one.
//!
//! An interleaving (`order=`) would not do. It gives each action one step of time and ends with its last action, which
//! suits an untimed search. In a timed run, a 30 s lease that expired after one latency would cause violations that no
//! real system has. Returning from an interleaving to timed execution would also need a rule for every clock and timer.
//!
//! Nor would delays. `delay=` holds back a message, but not a timer, an fsync or a disconnect notification. It also
//! takes one fault for each overtaken message.

mod endings;
mod faults;
#[cfg(test)]
mod tests;
mod trail;

pub use endings::{End, Endings};
pub use trail::{Before, Trail, injected_at};

use super::run::Run;
use super::words::Words;
use faultline_sim::driver::Choice;
use faultline_sim::fault::Fault;
use faultline_sim::schedule::Scheduled;
use faultline_sim::trace::{EventIndex, Loss, StepKind};
use faultline_text::Text;

/// The maximum number of messages and timers listed, earliest first.
const LISTED_MAX: usize = 12;

/// The section of the list that an event belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// In progress.
    InProgress,
    Timers,
    Faults,
}

/// A possible next event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PossibleEvent {
    pub group: Group,
    /// The event's label.
    pub name: Text,
    /// The fault to add to make it happen next. `None` if it cannot be postponed, like the scenario's own faults.
    pub fault: Option<Fault>,
}

/// The possible next events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Next {
    /// The possible events. The first is the run's default next event, if any. Each group is contiguous.
    pub possible_events: Vec<PossibleEvent>,
    /// The number of later events omitted.
    pub left_out: usize,
}

impl Next {
    /// The events that can follow `event`. `None` if the run was computed elsewhere.
    pub fn after(run: &Run, event: EventIndex) -> Option<Next> {
        if run.scenario.schedule.is_some() {
            return Some(Next::default());
        }
        let driver = run.driver_after(event)?;
        let words = Words::new(run.scenario.protocol, &run.topology);
        let choices = driver.choices();
        let left_out = choices.len().saturating_sub(LISTED_MAX);
        let listed = &choices[..choices.len().min(LISTED_MAX)];
        let own = forced_next(run, event, choices.first(), &words);
        let mut possible_events: Vec<PossibleEvent> = own.into_iter().collect();
        possible_events.extend(listed.iter().map(|choice| PossibleEvent {
            group: group(&choice.action),
            name: words.action(&choice.action),
            fault: Some(choice.fault()),
        }));
        possible_events.extend(faults::suggested(run, &driver, listed).into_iter().map(|fault| PossibleEvent {
            group: Group::Faults,
            name: words.step(&fault),
            fault: Some(fault),
        }));
        let order: Vec<Group> = possible_events.iter().map(|possible| possible.group).collect();
        let index = |group| order.iter().position(|other| *other == group);
        possible_events.sort_by_key(|possible| index(possible.group));
        Some(Next { possible_events, left_out })
    }
}

fn group(action: &Scheduled) -> Group {
    match action {
        Scheduled::Arrives(_) | Scheduled::Syncs(_) | Scheduled::Disconnects { .. } => Group::InProgress,
        Scheduled::Fires { .. } | Scheduled::Breaks { .. } => Group::Timers,
    }
}

/// The run's own next event, if it is not one of the choices.
fn forced_next(run: &Run, event: EventIndex, first: Option<&Choice>, words: &Words) -> Option<PossibleEvent> {
    let trace = &run.trace;
    let step = trace.steps[*trace.events.get(event as usize + 1)? as usize];
    let faults = &run.scenario.faults;
    let (group, name) = match step.kind {
        StepKind::Inject(fault) => (Group::Faults, words.step(faults.get(usize::from(fault))?)),
        StepKind::Heal(fault) => (Group::Faults, words.over(faults.get(usize::from(fault))?)),
        StepKind::Start => (Group::InProgress, words.starts(step.node)),
        StepKind::Lose(message, loss) => {
            let name = trace.message(message).name;
            let breaks = matches!(first, Some(Choice { action: Scheduled::Breaks { .. }, .. }));
            let is_first = first.is_some_and(|choice| choice.action == Scheduled::Arrives(name));
            if is_first || breaks && loss == Loss::ConnectionBroken {
                return None;
            }
            (Group::InProgress, words.step(&Fault::Drop { message: name }))
        }
        _ => return None,
    };
    Some(PossibleEvent { group, name, fault: None })
}
