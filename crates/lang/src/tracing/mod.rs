//! A second compilation of a program, which records its statements and the value of every expression.
//!
//! Recording costs no steps, so it behaves as the first, except that its longer code may reach the size limit of a waiting task
//! sooner. Runs and searches use the first.

mod recorded;

pub use crate::bytecode::{Binary, Comparison, NODE_ATTRIBUTES, Unary};
pub use crate::runtime::value::Kind;
pub use crate::syntax::{ast, walk};
pub use recorded::Recorded;

use crate::compiler::Compilation;
use crate::error::Location;
use crate::runtime::heap::Heap;
use crate::runtime::value::Value;
use crate::system::System;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// How many values one recording has at most, counting the elements of collections.
const VALUES_MAX: usize = 100_000;

/// Identifies a statement or an expression. Nested expressions may have the same location, but not the same depth.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Site {
    line: u16,
    column: u16,
    depth: u8,
}

impl Site {
    pub(crate) fn new(at: Location, depth: u8) -> Site {
        Site { line: at.line, column: at.column, depth }
    }

    pub fn of_statement(statement: &ast::Statement) -> Site {
        Site::new(statement.at, 0)
    }

    pub fn of(expression: &ast::Expression) -> Site {
        Site::new(expression.at, expression.depth as u8)
    }
}

/// `frame` is the depth of the call stack, from 1.
#[derive(Debug)]
pub enum Record {
    /// A task starts or resumes. The following records are its own.
    Task { slot: u8, is_new: bool },
    /// A statement begins.
    Statement { site: Site, frame: usize },
    /// An expression ends, so it follows its operands.
    Value { site: Site, frame: usize, value: Recorded, is_true: bool },
}

#[derive(Debug, Default)]
pub(crate) struct Tracer(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    records: Vec<Record>,
    values: usize,
    forced: Option<(Site, bool)>,
}

impl Tracer {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    #[cold]
    pub fn resume(&self, slot: u8, is_new: bool) {
        self.state().records.push(Record::Task { slot, is_new });
    }

    /// `top` is the top of the operand stack.
    #[cold]
    pub fn record(&self, heap: &Heap, site: Site, frame: usize, top: Option<&mut Value>) {
        let state = &mut *self.state();
        state.values += 1;

        let record = match (top.filter(|_| site.depth > 0), state.forced) {
            (Some(top), Some((forced, is_true))) if forced == site => return *top = Value::Bool(is_true),
            _ if state.values > VALUES_MAX => return,
            (Some(top), _) => {
                let value = Recorded::counting(heap, *top, &mut state.values);
                Record::Value { site, frame, value, is_true: heap.truth(*top) }
            }
            (None, _) => Record::Statement { site, frame },
        };
        state.records.push(record);
    }
}

/// A system with the same program and arguments that records what it runs, and the syntax tree that its records refer to.
pub fn traced(system: &System) -> Option<(System, ast::Block)> {
    let Compilation { module, block, .. } = Compilation::traced(&system.module.source);
    Some((System::new(Arc::new(module), &system.arguments).ok()?, block))
}

/// Starts a new recording.
pub fn reset(system: &System) {
    if let Some(tracer) = &system.module.tracer {
        *tracer.state() = State::default();
    }
}

/// What a traced system has recorded since the last call. `None` once it has recorded too much.
pub fn take_records(system: &System) -> Option<Vec<Record>> {
    let mut state = system.module.tracer.as_ref()?.state();
    let records = std::mem::take(&mut state.records);
    (state.values <= VALUES_MAX).then_some(records)
}

/// Makes a traced system take a condition for true or false, whatever its value, until the next call.
pub fn force(system: &System, condition: Option<(Site, bool)>) {
    if let Some(tracer) = &system.module.tracer {
        tracer.state().forced = condition;
    }
}
