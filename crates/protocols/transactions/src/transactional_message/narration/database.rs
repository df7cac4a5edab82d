//! Narration of the producers' database and its responses.

use super::Narrator;
use crate::components::messaging::tables::Record;
use crate::transactional_message::message::Database;
use crate::transactional_message::store::{Row, Store};
use faultline_protocol::prelude::*;

impl Narrator<'_> {
    pub(super) fn database(&self, from: &Text, message: Database) -> Option<Text> {
        let here = self.here;
        let store = || Some(self.context.ran::<Store>()?.0);
        Some(match message {
            Database::Execute { transaction, .. } => {
                let cannot_commit = store()?.volatile_state().table().rules_out(transaction);
                match (cannot_commit, store()?.volatile_state().tables().has(transaction)) {
                    (true, _) => say!(
                        "Order {transaction:#} arrives too late: a row with its unique key already exists, so it can't commit",
                        "订单 {transaction:#} 到达过晚：唯一键已被占用，无法提交",
                    ),
                    (false, true) => say!(
                        "{here} has already committed order {transaction:#}: the unique key rejects the duplicate",
                        "{here:#}之前已提交过订单 {transaction:#}：唯一键冲突，不会重复执行",
                    ),
                    (false, false) if store()?.has_open(transaction) => say!(
                        "Order {transaction:#} already has an open transaction at {here}, so {from} waits for its \
                         result",
                        "订单 {transaction:#} 的本地事务正在{here:#}执行，{from:#}等待它的结果"
                    ),
                    (false, false) => say!(
                        "{here} begins the local transaction for order {transaction:#}; its changes are invisible to other connections until it commits",
                        "{here:#}开始执行订单 {transaction:#} 的本地事务；提交之前，修改对其他连接不可见",
                    ),
                }
            }
            Database::Executed { transaction, outcome: Outcome::Commit } if self.crashes_before_commit(transaction) => {
                say!(
                    "{here} learns that order {transaction:#} has committed; the broker doesn't know yet",
                    "{here:#}得知订单 {transaction:#} 已提交；消息队列还不知道"
                )
            }
            Database::Executed { transaction, outcome: Outcome::Commit } => {
                if self.context.sends("end-commit") {
                    say!(
                        "Order {transaction:#} has committed: {here} sends the broker a one-way commit and responds to \
                 the client",
                        "订单 {transaction:#} 已提交：{here:#}向消息队列单向发送 commit，并响应客户端",
                    )
                } else {
                    say!(
                        "Order {transaction:#} has committed, but {here} has no half message to commit, so the broker never learns of the order",
                        "订单 {transaction:#} 已提交，但{here:#}没有可提交的半消息，消息队列因此无法得知事务结果",
                    )
                }
            }
            Database::Executed { transaction, .. } => say!(
                "The local transaction for order {transaction:#} didn't commit: {here} responds to the client and \
                 rolls back any half message",
                "订单 {transaction:#} 的本地事务没有提交：{here:#}响应客户端，并回滚已写入的半消息",
            ),
            Database::Query { transaction, .. } => {
                let before = store()?.volatile_state().tables();
                let open = store()?.has_open(transaction);
                if before.has(transaction) {
                    say!(
                        "{here} finds the row for order {transaction:#}: the order has committed, regardless of which producer ran it",
                        "{here:#}查到订单 {transaction:#} 的记录，说明事务已提交，与由哪个生产者执行无关",
                    )
                } else if before.table.rules_out(transaction) {
                    say!(
                        "{here} has a record that order {transaction:#} will never commit",
                        "{here:#}的记录表明，订单 {transaction:#} 不会提交",
                    )
                } else if self.context.writes("tombstone") {
                    say!(
                        "Order {transaction:#} has no row, so a tombstone is inserted under its unique key to prevent the order from committing",
                        "查不到订单 {transaction:#} 的记录，于是插入一条唯一键相同的墓碑记录，防止该订单之后再提交",
                    )
                } else if open && !self.context.sends("standing") {
                    say!(
                        "The transaction for order {transaction:#} is uncommitted and holds the lock on its unique key, so {from} waits",
                        "订单 {transaction:#} 的事务尚未提交，仍持有唯一键上的锁，{from:#}只能等待",
                    )
                } else if open {
                    say!(
                        "{from} finds no row for order {transaction:#}: an open transaction looks the same as one \
                         that never began",
                        "{from:#}查不到订单 {transaction:#} 的记录，无法区分事务是尚未提交还是从未开始",
                    )
                } else {
                    say!(
                        "Order {transaction:#} has no row yet, so its outcome is unknown",
                        "暂时查不到订单 {transaction:#} 的记录，事务结果未知",
                    )
                }
            }
            Database::TransactionStatus { transaction, outcome, .. } => {
                match (outcome, self.context.sends("end-unknown")) {
                    (Some(Outcome::Commit), _) => say!(
                        "{here} answers commit: the database shows that order {transaction:#} has committed",
                        "数据库显示订单 {transaction:#} 已提交，{here:#}返回 commit",
                    ),
                    (Some(Outcome::Abort), _) => say!(
                        "{here} answers rollback: the database shows that order {transaction:#} will never commit",
                        "数据库显示订单 {transaction:#} 不会提交，{here:#}返回 rollback",
                    ),
                    (None, true) => say!(
                        "{here} finds no row and returns UNKNOWN, so the broker will check back again",
                        "查不到记录，{here:#}返回 UNKNOWN，等待下次回查",
                    ),
                    (None, false) => say!(
                        "{here} finds no row and answers rollback, but order {transaction:#} can still commit",
                        "{here:#}查不到记录就返回 rollback，而订单 {transaction:#} 仍可能提交",
                    ),
                }
            }
        })
    }

    pub(super) fn durable_at_store(&self, record: &Record<Row>) -> Text {
        let here = self.here;
        match record {
            Record::Local { posting, .. } => {
                let transaction = posting.transaction;
                say!(
                    "Order {transaction:#} commits at {here} and is now visible to queries",
                    "订单 {transaction:#} 已在{here:#}提交，对查询可见",
                )
            }
            Record::Row(Row::Rejected { transaction }) => say!(
                "{here} rejects order {transaction:#} as out of stock, and records the rejection for later check-backs",
                "{here:#}库存不足，拒绝订单 {transaction:#}，并留下记录供回查",
            ),
            Record::Row(Row::Tombstone { transaction }) => say!(
                "The tombstone for order {transaction:#} is on disk, so the order can no longer commit",
                "订单 {transaction:#} 的墓碑已落盘：从此它无法提交",
            ),
        }
    }
}
