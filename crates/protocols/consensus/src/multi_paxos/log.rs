//! The log, its durable state and leader recovery.

use super::groups::Groups;
use faultline_components::consensus::{Counter, Number, Request};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;
use faultline_sim::sorted::SortedMap;

/// A state machine command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    /// A no-op, which fills a gap so that later slots can be applied.
    Nothing,
    Add(Request),
    /// A read ordered through the log.
    Read(Request),
    /// A membership change, effective α slots later.
    Members(NodeSet),
}

/// A proposal number and its command. In one slot a number never has two commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Proposal {
    pub number: Number,
    pub command: Command,
}

/// The state machine after a prefix of the log, which can then be compacted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Snapshot {
    /// The length of that prefix.
    pub slots: u32,
    pub counter: Counter,
    pub groups: Groups,
}

/// A server's durable state. It promises its own numbers too, so it never reuses one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Disk {
    /// The highest number promised, for all slots.
    pub promised: Option<Number>,
    pub snapshot: Snapshot,
    /// The last accepted proposal of each slot after the snapshot.
    pub accepted: SortedMap<u32, Proposal>,
    /// The number of records written.
    pub records: u32,
}

/// A log record.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Record {
    /// The server persists its promise, which covers all slots.
    #[word("promised", "承诺记录", "服务器把承诺落盘：一个承诺对所有槽位有效。")]
    #[about]
    Promised { number: Number },
    /// The server persists the proposal that it accepted in this slot.
    #[word("proposal", "提案记录", "服务器持久化在该槽位上已接受的提案。")]
    Proposal { slot: u32, proposal: Proposal },
    /// A snapshot of the state machine, which replaces the earlier slots.
    #[word("state", "快照", "状态机的快照，生成后即可清理之前的槽位。")]
    #[about]
    State(Snapshot),
}

impl Durable for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        self.records += 1;
        match record {
            Record::Promised { number } => self.promised = Some(*number),
            Record::Proposal { slot, proposal } => {
                // Accepting is a promise, too.
                self.promised = self.promised.max(Some(proposal.number));
                self.accepted.insert(*slot, *proposal);
            }
            Record::State(snapshot) => {
                self.accepted.retain(|slot, _| *slot > snapshot.slots);
                self.snapshot = snapshot.clone();
            }
        }
    }
}

/// The highest-numbered proposal that the promises report for each slot.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Reports(SortedMap<u32, Proposal>);

impl Reports {
    pub fn add(&mut self, slot: u32, proposal: Proposal) {
        if self.0.get(&slot).is_none_or(|known| known.number < proposal.number) {
            self.0.insert(slot, proposal);
        }
    }

    /// The command that a new leader must propose: the reported one, which may be chosen, or a no-op in a gap. `None`
    /// after the last reported slot.
    pub fn command(&self, slot: u32) -> Option<Command> {
        let reported = self.0.get(&slot).map(|proposal| proposal.command);
        reported.or((slot < self.end()).then_some(Command::Nothing))
    }

    /// The slot after the last reported one.
    pub fn end(&self) -> u32 {
        self.0.last().map_or(0, |(slot, _)| slot + 1)
    }
}
