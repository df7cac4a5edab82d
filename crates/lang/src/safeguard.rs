//! Mutation testing: the safeguards in a source, and the source without each of them.
//!
//! | Safeguard | Variant |
//! | --- | --- |
//! | a switch that is on | off |
//! | `durable`, `wait_until`, `max(self.x, …)`, a transaction | without it |
//! | a locking option such as `for_update`; `isolation`, `unique`, `foreign_keys`, `where`, `minimum` | without it |
//! | `nx`, `px`, `ex`, `persist`, `appendfsync` | without it |
//! | `need` | `need=1` |
//! | `delete_if` | `delete` |
//! | an `except` clause | leaves the loop around it, or else raises again |
//! | a `while` loop | runs once |
//!
//! A condition becomes always false if its body returns, raises or leaves a loop, and otherwise always true. If it has
//! an alternative, it has both variants.

use crate::compiler::Compilation;
use crate::error::Location;
use crate::syntax::ast::{Argument, Block, Expression, Form, Statement, StatementKind};
use crate::syntax::lexer::{Kind, Token};
use crate::syntax::walk::{expressions, statements};
use faultline_text::{Text, say};

/// The keyword arguments that are safeguards, each with the value that turns it off.
const OPTIONS: [(&str, &str); 17] = [
    ("for_update", "False"),
    ("for_share", "False"),
    ("for_no_key_update", "False"),
    ("for_key_share", "False"),
    ("foreign_keys", "None"),
    ("isolation", "None"),
    ("unique", "[]"),
    ("nx", "False"),
    ("xx", "False"),
    ("gt", "False"),
    ("persist", "False"),
    ("appendfsync", "\"everysec\""),
    ("where", "None"),
    ("minimum", "None"),
    ("px", "None"),
    ("ex", "None"),
    ("need", "1"),
];

/// A program without one safeguard.
pub struct Weakening {
    /// The safeguard's line.
    pub line: u16,
    /// What is different, as in “without `durable`”.
    pub change: Text,
    pub source: String,
}

struct Finder<'a> {
    source: &'a str,
    tokens: &'a [Token],
    is_off: &'a dyn Fn(&str) -> Option<bool>,
    found: Vec<Weakening>,
}

/// In the order of their lines. `is_off` tells whether a parameter is a switch that is off, and is `None` for other names.
pub fn weakenings(source: &str, is_off: &dyn Fn(&str) -> Option<bool>) -> Vec<Weakening> {
    let Compilation { tokens, block, .. } = Compilation::of(source);
    let mut finder = Finder { source, tokens: &tokens, is_off, found: Vec::new() };

    for statement in &block {
        let inside = std::slice::from_ref(statement);
        match &statement.kind {
            StatementKind::Function(function) if function.decorator.is_some() => continue,
            StatementKind::Class(class) => finder.block(&statements(&class.body)),
            _ => {}
        }
        for expression in expressions(inside) {
            finder.call(expression);
        }
    }

    finder.found.sort_by_key(|weakening| weakening.line);
    finder.found
}

fn leaves(block: &Block) -> bool {
    use StatementKind::*;
    block.last().is_some_and(|last| matches!(last.kind, Return(_) | Raise(_) | Break | Continue))
}

