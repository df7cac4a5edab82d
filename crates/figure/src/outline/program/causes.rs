//! The faults that cause a program's failure. Each is confirmed by a run without it, in which the property holds.

use crate::outline::Source;
use crate::outline::order::Item;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{MessageIndex, StepKind};

/// Each fault takes a run.
const FAULTS_MAX: usize = 4;

/// Empty if a scheduling choice takes part, because the faults are then only half of the explanation.
pub(super) fn of(source: Source) -> Vec<Item> {
    let run = source.run;
    let faults = &run.scenario.faults;
    let is_scheduled = run.scenario.schedule.is_some() || faults.iter().any(|it| matches!(it, Fault::First { .. }));
    let suspects: Vec<usize> = (0..faults.len()).filter(|index| run.is_harmful(&faults[*index])).collect();
    if is_scheduled || suspects.len() > FAULTS_MAX {
        return Vec::new();
    }

    let mut causes = Vec::new();
    for index in suspects {
        let mut others = faults.clone();
        others.remove(index);
        if run.is_passed_by(&run.with_faults(others)) {
            let Some(cause) = item(source, index) else { return Vec::new() };
            causes.push(cause);
        }
    }
    causes
}

/// What shows the fault with this index.
fn item(source: Source, index: usize) -> Option<Item> {
    let run = source.run;
    let fault = run.scenario.faults.get(index)?;
    let Some(name) = fault.message() else {
        let injection = (0..run.len())
            .find(|event| matches!(source.kind(*event), StepKind::Inject(own) if usize::from(own) == index))?;
        return Some(Item::Local(injection));
    };

    let message = run.trace.messages.iter().position(|message| message.name == name)? as MessageIndex;
    Some(match fault {
        Fault::Duplicate { .. } => Item::End(message, source.ends(message).nth(1)?),
        _ => Item::Send(source.first_statement(message).unwrap_or(message)),
    })
}

impl Source<'_> {
    pub(crate) fn is_cause(self, item: Item) -> bool {
        self.diagnosis.causes.contains(&item)
    }
}
