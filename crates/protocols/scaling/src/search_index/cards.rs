//! State cards: one product in the database, in the index, and in the application's search results.

use super::application::Application;
use super::follower::{ATTEMPTS_MAX, Follower};
use super::index::{Disk, Index};
use super::labels::{attribute, described, price, product_shown, value};
use super::plans::Plan;
use super::properties::{history, routing};
use super::settings::{APPLICATION, DATABASE, Settings};
use super::shard::{Operation, Shard};
use super::tables::{Document, Store};
use crate::cards::{band, checked, fraction, joined, number};
use faultline_protocol::prelude::*;

const VERSION: Text = Text::new("version", "版本");
const NOT_FOUND: Text = Text::new("not found", "搜不到");

/// The database's state of the product that the cards show.
struct Source {
    id: u8,
    row: Option<Document>,
    commits: u32,
    /// Whether no write to the index is in flight. Until then, a difference is only lag.
    is_settled: bool,
}

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let id = product_shown(settings);
    let application = view.node::<Application>(APPLICATION).and_then(|(application, _)| application);
    let commits = view.node::<Store>(DATABASE).map_or(0, |(_, log)| log.0.len() as u32);
    let has_caught_up = |follower: &Follower| follower.backlog() == 0 && follower.position() >= commits;
    let source = Source {
        id,
        row: history(&view, settings).last().and_then(|tables| tables.document(id)),
        commits,
        is_settled: !application.is_some_and(Application::is_saving)
            && view.all::<Follower>().all(|(_, follower)| follower.is_some_and(has_caught_up)),
    };
    let routing = routing(&view, settings);
    let card = |node| {
        if node == APPLICATION {
            application_card(application, id, settings)
        } else if node == DATABASE {
            database_card(&source, settings)
        } else if let Some((follower, disk)) = view.node::<Follower>(node) {
            let saved = disk.0.last().map_or(0, |checkpoint| checkpoint.position);
            follower_card(follower, follower.map_or(saved, Follower::position), commits)
        } else if let Some((index, disk)) = view.node::<Index>(node) {
            index_card(index, disk, node == routing.primary, &source, settings)
        } else {
            let label = Text::new("primary", "主分片");
            let primary = context.display_name(routing.primary);
            Card::new(Icon::Coordinator)
                .band(Some(Band::new(BandKind::Value, joined(&label, " = ", &primary), primary.clone())))
                .field(label, primary)
                .field(Text::new("in sync", "同步副本"), fraction(1 + u32::from(routing.replica.is_some()), 2))
                .field(Text::new("term", "任期"), literal(routing.term))
        }
    };
    view.nodes().map(card).collect()
}

/// The index, while a search finds another version of the product than the database has.
pub(super) fn stale(view: &View, settings: &Settings) -> Panel {
    let id = product_shown(settings);
    let row = history(view, settings).last().and_then(|tables| tables.document(id));
    let is_stale = |index: &Index| {
        let found = index.shard().searchable().find(|write| write.id == id).and_then(Operation::document);
        index.is_primary() && found.is_some() && found != row
    };
    Panel::Stale(view.all::<Index>().filter(|(_, index)| index.is_some_and(is_stale)).map(|(node, _)| node).collect())
}

fn application_card(application: Option<&Application>, id: u8, settings: &Settings) -> Card {
    let saved = application.and_then(Application::saved).filter(|_| settings.plan != Plan::Rename);
    let hit = application.and_then(Application::list).map(|hits| hits.iter().find(|hit| hit.product.id == id));
    let misses = application.and_then(Application::misses).is_some();
    let found = hit.map(|hit| hit.map_or(NOT_FOUND, |hit| described(*hit, settings)));
    let alert = if hit.flatten().is_some() {
        Text::new("Stale read", "读到旧值")
    } else {
        Text::new("Not found", "搜不到")
    };
    Card::new(Icon::Client)
        .with(Text::new("search", "搜索结果"), checked(found, misses))
        .optional(Text::new("saved", "已保存"), saved.map(price))
        .alert(misses.then_some(alert))
}

fn value_band(kind: BandKind, document: Option<Document>, absent: Text, settings: &Settings) -> Band {
    let Some(document) = document else { return Band::new(kind, absent.clone(), absent) };
    Band::new(kind, described(document, settings), value(document, settings))
}

fn database_card(source: &Source, settings: &Settings) -> Card {
    Card::new(Icon::Database)
        .optional(attribute(settings), source.row.map(|row| value(row, settings)))
        .optional(VERSION, number(source.row.map(|row| row.product.version)))
        .field(Text::new("commits", "提交数"), literal(source.commits))
        .band(Some(value_band(BandKind::Value, source.row, Text::new("no row", "无记录"), settings)))
}

fn follower_card(follower: Option<&Follower>, position: u32, commits: u32) -> Card {
    let attempts = follower.map_or(0, Follower::attempts);
    Card::new(Icon::Server)
        .optional(Text::new("backlog", "积压"), number(follower.map(|follower| follower.backlog() as u32)))
        .field(Text::new("log position", "同步位点"), fraction(position, commits))
        .band(band(BandKind::Waiting, ["retrying"; 2], ["重试中"; 2]).filter(|_| attempts > 1))
        .alert((attempts >= ATTEMPTS_MAX).then_some(Text::new("Stuck", "同步停滞")))
}

fn index_card(index: Option<&Index>, disk: &Disk, is_primary: bool, source: &Source, settings: &Settings) -> Card {
    let recovered;
    let shard = match index {
        Some(index) => index.shard(),
        None => {
            recovered = Shard::recovered(settings, &disk.translog);
            &recovered
        }
    };
    let latest = shard.get(source.id);
    let written = latest.and_then(Operation::document);
    // A replica serves no searches, and refreshes only when it is promoted.
    let serves = index.is_some_and(Index::is_primary);
    let searchable = shard.searchable().find(|write| write.id == source.id).and_then(Operation::document);
    let is_loading = settings.plan == Plan::Rebuild && latest.is_none();
    let is_final = is_primary && serves && source.is_settled && shard.shows(shard.sequence()) && !is_loading;
    let is_wrong = is_final && searchable != source.row;
    let mut found = serves.then(|| searchable.map_or(NOT_FOUND, |document| described(document, settings)));
    if is_wrong
        && let Some(stale) = searchable
        && let Some(row) = source.row
    {
        found = Some(joined(&value(stale, settings), " ≠ ", &value(row, settings)));
    }
    let kind = if is_wrong { BandKind::Wrong } else { BandKind::Value };
    let stored =
        latest.map(|_| written.map_or(Text::new("deleted", "已删除"), |document| described(document, settings)));
    let alert = if source.row.is_some() {
        Text::new("Stale", "脏数据")
    } else {
        Text::new("Not in database", "库中不存在")
    };
    let mut card = Card::new(Icon::Cache)
        .with(Text::new("searchable", "可搜到"), checked(found, is_wrong))
        .optional(Text::new("written", "已写入"), stored)
        .band(Some(value_band(kind, if serves { searchable } else { written }, NOT_FOUND, settings)))
        .alert(is_wrong.then_some(alert));
    if settings.plan == Plan::Burst {
        card = card.field(Text::new("segments", "段数"), literal(shard.segments));
    }
    if settings.plan == Plan::Rename {
        card = card.field(Text::new("writes", "写入次数"), literal(shard.sequence()));
    }
    card.optional(VERSION, number(latest.map(|write| write.version)))
}
