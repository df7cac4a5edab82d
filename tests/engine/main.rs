//! The simulator's semantics, with one test per rule. `docs/internals/architecture.md` gives the rationale.

#[path = "../support/lease.rs"]
mod lease;
#[path = "../support/puppet.rs"]
mod puppet;
#[path = "../support/wild.rs"]
mod wild;

mod causality;
mod clocks;
mod disks;
mod handlers;
mod network;
mod random;
mod runs;
mod scenes;
mod third;
mod worlds;
