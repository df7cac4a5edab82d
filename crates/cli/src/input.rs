//! Text input from a file or standard input.

use super::host;
use faultline_export::encoding::decoded_file;

pub(super) const BYTES_MAX: u64 = 1 << 30;

/// The name of an input in error messages.
pub(super) fn display_name(file: &str) -> String {
    if file == "-" { "standard input".to_owned() } else { format!("“{file}”") }
}

/// Reads a file, or standard input for `-`. The encoding is UTF-8 unless a byte-order mark says otherwise, and line
/// endings become `\n`.
pub(super) fn read(file: &str) -> Result<String, String> {
    decoded_file(file, bytes(file)?).map_err(|why| format!("{}{why}", display_name(file)))
}

pub(super) fn bytes(file: &str) -> Result<Vec<u8>, String> {
    at_most(file, BYTES_MAX as u32)?
        .ok_or_else(|| format!("{} cannot be read: it is larger than {BYTES_MAX} bytes", display_name(file)))
}

/// `None` for a larger file, whose rest is not read.
pub(super) fn at_most(file: &str, bytes_max: u32) -> Result<Option<Vec<u8>>, String> {
    let bytes = start(file, bytes_max + 1)?;
    Ok((bytes.len() <= bytes_max as usize).then_some(bytes))
}

/// The first bytes of a file.
pub(super) fn start(file: &str, bytes_max: u32) -> Result<Vec<u8>, String> {
    host::read(file, bytes_max).map_err(|error| format!("{} cannot be read: {error}", display_name(file)))
}
