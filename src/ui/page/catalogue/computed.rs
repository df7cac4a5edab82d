//! Computes what the site has not published. Each function runs as a task, which keeps it out of its caller's chunk.

use crate::ui::environment::now_ms;
use faultline_index::lookup::{self, Corpus};
use faultline_scenario::catalogue::Listed;
use faultline_scenario::run::IncrementalRun;
use faultline_sim::driver::Limits;
use faultline_state::address::CATALOGUE;
use faultline_state::run_summary::RunSummary;
use gloo::timers::callback::Interval;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// The page simulates for one slice in every period, and otherwise stays responsive.
const PERIOD_MS: u32 = 40;
const SLICE_MS: f64 = 12.0;
/// How many actions are simulated between two looks at the clock.
const ACTIONS: u32 = 50;

/// In both languages. Every protocol must be loaded.
pub fn corpus(done: Callback<Corpus>) {
    spawn_local(async move { done.emit(lookup::corpus(CATALOGUE)) });
}

/// Simulates a scenario in slices, until the interval is dropped.
pub fn summary(listed: Listed, done: Callback<RunSummary>) -> Interval {
    let mut simulation = None;
    Interval::new(PERIOD_MS, move || {
        let deadline = now_ms() + SLICE_MS;
        let mut run = simulation.take().unwrap_or_else(|| IncrementalRun::new(listed.scenario(), Limits::default()));
        while !run.advance(ACTIONS) {
            if now_ms() > deadline {
                simulation = Some(run);
                return;
            }
        }
        done.emit(RunSummary::of(&run.finish().into()));
    })
}
