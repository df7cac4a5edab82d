//! Options for interpreting a recorded history.

use super::{Recorded, read};
use crate::linearizable::{Effort, Keys, Linearizability, verdict};
use serde::{Deserialize, Serialize};

/// The data model of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Specification {
    /// One register: `:read nil`, `:write 1`, `:cas [1 2]`.
    Register,
    /// A key-value store, with `[key value]` pairs or a separate `:key`: `:read [x nil]` (or `:get`), `:write [x 1]`
    /// (or `:put`), `:append [x 1]`, `:cas [x [1 2]]`.
    KeyValue,
    /// Versioned keys, as in the etcd tests: `:read [x [nil nil]]`, `:write [x [nil 1]]`, `:cas [x [nil [1 2]]]`. The
    /// response has the version in place of the first nil. A single-key history may omit the key.
    Versioned,
}

impl Specification {
    pub const ALL: [Specification; 3] = [Specification::Register, Specification::KeyValue, Specification::Versioned];

    /// The keyword used by `--spec` and links.
    pub fn word(self) -> &'static str {
        match self {
            Specification::Register => "register",
            Specification::KeyValue => "key-value",
            Specification::Versioned => "versioned",
        }
    }

    /// Parses a keyword.
    pub fn of(word: &str) -> Option<Specification> {
        Specification::ALL.into_iter().find(|specification| specification.word() == word)
    }

    /// The simplest specification that parses the whole input, or else the one that gets furthest.
    pub fn fitting(text: &str) -> Specification {
        let mut best = (0, Specification::Register);
        for specification in Specification::ALL {
            match read(text, specification, Nil::Nothing) {
                Ok(_) => return specification,
                Err(bad) if bad.number > best.0 => best = (bad.number, specification),
                Err(_) => {}
            }
        }
        best.1
    }
}

/// The meaning of a read that returns nil.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Nil {
    /// The register was empty.
    Nothing,
    /// The result is unknown, as in Knossos.
    Unknown,
}

/// The interpretation of a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    pub specification: Specification,
    /// The initial value of the register or of every key. Versioned keys start empty.
    pub initial: Option<String>,
    pub nil: Nil,
}

impl Reading {
    /// The sequential specification to check against.
    pub fn keys(&self) -> Keys {
        let versioned = self.specification == Specification::Versioned;
        Keys { initial: self.initial.clone().filter(|_| !versioned), versioned }
    }

    /// Another initial value or meaning of nil that makes the history linearizable, given that the operation at `wrong`
    /// cannot be linearized under this interpretation.
    pub fn otherwise(&self, text: &str, recorded: &Recorded, wrong: usize, effort: &mut Effort) -> Option<Reading> {
        let found = recorded.places[wrong].found.clone().filter(|_| self.specification != Specification::Versioned);
        let initial = self.initial.clone().or(found);
        let nil = if recorded.nil_reads > 0 { Nil::Unknown } else { self.nil };
        let mut tried = vec![self.clone()];
        for (initial, nil) in [(&initial, self.nil), (&self.initial, nil), (&initial, nil)] {
            let other = Reading { initial: initial.clone(), nil, ..*self };
            if tried.contains(&other) {
                continue;
            }
            let Recorded { history, telling, .. } = read(text, other.specification, nil).ok()?;
            if telling > 0 && matches!(verdict(&other.keys(), &history, effort), Linearizability::Linearizable(_)) {
                return Some(other);
            }
            tried.push(other);
        }
        None
    }
}
