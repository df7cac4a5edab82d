//! A shard's documents, with version checks and refresh visibility.

use super::message::version;
use super::plans::Plan;
use super::settings::Settings;
use super::tables::{Document, Products};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The body of a write.
#[derive(Clone, Copy, Debug, Serialize, Named)]
#[about]
pub enum Body {
    /// Store this whole document.
    #[request("index", "写文档", "写入完整的文档。")]
    Whole(Document),
    /// Change only these fields of the document.
    #[request("update", "局部更新", "只修改文档的这几个字段。")]
    Fields { before: Document, after: Document },
    /// Soft-delete the document.
    #[request("mark-deleted" = "mark deleted", "标记删除", "保留文档，打上删除标记。")]
    Mark,
    /// Delete the document.
    #[request("delete", "删文档", "删除这个文档。")]
    Delete,
}

/// The precondition of a write.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(not(test), expect(dead_code, reason = "the reference vectors use two more of them than the protocol"))]
pub enum Condition {
    /// Unconditional: the index increments its internal version.
    None,
    /// If the internal version equals this.
    Internal(u32),
    /// If this version is greater than the stored one.
    External(u32),
    /// If it is greater or equal.
    ExternalGte(u32),
    /// If the last write was this one: `if_seq_no` and `if_primary_term`.
    Unchanged(Stamp),
}

/// Primary term and sequence number, which order writes regardless of version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Stamp {
    pub term: u32,
    pub sequence: u32,
}

/// The content stored under an ID.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Content {
    Document(Document),
    Marked,
    /// A tombstone, which expires `gc_deletes` after this time.
    Deleted(WallTime),
}

/// A translog entry: a write that the primary has accepted and sequenced.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Operation {
    pub id: u8,
    pub stamp: Stamp,
    pub version: u32,
    pub content: Content,
}

impl Operation {
    pub fn document(&self) -> Option<Document> {
        if let Content::Document(document) = self.content { Some(document) } else { None }
    }
}

impl About for Operation {
    fn subject(&self) -> Subject {
        Subject(self.stamp.sequence)
    }
}

/// The last operation on each ID, now and at the last refresh.
#[derive(Clone, Default, Serialize)]
pub struct Shard {
    latest: SortedMap<u8, Operation>,
    searchable: SortedMap<u8, Operation>,
    /// The greatest sequence number, now and at the last refresh.
    sequence: u32,
    refreshed: u32,
    /// The number of non-empty refreshes, for the state card only.
    #[serde(skip)]
    pub(super) segments: u32,
}

impl Shard {
    /// Replays a translog over the initial documents. Recovery ends with a refresh.
    pub fn recovered(settings: &Settings, translog: &[Operation]) -> Shard {
        let mut shard = Shard::default();
        for document in Products::initial(settings).documents().filter(|_| settings.plan != Plan::Rebuild) {
            let id = document.product.id;
            let version = version(&document.product, settings);
            shard.apply(Operation { id, stamp: Stamp::default(), version, content: Content::Document(document) });
        }
        for operation in translog.iter() {
            shard.apply(*operation);
        }
        shard.refresh();
        shard
    }

    pub fn get(&self, id: u8) -> Option<&Operation> {
        self.latest.get(&id)
    }

    pub fn latest(&self) -> impl Iterator<Item = &Operation> {
        self.latest.values()
    }

    pub fn searchable(&self) -> impl Iterator<Item = &Operation> {
        self.searchable.values()
    }

    /// The searchable documents.
    pub fn hits(&self) -> Vec<Document> {
        self.searchable().filter_map(Operation::document).collect()
    }

    pub fn sequence(&self) -> u32 {
        self.sequence
    }

    /// Whether searches see every write up to this one.
    pub fn shows(&self, sequence: u32) -> bool {
        sequence <= self.refreshed
    }

    /// The document's version after a write; `None` on a version conflict.
    pub fn next_version(&self, id: u8, condition: Condition, now: WallTime, gc_deletes: Span) -> Option<u32> {
        let is_expired = |last: &Operation| matches!(last.content, Content::Deleted(at) if now.since(at) > gc_deletes);
        let last = self.get(id).filter(|last| !is_expired(last));
        let stored = last.map(|last| last.version);
        let incremented = stored.unwrap_or(0) + 1;
        match condition {
            Condition::None => Some(incremented),
            Condition::Internal(expected) => (stored == Some(expected)).then_some(incremented),
            Condition::External(version) => (stored < Some(version)).then_some(version),
            Condition::ExternalGte(version) => (stored <= Some(version)).then_some(version),
            Condition::Unchanged(stamp) => last.is_some_and(|last| last.stamp == stamp).then_some(incremented),
        }
    }

    /// The content stored after a write.
    pub fn content(&self, id: u8, body: Body, now: WallTime) -> Content {
        match body {
            Body::Whole(document) => Content::Document(document),
            Body::Fields { before, after } => {
                let stored = self.get(id).and_then(Operation::document).unwrap_or(after);
                Content::Document(merged(stored, before, after))
            }
            Body::Mark => Content::Marked,
            Body::Delete => Content::Deleted(now),
        }
    }

    /// The greater stamp wins, so operations may reach a replica in any order.
    pub fn apply(&mut self, operation: Operation) {
        self.sequence = self.sequence.max(operation.stamp.sequence);
        if self.get(operation.id).is_none_or(|last| last.stamp < operation.stamp) {
            self.latest.insert(operation.id, operation);
        }
    }

    pub fn refresh(&mut self) {
        self.segments += u32::from(self.sequence > self.refreshed);
        self.searchable = self.latest.clone();
        self.refreshed = self.sequence;
    }
}

/// Applies a partial update: unchanged fields keep their stored values.
fn merged(stored: Document, before: Document, mut after: Document) -> Document {
    if after.product.price == before.product.price {
        after.product.price = stored.product.price;
    }
    if after.product.stock == before.product.stock {
        after.product.stock = stored.product.stock;
    }
    if after.category == before.category {
        after.category = stored.category;
    }
    after
}
