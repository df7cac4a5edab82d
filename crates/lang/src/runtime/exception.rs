//! Exceptions that a program can catch, and errors that it cannot.

use super::heap::Heap;
use super::operators::OVERFLOW;
use super::value::{Kind, Value};
use crate::error::{Error, Location};
use faultline_text::{Text, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExceptionKind {
    Exception,
    Timeout,
    Failed,
    DuplicateKey,
    Deadlock,
    KeyError,
    IndexError,
    ValueError,
    ZeroDivisionError,
    AssertionError,
    SerializationFailure,
    StopIteration,
    ForeignKeyViolation,
    LockNotAvailable,
    /// The index among the program's types.
    Own(u8),
}

impl ExceptionKind {
    const ALL: [ExceptionKind; 14] = {
        use ExceptionKind::*;
        [
            Exception,
            Timeout,
            Failed,
            DuplicateKey,
            Deadlock,
            KeyError,
            IndexError,
            ValueError,
            ZeroDivisionError,
            AssertionError,
            SerializationFailure,
            StopIteration,
            ForeignKeyViolation,
            LockNotAvailable,
        ]
    };
    pub(crate) const NAMES: &str = "Exception Timeout Failed DuplicateKey Deadlock KeyError IndexError ValueError ZeroDivisionError \
                                    AssertionError SerializationFailure StopIteration ForeignKeyViolation LockNotAvailable";

    pub(crate) fn named(name: &str) -> Option<ExceptionKind> {
        ExceptionKind::NAMES.split(' ').position(|own| own == name).map(|index| ExceptionKind::ALL[index])
    }

    /// Its number in packed values and in digests.
    pub(crate) fn code(self) -> u8 {
        match self {
            ExceptionKind::Own(class) => ExceptionKind::ALL.len() as u8 + class,
            _ => self.position() as u8,
        }
    }

    /// The position of a built-in class in [`ExceptionKind::NAMES`].
    pub(super) fn position(self) -> usize {
        ExceptionKind::ALL.iter().take_while(|other| **other != self).count()
    }

    pub(crate) fn of_code(code: u8) -> ExceptionKind {
        let built_in = ExceptionKind::ALL.get(usize::from(code)).copied();
        built_in.unwrap_or_else(|| ExceptionKind::Own(code - ExceptionKind::ALL.len() as u8))
    }
}

#[derive(Debug)]
pub enum Exception {
    /// An object of [`Kind::Exception`].
    Raised(Value),
    /// An error that Python or the real product is known to raise too, such as a `TypeError`. It violates `no-errors`.
    Mistake(Box<Text>),
    /// Any other error, which says nothing about the design: an input error, or a [limit](Heap::limit).
    Fatal(Box<Text>),
}

pub type Outcome<T> = Result<T, Exception>;

impl Exception {
    pub fn fatal(message: Text) -> Exception {
        Exception::Fatal(Box::new(message))
    }

    pub fn mistake(message: Text) -> Exception {
        Exception::Mistake(Box::new(message))
    }

    /// A mistake if Python is sure to raise too, and otherwise an input error.
    pub fn mistake_if(python_raises: bool, message: Text) -> Exception {
        if python_raises { Exception::mistake(message) } else { Exception::fatal(message) }
    }
}

impl Heap<'_> {
    pub fn exception(&mut self, kind: ExceptionKind, message: Value) -> Outcome<Value> {
        self.object(Kind::Exception(kind), vec![message, Value::None])
    }

    pub fn raise(&mut self, kind: ExceptionKind, message: Value) -> Exception {
        self.exception(kind, message).map_or_else(|limit| limit, Exception::Raised)
    }

    pub fn raise_text(&mut self, kind: ExceptionKind, message: &str) -> Exception {
        self.string(message).map_or_else(|limit| limit, |message| self.raise(kind, message))
    }

    /// The kind and the message of an exception.
    pub fn raised(&self, value: Value) -> Option<(ExceptionKind, Value)> {
        match self.items(value)? {
            (Kind::Exception(kind), [message, _]) => Some((kind, *message)),
            _ => None,
        }
    }

    /// Records where an exception is raised, unless it has been raised before. Returns that first location.
    pub(super) fn locate(&mut self, exception: Value, at: Location) -> Location {
        match self.items_mut(exception).map(|items| &mut items[..]) {
            Ok([_, Value::Int(bits)]) => {
                Location { line: (*bits >> 32) as u16, column: (*bits >> 16) as u16, length: *bits as u16 }
            }
            Ok([_, first]) => {
                *first = Value::Int(i64::from(at.line) << 32 | i64::from(at.column) << 16 | i64::from(at.length));
                at
            }
            _ => at,
        }
    }

    /// The same as [`Heap::uncaught`], for an exception that ends the event or the evaluation.
    pub fn stopped_by(&self, exception: Exception, at: Location) -> Box<Error> {
        match exception {
            Exception::Fatal(message) if !self.has_reached_limit() => self.uncaught(self.unmodelled(*message), at),
            _ => self.uncaught(exception, at),
        }
    }

    /// The error for an exception that nothing has caught.
    pub fn uncaught(&self, exception: Exception, at: Location) -> Box<Error> {
        let value = match exception {
            // Packing a node's state has no place of its own.
            Exception::Fatal(message) if at == Location::default() && *message == OVERFLOW => {
                return Error::new(self.overflowed_at, *message);
            }
            Exception::Mistake(message) | Exception::Fatal(message) => return Error::new(at, *message),
            Exception::Raised(value) => value,
        };

        let what = self.described(value);
        let message = match self.raised(value).map(|(kind, _)| kind) {
            Some(ExceptionKind::KeyError) => {
                say!("{what}. Check with “in” first, or use get().", "{what}。请先用 in 判断，或改用 get()。")
            }
            Some(ExceptionKind::Exception) => {
                say!(
                    "Uncaught {what}. To reject a request, raise Failed(…).",
                    "未捕获的 {what}。要拒绝请求，请抛出 Failed(…)。"
                )
            }
            _ => say!("{what}.", "{what}。"),
        };
        Error::new(at, message)
    }

    /// An exception as the last line of a traceback shows it.
    pub fn described(&self, exception: Value) -> String {
        let name = self.type_name(exception);
        let message = self.shown(exception);
        if message.is_empty() { name.to_owned() } else { format!("{name}: {message}") }
    }
}
