//! The faults that cause a program's failure. Each is confirmed by a run without it, in which the property holds.

use super::diagnosis::EVENTS_MAX;
use crate::Scenario;
use crate::outline::Source;
use crate::outline::order::{Item, Part, numbered};
use crate::run::Run;
use faultline_check::Verdict;
use faultline_protocol::card::literal;
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{MessageIndex, StepKind};
use faultline_text::{Text, say};

/// Each fault takes a run.
const FAULTS_MAX: usize = 4;

/// The same scenario with only these faults.
pub(super) fn rerun(run: &Run, faults: Vec<Fault>) -> Run {
    bounded(Scenario { faults, schedule: None, ..run.scenario.clone() })
}

pub(super) fn bounded(scenario: Scenario) -> Run {
    Run::within(scenario, Limits { events_max: EVENTS_MAX, ..Limits::default() })
}

/// Whether the property that fails in `run` holds to the end of `other`.
pub(super) fn holds_in(run: &Run, other: &Run) -> bool {
    let id = run.failed().map(|failed| failed.property.id);
    let result = other.verdicts.iter().find(|result| Some(result.property.id) == id);
    !other.ending.is_limit() && result.is_some_and(|result| matches!(result.verdict, Verdict::Holds))
}

/// Empty if a scheduling choice takes part, because the faults are then only half of the explanation.
pub(super) fn of(source: Source) -> Vec<Item> {
    let run = source.run;
    let faults = &run.scenario.faults;
    let is_scheduled = run.scenario.schedule.is_some() || faults.iter().any(|it| matches!(it, Fault::First { .. }));
    let suspects: Vec<usize> = (0..faults.len()).filter(|index| is_harmful(run, &faults[*index])).collect();
    if is_scheduled || suspects.len() > FAULTS_MAX {
        return Vec::new();
    }

    let is_needed = |index: &usize| {
        let mut others = faults.clone();
        others.remove(*index);
        holds_in(run, &rerun(run, others))
    };
    let causes: Option<Vec<Item>> = suspects.into_iter().filter(is_needed).map(|it| item(source, it)).collect();
    causes.unwrap_or_default()
}

/// Whether it is one of the program's own actions, which are its workload.
pub(super) fn is_action(run: &Run, fault: &Fault) -> bool {
    matches!(fault, Fault::Intervention { key, .. } if run.scenario.protocol.requests().contains(key))
}

pub(super) fn is_harmful(run: &Run, fault: &Fault) -> bool {
    !is_action(run, fault) && !fault.is_recovery()
}

/// What shows the fault with this index.
fn item(source: Source, index: usize) -> Option<Item> {
    let run = source.run;
    let fault = run.scenario.faults.get(index)?;
    let Some(name) = fault.message() else {
        let injects = |event: &_| matches!(source.kind(*event), StepKind::Strike(own) if usize::from(own) == index);
        return (0..run.len()).find(injects).map(Item::Local);
    };

    let message = run.trace.messages.iter().position(|message| message.name == name)? as MessageIndex;
    Some(match fault {
        Fault::Duplicate { .. } => Item::End(message, source.ends(message).nth(1)?),
        _ => Item::Send(source.first_statement(message).unwrap_or(message)),
    })
}

impl Source<'_> {
    pub fn is_cause(self, item: Item) -> bool {
        self.diagnosis.causes.contains(&item)
    }

    /// Names the steps of the faults that the failure needs, if the run has others too.
    pub fn causes_note(self, parts: &[Part]) -> Option<Text> {
        let causes = &self.diagnosis.causes;
        if causes.is_empty()
            || causes.len() == self.run.scenario.faults.iter().filter(|it| is_harmful(self.run, it)).count()
        {
            return None;
        }

        let steps =
            numbered(parts).into_iter().zip(1..).filter(|(part, _)| part.items.iter().any(|it| self.is_cause(*it)));
        let steps: Vec<Text> = steps.map(|(_, step)| literal(step)).collect();
        let which = if steps.len() == 1 { "the fault of step" } else { "any one of the faults of steps" };
        let steps = Some(Text::list(steps)).filter(|steps| *steps != Text::NONE)?;
        Some(say!("The property holds without {which} {steps}.", "第{steps:#}步的故障是必要条件，去掉后性质即成立。"))
    }
}
