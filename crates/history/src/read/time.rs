//! Start and end times. Only their order matters, so numbers may be in any unit.

use super::about;
use chrono::{DateTime, NaiveDateTime, NaiveTime, Timelike};
use faultline_text::Text;

/// Billionths of the file's unit, or nanoseconds.
pub type Time = i128;

const SCALE: Time = 1_000_000_000;
/// Spreadsheets switch to scientific notation with this exponent, and keep only six digits.
const ROUNDED_EXPONENT_MIN: u32 = 11;
/// What Go and Java programs record as the end of an operation that never returned.
pub const INFINITY: Time = i64::MAX as Time * SCALE;
pub const HOUR: Time = 3_600 * SCALE;
pub const DAY: Time = 24 * HOUR;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Clock {
    /// Numbers and timestamps.
    Absolute,
    /// Times since an unknown midnight: see [`days`](super::days).
    OfDay,
}

pub const MIXED_CLOCKS: Text = Text::new(
    "only some times are times of day, so they cannot be ordered: write all of them in the same way",
    "只有部分时间是不带日期的时刻，无法比较先后：请统一时间的写法",
);

pub fn parse(text: &str) -> Result<(Time, Clock), Text> {
    if text
        .split_once("E+")
        .is_some_and(|(_, exponent)| exponent.parse().is_ok_and(|it: u32| it >= ROUNDED_EXPONENT_MIN))
    {
        let rounded = Text::new(
            "was rounded by a spreadsheet, which loses the order of operations: use the original file, or import the \
             column as text",
            "已被表格软件舍入，操作的先后顺序因此丢失：请使用原始文件，或把这一列按文本导入",
        );
        return Err(about(text, rounded));
    }
    if let Some(time) = number(text).or_else(|| timestamp(text)) {
        return Ok((time, Clock::Absolute));
    }
    if let Some(time) = time_of_day(text) {
        return Ok((time, Clock::OfDay));
    }

    let has_two_parts = text.split_once(':').is_some_and(|(left, right)| number(left).and(number(right)).is_some());
    let why = if has_two_parts {
        Text::new(
            "has no hours or no seconds, which loses the order of operations: write a full timestamp such as \
             2024-05-06T07:08:09.123Z",
            "缺少小时或秒，无法确定操作的先后顺序：请写成形如 2024-05-06T07:08:09.123Z 的完整时间戳",
        )
    } else {
        Text::new(
            "is not a time: expected a number, or a timestamp such as 2024-05-06T07:08:09.123Z",
            "不是时间：应为数字，或形如 2024-05-06T07:08:09.123Z 的时间戳",
        )
    };
    Err(about(text, why))
}

/// An integer or a decimal fraction, exactly: a float would round nanoseconds since 1970.
fn number(text: &str) -> Option<Time> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let exact = || {
        let digits = fraction.bytes().chain(std::iter::repeat(b'0')).take(9);
        let fraction = digits.fold(0, |number, digit| 10 * number + Time::from(digit - b'0'));
        let sign = if whole.starts_with('-') { -1 } else { 1 };
        whole.parse::<Time>().ok()?.checked_mul(SCALE)?.checked_add(sign * fraction)
    };
    let approximate =
        || text.parse::<f64>().ok().filter(|it| !it.is_nan()).map(|it| (it * SCALE as f64).round() as Time);
    fraction.bytes().all(|byte| byte.is_ascii_digit()).then(exact).flatten().or_else(approximate)
}

fn timestamp(text: &str) -> Option<Time> {
    let text = text.replace('/', "-").replace(',', ".").replace('T', " ");
    let zoned = DateTime::parse_from_str(&text, "%Y-%m-%d %H:%M:%S%.f%#z").map(|time| time.naive_utc());
    // A date that does not start with its year could be day first or month first.
    let has_year = text.find('-') == Some(4);
    let time =
        zoned.or_else(|_| NaiveDateTime::parse_from_str(&text, "%Y-%m-%d %H:%M:%S%.f")).ok().filter(|_| has_year)?;
    Some(Time::from(time.and_utc().timestamp()) * SCALE + Time::from(time.nanosecond()))
}

fn time_of_day(text: &str) -> Option<Time> {
    let text = text.replace(',', ".").replace('T', " ");
    let time =
        ["%H:%M:%S%.f", "%I:%M:%S%.f %p"].iter().find_map(|format| NaiveTime::parse_from_str(&text, format).ok())?;
    // A leap second has no place of its own.
    Some((Time::from(time.num_seconds_from_midnight()) * SCALE + Time::from(time.nanosecond())).min(DAY - 1))
}
