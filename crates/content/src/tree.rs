//! All content files under some folders.

use crate::document::{Document, Error, Node, Result};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

const FILES: [&str; 9] = [
    "annotations.toml",
    "contents.toml",
    "interview.toml",
    "limits.toml",
    "program.toml",
    "references.toml",
    "scenarios.toml",
    "search.toml",
    "subjects.toml",
];
const CHAPTER_SUFFIX: &str = ".chapter.toml";
const SOURCE: &str = "program.py";

pub struct Tree {
    documents: Vec<Document>,
    scenarios: BTreeSet<String>,
    /// The programs' sources, by their paths.
    sources: BTreeMap<PathBuf, String>,
}

impl Tree {
    /// Reads all content in and below these folders.
    pub fn read(folders: &[PathBuf]) -> Result<Tree> {
        let mut documents = Vec::new();
        let mut sources = BTreeMap::new();
        for folder in folders {
            for path in files(folder)? {
                let read = || fs::read_to_string(&path).map_err(|error| Error::in_file(&path, error));
                if is_toml(&path) {
                    documents.push(Document::parse(shown(&path), &read()?)?);
                } else if path.ends_with(SOURCE) {
                    sources.insert(shown(&path), read()?);
                }
            }
        }
        Ok(Tree { sources, ..Tree::of(documents)? })
    }

    pub fn of(documents: Vec<Document>) -> Result<Tree> {
        let mut scenarios = BTreeSet::new();
        for document in &documents {
            let name = file_name(document);
            if !FILES.contains(&name) && !name.ends_with(CHAPTER_SUFFIX) {
                let expected = FILES.join(", ");
                return Err(document
                    .root()
                    .error(format!("unknown file; expected {expected} or <id>{CHAPTER_SUFFIX}")));
            }
            for (id, node) in document.root().entries_of("scenario")? {
                if !scenarios.insert(id.to_owned()) {
                    return Err(node.error(format!("another protocol already has a scenario `{id}`")));
                }
            }
        }
        Ok(Tree { documents, scenarios, sources: BTreeMap::new() })
    }

    pub fn named(&self, name: &str) -> impl Iterator<Item = &Document> {
        self.documents.iter().filter(move |document| file_name(document) == name)
    }

    /// Every chapter with its ID.
    pub fn chapters(&self) -> impl Iterator<Item = (&str, Node<'_>)> {
        self.documents.iter().filter_map(|file| Some((file_name(file).strip_suffix(CHAPTER_SUFFIX)?, file.root())))
    }

    /// The source of the program that a `program.toml` describes.
    pub fn source_beside(&self, document: &Document) -> Result<&str> {
        let source = self.sources.get(&document.path.with_file_name(SOURCE));
        source
            .map(String::as_str)
            .ok_or_else(|| document.root().error(format!("there is no {SOURCE} beside this file")))
    }

    /// The groups of the front page.
    pub fn groups(&self) -> Result<Vec<Node<'_>>> {
        self.arrays("contents.toml", "group")
    }

    /// The items of the only array of all files of this name.
    pub fn arrays(&self, file: &str, key: &str) -> Result<Vec<Node<'_>>> {
        let arrays = self.named(file).map(|document| document.root().with_keys(&[key])?.items_of(key));
        Ok(arrays.collect::<Result<Vec<_>>>()?.concat())
    }

    /// The ID of a scenario that exists.
    pub fn scenario(&self, node: Node) -> Result<&'static str> {
        let id = node.str()?;
        if self.scenarios.contains(id) { node.kept() } else { Err(node.error(format!("unknown scenario `{id}`"))) }
    }

    /// A link to a scenario that exists or to a protocol, after which scenarios are named.
    pub fn link(&self, node: Node) -> Result<&'static str> {
        let path = node.str()?.split('?').next().unwrap_or_default();
        let id = path.strip_prefix("1/").ok_or_else(|| node.error("a link begins with `1/`"))?;
        let prefix = format!("{id}-");
        if self.scenarios.contains(id) || self.scenarios.iter().any(|scenario| scenario.starts_with(&prefix)) {
            return node.kept();
        }
        Err(node.error(format!("unknown scenario or protocol `{id}`")))
    }
}

fn file_name(document: &Document) -> &str {
    document.path.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}

/// Errors name a file from the workspace's root, as the compiler's do.
fn shown(path: &Path) -> PathBuf {
    let root = path.ancestors().find(|ancestor| ancestor.ends_with("crates")).and_then(Path::parent);
    root.and_then(|root| path.strip_prefix(root).ok()).unwrap_or(path).to_owned()
}

fn files(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut all = Vec::new();
    for path in entries(folder)? {
        if path.is_dir() {
            all.extend(files(&path)?);
        } else {
            all.push(path);
        }
    }
    Ok(all)
}

fn is_toml(path: &Path) -> bool {
    let is_hidden = path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."));
    !is_hidden && path.extension().is_some_and(|extension| extension == "toml")
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = entries.map_err(|error| Error::in_file(folder, error))?;
    paths.sort();
    Ok(paths)
}
