//! The job runner for long runs, searches and seed sweeps. It starts workers on first use. Where workers are
//! unavailable (a sandboxed iframe), it runs time slices on the main thread.

mod pool;
mod sliced;

use crate::ui::chunks;
use crate::ui::environment::now_ms;
use faultline_figure::ShownRun;
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::run::{IncrementalRun, Scene};
use faultline_search::share::Share;
use faultline_sim::driver::Limits;
use faultline_sim::trace::EventIndex;
use faultline_state::address::CATALOGUE;
use faultline_state::exploring::inquiry::{Inquiry, Trigger};
use faultline_worker::merge::PartialResult;
use faultline_worker::message::{Order, SimulationResponse};
use faultline_worker::work::{Task, TaskResult};
use gloo::timers::callback::Timeout;
use pool::WorkerPool;
use sliced::SlicedTask;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// The length of a time slice on the main thread, in wall-clock milliseconds.
pub const SLICE_MILLIS: f64 = 8.0;
const ACTIONS_PER_CLOCK_CHECK: u32 = 200;
/// A worker that is silent for this long during a task is presumed dead. It reports ten times a second, but the device
/// may be busy, and the worker must be downloaded first.
const WATCHDOG_MILLIS: u32 = 60_000;
/// The pause after an edit before the design is searched again, since typing makes many edits.
const EDIT_DELAY_MILLIS: u32 = 400;

pub enum JobEvent {
    /// A finished run, with its wall-clock time.
    RunFinished { run: Box<ShownRun>, took_micros: u64 },
    /// The requested scene of the latest run.
    Scene(Box<Scene>),
    /// A task's partial or final result.
    TaskProgress { inquiry: u32, answer: Box<TaskResult>, done: bool, took_micros: u64 },
    /// The task was lost with its worker.
    TaskLost { inquiry: u32 },
}

/// Runs one long simulation and one task at a time. A new request supersedes the previous one of its kind.
#[derive(Clone)]
pub struct JobRunner(Rc<RefCell<State>>);

/// Cancels its search when dropped.
pub struct RunningSearch {
    runner: JobRunner,
    _start: Timeout,
}

impl Drop for RunningSearch {
    fn drop(&mut self) {
        self.runner.cancel_task();
    }
}

struct State {
    on_event: Callback<JobEvent>,
    /// The counter for request numbers.
    requests: u32,
    /// The number of the latest run request. Responses to earlier ones are dropped.
    number: u32,
    scenario: Option<Scenario>,
    running: Option<RunningTask>,
    executor: Executor,
}

struct RunningTask {
    /// The request number.
    number: u32,
    /// The caller's ID for the task.
    inquiry: u32,
    task: Task,
    /// Runs the task on the main thread if there is no worker.
    _slices: Option<SlicedTaskSlot>,
    /// Indexed by worker.
    shares: Vec<WorkerShare>,
}

/// Empty while the task waits for its code. Dropping it cancels the task.
type SlicedTaskSlot = Rc<RefCell<Option<SlicedTask>>>;

fn begin_sliced(inquiry: u32, task: Task, on_event: Callback<JobEvent>) -> SlicedTaskSlot {
    let slot = SlicedTaskSlot::default();
    let wanted = Rc::downgrade(&slot);
    spawn_local(async move {
        // Only a comparison's table runs protocols that the page does not show.
        let need = if matches!(task, Task::FillTable(..)) { "searches *" } else { "searches" };
        let is_loaded = chunks::load_named(need).await;
        let Some(slot) = wanted.upgrade() else { return };
        if is_loaded {
            slot.replace(Some(SlicedTask::begin(inquiry, task, on_event)));
        } else {
            on_event.emit(JobEvent::TaskLost { inquiry });
        }
    });
    slot
}

/// One worker's share of a task.
struct WorkerShare {
    known: Option<PartialResult>,
    took_micros: u64,
    /// Fires if the worker stays silent for too long.
    _watchdog: Option<Timeout>,
}

enum Executor {
    /// Not started yet.
    None,
    WorkerPool(WorkerPool),
    /// Workers are unavailable, so runs are time-sliced on the main thread.
    Slices(Option<Timeout>),
}

impl JobRunner {
    pub fn new(on_event: Callback<JobEvent>) -> JobRunner {
        let state = State { on_event, requests: 0, number: 0, scenario: None, running: None, executor: Executor::None };
        JobRunner(Rc::new(RefCell::new(state)))
    }

