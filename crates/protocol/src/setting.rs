//! Typed settings: a parameter's key, range, default and text, declared once beside the field that holds its value.

use super::parameter::{Choice, Choices, Parameter, ParameterKind, Value, Values};
use faultline_check::PropertySpec;
use faultline_sim::time::Span;
use faultline_text::Text;
use std::ops::RangeInclusive;

/// A parameter whose value is read as a `T`.
pub struct Setting<T> {
    key: &'static str,
    kind: ParameterKind,
    name: (&'static str, &'static str),
    help: (&'static str, &'static str),
    source: (&'static str, &'static str),
    read: fn(Value, &ParameterKind) -> Option<T>,
}

/// The upper bound of a timeout, a lease or an interval.
pub const DURATION_MAX: Span = Span::days(10);

/// The source shown for a default that cites none.
const DEFAULT_SOURCE: (&str, &str) = ("Faultline's default", "Faultline 默认值");

const fn setting<T: Read>(key: &'static str, kind: ParameterKind) -> Setting<T> {
    Setting { key, kind, name: (key, key), help: (key, key), source: DEFAULT_SOURCE, read: T::read }
}

pub const fn number<T: Number>(key: &'static str, range: RangeInclusive<u32>, default: u32) -> Setting<T> {
    setting(key, ParameterKind::Number { minimum: *range.start(), maximum: *range.end(), default })
}

pub const fn time(key: &'static str, range: RangeInclusive<Span>, default: Span) -> Setting<Span> {
    setting(key, ParameterKind::Time { minimum: *range.start(), maximum: *range.end(), default })
}

/// One of an enum's variants.
pub const fn choice<T: Choices>(key: &'static str) -> Setting<T> {
    setting(key, ParameterKind::Choice(T::ALL))
}

/// The deliberate mistakes of a protocol.
pub const fn mistakes<T: Choices>() -> Setting<T> {
    choice("mistake")
        .named("Mistake", "故意引入的错误")
        .help("A deliberate one-line bug in the protocol.", "在协议中故意引入一行 bug。")
        .source("each violates one property and has its own scenario", "每个错误都会违反一条性质，并有对应的场景")
}

/// A two-way choice that is false for the first option, which is the default.
pub const fn either(key: &'static str, words: &'static [Choice; 2]) -> Setting<bool> {
    setting(key, ParameterKind::Choice(words))
}

/// A two-way choice that is true for the first option, which is the default.
pub const fn unless(key: &'static str, words: &'static [Choice; 2]) -> Setting<bool> {
    let read = |value, kind: &ParameterKind| bool::read(value, kind).map(|is_second| !is_second);
    Setting { read, ..either(key, words) }
}

const ON: Choice = word("on", "on", "开启");
const OFF: Choice = word("off", "off", "关闭");

/// A switch that is on by default.
pub const fn on(key: &'static str) -> Setting<bool> {
    unless(key, const { &[ON, OFF] })
}

/// A switch that is off by default.
pub const fn off(key: &'static str) -> Setting<bool> {
    either(key, const { &[OFF, ON] })
}

pub const fn word(key: &'static str, en: &'static str, zh: &'static str) -> Choice {
    Choice { key, name: Text::new(en, zh), breaks: None }
}

/// A choice that is a deliberate mistake, with the property that it violates.
pub const fn wrong(key: &'static str, en: &'static str, zh: &'static str, breaks: PropertySpec) -> Choice {
    Choice { key, name: Text::new(en, zh), breaks: Some(breaks.id) }
}

impl<T> Setting<T> {
    pub const fn named(mut self, en: &'static str, zh: &'static str) -> Self {
        self.name = (en, zh);
        self
    }

    pub const fn help(mut self, en: &'static str, zh: &'static str) -> Self {
        self.help = (en, zh);
        self
    }

    pub const fn source(mut self, en: &'static str, zh: &'static str) -> Self {
        self.source = (en, zh);
        self
    }

    /// A source whose name is the same in both languages.
    pub const fn cited(self, source: &'static str) -> Self {
        self.source(source, source)
    }

    pub const fn parameter(self) -> Parameter {
        let Setting { key, kind, name, help, source, .. } = self;
        Parameter {
            key,
            name: Text::new(name.0, name.1),
            help: Text::new(help.0, help.1),
            kind,
            source: Text::new(source.0, source.1),
        }
    }

    pub fn of(&self, values: &Values) -> T {
        let value = values.get(self.key).and_then(|value| (self.read)(value, &self.kind));
        value.unwrap_or_else(|| panic!("parameter {} is not declared with this type", self.key))
    }
}

/// Conversion from a parameter's [`Value`].
pub trait Read: Sized {
    fn read(value: Value, kind: &ParameterKind) -> Option<Self>;
}

/// An unsigned integer type that a number parameter can be read as.
pub trait Number: Read {}

macro_rules! numbers {
    ($($number:ty),*) => {$(
        impl Number for $number {}

        impl Read for $number {
            fn read(value: Value, _kind: &ParameterKind) -> Option<$number> {
                if let Value::Number(number) = value { number.try_into().ok() } else { None }
            }
        }
    )*};
}

numbers!(u8, u16, u32);

impl Read for Span {
    fn read(value: Value, _kind: &ParameterKind) -> Option<Span> {
        if let Value::Time(span) = value { Some(span) } else { None }
    }
}

impl Read for bool {
    fn read(value: Value, kind: &ParameterKind) -> Option<bool> {
        match (value, kind) {
            (Value::Choice(word), ParameterKind::Choice(words)) => Some(word != words[0].key),
            _ => None,
        }
    }
}

impl<T: Choices> Read for T {
    fn read(value: Value, _kind: &ParameterKind) -> Option<T> {
        if let Value::Choice(word) = value { Some(T::of(word)) } else { None }
    }
}

/// A protocol's parameter values as a typed struct. [`settings!`](crate::settings) implements it.
pub trait Settings: Clone + Send + Sync + 'static {
    /// In the order shown in the form.
    const PARAMETERS: &'static [Parameter];
    fn of(values: &Values) -> Self;
}

/// Declares parameters together with the struct that holds their values: `lease: Span = time("lease", …)`.
#[macro_export]
macro_rules! settings {
    ($(#[$about:meta])* $visible:vis struct $name:ident {
        $($(#[$doc:meta])* $field:ident: $type:ty = $setting:expr,)*
    }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $visible struct $name {
            $($(#[$doc])* pub $field: $type,)*
            /// Whether the user's operations replace the workload.
            pub is_sandbox: bool,
        }

        impl $crate::setting::Settings for $name {
            const PARAMETERS: &'static [$crate::Parameter] = &[$({
                const SETTING: $crate::setting::Setting<$type> = $setting;
                SETTING.parameter()
            },)*];

            fn of(values: &$crate::Values) -> $name {
                $name { is_sandbox: values.is_sandbox(), $($field: {
                    const SETTING: $crate::setting::Setting<$type> = $setting;
                    SETTING.of(values)
                },)* }
            }
        }
    };
}
