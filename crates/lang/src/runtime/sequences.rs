//! Iteration, subscripts and insertion.

use super::exception::{ExceptionKind, Outcome};
use super::heap::Heap;
use super::value::{Kind, Value};

/// Moving this many items within a container is one step.
const SHIFTS_PER_STEP: usize = 16;

impl Heap<'_> {
    /// The length of a container.
    pub fn count(&self, value: Value) -> Option<u64> {
        Some(match self.items(value)? {
            (Kind::List | Kind::Tuple | Kind::Set | Kind::Group, items) => items.len() as u64,
            (Kind::Dict, items) => items.len() as u64 / 2,
            (Kind::Keys | Kind::Values | Kind::Items, [dict]) => self.count(*dict)?,
            (Kind::Range, [Value::Int(start), Value::Int(stop), Value::Int(step)])
                if stop.cmp(start) == step.cmp(&0) =>
            {
                stop.abs_diff(*start).div_ceil(step.unsigned_abs())
            }
            (Kind::Range, _) => 0,
            _ => return None,
        })
    }

    pub fn spend_on_shift(&self, items: usize) -> Outcome<()> {
        self.spend(1 + items / SHIFTS_PER_STEP)
    }

    /// Prepares a value for [`Heap::element`]: a string becomes a list of its characters, and a set gets an order.
    pub fn iterable(&mut self, value: Value) -> Outcome<Value> {
        let value = self.spelt(value)?;
        match (value, self.kind(value)) {
            (Value::Str(_), _) => {
                let text = self.owned(value)?;
                let letters =
                    text.chars().map(|letter| self.string(letter.encode_utf8(&mut [0; 4]))).collect::<Outcome<_>>()?;
                self.object(Kind::List, letters)
            }
            (_, Some(Kind::Set)) => self.set_iterator(value),
            (_, None | Some(Kind::Exception(_) | Kind::Record { .. })) => {
                Err(self.expected("list, tuple, set, dict, str", value))
            }
            _ => Ok(value),
        }
    }

    /// An iterable's element at this index, read when it is needed, as Python's iterators do.
    pub fn element(&mut self, iterable: Value, index: u64) -> Outcome<Option<Value>> {
        self.spend(1)?;

        let get = |items: &[Value], index: u64| items.get(usize::try_from(index).ok()?).copied();
        let entry = |dict: Value, offset: u64| get(self.contents(dict), index.saturating_mul(2).saturating_add(offset));
        let parts = match self.items(iterable) {
            Some((Kind::Dict, _)) => return Ok(entry(iterable, 0)),
            Some((Kind::Keys, &[dict])) => return Ok(entry(dict, 0)),
            Some((Kind::Values, &[dict])) => return Ok(entry(dict, 1)),
            Some((Kind::Items, &[dict])) => entry(dict, 0).zip(entry(dict, 1)).map(|(key, value)| vec![key, value]),
            Some((Kind::Range, &[Value::Int(start), _, Value::Int(step)])) => {
                let number = start.wrapping_add(step.wrapping_mul(index as i64));
                return Ok((Some(index) < self.count(iterable)).then_some(Value::Int(number)));
            }
            Some((Kind::Reversed, &[inner, Value::Int(length)])) => {
                return (length as u64).checked_sub(index + 1).map_or(Ok(None), |index| self.element(inner, index));
            }
            Some((Kind::Enumerate, &[inner, Value::Int(first)])) => {
                let number = first.checked_add_unsigned(index).ok_or_else(super::operators::overflow)?;
                self.element(inner, index)?.map(|element| vec![Value::Int(number), element])
            }
            Some((Kind::Shuffled, &[order, _])) => return Ok(get(self.contents(order), index)),
            Some((Kind::Zip, [])) | None => None,
            Some((Kind::Zip, inners)) => {
                let inners = inners.to_vec();
                inners.into_iter().map(|inner| self.element(inner, index)).collect::<Outcome<_>>()?
            }
            Some((_, items)) => return Ok(get(items, index)),
        };

        parts.map(|parts| self.object(Kind::Tuple, parts)).transpose()
    }

    /// The total size of the dicts and sets that an iterable reads. It must not change during a loop.
    pub fn guarded_size(&self, iterable: Value) -> i64 {
        match self.items(iterable) {
            Some((Kind::Dict | Kind::Set, items)) => items.len() as i64,
            Some((kind, inners)) if !kind.is_sequence() => inners.iter().map(|inner| self.guarded_size(*inner)).sum(),
            _ => 0,
        }
    }

    pub fn collect(&mut self, value: Value) -> Outcome<Vec<Value>> {
        let iterable = self.iterable(value)?;
        let mut items = Vec::new();
        while let Some(item) = self.element(iterable, items.len() as u64)? {
            items.push(item);
        }
        Ok(items)
    }

    /// The same for a caller whose result does not depend on the order.
    pub fn collect_unordered(&mut self, value: Value) -> Outcome<Vec<Value>> {
        let Some((Kind::Set, elements)) = self.items(value) else { return self.collect(value) };
        self.spend(elements.len())?;
        Ok(elements.to_vec())
    }

    /// A new list, tuple, set or dict with an iterable's elements.
    pub fn converted(&mut self, kind: Kind, source: Value) -> Outcome<Value> {
        let collection = self.object(kind, Vec::new())?;
        self.extend(collection, source)?;
        Ok(collection)
    }

    /// Appends to a list or a tuple under construction, or adds to a set.
    pub fn add(&mut self, collection: Value, item: Value) -> Outcome<()> {
        let length = self.contents(collection).len();
        let (index, is_present) = if self.kind(collection) == Some(Kind::Set) {
            self.find_element(collection, item)?
        } else {
            (length, false)
        };

        self.spend_on_shift(length - index)?;
        let items = self.items_mut(collection)?;
        if !is_present {
            items.insert(index, item);
        }
        Ok(())
    }

    /// As `list.extend`, `set.update` or `dict.update`.
    pub fn extend(&mut self, collection: Value, source: Value) -> Outcome<()> {
        let kind = self.kind(collection);
        if kind != Some(Kind::Dict) {
            let items = if kind == Some(Kind::Set) { self.collect_unordered(source)? } else { self.collect(source)? };
            return items.into_iter().try_for_each(|item| self.add(collection, item));
        }
        let pairs =
            if self.kind(source) == Some(Kind::Dict) { self.object(Kind::Items, vec![source])? } else { source };
        for pair in self.collect(pairs)? {
            let pair = self.unpacked(pair, 2)?;
            self.set_index(collection, pair[0], pair[1])?;
        }
        Ok(())
    }

    /// Exactly this many elements.
    pub fn unpacked(&mut self, value: Value, count: usize) -> Outcome<Vec<Value>> {
        let items = self.collect(value)?;
        if items.len() != count {
            let message = format!("expected {count} values to unpack, got {}", items.len());
            return Err(self.raise_text(ExceptionKind::ValueError, &message));
        }
        Ok(items)
    }

    /// The elements for a target with `before` names, a starred one, and `after` more.
    pub fn unpacked_around(&mut self, value: Value, before: usize, after: usize) -> Outcome<Vec<Value>> {
        let mut items = self.collect(value)?;
        if items.len() < before + after {
            let message = format!("expected at least {} values to unpack, got {}", before + after, items.len());
            return Err(self.raise_text(ExceptionKind::ValueError, &message));
        }
        let middle = items.drain(before..items.len() - after).collect();
        items.insert(before, self.object(Kind::List, middle)?);
        Ok(items)
    }

    /// Resolves a subscript, which counts from the end if it is negative.
    pub fn offset(&mut self, sequence: Value, index: Value) -> Outcome<u64> {
        let index = self.int(index)?;
        let length = self.count(sequence).unwrap_or(0);
        let offset = if index < 0 { length.checked_add_signed(index) } else { Some(index as u64) };
        offset
            .filter(|offset| *offset < length)
            .ok_or_else(|| self.raise_text(ExceptionKind::IndexError, "index out of range"))
    }

    fn key_index(&mut self, dict: Value, key: Value) -> Outcome<usize> {
        self.find_key(dict, key)?.ok_or_else(|| self.raise(ExceptionKind::KeyError, key))
    }

    pub fn index(&mut self, container: Value, index: Value) -> Outcome<Value> {
        let container = self.spelt(container)?;
        match (container, self.kind(container)) {
            (_, Some(Kind::Dict)) => self.key_index(container, index).map(|index| self.contents(container)[index + 1]),
            (Value::Str(_), _) | (_, Some(Kind::List | Kind::Tuple | Kind::Group | Kind::Range)) => {
                let sequence = self.iterable(container)?;
                let offset = self.offset(sequence, index)?;
                Ok(self.element(sequence, offset)?.unwrap_or(Value::None))
            }
            _ => Err(self.expected("list, tuple, dict, str", container)),
        }
    }

    pub fn set_index(&mut self, container: Value, index: Value, value: Value) -> Outcome<()> {
        match self.kind(container) {
            Some(Kind::Dict) => match self.find_key(container, index)? {
                Some(found) => self.items_mut(container)?[found + 1] = value,
                None => self.items_mut(container)?.extend([index, value]),
            },
            Some(Kind::List) => {
                let offset = self.offset(container, index)? as usize;
                self.items_mut(container)?[offset] = value;
            }
            _ => return Err(self.expected("list, dict", container)),
        }
        Ok(())
    }

    /// Removes and returns a list's element or a dict's value.
    pub fn remove_index(&mut self, container: Value, index: Value) -> Outcome<Value> {
        let range = match self.kind(container) {
            Some(Kind::Dict) => self.key_index(container, index).map(|key| key..=key + 1)?,
            Some(Kind::List) => self.offset(container, index).map(|offset| offset as usize..=offset as usize)?,
            _ => return Err(self.expected("list, dict", container)),
        };
        self.spend_on_shift(self.contents(container).len() - range.start())?;
        Ok(self.items_mut(container)?.drain(range).next_back().unwrap_or(Value::None))
    }

    pub fn slice(&mut self, sequence: Value, [start, stop, step]: [Value; 3]) -> Outcome<Value> {
        let sequence = self.spelt(sequence)?;
        let kind = self.kind(sequence);
        if !kind.map_or(matches!(sequence, Value::Str(_)), Kind::is_sequence) {
            return Err(self.expected("list, tuple, str", sequence));
        }
        let step = if step == Value::None { 1 } else { self.int(step)? };
        if step == 0 {
            return Err(self.raise_text(ExceptionKind::ValueError, "slice step cannot be zero"));
        }

        let items = self.collect(sequence)?;
        let length = items.len() as i64;
        let (lowest, highest) = if step > 0 { (0, length) } else { (-1, length - 1) };
        let bound = |bound: Value, default: i64| match bound {
            Value::None => Ok(default),
            _ => self.int(bound).map(|bound| if bound < 0 { bound + length } else { bound }.clamp(lowest, highest)),
        };
        let (mut index, stop) = if step > 0 {
            (bound(start, lowest)?, bound(stop, highest)?)
        } else {
            (bound(start, highest)?, bound(stop, lowest)?)
        };

        let mut selected = Vec::new();
        while stop.cmp(&index) == step.cmp(&0) {
            selected.push(items[index as usize]);
            index = index.saturating_add(step);
        }

        match kind {
            Some(kind) => self.object(kind, selected),
            None => self.joined("", &selected),
        }
    }

    pub fn joined(&mut self, separator: &str, strings: &[Value]) -> Outcome<Value> {
        self.spend_on_text(separator.len().saturating_mul(strings.len()))?;
        let parts: Vec<String> = strings.iter().map(|part| self.passed_on(*part)).collect::<Outcome<_>>()?;
        self.string(&parts.join(separator))
    }
}
