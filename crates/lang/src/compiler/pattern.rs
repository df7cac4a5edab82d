//! The `match` statement.

use super::Compiler;
use super::scope::Definition;
use crate::bytecode::{Binary, Comparison, Op, Target, UNPROBED};
use crate::error::{Location, Result};
use crate::runtime::value::{Kind, Value};
use crate::syntax::ast::{Argument, Case, Expression, Form, Item};

/// Collects the variables that a pattern assigns.
pub fn captures<'a>(pattern: &'a Expression, names: &mut Vec<(&'a str, Location)>) {
    match &pattern.form {
        Form::Name(name) if name != "_" => names.push((name, pattern.at)),
        Form::Call(_, arguments) => arguments.iter().for_each(|argument| captures(&argument.value, names)),
        Form::Binary(..) | Form::Collection(..) => {
            pattern.form.children().into_iter().for_each(|child| captures(child, names));
        }
        _ => {}
    }
}

impl<'a> Compiler<'a> {
    pub(super) fn match_statement(&mut self, subject: &Expression, cases: &'a [Case]) -> Result<()> {
        self.expression(subject)?;
        let subject = self.temporary()?;
        let end = self.label();

        for (index, Case { pattern, name, guard, body }) in cases.iter().enumerate() {
            let next = self.label();
            let locals = self.body.locals.len();
            self.attempt(&mut |this| {
                if let Some(name) = pattern.name() && guard.is_none() && index + 1 < cases.len() {
                    fail!(
                        pattern.at,
                        "“case {name}” matches every value, so it must come last. To compare, write “case _ if x == {name}”.",
                        "“case {name}”会匹配任何值，只能放在最后。要比较，请写成“case _ if x == {name}”。"
                    );
                }

                this.pattern(subject, pattern, next)?;
                if let Some(name) = name {
                    this.emit(&[Op::Load(subject)]);
                    this.store(&name.text, name.at)?;
                }
                guard.as_ref().map_or(Ok(()), |_| this.operation(guard.as_slice(), pattern.at, Op::JumpIf(false, next)))
            });
            self.body.locals.truncate(locals);

            self.block(body)?;
            self.emit(&[Op::Jump(end)]);
            self.place(next);
        }

        self.place(end);
        Ok(())
    }

    /// Jumps to `failed` unless the local `subject` matches.
    fn pattern(&mut self, subject: u8, pattern: &Expression, failed: Target) -> Result<()> {
        let at = pattern.at;
        self.body.at = at;

        match &pattern.form {
            Form::Name(name) if name == "_" => {}
            Form::Name(name) => {
                self.emit(&[Op::Load(subject)]);
                self.store(name, at)?;
            }
            Form::None | Form::Bool(_) | Form::Int(_) | Form::Str(_) | Form::Unary(..) | Form::Attribute(..) => {
                let is_singleton = matches!(pattern.form, Form::None | Form::Bool(_));
                self.emit(&[Op::Load(subject)]);
                self.expression(pattern)?;
                let comparison = if is_singleton { Comparison::Is } else { Comparison::Equal };
                self.emit(&[Op::Compare(comparison, UNPROBED), Op::JumpIf(false, failed)]);
            }
            Form::Binary(Binary::Or, alternatives) => {
                let second = self.label();
                let matched = self.label();
                self.pattern(subject, &alternatives[0], second)?;
                self.emit(&[Op::Jump(matched)]);
                self.place(second);
                self.pattern(subject, &alternatives[1], failed)?;
                self.place(matched);
            }
            Form::Collection(Kind::Tuple | Kind::List, items) => self.sequence_pattern(subject, items, failed)?,
            Form::Collection(Kind::Dict, items) if items.iter().all(|item| matches!(item, Item::Pair(..))) => {
                self.is_instance(subject, "dict", Op::JumpIf(false, failed));
                for item in items {
                    let Item::Pair(key, value) = item else { continue };
                    self.expression(key)?;
                    self.emit(&[Op::Load(subject), Op::Compare(Comparison::In, UNPROBED), Op::JumpIf(false, failed)]);
                    self.emit(&[Op::Load(subject)]);
                    self.operation(std::slice::from_ref(key), at, Op::Index)?;
                    self.temporary().and_then(|part| self.pattern(part, value, failed))?;
                }
            }
            Form::Call(class, arguments) => self.class_pattern(subject, class, arguments, failed)?,
            _ => fail!(
                at,
                "A pattern is a literal, an enum member, a name, a list, a dict or a dataclass. Put other tests after “if”.",
                "模式只能是字面量、枚举成员、名称、列表、字典或 dataclass。其他条件请写在 if 之后。"
            ),
        }
        Ok(())
    }

    fn is_instance(&mut self, subject: u8, class: &str, jump: Op) {
        self.emit(&[Op::Load(subject)]);
        self.string(class);
        let test = Op::Builtin(self.intern("isinstance"), self.site(2, &[]));
        self.emit(&[test, jump]);
    }

    fn sequence_pattern(&mut self, subject: u8, items: &[Item], failed: Target) -> Result<()> {
        let unpack = self.unpacking(items)?;
        let is_sequence = self.label();
        self.is_instance(subject, "list", Op::JumpIf(true, is_sequence));
        self.is_instance(subject, "tuple", Op::JumpIf(false, failed));
        self.place(is_sequence);

        let has_star = matches!(unpack, Op::UnpackAround(..));
        let length = Op::Builtin(self.intern("len"), self.site(1, &[]));
        self.emit(&[Op::Load(subject), length]);
        self.constant(Value::Int(items.len() as i64 - i64::from(has_star)));
        let comparison = if has_star { Comparison::GreaterOrEqual } else { Comparison::Equal };
        self.emit(&[Op::Compare(comparison, UNPROBED), Op::JumpIf(false, failed), Op::Load(subject), unpack]);

        // All elements leave the stack first, so that a mismatch leaves nothing on it.
        let parts: Vec<u8> = items.iter().map(|_| self.temporary()).collect::<Result<_>>()?;
        parts.into_iter().zip(items).try_for_each(|(part, item)| self.pattern(part, item.expressions()[0], failed))
    }

    fn class_pattern(&mut self, subject: u8, class: &Expression, arguments: &[Argument], failed: Target) -> Result<()> {
        let name = self.class_name(class)?;
        self.is_instance(subject, name, Op::JumpIf(false, failed));

        for (index, Argument { keyword, value }) in arguments.iter().enumerate() {
            let Some(Definition::Type(record)) = self.lookup(name) else {
                self.pattern(subject, value, failed)?;
                continue;
            };

            let record = &self.module.strings.types[usize::from(record)];
            let index = keyword.as_ref().map_or(Ok(index), |keyword| record.position(&keyword.text, keyword.at))?;
            let Some(field) = record.names.get(index).cloned() else {
                fail!(
                    value.at,
                    "{name} does not have this many fields. Remove some.",
                    "{name} 没有这么多字段。请删除一些。"
                );
            };

            let field = self.intern(&field);
            self.emit(&[Op::Load(subject), Op::Field(field)]);
            self.temporary().and_then(|part| self.pattern(part, value, failed))?;
        }
        Ok(())
    }
}
