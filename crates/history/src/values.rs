//! Interned values. Two values are equal if their texts are, so `1` and `"1"` are the same value.

use indexmap::IndexSet;

/// A value, a key or a process name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(u32);

impl Value {
    pub const NIL: Value = Value(0);

    /// Values are numbered consecutively.
    pub(crate) fn index(self) -> usize {
        self.0 as usize
    }
}

/// The result of reading a whole set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Set(u32);

#[derive(Default)]
pub struct Values {
    texts: IndexSet<Box<str>>,
    sets: IndexSet<Box<[Value]>>,
}

impl Values {
    /// None is nil.
    pub fn intern(&mut self, text: Option<&str>) -> Value {
        let Some(text) = text else { return Value::NIL };
        self.find(text).unwrap_or_else(|| Value(self.texts.insert_full(text.into()).0 as u32 + 1))
    }

    pub fn find(&self, text: &str) -> Option<Value> {
        self.texts.get_index_of(text).map(|index| Value(index as u32 + 1))
    }

    pub fn text(&self, value: Value) -> Option<&str> {
        value.0.checked_sub(1).map(|index| &*self.texts[index as usize])
    }

    pub(crate) fn intern_set(&mut self, mut members: Vec<Value>) -> Set {
        members.sort_unstable();
        members.dedup();
        Set(self.sets.insert_full(members.into()).0 as u32)
    }

    /// In ascending order.
    pub fn members(&self, set: Set) -> &[Value] {
        &self.sets[set.0 as usize]
    }
}
