//! Sentences about a program. They quote its names, unless those read as English by themselves.

mod changes;
mod decisions;
mod negation;
mod reasons;

pub use negation::negation;

use crate::change::FieldChange;
use crate::components::KEYS;
use crate::english;
use crate::term::{Name, Place, Term};
use faultline_lang::tracing::Recorded;
use faultline_lang::{Component, System, excerpt};
use faultline_sim::time::Span;
use faultline_text::{Text, say};

const VALUE_CHARS_MAX: usize = 60;
const LISTED_MAX: usize = 4;

pub struct Words<'a> {
    system: &'a System,
    /// Of each node.
    names: Vec<Text>,
}

fn same(text: &str) -> Text {
    say!("{text}", "{text}")
}

impl<'a> Words<'a> {
    pub fn new(system: &'a System, names: Vec<Text>) -> Words<'a> {
        Words { system, names }
    }

    /// A value in a sentence. Text is quoted in English, where it would read as part of the sentence.
    pub fn quoted(&self, value: &Recorded) -> Text {
        let words = self.value(value);
        if matches!(value, Recorded::Text(_)) { say!("“{words}”", "{words}") } else { same(&words) }
    }

    /// As in Python, but without quotation marks and with rounded times.
    pub fn value(&self, value: &Recorded) -> String {
        let text = match value {
            Recorded::None => "None".to_owned(),
            Recorded::Bool(flag) => if *flag { "True" } else { "False" }.to_owned(),
            Recorded::Int(number) => number.to_string(),
            Recorded::Duration(0) | Recorded::Time(0) => "0 ms".to_owned(),
            Recorded::Duration(micros) | Recorded::Time(micros) => {
                format!("{}{}", if *micros < 0 { "-" } else { "" }, Span::micros(micros.unsigned_abs()).short())
            }
            Recorded::Node(node) => self.system.names[usize::from(*node)].clone(),
            Recorded::Text(text) if ["", "None", "True", "False"].contains(&&**text) => format!("'{text}'"),
            Recorded::Text(text) => faultline_text::direction::isolated(text.clone()),
            Recorded::List(items) => format!("[{}]", self.joined(items)),
            Recorded::Tuple(items) => format!("({})", self.joined(items)),
            Recorded::Set(items) => format!("{{{}}}", self.joined(items)),
            Recorded::Dict(entries) => {
                let entries = entries.iter().map(|(key, value)| format!("{}: {}", self.value(key), self.value(value)));
                format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
            }
            Recorded::Unknown => "…".to_owned(),
        };
        excerpt(&text, VALUE_CHARS_MAX)
    }

    fn joined(&self, items: &[Recorded]) -> String {
        items.iter().map(|item| self.value(item)).collect::<Vec<_>>().join(", ")
    }

    /// "a, b and c".
    pub fn list(&self, values: &[&Recorded]) -> Text {
        let more = values.len().saturating_sub(LISTED_MAX);
        let listed = values.iter().take(LISTED_MAX).map(|value| same(&self.item(&Term::unnamed(value))));
        Text::list(listed.chain((more > 0).then(|| say!("{more} more", "另外 {more} 项"))))
    }

    /// `rows[ann][email]`, or a Redis's key.
    pub fn path(&self, place: &Place) -> String {
        let mut keys = place.keys.iter().map(|key| self.value(key));
        let first = if self.is_redis_data(place) { keys.next() } else { None };
        keys.fold(first.unwrap_or_else(|| place.field.clone()), |path, key| format!("{path}[{key}]"))
    }

    /// "lease = 30 s". `None` unless it is a duration, or a number whose name says what it counts.
    pub fn constant(&self, name: &str, value: &Recorded) -> Option<Text> {
        let is_named = name.len() == 1 || english::phrase(name).is_some();
        if !matches!((value, is_named), (Recorded::Duration(_), _) | (Recorded::Int(_), true)) {
            return None;
        }

        let words = if name.len() > 1 { english::spelled(&name.to_ascii_lowercase()) } else { name.to_owned() };
        let value = self.value(value);
        Some(say!("{words} = {value}", "{name} = {value}"))
    }

    /// A handler's result, with names for the values that mean nothing by themselves. `None` if it has none.
    pub fn result(&self, items: &[Term]) -> Option<Text> {
        if items.iter().all(|item| self.name_of(item).is_none()) {
            return None;
        }

        let named = items
            .iter()
            .map(|item| self.name_of(item).map_or(String::new(), |name| name + " = ") + &self.value(&item.value));
        Some(same(&named.collect::<Vec<_>>().join(", ")))
    }

    /// "Updates its snapshot and its log", or only "its state" for more than two fields.
    pub fn update(&self, changes: &[FieldChange]) -> Text {
        let mut fields: Vec<&str> = changes.iter().map(|change| change.place.field.as_str()).collect();
        fields.dedup();
        if !(1..=2).contains(&fields.len()) {
            return Text::new("Updates its state", "更新本地状态");
        }

        let names = Text::list(fields.iter().map(|field| Text { en: english::container(field).into(), ..same(field) }));
        say!("Updates {names}", "更新{names:#}")
    }

    fn name_of(&self, item: &Term) -> Option<String> {
        match (&item.name, &item.value) {
            (_, Recorded::None | Recorded::Text(_) | Recorded::Dict(_) | Recorded::Unknown) => None,
            (Name::Field(place), _) if place.keys.is_empty() => Some(place.field.clone()),
            (Name::Field(place), Recorded::Int(_)) => match &place.keys[..] {
                [_, Recorded::Text(column)] => Some(column.clone()),
                _ => None,
            },
            (Name::Count(inner), _) => inner.place().map(|place| format!("{} length", self.path(place))),
            (Name::Variable(name), Recorded::Int(_) | Recorded::Time(_)) if english::is_noun(name) => {
                Some(name.clone())
            }
            _ => None,
        }
    }

    fn node(&self, node: u8) -> &Text {
        &self.names[usize::from(node)]
    }

    fn is_redis_data(&self, place: &Place) -> bool {
        self.system.component(place.node) == Some(Component::Redis) && place.field == KEYS
    }

    fn is_table(&self, place: &Place) -> bool {
        self.system.component(place.node) == Some(Component::Database)
    }

    /// An element. A number has its variable's name: "row 3".
    fn item(&self, item: &Term) -> String {
        let value = self.value(&item.value);
        match (&item.name, &item.value) {
            (Name::Variable(name), Recorded::Int(_)) if english::is_noun(name) => format!("{name} {value}"),
            (Name::Field(place), Recorded::Int(_)) if english::is_numbered(&self.path(place)) => {
                format!("{} {value}", place.field)
            }
            (_, Recorded::Text(text)) if text.len() == 1 => format!("“{value}”"),
            _ => value,
        }
    }
}
