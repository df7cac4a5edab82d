//! State cards and message labels: the lock's item at each memcached, and the server that each client uses.

use super::recipe::AddState;
use super::settings::Settings;
use super::{MemcachedLock, servers};
use crate::components::locking::Probe;
use crate::components::locking::cards::{self, Grant};
use crate::components::locking::labels::{explained, owner};
use faultline_components::memcached::message::Message;
use faultline_components::memcached::{Command, Reply};
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    let grant = |(node, held): (NodeId, Option<Option<_>>)| Some(Grant::new(view, node, held??));
    let grants: Vec<Grant> = servers(view).filter_map(grant).collect();
    let cards = cards::cards::<AddState>(context, Some(&grants), settings.fencing, &|node| {
        let grant = servers(view).find(|(server, _)| *server == node).and_then(grant);
        cards::key_server::<AddState>(context, node, grant, None, settings.lease)
    });
    let with_server = |(card, node): (Card, NodeId)| {
        if node.0 >= settings.clients || settings.servers == 1 {
            return card;
        }
        let server = MemcachedLock::client(view, node).map(|client| context.display_name(client.recipe().server()));
        card.optional(Text::new("server", "所用服务器"), server)
    };
    cards.into_iter().zip(view.nodes()).map(with_server).collect()
}

pub(super) fn label(message: &Message, request: Option<&Message>, context: &EventContext) -> MessageLabel {
    let word = |word| MessageLabel::of(Text::same(word));
    match message {
        Message::Request { command, .. } => {
            let (long, short) = match command {
                Command::Add { expires: 0, .. } => (Text::new("add lock, no TTL", "add lock，无 TTL"), "add"),
                Command::Add { expires, .. } => (say!("add lock, TTL {expires} s", "add lock，TTL {expires} s"), "add"),
                Command::Cas { .. } => (Text::new("cas lock, expire now", "cas lock，立即过期"), "cas"),
                Command::DeleteUnique { .. } => (Text::new("md lock, if unchanged", "md lock，条件删除"), "md"),
                _ => (literal(format_args!("{} lock", message.kind())), message.kind()),
            };
            MessageLabel::new(long, Text::same(short))
        }
        Message::Response { reply, .. } => match (reply, request) {
            (Reply::Stored, Some(Message::Request { command: Command::Add { .. }, .. })) => {
                explained("STORED", &Text::new("acquired", "加锁成功"))
            }
            (Reply::Stored, Some(_)) => explained("STORED", &Text::new("released", "已释放")),
            (Reply::Stored, None) => word("STORED"),
            (Reply::NotStored, _) => explained("NOT_STORED", &Text::new("taken", "已被占用")),
            (Reply::Exists, _) => explained("EXISTS", &Text::new("not owner", "非持有者")),
            (Reply::NotFound, _) => word("NOT_FOUND"),
            (Reply::Deleted, _) => word("DELETED"),
            (Reply::Miss, _) => explained("END", &Text::new("no such key", "键不存在")),
            (Reply::Value(value) | Reply::ValueWithUnique(value, _), _) => {
                owner(value, context).unwrap_or_else(|| word("VALUE"))
            }
        },
    }
}
