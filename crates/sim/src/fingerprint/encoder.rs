//! Writes [postcard's wire format](https://postcard.jamesmunns.com/wire-format) into a hasher. Searches encode every state,
//! and this takes fewer instructions than postcard's own serializer: it cannot fail, and small integers are written in place.

use super::Hasher;
use serde::ser::{self, Serialize, Serializer};
use std::fmt;

/// A byte or two cost as much to hash as eight, so writes are buffered.
const BUFFER_BYTES: usize = 128;
/// Set in every byte of a varint but the last.
const CONTINUES: u8 = 0x80;
const VARINT_BYTES_MAX: usize = 10;

pub(super) struct Encoder<'a> {
    hasher: &'a mut Hasher,
    buffer: [u8; BUFFER_BYTES],
    count: usize,
}

impl Encoder<'_> {
    #[inline]
    pub fn new(hasher: &mut Hasher) -> Encoder<'_> {
        Encoder { hasher, buffer: [0; BUFFER_BYTES], count: 0 }
    }

    #[inline(never)]
    pub fn flush(&mut self) {
        self.hasher.bytes(&self.buffer[..self.count]);
        self.count = 0;
    }

    fn byte(&mut self, byte: u8) {
        if self.count >= BUFFER_BYTES {
            self.flush();
        }
        self.buffer[self.count % BUFFER_BYTES] = byte;
        self.count += 1;
    }

    #[inline]
    fn varint(&mut self, number: u64) {
        match self.buffer.get_mut(self.count) {
            Some(byte) if number < CONTINUES.into() => {
                *byte = number as u8;
                self.count += 1;
            }
            _ => self.long_varint(number),
        }
    }

    #[inline(never)]
    fn long_varint(&mut self, mut number: u64) {
        if self.count + VARINT_BYTES_MAX > BUFFER_BYTES {
            self.flush();
        }

        for (length, byte) in (1..).zip(&mut self.buffer[self.count..][..VARINT_BYTES_MAX]) {
            if number < CONTINUES.into() {
                *byte = number as u8;
                self.count += length;
                return;
            }
            *byte = number as u8 | CONTINUES;
            number >>= 7;
        }
    }

    fn bytes(&mut self, bytes: &[u8]) {
        if let Some(free) = self.buffer.get_mut(self.count..self.count + bytes.len()) {
            free.copy_from_slice(bytes);
            self.count += bytes.len();
        } else {
            self.flush();
            self.hasher.bytes(bytes);
        }
    }

    #[inline]
    fn length(&mut self, length: Option<usize>) {
        self.varint(length.expect("a collection in a state or message knows its length") as u64);
    }
}

/// There is no error to return: a value that cannot be encoded is a bug in its protocol.
#[derive(Debug)]
pub(super) enum Never {}

impl fmt::Display for Never {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {}
    }
}

impl std::error::Error for Never {}

impl ser::Error for Never {
    fn custom<T: fmt::Display>(_: T) -> Never {
        panic!("states and messages are plain data")
    }
}

/// Defines methods that write something and then return `$result`.
macro_rules! methods {
    ($self:ident -> $output:ty = $result:expr; $($name:ident($($parameter:tt: $type:ty),*) $body:block)*) => {
        $(#[inline]
        fn $name($self, $($parameter: $type),*) -> Result<$output, Never> {
            $body;
            Ok($result)
        })*
    };
}

type Name = &'static str;

