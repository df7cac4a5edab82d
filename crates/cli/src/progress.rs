//! The progress of a long command, on one line of the terminal.

use super::host;
use faultline_search::{Effort, Search};
use faultline_text::{counted, grouped};
use std::cell::Cell;
use std::time::Duration;
use web_time::Instant;

/// A search advances by this many steps between two reports.
pub(super) const STEPS_PER_REPORT: u32 = 20_000;
const STEPS_PER_CLOCK_CHECK: u32 = 2_000;

const DELAY: Duration = Duration::from_secs(1);
const PERIOD: Duration = Duration::from_millis(250);
const ERASE_LINE: &str = "\r\x1b[K";

/// Shows nothing unless standard error is a terminal. Drop it before printing, which erases its line.
pub(super) struct Progress {
    terminal: Option<Box<Terminal>>,
    start: Instant,
    /// The earliest time of the next line. It is later than [`DELAY`] once one has been shown.
    next: Cell<Duration>,
}

type Terminal = dyn Fn(&str);

/// Searches to the end, and shows the progress.
pub(super) fn finish(search: &mut dyn Search) {
    finish_in_time(search, &|| false);
}

/// The same with a time limit. Returns whether the search has ended by itself.
pub(super) fn finish_in_time(search: &mut dyn Search, is_out_of_time: &dyn Fn() -> bool) -> bool {
    let progress = Progress::start();
    let mut reported = None;
    while !is_out_of_time() {
        if search.advance(STEPS_PER_CLOCK_CHECK) {
            return true;
        }
        if progress.is_due()
            && let Some(result) = search.provisional_result().filter(|result| reported.as_ref() != Some(result))
        {
            progress.keep(&format!("So far: {result}"));
            reported = Some(result);
        }
        progress.show_effort(search.effort());
    }
    search.stop();
    false
}

impl Progress {
    pub fn start() -> Progress {
        Progress::on(host::has_terminal().then(|| Box::new(host::write_to_terminal) as Box<Terminal>))
    }

    fn on(terminal: Option<Box<Terminal>>) -> Progress {
        Progress { terminal, start: Instant::now(), next: Cell::new(DELAY) }
    }

    /// `status` is called only if a line is due. It must be short, because a line that wraps cannot be erased.
    pub fn show(&self, status: impl FnOnce() -> String) {
        self.show_at(self.start.elapsed(), status);
    }

    fn is_due(&self) -> bool {
        self.terminal.is_some() && self.start.elapsed() >= self.next.get()
    }

    /// Shows a line that stays.
    fn keep(&self, line: &str) {
        if let Some(terminal) = &self.terminal {
            terminal(&format!("{ERASE_LINE}{line}\n"));
        }
    }

    pub(crate) fn show_states(&self, states: u64) {
        self.show(|| format!("Model checking: {}", counted(states, "state")));
    }

    fn show_effort(&self, Effort { runs, states }: Effort) {
        self.show(|| match states {
            0 => format!("Searching: {}", counted(runs, "run")),
            _ => format!("Searching: {}, {}", counted(runs, "run"), counted(states, "state")),
        });
    }

    /// "Sweeping: 3 of 16 cells".
    pub(crate) fn show_part(&self, activity: &str, done: u64, total: u64, noun: &str) {
        self.show(|| format!("{activity}: {} of {}", grouped(done), counted(total, noun)));
    }

    fn show_at(&self, elapsed: Duration, status: impl FnOnce() -> String) {
        if let Some(terminal) = &self.terminal
            && elapsed >= self.next.get()
        {
            self.next.set(elapsed + PERIOD);
            terminal(&format!("{ERASE_LINE}{} ({} s)", status(), elapsed.as_secs()));
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some(terminal) = &self.terminal
            && self.next.get() > DELAY
        {
            terminal(ERASE_LINE);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;
    use std::rc::Rc;

    /// What a terminal receives if progress is reported at these times, in milliseconds.
    fn shown(times: &[u64]) -> String {
        let screen = Rc::new(RefCell::new(String::new()));
        let terminal = screen.clone();
        let progress = Progress::on(Some(Box::new(move |text| terminal.borrow_mut().push_str(text))));
        for time in times {
            progress.show_at(Duration::from_millis(*time), || format!("at {time}"));
        }
        drop(progress);
        screen.take().replace(ERASE_LINE, "|")
    }

    #[test]
    fn it_appears_after_a_second_and_is_erased_at_the_end() {
        assert_eq!(shown(&[0, 999]), "");
        assert_eq!(shown(&[999, 1_000, 1_100, 2_000]), "|at 1000 (1 s)|at 2000 (2 s)|");
    }
}
