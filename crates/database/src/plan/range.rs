//! A range of an index's entries.

use crate::value::Datum;
use std::cmp::Ordering;

#[derive(Clone, Debug, Default)]
pub(crate) struct Range {
    /// The values of the index's leading columns.
    pub prefix: Vec<Datum>,
    /// The bounds of its next column. With only an upper one, null is outside.
    pub lower: Option<Bound>,
    pub upper: Option<Bound>,
    /// Whether it gives every column of a unique index.
    pub is_unique: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Bound {
    pub value: Datum,
    pub is_inclusive: bool,
    /// The bound of the next column, for the entries that are on this one.
    pub next: Option<Box<Bound>>,
}

/// A sequence of these is a place between two entries.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Mark<'a> {
    Before,
    Value(&'a Datum),
    After,
}

impl Bound {
    pub(crate) const NOT_NULL: Bound = Bound { value: Datum::Null, is_inclusive: false, next: None };

    pub fn new(value: Datum, is_inclusive: bool) -> Bound {
        Bound { value, is_inclusive, next: None }
    }

    /// Whether a value is on this side of the bound, or on an inclusive bound.
    pub fn admits(&self, value: &Datum, side: Ordering) -> bool {
        value.cmp(&self.value) == side || self.ends_at(value)
    }

    /// Whether it is an inclusive bound at this value.
    pub fn ends_at(&self, value: &Datum) -> bool {
        self.is_inclusive && self.value == *value
    }
}

impl Range {
    pub fn is_full_scan(&self) -> bool {
        self.prefix.is_empty() && !self.is_range()
    }

    /// Whether it has a bound that is no equality.
    pub fn is_range(&self) -> bool {
        self.lower.is_some() || self.upper.is_some()
    }

    /// Whether an index entry is before the range, in it or after it.
    pub fn locate(&self, entry: &[Datum]) -> Ordering {
        let place = |side| entry.iter().map(Mark::Value).chain([side]);
        if place(Mark::After).le(self.start()) {
            Ordering::Less
        } else if place(Mark::Before).ge(self.end()) {
            Ordering::Greater
        } else {
            Ordering::Equal
        }
    }

    /// Whether its lower end is inclusive, and has every value of this entry.
    pub(crate) fn starts_at(&self, entry: &[Datum]) -> bool {
        self.start().eq(entry.iter().map(Mark::Value).chain([Mark::Before]))
    }

    /// The same for its upper end.
    pub fn ends_at(&self, entry: &[Datum]) -> bool {
        self.end().eq(entry.iter().map(Mark::Value).chain([Mark::After]))
    }

    fn place<'a>(&'a self, bound: Option<&'a Bound>, is_end: bool) -> impl Iterator<Item = Mark<'a>> {
        let bounds = || std::iter::successors(bound, |it| it.next.as_deref());
        let side = if bounds().all(|it| it.is_inclusive) == is_end { Mark::After } else { Mark::Before };
        self.prefix.iter().chain(bounds().map(|it| &it.value)).map(Mark::Value).chain([side])
    }

    fn start(&self) -> impl Iterator<Item = Mark<'_>> {
        self.place(self.lower.as_ref().or(self.is_range().then_some(&Bound::NOT_NULL)), false)
    }

    fn end(&self) -> impl Iterator<Item = Mark<'_>> {
        self.place(self.upper.as_ref(), true)
    }

    /// Adds it to disjoint ranges in order, and merges those that it overlaps.
    pub(super) fn add_to(mut self, ranges: &mut Vec<Range>) {
        let position = ranges.partition_point(|other| other.end().le(self.start()));
        while ranges.get(position).is_some_and(|other| other.start().lt(self.end())) {
            self = self.union(ranges.remove(position));
        }
        ranges.insert(position, self);
    }

    /// Whether both are lookups, and it has a null in place of the other's last value.
    pub(super) fn is_null_variant_of(&self, other: &Range) -> bool {
        let ([ours @ .., Datum::Null], [theirs @ .., _]) = (&self.prefix[..], &other.prefix[..]) else { return false };
        ours == theirs && !self.is_range() && !other.is_range()
    }

    /// One range for both, if the next starts where it ends, as in `k < 5 OR k = 5`.
    pub(super) fn followed_by(&self, next: &Range) -> Option<Range> {
        if self.end().ne(next.start()) {
            return None;
        }

        let prefix = if self.prefix.len() < next.prefix.len() { &self.prefix } else { &next.prefix };
        let outer = |range: &Range, bound: &Option<Bound>| match &range.prefix[prefix.len()..] {
            [] => Some(bound.clone()),
            [value] if !range.is_range() => Some(Some(Bound::new(value.clone(), true))),
            _ => None,
        };
        let lower = outer(self, &self.lower)?.or(Some(Bound::NOT_NULL));
        Some(Range { prefix: prefix.clone(), lower, upper: outer(next, &next.upper)?, is_unique: false })
    }

    /// Of two that overlap, one contains the other unless their prefixes are equal.
    fn union(self, other: Range) -> Range {
        let joined = |first: Range, last: Range| Range { lower: first.lower.or(Some(Bound::NOT_NULL)), ..last };
        match (self.start().cmp(other.start()), self.end().cmp(other.end())) {
            (Ordering::Less, Ordering::Less) => joined(self, other),
            (Ordering::Greater, Ordering::Greater) => joined(other, self),
            (Ordering::Less, _) | (_, Ordering::Greater) => self,
            _ => other,
        }
    }
}
