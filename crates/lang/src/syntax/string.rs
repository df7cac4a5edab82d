//! String literals and f-strings.

use super::lexer::{Kind, Lexer, Segment, Token};
use crate::error::{Location, Result};
use std::mem::take;

impl Lexer<'_> {
    /// Reads a literal whose opening quote is next.
    pub(super) fn string(&mut self, start: usize, prefix: &str) -> Result<()> {
        let at = Location { length: prefix.len() as u16 + 1, ..self.since(start) };
        let is_triple = self.peek(1) == self.peek(0) && self.peek(2) == self.peek(0);
        let quotes = if is_triple { 3 } else { 1 };
        let Some(end) = self.closing_quote(quotes) else {
            self.abandon_line();
            fail!(at, "This string is never closed. Add its closing quote.", "字符串没有结束。请补上引号。");
        };

        // The lexer moves past the literal even if it has an error, so that its rest is not read as code.
        self.next += quotes;
        let segments = self.segments(prefix, at, end);
        while self.next < end + quotes && self.advance().is_some() {}

        let at = if start < self.line_start { at } else { self.since(start) };
        self.tokens.push(Token { kind: Kind::Str(segments?), at });
        Ok(())
    }

    fn segments(&mut self, prefix: &str, at: Location, end: usize) -> Result<Vec<Segment>> {
        if !matches!(prefix, "" | "f" | "F") {
            fail!(
                at,
                "The prefix “{prefix}” is not supported. Use a plain string or an f-string.",
                "不支持前缀“{prefix}”。请使用普通字符串或 f-string。"
            );
        }

        let mut segments = Vec::new();
        let mut text = String::new();
        while self.next < end
            && let Some(letter) = self.advance()
        {
            match letter {
                '\\' => self.escape(&mut text, end)?,
                '{' | '}' if prefix.is_empty() => text.push(letter),
                '{' | '}' if self.peek(0) == Some(letter) => text.extend(self.advance()),
                '{' => segments.extend([Segment::Text(take(&mut text)), self.code(end)?]),
                '}' => fail!(
                    self.since(self.next - 1),
                    "Write “}}}}” for a brace in an f-string.",
                    "f-string 中的右花括号请写成“}}}}”。"
                ),
                _ => text.push(letter),
            }
        }

        segments.push(Segment::Text(text));
        Ok(segments)
    }

    fn closing_quote(&self, quotes: usize) -> Option<usize> {
        let delimiter = self.chars.get(self.next..self.next + quotes)?;
        let mut end = self.next + quotes;
        while self.chars.get(end..end + quotes)? != delimiter {
            match self.chars[end] {
                '\n' if quotes == 1 => return None,
                '\\' => end += 2,
                _ => end += 1,
            }
        }
        Some(end)
    }

    fn escape(&mut self, text: &mut String, end: usize) -> Result<()> {
        let start = self.next - 1;
        let escaped = match self.advance() {
            Some('\n') => return Ok(()),
            Some('n') => Some('\n'),
            Some('t') => Some('\t'),
            Some('r') => Some('\r'),
            Some(letter @ ('\\' | '"' | '\'')) => Some(letter),
            Some(letter @ ('x' | 'u')) => {
                let count = if letter == 'x' { 2 } else { 4 };
                let digits = self.chars[..end].get(self.next..self.next + count);
                let code = digits
                    .and_then(|digits| digits.iter().try_fold(0, |code, digit| Some(code * 16 + digit.to_digit(16)?)));
                self.next += code.map_or(0, |_| count);
                code.and_then(char::from_u32)
            }
            _ => None,
        };

        let Some(escaped) = escaped else {
            fail!(
                self.since(start),
                "Unsupported escape sequence. Write “\\\\” for a backslash.",
                "不支持该转义序列。反斜杠请写成“\\\\”。"
            );
        };
        text.push(escaped);
        Ok(())
    }

    /// The code between an f-string's braces. The opening brace has been read.
    fn code(&mut self, string_end: usize) -> Result<Segment> {
        let at = self.since(self.next - 1);
        let mut depth = 0;
        let mut quote = None;
        for end in self.next..string_end {
            let rest = &self.chars[end..string_end];
            match (rest, quote) {
                ([letter, ..], Some(open)) => quote = (*letter != open).then_some(open),
                ([letter @ ('"' | '\''), ..], _) => quote = Some(*letter),
                (['}', ..] | ['!', 'r', '}', ..], _) if depth == 0 => {
                    let tokens = self.embedded(end)?;
                    let is_repr = rest[0] == '!';
                    while self.next < end + if is_repr { 3 } else { 1 } {
                        self.advance();
                    }
                    return Ok(Segment::Code { tokens, is_repr });
                }
                (['(' | '[' | '{', ..], _) => depth += 1,
                ([')' | ']' | '}', ..], _) => depth -= 1,
                ([':', ..], _) if depth == 0 => {
                    fail!(
                        at,
                        "Format specifications are not supported. Remove the part after “:”.",
                        "不支持格式说明符。请删除“:”及其后的内容。"
                    )
                }
                _ => {}
            }
        }

        fail!(
            at,
            "This “{{” is never closed. Add “}}”, and use the other kind of quote inside the braces.",
            "“{{”没有闭合。请补上“}}”；花括号内的字符串请使用另一种引号。"
        )
    }
}
