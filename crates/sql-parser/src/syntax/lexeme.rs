//! Tokens with their lines and spellings.

use faultline_text::direction::JOINERS;
use std::any::TypeId;

use faultline_database::Engine;
use sqlparser::dialect::{Dialect, MySqlDialect};
use sqlparser::keywords::Keyword;
use sqlparser::tokenizer::{Location, Token, Tokenizer, Whitespace, Word};

use crate::refusal::{At, Result, Unsupported, invalid};

/// The functions of a session's state are read as variables with these names.
pub(crate) const LAST_INSERT_ID: &str = "LAST_INSERT_ID()";
pub(crate) const ROW_COUNT: &str = "ROW_COUNT()";

const FOREIGN_KEYWORDS: [Keyword; 10] = {
    use Keyword::*;
    [TOP, MINUS, SORT, CLUSTER, VIEW, EXCLUDE, DIRECTORY, SETTINGS, FORMAT, SAMPLE]
};

#[derive(Clone)]
pub(crate) struct Lexeme {
    /// A variable is a placeholder with its bare name. The only whitespace is an optimizer hint.
    pub token: Token,
    pub line: u32,
    /// As it was written.
    pub text: String,
    pub follows_space: bool,
    /// The number of brackets around it. A bracket is outside its own pair.
    pub depth: usize,
}

/// Accepts the tokens of both engines. It has to choose only the meaning of `"` and `\`.
#[derive(Debug)]
struct Lexicon(Engine);

impl Dialect for Lexicon {
    /// `b'1'` is a token only in dialects that `sqlparser` knows.
    fn dialect(&self) -> TypeId {
        TypeId::of::<MySqlDialect>()
    }

    fn is_identifier_start(&self, letter: char) -> bool {
        letter.is_alphabetic() || matches!(letter, '_' | '@')
    }

    fn is_identifier_part(&self, letter: char) -> bool {
        letter.is_alphanumeric() || matches!(letter, '_' | '$') || JOINERS.contains(&letter)
    }

    fn is_delimited_identifier_start(&self, letter: char) -> bool {
        letter == '`' || letter == '"' && self.0 == Engine::Postgres
    }

    fn supports_string_literal_backslash_escape(&self) -> bool {
        self.0 == Engine::InnoDb
    }

    fn ignores_wildcard_escapes(&self) -> bool {
        true
    }

    fn supports_string_escape_constant(&self) -> bool {
        true
    }

    fn requires_single_line_comment_whitespace(&self) -> bool {
        true
    }
}

pub(crate) fn lex(text: &str, first_line: u32, dialect: Engine) -> Result<Vec<Lexeme>> {
    let line = |location: Location| first_line + (location.line as u32).saturating_sub(1);
    let tokens = Tokenizer::new(&Lexicon(dialect), text).tokenize_with_location().map_err(|error| {
        invalid(
            "This is not valid SQL. Check its quotes, escapes and operators.",
            "这不是有效的 SQL。请检查引号、转义符和运算符。",
        )
        .at(line(error.location))
    })?;

    let mut letters = text.chars();
    let mut location = Location::new(1, 1);
    let mut lexemes = Vec::new();
    let mut follows_space = false;
    let mut depth = 0_usize;
    for item in tokens {
        let mut text = String::new();
        while location < item.span.end
            && let Some(letter) = letters.next()
        {
            text.push(letter);
            location = if letter == '\n' {
                Location::new(location.line + 1, 1)
            } else {
                Location::new(location.line, location.column + 1)
            };
        }

        let line = line(item.span.start);
        let token = match item.token {
            Token::Whitespace(Whitespace::Space | Whitespace::Tab | Whitespace::Newline) => {
                follows_space = true;
                continue;
            }
            Token::Placeholder(_) | Token::Question => return Err(Unsupported::Placeholder.at(line)),
            token => normalised(token),
        };
        let token = match token {
            // `sqlparser` reads these two escapes as in C. In MySQL they are the letters.
            Token::SingleQuotedString(value) if dialect == Engine::InnoDb && text.contains('\\') => {
                Token::SingleQuotedString(value.replace('\u{7}', "a").replace('\u{c}', "f"))
            }
            token => token,
        };
        depth = depth.saturating_sub(matches!(token, Token::RParen | Token::RBracket).into());
        let opens = matches!(token, Token::LParen | Token::LBracket);
        lexemes.push(Lexeme { token, line, text, follows_space, depth });
        refuse_false_alias(&lexemes, dialect)?;
        join_variable(&mut lexemes);
        depth += usize::from(opens);
        follows_space = false;
    }
    Ok(lexemes)
}

