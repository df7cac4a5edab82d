//! What each property has seen in all runs so far. A pass shows it, and does not count if the property cannot have seen a bug.
//!
//! | Module | It records | A pass does not count if |
//! | --- | --- | --- |
//! | [`sightings`] | the values that a property compares or looks up | a lookup never finds anything, or a bound stops a counter short of its limit |
//! | [`tallies`] | what crashes erase of an invariant's counters and collections | it would be false with that |
//! | [`flags`] | nothing: it reads the code that sets an invariant's flag | that code relies on a record which a crash erases |
//! | [`erasures`] | what they erase while a liveness property is false | only that satisfies it |

mod erasures;
mod flags;
mod report;
pub(crate) mod sightings;
mod tallies;
mod writes;

pub use report::ShortCounter;
pub use sightings::Sightings;

use crate::bytecode::{Module, Property, PropertyKind};
use crate::error::Error;
use crate::library::Component;
use crate::limits;
use crate::lint::warning;
use crate::process::{Identity, Memory};
use crate::runtime::pack::Destination;
use crate::system::{NodeSpec, Snapshot, System};
use erasures::{Erasures, PendingErasures};
use faultline_text::{Text, say};
use std::sync::{Mutex, MutexGuard, PoisonError};
use tallies::{ErasedTallies, Tallies, Tally};
use writes::{Pattern, Writes};

/// A node and the position of one of its fields.
type Place = (u8, usize);

/// What all runs so far have shown about one property.
#[derive(Debug)]
pub(crate) struct EvidenceProbe {
    /// The fields that it may read and that a crash can reset.
    volatile: Vec<Place>,
    /// Those whose loss may satisfy a liveness property.
    losable: Vec<Place>,
    /// Those in which an invariant may count events.
    tallies: Vec<Tally>,
    seen: Mutex<Seen>,
}

#[derive(Debug, Default)]
struct Seen {
    sightings: Sightings,
    /// The fields that a crash has changed.
    reset: Vec<Place>,
    erasures: Erasures,
    tallies: Tallies,
}

/// One event of a node, as a property sees it.
pub struct Observation<'a, 's> {
    pub property: usize,
    pub node: u8,
    /// The node before the event, unless it was down.
    pub before: Option<&'a Memory>,
    pub snapshot: &'a dyn Fn(u8) -> Snapshot<'s>,
    pub is_true: bool,
}

/// What an event was to its node.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Up,
    Crash,
    Down,
}

/// Follows one property through one run.
#[derive(Clone, Default)]
pub struct EvidenceWatch {
    /// The nodes whose latest crash it has seen, as bits.
    down: u16,
    erasures: PendingErasures,
    tallies: ErasedTallies,
}

impl EvidenceProbe {
    pub fn of(module: &Module, property: &Property, nodes: &[NodeSpec]) -> EvidenceProbe {
        let mut probe =
            EvidenceProbe { volatile: Vec::new(), losable: Vec::new(), tallies: Vec::new(), seen: Mutex::default() };
        if property.kind == PropertyKind::Sometimes {
            return probe;
        }

        let names = module.fields_read_by(property);
        for (node, spec) in (0..).zip(nodes) {
            let class = &module.classes[spec.class];
            for (index, field) in spec.fields.iter().enumerate() {
                if !names.contains(&field.name) || (field.is_durable && !spec.syncs_in_background) {
                    continue;
                }
                probe.volatile.push((node, index));
                if class.fields.get(index).is_some_and(|declared| declared.is_reset_intended) {
                    continue;
                }

                let writes = Writes::of(module, class, field.name);
                if property.kind == PropertyKind::Eventually && writes.pattern != Pattern::Permits {
                    probe.losable.push((node, index));
                }
                if property.kind == PropertyKind::Always && !field.is_durable {
                    probe.tallies.extend(Tally::of((node, index), writes));
                }
            }
        }
        probe
    }

    fn seen(&self) -> MutexGuard<'_, Seen> {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl EvidenceWatch {
    pub fn observe(&mut self, system: &System, event: &Observation) {
        let probe = &system.probes.evidence[event.property];
        let mut phase = None;
        if probe.volatile.iter().any(|(node, _)| *node == event.node) {
            phase = Some(self.phase_of(event));
        }
        if phase == Some(Phase::Crash) {
            system.note_resets(event);
        }

        if !probe.losable.is_empty() {
            self.erasures.observe(system, event, phase);
        }
        if !probe.tallies.is_empty() {
            self.tallies.observe(system, event, phase);
        }
    }