    /// Simulates a scenario from the start.
    pub fn run(&self, scenario: Scenario) {
        let mut state = self.0.borrow_mut();
        state.number = state.next_request_number();
        state.scenario = Some(scenario.clone());
        if matches!(state.executor, Executor::None) {
            state.executor = self.start_executor();
        }
        let number = state.number;
        match &mut state.executor {
            Executor::WorkerPool(pool) => pool.send(0, Order::Run { number, link: Link::of(scenario).to_string() }),
            executor => {
                *executor =
                    Executor::Slices(Some(self.slice(number, IncrementalRun::new(scenario, Limits::default()), 0.0)))
            }
        }
    }

    /// Requests the scene after an event of the latest run, if a worker simulated it.
    pub fn scene(&self, event: EventIndex) {
        let state = &mut *self.0.borrow_mut();
        if let Executor::WorkerPool(pool) = &mut state.executor {
            pool.send(0, Order::Scene { number: state.number, event });
        }
    }

    /// Cancels the current run.
    pub fn cancel(&self) {
        let mut state = self.0.borrow_mut();
        state.number = state.next_request_number();
        state.scenario = None;
        if let Executor::Slices(next) = &mut state.executor {
            *next = None;
        }
    }

    /// Runs a search until the result is dropped.
    pub fn search(&self, inquiry: &Inquiry) -> RunningSearch {
        let runner = self.clone();
        let number = inquiry.number;
        let task = inquiry.asked.task.clone();
        let is_fix_check = inquiry.is_fix_check();
        let delay_millis = if inquiry.trigger == Trigger::User || is_fix_check { 0 } else { EDIT_DELAY_MILLIS };
        let start = move || if is_fix_check { runner.work_in_worker(number, task) } else { runner.work(number, task) };
        RunningSearch { runner: self.clone(), _start: Timeout::new(delay_millis, start) }
    }

    /// Starts a task that the user has not asked for. It must not slow the main thread, so without a worker it is lost.
    fn work_in_worker(&self, inquiry: u32, task: Task) {
        let has_worker = matches!(&self.0.borrow().executor, Executor::WorkerPool(pool) if pool.was_ready());
        if has_worker {
            return self.work(inquiry, task);
        }
        let on_event = self.0.borrow().on_event.clone();
        on_event.emit(JobEvent::TaskLost { inquiry });
    }

    /// Starts a task, replacing the current one.
    pub fn work(&self, inquiry: u32, task: Task) {
        let mut state = self.0.borrow_mut();
        let number = state.next_request_number();
        if matches!(state.executor, Executor::None) {
            state.executor = self.start_executor();
        }
        let before = state.running.take();
        let mut slices = None;
        let mut shares = Vec::new();
        match &mut state.executor {
            Executor::WorkerPool(pool) => {
                if let Some(before) = before {
                    pool.stop(before.number);
                }
                let workers = if task.can_be_shared() { pool.grow(pool::size()) } else { 1 };
                for (index, share) in Share::among(workers as u8).enumerate() {
                    pool.send(index, Order::Work { number, task: Box::new(task.clone()), share });
                    shares.push(WorkerShare { known: None, took_micros: 0, _watchdog: Some(self.watchdog()) });
                }
            }
            _ => slices = Some(begin_sliced(inquiry, task.clone(), state.on_event.clone())),
        }
        state.running = Some(RunningTask { number, inquiry, task, _slices: slices, shares });
    }

    pub fn cancel_task(&self) {
        let mut state = self.0.borrow_mut();
        let Some(RunningTask { number, .. }) = state.running.take() else { return };
        if let Executor::WorkerPool(pool) = &mut state.executor {
            pool.stop(number);
        }
    }

    /// Terminates the workers.
    pub fn shut_down(&self) {
        let state = &mut *self.0.borrow_mut();
        let executor = (std::mem::replace(&mut state.executor, Executor::None), state.running.take());
        // The caller may be a closure owned by the pool, so drop the pool only after it returns.
        Timeout::new(0, move || drop(executor)).forget();
    }

    /// A browser may kill a worker that runs out of memory without reporting it.
    fn watchdog(&self) -> Timeout {
        let this = self.clone();
        Timeout::new(WATCHDOG_MILLIS, move || this.handle_worker_failure())
    }

    fn start_executor(&self) -> Executor {
        let receiver = self.clone();
        let supervisor = self.clone();
        let pool = WorkerPool::begin(
            move |index, report| receiver.on_report(index, report),
            move || supervisor.handle_worker_failure(),
        );
        pool.map_or(Executor::Slices(None), Executor::WorkerPool)
    }

