//! One-sentence narration of each event.

use super::recipe::{AddState, Message};
use super::settings::LOCK;
use crate::components::locking::message::Timer;
use crate::components::locking::stage::Stage;
use crate::components::locking::{Hold, narration};
use faultline_components::memcached::message::Message as Memcached;
use faultline_components::memcached::server::Server;
use faultline_components::memcached::{Command, Reply};
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::sync::Arc;

type Event<'a> = narration::Event<'a, AddState>;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let event = &Event::of(context);
    match (context.step().kind, event.told(), event.timer()) {
        (_, Some((from, Memcached::Request { command, .. })), _) => on_request(event, from, command),
        (_, Some((_, Memcached::Response { reply, .. })), _) => on_response(event, reply),
        (_, _, Some(Timer::Own(_))) => on_timeout(event),
        (StepKind::Inject(_), ..) => event.operation().or_else(|| on_fault(event)),
        _ => event.common(),
    }
}

/// The owner stored under the lock's key, even if expired.
fn holder(nodes: &[Arc<dyn Node>], node: NodeId) -> Option<Hold> {
    let (server, _) = look::<Server<Message>>(&**nodes.get(node.index())?)?;
    Hold::of_token(server?.memory().kept(LOCK)?)
}

// -- At a server -----------------------------------------------------------------------------------------------------

fn on_request(event: &Event, from: NodeId, command: &Command) -> Option<Text> {
    let client = event.context.display_name(from);
    let here = event.context.display_name(event.node);
    let was = holder(event.context.before, event.node);
    let other = was.filter(|hold| hold.client != from).map(|hold| event.context.display_name(hold.client));
    let reply = event.says().find_map(|said| match said {
        Memcached::Response { reply, .. } => Some(reply),
        Memcached::Request { .. } => None,
    });
    let nothing =
        || say!("There is no lock on {here} for {client} to release", "{here:#}上没有{client:#}的锁，无需释放");
    Some(match (command, reply?) {
        (Command::Add { .. }, Reply::Stored) => match other {
            Some(other) if was.is_some_and(|hold| event.believes(hold)) => say!(
                "{other}'s lock has expired on the server, so {client} acquires it while {other} still believes it is the holder",
                "{other:#}的锁已在服务端过期，{client:#}加锁成功；而{other:#}仍认为自己持有锁"
            ),
            Some(_) => say!(
                "The key has expired, so add stores {client}'s owner ID and acquires the lock",
                "键已过期：add 写入{client:#}的标识，加锁成功"
            ),
            None => say!(
                "The key does not exist, so add stores {client}'s owner ID and acquires the lock",
                "键不存在：add 写入{client:#}的标识，加锁成功"
            ),
        },
        (Command::Add { .. }, _) => match other {
            Some(other) => say!(
                "{other} holds the lock; memcached has no wait queue, so {client} must retry",
                "{other:#}持有锁；memcached 没有等待队列，{client:#}只能重试"
            ),
            None => say!(
                "The key already has {client}'s owner ID: its earlier add succeeded",
                "键的值已是{client:#}的标识：之前的 add 已成功"
            ),
        },
        (Command::Get { .. }, _) => say!("{client} reads the lock's owner ID", "{client:#}读取锁的持有者标识"),
        (Command::Gets { .. }, _) => say!(
            "{client} reads the owner ID and the CAS value, which changes on every write",
            "{client:#}读取持有者标识和 CAS 版本号；每次写入，版本号都会变"
        ),
        (Command::Cas { .. } | Command::DeleteUnique { .. }, Reply::Stored | Reply::Deleted) => {
            say!("The CAS value matches, so {client} releases the lock", "版本号一致，{client:#}释放锁")
        }
        (Command::Cas { .. } | Command::DeleteUnique { .. }, Reply::Exists) => match other {
            Some(other) => say!(
                "{other} acquired the lock after {client}'s gets: the CAS value differs, so cas fails",
                "{client:#}执行 gets 之后，锁已被{other:#}获取：版本号不匹配，释放失败"
            ),
            None => say!("The CAS value differs, so the item is unchanged", "版本号不符，键保持不变"),
        },
        (Command::Cas { .. } | Command::DeleteUnique { .. }, _) => nothing(),
        (Command::Delete { .. }, Reply::Deleted) => match other {
            Some(other) => say!(
                "{client} deletes {other}'s lock: delete does not check the owner",
                "delete 不校验持有者：{client:#}误删了{other:#}的锁"
            ),
            None => say!("{client} deletes the key: the lock is free", "{client:#}删除了键，锁已释放"),
        },
        (Command::Delete { .. }, _) => nothing(),
        (Command::Set { .. }, _) => return None,
    })
}

