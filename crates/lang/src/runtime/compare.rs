//! Equality, ordering and membership.

use super::exception::{Exception, Outcome};
use super::heap::Heap;
use super::value::{Kind, Value};
use crate::bytecode::Comparison;
use faultline_text::say;
use std::cmp::Ordering;

impl Heap<'_> {
    pub fn compare(&mut self, comparison: Comparison, left: Value, right: Value) -> Outcome<bool> {
        use Comparison::*;
        let [left, right] = match comparison {
            In | NotIn | Is | IsNot => [left, right],
            _ => self.keys_as_sets([left, right])?,
        };
        let are_sets = self.kind(left) == Some(Kind::Set) && self.kind(right) == Some(Kind::Set);
        Ok(match comparison {
            Equal | NotEqual => self.equal(left, right, 0)? == (comparison == Equal),
            In | NotIn => self.contains(right, left)? == (comparison == In),
            Is | IsNot => self.is_identical(left.unmarked(), right.unmarked())? == (comparison == Is),
            Greater => self.compare(Less, right, left)?,
            GreaterOrEqual => self.compare(LessOrEqual, right, left)?,
            _ if are_sets => {
                self.is_subset(left, right)? && (comparison == LessOrEqual || self.count(left) != self.count(right))
            }
            Less => self.order(left, right, 0)?.is_lt(),
            LessOrEqual => self.order(left, right, 0)?.is_le(),
        })
    }

    fn is_identical(&self, left: Value, right: Value) -> Outcome<bool> {
        let has_identity = |value| {
            matches!(value, Value::None | Value::Bool(_) | Value::Node(_) | Value::Member { .. })
                || self.kind(value).is_some_and(Kind::is_mutable)
        };
        if !has_identity(left) && !has_identity(right) {
            fatal!("Compare these values with == instead of “is”.", "这类值请用 == 比较，不要用 is。");
        }
        Ok(left == right)
    }

    pub fn equal(&self, left: Value, right: Value, depth: usize) -> Outcome<bool> {
        self.spend(1)?;
        if let Some(is_equal) = self.numeral_equality(left, right)? {
            return Ok(is_equal);
        }

        let left = self.plain(left);
        let right = self.plain(right);
        if let Some(is_equal) = self.guess_equality(left, right) {
            return Ok(is_equal);
        }

        self.use_times(left, right);
        self.use_number(left);
        self.use_number(right);
        if left == right {
            return left.bounded().map(|_| true);
        }

        if let (Value::Str(one), Value::Str(other)) = (left, right) {
            self.spend_on_text(if one.length == other.length { one.length as usize / 8 } else { 0 })?;
            return Ok(self.text(one) == self.text(other));
        }

        let (Some((kind, ours)), Some((other_kind, theirs))) = (self.items(left), self.items(right)) else {
            return Ok(left.int().is_some() && left.int() == right.int());
        };
        self.check_depth(depth)?;
        if kind.is_view() || other_kind.is_view() || (kind, other_kind) == (Kind::Range, Kind::Range) {
            fatal!(
                "Convert this with list(…) or set(…) before comparing it.",
                "请先用 list(…) 或 set(…) 转换，再比较。"
            );
        }
        if kind != other_kind || ours.len() != theirs.len() || matches!(kind, Kind::Exception(_)) {
            return Ok(false);
        }

        if kind == Kind::Set && (self.has_numeral(left) || self.has_numeral(right)) {
            return self.is_subset(left, right);
        }

        // Dicts are equal in any order. Sets are sorted, so they compare by position, as sequences do.
        for (index, item) in ours.iter().enumerate().step_by(if kind == Kind::Dict { 2 } else { 1 }) {
            let pair = match kind {
                Kind::Dict => self.find_key(right, *item)?.map(|found| (ours[index + 1], theirs[found + 1])),
                _ => Some((*item, theirs[index])),
            };
            if !pair.map_or(Ok(false), |(one, other)| self.equal(one, other, depth + 1))? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// The order of `<`.
    pub fn order(&self, left: Value, right: Value, depth: usize) -> Outcome<Ordering> {
        if let (Some((kind, ours)), Some((other_kind, theirs))) = (self.items(left), self.items(right))
            && kind == other_kind
            && kind.is_sequence()
        {
            self.check_depth(depth)?;
            for (one, other) in ours.iter().zip(theirs) {
                if !self.equal(*one, *other, depth + 1)? {
                    return self.order(*one, *other, depth + 1);
                }
            }
            return Ok(ours.len().cmp(&theirs.len()));
        }

        if left.is_huge() || right.is_huge() {
            return self.huge_order(left, right);
        }
        if let Some(order) = self.numeral_order(left, right)?.or_else(|| self.guess_order(left, right)) {
            return Ok(order);
        }

        let [left, right] = self.since_epoch([self.plain(left), self.plain(right)]);
        self.use_number(left);
        self.use_number(right);
        self.order_ids(left, right);
        match (rank(left), rank(right)) {
            ((class @ NUMBER..OBJECT, _), (other_class, _)) if class == other_class => self.key_order(left, right),
            _ => Err(self.mismatch(None, left, right)),
        }
    }

    /// Beside a duration, a time stands for the duration since the clock's epoch.
    pub(super) fn since_epoch(&self, pair: [Value; 2]) -> [Value; 2] {
        let ([Value::Time(one), Value::Duration(other)] | [Value::Duration(one), Value::Time(other)]) = pair else {
            return pair;
        };
        self.has_used_epoch.set(true);
        self.use_times(pair[0], pair[1]);
        [one, other].map(Value::Duration)
    }

    /// The order of a set's elements, which is total over hashable values.
    ///
    /// Keeping sets sorted merges states that differ only in the order of insertion. That is exact, because a task
    /// can meet the elements in any order.
    fn key_order(&self, left: Value, right: Value) -> Outcome<Ordering> {
        self.spend(1)?;
        let left = self.plain(left);
        let right = self.plain(right);
        if let (Value::Str(one), Value::Str(other)) = (left, right) {
            self.spend_on_text(one.length.min(other.length) as usize / 8)?;
            self.inspect(self.text(one));
            self.inspect(self.text(other));
            return Ok(self.text(one).cmp(self.text(other)));
        }
        if let Some(order) = self.guess_order(left, right) {
            return Ok(order);
        }

        let (Some((kind, ours)), Some((other_kind, theirs))) = (self.items(left), self.items(right)) else {
            self.use_times(left, right);
            return Ok(rank(left).cmp(&rank(right)));
        };
        if kind != other_kind {
            return Ok(self.type_name(left).cmp(self.type_name(right)));
        }

        for (one, other) in ours.iter().zip(theirs) {
            let order = self.key_order(*one, *other)?;
            if order.is_ne() {
                // Redis orders the members of a sorted set that have the same score.
                if self.choices.is_some() && !self.runs_own_task {
                    self.order_ids(*one, *other);
                }
                return Ok(order);
            }
        }
        Ok(ours.len().cmp(&theirs.len()))
    }

    pub fn check_hashable(&self, value: Value, depth: usize) -> Outcome<()> {
        self.spend(1)?;
        self.check_depth(depth)?;
        match self.items(value.bounded()?) {
            Some((Kind::Tuple | Kind::Record { is_frozen: true, .. }, items)) => {
                items.iter().try_for_each(|item| self.check_hashable(*item, depth + 1))
            }
            None if !matches!(value, Value::Transaction { .. }) => Ok(()),
            _ => {
                let name = self.type_name(value);
                let message = say!(
                    "A {name} cannot be a key or an element of a set. Use a tuple or a frozen dataclass.",
                    "{name} 不能作为键或集合元素。请改用元组或 frozen 的 dataclass。"
                );
                // Python can look a set up in a set.
                let python_raises = matches!(self.kind(value), Some(Kind::List | Kind::Dict | Kind::Record { .. }));
                Err(Exception::mistake_if(python_raises, message))
            }
        }
    }

    /// The index of a key among a dict's items.
    pub fn find_key(&self, dict: Value, key: Value) -> Outcome<Option<usize>> {
        self.check_hashable(key, 0)?;
        self.position(self.contents(dict), 2, key)
    }

    /// The index of the first item that equals `wanted`, among every `stride`-th.
    pub fn position(&self, items: &[Value], stride: usize, wanted: Value) -> Outcome<Option<usize>> {
        for (index, item) in items.iter().enumerate().step_by(stride) {
            if self.equal(*item, wanted, 0)? {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    /// Where an element is in a set, or would be, and whether it is there.
    pub fn find_element(&self, set: Value, element: Value) -> Outcome<(usize, bool)> {
        self.check_hashable(element, 0)?;
        let items = self.contents(set);
        if self.is_redis_client {
            // A numeral and its string sort apart.
            for (index, item) in items.iter().enumerate() {
                if self.spells(*item, element) && self.equal(*item, element, 0)? {
                    return Ok((index, true));
                }
            }
        }
        let index = partition_point(items.len(), &|index| Ok(self.key_order(items[index], element)?.is_lt()))?;
        Ok((index, index < items.len() && self.equal(items[index], element, 0)?))
    }

    pub fn is_subset(&self, set: Value, superset: Value) -> Outcome<bool> {
        self.contents(set).iter().try_fold(true, |all, item| Ok(all && self.find_element(superset, *item)?.1))
    }

    pub fn contains(&mut self, container: Value, wanted: Value) -> Outcome<bool> {
        let container = self.spelt(container)?;
        match (container, self.items(container)) {
            (Value::Str(_), _) => Ok(self.owned(container)?.contains(&self.owned(wanted)?)),
            (_, Some((Kind::Dict, _))) => Ok(self.find_key(container, wanted)?.is_some()),
            (_, Some((Kind::Keys, [dict]))) => Ok(self.find_key(*dict, wanted)?.is_some()),
            (_, Some((Kind::Set, _))) => Ok(self.find_element(container, wanted)?.1),
            _ => {
                let items = self.collect(container)?;
                Ok(self.position(&items, 1, wanted)?.is_some())
            }
        }
    }

    /// A stable sort by `keys`, which has one for each item.
    pub fn sorted(&self, items: &[Value], keys: &[Value], is_reversed: bool) -> Outcome<Vec<Value>> {
        let mut sorted: Vec<(Value, Value)> = Vec::with_capacity(items.len());
        for (item, key) in items.iter().zip(keys) {
            let stays_before = |index: usize| {
                let order = self.order(sorted[index].0, *key, 0)?;
                Ok(if is_reversed { order.is_ge() } else { order.is_le() })
            };
            let index = partition_point(sorted.len(), &stays_before)?;
            self.spend_on_shift(sorted.len() - index)?;
            sorted.insert(index, (*key, *item));
        }
        Ok(sorted.into_iter().map(|(_, item)| item).collect())
    }
}

const NUMBER: u8 = 1;
const OBJECT: u8 = 6;

/// A value's class, and its order within the class unless it is a string or a tuple.
fn rank(value: Value) -> (u8, i64) {
    match value {
        Value::Unset | Value::None => (0, 0),
        Value::Bool(flag) => (NUMBER, flag.into()),
        Value::Int(number) => (NUMBER, number),
        Value::Duration(micros) => (2, micros),
        Value::Time(micros) => (3, micros),
        Value::Str(_) => (4, 0),
        Value::Node(node) => (5, node.into()),
        Value::Numeral(_) | Value::Score(_) | Value::Stored(_) => rank(value.unmarked()),
        Value::Object(_) | Value::Transaction { .. } | Value::Huge { .. } => (OBJECT, 0),
        Value::Member { class, index } => (OBJECT + 1, u16::from_le_bytes([index, class]).into()),
    }
}

/// A binary search whose predicate can fail.
fn partition_point(length: usize, is_before: &dyn Fn(usize) -> Outcome<bool>) -> Outcome<usize> {
    let mut low = 0;
    let mut high = length;
    while low < high {
        let middle = low.midpoint(high);
        if is_before(middle)? { low = middle + 1 } else { high = middle }
    }
    Ok(low)
}
