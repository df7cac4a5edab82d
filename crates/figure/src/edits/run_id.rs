//! Which run a claim was written for. **Links store these hashes, so they must not change.**

use super::verdicts_digest;
use crate::ShownRun;
use crate::story::hash;
use faultline_protocol::Values;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::PropertyVerdict;

/// A run is the same if either hash is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RunId {
    /// Of its inputs, and of whether it fails. It survives a longer time limit, and a new version of the model.
    pub inputs: u32,
    /// Of its steps and its verdicts. It survives an edit without effect, such as of a program's comment.
    pub steps: u32,
}

impl RunId {
    pub fn of(run: &ShownRun) -> RunId {
        let scenario = &run.scenario;
        let protocol = scenario.protocol;
        let notation = Notation::new(protocol, &run.topology);

        let mut inputs = vec![protocol.id().to_owned(), scenario.seed.to_string()];
        inputs.extend(scenario.own_source().map(|source| source.text().to_owned()));
        // A later release may add parameters.
        let defaults = Values::defaults(protocol.parameters());
        for key in protocol.parameters().iter().map(|parameter| parameter.key) {
            if let Some(value) = scenario.values.get(key).filter(|value| Some(*value) != defaults.get(key)) {
                inputs.push(format!("{key}={value}"));
            }
        }
        let faults = scenario.faults.iter().filter(|fault| notation.knows_nodes_of(fault));
        inputs.extend(faults.map(|fault| notation.write(fault)));
        inputs.extend(scenario.schedule.as_ref().map(|schedule| notation.write_schedule(schedule)));

        // A sandbox has no end, so its verdicts change as it plays.
        let fails = !scenario.values.is_sandbox() && run.verdicts.iter().any(PropertyVerdict::fails);
        RunId {
            inputs: hash(fails.into(), &mut inputs.join("&").bytes()),
            steps: run.digest.short() ^ u32::from(verdicts_digest(run)),
        }
    }

    /// The index of the run that this is the ID of. Of two runs with the same steps, it is the one with the same inputs.
    pub fn position_in(self, runs: &[RunId]) -> Option<usize> {
        let by_inputs = runs.iter().position(|run| run.inputs == self.inputs);
        by_inputs.or_else(|| runs.iter().position(|run| run.steps == self.steps))
    }
}
