//! Messages and timers. All messages use connections; a request's subject is its row.

use super::placement::Epoch;
use super::queries::{Found, Query};
use super::store::{Key, Row, RowChange, WriteMode};
use faultline_protocol::prelude::*;
use std::ops::RangeInclusive;

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    #[inner]
    Request(Request),
    #[named_by(reply)]
    Reply { request: Request, reply: Reply },
    #[named_by(order)]
    Order { call: Call, order: Order },
    #[named_by(report)]
    Report { call: Call, report: ShardReport },
    /// Tells the application to use the new routing table.
    #[word("table" = "new table", "新路由表", "通知应用改用新的路由表。")]
    #[about]
    Table(Epoch),
    #[inner]
    Query(Query),
    #[inner]
    Found(Found),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(verb)]
pub struct Request {
    pub key: Key,
    pub verb: Verb,
    /// The client's sequence number for this request.
    pub number: u32,
    /// The epoch of the client's routing table.
    pub epoch: Epoch,
    /// Whether it is preceded by `ASKING`.
    pub is_asking: bool,
}

impl About for Request {
    fn subject(&self) -> Subject {
        Subject(self.key)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Verb {
    /// Update this row.
    #[request("update", "修改", "修改这一行。")]
    Update(u32),
    /// Delete this row.
    #[request("delete", "删除", "删除这一行。")]
    Delete,
    /// Read this row.
    #[request("read", "读取", "读取这一行。")]
    Read,
    /// The write that the old shard has committed, repeated on the new shard.
    #[request("second-write" = "second write", "双写", "将旧分片上已提交的写入同步到新分片。")]
    SecondWrite(Option<Row>),
}

impl Verb {
    /// Whether only the row's owner may apply it, and only while it accepts writes.
    pub fn is_first_write(self) -> bool {
        matches!(self, Verb::Update(_) | Verb::Delete)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Reply {
    /// The write is on disk.
    #[word("written", "已写入", "写入已落盘。")]
    Written(Option<Row>),
    /// The requested row.
    #[word("row", "查到记录", "查到了这一行。")]
    Row(Row),
    /// No row was found or affected.
    #[word("zero-rows" = "0 rows", "0 行", "未查到记录，或影响行数为 0。")]
    ZeroRows,
    /// Another shard owns the row: update your routing table.
    #[word("moved" = "MOVED", "MOVED", "该行属于另一个分片，请更新路由表。")]
    Moved { owner: u8, epoch: Epoch },
    /// The slot is migrating and the key is not here: redirect this one command.
    #[word("ask" = "ASK", "ASK", "槽正在迁移，键不在本节点上；只重定向本次请求。")]
    Ask(u8),
}

/// Identifies the migrator's round that an order belongs to. Never reused, even after a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Call {
    pub checkpoint: u32,
    pub round: Round,
}

impl About for Call {
    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

/// The rounds of a stage, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Round {
    Ask,
    Load,
    Forget,
}

/// A command from the migrator to a shard. A `position` requests the binlog from there on.
#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum Order {
    /// Return the rows to be migrated in this batch.
    #[request("copy", "读存量", "读出这一批中要迁移的行。")]
    Copy { keys: RangeInclusive<Key>, position: Option<u32> },
    /// Return the binlog events for the rows being migrated.
    #[request("follow" = "read log", "读日志", "读出 binlog 中与迁移有关的变更。")]
    Follow { position: Option<u32> },
    /// Write these rows.
    #[request("load", "导入", "写入这些行。")]
    Load {
        changes: Vec<RowChange>,
        /// The write mode.
        mode: WriteMode,
    },
    /// Block writes.
    #[request("stop" = "stop writes", "停写", "暂停处理写入。")]
    Stop { position: Option<u32> },
    /// Return all migrating rows for verification.
    #[request("compare", "校验", "读出所有迁移的行，用于比对。")]
    Compare,
    /// Switch to the next routing table and accept writes.
    #[commit("switch", "切换", "改用下一版路由表，并接受写入。")]
    Switch(Epoch),
    /// The cutover is aborted: resume writes.
    #[abort("resume", "恢复写入", "放弃切换，恢复写入。")]
    Resume,
    /// Serve the incoming slots, but only after ASKING.
    #[request("importing", "标记为导入中", "对于正在迁入的槽，收到 ASKING 后才处理请求。")]
    Importing,
    /// Return an ASK redirect for keys not found in a migrating slot.
    #[request("migrating", "标记为迁出中", "对于正在迁出的槽，键不在本地时返回 ASK。")]
    Migrating,
    /// These keys have reached the target node: delete them.
    #[request("forget", "删除旧键", "这些键已到达新节点，可以删除。")]
    Forget(RangeInclusive<Key>),
}

#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum ShardReport {
    /// A snapshot of rows at a binlog position, and the changes up to it.
    #[word("rows", "数据", "某个 binlog 位点的数据快照，以及该位点之前的变更。")]
    Rows { log: Tail, rows: Vec<RowChange>, scanned: Scanned },
    /// Changes from the binlog.
    #[word("log", "日志", "binlog 中的变更。")]
    Log(Tail),
    /// Confirms that writes are blocked, and includes the final binlog changes if requested.
    #[word("stopped", "已停写", "写入已暂停；可按请求附带 binlog 中的最后一批变更。")]
    Stopped(Tail),
    /// The rows to verify.
    #[word("listed" = "all rows", "全部数据", "用于比对的数据。")]
    Listed(Vec<RowChange>),
    /// The command is applied and durable.
    #[word("done", "完成", "已完成并落盘。")]
    Done,
}

/// Binlog changes, and the position after them.
#[derive(Clone, Debug, Serialize)]
pub struct Tail {
    pub changes: Vec<RowChange>,
    pub end: u32,
}

/// The number of rows a shard scanned for the batch that ends at this key.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Scanned {
    pub up_to: Key,
    pub rows: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The application's next request is due.
    #[word("next" = "next request", "下一个请求", "定时触发应用的下一个请求。")]
    Next,
    /// A blocked write has timed out.
    #[word("limit" = "wait limit", "等待上限", "写请求的等待时间达到上限。")]
    Limit,
    /// A batch of rows or changes has been transferred.
    #[word("transfer", "传输", "这批数据或变更传输完成。")]
    Transfer,
    /// The migrator resumes after its pause.
    #[word("rest", "批次间隔", "迁移程序等待结束，继续下一步。")]
    Rest,
    /// The migrator retries after a broken connection.
    #[word("retry", "重试", "连接断开后，迁移程序重试。")]
    Retry,
    /// The cutover times out while writes are still blocked.
    #[word("timeout" = "timeout", "切换超时", "停写时间达到上限，切换仍未完成。")]
    Timeout,
}
