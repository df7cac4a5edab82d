//! `and`, `or` and conditional expressions that test a [value from Redis](crate::runtime::stored) harmlessly.
//!
//! `value or 0`, `int(value) if value else 0` and `value and int(value) > 0` have the same result whether 0 is true or false. If both
//! outcomes of a test are simple, an ambiguous value evaluates both, and is an error only if they differ.

use super::Compiler;
use super::scope::Definition;
use crate::bytecode::{Binary, Op, Target, Unary};
use crate::error::Result;
use crate::library::Component;
use crate::runtime::value::Value;
use crate::syntax::ast::{Expression, Form};

/// The built-in functions that a simple expression can call.
const PURE: [&str; 9] = ["int", "str", "len", "ms", "seconds", "list", "dict", "set", "tuple"];

/// The result of an expression after one outcome of its test.
#[derive(Clone, Copy)]
enum Branch<'e> {
    Tested,
    Bool(bool),
    Evaluated(&'e Expression),
}

impl Compiler<'_> {
    /// Evaluates the first operand of `and`, of `or` or of a conditional expression. If the whole expression's result is settled
    /// because that operand is ambiguous, it jumps to `end` with the result instead.
    pub(super) fn condition(&mut self, whole: &Form, test: &Expression, end: Target) -> Result<()> {
        let (tested, is_negated) = match &test.form {
            Form::Unary(Unary::Not, operand) => (&**operand, true),
            _ => (test, false),
        };
        let own = |truth| if is_negated { Branch::Bool(truth) } else { Branch::Tested };
        let mut branches = match whole {
            Form::Logical(true, operands) => [own(true), Branch::Evaluated(&operands[1])],
            Form::Logical(false, operands) => [Branch::Evaluated(&operands[1]), own(false)],
            Form::Conditional(parts) => [Branch::Evaluated(&parts[1]), Branch::Evaluated(&parts[2])],
            _ => return self.expression(test),
        };
        if is_negated {
            branches.reverse();
        }

        let is_client = !self.is_library && self.module.components().any(|it| it == Component::Redis);
        let is_simple = |branch: &Branch| !matches!(branch, Branch::Evaluated(it) if !self.is_simple(it));
        if !is_client || !branches.iter().all(is_simple) {
            return self.expression(test);
        }

        let plain = self.label();
        self.expression(tested)?;
        self.emit(&[Op::IsAmbiguous, Op::JumpIf(false, plain)]);
        for (depth, branch) in (0..).zip(branches) {
            match branch {
                Branch::Tested => self.emit(&[Op::Copy(depth)]),
                Branch::Bool(truth) => self.constant(Value::Bool(truth)),
                Branch::Evaluated(expression) => self.expression(expression)?,
            }
        }
        self.emit_at(test.at, &[Op::Agree, Op::Jump(end)]);

        self.place(plain);
        if is_negated {
            self.emit(&[Op::Unary(Unary::Not)]);
            self.trace(test.at, test.depth);
        }
        Ok(())
    }

    /// Whether it has no effect, raises no exception for 0, and has no test of its own that would double its code again.
    fn is_simple(&self, expression: &Expression) -> bool {
        expression.all().iter().all(|part| match &part.form {
            Form::None | Form::Bool(_) | Form::Int(_) | Form::Str(_) | Form::Name(_) | Form::Attribute(..) => true,
            Form::Unary(..) | Form::Compare(..) | Form::Collection(..) => true,
            Form::Binary(operator, _) => matches!(operator, Binary::Add | Binary::Subtract | Binary::Multiply),
            Form::Call(callee, _) => {
                callee.name().is_some_and(|name| PURE.contains(&name) && self.lookup(name) == Some(Definition::Builtin))
            }
            _ => false,
        })
    }
}
