//! What a search looks for.

use super::optimistic::rejected_write;
use super::serial::{Unclear, is_serializable, unclear_read};
use crate::error::Error;
use crate::options::Options;
use crate::run::{Design, Outcome, Reply, State, Trace, Transition, execute_alone};
use crate::workload::{Assertion, Workload};
use crate::{NO_DEADLOCK, SERIALIZABLE};
use faultline_database::{self as database, Expression, Scope};
use faultline_text::say;

#[derive(Clone, Copy)]
pub(crate) enum Property<'w> {
    NoDeadlock,
    Assertion(&'w Assertion),
    Serializable,
}

/// What can happen in a move, the most notable first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Incident {
    Deadlock,
    SerializationFailure,
    Wait,
    /// Two sessions are in the middle of their transactions.
    Overlap,
}

impl Incident {
    pub(crate) const INSTRUCTIVE: [Incident; 3] = [Incident::SerializationFailure, Incident::Wait, Incident::Overlap];

    pub fn of(design: &Design, transition: &Transition, after: &State) -> Option<Incident> {
        let reports = &transition.reports;
        let deadlock = transition.effects.deadlock.as_deref();
        let is_deadlock = match design.logged {
            Some(sought) => deadlock.is_some_and(|deadlock| sought.is(deadlock)),
            None => deadlock.is_some() || after.is_stuck(),
        };
        if is_deadlock {
            Some(Incident::Deadlock)
        } else if reports.iter().any(|it| matches!(it.error(), Some(database::Error::Serialization(_)))) {
            Some(Incident::SerializationFailure)
        } else if reports.iter().any(|it| matches!(it.outcome, Outcome::Waits(_))) {
            Some(Incident::Wait)
        } else {
            (after.open_transactions() > 1).then_some(Incident::Overlap)
        }
    }

    /// The first move in which it happens.
    pub fn frame(self, design: &Design, trace: &Trace) -> Option<usize> {
        (0..trace.frames.len())
            .find(|frame| Incident::of(design, &trace.frames[*frame].1, trace.after(*frame)) == Some(self))
    }
}

impl<'w> Property<'w> {
    pub fn selected(workload: &'w Workload, options: &Options) -> Result<Vec<Property<'w>>, Error> {
        let mut all = vec![Property::NoDeadlock];
        all.extend(workload.assertions.iter().map(Property::Assertion));
        all.push(Property::Serializable);

        let names: Vec<&str> = all.iter().map(|it| it.name()).collect();
        if let Some(unknown) = options.properties.iter().find(|name| !names.contains(&name.as_str())) {
            let names = names.join(", ");
            return Err(Error::new(say!(
                "There is no property “{unknown}”. Choose from: {names}.",
                "没有名为“{unknown}”的性质。可选：{names}。"
            )));
        }

        all.retain(|it| options.properties.is_empty() || options.properties.iter().any(|name| name == it.name()));
        Ok(all)
    }

    pub fn name(self) -> &'w str {
        match self {
            Property::NoDeadlock => NO_DEADLOCK,
            Property::Assertion(assertion) => &assertion.name,
            Property::Serializable => SERIALIZABLE,
        }
    }

    /// `None` if it cannot be decided within a limit.
    pub fn holds(self, design: &Design, state: &State, has_deadlocked: bool) -> Result<Option<bool>, Error> {
        Ok(match self {
            Property::NoDeadlock => Some(!has_deadlocked),
            // An application that relies on a unique key does not ignore its error.
            _ if !state.is_finished() || state.has_ignored_error => Some(true),
            Property::Assertion(assertion) => Some(evaluate(design, assertion, state)?.0),
            Property::Serializable => is_serializable(design, state)
                .map(|holds| holds || (design.checks_row_counts && rejected_write(design, state).is_some())),
        })
    }

    /// For a state in which it holds: the read on which that depends, if the text does not say whether a write relies on it.
    pub(crate) fn unclear_read(self, design: &Design, state: &State) -> Option<Unclear> {
        let applies = matches!(self, Property::Serializable) && state.is_finished() && !state.has_ignored_error;
        applies.then(|| unclear_read(design, state)).flatten()
    }

    pub(crate) fn is_violated_by(self, design: &Design, trace: &Trace) -> Result<bool, Error> {
        Ok(self.holds(design, &trace.last, Incident::Deadlock.frame(design, trace).is_some())? == Some(false))
    }
}

/// Whether an assertion holds, and what its query returns.
pub(crate) fn evaluate(design: &Design, assertion: &Assertion, state: &State) -> Result<(bool, Reply), Error> {
    let command = &assertion.command;
    let line = command.line;
    let reply = execute_alone(&mut state.database.clone(), command.statement.bound(&design.variables))
        .map_err(|error| Error::failed(line, &error))?;

    let scope = Scope::new(design.schema().engine);
    let mut holds = !reply.rows.is_empty();
    for value in reply.rows.iter().flatten() {
        holds &= Expression::Constant(value.clone()).holds(&scope).map_err(|error| Error::failed(line, &error))?;
    }
    Ok((holds, reply))
}
