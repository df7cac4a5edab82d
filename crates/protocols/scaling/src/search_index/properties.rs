//! Properties, which compare search results on the current primary with the database's commit history.

use super::application::Application;
use super::index::Index;
use super::master::{Master, Routing};
use super::message::{Message, Reply};
use super::settings::{APPLICATION, DATABASE, Settings};
use super::shard::{Shard, Stamp};
use super::tables::{Document, Product, Products, Store};
use faultline_protocol::prelude::*;
use faultline_sim::bookkeeping;
use faultline_sim::sorted::SortedSet;
use faultline_sim::trace::Step;

pub mod property {
    use faultline_protocol::prelude::*;

    pub const AGREES: PropertySpec =
        eventually("index-agrees", "The index is eventually consistent with the database", "索引最终与数据库一致")
            .so_far("The index differs from the database", "索引与数据库还不一致")
            .broken("The index stays inconsistent", "索引与数据库持续不一致")
            .held("The index agrees with the database", "索引与数据库一致")
            .source("the index is derived data: the database is the source of truth");
    pub const STAYS_DELETED: PropertySpec =
        eventually("stays-deleted", "Deleted products stay deleted", "删除的商品不会复活")
            .so_far("A deleted product is still searchable", "已删除的商品还能搜到")
            .broken("A deleted product stays in the index", "已删除的商品留在了索引里")
            .held("No deleted product is searchable", "搜不到已删除的商品")
            .source("Elasticsearch Delete API: a deleted document's version is kept for index.gc_deletes");
    pub const FRESH: PropertySpec = always(
        "bounded-lag",
        "Bounded staleness: searchable within replication lag plus one refresh",
        "有界陈旧：变更提交后，在“同步延迟 + 刷新间隔”内可搜到",
    )
    .so_far("Staleness is within bounds so far", "目前同步延迟未超限")
    .broken("Searches were stale for too long", "搜索长时间返回旧值")
    .held("Staleness stayed within bounds", "同步延迟始终未超限")
    .source("without faults, a change waits only for the indexer and one refresh");
    pub const FINDS: PropertySpec =
        always("saver-finds", "Read-your-writes: searches reflect saved changes", "读己之写：保存后能搜到")
            .so_far("Searches reflect all saves so far", "目前已保存的内容都能搜到")
            .broken("A search missed a saved change", "保存成功，却搜不到")
            .held("No search missed a committed write", "搜索没有漏掉已保存的内容")
            .source("Elasticsearch refresh parameter: guaranteed only with wait_for or true");
    pub const COMMITTED: PropertySpec =
        always("only-committed", "Searches return only committed data", "查询只返回已提交的数据")
            .so_far("No uncommitted data returned so far", "目前没查到未提交的数据")
            .broken("Uncommitted data was returned", "查到了未提交的数据")
            .held("No uncommitted data was returned", "搜索未返回未提交的数据")
            .source("a document may be stale, but must come from a committed row");
    pub const KEPT: PropertySpec =
        always("acknowledged-kept", "Durability: acknowledged writes are never lost", "持久性：已确认的写入不丢失")
            .so_far("No acknowledged write lost so far", "目前已确认的写入均未丢失")
            .broken("An acknowledged write is lost", "已确认的写入丢失")
            .held("No acknowledged write was lost", "已确认的写入均未丢失")
            .source("Elasticsearch replication model: every in-sync copy has every acknowledged write");
    pub const NO_DIRTY_READ: PropertySpec = always(
        "no-dirty-read",
        "No dirty reads: a write that was read is never lost",
        "无脏读：已被读到的写入不会丢失",
    )
    .so_far("No dirty read so far", "目前没有脏读")
    .broken("Dirty read: a write was read, then lost", "脏读：读到的写入随后丢失")
    .held("There was no dirty read", "没有出现脏读")
    .source("not guaranteed: the Elasticsearch replication model documents dirty reads on an isolated primary");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::AGREES.watched(|| watching(Default::default(), agrees)),
    property::STAYS_DELETED.watched(|| watching(Default::default(), stays_deleted)),
    property::FRESH.watched(|| watching(Default::default(), fresh)),
    property::FINDS.watched(|| watching((), finds)),
    property::COMMITTED.watched(|| watching(Default::default(), committed)),
    property::KEPT.watched(|| watching(Default::default(), kept)),
    property::NO_DIRTY_READ.watched(|| watching(Default::default(), no_dirty_read)),
];

/// The run's settings, remembered from the first node that runs.
#[derive(Clone, Default, Serialize)]
struct CachedSettings {
    #[serde(serialize_with = "bookkeeping::presence")]
    settings: Option<Settings>,
}

