//! State cards and message labels, which show node state and message content in the diagram.

use faultline_sim::show::Lease;
use faultline_sim::time::Instant;
use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::fmt::Display;

pub use faultline_specs::program::{BandKind, Icon};

/// A value that reads the same in both languages: a number, a key, a command.
pub fn literal(value: impl Display) -> Text {
    fn both(text: String) -> Text {
        Text { zh: text.clone().into(), en: text.into() }
    }
    both(value.to_string())
}

/// The state of one node after an event. Its name comes from the topology and its status from its role.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Card {
    pub icon: Icon,
    /// A short warning that replaces the status: "Stale".
    pub alert: Option<Text>,
    /// The most important first, and the same labels throughout a run. The picture has room for three; the node's menu
    /// lists them all.
    pub fields: Vec<Field>,
    /// What the lifeline shows from this event on.
    pub band: Option<Band>,
    pub expiry: Option<Expiry>,
    /// How many members of a quorum it stands for, if that tells which side of a partition is the minority.
    pub voters: u8,
}

/// A labelled value on a card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Field {
    pub label: Text,
    pub value: FieldValue,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldValue {
    Absent,
    Text(Text),
    /// A value that contradicts the source of truth: "100 ≠ 80".
    Wrong(Text),
    Lease(Lease),
    /// The tail of a log: the index of its first cell, and the cells. A hole is `None`.
    Log {
        first: u32,
        cells: Vec<Option<LogCell>>,
    },
    /// A value, followed by ever shorter excerpts. A card shows the first that fits.
    Abridged(Vec<Text>),
}

/// One entry of a log on a card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogCell {
    /// At most four characters: "t2", "x=1".
    pub text: String,
    /// Cells of one term or ballot have one colour.
    pub term: u32,
    pub is_committed: bool,
}

/// A labelled interval of a lifeline: the node's most important condition or value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Band {
    pub kind: BandKind,
    /// "lock = Client 1"
    pub label: Text,
    /// For a short band or a phone: "Client 1".
    pub short: Text,
    /// How many concurrent tasks it stands for. Each has a bar.
    pub tasks: u8,
}

/// The time-based end of a band, such as a TTL, for which the run has no event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expiry {
    pub at: Instant,
    /// The marker's label: "TTL expires".
    pub label: Option<Text>,
    /// The band that follows.
    pub then: Option<Band>,
}

impl Band {
    pub fn new(kind: BandKind, label: Text, short: Text) -> Band {
        Band { kind, label, short, tasks: 1 }
    }
}

impl Card {
    /// How many cells of a log a card keeps.
    pub const LOG_CELLS_MAX: usize = 12;

    pub fn new(icon: Icon) -> Card {
        Card { icon, ..Card::default() }
    }

    #[must_use]
    pub fn with(mut self, label: Text, value: FieldValue) -> Card {
        self.fields.push(Field { label, value });
        self
    }

    #[must_use]
    pub fn field(self, label: Text, value: Text) -> Card {
        self.with(label, FieldValue::Text(value))
    }

    #[must_use]
    pub fn optional(self, label: Text, value: Option<Text>) -> Card {
        self.with(label, value.map_or(FieldValue::Absent, FieldValue::Text))
    }

    #[must_use]
    pub fn lease(self, label: Text, lease: Option<Lease>) -> Card {
        self.with(label, lease.map_or(FieldValue::Absent, FieldValue::Lease))
    }

    /// Adds the tail of a log whose last index is `last`; indices start at 1.
    #[must_use]
    pub fn log(self, label: Text, last: u32, cell: &dyn Fn(u32) -> Option<LogCell>) -> Card {
        let first = last.saturating_sub(Card::LOG_CELLS_MAX as u32) + 1;
        self.with(label, FieldValue::Log { first, cells: (first..=last).map(cell).collect() })
    }

    #[must_use]
    pub fn band(self, band: Option<Band>) -> Card {
        Card { band, ..self }
    }

    #[must_use]
    pub fn expiry(self, expiry: Option<Expiry>) -> Card {
        Card { expiry, ..self }
    }

    #[must_use]
    pub fn alert(self, alert: Option<Text>) -> Card {
        Card { alert, ..self }
    }
}

/// An arrow's label: the message's name and content, never a serial number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageLabel {
    /// "SET lock NX PX 30000"
    pub long: Text,
    /// For narrow spaces and folded repeats: "SET NX".
    pub short: Text,
    /// A heartbeat, a keep-alive or an empty poll. The picture folds it unless it changes a node's state.
    pub is_routine: bool,
}

impl MessageLabel {
    pub fn new(long: Text, short: Text) -> MessageLabel {
        MessageLabel { long, short, is_routine: false }
    }

    /// A label that is short already.
    pub fn of(text: Text) -> MessageLabel {
        MessageLabel::new(text.clone(), text)
    }

    pub fn routine(text: Text) -> MessageLabel {
        MessageLabel { is_routine: true, ..MessageLabel::of(text) }
    }
}
