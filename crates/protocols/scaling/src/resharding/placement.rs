//! Row placement before and after resharding.

use super::settings::{Placement, Settings, ShardKey};
use super::slots;
use super::store::Key;
use faultline_components::balancing::ring::{Point, Ring};
use faultline_sim::random::draw;
use std::ops::RangeInclusive;

/// The routing table's version: 0 is the old table, 1 the new one, 2 the old one after a rollback, and so on.
pub type Epoch = u32;

pub(super) fn is_new_routing(epoch: Epoch) -> bool {
    !epoch.is_multiple_of(2)
}

/// Virtual nodes per shard, as in ketama.
const POINTS: u64 = 160;
/// The sellers that share the second half of the rows.
const SMALL_SELLERS: u32 = 7;

/// The settings, with the shard of every row under the old table and the new.
pub struct Layout {
    pub settings: Settings,
    owners: Vec<[u8; 2]>,
    shares: Vec<Share>,
}

/// One shard's part of the rows.
#[derive(Clone, Default)]
pub(super) struct Share {
    /// Rows owned under the old and the new routing table.
    pub rows: [u32; 2],
    /// The rows that move, in ascending order.
    pub leaving: Vec<Key>,
    pub arriving: Vec<Key>,
}

impl Layout {
    pub fn of(settings: Settings) -> Layout {
        let mut layout =
            Layout { settings, owners: Vec::new(), shares: vec![Share::default(); settings.all_shards().into()] };
        let counts = [settings.shards, settings.all_shards()];
        let keys = layout.keys();
        layout.owners = match settings.placed_by() {
            Placement::Modulo => keys.map(|key| counts.map(|n| (layout.shard_key(key) % u32::from(n)) as u8)).collect(),
            Placement::Slots => keys.map(|key| counts.map(|n| slots::owner(layout.slot(key), counts[0], n))).collect(),
            Placement::Ring => {
                let rings = counts.map(ring);
                let positions = keys.map(|key| draw(0, "shard key", &[layout.shard_key(key).into()]));
                positions.map(|at| rings.each_ref().map(|ring| ring.owner(at).unwrap_or(0) as u8)).collect()
            }
        };
        for (key, owners) in (1..).zip(&layout.owners) {
            let [old, new] = owners.map(usize::from);
            layout.shares[old].rows[0] += 1;
            layout.shares[new].rows[1] += 1;
            if old != new {
                layout.shares[old].leaving.push(key);
                layout.shares[new].arriving.push(key);
            }
        }
        layout
    }

    /// Indexed by shard.
    pub(super) fn shares(&self) -> &[Share] {
        &self.shares
    }

    pub fn keys(&self) -> RangeInclusive<Key> {
        1..=self.settings.rows
    }

    /// The index of a row's shard in that epoch.
    pub fn owner(&self, epoch: Epoch, key: Key) -> u8 {
        self.owners[key as usize - 1][epoch as usize % 2]
    }

    pub fn moves(&self, key: Key) -> bool {
        self.owner(0, key) != self.owner(1, key)
    }

    /// The first row that changes shards, or row 1 if none does.
    pub(super) fn first_moving(&self) -> Key {
        self.shares.iter().filter_map(|share| share.leaving.first()).min().copied().unwrap_or(1)
    }

    /// The shard count in that epoch.
    pub fn shards(&self, epoch: Epoch) -> u8 {
        if is_new_routing(epoch) { self.settings.all_shards() } else { self.settings.shards }
    }

    pub fn seller(&self, key: Key) -> u32 {
        if key <= self.settings.rows / 2 { 1 } else { 2 + key % SMALL_SELLERS }
    }

    fn shard_key(&self, key: Key) -> u32 {
        match self.settings.shard_key {
            ShardKey::Id => key,
            ShardKey::Seller => self.seller(key),
            ShardKey::Shop => 0,
        }
    }

    /// The slot of a row's key in Redis, where the shard key is a hash tag.
    pub fn slot(&self, key: Key) -> u16 {
        slots::slot(&self.redis_key(key))
    }

    pub(super) fn redis_key(&self, key: Key) -> String {
        match self.settings.shard_key {
            ShardKey::Id => format!("order:{key}"),
            ShardKey::Seller => format!("{{seller{}}}:order:{key}", self.seller(key)),
            ShardKey::Shop => format!("{{shop}}:order:{key}"),
        }
    }

    /// A row's table within its shard, from 0.
    pub fn table(&self, key: Key) -> u32 {
        let Settings { table_by_quotient, shards, tables, .. } = self.settings;
        self.shard_key(key) / if table_by_quotient { u32::from(shards) } else { 1 } % tables
    }
}

/// The hash ring, which is independent of the seed.
fn ring(shards: u8) -> Ring {
    let point = |owner: u16, number| Point { position: draw(0, "point", &[owner.into(), number]), owner };
    Ring::of((0..shards.into()).flat_map(|owner| (0..POINTS).map(move |number| point(owner, number))).collect())
}
