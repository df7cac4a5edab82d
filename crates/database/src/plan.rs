//! The index that a query scans, and the range of it. A real planner estimates costs; this one follows a fixed rule.

use crate::datum::Datum;
use crate::schema::{PRIMARY, Table};
use crate::statement::{Condition, Operator, Query};
use std::cmp::Ordering;

pub(crate) struct Plan<'q> {
    pub index: usize,
    /// The values of the index's leading columns.
    prefix: Vec<&'q Datum>,
    /// The conditions that bound its next column.
    pub lower: Option<&'q Condition>,
    pub upper: Option<&'q Condition>,
    /// Whether it gives every column of a unique index.
    pub is_unique: bool,
    /// Whether the conditions contradict each other.
    pub is_empty: bool,
}

impl<'q> Plan<'q> {
    /// A unique lookup if there is one, or else a range of the primary key, or else the index with the most leading
    /// columns in the conditions, or else all of the primary key.
    pub fn of(table: &Table, query: &'q Query) -> Plan<'q> {
        let rank = |plan: &Plan| {
            (plan.is_unique, plan.index == PRIMARY && !plan.is_full_scan(), plan.prefix.len(), !plan.is_full_scan())
        };
        let mut best = Plan::on(table, PRIMARY, query);
        for plan in (1..table.indexes().len()).map(|index| Plan::on(table, index, query)) {
            if rank(&plan) > rank(&best) {
                best = plan;
            }
        }
        best
    }

    fn on(table: &Table, index: usize, query: &'q Query) -> Plan<'q> {
        use Operator::*;
        let mut plan = Plan { index, prefix: Vec::new(), lower: None, upper: None, is_unique: false, is_empty: false };
        for column in &table.indexes()[index].columns {
            let mut lower = None::<&Condition>;
            let mut upper = None::<&Condition>;
            for it in query.conditions.iter().filter(|condition| condition.column == *column) {
                let is_tighter = |bound: Option<&Condition>, side: Ordering| {
                    bound.is_none_or(|bound| {
                        it.value.cmp(&bound.value) == side || (it.value == bound.value && !it.is_inclusive())
                    })
                };
                if matches!(it.operator, Equal | Greater | GreaterOrEqual) && is_tighter(lower, Ordering::Greater) {
                    lower = Some(it);
                }
                if matches!(it.operator, Equal | Less | LessOrEqual) && is_tighter(upper, Ordering::Less) {
                    upper = Some(it);
                }
            }
            match lower.zip(upper).filter(|(lower, upper)| lower.value >= upper.value) {
                Some((lower, upper)) => {
                    plan.is_empty |= lower.value > upper.value || !lower.is_inclusive() || !upper.is_inclusive();
                    plan.prefix.push(&lower.value);
                }
                None => return Plan { lower, upper, ..plan },
            }
        }
        let values: Vec<Datum> = plan.prefix.iter().copied().cloned().collect();
        Plan { is_unique: table.unique_values(index, &values).is_some(), ..plan }
    }

    pub fn is_full_scan(&self) -> bool {
        self.prefix.is_empty() && !self.is_range()
    }

    /// Whether it has a bound that is no equality.
    pub fn is_range(&self) -> bool {
        self.lower.is_some() || self.upper.is_some()
    }

    /// Whether an index entry is before the range, in it or after it.
    pub fn locate(&self, entry: &[Datum]) -> Ordering {
        let (leading, rest) = entry.split_at(self.prefix.len());
        leading.iter().cmp(self.prefix.iter().copied()).then_with(|| match rest.first().filter(|_| self.is_range()) {
            Some(value)
                if value.is_null() || self.lower.is_some_and(|bound| !bound.admits(value, Ordering::Greater)) =>
            {
                Ordering::Less
            }
            Some(value) if self.upper.is_some_and(|bound| !bound.admits(value, Ordering::Less)) => Ordering::Greater,
            _ => Ordering::Equal,
        })
    }
}

impl Condition {
    fn is_inclusive(&self) -> bool {
        !matches!(self.operator, Operator::Less | Operator::Greater)
    }

    /// Whether a value is on this side of the bound, or on an inclusive bound.
    fn admits(&self, value: &Datum, side: Ordering) -> bool {
        value.cmp(&self.value) == side || self.ends_at(value)
    }

    /// Whether it is an inclusive bound at this value.
    pub(crate) fn ends_at(&self, value: &Datum) -> bool {
        self.is_inclusive() && self.value == *value
    }
}
