//! One-sentence narration of each event.

mod at_client;
mod at_server;
mod peers;

use super::queue_in;
use super::recipe::{Message, Queueing};
use super::settings::LOCK;
use crate::components::locking::message::Timer;
use crate::components::locking::narration;
use crate::components::locking::queue::Entry;
use crate::components::locking::recipe::Recipe;
use crate::components::zookeeper::message::{Message as ZooKeeper, Timer as ServerTimer};
use crate::components::zookeeper::server::Server;
use crate::components::zookeeper::{SessionId, sequence};
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::ops::Deref;
use std::sync::Arc;

/// An event of this lock. Adds the sentences that only this lock has.
struct Event<'a>(narration::Event<'a, Queueing>);

impl<'a> Deref for Event<'a> {
    type Target = narration::Event<'a, Queueing>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let event = Event(narration::Event::of(context));
    match context.step().kind {
        StepKind::Deliver(_) => match event.told() {
            Some((from, ZooKeeper::FromClient { said, .. })) => event.on_client_message(from, said),
            Some((from, ZooKeeper::ToClient { connection, said })) => event.on_server_message(from, *connection, said),
            Some((from, ZooKeeper::Between(said))) => event.on_peer_message(from, said),
            None => event.common(),
        },
        StepKind::Fire(timer) => match event.timer() {
            Some(Timer::Common(timer)) => event.fired(timer).or_else(|| event.common()),
            Some(Timer::Own(timer)) => event.library_fired(timer),
            None => context.trace.local(timer).payload.get::<ServerTimer>().map(|timer| event.server_fired(*timer)),
        },
        StepKind::Durable(_) => event.common().or_else(|| event.changed()).or_else(|| event.logged()),
        StepKind::Disconnected(peer) => event.disconnected(peer),
        StepKind::Inject(_) => event.operation().or_else(|| event.on_fault()),
        StepKind::Start if context.sends("vote") => {
            let here = event.name();
            Some(say!("{here} starts and votes for itself", "{here:#}启动，先投票给自己"))
        }
        _ => None,
    }
}

fn server(nodes: &[Arc<dyn Node>], node: NodeId) -> Option<&Server<Message>> {
    look::<Server<Message>>(&**nodes.get(node.index())?)?.0
}

/// One server's view of the queue.
fn queue(nodes: &[Arc<dyn Node>], node: NodeId) -> Vec<Entry> {
    server(nodes, node).map_or_else(Vec::new, |server| queue_in(server.tree()))
}

fn number(entry: &Entry) -> u32 {
    sequence(&entry.name).unwrap_or_default()
}

/// Formats a timeout as `60 s` or `1500 ms`.
fn format_timeout(timeout: Span) -> String {
    let millis = timeout.as_micros() / 1_000;
    if millis.is_multiple_of(1_000) { format!("{} s", millis / 1_000) } else { format!("{millis} ms") }
}

impl Event<'_> {
    fn name(&self) -> Text {
        self.context.display_name(self.node)
    }

    fn owner(&self, entry: &Entry) -> Text {
        self.context.display_name(entry.owner.client)
    }

    fn session(&self, nodes: &[Arc<dyn Node>], entry: &Entry) -> Option<SessionId> {
        server(nodes, self.node)?.tree().stat(&format!("{LOCK}{}", entry.name))?.owner
    }

    /// Whether this event ends the znode's session. A sandbox shows one caption for the timeout and the deletion.
    fn expires_in_sandbox(&self, entry: &Entry) -> bool {
        let mut clients = (0..self.node.0).map(NodeId).filter_map(|node| self.client_after(node));
        let session = self.session(self.context.before, entry).zip(server(self.context.after, self.node));
        clients.any(|client| client.recipe().is_sandbox())
            && session.is_some_and(|(session, server)| server.tree().session(session).is_none())
    }

    /// Narrates a change to this server's queue.
    fn changed(&self) -> Option<Text> {
        let before = queue(self.context.before, self.node);
        let after = queue(self.context.after, self.node);
        let knows = |queue: &[Entry], entry: &Entry| queue.iter().any(|known| known.name == entry.name);
        let here = self.name();
        if let Some(added) = after.iter().find(|entry| !knows(&before, entry)) {
            let number = number(added);
            let owner = self.owner(added);
            let index = after.iter().position(|entry| entry.name == added.name).unwrap_or_default();
            // A znode from before the client's restart belongs to another session, which will expire.
            let session = |entry| self.session(self.context.after, entry);
            return Some(match index.checked_sub(1).map(|ahead| self.owner(&after[ahead])) {
                Some(ahead) if ahead == owner && session(&after[index - 1]) == session(added) => say!(
                    "{owner} gets znode {number}, behind its own orphaned znode: a self-deadlock",
                    "{owner:#}创建了 {number} 号节点，排在自己的孤儿节点之后，形成死锁"
                ),
                Some(ahead) => say!(
                    "{owner} gets znode {number} and queues behind {ahead}",
                    "{owner:#}创建了 {number} 号节点，排在{ahead:#}之后"
                ),
                None => say!(
                    "{owner} gets znode {number}, the lowest in the queue: it owns the lock, but may not know it yet",
                    "{owner:#}的 {number} 号节点序号最小：该客户端已获得锁，但可能尚未得知"
                ),
            });
        }
        let gone: Vec<&Entry> = before.iter().filter(|entry| !knows(&after, entry)).collect();
        let first_gone = *gone.first()?;
        let number = number(first_gone);
        let owner = self.owner(first_gone);
        let was_first = before.first().is_some_and(|first| first.name == first_gone.name);
        Some(match (was_first, after.first().map(|entry| self.owner(entry))) {
            (true, Some(next)) if self.expires_in_sandbox(first_gone) => say!(
                "{owner}'s session expires, so its znode {number} is deleted and the lock passes to {next}",
                "{owner:#}的会话过期，{number} 号节点随之删除，锁的持有者变为{next:#}"
            ),
            (true, Some(next)) => say!(
                "{owner}'s znode {number} is deleted: on {here}, the lock passes to {next}",
                "{owner:#}的 {number} 号节点已删除，{here:#}上的锁持有者变为{next:#}"
            ),
            (true, None) => say!(
                "{owner}'s znode {number} is deleted and the queue is empty: the lock is free",
                "{owner:#}的 {number} 号节点已删除，队列为空，锁空闲"
            ),
            (false, _) => say!(
                "{owner}'s znode {number} is deleted from the middle of the queue: the lock does not change hands",
                "{owner:#}的 {number} 号节点从队列中间删除：锁的持有者不变"
            ),
        })
    }
}
