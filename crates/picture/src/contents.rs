//! What a node holds, as it is drawn on its card: rows, tables, cells and bars, in one or two columns.

use crate::flow::Area;
use crate::flow::cards::value_text;
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use faultline_protocol::card::{Field, FieldValue, LogCell, literal};
use faultline_scenario::run::Scene;
use faultline_sim::show::Panel;
use faultline_sim::show::contents::{Form, Item, Mark, Section};
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text, say};

pub(crate) const ROW_PX: f64 = 18.0;
const TITLE_PX: f64 = 16.0;
const CELLS_PX: f64 = 21.0;
const BAR_PX: f64 = 10.0;
const COLUMN_GAP_PX: f64 = 8.0;
/// The space between a row's edge and its text.
const INSET_PX: f64 = 3.0;
const CELL_PX_MIN: f64 = 18.0;
/// A smaller part of a bar would not show.
const PART_PX_MIN: f64 = 6.0;
/// A longer value is replaced by one of its excerpts.
const VALUE_LETTERS_MAX: usize = 16;

/// How much a card shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Detail {
    /// Of each table. Without any, a card has only its name.
    pub rows: usize,
    /// Of a node without sections: where the fields are all that a run shows, and where other nodes have sections.
    pub fields: usize,
    pub counters: usize,
    pub has_timer: bool,
    /// Whether a status is shown even if it is no cause for alarm.
    pub has_status: bool,
}

impl Detail {
    /// From the most to the least. The counters and the status go before a table does.
    pub const ALL: [Detail; 5] = [
        Detail { rows: 4, fields: 3, counters: 2, has_timer: true, has_status: true },
        Detail { rows: 3, fields: 3, counters: 1, has_timer: true, has_status: true },
        Detail { rows: 3, fields: 3, counters: 0, has_timer: false, has_status: true },
        Detail { rows: 2, fields: 2, counters: 0, has_timer: false, has_status: false },
        Detail::BARE,
    ];
    pub const BARE: Detail = Detail { rows: 0, fields: 0, counters: 0, has_timer: false, has_status: true };
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Contents(Vec<Block>);

#[derive(Clone, Debug, PartialEq)]
struct Block {
    title: Text,
    body: Body,
}

#[derive(Clone, Debug, PartialEq)]
enum Body {
    /// The rows in view, how many fit, and how many others there are.
    Rows(Vec<Item>, usize, usize),
    Cells(Vec<Item>),
    Bar(Vec<(Mark, u32)>),
    /// A row for a time that runs down. Its text is what a still picture has.
    Countdown(Item),
}

/// The sections of a scene's nodes, if it has any.
pub(crate) fn sections(scene: &Scene) -> Option<&[Section]> {
    scene.panels.iter().find_map(|panel| if let Panel::Contents(all) = panel { Some(&all[..]) } else { None })
}

impl Contents {
    /// The node's sections, or else its fields.
    pub fn of(scene: &Scene, node: NodeId, detail: Detail) -> Contents {
        let fields = |count| {
            let all = scene.cards.get(node.index()).into_iter().flat_map(|card| &card.fields);
            all.take(count).map(|field| Block::of_field(field, scene)).collect::<Vec<_>>()
        };
        let own = sections(scene).into_iter().flatten().filter(|section| section.node == node && detail.rows > 0);

        let mut blocks = Vec::new();
        for Section { title, form, .. } in own {
            let body = match form {
                Form::Fields(count) => {
                    blocks.extend(fields((*count).into()));
                    continue;
                }
                Form::Record(items) => Body::Rows(items.clone(), items.len(), 0),
                Form::Table(items, most) => {
                    let slots = detail.rows.min((*most).into());
                    Body::Rows(in_view(items, slots).to_vec(), slots, items.len().saturating_sub(slots))
                }
                Form::Queue(items) => Body::Cells(items.clone()),
                Form::Bar(parts) => Body::Bar(parts.clone()),
            };
            blocks.push(Block { title: title.clone(), body });
        }

        if blocks.is_empty() {
            blocks = fields(if sections(scene).is_some() { detail.counters } else { detail.fields });
        }

        let is_stale = scene.panels.iter().any(|panel| matches!(panel, Panel::Stale(nodes) if nodes.contains(&node)));
        if let Some(Block { body: Body::Rows(items, ..), .. }) = blocks.first_mut().filter(|_| is_stale) {
            for item in items.iter_mut().filter(|item| item.mark != Mark::Wrong) {
                let value = &item.value;
                *item = Item::new(item.key.clone(), say!("{value} (stale)", "{}（旧值）", value.zh), Mark::Wrong);
            }
        }
        Contents(blocks)
    }

