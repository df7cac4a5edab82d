//! Options for interpreting a recorded history.

use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The data type of a history. `docs/guide/histories.md` lists each one's operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Specification {
    Register,
    /// A register for each key.
    KeyValue,
    /// Registers whose responses carry a version, as in Jepsen's etcd tests.
    Versioned,
    Counter,
    Set,
    /// A lock that is not reentrant, optionally with fencing tokens.
    Mutex,
    /// First in, first out.
    Queue,
}

impl Specification {
    /// In the order in which detection tries them.
    pub const ALL: [Specification; 7] = [
        Specification::Register,
        Specification::KeyValue,
        Specification::Versioned,
        Specification::Counter,
        Specification::Set,
        Specification::Mutex,
        Specification::Queue,
    ];

    /// The keyword used by `--spec` and links.
    pub fn word(self) -> &'static str {
        match self {
            Specification::Register => "register",
            Specification::KeyValue => "key-value",
            Specification::Versioned => "versioned",
            Specification::Counter => "counter",
            Specification::Set => "set",
            Specification::Mutex => "mutex",
            Specification::Queue => "queue",
        }
    }

    /// Parses a keyword.
    pub fn of(word: &str) -> Option<Specification> {
        Specification::ALL.into_iter().find(|specification| specification.word() == word)
    }

    pub fn name(self) -> Text {
        match self {
            Specification::Register => Text::new("register", "寄存器"),
            Specification::KeyValue => Text::new("key-value store", "键值存储"),
            Specification::Versioned => Text::new("versioned register", "带版本号的寄存器"),
            Specification::Counter => Text::new("counter", "计数器"),
            Specification::Set => Text::new("set", "集合"),
            Specification::Mutex => Text::new("mutex", "互斥锁"),
            Specification::Queue => Text::new("FIFO queue", "FIFO 队列"),
        }
    }

    /// Whether the initial value can be chosen. The other types start empty.
    pub fn has_initial_value(self) -> bool {
        self.is_plain_register() || self == Specification::Counter
    }

    pub(crate) fn is_plain_register(self) -> bool {
        matches!(self, Specification::Register | Specification::KeyValue)
    }

    pub(crate) fn is_register(self) -> bool {
        self.is_plain_register() || self == Specification::Versioned
    }
}

/// The meaning of a read that returns nil.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Nil {
    /// The register was empty.
    #[default]
    Nothing,
    /// The result is unknown, as in Knossos.
    Unknown,
}

/// The interpretation of a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    pub specification: Specification,
    /// The initial value of the object or of every key; none for nil. It can be [`Reading::INFER`].
    pub initial: Option<String>,
    pub nil: Nil,
}

impl Reading {
    /// As the initial value, this keyword lets each register start with whatever value its first operations need.
    pub const INFER: &str = ":infer";

    /// Whether the initial value is [`Reading::INFER`].
    pub fn infers_initial(&self) -> bool {
        self.initial.as_deref() == Some(Reading::INFER)
    }
}

/// What the user has said about a history. The rest is detected.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    pub specification: Option<Specification>,
    /// `Some(None)` is nil.
    pub initial: Option<Option<String>>,
    pub nil: Nil,
}

impl From<Reading> for Options {
    fn from(Reading { specification, initial, nil }: Reading) -> Options {
        Options { specification: Some(specification), initial: Some(initial), nil }
    }
}
