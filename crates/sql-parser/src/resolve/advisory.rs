//! The functions that take and release advisory locks.

use faultline_database::{Advisory, Engine, Expression, Function, Level, Mode};
use sqlparser::ast::Expr;

use super::Resolver;
use super::function::Call;
use crate::refusal::Result;

impl Call<'_> {
    pub(crate) fn is_advisory(&self) -> bool {
        self.name.starts_with("pg_") && self.name.contains("_advisory_")
            || matches!(&*self.name, "get_lock" | "release_lock" | "release_all_locks")
    }
}

impl Resolver<'_> {
    pub(super) fn advisory(&mut self, call: &Call) -> Result<Advisory> {
        if call.name.starts_with("pg_") {
            self.require(Engine::Postgres, &call.name, "GET_LOCK / RELEASE_LOCK")?;
        } else {
            self.require(Engine::InnoDb, &call.name, "pg_advisory_lock / pg_advisory_unlock")?;
        }

        let (name, mode) =
            call.name.strip_suffix("_shared").map_or((&*call.name, Mode::Exclusive), |name| (name, Mode::Shared));
        let arguments = &call.arguments[..];
        let (key, level, waits) = match (name, arguments.len()) {
            ("pg_advisory_unlock_all" | "release_all_locks", 0) => return Ok(Advisory::UnlockAll),
            ("pg_advisory_unlock", 1 | 2) | ("release_lock", 1) => {
                return Ok(Advisory::Unlock { key: self.key(arguments)?, mode });
            }
            ("pg_advisory_lock", 1 | 2) => (arguments, Level::Session, true),
            ("pg_try_advisory_lock", 1 | 2) => (arguments, Level::Session, false),
            ("pg_advisory_xact_lock", 1 | 2) => (arguments, Level::Transaction, true),
            ("pg_try_advisory_xact_lock", 1 | 2) => (arguments, Level::Transaction, false),
            ("get_lock", 2) => (&arguments[..1], Level::Session, self.integer(arguments[1])? != 0),
            _ => return Err(call.unknown()),
        };
        Ok(Advisory::Lock { key: self.key(key)?, mode, level, waits })
    }

    fn key(&mut self, arguments: &[&Expr]) -> Result<Vec<Expression>> {
        arguments.iter().map(|argument| self.key_part(argument)).collect()
    }

    fn key_part(&mut self, argument: &Expr) -> Result<Expression> {
        match Call::of(argument) {
            // The text stands for its hash, as if hashes never collided.
            Ok(call) if call.name == "hashtext" && call.arguments.len() == 1 => {
                let prefix = Expression::Constant(self.engine.text("hashtext:"));
                Ok(Expression::Call(Function::Concat, vec![prefix, self.scalar(call.arguments[0])?]))
            }
            _ => self.scalar(argument),
        }
    }
}
