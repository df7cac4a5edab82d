//! A place in a try, as a line of text that outlives the page.

use crate::PlayerState;
use faultline_sim::time::Instant;
use std::fmt;

#[derive(Clone, Debug, PartialEq)]
pub struct Bookmark {
    /// The index of the try.
    pub(super) index: usize,
    pub(super) steps_done: usize,
    pub(super) at: Instant,
}

impl Bookmark {
    /// Each sandbox has its own.
    pub fn key(player: &PlayerState) -> String {
        let scenario = &player.run.scenario;
        format!("faultline.try.{}", scenario.sandbox().map_or(scenario.protocol.id(), |sandbox| sandbox.spec.id))
    }

    pub fn read(text: &str) -> Option<Bookmark> {
        let (index, rest) = text.split_once(' ')?;
        let (steps_done, at) = rest.split_once(' ')?;
        Some(Bookmark { index: index.parse().ok()?, steps_done: steps_done.parse().ok()?, at: at.parse().ok()? })
    }
}

impl fmt::Display for Bookmark {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} {} {}", self.index, self.steps_done, self.at)
    }
}
