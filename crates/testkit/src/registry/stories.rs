//! Checks of the event on which a scenario opens.

use crate::runs;
use faultline_scenario::catalogue::{Catalogue, FRONT_SCENARIOS};
use faultline_sim::trace::StepKind;
use std::collections::BTreeSet;

pub fn every_scenario_rests_on_its_declared_event(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        let (id, Some(name)) = (listed.entry.id, listed.entry.rests_on) else { continue };
        assert!(!FRONT_SCENARIOS.contains(&id), "{id}: the front page loads without the code for `rests-on`");
        let Some(event) = run.find_event(name, 0) else {
            let known: BTreeSet<String> = (0..run.len()).flat_map(|event| run.event_names(event)).collect();
            panic!("{id}: `rests-on` names no event: `{name}`. The run has:\n{}", Vec::from_iter(known).join("\n"));
        };
        let story = run.story();
        assert_eq!(story.decisive, event, "{id}: `{name}` comes before the failure, which the picture must show");
        assert!(story.is_step(event), "{id}: `{name}` is not a key step");
        if let StepKind::Deliver(message) | StepKind::Lose(message, _) = run.trace.event(event).kind {
            assert!(!story.is_folded(message), "{id}: the message of `{name}` is folded");
        }
    }
}
