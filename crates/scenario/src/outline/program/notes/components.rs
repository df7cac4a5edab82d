//! What a reader has to know about Redis, a queue or a database, because the program does not say it.

use super::{Note, Rank, Step};
use crate::outline::order::Item;
use crate::words::instant;
use faultline_explanation::components::{argument, ends_victims, has_dirty_reads};
use faultline_explanation::{Change, Component, Recorded};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, say};

impl Step<'_> {
    pub(super) fn of_component(self) -> Option<Note> {
        let cause = |words| (Rank::Cause, words);
        let context = |words| (Rank::Context, words);

        self.part.items.iter().find_map(|item| match *item {
            Item::Local(event) => self.failover(event).or_else(|| self.deadlock(event)).map(cause),
            Item::Send(message) => {
                let words = self.preempted(message).or_else(|| self.rolled_back(message));
                words.map(cause).or_else(|| self.redelivered(message).map(context))
            }
            Item::End(message, end) if self.source.kind(end) == StepKind::Deliver(message) => {
                let words = self
                    .deadlock(end)
                    .or_else(|| self.uncommitted(message, end))
                    .or_else(|| self.after_deadlock(message));
                let words = words.or_else(|| self.at_old_primary(message, end)).or_else(|| self.expired(message, end));
                words.map(cause).or_else(|| {
                    self.blocked(message, end).or_else(|| self.ignored_replication(message, end)).map(context)
                })
            }
            _ => None,
        })
    }

    /// The Redis that an event promotes.
    fn promoted(self, event: EventIndex) -> Option<NodeId> {
        let source = self.source;
        let StepKind::Strike(index) = source.kind(event) else { return None };
        let Fault::Intervention { node, key: "failover", .. } = source.run.scenario.faults.get(usize::from(index))?
        else {
            return None;
        };
        Some(*node).filter(|node| source.is(*node, Component::Redis) && source.assigns(event))
    }

    fn failover(self, event: EventIndex) -> Option<Text> {
        let name = self.source.name(self.promoted(event)?);
        Some(say!(
            "{name} becomes the primary. Replication is asynchronous, so any write that it has not received yet is lost.",
            "{name:#}成为主库。复制是异步的，它此时还没收到的写入都会丢失。"
        ))
    }

    /// A write to a Redis whose replica has been promoted.
    fn at_old_primary(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let primary = (0..end).rev().find_map(|event| self.promoted(event))?;
        let sending = source.synced(end).unwrap_or(end);
        let is_replicated = source.sent_in(sending..sending + 1).any(|it| source.message(it).name.to == primary);
        source.access(request).filter(|_| is_replicated && source.applies(request, end))?;

        let [client, old] = self.ends(request);
        Some(say!(
            "Neither {client} nor {old} knows of the failover yet, so this write succeeds.",
            "{client:#}和{old:#}都还不知道已经发生故障转移，所以写入成功。"
        ))
    }

    /// A `SET NX` that finds its key expired before a timer has removed it, as after a clock jump.
    fn expired(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        argument(source.system()?, source.message(request), "nx").filter(|flag| *flag == Recorded::Bool(true))?;
        let place = source.access(request)?.place;
        let is_replaced = |change: &Change| change.place.keys == place.keys && change.before.is_some();

        let key = source.words()?.path(&place);
        let [_, redis] = self.ends(request);
        source.changes(end).iter().any(is_replaced).then(|| {
            say!(
                "By {redis}'s clock, “{key}” has already expired, so NX succeeds.",
                "按{redis:#}的时钟，{key} 已经过期，所以 NX 成功。"
            )
        })
    }

    fn ignored_replication(self, message: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let name = Some(source.message(message).name).filter(|name| name.kind == "replicate")?;
        let receiver = source.name(name.to);
        let is_primary = (0..end).rev().find_map(|event| self.promoted(event)) == Some(name.to) && !source.assigns(end);
        is_primary.then(|| {
            say!("{receiver} is already promoted, and ignores this.", "{receiver:#}已成为主库，会忽略这次复制。")
        })
    }

    /// A queue's next attempt at a message that was not acknowledged in time, or its move to a dead-letter queue.
    fn redelivered(self, message: MessageIndex) -> Option<Text> {
        let source = self.source;
        let name = Some(source.message(message).name).filter(|name| source.is(name.from, Component::Queue))?;
        let first =
            source.timed_out(source.trigger_at_node(source.sent(message))).filter(|_| !source.is_lost(message))?;

        let queue = source.name(name.from);
        if source.is(name.to, Component::Queue) {
            return Some(say!(
                "{queue} gives up, and moves the message to its dead-letter queue.",
                "{queue:#}不再重试，把消息转入死信队列。"
            ));
        }
        let is_repeated = source.full_label(first) == source.full_label(message);
        is_repeated.then(|| {
            say!(
                "{queue} got no ack, so it delivers the same message again.",
                "{queue:#}没有收到 ack，于是重新投递同一条消息。"
            )
        })
    }

    fn preempted(self, request: MessageIndex) -> Option<Text> {
        let end = instant(self.source.preempted_until(request)?);
        Some(say!(
            "This statement is preempted until {end}, while other sessions run.",
            "这条语句被抢占，到 {end} 才继续；其他会话在此期间照常执行。"
        ))
    }

    /// Of PostgreSQL's response to the `COMMIT` of a failed transaction.
    fn rolled_back(self, response: MessageIndex) -> Option<Text> {
        let source = self.source;
        let is_of_commit =
            source.is(source.message(response).name.from, Component::Database) && source.method(response) == "commit";
        (is_of_commit && source.full_label(response).en == "ROLLBACK").then_some(Text::new(
            "In PostgreSQL, an error aborts the whole transaction, even if the application catches it. COMMIT then rolls back.",
            "在 PostgreSQL 中，即使应用捕获了错误，整个事务也已失效，COMMIT 实际执行的是回滚。",
        ))
    }

    fn blocked(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let blockers: Vec<NodeId> =
            source.activity(end)?.blockers(source.message(request).name.from.0).into_iter().map(NodeId).collect();
        let [waiter, _] = self.ends(request);
        let names = source.names(&blockers);
        (!blockers.is_empty()).then(|| say!("{waiter} waits for a lock of {names}.", "{waiter:#}等待{names:#}的锁。"))
    }

    fn deadlock(self, event: EventIndex) -> Option<Text> {
        let source = self.source;
        let victim = source.name(NodeId(source.activity(event)?.victim()?));
        let database = source.name(source.node_of(event)?);
        Some(say!(
            "{database} detects a deadlock, and rolls back {victim}'s whole transaction.",
            "{database:#}检测到死锁，回滚了{victim:#}的整个事务。"
        ))
    }

    /// The first statement that a deadlock's victim sends to MySQL for the same transaction.
    fn after_deadlock(self, request: MessageIndex) -> Option<Text> {
        let source = self.source;
        let system = source.system()?;
        let name = source.message(request).name;
        let failure =
            source.parent(request).filter(|_| ends_victims(system, name.to.0) && source.access(request).is_some())?;

        let is_victim = source.activity(source.sent(failure))?.victim() == Some(name.from.0);
        let is_new =
            source.sent_in(source.sent(request)..source.sent(request) + 1).any(|it| source.method(it) == "begin");
        (is_victim && !is_new).then_some(Text::new(
            "The transaction is over, so this statement commits by itself, without the earlier ones.",
            "事务已经结束，所以这条语句会单独提交，不包含之前的修改。",
        ))
    }

    /// A read that misses what another node's open transaction has written.
    fn uncommitted(self, read: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let system = source.system()?;
        let name = source.message(read).name;
        let place = source.access(read).filter(|it| it.is_read && source.is(name.to, Component::Database))?.place;
        source.response_to(read).filter(|response| source.trigger_at_node(source.sent(*response)) == end)?;

        let is_hidden = |write: &MessageIndex| {
            let is_rival = source.access(*write).is_some_and(|it| !it.is_read && it.place.overlaps(&place));
            let is_done = || source.response_to(*write).is_some_and(|it| source.sent(it) < end);
            let commits_later = || self.commit_of(*write).is_some_and(|commit| commit > end && source.assigns(commit));
            is_rival && source.message(*write).name.from != name.from && is_done() && commits_later()
        };
        let write = self.earlier_messages().find(is_hidden)?;

        let step = self.step_of(write).filter(|_| !has_dirty_reads(system, name.to.0, &source.run.trace.messages))?;
        let [writer, _] = self.ends(write);
        Some(say!(
            "{writer} has not committed yet, so this read does not see its write of step {step}.",
            "{writer:#}还没有提交，所以这次查询看不到它在第 {step} 步的写入。"
        ))
    }

    /// The event at which the `COMMIT` of a statement's transaction arrives.
    pub(super) fn commit_of(self, statement: MessageIndex) -> Option<EventIndex> {
        let source = self.source;
        let transaction = |index: MessageIndex| {
            let message = source.message(index);
            Some((message.name.from, message.name.to, argument(source.system()?, message, "_tx")?))
        };
        let own = transaction(statement)?;

        let later = source.sent_in(source.sent(statement) + 1..source.run.len());
        let mut bounds = later.filter(|it| ["begin", "commit", "rollback"].contains(&source.method(*it)));
        let end = bounds.find(|it| transaction(*it).as_ref() == Some(&own))?;
        source.ends(end).next().filter(|_| source.method(end) == "commit")
    }
}
