//! Client-observed histories of invocations and responses.

use super::SequentialSpecification;
use std::collections::BTreeMap;
use std::fmt;

/// One operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call<C, A> {
    /// The invoking process, which has at most one pending operation.
    pub process: u64,
    pub call: C,
    /// The response; none for an indeterminate operation, which may take effect at any later time, or never.
    pub response: Option<A>,
    /// Invocation and response times, in steps of the history; `u64::MAX` if there is no response.
    pub called: u64,
    pub returned: u64,
}

/// Why an event cannot be recorded: the process already has a pending operation, or has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outstanding {
    /// The operation at this index is still pending.
    Operation(usize),
    Nothing,
}

impl fmt::Display for Outstanding {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Outstanding::Operation(index) => write!(formatter, "the process's operation {index} is still pending"),
            Outstanding::Nothing => formatter.write_str("the process has no pending operation"),
        }
    }
}

impl std::error::Error for Outstanding {}

/// Operations in invocation order.
pub struct History<S: SequentialSpecification> {
    calls: Vec<Call<S::Call, S::Answer>>,
    /// Each process's pending operation.
    outstanding: BTreeMap<u64, usize>,
    steps: u64,
}

impl<S: SequentialSpecification> Default for History<S> {
    fn default() -> Self {
        History { calls: Vec::new(), outstanding: BTreeMap::new(), steps: 0 }
    }
}

impl<S: SequentialSpecification> History<S> {
    /// A finished history of these operations, given in invocation order. Steps are renumbered.
    pub fn of(mut calls: Vec<Call<S::Call, S::Answer>>) -> History<S> {
        let times = calls.iter_mut().flat_map(|call| [&mut call.called, &mut call.returned]);
        let mut times: Vec<&mut u64> = times.filter(|time| **time != u64::MAX).collect();
        times.sort_unstable();
        let steps = times.len() as u64;
        for (time, step) in times.into_iter().zip(1..) {
            *time = step;
        }
        History { calls, outstanding: BTreeMap::new(), steps }
    }

    /// The operations, excluding failed ones.
    pub fn calls(&self) -> &[Call<S::Call, S::Answer>] {
        &self.calls
    }

    /// Records an invocation and returns the operation's index.
    pub fn call(&mut self, process: u64, call: S::Call) -> Result<usize, Outstanding> {
        if let Some(other) = self.outstanding.get(&process) {
            return Err(Outstanding::Operation(*other));
        }
        let index = self.calls.len();
        let called = self.step();
        self.calls.push(Call { process, call, response: None, called, returned: u64::MAX });
        self.outstanding.insert(process, index);
        Ok(index)
    }

    /// Records a response and returns the operation's index. A duplicate or unsolicited response is an error.
    pub fn respond(&mut self, process: u64, response: S::Answer) -> Result<usize, Outstanding> {
        let index = self.outstanding.remove(&process).ok_or(Outstanding::Nothing)?;
        let returned = self.step();
        self.calls[index].response = Some(response);
        self.calls[index].returned = returned;
        Ok(index)
    }

    /// Leaves the pending operation indeterminate (Jepsen's `:info`) and returns its index.
    pub fn give_up(&mut self, process: u64) -> Result<usize, Outstanding> {
        self.outstanding.remove(&process).ok_or(Outstanding::Nothing)
    }

    /// Removes the pending operation as failed (Jepsen's `:fail`). Later indices shift down by one.
    pub fn fail(&mut self, process: u64) -> Result<usize, Outstanding> {
        let index = self.outstanding.remove(&process).ok_or(Outstanding::Nothing)?;
        self.calls.remove(index);
        self.outstanding.values_mut().filter(|other| **other > index).for_each(|other| *other -= 1);
        Ok(index)
    }

    /// The process's pending operation.
    pub fn outstanding(&self, process: u64) -> Option<usize> {
        self.outstanding.get(&process).copied()
    }

    /// The prefix up to a step. It cannot be extended.
    pub(super) fn until(&self, step: u64) -> History<S> {
        let known = self.calls.iter().filter(|call| call.called <= step).map(|call| {
            if call.returned <= step {
                call.clone()
            } else {
                Call { response: None, returned: u64::MAX, ..call.clone() }
            }
        });
        History { calls: known.collect(), outstanding: BTreeMap::new(), steps: step }
    }

    fn step(&mut self) -> u64 {
        self.steps += 1;
        self.steps
    }
}
