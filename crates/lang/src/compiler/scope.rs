//! Name resolution, with Python's rule that a name assigned anywhere in a function is local to all of it.

use super::Compiler;
use crate::error::{Error, Location, Result};
use crate::library::Component;
use crate::runtime::exception::ExceptionKind;
use crate::syntax::ast::{Expression, Form, Item, Statement, StatementKind};
use faultline_text::{Text, say};

const BUILTINS: &str = "abs all any bool dict enumerate int isinstance len list max min next range repr reversed set \
                        sorted str sum tuple zip assume durable many ms now param seconds sender sleep unique wait_until";
const LIBRARY_BUILTINS: [&str; 3] = ["restarted", "rows", "switch_master"];

/// What a name refers to.
#[derive(Clone, Copy, PartialEq)]
pub enum Definition {
    Local(u8),
    Global(u16),
    Function(u16),
    Class(u8),
    Exception(ExceptionKind),
    Builtin,
}

impl Compiler<'_> {
    pub(super) fn lookup(&self, name: &str) -> Option<Definition> {
        let local = self.body.locals.iter().rposition(|own| own == name).map(|local| Definition::Local(local as u8));
        let global = || self.definitions.iter().rfind(|(own, _)| *own == name && !self.is_library).map(|(_, it)| *it);
        let is_builtin =
            || BUILTINS.split(' ').any(|own| own == name) || (self.is_library && LIBRARY_BUILTINS.contains(&name));
        let exception = || ExceptionKind::named(name).map(Definition::Exception);
        local.or_else(global).or_else(exception).or_else(|| is_builtin().then_some(Definition::Builtin))
    }

    pub(super) fn resolve(&self, name: &str, at: Location) -> Result<Definition> {
        self.lookup(name).ok_or_else(|| {
            let what = say!("“{name}” is not defined", "“{name}”未定义");
            if let Some(fix) = self.advice(name) {
                return Error::unknown(at, name, &[], what, fix);
            }
            let own = self.body.locals.iter().map(String::as_str).chain(self.definitions.iter().map(|(own, _)| *own));
            let built_in =
                BUILTINS.split(' ').chain(ExceptionKind::NAMES.split(' ')).chain(Component::ALL.map(Component::name));
            let known: Vec<&str> = own.chain(built_in).chain(["True", "False", "None"]).collect();
            Error::unknown(
                at,
                name,
                &known,
                what,
                Text::new("Assign it, or create the node at the top level", "请先赋值，或在顶层创建这个节点"),
            )
        })
    }

    /// What to write instead of a name that people expect to exist.
    fn advice(&self, name: &str) -> Option<Text> {
        let class = self.body.class.map(|class| &self.module.classes[class]);
        let is_member =
            |symbol| class.is_some_and(|class| class.method(symbol).is_some() || class.field(symbol).is_some());
        Some(match name {
            _ if self.module.symbol(name).is_some_and(is_member) => say!("Write self.{name}", "请写成 self.{name}"),
            "print" => {
                Text::new("Remove it: the picture shows every field and message", "请删除：图中会显示所有字段和消息")
            }
            "random" | "choice" | "choose" | "randint" => Text::new(
                "There is no randomness. Use @action for something that may happen",
                "不支持随机数。可能发生的事件请用 @action",
            ),
            "time" | "datetime" => Text::new("Use now() and sleep(seconds(1))", "请使用 now() 和 sleep(seconds(1))"),
            "uuid" | "uuid4" => Text::new("Use unique()", "请使用 unique()"),
            "minutes" | "hours" | "days" => Text::new("Use seconds(…) or ms(…)", "请使用 seconds(…) 或 ms(…)"),
            "null" | "nil" => Text::new("Write None", "请写成 None"),
            "float" => Text::new("Floats are not supported. Use integers", "不支持浮点数。请使用整数"),
            _ => return None,
        })
    }
}

/// Collects the variables that a target assigns.
pub fn targets<'a>(target: &'a Expression, names: &mut Vec<(&'a str, Location)>) {
    match &target.form {
        Form::Name(name) => names.push((name, target.at)),
        Form::Collection(_, items) => {
            for item in items {
                if let Item::Value(inner) = item {
                    targets(inner, names);
                }
            }
        }
        _ => {}
    }
}

/// Collects the variables that a block assigns, outside its functions and classes.
pub fn assigned<'a>(block: &'a [Statement], names: &mut Vec<(&'a str, Location)>) {
    for statement in block {
        let blocks = match &statement.kind {
            StatementKind::Assign { targets: all, .. } => {
                all.iter().for_each(|target| targets(target, names));
                continue;
            }
            StatementKind::Augmented { target, .. } => {
                targets(target, names);
                continue;
            }
            StatementKind::If { branches, otherwise } => {
                branches.iter().map(|(_, body)| body).chain([otherwise]).collect()
            }
            StatementKind::While { body, otherwise, .. } => vec![body, otherwise],
            StatementKind::For { target, body, otherwise, .. } => {
                targets(target, names);
                vec![body, otherwise]
            }
            StatementKind::Try { body, handlers, otherwise, finally } => {
                names.extend(
                    handlers.iter().filter_map(|handler| handler.name.as_ref()).map(|name| (&*name.text, name.at)),
                );
                handlers.iter().map(|handler| &handler.body).chain([body, otherwise, finally]).collect()
            }
            StatementKind::With { name, body, .. } => {
                names.push((&name.text, name.at));
                vec![body]
            }
            _ => continue,
        };
        blocks.into_iter().for_each(|block| assigned(block, names));
    }
}
