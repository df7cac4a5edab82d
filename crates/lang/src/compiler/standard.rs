//! The parts of Python's standard library that first drafts use: `time.sleep` and `logging`.

use super::Compiler;
use super::call::usage;
use super::scope::Definition;
use crate::bytecode::{Binary, Op};
use crate::error::{Location, Result};
use crate::runtime::builtins::AS_SECONDS;
use crate::runtime::value::Kind;
use crate::syntax::ast::{Argument, Expression, Form};

impl Compiler<'_> {
    /// Compiles a call of the standard library. Returns `None` for any other.
    pub(super) fn standard_call(&mut self, callee: &Expression, arguments: &[Argument]) -> Option<Result<()>> {
        let is_imported = |name: &str| self.imported.iter().any(|own| own == name) && !self.is_library;
        let is_sleep = match &callee.form {
            Form::Attribute(module, name) => {
                name == "sleep" && module.name() == Some("time") && self.lookup("time").is_none()
            }
            Form::Name(name) if name == "getLogger" && self.lookup(name).is_none() => {
                self.logger();
                return Some(Ok(()));
            }
            Form::Name(name) => {
                name == "sleep"
                    && self.lookup(name) == Some(Definition::Builtin)
                    && is_imported("time")
                    && is_imported(name)
            }
            _ => false,
        };
        is_sleep.then(|| self.time_sleep(arguments, callee.at))
    }

    /// The `logging` module and every logger are this one value.
    pub(super) fn logger(&mut self) {
        self.intern("sep");
        self.emit(&[Op::New(Kind::Logger)]);
    }

    /// Unlike `sleep`, it takes a bare number.
    fn time_sleep(&mut self, arguments: &[Argument], at: Location) -> Result<()> {
        let [Argument { keyword: None, value }] = arguments else { return Err(usage(at, "time.sleep(0.5)")) };
        self.in_seconds(value, at)?;
        self.apply("sleep", at);
        Ok(())
    }

    /// A decimal is a duration already, so the terms beside it must become one before they are added or compared.
    fn in_seconds(&mut self, value: &Expression, at: Location) -> Result<()> {
        match (&value.form, value.call()) {
            (Form::Binary(operator @ (Binary::Add | Binary::Subtract), terms), _) if has_decimal(value) => {
                terms.iter().try_for_each(|term| self.in_seconds(term, at))?;
                self.emit_at(value.at, &[Op::Binary(*operator)]);
            }
            (_, Some((name @ ("min" | "max"), terms @ [_, _, ..]))) if has_decimal(value) => {
                self.emit(&[Op::New(Kind::List)]);
                for term in terms {
                    self.in_seconds(&term.value, at)?;
                    self.emit(&[Op::Add]);
                }
                self.apply(name, at);
            }
            _ => {
                self.expression(value)?;
                self.apply(AS_SECONDS, at);
            }
        }
        Ok(())
    }

    /// Calls a built-in with the value on the stack.
    fn apply(&mut self, builtin: &str, at: Location) {
        let name = self.intern(builtin);
        let site = self.site(1, &[]);
        self.emit_at(at, &[Op::Builtin(name, site)]);
    }
}

fn has_decimal(expression: &Expression) -> bool {
    expression.all().iter().any(|part| matches!(part.form, Form::Seconds(_)))
}
