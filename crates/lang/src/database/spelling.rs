//! The small notations inside strings: `"qty >="` in a condition, `"orders(user, day)"` for an index, and their kin.

use faultline_database::Operator;

/// The key of a condition that lists alternatives.
pub const OR: &str = "or";

/// A condition's key as its column and its operator.
pub fn split_condition(key: &str) -> (&str, Operator) {
    use Operator::*;
    let symbols = [
        ("!=", NotEqual),
        ("<>", NotEqual),
        ("<=", LessOrEqual),
        (">=", GreaterOrEqual),
        ("<", Less),
        (">", Greater),
        ("==", Equal),
        ("=", Equal),
    ];
    let split = |(symbol, operator)| Some((key.strip_suffix(symbol)?.trim_end(), operator));
    symbols.into_iter().find_map(split).unwrap_or((key, Equal))
}

/// What precedes these final words, in any case.
pub fn strip_words<'t>(text: &'t str, words: &str) -> Option<&'t str> {
    words.rsplit(' ').try_fold(text.trim_end(), |text, word| {
        let (rest, last) = text.rsplit_once(' ')?;
        last.eq_ignore_ascii_case(word).then(|| rest.trim_end())
    })
}

/// The column of `"state in"` or `"state not in"`, and whether it is negated.
pub fn split_membership(key: &str) -> Option<(&str, bool)> {
    let rest = strip_words(key, "in")?;
    Some(strip_words(rest, "not").map_or((rest, false), |column| (column, true)))
}

/// The columns of `"due desc, id"`, each with whether it descends.
pub fn split_order(text: &str) -> impl Iterator<Item = (&str, bool)> {
    text.split(',').map(str::trim).map(|item| match strip_words(item, "desc") {
        Some(column) => (column, true),
        None => (strip_words(item, "asc").unwrap_or(item), false),
    })
}

/// The table and the columns of `"orders(user, day)"` or `"orders.user"`.
pub fn split_columns(text: &str) -> Option<(&str, Vec<&str>)> {
    let (table, columns) = match text.trim_end().strip_suffix(')') {
        Some(rest) => rest.split_once('(')?,
        None => text.split_once('.').filter(|_| !text.contains([' ', '(']))?,
    };
    Some((table.trim(), columns.split(',').map(str::trim).collect()))
}
