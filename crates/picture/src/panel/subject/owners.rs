//! Each server's keys before and after a membership change, side by side. A key keeps the colour of its previous owner.

use super::super::canvas::{Canvas, MUTED, STRONG};
use super::super::ring::{Cache, KEY_RADIUS_PX, KEYS_MAX, Placed, coloured_dot, holding};
use crate::path::Path;
use crate::svg;
use faultline_figure::ShownRun;
use faultline_protocol::placement::{Keys, Placement};
use faultline_scenario::run::Scene;
use faultline_sim::show::{HashRing, Owner, Panel};
use faultline_text::{Text, say};

const MARGIN_PX: f64 = 12.0;
const NAME_PX: f64 = 80.0;
const LINE_PX: f64 = 2.0 * KEY_RADIUS_PX + 3.0;
const PADDING_PX: f64 = 4.0;

/// How a subject shows which server owns which key.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Form {
    Circle,
    /// A row of keys for each server, where the algorithm has no ring.
    Rows,
    /// For a membership change with few keys, if there is no circle, or it would show neither the weights nor which moves
    /// are needless.
    Table,
}

impl Form {
    pub fn of(run: &ShownRun) -> Option<Form> {
        let hashing = run.scenario.protocol.hashing()?;
        let values = &run.scenario.values;
        let scene = run.scene(run.outline().subject_event(run));
        let ring = ring(&scene)?;

        // The arcs do not depend on the keys, which are slow to place.
        let placement = (hashing.place)(values, ring, &Keys::default());
        let usual = if placement.arcs.is_empty() { Form::Rows } else { Form::Circle };

        let shows_less = usual == Form::Rows || is_weighted(ring) || run.story().note.is_some();
        let is_table = placement.before.is_some() && shows_less && (hashing.keys)(values).names.len() <= KEYS_MAX;
        Some(if is_table { Form::Table } else { usual })
    }
}

/// Returns the height.
pub(super) fn draw(canvas: &mut Canvas, cache: &mut Cache, width: f64, scene: &Scene) -> f64 {
    let placed = ring(scene).and_then(|ring| cache.place(canvas.run, ring));
    let Some(Placed { ring, placement, .. }) = placed else { return 0.0 };

    let column_px = (width - NAME_PX - 2.0 * MARGIN_PX) / 2.0;
    let mut table = Table { canvas, ring, placement, column_px, top: 0.0 };
    table.headings();
    for (owner, index) in ring.owners.iter().zip(0..) {
        table.rule();
        table.row(owner, index);
    }
    table.rule();
    table.legend();
    table.top
}

fn ring(scene: &Scene) -> Option<&HashRing> {
    scene.panels.iter().find_map(|panel| if let Panel::Ring(ring) = panel { Some(ring) } else { None })
}

fn is_weighted(ring: &HashRing) -> bool {
    ring.owners.windows(2).any(|pair| pair[0].weight != pair[1].weight)
}

/// In progress, drawn down to `top`.
struct Table<'a, 'run> {
    canvas: &'a mut Canvas<'run>,
    ring: &'a HashRing,
    placement: &'a Placement,
    column_px: f64,
    top: f64,
}

impl Table<'_, '_> {
    fn left(&self, column: usize) -> f64 {
        MARGIN_PX + NAME_PX + column as f64 * self.column_px
    }

    fn baseline(&self, line: usize) -> f64 {
        self.top + (line as f64 + 0.5) * LINE_PX + 4.0
    }

    fn headings(&mut self) {
        let headings = match self.placement.before {
            Some(_) => vec![Text::new("Keys before", "变更前的 key"), Text::new("Keys after", "变更后的 key")],
            None => vec![Text::new("Keys", "当前的 key")],
        };
        for (column, heading) in headings.iter().enumerate() {
            self.canvas.say(STRONG, (self.left(column), self.baseline(0)), heading, self.column_px);
        }
        self.top += LINE_PX - PADDING_PX;
    }

    fn rule(&mut self) {
        let y = self.top + PADDING_PX;
        let mut rule = Path::default();
        rule.stroke((MARGIN_PX, y), (self.left(2), y));
        svg::path(&mut self.canvas.svg, "hatch", rule);
        self.top = y + PADDING_PX;
    }

    fn row(&mut self, owner: &Owner, index: u16) {
        self.canvas.say(STRONG, (MARGIN_PX, self.baseline(0)), &self.canvas.name(owner.node), NAME_PX);
        let mut lines = 1;
        if is_weighted(self.ring) {
            let weight = owner.weight;
            self.canvas.say(MUTED, (MARGIN_PX, self.baseline(1)), &say!("weight {weight}", "权重 {weight}"), NAME_PX);
            lines = 2;
        }

        let Placement { before, now, .. } = self.placement;
        let before = before.iter().map(|before| (before, Owner { available: owner.was_available, ..*owner }));
        for (column, (owners, owner)) in before.chain([(now, *owner)]).enumerate() {
            let keys: Vec<usize> = (0..owners.len()).filter(|key| owners[*key] == Some(index)).collect();
            lines = lines.max(self.cell(column, &keys, (&owner, index)));
        }
        self.top += lines as f64 * LINE_PX;
    }

    /// An owner's keys, with those that it has gained last. Returns the number of lines.
    fn cell(&mut self, column: usize, keys: &[usize], (owner, index): (&Owner, u16)) -> usize {
        let count = holding(owner, keys.len() as u32);
        if keys.is_empty() {
            self.canvas.say(MUTED, (self.left(column), self.baseline(0)), &count, self.column_px);
            return 1;
        }
        self.canvas.description.push(count.in_language(self.canvas.language).to_owned());

        let per_line = (((self.column_px - MARGIN_PX) / LINE_PX) as usize).max(1);
        let origins = keys.iter().map(|key| (*key, self.placement.moved_from(*key).unwrap_or(index)));
        let (kept, gained): (Vec<_>, Vec<_>) = origins.partition(|(_, origin)| *origin == index);
        for (slot, (key, origin)) in kept.into_iter().chain(gained).enumerate() {
            let x = self.left(column) + KEY_RADIUS_PX + (slot % per_line) as f64 * LINE_PX;
            let y = self.top + ((slot / per_line) as f64 + 0.5) * LINE_PX;
            coloured_dot(&mut self.canvas.svg, self.placement, (key, origin), (x, y), KEY_RADIUS_PX);
        }
        keys.len().div_ceil(per_line)
    }

    fn legend(&mut self) {
        let all = self.placement.now.len();
        let moved = self.placement.moved(self.ring).map(|moved| moved.keys);
        let filled = moved.map(|moved| {
            say!(
                "Filled: moved ({moved} of {all}). Colour: previous owner.",
                "实心：已迁移（{moved} / {all}）。颜色：原来的归属。"
            )
        });

        for words in
            [Text::new("Each circle is a client's key.", "每个圆点是一个客户端的 key。")].into_iter().chain(filled)
        {
            self.canvas.say(MUTED, (MARGIN_PX, self.baseline(0)), &words, self.left(2));
            self.top += LINE_PX - PADDING_PX;
        }
        self.top += 2.0 * PADDING_PX;
    }
}
