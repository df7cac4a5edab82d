//! Definitions that nothing uses, and names that hide what was meant.

use crate::bytecode::NODE_ATTRIBUTES;
use crate::compiler::scope::assigned;
use crate::compiler::{defines, simple_assignment};
use crate::database::unmodelled;
use crate::error::Error;
use crate::syntax::ast::{Block, Class, Expression, Form, Function, Name, StatementKind};
use crate::syntax::walk::{expressions, keyword, statements};

/// What people call `main`.
const ENTRY_POINTS: &str = "run start init setup loop boot on_start on_restart restart recover __main__ __call__";

struct Uses<'a> {
    program: &'a Block,
    expressions: Vec<&'a Expression>,
}

pub fn check(program: &Block, warnings: &mut Vec<Error>) {
    let uses = Uses { program, expressions: expressions(program) };
    for statement in program {
        match &statement.kind {
            StatementKind::Class(class) => uses.check_class(class, warnings),
            StatementKind::Function(function) => uses.check_function(function, warnings),
            _ => {}
        }
    }

    // A program's own class of that name has no tables.
    let is_built_in = !defines(program, "Database");
    for (_, arguments) in
        uses.expressions.iter().filter_map(|it| it.call()).filter(|(name, _)| is_built_in && *name == "Database")
    {
        unmodelled::check_tables(arguments, &uses.expressions, warnings);
    }
}

impl Uses<'_> {
    fn any(&self, is_wanted: impl Fn(&Expression) -> bool) -> bool {
        self.expressions.iter().any(|expression| is_wanted(expression))
    }

    fn has_name(&self, name: &str) -> bool {
        self.any(|it| it.name() == Some(name))
    }

    fn check_function(
        &self,
        Function { name: Name { text, at }, decorator, parameters, .. }: &Function,
        warnings: &mut Vec<Error>,
    ) {
        if decorator.is_some() || !parameters.is_empty() || self.has_name(text) {
            return;
        }
        caution!(
            warnings,
            *at,
            "Nothing calls {text}(). A property needs @always, @eventually or @sometimes, and main(self) belongs in a node's class.",
            "没有任何代码调用 {text}()。性质需要加上 @always、@eventually 或 @sometimes；main(self) 应写在节点的类中。"
        );
    }

    fn check_class(&self, class: &Class, warnings: &mut Vec<Error>) {
        let name = &class.name.text;
        if !self.has_name(name) {
            let variable = name.to_ascii_lowercase();
            return caution!(
                warnings,
                class.name.at,
                "There is no node of this class. Create one with “{variable} = {name}()”.",
                "这个类没有创建任何节点。请用“{variable} = {name}()”创建。"
            );
        }

        let fields: Vec<_> = class.body.iter().filter_map(simple_assignment).collect();
        for (field, at, _) in fields.iter().filter(|(field, ..)| NODE_ATTRIBUTES.contains(field) && !self.is_set(field))
        {
            caution!(
                warnings,
                *at,
                "This field hides the built-in self.{field}, and nothing sets it. Remove this line.",
                "这个字段遮蔽了内置的 self.{field}，而且从未被赋值。请删除这一行。"
            );
        }

        let fields: Vec<&str> = fields.into_iter().map(|(field, ..)| field).collect();
        let is_group =
            self.any(|it| matches!(it.call(), Some(("many", [first, ..])) if first.value.name() == Some(name)));
        for statement in &class.body {
            let StatementKind::Function(method) = &statement.kind else { continue };
            self.check_method(method, warnings);
            self.check_locals(method, &fields, warnings);

            let is_peers = |it: &&Expression| matches!(&it.form, Form::Attribute(owner, own) if own == "peers" && owner.name() == Some("self"));
            if !is_group
                && !fields.contains(&"peers")
                && let Some(peers) = expressions(&method.body).into_iter().find(is_peers)
            {
                caution!(
                    warnings,
                    peers.at,
                    "self.peers is empty unless the nodes are created together. Write many({name}, 3).",
                    "只有一起创建的节点才有 self.peers。请写成 many({name}, 3)。"
                );
            }
        }
    }

    /// Whether a constructor or an assignment sets a field of this name.
    fn is_set(&self, field: &str) -> bool {
        let is_field = |target: &Expression| {
            target.all().iter().any(|it| matches!(&it.form, Form::Attribute(_, own) if own == field))
        };
        let is_assigned = statements(self.program).iter().any(|statement| match &statement.kind {
            StatementKind::Assign { targets, .. } => {
                targets.iter().filter(|it| !matches!(it.form, Form::Index(_))).any(is_field)
            }
            StatementKind::Augmented { target, .. } => !matches!(target.form, Form::Index(_)) && is_field(target),
            _ => false,
        });
        is_assigned || self.any(|it| it.call().is_some_and(|(_, arguments)| keyword(arguments, field).is_some()))
    }

    fn check_method(&self, Function { name: Name { text, at }, decorator, .. }: &Function, warnings: &mut Vec<Error>) {
        let is_automatic = decorator.is_some() || text == "main" || (text == "consume" && self.has_name("Queue"));
        if is_automatic || self.any(|it| matches!(&it.form, Form::Attribute(_, own) if own == text)) {
            return;
        }

        let lower = text.to_ascii_lowercase();
        if strsim::osa_distance(&lower, "main") <= 1 || ENTRY_POINTS.split(' ').any(|own| own == lower) {
            caution!(
                warnings,
                *at,
                "Nothing calls {text}(). The method that runs at every start and restart is named main.",
                "没有任何代码调用 {text}()。每次启动和重启时自动执行的方法名为 main。"
            );
        } else {
            caution!(
                warnings,
                *at,
                "Nothing calls {text}(), so it is not checked. Call it, mark it with @action, or remove it.",
                "没有任何代码调用 {text}()，因此它不会被检查。请调用它、加上 @action，或将它删除。"
            );
        }
    }

    /// A local that has the name of a field or a global, and is only ever assigned.
    fn check_locals(&self, method: &Function, fields: &[&str], warnings: &mut Vec<Error>) {
        let mut locals = Vec::new();
        let mut globals = Vec::new();
        assigned(&method.body, &mut locals);
        assigned(self.program, &mut globals);

        let inside = expressions(&method.body);
        for (name, at, _) in statements(&method.body).into_iter().filter_map(simple_assignment) {
            if inside.iter().any(|it| it.name() == Some(name) && !locals.contains(&(name, it.at))) {
                continue;
            }

            if fields.contains(&name) {
                let message = faultline_text::say!(
                    "This assigns a local variable that nothing reads. Write self.{name} to change the field.",
                    "这里只是给一个从未被读取的局部变量赋值。要修改字段，请写成 self.{name}。"
                );
                warnings.push(*Error::new(at, message).replacing(&format!("self.{name}")));
            } else if name != "_" && globals.iter().any(|(global, _)| *global == name) {
                caution!(
                    warnings,
                    at,
                    "This assigns a local variable that nothing reads. Top-level values are constant, so keep {name} in a field.",
                    "这里只是给一个从未被读取的局部变量赋值。顶层的值是常量，请把 {name} 保存在字段里。"
                );
            }
        }
    }
}
