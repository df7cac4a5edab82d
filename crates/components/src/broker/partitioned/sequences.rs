//! The broker's side of Kafka's idempotent producer: sequence numbers detect duplicates and gaps.

use serde::Serialize;

/// The number of batches that a partition retains per producer, which limits in-flight batches.
pub const REMEMBERED: u32 = 5;

/// The sequence numbers of messages that are sent together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Batch {
    pub epoch: u16,
    pub first: u32,
    pub last: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    Append,
    /// Acknowledged again, and not appended.
    Duplicate,
    OutOfOrder,
    /// A newer instance of the producer has written.
    OldEpoch,
}

/// The latest batches of one producer in one partition, oldest first.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Sequences(Vec<Batch>);

impl Sequences {
    pub fn admit(&self, batch: Batch) -> Admission {
        // Its earlier batches may have been deleted with old segments: a new producer may start at any sequence.
        let Some(latest) = self.0.last() else { return Admission::Append };
        let expected = if batch.epoch > latest.epoch || latest.last == i32::MAX as u32 { 0 } else { latest.last + 1 };
        if batch.epoch < latest.epoch {
            Admission::OldEpoch
        } else if self.0.contains(&batch) {
            Admission::Duplicate
        } else if batch.first == expected {
            Admission::Append
        } else {
            Admission::OutOfOrder
        }
    }

    pub fn append(&mut self, batch: Batch) {
        self.0.retain(|earlier| earlier.epoch == batch.epoch);
        if self.0.len() == REMEMBERED as usize {
            self.0.remove(0);
        }
        self.0.push(batch);
    }
}
