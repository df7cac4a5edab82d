//! A Python subset for writing protocols (`docs/reference/language.md`).
//!
//! [`Module::compile`] turns source text into bytecode. [`System::new`] runs the top level, which creates the nodes.
//! A [`Process`] is one node's state, and handles one event at a time. Nothing here does I/O, and of the simulator it knows
//! only the [choices](faultline_sim::choice).
//!
//! [`Process::handle`] takes an [`Event`], such as a [`Message`] or a [`Timer`], and returns a [`TurnReport`] of what the
//! node did. `faultline-program` makes it a node of the simulator. Start reading at `system/mod.rs` and
//! `process/mod.rs`. To follow a source through the compiler, read these modules in order:
//!
//! | Module | Job |
//! | --- | --- |
//! | `syntax` | source text to a syntax tree |
//! | `compiler` | that tree to bytecode, with every error that needs no run |
//! | `bytecode` | the instructions of the stack machine, and their tables |
//! | `runtime` | values, their operations and the interpreter loop |
//!
//! The built-in [`Component`]s (`Redis`, `Queue` and `Database`) are written in the language itself, in `library/`.
//! `Database` runs on the engines of `faultline-database`. [`limits`] bounds what any program can use.
//!
//! The rest serves tools: [`Lints`] for warnings, [`changed_lines`] and [`upgraded`] for older programs, [`Inspector`] for a catalogue program's cards, [`tracing`] for
//! explanations, [`weakenings`] for mutation testing, and [`Interface`] for exercises.

#[macro_use]
mod error;
mod evidence;

mod bytecode;
mod changed;
mod compiler;
mod database;
mod inspect;
mod interface;
mod library;
pub mod limits;
mod lint;
mod memo;
mod probe;
mod process;
mod property;
mod runtime;
mod safeguard;
mod syntax;
mod system;
#[cfg(test)]
mod tests;
pub mod tracing;
mod upgrade;
mod view;

pub use bytecode::{Module, Property, PropertyKind, Symbol};
pub use changed::changed_lines;
pub use compiler::errors;
pub use database::client;
pub use database::preemption::Preemption;
pub use error::{Error, Location};
pub use evidence::{EvidenceWatch, Observation, ShortCounter, Sightings};
pub use faultline_text::id::ID_RANKS;
pub use inspect::{Inspector, Observed, Queries};
pub use interface::Interface;
pub use library::Component;
pub use lint::Lints;
pub use process::{
    Body, Call, Event, Identity, Memory, Message, Process, Stage, Task, Timer, TimerKind, TurnReport, Uncaught, Wait,
};
pub use property::Failure;
pub use runtime::format::excerpt;
pub use runtime::heap::UsedTime;
pub use runtime::opaque::{ID_MARK, take_reused_ids};
pub use runtime::pack::Packed;
pub use safeguard::{Weakening, weakenings};
pub use syntax::lexer::normalize;
pub use system::{
    Argument, Assumed, Changes, Field, NodeSpec, Parameter, ParameterKind, Simplifications, Snapshot, System,
};
pub use upgrade::upgraded;
pub use view::{View, ViewKind};

/// The version of the language. It changes only if a released program would behave differently.
pub const VERSION: u16 = 3;
