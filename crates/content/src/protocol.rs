//! The content in one protocol's folder.

use crate::document::{Document, Error, Result};
use crate::tree::Tree;
use crate::{annotations, programs, sandboxes, scenarios};
use faultline_specs::annotation::{Annotation, Figure};
use faultline_specs::program::Description;
use faultline_specs::scenario::{Sandbox, ScenarioSpec};
use std::path::Path;

pub struct ProtocolContent {
    pub scenarios: Vec<ScenarioSpec>,
    pub sandboxes: Vec<Sandbox>,
    pub annotations: Vec<(&'static str, Figure)>,
    /// Only a program has one.
    pub description: Option<Description>,
}

impl ProtocolContent {
    pub fn in_folder(folder: &Path) -> Result<ProtocolContent> {
        let tree = Tree::read(&[folder.to_owned()])?;
        let scenarios = tree.named("scenarios.toml").next();
        ProtocolContent::read(&tree, scenarios.ok_or_else(|| Error::in_file(folder, "there is no scenarios.toml"))?)
    }

    /// Reads a `scenarios.toml` and the files beside it.
    pub(crate) fn read(tree: &Tree, scenarios: &Document) -> Result<ProtocolContent> {
        let beside = |name| tree.named(name).find(|other| other.path.parent() == scenarios.path.parent());
        let description = |program| programs::read(program, tree.source_beside(program)?);
        Ok(ProtocolContent {
            scenarios: scenarios::read(scenarios)?,
            sandboxes: sandboxes::read(scenarios)?,
            annotations: annotations::read(beside("annotations.toml"), scenarios)?,
            description: beside("program.toml").map(description).transpose()?,
        })
    }

    /// Removes what only the command line and the tests read.
    pub(crate) fn remove_expectations(&mut self) {
        for scenario in &mut self.scenarios {
            scenario.expected = &[];
        }
        for (_, figure) in &mut self.annotations {
            *figure = figure.annotations().iter().filter(|it| !matches!(it, Annotation::Digest(_))).cloned().collect();
        }
    }
}
