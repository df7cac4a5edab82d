//! A shown run on its way from the worker to the page.

use crate::ShownRun;
use crate::naming::{Names, Naming};
use faultline_check::Verdict;
use faultline_scenario::Scenario;
use faultline_scenario::wire::WireRun;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct WireShownRun {
    /// First, because it begins with the digest.
    run: WireRun,
    /// The user's names, if there are any, and the verdicts under them. The page cannot check the run again.
    named: Option<(Names, Vec<Verdict>)>,
}

impl WireShownRun {
    pub fn of(run: &ShownRun) -> WireShownRun {
        let names = &run.topology.renamed;
        let verdicts = run.verdicts.iter().map(|result| result.verdict.clone());
        let named = (!names.is_empty()).then(|| (names.clone(), verdicts.collect()));
        WireShownRun { run: WireRun::of(run.unedited()), named }
    }

    /// `None` if it does not match the scenario's protocol.
    pub fn into_run(self, scenario: Scenario) -> Option<ShownRun> {
        let run = ShownRun::bare(self.run.into_run(scenario)?);
        if let Some((names, verdicts)) = self.named {
            Naming::preset(&run, names, verdicts);
        }
        Some(run.with_own_edits())
    }
}
