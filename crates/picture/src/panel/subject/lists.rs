//! What each node stores, as rows of tiles.

use super::super::Size;
use super::super::canvas::{Canvas, MUTED, STRONG};
use crate::flow::Area;
use crate::svg::{self, Style};
use faultline_protocol::card::literal;
use faultline_scenario::run::Scene;
use faultline_sim::recorder::Status;
use faultline_sim::show::{Mailbox, Mailboxes, Panel, StatusKind};
use faultline_text::{Text, say};

const MARGIN_PX: f64 = 12.0;
const TILE_PX: f64 = 36.0;
const TILE_WIDTH_PX_MIN: f64 = 72.0;
/// Large tiles grow up to this width, and in height with it.
const TILE_WIDTH_PX_MAX: f64 = 168.0;
const GAP_PX: f64 = 4.0;
/// Further items of a list are only counted.
const TILES_MAX: usize = 8;

/// The scene's lists, if they are its main panel.
pub(super) fn of(scene: &Scene) -> Option<&Mailboxes> {
    if let Panel::Mailboxes(lists) = scene.panels.first()? { Some(lists) } else { None }
}

/// Returns the height.
pub(super) fn draw(canvas: &mut Canvas, width: f64, scene: &Scene, size: Size) -> f64 {
    let Some(Mailboxes { title, boxes }) = of(scene) else { return 0.0 };
    canvas.heading(title, (MARGIN_PX, width - 2.0 * MARGIN_PX), scene);

    let longest = boxes.iter().map(|own| own.letters.len().min(TILES_MAX)).fold(1, usize::max);
    let available = if size == Size::Large { (width - 2.0 * MARGIN_PX) / longest as f64 - GAP_PX } else { 0.0 };
    let tile_px = available.floor().clamp(TILE_WIDTH_PX_MIN, TILE_WIDTH_PX_MAX);
    boxes.iter().fold(22.0, |top, own| list(canvas, (own, scene), (top, width - MARGIN_PX), tile_px))
}

/// Returns its lower edge.
fn list(
    canvas: &mut Canvas,
    (Mailbox { node, name, letters: items }, scene): (&Mailbox, &Scene),
    (top, right): (f64, f64),
    tile_px: f64,
) -> f64 {
    let room = right - MARGIN_PX;
    let is_down = scene.nodes.get(node.index()).is_some_and(|own| own.status == Status::Down);
    let node = canvas.name(*node);
    let name = if *name == node { Text::NONE } else { say!(" · {name}", " · {}", name.zh) };
    let node = if is_down { say!("{node} (down)", "{}（已宕机）", node.zh) } else { node };
    let count = match items.len() {
        0 => Text::new(": none", "：无"),
        count if count > TILES_MAX => say!(": {TILES_MAX} of {count}", "：共 {count} 项，显示 {TILES_MAX} 项"),
        _ => Text::NONE,
    };
    let title = say!("{node}{name}{count}", "{}{}{}", node.zh, name.zh, count.zh);
    canvas.say(MUTED, (MARGIN_PX, top + 13.0), &title, room);

    let mut area = Area { x: MARGIN_PX, y: top + 19.0, width: 0.0, height: 0.0 };
    for item in items.iter().take(TILES_MAX) {
        let name = literal(&item.name);
        let needed = canvas.width(STRONG, &name).max(canvas.width(MUTED, &item.state)) + 2.0 * GAP_PX;
        area.width = needed.max(tile_px).min(room);
        area.height = TILE_PX.max((0.3 * tile_px).floor());
        if area.x + area.width > right + 0.5 {
            area.x = MARGIN_PX;
            area.y += area.height + GAP_PX;
        }

        let class = match item.kind {
            StatusKind::Idle => "idle",
            StatusKind::Waiting => "waiting",
            StatusKind::Holding => "holds",
            StatusKind::Busy | StatusKind::Decided(_) => "value",
        };
        svg::rect(&mut canvas.svg, class, area, 5.0);
        let x = area.x + area.width / 2.0;
        let y = area.y + area.height / 2.0;
        canvas.say(Style::NAME_ABOVE, (x, y - 4.0), &name, area.width - GAP_PX);
        canvas.say(Style::KEY_ABOVE, (x, y + 12.0), &item.state, area.width - GAP_PX);
        area.x += area.width + GAP_PX;
    }
    area.y + area.height + GAP_PX
}
