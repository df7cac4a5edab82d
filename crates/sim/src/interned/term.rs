//! A component's term in a state's fingerprint. The sum of the terms tells apart the same states as
//! [`World::hash_into`](crate::world::World::hash_into).

use crate::bookkeeping;
use crate::clock::Clock;
use crate::fingerprint::{Hasher, encoded, mix};
use crate::identity::{Deadlines, hash_message, hash_node};
use crate::name::MessageName;
use crate::network::Channel;
use crate::node::Node;
use crate::relative::{Relative, collected};
use crate::renaming::Renaming;
use crate::role::Effect;
use crate::sorted::{sort_by, sort_by_key};
use crate::time::Instant;
use crate::trace::NodeId;
use crate::world::{Action, Due, Flight, NodeRuntime};

/// The encoding of a component's identity, with its relative values apart.
pub(super) struct Identity {
    pub bytes: Vec<u8>,
    pub relatives: Vec<Relative>,
    /// The hash of the [`bookkeeping`] fields that it leaves out.
    pub omitted: u64,
}

#[derive(Clone)]
pub(super) struct Term {
    hash: u64,
    relatives: Box<[Relative]>,
}

impl Term {
    pub fn new(bytes: &[u8], relatives: &[Relative]) -> Term {
        Term { hash: Hasher::fast().bytes(bytes).finish(), relatives: relatives.into() }
    }

    pub fn value(&self, resolve: impl Fn(Relative) -> u64) -> u64 {
        self.relatives.iter().fold(self.hash, |hash, relative| mix(hash ^ resolve(*relative)))
    }
}

/// What a node's identity consists of.
#[derive(Clone, Copy)]
pub(super) struct NodeState<'a> {
    pub id: NodeId,
    pub process: &'a dyn Node,
    pub runtime: &'a NodeRuntime,
    pub events: &'a [(Due, Action)],
    pub channels: &'a [(NodeId, Channel)],
}

impl Identity {
    pub fn of(feed: impl FnOnce(&mut Hasher)) -> Identity {
        let mut bytes = Vec::new();
        let mut relatives = Vec::new();
        let omitted = bookkeeping::hashed(|| relatives = collected(|| bytes = encoded(feed)));
        Identity { bytes, relatives, omitted }
    }

    pub fn of_node(node: NodeState, renaming: &Renaming) -> Identity {
        Identity::of(|hasher| {
            hasher.bytes(&[1, renaming.of(node.id).0]);
            hash_node(node.runtime, node.process, Instant::START, Deadlines::Included, hasher);

            let channels = node.channels.iter().map(|(to, channel)| (*to, u8::from(channel.held_since.is_some())));
            let closed = node.events.iter().filter_map(|(_, action)| match action {
                Action::Disconnect { peer, cause, .. } => Some((*peer, cause.code().saturating_add(2))),
                _ => None,
            });
            let mut peers: Vec<[u8; 2]> = channels.chain(closed).map(|(to, is)| [renaming.of(to).0, is]).collect();
            sort_by(&mut peers, Ord::cmp);
            hasher.number(peers.len() as u64).bytes(peers.as_flattened());
        })
    }

    pub fn of_message(flight: &Flight) -> Identity {
        Identity::of(|hasher| hash_message(flight, &Clock::default(), Instant::START, hasher.bytes(&[3])))
    }

    pub fn of_renamed_node(node: NodeState, renaming: &Renaming) -> Identity {
        let mut runtime = node.runtime.clone();
        rename_receivers(runtime.pending.make_contiguous(), renaming);
        runtime.syncs.iter_mut().for_each(|sync| rename_receivers(&mut sync.rest, renaming));
        renaming.during(|| Identity::of_node(NodeState { runtime: &runtime, ..node }, renaming))
    }

    pub fn of_renamed_message(flight: &Flight, renaming: &Renaming) -> Identity {
        let name = MessageName { from: renaming.of(flight.name.from), to: renaming.of(flight.name.to), ..flight.name };
        renaming.during(|| Identity::of_message(&Flight { name, ..flight.clone() }))
    }

    pub fn term(&self) -> Term {
        Term::new(&self.bytes, &self.relatives)
    }
}

/// Also sorts each broadcast by receiver. Its order has no effect unless a fault interrupts it.
///
/// Symmetry reduction refuses the faults that can, and the sort is stable, so each connection keeps its order.
fn rename_receivers(effects: &mut [Effect], renaming: &Renaming) {
    for effect in effects.iter_mut() {
        if let Effect::Send { to, .. } = effect {
            *to = renaming.of(*to);
        }
    }
    let receiver = |effect: &Effect| if let Effect::Send { to, .. } = effect { Some(*to) } else { None };
    for sends in effects.split_mut(|effect| receiver(effect).is_none()) {
        sort_by_key(sends, receiver);
    }
}
