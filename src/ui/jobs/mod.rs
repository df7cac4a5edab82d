//! Background jobs. Every run starts on the main thread, and a short one finishes there. For a long one the page shows
//! the beginning while a worker simulates all of it. Searches also run in workers.
//!
//! The page keeps a long run's trace and draws from it. Snapshots stay in the worker, which returns one event's scene
//! at a time, so the run is not held in memory twice. Exports have a separate instance of the worker, so that they do
//! not wait for a search.
//!
//! Timed fault injection and comparisons use one worker per core, less one, and at most eight; model checking uses one.
//! Each takes a share of the faults, walks or cells. A result is accepted once no worker can find an earlier one, so it
//! does not depend on their number.
//!
//! A worker that crashes or is silent for a minute is replaced, and its task is reported as failed. One that cannot
//! load a chunk counts as one that failed to start: runs and searches move to the main thread, and exports and chapters
//! report the failure.

pub mod runner;

use super::chunks::use_chunks;
use super::context::{AppContext, Dispatcher};
use super::scheduler::{self, Cost, Priority, Slot};
use faultline_figure::ShownRun;
use faultline_scenario::replay::Replay;
use faultline_sim::trace::EventIndex;
use faultline_state::Action;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::for_worker;
use faultline_state::partial_run::is_begun;
use faultline_state::shared::Shared;
use runner::{JobEvent, JobRunner};
use std::cell::RefCell;
use yew::prelude::*;

/// Finishes a partial run, runs the requested searches, and computes the scene at the playhead.
#[hook]
pub fn use_jobs(app: &AppContext) {
    let player = &app.state.player;
    let slot = *use_memo((), |()| scheduler::slot());
    let runner = {
        let dispatcher = app.dispatcher.clone();
        use_memo((), move |()| {
            JobRunner::new(Callback::from(move |event| match event {
                JobEvent::RunFinished { run, took_micros } => {
                    dispatcher.emit(Action::Arrived { whole: Shared::new(*run), took_micros });
                }
                JobEvent::Scene(scene) => {
                    let dispatcher = dispatcher.clone();
                    let scene = Shared::new(*scene);
                    scheduler::schedule(Priority::Detail, Cost::Renders, slot, move || {
                        dispatcher.show(scene.clone());
                        false
                    });
                }
                JobEvent::TaskProgress { inquiry, answer, done, took_micros } => {
                    dispatcher.emit(Action::Explore(Command::Hear { number: inquiry, answer, done, took_micros }));
                }
                JobEvent::TaskLost { inquiry } => dispatcher.emit(Action::Explore(Command::Lose(inquiry))),
            }))
        })
    };
    {
        let runner = runner.clone();
        // A link alone can ask for a long run.
        let can_finish = use_chunks(is_begun(&player.run).then(|| "later".to_owned()));
        use_effect_with((player.run.clone(), can_finish), move |(run, can_finish)| {
            if *can_finish {
                runner.run(run.scenario.clone());
            } else if !is_begun(run) && !run.is_remote() {
                runner.cancel();
            }
        });
    }
    {
        let runner = runner.clone();
        let state = &app.state;
        // Call nothing in a lazily loaded chunk until a search is requested.
        let current = if state.inquiry.is_some() || state.strip.is_some() { for_worker(state).cloned() } else { None };
        use_effect_with(current.as_ref().map(|inquiry| inquiry.number), move |_| {
            let running = current.map(|inquiry| runner.search(&inquiry));
            move || drop(running)
        });
    }
    // The scene is needed wherever the playhead is, including during a drag.
    let request_scene = {
        let run = player.run.clone();
        let replay = player.replay.clone();
        let dispatcher = app.dispatcher.clone();
        move |event| request_scene(event, &run, &replay, &runner, &dispatcher, slot)
    };
    use_effect_with((player.replay.clone(), app.playhead.clone()), {
        let request_scene = request_scene.clone();
        move |(_, playhead)| {
            let moving = playhead.clone();
            let subscription = playhead.subscribe(move |_| moving.dragged_to().into_iter().for_each(&request_scene));
            move || drop(subscription)
        }
    });
    let playhead = app.playhead.clone();
    use_effect_with((player.replay.clone(), player.cursor, player.behind), move |(_, cursor, behind)| {
        match playhead.dragged_to().or(behind.then_some(*cursor)) {
            Some(event) => request_scene(event),
            None => scheduler::cancel(slot),
        }
    });
}

/// Computes the scene after a distant event, by replaying between frames or by asking the worker that has the run.
fn request_scene(
    event: EventIndex,
    run: &Shared<ShownRun>,
    replay: &Shared<RefCell<Replay>>,
    runner: &JobRunner,
    dispatcher: &Dispatcher,
    slot: Slot,
) {
    /// The number of events replayed between clock checks.
    const EVENTS: u32 = 32;
    if run.is_remote() {
        // The input frame is already full, and posting a message is not cheap.
        let runner = runner.clone();
        return scheduler::schedule(Priority::Picture, Cost::Computes, slot, move || {
            runner.scene(event);
            false
        });
    }
    let run = run.clone();
    let replay = replay.clone();
    let dispatcher = dispatcher.clone();
    let mut scene = None;
    // After a long replay, render in a separate frame.
    scheduler::schedule(Priority::Detail, Cost::Renders, slot, move || match scene.take() {
        Some(scene) => {
            dispatcher.show(Shared::new(scene));
            false
        }
        None => {
            scene = run.approach(&mut replay.borrow_mut(), event, EVENTS);
            true
        }
    });
}
