//! What the script expects of a statement.

use super::layout::Layout;
use crate::error::Error;
use crate::query::{Action, OnConflict, Query};
use crate::schema::Engine;
use crate::statement::{Advisory, Output, Statement};
use crate::value::{Datum, joined};
use faultline_text::{Text, say};

pub(super) fn rows(list: String) -> Text {
    if list.is_empty() { Text::new("no rows", "没有结果") } else { say!("{list}", "{list}") }
}

/// `None` if there is nothing to compare.
pub(super) fn text(
    engine: Engine,
    layouts: &[Layout],
    statement: &Statement,
    result: &Result<Output, Error>,
) -> Option<Text> {
    let query = statement.queries().first();
    let is_void = matches!(statement, Statement::Advisory(Advisory::Lock { waits: true, .. } | Advisory::UnlockAll));
    let tuple = |values: &Vec<Datum>| format!("({})", joined(values.iter().map(Datum::literal)));

    Some(match (result, query) {
        (Err(error), _) => failure(engine, error),
        _ if is_void => Text::same("OK"),
        (Ok(Output::Rows(found)), Some(query)) => rows(layouts[query.table].rows(found)),
        (Ok(Output::Values(found)), _) => rows(joined(found.iter().map(tuple))),
        // MySQL's count for an upsert depends on the client's flags.
        (_, Some(Query { action: Action::Insert(_, OnConflict::Update { .. }), .. })) => Text::same("OK"),
        (Ok(Output::Count(1)), _) => Text::new("1 row", "1 行"),
        (Ok(Output::Count(count)), _) => say!("{count} rows", "{count} 行"),
        (Ok(Output::RolledBack), _) => Text::same("ROLLBACK"),
        (Ok(_), _) => return None,
    })
}

fn failure(engine: Engine, error: &Error) -> Text {
    let what = error.summary();
    match error.code(engine) {
        Some(code) => say!("error {code} ({what})", "错误 {code}（{what:#}）"),
        None => say!("an error of the program: {what}", "程序错误：{what:#}"),
    }
}
