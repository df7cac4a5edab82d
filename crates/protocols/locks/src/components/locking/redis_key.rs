//! A lock stored as a Redis key: the commands that acquire, renew and release it, and its owner.

use super::message::Message;
use super::narration::Event;
use super::recipe::Recipe;
use super::{Held, Hold};
use faultline_components::Carries;
use faultline_components::Word;
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::script::Script;
use faultline_components::redis::server::Server;
use faultline_components::redis::{Command, Entry, Reply, Value};
use faultline_components::timing::clock;
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::sync::Arc;

/// The lock's key.
pub const LOCK: &str = "lock";

pub fn milliseconds(lease: Span) -> i64 {
    (lease.as_micros() / 1_000) as i64
}

/// `SET NX`, with `PX` if there is a lease.
pub fn acquire(hold: Hold, lease: Option<Span>) -> Command {
    let expires_ms = lease.map(milliseconds);
    Command::Set { key: Word::from(LOCK), value: hold.token(), only_new: true, expires_ms }
}

/// Reads the owner ID.
pub fn whose() -> Command {
    Command::Get { key: Word::from(LOCK) }
}

/// Resets the TTL if the hold still owns the lock.
pub fn renew(hold: Hold, lease: Span) -> Command {
    let key = Word::from(LOCK);
    let token = hold.token();
    Command::Eval(Script::ExpireIfMine { key, token, milliseconds: milliseconds(lease) })
}

/// Deletes the lock if the hold owns it, or unconditionally with `always` (a mistake).
pub fn release(hold: Hold, always: bool) -> Command {
    let key = Word::from(LOCK);
    if always { Command::Del { key } } else { Command::Eval(Script::DeleteIfMine { key, token: hold.token() }) }
}

/// The renewal interval (Redisson: `lockWatchdogTimeout` / 3).
pub fn renewed_after(lease: Span) -> Span {
    Span::micros((lease.as_micros() / 3).max(1))
}

/// The expiry of the lease that a message requests, if it arrives now.
pub fn lease_end(message: &Redis, now: Instant) -> Option<Instant> {
    match message {
        Redis::Request { command, .. } => Some(now + command.lease()?),
        _ => None,
    }
}

/// The owner stored in the lock's entry.
pub fn owner(entry: &Entry) -> Option<Hold> {
    match &entry.value {
        Value::Text(token) => Hold::of_token(token),
        Value::Hash(fields) => Hold::of_token(fields.keys().next()?),
    }
}

/// The holder according to this server.
pub fn held<M: Carries<Redis>>(server: &Server<M>, view: &View, node: NodeId) -> Option<Held> {
    let now = clock(view, node).wall(view.step.at);
    let entry = server.keys().get(LOCK, now)?;
    Some(Held { hold: owner(entry)?, left: entry.expires.map(|expires| expires.since(now)) })
}

impl<'a, R: Recipe<Service = Redis>> Event<'a, R>
where
    Message<R>: Carries<Redis>,
{
    /// The server at a node, if it is running.
    pub fn server(nodes: &[Arc<dyn Node>], node: NodeId) -> Option<&Server<Message<R>>> {
        look::<Server<Message<R>>>(&**nodes.get(node.index())?)?.0
    }

    /// The owner stored at a server, even if the key has expired.
    pub fn holder(nodes: &[Arc<dyn Node>], node: NodeId) -> Option<Hold> {
        owner(Self::server(nodes, node)?.keys().kept(LOCK)?)
    }

    /// The owner stored at a server, unless the key has expired by that server's clock at this event.
    pub(crate) fn unexpired_holder(&self, nodes: &[Arc<dyn Node>], node: NodeId) -> Option<Hold> {
        Some(held(Self::server(nodes, node)?, &self.context.view(), node)?.hold)
    }

    /// The server's immediate reply in this event, if any.
    pub fn reply(&self) -> Option<&'a Reply> {
        self.says().find_map(|message| match message {
            Redis::Response { reply, .. } => Some(reply),
            _ => None,
        })
    }

    /// Narrates a completed AOF fsync.
    pub fn logged(&self) -> Option<Text> {
        Self::server(self.context.after, self.node)?;
        let node = self.name();
        Some(match self.reply() {
            Some(_) => say!(
                "{node} has fsynced the change and now replies to the client",
                "{node:#}已将改动刷盘，随后响应客户端"
            ),
            None => say!(
                "{node} has fsynced the change, so it would survive a power failure",
                "{node:#}已将改动刷盘，断电也不会丢"
            ),
        })
    }

    /// Narrates the start of a periodic AOF fsync.
    pub fn fsynced(&self) -> Text {
        let node = self.name();
        say!(
            "{node} fsyncs its AOF, so the changes it already acknowledged are now durable",
            "{node:#}将 AOF 刷盘，此前已确认的写入至此才持久化"
        )
    }
}
