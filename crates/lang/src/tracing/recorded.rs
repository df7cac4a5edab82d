//! A copy of a value, of bounded size.

use crate::process::{Body, Message};
use crate::runtime::exception::ExceptionKind;
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};
use crate::system::{Snapshot, System};

/// The most elements of one value, at all its levels together. It also bounds the recursion for a list that contains itself.
const ELEMENTS_MAX: usize = 256;
/// This much text counts as one element.
const ELEMENT_BYTES: usize = 32;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recorded {
    None,
    Bool(bool),
    Int(i64),
    /// In microseconds.
    Duration(i64),
    Time(i64),
    Node(u8),
    /// A string, or the name of an enum's member.
    Text(String),
    List(Vec<Recorded>),
    Tuple(Vec<Recorded>),
    Set(Vec<Recorded>),
    /// A dict or a dataclass.
    Dict(Vec<(Recorded, Recorded)>),
    /// Too large, or no data, such as a transaction. It is never an element.
    Unknown,
}

impl Recorded {
    /// The fields that pictures show, by name.
    pub fn fields<'a>(system: &'a System, node: u8, snapshot: Snapshot) -> Vec<(&'a str, Recorded)> {
        let mut heap = system.heap(0);
        let values = system.unpack_fields(&mut heap, node, snapshot);
        let shown = system.nodes[usize::from(node)].fields.iter().zip(values).filter(|(field, _)| field.is_shown);
        shown.map(|(field, value)| (system.module.name(field.name), Recorded::counting(&heap, value, &mut 0))).collect()
    }

    /// The arguments that a request passes, by name.
    pub fn arguments<'a>(system: &'a System, request: &Message, to: u8) -> Vec<(&'a str, Recorded)> {
        let Body::Request { arguments, .. } = &request.body else { return Vec::new() };
        let mut heap = system.heap(0);
        let values = heap.unpack(arguments);

        let passed = system.parameters_of(request, to).zip(values).filter(|(_, value)| *value != Value::Unset);
        passed.map(|((name, _), value)| (system.module.name(*name), Recorded::counting(&heap, value, &mut 0))).collect()
    }

    /// What a response returns. `None` for any other message, such as a failure.
    pub fn result(system: &System, response: &Message) -> Option<Recorded> {
        let Body::Response { value, .. } = &response.body else { return None };
        let mut heap = system.heap(0);
        let value = *heap.unpack(value).first()?;
        Some(Recorded::counting(&heap, value, &mut 0))
    }

    /// The message of the `Failed` that a response raises, if it has one.
    pub fn failure(system: &System, response: &Message) -> Option<String> {
        let Body::Failure { kind: ExceptionKind::Failed, message, .. } = &response.body else { return None };
        let mut heap = system.heap(0);
        let message = *heap.unpack(message).first()?;
        Some(heap.shown(message)).filter(|message| !message.is_empty())
    }

    /// Adds the number of elements that it visits to `total`.
    pub(super) fn counting(heap: &Heap, value: Value, total: &mut usize) -> Recorded {
        let mut copier = Copier { heap, elements: 0 };
        let copy = copier.value(value);
        *total += copier.elements;
        copy.unwrap_or(Recorded::Unknown)
    }
}

struct Copier<'a> {
    heap: &'a Heap<'a>,
    elements: usize,
}

impl Copier<'_> {
    fn value(&mut self, value: Value) -> Option<Recorded> {
        self.elements += 1 + if let Value::Str(slice) = value { slice.length as usize / ELEMENT_BYTES } else { 0 };
        Some(match value {
            _ if self.elements > ELEMENTS_MAX => return None,
            Value::None => Recorded::None,
            Value::Bool(flag) => Recorded::Bool(flag),
            Value::Int(number) => Recorded::Int(number),
            Value::Duration(micros) => Recorded::Duration(micros),
            Value::Time(micros) => Recorded::Time(micros),
            Value::Node(node) => Recorded::Node(node),
            Value::Str(slice) => Recorded::Text(faultline_text::id::without_ranks(self.heap.text(slice))),
            Value::Member { .. } => Recorded::Text(self.heap.shown(value)),
            Value::Object(_) => self.object(value)?,
            Value::Huge { .. } => Recorded::Text("…".to_owned()),
            Value::Numeral(_) | Value::Score(_) | Value::Stored(_) => self.value(value.unmarked())?,
            Value::Unset | Value::Transaction { .. } => return None,
        })
    }

    fn object(&mut self, value: Value) -> Option<Recorded> {
        let (kind, items) = self.heap.items(value)?;
        let items = if kind.is_view() { self.heap.contents(*items.first()?) } else { items };
        let items: Vec<Recorded> = items.iter().map(|item| self.value(*item)).collect::<Option<_>>()?;
        let pairs = items.as_chunks::<2>().0.iter();

        Some(match kind {
            Kind::List | Kind::Group => Recorded::List(items),
            Kind::Tuple => Recorded::Tuple(items),
            Kind::Set => Recorded::Set(items),
            Kind::Dict => Recorded::Dict(pairs.map(|pair| (pair[0].clone(), pair[1].clone())).collect()),
            Kind::Keys => Recorded::Set(pairs.map(|pair| pair[0].clone()).collect()),
            Kind::Values => Recorded::List(pairs.map(|pair| pair[1].clone()).collect()),
            Kind::Record { class, .. } => {
                Recorded::Dict(self.heap.class(class).names.iter().cloned().map(Recorded::Text).zip(items).collect())
            }
            _ => return None,
        })
    }
}
