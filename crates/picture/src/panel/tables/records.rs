//! One index: its records, and each lane's locks and versions under them.

use super::fit::Shown;
use super::{LANE_PX, RECORDS_PX, TITLE_PX, lane_top};
use crate::flow::Area;
use crate::panel::canvas::{Canvas, MUTED, STRONG};
use crate::svg::{self, Style};
use faultline_sim::show::{IndexRecord, LockMark, RecordAccess, Tables};
use faultline_text::{Text, say};

const RECORD_HEIGHT_PX: f64 = 31.0;
/// The width of a waiting insert beside a gap lock.
const INSERT_PX: f64 = 36.0;
const CENTRED: Style = Style { class: "key tiny middle", ..MUTED };

pub(super) fn draw(canvas: &mut Canvas, shown: &Shown, (tables, lanes): (&Tables, &[usize])) {
    let Shown { index, record_px, gap_px, .. } = *shown;
    let name = &index.name;
    let count = shown.records.len();
    let all = index.records.len();
    let title = if count < all {
        say!("{name}: {count} of {all} records", "{name:#}：{all} 条记录中的 {count} 条")
    } else {
        name.clone()
    };
    canvas.say(STRONG, (shown.x + if index.end.is_some() { 0.0 } else { gap_px }, TITLE_PX), &title, shown.width());
    let cell = |row: usize, x: f64, width: f64| Area { x, y: lane_top(row), width, height: LANE_PX - 2.0 };
    let rows = || lanes.iter().enumerate().map(|(row, lane)| (row, *lane, tables.deadlock.contains(&(*lane as u8))));
    let mut x = shown.x;
    for record in &index.records[shown.records.clone()] {
        draw_record(canvas, Area { x: x + gap_px, y: RECORDS_PX, width: record_px, height: RECORD_HEIGHT_PX }, record);
        for (row, lane, is_deadlocked) in rows() {
            draw_gap(canvas, cell(row, x, gap_px), record.claims[lane].gap, is_deadlocked);
            draw_claim(canvas, cell(row, x + gap_px, record_px), &record.claims[lane], is_deadlocked);
        }
        x += gap_px + record_px;
    }
    let baseline = RECORDS_PX + 20.0;
    match (&index.end, index.records.get(shown.records.end)) {
        (Some(end), next) => {
            canvas.say(
                CENTRED,
                (x + gap_px / 2.0, baseline),
                &Text::same(if next.is_some() { "→" } else { "+∞" }),
                gap_px,
            );
            for (row, lane, is_deadlocked) in rows() {
                draw_gap(
                    canvas,
                    cell(row, x, gap_px),
                    next.map_or(end[lane], |next| next.claims[lane].gap),
                    is_deadlocked,
                );
            }
        }
        (None, _) if all == 0 => {
            canvas.say(MUTED, (x + gap_px, baseline), &Text::new("no rows", "空表"), shown.width())
        }
        (None, _) => {}
    }
}

fn draw_record(canvas: &mut Canvas, area: Area, IndexRecord { key, value, is_committed, .. }: &IndexRecord) {
    svg::rect(&mut canvas.svg, if *is_committed { "card idle" } else { "card fault" }, area, 4.0);
    let x = area.x + area.width / 2.0;
    let room = area.width - 4.0;
    canvas.say(Style { class: "name small middle", ..STRONG }, (x, area.y + 13.0), key, room);
    canvas.say(CENTRED, (x, area.y + 26.0), value, room);
}

/// Draws a lock's bar, and returns the class of the text on it.
fn draw_bar(canvas: &mut Canvas, area: Area, lock: LockMark, is_deadlocked: bool) -> &'static str {
    let (bar, text) = match lock {
        LockMark::Shared => ("window value", "value"),
        LockMark::Exclusive => ("held", "held"),
        _ if is_deadlocked => ("place wrong", "wrong"),
        _ => ("place waiting", "waiting"),
    };
    svg::rect(&mut canvas.svg, bar, Area { x: area.x + 0.5, width: area.width - 1.0, ..area }, 3.0);
    text
}

fn write(canvas: &mut Canvas, area: Area, class: &str, wordings: &[Text; 2]) {
    let style = Style { class: &format!("tiny middle {class}"), ..MUTED };
    let room = area.width - 1.0;
    canvas.say(style, (area.x + area.width / 2.0, area.y + 13.0), canvas.fitting(style, wordings, room), room);
}

fn draw_gap(canvas: &mut Canvas, area: Area, lock: Option<LockMark>, is_deadlocked: bool) {
    let held = match lock {
        None => return,
        Some(LockMark::SharedAndWantsToInsert) => LockMark::Shared,
        Some(LockMark::ExclusiveAndWantsToInsert) => LockMark::Exclusive,
        Some(lock) => return draw_gap_lock(canvas, area, lock, is_deadlocked),
    };
    let width = area.width - INSERT_PX;
    draw_gap_lock(canvas, Area { width, ..area }, held, is_deadlocked);
    let rest = Area { x: area.x + width, width: area.width - width, ..area };
    draw_gap_lock(canvas, rest, LockMark::WantsToInsert, is_deadlocked);
}

fn draw_gap_lock(canvas: &mut Canvas, area: Area, lock: LockMark, is_deadlocked: bool) {
    let class = draw_bar(canvas, area, lock, is_deadlocked);
    let word = if lock == LockMark::WantsToInsert { Text::new("insert", "插入") } else { Text::new("gap", "间隙") };
    write(canvas, area, class, &[word.clone(), word]);
}

fn draw_claim(
    canvas: &mut Canvas,
    area: Area,
    RecordAccess { record, sees, differs, .. }: &RecordAccess,
    is_deadlocked: bool,
) {
    let Some(lock) = *record else {
        if let Some(sees) = sees {
            write(canvas, area, if *differs { "datum waiting" } else { "key" }, &[sees.clone(), sees.clone()]);
        }
        return;
    };
    let class = draw_bar(canvas, area, lock, is_deadlocked);
    let mode = if matches!(lock, LockMark::Shared | LockMark::WantsShared) { "S" } else { "X" };
    let wordings = match sees {
        _ if lock.is_waiting() => [say!("waits for {mode}", "等待 {mode} 锁"), say!("{mode}?", "等 {mode}")],
        Some(sees) if *differs => {
            [say!("{mode} · {sees}", "{mode} · {sees:#}"), say!("{mode} {sees}", "{mode} {sees:#}")]
        }
        Some(sees) => [say!("{mode} · {sees}", "{mode} · {sees:#}"), Text::same(mode)],
        None => [Text::same(mode), Text::same(mode)],
    };
    write(canvas, area, class, &wordings);
}
