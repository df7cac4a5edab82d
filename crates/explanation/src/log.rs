//! What one task has run in one event, and the way from a recorded value to those that it was computed from.

use crate::syntax::{Code, Role, Syntax, constant, receiver};
use faultline_lang::tracing::ast::{Expression, Form, Statement, StatementKind};
use faultline_lang::tracing::{Record, Recorded};
use std::cell::Cell;
use std::ptr;

/// How many variables and calls a value is followed through.
const HOPS_MAX: u8 = 6;
/// How often the lookups in a log may visit each entry, on average. Then they find nothing more.
const VISITS_MAX: usize = 200;

pub struct Entry<'a> {
    pub code: Code<'a>,
    pub frame: usize,
    value: &'a Recorded,
    is_true: bool,
}

pub struct Log<'a> {
    pub entries: Vec<Entry<'a>>,
    visits_left: Cell<usize>,
}

/// One evaluation of an expression.
#[derive(Clone, Copy)]
pub struct Evaluation<'a> {
    pub log: &'a Log<'a>,
    pub index: usize,
    pub expression: &'a Expression,
    hops: u8,
}

impl<'a> Entry<'a> {
    fn of(syntax: &Syntax<'a>, record: &'a Record) -> Option<Entry<'a>> {
        match *record {
            Record::Task { .. } => None,
            Record::Statement { site, frame } => {
                Some(Entry { code: syntax.at(site)?, frame, value: &Recorded::None, is_true: false })
            }
            Record::Value { site, frame, ref value, is_true } => {
                Some(Entry { code: syntax.at(site)?, frame, value, is_true })
            }
        }
    }

    pub fn is_statement(&self) -> bool {
        self.code.expression.is_none()
    }

    pub fn is_of(&self, expression: &Expression) -> bool {
        self.code.expression.is_some_and(|own| ptr::eq(own, expression))
    }
}

impl<'a> Log<'a> {
    pub fn of(syntax: &Syntax<'a>, records: &'a [Record]) -> Log<'a> {
        let entries = records.iter().filter_map(|record| Entry::of(syntax, record)).collect();
        Log { entries, visits_left: Cell::new(VISITS_MAX * records.len()) }
    }

    pub(crate) fn evaluation(&self, index: usize) -> Option<Evaluation<'_>> {
        Some(Evaluation { log: self, index, expression: self.entries.get(index)?.code.expression?, hops: 0 })
    }

    pub fn evaluations(&self) -> impl DoubleEndedIterator<Item = Evaluation<'_>> {
        (0..self.entries.len()).filter_map(|index| self.evaluation(index))
    }

    pub fn constants(&self) -> impl Iterator<Item = (String, Recorded)> {
        self.evaluations().filter_map(|it| Some((constant(it.expression)?.to_owned(), it.value().clone())))
    }

    /// The earlier entries of the same call of the same function, the latest first.
    pub fn before(&self, index: usize) -> impl Iterator<Item = (usize, &Entry<'a>)> {
        let frame = self.entries[index].frame;
        self.in_call(frame, (0..index).rev()).filter(move |(_, entry)| entry.frame == frame)
    }

    /// From this entry to the end of its call, including the functions that it calls.
    pub fn onward(&self, index: usize) -> impl Iterator<Item = (usize, &Entry<'a>)> {
        self.in_call(self.entries[index].frame, index..self.entries.len())
    }

    /// An expression of the statement that runs at this entry, unless the task waits before it has its value.
    pub fn result(&self, index: usize, expression: &Expression) -> Option<Evaluation<'_>> {
        let own = self.onward(index).filter(|(_, entry)| entry.frame == self.entries[index].frame);
        let mut statement = own.take_while(|(later, entry)| *later == index || !entry.is_statement());
        self.evaluation(statement.find(|(_, entry)| entry.is_of(expression))?.0)
    }

    pub(crate) fn exhaust(&self) {
        self.visits_left.set(0);
    }

    pub fn is_exhausted(&self) -> bool {
        self.visits_left.get() == 0
    }

    fn in_call(&self, frame: usize, indices: impl Iterator<Item = usize>) -> impl Iterator<Item = (usize, &Entry<'a>)> {
        indices.map(|index| (index, &self.entries[index])).take_while(move |(_, entry)| {
            self.visits_left.update(|left| left.saturating_sub(1));
            entry.frame >= frame && !self.is_exhausted()
        })
    }
}

impl<'a> Evaluation<'a> {
    pub fn entry(self) -> &'a Entry<'a> {
        &self.log.entries[self.index]
    }

