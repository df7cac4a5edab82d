//! Draws runs: it lays them out, and writes them as marks or SVG text.
//!
//! Pixels are floats, and nothing computed from them feeds back into a run. There is no DOM access: the page displays
//! this crate's output, and the command line writes it to files. Text is measured by the estimates in [`text_metrics`].
//!
//! `faultline-figure` decides what a link shows, and this crate decides where it goes. Start reading at
//! [`layout::Layout::of`], which takes a resolved link and a [`layout::Frame`], and then at [`steps`].
//!
//! | Module | Picture |
//! | --- | --- |
//! | [`layout`], [`steps`] | a run's outline as a numbered sequence diagram, alone, in a pair or with its subject |
//! | [`live`] | Live: the system at the playhead, which a [`live::Stage`] draws frame by frame |
//! | [`flow`], [`axis`] | the timeline: every message ([`Flow`]) on a folded time axis ([`Axis`]) |
//! | [`panel`], [`chart`] | what a run is about, such as a lock's queue, a hash ring or a chart |
//! | [`history`], [`log`] | a client history, and replicated logs |
//! | [`sql`], [`shop`] | the answer to a SQL file, and the capacity model |
//! | [`thumbnail`], [`opening`] | a run's thumbnail, and the frame that is shown before the app has loaded |
//!
//! [`marks`] is a tree of marks with CSS classes, which the page renders as DOM elements and exports write as text.
//! [`svg`] has the basic elements and the colour schemes.

pub mod axis;
mod card;
pub mod chart;
mod chinese_words;
mod colour;
mod contents;
pub mod flow;
mod geometry;
pub mod history;
mod inline_style;
pub mod interval;
pub mod layout;
pub mod live;
pub mod log;
pub mod marks;
pub mod opening;
pub mod pace;
pub mod panel;
pub mod path;
pub mod repeat;
pub mod shop;
pub mod source;
pub mod sql;
pub mod steps;
pub mod svg;
pub mod table;
#[cfg(test)]
mod tests;
pub mod text_metrics;
pub mod thumbnail;
mod wrapping;

pub use axis::{Axis, Gap, Scale};
pub use flow::{Flow, Geometry, Orientation, Target};

pub use repeat::Repeat;
