//! Why a property is false, in one sentence.

use super::{Words, same};
use crate::english::{Predicate, container, is_noun, is_numbered, is_participle, is_plural, singular, spelled};
use crate::fact::{Fact, Relation};
use crate::property::Reason;
use crate::term::{Name, Place, Term, elements, is_empty};
use faultline_lang::excerpt;
use faultline_lang::tracing::Recorded;
use faultline_text::{Text, counted, say};

const CLAUSES_MAX: usize = 4;
const MESSAGE_CHARS_MAX: usize = 200;

/// Nodes of which the same is said share a clause.
#[derive(PartialEq)]
enum Clause {
    About { nodes: Vec<u8>, predicate: Predicate, is_true: bool, zh: String },
    Other(Text),
}

impl Words<'_> {
    /// Without a full stop. `None` if it would only say that a flag records the failure.
    pub fn reason(&self, reason: &Reason) -> Option<Text> {
        if let Some(message) = &reason.message {
            return Some(same(&excerpt(message, MESSAGE_CHARS_MAX)));
        }
        if reason.is_flag() {
            return None;
        }

        // In `not xs or xs[0] == 1`, the first test only makes sure that the entry exists.
        let facts = match &reason.facts[..] {
            [Fact::Is(whole), Fact::Compared { left, .. }] if is_entry(left, whole) => &reason.facts[1..],
            facts => facts,
        };
        if let [Fact::Compared { left, relation, right, is_strict }] = facts
            && right.place().is_none()
        {
            return Some(self.against(left, (*relation, *is_strict), right));
        }

        let mut clauses: Vec<Clause> = Vec::new();
        for clause in reason.facts.iter().flat_map(|fact| self.clauses(fact)) {
            if !clauses.iter_mut().any(|known| known.absorbs(&clause)) {
                clauses.push(clause);
            }
        }

        // Among several, a flag that is set only says that the property applies.
        if clauses.len() > 2 {
            let flags: Vec<Clause> =
                reason.facts.iter().filter(|fact| fact.is_set_flag()).flat_map(|it| self.clauses(it)).collect();
            if let [flag] = &flags[..]
                && clauses.last() != Some(flag)
            {
                clauses.retain(|clause| clause != flag);
            }
        }

        // The last clause is the one that fails. What else is said of its nodes goes with it.
        let (last, earlier) = clauses[clauses.len().saturating_sub(CLAUSES_MAX)..].split_last()?;
        let (mut failing, premises): (Vec<&Clause>, Vec<&Clause>) =
            earlier.iter().partition(|it| it.shares_subject(last));
        let (premises, failing) = match (&premises[..], failing.last()) {
            ([], None) => return Some(self.clause(last, None)),
            ([], previous) => (self.conjunction(&failing), self.clause(last, previous.copied())),
            _ => {
                failing.push(last);
                (self.conjunction(&premises), self.conjunction(&failing))
            }
        };
        Some(say!("{premises}, but {failing}", "{premises:#}，但{failing:#}"))
    }

    fn conjunction(&self, clauses: &[&Clause]) -> Text {
        let previous = [None].into_iter().chain(clauses.iter().copied().map(Some));
        let texts = clauses.iter().zip(previous).map(|(clause, previous)| self.clause(clause, previous));
        texts.reduce(|all, next| say!("{all} and {next}", "{all:#}，{next:#}")).unwrap_or(Text::NONE)
    }

    /// It does not repeat the subject of the `previous` one.
    fn clause(&self, clause: &Clause, previous: Option<&Clause>) -> Text {
        match clause {
            Clause::Other(text) => text.clone(),
            Clause::About { nodes, predicate, is_true, zh } => {
                let names = Text::list(nodes.iter().map(|node| self.node(*node).clone()));
                let en = predicate.said_of(nodes.len(), *is_true);
                if previous.is_some_and(|previous| previous.shares_subject(clause)) {
                    say!("{en}", "{zh}")
                } else {
                    say!("{names} {en}", "{names:#}的 {zh}")
                }
            }
        }
    }

    fn clauses(&self, fact: &Fact) -> Vec<Clause> {
        if let Fact::Compared { left: Term { name: Name::Count(all), .. }, right, .. } = fact
            && right.value == Recorded::Int(0)
            && right.is_fixed()
            && let Some([only]) = elements(&all.value).as_deref()
        {
            return vec![self.membership(&self.value(only), all, true)];
        }

        vec![match fact {
            Fact::Is(term) | Fact::Involves(term) => self.state(term),
            Fact::Member { item, collection, is_in } => self.membership(&self.item(item), collection, *is_in),
            Fact::Compared { left, right, .. } if right.place().is_none() => self.state(left),
            Fact::Compared { left, right, .. } if left.place().is_none() => self.state(right),
            Fact::Compared { left, relation: Relation::Below, right, .. } => {
                return vec![self.state(right), self.state(left)];
            }
            Fact::Compared { left, right, .. } => return vec![self.state(left), self.state(right)],
            Fact::Repeated { item, times, fields } => match &fields[..] {
                [field] => self.repetition(&self.item(item), *times, field),
                _ => return fields.iter().map(|field| self.membership(&self.item(item), field, true)).collect(),
            },
        }]
    }

    /// "Bank's charges", "the orders table".
    fn noun(&self, term: &Term) -> Text {
        let place = match &term.name {
            Name::Field(place) => place,
            Name::Variable(name) | Name::Constant(name) => return say!("“{name}”", "{name}"),
            _ => return Text::new("the value", "该值"),
        };

        let node = self.node(place.node);
        let path = self.path(place);
        match place.keys[..] {
            [] if self.is_redis_data(place) => node.clone(),
            [] if self.is_table(place) => say!("{node}'s {path} table", "{node:#}的 {path} 表"),
            _ if is_plural(&path) => say!("{node}'s {path}", "{node:#}的 {path}"),
            _ => say!("{node}'s “{path}”", "{node:#}的 {path}"),
        }
    }

    fn about(&self, place: &Place, predicate: Predicate, is_true: bool, zh: String) -> Clause {
        Clause::About { nodes: vec![place.node], predicate, is_true, zh: format!("{} {zh}", self.path(place)) }
    }

    /// "Client has acknowledged s2", if the field's name allows it.
    fn done(&self, term: &Term, object: &str, is_true: bool, zh: String) -> Option<Clause> {
        let place = term.place().filter(|it| it.keys.is_empty() && is_participle(&it.field) && !self.is_table(it))?;
        let clause = self.about(place, Predicate::Has(format!("{} {object}", place.field)), is_true, zh);

        // The name does not say whether its node has sent the acknowledgement or received it.
        if ["acked", "acknowledged"].contains(&&*place.field) {
            let state = if is_true { "acknowledged" } else { "not acknowledged" };
            return Some(Clause::Other(say!("{object} was {state}", "{}", self.clause(&clause, None).zh)));
        }
        Some(clause)
    }

    fn state(&self, term: &Term) -> Clause {
        let value = self.value(&term.value);
        match &term.name {
            Name::Field(place) => self.field(term, place),
            Name::Count(collection) => self.count(collection),
            Name::Total(collection) => {
                let noun = self.noun(collection);
                Clause::Other(say!("the total in {noun} is {value}", "{noun:#}合计为 {value}"))
            }
            _ => {
                let noun = self.noun(term);
                Clause::Other(say!("{noun} is {value}", "{noun:#}为 {value}"))
            }
        }
    }

    fn field(&self, term: &Term, place: &Place) -> Clause {
        let path = self.path(place);
        let value = self.value(&term.value);
        let zh = if is_empty(&term.value) { "为空".to_owned() } else { format!("为 {value}") };

        if let Recorded::Bool(is_true) = &term.value
            && let Some(predicate) = Predicate::of(&path)
        {
            return self.about(place, predicate, *is_true, zh);
        }

        let object = match &term.value {
            empty if is_empty(empty) => Some("nothing".to_owned()),
            Recorded::List(items) | Recorded::Set(items) => {
                Some(self.list(&items.iter().collect::<Vec<_>>()).to_string())
            }
            Recorded::Int(_) | Recorded::Text(_) | Recorded::Node(_) => Some(value.clone()),
            _ => None,
        };
        let has = match (&term.value, &object) {
            (empty, _) if is_empty(empty) && (is_plural(&path) || *empty == Recorded::None) => format!("has no {path}"),
            (Recorded::List(_) | Recorded::Set(_), Some(items)) => format!("has {items} in {}", container(&path)),
            (Recorded::Int(2..), _) if is_plural(&path) => format!("has {value} {path}"),
            (Recorded::Int(_), _) if is_numbered(&path) => format!("has {path} {value}"),
            (Recorded::Text(_), _) if is_noun(&path) => format!("has {path} “{value}”"),
            (Recorded::Dict(entries), _) if (1..=3).contains(&entries.len()) => {
                let entries = entries
                    .iter()
                    .map(|(key, value)| same(&format!("{} = {}", self.path(&place.entry(key)), self.value(value))));
                format!("has {}", Text::list(entries))
            }
            _ if place.keys.is_empty() => format!("has {} = {value}", spelled(&path)),
            _ => format!("has {path} = {value}"),
        };
        object
            .and_then(|object| self.done(term, &object, true, zh.clone()))
            .unwrap_or_else(|| self.about(place, Predicate::Does(has), true, zh))
    }

    fn count(&self, collection: &Term) -> Clause {
        let items = elements(&collection.value).unwrap_or_default();
        let count = items.len();
        let noun = self.noun(collection);

        match (collection.place(), &items[..]) {
            (Some(place), _) if self.is_table(place) && place.keys.is_empty() => {
                let rows = counted(count as u64, "row");
                Clause::Other(say!("{noun} has {rows}", "{noun:#}有 {count} 行"))
            }
            (Some(place), [_, _, ..]) if is_plural(&self.path(place)) => self.about(
                place,
                Predicate::Does(format!("has {count} {}", self.path(place))),
                true,
                format!("有 {count} 项"),
            ),
            (_, [one, other]) if one == other => self.repetition(&self.value(one), count, collection),
            (Some(place), [_, ..]) => {
                let words = format!("has {} in {}", counted(count as u64, "item"), container(&self.path(place)));
                self.about(place, Predicate::Does(words), true, format!("有 {count} 项"))
            }
            _ => self.state(collection),
        }
    }

    fn membership(&self, item: &str, collection: &Term, is_in: bool) -> Clause {
        if elements(&collection.value).is_none() {
            return self.state(collection);
        }

        let noun = self.noun(collection);
        let zh = format!("中{}有 {item}", if is_in { "" } else { "没" });
        let done = self.done(collection, item, is_in, zh.clone());
        done.unwrap_or_else(|| {
            match collection.place().filter(|place| !self.is_table(place) && !self.is_redis_data(place)) {
                Some(place) if singular(&self.path(place)).is_some_and(|noun| item.starts_with(&noun)) => {
                    self.about(place, Predicate::Does(format!("has {item}")), is_in, zh)
                }
                Some(place) => self.about(
                    place,
                    Predicate::Does(format!("has {item} in {}", container(&self.path(place)))),
                    is_in,
                    zh,
                ),
                None if is_in => Clause::Other(say!("{noun} has {item}", "{noun:#}{zh}")),
                None => Clause::Other(say!("{noun} does not have {item}", "{noun:#}{zh}")),
            }
        })
    }

    fn repetition(&self, item: &str, times: usize, field: &Term) -> Clause {
        let noun = self.noun(field);
        let object = if times == 2 { format!("{item} twice") } else { format!("{item} {times} times") };
        let verb = if noun.en.ends_with('s') { "include" } else { "has" };
        let zh = format!("中 {item} 出现了 {times} 次");
        self.done(field, &object, true, zh.clone())
            .unwrap_or(Clause::Other(say!("{noun} {verb} {object}", "{noun:#}{zh}")))
    }

    /// A value beside the bound that it misses. A property's title says so if that is zero or one.
    fn against(&self, term: &Term, (relation, is_strict): (Relation, bool), bound: &Term) -> Text {
        let words = self.clause(&self.state(term), None);
        let limit = self.quoted(&bound.value);
        match relation {
            _ if is_empty(&term.value) => words,
            Relation::Different => say!("{words} instead of {limit}", "{words:#}，而不是 {limit}"),
            _ if matches!((&bound.name, &bound.value), (Name::None, Recorded::Int(0 | 1))) => words,
            Relation::Equal => words,
            Relation::Above if !is_strict => {
                say!("{words} (expected less than {limit})", "{words:#}，而它应小于 {limit}")
            }
            Relation::Below if !is_strict => {
                say!("{words} (expected more than {limit})", "{words:#}，而它应大于 {limit}")
            }
            Relation::Above => say!("{words} (expected at most {limit})", "{words:#}，超过上限 {limit}"),
            Relation::Below => say!("{words} (expected at least {limit})", "{words:#}，低于下限 {limit}"),
        }
    }
}

impl Clause {
    fn shares_subject(&self, other: &Clause) -> bool {
        matches!((self, other), (Clause::About { nodes, .. }, Clause::About { nodes: same, .. }) if nodes == same)
    }

    /// Takes on the nodes of another that says the same.
    fn absorbs(&mut self, other: &Clause) -> bool {
        match (self, other) {
            (Clause::About { nodes, zh, .. }, Clause::About { nodes: more, zh: other, .. }) if zh == other => {
                nodes.retain(|node| !more.contains(node));
                nodes.extend(more);
                true
            }
            (Clause::Other(own), Clause::Other(other)) => own == other,
            _ => false,
        }
    }
}

fn is_entry(entry: &Term, whole: &Term) -> bool {
    let (Name::Field(entry), Name::Field(whole)) = (&entry.name, &whole.name) else { return false };
    (entry.node, &entry.field) == (whole.node, &whole.field)
        && entry.keys.len() > whole.keys.len()
        && entry.keys.starts_with(&whole.keys)
}
