//! Statements.

use super::Compiler;
use super::emit::Exit;
use super::scope::Definition;
use crate::bytecode::{Binary, Guard, Op, Target};
use crate::error::{Location, Result};
use crate::runtime::exception::ExceptionKind;
use crate::runtime::value::{Kind, Value};
use crate::syntax::ast::{Block, Expression, Form, Handler, Item, Statement, StatementKind};

impl<'a> Compiler<'a> {
    pub(super) fn block(&mut self, block: &'a [Statement]) -> Result<()> {
        for statement in block {
            if matches!(statement.kind, StatementKind::Expression(Expression { form: Form::Str(_), .. })) {
                continue;
            }

            let locals = self.body.locals.len();
            self.check_size(statement.at)?;
            self.line(statement.at);
            self.trace(statement.at, 0);
            self.attempt(&mut |this| this.statement(statement));
            self.body.locals.truncate(locals);
        }
        Ok(())
    }

    fn line(&mut self, at: Location) {
        self.body.at = at;
        if self.is_library {
            return;
        }
        if self.body.is_function {
            self.module.statement_lines.push(at.line);
        }
        self.emit(&[Op::Line(at.line)]);
    }

    fn statement(&mut self, Statement { kind, at }: &'a Statement) -> Result<()> {
        match kind {
            StatementKind::Pass => {}
            StatementKind::Invalid => self.failures += 1,
            StatementKind::Annotation(target) => {
                fail!(target.at, "Add “=” and an initial value.", "请补上“=”和初始值。")
            }
            StatementKind::Match { subject, cases } => self.match_statement(subject, cases)?,
            StatementKind::Expression(value) => self.view_or_effect(value)?,
            StatementKind::Assign { targets, value } => {
                self.expression(value)?;
                for (index, target) in targets.iter().enumerate() {
                    if index + 1 < targets.len() {
                        self.emit(&[Op::Copy(0)]);
                    }
                    self.assign(target)?;
                }
            }
            StatementKind::Augmented { target, operator, value } => self.augmented(target, *operator, value)?,
            StatementKind::Delete(Expression { form: Form::Index(parts), at, .. }) => {
                self.operation(&**parts, *at, Op::DeleteIndex)?
            }
            StatementKind::Delete(other) => fail!(
                other.at,
                "“del” removes one item, as in “del rows[key]”.",
                "del 只能删除单个元素，如 del rows[key]。"
            ),
            StatementKind::Return(value) => self.return_statement(value.as_ref(), *at)?,
            StatementKind::Break | StatementKind::Continue => {
                self.leave_loop(matches!(kind, StatementKind::Break), *at)?
            }
            StatementKind::Raise(value) => self.raise(value.as_ref(), *at)?,
            StatementKind::Assert { condition, message } => {
                let end = self.branch(condition, true)?;
                match message {
                    Some(message) => self.expression(message)?,
                    None => self.constant(Value::Unset),
                }
                self.emit_at(*at, &[Op::Exception(ExceptionKind::AssertionError), Op::Raise]);
                self.place(end);
                self.body.has_assert = true;
            }
            StatementKind::If { branches, otherwise } => {
                let end = self.label();
                for (index, (condition, body)) in branches.iter().enumerate() {
                    if index > 0 {
                        self.line(condition.at);
                    }
                    let next = self.branch(condition, false)?;
                    self.block(body)?;
                    self.emit(&[Op::Jump(end)]);
                    self.place(next);
                }
                self.block(otherwise)?;
                self.place(end);
            }
            StatementKind::While { condition, body, otherwise } => {
                let next = self.label();
                self.place(next);
                self.line(*at);
                let exhausted = self.branch(condition, false)?;
                self.loop_body(next, exhausted, body, otherwise)?;
            }
            StatementKind::For { target, source, body, otherwise } => {
                self.attempt(&mut |this| this.iterable(source));
                let (next, exhausted) = self.begin_loop(source.at)?;
                self.assign(target)?;
                self.loop_body(next, exhausted, body, otherwise)?;
            }
            StatementKind::Try { body, handlers, otherwise, finally } => {
                let exit = Exit::Finally { block: finally, handler: self.body.handler, caught: self.body.caught };
                if finally.is_empty() {
                    self.try_except(body, handlers, otherwise)?
                } else {
                    self.protected(exit, &mut |this| this.try_except(body, handlers, otherwise))?
                }
            }
            StatementKind::With { resource, name, body } => self.with(resource, name.as_ref(), body)?,
            StatementKind::Function(_) | StatementKind::Class(_) | StatementKind::Type(..) => {
                fail!(
                    *at,
                    "Definitions cannot be nested. Move this to the top level, or make it a method.",
                    "不支持嵌套定义。请移到顶层，或改为方法。"
                )
            }
        }
        Ok(())
    }

