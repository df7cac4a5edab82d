//! Each browser's cookie, and the sessions that each server or Redis holds.

use super::browser::Browser;
use super::cards::items;
use super::properties::Store;
use super::server::{DENIED, ReplicaRole, Server};
use super::session::{Holds, Session};
use super::settings::{Settings, Storage};
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::{Item, Mark, Section};
use std::fmt::Display;

const SESSIONS: Text = Text::new("sessions", "会话");

pub(super) fn of(context: &EventContext, world: &World, settings: &Settings) -> Panel {
    let view = context.view();
    let table = |node, title, rows| Section::bounded_table(node, title, rows, settings.users);
    let mut sections: Vec<Section> = view.all().map(|(node, browser)| cookie(node, browser)).collect();

    for (node, server) in view.all::<Server>() {
        let kept = server.into_iter().flat_map(Server::sessions).map(|(id, kept)| match kept.role {
            ReplicaRole::Backup { .. } if settings.storage == Storage::Backup => {
                Item::new(named(id), Text::new("backup", "备份"), Mark::Finished)
            }
            _ => session(id, kept.session),
        });
        sections.push(match settings.storage {
            Storage::Token => Section::record(node, Text::new("stateless", "无状态"), Vec::new()),
            Storage::Container | Storage::Above if settings.local_copy => {
                table(node, Text::new("local cache", "本地缓存"), kept.collect())
            }
            Storage::Container | Storage::Above => Section::record(node, Text::new("stateless", "无状态"), Vec::new()),
            _ => table(node, SESSIONS, kept.collect()),
        });
    }

    if let Some((node, (store, disk))) = settings.store().and_then(|node| Some((node, view.node::<Store>(node)?))) {
        let keys = store.map_or(disk.keys(), Store::keys);
        let now = world.clock(node).wall(view.step.at);
        let rows = keys.all().filter(|(key, _)| keys.get(key, now).is_some()).map(|(key, entry)| {
            let id = key.rsplit(':').next().unwrap_or_default();
            match Session::stored(&entry.value) {
                _ if key.starts_with(DENIED) => Item::new(named(id), Text::new("revoked", "已吊销"), Mark::Finished),
                Some(stored) => session(id, stored),
                None => Item::new(named(id), Text::new("partial", "残缺"), Mark::Wrong),
            }
        });
        sections.push(table(node, SESSIONS, rows.collect()));
    }
    Panel::Contents(sections)
}

fn named(id: impl Display) -> Text {
    literal(format_args!("#{id}"))
}

fn session(id: impl Display, session: Session) -> Item {
    Item::new(named(id), items(session.contents.count()), Mark::Value)
}

fn cookie(node: NodeId, browser: Option<&Browser>) -> Section {
    let label = Text::new("session ID", "会话 ID");
    let item = match browser.and_then(Browser::cookie).map(|cookie| &cookie.holds) {
        Some(Holds::Identifier(id)) => Item::new(label, named(id), Mark::Value),
        Some(Holds::Token(token)) => {
            Item::new(Text::new("token", "令牌"), items(token.session.contents.count()), Mark::Value)
        }
        None => Item::blank(label),
    };
    Section::record(node, Text::new("cookie", "Cookie"), vec![item])
}