    /// The same with a row for the node's timer, unless it has one for a lease.
    pub fn with_countdown(mut self) -> Contents {
        if !self.0.iter().any(|block| matches!(block.body, Body::Countdown(_))) {
            self.0.push(Block { title: Text::NONE, body: Body::Countdown(Item::blank(Text::NONE)) });
        }
        self
    }

    pub fn height(&self, columns: usize) -> f64 {
        let (left, right) = self.0.split_at(self.split(columns));
        height(left).max(height(right))
    }

    /// The first block of the second column. A block without a title stays with the one above it.
    fn split(&self, columns: usize) -> usize {
        let starts = (1..self.0.len()).filter(|index| columns > 1 && self.0[*index].title != Text::NONE);
        let tallest = |index: &usize| height(&self.0[..*index]).max(height(&self.0[*index..])) as u32;
        starts.min_by_key(tallest).unwrap_or(self.0.len())
    }

    /// Each block with its room. Those that do not fit are left out.
    fn placed(&self, area: Area, columns: usize) -> impl Iterator<Item = (&Block, Area)> {
        let split = self.split(columns);
        let width = if split < self.0.len() { (area.width - COLUMN_GAP_PX) / 2.0 } else { area.width };
        let place = move |(index, block)| {
            let (first, x) = if index < split { (0, area.x) } else { (split, area.x + width + COLUMN_GAP_PX) };
            (
                block,
                Area { x, y: area.y + height(&self.0[first..index]), width, height: height(&self.0[index..=index]) },
            )
        };
        self.0.iter().enumerate().map(place).filter(move |(_, own)| own.y + own.height <= area.y + area.height + 0.5)
    }

    /// Where a time that runs down is written.
    pub fn countdown(&self, area: Area, columns: usize) -> Option<Area> {
        self.placed(area, columns).find(|(block, _)| matches!(block.body, Body::Countdown(_))).map(|(_, own)| own)
    }

    pub fn draw(&self, painter: &mut Painter, area: Area, columns: usize) {
        for (block, area) in self.placed(area, columns) {
            painter.block(block, area);
        }
    }

