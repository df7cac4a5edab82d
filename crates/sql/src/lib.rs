//! Checks every interleaving of concurrent SQL sessions (`docs/guide/sql.md`).
//!
//! The input is a [`Workload`]: a setup, sessions and assertions, which `faultline-sql-parser` reads from a text.
//! [`check()`] searches it under some [`Options`] and within a [`Budget`], for a deadlock, a result that is not
//! serializable, or a failed assertion. The result is an [`Answer`], ready to show. A [`Schedule`] is one interleaving,
//! and a [`Link`] is a file with its options.
//!
//! The simulator is not involved. A state is a [`faultline_database::Database`] and each session's place in its
//! statements, and the search is that of [`faultline_check`]. Start reading at [`workload`], and then at `check.rs`.
//!
//! | Module | Job |
//! | --- | --- |
//! | `run` | the state of the database and its sessions, and the moves that change it |
//! | `search` | those moves as a model, its properties, and the partial-order reduction |
//! | `variants` | the other readings of a text and the other behaviours of a server, which are all searched |
//! | `explain` | results as sentences, steps and pictures |
//! | [`log`] | a deadlock as a server has logged it, which [`check_against`] tries to reproduce |
//! | `runner` | a workload statement by statement ([`Runner`]), for comparison with a real server |

pub mod answer;
mod check;
mod choices;
mod error;
mod examples;
mod explain;
mod link;
pub mod log;
mod options;
pub mod reading;
mod run;
mod runner;
mod schedule;
mod search;
mod variants;
pub mod workload;

pub use answer::{Answer, Verdict};
pub use check::{check, check_against, random_schedule};
pub use choices::{Choices, Date};
pub use error::Error;
pub use examples::{EXAMPLES, Example};
pub use explain::words::line_ranges;
pub use faultline_check::search::{Progress, Watch};
pub use faultline_database::{Engine, Isolation};
pub use link::Link;
pub use options::{Budget, Options, engine_word, level_title, level_word, levels};
pub use run::{Outcome, Reply, StatementReport, TABLE_SCAN};
pub use runner::Runner;
pub use schedule::{Move, Schedule};
pub use workload::Workload;

/// Of a whole paste, with any log in it.
pub const TEXT_BYTES_MAX: usize = 16 << 20;
/// Of the SQL in a text, and of the text in a link.
pub const SOURCE_BYTES_MAX: usize = 64 * 1024;
pub const SESSIONS_MAX: usize = 8;
pub const ASSERTIONS_MAX: usize = 16;

/// The names of the built-in properties.
pub const NO_DEADLOCK: &str = "no-deadlock";
pub const SERIALIZABLE: &str = "serializable";
