//! A lock as a strip or a list of tiles: clients that wrongly believe they hold it, its holder, and its waiters in order.

use super::Kind;
use super::canvas::{Canvas, MUTED, STRONG};
use crate::colour::{filled, stroked};
use crate::flow::Area;
use crate::flow::cards::value_text;
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_protocol::card::FieldValue;
use faultline_scenario::run::Scene;
use faultline_sim::recorder::Status;
use faultline_sim::show::{Holder, Lease, LockState, Queue, StatusKind, Waiter, WaitsOn};
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

pub(super) const HEIGHT_PX: f64 = 64.0;
/// The least and the greatest distance from one tile to the next.
const PITCH_PX: (f64, f64) = (66.0, 232.0);
/// In a list: where its tiles begin, the distance from one to the next, and the most that it has.
const LIST_TOP_PX: f64 = 50.0;
const LIST_PITCH_PX: f64 = 60.0;
const LIST_TILES_MAX: usize = 6;

struct Tile {
    class: &'static str,
    node: Option<NodeId>,
    name: Text,
    /// Its entry in the service's queue, or its fencing token.
    tag: Option<String>,
    /// In full, and for a narrow tile.
    state: [Text; 2],
    lease: Option<Lease>,
    watches: Option<NodeId>,
}

const CRASHED: Text = Text::new("crashed", "已宕机");

fn both(text: Text) -> [Text; 2] {
    [text.clone(), text]
}

fn token(token: Option<u64>) -> Option<String> {
    token.map(|token| format!("token {token}"))
}

/// A sequential znode without its session's prefix and its padding: `lock-3`.
fn short_tag(tag: &str) -> Text {
    let mut parts = tag.rsplit('-');
    match (parts.next().and_then(|number| number.parse::<u64>().ok()), parts.next()) {
        (Some(number), Some(name)) => say!("{name}-{number}", "{name}-{number}"),
        _ => say!("{tag}", "{tag}"),
    }
}

impl Tile {
    fn plain(name: Text, state: [Text; 2]) -> Tile {
        Tile { class: "idle", node: None, name, tag: None, state, lease: None, watches: None }
    }

    fn of(canvas: &Canvas, node: NodeId, class: &'static str, state: [Text; 2]) -> Tile {
        Tile { class, node: Some(node), ..Tile::plain(canvas.name(node), state) }
    }

    fn holder(canvas: &Canvas, holder: &Holder, is_down: bool, is_waiting: bool) -> Tile {
        let owner = Text::new("owner", "已获锁");
        let (class, state) = match (is_down, holder.believes) {
            (true, _) => ("lost", [Text::new("crashed, holds the lock", "已宕机，仍持有锁"), CRASHED]),
            (false, true) => ("held", [Text::new("holds the lock", "持有锁"), Text::new("holder", "持有锁")]),
            (false, false) if is_waiting => {
                ("held", [Text::new("owner, not yet notified", "已获锁，未收到通知"), owner])
            }
            // Its grant or its release is in flight, or it has restarted.
            (false, false) => ("held", [Text::new("owner on the server", "服务端记为持有者"), owner]),
        };
        let tag = holder.entry.clone().or_else(|| token(holder.fencing_token));
        Tile { tag, lease: holder.lease, ..Tile::of(canvas, holder.node, class, state) }
    }

    fn waiter(canvas: &Canvas, waiter: &Waiter, is_down: bool) -> Tile {
        let waiting = Text::new("waiting", "等待中");
        let watching = Text::new("watching", "监听中");
        let (class, state) = match &waiter.waits_on {
            _ if is_down => ("lost", both(CRASHED)),
            WaitsOn::Nothing => ("lost", [Text::new("no longer waiting", "已不再等待"), Text::new("gone", "已离开")]),
            WaitsOn::Reply { .. } => ("waiting", [Text::new("awaiting response", "等待响应"), waiting]),
            WaitsOn::Poll { .. } => ("waiting", [Text::new("will retry", "稍后重试"), Text::new("polling", "轮询")]),
            WaitsOn::Subscription { .. } => ("waiting", [Text::new("awaiting release", "等待释放通知"), waiting]),
            WaitsOn::Watch { entry, of } => {
                let watched = of.map_or_else(|| say!("{entry}", "{entry}"), |of| canvas.name(of));
                ("waiting", [say!("watches {watched}", "监听{watched:#}"), watching])
            }
        };
        let watches = if let WaitsOn::Watch { of, .. } = waiter.waits_on { of } else { None };
        Tile { tag: waiter.entry.clone(), watches, ..Tile::of(canvas, waiter.node, class, state) }
    }

