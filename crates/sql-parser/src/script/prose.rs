//! Tells a statement from a sentence by its look. A mistake either way makes the text inexact, and so never passes.

use faultline_text::HAN;

use super::{begins, begins_any, transcript};

/// What begins a statement, whether or not it is modelled.
const VERBS: &str = "SELECT|INSERT|REPLACE|UPDATE|DELETE|WITH|BEGIN|START|COMMIT|ROLLBACK|ABORT|END|SAVEPOINT|RELEASE|SET|\
    CREATE|ALTER|DROP|TRUNCATE|RENAME|CALL|DO|MERGE|LOCK|UNLOCK|LOAD|COPY|XA|HANDLER|PREPARE|EXECUTE|DECLARE|FETCH|VACUUM|\
    ANALYZE|OPTIMIZE|REINDEX|REFRESH|GRANT|KILL|FLUSH|USE|SHOW|EXPLAIN|DESC|DESCRIBE|DELIMITER|TABLE";
/// A sentence that is not about SQL has none of these.
const KEYWORDS: &str = "from|where|and|or|values|set|into|table|tables|join|by|limit|update|share|isolation|snapshot";
const SENTENCE_ENDS: [char; 8] = ['.', ':', '?', '!', '。', '：', '？', '！'];
/// What can end the remark before a statement, as in `T1> BEGIN`.
const MARKER_ENDS: [char; 10] = ['>', ':', '：', ']', '】', ')', '）', '.', '、', '#'];
const MARKER_BYTES_MAX: usize = 200;

/// Whether a line begins a statement. "Update: it happened again." does not.
pub(crate) fn is_statement(line: &str) -> bool {
    let text = line[transcript::prompt(line).map_or(0, |prompt| prompt.length)..].trim();
    let mut words = text.split_whitespace();
    let is_verb = begins_any(text, VERBS) && words.next().is_some_and(|first| !first.ends_with([':', ',', '：']));
    let is_advice = begins(text, "USE") && !text.contains(';') && words.count() > 1;
    is_verb && !is_sentence(text) && !is_sketch(text) && !is_advice
}

/// Whether a line only outlines a statement, or is a program's call, such as `update(order);`.
fn is_sketch(text: &str) -> bool {
    let code = text.split(['\'', '"', ';', '#']).next().unwrap_or(text).split("--").next().unwrap_or(text);
    let after_verb = code.trim_start_matches(char::is_alphabetic);
    let is_call = after_verb.starts_with(['(', '.']) && !begins_any(code, "SELECT|EXPLAIN|BEGIN|COMMIT|ROLLBACK");
    is_call || code.contains("...") || code.contains('…')
}

/// Whether a line is likely a statement with a misspelt or unusual verb, which deserves an error.
pub(super) fn is_unknown_statement(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default().trim_end_matches(';');
    let is_upper_case = first.len() > 2 && first.chars().all(|letter| letter.is_ascii_uppercase());
    let is_terminated = line.trim_end().ends_with(';');
    let is_in_brackets = line.starts_with('(') && is_statement(line.trim_start_matches(['(', ' ']));
    let evidence = [is_upper_case, is_terminated, has_misspelt_verb(line)].into_iter().filter(|it| *it).count();
    (evidence > 1 || is_in_brackets) && !is_sketch(line)
}

/// Whether a line is no part of a statement, even if one is still open.
pub(crate) fn is_sentence(line: &str) -> bool {
    let text =
        ["--", "#", "//", "/*"].iter().fold(line, |text, opener| text.split(opener).next().unwrap_or(text)).trim();
    if text.contains([';', '；', '=', '＝']) {
        return false;
    }

    let has_apostrophe =
        text.matches('\'').count() == 1 && ["n't", "'s ", "'m ", "'ve "].iter().any(|it| text.contains(it));
    text.ends_with(SENTENCE_ENDS)
        || text.starts_with(|letter| HAN.contains(&letter)) && !text.ends_with(',')
        || has_apostrophe
        || is_only_words(text) && is_capitalised(text)
}

/// Whether a line has several words, and no sign or keyword that continues a statement.
fn is_only_words(line: &str) -> bool {
    line.split_whitespace().count() > 2
        && line.chars().all(|letter| letter.is_alphabetic() || " ,".contains(letter))
        && !line.split_whitespace().any(|word| begins_any(word, KEYWORDS))
}

/// SQL is written in upper case or in lower case.
pub(crate) fn is_capitalised(text: &str) -> bool {
    let mut letters = text.trim_start().chars();
    letters.next().is_some_and(char::is_uppercase) && letters.next().is_some_and(char::is_lowercase)
}

/// Whether a text begins with a verb, or with a typing mistake for one.
pub(crate) fn has_verb(text: &str) -> bool {
    begins_any(text, VERBS) || has_misspelt_verb(text)
}

pub(super) fn has_misspelt_verb(text: &str) -> bool {
    let first = text.split([' ', '\n']).next().unwrap_or_default().to_uppercase();
    !is_capitalised(text) && VERBS.split('|').any(|verb| verb.len() > 4 && strsim::osa_distance(&first, verb) == 1)
}

pub(crate) fn ends_as_sentence(line: &str) -> bool {
    !line.contains("--")
        && line.trim_end().strip_suffix(SENTENCE_ENDS).is_some_and(|it| it.ends_with(char::is_alphabetic))
}

/// Whether a line has several words before its statement, and not just a marker.
pub(crate) fn quotes_statement(line: &str) -> bool {
    let is_sentence = |start: usize| {
        line[..start].split_whitespace().count() > 1
            && !has_misspelt_verb(line)
            && !line[..start].trim_end().ends_with(MARKER_ENDS)
    };
    line.starts_with(char::is_alphabetic) && !is_statement(line) && after_marker(line).is_some_and(is_sentence)
}

/// Where the statement begins in `shell 1> BEGIN` or `Then it runs COMMIT;`.
pub(crate) fn after_marker(line: &str) -> Option<usize> {
    for (offset, letter) in line.char_indices().take_while(|(offset, _)| *offset < MARKER_BYTES_MAX) {
        let start = offset + letter.len_utf8();
        let rest = &line[start..];
        let is_marker = MARKER_ENDS.contains(&letter) || letter == '`' && rest.contains(";`");
        let is_space = letter == ' ' || HAN.contains(&letter);
        if (is_marker || is_space && rest.contains([';', '；']) && begins_any(rest, super::OPENERS))
            && is_statement(rest)
        {
            return Some(start);
        }
    }
    None
}
