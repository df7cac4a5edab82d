//! The columns' names, in one row. A name that is too wide for its column wraps, and is then condensed.

use super::strip::{BASELINE_PX, LINE_PX, SMALL_STRONG, STRONG};
use super::{Grid, Strip};
use crate::colour::filled;
use crate::flow::Area;
use crate::svg::{self, Style};
use crate::text_metrics::is_han;
use faultline_figure::outline::Column;

const PADDING_PX: f64 = 4.0;
const GAP_PX: f64 = 3.0;
const BOX_PX_MAX: f64 = 150.0;
/// How much wider than its room a word may be before it is broken. The estimates are for the widest fonts.
const CONDENSED_MAX: f64 = 1.4;
/// The same for names that fit well enough to keep two runs side by side.
const CONDENSED_BESIDE_MAX: f64 = 1.2;

fn style(grid: &Grid) -> Style<'static> {
    if grid.is_narrow { SMALL_STRONG } else { STRONG }
}

/// The parts of a name that stay on one line: `invoice-`, `worker-` and `1`.
fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split_inclusive(|letter| matches!(letter, ' ' | '-' | '_' | '.' | '/') || is_han(letter))
}

/// The least width of a name on two lines.
fn halved_width(name: &str, style: Style) -> f64 {
    let mut least = style.width(name);
    let mut at = 0;
    for word in words(name) {
        at += word.len();
        least = least.min(style.width(name[..at].trim_end()).max(style.width(&name[at..])));
    }
    least
}

fn longest_word(name: &str, style: Style) -> f64 {
    words(name).map(|word| style.width(word.trim_end())).fold(0.0, f64::max)
}

fn whole_width(name: &str, style: Style) -> f64 {
    style.width(name)
}

/// What each column needs for its name: on one line, on two, or else on any number. The last may exceed the room.
pub(super) fn least_widths(grid: &Grid, columns: &[Column]) -> Vec<f64> {
    let mut widths = Vec::new();
    for measure in [whole_width, halved_width, longest_word] {
        widths.clear();
        for column in columns {
            widths.push(measure(column.name.in_language(grid.language), style(grid)) + PADDING_PX + GAP_PX + 0.1);
        }
        if widths.iter().sum::<f64>() <= grid.room() {
            break;
        }
    }
    widths
}

/// Whether the names are easy to read at this width.
pub(super) fn fits(grid: &Grid, columns: &[Column]) -> bool {
    least_widths(grid, columns).iter().sum::<f64>() <= grid.room() * CONDENSED_BESIDE_MAX
}

fn lines(name: &str, style: Style, room: f64) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();
    for word in words(name) {
        if !line.is_empty() && style.width(&line) + style.width(word.trim_end()) > room {
            lines.push(std::mem::take(&mut line).trim_end().to_owned());
        }
        for letter in word.chars() {
            let is_full = style.width(&format!("{line}{letter}")) > room * CONDENSED_MAX;
            if is_full && letter != ' ' && !line.is_empty() {
                lines.push(std::mem::take(&mut line));
            }
            line.push(letter);
        }
    }
    lines.push(line);
    lines
}

pub(super) fn draw(grid: &Grid, columns: &[Column]) -> Strip {
    let style = style(grid);
    let room = |index: usize| grid.width(index) - GAP_PX - PADDING_PX;
    let mut names = Vec::new();
    for (index, column) in columns.iter().enumerate() {
        names.push(lines(column.name.in_language(grid.language), style, room(index)));
    }

    let top = 2.0 * GAP_PX;
    let height = names.iter().map(Vec::len).max().unwrap_or(0) as f64 * LINE_PX + 2.0 * PADDING_PX;
    let mut strip = Strip { height: top + height, ..Strip::default() };
    for (index, lines) in names.iter().enumerate() {
        let widest = lines.iter().map(|line| style.width(line)).fold(0.0, f64::max);
        let width = (grid.width(index) - GAP_PX).min(BOX_PX_MAX.max(widest + 4.0 * PADDING_PX));
        let area = Area { x: grid.place(grid.x(index), width), y: top, width, height };
        let colour = columns[index].colour;
        svg::rect(&mut strip.svg, &filled("card idle", colour), area, 8.0);
        let class = if colour.is_some() { format!("packet {}", style.class) } else { style.class.to_owned() };
        let style = Style { class: &class, ..style };

        let middle = area.x + width / 2.0;
        let mut y = top + (height - lines.len() as f64 * LINE_PX) / 2.0;
        for line in lines {
            let width = style.width(line).min(room(index));
            style.write(&mut strip.svg, (middle, y + BASELINE_PX), line, room(index));
            strip.boxes.push(Area { x: middle - width / 2.0, y, width, height: LINE_PX });
            y += LINE_PX;
        }
    }
    strip
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_wraps_between_its_words_and_loses_no_letter() {
        let wrapped = |name: &str, room: f64| lines(name, SMALL_STRONG, room);
        assert_eq!(wrapped("invoice-worker-1", 80.0), ["invoice-", "worker-1"]);
        assert_eq!(wrapped("Client 1", 80.0), ["Client 1"]);
        assert_eq!(wrapped("订单服务", 30.0), ["订单", "服务"]);

        let name = "InvoiceWorkerWithoutAnyBreak";
        assert_eq!(wrapped(name, 40.0).concat(), name);
        assert!(wrapped(name, 40.0).iter().all(|line| SMALL_STRONG.width(line) <= 40.0 * CONDENSED_MAX));
    }
}
