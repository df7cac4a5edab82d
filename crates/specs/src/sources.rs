//! What a verdict rests on: the sources of `references.toml`, and the limits of a model in `limits.toml`.

use crate::leaked;
use serde::{Deserialize, Serialize};

/// A book, paper, manual or source that texts name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reference {
    /// Its names in citations, in either language. A section, setting or file may follow the name.
    #[serde(deserialize_with = "leaked")]
    pub names: &'static [&'static str],
    pub title: &'static str,
    pub address: &'static str,
}

/// An entry of a protocol's "Not modelled" list.
#[derive(Serialize, Deserialize)]
pub struct Limit {
    pub protocol: &'static str,
    /// The first words of its English text.
    pub begins: &'static str,
    #[serde(deserialize_with = "leaked")]
    pub properties: &'static [&'static str],
}
