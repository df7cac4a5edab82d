//! What a node holds: rows, tables, cells, bars and queued requests, in one or two columns. [`painter`] draws them.

mod painter;

pub(crate) use painter::{Alignment, Painter};

use crate::flow::Area;
use crate::flow::cards::value_text;
use faultline_figure::ownership::Colour;
use faultline_protocol::card::{Field, FieldValue, Icon, LogCell, literal};
use faultline_scenario::run::Scene;
use faultline_sim::show::contents::{Form, Item, Mark, Section};
use faultline_sim::show::{Lease, Panel};
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text, say};

pub(crate) const ROW_PX: f64 = 19.0;
const TITLE_PX: f64 = 16.0;
const CELLS_PX: f64 = 22.0;
const BAR_PX: f64 = 10.0;
const COLUMN_GAP_PX: f64 = 8.0;
/// A longer value is replaced by one of its excerpts.
const VALUE_LETTERS_MAX: usize = 16;

/// How much a node shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Detail {
    /// Of each table. Without any, a node has only its name.
    pub rows: usize,
    /// Of a node without sections: where the fields are all that a run shows, and where other nodes have sections.
    pub fields: usize,
    pub counters: usize,
}

impl Detail {
    /// From the most to the least.
    pub const ALL: [Detail; 5] = [
        Detail { rows: 3, fields: 3, counters: 1 },
        Detail { rows: 2, fields: 3, counters: 0 },
        Detail { rows: 2, fields: 2, counters: 0 },
        Detail { rows: 1, fields: 2, counters: 0 },
        Detail { rows: 0, fields: 0, counters: 0 },
    ];
    /// Every row, however many there are.
    pub const WHOLE: Detail = Detail { rows: usize::MAX, fields: usize::MAX, counters: usize::MAX };
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Contents {
    blocks: Vec<Block>,
    /// The rows of the fields that have no value now. They are not drawn, but keep their room.
    spare_rows: usize,
}

#[derive(Clone, Debug, PartialEq)]
struct Block {
    title: Text,
    body: Body,
    entries: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq)]
enum Body {
    /// How many rows fit, and how many others there are.
    Rows(usize, usize),
    Cells,
    /// Under load: the requests in service and those that wait. Each is a dot of its own.
    Requests,
    Bar(Vec<(Mark, u32)>),
    /// A row for a time that runs down. Its entry is what a still picture has.
    Lease(Lease),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Entry {
    pub item: Item,
    pub owner: Option<(Colour, Tie)>,
}

/// What ties an item to its owner.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Tie {
    /// The owner has written it, or it is about the owner.
    Wrote,
    /// Its value is the owner's name.
    Names,
    /// The same for a lock.
    Holds,
    /// It was the owner's value, until the wrong one above it replaced it.
    Lost,
}

/// The sections of a scene's nodes, if it has any.
pub(crate) fn sections(scene: &Scene) -> Option<&[Section]> {
    scene.panels.iter().find_map(|panel| if let Panel::Contents(all) = panel { Some(&all[..]) } else { None })
}

/// The labels of a node's fields and tables that make a program's invariant false.
pub(crate) fn blamed(scene: &Scene, node: NodeId) -> Vec<&Text> {
    let Some(Panel::Program(marks)) = scene.panels.first() else { return Vec::new() };
    marks.blamed.iter().filter(|(own, _)| *own == node).map(|(_, label)| label).collect()
}

/// Whether a scene is about a lock, which its holder wears as a padlock.
pub(crate) fn has_lock(scene: &Scene) -> bool {
    scene.panels.iter().any(|panel| matches!(panel, Panel::Queue(_)))
}

impl Contents {
    /// The node's sections, or else its fields.
    pub fn of(scene: &Scene, node: NodeId, detail: Detail) -> Contents {
        let mut contents = Contents { blocks: Vec::new(), spare_rows: 0 };
        // Where room is scarcest, the data counts more than what a coordinator notes about it.
        let is_router =
            scene.cards.get(node.index()).is_some_and(|card| matches!(card.icon, Icon::Coordinator | Icon::Balancer));
        if is_router && detail.rows == 1 && sections(scene).is_some() {
            return contents;
        }

        let mut has_section = false;
        for section in sections(scene).into_iter().flatten().filter(|it| it.node == node && detail.rows > 0) {
            has_section = true;
            let (body, items) = match &section.form {
                Form::Fields(count) => {
                    contents.add_fields(scene, node, (*count).into(), (*count).into());
                    continue;
                }
                Form::Lease(lease) => {
                    let field = Field { label: Text::same("TTL"), value: FieldValue::Lease(*lease) };
                    contents.blocks.push(Block::of_field(&field, scene));
                    continue;
                }
                Form::Record(items) => (Body::Rows(items.len(), 0), &items[..]),
                Form::Table(items, most) => {
                    let slots = detail.rows.min((*most).into());
                    let shown = in_view(items, slots, |item| item.mark);
                    (Body::Rows(slots, items.len() - shown.len()), shown)
                }
                Form::Queue(items) => (Body::Cells, &items[..]),
                Form::Bar(parts) => (Body::Bar(parts.clone()), &[][..]),
            };
            contents.blocks.push(Block::new(section.title.clone(), body, items.to_vec()));
        }

        if !has_section {
            let count = if sections(scene).is_some() { detail.counters } else { detail.fields };
            contents.add_fields(scene, node, Detail::ALL[0].fields.max(count), count);
        }
        if scene.panels.iter().any(|panel| matches!(panel, Panel::Stale(nodes) if nodes.contains(&node))) {
            contents.mark_stale();
        }
        contents.mark_blamed(&blamed(scene, node));
        contents
    }

