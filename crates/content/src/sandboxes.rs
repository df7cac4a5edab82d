//! Reads the `[sandbox.<id>]` tables of `scenarios.toml`. A sandbox's ID begins with its protocol's and ends in `-sandbox`.
//!
//! - `title`, `hint`: its name, and what to try. The hint stays on screen if there are no tries, so it must not
//!   describe the current state.
//! - `subjects` (optional): the subjects whose cards and chapters link to it. A subject has at most one sandbox.
//! - `about`, `run`: as for a scenario. `until` is a little after the warm-up.
//!
//! Its other keys are those of any composed figure, in `docs/reference/figures.md`. They need a run, so the family's tests
//! check them. A sandbox has a `grid` with the nodes of all its tries, at most 8, and at most 6 `controls`, the most inviting
//! first. Its first try is of the kind `work`, and every try says what it `shows`.

use crate::document::{Document, Node, Result, kept};
use crate::figure::description;
use crate::scenarios::run;
use crate::tree::Tree;
use faultline_specs::scenario::{SANDBOX_SUFFIX, Sandbox, ScenarioSpec};
use std::collections::BTreeMap;

const OWN_KEYS: [&str; 5] = ["title", "hint", "subjects", "about", "run"];

pub fn read(scenarios: &Document) -> Result<Vec<Sandbox>> {
    scenarios.root().entries_of("sandbox")?.into_iter().map(|(id, node)| sandbox(id, node)).collect()
}

/// The IDs of the sandboxes, by those of their subjects.
pub fn by_subject<'a>(tree: &'a Tree, is_subject: &dyn Fn(&str) -> bool) -> Result<BTreeMap<&'a str, &'static str>> {
    let mut table = BTreeMap::new();
    for document in tree.named("scenarios.toml") {
        for (id, node) in document.root().entries_of("sandbox")? {
            for name in node.items_of("subjects")? {
                let subject = name.str()?;
                if !is_subject(subject) || table.insert(subject, kept(id)).is_some() {
                    return Err(name.error(format!("`{subject}` is no subject, or already has a sandbox")));
                }
            }
        }
    }
    Ok(table)
}

fn sandbox(id: &str, node: Node) -> Result<Sandbox> {
    if !id.ends_with(SANDBOX_SUFFIX) {
        return Err(node.error(format!("a sandbox's ID ends with `{SANDBOX_SUFFIX}`")));
    }

    let spec = ScenarioSpec { question: node.text_of("title")?, answer: node.text_of("hint")?, ..run(id, node)? };
    let lines = description(node, &|key| !OWN_KEYS.contains(&key))?;
    let figure: String = lines.iter().map(|(line, _)| format!("{line}\n")).collect();
    Ok(Sandbox { spec, figure: figure.leak() })
}
