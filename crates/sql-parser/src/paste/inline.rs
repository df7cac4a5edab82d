//! Takes the definitions of tables out of the inline code of a sentence.

use crate::script::{Line, begins_any, prose};

/// A longer definition is in a block of code.
const LINES_MAX: usize = 200;

const TABLE: &str = "CREATE TABLE";
const SCHEMA: &str = "CREATE TABLE|CREATE INDEX|CREATE UNIQUE INDEX|ALTER TABLE";
const SETUP: &str = "CREATE TABLE|CREATE INDEX|CREATE UNIQUE INDEX|ALTER TABLE|INSERT INTO";

pub(crate) fn has_table(line: &str) -> bool {
    opening(line, TABLE).is_some()
}

/// Gives each definition lines of its own, and returns the number of the first.
///
/// An index counts only after a table and before any session, and rows only in the sentence of a table. Elsewhere, they
/// are more likely a suggested fix or a statement that has failed.
pub(super) fn unwrap_definitions(lines: &mut Vec<Line>) -> Option<u32> {
    let mut first = None;
    let mut wanted = TABLE;
    let mut position = 0;
    while let Some(line) = lines.get(position) {
        if let Some((parts, count)) = unwrapped(&lines[position..], wanted) {
            first.get_or_insert(line.number);
            // The last part is the rest of the sentence, which may have more.
            let rest = position + parts.len() - 1;
            lines.splice(position..position + count, parts);
            position = rest;
            wanted = SETUP;
            continue;
        }

        let sql = line.text[prose::after_marker(&line.text).unwrap_or(0)..].trim_start();
        let precedes_log = lines.get(position + 1).is_some_and(|next| next.number > line.number + 1);
        if precedes_log || begins_any(sql, "BEGIN|START TRANSACTION|SELECT|UPDATE|DELETE") {
            wanted = TABLE;
        } else if wanted == SETUP || begins_any(line.text.trim_start(), TABLE) {
            wanted = SCHEMA;
        }
        position += 1;
    }
    first
}

/// The length of the text before a definition's backticks, and where the definition begins.
fn opening(line: &str, wanted: &str) -> Option<(usize, usize)> {
    if begins_any(line.trim_start(), "--|/*|//|# ") {
        return None;
    }
    line.match_indices('`').find_map(|(offset, _)| {
        let code = line[offset..].trim_start_matches(['`', ' ']);
        let code = code.strip_prefix("sql ").unwrap_or(code);
        let quoted = code.split('`').next().unwrap_or_default();
        let is_mention = wanted.split('|').any(|words| quoted.eq_ignore_ascii_case(words));
        let is_in_string = line[..offset].matches('\'').count() % 2 == 1 && prose::is_statement(line);
        (begins_any(code, wanted) && !is_mention && !is_in_string).then_some((offset, line.len() - code.len()))
    })
}

/// The prose before a definition, its lines and the prose after it, with the number of lines that they replace.
fn unwrapped(lines: &[Line], wanted: &str) -> Option<(Vec<Line>, usize)> {
    let (before, start) = opening(&lines[0].text, wanted)?;
    // The dots keep half a sentence from reading as a statement.
    let prose = |line: &Line, text: &str, marked: String| Line {
        text: if text.trim().is_empty() { String::new() } else { marked },
        ..line.clone()
    };
    let before = &lines[0].text[..before];
    let mut parts = vec![prose(&lines[0], before, format!("… {before}"))];

    let mut is_in_string = false;
    for (position, line) in lines.iter().enumerate().take(LINES_MAX) {
        let code = &line.text[if position == 0 { start } else { 0 }..];
        let Some(end) = closing(code, &mut is_in_string) else {
            parts.push(Line { text: code.to_owned(), ..line.clone() });
            continue;
        };

        parts.push(Line { text: format!("{};", code[..end].trim_end_matches([' ', ';'])), ..line.clone() });
        let sql = String::from_iter(parts[1..].iter().map(|it| &*it.text));
        let after = code[end..].trim_start_matches('`');
        parts.push(prose(line, after, format!("… {after}")));
        return (sql.contains('(') && prose::is_statement(&sql)).then_some((parts, position + 1));
    }
    None
}

/// The backtick that ends the code. MySQL's quoted names have their own, which people rarely escape.
fn closing(code: &str, is_in_string: &mut bool) -> Option<usize> {
    let mut offset = 0;
    while let Some(found) = code[offset..].find(['`', '\'']) {
        let (before, rest) = code.split_at(offset + found);
        offset = before.len() + 1;
        if rest.starts_with('\'') || *is_in_string {
            *is_in_string ^= rest.starts_with('\'');
            continue;
        }

        let after_name =
            rest[1..].trim_start_matches(|letter: char| letter.is_alphanumeric() || "_$-".contains(letter));
        let is_name = after_name.len() + 1 < rest.len() && after_name.starts_with('`');
        if !is_name || !(before.is_empty() || before.ends_with([' ', '\t', '(', ',', '.'])) {
            return Some(before.len());
        }
        offset = code.len() - after_name.len() + 1;
    }
    None
}
