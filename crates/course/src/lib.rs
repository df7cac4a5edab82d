//! Exercises, a grader that runs the default search on their answers, and puzzles (`docs/guide/course.md`).

mod exercise;
mod grader;
mod link;
pub mod live;
mod puzzle;
mod syllabus;
#[cfg(test)]
mod tests;
mod texts;

pub use exercise::Exercise;
pub use grader::{Cost, Failure, Grade, Grader};
pub use link::{OWN, Shared};
pub use puzzle::Puzzle;
pub use syllabus::{Listed, TRACKS, Track, listed, numbered};