impl Serializer for &mut Encoder<'_> {
    type Ok = ();
    type Error = Never;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    methods! {
        self -> () = ();
        serialize_bool(value: bool) { self.varint(value.into()) }
        serialize_u8(value: u8) { self.byte(value) }
        serialize_u16(value: u16) { self.varint(value.into()) }
        serialize_u32(value: u32) { self.varint(value.into()) }
        serialize_u64(value: u64) { self.varint(value) }
        serialize_i8(value: i8) { self.byte(value as u8) }
        serialize_i16(value: i16) { self.serialize_i64(value.into())? }
        serialize_i32(value: i32) { self.serialize_i64(value.into())? }
        serialize_i64(value: i64) { self.varint((value << 1 ^ value >> 63) as u64) }
        serialize_i128(value: i128) { self.serialize_u128((value << 1 ^ value >> 127) as u128)? }
        serialize_f32(value: f32) { self.bytes(&value.to_le_bytes()) }
        serialize_f64(value: f64) { self.bytes(&value.to_le_bytes()) }
        serialize_char(value: char) { self.serialize_str(value.encode_utf8(&mut [0; 4]))? }
        serialize_str(value: &str) { self.serialize_bytes(value.as_bytes())? }
        serialize_none() { self.varint(0) }
        serialize_unit() {}
        serialize_unit_struct(_: Name) {}
        serialize_unit_variant(_: Name, index: u32, _: Name) { self.varint(index.into()) }
    }

    methods! {
        self -> Self = self;
        serialize_seq(length: Option<usize>) { self.length(length) }
        serialize_map(length: Option<usize>) { self.length(length) }
        serialize_tuple(_: usize) {}
        serialize_tuple_struct(_: Name, _: usize) {}
        serialize_struct(_: Name, _: usize) {}
        serialize_tuple_variant(_: Name, index: u32, _: Name, _: usize) { self.varint(index.into()) }
        serialize_struct_variant(_: Name, index: u32, _: Name, _: usize) { self.varint(index.into()) }
    }

    fn serialize_u128(self, mut value: u128) -> Result<(), Never> {
        while value > u64::MAX.into() {
            self.byte(value as u8 | CONTINUES);
            value >>= 7;
        }
        self.serialize_u64(value as u64)
    }

    fn serialize_bytes(self, value: &[u8]) -> Result<(), Never> {
        self.varint(value.len() as u64);
        self.bytes(value);
        Ok(())
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<(), Never> {
        self.varint(1);
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: Name, value: &T) -> Result<(), Never> {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: Name,
        index: u32,
        _: Name,
        value: &T,
    ) -> Result<(), Never> {
        self.varint(index.into());
        value.serialize(self)
    }

    fn is_human_readable(&self) -> bool {
        false
    }
}

/// The members of every compound value are simply concatenated.
macro_rules! concatenating {
    ($($compound:ident: $($method:ident($($name:ty)?)),+;)*) => {
        $(impl ser::$compound for &mut Encoder<'_> {
            type Ok = ();
            type Error = Never;

            $(#[inline]
            fn $method<T: Serialize + ?Sized>(&mut self, $(_: $name,)? value: &T) -> Result<(), Never> {
                value.serialize(&mut **self)
            })+

            #[inline]
            fn end(self) -> Result<(), Never> {
                Ok(())
            }
        })*
    };
}

concatenating! {
    SerializeSeq: serialize_element();
    SerializeTuple: serialize_element();
    SerializeTupleStruct: serialize_field();
    SerializeTupleVariant: serialize_field();
    SerializeMap: serialize_key(), serialize_value();
    SerializeStruct: serialize_field(Name);
    SerializeStructVariant: serialize_field(Name);
}

#[cfg(test)]
mod tests {
    use crate::fingerprint::{encoded, hash_into};
    use proptest::prelude::*;
    use serde::Serialize;
    use std::collections::BTreeMap;

    #[derive(Serialize)]
    enum Variant<T> {
        Unit,
        Newtype(T),
        Tuple(T, ()),
        Struct { field: T },
    }

    #[derive(Serialize)]
    struct Newtype<T>(T);

    proptest! {
        /// Digests in links depend on these bytes.
        #[test]
        fn the_encoding_is_postcards(
            unsigned: (bool, u8, u16, u32, u64, u128),
            signed: (i8, i16, i32, i64, i128, f32, f64),
            text: (char, Vec<String>),
            map: BTreeMap<u8, Option<u16>>,
        ) {
            let variants = [Variant::Unit, Variant::Newtype(signed), Variant::Tuple(signed, ()), Variant::Struct { field: signed }];
            let lengths: Vec<[u64; 2]> = (0..64).map(|bits| [(1 << bits) - 1, 1 << bits]).collect();
            let value = (Newtype(unsigned), variants, text.1.concat(), text, map, lengths);
            prop_assert_eq!(encoded(|hasher| hash_into(&value, hasher)), postcard::to_allocvec(&value).unwrap());
        }
    }
}
