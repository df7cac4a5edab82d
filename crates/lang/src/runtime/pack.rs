//! The canonical byte encoding of values, for node states, messages and disk records.
//!
//! Containers are numbered in the order in which they are met, so equal states have equal bytes, shared lists stay
//! shared, and garbage is left behind.
//!
//! Searches merge states by these bytes. That is sound because every run, simulated or model-checked, resumes from them
//! and from nothing else of the heap: what the encoding omits cannot affect a later event. It omits addresses, which a
//! program cannot read; unreachable objects, which have no finalisers; and the sharing of immutable values, for which
//! `is` is refused. Dicts keep their insertion order, because a loop can observe it.

use super::exception::{ExceptionKind, Outcome};
use super::heap::Heap;
use super::operators::overflow;
use super::value::{Kind, Object, Slice, Value, Zero};
use faultline_text::Text;
use std::sync::Arc;

/// Packed values. Clock readings are kept apart, so that a state's identity can take them relative to the current time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Packed {
    pub(crate) bytes: Arc<[u8]>,
    pub(crate) times: Vec<i64>,
}

mod tag {
    pub const UNSET: u8 = 0;
    pub const NONE: u8 = 1;
    pub const BOOL: u8 = 2;
    pub const INT: u8 = 3;
    pub const DURATION: u8 = 4;
    pub const TIME: u8 = 5;
    pub const STR: u8 = 6;
    pub const NODE: u8 = 7;
    pub const TRANSACTION: u8 = 8;
    /// A container that was met before.
    pub const SHARED: u8 = 9;
    pub const CONSTANT: u8 = 10;
    pub const MEMBER: u8 = 11;
    /// These four have the mark of a value from Redis. The first two are false: the number after the first is 0 for the numeral 0
    /// or else a `Zero`, and that after the second is the empty container's tag.
    pub const STORED: u8 = 12;
    pub const STORED_EMPTY: u8 = 13;
    pub const NUMERAL: u8 = 14;
    pub const SCORE: u8 = 15;
    /// Plus the index in `KINDS`.
    pub const OBJECT: u8 = 16;
    /// Plus the exception's kind.
    pub const EXCEPTION: u8 = 32;
    /// Plus twice the class, plus one if it is frozen.
    pub const RECORD: u8 = 96;
}

const KINDS: [Kind; 15] = {
    use Kind::*;
    [List, Tuple, Set, Dict, Group, Range, Keys, Values, Items, Enumerate, Zip, Reversed, Pipeline, Logger, Shuffled]
};

impl Kind {
    pub fn tag(self) -> u8 {
        match self {
            Kind::Exception(kind) => tag::EXCEPTION + kind.code(),
            Kind::Record { class, is_frozen } => tag::RECORD + 2 * class + u8::from(is_frozen),
            _ => tag::OBJECT + KINDS.iter().take_while(|other| **other != self).count() as u8,
        }
    }

    pub(crate) fn of_tag(tag: u8) -> Kind {
        match tag {
            tag::RECORD.. => Kind::Record { class: (tag - tag::RECORD) / 2, is_frozen: (tag - tag::RECORD) % 2 == 1 },
            tag::EXCEPTION.. => Kind::Exception(ExceptionKind::of_code(tag - tag::EXCEPTION)),
            _ => KINDS[usize::from(tag - tag::OBJECT)],
        }
    }
}

/// The containers and tuples of a typical node.
const OBJECTS_EXPECTED: usize = 12;

/// Where packed values go.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Destination {
    /// A node's own memory, which refers to constants instead of copying them.
    Memory,
    /// Its initial fields or its disk.
    Storage,
    Message,
}

pub struct Packer<'a> {
    heap: &'a Heap<'a>,
    destination: Destination,
    pub bytes: Vec<u8>,
    pub times: Vec<i64>,
    containers: Vec<u32>,
    /// Whether it has met a container twice.
    pub has_aliases: bool,
}

