//! Messages, disk records and timers.

use super::history::{DottedUpdate, History};
use super::settings::Settings;
use super::state::State;
use super::value::Update;
use crate::components::causality::VersionVector;
use faultline_protocol::prelude::*;

/// A state with its causal history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Snapshot {
    pub state: State,
    pub history: History,
}

impl Snapshot {
    /// The initial snapshot.
    pub fn initial(settings: &Settings) -> Snapshot {
        Snapshot { state: State::initial(settings), history: History::default() }
    }
}

#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum Message {
    /// A replica's full state, for the receiver to merge.
    #[request("state", "状态", "副本的完整状态，供接收方合并。")]
    State(Snapshot),
    /// The merged state, sent back to a replica that is missing updates.
    #[word("state-back" = "state reply", "回传状态", "对方缺少部分更新，因此回传合并后的状态。")]
    StateBack(Snapshot),
    /// The receiver has merged and persisted the state, and has no updates to send back.
    #[word("ack", "确认", "状态已合并并落盘，接收方没有需要回传的更新。")]
    Ack(VersionVector),
    /// One update, sent once, for the receiver to apply.
    #[word("operation", "操作", "单个更新操作，只发送一次，由接收方执行。")]
    Operation(DottedUpdate),
}

/// A replica's full durable state.
#[derive(Clone, Debug, Serialize, Named)]
#[named_by(cause)]
#[about]
pub struct Record {
    pub cause: Cause,
    /// A sequence number, so that the newest record wins even if writes are reordered.
    pub number: u32,
    pub identity: NodeId,
    pub snapshot: Snapshot,
}

/// Why a replica writes.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[about]
pub enum Cause {
    /// The replica's state after a local update.
    #[word("update", "本地更新", "本地更新之后的副本状态。")]
    Update(Update),
    /// The state after merging another replica's message.
    #[word("merge", "合并结果", "合并其他副本的消息之后的状态。")]
    Merge,
    /// The empty state after a reinstall.
    #[word("blank", "空白状态", "应用重装之后的空白状态。")]
    Blank,
}

#[derive(Clone, Copy, Debug, Serialize, Named)]
#[about]
pub enum Timer {
    /// The replica's user makes the next update.
    #[word("user" = "user update", "用户操作", "用户在本地副本上执行下一次更新。")]
    User(Update),
    /// Sends the state to peers that have not acknowledged it.
    #[word("round" = "sync round", "同步", "把状态发送给尚未确认的副本。")]
    Round,
}
