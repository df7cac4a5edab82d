//! The warning about a value that is written as a number or a boolean and read as a string, or the reverse.
//!
//! It is no violation, because stores such as Redis return every value as a string.

use super::edn::Edn;
use super::line_number;
use crate::values::Values;
use crate::{Action, Span};
use faultline_text::{Text, say};

/// For each value, the offsets of the first records that have it without and with quotes.
type Sightings = Vec<[Option<u32>; 2]>;

#[derive(Default)]
pub(super) struct Quoting {
    written: Sightings,
    read: Sightings,
}

impl Quoting {
    pub fn note_argument(&mut self, action: Action, argument: &Edn, span: Span, values: &Values) {
        let stored = match (action, argument.two()) {
            (Action::CompareAndSet { .. }, Some((_, new))) => new,
            (Action::Append(_) | Action::Add(_) | Action::Enqueue(_), _) => argument,
            _ if action.written().is_some() => argument,
            _ => return,
        };
        note(&mut self.written, stored, span, values);
    }

    pub fn note_result(&mut self, action: Action, result: &Edn, span: Span, values: &Values) {
        if matches!(action, Action::Read(_) | Action::Members(_) | Action::Dequeue(_)) {
            note(&mut self.read, result, span, values);
        }
    }

    /// About the first read of a value in a form in which nobody wrote it.
    pub fn warning(self, text: &str) -> Option<Text> {
        let mismatches = self.written.into_iter().zip(self.read).filter_map(|sightings| match sightings {
            ([Some(written), None], [_, Some(read)]) | ([None, Some(written)], [Some(read), _]) => {
                Some([read, written])
            }
            _ => None,
        });
        let [read, written] = mismatches.min()?.map(|offset| line_number(text, offset as usize));
        Some(say!(
            "A value changed its type: line {read} reads what line {written} wrote, but only one of them has it as a string. \
             The verdict compares values as text; if your system should preserve types, this is a bug.",
            "值的类型变了：第 {read} 行读到了第 {written} 行写入的值，但只有一处是字符串。\
             结论按文本比较各个值；如果系统应当保留类型，这就是一个 bug。"
        ))
    }
}

/// Notes a value and its elements, which may have been added one by one.
fn note(sightings: &mut Sightings, value: &Edn, span: Span, values: &Values) {
    for part in std::iter::once(value).chain(value.members().unwrap_or_default()) {
        let Some(known) = part.text().and_then(|text| values.find(&text)) else { continue };
        sightings.resize(sightings.len().max(known.index() + 1), [None; 2]);
        sightings[known.index()][usize::from(has_quoted_literal(part))].get_or_insert(span.start);
    }
}

/// Whether it contains a string that spells a number or a boolean.
fn has_quoted_literal(value: &Edn) -> bool {
    match value {
        Edn::Quoted(text) => value.boolean().is_some() || text.replacen('.', "", 1).parse::<i128>().is_ok(),
        Edn::Sequence(members) | Edn::Set(members) => members.iter().any(has_quoted_literal),
        Edn::Map(pairs) => pairs.iter().any(|(key, value)| has_quoted_literal(key) || has_quoted_literal(value)),
        Edn::Tagged(_, value) => has_quoted_literal(value),
        Edn::Nil | Edn::Word(_) => false,
    }
}
