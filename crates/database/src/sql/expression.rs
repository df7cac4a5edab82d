//! Expressions and function calls as SQL.

use super::Spelling;
use crate::expression::{Aggregate, Expression, Function};
use crate::schema::{Column, Engine};
use crate::statement::{Advisory, Level, Mode};
use crate::value::{Datum, joined};

/// A constant is written as a value of `column`, which it is compared with or assigned to.
pub(super) fn text(expression: &Expression, column: Option<&Column>, spelling: &dyn Spelling) -> String {
    match expression {
        Expression::Constant(value) => column.map_or_else(|| value.literal(), |it| spelling.literal(it, value)),
        Expression::Column(own) => spelling.column(own),
        Expression::Proposed(own) => format!("excluded.{}", spelling.column(own)),
        Expression::Variable(_) => "?".to_owned(),
        Expression::Cast(argument, _) => text(argument, column, spelling),
        Expression::Call(function, arguments) => call(*function, arguments, spelling),
        Expression::Aggregate { function, argument, is_distinct } => {
            let name = match function {
                Aggregate::Count if matches!(**argument, Expression::Constant(_)) => return "COUNT(*)".to_owned(),
                Aggregate::Count => "COUNT",
                Aggregate::Sum => "SUM",
                Aggregate::Min => "MIN",
                Aggregate::Max => "MAX",
                Aggregate::Average => "AVG",
            };
            format!("{name}({}{})", if *is_distinct { "DISTINCT " } else { "" }, text(argument, None, spelling))
        }
    }
}

fn without_casts(expression: &Expression) -> &Expression {
    if let Expression::Cast(argument, _) = expression { without_casts(argument) } else { expression }
}

pub(super) fn list(expressions: &[Expression], spelling: &dyn Spelling) -> String {
    joined(expressions.iter().map(|it| text(it, None, spelling)))
}

pub(super) fn call(function: Function, arguments: &[Expression], spelling: &dyn Spelling) -> String {
    use Function::*;
    let operands = |arguments: &[Expression]| -> Vec<String> {
        let column = if let [Expression::Column(column), ..] = arguments { Some(column) } else { None };
        let operand = |argument: &Expression| match without_casts(argument) {
            Expression::Call(And | Or | Arithmetic(_), parts) if parts.len() > 1 && arguments.len() > 1 => {
                format!("({})", text(argument, column, spelling))
            }
            _ => text(argument, column, spelling),
        };
        arguments.iter().map(operand).collect()
    };
    let membership = |arguments: &[Expression], word: &str| {
        let all = operands(arguments);
        format!("{} {word} ({})", all[0], all[1..].join(", "))
    };

    let name = function.name();
    match (function, arguments) {
        (And, []) => "TRUE".to_owned(),
        (Or, []) | (In, [] | [_]) => "FALSE".to_owned(),
        (In, _) => membership(arguments, name),
        (Not, [Expression::Call(In, inner)]) if inner.len() > 1 => membership(inner, "NOT IN"),
        (Not, [Expression::Call(IsNull, inner)]) => format!("{} IS NOT NULL", list(inner, spelling)),
        (ToInteger { .. }, _) => format!("CAST({} AS {name})", list(arguments, spelling)),
        (IsNull, _) => format!("{} {name}", list(arguments, spelling)),
        (And | Or | Compare(_) | Arithmetic(_) | Like | NotDistinct, _) => {
            operands(arguments).join(&format!(" {name} "))
        }
        _ => format!("{name}({})", list(arguments, spelling)),
    }
}

/// The name of the server's function, and its arguments.
pub(super) fn advisory(engine: Engine, call: &Advisory, spelling: &dyn Spelling) -> (String, String) {
    let argument = |part: &Expression| match (part, engine) {
        (Expression::Constant(value), _) if !matches!(value.plain(), Datum::Int(_)) => {
            let name = super::quoted(engine, &value.to_string());
            if engine == Engine::Postgres { format!("hashtext({name})") } else { name }
        }
        _ => text(part, None, spelling),
    };
    let (key, shared) = match call {
        Advisory::Lock { key, mode, .. } | Advisory::Unlock { key, mode } => {
            (joined(key.iter().map(argument)), if *mode == Mode::Shared { "_shared" } else { "" })
        }
        Advisory::UnlockAll => (String::new(), ""),
    };

    match (call, engine) {
        (Advisory::Lock { level, waits, .. }, Engine::Postgres) => {
            let level = if *level == Level::Transaction { "_xact" } else { "" };
            (format!("pg{}_advisory{level}_lock{shared}", if *waits { "" } else { "_try" }), key)
        }
        (Advisory::Unlock { .. }, Engine::Postgres) => (format!("pg_advisory_unlock{shared}"), key),
        (Advisory::UnlockAll, Engine::Postgres) => ("pg_advisory_unlock_all".to_owned(), key),
        (Advisory::Lock { waits, .. }, _) => ("GET_LOCK".to_owned(), key + if *waits { ", -1" } else { ", 0" }),
        (Advisory::Unlock { .. }, _) => ("RELEASE_LOCK".to_owned(), key),
        (Advisory::UnlockAll, _) => ("RELEASE_ALL_LOCKS".to_owned(), key),
    }
}
