//! Time expressions on constants, such as the fixed clock. Everything is in UTC.

use faultline_database::Expression::{self, Constant};
use faultline_database::{Arithmetic, Datum, Type};
use sqlparser::ast::Expr;

use super::Resolver;
use super::literal::string;
use crate::clock::SECOND;
use crate::refusal::{Result, Unsupported, invalid};

const TIMESTAMP: Type = Type::Timestamp { precision: 6 };

impl Resolver<'_> {
    pub(super) fn in_zone(&mut self, time: &Expr, zone: &Expr) -> Result<Expression> {
        let zone = if let Expr::Cast { expr, .. } = zone { expr } else { zone };
        if !string(zone).is_some_and(|name| name.eq_ignore_ascii_case("utc")) {
            return Err(invalid(
                "Only the time zone UTC is modelled. Remove the conversion.",
                "只建模了 UTC 时区。请去掉时区转换。",
            ));
        }
        self.expression(time)
    }

    pub(super) fn epoch(&mut self, time: &Expr) -> Result<Expression> {
        let Datum::Timestamp(micros) = self.instant(time)? else { return Ok(Constant(Datum::Null)) };
        Ok(Constant(Datum::Int(micros.div_euclid(SECOND))))
    }

    pub(super) fn after_epoch(&mut self, seconds: &Expr) -> Result<Expression> {
        let seconds = u32::try_from(self.integer(seconds)?).map_err(|_| Unsupported::Expression)?;
        Ok(Constant(Datum::Timestamp(i64::from(seconds) * SECOND)))
    }

    /// `None` unless it adds or subtracts months or years, whose length depends on the time.
    pub(super) fn shifted(&mut self, time: &Expr, operator: Arithmetic, interval: &Expr) -> Option<Result<Expression>> {
        let months = match operator {
            Arithmetic::Add => months(interval)?,
            Arithmetic::Subtract => -months(interval)?,
            _ => return None,
        };

        let time = self.folded_time(time);
        let shift = |time: Datum| {
            let text = time.to_string();
            let [year, month] = [text.get(..4)?, text.get(5..7)?].map(str::parse::<i64>);
            let total = year.ok()? * 12 + month.ok()? - 1 + months;
            let shifted = format!("{:04}-{:02}{}", total.div_euclid(12), total.rem_euclid(12) + 1, text.get(7..)?);
            TIMESTAMP.stored(self.engine, self.engine.text(&shifted)).ok().map(Constant)
        };
        Some(time.and_then(shift).ok_or(Unsupported::Interval.into()))
    }

    pub(super) fn truncated(&mut self, unit: &Expr, time: &Expr) -> Option<Expression> {
        const EARLIEST: &str = "0000-01-01 00:00:00";
        const LENGTHS: [(&str, usize); 6] =
            [("year", 4), ("month", 7), ("day", 10), ("hour", 13), ("minute", 16), ("second", 19)];

        let (_, length) =
            LENGTHS.into_iter().find(|(name, _)| string(unit).is_some_and(|it| it.eq_ignore_ascii_case(name)))?;
        let text = format!("{}{}", self.folded_time(time)?.to_string().get(..length)?, &EARLIEST[length..]);
        TIMESTAMP.stored(self.engine, self.engine.text(&text)).ok().map(Constant)
    }

    fn instant(&mut self, tree: &Expr) -> Result<Datum> {
        Ok(self.folded_time(tree).ok_or(Unsupported::Expression)?)
    }

    fn folded_time(&mut self, tree: &Expr) -> Option<Datum> {
        let expression = self.expression(tree).ok()?;
        let Constant(value) = self.folded(expression) else { return None };
        TIMESTAMP.stored(self.engine, value).ok()
    }
}

fn months(tree: &Expr) -> Option<i64> {
    let Expr::Interval(interval) = tree else { return None };
    let Expr::Value(amount) = &*interval.value else { return None };
    let unit = interval.leading_field.as_ref().map(ToString::to_string).unwrap_or_default();
    let text = format!("{} {unit}", amount.value.to_string().trim_matches('\'')).to_ascii_lowercase();

    let [amount, unit] = text.split_whitespace().collect::<Vec<_>>()[..] else { return None };
    let months = match unit.trim_end_matches('s') {
        "month" | "mon" => 1,
        "year" => 12,
        _ => return None,
    };
    Some(i64::from(amount.parse::<i16>().ok()?) * months)
}
