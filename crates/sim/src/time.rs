//! Virtual time in integer microseconds, independent of the host's clock.

use faultline_text::Text;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::{Add, AddAssign, Sub};
use std::str::FromStr;

/// A duration of virtual time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Span(u64);

/// An instant of virtual time, in microseconds since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Instant(u64);

/// The longest span, and the latest instant, that a scenario may name: about eleven days, in virtual microseconds.
pub const TIME_MAX_MICROS: u64 = 1_000_000_000_000;

/// The smallest unit of virtual time.
pub const TICK: Span = Span::micros(1);

impl Span {
    pub const ZERO: Span = Span(0);

    pub const fn micros(micros: u64) -> Span {
        Span(micros)
    }

    pub const fn millis(millis: u64) -> Span {
        Span(millis * 1_000)
    }

    pub const fn seconds(seconds: u64) -> Span {
        Span(seconds * 1_000_000)
    }

    pub const fn days(days: u64) -> Span {
        Span::seconds(days * 86_400)
    }

    pub const fn as_micros(self) -> u64 {
        self.0
    }

    pub const fn times(self, factor: u64) -> Span {
        Span(self.0.saturating_mul(factor))
    }

    /// Formats a measurement for display: three significant digits, then whole seconds from a minute and whole minutes
    /// from an hour. `0`, `250 µs`, `1.25 ms`, `31.8 s`, `1 min 5 s`.
    pub fn short(self) -> String {
        let divided = |size: u64| self.0.saturating_add(size / 2) / size;
        let (size, unit) = match self.0 {
            0 => return "0".to_owned(),
            1..1_000 => (1, "µs"),
            1_000..999_500 => (1_000, "ms"),
            999_500..59_950_000 => (1_000_000, "s"),
            59_950_000..3_599_500_000 => return in_two_units(divided(1_000_000), "min", "s"),
            _ => return in_two_units(divided(60_000_000), "h", "min"),
        };

        let decimals = match self.0 / size {
            _ if size == 1 => 0,
            0..10 => 2,
            10..100 => 1,
            _ => 0,
        };

        let precision = size / 10u64.pow(decimals);
        let rounded = divided(precision) * precision;
        let whole = rounded / size;
        let rest = rounded % size;
        let digits = format!(".{rest:0width$}", width = size.ilog10() as usize);
        format!("{whole}{} {unit}", digits.trim_end_matches(['0', '.']))
    }
}

impl Instant {
    pub const START: Instant = Instant(0);

    pub const fn from_micros(micros: u64) -> Instant {
        Instant(micros)
    }

    pub const fn as_micros(self) -> u64 {
        self.0
    }

    /// The span from `earlier` to this instant; zero if `earlier` is later.
    pub const fn since(self, earlier: Instant) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Span> for Instant {
    type Output = Instant;
    fn add(self, span: Span) -> Instant {
        Instant(self.0.saturating_add(span.0))
    }
}

impl Add for Span {
    type Output = Span;
    fn add(self, other: Span) -> Span {
        Span(self.0.saturating_add(other.0))
    }
}

impl AddAssign for Span {
    fn add_assign(&mut self, other: Span) {
        *self = *self + other;
    }
}

impl Sub for Span {
    type Output = Span;
    fn sub(self, other: Span) -> Span {
        Span(self.0.saturating_sub(other.0))
    }
}

/// Formats a count of the smaller unit in two units, where 60 of the smaller make one of the larger.
fn in_two_units(number: u64, larger: &str, smaller: &str) -> String {
    match number % 60 {
        0 => format!("{} {larger}", number / 60),
        rest => format!("{} {larger} {rest} {smaller}", number / 60),
    }
}

/// The units a time may be written in, largest first.
const UNITS: [(&str, u64); 6] =
    [("d", 86_400_000_000), ("h", 3_600_000_000), ("min", 60_000_000), ("s", 1_000_000), ("ms", 1_000), ("us", 1)];

impl fmt::Display for Span {
    /// The exact link notation, in one unit: `12ms`, `1.5s`, `250us`, `0ms`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit, size) = match self.0 {
            0 => ("ms", 1_000),
            micros if micros < 1_000 => ("us", 1),
            micros if micros < 1_000_000 => ("ms", 1_000),
            micros if micros >= 3_600_000_000 && micros % 3_600_000_000 == 0 => ("h", 3_600_000_000),
            micros if micros >= 120_000_000 && micros % 60_000_000 == 0 => ("min", 60_000_000),
            _ => ("s", 1_000_000),
        };
        write!(formatter, "{}", self.0 / size)?;
        let rest = self.0 % size;
        if rest > 0 {
            let digits = size.ilog10() as usize;
            write!(formatter, ".{}", format!("{rest:0digits$}").trim_end_matches('0'))?;
        }
        formatter.write_str(unit)
    }
}

impl fmt::Display for Instant {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        Span(self.0).fmt(formatter)
    }
}

/// Why a string is not a valid time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoTime {
    Malformed,
    TooLong,
    TooFine,
}

