//! The top level: classes, functions, properties and parameters.

use super::Compiler;
use super::emit::Body;
use super::scope::{Definition, assigned};
use crate::bytecode::{Class, FieldDeclaration, Function, Op, Property, PropertyKind};
use crate::error::{Location, Result};
use crate::library::Component;
use crate::library::redis::VARIADIC;
use crate::limits;
use crate::runtime::arguments::CALL_OPTIONS;
use crate::runtime::value::Value;
use crate::syntax::ast::{self, Argument, Block, Expression, Form, Statement, StatementKind, docstring};

/// Whether the program has a class or a function of this name.
pub fn defines(program: &[Statement], wanted: &str) -> bool {
    program.iter().any(|statement| match &statement.kind {
        StatementKind::Class(ast::Class { name, .. })
        | StatementKind::Type(_, ast::Class { name, .. })
        | StatementKind::Function(ast::Function { name, .. }) => name.text == wanted,
        _ => false,
    })
}

/// The variable, its location and the value of `name = value`.
pub fn simple_assignment(statement: &Statement) -> Option<(&str, Location, &Expression)> {
    let StatementKind::Assign { targets, value } = &statement.kind else { return None };
    let [Expression { form: Form::Name(name), at, .. }] = &targets[..] else { return None };
    Some((name, *at, value))
}

/// The arguments of a call to this name.
fn call_of<'e>(expression: &'e Expression, wanted: &str) -> Option<&'e [Argument]> {
    let Form::Call(callee, arguments) = &expression.form else { return None };
    matches!(&callee.form, Form::Name(name) if name == wanted).then_some(arguments)
}

pub fn check_count(count: usize, most: usize, what: &str, at: Location) -> Result<()> {
    if count >= most {
        fail!(
            at,
            "Too many uses of {what}: the limit is {most}. Remove some.",
            "{what} 最多使用 {most} 次。请删除一些。"
        );
    }
    Ok(())
}

fn check_signature(function: &ast::Function, is_method: bool) -> Result<()> {
    let name = &*function.name.text;
    let at = function.name.at;
    if name == "__init__" {
        fail!(
            at,
            "Nodes have no constructor. Declare fields in the class, as in “count = 0”, and start work in main(self).",
            "节点没有构造函数。请在类中直接声明字段（如 count = 0），启动逻辑写在 main(self) 中。"
        );
    }

    if is_method && name.starts_with("__") && name.ends_with("__") {
        fail!(
            at,
            "Special methods such as {name} are never called here. Remove it, or rename it and call it yourself.",
            "这里不会调用 {name} 这样的特殊方法。请删除，或改名后自行调用。"
        );
    }

    for (ast::Name { text, at }, _) in &function.parameters {
        if is_method && CALL_OPTIONS.contains(&&**text) {
            fail!(
                *at,
                "“{text}” is an option of every call between nodes. Rename this parameter.",
                "“{text}”是节点间调用的选项。请换一个参数名。"
            );
        }
    }

    let is_automatic = function.decorator.is_some() || (is_method && name == "main");
    if is_automatic && function.parameters.iter().skip(usize::from(is_method)).any(|(_, default)| default.is_none()) {
        fail!(
            at,
            "{name}() is called without arguments. Remove its parameters.",
            "{name}() 被调用时不带参数。请删除它的参数。"
        );
    }
    Ok(())
}

fn not_a_member(statement: &Statement) -> Result<()> {
    if let StatementKind::Annotation(field) = &statement.kind {
        fail!(
            field.at,
            "Give this field an initial value, as in “count = 0”.",
            "请给这个字段一个初始值，如 count = 0。"
        );
    }
    fail!(
        statement.at,
        "A class holds only fields, one per line as in “count = 0”, and methods.",
        "类中只能有方法和字段，字段每行一个，如 count = 0。"
    )
}

impl<'a> Compiler<'a> {
    pub(super) fn program(&mut self, library: &'a [(Component, Block)], program: &'a [Statement]) -> Result<()> {
        // Everything is declared before any body is compiled, so that a body can use a name from further down.
        let components =
            library.iter().flat_map(|(component, block)| block.iter().map(|statement| (Some(*component), statement)));
        let statements: Vec<_> = components.chain(program.iter().map(|statement| (None, statement))).collect();
        for (component, statement) in &statements {
            self.is_library = component.is_some();
            self.declare(statement, *component)?;
        }
        self.declare_variables(program)?;

        // Functions and classes are defined in the order in which they were declared.
        let mut functions = 0..;
        let mut classes = 0..;
        for (component, statement) in statements {
            self.is_library = component.is_some();
            match &statement.kind {
                StatementKind::Function(function) => self.define(function, &mut functions, None)?,
                StatementKind::Class(class) => self.define_class(class, classes.next().unwrap_or(0), &mut functions)?,
                StatementKind::Type(_, class) => self.attempt(&mut |this| this.define_type(class)),
                _ => self.attempt(&mut |this| this.top_level_statement(statement)),
            }
        }

        self.constant(Value::None);
        self.emit(&[Op::Return]);
        let mut top_level = Function::new(self.intern(""), Vec::new(), false);
        std::mem::take(&mut self.body).finish(&mut top_level);
        self.module.functions.push(top_level);
        Ok(())
    }

