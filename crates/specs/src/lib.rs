//! The plain data that content files hold (`docs/internals/content.md`).
//!
//! `faultline-content` reads the files into these types, and `faultline-catalogue` carries them as bytes. Strings borrow from
//! those bytes, and everything lives as long as the program.

pub mod annotation;
pub mod chapter;
pub mod interview;
pub mod program;
pub mod scenario;
pub mod search;
pub mod sources;
pub mod subject;

use serde::{Deserialize, Deserializer};

fn leaked<'de, D: Deserializer<'de>, T: Deserialize<'de>>(deserializer: D) -> Result<&'static [T], D::Error> {
    Ok(Vec::deserialize(deserializer)?.leak())
}
