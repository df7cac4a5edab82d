//! The interned components of worlds, in generations. See [`faultline_sim::interned`].
//!
//! Where time keeps advancing, components stop recurring. The search then starts a new generation and copies a state's
//! components into it when it expands that state. An old generation is freed with its last state.
//!
//! Fingerprints depend on the components' contents, not on their IDs, so a visited state is recognised in any generation.

use crate::intern::Interner;
use faultline_sim::interned::{Outline, Part, Scope, TIME_WORDS};
use faultline_sim::trace::Trace;
use faultline_sim::world::World;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};

/// A generation can end once it has this many components for each copied one, which bounds the cost of copying.
const GROWTH_MIN: usize = 4;

pub(super) struct Generation {
    parts: Interner<Part>,
    settings: Settings,
    /// How many of them come from older generations.
    copied: AtomicUsize,
    /// Its share of [`Settings::bytes`].
    bytes: AtomicU64,
}

#[derive(Clone)]
pub(super) struct Settings {
    pub nodes: usize,
    /// The number of permutations under which a component is hashed.
    pub renamings: usize,
    /// Whether equal components are stored once, which transitions need in order to recur.
    pub is_sharing: bool,
    /// The estimated size of all tables.
    pub bytes: Arc<AtomicU64>,
}

impl Generation {
    pub fn new(settings: Settings) -> Arc<Generation> {
        Arc::new(Generation { parts: Interner::default(), settings, copied: 0.into(), bytes: 0.into() })
    }

    pub(crate) fn can_end(&self) -> bool {
        self.settings.is_sharing && self.parts.len() > GROWTH_MIN * self.copied.load(Ordering::Relaxed)
    }

    /// Translates a row of an older generation.
    pub fn adopt(&self, older: &Generation, row: &[u32]) -> Box<[u32]> {
        let copy = |id: &u32| {
            self.id(&older.parts.encoding(*id), &mut || {
                self.copied.fetch_add(1, Ordering::Relaxed);
                older.parts.get(*id).clone()
            })
        };
        row[..TIME_WORDS].iter().copied().chain(row[TIME_WORDS..].iter().map(copy)).collect()
    }

    pub fn outline(&self, row: &[u32]) -> Outline<'_> {
        let mut outline = Outline::new(self.settings.nodes);
        self.load(&mut outline, row);
        outline
    }

    pub fn load<'a>(&'a self, outline: &mut Outline<'a>, row: &[u32]) {
        outline.load(row, |id| self.parts.get(id));
    }

    pub fn restore(&self, world: &mut World, scope: Scope, row: &[u32], trace: &mut Trace) {
        world.restore(scope, row, &|id| self.parts.get(id), trace);
    }

    /// A world's row, given the row that it was restored from, if any.
    pub fn row(&self, world: &World, scope: Scope, trace: &Trace, before: &[u32]) -> Vec<u32> {
        let before = |index| before.get(TIME_WORDS + index).map(|id| (*id, self.parts.get(*id)));
        let mut row = Vec::with_capacity(8);
        world.take_apart_in(scope, trace, &before, &mut |encoding, make| self.id(encoding, make), &mut row);
        row
    }

    fn id(&self, encoding: &[u8], make: &mut dyn FnMut() -> Part) -> u32 {
        let Settings { renamings, is_sharing, bytes, .. } = &self.settings;
        self.parts.intern_if(*is_sharing, encoding, || {
            for total in [&self.bytes, bytes] {
                total.fetch_add((Part::bytes(encoding) + 32 * renamings) as u64, Ordering::Relaxed);
            }
            make()
        })
    }
}

impl Drop for Generation {
    fn drop(&mut self) {
        self.settings.bytes.fetch_sub(*self.bytes.get_mut(), Ordering::Relaxed);
    }
}
