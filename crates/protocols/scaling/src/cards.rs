//! Shared helpers for this family's state cards and message labels.

use faultline_protocol::prelude::*;

/// A field value that is marked when it contradicts the source of truth.
pub(crate) fn checked(value: Option<Text>, is_wrong: bool) -> FieldValue {
    value.map_or(FieldValue::Absent, if is_wrong { FieldValue::Wrong } else { FieldValue::Text })
}

pub(crate) fn number(value: Option<u32>) -> Option<Text> {
    value.map(literal)
}

/// "3 / 8"
pub(crate) fn fraction(part: u32, whole: u32) -> Text {
    literal(format!("{part} / {whole}"))
}

/// Two texts with a separator that suits both languages.
pub(crate) fn joined(left: &Text, separator: &str, right: &Text) -> Text {
    let join = |left: &str, right: &str| [left, separator, right].concat().into();
    Text { en: join(&left.en, &right.en), zh: join(&left.zh, &right.zh) }
}

/// "1, 2, 3"
pub(crate) fn listed(values: &mut dyn Iterator<Item = i64>, separator: &str) -> Text {
    literal(values.map(|value| value.to_string()).collect::<Vec<_>>().join(separator))
}

/// A band with a fixed label: English and Chinese, each long and short.
pub(crate) fn band(kind: BandKind, en: [&'static str; 2], zh: [&'static str; 2]) -> Option<Band> {
    Some(Band::new(kind, Text::new(en[0], zh[0]), Text::new(en[1], zh[1])))
}
