//! The code of the function that is being compiled: instructions, labels and local variables.

use super::Compiler;
use super::liveness::live_after;
use crate::bytecode::{CallSite, Function, Guard, Instruction, Op, Site, Symbol, Target};
use crate::error::{Location, Result};
use crate::limits;
use crate::runtime::value::{Slice, Value};
use crate::syntax::ast::Statement;

#[derive(Default)]
pub struct Body<'a> {
    code: Vec<Instruction>,
    labels: Vec<Target>,
    /// The variables in scope, innermost last. A variable's index is its slot; hidden ones have an empty name.
    pub locals: Vec<String>,
    locals_max: usize,
    /// The location of the next instructions.
    pub at: Location,
    pub handler: Option<Target>,
    pub guards: Vec<(Target, Guard)>,
    /// What `break`, `continue` and `return` pass on their way out, innermost last.
    pub exits: Vec<Exit<'a>>,
    /// The local with the exception that the enclosing `except` has caught.
    pub caught: Option<u8>,
    /// False at the top level.
    pub is_function: bool,
    pub class: Option<usize>,
    pub has_assert: bool,
    pub has_result: bool,
}

/// A cleanup runs under the handler that was active outside its statement.
#[derive(Clone, Copy)]
pub enum Exit<'a> {
    Loop {
        next: Target,
        end: Target,
    },
    Finally {
        block: &'a [Statement],
        handler: Option<Target>,
        caught: Option<u8>,
    },
    /// The end of a transaction, or of the savepoint with this name.
    Commit {
        transaction: u8,
        /// The local after `as`, unless the block assigns it again.
        variable: Option<u8>,
        savepoint: Option<u8>,
        at: Location,
        handler: Option<Target>,
    },
}

impl Compiler<'_> {
    pub(super) fn emit(&mut self, ops: &[Op]) {
        let Body { at, handler, code, .. } = &mut self.body;
        code.extend(ops.iter().map(|op| Instruction { op: *op, at: *at, handler: *handler }));
        self.instructions += ops.len();
    }

    pub(super) fn emit_at(&mut self, at: Location, ops: &[Op]) {
        self.body.at = at;
        self.emit(ops);
    }

    /// It changes neither the location of the next instruction nor the program's size.
    pub(super) fn trace(&mut self, at: Location, depth: usize) {
        if self.module.tracer.is_some() && self.body.is_function && !self.is_library {
            self.body.code.push(Instruction { op: Op::Trace(depth as u8), at, handler: self.body.handler });
        }
    }

    pub(super) fn check_size(&self, at: Location) -> Result<()> {
        if self.instructions.max(self.body.labels.len()) > limits::INSTRUCTIONS {
            let most = limits::INSTRUCTIONS;
            fail!(
                at,
                "The compiled program is too large: the limit is {most} instructions. Simplify it, especially nested “finally” blocks.",
                "编译后的程序过大：上限为 {most} 条指令。请精简，尤其是嵌套的 finally 块。"
            );
        }
        Ok(())
    }

    pub(super) fn label(&mut self) -> Target {
        self.body.labels.push(0);
        (self.body.labels.len() - 1) as Target
    }

    pub(super) fn place(&mut self, label: Target) {
        self.body.labels[usize::from(label)] = self.body.code.len() as Target;
    }

    pub(super) fn local(&mut self, name: &str) -> Result<u8> {
        let body = &mut self.body;
        if body.locals.len() == limits::LOCALS {
            let most = limits::LOCALS;
            fail!(
                body.at,
                "This function has too many variables: the limit is {most}. Split it.",
                "这个函数的变量太多：上限为 {most} 个。请拆分。"
            );
        }
        body.locals.push(name.to_owned());
        body.locals_max = body.locals_max.max(body.locals.len());
        Ok((body.locals.len() - 1) as u8)
    }

    /// Pops a value into a hidden local.
    pub(super) fn temporary(&mut self) -> Result<u8> {
        let local = self.local("")?;
        self.emit(&[Op::Store(local)]);
        Ok(local)
    }

    pub(super) fn intern(&mut self, name: &str) -> Symbol {
        self.module.symbol(name).unwrap_or_else(|| {
            self.module.symbols.push(name.to_owned());
            Symbol((self.module.symbols.len() - 1) as u16)
        })
    }

    pub(super) fn constant(&mut self, value: Value) {
        self.module.constants.push(value);
        self.emit(&[Op::Constant((self.module.constants.len() - 1) as u16)]);
    }

    pub(super) fn string(&mut self, text: &str) {
        let text = self.text(text);
        self.constant(text);
    }

    pub(super) fn text(&mut self, text: &str) -> Value {
        /// A longer string is stored once, however often its `finally` block is compiled.
        const REPEATED_BYTES_MAX: usize = 32;

        let all = &mut self.module.strings.text;
        let stored = if text.len() > REPEATED_BYTES_MAX { all.find(text) } else { None };
        let start = stored.unwrap_or_else(|| {
            all.push_str(text);
            all.len() - text.len()
        });
        Value::Str(Slice { start: start as u32, length: text.len() as u32 })
    }

    pub(super) fn site(&mut self, positional: usize, keywords: &[&str]) -> Site {
        let keywords = keywords.iter().map(|keyword| self.intern(keyword)).collect();
        self.module.sites.push(CallSite { positional, keywords });
        (self.module.sites.len() - 1) as Site
    }
}

impl Body<'_> {
    /// Resolves the labels, and completes the function.
    pub fn finish(mut self, function: &mut Function) {
        for instruction in &mut self.code {
            let jump = match &mut instruction.op {
                Op::Jump(target) | Op::JumpIf(_, target) | Op::Next(_, target) => Some(target),
                _ => None,
            };
            for target in jump.into_iter().chain(&mut instruction.handler) {
                *target = self.labels[usize::from(*target)];
            }
        }

        for (handler, _) in &mut self.guards {
            *handler = self.labels[usize::from(*handler)];
        }

        function.guards = self.guards;
        function.live = live_after(&self.code);
        function.has_result = self.has_result;
        function.locals = self.locals_max;
        function.code = self.code;
    }
}
