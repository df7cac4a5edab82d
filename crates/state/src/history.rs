//! Undo and redo of scenario edits. Each entry keeps its playhead and description.

use faultline_scenario::Scenario;
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

/// How many edits can be undone.
const UNDO_MAX: usize = 100;

/// A scenario as it was before an edit.
#[derive(Clone)]
pub struct UndoEntry {
    pub scenario: Scenario,
    /// The playhead at the time of the edit.
    pub at: Instant,
    pub event: EventIndex,
    /// The edit's description.
    pub edit: Text,
}

/// The undo and redo stacks.
#[derive(Clone, Default)]
pub struct History {
    undo: Vec<UndoEntry>,
    redo: Vec<UndoEntry>,
    /// Incremented on every change, for cheap comparison.
    version: u32,
    /// Whether the run is a sandbox's first try, which has played since its link was opened. Its inputs are not the
    /// user's, so the address leaves them out.
    pub(crate) is_demonstration: bool,
}

impl PartialEq for History {
    fn eq(&self, other: &History) -> bool {
        self.version == other.version
            && self.undo.len() == other.undo.len()
            && self.is_demonstration == other.is_demonstration
    }
}

impl History {
    /// Records the state before an edit.
    pub fn edited(&mut self, before: UndoEntry) {
        self.version += 1;
        self.is_demonstration = false;
        self.redo.clear();
        self.undo.push(before);
        if self.undo.len() > UNDO_MAX {
            self.undo.remove(0);
        }
    }

    /// Undoes the last edit: returns the previous scenario and saves `now` for redo.
    pub fn undo(&mut self, now: UndoEntry) -> Option<UndoEntry> {
        let past = self.undo.pop()?;
        self.version += 1;
        self.redo.push(UndoEntry { edit: past.edit.clone(), ..now });
        Some(past)
    }

    /// Redoes the last undone edit.
    pub fn redo(&mut self, now: UndoEntry) -> Option<UndoEntry> {
        let past = self.redo.pop()?;
        self.version += 1;
        self.undo.push(UndoEntry { edit: past.edit.clone(), ..now });
        Some(past)
    }

    pub fn is_demonstration(&self) -> bool {
        self.is_demonstration
    }

    /// Whether the scenario is no longer the one that was opened.
    pub fn is_edited(&self) -> bool {
        !self.undo.is_empty()
    }

    /// The scenario before the last edit, and that edit's description.
    pub fn last(&self) -> Option<&UndoEntry> {
        self.undo.last()
    }

    /// The scenarios that undo leads back to.
    pub(crate) fn scenarios(&self) -> impl Iterator<Item = &Scenario> {
        self.undo.iter().map(|past| &past.scenario)
    }

    /// The description of the next undo.
    pub fn next_undo(&self) -> Option<&Text> {
        self.undo.last().map(|past| &past.edit)
    }

    /// The description of the next redo.
    pub fn next_redo(&self) -> Option<&Text> {
        self.redo.last().map(|past| &past.edit)
    }
}
