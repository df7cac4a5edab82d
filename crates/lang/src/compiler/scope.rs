//! Name resolution, with Python's rule that a name assigned anywhere in a function is local to all of it.

use super::Compiler;
use super::pattern::captures;
use crate::error::{Error, Location, Result};
use crate::library::Component;
use crate::runtime::exception::ExceptionKind;
use crate::syntax::ast::{Expression, Form, Item, Statement, StatementKind};
use faultline_text::{Text, say};

pub const BUILTINS: &str = "abs all any bool dict enumerate int isinstance len list max min next print range replace \
                            repr reversed set sorted str sum tuple zip assume days durable hours many minutes ms now \
                            param seconds sender sleep unique volatile wait_until show_bucket show_queue \
                            show_states show_window";
const LIBRARY_BUILTINS: [&str; 5] = ["any_consumer", "as_score", "restarted", "stored", "switch_master"];

/// What a name refers to.
#[derive(Clone, Copy, PartialEq)]
pub enum Definition {
    Local(u8),
    Global(u16),
    Function(u16),
    Class(u8),
    /// An enum or a dataclass.
    Type(u8),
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
            let fix = Text::new("Assign it, or create the node at the top level", "请先赋值，或在顶层创建这个节点");
            Error::unknown(at, name, &known, what, fix)
        })
    }
}

/// Collects the variables that a target assigns.
pub fn targets<'a>(target: &'a Expression, names: &mut Vec<(&'a str, Location)>) {
    match &target.form {
        Form::Name(name) => names.push((name, target.at)),
        Form::Collection(_, items) => {
            for item in items {
                if let Item::Value(inner) | Item::Spread(inner) = item {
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
        match &statement.kind {
            StatementKind::Assign { targets: all, .. } => all.iter().for_each(|target| targets(target, names)),
            StatementKind::Augmented { target, .. } | StatementKind::For { target, .. } => targets(target, names),
            StatementKind::Try { handlers, .. } => {
                names.extend(handlers.iter().filter_map(|it| it.name.as_ref()).map(|name| (&*name.text, name.at)));
            }
            StatementKind::With { name: Some(name), .. } => names.push((&name.text, name.at)),
            StatementKind::Match { cases, .. } => {
                for case in cases {
                    captures(&case.pattern, names);
                    names.extend(case.name.as_ref().map(|name| (&*name.text, name.at)));
                }
            }
            _ => {}
        }
        for expression in statement.expressions().into_iter().flat_map(Expression::all) {
            if let Form::Named(name, _) = &expression.form {
                names.push((&name.text, name.at));
            }
        }

        statement.blocks().into_iter().for_each(|block| assigned(block, names));
    }
}
