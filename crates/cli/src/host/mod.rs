//! The files and the terminal of a command: through the operating system, or through Node.js in the npm package.

#[cfg_attr(target_family = "wasm", path = "node.rs")]
#[cfg_attr(not(target_family = "wasm"), path = "native.rs")]
mod system;

use super::Failure;
use std::path::Path;

pub(super) use system::{HAS_THREADS, has_terminal, read, write_to_terminal};

/// A file or a folder in a folder.
pub(super) struct Entry {
    pub name: String,
    pub path: String,
    /// A symbolic link is none, so that no walk can loop.
    pub is_folder: bool,
}

pub(super) fn write(path: &str, bytes: &[u8]) -> Result<(), Failure> {
    system::write(path, bytes).map_err(|error| Failure::Input(format!("“{path}” cannot be written: {error}")))
}

/// The entries of a folder by name, except hidden ones, such as the `._` file that macOS puts beside each file of an archive.
/// `None` if the path is no folder.
pub(super) fn entries(folder: &str) -> Result<Option<Vec<Entry>>, String> {
    if folder == "-" || !system::is_folder(folder) {
        return Ok(None);
    }
    let mut all = system::entries(folder).map_err(|error| format!("“{folder}” cannot be read: {error}"))?;
    all.retain(|(name, _)| !name.starts_with('.'));
    all.sort();
    let entry =
        |(name, is_folder)| Entry { path: Path::new(folder).join(&name).display().to_string(), name, is_folder };
    Ok(Some(all.into_iter().map(entry).collect()))
}
