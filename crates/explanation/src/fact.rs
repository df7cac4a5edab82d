//! What a condition has found out.

use crate::term::{Name, Place, Term};
use faultline_lang::tracing::Recorded;

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Fact {
    /// It has its value.
    Is(Term),
    /// The same of a field that goes into the condition in a way that is not known.
    Involves(Term),
    Member {
        item: Term,
        collection: Term,
        is_in: bool,
    },
    Compared {
        left: Term,
        relation: Relation,
        right: Term,
        /// Whether equal values would have given the condition the other result.
        is_strict: bool,
    },
    /// An item occurs this often in these fields together.
    Repeated {
        item: Term,
        times: usize,
        fields: Vec<Term>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Below,
    Equal,
    Above,
    Different,
}

impl Fact {
    pub fn terms(&self) -> Vec<&Term> {
        match self {
            Fact::Is(term) | Fact::Involves(term) => vec![term],
            Fact::Member { item: one, collection: other, .. } | Fact::Compared { left: one, right: other, .. } => {
                vec![one, other]
            }
            Fact::Repeated { fields, .. } => fields.iter().collect(),
        }
    }

    /// The fields that it is about.
    pub fn places(&self) -> impl Iterator<Item = &Place> {
        self.terms().into_iter().filter_map(Term::place)
    }

    /// Whether it compares times or durations.
    pub fn is_about_time(&self) -> bool {
        matches!(self, Fact::Compared { left: Term { value: Recorded::Time(_) | Recorded::Duration(_), .. }, .. })
    }

    /// Whether it says more than the value of a variable, which is usually a response that a picture shows anyway.
    pub fn is_informative(&self) -> bool {
        let is_ordered = matches!(self, Fact::Compared { relation: Relation::Below | Relation::Above, right, .. } if right.name != Name::None);
        is_ordered || self.is_about_time() || self.places().next().is_some()
    }

    /// False of a nameless number, and of a size that does not simply fall short. They would take the source to understand.
    pub fn is_readable(&self) -> bool {
        let Fact::Compared { left, relation, right, is_strict } = self else { return true };
        match (&left.name, &right.name) {
            (Name::Count(_), Name::Count(_)) => *relation == Relation::Below && *is_strict,
            (Name::Count(_), _) | (_, Name::Count(_)) => *relation != Relation::Different,
            (_, Name::None) => !matches!(right.value, Recorded::Int(_)),
            _ => true,
        }
    }

    /// Whether it only names the state that a node is in, by a flag or a word.
    pub fn is_state(&self) -> bool {
        match self {
            Fact::Is(term) => matches!(term.value, Recorded::Bool(_) | Recorded::Text(_)),
            Fact::Compared { right, .. } => right.is_fixed() && matches!(right.value, Recorded::Text(_)),
            _ => false,
        }
    }

    pub(crate) fn is_set_flag(&self) -> bool {
        matches!(self, Fact::Is(term) if term.value == Recorded::Bool(true))
    }

    pub(crate) fn is_known(&self) -> bool {
        self.terms().into_iter().all(Term::is_known)
    }
}

impl Relation {
    pub(crate) fn reversed(self) -> Relation {
        match self {
            Relation::Below => Relation::Above,
            Relation::Above => Relation::Below,
            same => same,
        }
    }
}
