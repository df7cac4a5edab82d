//! The tokenizer, with Python's rules for indentation and line continuation.

use super::pasted::{is_space, is_zero_width};
use crate::error::{Error, Location, Result};
use crate::limits;
use faultline_text::{Text, say};

#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    Name(String),
    /// An operator, a delimiter or a keyword.
    Word(&'static str),
    Int(i64),
    /// A number with a fraction, in millionths. Only `sleep` takes one.
    Decimal(i64),
    Str(Vec<Segment>),
    /// Text for which an error has been recorded.
    Invalid,
    Newline,
    Indent,
    Dedent,
    End,
}

/// A piece of a string literal. Only f-strings have code.
#[derive(Clone, Debug, PartialEq)]
pub enum Segment {
    Text(String),
    Code { tokens: Vec<Token>, is_repr: bool },
}

#[derive(Clone, Debug, PartialEq)]
pub struct Token {
    pub kind: Kind,
    pub at: Location,
}

pub(crate) fn no_floats(at: Location) -> Box<Error> {
    let message = Text::new(
        "Floats are not supported. Use a smaller unit, such as ms(500) or cents.",
        "不支持浮点数。请改用更小的单位，例如 ms(500) 或“分”。",
    );
    Error::new(at, message)
}

const KEYWORDS: &str = "False None True and as assert async await break class continue def del elif else except \
                        finally for from global if import in is lambda nonlocal not or pass raise return try while \
                        with yield";
/// Longer ones come first.
const OPERATORS: &str = "**= //= <<= >>= ... ** // << >> <= >= == != += -= *= /= %= &= |= ^= -> := \
                         + - * / % & | ^ ~ < > = ( ) [ ] { } , : . ; @";

/// What HTML turns characters into.
const ENTITIES: [(&str, &str); 7] =
    [("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&"), ("&quot;", "\""), ("&#39;", "'"), ("&#x27;", "'"), ("&nbsp;", " ")];

/// The source as it is stored and compiled: without a byte-order mark, and with LF line endings.
pub fn normalize(source: &str) -> String {
    source.trim_start_matches('\u{FEFF}').replace("\r\n", "\n").replace('\r', "\n")
}

pub struct Lexer<'a> {
    pub(super) chars: &'a [char],
    pub(super) next: usize,
    pub(super) line: u16,
    pub(super) line_start: usize,
    pub tokens: Vec<Token>,
    /// Each comment with its line.
    pub comments: Vec<(u16, String)>,
    pub errors: Vec<Error>,
    /// Whether an error has left the structure of the rest unknown.
    pub is_abandoned: bool,
    /// For each line, the characters that were removed from its start.
    margins: &'a [u16],
    /// The open brackets, inside which lines are joined.
    brackets: Vec<(char, Location)>,
}

impl<'a> Lexer<'a> {
    /// Tokenizes a file. All of its locations have line 0 if `first_line` is 0.
    pub fn file(chars: &'a [char], margins: &'a [u16], first_line: u16) -> Lexer<'a> {
        let mut lexer = Lexer {
            chars,
            next: 0,
            line: first_line,
            line_start: 0,
            tokens: Vec::new(),
            comments: Vec::new(),
            errors: Vec::new(),
            is_abandoned: false,
            margins,
            brackets: Vec::new(),
        };

