//! A database: its indexes as rows of records with the gaps between them, and under them a lane for each transaction with
//! its locks and the versions that it sees. Arrows on the left say who waits for whom.

mod fit;
mod records;

use super::canvas::{Canvas, MUTED, STRONG};
use super::{LANE_PX, Size};
use crate::flow::Area;
use crate::flow::cards::status;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::wrapped;
use faultline_scenario::run::Scene;
use faultline_sim::recorder::Status;
use faultline_sim::show::Tables;
use faultline_text::{Text, say};

const MARGIN_PX: f64 = 7.0;
/// The least width of the lanes' names with their arrows.
const NAMES_PX: f64 = 78.0;
const ARROWS_PX: f64 = 14.0;
/// From the top: the baseline of the titles, the top of the records, and the top of the lanes.
const TITLE_PX: f64 = 14.0;
const RECORDS_PX: f64 = 19.0;
const LANES_PX: f64 = 53.0;
const LARGE_LANE_PX: f64 = 30.0;
const HEADING_PX: f64 = 24.0;
/// How many indexes a large picture has at most.
const STACKED_MAX: usize = 3;

/// Where an index and its lanes are, from top to bottom.
#[derive(Clone, Copy)]
struct Rows {
    top: f64,
    size: Size,
}

impl Rows {
    fn lane_top(self, row: usize) -> f64 {
        self.top + LANES_PX + row as f64 * (self.bar_px() + 2.0)
    }

    fn middle(self, row: usize) -> f64 {
        self.lane_top(row) + self.bar_px() / 2.0
    }

    fn bar_px(self) -> f64 {
        (if self.size == Size::Large { LARGE_LANE_PX } else { LANE_PX }) - 2.0
    }
}

/// `column` is the width of the cards, if they are beside the flow.
pub(super) fn draw(canvas: &mut Canvas, (area, column): (Area, f64), (tables, room): (&Tables, usize), scene: &Scene) {
    let names = column.max(NAMES_PX);
    engine(canvas, tables, names - MARGIN_PX);
    let body = Area { x: names, y: 0.0, width: area.width - names - MARGIN_PX, height: area.height };
    if let Some(outage) = outage(canvas, tables, scene) {
        return canvas.say(MUTED, (body.x, RECORDS_PX + 19.0), &outage, body.width);
    }

    let lanes = fit::lanes(tables, room);
    let rows = Rows { top: 0.0, size: Size::Compact };
    name_lanes(canvas, (tables, &lanes), rows, names);
    draw_waits(canvas, (tables, &lanes), rows);
    for shown in fit::indexes(canvas, tables, body) {
        records::draw(canvas, &shown, (tables, &lanes), rows);
    }
    write_summary(canvas, (tables, &lanes), area);
}

/// The indexes one below the other, each across the whole width. Returns the height.
pub(super) fn draw_large(canvas: &mut Canvas, width: f64, (tables, room): (&Tables, usize), scene: &Scene) -> f64 {
    let Tables { engine, isolation: [level, _], .. } = tables;
    let moment =
        if tables.deadlock.is_empty() { Text::NONE } else { Text::new(" · before the rollback", " · 回滚前") };
    let heading = say!("{engine} · {level}{moment}", "{engine} · {level}{}", moment.zh);
    canvas.say(MUTED, (MARGIN_PX, TITLE_PX), &heading, width - MARGIN_PX);

    if let Some(outage) = outage(canvas, tables, scene) {
        canvas.say(STRONG, (MARGIN_PX, HEADING_PX + TITLE_PX), &outage, width - MARGIN_PX);
        return 2.0 * HEADING_PX;
    }

    let lanes = fit::lanes(tables, room);
    let mut rows = Rows { top: HEADING_PX, size: Size::Large };
    for index in fit::busiest(tables, STACKED_MAX) {
        let shown = fit::Shown::alone(canvas, index, NAMES_PX, width - NAMES_PX - MARGIN_PX);
        name_lanes(canvas, (tables, &lanes), rows, NAMES_PX);
        if fit::has_wait(index) {
            draw_waits(canvas, (tables, &lanes), rows);
        }
        records::draw(canvas, &shown, (tables, &lanes), rows);
        rows.top = rows.lane_top(room) + MARGIN_PX;
    }

    let height = rows.top + LANE_PX;
    write_summary(canvas, (tables, &lanes), Area { x: 0.0, y: 0.0, width, height });
    height
}

fn outage(canvas: &Canvas, tables: &Tables, scene: &Scene) -> Option<Text> {
    scene.nodes.get(tables.node.index()).filter(|node| node.status == Status::Down)?;
    let name = canvas.name(tables.node);
    let status = status(canvas.run, scene, tables.node);
    Some(say!("{name}: {status}", "{name:#}：{status:#}"))
}

