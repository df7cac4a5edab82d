//! Values. They are `Copy`; strings and containers live in a [`Store`].

use super::exception::ExceptionKind;
use super::types::Type;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    /// An unassigned variable or an omitted argument. Programs never see it.
    Unset,
    None,
    Bool(bool),
    Int(i64),
    /// In microseconds.
    Duration(i64),
    /// A reading of a wall clock, in microseconds.
    Time(i64),
    Str(Slice),
    Node(u8),
    /// Of an enum.
    Member {
        class: u8,
        index: u8,
    },
    Transaction {
        database: u8,
        number: u32,
    },
    Object(u32),
    /// These three come [from Redis](super::stored): an integer that it has stored, a score, and another false value.
    Numeral(i64),
    Score(i64),
    Stored(Zero),
    /// A [positive number or duration](super::huge) beyond 64 bits.
    Huge {
        is_duration: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zero {
    Bool = 1,
    Duration,
}

/// A range of a store's text, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slice {
    pub start: u32,
    pub length: u32,
}

/// The type of an [`Object`], which determines what its items are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    List,
    Tuple,
    /// Sorted.
    Set,
    /// Keys and values alternate, in insertion order.
    Dict,
    /// The nodes of `many(…)`.
    Group,
    /// The start, the stop and the step.
    Range,
    /// These three views hold their dict.
    Keys,
    Values,
    Items,
    /// The iterable and the first number.
    Enumerate,
    /// The iterables.
    Zip,
    /// The sequence and its length at the time.
    Reversed,
    /// A set's elements in the order in which a loop meets them, and the set.
    Shuffled,
    /// The message, and the location at which it was first raised.
    Exception(ExceptionKind),
    /// A Redis, and the commands that wait for `execute`.
    Pipeline,
    /// Nothing: all loggers are alike.
    Logger,
    /// The fields of a dataclass.
    Record {
        class: u8,
        is_frozen: bool,
    },
}

#[derive(Clone, Debug)]
pub struct Object {
    pub kind: Kind,
    /// A constant of the top level, or a field that a property reads.
    pub is_frozen: bool,
    /// An empty container that Redis has [stored](super::stored), until it is changed.
    pub is_stored: bool,
    pub items: Vec<Value>,
}

/// An arena. Nothing is freed: packing a node's state leaves the garbage behind.
#[derive(Clone, Debug, Default)]
pub struct Store {
    pub text: String,
    pub objects: Vec<Object>,
    /// Only the constants have any.
    pub types: Vec<Type>,
}

impl Value {
    /// Booleans are integers, as in Python.
    pub fn int(self) -> Option<i64> {
        match self.unmarked() {
            Value::Int(number) => Some(number),
            Value::Bool(flag) => Some(flag.into()),
            _ => None,
        }
    }

    /// Replaces an omitted argument.
    pub fn or(self, default: Value) -> Value {
        if self == Value::Unset { default } else { self }
    }
}

impl Kind {
    pub(crate) fn is_mutable(self) -> bool {
        matches!(self, Kind::List | Kind::Set | Kind::Dict | Kind::Pipeline | Kind::Record { is_frozen: false, .. })
    }

    pub(crate) fn is_sequence(self) -> bool {
        matches!(self, Kind::List | Kind::Tuple | Kind::Group)
    }

    pub fn is_view(self) -> bool {
        matches!(self, Kind::Keys | Kind::Values | Kind::Items)
    }
}
