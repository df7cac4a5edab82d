//! Why a condition is true or false.

use crate::collections;
use crate::log::Evaluation;
use crate::term::{Name, Place, Term, elements, fields_in, is_empty};
use faultline_lang::tracing::ast::{Expression, Form};
use faultline_lang::tracing::{Comparison, Recorded, Unary};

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
    },
    /// An item occurs this often in these fields together.
    Repeated {
        item: Term,
        times: usize,
        fields: Vec<Term>,
    },
    /// The second item follows the first, although it is smaller.
    Unsorted {
        items: [Term; 2],
        field: Term,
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
            Fact::Is(term) | Fact::Involves(term) | Fact::Unsorted { field: term, .. } => vec![term],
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

    /// Whether it finds that something is new: a check for duplicates, or one against a count.
    pub fn is_lookup(&self) -> bool {
        match self {
            Fact::Compared { left, relation: Relation::Equal, right } => {
                matches!((&left.name, &right.name), (Name::Field(_) | Name::Count(_), Name::Constant(_)))
            }
            Fact::Compared { relation, .. } => *relation == Relation::Different,
            fact => matches!(fact, Fact::Member { .. }),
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

    pub(crate) fn is_known(&self) -> bool {
        self.terms().iter().all(|term| term.value != Recorded::Unknown)
    }
}

/// The facts that give a condition its truth value. Where it has no known form, they are the values of its fields.
pub(crate) fn behind(condition: Evaluation) -> Vec<Fact> {
    let origin = condition.resolved();
    let of = |inner| origin.operand(inner).map(behind);

    let facts = match &origin.expression.form {
        Form::Bool(_) => Some(origin.guards().into_iter().flat_map(behind).collect()),
        Form::Unary(Unary::Not, inner) => of(inner),
        // One operand makes an `or` true or an `and` false: the last that was evaluated.
        Form::Logical(is_or, parts) if *is_or == origin.is_true() => of(&parts[1]).or_else(|| of(&parts[0])),
        Form::Logical(_, parts) => Some(parts.iter().filter_map(of).flatten().collect()),
        Form::Conditional(parts) => Some(parts.iter().filter_map(of).flatten().collect()),
        Form::Compare(first, rest) => chain(origin, first, rest),
        Form::Call(..) => collections::call(origin),
        _ => None,
    };
    facts.unwrap_or_else(|| values(origin))
}

/// Empty fields are left out if at least two of their name are not.
fn values(evaluation: Evaluation) -> Vec<Fact> {
    let whole = Term::of(evaluation);
    if whole.place().is_some() {
        return vec![Fact::Is(whole)];
    }

    let fields = fields_in(evaluation);
    let name = |term: &Term| term.place().map(|place| place.field.clone());
    let filled = |term: &Term| fields.iter().filter(|it| name(it) == name(term) && !is_empty(&it.value)).count();
    fields.iter().filter(|term| !is_empty(&term.value) || filled(term) < 2).cloned().map(Fact::Involves).collect()
}

/// `a < b < c` is false because of the last comparison that it makes.
fn chain<'a>(whole: Evaluation<'a>, first: &'a Expression, rest: &'a [(Comparison, Expression)]) -> Option<Vec<Fact>> {
    let mut left = whole.operand(first)?;
    let mut links = Vec::new();
    for (comparison, right) in rest.iter().map_while(|(it, right)| Some((*it, whole.operand(right)?))) {
        links.push((comparison, [left, right]));
        left = right;
    }

    let deciding = links.iter().skip(if whole.is_true() { 0 } else { links.len().checked_sub(1)? });
    let facts: Option<Vec<_>> =
        deciding.map(|(comparison, sides)| compared(*comparison, *sides, whole.is_true())).collect();
    Some(facts?.concat())
}

fn compared(comparison: Comparison, sides: [Evaluation; 2], is_true: bool) -> Option<Vec<Fact>> {
    use Comparison::*;
    let [left, right] = sides;
    let are_sets = matches!(left.value(), Recorded::Set(_));

    let relation = match (comparison, is_true) {
        (In | NotIn, _) => return membership(left, right, is_true == (comparison == In)),
        (Equal | Is, true) | (NotEqual | IsNot, false) => Relation::Equal,
        (Equal | Is | NotEqual | IsNot, _) => Relation::Different,
        (LessOrEqual, false) if are_sets => return collections::missing(left, right),
        (GreaterOrEqual, false) if are_sets => return collections::missing(right, left),
        _ if are_sets => return None,
        _ if are_equal(left.value(), right.value()) => Relation::Equal,
        (Less | LessOrEqual, true) | (Greater | GreaterOrEqual, false) => Relation::Below,
        _ => Relation::Above,
    };
    collections::comparison(sides, relation).or_else(|| related(sides, relation))
}

/// As Python compares them: `True` is 1, and a dict has no order.
pub(crate) fn are_equal(one: &Recorded, other: &Recorded) -> bool {
    use Recorded::*;
    match (one, other) {
        (Time(one), Duration(other)) | (Duration(one), Time(other)) => one == other,
        (Bool(flag), Int(number)) | (Int(number), Bool(flag)) => i64::from(*flag) == *number,
        (List(one), List(other)) | (Tuple(one), Tuple(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(one, other)| are_equal(one, other))
        }
        (Dict(one), Dict(other)) => {
            let is_shared =
                |(key, value): &(Recorded, Recorded)| other.iter().any(|it| it.0 == *key && are_equal(&it.1, value));
            one.len() == other.len() && one.iter().all(is_shared)
        }
        _ => one == other,
    }
}

fn membership(item: Evaluation, collection: Evaluation, is_in: bool) -> Option<Vec<Fact>> {
    let collection = Term::of_collection(collection);
    let is_named = !collection.is_fixed() && elements(&collection.value).is_some();
    is_named.then(|| vec![Fact::Member { item: Term::of(item), collection, is_in }])
}

fn related(sides: [Evaluation; 2], relation: Relation) -> Option<Vec<Fact>> {
    let [left, right] = sides.map(Term::of);
    let hides_fields = |term: &Term, side: Evaluation| term.name == Name::None && !fields_in(side).is_empty();
    if hides_fields(&left, sides[0]) || hides_fields(&right, sides[1]) || (left.is_fixed() && right.is_fixed()) {
        return None;
    }

    let (left, relation, right) = match left.is_fixed() || matches!(right.name, Name::Clock | Name::Age(_)) {
        true => (right, relation.reversed(), left),
        false => (left, relation, right),
    };
    let is_evident = right.name == Name::None && (relation == Relation::Equal || right.value == Recorded::None);
    Some(vec![if is_evident { Fact::Is(left) } else { Fact::Compared { left, relation, right } }])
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