impl CachedSettings {
    fn settings(&mut self, view: &View) -> Option<Settings> {
        let of_application = || Some(view.node::<Application>(APPLICATION)?.0?.settings);
        let of_index = || view.all::<Index>().find_map(|(_, index)| Some(index?.settings));
        self.settings = self.settings.or_else(of_application).or_else(of_index);
        self.settings
    }

    /// The settings, but only at steps that can change the database or the index.
    fn if_relevant(&mut self, view: &View) -> Option<Settings> {
        let is_new = self.settings.is_none();
        let settings = self.settings(view)?;
        let Step { node, kind, .. } = view.step;
        let is_effect = matches!(kind, StepKind::Send(_) | StepKind::Fsync | StepKind::Set(_) | StepKind::Cancel(_));
        (is_new || !is_effect && (node == DATABASE || node >= settings.copy(0))).then_some(settings)
    }
}

/// The tables before the run, and after each durable commit.
pub fn history(view: &View, settings: &Settings) -> Vec<Products> {
    let mut products = Products::initial(settings);
    let mut history = vec![products.clone()];
    for commit in view.node::<Store>(DATABASE).iter().flat_map(|(_, log)| &log.0) {
        for write in &commit.writes {
            products.replay(write);
        }
        history.push(products.clone());
    }
    history
}

/// The master's current cluster state.
pub(crate) fn routing(view: &View, settings: &Settings) -> Routing {
    let master = (settings.replicas > 0).then(|| view.node::<Master>(settings.master())).flatten();
    master.map_or(Routing::initial(settings), |(_, disk)| Routing::decided(settings, disk))
}

/// The search results on the primary: now, or once it is up and knows that it is the primary.
fn hits(view: &View, settings: &Settings) -> Vec<Document> {
    match view.node::<Index>(routing(view, settings).primary) {
        Some((Some(index), _)) if index.is_primary() => index.shard().hits(),
        Some((_, disk)) => Shard::recovered(settings, &disk.translog).hits(),
        None => Vec::new(),
    }
}

/// The products whose search result differs from the tables, each with that result.
fn differing(tables: &Products, hits: &[Document]) -> Vec<(u8, Option<Document>)> {
    let ids = tables.documents().chain(hits.iter().copied()).map(|document| document.product.id);
    let found = ids.map(|id| (id, hits.iter().find(|hit| hit.product.id == id).copied()));
    found.filter(|(id, hit)| tables.document(*id) != *hit).collect()
}

/// Whether this version of its row was ever committed.
fn was_committed(history: &[Products], Document { product, .. }: Document) -> bool {
    history.iter().filter_map(|tables| tables.document(product.id)).any(|row| row.product.version == product.version)
}

fn agrees((known, outstanding): &mut (CachedSettings, Outstanding<u8>), view: &View) -> MonitorOutput {
    let Some(settings) = known.if_relevant(view) else { return MonitorOutput::Unchanged };
    let Some(tables) = history(view, &settings).pop() else { return MonitorOutput::Unchanged };
    outstanding.evaluate(differing(&tables, &hits(view, &settings)).first().map(|(id, _)| *id), |id| {
        say!("index and database differ on product {id}", "商品 {id} 在索引和数据库里不一致")
    })
}

fn stays_deleted((known, outstanding): &mut (CachedSettings, Outstanding<u8>), view: &View) -> MonitorOutput {
    let Some(settings) = known.if_relevant(view) else { return MonitorOutput::Unchanged };
    let Some(tables) = history(view, &settings).pop() else { return MonitorOutput::Unchanged };
    let found = hits(view, &settings).into_iter().map(|hit| hit.product.id).find(|id| tables.document(*id).is_none());
    outstanding.evaluate(found, |id| {
        say!("product {id} is deleted in the database but still searchable", "商品 {id} 在数据库里已删除，却还能搜到")
    })
}

/// Each commit's time, and the oldest commit that is not yet searchable, with its product.
#[derive(Clone, Default, Serialize)]
struct Lag {
    known: CachedSettings,
    commits: Vec<Instant>,
    oldest: Option<(Instant, u8)>,
}

