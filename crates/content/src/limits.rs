//! Compiles `limits.toml`.

use crate::document::{Node, Result, list};
use crate::tree::Tree;

pub fn compile(tree: &Tree) -> Result<String> {
    let mut limits = Vec::new();
    for document in tree.named("limits.toml") {
        for (protocol, table) in document.root().entries()? {
            for (begins, properties) in table.entries()? {
                let properties = list(properties.items()?, Node::literal)?;
                limits.push(format!(
                    "Limit {{ protocol: {protocol:?}, begins: {begins:?}, properties: &[{properties}] }}"
                ));
            }
        }
    }
    Ok(format!("&[{}]", limits.join(", ")))
}
