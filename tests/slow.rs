//! The slow tier: the one test program that is linked with optimised libraries. `cargo test` does not build it.
//!
//! Tests in modules named `release` belong to the release tier. `docs/internals/testing.md` has the commands.

#[path = "support/command.rs"]
mod command;
#[path = "support/lease.rs"]
mod lease;
#[path = "support/puppet.rs"]
mod puppet;
#[path = "support/recording.rs"]
mod recording;
#[path = "support/wild.rs"]
mod wild;

mod catalogue;
mod conformance;
mod engine;
mod exhaustive;
mod programs;
mod searches;
mod sql;
