//! A deterministic discrete-event simulator without I/O: virtual time, network, disks, clocks, fault injection and
//! traces.
//!
//! A protocol implements a [`role::Role`] for each kind of node and lists its nodes in a [`topology::Topology`]. A
//! [`world::World`] is the global state. The [`driver::Driver`] advances it in virtual time and injects
//! [`fault::Fault`]s, and a [`recorder::Recording`] writes the [`trace::Trace`]. The same topology, seed and faults
//! always give the same run. The model checker uses the same state through [`untimed`].

pub mod bookkeeping;
pub mod calls;
pub mod clock;
mod counts;
mod delivery;
mod deprecated;
pub mod disk;
pub mod driver;
mod enabled;
pub mod fault;
pub mod fault_kind;
pub mod fingerprint;
mod hashed;
mod identity;
mod inject;
pub mod interned;
pub mod name;
pub mod network;
pub mod node;
pub mod partitions;
pub mod payload;
pub mod random;
pub mod recorder;
mod relative;
pub mod renaming;
pub mod role;
#[doc(hidden)]
pub mod rules;
pub mod schedule;
pub mod show;
pub mod sorted;
pub mod time;
pub mod topology;
pub mod trace;
mod transition;
pub mod untimed;

#[doc(hidden)]
pub use crate::deprecated::root::*;
pub mod world;