    /// Up to `count` of the node's first fields. One without a value makes way for a later one, and a wrong one stays.
    fn add_fields(&mut self, scene: &Scene, node: NodeId, first: usize, count: usize) {
        let Some(card) = scene.cards.get(node.index()) else { return };
        let is_client = card.icon == Icon::Client;
        let mut fields: Vec<&Field> = card.fields.iter().take(first).collect();
        if is_client && has_lock(scene) && !fields.is_empty() {
            fields.remove(0);
        }

        let room = count.min(fields.len());
        let blamed = blamed(scene, node);
        fields.extend(card.fields.iter().skip(first).filter(|field| blamed.contains(&&field.label)));
        fields.retain(|field| match &field.value {
            FieldValue::Absent => false,
            FieldValue::Text(text) => !is_client || text.en != "0",
            _ => true,
        });
        while fields.len() > room {
            let is_wrong =
                |field: &Field| matches!(field.value, FieldValue::Wrong(_)) || blamed.contains(&&field.label);
            let last = fields.iter().rposition(|field| !is_wrong(field));
            fields.remove(last.unwrap_or(fields.len() - 1));
        }

        self.spare_rows += room - fields.len();
        self.blocks.extend(fields.into_iter().map(|field| Block::of_field(field, scene)));
    }

    fn mark_blamed(&mut self, labels: &[&Text]) {
        for Block { title, entries, .. } in &mut self.blocks {
            for Entry { item, .. } in entries {
                if labels.contains(&if *title == Text::NONE { &item.key } else { &*title }) {
                    item.mark = Mark::Wrong;
                }
            }
        }
    }

    fn mark_stale(&mut self) {
        let Some(Block { body: Body::Rows(..), entries, .. }) = self.blocks.first_mut() else { return };
        for Entry { item, .. } in entries.iter_mut().filter(|entry| entry.item.mark != Mark::Wrong) {
            let value = &item.value;
            *item = Item::new(item.key.clone(), say!("{value} (stale)", "{}（旧值）", value.zh), Mark::Wrong);
        }
    }

    /// Turns its last queue into requests, which Live draws as dots.
    #[must_use]
    pub fn under_load(mut self) -> Contents {
        if let Some(block) = self.blocks.last_mut().filter(|block| block.body == Body::Cells) {
            block.body = Body::Requests;
            block.title = Text::NONE;
        }
        self
    }

    /// A pipe needs no title for the queue that it is.
    #[must_use]
    pub(crate) fn in_pipe(mut self) -> Contents {
        if let Some(block) = self.blocks.iter_mut().find(|block| block.body == Body::Cells) {
            block.title = Text::NONE;
        }
        self
    }

    /// Its items with their owners, each with the title of its block. Queued requests have none.
    pub fn entries(&mut self) -> impl Iterator<Item = (&Text, &mut Entry)> {
        let blocks = self.blocks.iter_mut().filter(|block| !matches!(block.body, Body::Requests | Body::Lease(_)));
        blocks.flat_map(|Block { title, entries, .. }| entries.iter_mut().map(|entry| (&*title, entry)))
    }

