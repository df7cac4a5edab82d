//! Messages between nodes, and their labels.

use super::Identity;
use crate::bytecode::Symbol;
use crate::runtime::exception::ExceptionKind;
use crate::runtime::heap::Heap;
use crate::runtime::pack::Packed;
use crate::runtime::value::Value;
use crate::system::System;
use faultline_text::Text;

/// A call that waits for responses. A node never reuses a number, even after a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    pub caller: u8,
    pub number: u32,
}

#[derive(Clone, Debug)]
pub struct Message {
    pub method: Symbol,
    pub body: Body,
}

#[derive(Clone, Debug)]
pub enum Body {
    /// One-way if there is no call. An omitted argument is packed as unset.
    Request {
        call: Option<Call>,
        arguments: Packed,
        /// The line of the call, for warnings. It is no part of the message's identity.
        line: u16,
    },
    Response {
        call: Call,
        value: Packed,
    },
    /// The handler raised `Failed` or did not catch a `Timeout`.
    Failure {
        call: Call,
        kind: ExceptionKind,
        message: Packed,
    },
    /// The caller misused a component. That is an error on the caller's line.
    Misuse {
        call: Call,
        message: Text,
        /// Whether the real product refuses the request too. Otherwise it is an input error.
        is_mistake: bool,
    },
    /// The sender has replaced this Redis primary.
    SwitchMaster {
        old: u8,
    },
}

impl Message {
    /// The call that it answers, unless it is a request.
    pub fn responds_to(&self) -> Option<Call> {
        match self.body {
            Body::Response { call, .. } | Body::Failure { call, .. } | Body::Misuse { call, .. } => Some(call),
            Body::Request { .. } | Body::SwitchMaster { .. } => None,
        }
    }

    /// The call that it makes or answers.
    pub fn call(&self) -> Option<Call> {
        if let Body::Request { call, .. } = self.body { call } else { self.responds_to() }
    }

    /// The same message with another number for its call.
    #[must_use]
    pub fn renumbered(mut self, number: u32) -> Message {
        match &mut self.body {
            Body::Request { call: Some(call), .. }
            | Body::Response { call, .. }
            | Body::Failure { call, .. }
            | Body::Misuse { call, .. } => call.number = number,
            Body::Request { call: None, .. } | Body::SwitchMaster { .. } => {}
        }
        self
    }

    /// See [`Packed::for_digest`].
    #[must_use]
    pub fn for_digest(&self) -> Message {
        let mut message = self.clone();
        if let Body::Request { arguments: packed, .. }
        | Body::Response { value: packed, .. }
        | Body::Failure { message: packed, .. } = &mut message.body
        {
            *packed = packed.for_digest();
        }
        message
    }

    /// Reports all that affects the receiver, except the text of a misuse: the receiver stops with an error whatever it
    /// says.
    pub fn identify(&self, identity: &mut dyn Identity) {
        let (tag, call, packed) = match &self.body {
            Body::Request { call, arguments, .. } => (u8::from(call.is_some()), *call, Some(arguments)),
            Body::Response { call, value } => (2, Some(*call), Some(value)),
            Body::Misuse { call, is_mistake, .. } => (3 + u8::from(!is_mistake), Some(*call), None),
            Body::SwitchMaster { old } => (0x40 + old, None, None),
            Body::Failure { call, kind, message } => (0x80 + kind.code(), Some(*call), Some(message)),
        };

        identity.number(u64::from(self.method.0) << 8 | u64::from(tag));
        if let Some(call) = call {
            identity.call(call);
        }
        if let Some(packed) = packed {
            packed.identify(identity);
        }
    }
}

impl System {
    /// What a message carries: a request's arguments, a response's value, or a failure. Parameters that start with `_` are left
    /// out.
    pub fn content(&self, message: &Message, to: u8) -> String {
        self.content_naming(message, to, false)
    }

    /// For a figure, an argument that means nothing by itself has its parameter's name, as in `ballot=1`, and times have larger units.
    pub fn content_naming(&self, message: &Message, to: u8, is_for_figure: bool) -> String {
        if let Some(commands) = self.commands(message, to) {
            let calls: Vec<String> = commands.iter().map(|(name, values)| format!("{name}({values})")).collect();
            return calls.join(", ");
        }

        let mut heap = self.heap(0);
        let words = if is_for_figure { Heap::labelled } else { Heap::shown };
        let mut only = |packed| heap.unpack(packed).first().map_or_else(String::new, |value| words(&heap, *value));

        match &message.body {
            Body::Response { value, .. } => only(value),
            Body::Failure { kind, message, .. } => [self.heap(0).exception_name(*kind), ": ", &only(message)]
                .concat()
                .trim_end_matches([':', ' '])
                .to_owned(),
            Body::Misuse { .. } => "Error".to_owned(),
            Body::SwitchMaster { old } => self.names[usize::from(*old)].clone(),
            Body::Request { arguments, .. } => {
                let parameters = self.parameters_of(message, to);
                let values = heap.unpack(arguments);

                let is_bare = |value: Value| match value.unmarked() {
                    Value::Str(text) => text.length == 1 || self.is_unique_id(heap.text(text)),
                    Value::None | Value::Bool(_) | Value::Int(_) | Value::Duration(_) | Value::Time(_) => true,
                    _ => false,
                };
                let shown = |((name, default), value): (&(Symbol, Option<u16>), Value)| match (
                    self.module.name(*name),
                    default,
                ) {
                    (name, _) if value == Value::Unset || name.starts_with('_') => None,
                    (_, None) if !(is_for_figure && is_bare(value)) => Some(words(&heap, value)),
                    (name, _) => Some(format!("{name}={}", words(&heap, value))),
                };
                parameters.zip(values).filter_map(shown).collect::<Vec<_>>().join(", ")
            }
        }
    }

    /// The arguments that a request passes, each with its parameter's name.
    pub fn named_arguments(&self, message: &Message, to: u8) -> Vec<(&str, String)> {
        let Body::Request { arguments, .. } = &message.body else { return Vec::new() };
        let mut heap = self.heap(0);
        let values = heap.unpack(arguments);

        let passed = self.parameters_of(message, to).zip(values).filter(|(_, value)| *value != Value::Unset);
        passed.map(|((name, _), value)| (self.module.name(*name), heap.labelled(value))).collect()
    }

    /// Whether it has the form of a result of `unique()`, which a reader may take for a node's name.
    fn is_unique_id(&self, text: &str) -> bool {
        text.rsplit_once('-').is_some_and(|(start, _)| self.names.iter().any(|name| start.ends_with(name)))
    }

    pub(crate) fn parameters_of(&self, request: &Message, to: u8) -> impl Iterator<Item = &(Symbol, Option<u16>)> {
        let function = self.class(to).method(request.method);
        function.into_iter().flat_map(|function| self.module.functions[usize::from(function)].bound_parameters())
    }
}
