//! Which server owns which key: a hash ring, or a row of keys for each server where the algorithm has no ring. Around either
//! are the number of keys that moved and the latest lookup.

mod circle;
mod rows;

pub use circle::Circle;
pub(crate) use circle::{angle, spread};

use super::canvas::{Canvas, MUTED, STRONG};
use crate::flow::Area;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::{BOLD, wrapped};
use faultline_figure::ShownRun;
use faultline_protocol::placement::{Keys, Placement};
use faultline_scenario::run::Scene;
use faultline_sim::show::{HashRing, Owner};
use faultline_sim::trace::StepKind;
use faultline_text::{Text, say};

/// More keys than these are drawn as ticks or bars.
pub(crate) const KEYS_MAX: usize = 40;
pub(crate) const KEY_RADIUS_PX: f64 = 9.5;
const LINE_PX: f64 = 15.0;
/// The width of a column of the legend.
const LEGEND_PX: f64 = 128.0;
/// From this height on, a ring leaves its legend only one column.
const TALL_PX: f64 = 300.0;
const COLOURS: usize = 8;

/// The class that has the colour of an owner, or of a chart's line.
pub fn colour(owner: usize) -> String {
    format!("owner{}", owner % COLOURS)
}

/// Whether an earlier owner has the same colour, so that a stripe must tell them apart.
fn is_striped(owner: usize) -> bool {
    owner >= COLOURS
}

/// An owner's sample in the legend, which looks like its arcs.
fn chip(text: &mut String, index: usize, owner: &Owner, area: Area) {
    let class = if owner.available { colour(index) } else { "track".to_owned() };
    svg::rect(text, &class, area, 2.0);

    if owner.available && is_striped(index) {
        let y = area.y + area.height / 2.0;
        let mut stripe = Path::default();
        stripe.stroke((area.x, y), (area.x + area.width, y));
        svg::path(text, "inlay", stripe);
    }
}

/// The key placement for one state of the ring.
#[derive(Clone, Copy)]
pub struct Placed<'a> {
    pub ring: &'a HashRing,
    pub keys: &'a Keys,
    pub placement: &'a Placement,
}

/// Placing thousands of keys takes longer than a frame, so it is done only when the owners change.
#[derive(Default)]
pub(super) struct Cache {
    keys: Option<Keys>,
    placed: Option<(HashRing, Placement)>,
    drawn: Option<Drawn>,
}

struct Drawn {
    ring: HashRing,
    svg: String,
    description: Vec<String>,
}

impl Cache {
    pub fn place(&mut self, run: &ShownRun, ring: &HashRing) -> Option<Placed<'_>> {
        let hashing = run.scenario.protocol.hashing()?;
        let values = &run.scenario.values;
        let keys = self.keys.get_or_insert_with(|| (hashing.keys)(values));

        self.placed.take_if(|(known, _)| known != ring);
        let (ring, placement) = self.placed.get_or_insert_with(|| (ring.clone(), (hashing.place)(values, ring, keys)));
        Some(Placed { ring, keys, placement })
    }

    /// Draws what changes with the owners on the first canvas, and the lookup on the second.
    pub fn draw(&mut self, [background, canvas]: [&mut Canvas; 2], area: Area, ring: &HashRing, scene: &Scene) {
        let known = self.drawn.take().filter(|drawn| drawn.ring == *ring);
        let Some(placed) = self.place(canvas.run, ring) else { return };
        let frame = Frame::of(area, placed);

        let drawn = known.unwrap_or_else(|| {
            frame.draw(background, placed);
            Drawn { ring: ring.clone(), svg: background.svg.clone(), description: background.description.clone() }
        });
        background.svg = drawn.svg.clone();
        background.description = drawn.description.clone();

        frame.lookup(canvas, placed, scene);
        self.drawn = Some(drawn);
    }
}

/// The parts of the panel.
struct Frame {
    figure: Area,
    circle: Option<Circle>,
    /// Four lines: the headline's two, and the lookup's two.
    text: Area,
    legend: Area,
}

