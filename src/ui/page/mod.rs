//! The pages: the front page with its table of contents, the scenario page, and the error page for invalid links.

mod all_scenarios;
pub mod bad_link;
pub mod bar;
pub mod catalogue;
pub mod contents;
pub mod front;
pub mod help;
pub mod notice;
pub mod scenario;
mod subjects;
pub mod thumbnail;
pub mod visited;
