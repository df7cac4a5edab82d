//! The content of a family's protocols, read from the checkout when a test runs.

use faultline_content::ProtocolContent;
use faultline_protocol::Protocol;
use faultline_protocol::annotation::AnnotationTable;
use faultline_protocol::content::{Folder, Library, Stocked};
use faultline_protocol::definition::Definition;
use faultline_protocol::scenario::{Sandbox, ScenarioSpec};
use faultline_specs::program::Description;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

pub struct SourceFiles;

/// A definition with its content.
pub const fn stocked<D: Definition + Folder + 'static>() -> &'static dyn Protocol {
    &Stocked::<D, SourceFiles>::PROTOCOL
}

impl Library for SourceFiles {
    fn scenarios<F: Folder>() -> &'static [ScenarioSpec] {
        &content(F::NAME).scenarios
    }

    fn sandboxes<F: Folder>() -> &'static [Sandbox] {
        &content(F::NAME).sandboxes
    }

    fn annotations<F: Folder>() -> AnnotationTable {
        &content(F::NAME).annotations
    }

    fn description<F: Folder>() -> &'static Description {
        content(F::NAME).description.as_ref().expect("a program has a program.toml")
    }
}

fn content(folder: &'static str) -> &'static ProtocolContent {
    static READ: Mutex<BTreeMap<&str, &ProtocolContent>> = Mutex::new(BTreeMap::new());
    READ.lock().unwrap_or_else(PoisonError::into_inner).entry(folder).or_insert_with(|| {
        let families = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("protocols").read_dir().unwrap();
        let mut paths = families.map(|family| family.unwrap().path().join("src").join(folder));
        let path = paths.find(|path| path.is_dir()).unwrap_or_else(|| panic!("no family has the folder {folder}"));
        Box::leak(Box::new(ProtocolContent::in_folder(&path).unwrap_or_else(|error| panic!("{error}"))))
    })
}
