//! What the words of a logged statement show, without a schema.

pub(super) struct Outline {
    pub verb: Verb,
    /// `None` unless it names exactly one table, and has no subquery.
    pub table: Option<String>,
    /// The columns that its `WHERE` compares with `=`, and then those with `IN`. Empty if that has an `OR`.
    pub equalities: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Insert,
    Update,
    Delete,
    Other,
}

impl Outline {
    pub fn of(sql: &str) -> Outline {
        let tokens = tokens(sql);
        let (verb, before_table, end) = match tokens.first().map(|it| it.to_ascii_uppercase()).as_deref() {
            Some("INSERT" | "REPLACE") => (Verb::Insert, "INTO", None),
            Some("UPDATE") => (Verb::Update, "UPDATE", Some("SET")),
            Some("DELETE") => (Verb::Delete, "FROM", Some("WHERE")),
            _ => (Verb::Other, "FROM", Some("WHERE")),
        };

        let rest = after(&tokens, before_table);
        let tables = end.map_or(&[][..], |end| before(rest, end));
        let has_others = has(tables, ",") || ["SELECT", "JOIN"].iter().any(|word| has(rest, word));
        let table = if has_others { None } else { name(rest) };
        Outline { verb, table, equalities: equalities(after(&tokens, "WHERE")) }
    }
}

/// Names and keywords without their quotes, and single punctuation marks. Strings and comments are left out.
fn tokens(sql: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = sql;
    while let Some(first) = rest.chars().next() {
        let word = rest.find(|letter: char| !letter.is_alphanumeric() && letter != '_').unwrap_or(rest.len());
        let (token, later) = rest.split_at(word.max(first.len_utf8()));
        rest = match first {
            '\'' => later.split_once('\'').map_or("", |(_, later)| later),
            '/' if later.starts_with('*') => later.split_once("*/").map_or("", |(_, later)| later),
            _ if first.is_whitespace() || first == '`' || first == '"' => later,
            _ => {
                tokens.push(token);
                later
            }
        };
    }
    tokens
}

fn find(tokens: &[&str], word: &str) -> Option<usize> {
    tokens.iter().position(|token| token.eq_ignore_ascii_case(word))
}

fn has(tokens: &[&str], word: &str) -> bool {
    find(tokens, word).is_some()
}

fn after<'t>(tokens: &'t [&'t str], word: &str) -> &'t [&'t str] {
    find(tokens, word).map_or(&[], |position| &tokens[position + 1..])
}

fn before<'t>(tokens: &'t [&'t str], word: &str) -> &'t [&'t str] {
    find(tokens, word).map_or(tokens, |position| &tokens[..position])
}

/// The name with which these begin, without its database.
fn name(tokens: &[&str]) -> Option<String> {
    match tokens {
        [_, ".", name, ..] => Some((*name).to_owned()),
        [modifier, rest @ ..] if has(&["IGNORE", "LOW_PRIORITY"], modifier) => name(rest),
        [name, ..] => Some((*name).to_owned()),
        [] => None,
    }
}

fn equalities(condition: &[&str]) -> Vec<String> {
    let mut columns: Vec<String> = Vec::new();
    if has(condition, "OR") {
        return columns;
    }

    for operator in ["=", "IN"] {
        for pair in condition.windows(2).filter(|pair| pair[1].eq_ignore_ascii_case(operator)) {
            let is_name = pair[0].starts_with(|letter: char| letter.is_alphabetic() || letter == '_');
            if is_name && !has(&["NOT"], pair[0]) && !columns.iter().any(|known| known == pair[0]) {
                columns.push(pair[0].to_owned());
            }
        }
    }
    columns
}
