//! What nodes hold, in the few forms that fit on a card.

use super::Lease;
use crate::payload::Subject;
use crate::trace::NodeId;
use faultline_text::{Text, say};
use serde::{Deserialize, Serialize};

/// One part of a node's card. A section that may have items is present while it is empty too, so the card keeps its size.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Section {
    pub node: NodeId,
    /// Empty if it continues the section above.
    pub title: Text,
    pub form: Form,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Form {
    /// So many of the fields of the node's card.
    Fields(u8),
    /// The same rows throughout a run.
    Record(Vec<Item>),
    /// Rows that come and go, the oldest first, and how many there can be.
    Table(Vec<Item>, u8),
    /// Cells side by side, the oldest first. Each shows its key.
    Queue(Vec<Item>),
    /// The parts of a whole.
    Bar(Vec<(Mark, u32)>),
    /// The TTL of the row above it.
    Lease(Lease),
}

/// A row or a cell. On a phone, a row has room for about twenty letters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Item {
    pub key: Text,
    pub value: Text,
    pub mark: Mark,
    /// The order or the request that it is about, which gives it that one's colour.
    pub subject: Subject,
}

/// The colour of an item. Its words say the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mark {
    Plain,
    /// A stored value, or work in progress.
    Value,
    /// It waits for something. A long table or queue keeps the first such item in view.
    Pending,
    Succeeded,
    /// It is over, and no longer matters.
    Finished,
    /// It is stale, lost or duplicated.
    Wrong,
    /// A lock. Its value is its holder's name.
    Held,
}

impl Section {
    pub fn fields(node: NodeId, count: u8) -> Section {
        Section { node, title: Text::NONE, form: Form::Fields(count) }
    }

    pub fn record(node: NodeId, title: Text, items: Vec<Item>) -> Section {
        Section { node, title, form: Form::Record(items) }
    }

    pub fn table(node: NodeId, title: Text, items: Vec<Item>) -> Section {
        Section::bounded_table(node, title, items, u8::MAX)
    }

    /// It takes no room for more than `most` rows.
    pub fn bounded_table(node: NodeId, title: Text, items: Vec<Item>, most: u8) -> Section {
        Section { node, title, form: Form::Table(items, most) }
    }

    pub fn queue(node: NodeId, title: Text, items: Vec<Item>) -> Section {
        Section { node, title, form: Form::Queue(items) }
    }

    /// The numbers of the requests that workers are serving, and of those that wait, the oldest first.
    pub fn requests(node: NodeId, serving: &[u32], waiting: &[u32]) -> Section {
        let mut items = Vec::new();
        for (numbers, mark) in [(serving, Mark::Value), (waiting, Mark::Pending)] {
            for &number in numbers {
                items.push(Item::new(say!("{number}", "{number}"), Text::NONE, mark).about(Subject(number)));
            }
        }
        Section::queue(node, Text::new("requests", "请求"), items)
    }

    pub fn lease(node: NodeId, lease: Lease) -> Section {
        Section { node, title: Text::NONE, form: Form::Lease(lease) }
    }

    pub fn bar(node: NodeId, parts: Vec<(Mark, u32)>) -> Section {
        Section { node, title: Text::NONE, form: Form::Bar(parts) }
    }
}

impl Item {
    pub fn new(key: Text, value: Text, mark: Mark) -> Item {
        Item { key, value, mark, subject: Subject::NONE }
    }

    #[must_use]
    pub fn about(self, subject: Subject) -> Item {
        Item { subject, ..self }
    }

    /// A row that has no value yet.
    pub fn blank(key: Text) -> Item {
        Item::new(key, Text::same("–"), Mark::Plain)
    }
}
