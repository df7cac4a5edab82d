//! `with db.transaction() as tx:` and `with tx.savepoint():`.

use super::Compiler;
use super::emit::Exit;
use super::scope::{Definition, assigned};
use crate::bytecode::Op;
use crate::error::Result;
use crate::runtime::arguments::AUTONOMOUS;
use crate::runtime::value::Value;
use crate::syntax::ast::{Block, Expression, Form, Name};
use crate::syntax::walk::keyword;

impl<'a> Compiler<'a> {
    pub(super) fn with(&mut self, resource: &Expression, name: Option<&Name>, body: &'a Block) -> Result<()> {
        // Leaving a pipeline's block only discards the commands that were not executed.
        if let (Some(("pipeline", _)), Some(name)) = (resource.call(), name) {
            self.expression(resource)?;
            self.store(&name.text, name.at)?;
            return self.block(body);
        }

        let receiver = match &resource.form {
            Form::Call(callee, _) => {
                if let Form::Attribute(receiver, _) = &callee.form {
                    Some(receiver)
                } else {
                    None
                }
            }
            _ => None,
        };
        let (method, arguments) = resource.call().unwrap_or_default();
        let is_autonomous = matches!(keyword(arguments, AUTONOMOUS), Some(Expression { form: Form::Bool(true), .. }));
        let positional = arguments.first().filter(|first| first.keyword.is_none()).map(|first| &first.value);
        let isolation = positional.or(keyword(arguments, "isolation"));
        let known = usize::from(is_autonomous) + usize::from(isolation.is_some());

        let (receiver, savepoint) = match (receiver, method) {
            (Some(receiver), "savepoint") if arguments.is_empty() => (receiver, Some(self.savepoints() + 1)),
            (Some(receiver), "transaction") if arguments.len() == known => (receiver, None),
            _ => fail!(
                resource.at,
                "“with” opens only a transaction, a savepoint or a Redis pipeline. Write “with db.transaction() as tx:”, “with db.transaction(isolation=\"serializable\") as tx:” or “with tx.savepoint():”.",
                "with 只用于事务、保存点和 Redis pipeline。请写成“with db.transaction() as tx:”、“with db.transaction(isolation=\"serializable\") as tx:”或“with tx.savepoint():”。"
            ),
        };

        self.expression(receiver)?;
        self.body.at = resource.at;
        if savepoint.is_none() {
            self.emit(&[Op::Transaction(self.body.exits.len() as u8, is_autonomous)]);
        }
        let transaction = self.temporary()?;
        if let Some(name) = name {
            self.emit(&[Op::Load(transaction)]);
            self.store(&name.text, name.at)?;
        }

        self.emit(&[Op::Load(transaction)]);
        match (savepoint, isolation) {
            // It fails in an aborted transaction, and then there is nothing to roll back to.
            (Some(name), _) => {
                self.constant(Value::Int(name.into()));
                self.control("savepoint", &["name"], true);
            }
            (None, Some(isolation)) => {
                self.expression(isolation)?;
                self.body.at = resource.at;
                self.control("begin", &["isolation"], false);
            }
            (None, None) => self.control("begin", &[], false),
        }

        let mut changed = Vec::new();
        assigned(body, &mut changed);
        let kept = name.filter(|name| changed.iter().all(|(other, _)| *other != name.text));
        let variable = kept.and_then(|name| self.local_named(&name.text));

        let exit = Exit::Commit { transaction, variable, savepoint, at: resource.at, handler: self.body.handler };
        self.protected(exit, &mut |this| this.block(body))
    }

    fn local_named(&self, name: &str) -> Option<u8> {
        if let Some(Definition::Local(local)) = self.lookup(name) { Some(local) } else { None }
    }

    /// Whether an expression is the variable of an enclosing `with`.
    pub(super) fn is_transaction(&self, expression: &Expression) -> bool {
        let Some(local) = expression.name().and_then(|name| self.local_named(name)) else { return false };
        self.body.exits.iter().any(|exit| matches!(exit, Exit::Commit { variable, .. } if *variable == Some(local)))
    }

    /// A rollback does not wait for its response. The connection keeps it in order.
    pub(super) fn end_transaction(&mut self, transaction: u8, savepoint: Option<u8>, keeps: bool) {
        self.emit(&[Op::Load(transaction)]);
        let Some(name) = savepoint else { return self.control(if keeps { "commit" } else { "rollback" }, &[], keeps) };
        self.constant(Value::Int(name.into()));
        self.control(if keeps { "release_savepoint" } else { "rollback_to_savepoint" }, &["name"], keeps);
    }

    /// Calls a method of the transaction that is on the stack, below the values of these keywords.
    fn control(&mut self, method: &str, keywords: &[&str], waits: bool) {
        let method = self.intern(method);
        let site = self.site(0, &[keywords, &["wait"]].concat());
        self.constant(Value::Bool(waits));
        self.emit(&[Op::Method(method, site), Op::Pop]);
    }

    /// How many savepoints of this function are open here.
    fn savepoints(&self) -> u8 {
        self.body.exits.iter().filter(|exit| matches!(exit, Exit::Commit { savepoint: Some(_), .. })).count() as u8
    }
}
