//! Dates and timestamps as text, in the Gregorian calendar and UTC.

const SECOND: i64 = 1_000_000;
/// In microseconds.
pub(crate) const DAY: i64 = 86_400 * SECOND;

/// The days from 1970 to the first of a month. Month 13 is the next January.
fn days_before(year: i64, month: i64) -> i64 {
    // With March as the first month, the leap day is the last of its year.
    let year = if month <= 2 { year - 1 } else { year };
    let leap_days = year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400);
    365 * year + leap_days + (153 * ((month + 9) % 12) + 2) / 5 - 719_468
}

fn numbers(text: &str, separators: &[char]) -> Option<Vec<i64>> {
    text.split(separators).map(|part| part.parse::<u16>().ok().map(i64::from)).collect()
}

/// The microseconds since 1970 of `2024-02-29`, which a time and an offset may follow.
pub(super) fn parse(text: &str) -> Option<i64> {
    let text = text.trim();
    let (date, time) = text.split_once([' ', 'T']).unwrap_or((text, "0:0"));
    let [year @ 100..=9999, month @ 1..=12, day @ 1..=31] = numbers(date, &['-', '/'])?[..] else { return None };

    let days = days_before(year, month) + day - 1;
    (days < days_before(year, month + 1)).then_some(days * DAY + parse_time(time.trim_end_matches('Z'))?)
}

fn parse_time(text: &str) -> Option<i64> {
    let seconds = |text: &str| match numbers(text.trim(), &[':'])?[..] {
        [hours @ 0..24] => Some(hours * 3600),
        [hours @ 0..24, minutes @ 0..60] => Some(hours * 3600 + minutes * 60),
        [hours @ 0..24, minutes @ 0..60, seconds @ 0..60] => Some(hours * 3600 + minutes * 60 + seconds),
        _ => None,
    };

    let (local, offset) = text.split_once(['+', '-']).unwrap_or((text, "0"));
    let offset = seconds(offset)? * if text.contains('-') { -1 } else { 1 };
    let (whole, fraction) = local.trim().split_once('.').unwrap_or((local, ""));
    let micros: u32 = format!("{fraction:0<6}").get(..6)?.parse().ok()?;
    Some((seconds(whole)? - offset) * SECOND + i64::from(micros))
}

pub(super) fn date(days: i64) -> String {
    let estimate = 1970 + days * 400 / 146_097;
    let year = (estimate - 2..=estimate + 1).rfind(|year| days_before(*year, 1) <= days).unwrap_or(estimate);
    let month = (1..=12).rfind(|month| days_before(year, *month) <= days).unwrap_or(1);
    format!("{year:04}-{month:02}-{:02}", days - days_before(year, month) + 1)
}

pub(super) fn timestamp(micros: i64) -> String {
    let seconds = micros.rem_euclid(DAY) / SECOND;
    let fraction = format!(".{:06}", micros.rem_euclid(SECOND));
    let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
    format!(
        "{} {:02}:{:02}:{:02}{fraction}",
        date(micros.div_euclid(DAY)),
        seconds / 3600,
        seconds / 60 % 60,
        seconds % 60
    )
}
