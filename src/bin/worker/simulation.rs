//! Long runs, searches and seed sweeps.

use crate::SLICE_MILLIS;
use crate::port::{self, now_millis};
use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_figure::wire::WireShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::replay::Replay;
use faultline_worker::message::{Order, Response, SimulationResponse};
use faultline_worker::work::Work;

const STEPS_PER_CLOCK_CHECK: u32 = 500;
/// The interval between progress reports, in wall-clock milliseconds.
const REPORT_EVERY_MILLIS: f64 = 100.0;

struct RunningTask {
    number: u32,
    work: Work,
    /// Excludes the time between slices.
    took_millis: f64,
    reported_millis: f64,
}

#[derive(Default)]
pub struct Simulator {
    /// The latest run, with its request number. Scenes are replayed from it.
    last_run: Option<(u32, ShownRun)>,
    /// The replay position in that run.
    replay: Replay,
    task: Option<RunningTask>,
}

fn report(report: SimulationResponse) {
    port::post(&Response::Simulation(report), &[]);
}

impl Simulator {
    pub fn handle(&mut self, order: Order) {
        match order {
            Order::Run { number, link } => self.run(number, &link),
            Order::Scene { number, event } => {
                let last_run = self.last_run.as_ref().filter(|(of, run)| *of == number && !run.is_empty());
                if let Some(scene) = last_run.and_then(|(_, run)| run.approach(&mut self.replay, event, u32::MAX)) {
                    report(SimulationResponse::Scene { number, scene: Box::new(scene) });
                }
            }
            Order::Work { number, task, share } => {
                self.begin(number, Work::begin(&task, share, Catalogue(CATALOGUE)));
            }
            Order::Stop { number } => self.task = self.task.take().filter(|task| task.number != number),
        }
    }

    fn run(&mut self, number: u32, link: &str) {
        let Ok(link) = Link::read(link, Catalogue(CATALOGUE)) else {
            report(SimulationResponse::Refused { number });
            return;
        };
        let before = now_millis();
        let run = ShownRun::of(link.scenario);
        let took_micros = ((now_millis() - before) * 1_000.0) as u64;
        report(SimulationResponse::Ran { number, run: Box::new(WireShownRun::of(&run)), took_micros });
        self.last_run = Some((number, run));
        self.replay = Replay::default();
    }

    /// Replaces the current task. `work` is `None` if the request was invalid.
    fn begin(&mut self, number: u32, work: Option<Work>) {
        self.task = work.map(|work| RunningTask { number, work, took_millis: 0.0, reported_millis: 0.0 });
        if self.task.is_none() {
            report(SimulationResponse::Refused { number });
        }
    }

    pub fn is_busy(&self) -> bool {
        self.task.is_some()
    }

    pub fn run_slice(&mut self) {
        let Some(mut task) = self.task.take() else { return };
        let started = now_millis();
        let mut done = false;
        while !done && now_millis() - started < SLICE_MILLIS {
            done = task.work.advance(STEPS_PER_CLOCK_CHECK);
        }
        task.took_millis += now_millis() - started;
        if done || task.took_millis - task.reported_millis >= REPORT_EVERY_MILLIS {
            task.reported_millis = task.took_millis;
            let number = task.number;
            let took_micros = (task.took_millis * 1_000.0) as u64;
            report(SimulationResponse::Worked { number, answer: Box::new(task.work.answer()), done, took_micros });
        }
        if !done {
            self.task = Some(task);
        }
    }
}