impl Frame {
    fn of(area: Area, placed: Placed) -> Frame {
        let has_ring = !placed.placement.arcs.is_empty();
        let Area { width, height, .. } = area;
        let lines = |x: f64, y: f64, width: f64| Area { x, y, width, height: 76.0 };
        let (figure, text, legend) = if width > 1.2 * height {
            let widest = if height >= TALL_PX { width - LEGEND_PX - 32.0 } else { 0.46 * width };
            let side = if has_ring { height.min(widest) } else { 0.58 * width };
            let text = lines(side + 2.0, 0.0, width - side - 6.0);
            (Area { width: side, ..area }, text, Area { y: text.height, height: height - text.height - 4.0, ..text })
        } else {
            let columns = (((width - 16.0) / LEGEND_PX) as usize).max(2);
            let rows = if has_ring { placed.ring.owners.len().div_ceil(columns) + 2 } else { 1 };
            let legend_px = (rows as f64 * LINE_PX).min(0.4 * height);
            let legend = Area { x: 14.0, y: height - legend_px - 6.0, width: width - 22.0, height: legend_px };
            let whole = Area { height: legend.y, ..area };
            if has_ring && width.min(legend.y) >= 380.0 {
                (whole, lines(width / 2.0 - 85.0, legend.y / 2.0 - 42.0, 170.0), legend)
            } else {
                (Area { y: 80.0, height: legend.y - 80.0, ..area }, lines(8.0, 4.0, width - 16.0), legend)
            }
        };
        Frame { figure, circle: has_ring.then(|| Circle::fit(figure, placed)), text, legend }
    }

    fn line(&self, canvas: &mut Canvas, style: Style, y: f64, text: &Text) {
        let style = Style { class: &format!("{} middle", style.class), ..style };
        canvas.say(style, (self.text.x + self.text.width / 2.0, self.text.y + y), text, self.text.width);
    }

    fn draw(&self, canvas: &mut Canvas, placed: Placed) {
        let all = placed.keys.names.len();
        let total = say!("{all} keys", "{all} 个 key");
        let is_any_full = placed.ring.owners.iter().any(|owner| owner.full);
        let (number, words) = match placed.placement.moved(placed.ring).map(|moved| moved.keys) {
            Some(moved) => (say!("{moved} of {all}", "{moved} / {all}"), Text::new("keys moved", "个 key 迁移")),
            None if is_any_full => (total, Text::new("full nodes are skipped", "跳过已满的节点")),
            None => (total, Text::new("none remapped", "尚无迁移")),
        };
        self.line(canvas, Style { class: "tally", size: 22.0 * BOLD }, 23.0, &number);
        self.line(canvas, Style::KEY, 39.0, &words);

        match self.circle {
            Some(circle) => canvas.svg += &circle.draw(canvas.run, placed),
            None => rows::draw(canvas, self.figure, placed),
        }
        self.legend(canvas, placed);
    }

    /// The owners of a ring, and the notes that fit below them. A note has one line, or else each of its parts begins one.
    fn legend(&self, canvas: &mut Canvas, placed: Placed) {
        let rule = self.circle.map(|_| {
            vec![Text::new("A key belongs to the next virtual node clockwise", "key 映射到顺时针方向的第一个虚拟节点")]
        });
        let marks = match (placed.keys.names.len() > KEYS_MAX, self.circle) {
            (false, _) => {
                vec![Text::new("○ client’s key", "○ 客户端的 key"), Text::new("● remapped key", "● 迁移的 key")]
            }
            (true, Some(_)) => vec![Text::new("Long ticks: remapped keys", "长刻度表示迁移的 key")],
            (true, None) => vec![Text::new("Solid: remapped keys", "实心部分是迁移的 key")],
        };

        let mut y = self.legend.y + if self.circle.is_some() { self.owners(canvas, placed) } else { 0.0 };
        for note in rule.into_iter().chain([marks]) {
            let parts: Vec<&str> = note.iter().map(|part| part.in_language(canvas.language)).collect();
            let whole = parts.join("   ");
            let lines = if MUTED.width(&whole) <= self.legend.width {
                vec![whole]
            } else if self.figure.height < TALL_PX {
                continue;
            } else {
                parts.iter().flat_map(|part| wrapped(part, self.legend.width, MUTED.size)).collect()
            };
            if y + lines.len() as f64 * LINE_PX > self.legend.y + self.legend.height {
                continue;
            }

            for line in lines {
                MUTED.write(&mut canvas.svg, (self.legend.x, y + 11.0), &line, f64::MAX);
                y += LINE_PX;
            }
        }
    }

