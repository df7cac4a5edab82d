//! Narration of Redis commands, at the server and at the instance that sends them.

use super::super::Redis as Server;
use super::super::message::Message;
use super::super::redis_value::RedisValue;
use faultline_components::redis::{Command, Reply, message::Message as Redis};
use faultline_protocol::prelude::*;

/// The server executes a command.
pub(super) fn executes(context: &EventContext, command: &Command, here: &Text) -> Option<Text> {
    let Message::Redis(Redis::Response { reply, .. }) = context.sent::<Message>().next()?.1 else { return None };
    let (before, _) = context.ran::<Server>()?;
    let ttl = command.lease().map(Span::short);
    Some(match (command, reply, ttl) {
        (Command::Set { key, only_new: true, .. }, Reply::Ok, Some(_)) if before.keys().kept(key).is_some() => {
            say!("The key has expired on {here}, so SET NX succeeds again", "{here:#}上的键已经过期，SET NX 再次成功")
        }
        (Command::Set { only_new: true, .. }, Reply::Ok, Some(ttl)) => say!(
            "{here} doesn't have the key, so SET NX marks it “in progress” for {ttl}",
            "{here:#}上没有这个键，SET NX 把它标记为“处理中”，TTL 为 {ttl}"
        ),
        (Command::Set { .. }, Reply::Ok, Some(ttl)) => say!(
            "{here} stores the response with a TTL of {ttl}, without waiting for a replica",
            "{here:#}保存响应，TTL 为 {ttl}，不等从库确认就返回"
        ),
        (Command::Set { .. }, Reply::Ok, None) if context.sends("replicate") => say!(
            "{here} stores the key and returns OK before replicating it",
            "{here:#}写入该键，不等从库收到就返回 OK"
        ),
        (Command::Set { .. }, Reply::Nil, _) => {
            say!("The key already exists on {here}, so SET NX fails", "{here:#}上已有这个键，SET NX 失败")
        }
        (Command::Get { .. }, Reply::Text(text), _) => match RedisValue::decode(text)?.response() {
            Some(_) => say!("{here} returns the stored response", "{here:#}返回保存的响应"),
            None => say!("On {here} the key is still “in progress”", "{here:#}上的键仍是“处理中”"),
        },
        (Command::Get { .. }, Reply::Nil, _) => say!("{here} no longer has the key", "{here:#}上已不存在该键"),
        (Command::Eval(_), Reply::Integer(0), _) => say!(
            "This request no longer owns the claim, so {here} deletes nothing",
            "占位已不属于这个请求，{here:#}不删除这个键"
        ),
        (_, Reply::Integer(1), _) => {
            say!("{here} deletes the key, so a retry will start over", "{here:#}删除这个键，重试将从头执行")
        }
        _ => return None,
    })
}

/// An instance sends a command in response to `received`.
pub(super) fn sends(received: &Message, command: &Command, here: &Text) -> Option<Text> {
    Some(match (received, command) {
        (Message::Request(_), _) => {
            say!("{here} tries to claim the key in Redis with SET NX", "{here:#}尝试用 SET NX 在 Redis 里占位")
        }
        (_, Command::Set { only_new: true, .. }) => {
            say!("The key no longer exists, so {here} retries SET NX", "键已不存在，{here:#}重试 SET NX")
        }
        (_, Command::Set { .. }) => say!(
            "The charge succeeded, so {here} asks Redis to store the response",
            "扣款成功，{here:#}请求 Redis 保存响应"
        ),
        (_, Command::Get { .. }) => {
            say!("SET NX fails, so {here} reads the key's value", "SET NX 失败，{here:#}读取键的值")
        }
        _ => return None,
    })
}
