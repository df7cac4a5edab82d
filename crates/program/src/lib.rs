//! A program in the playground's language, as an ordinary [`Protocol`](faultline_protocol::Protocol).

mod about;
mod compiled;
mod contents;
pub mod database;
pub mod description;
pub mod encoding;
pub mod examples;
mod names;
mod narration;
mod node;
mod parameters;
mod past;
mod payload;
mod picture;
pub mod preemption;
mod program;
mod properties;
mod redis;
pub mod specification;
pub mod trace;
mod views;
mod warnings;

pub use compiled::TITLE;
pub use faultline_lang::{Error, Location, System};
pub use node::{Instance, ProgramNode};
pub use parameters::{CONNECTION_MODEL, CONNECTIONS, CURRENT_MODEL, Connections, FIRST_MODEL, ORDERED};
pub use payload::Item;
pub use program::{ID, Program, compile, errors};
pub use properties::NO_ERRORS;
