//! The model checker's state: a short row of interned IDs.

use super::budget::Remaining;
use super::generation::{Generation, Settings};
use super::monitors::Watched;
use super::sleep_set::SleepSet;
use crate::intern::Interner;
use crate::property::Property;
use faultline_sim::fingerprint::{Hasher, encoded, mix};
use faultline_sim::interned::{Outline, Scope};
use faultline_sim::renaming::Renaming;
use faultline_sim::trace::Trace;
use faultline_sim::world::World;
use smallvec::SmallVec;
use std::fmt;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, PoisonError};

/// Estimated sizes beyond an encoding's, in bytes.
const MONITOR_BYTES: usize = 256;
const MONITOR_SET_BYTES: usize = 128;

/// A world's row while it is built.
pub(super) type Ids = SmallVec<[u32; 24]>;

/// A world, its monitors' states and the remaining fault budget.
#[derive(Clone)]
pub struct WorldState {
    pub(super) row: Row,
    /// The hash of the state's identity.
    pub(super) fingerprint: u64,
    pub(super) sleep_set: SleepSet,
}

/// Compares fingerprints; [`StateStore::is_same`] is exact.
impl PartialEq for WorldState {
    fn eq(&self, other: &WorldState) -> bool {
        self.fingerprint == other.fingerprint
    }
}

impl Eq for WorldState {}

impl fmt::Debug for WorldState {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "WorldState({:016x})", self.fingerprint)
    }
}

impl WorldState {
    /// Heap bytes owned by the state.
    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.row.world) + self.sleep_set.bytes()
    }
}

/// The IDs of a state's components.
#[derive(Clone)]
pub(super) struct Row {
    pub budget: u32,
    pub monitors: u32,
    pub world: Box<[u32]>,
    /// Where the IDs in `world` are from.
    pub generation: Arc<Generation>,
}

/// The monitors of all properties.
pub(super) struct Monitors {
    /// By property.
    pub ids: Box<[u32]>,
    /// See [`crate::model::Model::marks`].
    pub marks: u32,
    /// The hash of their identities, and that hash under each renaming.
    pub hash: u64,
    renamed_hashes: Box<[u64]>,
}

/// The interned components of all states.
pub(super) struct StateStore {
    pub initial_world: World,
    properties: Vec<&'static Property>,
    /// For symmetry reduction, all permutations of the interchangeable nodes; otherwise none.
    pub renamings: Vec<Renaming>,
    settings: Settings,
    latest: Mutex<Arc<Generation>>,
    monitors: Interner<Watched>,
    monitor_sets: Interner<Monitors>,
    /// Each with its hash.
    budgets: Interner<(Remaining, u64)>,
}

impl StateStore {
    pub fn new(
        initial_world: World,
        properties: Vec<&'static Property>,
        renamings: Vec<Renaming>,
        is_sharing: bool,
    ) -> StateStore {
        let bytes = Arc::default();
        let settings = Settings { nodes: initial_world.nodes().len(), renamings: renamings.len(), is_sharing, bytes };
        let latest = Mutex::new(Generation::new(settings.clone()));
        StateStore {
            initial_world,
            properties,
            renamings,
            settings,
            latest,
            monitors: Interner::default(),
            monitor_sets: Interner::default(),
            budgets: Interner::default(),
        }
    }

    /// An empty store with other settings.
    pub fn with(self, renamings: Vec<Renaming>, is_sharing: bool) -> StateStore {
        StateStore::new(self.initial_world, self.properties, renamings, is_sharing)
    }

    pub fn is_sharing(&self) -> bool {
        self.settings.is_sharing
    }

    /// The latest generation, which is a new one if it was `stale` and can end.
    pub fn generation(&self, stale: Option<&Arc<Generation>>) -> Arc<Generation> {
        // Poisoning is harmless: any generation will do.
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        if stale.is_some_and(|stale| Arc::ptr_eq(stale, &latest) && stale.can_end()) {
            *latest = Generation::new(self.settings.clone());
        }
        latest.clone()
    }

    pub fn properties(&self) -> &[&'static Property] {
        &self.properties
    }

