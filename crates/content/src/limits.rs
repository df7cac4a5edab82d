//! Reads `limits.toml`, which says which items of a protocol's *Not modelled* list could change which property's
//! verdict. The page shows them under a search's result.
//!
//! ```toml
//! [kafka-replication]
//! "The page cache" = ["no-loss", "reads-survive"]
//! ```
//!
//! An item is named by the first words of its English text. The tests of `faultline-index` check that exactly one
//! begins so.

use crate::document::{Node, Result, kept, list};
use crate::tree::Tree;
use faultline_specs::sources::Limit;

pub fn read(tree: &Tree) -> Result<Vec<Limit>> {
    let mut limits = Vec::new();
    for document in tree.named("limits.toml") {
        for (protocol, table) in document.root().entries()? {
            for (begins, properties) in table.entries()? {
                let properties = list(properties.items()?, Node::kept)?;
                limits.push(Limit { protocol: kept(protocol), begins: kept(begins), properties });
            }
        }
    }
    Ok(limits)
}
