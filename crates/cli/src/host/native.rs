//! The operating system's files and terminal.

use std::fs::{self, File};
use std::io::{self, IsTerminal, Read, Write};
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

/// Whether standard error is a terminal.
pub fn has_terminal() -> bool {
    io::stderr().is_terminal()
}

pub fn write_to_terminal(text: &str) {
    // A terminal that has gone must not end the command.
    let _ = io::stderr().write_all(text.as_bytes());
}
