//! Panels of where each session is stored and of each server's load.

use super::balancer::Balancer;
use super::browser::Browser;
use super::cards::items;
use super::properties::Store;
use super::server::{DENIED, ReplicaRole, Server};
use super::session::{Holds, Session};
use super::settings::{Settings, Storage};
use faultline_protocol::prelude::*;

pub(super) fn panels(view: &View, world: &World, settings: &Settings) -> Vec<Panel> {
    let mut boxes: Vec<Mailbox> = match settings.storage {
        Storage::Token => (1..=settings.users).map(|user| cookie(view, world, settings, user)).collect(),
        Storage::Container | Storage::Above if !settings.local_copy => Vec::new(),
        _ => settings.server_indices().map(|index| memory(view, world, settings, index)).collect(),
    };
    boxes.extend(settings.store().and_then(|node| store(view, world, settings, node)));
    let title = Text::new("Where sessions are stored", "会话存储位置");
    vec![Panel::Mailboxes(Mailboxes { title, boxes }), Panel::Loads(loads(world, settings))]
}

/// A session's row: its owner and item count, followed by `what`.
fn queued_message(name: String, user: &Text, session: Session, what: &Text, kind: StatusKind) -> QueuedMessage {
    let items = items(session.contents.count());
    QueuedMessage { name, state: say!("{user}, {items}{what}", "{user:#}，{items:#}{what:#}"), kind }
}

/// A user's cookie, if it holds the session.
fn cookie(view: &View, world: &World, settings: &Settings, user: u8) -> Mailbox {
    let node = settings.browser(user);
    let browser = look::<Browser>(&*world.nodes()[node.index()]).and_then(|(browser, _)| browser);
    let token = browser.and_then(Browser::cookie).and_then(|cookie| match &cookie.holds {
        Holds::Token(token) => Some(token),
        Holds::Identifier(_) => None,
    });
    let letters = token.map(|token| {
        let bytes = token.bytes;
        let what = say!(", {bytes} bytes", "，{bytes} 字节");
        queued_message(
            token.id.to_string(),
            &settings.user_name(view, token.session.user),
            token.session,
            &what,
            StatusKind::Holding,
        )
    });
    Mailbox { node, name: Text::new("Cookie", "Cookie"), letters: letters.into_iter().collect() }
}

/// The sessions in a server's memory.
fn memory(view: &View, world: &World, settings: &Settings, index: u8) -> Mailbox {
    let node = settings.server(index);
    let server = look::<Server>(&*world.nodes()[node.index()]).and_then(|(server, _)| server);
    let letters = server.into_iter().flat_map(Server::sessions).map(|(id, kept)| {
        let (what, kind) = match (settings.storage, kept.role) {
            (Storage::Backup, ReplicaRole::Primary { .. }) => (Text::new(", primary", "，主副本"), StatusKind::Holding),
            (Storage::Backup, ReplicaRole::Backup { .. }) => (Text::new(", backup", "，备份"), StatusKind::Idle),
            (Storage::Container, _) => (Text::new(", local cache", "，本地缓存"), StatusKind::Idle),
            _ => (Text::new("", ""), StatusKind::Holding),
        };
        queued_message(id.to_string(), &settings.user_name(view, kept.session.user), kept.session, &what, kind)
    });
    Mailbox { node, name: Text::new("Memory", "内存"), letters: letters.collect() }
}

/// The sessions and revoked tokens in Redis.
fn store(view: &View, world: &World, settings: &Settings, node: NodeId) -> Option<Mailbox> {
    let (store, disk) = look::<Store>(&*world.nodes()[node.index()])?;
    let keys = store.map_or(disk.keys(), Store::keys);
    let letters = keys.all().map(|(key, entry)| match Session::stored(&entry.value) {
        _ if key.starts_with(DENIED) => QueuedMessage {
            name: key[DENIED.len()..].to_owned(),
            state: Text::new("revoked", "已吊销"),
            kind: StatusKind::Decided(Outcome::Abort),
        },
        Some(session) => queued_message(
            key.rsplit(':').next().unwrap_or("").to_owned(),
            &settings.user_name(view, session.user),
            session,
            &Text::new("", ""),
            StatusKind::Holding,
        ),
        None => QueuedMessage {
            name: key.to_string(),
            state: Text::new("partial session", "只剩部分字段"),
            kind: StatusKind::Idle,
        },
    });
    Some(Mailbox { node, name: Text::new("Redis", "Redis"), letters: letters.collect() })
}

fn loads(world: &World, settings: &Settings) -> Loads {
    let node = settings.balancer();
    let balancer = look::<Balancer>(&*world.nodes()[node.index()]).and_then(|(balancer, _)| balancer);
    let load = |index: u8| {
        let (requests, in_flight) = balancer.map_or((0, 0), |balancer| balancer.load(index));
        let available = balancer.is_some_and(|balancer| balancer.is_available(index));
        Load { node: settings.server(index), available, requests, in_flight, waiting: 0 }
    };
    Loads { title: Text::new("Requests", "请求"), nodes: settings.server_indices().map(load).collect() }
}
