//! The pages: the front page with its table of contents, a scenario's page, and what is said of a bad link.

mod actions;
pub mod bar;
pub mod choices;
pub mod contents;
mod drawer;
pub mod drop_zone;
pub mod front;
pub mod help;
mod legend;
pub mod lines;
pub mod notice;
pub mod opened;
mod opening;
mod results;
pub mod runs;
pub mod scenario;
mod standing;
mod subjects;
pub mod thumbnail;
pub mod trouble;
