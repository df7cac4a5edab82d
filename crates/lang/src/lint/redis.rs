//! Results of Redis commands that are used as redis-py returns them, where the component returns something else.

use crate::bytecode::Comparison;
use crate::error::Error;
use crate::syntax::ast::{Block, Expression, Form, Function, StatementKind};
use crate::syntax::walk::{expressions, statements};

/// How many variables and helper functions a result is followed through.
const DEPTH_MAX: u8 = 3;

/// Where the program's values come from.
struct Origins<'a> {
    functions: Vec<&'a Function>,
    /// The global variables that hold a `Redis`.
    servers: Vec<&'a str>,
}

pub fn check(program: &Block, warnings: &mut Vec<Error>) {
    if !expressions(program).iter().any(|it| it.name() == Some("Redis")) {
        return;
    }

    let origins = Origins::of(program);
    for function in &origins.functions {
        for expression in expressions(&function.body) {
            origins.check_expression(function, expression, warnings);
        }
        for statement in statements(&function.body) {
            let is_used_as_list = match &statement.kind {
                StatementKind::For { target, source, .. } => {
                    is_pattern(target) && origins.is_result(function, source, "zpopmin")
                }
                StatementKind::Assign { targets, value } => {
                    targets.iter().any(is_pattern) && origins.is_popped_element(function, value)
                }
                _ => false,
            };
            if is_used_as_list {
                warn_of_list(statement.expressions()[0], warnings);
            }
        }
    }
}

fn is_pattern(target: &Expression) -> bool {
    matches!(target.form, Form::Collection(..))
}

fn is_integer(expression: &Expression) -> bool {
    match &expression.form {
        Form::Unary(_, operand) => is_integer(operand),
        form => matches!(form, Form::Int(_)),
    }
}

fn warn_of_list(expression: &Expression, warnings: &mut Vec<Error>) {
    caution!(
        warnings,
        expression.at,
        "zpopmin() returns one (member, score) or None here, and not a list as in redis-py. Use the pair directly.",
        "这里的 zpopmin() 返回一个 (member, score) 或 None，不像 redis-py 那样返回列表。请直接使用该元组。"
    );
}

/// The targets of an assignment, each with its value if that is written out.
fn bindings<'a>(target: &'a Expression, value: Option<&'a Expression>) -> Vec<(&'a str, Option<&'a Expression>)> {
    match (&target.form, value.map(|value| &value.form)) {
        (Form::Name(name), _) => vec![(name, value)],
        (Form::Collection(..), whole) => {
            let parts = whole.filter(|it| matches!(it, Form::Collection(..))).map(Form::children).unwrap_or_default();
            let targets = target.form.children().into_iter().enumerate();
            targets.flat_map(|(index, target)| bindings(target, parts.get(index).copied())).collect()
        }
        _ => Vec::new(),
    }
}

/// Every assignment to a variable in a block.
fn assignments(block: &Block) -> Vec<(&str, Option<&Expression>)> {
    let mut all = Vec::new();
    for statement in statements(block) {
        match &statement.kind {
            StatementKind::Assign { targets, value } => {
                all.extend(targets.iter().flat_map(|target| bindings(target, Some(value))))
            }
            StatementKind::For { target, .. } | StatementKind::Augmented { target, .. } => {
                all.extend(bindings(target, None))
            }
            _ => {}
        }
    }
    for expression in expressions(block) {
        if let Form::Named(name, value) = &expression.form {
            all.push((&name.text, Some(value)));
        }
    }
    all
}