// -- At a client -----------------------------------------------------------------------------------------------------

fn on_response(event: &Event, reply: &Reply) -> Option<Text> {
    let here = event.context.display_name(event.node);
    let before = event.before()?;
    let after = event.after()?;
    Some(match (before.stage(), after.stage()) {
        (Stage::Releasing, Stage::Releasing) => say!(
            "{here} is still the owner, and deletes the key only if the CAS value is unchanged",
            "{here:#}仍是持有者，仅在版本号未变时删除键"
        ),
        (Stage::Releasing, _) => match reply {
            Reply::Stored | Reply::Deleted if before.recipe().releases_safely() => {
                say!("{here} has released the lock", "{here:#}已释放锁")
            }
            Reply::Deleted => say!(
                "{here} gets DELETED, but cannot tell whose lock it deleted",
                "{here:#}收到 DELETED，但无法得知删的是谁的锁"
            ),
            _ if left_behind(event) => say!(
                "{here} cannot find its lock and assumes it has been released, but the lock is still held on another server",
                "{here:#}查不到自己的锁，误以为锁已释放；其实锁在另一台服务器上"
            ),
            _ => event.nothing_released(before.recipe().repeats()),
        },
        _ => return event.progressed(),
    })
}

/// Whether any server still stores this client's lock.
fn left_behind(event: &Event) -> bool {
    let mut nodes = (0..event.context.after.len() as u8).map(NodeId);
    nodes.any(|node| holder(event.context.after, node).is_some_and(|hold| hold.client == event.node))
}

fn on_timeout(event: &Event) -> Option<Text> {
    let here = event.context.display_name(event.node);
    let before = event.before()?;
    let after = event.after()?;
    let server = |node: NodeId| event.context.display_name(node);
    let was = server(before.recipe().server());
    let is = server(after.recipe().server());
    Some(if was != is {
        say!(
            "{here} ejects {was} and fails over to {is}, which does not have the ejected server's keys",
            "{here:#}摘除{was:#}，切换到{is:#}，但新服务器上没有原来的数据"
        )
    } else {
        event.unanswered()
    })
}

// -- Faults ----------------------------------------------------------------------------------------------------------

fn on_fault(event: &Event) -> Option<Text> {
    let here = event.context.display_name(event.node);
    if event.holder_dies() {
        return Some(say!(
            "{here} crashes holding the lock: only a TTL can free it now",
            "{here:#}持锁时宕机：只能靠过期时间释放锁"
        ));
    }
    let holder = event.context.display_name(holder(event.context.before, event.node)?.client);
    let (server, _) = look::<Server<Message>>(&**event.context.after.get(event.node.index())?)?;
    match server.map(|server| server.memory().kept(LOCK).is_some()) {
        Some(true) => None,
        Some(false) => Some(say!(
            "Low on memory, {here} evicts the lock without notifying its holder, {holder}",
            "{here:#}内存不足，淘汰了这把锁；持有者{holder:#}并不知情"
        )),
        None => Some(say!(
            "{holder}'s lock is lost: {here} crashes and has no persistence",
            "{here:#}宕机且没有持久化，{holder:#}的锁丢失"
        )),
    }
}
