//! A round of parallel requests to the instances, and its responses.

use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// A round of requests.
#[derive(Clone, Debug, Serialize)]
pub struct Round {
    /// The request number, which the responses echo.
    pub number: u32,
    /// The time at which the requests were sent.
    pub sent: LocalTime,
    /// The number of instances contacted.
    asked: u8,
    /// The instances that responded with success, and with failure.
    agreed: SortedSet<NodeId>,
    declined: SortedSet<NodeId>,
}

impl Round {
    pub fn new(number: u32, sent: LocalTime, asked: u8) -> Round {
        Round { number, sent, asked, agreed: SortedSet::default(), declined: SortedSet::default() }
    }

    /// Records a response. Only the first from each instance counts.
    pub fn note(&mut self, master: NodeId, agrees: bool) {
        if !self.agreed.contains(&master) && !self.declined.contains(&master) {
            let responses = if agrees { &mut self.agreed } else { &mut self.declined };
            responses.insert(master);
        }
    }

    pub fn agreed(&self) -> &SortedSet<NodeId> {
        &self.agreed
    }

    /// Whether a quorum has succeeded.
    pub fn has(&self, quorum: u8) -> bool {
        self.agreed.len() >= usize::from(quorum)
    }

    /// Whether a quorum is no longer possible.
    pub fn is_hopeless(&self, quorum: u8) -> bool {
        self.declined.len() + usize::from(quorum) > usize::from(self.asked)
    }

    /// Whether all instances have responded.
    pub fn is_complete(&self) -> bool {
        self.agreed.len() + self.declined.len() >= usize::from(self.asked)
    }
}
