//! The day of each time of day.
//!
//! Times without a date repeat, so their order follows from the order of the rows, if that is chronological, or else from
//! where the history leaves the clock unused. A file that fits neither is refused: a guess could change its verdict.

use super::Problem;
use super::time::{DAY, HOUR, Time};
use crate::{Span, Value};
use faultline_check::IdMap;
use faultline_text::{Text, say};

/// Times that are this close belong together: rows may be this much out of order, and an operation that spans midnight may
/// last this long.
pub const NEAR: Time = HOUR;

/// A client whose next operation on a key is this much earlier has not merely been listed out of order.
const SETBACK_MIN: Time = 6 * HOUR;

pub const TWELVE_HOURS: Text = Text::new(
    "the times seem to be from a 12-hour clock that starts again here, so their order is unknown: add AM or PM, or \
             write full timestamps such as 2024-05-06T13:00:01",
    "时间似乎是 12 小时制，并在这里重新开始，因此无法确定先后顺序：请加上 AM 或 PM，或写成形如 2024-05-06T13:00:01 的完整时间戳",
);

/// An operation or an event with a time of day.
pub struct Row {
    pub span: Span,
    pub client: Value,
    pub key: Value,
    pub start: Time,
    /// It is beyond [`DAY`] if the operation spans midnight.
    pub end: Option<Time>,
}

pub struct Days {
    /// For each row, what puts its times on their day.
    pub offsets: Vec<Time>,
    /// How the times were read, unless nothing suggests that they could be read in another way.
    pub note: Option<Text>,
}

/// `rows` are in the order of the file.
pub fn of(rows: &[Row]) -> Result<Days, Problem> {
    let Some(dial) = Dial::of(rows) else { return Ok(Days { offsets: Vec::new(), note: None }) };
    if let Some(row) = dial.twelve_hour_wrap(rows) {
        return Err(Problem::at(row.span, TWELVE_HOURS));
    }

    let offsets = match in_row_order(rows, &dial) {
        Some(offsets) => offsets,
        None => in_any_order(rows, &dial)?,
    };
    if let Some(row) = second_night(rows, &offsets) {
        return Err(unknown_day(row));
    }
    let note = note(rows, &offsets, &dial);
    Ok(Days { offsets, note })
}

/// The part of the clock that a history uses.
struct Dial {
    earliest: Time,
    latest: Time,
    /// The longest time between two consecutive times, and the later of those.
    pause: Time,
    resumes_at: Time,
}

impl Dial {
    fn of(rows: &[Row]) -> Option<Dial> {
        let mut times: Vec<Time> = rows.iter().flat_map(|row| [Some(row.start), row.end]).flatten().collect();
        for time in &mut times {
            *time %= DAY;
        }
        times.sort_unstable();

        let earliest = *times.first()?;
        let longest = times.windows(2).map(|pair| (pair[1] - pair[0], pair[1])).max();
        let (pause, resumes_at) = longest.unwrap_or((0, earliest));
        Some(Dial { earliest, latest: *times.last()?, pause, resumes_at })
    }

    /// The unused time around midnight.
    fn night(&self) -> Time {
        DAY - (self.latest - self.earliest)
    }

    /// The row at which a clock that counts from 1 to 12, or from 0 to 11, seems to start again.
    fn twelve_hour_wrap<'a>(&self, rows: &'a [Row]) -> Option<&'a Row> {
        let fits = self.latest < 12 * HOUR || (self.earliest >= HOUR && self.latest < 13 * HOUR);
        if !fits || self.latest - self.earliest < 12 * HOUR - NEAR {
            return None;
        }

        let setback = rows.windows(2).find(|pair| pair[0].start - pair[1].start >= 12 * HOUR - NEAR);
        setback.map(|pair| &pair[1]).or_else(|| (self.pause >= SETBACK_MIN).then(|| self.first_after_pause(rows)))
    }

    fn first_after_pause<'a>(&self, rows: &'a [Row]) -> &'a Row {
        rows.iter().find(|row| row.start >= self.resumes_at).unwrap_or(&rows[0])
    }
}

/// Whether an operation spans midnight, or a row follows its predecessor across it.
fn shows_midnight(rows: &[Row]) -> bool {
    rows.iter().any(|row| row.end >= Some(DAY))
        || rows.windows(2).any(|pair| follows_across_midnight(&pair[0], &pair[1]))
}

/// Another client's rows may simply start again from the beginning, so they count only if they are near.
fn follows_across_midnight(row: &Row, next: &Row) -> bool {
    let wait = next.start + DAY - row.start;
    wait <= NEAR || (wait < DAY / 2 && (row.client, row.key) == (next.client, next.key))
}

