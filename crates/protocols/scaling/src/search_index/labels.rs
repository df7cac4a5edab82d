//! Message labels, and the short form of a document that labels and cards share.

use super::master::Routing;
use super::message::{Message, Reply, Request, Statement};
use super::plans::Plan;
use super::settings::Settings;
use super::shard::{Body, Condition};
use super::tables::{Document, Product, Row};
use crate::cards::joined;
use faultline_components::store::{self, Query, Response, Write};
use faultline_protocol::prelude::*;

const PRICE: Text = Text::new("price", "价格");
const CATEGORY: Text = Text::new("category", "分类");

/// The product that the workload edits.
pub(super) fn product_shown(settings: &Settings) -> u8 {
    if matches!(settings.plan, Plan::SaveAndLook | Plan::Rollback) { settings.products + 1 } else { 1 }
}

/// The column that the workload changes.
pub(super) fn attribute(settings: &Settings) -> Text {
    if settings.plan == Plan::Rename { CATEGORY } else { PRICE }
}

pub(super) fn value(document: Document, settings: &Settings) -> Text {
    if settings.plan == Plan::Rename { document.category.name() } else { literal(document.product.price) }
}

pub(super) fn price(product: Product) -> Text {
    joined(&PRICE, " = ", &literal(product.price))
}

fn stock(Product { stock, .. }: Product) -> Text {
    say!("stock = {stock}", "库存 = {stock}")
}

pub(super) fn described(document: Document, settings: &Settings) -> Text {
    if settings.plan == Plan::Rename { document.category.name() } else { price(document.product) }
}

/// The columns shown for a write of this row.
fn row(product: Product, settings: &Settings) -> Text {
    match settings.plan {
        Plan::PriceAndStock => joined(&price(product), ", ", &stock(product)),
        _ => price(product),
    }
}

fn plain(en: &'static str, zh: &'static str) -> MessageLabel {
    MessageLabel::of(Text::new(en, zh))
}

fn with(short: Text, content: &Text) -> MessageLabel {
    MessageLabel::new(joined(&short, " ", content), short)
}

pub(super) fn label(message: &Message, context: &EventContext, settings: &Settings) -> MessageLabel {
    let primary = |routing: &Routing| {
        let short = Text::new("primary", "主分片");
        let name = context.display_name(routing.primary);
        MessageLabel::new(joined(&short, " = ", &name), short)
    };
    match message {
        Message::Request { request, .. } => request_label(*request, settings),
        Message::Reply { reply, .. } => match reply {
            Reply::Written { forced_refresh: true, .. } => {
                with(Text::same("OK"), &Text::new("(refreshed)", "（已刷新）"))
            }
            Reply::Written { .. } => plain("OK", "OK"),
            Reply::Conflict => MessageLabel::new(Text::new("409 version conflict", "409 版本冲突"), Text::same("409")),
            Reply::Hits(hits) => found(hits.iter().find(|hit| hit.product.id == product_shown(settings)), settings),
            Reply::Document(document) => found(document.as_ref(), settings),
        },
        Message::Replicate(operation) => {
            let content = operation.document().map_or(Text::same("DELETE"), |document| described(document, settings));
            with(Text::new("replicate", "复制"), &content)
        }
        Message::Replicated(_) => plain("ack", "ack"),
        Message::StaleTerm(_) => plain("stale term", "任期已过期"),
        Message::FailReplica { .. } => MessageLabel::new(
            Text::new("mark replica out of sync", "把副本移出同步集合"),
            Text::new("fail shard", "移除副本"),
        ),
        Message::WhoLeads => plain("find primary", "查询主分片"),
        Message::Routing(routing) if routing.term == 1 && routing.replica.is_none() => {
            MessageLabel::new(Text::new("replica out of sync", "副本已移出同步集合"), Text::new("removed", "已移除"))
        }
        Message::Routing(routing) => primary(routing),
        Message::Store(message) => database_label(message, settings),
    }
}

fn found(document: Option<&Document>, settings: &Settings) -> MessageLabel {
    let Some(document) = document else { return plain("not found", "搜不到") };
    MessageLabel::new(described(*document, settings), value(*document, settings))
}

fn request_label(request: Request, settings: &Settings) -> MessageLabel {
    let (id, body, condition) = match request {
        Request::Write { id, body, condition } => (id, body, condition),
        Request::Search => return plain("search", "搜索"),
        Request::Fetch(_) => return plain("GET by ID", "按 ID 查"),
    };
    let mut label = match body {
        Body::Whole(document) if settings.plan == Plan::Rename => with(Text::same("PUT"), &document.category.name()),
        Body::Whole(document) => with(Text::same("PUT"), &row(document.product, settings)),
        Body::Fields { before, after } if before.product.stock != after.product.stock => {
            with(Text::same("update"), &stock(after.product))
        }
        Body::Fields { after, .. } => with(Text::same("update"), &described(after, settings)),
        Body::Mark => plain("soft delete", "标记删除"),
        Body::Delete => plain("DELETE", "DELETE"),
    };
    if let Condition::External(version) | Condition::ExternalGte(version) = condition {
        label.long = joined(&label.long, ", v", &literal(version));
    }
    if settings.products > 1 {
        label.long = joined(&say!("doc {id}", "文档 {id}"), ": ", &label.long);
    }
    label
}

fn database_label(message: &store::Message<Row>, settings: &Settings) -> MessageLabel {
    match message {
        store::Message::Request { query: Query::Transact(writes), .. } => transaction("COMMIT", writes, settings),
        store::Message::Request { call, .. } if call.statement == Statement::Scan => plain("SELECT *", "全表扫描"),
        store::Message::Request { .. } => plain("SELECT", "SELECT"),
        store::Message::Response { response, .. } => match response {
            Response::Found(Row::Product(product)) => MessageLabel::new(price(*product), literal(product.price)),
            Response::Found(_) | Response::Rows(_) => plain("rows", "查询结果"),
            Response::Missing => plain("no row", "无记录"),
            Response::Committed => plain("committed", "已提交"),
            Response::RolledBack(_) => plain("rolled back", "已回滚"),
        },
        store::Message::Follow { .. } => MessageLabel::routine(Text::new("subscribe", "订阅 binlog")),
        store::Message::Logged { writes, .. } => transaction("binlog", writes, settings),
    }
}

/// A transaction's first write is its edit.
fn transaction(verb: &'static str, writes: &[Write<Row>], settings: &Settings) -> MessageLabel {
    let mut edit = match writes.first().and_then(Write::row) {
        Some(Row::Product(product)) => row(*product, settings),
        Some(Row::Category(category)) => joined(&CATEGORY, " = ", &category.name()),
        _ => Text::same("DELETE"),
    };
    if writes.iter().any(|write| matches!(write.row(), Some(Row::Outbox(_)))) {
        edit = joined(&edit, " + ", &Text::same("outbox"));
    }
    with(Text::same(verb), &edit)
}