    /// Evaluates a condition, and returns the label to which it jumps if its truth equals `when`.
    pub(super) fn branch(&mut self, condition: &Expression, when: bool) -> Result<Target> {
        let label = self.label();
        self.check_size(condition.at)?;
        self.attempt(&mut |this| this.expression(condition));
        self.emit(&[Op::JumpIf(when, label)]);
        Ok(label)
    }

    /// Pops an iterable and pushes its next element. Returns the labels of that step and of the end.
    pub(super) fn begin_loop(&mut self, at: Location) -> Result<(Target, Target)> {
        // The iterable, the index and the initial size.
        let local = self.local("")?;
        self.local("")?;
        self.local("")?;

        let next = self.label();
        let exhausted = self.label();
        self.emit_at(at, &[Op::Iterate(local)]);
        self.place(next);
        self.emit(&[Op::Next(local, exhausted)]);
        Ok((next, exhausted))
    }

    fn loop_body(&mut self, next: Target, exhausted: Target, body: &'a Block, otherwise: &'a Block) -> Result<()> {
        let end = self.label();
        self.body.exits.push(Exit::Loop { next, end });
        self.block(body)?;
        self.body.exits.pop();
        self.emit(&[Op::Jump(next)]);
        self.place(exhausted);
        self.block(otherwise)?;
        self.place(end);
        Ok(())
    }

    /// Pops a value into a target.
    pub(super) fn assign(&mut self, target: &Expression) -> Result<()> {
        match &target.form {
            Form::Name(name) => self.store(name, target.at),
            Form::Index(parts) => self.operation(&**parts, target.at, Op::SetIndex),
            Form::Attribute(owner, name) => {
                let field = self.field(owner, name, target.at)?;
                self.emit_at(target.at, &[Op::SetField(field), Op::Pop]);
                Ok(())
            }
            Form::Collection(Kind::Tuple | Kind::List, items) => {
                self.body.at = target.at;
                self.unpacking(items).map(|unpack| self.emit(&[unpack]))?;
                items.iter().flat_map(Item::expressions).try_for_each(|inner| self.assign(inner))
            }
            _ => Err(not_assignable(target.at)),
        }
    }

    /// The instruction that pushes one value for each of these targets.
    pub(super) fn unpacking(&self, items: &[Item]) -> Result<Op> {
        let mut stars = (0..items.len() as u16).filter(|index| matches!(items[usize::from(*index)], Item::Spread(_)));
        match (stars.next(), stars.next()) {
            (None, _) => Ok(Op::Unpack(items.len() as u16)),
            (Some(star), None) => Ok(Op::UnpackAround(star, items.len() as u16 - star - 1)),
            _ => fail!(
                self.body.at,
                "Only one name can have a “*”. Remove the others.",
                "只能有一个名称带“*”。请删除其余的。"
            ),
        }
    }

