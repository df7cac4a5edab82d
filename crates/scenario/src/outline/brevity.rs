//! Shorter forms of a program's statements and values.

use super::{Row, code};
use faultline_protocol::card::literal;
use faultline_sim::sorted::SortedSet;
use faultline_sim::time::Span;
use faultline_text::Text;

pub(super) const UPSERT: &str = "upsert";
/// A shorter line of a verdict is read at a glance.
const TABLE_BYTES_MIN: usize = 48;
/// A shorter statement fits one line on a phone.
const STATEMENT_BYTES_MIN: usize = 40;

/// A message without what goes without saying.
pub(super) fn message(label: Text) -> Text {
    if label.en.starts_with("Failed: Timeout: ") {
        return literal("Failed: timeout");
    }
    upsert(&label.en).or_else(|| queued_tuple(&label.en)).map_or(label, literal)
}

/// `publish((a, 1))` without its second pair of brackets.
fn queued_tuple(label: &str) -> Option<String> {
    let (method @ ("publish" | "consume"), arguments) = code::call(label)? else { return None };
    let [tuple] = arguments[..] else { return None };
    tuple.starts_with('(').then(|| format!("{method}{tuple}"))
}

/// The beginning of a long statement that an earlier row has in full.
pub(super) fn recalled(label: Text) -> Text {
    let end = [" (", " SET ", " WHERE "].iter().filter_map(|clause| label.en.find(clause)).min();
    let start = end.filter(|_| label.en.len() >= STATEMENT_BYTES_MIN).map(|end| format!("{} …", &label.en[..end]));
    start.map_or(label, literal)
}

/// Only if a conflict sets every column but the key to the inserted value. It must not look like SQL that a server accepts.
fn upsert(sql: &str) -> Option<String> {
    let statement = sql.strip_prefix("INSERT INTO ")?;
    let clauses = [" ON CONFLICT (id) DO UPDATE SET ", " ON DUPLICATE KEY UPDATE "];
    let (insert, update) = clauses.iter().find_map(|clause| statement.split_once(clause))?;
    let (table, row) = insert.split_once(" VALUES ")?;

    let (table, columns) = code::call(table)?;
    let pairs = columns.into_iter().zip(code::call(row)?.1);
    let pairs: Vec<String> = pairs.map(|(column, value)| format!("{column} = {value}")).collect();
    let (key, others) = pairs.split_first().filter(|(key, _)| key.starts_with("id = "))?;
    (others.join(", ") == update).then(|| format!("{UPSERT}({}, {key}, {update})", table.trim_end()))
}

/// A verdict's long "a.rows = {…}" without the entries on which all nodes' `rows` agree, if they have the same keys.
pub(super) fn differing(line: &Text, lines: &[Text]) -> Option<Text> {
    let (path, value) = line.en.split_once(" = ").filter(|_| line.en.len() >= TABLE_BYTES_MIN)?;
    let own = code::entries(value)?;
    let field = format!(".{} = ", path.split_once('.')?.1);

    let mut shared = own.clone();
    for (_, value) in lines.iter().filter_map(|other| other.en.split_once(&field)) {
        let other = code::entries(value).filter(|other| other.len() == own.len())?;
        if !own.iter().all(|(key, _)| other.iter().any(|(it, _)| it == key)) {
            return None;
        }
        shared.retain(|entry| other.contains(entry));
    }

    let kept = own.iter().filter(|entry| !shared.contains(entry));
    let kept: Vec<String> = kept.map(|(key, value)| format!("{key}: {value}")).collect();
    (!kept.is_empty() && !shared.is_empty()).then(|| literal(format!("{path} = {{{}, …}}", kept.join(", "))))
}

/// Writes "90000.001s" as "25 h", unless two times would then look alike, or it is one of the program's strings.
pub(super) fn round_times(rows: &mut [Row], program: &str) {
    let mut texts: Vec<&mut Text> = Vec::new();
    for row in rows {
        texts.push(&mut row.label);
        texts.push(&mut row.sentence);
        texts.extend(row.itemised.iter_mut().map(|(label, _)| label));
        texts.extend(&mut row.note);
        texts.extend(&mut row.details);
        texts.extend(row.effects.iter_mut().map(|effect| &mut effect.label));
    }

    let is_boundary = |char: char| !char.is_ascii_alphanumeric() && !".-_".contains(char);
    let words = texts.iter().flat_map(|text| text.en.split(is_boundary));
    let times: SortedSet<Span> = words.filter_map(code::time).collect();
    let mut forms = SortedSet::new();
    let shared: Vec<String> =
        times.iter().map(|time| time.short()).filter(|form| !forms.insert(form.clone())).collect();

    let rounded = |piece: &str| {
        let word = piece.trim_end_matches(is_boundary).trim_end_matches('.');
        code::time(word)
            .filter(|time| !shared.contains(&time.short()) && !program.contains(word))
            .map_or_else(|| piece.to_owned(), |time| piece.replace(word, &time.short()))
    };
    for words in texts.into_iter().flat_map(|text| [&mut text.en, &mut text.zh]) {
        *words = words.split_inclusive(is_boundary).map(rounded).collect::<String>().into();
    }
}