    fn declare(&mut self, statement: &'a Statement, component: Option<Component>) -> Result<()> {
        let (name, definition) = match &statement.kind {
            StatementKind::Function(function) => {
                (&function.name, Definition::Function(self.declare_function(function, false)?))
            }
            StatementKind::Class(class) => (&class.name, Definition::Class(self.declare_class(class, component)?)),
            StatementKind::Type(form, class) => (&class.name, self.declare_type(form, class)?),
            _ => return Ok(()),
        };
        if self.definitions.iter().any(|(own, _)| *own == name.text) {
            self.report(*duplicate(&name.text, name.at));
        }
        self.definitions.push((&name.text, definition));
        Ok(())
    }

    fn declare_variables(&mut self, program: &'a [Statement]) -> Result<()> {
        let mut variables = Vec::new();
        assigned(program, &mut variables);
        for (name, at) in variables {
            match self.definitions.iter().find(|(own, _)| *own == name) {
                Some((_, Definition::Global(_))) => {}
                Some(_) => self.report(*duplicate(name, at)),
                None => {
                    let symbol = self.intern(name);
                    let global = self.hidden_global();
                    self.module.globals[usize::from(global)] = Some((symbol, at));
                    self.definitions.push((name, Definition::Global(global)));
                }
            }
        }
        Ok(())
    }

    pub(super) fn hidden_global(&mut self) -> u16 {
        self.module.globals.push(None);
        (self.module.globals.len() - 1) as u16
    }

    fn declare_function(&mut self, function: &ast::Function, is_method: bool) -> Result<u16> {
        let name = &*function.name.text;
        let at = function.name.at;
        let index = self.module.functions.len() as u16;
        let symbol = self.intern(name);
        if is_method && function.parameters.first().is_none_or(|(first, _)| first.text != "self") {
            fail!(at, "A method's first parameter must be “self”.", "方法的第一个参数必须是 self。");
        }
        self.attempt(&mut |_| check_signature(function, is_method));

        let mut parameters = Vec::new();
        for (parameter, default) in &function.parameters {
            parameters.push((self.intern(&parameter.text), default.as_ref().map(|_| self.hidden_global())));
        }
        let transaction = function.parameters.iter().skip(1).position(|(it, _)| self.is_library && it.text == "_tx");
        let positional_max = transaction.unwrap_or(usize::MAX);
        let is_variadic =
            self.is_library && function.parameters.last().is_some_and(|(it, _)| VARIADIC.contains(&&*it.text));
        self.module.functions.push(Function {
            positional_max,
            is_variadic,
            ..Function::new(symbol, parameters, is_method)
        });

        let Some(decorator) = &function.decorator else { return Ok(index) };
        let kind = match (&*decorator.text, is_method) {
            ("always", false) => PropertyKind::Always,
            ("eventually", false) => PropertyKind::Eventually,
            ("sometimes", false) => PropertyKind::Sometimes,
            ("action", true) => return Ok(index),
            _ => {
                let message = faultline_text::say!(
                    "Use @always, @eventually or @sometimes on a top-level function, and @action on a method.",
                    "顶层函数可用 @always、@eventually 或 @sometimes，方法可用 @action。"
                );
                self.report(*crate::Error::new(decorator.at, message));
                return Ok(index);
            }
        };

        check_count(self.module.properties.len(), limits::PROPERTIES, "@always, @eventually, @sometimes", at)?;
        self.module.properties.push(Property {
            name: name.to_owned(),
            kind,
            docstring: docstring(&function.body),
            at,
            function: index,
        });
        Ok(index)
    }

    fn declare_class(&mut self, declared: &ast::Class, component: Option<Component>) -> Result<u8> {
        check_count(self.module.classes.len(), 2 * limits::NODES, "class", declared.name.at)?;
        let name = self.intern(&declared.name.text);
        let mut class = Class { name, component, fields: Vec::new(), methods: Vec::new(), actions: Vec::new() };

        for statement in &declared.body {
            let (text, at) = match (&statement.kind, simple_assignment(statement)) {
                _ if statement.is_inert() => continue,
                (StatementKind::Function(function), _) => (&*function.name.text, function.name.at),
                (_, Some((text, at, _))) => (text, at),
                _ => {
                    self.attempt(&mut |_| not_a_member(statement));
                    continue;
                }
            };

            let name = self.intern(text);
            if class.method(name).is_some() || class.field(name).is_some() {
                self.report(*duplicate(text, at));
            }

            let StatementKind::Function(function) = &statement.kind else {
                let is_call = |name| simple_assignment(statement).is_some_and(|(.., it)| call_of(it, name).is_some());
                class.fields.push(FieldDeclaration {
                    name,
                    is_durable: is_call("durable"),
                    is_reset_intended: is_call("volatile"),
                    initial: self.hidden_global(),
                });
                continue;
            };

            class.methods.push((name, self.declare_function(function, true)?));
            if function.decorator.is_some() {
                class.actions.push(name);
                if self.module.actions.iter().all(|(own, _)| *own != name) {
                    check_count(self.module.actions.len(), limits::ACTIONS, "@action", at)?;
                    self.module.actions.push((name, docstring(&function.body)));
                }
            }
        }

        self.module.classes.push(class);
        Ok((self.module.classes.len() - 1) as u8)
    }