        if let Err(error) = lexer.lines() {
            lexer.errors.push(*error);
            lexer.is_abandoned = true;
        }
        lexer
    }

    fn lines(&mut self) -> Result<()> {
        let mut indents: Vec<&[char]> = vec![&[]];
        while self.peek(0).is_some() {
            let indent = self.take_while(|letter| letter == ' ' || letter == '\t');
            let is_blank = matches!(self.peek(0), None | Some('#' | '\n'));
            if !is_blank {
                self.indent(indent, &mut indents)?;
            }
            self.logical_line()?;
            if !is_blank {
                self.push(Kind::Newline, self.next);
            }
            self.advance();
        }

        // The end of the file closes every open block.
        let at = self.tokens.last().map_or(Location::START, |token| token.at);
        self.tokens.extend(indents[1..].iter().map(|_| Token { kind: Kind::Dedent, at }));
        self.tokens.push(Token { kind: Kind::End, at });
        Ok(())
    }

    /// Tokenizes the code of an f-string, from the current character up to `end`.
    pub(super) fn embedded(&self, end: usize) -> Result<Vec<Token>> {
        let mut lexer = Lexer {
            chars: &self.chars[..end],
            tokens: Vec::new(),
            comments: Vec::new(),
            errors: Vec::new(),
            brackets: Vec::new(),
            ..*self
        };

        while lexer.peek(0).is_some() {
            lexer.logical_line()?;
            lexer.advance();
        }
        lexer.push(Kind::End, lexer.next);
        lexer.errors.into_iter().next().map_or(Ok(lexer.tokens), |error| Err(error.into()))
    }

    pub(super) fn peek(&self, ahead: usize) -> Option<char> {
        self.chars.get(self.next + ahead).copied()
    }

    pub(super) fn advance(&mut self) -> Option<char> {
        let letter = self.peek(0)?;
        self.next += 1;
        if letter == '\n' {
            self.line += u16::from(self.line > 0);
            self.line_start = self.next;
        }
        Some(letter)
    }

    pub(super) fn take_while(&mut self, is_wanted: fn(char) -> bool) -> &'a [char] {
        let start = self.next;
        while self.peek(0).is_some_and(is_wanted) {
            self.next += 1;
        }
        &self.chars[start..self.next]
    }

    /// From `start` to the current character.
    pub(super) fn since(&self, start: usize) -> Location {
        let margin = self.margins.get(usize::from(self.line).wrapping_sub(1)).copied().unwrap_or(0);
        let column = margin + (start.saturating_sub(self.line_start) + 1) as u16;
        Location { line: self.line, column, length: (self.next - start) as u16 }
    }

    fn push(&mut self, kind: Kind, start: usize) {
        self.tokens.push(Token { kind, at: self.since(start) });
    }

    fn indent(&mut self, indent: &'a [char], indents: &mut Vec<&'a [char]>) -> Result<()> {
        if indents.last().is_some_and(|outer| indent.len() > outer.len() && indent.starts_with(outer)) {
            indents.push(indent);
            self.push(Kind::Indent, self.line_start);
            return Ok(());
        }

        let Some(level) = indents.iter().position(|outer| *outer == indent) else {
            fail!(
                self.since(self.line_start),
                "This indentation matches no enclosing block. Align the line, and do not mix tabs and spaces.",
                "缩进与外层代码块不一致。请对齐这一行，不要混用制表符和空格。"
            );
        };
        for _ in indents.drain(level + 1..) {
            self.push(Kind::Dedent, self.next);
        }
        Ok(())
    }

    /// Stops before the newline that ends the line.
    fn logical_line(&mut self) -> Result<()> {
        loop {
            let start = self.next;
            let token = match (self.peek(0), self.brackets.last()) {
                (None | Some('\n'), None) => return Ok(()),
                (None, Some((bracket, at))) => {
                    fail!(
                        *at,
                        "This “{bracket}” is never closed. Add its closing bracket.",
                        "“{bracket}”没有闭合。请补上右括号。"
                    )
                }
                (Some(letter), _) if "\t\n\x0c".contains(letter) || self.is_gap(letter) => {
                    self.advance();
                    continue;
                }
                (Some('\\'), _) if self.peek(1) == Some('\n') => {
                    self.next += 1;
                    self.advance();
                    continue;
                }
                (Some('#'), _) => {
                    let comment: String = self.take_while(|letter| letter != '\n')[1..].iter().collect();
                    self.comments.push((self.line, comment.trim().to_owned()));
                    continue;
                }
                (Some('"' | '\''), _) => self.string(start, ""),
                (Some('0'..='9'), _) => self.number(start),
                (Some('a'..='z' | 'A'..='Z' | '_'), _) => self.name(start),
                (Some(letter), _) => self.operator(start, letter),
            };

            // A bad token does not stop the lexer, so that later lines report their errors too.
            if let Err(error) = token {
                self.tokens.push(Token { kind: Kind::Invalid, at: error.at });
                self.errors.push(*error);
            }
        }
    }

    /// An unusual space counts as one, except where it could be indentation.
    fn is_gap(&self, letter: char) -> bool {
        let is_inside =
            self.tokens.last().is_some_and(|last| !matches!(last.kind, Kind::Newline | Kind::Indent | Kind::Dedent));
        letter == ' ' || (is_inside && (is_space(letter) || is_zero_width(letter)))
    }

    /// After a string that is never closed, which hides the rest of its line.
    pub(super) fn abandon_line(&mut self) {
        self.take_while(|letter| letter != '\n');
        self.brackets.retain(|(_, at)| at.line != self.line);
    }

    fn word(&mut self) -> String {
        self.take_while(|letter| letter.is_ascii_alphanumeric() || letter == '_').iter().collect()
    }

    fn name(&mut self, start: usize) -> Result<()> {
        let name = self.word();
        if matches!(self.peek(0), Some('"' | '\'')) && matches!(&*name, "f" | "F" | "r" | "b" | "u" | "rf" | "fr") {
            return self.string(start, &name);
        }

        if name.len() > limits::NAME_BYTES {
            let most = limits::NAME_BYTES;
            fail!(self.since(start), "Shorten this name to {most} characters.", "请把名称缩短到 {most} 个字符以内。");
        }
        let keyword = KEYWORDS.split(' ').find(|keyword| *keyword == name);
        self.push(keyword.map_or(Kind::Name(name), Kind::Word), start);
        Ok(())
    }

    fn number(&mut self, start: usize) -> Result<()> {
        let digits = self.word();
        if self.peek(0) == Some('.') {
            self.advance();
            let fraction = self.word();
            let millionths = format!("{digits}{fraction:0<6}").parse().ok().filter(|_| fraction.len() <= 6);
            self.push(Kind::Decimal(millionths.ok_or_else(|| no_floats(self.since(start)))?), start);
            return Ok(());
        }

        let is_well_formed =
            digits.split('_').all(|group| !group.is_empty()) && (!digits.starts_with('0') || digits == "0");
        let Some(number) = digits.replace('_', "").parse().ok().filter(|_| is_well_formed) else {
            fail!(
                self.since(start),
                "Write a decimal integer of at most 64 bits, or a duration such as seconds(5).",
                "请使用不超过 64 位的十进制整数；时长请写成 seconds(5) 的形式。"
            );
        };
        self.push(Kind::Int(number), start);
        Ok(())
    }

    fn operator(&mut self, start: usize, letter: char) -> Result<()> {
        let is_next = |word: &&str| word.chars().enumerate().all(|(ahead, own)| self.peek(ahead) == Some(own));
        if let Some((entity, plain)) = ENTITIES.iter().find(|(entity, _)| is_next(entity)) {
            self.next += entity.len();
            let message = say!(
                "“{entity}” is an HTML entity from a web page. Replace it with “{plain}”.",
                "“{entity}”是从网页复制来的 HTML 实体。请改成“{plain}”。"
            );
            return Err(Error::new(self.since(start), message).replacing(plain));
        }

        let Some(word) = OPERATORS.split(' ').find(is_next) else { return Err(self.stray(start, letter)) };
        self.next += word.len();
        let at = self.since(start);

        match letter {
            '(' | '[' | '{' => self.brackets.push((letter, at)),
            ')' | ']' | '}' => match (self.brackets.pop(), letter) {
                (Some(('(', _)), ')') | (Some(('[', _)), ']') | (Some(('{', _)), '}') => {}
                _ => fail!(
                    at,
                    "This “{letter}” has no matching bracket. Check the brackets before it.",
                    "“{letter}”没有匹配的左括号。请检查前面的括号。"
                ),
            },
            _ => {}
        }

        self.push(Kind::Word(word), start);
        Ok(())
    }

    /// The error for a character that cannot start a token. Input methods and word processors insert most of them.
    fn stray(&mut self, start: usize, letter: char) -> Box<Error> {
        self.next += 1;
        let plain = match letter {
            '“' | '”' | '‘' | '’' => {
                let text: String = self.take_while(|letter| !"“”‘’\"\n".contains(letter)).iter().collect();
                self.next += usize::from(!matches!(self.peek(0), None | Some('\n')));
                let message = say!("Use straight quotes around a string.", "字符串请使用英文直引号。");
                return Error::new(self.since(start), message).replacing(&format!("\"{text}\""));
            }
            '\\' if matches!(self.peek(0), Some('_' | '*' | '[' | ']' | '#')) => {
                let message =
                    say!("This backslash is a Markdown escape. Remove it.", "这个反斜杠是 Markdown 的转义符。请删除。");
                return Error::new(self.since(start), message).replacing("");
            }
            '\u{FF01}'..='\u{FF5E}' => char::from_u32(u32::from(letter) - 0xFEE0),
            '\u{A0}' | '\u{3000}' => Some(' '),
            '。' => Some('.'),
            '、' => Some(','),
            '【' => Some('['),
            '】' => Some(']'),
            '–' | '—' | '−' => Some('-'),
            _ => None,
        };

        // A full-width bracket still counts as one, or its partner would be a second error.
        let at = self.since(start);
        match plain {
            Some(bracket @ ('(' | '[' | '{')) => self.brackets.push((bracket, at)),
            Some(')' | ']' | '}') => drop(self.brackets.pop()),
            _ => {}
        }

        let code = u32::from(letter);
        match plain {
            Some(plain) => {
                let message = say!(
                    "Replace “{letter}” (U+{code:04X}) with the ASCII character “{plain}”.",
                    "请把“{letter}”（U+{code:04X}）改成半角字符“{plain}”。"
                );
                Error::new(at, message).replacing(&plain.to_string())
            }
            None => {
                let message = say!(
                    "“{letter}” (U+{code:04X}) is allowed only in strings and comments. Use ASCII letters in names.",
                    "“{letter}”（U+{code:04X}）只能出现在字符串或注释中。名称请使用英文字母。"
                );
                Error::new(at, message)
            }
        }
    }
}
