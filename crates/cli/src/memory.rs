//! The resident memory of this process, where the OS reports it.

use std::fs;

/// A measurement of peak memory.
pub(super) struct Memory;

impl Memory {
    /// Starts a measurement, resetting the peak if the OS allows it.
    pub fn watch() -> Memory {
        // Writing 5 resets the peak on Linux. If that fails, the peak covers the whole life of the process.
        let _ = fs::write("/proc/self/clear_refs", "5");
        Memory
    }

    pub fn peak_bytes(&self) -> Option<u64> {
        status_bytes("VmHWM:")
    }
}

/// A field of `/proc/self/status`, in bytes.
pub(super) fn status_bytes(line: &str) -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|other| other.strip_prefix(line))?;
    let kilobytes: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    Some(kilobytes * 1024)
}