impl<'a> Packer<'a> {
    pub fn new(heap: &'a Heap<'a>, destination: Destination) -> Packer<'a> {
        Packer {
            heap,
            destination,
            bytes: Vec::with_capacity(128),
            times: Vec::new(),
            containers: Vec::new(),
            has_aliases: false,
        }
    }

    pub fn finish(self) -> Packed {
        Packed { bytes: self.bytes.into(), times: self.times }
    }

    /// LEB128.
    pub fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.bytes.push(number as u8);
    }

    fn tagged(&mut self, tag: u8, number: u64) {
        self.bytes.push(tag);
        self.number(number);
    }

    pub fn values(&mut self, values: &[Value]) -> Outcome<()> {
        self.number(values.len() as u64);
        values.iter().try_for_each(|value| self.value(*value, 0))
    }

    pub fn value(&mut self, value: Value, depth: usize) -> Outcome<()> {
        let zigzag = |number: i64| ((number << 1) ^ (number >> 63)) as u64;
        self.heap.spend(1)?;
        self.heap.use_number(value);

        match value {
            Value::Unset => self.bytes.push(tag::UNSET),
            Value::None => self.bytes.push(tag::NONE),
            Value::Bool(flag) => self.tagged(tag::BOOL, flag.into()),
            Value::Int(number) => self.tagged(tag::INT, zigzag(number)),
            Value::Duration(micros) => self.tagged(tag::DURATION, zigzag(micros)),
            Value::Node(node) => self.tagged(tag::NODE, node.into()),
            Value::Member { class, index } => self.tagged(tag::MEMBER, u16::from_le_bytes([index, class]).into()),
            Value::Time(micros) => {
                self.bytes.push(tag::TIME);
                self.times.push(micros);
            }
            Value::Str(slice) => {
                self.heap.spend_on_text(slice.length as usize)?;
                self.tagged(tag::STR, slice.length.into());
                self.bytes.extend_from_slice(self.heap.text(slice).as_bytes());
            }
            Value::Transaction { .. } if self.destination != Destination::Memory => {
                fatal!(
                    "A transaction cannot leave its node or be stored. Use it inside its “with” block.",
                    "事务不能传给其他节点，也不能持久化。请在 with 块内使用。"
                )
            }
            Value::Transaction { database, number } => {
                self.tagged(tag::TRANSACTION, u64::from(number) << 8 | u64::from(database))
            }
            Value::Object(index) => self.object(index, depth)?,
            Value::Huge { .. } => return Err(overflow()),
            Value::Numeral(0) => self.tagged(tag::STORED, 0),
            Value::Numeral(number) => self.tagged(tag::NUMERAL, zigzag(number)),
            Value::Score(number) => self.tagged(tag::SCORE, zigzag(number)),
            Value::Stored(zero) => self.tagged(tag::STORED, zero as u64),
        }

        self.check_size()
    }

    fn object(&mut self, index: u32, depth: usize) -> Outcome<()> {
        self.heap.check_depth(depth)?;
        let heap = self.heap;
        let Some((kind, items)) = heap.items(Value::Object(index)) else { return Ok(()) };

        // Only a mutable container has an identity to preserve. A constant's index is the same in every state.
        if kind.is_mutable() {
            if self.destination == Destination::Memory && (index as usize) < heap.constants.objects.len() {
                self.tagged(tag::CONSTANT, index.into());
                return Ok(());
            }
            heap.spend_on_shift(self.containers.len())?;
            if let Some(number) = self.containers.iter().position(|met| *met == index) {
                self.has_aliases = true;
                self.tagged(tag::SHARED, number as u64);
                return Ok(());
            }
            self.containers.push(index);
        }

        if heap.is_stored_false(Value::Object(index)) {
            self.tagged(tag::STORED_EMPTY, kind.tag().into());
            return Ok(());
        }

        self.tagged(kind.tag(), items.len() as u64);
        items.iter().try_for_each(|item| self.value(*item, depth + 1))
    }

    fn check_size(&self) -> Outcome<()> {
        let size = self.bytes.len() + size_of_val(&self.times[..]);
        if size <= crate::limits::MESSAGE_BYTES { Ok(()) } else { self.check_large(size) }
    }

    #[cold]
    fn check_large(&self, size: usize) -> Outcome<()> {
        match self.destination {
            Destination::Message => Err(self.heap.limit(Text::new(
                "A message can hold at most 4 KB. Send less.",
                "一条消息最多 4 KB。请减少发送的数据。",
            ))),
            _ if size > crate::limits::NODE_BYTES => Err(self.heap.limit(Text::new(
                "A node can hold at most 16 KB. Keep less data, or end the run sooner.",
                "一个节点最多保存 16 KB。请减少数据，或缩短运行时间。",
            ))),
            _ => Ok(()),
        }
    }
}

/// Reads what a [`Packer`] of the same system wrote. Packed values never come from outside, so it checks nothing.
pub struct Unpacker<'a> {
    bytes: &'a [u8],
    times: &'a [i64],
    containers: Vec<Value>,
}

impl<'a> Unpacker<'a> {
    pub fn new(packed: &'a Packed) -> Unpacker<'a> {
        Unpacker { bytes: &packed.bytes, times: &packed.times, containers: Vec::new() }
    }

    fn take(&mut self, count: usize) -> &'a [u8] {
        self.bytes.split_off(..count).unwrap_or_default()
    }