/// PostgreSQL has syntax whose last word `sqlparser` would take for an alias.
fn refuse_false_alias(lexemes: &[Lexeme], dialect: Engine) -> Result<()> {
    let refusal = match lexemes {
        [.., Lexeme { token: Token::Number(..), .. }, word] if !word.follows_space && word.text.starts_with('_') => {
            invalid("Write this number without underscores.", "请去掉数字中的下划线。")
        }
        [.., word] if word.is("NOTNULL") || (word.is("ISNULL") && dialect == Engine::Postgres) => {
            invalid("Write IS NULL or IS NOT NULL.", "请写成 IS NULL 或 IS NOT NULL。")
        }
        _ => return Ok(()),
    };
    Err(refusal.at(lexemes.last().map_or(0, |word| word.line)))
}

/// Leaves one kind of string, and makes names of other databases' keywords.
fn normalised(token: Token) -> Token {
    match token {
        Token::DoubleQuotedString(text) | Token::NationalStringLiteral(text) | Token::EscapedStringLiteral(text) => {
            Token::SingleQuotedString(text)
        }
        Token::DollarQuotedString(text) => Token::SingleQuotedString(text.value),
        Token::Word(word) if FOREIGN_KEYWORDS.contains(&word.keyword) => {
            Token::Word(Word { keyword: Keyword::NoKeyword, ..word })
        }
        token => token,
    }
}

/// Replaces the last lexemes with one, if they spell a variable.
fn join_variable(lexemes: &mut Vec<Lexeme>) {
    let (count, name) = match &lexemes[..] {
        [.., word] if word.word().is_some() && word.text.starts_with('@') && !word.text.starts_with("@@") => {
            (1, word.text[1..].to_lowercase())
        }
        [.., colon, name] if colon.is(":") && name.is("ROW_COUNT") => (2, ROW_COUNT.to_owned()),
        [.., colon, name] if colon.is(":") && !name.follows_space => (2, name.value().to_lowercase()),
        [.., name, open, close] if open.is("(") && close.is(")") && name.is_any("LAST_INSERT_ID|LASTVAL|ROW_COUNT") => {
            (3, if name.is("ROW_COUNT") { ROW_COUNT } else { LAST_INSERT_ID }.to_owned())
        }
        _ => return,
    };
    let parts = lexemes.split_off(lexemes.len() - count);
    lexemes.push(Lexeme { token: Token::Placeholder(name), text: parts.written(), ..parts[0] });
}

pub(crate) fn string_literal(text: &str, engine: Engine) -> String {
    let literal = format!("'{}'", text.replace('\'', "''"));
    if engine == Engine::InnoDb { literal.replace('\\', "\\\\") } else { literal }
}

impl Lexeme {
    /// Whether it is this keyword or symbol. Quoted text never is.
    pub fn is(&self, word: &str) -> bool {
        self.text.eq_ignore_ascii_case(word)
    }

    /// `|` separates the alternatives.
    pub fn is_any(&self, words: &str) -> bool {
        words.split('|').any(|word| self.is(word))
    }

    pub fn word(&self) -> Option<&str> {
        if let Token::Word(word) = &self.token { Some(&word.value) } else { None }
    }

    pub fn string(&self) -> Option<&str> {
        if let Token::SingleQuotedString(text) = &self.token { Some(text) } else { None }
    }

    pub fn variable(&self) -> Option<&str> {
        if let Token::Placeholder(name) = &self.token { Some(name) } else { None }
    }

    /// Without quotes.
    pub fn value(&self) -> &str {
        self.word().or(self.string()).unwrap_or(&self.text)
    }
}

/// In a pattern, `|` separates alternatives, and a space the keywords or symbols of one.
pub(crate) trait Lexemes {
    /// The length of the first alternative with which they begin.
    fn prefix(&self, pattern: &str) -> Option<usize>;

    /// Where the pattern first occurs.
    fn locate(&self, pattern: &str) -> Option<usize>;

    /// As they were written, on one line.
    fn written(&self) -> String;

    fn begin(&self, pattern: &str) -> bool {
        self.prefix(pattern).is_some()
    }

    fn include(&self, pattern: &str) -> bool {
        self.locate(pattern).is_some()
    }
}

impl Lexemes for [Lexeme] {
    fn prefix(&self, pattern: &str) -> Option<usize> {
        pattern.split('|').find_map(|phrase| {
            phrase.split(' ').try_fold(0, |count, word| self.get(count)?.is(word).then_some(count + 1))
        })
    }

    fn locate(&self, pattern: &str) -> Option<usize> {
        let first = |phrase: &str| {
            let words: Vec<&str> = phrase.split(' ').collect();
            self.windows(words.len()).position(|window| window.iter().zip(&words).all(|(lexeme, word)| lexeme.is(word)))
        };
        pattern.split('|').filter_map(first).min()
    }

    fn written(&self) -> String {
        let mut text = String::new();
        for lexeme in self {
            if lexeme.follows_space && !text.is_empty() {
                text.push(' ');
            }
            text.push_str(&lexeme.text);
        }
        text
    }
}