    /// An entry that is gone, although a waiter has not heard of that yet.
    fn deleted(canvas: &Canvas, queue: &Queue, present: &[Tile]) -> Option<Tile> {
        queue.waiters.iter().find_map(|waiter| {
            let WaitsOn::Watch { entry, of: Some(owner) } = &waiter.waits_on else { return None };
            let tile = Tile::of(canvas, *owner, "lost", both(Text::new("deleted", "已删除")));
            present.iter().all(|tile| tile.node != Some(*owner)).then(|| Tile { tag: Some(entry.clone()), ..tile })
        })
    }

    fn draw(&self, canvas: &mut Canvas, area: Area, now: Instant) {
        let colour = self.node.and_then(|node| canvas.colour(node));
        let class = match self.class {
            "held" => filled("place held", colour),
            "waiting" if colour.is_some() => stroked("place hollow", colour),
            class => format!("place {class}"),
        };
        svg::rect(&mut canvas.svg, &class, area, 8.0);
        let margin = if area.width < 110.0 { 4.0 } else { 10.0 };
        let left = area.x + margin;
        let room = area.width - 2.0 * margin;
        let middle = area.y + area.height / 2.0;
        let classes = ["name small", "tiny", "tiny end"].map(|class| format!("{class} {}", self.class));
        let [name, state, aside] = &classes;
        let name = Style { class: name, ..STRONG };
        let state = Style { class: state, ..MUTED };
        let time_left = self.lease.map(|lease| value_text(&FieldValue::Lease(lease), now));
        let lines = [
            (name, middle - 4.0, &self.name, self.tag.as_deref().map(short_tag)),
            (state, middle + 11.0, canvas.fitting(state, &self.state, room), time_left),
        ];
        for (style, y, text, beside) in lines {
            canvas.say(style, (left, y), text, room);
            let free = room - canvas.width(style, text) - 6.0;
            if let Some(beside) = beside.filter(|beside| canvas.width(MUTED, beside) <= free) {
                canvas.say(Style { class: aside, ..MUTED }, (left + room, y), &beside, free);
            }
        }
        if let Some(Lease { ends, length }) = self.lease {
            let share = ends.max(now).since(now).as_micros() as f64 / length.as_micros().max(1) as f64;
            let bar = Area { x: left, y: area.y + area.height - 5.0, width: room * share.min(1.0), height: 2.5 };
            svg::rect(&mut canvas.svg, if self.class == "held" { "ground" } else { "lease" }, bar, 1.0);
        }
    }
}

fn is_down(scene: &Scene, node: NodeId) -> bool {
    scene.nodes.get(node.index()).is_some_and(|node| node.status == Status::Down)
}

fn is_waiting(scene: &Scene, node: NodeId) -> bool {
    let status = scene.nodes.get(node.index()).and_then(|node| node.role_status.as_ref());
    status.is_some_and(|status| status.kind == StatusKind::Waiting)
}

fn tiles(canvas: &Canvas, queue: &Queue, scene: &Scene) -> Vec<Tile> {
    let mut tiles = Vec::new();
    for stale_holder in &queue.stale_holders {
        let state = [Text::new("thinks it holds the lock", "误以为持有锁"), Text::new("stale", "已失效")];
        tiles.push(Tile {
            tag: token(stale_holder.fencing_token),
            ..Tile::of(canvas, stale_holder.node, "wrong", state)
        });
    }
    let (holder, tile) = match &queue.lock {
        LockState::Held(holder) => (
            Some(holder.node),
            Tile::holder(canvas, holder, is_down(scene, holder.node), is_waiting(scene, holder.node)),
        ),
        LockState::Free => (None, Tile::plain(Text::new("Free", "空闲"), both(Text::new("no holder", "无人持有")))),
        LockState::Unknown => {
            let state = [Text::new("the lock service is down", "锁服务已宕机"), Text::new("service down", "服务宕机")];
            (None, Tile::plain(Text::new("Unknown", "未知"), state))
        }
    };
    tiles.push(tile);
    // A client that has not heard of its grant yet is shown once, as the holder.
    let waiters = queue.waiters.iter().filter(|waiter| Some(waiter.node) != holder || waiter.entry.is_some());
    tiles.extend(waiters.map(|waiter| Tile::waiter(canvas, waiter, is_down(scene, waiter.node))));
    tiles
}

/// The title and the subtitle.
pub(crate) fn heading(kind: Kind) -> (Text, Text) {
    match kind {
        Kind::Queue => (
            Text::new("Lock queue", "锁的等待队列"),
            Text::new("Holder, then waiters in order", "持有者在前，等待者排队"),
        ),
        _ => (Text::new("Lock", "锁"), Text::new("Holder and waiters", "持有者与等待者")),
    }
}

/// Replaces the tiles beyond this many with one that counts them.
fn abridge(tiles: &mut Vec<Tile>, fitting: usize) {
    if tiles.len() > fitting {
        let more = tiles.split_off(fitting - 1).len();
        tiles.push(Tile::plain(say!("+{more}", "+{more}"), both(Text::new("more", "个"))));
    }
}

