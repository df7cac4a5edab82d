//! The progress of a long search, on one line of the terminal.

use faultline_check::search::{Progress, Watch};
use faultline_text::counted;
use std::io::{self, IsTerminal};
use std::time::Duration;
use web_time::Instant;

const PERIOD: Duration = Duration::from_millis(500);
const ERASE_LINE: &str = "\r\x1b[K";

/// Runs a search, and erases its progress when it ends. A redirected standard error gets none.
pub(super) fn shown<T>(search: impl FnOnce(&mut Watch) -> T) -> T {
    let is_terminal = io::stderr().is_terminal();
    let start = Instant::now();
    let mut next = PERIOD;
    let result = search(&mut |progress: Progress| {
        if is_terminal && start.elapsed() >= next {
            next = start.elapsed() + PERIOD;
            eprint!(
                "{ERASE_LINE}Searching: {} in {} s",
                counted(progress.distinct, "state"),
                start.elapsed().as_secs()
            );
        }
        None
    });

    if next > PERIOD {
        eprint!("{ERASE_LINE}");
    }
    result
}
