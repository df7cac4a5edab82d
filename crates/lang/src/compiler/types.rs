//! Enums, dataclasses and exception classes.

use super::Compiler;
use super::declaration::{check_count, duplicate, simple_assignment};
use super::scope::Definition;
use crate::bytecode::{Op, Unary};
use crate::error::{Location, Result};
use crate::limits;
use crate::runtime::exception::ExceptionKind;
use crate::runtime::types::{FieldDefault, Mixin, Shape, Type};
use crate::runtime::value::{Kind, Value};
use crate::syntax::ast::{Argument, Class, Expression, Form, Name, Statement, StatementKind, TypeForm};

/// A member of an enum or a field of a dataclass: its name, its location and its value.
type Entry<'a> = (&'a str, Location, Option<&'a Expression>);

fn entry(statement: &Statement) -> Option<Entry<'_>> {
    match &statement.kind {
        StatementKind::Annotation(target) => Some((target.name()?, target.at, None)),
        _ => simple_assignment(statement).map(|(name, at, value)| (name, at, Some(value))),
    }
}

/// The collection that `field(default_factory=…)` creates, or else the default value.
fn default_of(value: &Expression) -> Result<std::result::Result<Kind, &Expression>> {
    let Some(("field", arguments)) = value.call() else {
        if let Form::Collection(Kind::List | Kind::Dict | Kind::Set, _) = value.form {
            fail!(
                value.at,
                "All instances would share this. Write field(default_factory=list), with list, dict or set.",
                "所有实例会共享这个值。请写成 field(default_factory=list)，可用 list、dict 或 set。"
            );
        }
        return Ok(Err(value));
    };

    let only =
        if let [Argument { keyword: Some(option), value }] = arguments { Some((&*option.text, value)) } else { None };
    Ok(match only.map(|(option, value)| (option, value.name(), value)) {
        Some(("default", _, value)) => Err(value),
        Some(("default_factory", Some("list"), _)) => Ok(Kind::List),
        Some(("default_factory", Some("dict"), _)) => Ok(Kind::Dict),
        Some(("default_factory", Some("set"), _)) => Ok(Kind::Set),
        _ => fail!(
            value.at,
            "Write field(default=0), or field(default_factory=list) with list, dict or set.",
            "请写成 field(default=0) 或 field(default_factory=list)，后者可用 list、dict 或 set。"
        ),
    })
}

