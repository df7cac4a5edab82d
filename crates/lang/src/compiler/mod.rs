//! From a syntax tree to bytecode. It resolves names, and reports every error that needs no run.

mod advice;
mod ambiguity;
mod call;
mod declaration;
mod emit;
mod expression;
mod liveness;
mod pattern;
pub(crate) mod scope;
mod standard;
mod statement;
mod transaction;
mod types;
mod view;

use crate::bytecode::Module;
use crate::error::{Error, Location, Result, in_order};
use crate::library::Component;
use crate::limits;
use crate::syntax::Parsed;
use crate::syntax::ast::{Block, docstring};
use crate::syntax::lexer::{Kind, Lexer, Token, normalize};
use crate::syntax::parser::{Program, parse};
use crate::syntax::pasted::{Cleaned, cleaned};
use crate::system::System;
use crate::tracing::Tracer;
pub(crate) use declaration::{defines, simple_assignment};
use emit::Body;
use scope::Definition;
use std::sync::Arc;

#[derive(Default)]
struct Compiler<'a> {
    module: Module,
    /// The names of the top level.
    definitions: Vec<(&'a str, Definition)>,
    /// The function that is being compiled.
    body: Body<'a>,
    /// Whether it belongs to a component, which sees none of the program's names.
    is_library: bool,
    comments: &'a [(u16, String)],
    imported: &'a [String],
    instructions: usize,
    /// After an error, compilation goes on with the next statement.
    errors: Vec<Error>,
    /// How many statements could not be compiled, including those with syntax errors.
    failures: usize,
    /// Whether all of those are in functions, so that the top level can still run.
    is_runnable: bool,
}

/// A source with its tokens, its syntax tree and its errors.
///
/// It is not kept: errors, warnings and weakenings each compile the source again. A compiled program stays in memory
/// forever, and the editor compiles one after every change.
pub(crate) struct Compilation {
    pub module: Module,
    pub tokens: Vec<Token>,
    pub block: Block,
    errors: Vec<Error>,
    is_runnable: bool,
}

impl Compilation {
    pub fn of(source: &str) -> Compilation {
        Compilation::new(source, false)
    }

    pub fn traced(source: &str) -> Compilation {
        Compilation::new(source, true)
    }

    /// The source as it is, or else without what pasting has added.
    fn new(source: &str, is_traced: bool) -> Compilation {
        let compilation =
            Compilation::of_text(source, &Cleaned { text: source.to_owned(), margins: Vec::new() }, is_traced);
        match (!compilation.errors.is_empty()).then(|| cleaned(source)).flatten() {
            Some(cleaned) => Compilation::of_text(source, &cleaned, is_traced),
            None => compilation,
        }
    }

    fn of_text(source: &str, Cleaned { text, margins }: &Cleaned, is_traced: bool) -> Compilation {
        let Parsed { tokens, comments, program } = Parsed::of(text, margins);
        let Program { block, mut errors, doubtful, imported } = program;

        // A program's own definition hides the component of the same name.
        let is_used = |component: &Component| {
            let is_named = |token: &Token| matches!(&token.kind, Kind::Name(name) if name == component.name());
            tokens.iter().any(is_named) && !declaration::defines(&block, component.name())
        };
        let library: Vec<_> = Component::ALL.into_iter().filter(is_used).map(|it| (it, parse_component(it))).collect();

        let tracer = is_traced.then(Tracer::default);
        let module = Module { source: source.to_owned(), docstring: docstring(&block), tracer, ..Module::default() };
        let is_runnable = errors.is_empty();
        let mut compiler =
            Compiler { module, comments: &comments, imported: &imported, is_runnable, ..Compiler::default() };
        compiler.attempt(&mut |this| this.program(&library, &block));

        // A statement that did not parse may define a name, so errors about its names could be spurious.
        let Compiler { module, errors: later, is_runnable, .. } = compiler;
        errors.extend(later.into_iter().filter(|error| !doubtful.contains(&module.snippet(error.at))));
        Compilation { module, tokens, block, errors: in_order(errors), is_runnable }
    }
}

impl Compiler<'_> {
    /// Records the error of a piece of the program, if it has one, and restores the state of the function around it.
    fn attempt(&mut self, compile: &mut dyn FnMut(&mut Self) -> Result<()>) {
        let exits = self.body.exits.clone();
        let handler = self.body.handler;
        let caught = self.body.caught;
        if let Err(error) = compile(self) {
            self.body.exits = exits;
            self.body.handler = handler;
            self.body.caught = caught;
            self.report(*error);
        }
    }

    fn report(&mut self, error: Error) {
        self.failures += 1;
        self.is_runnable &= self.body.is_function;
        self.errors.push(error);
    }
}

pub(crate) fn within_limit(source: &str) -> Result<String> {
    let source = normalize(source);
    if source.len() > limits::SOURCE_BYTES {
        fail!(
            Location::START,
            "A program can have at most 16 KB of source. Shorten it.",
            "程序源码最多 16 KB。请精简。"
        );
    }
    Ok(source)
}

impl Module {
    /// The error is the first of [`errors`].
    pub fn compile(source: &str) -> std::result::Result<Module, Box<Error>> {
        Module::compile_unlimited(&within_limit(source)?)
    }

    pub(crate) fn compile_unlimited(source: &str) -> Result<Module> {
        let Compilation { module, errors, .. } = Compilation::of(source);
        errors.into_iter().next().map_or(Ok(module), |error| Err(error.into()))
    }
}

/// All errors that show before a run, at most one for each line.
pub fn errors(source: &str) -> Vec<Error> {
    let Compilation { module, mut errors, is_runnable, .. } = match within_limit(source) {
        Ok(source) => Compilation::of(&source),
        Err(error) => return vec![*error],
    };

    match is_runnable.then(|| System::unchecked(Arc::new(module), &[])) {
        Some(Ok(system)) => {
            errors.extend(system.wrong_references());
            // A view may call a function that could not be compiled.
            if errors.is_empty() {
                errors = system.wrong_views();
            }
        }
        // Otherwise it may only follow from a function that could not be compiled.
        Some(Err(error)) if errors.is_empty() => errors.push(*error),
        _ => {}
    }
    in_order(errors)
}

fn parse_component(component: Component) -> Block {
    let letters: Vec<char> = component.source().chars().collect();
    parse(&Lexer::file(&letters, &[], 0).tokens).block
}
