//! Access to stored clock readings, for a search that keeps time itself.

use super::{Memory, Process};
use crate::runtime::pack::Packed;

impl Packed {
    #[inline]
    pub fn times_mut(&mut self) -> &mut [i64] {
        &mut self.times
    }
}

impl Memory {
    /// Those of the fields and of the tasks' variables.
    #[inline]
    pub fn times_mut(&mut self) -> &mut [i64] {
        self.packed.times_mut()
    }
}

impl Process {
    #[inline]
    pub fn memory_mut(&mut self) -> Option<&mut Memory> {
        self.memory.as_mut()
    }
}