impl Finder<'_> {
    fn token(&self, at: Location) -> usize {
        let is_text = |token: &Token| !matches!(token.kind, Kind::Indent | Kind::Dedent);
        self.tokens.iter().position(|token| token.at == at && is_text(token)).unwrap_or(self.tokens.len() - 1)
    }

    /// The first of these words from a token on, outside any brackets that open there.
    fn find(&self, from: usize, words: &[&str]) -> usize {
        let mut depth = 0;
        for (index, token) in self.tokens.iter().enumerate().skip(from) {
            match token.kind {
                Kind::Word(word) if depth == 0 && words.contains(&word) => return index,
                Kind::Word("(" | "[" | "{") => depth += 1,
                Kind::Word(")" | "]" | "}") => depth -= 1,
                _ => {}
            }
        }
        self.tokens.len() - 1
    }

    /// The byte at which a token starts.
    fn offset(&self, token: usize) -> usize {
        let Location { line, column, .. } = self.tokens[token.min(self.tokens.len() - 1)].at;
        let start: usize = self.source.split_inclusive('\n').take(usize::from(line) - 1).map(str::len).sum();
        start + self.source[start..].chars().take(usize::from(column) - 1).map(char::len_utf8).sum::<usize>()
    }

    /// A line break, and what precedes a token on its line.
    fn new_line(&self, token: usize) -> String {
        format!("\n{}", self.source[..self.offset(token)].rsplit('\n').next().unwrap_or_default())
    }

    fn text(&self, from: usize, to: usize) -> &str {
        self.source.get(self.offset(from)..self.offset(to)).unwrap_or_default().trim()
    }

    /// Adds the program in which a text replaces the tokens `from..to`.
    fn replace(&mut self, from: usize, to: usize, text: &str, change: Text) {
        let Some(token) = self.tokens.get(from).filter(|token| token.kind != Kind::End) else { return };
        let source = [&self.source[..self.offset(from)], text, &self.source[self.offset(to)..]].concat();
        self.found.push(Weakening { line: token.at.line, change, source });
    }

    fn call(&mut self, expression: &Expression) {
        let Some((name, arguments)) = expression.call() else { return };
        let start = self.token(expression.at);
        let without = |what: &str| say!("without {what}", "去掉 {what}");

        match (name, arguments) {
            ("durable", _) => self.replace(start, start + 1, "", without(name)),
            ("wait_until", _) => self.replace(start, self.find(start + 2, &[")"]) + 1, "True ", without(name)),
            ("max", [kept, _]) if matches!(&kept.value.form, Form::Attribute(owner, _) if owner.name() == Some("self")) =>
            {
                self.replace(start, self.find(start + 2, &[","]) + 1, "(", without(name));
            }
            ("set", [_, _, Argument { keyword: None, value }, ..]) if !matches!(value.form, Form::None) => {
                let from = self.find(self.find(start + 2, &[","]) + 1, &[","]) + 1;
                self.replace(from, self.find(from, &[",", ")"]), "None", without("ex"));
            }
            ("delete_if", [_, _]) => {
                let text = format!("delete({}", self.text(start + 2, self.find(start + 2, &[","])));
                let change = Text::new("with delete instead of delete_if", "把 delete_if 换成 delete");
                self.replace(start, self.find(start + 2, &[")"]), &text, change);
            }
            _ => {}
        }

        for argument in arguments {
            let Some(keyword) = &argument.keyword else { continue };
            let Some((option, off)) = OPTIONS.iter().find(|(option, _)| *option == keyword.text) else { continue };
            let from = self.token(keyword.at) + 2;
            let to = self.find(from, &[",", ")"]);
            if self.text(from, to) != *off && (self.is_off)(self.text(from, to)) != Some(true) {
                let change =
                    if *option == "need" { Text::new("with need=1", "改成 need=1") } else { without(option) };
                self.replace(from, to, off, change);
            }
        }
    }

    fn block(&mut self, all: &[&Statement]) {
        let is_loop =
            |statement: &&&Statement| matches!(statement.kind, StatementKind::While { .. } | StatementKind::For { .. });
        let looped: Vec<Location> =
            (all.iter().filter(is_loop).flat_map(|it| statements(it.blocks()[0]))).map(|it| it.at).collect();

        for statement in all {
            let start = self.token(statement.at);
            match &statement.kind {
                StatementKind::If { branches, otherwise } => {
                    for (index, (condition, body)) in branches.iter().enumerate() {
                        self.condition(condition, leaves(body), index + 1 < branches.len() || !otherwise.is_empty());
                    }
                }
                StatementKind::While { condition, .. } if !self.is_setting(condition) => {
                    self.replace(start, start + 1, "if ", Text::new("without repeating the loop", "循环只执行一次"));
                }
                StatementKind::With { name: Some(name), resource, .. }
                    if matches!(resource.call(), Some(("transaction", _))) =>
                {
                    let is_method = |token: &Token| matches!(&token.kind, Kind::Name(name) if name == "transaction");
                    let method = self.tokens[..self.find(start, &["as"])].iter().rposition(is_method).unwrap_or(start);
                    let database = self.text(start + 1, method.saturating_sub(1));
                    let text = format!("{} = {database}{}if True", name.text, self.new_line(start));
                    let change = Text::new("without the transaction", "去掉事务");
                    self.replace(start, self.find(start, &[":"]), &text, change);
                }
                StatementKind::Try { handlers, .. } => {
                    for first in handlers.iter().filter_map(|handler| handler.body.first()) {
                        self.handler(first, looped.contains(&statement.at));
                    }
                }
                _ => {}
            }
        }
    }

    /// Whether a condition depends only on parameters. Those are weakened by turning them off.
    fn is_setting(&self, condition: &Expression) -> bool {
        condition.all().iter().filter_map(|part| part.name()).all(|name| (self.is_off)(name).is_some())
    }

    /// A guard that leaves early protects by being true, and one around some code by being false.
    fn condition(&mut self, condition: &Expression, leaves: bool, has_alternative: bool) {
        let is_disabled = match &condition.form {
            Form::Logical(false, operands) => operands[0].name().and_then(self.is_off) == Some(true),
            _ => false,
        };
        if self.is_setting(condition) || is_disabled {
            return;
        }

        let is_keyword = |token: &Token| matches!(token.kind, Kind::Word("if" | "elif"));
        let Some(from) = self.tokens[..self.token(condition.at)].iter().rposition(is_keyword).map(|index| index + 1)
        else {
            return;
        };
        let to = self.find(from, &[":"]);

        if leaves || has_alternative {
            self.replace(from, to, "False", Text::new("with the condition always false", "条件改为恒假"));
        }
        if !leaves {
            self.replace(from, to, "True", Text::new("with the condition always true", "条件改为恒真"));
        }
    }

    fn handler(&mut self, first: &Statement, is_retry: bool) {
        if matches!(first.kind, StatementKind::Raise(_) | StatementKind::Break) {
            return;
        }

        let start = self.token(first.at);
        let separator =
            if self.tokens[start - 1].kind == Kind::Indent { self.new_line(start) } else { "; ".to_owned() };
        let (exit, change) = if is_retry {
            ("break", Text::new("without the retry", "去掉重试"))
        } else {
            ("raise", Text::new("without the handler", "去掉异常处理"))
        };
        self.replace(start, start, &format!("{exit}{separator}"), change);

        // The clause says what is caught, and a fault-free run never reaches its body.
        let clause = self.tokens[..start].iter().rfind(|token| token.kind == Kind::Word("except"));
        if let Some((weakening, clause)) = self.found.last_mut().zip(clause) {
            weakening.line = clause.at.line;
        }
    }
}