    fn phase_of(&mut self, event: &Observation) -> Phase {
        let bit = 1 << event.node;
        let was_down = self.down & bit != 0;
        if matches!((event.snapshot)(event.node), Snapshot::Up(_)) {
            self.down &= !bit;
            return Phase::Up;
        }

        self.down |= bit;
        if was_down { Phase::Down } else { Phase::Crash }
    }

    /// Without the erased clock readings, which would keep a run from ever repeating a state.
    pub fn identify(&self, identity: &mut dyn Identity) {
        if self.down != 0 {
            identity.number(self.down.into());
        }
        self.erasures.identify(identity);
        self.tallies.identify(identity);
    }
}

impl System {
    /// The warnings about the properties that a crash of one of these nodes has satisfied, in all runs so far.
    pub fn erased_evidence(&self, can_crash: &dyn Fn(u8) -> bool) -> Vec<Error> {
        let mut warnings = Vec::new();
        for (index, Property { name, at, kind, .. }) in self.module.properties.iter().enumerate() {
            let is_invariant = *kind == PropertyKind::Always;
            let records = if is_invariant { self.erased_records(index, can_crash) } else { Vec::new() };
            let has_records = !records.is_empty();
            let places = if has_records {
                records
            } else if is_invariant {
                self.erased_tallies(index, can_crash)
            } else {
                self.erased_work(index, can_crash)
            };
            let Some((node, _)) = places.first() else { continue };

            let fields = places.iter().map(|place| self.name_of(*place)).collect::<Vec<_>>().join(", ");
            let problem = if has_records {
                say!(
                    "{name}() relies on {fields}, which a crash erases, so it misses what happens again after a restart.",
                    "{name}() 依赖 {fields}，而宕机会将其清空，因此发现不了重启之后的重复操作。"
                )
            } else if is_invariant {
                say!(
                    "{name}() holds only because a crash erases what {fields} has counted.",
                    "{name}() 之所以成立，只是因为宕机清空了 {fields} 中的记录。"
                )
            } else {
                say!(
                    "A crash makes {name}() true just by erasing {fields}, so lost work goes unnoticed.",
                    "宕机会清空 {fields}，{name}() 因此直接成立，丢失的任务不会被发现。"
                )
            };
            let fix = match self.component(*node) {
                Some(Component::Redis) => Text::new(
                    "Write Redis(persist=True, appendfsync=\"always\"), or record the same at a client in assume(reliable=[…]).",
                    "请写成 Redis(persist=True, appendfsync=\"always\")，或改在 assume(reliable=[…]) 中的客户端上记录。",
                ),
                _ => Text::new(
                    "Declare the field with durable(…), or record the same at a client in assume(reliable=[…]). If the reset is intended, declare it with volatile(…).",
                    "请用 durable(…) 声明该字段，或改在 assume(reliable=[…]) 中的客户端上记录。如果本来就该重置，请用 volatile(…) 声明。",
                ),
            };
            warnings.push(warning(*at, say!("{problem} {fix}", "{}{}", problem.zh, fix.zh)));
        }
        warnings
    }

    fn name_of(&self, (node, field): Place) -> String {
        let field = self.nodes[usize::from(node)].fields[field].name;
        format!("{}.{}", self.names[usize::from(node)], self.module.name(field))
    }

    fn note_resets(&self, event: &Observation) {
        let probe = &self.probes.evidence[event.property];
        let reset = &mut probe.seen().reset;
        let is_news = |place: &&Place| place.0 == event.node && !reset.contains(place);
        let places: Vec<Place> = probe.volatile.iter().filter(is_news).copied().collect();
        let Some(before) = event.before.filter(|_| !places.is_empty()) else { return };

        let mut heap = self.heap(limits::STEPS);
        let old = self.unpack_fields(&mut heap, event.node, Snapshot::Up(before));
        let new = self.unpack_fields(&mut heap, event.node, (event.snapshot)(event.node));
        let packed = |value| heap.pack(&[value], Destination::Storage).ok();
        reset.extend(places.into_iter().filter(|(_, field)| packed(old[*field]) != packed(new[*field])));
    }
}
