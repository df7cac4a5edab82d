//! The difference between two states of a node.

use crate::term::{Name, Place, Term};
use faultline_lang::Snapshot;
use faultline_lang::tracing::Recorded;
use faultline_program::ProgramNode;

/// Of a field, or of the innermost entry of a dict. A value is `None` while there is no such entry.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct FieldChange {
    pub place: Place,
    pub before: Option<Recorded>,
    pub after: Option<Recorded>,
}

impl FieldChange {
    /// In the fields as properties see them.
    pub fn visible(before: &ProgramNode, after: &ProgramNode) -> Vec<FieldChange> {
        FieldChange::of(after, before.snapshot(), after.snapshot())
    }

    /// The same, including what is not on disk yet.
    pub fn latest(before: &ProgramNode, after: &ProgramNode) -> Vec<FieldChange> {
        FieldChange::of(after, before.latest(), after.latest())
    }

    /// Every field and entry that a node starts with, as if it had just been set.
    pub fn initial(node: &ProgramNode) -> Vec<FieldChange> {
        let fields = Recorded::fields(node.system(), node.me, Snapshot::Initial).into_iter();
        fields
            .flat_map(|(name, value)| {
                FieldChange::between(&Place::new(node.me, name), &Recorded::Dict(Vec::new()), &value)
            })
            .collect()
    }

    fn of(node: &ProgramNode, before: Snapshot, after: Snapshot) -> Vec<FieldChange> {
        let [before, after] = [before, after].map(|snapshot| Recorded::fields(node.system(), node.me, snapshot));
        let fields = before.iter().zip(&after);
        fields.flat_map(|((name, old), (_, new))| FieldChange::between(&Place::new(node.me, name), old, new)).collect()
    }

    pub(crate) fn between(place: &Place, before: &Recorded, after: &Recorded) -> Vec<FieldChange> {
        let (Recorded::Dict(old), Recorded::Dict(new)) = (before, after) else {
            if before == after || *after == Recorded::Unknown {
                return Vec::new();
            }
            return vec![FieldChange {
                place: place.clone(),
                before: Some(before.clone()),
                after: Some(after.clone()),
            }];
        };

        let mut changes = Vec::new();
        for (key, value) in new {
            match old.iter().find(|(own, _)| own == key) {
                Some((_, previous)) => changes.extend(FieldChange::between(&place.entry(key), previous, value)),
                None => changes.push(FieldChange { place: place.entry(key), before: None, after: Some(value.clone()) }),
            }
        }

        let removed = old.iter().filter(|(key, _)| new.iter().all(|(own, _)| own != key));
        changes.extend(removed.map(|(key, value)| FieldChange {
            place: place.entry(key),
            before: Some(value.clone()),
            after: None,
        }));
        changes
    }

    pub fn old_value(&self) -> Term {
        Term { name: Name::Field(self.place.clone()), value: self.before.clone().unwrap_or(Recorded::None) }
    }

    /// The elements that a list or a set gains.
    pub fn added(&self) -> Vec<&Recorded> {
        without(self.after.as_ref(), self.before.as_ref())
    }

    pub fn removed(&self) -> Vec<&Recorded> {
        without(self.before.as_ref(), self.after.as_ref())
    }
}

/// Each element of `others` cancels one equal element of `all`.
fn without<'a>(all: Option<&'a Recorded>, others: Option<&Recorded>) -> Vec<&'a Recorded> {
    let (Some(Recorded::List(all) | Recorded::Set(all)), Some(Recorded::List(others) | Recorded::Set(others))) =
        (all, others)
    else {
        return Vec::new();
    };

    let mut rest: Vec<&Recorded> = all.iter().collect();
    for other in others {
        if let Some(index) = rest.iter().position(|own| *own == other) {
            rest.remove(index);
        }
    }
    rest
}