/// How to fix it.
impl From<NoTime> for Text {
    fn from(why: NoTime) -> Text {
        match why {
            NoTime::Malformed => {
                Text::new("Use a number with a unit, such as 250us, 12ms or 1.5s", "请带上单位，例如 250us、12ms、1.5s")
            }
            NoTime::TooLong => Text::new(
                "Use at most 1000000s, about 11.5 days: no run lasts longer",
                "最大为 1000000s（约 11.5 天），一次运行不能超过这个时长",
            ),
            NoTime::TooFine => Text::new("Use a whole number of microseconds", "请使用整数微秒"),
        }
    }
}

impl fmt::Display for NoTime {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        Text::from(self.clone()).fmt(formatter)
    }
}

impl std::error::Error for NoTime {}

impl FromStr for Span {
    type Err = NoTime;

    /// Reads `12ms`, `1.5s`, `250us`, `2min`, `1h`, `10d`; exact to the microsecond, at most [`TIME_MAX_MICROS`].
    fn from_str(text: &str) -> Result<Span, NoTime> {
        let number_end = text.find(|c: char| !c.is_ascii_digit() && c != '.').ok_or(NoTime::Malformed)?;
        let (number, unit) = text.split_at(number_end);
        let size = UNITS.iter().find(|(name, _)| *name == unit).ok_or(NoTime::Malformed)?.1;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
        if whole.is_empty() || fraction.is_empty() || fraction.contains('.') {
            return Err(NoTime::Malformed);
        }
        if whole.len() > 13 {
            return Err(NoTime::TooLong);
        }
        if fraction.len() > 9 {
            return Err(NoTime::TooFine);
        }

        let whole: u64 = whole.parse().map_err(|_| NoTime::Malformed)?;
        let scale = 10u64.pow(fraction.len() as u32);
        let scaled =
            fraction.parse::<u64>().map_err(|_| NoTime::Malformed)?.checked_mul(size).ok_or(NoTime::TooFine)?;
        if !scaled.is_multiple_of(scale) {
            return Err(NoTime::TooFine);
        }

        let micros = whole.checked_mul(size).and_then(|m| m.checked_add(scaled / scale));
        micros.filter(|micros| *micros <= TIME_MAX_MICROS).map(Span).ok_or(NoTime::TooLong)
    }
}

impl FromStr for Instant {
    type Err = NoTime;
    fn from_str(text: &str) -> Result<Instant, NoTime> {
        text.parse::<Span>().map(|span| Instant(span.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_round_trip_in_one_unit() {
        for (micros, text) in [
            (0, "0ms"),
            (250, "250us"),
            (12_000, "12ms"),
            (1_500, "1.5ms"),
            (1_500_000, "1.5s"),
            (90_000_000, "90s"),
            (120_000_000, "2min"),
            (7_200_000_000, "2h"),
            (1_234_567, "1.234567s"),
        ] {
            assert_eq!(Span::micros(micros).to_string(), text);
            assert_eq!(text.parse(), Ok(Span::micros(micros)));
        }
    }

    #[test]
    fn adding_in_place_saturates() {
        let mut span = Span::micros(u64::MAX - 1);
        span += Span::millis(1);
        assert_eq!(span, Span::micros(u64::MAX));
    }

    #[test]
    fn days_are_read_and_written_as_hours() {
        assert_eq!("10d".parse(), Ok(Span::days(10)));
        assert_eq!("1.5d".parse::<Span>().map(|span| span.to_string()), Ok("36h".to_owned()));
        assert_eq!("12d".parse::<Span>(), Err(NoTime::TooLong));
        assert!(NoTime::TooLong.to_string().contains(&format!("{}s", TIME_MAX_MICROS / 1_000_000)));
    }

    #[test]
    fn measurements_have_three_significant_digits() {
        for (micros, said) in [
            (0, "0"),
            (250, "250 µs"),
            (1_250, "1.25 ms"),
            (12_000, "12 ms"),
            (999_499, "999 ms"),
            (999_500, "1 s"),
            (1_002_000, "1 s"),
            (1_500_000, "1.5 s"),
            (9_999_000, "10 s"),
            (29_983_000, "30 s"),
            (31_807_000, "31.8 s"),
            (59_949_999, "59.9 s"),
            (59_950_000, "1 min"),
            (65_001_000, "1 min 5 s"),
            (600_000_000, "10 min"),
            (3_599_499_999, "59 min 59 s"),
            (3_599_500_000, "1 h"),
            (5_040_000_000, "1 h 24 min"),
        ] {
            assert_eq!(Span::micros(micros).short(), said);
        }
    }

    #[test]
    fn invalid_times_are_rejected() {
        for text in ["", "12", "ms", "1.ms", ".5s", "1.23us", "99999999999999s", "300h", "-1ms", "1e3ms", "1 ms"] {
            assert!(text.parse::<Span>().is_err(), "{text}");
        }
    }

    #[test]
    fn an_invalid_time_is_a_standard_error() {
        let error: Box<dyn std::error::Error + Send + Sync> = "soon".parse::<Span>().unwrap_err().into();
        assert_eq!(error.to_string(), "Use a number with a unit, such as 250us, 12ms or 1.5s");
    }
}
