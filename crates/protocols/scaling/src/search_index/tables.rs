//! Database rows, the documents derived from them, and the mapping from edits to index changes.

use super::message::{Call, Message};
use super::settings::Settings;
use faultline_components::store::{self, Log, Write};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, map_of};

/// The database.
pub type Store = store::Server<Message, Row>;

/// A row of the products table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Product {
    pub id: u8,
    /// Incremented on every update.
    pub version: u32,
    pub price: u32,
    pub stock: u32,
    /// The second of the run in which it was last saved, from 1; 0 before the run.
    pub updated_at: u32,
}

impl Product {
    /// A product's initial row.
    pub const fn initial(id: u8) -> Product {
        Product { id, version: 1, price: 100, stock: 10, updated_at: 0 }
    }
}

/// The name of the one category.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Category {
    Phones,
    Mobiles,
}

impl Category {
    pub(super) fn name(self) -> Text {
        match self {
            Category::Phones => Text::new("Phones", "电话"),
            Category::Mobiles => Text::new("Mobiles", "手机"),
        }
    }
}

/// An indexed document: a product joined with its category.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Document {
    pub product: Product,
    pub category: Category,
}

/// The change made by one transaction.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Edit {
    Save(Product),
    /// The deleted row, with its version incremented.
    Delete(Product),
    Rename,
}

impl Edit {
    /// The statement that executes it.
    pub fn write(self) -> Write<Row> {
        match self {
            Edit::Save(product) => Write::PutIfBelow(Row::Product(product), product.version),
            Edit::Delete(product) => Write::Delete(Key::Product(product.id)),
            Edit::Rename => Write::Put(Row::Category(Category::Mobiles)),
        }
    }
}

/// A row of any table.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Row {
    Product(Product),
    Category(Category),
    Outbox(Edit),
}

/// A table, and a key in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Key {
    Product(u8),
    Category,
}

impl store::Row for Row {
    type Key = Key;
    type Call = Call;

    fn key(&self) -> Option<Key> {
        match self {
            Row::Product(product) => Some(Key::Product(product.id)),
            Row::Category(_) => Some(Key::Category),
            Row::Outbox(_) => None,
        }
    }

    fn version(&self) -> u32 {
        if let Row::Product(product) = self { product.version } else { 1 }
    }

    fn status(_log: &Log<Row>) -> NodeStatus {
        NodeStatus::new("Ready", "就绪", StatusKind::Idle)
    }
}

/// A required change to one document.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum DocumentChange {
    Put { document: Document, before: Option<Document> },
    Delete(Product),
}

/// One node's view of the products and their category.
#[derive(Clone, Debug, Serialize)]
pub struct Products {
    by_id: SortedMap<u8, Product>,
    category: Category,
}

impl Products {
    /// The initial tables.
    pub fn initial(settings: &Settings) -> Products {
        let by_id = map_of((1..=settings.products).map(|id| (id, Product::initial(id))));
        Products { by_id, category: Category::Phones }
    }

    /// The tables from a full scan.
    pub fn of(rows: &[Row]) -> Products {
        let mut products = Products { by_id: SortedMap::new(), category: Category::Phones };
        for row in rows {
            products.replay(&Write::Put(*row));
        }
        products
    }

    pub fn rows(&self) -> Vec<Row> {
        self.by_id.values().copied().map(Row::Product).chain([Row::Category(self.category)]).collect()
    }

    pub fn document(&self, id: u8) -> Option<Document> {
        self.by_id.get(&id).map(|&product| Document { product, category: self.category })
    }

    pub fn documents(&self) -> impl Iterator<Item = Document> {
        self.by_id.values().map(|&product| Document { product, category: self.category })
    }

    /// Applies an edit and returns the index changes that it requires.
    pub fn apply(&mut self, edit: Edit) -> Vec<DocumentChange> {
        match edit {
            Edit::Save(product) => {
                let before = self.document(product.id);
                self.by_id.insert(product.id, product);
                vec![DocumentChange::Put { document: Document { product, category: self.category }, before }]
            }
            Edit::Delete(product) => {
                self.by_id.remove(&product.id);
                vec![DocumentChange::Delete(product)]
            }
            Edit::Rename => {
                let before: Vec<Document> = self.documents().collect();
                self.category = Category::Mobiles;
                let changes = self.documents().zip(before);
                changes.map(|(document, before)| DocumentChange::Put { document, before: Some(before) }).collect()
            }
        }
    }

    /// Like [`Products::apply`], for a binlog write. Outbox rows change no document.
    pub fn replay(&mut self, write: &Write<Row>) -> Vec<DocumentChange> {
        let edit = match (write, write.row()) {
            (Write::Delete(Key::Product(id)), _) => self.by_id.get(id).map(|last| Edit::Delete(deleted(*last))),
            (_, Some(Row::Product(product))) => Some(Edit::Save(*product)),
            (_, Some(Row::Category(name))) if *name != self.category => Some(Edit::Rename),
            _ => None,
        };
        edit.map(|edit| self.apply(edit)).unwrap_or_default()
    }

    /// The changes that reconcile an index with these documents.
    pub fn differences(&self, indexed: &[Document]) -> Vec<DocumentChange> {
        let stale = self.documents().filter(|document| !indexed.contains(document));
        let orphaned = indexed.iter().filter(|document| self.document(document.product.id).is_none());
        let deletes = orphaned.map(|document| DocumentChange::Delete(deleted(document.product)));
        stale.map(|document| DocumentChange::Put { document, before: None }).chain(deletes).collect()
    }
}

/// A delete counts as one more version of its row.
fn deleted(last: Product) -> Product {
    Product { version: last.version + 1, ..last }
}
