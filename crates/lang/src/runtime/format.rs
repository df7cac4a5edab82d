//! `str`, `repr`, and the short form of a value that pictures show.

use super::exception::{ExceptionKind, Outcome};
use super::heap::Heap;
use super::operators::overflow;
use super::types::Mixin;
use super::value::{Kind, Value};
use crate::limits;
use faultline_text::direction::{ISOLATES, JOINERS, isolated};
use faultline_text::id::ID_RANKS;
use std::fmt::Write;

/// The most characters of a value that are shown.
const SHOWN_MAX: usize = 80;

#[derive(Clone, Copy, PartialEq)]
enum Style {
    Str,
    Repr,
    /// Strings have no quotes, even inside containers.
    Shown,
    /// The same, with times as a figure writes them.
    Figure,
}

struct Formatter<'a> {
    heap: &'a Heap<'a>,
    text: String,
    /// Formatting stops at about this many bytes.
    limit: usize,
}

/// Shortens a program's text for display, and replaces characters that are invisible or reorder their neighbours.
/// Joiners stay, although `repr` escapes them as Python does.
pub fn excerpt(text: &str, length_max: usize) -> String {
    let visible = |letter: char| match letter {
        '\n' | '\t' => ' ',
        _ if ISOLATES.contains(&letter) || JOINERS.contains(&letter) => letter,
        _ if is_unprintable(letter) => char::REPLACEMENT_CHARACTER,
        _ => letter,
    };
    let mut letters = text.chars().filter(|letter| !ID_RANKS.contains(letter)).map(visible);
    let mut shown: String = letters.by_ref().take(length_max).collect();
    shown.extend(letters.next().map(|_| '…'));
    shown
}

