//! Round-robin division of a task among workers.

use serde::{Deserialize, Serialize};

/// Every `of`-th unit of work, starting at `number`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    /// Below `of`.
    pub number: u8,
    pub of: u8,
}

impl Share {
    pub const WHOLE: Share = Share { number: 0, of: 1 };

    /// The shares of all workers.
    pub fn among(workers: u8) -> impl Iterator<Item = Share> {
        (0..workers).map(move |number| Share { number, of: workers })
    }

    pub fn has(self, index: u64) -> bool {
        index % u64::from(self.of.max(1)) == u64::from(self.number)
    }
}