/// The lanes' names, in a column of this width.
fn name_lanes(canvas: &mut Canvas, (tables, lanes): (&Tables, &[usize]), rows: Rows, names: f64) {
    for (row, lane) in lanes.iter().enumerate() {
        let own = &tables.lanes[*lane];
        let name = canvas.name(tables.lanes[*lane].client);
        let long =
            own.note.as_ref().map_or_else(|| name.clone(), |note| say!("{name} ({note})", "{name:#}（{note:#}）"));
        let style = if own.is_open { STRONG } else { MUTED };
        let x = MARGIN_PX + ARROWS_PX;
        let name = canvas.fitting(style, &[long, name], names - x - 2.0).clone();
        canvas.say(style, (x, rows.middle(row) + 4.0), &name, names - x - 2.0);
    }
}

fn draw_waits(canvas: &mut Canvas, (tables, lanes): (&Tables, &[usize]), rows: Rows) {
    for (row, lane) in lanes.iter().enumerate() {
        for &blocker in &tables.lanes[*lane].waits_for {
            let Some(blocker) = lanes.iter().position(|own| *own == usize::from(blocker)) else { continue };
            arrow(canvas, rows.middle(row), rows.middle(blocker), tables.deadlock.contains(&(*lane as u8)));
        }
    }
}

/// On the last line of the area.
fn write_summary(canvas: &mut Canvas, (tables, lanes): (&Tables, &[usize]), area: Area) {
    let (wordings, class) = summary(canvas, tables, lanes.len());
    let style = Style { class: &format!("tiny {class}"), ..MUTED };
    let room = area.width - 2.0 * MARGIN_PX;
    canvas.say(style, (MARGIN_PX, area.height - 6.0), canvas.fitting(style, &wordings, room), room);
}

/// The engine's name over its isolation level, which takes two lines if it must.
fn engine(canvas: &mut Canvas, tables: &Tables, room: f64) {
    const LINE_PX: f64 = 14.0;
    let level = tables.isolation[0].in_language(canvas.language);
    let lines = wrapped(level, room, MUTED.size);
    let mut y = RECORDS_PX + 26.0 - lines.len() as f64 * LINE_PX;

    canvas.say(STRONG, (MARGIN_PX, y), &tables.engine, room);
    canvas.description.push(level.to_owned());
    for line in lines {
        y += LINE_PX;
        MUTED.write(&mut canvas.svg, (MARGIN_PX, y), &line, room);
    }
}

/// From a waiter to its blocker. One that goes down is outside one that goes up, so a deadlock is a loop.
fn arrow(canvas: &mut Canvas, from: f64, to: f64, is_deadlocked: bool) {
    let (offset, left) = if from < to { (4.0, MARGIN_PX - 3.0) } else { (-3.0, MARGIN_PX + 2.0) };
    let side = if from < to { -offset } else { offset };
    let start = from + side;
    let end = to - side;
    let right = MARGIN_PX + ARROWS_PX - 3.0;
    let mut path = Path::default();
    path.to(right, start).line(left, start).line(left, end).line(right, end);
    path.stroke((right - 3.5, end - 2.5), (right, end)).stroke((right - 3.5, end + 2.5), (right, end));
    svg::path(&mut canvas.svg, if is_deadlocked { "awaits deadlocked" } else { "awaits" }, path);
}

/// The deadlock, or else the waits, or else a key to the lanes; in full and in short, with its class.
fn summary(canvas: &Canvas, tables: &Tables, shown: usize) -> ([Text; 2], &'static str) {
    let name = |lane: &u8| canvas.name(tables.lanes[usize::from(*lane)].client);
    if let Some(victim) = tables.deadlock.first().map(name) {
        let names = tables.deadlock[1..].iter().chain(&tables.deadlock[..1]).map(name);
        let cycle = names.fold(victim.clone(), |all, next| say!("{all} → {next}", "{all:#} → {next:#}"));
        let long = say!("Deadlock: {cycle}. {victim} is rolled back", "死锁：{cycle:#}，{victim:#}被回滚");
        return ([long, say!("Deadlock: {victim} is rolled back", "死锁：{victim:#}被回滚")], "wrong");
    }

    let waits = tables.lanes.iter().filter(|lane| !lane.waits_for.is_empty()).map(|lane| {
        let waiter = canvas.name(lane.client);
        let blockers = Text::list(lane.waits_for.iter().map(name));
        say!("{waiter} waits for {blockers}", "{waiter:#}等待{blockers:#}")
    });
    let hidden = tables.lanes.iter().filter(|lane| lane.is_open).count().saturating_sub(shown);
    let more = (hidden > 0).then(|| say!("{hidden} more not shown", "另有 {hidden} 个事务未显示"));
    match waits.chain(more).reduce(|all, next| say!("{all}; {next}", "{all:#}；{next:#}")) {
        Some(waits) => ([waits.clone(), waits], "waiting"),
        None => (
            [
                Text::new(
                    "Boxes: committed rows. Lanes: the version that each transaction sees, and its shared (S) and exclusive (X) locks",
                    "方框是已提交的行；下方是各事务读到的版本，及其共享锁（S）和排他锁（X）",
                ),
                Text::new(
                    "Lanes: the version seen; S shared, X exclusive lock",
                    "各事务读到的版本；S 共享锁，X 排他锁",
                ),
            ],
            "key",
        ),
    }
}