    /// For a screen reader.
    pub fn description(&self, language: Language) -> Vec<String> {
        let item = |item: &Item| [&item.key, &item.value].map(|text| text.in_language(language)).join(" ");
        let block = |block: &Block| {
            let items: Vec<String> = block.items().iter().map(item).collect();
            let words = format!("{} {}", block.title.in_language(language), items.join(", "));
            Some(words.trim().to_owned()).filter(|words| !words.is_empty() && !matches!(block.body, Body::Countdown(_)))
        };
        self.0.iter().filter_map(block).collect()
    }
}

fn height(blocks: &[Block]) -> f64 {
    let body = |body: &Body| match body {
        Body::Rows(_, slots, _) => *slots as f64 * ROW_PX,
        Body::Cells(_) => CELLS_PX,
        Body::Bar(_) => BAR_PX,
        Body::Countdown(_) => ROW_PX,
    };
    blocks.iter().map(|block| body(&block.body) + if block.title == Text::NONE { 0.0 } else { TITLE_PX }).sum()
}

/// The last items, unless an earlier one still waits.
fn in_view(items: &[Item], count: usize) -> &[Item] {
    let last = items.len().saturating_sub(count);
    let first = items[..last].iter().position(|item| item.mark == Mark::Pending).unwrap_or(last);
    &items[first..items.len().min(first + count)]
}

impl Block {
    fn of_field(Field { label, value }: &Field, scene: &Scene) -> Block {
        let item = |text, mark| Item::new(label.clone(), text, mark);
        let row = |text, mark| Body::Rows(vec![item(text, mark)], 1, 0);
        let body = match value {
            FieldValue::Log { cells, .. } => {
                let cell = |cell: &Option<LogCell>| match cell {
                    Some(LogCell { text, is_committed, .. }) => {
                        Item::new(literal(text), Text::NONE, if *is_committed { Mark::Succeeded } else { Mark::Value })
                    }
                    None => Item::new(Text::same("–"), Text::NONE, Mark::Finished),
                };
                return Block { title: label.clone(), body: Body::Cells(cells.iter().map(cell).collect()) };
            }
            FieldValue::Abridged(texts) => {
                let fitting = texts.iter().find(|text| text.en.chars().count() <= VALUE_LETTERS_MAX);
                row(fitting.or(texts.last()).cloned().unwrap_or(Text::NONE), Mark::Plain)
            }
            FieldValue::Lease(_) => Body::Countdown(item(value_text(value, scene.at), Mark::Plain)),
            FieldValue::Wrong(text) => row(text.clone(), Mark::Wrong),
            _ => row(value_text(value, scene.at), Mark::Plain),
        };
        Block { title: Text::NONE, body }
    }

    fn items(&self) -> &[Item] {
        match &self.body {
            Body::Rows(items, ..) | Body::Cells(items) => items,
            Body::Countdown(item) => std::slice::from_ref(item),
            Body::Bar(_) => &[],
        }
    }
}

pub(crate) struct Painter<'a> {
    pub svg: &'a mut String,
    pub language: Language,
    /// What the card had a moment ago. A row that was not there lights up.
    pub before: Option<&'a Contents>,
    /// Whether countdowns are written here, and not animated.
    pub is_still: bool,
}

