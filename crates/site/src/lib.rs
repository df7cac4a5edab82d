//! The static site generator: scenario pages, chapters, the course, the interview path, the front page's first frame and the site map.

mod chapters;
mod course;
mod document;
mod edition;
mod failure;
mod files;
mod first_frame;
mod front;
mod interview;
mod live;
mod parallel;
mod prose;
mod scenario;
mod shell;
mod site;
mod site_map;
mod svg;
#[cfg(test)]
mod tests;

pub use failure::Failure;
pub use files::PAGE_FOLDERS;
pub use first_frame::without_desktop_frame;
pub use scenario::without_previews;
pub use shell::without_first_frame;
pub use site::{write, write_page, write_with};
