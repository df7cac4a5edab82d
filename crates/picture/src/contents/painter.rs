//! Draws what a node holds. An item has its owner's colour, red if it is wrong, and otherwise none.

use super::{BAR_PX, Block, Body, CELLS_PX, Contents, Entry, ROW_PX, Tie, in_view};
use crate::card;
use crate::colour::{filled, stroked};
use crate::flow::Area;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use faultline_figure::ownership::Colour;
use faultline_sim::show::contents::{Item, Mark};
use faultline_text::{Language, Text};

/// The space between a row's edge and its text.
const INSET_PX: f64 = 4.0;
const BASELINE_PX: f64 = 13.0;
const PADLOCK_PX: f64 = 17.0;
/// A smaller part of a bar would not show.
const PART_PX_MIN: f64 = 6.0;

const VALUE: Style = Style { class: "datum small end", size: 12.0 * BOLD };
const CENTRED: Style = Style { class: "datum small middle", ..VALUE };

pub(crate) struct Painter<'a> {
    pub svg: &'a mut String,
    pub language: Language,
    /// What the node had a moment ago. A row that was not there lights up.
    pub before: Option<&'a Contents>,
    /// Whether leases are written here, and not animated.
    pub is_still: bool,
    /// Whether a row has the width of its node, or only that of its words. They are then at its left, or in its middle.
    pub alignment: Alignment,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Alignment {
    Justified,
    Left,
    Centre,
}

