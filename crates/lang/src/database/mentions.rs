//! The columns that a source names, so that a misspelt one gets a warning.

use super::spelling::{OR, split_columns, split_condition, split_membership, split_order};
use crate::lint::literals::{Literal, condition, literals};
use crate::syntax::ast::{Argument, Expression, Form, Item};
use crate::syntax::walk::keyword;
use faultline_database::Column;

/// The literal keys of a dict with their values.
fn entries(expression: &Expression) -> Vec<(Literal<'_>, &Expression)> {
    let Form::Collection(_, items) = &expression.form else { return Vec::new() };
    let mut all = Vec::new();
    for item in items {
        if let Item::Pair(key @ Expression { form: Form::Str(text), .. }, value) = item {
            all.push(((&**text, key.at), value));
        }
    }
    all
}

fn in_condition<'a>(filter: &'a Expression, columns: &mut Vec<Literal<'a>>) {
    for ((text, at), value) in entries(filter) {
        if text.eq_ignore_ascii_case(OR) {
            columns.push((OR, at));
            value.form.children().into_iter().for_each(|alternative| in_condition(alternative, columns));
        } else {
            // Next to a single value, "logged in" is a column.
            let is_single = matches!(value.form, Form::Str(_) | Form::Int(_) | Form::Bool(_) | Form::None);
            columns.push((
                split_membership(text).filter(|_| !is_single).map_or(split_condition(text).0, |(column, _)| column),
                at,
            ));
        }
    }
}

fn in_declaration((text, at): Literal<'_>) -> impl Iterator<Item = Literal<'_>> {
    split_columns(text).unwrap_or_default().1.into_iter().map(move |column| (column, at))
}

/// The columns that these expressions name, and the names that need no row to have them.
pub fn columns<'a>(all: &[&'a Expression]) -> (Vec<Literal<'a>>, Vec<&'a str>) {
    let mut columns = Vec::new();
    let mut known = vec![Column::KEY, Column::VALUE, OR];
    for expression in all {
        let Some((callee, arguments)) = expression.call() else { continue };
        let option = |name| keyword(arguments, name).map(literals).unwrap_or_default().into_iter();
        let is_method = matches!(&expression.form, Form::Call(callee, _) if matches!(callee.form, Form::Attribute(..)));

        if let Some(filter) = condition(expression) {
            in_condition(filter, &mut columns);
        }
        match (callee, arguments) {
            ("Database", _) => {
                columns.extend(
                    ["indexes", "unique", "foreign_keys"].into_iter().flat_map(option).flat_map(in_declaration),
                );
                known.extend(option("primary_keys").flat_map(in_declaration).map(|(column, _)| column));
            }
            ("scan", _) => columns.extend(
                option("order_by").flat_map(|(text, at)| split_order(text).map(move |(column, _)| (column, at))),
            ),
            ("sum" | "min" | "max", [_, Argument { keyword: None, value }, ..]) if is_method => {
                columns.extend(literals(value))
            }
            ("sum" | "min" | "max", _) => columns.extend(option("column")),
            _ => {}
        }
    }
    (columns, known)
}
