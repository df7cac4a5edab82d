//! The methods of strings.

use super::arguments::Arguments;
use super::exception::{Exception, ExceptionKind, Outcome};
use super::heap::Heap;
use super::value::{Kind, Value};
use crate::bytecode::Module;
use faultline_text::Text;

impl Heap<'_> {
    pub(super) fn string_method(&mut self, string: Value, name: &str, first: Value, second: Value) -> Outcome<Value> {
        let text = self.owned(string)?;
        match name {
            "join" => self.collect(first).and_then(|parts| self.joined(&text, &parts)),
            "isdigit" | "upper" | "lower" if !faultline_text::id::without_ranks(&text).is_ascii() => {
                fatal!("{name}() supports only ASCII text.", "{name}() 只支持 ASCII 文本。")
            }
            "isdigit" => Ok(Value::Bool(!text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()))),
            "upper" => self.string(&text.to_ascii_uppercase()),
            "lower" => self.string(&text.to_ascii_lowercase()),
            "strip" | "lstrip" | "rstrip" => {
                let letters = (first.or(Value::None) != Value::None).then(|| self.owned(first)).transpose()?;
                self.spend_on_shift(text.len() * letters.as_ref().map_or(0, String::len))?;
                let is_stripped =
                    |letter: char| letters.as_ref().map_or(letter.is_whitespace(), |all| all.contains(letter));
                let text = if name == "rstrip" { &text } else { text.trim_start_matches(is_stripped) };
                self.string(if name == "lstrip" { text } else { text.trim_end_matches(is_stripped) })
            }
            "split" | "rsplit" => self.split(&text, first, second, name == "rsplit"),
            "startswith" | "endswith" if self.kind(first) == Some(Kind::Tuple) => {
                for affix in self.collect(first)? {
                    if self.searched(&text, name, &self.owned(affix)?, second)? == Value::Bool(true) {
                        return Ok(Value::Bool(true));
                    }
                }
                Ok(Value::Bool(false))
            }
            _ => self.searched(&text, name, &self.owned(first)?, second),
        }
    }

    /// The methods that look for a substring.
    fn searched(&mut self, text: &str, name: &str, wanted: &str, replacement: Value) -> Outcome<Value> {
        match name {
            "startswith" => Ok(Value::Bool(text.starts_with(wanted))),
            "endswith" => Ok(Value::Bool(text.ends_with(wanted))),
            "removeprefix" => self.string(text.strip_prefix(wanted).unwrap_or(text)),
            "removesuffix" => self.string(text.strip_suffix(wanted).unwrap_or(text)),
            "index" if !text.contains(wanted) => Err(self.raise_text(ExceptionKind::ValueError, "substring not found")),
            "find" | "index" => {
                Ok(Value::Int(text.find(wanted).map_or(-1, |start| text[..start].chars().count() as i64)))
            }
            "count" => Ok(Value::Int(text.split(wanted).count() as i64 - 1)),
            "partition" if wanted.is_empty() => Err(self.raise_text(ExceptionKind::ValueError, "empty separator")),
            "partition" => {
                let parts = text.split_once(wanted).map_or([text, "", ""], |(before, after)| [before, wanted, after]);
                self.strings(&parts).and_then(|parts| self.object(Kind::Tuple, parts))
            }
            _ => {
                let parts = self.strings(&text.split(wanted).collect::<Vec<_>>())?;
                self.joined(&self.owned(replacement)?, &parts)
            }
        }
    }

    fn strings(&mut self, parts: &[&str]) -> Outcome<Vec<Value>> {
        parts.iter().map(|part| self.string(part)).collect()
    }

    fn split(&mut self, text: &str, separator: Value, most: Value, is_from_end: bool) -> Outcome<Value> {
        let most = usize::try_from(self.int(most.or(Value::Int(-1)))?).unwrap_or(usize::MAX);
        let separator = (separator.or(Value::None) != Value::None).then(|| self.owned(separator)).transpose()?;
        if separator.as_deref() == Some("") {
            return Err(self.raise_text(ExceptionKind::ValueError, "empty separator"));
        }

        let mut parts = Vec::new();
        let mut rest = text;
        loop {
            if separator.is_none() {
                rest = if is_from_end { rest.trim_end() } else { rest.trim_start() };
            }
            let pieces = match (separator.as_deref(), is_from_end) {
                (Some(separator), false) => rest.split_once(separator),
                (Some(separator), true) => rest.rsplit_once(separator),
                (None, false) => rest.split_once(char::is_whitespace),
                (None, true) => rest.rsplit_once(char::is_whitespace),
            };

            let Some((before, after)) = pieces.filter(|_| parts.len() < most) else { break };
            parts.push(if is_from_end { after } else { before });
            rest = if is_from_end { before } else { after };
        }

        parts.extend((separator.is_some() || !rest.is_empty()).then_some(rest));
        if is_from_end {
            parts.reverse();
        }
        self.strings(&parts).and_then(|parts| self.object(Kind::List, parts))
    }

    /// `template % values`, with the fields `%s`, `%r`, `%d` and `%i`.
    pub(super) fn interpolated(&mut self, template: Value, values: Value) -> Outcome<Value> {
        let template = self.owned(template)?;
        let kind = self.kind(values);
        let mut values = if kind == Some(Kind::Tuple) { self.collect(values)? } else { vec![values] }.into_iter();
        let mut parts = Vec::new();
        let mut rest = &*template;
        let miscounted = Text::new(
            "The string needs one %s or %d for each value after “%”.",
            "字符串中 %s、%d 的个数必须与“%”后的值一致。",
        );

        while let Some((text, field)) = rest.split_once('%') {
            parts.push(self.string(text)?);
            let mut letters = field.chars();
            parts.push(match letters.next() {
                Some('%') => self.string("%")?,
                Some(letter @ ('s' | 'r' | 'd' | 'i')) => {
                    let Some(value) = values.next() else { return Err(Exception::mistake(miscounted)) };
                    let value = if matches!(letter, 'd' | 'i') { Value::Int(self.int(value)?) } else { value };
                    self.formatted(value, letter == 'r')?
                }
                _ => fatal!(
                    "“%” fills only %s, %r and %d, without a width or a name. Use one of them, or an f-string.",
                    "“%”只支持 %s、%r 和 %d，不能带宽度或名称。请改用其中之一，或使用 f-string。"
                ),
            });
            rest = letters.as_str();
        }

        // Python lets a string without fields ignore anything that has subscripts, except a tuple.
        if values.next().is_some() {
            return Err(Exception::mistake_if(matches!(kind, None | Some(Kind::Tuple)), miscounted));
        }
        parts.push(self.string(rest)?);
        self.joined("", &parts)
    }

    /// `str.format` with the fields `{}`, `{0}` and `{name}`.
    pub(super) fn format(&mut self, module: &Module, template: Value, arguments: Arguments) -> Outcome<Value> {
        let template = self.owned(template)?;
        let mut parts = Vec::new();
        let mut automatic = 0..;
        let mut rest = &*template;

        while let Some(start) = rest.find(['{', '}']) {
            let is_doubled = rest[start + 1..].starts_with(&rest[start..=start]);
            parts.push(self.string(&rest[..start + usize::from(is_doubled)])?);
            if is_doubled {
                rest = &rest[start + 2..];
                continue;
            }

            let field = rest[start..].strip_prefix('{').and_then(|field| field.split_once('}'));
            let value = field.and_then(|(name, _)| {
                let index: Option<usize> = if name.is_empty() { automatic.next() } else { name.parse().ok() };
                match index {
                    Some(index) => arguments.positional.get(index).copied(),
                    None => {
                        arguments.keywords.iter().find(|(own, _)| module.name(*own) == name).map(|(_, value)| *value)
                    }
                }
            });
            let Some(((_, after), value)) = field.zip(value) else {
                fatal!(
                    "format() fills only {{}}, {{0}} and {{name}}, each with an argument. Use an f-string.",
                    "format() 只支持 {{}}、{{0}} 和 {{name}}，且每个都要有对应的参数。请改用 f-string。"
                );
            };

            parts.push(self.formatted(value, false)?);
            rest = after;
        }

        parts.push(self.string(rest)?);
        self.joined("", &parts)
    }
}
