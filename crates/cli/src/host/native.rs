//! The operating system's files.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

pub const HAS_THREADS: bool = true;

/// At most this many bytes of a file, or of standard input for `-`.
pub fn read(path: &str, bytes_max: u32) -> io::Result<Vec<u8>> {
    let source: Box<dyn Read> = if path == "-" { Box::new(io::stdin().lock()) } else { Box::new(File::open(path)?) };
    let mut bytes = Vec::new();
    source.take(bytes_max.into()).read_to_end(&mut bytes)?;
    Ok(bytes)
}

pub fn write(path: &str, bytes: &[u8]) -> io::Result<()> {
    fs::write(path, bytes)
}

pub fn is_folder(path: &str) -> bool {
    Path::new(path).is_dir()
}

/// Each name, and whether it is a folder.
pub fn entries(folder: &str) -> io::Result<Vec<(String, bool)>> {
    let described =
        |entry: fs::DirEntry| Ok((entry.file_name().to_string_lossy().into_owned(), entry.file_type()?.is_dir()));
    fs::read_dir(folder)?.map(|entry| described(entry?)).collect()
}
