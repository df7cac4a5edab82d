//! A program's own enums, dataclasses and exception classes.

use super::arguments::Arguments;
use super::exception::{Exception, ExceptionKind, Outcome};
use super::heap::Heap;
use super::methods::names;
use super::value::{Kind, Value};
use crate::bytecode::Module;
use crate::error::{Error, Location};
use faultline_text::say;

#[derive(Clone, Debug)]
pub struct Type {
    pub name: String,
    /// Of an enum's members, or of a dataclass's fields.
    pub names: Vec<String>,
    pub shape: Shape,
}

#[derive(Clone, Debug)]
pub enum Shape {
    /// With each member's value.
    Enum(Mixin, Vec<Value>),
    /// With each field's default.
    Dataclass { is_frozen: bool, defaults: Vec<Option<FieldDefault>> },
    /// With its base class.
    Exception(ExceptionKind),
}

/// How far an enum's members stand for their values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mixin {
    None,
    /// `class A(str, Enum)`: in comparisons and arithmetic.
    Compared,
    /// `StrEnum` and `IntEnum`: also as text.
    Str,
    Int,
}

#[derive(Clone, Copy, Debug)]
pub enum FieldDefault {
    /// The hidden global that holds it.
    Global(u16),
    Empty(Kind),
}

impl Type {
    pub fn position(&self, name: &str, at: Location) -> crate::error::Result<usize> {
        self.names.iter().position(|own| own == name).ok_or_else(|| {
            let class = &self.name;
            let list = self.names.join(", ");
            let known: Vec<&str> = self.names.iter().map(String::as_str).collect();
            let what = say!("{class} has no “{name}”", "{class} 没有“{name}”");
            let fix = say!("It has {list}", "它只有 {list}");
            Error::unknown(at, name, &known, what, fix)
        })
    }
}

