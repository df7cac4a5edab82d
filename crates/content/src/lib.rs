//! The build step for content: it validates the TOML files beside each protocol and compiles them to Rust constants.
//!
//! `docs/internals/content.md` introduces the files. The module that compiles a file documents its keys:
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
//! A family's build script compiles its own scenarios ([`build_family`]), so a family is recompiled only for its
//! `scenarios.toml`, `annotations.toml`, `program.toml` and `program.py`. Subjects, search words, references and
//! chapters span families, so the crates that hold them need every family's folder ([`build_index`],
//! [`build_chapters`]). Cargo's `links` metadata passes these folders up, which also works between packaged crates.
//!
//! # Validation
//!
//! The build fails on bad syntax, an unknown or missing key, a missing translation, an unknown scenario or subject, an
//! unused suggestion, a chapter answer that lacks one of its `terms`, and a parameter, choice or property that a
//! scenario's protocol lacks. The error has the file and the line.
//!
//! Tests check whatever needs a simulation. A family's tests check its scenarios' faults, ranges, verdicts, annotations
//! and `rests-on`, and those of `faultline-chapters` check a chapter's links, properties and event names.

mod annotations;
mod chapters;
pub mod document;
pub mod figure;
mod index;
mod interview;
mod limits;
mod programs;
mod sandboxes;
mod scenarios;
#[cfg(test)]
mod tests;
mod tree;

use document::{Error, Result};
use std::path::{Path, PathBuf};
use std::{env, fs};
use tree::Tree;

/// The `links` metadata key that passes content folders to dependent build scripts.
const FOLDERS: &str = "CONTENT";

/// The build script of a protocol family: compiles each `src/<protocol>/scenarios.toml`, and the annotations and program beside it,
/// to `<protocol>.rs`.
pub fn build_family() {
    report(|| {
        let tree = Tree::read_family(&own_folder())?;
        for document in tree.named("scenarios.toml") {
            let folder = document.folder();
            let beside = |name| tree.named(name).find(|other| other.folder() == folder);
            let program = beside("program.toml");
            let mut code = scenarios::compile(document, program)?;
            code += &annotations::compile(beside("annotations.toml"), document)?;
            if let Some(program) = program {
                let path = own_folder().join(&folder).join("program.py");
                let source = fs::read_to_string(&path).map_err(|error| Error::in_file(&path, error))?;
                code += &programs::compile(program, &source)?;
            }
            emit(&format!("{folder}.rs"), &code)?;
        }
        publish(&[own_folder()])
    });
}

/// The build script of the catalogue: passes on its own content folder and those of all families.
pub fn build_catalogue() {
    report(|| publish(&[vec![own_folder()], dependency_folders()].concat()));
}

/// Compiles `subjects.rs`, `interview.rs`, `limits.rs`, `topics.rs`, `paragraphs.rs` and `references.rs` from the content of the whole catalogue.
pub fn build_index() {
    report(|| {
        let tree = Tree::read(&dependency_folders())?;
        emit("subjects.rs", &index::subjects(&tree)?)?;
        emit("interview.rs", &interview::compile(&tree)?)?;
        emit("limits.rs", &limits::compile(&tree)?)?;
        emit("topics.rs", &index::topics(&tree)?)?;
        emit("paragraphs.rs", &index::paragraphs(&tree)?)?;
        emit("references.rs", &index::references(&tree)?)
    });
}

/// Compiles `chapters.rs` from the content of the whole catalogue.
pub fn build_chapters() {
    report(|| {
        let tree = Tree::read(&dependency_folders())?;
        emit("chapters.rs", &chapters::compile(&tree)?)
    });
}

fn report(build: impl FnOnce() -> Result<()>) {
    if let Err(error) = build() {
        println!("cargo::error={error}");
    }
}

fn own_folder() -> PathBuf {
    PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default()).join("src")
}

fn dependency_folders() -> Vec<PathBuf> {
    let is_content = |name: &str| name.starts_with("DEP_FAULTLINE_") && name.ends_with(FOLDERS);
    let lists = env::vars_os().filter(|(name, _)| name.to_str().is_some_and(is_content));
    let mut folders: Vec<PathBuf> = lists.flat_map(|(_, list)| env::split_paths(&list).collect::<Vec<_>>()).collect();
    folders.sort();
    folders
}

fn publish(folders: &[PathBuf]) -> Result<()> {
    let list = env::join_paths(folders).map_err(|error| Error::in_file(&own_folder(), error))?;
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::metadata={FOLDERS}={}", list.to_string_lossy());
    Ok(())
}

fn emit(name: &str, code: &str) -> Result<()> {
    let path = Path::new(&env::var_os("OUT_DIR").unwrap_or_default()).join(name);
    fs::write(&path, code).map_err(|error| Error::in_file(&path, error))
}