    /// The items that have this key in a block with this title.
    pub fn find<'a>(&'a self, title: &'a Text, key: &'a Text) -> impl Iterator<Item = &'a Item> {
        let entries = self.blocks.iter().filter(move |block| block.title == *title).flat_map(|block| &block.entries);
        entries.map(|entry| &entry.item).filter(move |item| item.key == *key)
    }

    /// Adds a row below the first, for the value that that one has overwritten.
    pub(crate) fn add_lost(&mut self, item: Item, colour: Colour) {
        let entries = vec![Entry { item, owner: Some((colour, Tie::Lost)) }];
        self.blocks.insert(self.blocks.len().min(1), Block { title: Text::NONE, body: Body::Rows(1, 0), entries });
    }

    pub fn height(&self, columns: usize) -> f64 {
        let (left, right) = self.blocks.split_at(self.split(columns));
        (height(left) + self.spare_rows as f64 * ROW_PX).max(height(right))
    }

    /// In one column, without the room that it keeps free.
    pub(crate) fn drawn_height(&self) -> f64 {
        height(&self.blocks)
    }

    /// The first block of the second column. A block without a title stays with the one above it.
    fn split(&self, columns: usize) -> usize {
        let blocks = &self.blocks;
        let starts = (1..blocks.len()).filter(|index| columns > 1 && blocks[*index].title != Text::NONE);
        starts
            .min_by_key(|index| height(&blocks[..*index]).max(height(&blocks[*index..])) as u32)
            .unwrap_or(blocks.len())
    }

    /// Each block with its room. Those that do not fit are left out.
    fn placed(&self, area: Area, columns: usize) -> Vec<(&Block, Area)> {
        let split = self.split(columns);
        let width = if split < self.blocks.len() { (area.width - COLUMN_GAP_PX) / 2.0 } else { area.width };

        let mut placed = Vec::new();
        for (index, block) in self.blocks.iter().enumerate() {
            let (first, x) = if index < split { (0, area.x) } else { (split, area.x + width + COLUMN_GAP_PX) };
            let own = Area { x, y: area.y + height(&self.blocks[first..index]), width, height: block.height() };
            if own.y + own.height <= area.y + area.height + 0.5 {
                placed.push((block, own));
            }
        }
        placed
    }

    /// A lease with its label, the row in which it runs down, and the colour of its holder.
    pub fn lease(&self, area: Area, columns: usize) -> Option<(Lease, &Text, Area, Option<Colour>)> {
        let holder = self.blocks.first()?.entries.first()?.owner.map(|(colour, _)| colour);
        self.placed(area, columns).into_iter().find_map(|(block, row)| match block.body {
            Body::Lease(lease) => Some((lease, &block.entries.first()?.item.key, row, holder)),
            _ => None,
        })
    }

    pub(crate) fn has_requests(&self) -> bool {
        self.blocks.iter().any(|block| block.body == Body::Requests)
    }

    /// The row of its requests, and those requests.
    pub fn requests(&self, area: Area, columns: usize) -> Option<(Area, Vec<&Item>)> {
        let (block, row) = self.placed(area, columns).into_iter().find(|(block, _)| block.body == Body::Requests)?;
        Some((row, block.entries.iter().map(|entry| &entry.item).collect()))
    }

    pub fn draw(&self, painter: &mut Painter, area: Area, columns: usize) {
        for (block, area) in self.placed(area, columns) {
            painter.block(block, area);
        }
    }

    /// For a screen reader.
    pub fn description(&self, language: Language) -> Vec<String> {
        let mut parts = Vec::new();
        for block in self.blocks.iter().filter(|block| !matches!(block.body, Body::Lease(_))) {
            let mut items = Vec::new();
            for Entry { item, .. } in &block.entries {
                items.push([&item.key, &item.value].map(|text| text.in_language(language)).join(" "));
            }

            let words = format!("{} {}", block.title.in_language(language), items.join(", "));
            if !words.trim().is_empty() {
                parts.push(words.trim().to_owned());
            }
        }
        parts
    }
}

fn height(blocks: &[Block]) -> f64 {
    blocks.iter().map(Block::height).sum()
}

/// The last items, unless an earlier one still waits.
fn in_view<T>(items: &[T], count: usize, mark: fn(&T) -> Mark) -> &[T] {
    let last = items.len().saturating_sub(count);
    let first = items[..last].iter().position(|item| mark(item) == Mark::Pending).unwrap_or(last);
    &items[first..items.len().min(first.saturating_add(count))]
}

impl Block {
    fn new(title: Text, body: Body, items: Vec<Item>) -> Block {
        Block { title, body, entries: items.into_iter().map(|item| Entry { item, owner: None }).collect() }
    }

    fn of_field(Field { label, value }: &Field, scene: &Scene) -> Block {
        let (body, text, mark) = match value {
            FieldValue::Log { cells, .. } => {
                return Block::new(label.clone(), Body::Cells, cells.iter().map(log_item).collect());
            }
            FieldValue::Abridged(texts) => {
                let fitting = texts.iter().find(|text| text.en.chars().count() <= VALUE_LETTERS_MAX);
                (Body::Rows(1, 0), fitting.or(texts.last()).cloned().unwrap_or(Text::NONE), Mark::Plain)
            }
            FieldValue::Lease(lease) => (Body::Lease(*lease), value_text(value, scene.at), Mark::Plain),
            FieldValue::Wrong(text) => (Body::Rows(1, 0), text.clone(), Mark::Wrong),
            _ => (Body::Rows(1, 0), value_text(value, scene.at), Mark::Plain),
        };
        Block::new(Text::NONE, body, vec![Item::new(label.clone(), text, mark)])
    }

    fn title_px(&self) -> f64 {
        if self.title == Text::NONE { 0.0 } else { TITLE_PX }
    }

    fn height(&self) -> f64 {
        self.title_px()
            + match self.body {
                Body::Rows(slots, _) => slots as f64 * ROW_PX,
                Body::Cells | Body::Requests => CELLS_PX,
                Body::Bar(_) => BAR_PX,
                Body::Lease(_) => ROW_PX,
            }
    }
}

fn log_item(cell: &Option<LogCell>) -> Item {
    match cell {
        Some(cell) => {
            Item::new(literal(&cell.text), Text::NONE, if cell.is_committed { Mark::Succeeded } else { Mark::Value })
        }
        None => Item::new(Text::same("–"), Text::NONE, Mark::Finished),
    }
}
