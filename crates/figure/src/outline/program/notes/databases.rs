//! What a reader has to know about a database's transactions, because the program does not say it.

use super::{Note, Rank, Step};
use crate::outline::order::Item;
use faultline_explanation::Component;
use faultline_explanation::components::{argument, has_dirty_reads};
use faultline_scenario::words::instant;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, say};

impl Step<'_> {
    pub(super) fn of_database(self, item: Item) -> Option<Note> {
        match item {
            Item::Local(event) => Some((Rank::Cause, self.deadlock(event)?)),
            Item::Send(message) => Some((Rank::Cause, self.preempted(message)?)),
            Item::End(message, end) if self.source.kind(end) == StepKind::Deliver(message) => {
                match self.deadlock(end).or_else(|| self.uncommitted(message, end)) {
                    Some(words) => Some((Rank::Cause, words)),
                    None => Some((Rank::Context, self.blocked(message, end)?)),
                }
            }
            _ => None,
        }
    }

    fn preempted(self, request: MessageIndex) -> Option<Text> {
        let end = instant(self.source.preempted_until(request)?);
        Some(say!(
            "This statement is preempted until {end}, while other sessions run.",
            "这条语句被抢占，到 {end} 才继续；其他会话在此期间照常执行。"
        ))
    }

    fn blocked(self, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let blockers: Vec<NodeId> =
            source.activity(end)?.blockers(source.message(request).name.from.0).into_iter().map(NodeId).collect();
        if blockers.is_empty() {
            return None;
        }

        let [waiter, _] = self.ends(request);
        let names = source.names(&blockers);
        Some(say!("{waiter} is blocked by {names}.", "{waiter:#}被{names:#}阻塞。"))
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

    /// A read that misses what another node's open transaction has written.
    fn uncommitted(self, read: MessageIndex, end: EventIndex) -> Option<Text> {
        let source = self.source;
        let system = source.system()?;
        let name = source.message(read).name;
        let access = source.access(read)?;
        if !access.is_read || !source.is(name.to, Component::Database) {
            return None;
        }

        // A read that waits for a lock is answered at a later event.
        let response = source.response_to(read)?;
        if source.trigger_at_node(source.sent(response)) != end {
            return None;
        }

        let write = self.earlier_messages().find(|&write| {
            source.access(write).is_some_and(|it| !it.is_read && it.place.overlaps(&access.place))
                && source.message(write).name.from != name.from
                && self.is_uncommitted_at(write, end)
        })?;
        if has_dirty_reads(system, name.to.0, &source.run.trace.messages) {
            return None;
        }

        let step = self.step_of(write)?;
        let [writer, _] = self.ends(write);
        Some(say!(
            "{writer} has not committed yet, so this read does not see its write of step {step}.",
            "{writer:#}还没有提交，所以这次查询看不到它在第 {step} 步的写入。"
        ))
    }

    /// Whether a write is executed before an event, and committed after it.
    fn is_uncommitted_at(self, write: MessageIndex, event: EventIndex) -> bool {
        let source = self.source;
        source.response_to(write).is_some_and(|it| source.sent(it) < event)
            && self.commit_of(write).is_some_and(|commit| commit > event && source.assigns(commit))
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
        if source.method(end) != "commit" {
            return None;
        }
        source.ends(end).next()
    }
}
