//! A program in the playground's language, as an ordinary [`Protocol`](faultline_protocol::Protocol).
//!
//! `faultline-lang` compiles and interprets a program, but does not know the simulator. This crate connects the two, so
//! that links, searches and pictures treat a program like a protocol in Rust.
//!
//! [`compile`] turns a user's source into a protocol, a [`Program`]. Each of its nodes is a [`ProgramNode`]: a process
//! of the language, with its disk, as a node of the simulator. Its messages, timers and disk records are [`Item`]s.
//! Start reading at `program.rs`, and then at `node.rs`.
//!
//! | Module | Job |
//! | --- | --- |
//! | `parameters`, `properties` | a program's parameters, properties and actions as a protocol's |
//! | `titles`, `picture`, `narration`, `views` | names, cards, arrow labels, sentences and views, derived from the program itself |
//! | [`description`] | the presentation that a catalogue program declares in its `program.toml` |
//! | [`database`], [`preemption`] | a `Database` in pictures and exports, and races inside its statements |
//! | [`encoding`], [`examples`] | a source in a link, and the playground's examples |
//! | [`specification`] | a program read as a specification, to compare its state count with TLC's |

mod about;
mod batch;
pub mod choices;
mod compiled;
mod contents;
pub mod database;
pub mod description;
pub mod examples;
mod locks;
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
mod titles;
pub mod trace;
pub mod transport;
mod views;
mod warnings;

pub use compiled::TITLE;
pub use faultline_lang::VERSION as LANGUAGE_VERSION;
pub use faultline_lang::limits::SOURCE_BYTES;
pub use faultline_lang::{Error, Location, System, excerpt};
pub use names::RECORD;
pub use node::{Instance, ProgramNode};
pub use parameters::BUILT_IN_KEYS;
pub use payload::Item;
pub use program::{ID, Measures, Program, changed_lines, compile, errors, upgraded};
pub use properties::NO_ERRORS;
pub use titles::{LABEL, label_of_method, proper};
pub use warnings::erased_evidence;
