//! A run's database statements, as scripts for real servers.

use crate::run::Run;
use faultline_program::database::Replay;
use faultline_sim::trace::EventIndex;
use faultline_text::Language;

/// The name and the script of each `Database`, up to an event. Empty if the run has none, or was made in the worker.
pub fn scripts(run: &Run, last: EventIndex, language: Language) -> Vec<(String, String)> {
    let Some(mut driver) = run.replay() else { return Vec::new() };
    let Some(mut replay) = Replay::of(driver.nodes()) else { return Vec::new() };
    for event in 0..run.len().min(last.saturating_add(1)) {
        driver.replay_to(run.end_of(event));
        replay.observe(driver.nodes());
    }
    replay.scripts(language).into_iter().map(|(name, script)| (name.to_owned(), script)).collect()
}
