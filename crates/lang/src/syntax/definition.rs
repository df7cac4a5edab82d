//! Definitions of classes and functions, with their decorators.

use super::ast::{Class, Expression, Form, Function, Name, StatementKind, TypeForm};
use super::parser::Parser;
use crate::error::Result;
use crate::runtime::types::Mixin;

impl Parser<'_> {
    /// The last part of `enum.Enum`.
    fn qualified_name(&mut self) -> Result<Name> {
        let mut name = self.name()?;
        while self.accept(".") {
            name = self.name()?;
        }
        Ok(name)
    }

    /// `dataclass` is its form, if it has that decorator.
    pub(super) fn class(&mut self, dataclass: Option<TypeForm>) -> Result<StatementKind> {
        let name = self.name()?;
        let mut bases = Vec::new();
        if self.accept("(") {
            while !self.accept(")") {
                bases.push(self.qualified_name()?);
                self.separator(")")?;
            }
        }

        let texts: Vec<&str> = bases.iter().map(|base| &*base.text).collect();
        let class = &name.text;
        let form = match (dataclass, &texts[..]) {
            (None, ["Node"]) => return Ok(StatementKind::Class(Class { name, body: self.block()? })),
            (Some(form), []) => form,
            (Some(_), _) => fail!(
                name.at,
                "A dataclass has no base class. Remove either that or @dataclass.",
                "dataclass 不能有基类。请删除基类或 @dataclass。"
            ),
            (None, ["Enum"]) => TypeForm::Enum(Mixin::None),
            (None, ["str" | "int", "Enum"]) => TypeForm::Enum(Mixin::Compared),
            (None, ["StrEnum"]) => TypeForm::Enum(Mixin::Str),
            (None, ["IntEnum"]) => TypeForm::Enum(Mixin::Int),
            (None, [base]) if *base != "object" => TypeForm::Exception(bases.remove(0)),
            _ => fail!(
                name.at,
                "Write “class {class}(Node):” for a kind of node, or put @dataclass above a class that holds data.",
                "定义节点请写成“class {class}(Node):”；只保存数据的类请加上 @dataclass。"
            ),
        };

        Ok(StatementKind::Type(form, Class { name, body: self.block()? }))
    }

    pub(super) fn decorated(&mut self) -> Result<StatementKind> {
        let decorator = self.qualified_name()?;
        if decorator.text == "dataclass" {
            return self.dataclass();
        }

        if self.word() == "(" {
            let name = &decorator.text;
            fail!(
                self.peek().at,
                "Write @{name} without parentheses. The function's docstring is its title.",
                "@{name} 后面不加括号。标题请写在函数的 docstring 中。"
            );
        }

        self.end_of_line()?;
        self.expect("def")?;
        self.function(Some(decorator))
    }

    fn dataclass(&mut self) -> Result<StatementKind> {
        let mut is_frozen = false;
        let options = if self.accept("(") { self.arguments()? } else { Vec::new() };
        for option in options {
            match (option.keyword.as_ref().map(|name| &*name.text), &option.value.form) {
                (Some("frozen"), Form::Bool(flag)) => is_frozen = *flag,
                (Some("slots"), _) => {}
                _ => fail!(
                    option.value.at,
                    "The only option of @dataclass is frozen=True. To sort, pass key=.",
                    "@dataclass 只支持 frozen=True 选项。排序请使用 key=。"
                ),
            }
        }

        self.end_of_line()?;
        self.expect("class")?;
        self.class(Some(TypeForm::Dataclass { is_frozen }))
    }

    pub(super) fn function(&mut self, decorator: Option<Name>) -> Result<StatementKind> {
        let name = self.name()?;

        let mut parameters = Vec::<(Name, Option<Expression>)>::new();
        self.expect("(")?;
        while !self.accept(")") {
            let parameter = self.name()?;
            self.annotation(":")?;
            let default = if self.accept("=") { Some(self.expression()?) } else { None };
            if parameters.iter().any(|(other, _)| other.text == parameter.text) {
                fail!(parameter.at, "Duplicate parameter. Rename it.", "参数重名。请换一个名称。");
            }
            if default.is_none() && parameters.iter().any(|(_, default)| default.is_some()) {
                fail!(parameter.at, "Put parameters with default values last.", "有默认值的参数请放在最后。");
            }
            parameters.push((parameter, default));
            self.separator(")")?;
        }

        self.annotation("->")?;
        Ok(StatementKind::Function(Function { name, decorator, parameters, body: self.block()? }))
    }
}
