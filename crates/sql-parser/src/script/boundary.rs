//! Finds the end of a statement that has no semicolon, as in an ORM's log.

use super::{begins, begins_any, marker, prose};

const OPENERS: &str = "BEGIN|START TRANSACTION|COMMIT|ROLLBACK|ABORT|SAVEPOINT|RELEASE SAVEPOINT|INSERT|REPLACE INTO|\
    UPDATE|DELETE|CREATE|ALTER TABLE|DROP TABLE|TRUNCATE|LOCK TABLE|LOCK TABLES|UNLOCK TABLES|SHOW|EXPLAIN|CALL|\
    SET @|SET TRANSACTION|SET SESSION TRANSACTION|SET AUTOCOMMIT";

/// No statement ends with one of these words.
const UNFINISHED: [&str; 18] = [
    "FOR", "KEY", "DO", "ON", "OR", "AND", "AS", "UNION", "BEFORE", "AFTER", "EXPLAIN", "ANALYZE", "SELECT", "WHERE",
    "SET", "BY", "TO", "THEN",
];

/// Whether `line` is a remark or begins a new statement, given the outline of the current one, whose parentheses are all closed.
pub(super) fn precedes(outline: &str, line: &str) -> bool {
    let line = line.trim_start();
    let last_word = outline.split_whitespace().next_back().unwrap_or_default();
    let is_unfinished = last_word.ends_with(',') || UNFINISHED.contains(&last_word) || begins(outline, "WITH");
    if is_unfinished && !may_be_sentence(outline) {
        return false;
    }

    if is_remark(line) {
        true
    } else if has_only_options(outline) {
        false
    } else if begins_any(line, OPENERS) {
        true
    } else if begins_any(outline, "USE|SHOW|SET NAMES") {
        // These are skipped, and must not take the next statement with them.
        !begins_any(line, "LIKE|WHERE|FROM")
    } else if begins(line, "SELECT") {
        let has_rows = [" VALUES", ")VALUES", " SELECT ", " SET "].iter().any(|word| outline.contains(word));
        has_rows || !begins_any(outline, "INSERT|REPLACE")
    } else if begins(line, "SET") {
        !begins_any(outline, "UPDATE|INSERT|REPLACE|ALTER|CREATE|EXPLAIN UPDATE")
    } else {
        begins(line, "END") && !outline.contains("CASE ")
    }
}

/// Whether a line is a sentence or a label, or has a marker before its statement, as `T2> BEGIN` has.
fn is_remark(line: &str) -> bool {
    let marked = prose::after_marker(line).map(|start| line[..start].trim_end());
    let has_marker = marked.is_some_and(|it| it.ends_with(['>', ':', '：', ']']) && !it.contains(['\'', '=']));
    let label = line.split_inclusive("*/").next().and_then(marker::label);
    has_marker || prose::is_sentence(line) || label.is_some_and(|it| it.is_bare && line.len() > 2)
}

/// Whether a statement may be a sentence, such as "Select a window and go on", which must not take the next line with it.
fn may_be_sentence(outline: &str) -> bool {
    let mut words = outline.split_whitespace();
    words.clone().count() > 3 && words.all(|it| it.chars().all(char::is_alphabetic) && !["FROM", "INTO"].contains(&it))
}

/// Whether an `EXPLAIN` still lacks its statement, which must not run as one of its own.
fn has_only_options(outline: &str) -> bool {
    begins_any(outline, "EXPLAIN (|EXPLAIN(|EXPLAIN FORMAT|EXPLAIN VERBOSE|EXPLAIN EXTENDED")
        && !outline.split([' ', '(', ')']).any(|word| begins_any(word, "SELECT|INSERT|REPLACE|UPDATE|DELETE"))
}