impl Painter<'_> {
    pub(super) fn block(&mut self, block: &Block, area: Area) {
        let row = Area { y: area.y + block.title_px(), height: ROW_PX - 1.0, ..area };
        let hidden = match &block.body {
            Body::Rows(_, hidden) => {
                self.rows(block, row);
                *hidden
            }
            Body::Cells => self.cells(block, Area { y: row.y + 1.0, height: CELLS_PX - 3.0, ..row }),
            Body::Bar(parts) => return self.bar(parts, Area { y: row.y + 1.0, height: BAR_PX - 3.0, ..area }),
            Body::Lease(_) if self.is_still => return self.rows(block, row),
            Body::Lease(_) | Body::Requests => return,
        };
        let is_remark = block.body == Body::Rows(0, 0);
        if block.title != Text::NONE && (is_remark || block.entries.iter().any(has_value)) {
            self.title(block, hidden, area);
        }
    }

    fn title(&mut self, block: &Block, hidden: usize, area: Area) {
        let title = block.title.in_language(self.language);
        let baseline = area.y + 12.0;
        let more = if hidden > 0 { format!("+{hidden}") } else { String::new() };
        let style = Style { class: "key small end", ..Style::KEY };
        let room = area.width - 2.0 * INSET_PX - style.width(&more);

        // A title without rows is a remark about the node.
        if block.body == Body::Rows(0, 0) || self.alignment == Alignment::Centre {
            let style = Style { class: "key small middle", ..Style::KEY };
            style.write(self.svg, (area.x + area.width / 2.0, baseline), title, room);
        } else {
            Style::KEY.write(self.svg, (area.x + INSET_PX, baseline), title, room);
        }
        if hidden > 0 {
            style.write(self.svg, (area.x + area.width, baseline), &more, style.width(&more));
        }
    }

    fn rows(&mut self, block: &Block, mut area: Area) {
        for entry in block.entries.iter().filter(|entry| has_value(entry)) {
            let own = self.fitted(&entry.item, area);
            if self.alignment != Alignment::Justified {
                svg::rect(self.svg, "ground", own, 4.0);
            }
            self.row(&block.title, entry, own);
            area.y += ROW_PX;
        }
    }

    fn fitted(&self, item: &Item, area: Area) -> Area {
        let words =
            Style::KEY.width(item.key.in_language(self.language)) + VALUE.width(item.value.in_language(self.language));
        let width = (words + 3.0 * INSET_PX).min(area.width);
        match self.alignment {
            Alignment::Justified => area,
            Alignment::Left => Area { width, ..area },
            Alignment::Centre => Area { x: area.x + (area.width - width) / 2.0, width, ..area },
        }
    }

    fn row(&mut self, title: &Text, Entry { item, owner }: &Entry, area: Area) {
        let key = item.key.in_language(self.language);
        let value = item.value.in_language(self.language);
        match *owner {
            _ if item.mark == Mark::Held => return self.lock(value, owner.map(|(colour, _)| colour), area),
            Some((colour, Tie::Holds)) => return self.lock(value, Some(colour), area),
            Some((colour, Tie::Names)) => return self.name(key, value, colour, area),
            Some((colour, Tie::Lost)) => return self.lost(value, colour, area),
            Some((colour, Tie::Wrote)) => {
                svg::rect(self.svg, &filled("tint", Some(colour)), area, 4.0);
                svg::rect(self.svg, &filled("mark", Some(colour)), Area { width: 2.5, ..area }, 1.0);
            }
            None if item.mark == Mark::Wrong => svg::rect(self.svg, "wrong", area, 4.0),
            None if item.mark != Mark::Plain => svg::rect(self.svg, "idle", area, 4.0),
            None => {}
        }
        self.light(title, item, area);

        let value = Style { class: &format!("{} {}", VALUE.class, ink(item.mark)), ..VALUE };
        let value_px = self.key(key, value.width(item.value.in_language(self.language)), area);
        value.write(
            self.svg,
            (area.x + area.width - INSET_PX, area.y + BASELINE_PX),
            item.value.in_language(self.language),
            value_px,
        );
    }

    /// Writes as much of a key as fits beside a value of this width, and returns the room for the value.
    fn key(&mut self, key: &str, value_px: f64, area: Area) -> f64 {
        let room = area.width - 3.0 * INSET_PX;
        // "last write" and "write" say nearly the same.
        let last_word = key.rsplit_once(' ').map(|(_, last)| last).filter(|last| last.chars().all(char::is_alphabetic));
        let mut keys = [key].into_iter().chain(last_word);
        let Some(key) = keys.find(|key| Style::KEY.width(key) + value_px < svg::CONDENSED_MAX * room) else {
            return room;
        };

        let key_px = Style::KEY.width(key);
        let key_room = room * key_px / (key_px + value_px).max(1.0);
        Style::KEY.write(self.svg, (area.x + INSET_PX + 1.0, area.y + BASELINE_PX), key, key_room);
        room - key_room.min(key_px)
    }

    fn lock(&mut self, holder: &str, colour: Option<Colour>, area: Area) {
        let style = Style { class: &filled("name", colour), ..Style::NAME };
        let width = style.width(holder).min(area.width - PADLOCK_PX);
        let left = area.x + (area.width - width - PADLOCK_PX) / 2.0;
        let classes = [&*filled("mark", colour), &*stroked("shackle", colour)];
        card::padlock(self.svg, (left + 6.0, area.y + 8.5), classes);
        style.write(self.svg, (left + PADLOCK_PX, area.y + BASELINE_PX + 1.0), holder, width);
    }

    fn name(&mut self, key: &str, name: &str, colour: Colour, area: Area) {
        let wanted = CENTRED.width(name) + 2.0 * INSET_PX;
        let width = self.key(key, wanted, area).min(wanted) + INSET_PX;
        let chip = Area { x: area.x + area.width - width, width, ..area };
        svg::rect(self.svg, &filled("mark", Some(colour)), chip, chip.height / 2.0);

        let style = Style { class: "datum small middle packet", ..CENTRED };
        style.write(self.svg, (chip.x + width / 2.0, area.y + BASELINE_PX), name, width - 2.0 * INSET_PX);
    }

    fn lost(&mut self, value: &str, colour: Colour, area: Area) {
        let label = Text::new("lost", "已丢失");
        let width = self.key(label.in_language(self.language), VALUE.width(value), area).min(VALUE.width(value));
        let right = area.x + area.width - INSET_PX;
        let style = Style { class: &filled(CENTRED.class, Some(colour)), ..CENTRED };
        style.write(self.svg, (right - width / 2.0, area.y + BASELINE_PX), value, width);

        let mut line = Path::default();
        line.stroke((right - width, area.y + 9.0), (right, area.y + 9.0));
        svg::path(self.svg, &stroked("struck", Some(colour)), line);
    }

    /// Returns how many do not fit.
    fn cells(&mut self, block: &Block, area: Area) -> usize {
        let mut width = area.height;
        for entry in &block.entries {
            width = width.max(CENTRED.width(entry.item.key.in_language(self.language)) + 2.0 * INSET_PX);
        }
        let width = width.min(area.width);
        let count = (((area.width + 2.0) / (width + 2.0)) as usize).max(1);

        let shown = in_view(&block.entries, count, |entry| entry.item.mark);
        let mut cell = Area { width, ..area };
        for Entry { item, owner } in shown {
            let colour = owner.map(|(colour, _)| colour);
            let (shape, words) = match (item.mark, colour) {
                (Mark::Wrong, _) => ("wrong".to_owned(), "wrong".to_owned()),
                (Mark::Finished, Some(_)) => (stroked("hollow", colour), filled("", colour)),
                (_, Some(_)) => (filled("mark", colour), "packet".to_owned()),
                (mark, None) => ("idle".to_owned(), ink(mark).to_owned()),
            };
            svg::rect(self.svg, &shape, cell, cell.height / 2.0);

            let style = Style { class: &format!("{} {}", CENTRED.class, words.trim()), ..CENTRED };
            style.write(
                self.svg,
                (cell.x + width / 2.0, cell.y + 13.7),
                item.key.in_language(self.language),
                width - 4.0,
            );
            cell.x += width + 2.0;
        }
        block.entries.len() - shown.len()
    }

    fn light(&mut self, title: &Text, item: &Item, area: Area) {
        if self.before.is_some_and(|before| !before.find(title, &item.key).any(|known| known == item)) {
            svg::rect(self.svg, "lit", area, 4.0);
        }
    }

    fn bar(&mut self, parts: &[(Mark, u32)], area: Area) {
        svg::rect(self.svg, "idle", area, 2.0);
        let parts = parts.iter().filter(|(_, amount)| *amount > 0);
        let all: f64 = parts.clone().map(|(_, amount)| f64::from(*amount)).sum();
        let spare = area.width - parts.clone().count() as f64 * PART_PX_MIN;

        let mut x = area.x;
        for (mark, amount) in parts {
            let width = PART_PX_MIN + spare * f64::from(*amount) / all;
            if *mark != Mark::Plain {
                let class = if *mark == Mark::Pending { "aborts" } else { "responds" };
                svg::rect(self.svg, class, Area { x, width, ..area }, 2.0);
            }
            x += width;
        }
    }
}

fn has_value(Entry { item, .. }: &Entry) -> bool {
    *item != Item::blank(item.key.clone())
}

fn ink(mark: Mark) -> &'static str {
    match mark {
        Mark::Plain | Mark::Value | Mark::Succeeded | Mark::Held => "",
        Mark::Pending => "waiting",
        Mark::Finished => "idle",
        Mark::Wrong => "wrong",
    }
}
