//! A row's effects, as tags that point at their lifelines.

use super::strip::{Block, INSET_PX, LINE_PX, SMALL};
use super::{Grid, Strip, lifelines};
use crate::colour::filled;
use crate::flow::Area;
use crate::path::Path;
use crate::svg;
use faultline_figure::outline::{Effect, titled};

const POINTER_PX: f64 = 4.0;
const GAP_PX: f64 = 2.0;
/// Between a lifeline and a tag beside it.
const CLEARANCE_PX: f64 = 6.0;

struct Tag {
    block: Block,
    x: f64,
    width: f64,
}

impl Tag {
    /// If it `wraps`, it takes the width of its own columns, provided that two lines are enough.
    fn of(grid: &Grid, Effect { columns, names, label, .. }: &Effect, wraps: bool) -> Tag {
        let is_adjacent = columns.windows(2).all(|pair| pair[0] + 1 == pair[1]);
        let label = if is_adjacent { label.clone() } else { titled(names, label) };
        let label = label.in_language(grid.language);

        let own = columns.iter().map(|column| grid.width(*column)).sum::<f64>() - INSET_PX - 2.0 * GAP_PX;
        let can_wrap = wraps && !label.contains(" = ") && label.split(' ').all(|word| SMALL.width(word) <= own);
        let block = match can_wrap.then(|| Block::of(label, SMALL, own)) {
            Some(narrow) if narrow.height() <= 2.0 * LINE_PX => narrow,
            _ => Block::label(label, SMALL, grid.room() - INSET_PX),
        };

        let (first, last) = grid.span(columns);
        let width = (block.width + INSET_PX).max(last - first + 3.0 * INSET_PX).min(grid.room());
        Tag { block, x: grid.place(grid.middle(columns), width), width }
    }

    fn draw(&self, strip: &mut Strip, effect: &Effect, top: f64) {
        let class = format!("effect {}", lifelines::class(effect.kind));
        let area = Area { x: self.x, y: top, width: self.width, height: self.block.height() };
        svg::rect(&mut strip.svg, &filled(&class, effect.colour), area, 4.0);
        let words = if effect.colour.is_some() { format!("{class} packet owned") } else { class };
        strip.write(&self.block, &words, self.x + self.width / 2.0, top);
        strip.height = strip.height.max(top + area.height);
    }

    fn clears(&self, previous: &Tag) -> bool {
        self.x >= previous.x + previous.width + GAP_PX
    }
}

/// Puts the tags beside the ends of an arrow at height `y`, which saves a line. Returns whether all have room there.
pub(super) fn draw_beside(
    strip: &mut Strip,
    grid: &Grid,
    effects: &[Effect],
    (left, right): (f64, f64),
    y: f64,
) -> bool {
    let mut tags = Vec::new();
    for effect in effects {
        let [column] = effect.columns[..] else { return false };
        let tag = Tag::of(grid, effect, false);
        let x = match grid.x(column) {
            x if x == left => x - CLEARANCE_PX - tag.width,
            x if x == right => x + CLEARANCE_PX,
            _ => return false,
        };

        // It must be nearer to its own lifeline than to the next.
        let is_inside = x >= grid.left && x + tag.width <= grid.right && tag.width + 4.0 * CLEARANCE_PX <= grid.pitch;
        let is_free = strip.boxes.iter().all(|other| other.x >= x + tag.width || other.x + other.width <= x);
        if !is_inside || !is_free {
            return false;
        }
        tags.push(Tag { x, ..tag });
    }
    if !are_side_by_side(&tags) {
        return false;
    }

    for (effect, tag) in effects.iter().zip(tags) {
        tag.draw(strip, effect, y - LINE_PX / 2.0);
    }
    true
}

fn are_side_by_side(tags: &[Tag]) -> bool {
    tags.windows(2).all(|pair| pair[1].clears(&pair[0]))
}

/// An effect once for each group of adjacent columns, so that its tag does not cover a node in between.
fn by_adjacency(effect: &Effect) -> impl Iterator<Item = Effect> {
    effect.columns.chunk_by(|one, next| one + 1 == *next).map(|columns| {
        let mut part = effect.clone();
        part.columns = columns.to_vec();
        part
    })
}

/// Adds them below what the strip has: side by side if they fit, and otherwise one below the other.
pub(super) fn draw_below(strip: &mut Strip, grid: &Grid, effects: &[Effect]) {
    let separate: Vec<Effect> = effects.iter().flat_map(by_adjacency).collect();
    let effects = if effects.len() == 1 && separate.len() <= 2 { &separate } else { effects };
    let [whole, wrapped]: [Vec<Tag>; 2] =
        [false, true].map(|wraps| effects.iter().map(|effect| Tag::of(grid, effect, wraps)).collect());
    let tags = if !are_side_by_side(&whole) && are_side_by_side(&wrapped) { wrapped } else { whole };

    let mut top = 0.0;
    for (index, (effect, tag)) in effects.iter().zip(&tags).enumerate() {
        if index == 0 || !tag.clears(&tags[index - 1]) {
            top = strip.height + GAP_PX + POINTER_PX;
        }

        let mut pointers = Path::default();
        for x in effect.columns.iter().map(|column| grid.x(*column)) {
            pointers.outline(&[(x - POINTER_PX, top), (x, top - POINTER_PX), (x + POINTER_PX, top)]);
        }
        svg::path(&mut strip.svg, "pointer", pointers);
        tag.draw(strip, effect, top);
    }
}
