//! A state's deadlines, with the zone that holds their possible distances. Zones are interned, and their changes memoised.

use super::moves::{Deadline, Hold};
use super::state::hash_of;
use super::zone::{NOW, Origin, Zone};
use faultline_check::IdMap;
use smallvec::SmallVec;

/// The estimated size of a zone's entries in the tables, without its bounds, and of a memoised change.
const ZONE_BYTES: usize = 80;
const CHANGE_BYTES: usize = 64;

pub(super) type ZoneId = u32;

/// A variable of the zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    Deadline(Deadline),
    /// The latest end that the assumptions allow.
    End(Hold),
    /// Remembers an instant while a counterexample is timed.
    Marker(u32),
}

/// Times are in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum ZoneChange {
    Wait(Option<i64>),
    Reach(u16),
    Insert { variable: u16, least: i64, most: i64 },
    Remove(u16),
}

pub(super) struct Zones {
    all: Vec<Zone>,
    /// The sum of each zone's bounds.
    widths: Vec<i64>,
    ids: IdMap<u64, ZoneId>,
    changes: IdMap<(ZoneId, ZoneChange), Option<ZoneId>>,
    /// An estimate.
    pub bytes: u64,
}

impl Zones {
    pub fn new() -> Zones {
        let mut zones =
            Zones { all: Vec::new(), widths: Vec::new(), ids: IdMap::default(), changes: IdMap::default(), bytes: 0 };
        zones.intern(Zone::new());
        zones
    }

    pub fn get(&self, id: ZoneId) -> &Zone {
        &self.all[id as usize]
    }

    /// Whether the first zone has all timings of the second. Their widths often tell, without a cache miss for their bounds.
    pub fn includes(&self, one: ZoneId, other: ZoneId) -> bool {
        let is_wider = self.widths[one as usize] > self.widths[other as usize];
        one == other || (is_wider && self.get(one).includes(self.get(other)))
    }

    /// How many changes have been computed.
    pub fn changes(&self) -> u64 {
        self.changes.len() as u64
    }

    /// A zone's bounds are tight, so equal sets of timings have equal bounds. They are compared by their 64-bit hash.
    fn intern(&mut self, zone: Zone) -> ZoneId {
        *self.ids.entry(hash_of(zone.bounds().iter().map(|bound| *bound as u64))).or_insert_with(|| {
            self.bytes += (ZONE_BYTES + size_of_val(zone.bounds())) as u64;
            self.widths.push(zone.bounds().iter().fold(0, |sum, bound| sum.saturating_add(*bound)));
            self.all.push(zone);
            self.all.len() as ZoneId - 1
        })
    }

    /// `None` if no timing is left.
    fn changed(&mut self, id: ZoneId, change: ZoneChange) -> Option<ZoneId> {
        if let Some(known) = self.changes.get(&(id, change)) {
            return *known;
        }
        let next = changed(self.get(id), change).map(|zone| self.intern(zone));
        self.changes.insert((id, change), next);
        self.bytes += CHANGE_BYTES as u64;
        next
    }
}

fn changed(zone: &Zone, change: ZoneChange) -> Option<Zone> {
    let mut origins: SmallVec<[Origin; 8]> = (1..zone.variables()).map(Origin::Kept).collect();
    match change {
        ZoneChange::Wait(micros) => {
            let mut later = zone.clone();
            match micros {
                Some(micros) => later.wait_for(micros),
                None => later.wait(),
            }
            return Some(later);
        }
        ZoneChange::Reach(variable) => {
            let mut reached = zone.clone();
            return reached.fix(NOW, variable.into(), 0).then_some(reached);
        }
        ZoneChange::Insert { variable, least, most } => {
            origins.insert(usize::from(variable) - 1, Origin::After(least, most))
        }
        ZoneChange::Remove(variable) => drop(origins.remove(usize::from(variable) - 1)),
    }
    Some(zone.rearranged(&origins))
}

#[derive(Default)]
pub(super) struct Timing {
    /// The zone's variables after the current time, sorted.
    keys: SmallVec<[Key; 6]>,
    pub zone: ZoneId,
    /// The deadlines that paused nodes have missed, oldest first.
    pub missed: SmallVec<[Deadline; 2]>,
}

impl Clone for Timing {
    fn clone(&self) -> Timing {
        Timing { keys: SmallVec::from_slice(&self.keys), zone: self.zone, missed: SmallVec::from_slice(&self.missed) }
    }
}

impl Timing {
    pub fn variable(&self, key: Key) -> Option<usize> {
        self.keys.iter().position(|other| *other == key).map(|index| index + 1)
    }

    /// Each with its variable.
    pub fn deadlines(&self) -> impl Iterator<Item = (usize, Deadline)> {
        let deadline =
            |(variable, key): (usize, &Key)| if let Key::Deadline(it) = key { Some((variable, *it)) } else { None };
        (1..).zip(&self.keys).filter_map(deadline)
    }

    pub fn has(&self, deadline: Deadline) -> bool {
        self.keys.contains(&Key::Deadline(deadline)) || self.missed.contains(&deadline)
    }

    /// Adds a variable that is between this least and this most time away, in microseconds.
    pub fn insert(&mut self, key: Key, (least, most): (i64, i64), zones: &mut Zones) {
        let index = self.keys.partition_point(|other| *other < key);
        self.keys.insert(index, key);
        self.change(ZoneChange::Insert { variable: index as u16 + 1, least, most }, zones);
    }

    pub fn remove(&mut self, key: Key, zones: &mut Zones) {
        self.missed.retain(|missed| Key::Deadline(*missed) != key);
        if let Some(variable) = self.variable(key) {
            self.keys.remove(variable - 1);
            self.change(ZoneChange::Remove(variable as u16), zones);
        }
    }

    pub fn remove_deadlines(&mut self, is_removed: impl Fn(Deadline) -> bool, zones: &mut Zones) {
        self.missed.retain(|missed| !is_removed(*missed));
        for index in (0..self.keys.len()).rev() {
            if matches!(self.keys[index], Key::Deadline(deadline) if is_removed(deadline)) {
                self.remove(self.keys[index], zones);
            }
        }
    }

    /// Lets this time pass, or any time up to the first deadline.
    pub fn wait(&mut self, micros: Option<i64>, zones: &mut Zones) {
        self.change(ZoneChange::Wait(micros), zones);
    }

    /// Keeps the timings in which this deadline is now. Returns `None` if there are none.
    pub fn reach(&mut self, deadline: Deadline, zones: &mut Zones) -> Option<()> {
        self.change(ZoneChange::Reach(self.variable(Key::Deadline(deadline))? as u16), zones)
    }

    fn change(&mut self, change: ZoneChange, zones: &mut Zones) -> Option<()> {
        self.zone = zones.changed(self.zone, change)?;
        Some(())
    }

    /// Without the zone. Timers follow from the nodes, and the ends of faults from the faults.
    pub fn hash(&self) -> u64 {
        let others = self.deadlines().map(|(_, it)| it).filter(|it| !matches!(it, Deadline::Timer(..)));
        let counts = (self.keys.len() as u64) << 32 | self.missed.len() as u64;
        hash_of(others.chain(self.missed.iter().copied()).map(Deadline::code).chain([counts]))
    }
}
