//! Who holds a lock and who waits for it. A [`Line`] is read from a lock's panel or from a database's row, and a [`Sheet`]
//! draws any of them, for Live, the subject and the timeline.

mod line;
mod sheet;

pub(crate) use line::Line;
pub(crate) use sheet::{COMPACT_PX, HEIGHT_PX, Sheet};

use super::Kind;
use super::canvas::{Canvas, STRONG};
use crate::flow::Area;
use faultline_figure::ShownRun;
use faultline_scenario::run::Scene;
use faultline_sim::show::{ConditionKind, Database, Panel, Queue};
use faultline_sim::trace::StretchKind;
use faultline_text::{Text, say};

/// The height of a row's name above its queue.
const TITLE_PX: f64 = 4.0;

pub(crate) fn queue_in(scene: &Scene) -> Option<&Queue> {
    scene.panels.iter().find_map(|panel| if let Panel::Queue(queue) = panel { Some(queue) } else { None })
}

/// As a strip. With a `column` of some width its title is to the left.
pub(super) fn draw_strip(
    canvas: &mut Canvas,
    (area, column): (Area, f64),
    (queue, kind): (&Queue, Kind),
    scene: &Scene,
) {
    if column > 0.0 {
        let title =
            if kind == Kind::Queue { Text::new("Lock queue", "锁的等待队列") } else { Text::new("Lock", "锁") };
        canvas.say(STRONG, (14.0, area.height / 2.0 + 8.0), &title, column - 20.0);
    }
    let line = Line::of_lock(canvas.run, queue, kind, scene).without_bystanders();
    Sheet::compact(Area { x: column, width: area.width - column, ..area }, &line).draw_whole(canvas, &line, scene);
}

/// With its clients below it.
pub(super) fn draw_large(canvas: &mut Canvas, area: Area, (queue, kind): (&Queue, Kind), scene: &Scene) {
    let line = Line::of_lock(canvas.run, queue, kind, scene);
    Sheet::of(area, &line).draw_whole(canvas, &line, scene);
}

fn databases(scene: &Scene) -> &[Database] {
    scene
        .panels
        .iter()
        .find_map(|panel| if let Panel::Ledger(it) = panel { Some(&it.databases[..]) } else { None })
        .unwrap_or(&[])
}

/// Whether a transaction ever queues for a row of its ledger.
pub(super) fn has_row_queue(run: &ShownRun) -> bool {
    let first_wait =
        run.trace.stretches.iter().find(
            |stretch| matches!(&stretch.what, StretchKind::Condition(it) if it.kind == ConditionKind::WaitsForLock),
        );
    let has_waiters = |database: &Database| database.rows.iter().any(|row| !row.waiting.is_empty());
    first_wait.is_some_and(|wait| databases(&run.scene(wait.from)).iter().any(has_waiters))
}

/// The longest queue of each database. Returns the height.
pub(super) fn draw_rows(canvas: &mut Canvas, width: f64, scene: &Scene) -> f64 {
    let mut y = 0.0;
    for database in databases(scene) {
        let rows = database.rows.iter().rev();
        let Some(row) = rows.max_by_key(|row| (row.waiting.len(), row.locked_by.is_some())) else { continue };
        let name = canvas.name(database.node);
        let key = &row.key;
        canvas.say(
            STRONG,
            (12.0, y + 17.0),
            &say!("{name}: the lock of row {key}", "{}：{key} 行的锁", name.zh),
            width - 24.0,
        );

        let line = Line::of_row(row);
        Sheet::compact(Area { x: 0.0, y: y + TITLE_PX, width, height: COMPACT_PX }, &line)
            .draw_whole(canvas, &line, scene);
        y += TITLE_PX + COMPACT_PX + 6.0;
    }
    y
}