/// Checks the state before this step, so that a late refresh cannot hide the violation.
fn fresh(lag: &mut Lag, view: &View) -> MonitorOutput {
    if let (Some(settings), Some((since, id))) = (lag.known.settings, lag.oldest)
        && view.step.at.since(since) > settings.lag_allowed()
    {
        let allowed = settings.lag_allowed().short();
        return MonitorOutput::Broken(say!(
            "searches still miss a change to product {id} after {allowed}",
            "商品 {id} 的变更提交后已过 {allowed}，搜到的仍是旧值"
        ));
    }
    let Some(settings) = lag.known.if_relevant(view) else { return MonitorOutput::Unchanged };
    let history = history(view, &settings);
    let Some((tables, earlier)) = history.split_last() else { return MonitorOutput::Unchanged };
    lag.commits.resize(earlier.len(), view.step.at);
    let behind = differing(tables, &hits(view, &settings)).into_iter();
    let late = behind.filter(|(_, hit)| hit.is_none_or(|hit| was_committed(&history, hit)));
    let since = late.filter_map(|(id, hit)| {
        // A document that mixes two versions never matched the database, so its lag counts from the last commit.
        let last_match = earlier.iter().rposition(|tables| tables.document(id) == hit);
        Some((*last_match.map_or(lag.commits.last(), |index| lag.commits.get(index))?, id))
    });
    lag.oldest = since.min();
    MonitorOutput::Unchanged
}

fn finds(_: &mut (), view: &View) -> MonitorOutput {
    match view.node::<Application>(APPLICATION).and_then(|(application, _)| application?.misses()) {
        Some(Product { id, version, .. }) => MonitorOutput::Broken(say!(
            "version {version} of product {id} was saved, but a later search misses it",
            "商品 {id} 的版本 {version} 已保存，之后的搜索却没有返回该版本"
        )),
        None => MonitorOutput::Unchanged,
    }
}

/// The response that the index sends in this step.
fn replied<'a>(view: &View<'a>) -> Option<&'a Reply> {
    if let Message::Reply { reply, .. } = view.sent()?.payload.get()? { Some(reply) } else { None }
}

/// The documents that the index returns in this step.
fn returned<'a>(view: &View<'a>) -> &'a [Document] {
    match replied(view) {
        Some(Reply::Hits(hits)) => hits,
        Some(Reply::Document(document)) => document.as_slice(),
        _ => &[],
    }
}

fn committed(known: &mut CachedSettings, view: &View) -> MonitorOutput {
    let Some(settings) = known.settings(view).filter(|_| !returned(view).is_empty()) else {
        return MonitorOutput::Unchanged;
    };
    let history = history(view, &settings);
    match returned(view).iter().find(|document| !was_committed(&history, **document)).map(|document| document.product) {
        Some(Product { id, version, .. }) => MonitorOutput::Broken(say!(
            "the index returns version {version} of product {id}, which the database has not committed",
            "查询返回了商品 {id} 的版本 {version}，但该版本在数据库中并未提交"
        )),
        None => MonitorOutput::Unchanged,
    }
}

/// Writes to the index, by their documents' IDs.
type Writes = SortedSet<(u8, Stamp)>;

/// A product for which the primary has neither its write in `writes` nor a later one.
fn missing(writes: &Writes, view: &View, settings: &Settings) -> Option<u8> {
    let primary = view.node::<Index>(routing(view, settings).primary)?.0.filter(|index| index.is_primary())?;
    let is_missing = |(id, stamp): &&(u8, Stamp)| primary.shard().get(*id).is_none_or(|last| last.stamp < *stamp);
    writes.iter().find(is_missing).map(|(id, _)| *id)
}

fn kept((known, acknowledged): &mut (CachedSettings, Writes), view: &View) -> MonitorOutput {
    if let Some(Reply::Written { id, stamp, .. }) = replied(view) {
        acknowledged.insert((*id, *stamp));
    }
    match known.settings(view).and_then(|settings| missing(acknowledged, view, &settings)) {
        Some(id) => MonitorOutput::Broken(say!(
            "a write to product {id} was acknowledged, but the primary doesn't have it",
            "商品 {id} 的一次写入已被确认，但主分片上没有这次写入"
        )),
        None => MonitorOutput::Unchanged,
    }
}

fn no_dirty_read((known, read): &mut (CachedSettings, Writes), view: &View) -> MonitorOutput {
    if let Some((Some(index), _)) = view.node::<Index>(view.step.node) {
        let shard = index.shard();
        for document in returned(view) {
            let source = shard.searchable().chain(shard.latest()).find(|write| write.document() == Some(*document));
            if let Some(write) = source {
                read.insert((write.id, write.stamp));
            }
        }
    }
    match known.settings(view).and_then(|settings| missing(read, view, &settings)) {
        Some(id) => MonitorOutput::Broken(say!(
            "a read of product {id} returned a value that is not on the primary",
            "商品 {id} 的一次写入已被读到，但主分片上没有这次写入"
        )),
        None => MonitorOutput::Unchanged,
    }
}
