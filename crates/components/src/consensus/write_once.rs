//! A write-once register: the sequential specification of single-decree consensus.

use faultline_check::linearizable::SequentialSpecification;
use std::fmt::Debug;
use std::hash::Hash;
use std::marker::PhantomData;

/// Initially empty. The first proposed value is chosen, and every call returns it.
pub struct WriteOnce<V>(pub PhantomData<V>);

impl<V: Copy + Eq + Hash + Debug> SequentialSpecification for WriteOnce<V> {
    type State = Option<V>;
    type Call = V;
    type Answer = V;
    type Key = ();

    fn initial(&self) -> Option<V> {
        None
    }

    fn after(&self, state: &Option<V>, proposed: &V, response: Option<&V>) -> Option<Option<V>> {
        let chosen = state.unwrap_or(*proposed);
        response.is_none_or(|returned| *returned == chosen).then_some(Some(chosen))
    }

    fn key(&self, _proposed: &V) {}
}
