//! A run as it plays: its pace, what is in progress at the playhead, and what the user can do there.
//!
//! There is no second engine. An [`Input`] becomes a fault or an operation of the scenario, which is then simulated again.

mod captions;
mod controls;
mod guide;
pub mod horizon;
mod input;
mod moment;
mod outcome;
mod pace;
mod played;
mod sample;
mod status;
mod timers;
mod twin;

pub use captions::Caption;
pub use controls::{Choice, Controls, Tool};
pub(crate) use guide::halfway;
pub use guide::{Guide, Stop};
pub use input::{Applied, Input};
pub use moment::{Arrival, Flight, Moment, Observer};
pub use outcome::{Grade, Outcome};
pub use pace::Pace;
pub use played::Played;
pub use sample::{sample, variants};
pub use status::{Status, violations};
pub use timers::Countdown;
pub use twin::Twin;

use crate::ShownRun;
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, StepKind};

/// The event at which the last fault or operation is injected, or else the first event.
pub fn last_fault(run: &ShownRun) -> EventIndex {
    run.trace.injected.iter().filter_map(|steps| steps.first()).max().map_or(0, |step| run.trace.event_of(*step))
}

/// Whether the input with this index is an operation that its node could not carry out.
pub(crate) fn is_refused(run: &ShownRun, index: usize) -> bool {
    let is_operation = matches!(run.scenario.faults.get(index), Some(Fault::CustomFault { .. }));
    is_operation && run.trace.injected.get(index).is_some_and(Vec::is_empty)
}

/// The faults that have begun by this event and have not been healed, each with its index and its start.
fn active_faults(run: &ShownRun, event: EventIndex) -> impl Iterator<Item = (usize, &Fault, Instant)> {
    let end = run.end_of(event);
    run.scenario.faults.iter().zip(&run.trace.injected).enumerate().filter_map(move |(index, (fault, steps))| {
        let latest = run.trace.steps[*steps.iter().rfind(|step| **step < end)? as usize];
        matches!(latest.kind, StepKind::Inject(_)).then_some((index, fault, latest.at))
    })
}
