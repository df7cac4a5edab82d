//! A server's durable state.

use super::message::Proposal;
use super::tree::Tree;
use faultline_protocol::prelude::*;

/// One record of a server's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Record {
    /// A new acceptedEpoch.
    Promise {
        epoch: u32,
    },
    /// A new currentEpoch, as leader.
    Lead {
        epoch: u32,
    },
    /// A new currentEpoch, with the leader's snapshot.
    Load {
        epoch: u32,
        tree: Tree,
    },
    Transaction(Proposal),
}

impl Named for Record {
    fn kind(&self) -> &'static str {
        match self {
            Record::Promise { .. } => "log-promise",
            Record::Lead { .. } => "log-lead",
            Record::Load { .. } => "log-load",
            Record::Transaction(_) => "log-transaction",
        }
    }

    fn subject(&self) -> Subject {
        match self {
            Record::Transaction(proposal) => proposal.subject(),
            Record::Promise { .. } | Record::Lead { .. } | Record::Load { .. } => Subject::NONE,
        }
    }
}

/// The state obtained by replaying the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Stored {
    promised: u32,
    epoch: u32,
    tree: Tree,
}

impl Stored {
    /// The highest accepted epoch (acceptedEpoch).
    pub fn promised(&self) -> u32 {
        self.promised
    }

    /// The epoch of the leader whose history it has.
    pub fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Everything logged, whether or not it was committed.
    pub fn tree(&self) -> &Tree {
        &self.tree
    }
}

impl Durable for Stored {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Promise { epoch } => self.promised = *epoch,
            Record::Lead { epoch } => self.epoch = *epoch,
            Record::Load { epoch, tree } => {
                self.epoch = *epoch;
                self.tree = tree.clone();
            }
            Record::Transaction(proposal) => drop(self.tree.apply(proposal.zxid, &proposal.change)),
        }
    }
}
