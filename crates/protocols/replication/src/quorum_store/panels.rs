//! Panels: the client history and each node's disk.

use super::disk::Disk;
use super::message::Message;
use super::server::Server;
use super::settings::Settings;
use super::versions::Versions;
use crate::components::register;
use faultline_protocol::prelude::*;

pub(super) fn panels(context: &EventContext, settings: &Settings) -> Vec<Panel> {
    let view = context.view();
    let mailbox = |node| {
        let (_, disk) = view.node::<Server>(node)?;
        Some(Mailbox { node, name: Text::new("On disk", "磁盘上"), letters: entries(disk, context) })
    };
    let boxes = settings.all_servers().filter_map(mailbox).collect();
    let disks =
        Panel::Mailboxes(Mailboxes { title: Text::new("Versions and hints", "各节点的版本与 hint"), boxes });
    let history = settings.has_short_history().then(|| Panel::History(register::history::<Message>(context)));
    history.into_iter().chain([disks]).collect()
}

fn entries(disk: &Disk, context: &EventContext) -> Vec<QueuedMessage> {
    let version = |value: Option<u32>, state: Text| match value {
        Some(value) => QueuedMessage { name: value.to_string(), state, kind: StatusKind::Decided(Outcome::Commit) },
        None => QueuedMessage {
            name: "†".into(),
            state: say!("tombstone, {state}", "墓碑，{}", state.zh),
            kind: StatusKind::Decided(Outcome::Abort),
        },
    };
    let mut entries = match &disk.versions {
        Versions::Nothing => Vec::new(),
        Versions::Last(cell) => {
            let stamp = clock_reading(cell.stamp);
            vec![version(cell.value, say!("timestamp {stamp}", "时间戳 {stamp}"))]
        }
        Versions::Concurrent(siblings) => (siblings.versions().iter())
            .map(|(dot, value)| {
                let server = context.name(dot.replica);
                let counter = dot.counter;
                version(*value, say!("version {server}:{counter}", "版本 {server}:{counter}"))
            })
            .collect(),
    };
    entries.extend(disk.hints.iter().map(|(replica, hint)| {
        let replica = context.display_name(*replica);
        let name = if hint.versions.is_tombstone() { "†".into() } else { hint.versions.told().en.into_owned() };
        QueuedMessage { name, state: say!("hint for {replica}", "给{replica:#}的 hint"), kind: StatusKind::Waiting }
    }));
    entries
}

/// Formats a timestamp: `11 ms`, `−4.99 s`.
pub(super) fn clock_reading(stamp: WallTime) -> String {
    let sign = if stamp.as_micros() < 0 { "−" } else { "" };
    format!("{sign}{}", Span::micros(stamp.as_micros().unsigned_abs()).short())
}
