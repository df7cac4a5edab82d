//! The fallback for tasks when workers are unavailable: time slices on the main thread.

use super::{JobEvent, SLICE_MILLIS};
use crate::ui::environment::now_ms;
use faultline_search::share::Share;
use faultline_state::address::CATALOGUE;
use faultline_worker::work::{Task, Work};
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

const STEPS_PER_CLOCK_CHECK: u32 = 100;
/// The interval between progress reports, in wall-clock milliseconds.
const REPORT_EVERY_MILLIS: f64 = 100.0;
/// The main thread shares its memory with the rest of the page.
const MEMORY_BYTES_MAX: u64 = 128 * 1024 * 1024;

/// A running task. Dropping it cancels the task.
pub struct SlicedTask(Rc<RefCell<Option<Timeout>>>);

impl SlicedTask {
    pub fn begin(inquiry: u32, task: Task, on_event: Callback<JobEvent>) -> SlicedTask {
        let next = Rc::new(RefCell::new(None));
        let running = SlicedTask(next.clone());
        let first = Timeout::new(0, {
            let next = next.clone();
            move || match Work::begin(&task.within(MEMORY_BYTES_MAX), Share::WHOLE, CATALOGUE) {
                Some(work) => Slices { inquiry, work, took_millis: 0.0, reported_millis: 0.0, on_event }.advance(next),
                None => on_event.emit(JobEvent::TaskLost { inquiry }),
            }
        });
        *next.borrow_mut() = Some(first);
        running
    }
}

impl Drop for SlicedTask {
    fn drop(&mut self) {
        *self.0.borrow_mut() = None;
    }
}

struct Slices {
    inquiry: u32,
    work: Work,
    /// Excludes the time between slices.
    took_millis: f64,
    reported_millis: f64,
    on_event: Callback<JobEvent>,
}

impl Slices {
    /// Runs one slice and schedules the next.
    fn advance(mut self, next: Rc<RefCell<Option<Timeout>>>) {
        let started = now_ms();
        let mut elapsed = 0.0;
        let mut done = false;
        while elapsed < SLICE_MILLIS && !done {
            done = self.work.advance(STEPS_PER_CLOCK_CHECK);
            elapsed = now_ms() - started;
        }
        self.took_millis += elapsed;
        if !done {
            let later = next.clone();
            let on_event = self.on_event.clone();
            let report = self.due_report();
            *next.borrow_mut() = Some(Timeout::new(0, move || self.advance(later)));
            if let Some(report) = report {
                on_event.emit(report);
            }
        } else {
            self.on_event.emit(self.report(true));
        }
    }

    /// A progress report, if one is due.
    fn due_report(&mut self) -> Option<JobEvent> {
        let due = self.took_millis - self.reported_millis >= REPORT_EVERY_MILLIS;
        due.then(|| {
            self.reported_millis = self.took_millis;
            self.report(false)
        })
    }

    fn report(&self, done: bool) -> JobEvent {
        let took_micros = (self.took_millis * 1_000.0) as u64;
        JobEvent::TaskProgress { inquiry: self.inquiry, answer: Box::new(self.work.answer()), done, took_micros }
    }
}
