//! Plain-text tables.

use std::fmt::Alignment;
use std::io::{self, Write};

/// Writes columns two spaces apart, each as wide as its widest cell. The first column is always aligned left.
pub(super) fn write_table(lines: &[Vec<String>], alignment: Alignment, out: &mut dyn Write) -> io::Result<()> {
    let width = |column: usize| lines.iter().filter_map(|line| Some(line.get(column)?.chars().count())).max();
    for line in lines {
        let padded = line.iter().enumerate().map(|(column, text)| match (alignment, width(column).unwrap_or(0)) {
            (Alignment::Right, width) if column > 0 => format!("{text:>width$}  "),
            (_, width) => format!("{text:<width$}  "),
        });
        writeln!(out, "{}", padded.collect::<String>().trim_end())?;
    }
    Ok(())
}
