//! File operations whose errors name the file.

use crate::process::Outcome;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::{fs, io};

fn at<T>(path: &Path, result: io::Result<T>) -> Outcome<T> {
    result.map_err(|error| format!("{}: {error}.", path.display()))
}

pub fn read_text(path: &Path) -> Outcome<String> {
    // A checkout on Windows may have CRLF, and the build matches on line ends.
    Ok(at(path, fs::read_to_string(path))?.replace("\r\n", "\n"))
}

pub fn write(path: &Path, content: impl AsRef<[u8]>) -> Outcome {
    at(path, fs::write(path, content))
}

pub fn rename(from: &Path, to: &Path) -> Outcome {
    at(from, fs::rename(from, to))
}

/// Copies a file, or a folder recursively.
pub fn copy(from: &Path, to: &Path) -> Outcome {
    if !from.is_dir() {
        return at(from, fs::copy(from, to)).map(drop);
    }
    at(to, fs::create_dir_all(to))?;
    names(from)?.iter().try_for_each(|name| copy(&from.join(name), &to.join(name)))
}

pub fn remove_folder(folder: &Path) -> Outcome {
    if folder.exists() { at(folder, fs::remove_dir_all(folder)) } else { Ok(()) }
}

pub fn empty_folder(folder: &Path) -> Outcome {
    remove_folder(folder)?;
    at(folder, fs::create_dir_all(folder))
}

/// The names of a folder's entries, sorted.
pub fn names(folder: &Path) -> Outcome<Vec<String>> {
    let entries = at(folder, fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>))?;
    let mut names: Vec<String> = entries.iter().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    Ok(names)
}

/// The file itself, or every file below a folder. What cannot be read is left out.
pub fn walk(path: &Path) -> Vec<PathBuf> {
    match names(path) {
        Ok(names) => names.iter().flat_map(|name| walk(&path.join(name))).collect(),
        Err(_) => path.is_file().then(|| path.to_owned()).into_iter().collect(),
    }
}

/// Sixteen hexadecimal digits that change with the files' content.
pub fn hash(paths: impl IntoIterator<Item = impl AsRef<Path>>) -> Outcome<String> {
    let mut hasher = DefaultHasher::new();
    for path in paths {
        hasher.write(&at(path.as_ref(), fs::read(&path))?);
    }
    Ok(format!("{:016x}", hasher.finish()))
}

/// Replaces text in a file, which must contain it.
pub fn replace(file: &Path, from: &str, to: &str) -> Outcome {
    let text = read_text(file)?;
    if !text.contains(from) {
        return Err(format!("{} does not contain `{from}`.", file.display()));
    }
    write(file, text.replace(from, to))
}
