//! The verdict on a growing history: a linearization, or the earliest response after which none exists.

use super::{History, Linearizability, SequentialSpecification, check};

/// The explanation of one object's history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Explained<State> {
    /// Operation indices in linearization order, each with the resulting state. An indeterminate operation appears only
    /// if a response depends on it.
    InOrder(Vec<(usize, State)>),
    /// This operation's response ends the shortest prefix that is not linearizable.
    Not { operation: usize },
    /// The configuration limit was exceeded.
    Undecided,
}

/// Explains a history, exploring at most `configurations_max` configurations per check.
pub fn explained<S: SequentialSpecification<Key = ()>>(
    specification: &S,
    history: &History<S>,
    configurations_max: u64,
) -> Explained<S::State> {
    match check(specification, history, configurations_max).verdict {
        Linearizability::Linearizable(order) => Explained::InOrder(effects(specification, history, order)),
        Linearizability::Not { operation } => {
            let mut answered: Vec<(u64, usize)> = (0..)
                .zip(history.calls())
                .filter(|(_, call)| call.response.is_some())
                .map(|(index, call)| (call.returned, index))
                .collect();
            answered.sort_unstable();

            // A later response can rule out an earlier one, so check prefixes. Linearizability is prefix-closed, which
            // allows a binary search.
            let first = answered.partition_point(|(at, _)| {
                let verdict = check(specification, &history.until(*at), configurations_max).verdict;
                !matches!(verdict, Linearizability::Not { .. })
            });
            Explained::Not { operation: answered.get(first).map_or(operation, |(_, index)| *index) }
        }
        Linearizability::Undecided => Explained::Undecided,
    }
}

/// The states along a linearization, without unnecessary indeterminate operations.
fn effects<S: SequentialSpecification>(
    specification: &S,
    history: &History<S>,
    mut order: Vec<usize>,
) -> Vec<(usize, S::State)> {
    let is_indeterminate = |index: &usize| history.calls()[*index].response.is_none();
    for open in order.iter().copied().filter(is_indeterminate).collect::<Vec<_>>() {
        let without: Vec<usize> = order.iter().copied().filter(|index| *index != open).collect();
        if states(specification, history, &without).len() == without.len() {
            order = without;
        }
    }
    states(specification, history, &order)
}

/// The states along an order, up to the first operation that the specification rejects.
pub(super) fn states<S: SequentialSpecification>(
    specification: &S,
    history: &History<S>,
    order: &[usize],
) -> Vec<(usize, S::State)> {
    let mut state = specification.initial();
    let step = |index: &usize| {
        let call = &history.calls()[*index];
        state = specification.after(&state, &call.call, call.response.as_ref())?;
        Some((*index, state.clone()))
    };
    order.iter().map_while(step).collect()
}