    pub(super) fn store(&mut self, name: &str, at: Location) -> Result<()> {
        let op = match self.resolve(name, at)? {
            Definition::Local(local) => Op::Store(local),
            Definition::Global(global) => Op::StoreGlobal(global),
            _ => return Err(not_assignable(at)),
        };
        self.emit_at(at, &[op]);
        Ok(())
    }

    fn augmented(&mut self, target: &Expression, operator: Binary, value: &Expression) -> Result<()> {
        // The owner and the index are evaluated once, and copied for the write.
        let (read, write) = match &target.form {
            Form::Name(name) => {
                self.expression(target)?;
                self.operation(std::slice::from_ref(value), target.at, Op::Augmented(operator))?;
                return self.store(name, target.at);
            }
            Form::Attribute(owner, name) => {
                let field = self.field(owner, name, target.at)?;
                (vec![Op::Copy(0), Op::Field(field)], vec![Op::Bury(1), Op::SetField(field), Op::Pop])
            }
            Form::Index(parts) => {
                self.operation(&**parts, target.at, Op::Copy(1))?;
                (vec![Op::Copy(1), Op::Index], vec![Op::Bury(2), Op::SetIndex])
            }
            _ => return Err(not_assignable(target.at)),
        };

        self.emit_at(target.at, &read);
        self.operation(std::slice::from_ref(value), target.at, Op::Augmented(operator))?;
        self.emit(&write);
        Ok(())
    }

    fn return_statement(&mut self, value: Option<&Expression>, at: Location) -> Result<()> {
        if !self.body.is_function {
            fail!(
                at,
                "“return” belongs inside a function. Check the indentation.",
                "return 只能用在函数内。请检查缩进。"
            );
        }

        match value {
            Some(value) => self.expression(value)?,
            None => self.constant(Value::None),
        }
        self.body.has_result |= value.is_some();

        // The result waits in a local, because a handler inside a cleanup clears the operand stack.
        let result = self.temporary()?;
        self.leave(0, &[Op::Load(result), Op::Return])
    }

    fn leave_loop(&mut self, is_break: bool, at: Location) -> Result<()> {
        let target = |(index, exit): (usize, &Exit)| match exit {
            Exit::Loop { next, end } => Some((index, if is_break { *end } else { *next })),
            _ => None,
        };
        let Some((index, target)) = self.body.exits.iter().enumerate().rev().find_map(target) else {
            fail!(at, "This belongs inside a loop. Check the indentation.", "只能用在循环内。请检查缩进。");
        };
        self.leave(index + 1, &[Op::Jump(target)])
    }

    /// Runs the cleanups of all but the outermost `kept` exits, and then `jump`.
    fn leave(&mut self, kept: usize, jump: &[Op]) -> Result<()> {
        let exits = self.body.exits.clone();
        let handler = self.body.handler;

        while self.body.exits.len() > kept
            && let Some(exit) = self.body.exits.pop()
        {
            self.clean_up(exit, None)?;
        }
        self.emit(jump);

        // The code after this statement is still inside those blocks.
        self.body.exits = exits;
        self.body.handler = handler;
        Ok(())
    }

    /// `raised` is the local with the exception that is on its way out.
    fn clean_up(&mut self, exit: Exit<'a>, raised: Option<u8>) -> Result<()> {
        match exit {
            Exit::Loop { .. } => {}
            Exit::Finally { block, handler, caught } => {
                self.body.handler = handler;
                let inner = std::mem::replace(&mut self.body.caught, raised.or(caught));
                self.block(block)?;
                self.body.caught = inner;
            }
            Exit::Commit { transaction, savepoint, at, handler, .. } => {
                self.body.handler = handler;
                self.body.at = at;
                self.end_transaction(transaction, savepoint, raised.is_none());
            }
        }
        Ok(())
    }