impl<'a> Heap<'a> {
    pub fn class(&self, class: u8) -> &'a Type {
        &self.constants.types[usize::from(class)]
    }

    /// An enum member's mixin and value.
    pub fn member(&self, value: Value) -> Option<(Mixin, Value)> {
        let Value::Member { class, index } = value else { return None };
        let Shape::Enum(mixin, values) = &self.class(class).shape else { return None };
        Some((*mixin, values[usize::from(index)]))
    }

    /// The value that an enum member stands for, if it does. A value from Redis loses its mark, and any other stays.
    #[inline]
    pub fn plain(&self, value: Value) -> Value {
        self.member(value).filter(|(mixin, _)| *mixin != Mixin::None).map_or(value.unmarked(), |(_, plain)| plain)
    }

    /// `State("open")`.
    pub fn member_with(&mut self, class: u8, wanted: Value) -> Outcome<Value> {
        let Type { name, names, .. } = self.class(class);
        for member in (0..names.len() as u8).map(|index| Value::Member { class, index }) {
            if member == wanted || self.equal(self.member(member).map_or(member, |(_, value)| value), wanted, 0)? {
                return Ok(member);
            }
        }
        Err(self.raise_text(ExceptionKind::ValueError, &format!("{} is not a valid {name}", self.shown(wanted))))
    }

    /// An attribute of anything but a node.
    pub fn attribute(&mut self, owner: Value, name: &str) -> Outcome<Value> {
        match (owner, name, self.member(owner)) {
            (Value::Member { class, index }, "name", _) => self.string(&self.class(class).names[usize::from(index)]),
            (_, "value", Some((_, value))) => Ok(value),
            (_, "DEBUG" | "INFO" | "WARNING" | "ERROR" | "CRITICAL", _) if self.kind(owner) == Some(Kind::Logger) => {
                self.string(name)
            }
            _ => Ok(self.contents(owner)[self.field_of(owner, name)?]),
        }
    }

    pub fn set_attribute(&mut self, owner: Value, name: &str, value: Value) -> Outcome<()> {
        let is_mutable = self.kind(owner).is_some_and(Kind::is_mutable);
        let index = match self.field_of(owner, name) {
            // Python would add the attribute to a dataclass.
            Err(Exception::Mistake(message)) if matches!(self.kind(owner), Some(Kind::Record { .. })) => {
                return Err(Exception::Fatal(message));
            }
            index => index?,
        };
        if !is_mutable {
            mistake!(
                "This dataclass is frozen. Make a changed copy with replace(value, {name}=…).",
                "该 dataclass 是 frozen 的。请用 replace(value, {name}=…) 生成修改后的副本。"
            );
        }
        self.items_mut(owner)?[index] = value;
        Ok(())
    }

    /// `dataclasses.replace`.
    pub(super) fn replaced(&mut self, module: &Module, arguments: &mut Arguments) -> Outcome<Value> {
        let changes = std::mem::take(&mut arguments.keywords);
        let [record, ..] = arguments.between(module, "replace", 1, 1)?;
        let Some((kind @ Kind::Record { .. }, items)) = self.items(record) else {
            return Err(self.expected("dataclass", record));
        };
        let mut items = items.to_vec();
        for (name, value) in changes {
            items[self.field_of(record, module.name(name))?] = value;
        }
        self.object(kind, items)
    }

    fn field_of(&self, owner: Value, name: &str) -> Outcome<usize> {
        let class = self.type_name(owner);
        let message = match self.items(owner) {
            Some((Kind::Record { class, .. }, items)) if items.len() == self.class(class).names.len() => {
                match self.class(class).position(name, Location::START) {
                    Ok(index) => return Ok(index),
                    Err(error) => error.message,
                }
            }
            _ if names(Some(class)).any(|own| own == name) => {
                say!("Functions are not values. Call it: {name}(…).", "函数不能当作值使用。请调用它：{name}(…)。")
            }
            Some((Kind::Exception(_), _)) => say!(
                "An exception has no “{name}” here. Read its message with str(…).",
                "这里的异常没有“{name}”。请用 str(…) 读取异常消息。"
            ),
            Some((Kind::Dict, _)) => say!(
                "A dict has no fields. Write row[\"{name}\"] instead of row.{name}.",
                "字典没有字段。请写成 row[\"{name}\"]，而不是 row.{name}。"
            ),
            _ => say!("Expected Node, dataclass here, but got {class}.", "此处应为 Node, dataclass，实际是 {class}。"),
        };
        Err(Exception::mistake_if(self.lacks_in_python(owner, name), message))
    }

    pub fn exception_name(&self, kind: ExceptionKind) -> &'a str {
        match kind {
            ExceptionKind::Own(class) => &self.class(class).name,
            _ => ExceptionKind::NAMES.split(' ').nth(kind.position()).unwrap_or_default(),
        }
    }

    /// Whether `except class` catches an exception of this kind.
    pub fn is_caught_by(&self, kind: ExceptionKind, class: ExceptionKind) -> bool {
        let base = match kind {
            _ if kind == class || class == ExceptionKind::Exception => return true,
            ExceptionKind::DuplicateKey
            | ExceptionKind::Deadlock
            | ExceptionKind::SerializationFailure
            | ExceptionKind::ForeignKeyViolation
            | ExceptionKind::LockNotAvailable => ExceptionKind::Failed,
            ExceptionKind::Own(own) => match self.class(own).shape {
                Shape::Exception(base) => base,
                _ => return false,
            },
            _ => return false,
        };
        self.is_caught_by(base, class)
    }

    pub fn type_name(&self, value: Value) -> &'a str {
        match value {
            Value::Unset | Value::None => "None",
            Value::Bool(_) => "bool",
            Value::Int(_) | Value::Huge { is_duration: false } => "int",
            Value::Duration(_) | Value::Huge { is_duration: true } => "duration",
            Value::Time(_) => "time",
            Value::Str(_) => "str",
            Value::Node(_) => "Node",
            Value::Member { class, .. } => &self.class(class).name,
            Value::Transaction { .. } => "transaction",
            Value::Numeral(_) if self.is_redis_client => "str",
            Value::Numeral(_) | Value::Score(_) | Value::Stored(_) => self.type_name(value.unmarked()),
            Value::Object(_) => self.kind(value).map_or("", |kind| self.kind_name(kind)),
        }
    }

    fn kind_name(&self, kind: Kind) -> &'a str {
        match kind {
            Kind::List => "list",
            Kind::Tuple => "tuple",
            Kind::Set | Kind::Shuffled => "set",
            Kind::Dict => "dict",
            Kind::Group => "group",
            Kind::Range => "range",
            Kind::Keys => "dict_keys",
            Kind::Values => "dict_values",
            Kind::Items => "dict_items",
            Kind::Enumerate => "enumerate",
            Kind::Zip => "zip",
            Kind::Reversed => "reversed",
            Kind::Pipeline => "pipeline",
            Kind::Logger => "logger",
            Kind::Exception(kind) => self.exception_name(kind),
            Kind::Record { class, .. } => &self.class(class).name,
        }
    }
}
