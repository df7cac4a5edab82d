//! Proves a program's invariants for any number of faults (`docs/internals/search-algorithms.md`).
//!
//! The abstraction runs the program's real handlers in a network without time. A datagram stays deliverable once it is sent,
//! which covers loss, duplication, delay and partitions. Timeouts, expiries, crashes and broken or reset connections happen at any
//! step, and nothing counts them. It therefore reaches every state of the simulator, and some that no timed run has.
//!
//! - A request on a connection arrives at most once. With a pool it can arrive after later ones, and after its client's crash.
//!   It can also outlast a crash of the component, because its sender may be paused. On an ordered connection, the oldest
//!   request can outlive the connection. If the design assumes no duplicates, every request arrives at most once.
//! - When a call ends, its requests lose their call number and its responses vanish, so a retry returns to the same state.
//!   A write to a Redis may be resent once instead.
//! - Timeouts, sleeps and TTLs ignore `max_pause`, `max_delay` and `max_downtime`. Reliable nodes do not crash.
//! - A comparison with a clock reading can have either result.
//!
//! A [`Design`] is a program with its assumptions, and [`Reduction`] lists what keeps its states few. A [`Prover`]
//! searches it in passes with growing [`Bounds`], and yields a [`Proof`], or a [`Suspect`] that counts only if a timed
//! run reproduces it. Start reading at `prover.rs`, and then follow a step through `space.rs`, `moves.rs` and
//! `local.rs`.
//!
//! A state has one interned *site* for each node: its *local* state and its incoming messages. Each layer memoises its
//! transitions, so few of them run a handler. The search is that of [`faultline_check`].
//!
//! # Soundness
//!
//! No reduction hides a state from the invariants, but some add behaviour. A violation that those in
//! [`Reduction::COARSE`] may have caused starts the proof again without them.
//!
//! This is tested, not formally proved (`tests/programs/abstraction.rs`). On examples, cases for each rule and random
//! programs, the abstraction must reach every state of sampled runs with up to six faults, and every state that it sees
//! without its reductions. It must prove no program of the broken corpus (`tests/programs/corpus`), and no broken twin
//! of the correct designs (`tests/programs/fixes`).

mod bounds;
mod clocks;
mod design;
mod ids;
mod local;
mod message;
mod model;
mod moves;
mod obstacle;
mod ordering;
mod prover;
mod replay;
mod site;
mod space;
mod subsumption;
mod table;
mod transactions;
mod urgent;

pub use bounds::{Bounds, Meter};
pub use clocks::uses_time;
pub use design::{Design, Reduction};
pub use prover::{Budget, Proof, Prover, Suspect};
