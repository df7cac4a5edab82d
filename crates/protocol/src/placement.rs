//! Key placement, computed on demand. A step records only the membership ([`HashRing`]). From that and its parameter
//! values, a protocol can place any number of keys, also with another algorithm or number of virtual nodes.

use super::parameter::Values;
use faultline_sim::show::{HashRing, Owner};

/// A protocol's placement functions and the parameters that control them.
pub struct Hashing {
    /// The key of the algorithm parameter. `beside` lists the choices to compare with, and `with_a_ring` is one that
    /// uses a ring.
    pub algorithm: &'static str,
    pub beside: &'static [&'static str],
    pub with_a_ring: &'static str,
    /// The custom faults that add and remove a node.
    pub join: &'static str,
    pub leave: &'static str,
    /// The virtual-node parameter, if the algorithm has one.
    pub points: fn(&Values) -> Option<Points>,
    /// All keys with their ring positions.
    pub keys: fn(&Values) -> Keys,
    /// The same for any texts.
    pub named: fn(&Values, Vec<String>) -> Keys,
    /// Assigns each key an owner. The keys must come from [`Hashing::keys`] with the same algorithm.
    pub place: fn(&Values, &HashRing, &Keys) -> Placement,
}

/// The number of virtual nodes as a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Points {
    pub parameter: &'static str,
    /// Suggested values, in order.
    pub worth_trying: &'static [u32],
    /// Whether the number is a total for the ring rather than per node.
    pub of_all: bool,
}

/// Keys in a fixed order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keys {
    /// What is hashed, and what a picture calls each.
    pub names: Vec<String>,
    pub labels: Vec<String>,
    /// Under hash mod N, each key's hash. Otherwise empty.
    pub hashes: Vec<u64>,
    /// Each key's position on the 64-bit ring. Empty if the algorithm has no ring.
    pub positions: Vec<u64>,
}

/// An assignment of keys to owners. Owners are indices into [`HashRing::owners`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Placement {
    /// The ring's arcs in order. Each starts where the previous one ends, wrapping around. Empty without a ring.
    pub arcs: Vec<Arc>,
    pub shares: Vec<Share>,
    /// Each key's owner, if any node is available. `before` is the same before the last membership change.
    pub now: Vec<Option<u16>>,
    pub before: Option<Vec<Option<u16>>>,
    /// The part of the whole hash space that the last change has moved, where the algorithm lets it be counted.
    pub moved_millionths: Option<u32>,
    /// The lookup table, if the algorithm has one.
    pub table: Option<Lookup>,
}

/// A ring segment with one owner: one virtual node, or several consecutive ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arc {
    pub until: u64,
    pub owner: u16,
}

/// An owner's share of the ring and of the keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    /// Its number of virtual nodes. `millionths` is its fraction of the ring.
    pub points: u32,
    pub millionths: u32,
    pub keys: u32,
}

/// A lookup table of owners, indexed by a key's hash modulo the table size.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lookup {
    pub now: Vec<u16>,
    pub before: Option<Vec<u16>>,
}

/// The number of keys that a membership change remapped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moved {
    pub keys: u32,
    /// The unavoidable moves: keys of the nodes that left, and keys now owned by those that joined.
    pub ideal: u32,
}

/// Load skew: the largest and the smallest share, in thousandths of the fair share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Evenness {
    pub most: u32,
    pub least: u32,
}

impl Placement {
    /// The key's previous owner, if the last membership change moved it.
    pub fn moved_from(&self, key: usize) -> Option<u16> {
        let was = self.before.as_ref()?.get(key).copied().flatten()?;
        (self.now.get(key) != Some(&Some(was))).then_some(was)
    }

    /// The keys remapped by the last membership change.
    pub fn moved(&self, ring: &HashRing) -> Option<Moved> {
        let before = self.before.as_ref()?;
        let is = |index: &Option<u16>, is: fn(&Owner) -> bool| {
            index.and_then(|index| ring.owners.get(usize::from(index))).is_some_and(is)
        };
        let moved = || self.now.iter().zip(before).filter(|(now, was)| now != was);
        let is_unavoidable = |(now, was): &(&Option<u16>, &Option<u16>)| {
            !is(was, |owner| owner.available) || !is(now, |owner| owner.was_available)
        };
        Some(Moved { keys: moved().count() as u32, ideal: moved().filter(is_unavoidable).count() as u32 })
    }

    /// The skew of ring ownership, which is the expected skew for uniformly random keys.
    pub fn evenness_of_ring(&self, ring: &HashRing) -> Option<Evenness> {
        if self.arcs.is_empty() { None } else { self.evenness(ring, |share| share.millionths) }
    }

    /// The skew of the actual keys.
    pub fn evenness_of_keys(&self, ring: &HashRing) -> Option<Evenness> {
        self.evenness(ring, |share| share.keys)
    }

    fn evenness(&self, ring: &HashRing, of: fn(&Share) -> u32) -> Option<Evenness> {
        let members = || ring.owners.iter().zip(&self.shares).filter(|(owner, _)| owner.available);
        let has = |(_, share): (_, &Share)| u64::from(of(share));
        let all: u64 = members().map(has).sum();
        let weights: u64 = members().map(|(owner, _)| u64::from(owner.weight)).sum();
        // The actual share divided by the weighted fair share.
        let of_fair = |(owner, share): (&Owner, &Share)| {
            let fair = u128::from(all) * u128::from(owner.weight);
            let thousandths = (u128::from(of(share)) * u128::from(weights) * 1_000 + fair / 2).checked_div(fair)?;
            u32::try_from(thousandths).ok()
        };
        let each = || members().filter_map(of_fair);
        Some(Evenness { most: each().max()?, least: each().min()? })
    }

    /// The arcs visited clockwise from a key's position, ending with its owner's. Earlier arcs belong to owners that
    /// were full.
    pub fn walk(&self, position: u64, owner: u16) -> impl Iterator<Item = Arc> {
        let first = self.arcs.partition_point(|arc| arc.until < position);
        let (before, from) = self.arcs.split_at(first);
        let mut arrived = false;
        from.iter().chain(before).copied().take_while(move |arc| {
            let continues = !arrived;
            arrived |= arc.owner == owner;
            continues
        })
    }
}
