//! Reads the TOML files beside each protocol into the types of `faultline-specs`, and validates them.
//!
//! `docs/internals/content.md` introduces the files. The module that reads a file documents its keys:
//!
//! | File | Module |
//! | --- | --- |
//! | `scenarios.toml` | `scenarios`, and `sandboxes` with its `tries` |
//! | `annotations.toml` | `annotations`; [`figure`] reads the keys, also for the command line |
//! | `program.toml` | `programs` |
//! | `contents.toml`, `subjects.toml`, `search.toml`, `references.toml` | `index` |
//! | `interview.toml` | `interview` |
//! | `limits.toml` | `limits` |
//! | `<id>.chapter.toml` | `chapters` |
//!
//! A *text* is a table with `en` and `zh`, and a *query* is what follows the `?` of a link.
//!
//! The catalogue's build script packs all of them ([`pack_catalogue`]). Cargo's `links` metadata tells it each family's folder,
//! which also works between packaged crates. A family's tests read its files when they run ([`ProtocolContent`]).
//!
//! # Validation
//!
//! The build fails on bad syntax, an unknown or missing key, a missing translation, an unknown scenario or subject, an
//! unused suggestion, and a chapter answer that lacks one of its `terms`. The error has the file and the line.
//!
//! Tests check whatever needs the protocol. A family's tests check its scenarios' parameters, faults, verdicts, annotations
//! and `rests-on`, and those of `faultline-chapters` check a chapter's links, properties and event names.

mod annotations;
mod chapters;
pub mod document;
pub mod figure;
mod index;
mod interview;
mod limits;
mod pack;
mod programs;
mod protocol;
mod sandboxes;
mod scenarios;
#[cfg(test)]
mod tests;
mod tree;

pub use pack::pack_catalogue;
pub use protocol::ProtocolContent;