/// The height of a list for this many clients.
pub(super) fn list_height(clients: usize) -> f64 {
    LIST_TOP_PX + clients.clamp(2, LIST_TILES_MAX) as f64 * LIST_PITCH_PX
}

/// The tiles one below the other, with an arrow from each waiter to the entry that it watches.
pub(super) fn draw_list(canvas: &mut Canvas, area: Area, (queue, kind): (&Queue, Kind), scene: &Scene) {
    let (title, subtitle) = heading(kind);
    canvas.say(Style::NAME, (14.0, 22.0), &title, area.width - 28.0);
    canvas.say(MUTED, (14.0, 38.0), &subtitle, area.width - 28.0);

    let mut tiles = tiles(canvas, queue, scene);
    tiles.splice(0..0, Tile::deleted(canvas, queue, &tiles));
    abridge(&mut tiles, (((area.height - LIST_TOP_PX) / LIST_PITCH_PX).round() as usize).max(2));
    let width = area.width - 14.0 - 12.0 * (LIST_TILES_MAX + 1) as f64;
    let place = |index: usize| Area {
        x: 14.0,
        y: LIST_TOP_PX + index as f64 * LIST_PITCH_PX,
        width,
        height: LIST_PITCH_PX - 12.0,
    };

    let mut arrows = Path::default();
    for (index, tile) in tiles.iter().enumerate() {
        let own = place(index);
        tile.draw(canvas, own, scene.at);
        let Some(watched) = tiles.iter().position(|other| other.node.is_some() && other.node == tile.watches) else {
            continue;
        };

        // Arrows nest by the distance that they span, so none crosses another.
        let edge = own.x + own.width;
        let x = edge + 8.0 + 12.0 * index.abs_diff(watched) as f64;
        let from = own.y + own.height * 0.3;
        let to = place(watched).y + own.height * 0.7;
        arrows.to(edge, from).line(x, from).line(x, to).line(edge + 1.0, to);
        arrows.to(edge + 6.0, to - 4.0).line(edge + 1.0, to).line(edge + 6.0, to + 4.0);
    }
    svg::path(&mut canvas.svg, "awaits", arrows);
}

/// With a `column` of some width the title is to the left of the tiles, and otherwise above them.
pub(super) fn draw(canvas: &mut Canvas, (area, column): (Area, f64), (queue, kind): (&Queue, Kind), scene: &Scene) {
    let (title, subtitle) = heading(kind);
    let row = if column > 0.0 {
        svg::rect(&mut canvas.svg, "column", Area { width: column, height: area.height - 1.0, ..area }, 0.0);
        canvas.say(Style::NAME, (14.0, 28.0), &title, column - 20.0);
        canvas.say(MUTED, (14.0, 45.0), &subtitle, column - 20.0);
        Area { x: column + 12.0, y: 9.0, width: area.width - column - 12.0, height: 46.0 }
    } else {
        canvas.say(MUTED, (6.0, 13.0), &title, area.width);
        Area { x: 4.0, y: 18.0, width: area.width - 2.0, height: 41.0 }
    };
    for tile in row_of_tiles(canvas, (row.width, row.height), queue, scene) {
        canvas.svg += &svg::moved(&tile.svg, row.x + tile.x, row.y);
    }
}

/// A tile in its own coordinates, and its place in a row.
pub(crate) struct PlacedTile {
    pub node: Option<NodeId>,
    pub x: f64,
    pub svg: String,
}

/// Adds only the tiles' description to the canvas.
pub(crate) fn row_of_tiles(
    canvas: &mut Canvas,
    (width, height): (f64, f64),
    queue: &Queue,
    scene: &Scene,
) -> Vec<PlacedTile> {
    let mut tiles = tiles(canvas, queue, scene);
    abridge(&mut tiles, ((width / PITCH_PX.0) as usize).max(2));
    let pitch = (width / tiles.len() as f64).min(PITCH_PX.1).floor();
    let gap = if pitch < 120.0 { 8.0 } else { 26.0 };

    let mut placed: Vec<PlacedTile> = Vec::new();
    for tile in tiles {
        let start = canvas.svg.len();
        tile.draw(canvas, Area { x: 0.0, y: 0.0, width: pitch - gap, height }, scene.at);
        if tile.watches.is_some() && tile.watches == placed.last().and_then(|previous| previous.node) {
            let tip = 1.0 - gap;
            let y = height / 2.0;
            let mut arrow = Path::default();
            arrow.stroke((0.0, y), (tip, y)).to(tip + 4.0, y - 4.0).line(tip, y).line(tip + 4.0, y + 4.0);
            svg::path(&mut canvas.svg, "edge", arrow);
        }
        placed.push(PlacedTile { node: tile.node, x: placed.len() as f64 * pitch, svg: canvas.svg.split_off(start) });
    }
    placed
}
