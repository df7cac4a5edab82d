//! A call's arguments, and their binding to parameters.

use super::exception::{Exception, Outcome};
use super::value::Value;
use crate::bytecode::{CallSite, Function, Module, Symbol};
use faultline_text::{Text, say};
use smallvec::SmallVec;

pub type Values = SmallVec<[Value; 6]>;

#[derive(Default)]
pub struct Arguments {
    pub positional: Values,
    pub keywords: Vec<(Symbol, Value)>,
}

impl Arguments {
    pub fn pop(site: &CallSite, stack: &mut Vec<Value>) -> Arguments {
        let mut values = stack.drain(stack.len() - site.positional - site.keywords.len()..);
        let positional = values.by_ref().take(site.positional).collect();
        Arguments { positional, keywords: site.keywords.iter().copied().zip(values).collect() }
    }

    /// Placeholders, for checking a call before it runs.
    pub(crate) fn shaped(site: &CallSite) -> Arguments {
        Arguments::pop(site, &mut vec![Value::None; site.positional + site.keywords.len()])
    }

    /// Removes a keyword argument. It is [`Value::Unset`] if it was not given.
    pub fn take(&mut self, module: &Module, name: &str) -> Value {
        let index = self.keywords.iter().position(|(keyword, _)| module.name(*keyword) == name);
        index.map_or(Value::Unset, |index| self.keywords.remove(index).1)
    }

    /// Removes `wait`, `timeout` and `need`, which belong to a call between nodes and not to its method.
    pub fn take_options(&mut self, module: &Module) -> [Value; 3] {
        CALL_OPTIONS.map(|name| self.take(module, name))
    }

    /// The arguments of a built-in, from `least` to `most` of them. Its keywords must have been taken.
    pub fn between(&self, module: &Module, name: &str, least: usize, most: usize) -> Outcome<[Value; 3]> {
        if let Some((keyword, _)) = self.keywords.first() {
            let keyword = module.name(*keyword);
            fatal!(
                "{name}() has no keyword argument “{keyword}” here. Pass it by position, or remove it.",
                "这里的 {name}() 没有关键字参数“{keyword}”。请按位置传入，或删除。"
            );
        }

        let given = self.positional.len();
        if !(least..=most).contains(&given) {
            let count = if least == most { most.to_string() } else { format!("{least}–{most}") };
            fatal!(
                "Wrong number of arguments for {name}(): expected {count}, got {given}. Python's further arguments are not supported.",
                "{name}() 的参数个数不对：应为 {count} 个，实际为 {given} 个。不支持 Python 中的其他参数。"
            );
        }

        Ok([0, 1, 2].map(|index| self.positional.get(index).copied().unwrap_or(Value::Unset)))
    }

    /// One value for each parameter after `self`. An omitted one is [`Value::Unset`]. A variadic one has all the rest.
    pub fn bind(self, module: &Module, function: &Function) -> Outcome<Values> {
        let parameters = &function.parameters[usize::from(function.is_method)..];
        let mismatch = |what: Text| {
            let names = parameters.iter().map(|(name, _)| module.name(*name));
            let names: Vec<&str> = names.filter(|name| *name != "_tx").collect();
            let name = module.name(function.name);
            let mut names = names.join(", ");
            if function.is_variadic {
                names.insert(names.rfind(' ').map_or(0, |space| space + 1), '*');
            }
            Exception::mistake(say!(
                "{what}. The signature is {name}({names}).",
                "{what:#}。函数签名是 {name}({names})。"
            ))
        };

        let mut values = self.positional;
        if !function.is_variadic && values.len() > parameters.len().min(function.positional_max) {
            return Err(mismatch(Text::new("Too many arguments", "参数过多")));
        }
        values.resize(parameters.len().max(values.len()), Value::Unset);

        for (keyword, value) in self.keywords {
            let index =
                parameters.iter().position(|(name, _)| *name == keyword).filter(|index| values[*index] == Value::Unset);
            let name = module.name(keyword);
            values[index.ok_or_else(|| mismatch(say!("Unexpected argument “{name}”", "多余的参数“{name}”")))?] = value;
        }

        let missing =
            parameters.iter().zip(&values).find(|((_, default), value)| default.is_none() && **value == Value::Unset);
        match missing {
            Some(((name, _), _)) => {
                let name = module.name(*name);
                Err(mismatch(say!("Missing argument “{name}”", "缺少参数“{name}”")))
            }
            None => Ok(values),
        }
    }
}

/// The option of a statement or a transaction that is meant to run beside an open transaction, on another connection.
pub const AUTONOMOUS: &str = "autonomous";

pub const CALL_OPTIONS: [&str; 3] = ["wait", "timeout", "need"];
