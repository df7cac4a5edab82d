//! The catalogue's build script.

use crate::document::{Error, Result};
use crate::protocol::ProtocolContent;
use crate::tree::Tree;
use crate::{chapters, index, interview, limits};
use serde::Serialize;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Writes the content of the catalogue and of all families into `OUT_DIR`, in the files that the catalogue includes.
pub fn pack_catalogue() {
    if let Err(error) = pack() {
        println!("cargo::error={error}");
    }
}

fn pack() -> Result<()> {
    let folders = content_folders();
    for folder in &folders {
        println!("cargo::rerun-if-changed={}", folder.display());
    }

    let tree = Tree::read(&folders)?;
    emit("groups", &index::groups(&tree)?)?;
    emit("parts", &interview::parts(&tree)?)?;
    emit("all_stops", &interview::stops(&tree)?)?;
    emit("topics", &index::topics(&tree)?)?;
    emit("paragraphs", &index::paragraphs(&tree)?)?;
    emit("references", &index::references(&tree)?)?;
    emit("limits", &limits::read(&tree)?)?;
    emit("chapters", &chapters::read(&tree)?)?;

    let is_for_page = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm")
        && env::var_os("CARGO_FEATURE_EXPECTATIONS").is_none();
    let mut names = String::new();
    for scenarios in tree.named("scenarios.toml") {
        let mut content = ProtocolContent::read(&tree, scenarios)?;
        if is_for_page {
            content.remove_expectations();
        }

        let folder = scenarios.folder();
        if names.contains(&format!("{folder:?}")) {
            return Err(scenarios.root().error(format!("another family has a folder `{folder}` too; rename one")));
        }
        emit(&format!("{folder}.scenarios"), &content.scenarios)?;
        emit(&format!("{folder}.sandboxes"), &content.sandboxes)?;
        emit(&format!("{folder}.annotations"), &content.annotations)?;
        emit(&format!("{folder}.description"), &content.description)?;
        names += &format!("{folder:?} ");
    }
    write("folders.rs", format!("files!({names})").as_bytes())
}

fn content_folders() -> Vec<PathBuf> {
    let mut folders = vec![Path::new(&env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default()).join("src")];
    for (name, folder) in env::vars_os() {
        if name.to_str().is_some_and(|name| name.starts_with("DEP_FAULTLINE_") && name.ends_with("_CONTENT")) {
            folders.push(folder.into());
        }
    }
    folders.sort();
    folders
}

fn emit(name: &str, value: &impl Serialize) -> Result<()> {
    write(name, &postcard::to_allocvec(value).map_err(|error| Error::in_file(name.as_ref(), error))?)
}

fn write(name: &str, bytes: &[u8]) -> Result<()> {
    let path = Path::new(&env::var_os("OUT_DIR").unwrap_or_default()).join(name);
    fs::write(&path, bytes).map_err(|error| Error::in_file(&path, error))
}
