//! One index: its records, and each lane's locks and versions under them.

use super::fit::{Shown, WIDE_GAP_PX};
use super::{RECORDS_PX, Rows, TITLE_PX};
use crate::flow::Area;
use crate::panel::Size;
use crate::panel::canvas::{Canvas, MUTED, STRONG};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_sim::show::{IndexRecord, LockMark, RecordAccess, Tables};
use faultline_text::{Text, say};

const RECORD_HEIGHT_PX: f64 = 31.0;
/// The least width of a waiting insert beside a gap lock.
const INSERT_PX: f64 = 36.0;
const CENTRED: Style = Style { class: "key tiny middle", ..MUTED };

pub(super) fn draw(canvas: &mut Canvas, shown: &Shown, (tables, lanes): (&Tables, &[usize]), rows: Rows) {
    let Shown { index, record_px, gap_px, .. } = *shown;
    let name = &index.name;
    let count = shown.records.len();
    let all = index.records.len();
    let title = if count < all {
        say!("{name}: {count} of {all} records", "{name:#}：{all} 条记录中的 {count} 条")
    } else {
        name.clone()
    };
    canvas.say(
        STRONG,
        (shown.x + if index.end.is_some() { 0.0 } else { gap_px }, rows.top + TITLE_PX),
        &title,
        shown.width(),
    );

    let cells = |x: f64, width: f64| {
        let cell = move |row| Area { x, y: rows.lane_top(row), width, height: rows.bar_px() };
        lanes.iter().enumerate().map(move |(row, lane)| (cell(row), *lane, tables.deadlock.contains(&(*lane as u8))))
    };
    let mut area = Area { x: shown.x, y: rows.top + RECORDS_PX, width: 0.0, height: RECORD_HEIGHT_PX };
    for position in shown.records.start..=shown.records.end {
        area.width = if shown.is_locked(position) { shown.locked_gap_px } else { gap_px };
        if index.end.is_some() {
            label_gap(canvas, area, (shown, position), rows.size);
            let locks = shown.gap_locks(position);
            for (cell, lane, is_deadlocked) in cells(area.x, area.width) {
                draw_gap(canvas, cell, locks[lane], is_deadlocked);
            }
        }
        area.x += area.width;

        let Some(record) = index.records[..shown.records.end].get(position) else { break };
        draw_record(canvas, Area { width: record_px, ..area }, record);
        for (cell, lane, is_deadlocked) in cells(area.x, record_px) {
            draw_claim(canvas, cell, &record.claims[lane], is_deadlocked);
        }
        area.x += record_px;
    }

    if all == 0 && index.end.is_none() {
        canvas.say(MUTED, (area.x, area.y + 20.0), &Text::new("no rows", "空表"), shown.width());
    }
}

/// A large index draws a gap as a line, with its bounds if it is locked. Otherwise only the last gap has a sign.
fn label_gap(canvas: &mut Canvas, area: Area, (shown, position): (&Shown, usize), size: Size) {
    let key = |position: usize| shown.index.records.get(position).map(|record| record.key.clone());
    let lower = position.checked_sub(1).and_then(key).unwrap_or(Text::same("−∞"));
    let upper = key(position).unwrap_or(Text::same("+∞"));
    let bounds = say!("gap ({lower}, {upper})", "间隙 ({lower}, {upper})");
    let middle = area.x + area.width / 2.0;

    if size == Size::Large && shown.is_locked(position) && canvas.width(MUTED, &bounds) + 4.0 <= area.width {
        canvas.say(CENTRED, (middle, area.y + 10.0), &bounds, area.width);
    } else if position == shown.records.end {
        let sign = if key(position).is_some() { Text::same("→") } else { upper };
        return canvas.say(CENTRED, (middle, area.y + 20.0), &sign, area.width);
    }

    if size == Size::Large {
        let y = area.y + area.height / 2.0;
        let mut line = Path::default();
        line.stroke((area.x, y), (area.x + area.width, y));
        svg::path(&mut canvas.svg, "stem", line);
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
    canvas.say(
        style,
        (area.x + area.width / 2.0, area.y + area.height / 2.0 + 4.0),
        canvas.fitting(style, wordings, room),
        room,
    );
}

fn draw_gap(canvas: &mut Canvas, area: Area, lock: Option<LockMark>, is_deadlocked: bool) {
    let held = match lock {
        None => return,
        Some(LockMark::SharedAndWantsToInsert) => LockMark::Shared,
        Some(LockMark::ExclusiveAndWantsToInsert) => LockMark::Exclusive,
        Some(lock) => return draw_gap_lock(canvas, area, lock, is_deadlocked),
    };
    let width = area.width - INSERT_PX.max(area.width / 2.0);
    draw_gap_lock(canvas, Area { width, ..area }, held, is_deadlocked);
    let rest = Area { x: area.x + width, width: area.width - width, ..area };
    draw_gap_lock(canvas, rest, LockMark::WantsToInsert, is_deadlocked);
}

fn draw_gap_lock(canvas: &mut Canvas, area: Area, lock: LockMark, is_deadlocked: bool) {
    let class = draw_bar(canvas, area, lock, is_deadlocked);
    let [long, short] = match lock {
        LockMark::WantsToInsert => [Text::new("insert waits", "插入被阻塞"), Text::new("insert", "插入")],
        _ => [Text::new("gap lock", "间隙锁"), Text::new("gap", "间隙")],
    };
    write(canvas, area, class, &[if area.width > WIDE_GAP_PX { long } else { short.clone() }, short]);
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
