//! What to show of a run, whichever outlet draws it.
//!
//! A [`ShownRun`] is a run with its story, its outline and the user's edits.
//! [`Resolved::of`] decides the kind of picture, the run or the two runs, the title, the caption and the rows. The page,
//! the editor, images, embeds, slides and the command line take all of that from it, and add only a frame: a size, a
//! theme, a language, how many steps are revealed, and their controls. Start reading at `resolved.rs`.
//!
//! | Module | Job |
//! | --- | --- |
//! | [`story`] | a run's bands, arrows, key steps and decisive event |
//! | [`outline`] | the few rows that tell what happened, which diagrams and the terminal show |
//! | [`composition`] | the nodes, grid, controls and tries that a sandbox or an author describes |
//! | [`live`], [`load`], [`ownership`] | a run as it plays: its controls, pace and tries; its traffic; who has what |
//! | [`difference`], [`omitted`] | what distinguishes two runs, and the faults that one of them went without |
//! | [`kind`], [`subject`] | which picture a link shows, and which one suits a run |
//! | [`question`] | whether a scenario's question still applies to a changed run |
//! | [`pair`] | two runs as one figure |
//! | [`edits`], [`draft`], [`review`] | a user's changes, what can be changed, and the sentences that a new name has left behind |
//! | [`talk`], [`headline`] | several links as slides, and what is said about a row |
//!
//! The rows of one run are its [outline](crate::outline), which [`ShownRun::outline`] returns with the origin's
//! figure and the user's edits merged in.
//!
//! The rows are chosen from the unedited run, and only then worded with a user's names for the nodes.
//!
//! `tests/command_line/outlets.rs` crosses every kind of link with every outlet. A new kind or outlet gets a row there.

pub mod composition;
pub mod difference;
pub mod draft;
pub mod edits;
#[cfg(test)]
mod fixture;
pub mod headline;
pub mod kind;
pub mod live;
pub mod load;
pub mod measures;
mod mentions;
mod names;
mod naming;
mod neighbours;
pub mod omitted;
pub mod outline;
pub mod ownership;
pub mod pair;
pub mod question;
mod resolved;
pub mod review;
mod shown_run;
pub mod story;
pub mod subject;
pub mod suggested;
pub mod talk;
mod variants;
pub mod wire;

pub use neighbours::fix_description;
pub use resolved::{Resolved, named_run};
pub use shown_run::ShownRun;
