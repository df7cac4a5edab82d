//! The picture as marks with the classes of `crates/picture/styles/logs.css`.

use super::rows::{Bar, BarStyle, Cell, EntryChange, EntryColour, Row};
use super::{Frame, Handle, Picture, QuorumLine, Turn, VIOLATION_OFFSET, ViolationMarker, bold};
use crate::marks::{Group, Mark, Marks, corners};
use crate::path::Path;
use faultline_sim::show::{EntryState, ServerRole};

/// Epochs cycle through this many colours. After the first cycle they also get a stripe.
const COLOURS: u32 = 4;

/// The CSS class of an epoch's colour.
fn colour_class(colour: EntryColour) -> String {
    match colour {
        EntryColour::Epoch(number) => format!("ink-{}", number.saturating_sub(1) % COLOURS),
        EntryColour::Mixed => "ink-mixed".to_owned(),
    }
}

impl Picture {
    /// A group per server, then one for the indices and quorum lines.
    pub fn marks(&self) -> Vec<Group> {
        let size = self.size();
        let rows = self.rows.iter().enumerate();
        let mut groups: Vec<Group> = rows.map(|(role, row)| self.row(role as u32, row, size)).collect();
        let mut over = Marks::default();
        let (x, epochs) = &self.epochs;
        over.words("index", *x, 16.0, epochs);
        for index in &self.indexes {
            over.words(if index.is_decided { "index decided" } else { "index" }, index.x, 16.0, &index.number);
        }
        for line in &self.combs {
            over.0.push(Mark::Group(quorum_line(line)));
        }
        if let Some(marker) = &self.violation_marker {
            over.0.push(Mark::Group(self.violation_marker(marker)));
        }
        groups.push(over.group(groups.len() as u32, "over".to_owned()));
        groups
    }

    /// The largest font at which every label fits its entry.
    fn size(&self) -> (&'static str, f64) {
        for (class, size) in [("huge", 28.0), ("large", 18.0), ("middle", 15.0)] {
            let mut cells = self.rows.iter().flat_map(|row| &row.bars).flat_map(|bar| &bar.cells);
            if size + 8.0 <= self.frame.height && cells.all(|cell| bold(&cell.words, size) + 7.0 <= cell.width) {
                return (class, size);
            }
        }
        ("least", 13.0)
    }

