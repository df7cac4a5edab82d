//! Compiles the `[sandbox.<id>]` tables of `scenarios.toml`. A sandbox's ID begins with its protocol's and ends in `-sandbox`.
//!
//! - `title`, `hint`: its name, and what to try. The hint stays on screen if there are no tries, so it must not
//!   describe the current state.
//! - `subjects` (optional): the subjects whose cards and chapters link to it. A subject has at most one sandbox.
//! - `about`, `run`: as for a scenario. `until` is a little after the warm-up.
//!
//! Its other keys are those of any composed figure, in `docs/reference/figures.md`. They need a run, so the family's tests
//! check them. A sandbox has a `grid` with the nodes of all its tries, at most 8, and at most 6 `controls`, the most inviting
//! first. Its first try is of the kind `work`, and every try says what it `shows`.

use crate::document::{Node, Result, list};
use crate::figure::description;
use crate::scenarios::Compiler;
use crate::tree::Tree;
use std::collections::BTreeMap;

const OWN_KEYS: [&str; 5] = ["title", "hint", "subjects", "about", "run"];

pub fn compile(root: Node, compiler: &mut Compiler) -> Result<String> {
    let all = list(root.entries_of("sandbox")?, |(id, node)| sandbox(id, node, compiler))?;
    Ok(format!("pub static SANDBOXES: &[Sandbox] = &[{all}];\n"))
}

/// The table from subjects to their sandboxes.
pub fn by_subject(tree: &Tree, is_subject: &dyn Fn(&str) -> bool) -> Result<String> {
    let mut table = BTreeMap::new();
    for document in tree.named("scenarios.toml") {
        for (id, node) in document.root().entries_of("sandbox")? {
            for name in node.items_of("subjects")? {
                let subject = name.str()?;
                if !is_subject(subject) || table.insert(subject, id).is_some() {
                    return Err(name.error(format!("`{subject}` is no subject, or already has a sandbox")));
                }
            }
        }
    }
    Ok(format!("const SANDBOXES: &[(&str, &str)] = &{:?};", Vec::from_iter(table)))
}

fn sandbox(id: &str, node: Node, compiler: &mut Compiler) -> Result<String> {
    if !id.ends_with("-sandbox") {
        return Err(node.error("a sandbox's ID ends with `-sandbox`"));
    }

    let title = node.get("title")?.text()?;
    let hint = node.get("hint")?.text()?;
    let about = compiler.property(node.get("about")?.str()?, node.get("about")?);
    let run = compiler.run(node.optional("run").map_or(Ok(Vec::new()), Node::query)?)?;
    let spec = format!(
        "ScenarioSpec {{ id: {id:?}, question: {title}, answer: {hint}, about: {about}, {run} \
         rests_on: None, suggestions: &[], expected: Expectations::of(&[]) }}"
    );

    let lines = description(node, &|key| !OWN_KEYS.contains(&key))?;
    let figure: String = lines.iter().map(|(line, _)| format!("{line}\n")).collect();
    Ok(format!("Sandbox {{ spec: {spec}, figure: {figure:?} }}"))
}
