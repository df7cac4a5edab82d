//! Writes the app's file list and version into the service worker: the top-level files and the worker folders. Nearly
//! all have content-hashed names, so they are immutable.

use crate::{Outcome, entries, read, replace_once, save, unreadable};
use faultline_site::PAGE_FOLDERS;
use sha2::{Digest, Sha256};
use std::fs;
use std::path::Path;

const SERVICE_WORKER: &str = "sw.js";
/// Top-level files that are left out of the list: they are cached separately or not used by the app. Only those who make an
/// image download its fonts.
const EXCLUDED: [&str; 8] = [
    SERVICE_WORKER,
    "fault-line.js",
    "faultline.html",
    "image-fonts.css",
    "image-fonts.LICENSE.txt",
    "index.html",
    "manual.css",
    "scriptless.css",
];

pub fn write(folder: &Path) -> Outcome {
    let mut files = Vec::new();
    for (name, path) in entries(folder)? {
        if path.is_dir() && !PAGE_FOLDERS.contains(&name.as_str()) {
            files.extend(entries(&path)?.into_iter().map(|(file, _)| format!("{name}/{file}")));
        } else if path.is_file() && !EXCLUDED.contains(&name.as_str()) {
            files.push(name);
        }
    }
    files.sort();
    let mut version = Sha256::new();
    for file in files.iter().map(String::as_str).chain(["index.html"]) {
        let path = folder.join(file);
        version.update(file);
        version.update(fs::read(&path).map_err(|error| unreadable(&path, &error))?);
    }
    let version: String = version.finalize().iter().take(8).map(|byte| format!("{byte:02x}")).collect();
    let listed: Vec<String> = files.iter().map(|file| format!("\"{file}\"")).collect();
    let script = read(&folder.join(SERVICE_WORKER))?;
    let script = replace_once(&script, "const version = \"\";", &format!("const version = \"{version}\";"))?;
    let script = replace_once(&script, "const files = [];", &format!("const files = [{}];", listed.join(", ")))?;
    save(&folder.join(SERVICE_WORKER), &script)
}
