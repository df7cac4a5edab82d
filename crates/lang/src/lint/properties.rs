//! Properties that are true by their form.

use crate::bytecode::{Comparison, Unary};
use crate::error::Error;
use crate::syntax::ast::{Block, Expression, Form, Function, Statement, StatementKind};
use crate::syntax::walk::statements;

pub fn all(program: &Block) -> impl Iterator<Item = &Function> {
    program.iter().filter_map(|statement| match &statement.kind {
        StatementKind::Function(function) if function.decorator.is_some() => Some(function),
        _ => None,
    })
}

/// The part of a condition that can be its value, and is true whatever the state.
pub fn truthy_part(condition: &Expression) -> Option<&Expression> {
    match &condition.form {
        Form::Collection(_, items) if !items.is_empty() => Some(condition),
        Form::Comprehension(..) | Form::Format(_) => Some(condition),
        Form::Str(text) if !text.is_empty() => Some(condition),
        Form::Logical(_, operands) => truthy_part(&operands[1]),
        Form::Conditional(parts) => parts[1..].iter().find_map(truthy_part),
        _ => None,
    }
}

/// Results that are no booleans.
pub fn check_results(program: &Block, warnings: &mut Vec<Error>) {
    for statement in all(program).flat_map(|property| statements(&property.body)) {
        if let StatementKind::Return(Some(result)) = &statement.kind {
            match truthy_part(result).map(|part| (&part.form, part.at)) {
                Some((Form::Comprehension(..), at)) => caution!(
                    warnings,
                    at,
                    "A collection counts as true whatever is in it. Wrap it in all(…) or any(…).",
                    "集合只要非空就会被当作真，与内容无关。请套上 all(…) 或 any(…)。"
                ),
                Some((_, at)) => caution!(
                    warnings,
                    at,
                    "A property returns True or False, and this always counts as true. For a message, write “assert condition, message”.",
                    "性质应返回 True 或 False，而这个值总会被当作真。要附带说明，请写成“assert 条件, 说明”。"
                ),
                None => {}
            }
        }
    }
}

pub fn check_loops(program: &Block, warnings: &mut Vec<Error>) {
    for statement in all(program).flat_map(|property| statements(&property.body)) {
        if let StatementKind::For { body, .. } = &statement.kind
            && body.last().is_some_and(always_returns)
            && !continues(body)
        {
            caution!(
                warnings,
                statement.at,
                "This loop returns at its first element, so the others are never checked. Use all(…).",
                "这个循环在第一个元素处就返回了，其余元素不会被检查。请使用 all(…)。"
            );
        }
    }
}

fn always_returns(statement: &Statement) -> bool {
    match &statement.kind {
        StatementKind::Return(_) => true,
        StatementKind::If { .. } => statement.blocks().iter().all(|block| block.last().is_some_and(always_returns)),
        _ => false,
    }
}

fn continues(body: &Block) -> bool {
    statements(body).iter().any(|statement| matches!(statement.kind, StatementKind::Continue))
}

/// The names of the properties that only forbid something, as `return not bank.is_overdrawn` does.
pub fn flags(program: &Block) -> Vec<String> {
    let is_flag = |property: &&Function| {
        statements(&property.body).iter().all(|statement| match &statement.kind {
            StatementKind::Return(Some(condition)) | StatementKind::Assert { condition, .. } => forbids(condition),
            _ => true,
        })
    };
    all(program).filter(is_flag).map(|property| property.name.text.clone()).collect()
}

fn forbids(condition: &Expression) -> bool {
    use Comparison::*;
    match (&condition.form, condition.call()) {
        (Form::Unary(Unary::Not, operand), _) => !matches!(operand.form, Form::Logical(false, _)),
        (Form::Bool(_), _) => true,
        (Form::Logical(false, operands), _) => operands.iter().all(forbids),
        (Form::Compare(_, rest), _) => match &rest[..] {
            [(Equal | NotEqual | Is | IsNot | NotIn, _)] => true,
            [(LessOrEqual, bound)] => matches!(bound.form, Form::Int(0)),
            [(Less, bound)] => matches!(bound.form, Form::Int(1)),
            _ => false,
        },
        (Form::Attribute(..), _) => true,
        (Form::Comprehension(_, item, _), _) => item.expressions().into_iter().all(forbids),
        (_, Some(("all", [only]))) => forbids(&only.value),
        _ => false,
    }
}
