//! The pages: the front page with its table of contents, a scenario's page, and what is said of a bad link.

pub mod bar;
pub mod contents;
pub mod drop_zone;
pub mod front;
pub mod help;
pub mod notice;
pub mod opened;
mod results;
pub mod runs;
pub mod scenario;
mod subjects;
pub mod thumbnail;
pub mod trouble;