    fn define_class(
        &mut self,
        class: &'a ast::Class,
        index: usize,
        functions: &mut std::ops::RangeFrom<usize>,
    ) -> Result<()> {
        let outside = self.definitions.len();
        for (field, (name, at, value)) in class.body.iter().filter_map(simple_assignment).enumerate() {
            self.attempt(&mut |this| match call_of(value, "durable").or(call_of(value, "volatile")) {
                None => this.expression(value),
                Some([Argument { keyword: None, value }]) => this.expression(value),
                Some(_) => {
                    fail!(value.at, "Give the initial value, as in durable(0).", "请给出初始值，如 durable(0)。")
                }
            });
            let initial = self.module.classes[index].fields[field].initial;
            self.emit_at(at, &[Op::StoreGlobal(initial)]);
            // As in Python, the later fields see this one, and the methods do not.
            self.definitions.push((name, Definition::Global(initial)));
        }
        self.definitions.truncate(outside);

        class.body.iter().try_for_each(|statement| match &statement.kind {
            StatementKind::Function(function) => self.define(function, functions, Some(index)),
            _ => Ok(()),
        })
    }

    /// Evaluates the defaults at the top level, and compiles the body.
    fn define(
        &mut self,
        function: &'a ast::Function,
        functions: &mut std::ops::RangeFrom<usize>,
        class: Option<usize>,
    ) -> Result<()> {
        let index = functions.next().unwrap_or(0);
        for (number, (_, default)) in function.parameters.iter().enumerate() {
            if let Some((default, global)) = default.as_ref().zip(self.module.functions[index].parameters[number].1) {
                self.attempt(&mut |this| this.expression(default));
                self.emit(&[Op::StoreGlobal(global)]);
            }
        }

        let top_level = std::mem::take(&mut self.body);
        self.body.is_function = true;
        self.body.class = class;
        self.body.at = function.name.at;
        let mut names: Vec<_> = function.parameters.iter().map(|(name, _)| (&*name.text, name.at)).collect();
        assigned(&function.body, &mut names);

        let failures = self.failures;
        self.attempt(&mut |this| {
            for (name, _) in &names {
                if !matches!(this.lookup(name), Some(Definition::Local(_))) {
                    this.local(name)?;
                }
            }
            this.block(&function.body)
        });

        let Body { has_assert, has_result, .. } = self.body;
        let is_property = class.is_none() && function.decorator.is_some();
        if self.failures > failures {
            // Its code is incomplete, and the top level may call it.
            self.body = Body::default();
        } else if is_property && !has_assert && !has_result {
            self.attempt(&mut |_| {
                fail!(
                    function.name.at,
                    "A property must return whether it holds, or use assert.",
                    "性质必须返回是否成立，或使用 assert。"
                )
            });
        }

        // A property that gets past all of its assertions holds.
        self.body.at = function.name.at;
        self.constant(if is_property && has_assert { Value::Bool(true) } else { Value::None });
        self.emit(&[Op::Return]);
        std::mem::replace(&mut self.body, top_level).finish(&mut self.module.functions[index]);
        Ok(())
    }

    fn top_level_statement(&mut self, statement: &'a Statement) -> Result<()> {
        let parameter = simple_assignment(statement)
            .and_then(|(name, at, value)| Some((name, at, value.at, call_of(value, "param")?)));
        let Some((name, at, call_at, arguments)) =
            parameter.filter(|_| self.lookup("param") == Some(Definition::Builtin))
        else {
            return self.block(std::slice::from_ref(statement));
        };

        let index = self.module.parameters.len();
        let symbol = self.intern(name);
        check_count(index, limits::PARAMETERS, "param", at)?;
        let comment = self.comments.iter().find(|(line, _)| *line == at.line).map(|(_, comment)| comment.clone());
        self.module.parameters.push((symbol, at, comment.unwrap_or_default()));

        let site = self.arguments(arguments, "")?;
        self.emit_at(call_at, &[Op::Parameter(index as u8, site)]);
        self.store(name, at)
    }
}

pub fn duplicate(name: &str, at: Location) -> Box<crate::Error> {
    crate::Error::new(
        at,
        faultline_text::say!(
            "“{name}” is already defined. Rename one of the two.",
            "“{name}”已有定义。请重命名其中一个。"
        ),
    )
}