    pub fn value(self) -> &'a Recorded {
        self.entry().value
    }

    pub fn is_true(self) -> bool {
        self.entry().is_true
    }

    /// The last evaluation of an expression inside this one. `None` if it was short-circuited.
    pub fn operand(self, inner: &'a Expression) -> Option<Evaluation<'a>> {
        self.backwards(inner).next()
    }

    /// Every evaluation of an expression inside this one, in order.
    pub fn each(self, inner: &'a Expression) -> Vec<Evaluation<'a>> {
        let mut all: Vec<_> = self.backwards(inner).collect();
        all.reverse();
        all
    }

    /// The only argument, if this calls one of these built-in functions.
    pub fn argument_of(self, functions: &[&str]) -> Option<Evaluation<'a>> {
        let (name, [argument]) = self.expression.call()? else { return None };
        let is_built_in = functions.contains(&name) && receiver(self.expression).is_none() && self.returned().is_none();
        if is_built_in { self.operand(&argument.value) } else { None }
    }

    /// The receiver, if this calls one of these methods.
    pub fn receiver_of(self, methods: &[&str]) -> Option<Evaluation<'a>> {
        self.expression.call().filter(|(name, _)| methods.contains(name))?;
        self.operand(receiver(self.expression)?)
    }

    /// The expression that computed it, behind variables and the program's own functions.
    pub fn resolved(self) -> Evaluation<'a> {
        if self.hops >= HOPS_MAX {
            return self;
        }
        let origin = self.assigned().or_else(|| self.returned()).or_else(|| self.chosen());

        // A collection may have changed since its assignment.
        let origin = origin.filter(|origin| origin.value() == self.value());
        origin.map_or(self, |origin| Evaluation { hops: self.hops + 1, ..origin }.resolved())
    }

    /// The conditions of the `if` statements that it is in, the outermost first.
    pub fn guards(self) -> Vec<Evaluation<'a>> {
        let mut inner = self.entry().code;
        let mut guards = Vec::new();
        for (index, entry) in self.log.before(self.index) {
            if self.hops < HOPS_MAX
                && let (Some(expression), Some(Role::Branch(_))) = (entry.code.expression, entry.code.role)
                && entry.code.contains(&inner)
            {
                guards.insert(0, Evaluation { index, expression, hops: self.hops + 1, ..self });
                inner = entry.code;
            }
        }
        guards
    }

    fn backwards(self, inner: &'a Expression) -> impl Iterator<Item = Evaluation<'a>> {
        let earlier = self.log.before(self.index);
        let own = earlier.take_while(move |(_, entry)| !entry.is_statement() && !entry.is_of(self.expression));
        own.filter(|(_, entry)| entry.is_of(inner)).map(move |(index, _)| Evaluation {
            index,
            expression: inner,
            ..self
        })
    }

    fn assigned(self) -> Option<Evaluation<'a>> {
        let name = self.expression.name().filter(|name| *name != "self")?;
        let statements = self.log.before(self.index).filter(|(_, entry)| entry.is_statement());
        let (index, entry) = statements.skip(1).find(|(_, entry)| binds(entry.code.statement, name))?;

        let StatementKind::Assign { targets, value } = &entry.code.statement.kind else { return None };
        if targets.iter().any(|target| target.name() == Some(name)) { self.log.result(index, value) } else { None }
    }

    /// The operand that `a or b` or `a if c else b` yields, unless that is a truth value.
    fn chosen(self) -> Option<Evaluation<'a>> {
        let is_choice = matches!(self.expression.form, Form::Conditional(_) | Form::Logical(true, _));
        let is_data = self.entry().code.role.is_none_or(|role| matches!(role, Role::Value))
            && !matches!(self.value(), Recorded::Bool(_));
        let is_last = self.is_true() || matches!(self.expression.form, Form::Conditional(_));
        if is_choice && is_data && is_last { self.log.evaluation(self.index.checked_sub(1)?) } else { None }
    }

    fn returned(self) -> Option<Evaluation<'a>> {
        let last =
            self.log.evaluation(self.index.checked_sub(1)?).filter(|it| it.entry().frame > self.entry().frame)?;
        matches!(last.entry().code.statement.kind, StatementKind::Return(_)).then_some(last)
    }
}

/// Whether a statement assigns a variable, or an item of it.
fn binds(statement: &Statement, name: &str) -> bool {
    let targets = match &statement.kind {
        StatementKind::Assign { targets, .. } => targets,
        StatementKind::Augmented { target, .. } | StatementKind::For { target, .. } => std::slice::from_ref(target),
        _ => return false,
    };
    targets.iter().flat_map(Expression::all).any(|target| target.name() == Some(name))
}
