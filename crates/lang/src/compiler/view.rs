//! `show_…` statements. Each becomes a function that only pictures call.

use super::Compiler;
use super::emit::Exit;
use super::scope::Definition;
use crate::bytecode::{Function, Op};
use crate::error::{Error, Location, Result};
use crate::runtime::value::{Kind, Value};
use crate::syntax::ast::{Argument, Expression, Form};
use crate::view::{Declaration, SIGNATURES, Signature};
use faultline_text::{Text, say};

pub(super) const VIEW_AT_TOP_LEVEL: Text = Text::new(
    "Declare a view on a line of its own at the top level, outside loops, after creating the nodes.",
    "请在顶层创建节点之后单独用一行声明视图，不要放在循环中。",
);

/// The argument of each parameter.
fn bind<'e>(signature: &Signature, arguments: &'e [Argument], at: Location) -> Result<Vec<Option<&'e Expression>>> {
    let Signature { name, required, parameters, .. } = signature;
    let names: Vec<&str> = parameters.iter().map(|(name, _)| *name).collect();
    let mismatch = |at, what: Text| {
        let names = names.join(", ");
        Error::new(at, say!("{what}. The signature is {name}({names}).", "{what:#}。函数签名是 {name}({names})。"))
    };

    let mut bound = vec![None; names.len()];
    for (position, Argument { keyword, value }) in arguments.iter().enumerate() {
        let index = keyword.as_ref().map_or(Some(position), |it| names.iter().position(|own| *own == it.text));
        match index.and_then(|index| bound.get_mut(index)) {
            Some(slot @ None) => *slot = Some(value),
            _ => {
                let at = keyword.as_ref().map_or(value.at, |keyword| keyword.at);
                return Err(mismatch(at, Text::new("Unexpected argument", "多余的参数")));
            }
        }
    }

    match bound[..*required].iter().position(Option::is_none).map(|index| names[index]) {
        Some(name) => Err(mismatch(at, say!("Missing argument “{name}”", "缺少参数“{name}”"))),
        None => Ok(bound),
    }
}

impl Compiler<'_> {
    /// An expression as a statement.
    pub(super) fn view_or_effect(&mut self, value: &Expression) -> Result<()> {
        let is_top_level = !self.body.is_function && !self.body.exits.iter().any(|it| matches!(it, Exit::Loop { .. }));
        if let Form::Call(callee, arguments) = &value.form
            && let Some(signature) = SIGNATURES.iter().position(|own| Some(own.name) == callee.name())
            && is_top_level
            && self.lookup(SIGNATURES[signature].name) == Some(Definition::Builtin)
        {
            return self.view(signature, arguments, callee.at);
        }
        self.expression(value).map(|()| self.emit(&[Op::Pop]))
    }

    fn view(&mut self, signature: usize, arguments: &[Argument], at: Location) -> Result<()> {
        let arguments = bind(&SIGNATURES[signature], arguments, at)?;

        let top_level = std::mem::take(&mut self.body);
        let reads_clock = self.module.reads_clock;
        self.body.is_function = true;
        self.emit_at(at, &[Op::New(Kind::Tuple)]);
        let compiled = arguments.into_iter().try_for_each(|argument| {
            match argument {
                Some(argument) => self.expression(argument)?,
                None => self.constant(Value::None),
            }
            self.emit(&[Op::Add]);
            Ok(())
        });
        self.emit(&[Op::Return]);

        let body = std::mem::replace(&mut self.body, top_level);
        // Otherwise a view with `now()` would add clock faults to a search.
        self.module.reads_clock = reads_clock;

        // The statement itself only records that it was reached, so a view can depend on a parameter.
        compiled.map(|()| {
            let function = self.module.functions.len() as u16;
            let is_reached = self.hidden_global();
            let mut code = Function::new(self.intern(""), Vec::new(), false);
            body.finish(&mut code);
            self.module.functions.push(code);
            self.module.views.push(Declaration { signature, at, function, is_reached });
            self.constant(Value::Bool(true));
            self.emit(&[Op::StoreGlobal(is_reached)]);
        })
    }
}
