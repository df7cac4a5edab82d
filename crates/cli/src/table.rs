//! Plain-text tables.

use std::fmt::Alignment;
use std::io::{self, Write};
use textwrap::core::display_width;

/// Writes columns two spaces apart, each as wide as its widest cell. The first column is always aligned left.
pub(super) fn write_table(lines: &[Vec<String>], alignment: Alignment, out: &mut dyn Write) -> io::Result<()> {
    let width = |column: usize| lines.iter().filter_map(|line| Some(display_width(line.get(column)?))).max();
    let widths: Vec<usize> = (0..).map_while(width).collect();
    for line in lines {
        let padded = line.iter().enumerate().map(|(column, text)| {
            let padding = " ".repeat(widths[column] - display_width(text));
            match alignment {
                Alignment::Right if column > 0 => format!("{padding}{text}  "),
                _ => format!("{text}{padding}  "),
            }
        });
        writeln!(out, "{}", padded.collect::<String>().trim_end())?;
    }
    Ok(())
}