impl Painter<'_> {
    fn block(&mut self, Block { title, body }: &Block, area: Area) {
        let top = area.y + if *title == Text::NONE { 0.0 } else { TITLE_PX };
        let line = |index: usize| Area { y: top + index as f64 * ROW_PX, height: ROW_PX - 1.0, ..area };
        let hidden = match body {
            Body::Rows(items, slots, hidden) => {
                for index in 0..*slots {
                    match items.get(index) {
                        Some(item) => self.row(title, item, line(index)),
                        None => svg::rect(self.svg, "vacant", line(index), 3.0),
                    }
                }
                *hidden
            }
            Body::Cells(items) => self.cells(title, items, Area { height: CELLS_PX - 2.0, ..line(0) }),
            Body::Bar(parts) => return self.bar(parts, Area { y: top + 1.0, height: BAR_PX - 3.0, ..area }),
            Body::Countdown(item) if self.is_still => return self.row(title, item, line(0)),
            Body::Countdown(_) => return,
        };

        let more = if hidden > 0 { format!("+{hidden}") } else { String::new() };
        let style = Style { class: "key small end", ..Style::KEY };
        let more_px = style.width(&more);
        if *title != Text::NONE {
            let room = area.width - 2.0 * INSET_PX - more_px;
            Style::KEY.write(self.svg, (area.x + INSET_PX, area.y + 12.0), title.in_language(self.language), room);
        }
        if hidden > 0 {
            style.write(self.svg, (area.x + area.width, area.y + 12.0), &more, more_px);
        }
    }

    fn row(&mut self, title: &Text, item: &Item, area: Area) {
        self.tile(title, item, area);
        let [key, value] = [&item.key, &item.value].map(|text| text.in_language(self.language));
        // "last write" and "write" say nearly the same.
        let last_word = key.rsplit_once(' ').map(|(_, last)| last).filter(|last| last.chars().all(char::is_alphabetic));
        write_row(self.svg, area, &[key, last_word.unwrap_or(key)], value, &format!("datum {}", ink(item.mark)));
    }

    /// Returns how many do not fit.
    fn cells(&mut self, title: &Text, items: &[Item], area: Area) -> usize {
        let style = Style { class: "datum small middle", size: 12.0 };
        let needed = |item: &Item| style.width(item.key.in_language(self.language)) + 2.0 * INSET_PX;
        let widest = items.iter().map(needed).fold(CELL_PX_MIN, f64::max);
        let count = (((area.width + 2.0) / (widest + 2.0)) as usize).max(1);
        let pitch = (area.width + 2.0) / count as f64;

        let shown = in_view(items, count);
        for index in 0..count {
            let cell = Area { x: area.x + index as f64 * pitch, width: pitch - 2.0, ..area };
            let Some(item) = shown.get(index) else {
                svg::rect(self.svg, "vacant", cell, 3.0);
                continue;
            };

            self.tile(title, item, cell);
            let style = Style { class: &format!("{} {}", style.class, ink(item.mark)), ..style };
            let point = (cell.x + cell.width / 2.0, cell.y + 13.5);
            style.write(self.svg, point, item.key.in_language(self.language), cell.width - 2.0);
        }
        items.len() - shown.len()
    }

    fn tile(&mut self, title: &Text, item: &Item, area: Area) {
        let tint = match item.mark {
            Mark::Plain => None,
            Mark::Value => Some("value"),
            Mark::Pending => Some("waiting"),
            Mark::Succeeded => Some("effect held"),
            Mark::Finished => Some("idle"),
            Mark::Wrong => Some("wrong"),
        };
        tint.into_iter().for_each(|class| svg::rect(self.svg, class, area, 3.0));

        let has_it = |block: &Block| block.title == *title && block.items().contains(item);
        if self.before.is_some_and(|before| !before.0.iter().any(has_it)) {
            svg::rect(self.svg, "lit", area, 3.0);
        }
    }

    fn bar(&mut self, parts: &[(Mark, u32)], area: Area) {
        svg::rect(self.svg, "idle", area, 2.0);
        let parts = || parts.iter().filter(|(_, amount)| *amount > 0);
        let all: f64 = parts().map(|(_, amount)| f64::from(*amount)).sum();
        let spare = area.width - parts().count() as f64 * PART_PX_MIN;

        let mut x = area.x;
        for (mark, amount) in parts() {
            let width = PART_PX_MIN + spare * f64::from(*amount) / all;
            if *mark != Mark::Plain {
                let class = if *mark == Mark::Pending { "delayed" } else { "lease" };
                svg::rect(self.svg, class, Area { x, width, ..area }, 2.0);
            }
            x += width;
        }
    }
}

fn ink(mark: Mark) -> &'static str {
    match mark {
        Mark::Plain => "",
        Mark::Value => "value",
        Mark::Pending => "waiting",
        Mark::Succeeded => "holds",
        Mark::Finished => "idle",
        Mark::Wrong => "wrong",
    }
}

/// Writes a value at the right, and at the left the first of its keys for which there is room. The two may be condensed.
pub(crate) fn write_row(text: &mut String, area: Area, keys: &[&str], value: &str, class: &str) {
    let style = Style { class: &format!("small end {class}"), size: 12.0 * BOLD };
    let room = area.width - 2.0 * INSET_PX - 4.0;
    let value_px = style.width(value);
    let key = keys.iter().find(|key| Style::KEY.width(key) + value_px < svg::CONDENSED_MAX * room);

    let key_px = key.map_or(0.0, |key| Style::KEY.width(key));
    let key_room = room * key_px / (key_px + value_px).max(1.0);
    if let Some(key) = key {
        Style::KEY.write(text, (area.x + INSET_PX, area.y + 13.0), key, key_room);
    }
    style.write(text, (area.x + area.width - INSET_PX, area.y + 13.0), value, room - key_room.min(key_px));
}
