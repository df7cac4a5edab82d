//! The database server: its role, wire protocol and commit log.

use super::{Row, Tables, Write};
use crate::{Carries, NoTimer};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::marker::PhantomData;

/// The custom fault that deletes the rows that [expire](Row::expires).
pub const PRUNE: &str = "prune";

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message<R: Row> {
    /// A request.
    #[named_by(call)]
    Request { call: R::Call, query: Query<R> },
    /// The response.
    #[named_by(response)]
    Response {
        call: R::Call,
        /// The response.
        response: Response<R>,
    },
    /// Subscribes to the commit log from a position.
    #[request("follow" = "subscribe", "订阅 binlog", "从指定位点开始订阅，之后提交的事务也会推送过来。")]
    #[about]
    Follow { position: u32 },
    /// A committed transaction from the log, numbered from 1.
    #[word("log-entry" = "binlog event", "binlog 事件", "binlog 中的一个已提交事务，编号从 1 开始。")]
    Logged { number: u32, writes: Vec<Write<R>> },
}

#[derive(Clone, Debug, Serialize)]
pub enum Query<R: Row> {
    Get(R::Key),
    Scan,
    Transact(Vec<Write<R>>),
}

#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum Response<R: Row> {
    /// The query found the row.
    #[word("row", "查到记录", "查到了这条记录。")]
    Found(R),
    /// No committed row has this key.
    #[word("no-row" = "no row", "没有记录", "没有查到已提交的记录。")]
    Missing,
    /// The result of a table scan.
    #[word("rows", "扫描结果", "全表扫描的结果。")]
    Rows(Vec<R>),
    /// The local transaction is durable.
    #[word("committed", "已提交", "本地事务已落盘。")]
    Committed,
    /// A duplicate key or a failed condition rolled the transaction back.
    #[word("zero-rows" = "0 rows", "影响 0 行", "唯一键冲突或条件不满足，整个事务回滚。")]
    RolledBack(Option<R>),
}

impl<R: Row> Response<R> {
    /// The default arrow label.
    pub fn label(&self) -> MessageLabel {
        MessageLabel::of(match self {
            Response::Found(_) => Text::new("1 row", "查到记录"),
            Response::Missing => Text::new("no row", "没有记录"),
            Response::Rows(_) => Text::new("rows", "扫描结果"),
            Response::Committed => Text::new("committed", "已提交"),
            Response::RolledBack(_) => Text::new("rolled back", "已回滚"),
        })
    }
}

/// One local transaction in the database's log.
#[derive(Clone, Debug, Serialize, Named)]
#[word("transaction", "本地事务", "数据库日志中的一个本地事务。")]
pub struct Commit<R: Row> {
    subject: Subject,
    /// The client and its statement, or `None` for the cleanup job.
    pub origin: Option<(NodeId, R::Call)>,
    pub writes: Vec<Write<R>>,
}

/// The commit log. A position is the number of preceding transactions.
pub type Log<R> = Records<Commit<R>>;

/// Returns the rows written since `position`, and advances it to the end of the log.
pub fn unread<'a, R: Row>(log: &'a Log<R>, position: &mut u32) -> impl Iterator<Item = &'a R> + use<'a, R> {
    let from = std::mem::replace(position, log.0.len() as u32);
    log.0.iter().skip(from as usize).flat_map(|commit| &commit.writes).filter_map(Write::row)
}

/// A database of rows `R` in a protocol whose messages are `M`.
#[derive(Clone, Serialize)]
pub struct Server<M, R: Row> {
    /// Includes writes that are not yet durable.
    tables: Tables<R>,
    /// The end of the log, including records that are not yet durable.
    written: u32,
    /// Each subscriber's position in the log.
    followers: SortedMap<NodeId, u32>,
    #[serde(skip)]
    messages: PhantomData<M>,
}

impl<M: Carries<Message<R>>, R: Row> Server<M, R> {
    fn commit(&mut self, commit: Commit<R>, turn: &mut Turn<Self>) -> Response<R> {
        if let Err(found) = self.tables.transact(&commit.writes) {
            return Response::RolledBack(found);
        }
        self.written += 1;
        turn.write(commit);
        Response::Committed
    }

    /// Subscribers receive only durable transactions.
    fn notify_subscribers(&mut self, turn: &mut Turn<Self>) {
        for (follower, position) in self.followers.iter_mut() {
            while let Some(commit) = turn.disk().0.get(*position as usize) {
                *position += 1;
                let entry = Message::Logged { number: *position, writes: commit.writes.clone() };
                turn.send_connected(*follower, M::carrying(entry));
            }
        }
    }

    /// Whether a transaction is written and not yet durable.
    pub fn is_ahead_of(&self, disk: &Log<R>) -> bool {
        self.written as usize > disk.0.len()
    }
}

impl<M: Carries<Message<R>>, R: Row> Role for Server<M, R> {
    type Message = M;
    type Timer = NoTimer;
    type Durable = Log<R>;
    /// The initial rows.
    type Setup = Vec<R>;

    fn start(initial: &Vec<R>, turn: &mut Turn<Self>) -> Self {
        let log = turn.disk();
        let tables = Tables::recovered(initial, log);
        Server { tables, written: log.0.len() as u32, followers: SortedMap::new(), messages: PhantomData }
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        if let Some(Message::Follow { position }) = message.carried() {
            self.followers.insert(from, *position);
            self.notify_subscribers(turn);
        }
        let Some(Message::Request { call, query }) = message.carried() else { return };
        let response = match query {
            Query::Get(key) => self.tables.get(key).cloned().map_or(Response::Missing, Response::Found),
            Query::Scan => Response::Rows(self.tables.rows().cloned().collect()),
            Query::Transact(writes) => {
                let origin = Some((from, call.clone()));
                self.commit(Commit { subject: About::subject(call), origin, writes: writes.clone() }, turn)
            }
        };
        // Even a read or a rollback may depend on a row that a power loss would undo.
        if self.is_ahead_of(turn.disk()) {
            turn.fsync();
        }
        turn.send_connected(from, M::carrying(Message::Response { call: call.clone(), response }));
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        self.notify_subscribers(turn);
    }

    fn disconnected(&mut self, peer: NodeId, _turn: &mut Turn<Self>) {
        self.followers.remove(&peer);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let expired = self.tables.rows().filter(|row| row.expires());
        let writes: Vec<_> = expired.filter_map(R::key).map(Write::Delete).collect();
        if key != PRUNE || writes.is_empty() {
            return false;
        }
        self.commit(Commit { subject: Subject::NONE, origin: None, writes }, turn);
        turn.fsync();
        true
    }

    fn status(&self, disk: &Log<R>) -> NodeStatus {
        if self.is_ahead_of(disk) {
            NodeStatus::new("Committing", "提交中", StatusKind::Busy)
        } else {
            R::status(disk)
        }
    }
}