    /// If the worker failed to load, falls back to the main thread. If it died, probably out of memory, its task is
    /// lost and the next request starts a new worker.
    fn handle_worker_failure(&self) {
        let mut state = self.0.borrow_mut();
        // The caller is a closure owned by the pool, so drop the pool only after it returns.
        let pool = std::mem::replace(&mut state.executor, Executor::Slices(None));
        let was_ready = matches!(&pool, Executor::WorkerPool(pool) if pool.was_ready());
        let scenario = state.scenario.clone();
        let running = state.running.take();
        let on_event = state.on_event.clone();
        let lost = running.as_ref().map(|running| running.inquiry).filter(|_| was_ready);
        let retry = running.as_ref().filter(|_| !was_ready).map(|running| (running.inquiry, running.task.clone()));
        if was_ready {
            state.executor = Executor::None;
        }
        drop(state);
        Timeout::new(0, move || drop((pool, running))).forget();
        if let Some(inquiry) = lost {
            on_event.emit(JobEvent::TaskLost { inquiry });
        }
        if let Some((inquiry, task)) = retry {
            self.work(inquiry, task);
        }
        if let Some(scenario) = scenario {
            self.run(scenario);
        }
    }

    fn on_report(&self, index: usize, report: SimulationResponse) {
        let mut state = self.0.borrow_mut();
        let event = match report {
            SimulationResponse::Ran { number, run, took_micros } if number == state.number => {
                let scenario = state.scenario.clone();
                let run = scenario.and_then(|scenario| run.into_run(scenario));
                run.map(|run| JobEvent::RunFinished { run: Box::new(run), took_micros })
            }
            SimulationResponse::Scene { number, scene } if number == state.number => Some(JobEvent::Scene(scene)),
            SimulationResponse::Worked { number, answer, done, took_micros } => {
                let watchdog = (!done).then(|| self.watchdog());
                let known = WorkerShare { known: Some((*answer, done)), took_micros, _watchdog: watchdog };
                state.merge_report(number, index, known)
            }
            SimulationResponse::Refused { number } => {
                state.running(number).map(|running| JobEvent::TaskLost { inquiry: running.inquiry })
            }
            _ => None,
        };
        let on_event = state.on_event.clone();
        drop(state);
        if let Some(event) = event {
            on_event.emit(event);
        }
    }

    /// Schedules one time slice of a run on the main thread. Each slice schedules the next.
    fn slice(&self, number: u32, mut run_in_progress: IncrementalRun, took_millis: f64) -> Timeout {
        let this = self.clone();
        Timeout::new(0, move || {
            let start = now_ms();
            let mut done = false;
            while !done && now_ms() - start < SLICE_MILLIS {
                done = run_in_progress.advance(ACTIONS_PER_CLOCK_CHECK);
            }
            let took_millis = took_millis + now_ms() - start;
            let on_event = this.0.borrow().on_event.clone();
            if done {
                let took_micros = (took_millis * 1_000.0) as u64;
                on_event.emit(JobEvent::RunFinished { run: Box::new(run_in_progress.finish().into()), took_micros });
                return;
            }
            let mut state = this.0.borrow_mut();
            if state.number == number && matches!(state.executor, Executor::Slices(_)) {
                state.executor = Executor::Slices(Some(this.slice(number, run_in_progress, took_millis)));
            }
        })
    }
}

impl State {
    /// Merges a worker's report on its share into the task's result.
    fn merge_report(&mut self, number: u32, index: usize, share_report: WorkerShare) -> Option<JobEvent> {
        let running = self.running(number)?;
        *running.shares.get_mut(index)? = share_report;
        let known: Vec<Option<&PartialResult>> = running.shares.iter().map(|share| share.known.as_ref()).collect();
        let (answer, done) = running.task.together(&known, CATALOGUE)?;
        let took_micros = running.shares.iter().map(|share| share.took_micros).max().unwrap_or(0);
        let inquiry = running.inquiry;
        if done {
            running.shares.clear();
            if let Executor::WorkerPool(pool) = &mut self.executor {
                pool.stop(number);
            }
        }
        Some(JobEvent::TaskProgress { inquiry, answer: Box::new(answer), done, took_micros })
    }

    fn next_request_number(&mut self) -> u32 {
        self.requests = self.requests.wrapping_add(1);
        self.requests
    }

    /// The current task, if it has this request number.
    fn running(&mut self, number: u32) -> Option<&mut RunningTask> {
        self.running.as_mut().filter(|running| running.number == number)
    }
}
