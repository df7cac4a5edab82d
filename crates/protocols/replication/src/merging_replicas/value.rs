//! Shared objects, their values and updates, independent of the CRDT.

use faultline_protocol::prelude::*;

/// The initial stock.
pub const STOCK: i64 = 1;

/// The replicated object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Object {
    List,
    Likes,
    Stock,
    Name,
}

impl Object {
    /// The title of its replicas. Custom faults use it to identify the object.
    pub fn title(self) -> Text {
        match self {
            Object::List => Text::new("Phone", "手机"),
            Object::Likes => Text::new("Server", "服务器"),
            Object::Stock => Text::new("Shop", "门店"),
            Object::Name => Text::new("Device", "设备"),
        }
    }
}

/// An item on the shopping list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Item {
    Milk,
    Eggs,
    Bread,
}

impl Item {
    pub const ALL: [Item; 3] = [Item::Milk, Item::Eggs, Item::Bread];

    pub fn text(self) -> Text {
        match self {
            Item::Milk => Text::new("milk", "牛奶"),
            Item::Eggs => Text::new("eggs", "鸡蛋"),
            Item::Bread => Text::new("bread", "面包"),
        }
    }
}

/// The name that the user of this replica gives the contact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Name(pub NodeId);

impl Name {
    pub fn text(self) -> Text {
        const ALL: [&str; 8] = ["Ann", "Bob", "Cai", "Dan", "Eve", "Fay", "Gus", "Hui"];
        Text::same(ALL[self.0.index() % ALL.len()])
    }
}

/// A user's update.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Update {
    Add(Item),
    Remove(Item),
    Like,
    Sell,
    Restock,
    Rename(Name),
}

impl Update {
    /// Whether it supersedes a causally earlier update. Counter updates never do.
    pub fn overrules(self, earlier: Update) -> bool {
        use Update::{Add, Remove, Rename};
        match (self, earlier) {
            (Add(item) | Remove(item), Add(other) | Remove(other)) => item == other,
            (Rename(_), Rename(_)) => true,
            _ => false,
        }
    }

    /// As a noun: “add milk”.
    pub fn text(self) -> Text {
        let Text { en, zh } = self.phrase();
        say!("“{en}”", "“{zh}”")
    }

    /// The same without quotation marks.
    pub(super) fn phrase(self) -> Text {
        let of = |verb: &str, verb_zh: &str, Text { en, zh }| say!("{verb} {en}", "{verb_zh}{zh}");
        match self {
            Update::Add(item) => of("add", "添加", item.text()),
            Update::Remove(item) => of("remove", "删除", item.text()),
            Update::Like => Text::new("like", "点赞"),
            Update::Sell => Text::new("sell one", "卖出一件"),
            Update::Restock => Text::new("restock one", "补货一件"),
            Update::Rename(name) => of("rename to", "改名为 ", name.text()),
        }
    }
}

/// The user-visible value. Lists are sorted and have no duplicates.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Value {
    List(Vec<Item>),
    Likes(i64),
    Stock(i64),
    /// Empty at first; several after concurrent renames.
    Names(Vec<Name>),
}

impl Value {
    /// The initial value.
    pub fn initial(object: Object) -> Value {
        match object {
            Object::List => Value::List(Vec::new()),
            Object::Likes => Value::Likes(0),
            Object::Stock => Value::Stock(STOCK),
            Object::Name => Value::Names(Vec::new()),
        }
    }

    /// The sequential specification: the value after the update, without replication.
    pub fn after(&self, update: Update) -> Value {
        match (self, update) {
            (Value::List(items), Update::Add(item)) => Value::List(set_of(items.iter().chain([&item]))),
            (Value::List(items), Update::Remove(item)) => Value::List(set_of(items.iter().filter(|it| **it != item))),
            (Value::Likes(likes), Update::Like) => Value::Likes(likes + 1),
            (Value::Stock(stock), Update::Sell) => Value::Stock(stock - 1),
            (Value::Stock(stock), Update::Restock) => Value::Stock(stock + 1),
            (Value::Names(_), Update::Rename(name)) => Value::Names(vec![name]),
            _ => self.clone(),
        }
    }

    /// The update's precondition: a remove needs the item, and a sale needs stock.
    pub fn allows(&self, update: Update) -> bool {
        match (self, update) {
            (Value::List(_), Update::Remove(item)) => self.has(item),
            (Value::Stock(stock), Update::Sell) => *stock > 0,
            (Value::List(_), Update::Add(_))
            | (Value::Likes(_), Update::Like)
            | (Value::Stock(_), Update::Restock)
            | (Value::Names(_), Update::Rename(_)) => true,
            _ => false,
        }
    }

    pub(super) fn object(&self) -> Object {
        match self {
            Value::List(_) => Object::List,
            Value::Likes(_) => Object::Likes,
            Value::Stock(_) => Object::Stock,
            Value::Names(_) => Object::Name,
        }
    }

    /// Whether it is a list with this item.
    pub fn has(&self, item: Item) -> bool {
        matches!(self, Value::List(items) if items.contains(&item))
    }

    /// A short description.
    pub fn text(&self) -> Text {
        match self {
            Value::List(items) if items.is_empty() => Text::new("no items", "空清单"),
            Value::List(items) => listed(items.iter().map(|item| item.text())),
            Value::Likes(1) => Text::new("1 like", "1 个赞"),
            Value::Likes(likes) => say!("{likes} likes", "{likes} 个赞"),
            Value::Stock(stock @ ..0) => {
                let missing = stock.unsigned_abs();
                say!("stock −{missing}", "库存 −{missing}")
            }
            Value::Stock(stock) => say!("stock {stock}", "库存 {stock}"),
            Value::Names(names) if names.is_empty() => Text::new("no name", "无备注"),
            Value::Names(names) => listed(names.iter().map(|name| name.text())),
        }
    }
}

/// Sorts and deduplicates.
pub fn set_of<'a, T: Copy + Ord + 'a>(members: impl IntoIterator<Item = &'a T>) -> Vec<T> {
    let mut set: Vec<T> = members.into_iter().copied().collect();
    set.sort_unstable();
    set.dedup();
    set
}

pub(super) fn listed(words: impl Iterator<Item = Text>) -> Text {
    let (en, zh): (Vec<_>, Vec<_>) = words.map(|word| (word.en, word.zh)).unzip();
    Text { en: en.join(", ").into(), zh: zh.join("、").into() }
}
