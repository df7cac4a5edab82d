//! The panel that shows each disk's value and version.

use super::properties::{StoredReplica, display_name, replicas};
use super::replica::Tag;
use super::settings::{Settings, Strategy};
use faultline_protocol::prelude::*;

pub(super) fn disks(view: &View, settings: &Settings) -> Panel {
    let mailbox = |StoredReplica { node, disk, .. }| {
        let version = disk.content.version.map(|version| (version.value, tag(view, version.tag, settings.strategy)));
        let siblings = disk.content.siblings.versions().iter().map(|(dot, value)| {
            let server = display_name(view, dot.replica);
            let counter = dot.counter;
            (*value, say!("{server}, write {counter}", "{server:#}的第 {counter} 次写入"))
        });
        let letter =
            |(value, state): (u32, Text)| QueuedMessage { name: value.to_string(), state, kind: StatusKind::Holding };
        Mailbox {
            node,
            name: Text::new("Replica", "副本"),
            letters: version.into_iter().chain(siblings).map(letter).collect(),
        }
    };
    let boxes = replicas(view).into_iter().map(mailbox).collect();
    Panel::Mailboxes(Mailboxes { title: Text::new("Values on disk", "已落盘的值"), boxes })
}

fn tag(view: &View, Tag { epoch, number, writer }: Tag, strategy: Strategy) -> Text {
    match (strategy, writer.map(|writer| display_name(view, writer))) {
        (Strategy::LastWrite, _) => {
            let millis = number / 1_000;
            say!("timestamp {millis} ms", "时间戳 {millis} ms")
        }
        (Strategy::Lease, _) => say!("epoch {epoch}, version {number}", "任期 {epoch}，版本 {number}"),
        (Strategy::Majority | Strategy::WriteBack, Some(writer)) => {
            say!("version ({number}, {writer})", "版本（{number}，{writer:#}）")
        }
        _ => say!("version {number}", "版本 {number}"),
    }
}