    pub fn initial(&self, budget: Remaining) -> WorldState {
        let monitors = self.properties.iter().enumerate().map(|(at, property)| Watched::initial(self, at, property));
        let budget = self.budget_id(budget);
        let monitors = self.monitors_id(monitors);
        let generation = self.generation(None);
        let world = generation.row(&self.initial_world, Scope::All, &Trace::default(), &[]);
        let fingerprint = self.fingerprint(&generation.outline(&world), budget, monitors);
        let row = Row { budget, monitors, world: world.into(), generation };
        WorldState { row, fingerprint, sleep_set: SleepSet::default() }
    }

    /// With symmetry reduction, the least fingerprint among the state's permutations.
    ///
    /// It covers the monitors, which hold all that verdicts need of the past, and the budget, which limits the future.
    /// The renamings form a group, so all permutations of a state have the same minimum.
    pub fn fingerprint(&self, world: &Outline, budget: u32, monitors: u32) -> u64 {
        let budget = self.budgets.get(budget).1;
        let monitors = self.monitors(monitors);
        let whole = |world: u64, monitors: u64| mix(mix(world ^ budget) ^ monitors);
        let renamed = |(index, hash): (usize, &u64)| whole(world.renamed_fingerprint(&self.renamings, index), *hash);
        match monitors.renamed_hashes.iter().enumerate().map(renamed).min() {
            // A minimum is not uniformly distributed.
            Some(least) => mix(least),
            None => whole(world.fingerprint(), monitors.hash),
        }
    }

    pub fn budget(&self, id: u32) -> &Remaining {
        &self.budgets.get(id).0
    }

    pub fn budget_id(&self, budget: Remaining) -> u32 {
        let encoding = budget.encoding();
        self.budgets.intern(&encoding, || (budget, Hasher::keyed(0).bytes(&encoding).finish()))
    }

    pub fn monitor(&self, id: u32) -> &Watched {
        self.monitors.get(id)
    }

    pub fn monitor_id(&self, encoding: &[u8], make: impl FnOnce() -> Watched) -> u32 {
        self.monitors.intern_if(self.is_sharing(), encoding, || self.keep(MONITOR_BYTES + 8 * encoding.len(), make()))
    }

    pub fn monitors(&self, id: u32) -> &Monitors {
        self.monitor_sets.get(id)
    }

    pub fn monitors_id(&self, ids: impl Iterator<Item = u32>) -> u32 {
        let encoding: SmallVec<[[u8; 4]; 32]> = ids.map(u32::to_le_bytes).collect();
        self.monitor_sets.intern(encoding.as_flattened(), || {
            let ids: Box<[u32]> = encoding.iter().copied().map(u32::from_le_bytes).collect();
            let each = || ids.iter().map(|id| self.monitor(*id));
            let holds = each().zip(&self.properties).map(|(watched, property)| watched.holds(property.kind));
            let marks = holds.enumerate().map(|(index, holds)| u32::from(holds) << index).sum();

            let hash = each().map(|watched| watched.hash).fold(0, u64::wrapping_add);
            let renamed = |renaming| each().map(|watched| watched.renamed_hash(renaming)).fold(0, u64::wrapping_add);
            let renamed_hashes = self.renamings.iter().map(renamed).collect();

            let bytes = MONITOR_SET_BYTES + 8 * (ids.len() + self.renamings.len());
            self.keep(bytes, Monitors { ids, marks, hash, renamed_hashes })
        })
    }

    pub fn world(&self, row: &Row) -> World {
        let mut world = self.initial_world.clone();
        row.generation.restore(&mut world, Scope::All, &row.world, &mut Trace::default());
        world
    }

    fn keep<T>(&self, bytes: usize, thing: T) -> T {
        self.settings.bytes.fetch_add(bytes as u64, Ordering::Relaxed);
        thing
    }

    /// Compares two states by the full encodings of their identities.
    pub fn is_same(&self, one: &WorldState, other: &WorldState) -> bool {
        let identity = |WorldState { row, .. }: &WorldState| {
            let monitors: Vec<&[u8]> =
                self.monitors(row.monitors).ids.iter().map(|id| self.monitor(*id).identity()).collect();
            (row.budget, monitors, encoded(|hasher| self.world(row).hash_into(hasher)))
        };
        let ids = |WorldState { row, .. }: &WorldState| (row.budget, row.monitors, Arc::as_ptr(&row.generation));
        let has_same_ids = ids(one) == ids(other) && one.row.world == other.row.world;
        has_same_ids || identity(one) == identity(other)
    }

    /// Approximate memory use.
    pub fn bytes(&self) -> u64 {
        self.settings.bytes.load(Ordering::Relaxed)
    }
}