    pub fn number(&mut self) -> u64 {
        if let [byte @ ..0x80, rest @ ..] = self.bytes {
            self.bytes = rest;
            return u64::from(*byte);
        }
        let bytes = self.take(1 + self.bytes.iter().take_while(|byte| **byte >= 0x80).count());
        bytes.iter().rev().fold(0, |number, byte| number << 7 | u64::from(byte & 0x7f))
    }

    pub fn values(&mut self, heap: &mut Heap) -> Vec<Value> {
        // Growing these step by step would be a third of an event's allocations.
        heap.own.text.reserve(self.bytes.len());
        heap.own.objects.reserve(OBJECTS_EXPECTED);
        (0..self.number()).map(|_| self.value(heap)).collect()
    }

    /// The encoding of the next value. `None` if it refers to a container that was met before, which the bytes alone do
    /// not determine.
    pub fn skip(&mut self) -> Option<(&'a [u8], &'a [i64])> {
        let bytes = self.bytes;
        let mut times = 0;
        let mut values_left = 1;
        while values_left > 0 {
            values_left -= 1;
            match self.head() {
                (tag::SHARED, _) => return None,
                (tag::TIME, _) => times += 1,
                (tag::STR, length) => drop(self.take(length as usize)),
                (tag::OBJECT.., length) => values_left += length,
                _ => {}
            }
        }
        Some((&bytes[..bytes.len() - self.bytes.len()], self.times.split_off(..times)?))
    }

    /// A value's tag, and the number that follows most tags.
    fn head(&mut self) -> (u8, u64) {
        let tag = self.take(1)[0];
        (tag, if matches!(tag, tag::UNSET | tag::NONE | tag::TIME) { 0 } else { self.number() })
    }

    fn value(&mut self, heap: &mut Heap) -> Value {
        let (tag, number) = self.head();
        let signed = (number >> 1) as i64 ^ -((number & 1) as i64);

        let kind = match tag {
            tag::UNSET => return Value::Unset,
            tag::NONE => return Value::None,
            tag::BOOL => return Value::Bool(number != 0),
            tag::INT => return Value::Int(signed),
            tag::DURATION => return Value::Duration(signed),
            tag::TIME => return Value::Time(self.times.split_off_first().copied().unwrap_or_default()),
            tag::NODE => return Value::Node(number as u8),
            tag::TRANSACTION => return Value::Transaction { database: number as u8, number: (number >> 8) as u32 },
            tag::MEMBER => return Value::Member { class: (number >> 8) as u8, index: number as u8 },
            tag::SHARED => return self.containers[number as usize],
            tag::CONSTANT => return Value::Object(number as u32),
            tag::STR => {
                let start = (heap.constants.text.len() + heap.own.text.len()) as u32;
                heap.own.text += str::from_utf8(self.take(number as usize)).unwrap_or_default();
                return Value::Str(Slice { start, length: number as u32 });
            }
            tag::NUMERAL => return Value::Numeral(signed),
            tag::SCORE => return Value::Score(signed),
            tag::STORED => {
                return [Value::Numeral(0), Value::Stored(Zero::Bool), Value::Stored(Zero::Duration)][number as usize];
            }
            tag::STORED_EMPTY => Kind::of_tag(number as u8),
            _ => Kind::of_tag(tag),
        };
        let is_stored = tag == tag::STORED_EMPTY;
        let length = if is_stored { 0 } else { number };

        // The container is numbered before its items, as in the packer, because they may refer back to it.
        let own = heap.own.objects.len();
        let object = Value::Object((heap.constants.objects.len() + own) as u32);
        heap.own.objects.push(Object { kind, is_frozen: false, is_stored, items: Vec::new() });
        if kind.is_mutable() {
            self.containers.push(object);
        }
        heap.own.objects[own].items = (0..length).map(|_| self.value(heap)).collect();
        object
    }
}

impl Packed {
    /// One list of values as a run's digest has it: with plain integers for those that are marked by a tag of their own.
    #[must_use]
    pub fn for_digest(&self) -> Packed {
        let mut bytes = self.bytes.to_vec();
        let mut reader = Unpacker::new(self);
        reader.number();
        while !reader.bytes.is_empty() {
            let position = bytes.len() - reader.bytes.len();
            match reader.head() {
                (tag::NUMERAL | tag::SCORE, _) => bytes[position] = tag::INT,
                (tag::STR, length) => drop(reader.take(length as usize)),
                _ => {}
            }
        }
        Packed { bytes: bytes.into(), times: self.times.clone() }
    }
}

impl Heap<'_> {
    pub fn pack(&self, values: &[Value], destination: Destination) -> Outcome<Packed> {
        let mut packer = Packer::new(self, destination);
        packer.values(values)?;
        Ok(packer.finish())
    }

    /// The first list of values.
    pub fn unpack(&mut self, packed: &Packed) -> Vec<Value> {
        Unpacker::new(packed).values(self)
    }
}