    /// Lists the owners with their colours, and returns the height of the list.
    fn owners(&self, canvas: &mut Canvas, placed: Placed) -> f64 {
        let area = self.legend;
        let owners = &placed.ring.owners;
        let lines_max = ((area.height / 12.0) as usize).max(1);
        let columns = ((area.width / LEGEND_PX) as usize).max(owners.len().div_ceil(lines_max)).max(1);
        let lines = owners.len().div_ceil(columns) as f64;
        let width = area.width / columns as f64;
        let pitch = (area.height / lines).min(LINE_PX);
        for (index, (owner, share)) in owners.iter().zip(&placed.placement.shares).enumerate() {
            let x = area.x + (index % columns) as f64 * width;
            let y = area.y + (index / columns) as f64 * pitch;
            chip(&mut canvas.svg, index, owner, Area { x, y: y + 2.0, width: 9.0, height: 9.0 });
            let name = canvas.name(owner.node);
            let Text { en: has, zh: has_zh } = holding(owner, share.keys);
            let Text { en, zh } = &name;
            let wordings = [say!("{en}: {has}", "{zh}：{has_zh}"), name.clone()];
            canvas.say(MUTED, (x + 12.0, y + 11.0), canvas.fitting(MUTED, &wordings, width - 14.0), width - 14.0);
        }
        lines * pitch
    }

    fn lookup(&self, canvas: &mut Canvas, placed: Placed, scene: &Scene) {
        let Some((key, owner)) = latest_lookup(canvas.run, placed, scene) else { return };
        let name = |index: u16| placed.ring.owners.get(usize::from(index)).map(|owner| canvas.name(owner.node));
        let was = placed.placement.moved_from(key).and_then(name);
        let Some(Text { en, zh }) = name(owner) else { return };
        self.line(canvas, STRONG, 56.0, &say!("key {key} → {en}", "key {key} → {zh}"));
        if let Some(previous) = was {
            self.line(canvas, MUTED, 70.0, &say!("was on {previous}", "原属{previous:#}"));
        }
        if let Some(circle) = self.circle {
            canvas.svg += &circle.lookup(placed, key);
        }
    }
}

/// How many keys an owner has, or why it gets none.
pub(crate) fn holding(owner: &Owner, keys: u32) -> Text {
    match owner {
        Owner { available: false, .. } => Text::new("out", "不可用"),
        Owner { full: true, .. } => Text::new("full", "已满"),
        _ if keys == 1 => Text::new("1 key", "1 个 key"),
        _ => say!("{keys} keys", "{keys} 个 key"),
    }
}

/// The key of the latest request to an owner, and that owner, unless the key has gone to another since. A request's short
/// label ends in the number of its key.
fn latest_lookup(run: &ShownRun, placed: Placed, scene: &Scene) -> Option<(usize, u16)> {
    const EVENTS_MAX: usize = 64;
    let events = (0..=scene.event).rev().take(EVENTS_MAX);
    let (key, owner) = events.flat_map(|event| run.trace.steps_of(event)).find_map(|step| {
        let StepKind::Send(message) = step.kind else { return None };
        let to = run.trace.message(message).name.to;
        let owner = placed.ring.owners.iter().position(|owner| owner.node == to)?;
        let label = &run.story().arrows.get(message as usize)?.label.short.en;
        Some((label.rsplit(' ').next()?.parse::<usize>().ok()?, owner as u16))
    })?;
    (placed.placement.now.get(key) == Some(&Some(owner))).then_some((key, owner))
}

/// A key as a dot in its owner's colour, filled if it has moved, and numbered if it is large enough.
pub(crate) fn dot(text: &mut String, placement: &Placement, key: usize, centre: (f64, f64), radius: f64) {
    if let Some(Some(owner)) = placement.now.get(key) {
        coloured_dot(text, placement, (key, *owner), centre, radius);
    }
}

/// The same in the colour of any owner.
pub(super) fn coloured_dot(
    text: &mut String,
    placement: &Placement,
    (key, owner): (usize, u16),
    (x, y): (f64, f64),
    radius: f64,
) {
    let colour = colour(usize::from(owner));
    let has_moved = placement.moved_from(key).is_some();
    let mut path = Path::default();
    path.circle(x, y, radius);
    svg::path(text, &format!("dot {colour}{}", if has_moved { " moved" } else { "" }), path);
    if radius >= KEY_RADIUS_PX {
        svg::words(text, &format!("tiny middle {}", if has_moved { "held" } else { "" }), x, y + 4.0, &key.to_string());
    }
}
