//! Expressions other than calls.

use super::Compiler;
use super::scope::{Definition, targets};
use crate::bytecode::{Binary, Comparison, NODE_ATTRIBUTES, Op, Operands, Reference, Site, Symbol, UNPROBED};
use crate::error::{Error, Location, Result};
use crate::runtime::value::{Kind, Value};
use crate::syntax::ast::{Clause, Expression, Form, Item};
use faultline_text::Text;

impl Compiler<'_> {
    pub(super) fn expression(&mut self, expression: &Expression) -> Result<()> {
        let form = &expression.form;
        let at = expression.at;
        self.check_size(at)?;
        self.body.at = at;

        match form {
            Form::None => self.constant(Value::None),
            Form::Bool(flag) => self.constant(Value::Bool(*flag)),
            Form::Int(number) => self.constant(Value::Int(*number)),
            // A product counts among the durations that a search must outlast.
            Form::Seconds(micros) => {
                self.constant(Value::Int(*micros));
                self.constant(Value::Duration(1));
                self.emit(&[Op::Binary(Binary::Multiply)]);
            }
            Form::Str(text) => self.string(text),
            Form::Format(parts) => {
                self.string("");
                for (part, is_repr) in parts {
                    self.operation(std::slice::from_ref(part), part.at, Op::Format(*is_repr))?;
                }
            }
            Form::Name(name) if name == "__name__" && self.lookup(name).is_none() => self.string("__main__"),
            Form::Name(name) if name == "logging" && self.lookup(name).is_none() => self.logger(),
            Form::Named(name, value) => {
                self.operation(std::slice::from_ref(value), at, Op::Copy(0))?;
                self.store(&name.text, name.at)?;
            }
            Form::Name(name) => match self.resolve(name, at)? {
                Definition::Type(_) | Definition::Exception(_) => {
                    let Some((class, count)) = self.enum_of(expression).map(|(class, it)| (class, it.names.len()))
                    else {
                        fail!(
                            at,
                            "{name} is a class. Create a value with {name}(…).",
                            "{name} 是类。请用 {name}(…) 创建值。"
                        );
                    };
                    self.emit(&[Op::New(Kind::Tuple)]);
                    for index in 0..count as u8 {
                        self.constant(Value::Member { class, index });
                        self.emit(&[Op::Add]);
                    }
                }
                Definition::Local(local) => self.emit(&[Op::Load(local)]),
                Definition::Global(global) => self.emit(&[Op::LoadGlobal(global)]),
                Definition::Class(_) => {
                    let variable = name.to_ascii_lowercase();
                    fail!(
                        at,
                        "{name} is a class. Create a node at the top level with “{variable} = {name}()”, and use that.",
                        "{name} 是类。请在顶层用“{variable} = {name}()”创建节点，再使用该节点。"
                    )
                }
                _ => fail!(
                    at,
                    "Functions are not values. Call it: {name}(…).",
                    "函数不能当作值使用。请调用它：{name}(…)。"
                ),
            },
            Form::Attribute(owner, name) => match self.enum_of(owner) {
                Some((class, members)) => {
                    self.constant(Value::Member { class, index: members.position(name, at)? as u8 })
                }
                None => self.field(owner, name, at).map(|field| self.emit_at(at, &[Op::Field(field)]))?,
            },
            Form::Index(parts) if self.enum_of(&parts[0]).is_some() => return Err(enum_lookup(at)),
            Form::Index(parts) => self.operation(&**parts, at, Op::Index)?,
            Form::Slice(parts) => self.operation(&**parts, at, Op::Slice)?,
            Form::Call(callee, arguments) => self.call(callee, arguments)?,
            Form::Unary(operator, operand) => {
                self.operation(std::slice::from_ref(operand), at, Op::Unary(*operator))?
            }
            Form::Binary(operator, operands) => {
                self.operation(&**operands, at, Op::Binary(*operator))?;
                if *operator == Binary::And && !self.is_library {
                    self.module.lookups.push(Operands { at, names: operands.each_ref().map(Expression::spelt) });
                }
            }
            Form::Logical(is_or, operands) => {
                let end = self.label();
                self.condition(form, &operands[0], end)?;
                self.emit(&[Op::Copy(0), Op::JumpIf(*is_or, end), Op::Pop]);
                self.expression(&operands[1])?;
                self.place(end);
            }
            Form::Compare(first, rest) => self.comparisons(first, rest, at)?,
            Form::Conditional(parts) => {
                let [otherwise, end] = [(); 2].map(|()| self.label());
                self.condition(form, &parts[0], end)?;
                self.emit(&[Op::JumpIf(false, otherwise)]);
                self.operation(&parts[1..2], at, Op::Jump(end))?;
                self.place(otherwise);
                self.expression(&parts[2])?;
                self.place(end);
            }
            Form::Collection(kind, items) => {
                self.emit(&[Op::New(*kind)]);
                items.iter().try_for_each(|item| self.item(item))?;
            }
            Form::Comprehension(Some(kind), item, clauses) => self.comprehension(*kind, item, clauses)?,
            Form::Comprehension(None, ..) => fail!(
                at,
                "A generator expression is not supported here. Use square brackets.",
                "这里不支持生成器表达式。请改用方括号。"
            ),
            Form::Lambda(..) => fail!(
                at,
                "A lambda is allowed only in wait_until(…) and as key=. Write its expression in place, or call a function.",
                "lambda 只能用于 wait_until(…) 和 key=。请直接写出表达式，或调用函数。"
            ),
        }

        self.trace(at, expression.depth);
        Ok(())
    }

    /// Evaluates operands from left to right, and emits an instruction.
    pub(super) fn operation(&mut self, operands: &[Expression], at: Location, op: Op) -> Result<()> {
        operands.iter().try_for_each(|operand| self.expression(operand))?;
        self.emit_at(at, &[op]);
        Ok(())
    }

    fn comparisons(&mut self, first: &Expression, rest: &[(Comparison, Expression)], at: Location) -> Result<()> {
        let failed = self.label();
        let end = self.label();

        // In `a < b < c`, `b` is evaluated once, so a copy stays on the stack for the next comparison.
        self.expression(first)?;
        for (index, (comparison, operand)) in rest.iter().enumerate() {
            // Python's versions disagree on whether a member's value is in its enum.
            if matches!(comparison, Comparison::In | Comparison::NotIn) && self.enum_of(operand).is_some() {
                return Err(enum_lookup(operand.at));
            }
            self.expression(operand)?;
            let left = index.checked_sub(1).map_or(first, |previous| &rest[previous].1);
            let compare = Op::Compare(*comparison, self.probe([left, operand], at));
            if index + 1 == rest.len() {
                self.emit_at(at, &[compare])
            } else {
                self.emit_at(at, &[Op::Copy(0), Op::Bury(2), compare, Op::JumpIf(false, failed)])
            }
        }

        // A chain that stops early must drop that copy.
        if rest.len() > 1 {
            self.emit(&[Op::Jump(end)]);
            self.place(failed);
            self.emit(&[Op::Pop]);
            self.constant(Value::Bool(false));
            self.place(end);
        }
        Ok(())
    }

    fn probe(&mut self, operands: [&Expression; 2], at: Location) -> u16 {
        if self.is_library {
            return UNPROBED;
        }
        self.module.comparisons.push(Operands { at, names: operands.map(Expression::spelt) });
        self.module.comparisons.len() as u16 - 1
    }

    /// Adds an item to the collection on the stack.
    fn item(&mut self, item: &Item) -> Result<()> {
        let (at, op) = match item {
            Item::Value(value) => self.expression(value).map(|()| (value.at, Op::Add))?,
            Item::Pair(key, value) => {
                self.expression(key).and_then(|()| self.expression(value)).map(|()| (key.at, Op::Insert))?
            }
            Item::Spread(values) => self.consumed(values).map(|()| (values.at, Op::Spread))?,
        };
        self.emit_at(at, &[op]);
        Ok(())
    }

    pub(super) fn comprehension(&mut self, kind: Kind, item: &Item, clauses: &[Clause]) -> Result<()> {
        self.emit(&[Op::New(kind)]);
        self.clauses(clauses, &mut |this| this.item(item))
    }

    /// Compiles `innermost` inside a comprehension's loops and conditions. Their variables are its own.
    pub(super) fn clauses(
        &mut self,
        clauses: &[Clause],
        innermost: &mut dyn FnMut(&mut Self) -> Result<()>,
    ) -> Result<()> {
        let Some((clause, rest)) = clauses.split_first() else { return innermost(self) };

        let locals = self.body.locals.len();
        let end = match clause {
            Clause::If(condition) => {
                let end = self.branch(condition, false)?;
                self.clauses(rest, innermost)?;
                end
            }
            Clause::For { target, source } => {
                self.iterable(source)?;
                let (next, end) = self.begin_loop(source.at)?;
                let mut names = Vec::new();
                targets(target, &mut names);
                names.into_iter().try_for_each(|(name, _)| self.local(name).map(drop))?;
                self.assign(target)?;
                self.clauses(rest, innermost)?;
                self.emit(&[Op::Jump(next)]);
                end
            }
        };

        self.place(end);
        self.body.locals.truncate(locals);
        Ok(())
    }

    /// The enclosing class, if the expression is its `self`.
    pub(super) fn own_class(&self, owner: &Expression) -> Option<usize> {
        self.body
            .class
            .filter(|_| matches!(&owner.form, Form::Name(name) if self.lookup(name) == Some(Definition::Local(0))))
    }

    /// Evaluates the owner of a field, and checks the name as far as the owner is known.
    pub(super) fn field(&mut self, owner: &Expression, name: &str, at: Location) -> Result<Symbol> {
        self.expression(owner)?;
        let symbol = self.intern(name);
        self.refer(owner, symbol, None, at);
        let Some(class) = self.own_class(owner).map(|class| &self.module.classes[class]) else { return Ok(symbol) };
        if class.field(symbol).is_some() || NODE_ATTRIBUTES.contains(&name) {
            return Ok(symbol);
        }
        Err(class.unknown_field(&self.module, &mut class.fields.iter().map(|field| field.name), name, at))
    }

    /// Notes a member of a global variable, to be checked once the nodes exist.
    pub(super) fn refer(&mut self, owner: &Expression, name: Symbol, site: Option<Site>, at: Location) {
        if let Form::Name(variable) = &owner.form
            && let Some(Definition::Global(global)) = self.lookup(variable)
        {
            self.module.references.push(Reference { global, name, site, class: self.body.class, at });
        }
    }
}

fn enum_lookup(at: Location) -> Box<Error> {
    let message = Text::new(
        "An enum supports neither […] nor “in”. Look a value up with State(value), or loop over the members.",
        "枚举不支持 […] 和 in。请用 State(value) 按值查找，或遍历它的成员。",
    );
    Error::new(at, message)
}
