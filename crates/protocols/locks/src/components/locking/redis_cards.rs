//! The card of a Redis server that stores a lock, and the labels of its messages.

use super::Held;
use super::cards::{Grant, key_server};
use super::labels::{explained, owner};
use super::message::Message;
use super::recipe::Recipe;
use super::redis_key::{self, LOCK};
use faultline_components::redis::log::{Persistence, Record};
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::script::Script;
use faultline_components::redis::server::Server;
use faultline_components::redis::{Command, Keys, Reply, Value};
use faultline_components::timing::clock;
use faultline_protocol::prelude::*;

/// The keys of the Redis at a node; while it is down, those on its disk.
pub fn keys<'a, R: Recipe<Service = Redis>>(view: &View<'a>, node: NodeId) -> Option<&'a Keys> {
    let (server, disk) = view.node::<Server<Message<R>>>(node)?;
    Some(server.map_or(disk.keys(), Server::keys))
}

/// The lock among a server's keys, unless it has expired.
pub fn grant(view: &View, node: NodeId, keys: &Keys) -> Option<Grant> {
    let now = clock(view, node).wall(view.step.at);
    let entry = keys.get(LOCK, now)?;
    let held = Held { hold: redis_key::owner(entry)?, left: entry.expires.map(|expires| expires.since(now)) };
    Some(Grant::new(view, node, held))
}

pub fn card<R: Recipe<Service = Redis>>(
    context: &EventContext,
    node: NodeId,
    lease: Span,
    persistence: Persistence,
) -> Card {
    let view = &context.view();
    let Some((server, disk)) = view.node::<Server<Message<R>>>(node) else { return Card::default() };
    let keys = server.map_or(disk.keys(), Server::keys);
    let reentries = keys.kept(LOCK).and_then(|entry| match &entry.value {
        Value::Hash(counts) => counts.values().find(|count| **count > 1),
        Value::Text(_) => None,
    });
    let remark = reentries.map(|count| say!("count {count}", "计数 {count}"));
    let mut card = key_server::<R>(context, node, grant(view, node, keys), remark, lease);
    if persistence != Persistence::None {
        let durable = grant(view, node, disk.keys()).map(|grant| context.display_name(grant.hold.client));
        card = card.optional(Text::new("on disk", "已落盘"), durable);
    }
    if server.is_some_and(Server::is_full) && card.band.is_none() {
        let label = Text::new("memory full: rejects locks", "内存已满，拒绝加锁");
        card.band = Some(Band::new(BandKind::Waiting, label, Text::same("OOM")));
    }
    card
}

pub fn label(message: &Redis, request: Option<&Redis>, context: &EventContext) -> MessageLabel {
    match message {
        Redis::Request { command, .. } => command_label(command).unwrap_or_else(|| by_kind(message)),
        Redis::Response { reply, .. } => match request {
            Some(Redis::Request { command, .. }) => reply_label(command, reply, context),
            _ => None,
        }
        .unwrap_or_else(|| MessageLabel::of(raw(reply))),
        Redis::Published { .. } => {
            MessageLabel::new(Text::new("release notification", "通知：锁已释放"), Text::new("lock free", "锁已释放"))
        }
        Redis::Changed { record } => {
            let short = Text::new("replicate", "复制");
            let long = match record {
                Record::Put { key, .. } if &**key == LOCK => Text::new("replicate lock", "复制 lock"),
                Record::Delete { key } if &**key == LOCK => Text::new("replicate DEL lock", "复制 DEL lock"),
                _ => short.clone(),
            };
            MessageLabel::new(long, short)
        }
        Redis::Promoted => MessageLabel::of(Text::new("new primary", "新主库")),
        Redis::Follow => MessageLabel::of(Text::same("REPLICAOF")),
        Redis::Synchronise => MessageLabel::routine(Text::same("PSYNC")),
        Redis::Everything { .. } => MessageLabel::routine(Text::new("full sync", "全量同步")),
        Redis::GetAck { .. } => MessageLabel::routine(Text::same("GETACK")),
        Redis::ThisFar { .. } => MessageLabel::routine(Text::same("ACK")),
    }
}

/// A command's name without its arguments.
fn by_kind(message: &Redis) -> MessageLabel {
    MessageLabel::of(literal(message.kind().to_ascii_uppercase()))
}

