//! The panel of database rows, indexed documents and searchable documents.

use super::index::Index;
use super::properties::history;
use super::settings::{DATABASE, Settings};
use super::shard::{Content, Operation, Shard};
use super::tables::{Document, Product, Products};
use faultline_protocol::prelude::*;

pub(super) fn panels(view: &View, settings: &Settings) -> Vec<Panel> {
    let Some(tables) = history(view, settings).pop() else { return Vec::new() };
    let rows =
        tables.documents().map(|document| queued_message(document.product.id, described(document), StatusKind::Idle));
    let mut boxes =
        vec![Mailbox { node: DATABASE, name: Text::new("Rows", "数据库记录"), letters: rows.collect() }];
    for node in (0..=settings.replicas).map(|position| settings.copy(position)) {
        let Some((index, disk)) = view.node::<Index>(node) else { continue };
        let shard = index.map_or_else(|| Shard::recovered(settings, &disk.translog), |index| index.shard().clone());
        let letters = shard.latest().map(|operation| stored(operation, &tables)).collect();
        boxes.push(Mailbox { node, name: Text::new("Written", "已写入"), letters });
        if index.is_some_and(Index::is_primary) {
            let found = shard.searchable().filter(|operation| operation.document().is_some());
            let letters = found.map(|operation| stored(operation, &tables)).collect();
            boxes.push(Mailbox { node, name: Text::new("Searchable", "可搜到"), letters });
        }
    }
    vec![Panel::Mailboxes(Mailboxes { title: Text::new("Rows and documents", "记录与文档"), boxes })]
}

fn stored(operation: &Operation, tables: &Products) -> QueuedMessage {
    let Operation { id, version, content, .. } = *operation;
    let state = match content {
        Content::Document(document) => described(document),
        Content::Marked => say!("v{version}: soft-deleted", "v{version}：已逻辑删除"),
        Content::Deleted(_) => say!("v{version}: deleted", "v{version}：已删除"),
    };
    queued_message(
        id,
        state,
        if operation.document() == tables.document(id) { StatusKind::Idle } else { StatusKind::Waiting },
    )
}

fn queued_message(id: u8, state: Text, kind: StatusKind) -> QueuedMessage {
    QueuedMessage { name: format!("#{id}"), state, kind }
}

fn described(Document { product: Product { version, price, stock, .. }, category }: Document) -> Text {
    let name = category.name();
    say!("v{version}: price {price}, stock {stock}, {name}", "v{version}：价格 {price}，库存 {stock}，{}", name.zh)
}
