//! The layout of the site's folder, and writing into it.

use faultline_index::front::{COURSE_FOLDER, INTERVIEW_FOLDER};
use faultline_index::published;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{fs, io};

/// The folder of the scenario pages.
pub(crate) const SCENARIOS: &str = "s";
/// The folder of the chapters.
pub(crate) const CHAPTERS_FOLDER: &str = "learn";
/// The folders of the static pages, of their scripts, and of the search's files.
pub const PAGE_FOLDERS: [&str; 7] =
    [SCENARIOS, CHAPTERS_FOLDER, COURSE_FOLDER, INTERVIEW_FOLDER, published::FOLDER, "chapter", "study"];
/// The style sheets of a first frame in one file: every request before the first paint competes for bandwidth.
pub(crate) const FIRST_SHEET: &str = "first.css";

/// Writes a file atomically: the development server reads files while other requests write them.
pub(crate) fn save(file: &Path, content: impl AsRef<[u8]>) -> io::Result<()> {
    static WRITES: AtomicUsize = AtomicUsize::new(0);
    if let Some(folder) = file.parent() {
        fs::create_dir_all(folder)?;
    }
    let partial = file.with_extension(format!("{}.partial", WRITES.fetch_add(1, Ordering::Relaxed)));
    fs::write(&partial, content)?;
    fs::rename(partial, file)
}