fn command_label(command: &Command) -> Option<MessageLabel> {
    let acquire = Text::new("acquire", "加锁");
    let (long, short) = match command {
        Command::Set { expires_ms: Some(ttl), .. } => {
            (literal(format_args!("SET lock NX PX {ttl}")), Text::same("SET NX"))
        }
        Command::Set { .. } => (Text::same("SET lock NX"), Text::same("SET NX")),
        Command::Get { key } => (literal(format_args!("GET {key}")), Text::same("GET")),
        Command::Del { .. } => (Text::same("DEL lock"), Text::same("DEL")),
        Command::Pexpire { milliseconds, .. } => {
            (literal(format_args!("PEXPIRE lock {milliseconds}")), Text::same("PEXPIRE"))
        }
        Command::Wait { replicas, milliseconds } => {
            (literal(format_args!("WAIT {replicas} {milliseconds}")), Text::same("WAIT"))
        }
        Command::Eval(Script::Enter { counter: None, .. }) => (Text::same("EVAL lock"), acquire),
        Command::Eval(Script::Enter { .. } | Script::SetWithFence { .. }) => (Text::same("EVAL lock + INCR"), acquire),
        Command::Eval(Script::DeleteIfMine { .. } | Script::Leave { .. }) => {
            (Text::same("EVAL unlock"), Text::new("unlock", "解锁"))
        }
        Command::Eval(Script::ExpireIfMine { .. } | Script::Renew { .. }) => {
            (Text::same("EVAL renew"), Text::new("renew", "续期"))
        }
        _ => return None,
    };
    Some(MessageLabel::new(long, short))
}

fn reply_label(command: &Command, reply: &Reply, context: &EventContext) -> Option<MessageLabel> {
    use Command::Eval;
    let acquired = Text::new("acquired", "加锁成功");
    let not_yours = Text::new("not owner", "非持有者");
    let (word, meaning) = match (command, reply) {
        (Command::Set { .. }, Reply::Ok) => ("OK", acquired),
        (Eval(Script::Enter { .. }), Reply::Nil) => ("nil", acquired),
        (Command::Set { .. } | Eval(Script::SetWithFence { .. }), Reply::Nil) => {
            ("nil", Text::new("taken", "已被占用"))
        }
        (Eval(Script::Enter { .. }), Reply::Integer(_)) => ("PTTL", Text::new("taken", "已被占用")),
        (Eval(Script::SetWithFence { .. }), Reply::Integer(_)) | (_, Reply::Text(_)) => {
            let value = raw(reply);
            return owner(&value.en, context)
                .or_else(|| Some(MessageLabel::of(literal(format_args!("token {value}")))));
        }
        (Command::Del { .. }, Reply::Integer(1)) => ("1", Text::new("deleted", "已删除")),
        (Command::Del { .. } | Command::Pexpire { .. }, Reply::Integer(0)) => {
            ("0", Text::new("no such key", "键不存在"))
        }
        (Command::Pexpire { .. }, Reply::Integer(1)) => ("1", Text::new("TTL set", "已设置 TTL")),
        (Eval(Script::DeleteIfMine { .. } | Script::Leave { .. }), Reply::Integer(1)) => {
            ("1", Text::new("released", "已释放"))
        }
        (Eval(Script::Leave { .. }), Reply::Integer(0)) => ("0", Text::new("still held", "仍被持有")),
        (Eval(Script::Leave { .. }), Reply::Nil) => ("nil", not_yours),
        (Eval(_), Reply::Integer(1)) => ("1", Text::new("renewed", "已续期")),
        (Eval(_), Reply::Integer(0)) => ("0", not_yours),
        (Command::Wait { .. }, Reply::Integer(0)) => ("0", Text::new("not replicated", "从库未收到")),
        (Command::Wait { .. }, Reply::Integer(1)) => ("1", Text::new("replicated", "从库已收到")),
        (Command::Subscribe { .. } | Command::Unsubscribe { .. }, Reply::Integer(_)) => {
            return Some(MessageLabel::of(Text::same("OK")));
        }
        _ => return None,
    };
    let label = explained(word, &meaning);
    // A lone digit would read as a serial number, and Redisson's nil as a refusal.
    let is_clear = matches!(command, Command::Set { .. } | Eval(Script::SetWithFence { .. }));
    Some(if is_clear { label } else { MessageLabel { short: meaning, ..label } })
}

/// A reply as Redis sends it; of an error, only the code.
fn raw(reply: &Reply) -> Text {
    match reply {
        Reply::Ok | Reply::Fields(_) => Text::same("OK"),
        Reply::Nil => Text::same("nil"),
        Reply::Integer(number) => literal(number),
        Reply::Text(text) => literal(text),
        Reply::Failed(failure) => {
            literal(format_args!("-{}", failure.sentence().split(' ').next().unwrap_or_default()))
        }
    }
}
