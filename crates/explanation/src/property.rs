//! Why a property is false.

use crate::change::Change;
use crate::fact::{Fact, behind};
use crate::log::Log;
use crate::term::{Name, Place, Term, fields_in};
use crate::words::english::Predicate;
use faultline_lang::tracing::Recorded;
use faultline_lang::tracing::ast::{Form, StatementKind};
use faultline_sim::sorted::SortedMap;

#[derive(Debug)]
#[non_exhaustive]
pub struct Reason {
    pub facts: Vec<Fact>,
    /// Of an `assert`.
    pub message: Option<String>,
    /// The fields that make it false.
    pub places: Vec<Place>,
    pub constants: SortedMap<String, Recorded>,
}

impl Reason {
    /// Whether a change touches what makes the property false: of a collection that has or lacks an item, that item.
    pub fn concerns(&self, change: &Change) -> bool {
        let is_about = |fact: &&Fact| fact.places().any(|place| place.overlaps(&change.place));
        let touches = |fact: &Fact| match fact {
            Fact::Member { item, .. } if item.place().is_none() => {
                [change.added(), change.removed(), change.place.keys.iter().collect()].concat().contains(&&item.value)
            }
            _ => true,
        };

        let mut facts = self.facts.iter().filter(is_about).peekable();
        self.places.iter().any(|place| place.overlaps(&change.place)) && (facts.peek().is_none() || facts.any(touches))
    }

    /// Whether this is the string that a collection lacks.
    pub fn names(&self, value: &Recorded) -> bool {
        let is_missing = |fact: &Fact| matches!(fact, Fact::Member { item, is_in: false, .. } if item.value == *value);
        matches!(value, Recorded::Text(_)) && self.facts.iter().any(is_missing)
    }

    /// From the log of its evaluation. `None` if it raises an error, or its values are too large.
    pub(crate) fn of(log: &Log) -> Option<Reason> {
        let (index, last) = log.entries.iter().enumerate().next_back()?;
        let (start, _) = log.before(index).find(|(_, entry)| entry.is_statement())?;
        let (condition, message) = match &last.code.statement.kind {
            StatementKind::Return(Some(value)) if last.frame == 1 => (value, None),
            StatementKind::Assert { condition, message } => (condition, message.as_ref()),
            _ => return None,
        };
        let condition = log.result(start, condition).filter(|condition| !condition.is_true())?;
        let message = match message {
            Some(message) if let Recorded::Text(text) = log.result(start, message)?.value() => Some(text.clone()),
            Some(_) => return None,
            None => None,
        };

        let mut facts = behind(condition);
        let is_local = |fact: &Fact| fact.places().next().is_none();
        let mut sources = if facts.iter().any(is_local) { fields_in(condition) } else { Vec::new() };
        if sources.is_empty() && facts.iter().all(is_local) {
            sources = all_fields(log);
        }

        // A local variable means nothing to a reader of the picture, but its fields do.
        if facts.is_empty() || !facts.iter_mut().all(|fact| !is_local(fact) || locate(fact, &sources)) {
            facts = sources.iter().cloned().map(Fact::Involves).collect();
        }

        let entries: Vec<Place> = facts.iter().flat_map(Fact::places).cloned().collect();
        facts.retain(|fact| !is_implied(fact, &entries));

        // A first flag such as `seeded` only says that the property applies.
        if let [Fact::Is(flag), _, _, ..] = &facts[..]
            && flag.value == Recorded::Bool(true)
            && flag.place().is_some_and(|place| Predicate::of(&place.field).is_none())
        {
            facts.remove(0);
        }

        let places =
            facts.iter().flat_map(Fact::places).chain(sources.iter().filter_map(Term::place)).cloned().collect();
        (facts.iter().all(Fact::is_known) && !log.is_exhausted()).then_some(Reason {
            facts,
            message,
            places,
            constants: log.constants().collect(),
        })
    }
}

/// Restates a fact about a column of a loop's row by the row of a field that has that value. Returns whether one does.
fn locate(fact: &mut Fact, fields: &[Term]) -> bool {
    let (Fact::Is(term) | Fact::Compared { left: term, .. }) = fact else { return false };
    let Name::Variable(name) = &term.name else { return false };
    let cell = (Recorded::Text(name.clone()), term.value.clone());

    let mut places = Vec::new();
    for field in fields {
        let (Some(table), Recorded::Dict(rows)) = (field.place(), &field.value) else { continue };
        let matching = rows.iter().filter(|(_, row)| matches!(row, Recorded::Dict(cells) if cells.contains(&cell)));
        places.extend(matching.map(|(key, _)| table.entry(key).entry(&cell.0)));
    }
    let [place] = &places[..] else { return false };
    term.name = Name::Field(place.clone());
    true
}

/// Whether a fact is about a whole dict of which another names an entry.
fn is_implied(fact: &Fact, entries: &[Place]) -> bool {
    let (Fact::Involves(whole) | Fact::Member { collection: whole, is_in: true, .. }) = fact else { return false };
    whole
        .place()
        .is_some_and(|whole| entries.iter().any(|entry| entry.overlaps(whole) && entry.keys.len() > whole.keys.len()))
}

fn all_fields(log: &Log) -> Vec<Term> {
    let mut fields = Vec::new();
    for term in log.evaluations().filter(|it| matches!(it.expression.form, Form::Attribute(..))).map(Term::of) {
        if matches!(term.name, Name::Field(_)) && !fields.contains(&term) {
            fields.push(term);
        }
    }
    fields
}
