//! The language's values as a database's, and back.

use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::operators::overflow;
use crate::runtime::value::{Kind, Value};
use faultline_database::{Datum, Opaque, Row};
use std::sync::Arc;

/// The high byte of an opaque value's tag. The other two say which one it is.
const OBJECT: u8 = 0;
const NODE: u8 = 1;
const MEMBER: u8 = 2;

/// What tells a list, a tuple, a set and their kin apart. Any other value has none.
pub(super) fn collection_tag(datum: &Datum) -> Option<u32> {
    let Datum::Opaque(opaque) = datum else { return None };
    let [_, OBJECT, _, tag] = opaque.tag.to_be_bytes() else { return None };
    (!matches!(Kind::of_tag(tag), Kind::Record { .. } | Kind::Exception(_))).then_some(opaque.tag)
}

/// The items of a list, a tuple, a set or a group.
pub(super) fn items(datum: &Datum) -> Outcome<&[Datum]> {
    let is_listed = |tag| [Kind::List, Kind::Tuple, Kind::Set, Kind::Group].iter().any(|it| u32::from(it.tag()) == tag);
    match datum {
        Datum::Opaque(opaque) if is_listed(opaque.tag) => Ok(&opaque.parts),
        _ => fatal!(
            "“in” and “or” need a list, a tuple or a set. Write […] or list(…).",
            "in 和 or 的值必须是列表、元组或集合。请写成 […] 或 list(…)。"
        ),
    }
}

impl Heap<'_> {
    pub(crate) fn datum_of(&self, value: Value) -> Outcome<Datum> {
        self.datum_at(value, 0)
    }

    fn datum_at(&self, value: Value, depth: usize) -> Outcome<Datum> {
        self.spend(1)?;
        self.check_depth(depth)?;

        let opaque = |[kind, high, low]: [u8; 3], name: &str, parts, plain| {
            Datum::Opaque(Arc::new(Opaque {
                tag: u32::from_be_bytes([0, kind, high, low]),
                name: name.to_owned(),
                parts,
                plain,
            }))
        };
        let parts =
            self.contents(value).iter().map(|item| self.datum_at(*item, depth + 1)).collect::<Outcome<Vec<_>>>()?;

        Ok(match (value.unmarked(), self.kind(value)) {
            (Value::Huge { .. }, _) => return Err(overflow()),
            (Value::Bool(flag), _) => Datum::Bool(flag),
            (Value::Int(number), _) => Datum::Int(number),
            (Value::Duration(micros), _) => Datum::Duration(micros),
            (Value::Time(micros), _) => Datum::Time(micros),
            (Value::Str(slice), _) => Datum::text(self.text(slice)),
            // Nodes have no names while the top level runs.
            (Value::Node(node), _) => {
                opaque([NODE, 0, node], self.names.get(usize::from(node)).map_or("Node", |name| name), parts, None)
            }
            (Value::Member { class, index }, _) => {
                let plain = Some(self.plain(value)).filter(|plain| *plain != value).map(|plain| self.datum_of(plain));
                opaque([MEMBER, class, index], &self.shown(value), parts, plain.transpose()?)
            }
            (_, Some(Kind::Dict)) => {
                Datum::Columns(parts.as_chunks::<2>().0.iter().map(|pair| (pair[0].clone(), pair[1].clone())).collect())
            }
            (_, Some(kind)) => opaque(
                [OBJECT, 0, kind.tag()],
                if kind.is_sequence() { "" } else { self.type_name(value) },
                parts,
                None,
            ),
            _ => Datum::Null,
        })
    }

    pub(crate) fn value_of(&mut self, datum: &Datum) -> Outcome<Value> {
        let (kind, parts): (Kind, Vec<&Datum>) = match datum {
            Datum::Null => return Ok(Value::None),
            Datum::Bool(flag) => return Ok(Value::Bool(*flag)),
            Datum::Int(number) => return Ok(Value::Int(*number)),
            Datum::Duration(micros) => return Ok(Value::Duration(*micros)),
            Datum::Time(micros) => return Ok(Value::Time(*micros)),
            Datum::Text(text) => return self.string(text),
            // Only SQL files have these, apart from a sum that is too large for an int.
            Datum::Collated(..) | Datum::Label(..) | Datum::Decimal(_) | Datum::Date(_) | Datum::Timestamp(_) => {
                mistake!(
                    "{datum} does not fit in 64 bits. Use smaller numbers.",
                    "{datum} 超出了 64 位整数的范围。请使用更小的数。"
                )
            }
            Datum::Columns(columns) => (Kind::Dict, columns.iter().flat_map(|(name, value)| [name, value]).collect()),
            Datum::Opaque(opaque) => match opaque.tag.to_be_bytes() {
                [_, NODE, _, node] => return Ok(Value::Node(node)),
                [_, MEMBER, class, index] => return Ok(Value::Member { class, index }),
                [.., tag] => (Kind::of_tag(tag), opaque.parts.iter().collect()),
            },
        };

        let items = parts.into_iter().map(|part| self.value_of(part)).collect::<Outcome<_>>()?;
        self.object(kind, items)
    }

    /// The rows of a table's dict.
    pub(crate) fn rows_of(&self, table: Value) -> Outcome<Vec<Row>> {
        let row = |&[key, value]: &[Value; 2]| Ok(Row { key: self.datum_of(key)?, value: self.datum_of(value)? });
        self.contents(table).as_chunks::<2>().0.iter().map(row).collect()
    }
}