    /// Compiles code whose every way out runs a cleanup.
    pub(super) fn protected(&mut self, exit: Exit<'a>, inside: &mut dyn FnMut(&mut Self) -> Result<()>) -> Result<()> {
        let raised = self.label();
        let end = self.label();

        if let Exit::Commit { transaction, .. } = exit {
            self.body.guards.push((raised, Guard::Transaction(transaction)));
        }
        self.body.handler = Some(raised);
        self.body.exits.push(exit);
        inside(self)?;
        self.body.exits.pop();
        self.clean_up(exit, None)?;
        self.emit(&[Op::Jump(end)]);

        self.place(raised);
        let exception = self.temporary()?;
        self.clean_up(exit, Some(exception))?;
        self.emit(&[Op::Load(exception), Op::Raise]);
        self.place(end);
        Ok(())
    }

    fn try_except(&mut self, body: &'a Block, handlers: &'a [Handler], otherwise: &'a Block) -> Result<()> {
        let raised = self.label();
        let end = self.label();

        // The handlers cover the body, but not the `else` block.
        let outer = self.body.handler.replace(raised);
        self.block(body)?;
        self.body.handler = outer;
        self.block(otherwise)?;
        self.emit(&[Op::Jump(end)]);

        self.place(raised);
        let exception = self.temporary()?;
        let caught = self.body.caught.replace(exception);
        for Handler { classes, name, body } in handlers {
            let matched = self.label();
            let next = self.label();
            let classes = match classes {
                Some(classes) => self.exception_classes(classes)?,
                None => vec![ExceptionKind::Exception],
            };
            if classes.contains(&ExceptionKind::Exception) {
                self.body.guards.push((raised, Guard::CatchAll));
            }
            for class in classes {
                self.emit(&[Op::Load(exception), Op::Matches(class), Op::JumpIf(true, matched)]);
            }
            self.emit(&[Op::Jump(next)]);

            self.place(matched);
            if let Some(name) = name {
                self.module.names_exception = true;
                self.emit(&[Op::Load(exception)]);
                self.store(&name.text, name.at)?;
            }
            self.block(body)?;
            self.emit(&[Op::Jump(end)]);
            self.place(next);
        }
        self.body.caught = caught;

        // No clause has matched.
        self.emit(&[Op::Load(exception), Op::Raise]);
        self.place(end);
        Ok(())
    }

    fn exception_classes(&self, classes: &Expression) -> Result<Vec<ExceptionKind>> {
        let class = |class: &Expression| {
            if let Form::Name(name) = &class.form
                && let Definition::Exception(kind) = self.resolve(name, class.at)?
            {
                return Ok(kind);
            }
            let names = ExceptionKind::NAMES.replace(' ', ", ");
            fail!(class.at, "Expected an exception class: {names}.", "此处应为异常类：{names}。")
        };
        let Form::Collection(Kind::Tuple, items) = &classes.form else { return Ok(vec![class(classes)?]) };
        items.iter().map(|item| class(if let Item::Value(value) = item { value } else { classes })).collect()
    }

    fn raise(&mut self, value: Option<&Expression>, at: Location) -> Result<()> {
        match (value, self.body.caught) {
            (Some(class @ Expression { form: Form::Name(name), .. }), _)
                if matches!(self.lookup(name), Some(Definition::Exception(_))) =>
            {
                self.call(class, &[])?;
            }
            (Some(value), _) => self.expression(value)?,
            (None, Some(caught)) => self.emit(&[Op::Load(caught)]),
            (None, None) => fail!(
                at,
                "Say what to raise, as in raise Failed(\"reason\").",
                "请指明要抛出的异常，如 raise Failed(\"原因\")。"
            ),
        }

        self.emit_at(at, &[Op::Raise]);
        Ok(())
    }
}

fn not_assignable(at: Location) -> Box<crate::Error> {
    crate::Error::new(
        at,
        faultline_text::say!(
            "Assign to a variable, a field or an item. To compare, use “==”.",
            "只能给变量、字段或元素赋值。比较请使用“==”。"
        ),
    )
}
