//! The simulator's semantics, with one test per rule. `docs/reference/simulation.md` states them.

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