impl<'a> Origins<'a> {
    fn of(program: &'a Block) -> Origins<'a> {
        let mut origins = Origins { functions: Vec::new(), servers: Vec::new() };
        for statement in statements(program) {
            if let StatementKind::Function(function) = &statement.kind {
                origins.functions.push(function);
            }
        }
        for (name, value) in assignments(program) {
            if matches!(value.and_then(Expression::call), Some(("Redis", _))) {
                origins.servers.push(name);
            }
        }
        origins
    }

    fn check_expression(&self, function: &Function, expression: &Expression, warnings: &mut Vec<Error>) {
        if let Form::Index(pair) = &expression.form
            && self.is_popped_element(function, &pair[0])
        {
            return warn_of_list(expression, warnings);
        }

        let Form::Compare(left, rest) = &expression.form else { return };
        let Some((comparison, right)) = rest.first() else { return };
        if matches!(comparison, Comparison::In | Comparison::NotIn) {
            return;
        }
        for (result, other) in [(&**left, right), (right, &**left)] {
            if matches!(other.form, Form::None) && self.is_result(function, result, "set") {
                caution!(
                    warnings,
                    expression.at,
                    "set() returns True or False here, and never None as in redis-py. Test the result itself, as in “if not redis.set(…):”.",
                    "这里的 set() 返回 True 或 False，不会像 redis-py 那样返回 None。请直接判断结果，如“if not redis.set(…):”。"
                );
            }
            if is_integer(other) && self.is_result(function, result, "pttl") {
                caution!(
                    warnings,
                    expression.at,
                    "pttl() returns a duration or None here, and not a number as in redis-py. Compare with ms(…) or None, or use ttl().",
                    "这里的 pttl() 返回时长或 None，不像 redis-py 那样返回数字。请与 ms(…) 或 None 比较，或改用 ttl()。"
                );
            }
        }
    }

    fn is_popped_element(&self, function: &Function, expression: &Expression) -> bool {
        matches!(&expression.form, Form::Index(pair) if self.is_result(function, &pair[0], "zpopmin"))
    }

    /// Whether an expression in a function is always what this command has returned.
    fn is_result(&self, function: &Function, expression: &Expression, command: &str) -> bool {
        self.traces_to(function, expression, command, DEPTH_MAX)
    }

    fn traces_to(&self, function: &Function, expression: &Expression, command: &str, depth: u8) -> bool {
        let sources: Vec<(&Function, Option<&Expression>)> = match &expression.form {
            Form::Named(_, value) => return self.traces_to(function, value, command, depth),
            Form::Call(callee, _) if self.is_command(callee, command) => return true,
            _ if depth == 0 => return false,
            Form::Name(name) if function.parameters.iter().all(|(parameter, _)| parameter.text != *name) => {
                let own = assignments(&function.body).into_iter().filter(|(target, _)| target == name);
                own.map(|(_, value)| (function, value)).collect()
            }
            Form::Call(..) => self.returned_by(expression),
            _ => return false,
        };

        // Following several sources at each level would take exponential time.
        let depth = if sources.len() > 1 { 0 } else { depth - 1 };
        !sources.is_empty()
            && sources.iter().all(|(scope, value)| value.is_some_and(|it| self.traces_to(scope, it, command, depth)))
    }

    fn is_command(&self, callee: &Expression, command: &str) -> bool {
        let Form::Attribute(receiver, method) = &callee.form else { return false };
        let is_server = receiver.name().is_some_and(|name| self.servers.contains(&name));
        method == command && (is_server || self.functions.iter().all(|own| own.name.text != command))
    }

    /// The `return` statements of the program's functions that a call may mean.
    fn returned_by(&self, call: &Expression) -> Vec<(&'a Function, Option<&'a Expression>)> {
        let name = call.call().map_or("", |(name, _)| name);
        let mut all = Vec::new();
        for function in self.functions.iter().copied().filter(|own| own.name.text == name) {
            for statement in statements(&function.body) {
                if let StatementKind::Return(value) = &statement.kind {
                    all.push((function, value.as_ref()));
                }
            }
            // A function that can run off its end returns None too.
            if !matches!(function.body.last().map(|last| &last.kind), Some(StatementKind::Return(_))) {
                all.push((function, None));
            }
        }
        all
    }
}