    fn row(&self, key: u32, row: &Row, size: (&'static str, f64)) -> Group {
        let Frame { height, plate, log, epoch, .. } = self.frame;
        let top = row.top;
        let middle = row.top + height / 2.0;
        let mut marks = Marks::default();
        if matches!(row.place, ServerRole::Leads | ServerRole::Asks) {
            marks.path("plate", |path| {
                path.outline(&corners(0.0, middle - 13.0, plate, 26.0));
            });
        }
        marks.words("name", plate / 2.0, middle + 5.0, &self.names[key as usize]);
        marks.words(format!("epoch {}", colour_class(row.epoch.0)), epoch, middle + 6.0, &row.epoch.1);
        if row.place != ServerRole::Down {
            marks.path("lane", |path| {
                path.stroke((log - 28.0, middle), (log + self.columns.width, middle));
            });
        }

        let last_replaced =
            row.bars.iter().rfind(|bar| matches!(bar.look, BarStyle::Entries(_, EntryState::Conflicting)));
        let last = last_replaced.map(|bar| bar.first);
        let bars = row.bars.iter().map(|bar| Mark::Group(self.bar(row, bar, size, last == Some(bar.first))));
        marks.0.push(Mark::Group(Group { key: 0, class: "strata".to_owned(), marks: bars.collect() }));
        if let Some((x, number)) = &row.end {
            marks.words("end", *x, middle + 5.0, number);
        }
        if let Some(left) = row.lease {
            marks.path("lease", |path| {
                path.outline(&corners(0.0, middle + 16.0, plate * left, 4.0));
            });
            marks.path("track", |path| {
                path.outline(&corners(0.5, middle + 16.5, plate - 1.0, 3.0));
            });
        }
        marks.path("applied", |path| {
            for (from, to, fall) in &row.applied {
                let y = top + height + 3.5 + fall;
                path.stroke((*from, y), (*to, y));
            }
        });
        marks.path("news", |path| {
            for x in &row.change {
                path.outline(&[(x - 5.0, top - 8.0), (x + 5.0, top - 8.0), (*x, top - 1.0)]);
            }
        });
        let role = match row.place {
            ServerRole::Follows => "follows",
            ServerRole::Leads => "leader",
            ServerRole::Asks => "asks",
            ServerRole::Learns => "learns",
            ServerRole::Left => "left",
            ServerRole::Down => "down",
        };
        marks.group(key, format!("server {role}"))
    }

    fn bar(&self, row: &Row, bar: &Bar, (size, letters): (&'static str, f64), is_last_replaced: bool) -> Group {
        let height = self.frame.height;
        let top = row.top + if bar.is_torn { VIOLATION_OFFSET } else { 0.0 };
        let middle = top + height / 2.0;
        let mut marks = Marks::default();
        let BarStyle::Entries(colour, state) = bar.look else {
            marks.path("snapshot", |path| {
                path.outline(&corners(bar.x + 1.0, middle - 5.0, bar.width - 3.0, 10.0));
            });
            return marks.group(bar.first, String::new());
        };
        // The colour has been used by an earlier epoch.
        let has_stripe = matches!(colour, EntryColour::Epoch(number) if number > COLOURS);
        marks.path("item", |path| {
            path.outline(&corners(bar.x + 2.0, top + 1.0, bar.width - 5.0, height - 2.0));
        });
        marks.path("seams", |path| {
            for cell in &bar.cells[1..] {
                path.stroke((cell.x - 0.5, top + 2.0), (cell.x - 0.5, top + height - 2.0));
            }
        });
        if has_stripe {
            marks.path("stripe", |path| {
                path.stroke((bar.x + 4.0, top + 4.5), (bar.x + bar.width - 5.0, top + 4.5));
            });
        }
        marks.path("pleats", |path| {
            for cell in bar.cells.iter().filter(|cell| cell.is_folded) {
                for at in [14.0, 8.0] {
                    let x = cell.x + cell.width - at;
                    path.stroke((x, top + height), (x + 6.0, top));
                }
            }
        });
        for cell in &bar.cells {
            let Cell { x, width, words, is_folded } = cell;
            let middle_x = x + width / 2.0 - if *is_folded { 6.0 } else { 0.5 };
            let fall = if has_stripe { 2.0 } else { 0.0 };
            marks.words(size, middle_x, middle + letters * 0.36 + fall, words);
        }
        if state == EntryState::Conflicting {
            let end = bar.x + bar.width;
            marks.path("strike", |path| {
                path.stroke((bar.x - 2.0, middle), (end + 4.0, middle));
                if is_last_replaced {
                    path.stroke((end, middle - 4.0), (end + 8.0, middle + 4.0));
                    path.stroke((end + 8.0, middle - 4.0), (end, middle + 4.0));
                }
            });
        }
        let state = match state {
            EntryState::Conflicting => "replaced",
            EntryState::InMemory => "memory",
            EntryState::OnDisk => "disk",
            EntryState::Decided => "decided",
        };
        let change = match bar.change {
            EntryChange::None => "",
            EntryChange::Came => " comes",
            EntryChange::Decided => " passes",
        };
        marks.group(bar.first, format!("{} {state}{change}", colour_class(colour)))
    }

    fn violation_marker(&self, marker: &ViolationMarker) -> Group {
        let mut marks = Marks::default();
        marks.path("line", |path| lead(path, marker.x, marker.top, &marker.handle));
        say(&mut marks, &marker.handle);
        marks.group(0, "tear".to_owned())
    }
}

fn quorum_line(quorum_line: &QuorumLine) -> Group {
    let mut marks = Marks::default();
    let first = quorum_line.teeth.first().copied().unwrap_or(0.0);
    let last = quorum_line.teeth.last().copied().unwrap_or(0.0);
    marks.path("casing", |path| {
        path.stroke((quorum_line.x, first), (quorum_line.x, last));
    });
    marks.path("line", |path| lead(path, quorum_line.x, first, &quorum_line.handle));
    marks.path("teeth", |path| {
        for y in &quorum_line.teeth {
            path.circle(quorum_line.x, *y, 5.0);
        }
    });
    say(&mut marks, &quorum_line.handle);
    marks.group(0, if quorum_line.decides { "comb" } else { "comb void" }.to_owned())
}

/// The line down to a label.
fn lead(path: &mut Path, x: f64, top: f64, handle: &Handle) {
    match handle.turn {
        Turn::Right => path.stroke((x, top), (x, handle.y)).line(x + 8.0, handle.y),
        Turn::Left => path.stroke((x, top), (x, handle.y)).line(x - 8.0, handle.y),
        Turn::Under => path.stroke((x, top), (x, handle.y - 8.0)),
    };
}

/// Writes a label, anchored on the side of its line because its exact width is unknown.
fn say(marks: &mut Marks, handle: &Handle) {
    let (side, x) = match handle.turn {
        Turn::Right => ("start", handle.x),
        Turn::Left => ("finish", handle.x + handle.width),
        Turn::Under => ("centre", handle.x + handle.width / 2.0),
    };
    marks.words(format!("says {side}"), x, handle.y + 5.0, &handle.words);
}