/// The offsets, if the rows are roughly in chronological order.
fn in_row_order(rows: &[Row], dial: &Dial) -> Option<Vec<Time>> {
    let mut offsets = vec![0];
    let mut offset = 0;
    for pair in rows.windows(2) {
        let step = pair[1].start - pair[0].start;
        if step >= DAY - NEAR {
            offset -= DAY;
        } else if follows_across_midnight(&pair[0], &pair[1]) {
            offset += DAY;
        } else if step < -NEAR {
            return None;
        }
        offsets.push(offset);
    }
    if offsets.iter().all(|offset| *offset == 0) {
        // Sorting a short history by its times puts the rows after midnight first.
        let may_be_sorted = dial.night() <= NEAR && dial.pause > DAY / 2;
        return (!may_be_sorted).then_some(offsets);
    }

    // Groups that each cover the same hours would seem to be on successive days.
    let starts = || rows.iter().zip(&offsets).map(|(row, offset)| row.start + offset);
    let is_long = starts().max()? - starts().min()? > DAY / 2;
    let is_grouped = is_grouped_by(rows, |row| row.client) || is_grouped_by(rows, |row| row.key);
    (shows_midnight(rows) && !(is_long && is_grouped)).then_some(offsets)
}

/// Whether there are several groups, each in one piece, and one with several rows.
fn is_grouped_by(rows: &[Row], group_of: fn(&Row) -> Value) -> bool {
    let pieces = rows.chunk_by(|one, other| group_of(one) == group_of(other)).count();
    let groups: IdMap<Value, ()> = rows.iter().map(|row| (group_of(row), ())).collect();
    1 < pieces && pieces < rows.len() && pieces == groups.len()
}

/// The offsets of a history that lasts less than a day, which begins where the clock is unused for longest.
fn in_any_order(rows: &[Row], dial: &Dial) -> Result<Vec<Time>, Problem> {
    let is_one_day = dial.night() > NEAR && dial.night() >= dial.pause && !shows_midnight(rows);
    let is_one_night = dial.night() <= NEAR && dial.pause > NEAR && shows_midnight(rows);
    if !is_one_day && !is_one_night {
        return Err(unknown_day(dial.first_after_pause(rows)));
    }

    let mut offsets = Vec::new();
    let mut previous = IdMap::default();
    for row in rows {
        let offset = if is_one_night && row.start < dial.resumes_at { DAY } else { 0 };
        let start = row.start + offset;
        if previous.insert((row.client, row.key), start).is_some_and(|previous| previous - start >= SETBACK_MIN) {
            return Err(unknown_day(row));
        }
        offsets.push(offset);
    }
    Ok(offsets)
}

/// The row at which a client would go back across a midnight that it has already passed. It is more likely a day later.
fn second_night<'a>(rows: &'a [Row], offsets: &[Time]) -> Option<&'a Row> {
    let mut first_and_latest = IdMap::default();
    for (row, offset) in rows.iter().zip(offsets) {
        let (first, latest) = first_and_latest.entry((row.client, row.key)).or_insert((offset, offset));
        if offset < *latest && *first < *latest {
            return Some(row);
        }
        *latest = offset;
    }
    None
}

fn unknown_day(row: &Row) -> Problem {
    let why = Text::new(
        "the times have no date and may cross midnight, and the order of the rows does not show which day this one is on: \
         write full timestamps such as 2024-05-06T23:59:58",
        "时间没有日期，可能跨过了午夜，而从各行的顺序无法判断这一行在哪一天：请写成形如 2024-05-06T23:59:58 的完整时间戳",
    );
    Problem::at(row.span, why)
}

fn note(rows: &[Row], offsets: &[Time], dial: &Dial) -> Option<Text> {
    let placed = || rows.iter().zip(offsets);
    let first = placed().map(|(row, offset)| row.start + offset).min()?;
    let last = placed().map(|(row, offset)| row.end.unwrap_or(row.start) + offset).max()?;
    let midnights = last.div_euclid(DAY) - first.div_euclid(DAY);
    let from = clock_time(first);
    let to = clock_time(last);

    match midnights {
        0 if dial.pause <= dial.night() => None,
        0 => Some(say!(
            "The times have no date. They were read as one day, from {from} to {to}.",
            "时间没有日期，按同一天读取：从 {from} 到 {to}。"
        )),
        1 => Some(say!(
            "The times have no date. They were read as crossing midnight, from {from} to {to} on the next day.",
            "时间没有日期，按跨过午夜读取：从 {from} 到次日 {to}。"
        )),
        _ => Some(say!(
            "The times have no date. They were read in the order of the rows, from {from} to {to}, {midnights} days later.",
            "时间没有日期，按各行的顺序读取：从 {from} 到 {midnights} 天后的 {to}。"
        )),
    }
}

fn clock_time(time: Time) -> String {
    let seconds = time.rem_euclid(DAY) / (HOUR / 3_600);
    format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
}
