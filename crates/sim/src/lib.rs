//! A deterministic discrete-event simulator without I/O: virtual time, network, disks, clocks, fault injection and
//! traces.
//!
//! A protocol implements a [`role::Role`] for each kind of node and lists its nodes in a [`topology::Topology`]. A
//! [`world::World`] is the global state. The [`driver::Driver`] advances it in virtual time and injects
//! [`fault::Fault`]s, and a [`recorder::Recording`] writes the [`trace::Trace`]. The same topology, seed and faults
//! always give the same run. The model checker uses the same state through [`untimed`].
//!
//! Start reading at [`role`], the API for protocol authors. A role has one handler for each event, which changes
//! volatile state and queues effects (send, write, fsync, set a timer) on its [`role::Turn`]. State that survives a
//! crash has its own type, a [`role::Durable`]. Then read the engine in this order:
//!
//! - [`node`] and [`payload`] erase the types of roles, messages, records and timers, so that the engine is compiled
//!   once for all protocols.
//! - [`world`] holds the nodes, the messages in flight, the timers and the clocks, and lists the enabled actions.
//!   `transition.rs` applies an action, `inject.rs` injects a fault, and [`disk`] stalls a disk.
//! - `rules/` has the rules for delivery, connections and fsyncs. The timed model checker of `faultline-search` and
//!   `faultline-abstraction` share only these, so any other change to the semantics must be made there too.
//! - [`driver`] adds virtual time and the scenario's faults. It takes one action at a time, so a fault can fall between
//!   any two effects of a handler.
//! - [`name`] gives messages and timers names that survive edits to the scenario, and [`random`] keys random values by
//!   these names.
//! - [`recorder`] writes the trace: fixed-size steps, with tables of their messages and records.
//! - [`show`] is the closed vocabulary in which nodes expose their state. Views use nothing else.
//!
//! `docs/reference/simulation.md` specifies the semantics.

pub mod bookkeeping;
pub mod calls;
pub mod changes;
pub mod choice;
pub mod clock;
mod counts;
mod delivery;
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
pub mod rules;
pub mod schedule;
pub mod show;
pub mod sorted;
pub mod time;
pub mod topology;
pub mod trace;
mod transition;
pub mod untimed;

pub mod world;
