//! The row-to-shard map, built from durable state for the properties and the panel.

use super::mover::{Mover, Stage};
use super::placement::{Epoch, Layout, is_new_routing};
use super::shard::Shard;
use super::store::{Key, Row, Store};
use faultline_protocol::prelude::*;
use std::sync::Arc;

pub struct Map<'a> {
    pub layout: &'a Layout,
    /// Indexed by shard.
    pub stores: Vec<&'a Store>,
    /// The newest routing epoch on any shard.
    pub epoch: Epoch,
}

/// The layout of any running shard; `None` if all are down.
pub fn layout_in(view: &View) -> Option<Arc<Layout>> {
    view.all::<Shard>().find_map(|(_, shard)| Some(shard?.layout.clone()))
}

impl<'a> Map<'a> {
    pub fn of(view: &View<'a>, layout: &'a Layout) -> Map<'a> {
        let stores: Vec<&Store> = view.nodes().filter_map(|node| Some(view.node::<Shard>(node)?.1)).collect();
        Map { layout, epoch: stores.iter().map(|store| store.epoch).max().unwrap_or(0), stores }
    }

    /// Whether a cutover to the new routing is still ahead: at first, and while a removed shard is added again.
    pub(super) fn precedes_cutover(&self, view: &View) -> bool {
        let is_migrating =
            Mover::checkpoint_in(view).is_some_and(|at| at.epoch == self.epoch && at.stage != Stage::Done);
        self.epoch == 0 || (is_migrating && !is_new_routing(self.epoch))
    }

    pub fn row(&self, index: u8, key: Key) -> Option<Row> {
        self.stores[usize::from(index)].row(self.layout, index, key)
    }

    /// The shard that serves a row: its owner in the newest routing table, or that owner's `ASK` target.
    pub fn home(&self, key: Key) -> u8 {
        let owner = self.layout.owner(self.epoch, key);
        let redirects = self.stores[usize::from(owner)].has_open_slots && self.row(owner, key).is_none();
        if redirects { self.layout.owner(1, key) } else { owner }
    }
}