impl Compiler<'_> {
    pub(super) fn declare_type(&mut self, form: &TypeForm, class: &Class) -> Result<Definition> {
        check_count(self.module.strings.types.len(), limits::TYPES, "Enum, @dataclass, Exception", class.name.at)?;
        let mut shape = match form {
            TypeForm::Enum(mixin) => Shape::Enum(*mixin, Vec::new()),
            TypeForm::Dataclass { is_frozen } => Shape::Dataclass { is_frozen: *is_frozen, defaults: Vec::new() },
            TypeForm::Exception(base) => Shape::Exception(self.base_class(&class.name, base)?),
        };

        let mut names = Vec::new();
        for statement in &class.body {
            self.attempt(&mut |this| this.declare_entry(statement, &mut names, &mut shape));
        }

        let index = self.module.strings.types.len() as u8;
        self.module.strings.types.push(Type { name: class.name.text.clone(), names, shape });
        Ok(match form {
            TypeForm::Exception(_) => Definition::Exception(ExceptionKind::Own(index)),
            _ => Definition::Type(index),
        })
    }

    fn base_class(&self, class: &Name, base: &Name) -> Result<ExceptionKind> {
        let class = &class.text;
        let name = &base.text;
        match self.lookup(name) {
            Some(Definition::Exception(kind)) => Ok(kind),
            None if name.ends_with("Error") || name.ends_with("Exception") => Ok(ExceptionKind::Exception),
            Some(Definition::Class(_)) => fail!(
                base.at,
                "Nodes cannot inherit. Write “class {class}(Node):”, and share code in top-level functions.",
                "节点不支持继承。请写成“class {class}(Node):”，共用的代码放在顶层函数中。"
            ),
            _ => fail!(
                base.at,
                "The base class must be Node, Enum or an exception. For data, use @dataclass.",
                "基类只能是 Node、Enum 或异常类。保存数据请使用 @dataclass。"
            ),
        }
    }

    fn declare_entry(&mut self, statement: &Statement, names: &mut Vec<String>, shape: &mut Shape) -> Result<()> {
        if statement.is_inert() {
            return Ok(());
        }
        if let Shape::Exception(_) = shape {
            fail!(
                statement.at,
                "An exception class holds only “pass”. Put the details in its message.",
                "异常类中只能写 pass。详细信息请放在异常消息中。"
            );
        }

        let Some((name, at, value)) = entry(statement) else {
            fail!(
                statement.at,
                "An enum holds only members, and a dataclass only fields. Make this a top-level function.",
                "枚举中只能有成员，dataclass 中只能有字段。请改成顶层函数。"
            );
        };
        if names.iter().any(|own| own == name) {
            return Err(duplicate(name, at));
        }
        check_count(names.len(), limits::MEMBERS, "Enum, @dataclass", at)?;

        match shape {
            Shape::Enum(mixin, values) => values.push(self.member_value(*mixin, values, (name, at, value))?),
            Shape::Dataclass { defaults, .. } => defaults.push(match value.map(default_of).transpose()? {
                Some(Ok(kind)) => Some(FieldDefault::Empty(kind)),
                Some(Err(_)) => Some(FieldDefault::Global(self.hidden_global())),
                None => None,
            }),
            Shape::Exception(_) => {}
        }
        names.push(name.to_owned());
        Ok(())
    }

    fn member_value(&mut self, mixin: Mixin, earlier: &[Value], (name, at, value): Entry) -> Result<Value> {
        let is_automatic = matches!(value.and_then(Expression::call), Some(("auto", [])));
        let value = match value.map(|value| &value.form) {
            _ if is_automatic && mixin == Mixin::Str => Some(self.text(&name.to_ascii_lowercase())),
            _ if is_automatic => {
                earlier.iter().filter_map(|it| it.int()).max().unwrap_or(0).checked_add(1).map(Value::Int)
            }
            Some(Form::Int(number)) => Some(Value::Int(*number)),
            Some(Form::Unary(Unary::Minus, operand)) => {
                if let Form::Int(number) = operand.form {
                    Some(Value::Int(-number))
                } else {
                    None
                }
            }
            Some(Form::Str(text)) => Some(self.text(text)),
            _ => None,
        };

        let heap = crate::runtime::heap::Heap::new(&self.module.strings, &[], limits::STEPS);
        match value.filter(|value| heap.position(earlier, 1, *value).is_ok_and(|found| found.is_none())) {
            Some(value) => Ok(value),
            None => fail!(
                at,
                "Give each member a value of its own: an integer, a string or auto().",
                "每个成员的值必须互不相同，可以是整数、字符串或 auto()。"
            ),
        }
    }

    /// Evaluates the defaults of a dataclass, at the top level.
    pub(super) fn define_type(&mut self, class: &Class) -> Result<()> {
        let Some(Definition::Type(index)) = self.lookup(&class.name.text) else { return Ok(()) };
        let declared = self.module.strings.types[usize::from(index)].clone();
        let Shape::Dataclass { defaults, .. } = &declared.shape else { return Ok(()) };
        for (name, at, value) in class.body.iter().filter_map(entry) {
            let default = declared.position(name, at).ok().and_then(|field| defaults[field]);
            if let (Some(FieldDefault::Global(global)), Some(Ok(Err(value)))) = (default, value.map(default_of)) {
                self.operation(std::slice::from_ref(value), at, Op::StoreGlobal(global))?;
            }
        }
        Ok(())
    }

    /// `Order(1, paid=True)` or `State("open")`.
    pub(super) fn instantiate(&mut self, class: u8, arguments: &[Argument], at: Location) -> Result<()> {
        let declared = self.module.strings.types[usize::from(class)].clone();
        let name = &declared.name;
        let fields = declared.names.join(", ");

        let Shape::Dataclass { is_frozen, defaults } = &declared.shape else {
            let [Argument { keyword: None, value }] = arguments else {
                fail!(at, "Give one value, as in {name}(1).", "请只传入一个值，如 {name}(1)。");
            };
            return self.operation(std::slice::from_ref(value), at, Op::Member(class));
        };

        // The arguments are evaluated in the order of the call, but stored in that of the fields.
        let locals = self.body.locals.len();
        let mut given = vec![None; defaults.len()];
        for (index, Argument { keyword, value }) in arguments.iter().enumerate() {
            let index = keyword.as_ref().map_or(Ok(index), |keyword| declared.position(&keyword.text, keyword.at))?;
            let Some(slot @ None) = given.get_mut(index) else {
                fail!(
                    at,
                    "Too many arguments. The signature is {name}({fields}).",
                    "参数过多。函数签名是 {name}({fields})。"
                );
            };
            self.expression(value)?;
            *slot = Some(self.temporary()?);
        }

        self.emit_at(at, &[Op::New(Kind::Record { class, is_frozen: *is_frozen })]);
        for ((local, default), field) in given.into_iter().zip(defaults).zip(&declared.names) {
            let value = match (local, default) {
                (Some(local), _) => Op::Load(local),
                (None, Some(FieldDefault::Global(global))) => Op::LoadGlobal(*global),
                (None, Some(FieldDefault::Empty(kind))) => Op::New(*kind),
                (None, None) => fail!(
                    at,
                    "Missing argument “{field}”. The signature is {name}({fields}).",
                    "缺少参数“{field}”。函数签名是 {name}({fields})。"
                ),
            };
            self.emit(&[value, Op::Add]);
        }
        self.body.locals.truncate(locals);
        Ok(())
    }

    /// The enum that an expression names.
    pub(super) fn enum_of(&self, expression: &Expression) -> Option<(u8, &Type)> {
        let Definition::Type(class) = self.lookup(expression.name()?)? else { return None };
        Some((class, &self.module.strings.types[usize::from(class)]))
            .filter(|(_, it)| matches!(it.shape, Shape::Enum(..)))
    }

    /// The name of a type that `isinstance` and patterns can test for.
    pub(super) fn class_name<'e>(&self, class: &'e Expression) -> Result<&'e str> {
        match class.name() {
            Some(name @ ("bool" | "int" | "str" | "list" | "tuple" | "set" | "dict" | "Node")) => Ok(name),
            Some(name) if matches!(self.lookup(name), Some(Definition::Type(_))) => Ok(name),
            _ => fail!(
                class.at,
                "Expected one type: bool, int, str, list, tuple, set, dict, Node, an enum or a dataclass.",
                "此处应为单个类型：bool、int、str、list、tuple、set、dict、Node、枚举或 dataclass。"
            ),
        }
    }
}