fn is_unprintable(letter: char) -> bool {
    matches!(letter, ..' ' | '\x7f'..='\u{a0}' | '\u{ad}' | '\u{2000}'..='\u{200f}' | '\u{2028}'..='\u{202f}' | '\u{205f}'..='\u{206f}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}

impl Heap<'_> {
    /// Python's `repr` or `str`.
    pub fn formatted(&mut self, value: Value, is_repr: bool) -> Outcome<Value> {
        let mut formatter = Formatter { heap: self, text: String::new(), limit: 8 * limits::STEPS as usize };
        formatter.value(value, if is_repr { Style::Repr } else { Style::Str }, 0)?;
        // Text that has reached the limit exhausts the step budget here.
        let text = formatter.text;
        self.string(&text)
    }

    /// A value for pictures and messages. It costs no steps.
    pub fn shown(&self, value: Value) -> String {
        self.abridged(value, Style::Shown)
    }

    /// The same for a row of a figure, in which `86400s` is "24 h".
    pub fn labelled(&self, value: Value) -> String {
        self.abridged(value, Style::Figure)
    }

    fn abridged(&self, value: Value, style: Style) -> String {
        let mut formatter = Formatter { heap: self, text: String::new(), limit: 4 * SHOWN_MAX };
        if formatter.value(value, style, 0).is_err() {
            formatter.text.push('…');
        }
        excerpt(&formatter.text, SHOWN_MAX)
    }
}

impl Formatter<'_> {
    fn value(&mut self, value: Value, style: Style, depth: usize) -> Outcome<()> {
        let heap = self.heap;
        match value {
            Value::Unset => {}
            Value::None => self.text += "None",
            Value::Bool(flag) => self.text += if flag { "True" } else { "False" },
            Value::Int(number) => self.text += &number.to_string(),
            Value::Duration(micros) | Value::Time(micros) => {
                heap.use_times(value, value);
                self.text += &duration(micros, style);
            }
            Value::Str(slice) if style == Style::Repr || (style != Style::Str && slice.length == 0) => {
                self.quoted(heap.text(slice))
            }
            Value::Str(slice) if style == Style::Str => self.text.extend(heap.text(slice).chars().take(self.limit)),
            Value::Str(slice) => self.text += &isolated(heap.text(slice).chars().take(self.limit).collect()),
            Value::Node(node) => match heap.names.get(usize::from(node)) {
                Some(name) => self.text += name,
                None => fatal!(
                    "Nodes have no names until the top level has run. Use self.name in a method.",
                    "顶层代码执行完之后节点才有名称。请在方法中使用 self.name。"
                ),
            },
            Value::Member { class, index } => {
                let member = &heap.class(class).names[usize::from(index)];
                let class = &heap.class(class).name;
                match (style, heap.member(value)) {
                    (Style::Repr, Some((_, plain))) => {
                        self.text += &format!("<{class}.{member}: ");
                        self.value(plain, style, depth)?;
                        self.text.push('>');
                    }
                    (Style::Str, Some((Mixin::Str | Mixin::Int, plain))) => self.value(plain, style, depth)?,
                    (Style::Shown | Style::Figure, _) => self.text += member,
                    _ => self.text += &format!("{class}.{member}"),
                }
            }
            Value::Huge { .. } => return Err(overflow()),
            Value::Transaction { .. } => self.text += "transaction",
            Value::Object(_) => self.object(value, style, depth)?,
            Value::Numeral(number) if heap.is_redis_client && style == Style::Repr => self.quoted(&number.to_string()),
            Value::Score(number) if heap.is_redis_client && matches!(style, Style::Str | Style::Repr) => {
                self.text += &format!("{number}.0");
            }
            Value::Numeral(_) | Value::Score(_) | Value::Stored(_) => self.value(value.unmarked(), style, depth)?,
        }
        Ok(())
    }

    fn object(&mut self, value: Value, style: Style, depth: usize) -> Outcome<()> {
        self.heap.check_depth(depth)?;
        let Some((kind, items)) = self.heap.items(value) else { return Ok(()) };

        let order =
            (kind == Kind::Set && matches!(style, Style::Str | Style::Repr)).then(|| self.heap.set_order(value));
        let (open, items, close) = match (kind, order.as_deref().unwrap_or(items)) {
            (Kind::Exception(_), [message, _]) if style == Style::Repr => ("(", std::slice::from_ref(message), ")"),
            (Kind::Exception(ExceptionKind::KeyError), [key, _]) => return self.value(*key, Style::Repr, depth + 1),
            (Kind::Exception(_), [message, _]) => return self.value(*message, style, depth + 1),
            (Kind::List | Kind::Group, _) => ("[", items, "]"),
            (Kind::Tuple, [_]) => ("(", items, ",)"),
            (Kind::Set, []) => ("set(", items, ")"),
            (Kind::Set | Kind::Dict, items) => ("{", items, "}"),
            (Kind::Range, [.., Value::Int(1)]) => ("range(", &items[..2], ")"),
            (Kind::Range, _) => ("range(", items, ")"),
            (Kind::Tuple | Kind::Record { .. }, _) => ("(", items, ")"),
            (Kind::Pipeline | Kind::Logger, _) => (self.heap.type_name(value), &[][..], ""),
            _ => fatal!("Convert this with list(…) before formatting it.", "请先用 list(…) 转换，再格式化。"),
        };

        if matches!(kind, Kind::Exception(_) | Kind::Record { .. }) {
            self.text += self.heap.type_name(value);
        }
        let fields = if let Kind::Record { class, .. } = kind { &self.heap.class(class).names[..] } else { &[] };

        self.text += open;
        for (index, item) in items.iter().enumerate() {
            if self.text.len() >= self.limit {
                break;
            }
            self.text += match index {
                0 => "",
                _ if kind == Kind::Dict && index % 2 == 1 => ": ",
                _ => ", ",
            };
            self.text.extend(fields.get(index).map(|field| format!("{field}=")));
            self.value(*item, if style == Style::Str { Style::Repr } else { style }, depth + 1)?;
        }
        self.text += close;
        Ok(())
    }

    fn quoted(&mut self, text: &str) {
        let quote = if text.contains('\'') && !text.contains('"') { '"' } else { '\'' };
        self.text.push(quote);
        for letter in text.chars().take(self.limit) {
            let code = u32::from(letter);
            let _ = match letter {
                '\n' => self.text.write_str("\\n"),
                '\r' => self.text.write_str("\\r"),
                '\t' => self.text.write_str("\\t"),
                _ if letter == quote || letter == '\\' => write!(self.text, "\\{letter}"),
                ..='\u{ff}' if is_unprintable(letter) => write!(self.text, "\\x{code:02x}"),
                _ if is_unprintable(letter) || letter == '\u{3000}' => write!(self.text, "\\u{code:04x}"),
                _ => self.text.write_char(letter),
            };
        }
        self.text.push(quote);
    }
}

/// `250ms`, `1.5s`
fn duration(micros: i64, style: Style) -> String {
    let sign = if micros < 0 { "-" } else { "" };
    let micros = micros.unsigned_abs();
    let (unit, size, digits) = match (style, micros) {
        (_, ..1_000_000) => ("ms", 1_000, 3),
        (Style::Figure, _) if micros.is_multiple_of(3_600_000_000) => ("h", 3_600_000_000, 1),
        (Style::Figure, _) if micros.is_multiple_of(60_000_000) => ("min", 60_000_000, 1),
        _ => ("s", 1_000_000, 6),
    };
    let space = if style == Style::Figure { " " } else { "" };
    let number = format!("{}.{:0digits$}", micros / size, micros % size);
    format!("{sign}{}{space}{unit}", number.trim_end_matches('0').trim_end_matches('.'))
}
