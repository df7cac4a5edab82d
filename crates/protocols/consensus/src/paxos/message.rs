//! Paxos messages and timers.

use super::rules::{Number, Proposal, Value};
use faultline_protocol::prelude::*;

/// A datagram, which can be dropped, duplicated or reordered. Each carries its proposal number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// Phase 1a: asks acceptors to promise to reject lower-numbered proposals.
    ///
    /// It carries no value. Only the mistake `prepare-with-value` puts one in.
    #[request("prepare" = "Prepare", "Prepare", "阶段一：请求接受者承诺不再接受编号更小的提案。")]
    Prepare { number: Number, value: Option<Value> },
    /// Phase 1b: the promise, with the acceptor's last accepted proposal, if any.
    #[word("promise" = "Promise", "Promise", "承诺不再接受编号更小的提案，并附上自己最近接受的提案（如果有）。")]
    Promise { number: Number, accepted: Option<Proposal> },
    /// The acceptor has already promised a higher proposal number.
    #[word("refuse" = "Reject", "Reject", "接受者已经承诺了更大的编号。")]
    Refuse { number: Number, promised: Number },
    /// Phase 2a: asks acceptors to accept this proposal number and value.
    #[request("accept" = "Accept", "Accept", "阶段二：请求接受这个提案（编号和值）。")]
    Accept { number: Number, value: Value },
    /// Phase 2b: the acceptor has persisted the proposal.
    #[word("accepted" = "Accepted", "Accepted", "接受者已把这个提案落盘。")]
    Accepted { number: Number, value: Value },
    /// A majority has accepted the proposal: its value is final.
    #[commit("chosen" = "Chosen", "Chosen", "多数派已接受这个提案，它的值不会再变。")]
    Chosen { number: Number, value: Value },
}

/// A proposer's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The proposer starts a round with a new proposal number.
    #[about]
    #[word("new-round" = "new round", "新一轮", "提议者用新的提案编号发起新一轮提案。")]
    NewRound,
    /// The proposer resends its request to acceptors that have not responded.
    #[about]
    #[word("ask-again" = "retransmit", "重发", "提议者向尚未响应的接受者重发请求。")]
    AskAgain,
}
