//! Panels: each generator's latest IDs, and their distribution over shards.

use super::id::Id;
use super::message::Message;
use super::settings::Settings;
use super::shards::Spread;
use faultline_protocol::prelude::*;

/// The maximum numbers of IDs per generator and of shards shown.
const IDS_SHOWN: usize = 6;
const SHARDS_SHOWN: usize = 8;

/// An issued ID.
#[derive(Clone, Copy)]
pub(super) struct IssuedId {
    pub by: NodeId,
    pub request: u32,
    pub id: Id,
}

/// All IDs issued up to and including this event, in order.
pub(super) fn issued(context: &EventContext) -> Vec<IssuedId> {
    let last = context.trace.events[context.event as usize] + context.effects().len() as u32;
    let sent = context.trace.messages.iter().take_while(|message| message.sent <= last);
    sent.filter_map(|message| match *message.payload.get()? {
        Message::Issued { request, id } => Some(IssuedId { by: message.name.from, request, id }),
        _ => None,
    })
    .collect()
}

pub(super) fn panels(context: &EventContext, settings: &Settings) -> Vec<Panel> {
    let all = issued(context);
    let generators = (0..settings.generator_count()).map(|index| settings.generator(index));
    let mut boxes: Vec<Mailbox> = generators.map(|node| latest(node, &all, settings)).collect();
    if settings.fills_shards() {
        boxes.insert(0, shards(&all, settings));
    }
    vec![Panel::Mailboxes(Mailboxes { title: Text::new("Issued IDs", "已发出的 ID"), boxes })]
}

fn latest(node: NodeId, all: &[IssuedId], settings: &Settings) -> Mailbox {
    let letter = |&IssuedId { request, id, .. }: &IssuedId| {
        let (state, kind) = match all.iter().filter(|other| other.id == id).count() {
            1 => (say!("order {request}", "订单 {request}"), StatusKind::Idle),
            _ => (say!("order {request}, duplicate", "订单 {request}，重复"), StatusKind::Decided(Outcome::Abort)),
        };
        QueuedMessage { name: id.short(), state, kind }
    };
    let mut letters: Vec<QueuedMessage> =
        all.iter().rev().filter(|id| id.by == node).take(IDS_SHOWN).map(letter).collect();
    letters.reverse();
    let name = if settings.strategy.reads_clock() {
        Text::new("Latest IDs (ms·worker·sequence)", "最近的 ID（毫秒·机器号·序列号）")
    } else {
        Text::new("Latest IDs", "最近的 ID")
    };
    Mailbox { node, name, letters }
}

fn shards(all: &[IssuedId], settings: &Settings) -> Mailbox {
    let shards = settings.shards;
    let mut spread = Spread::new(shards);
    for issued in all.iter() {
        spread.add(issued.id);
    }
    let letter = |(shard, &count): (usize, &u32)| QueuedMessage {
        name: format!("{shard}"),
        state: say!("IDs: {count}", "{count} 个"),
        kind: if count * shards > 2 * spread.total { StatusKind::Holding } else { StatusKind::Idle },
    };
    let name = if shards as usize > SHARDS_SHOWN {
        say!("First few shards (ID mod {shards})", "前几个分片（ID 对 {shards} 取模）")
    } else {
        say!("Shards (ID mod {shards})", "分片（ID 对 {shards} 取模）")
    };
    Mailbox {
        node: NodeId(0),
        name,
        letters: spread.counts.iter().enumerate().take(SHARDS_SHOWN).map(letter).collect(),
    }
}
