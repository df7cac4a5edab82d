//! A streaming EDN parser. It is lenient, because nemesis output and exceptions only need to be skipped. Existing EDN
//! crates reject some of Clojure's own output (`\f` in a string, `##Inf`) or don't report positions.

use faultline_text::Text;
use faultline_text::say;
use std::borrow::Cow;

/// The maximum nesting depth.
const DEPTH_MAX: u32 = 256;

/// A value, from EDN or JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Edn<'a> {
    #[default]
    Nil,
    /// A number, a keyword with its colon, a symbol, a character.
    Word(Cow<'a, str>),
    /// A string.
    Quoted(Cow<'a, str>),
    /// A vector or a list.
    Sequence(Vec<Edn<'a>>),
    Set(Vec<Edn<'a>>),
    Map(Vec<(Edn<'a>, Edn<'a>)>),
    Tagged(&'a str, Box<Edn<'a>>),
}

impl<'a> Edn<'a> {
    /// The value as text; none for nil. Equal sets and maps have the same text.
    pub fn text(&self) -> Option<Cow<'a, str>> {
        fn sorted<'a>(members: impl Iterator<Item = Cow<'a, str>>, separator: &str) -> String {
            let mut members: Vec<_> = members.collect();
            members.sort_unstable();
            members.join(separator)
        }
        let text = match self {
            Edn::Nil => return None,
            Edn::Word(text) | Edn::Quoted(text) => return Some(text.clone()),
            Edn::Sequence(members) => format!("[{}]", members.iter().map(Edn::shown).collect::<Vec<_>>().join(" ")),
            Edn::Set(members) => format!("#{{{}}}", sorted(members.iter().map(Edn::shown), " ")),
            Edn::Map(pairs) => {
                let pairs = pairs.iter().map(|(key, value)| format!("{} {}", key.shown(), value.shown()).into());
                format!("{{{}}}", sorted(pairs, ", "))
            }
            Edn::Tagged(tag, value) => format!("#{tag} {}", value.shown()),
        };
        Some(text.into())
    }

    /// The value as text.
    pub fn shown(&self) -> Cow<'a, str> {
        self.text().unwrap_or(Cow::Borrowed("nil"))
    }

    /// A word or a string, without the colon of a keyword.
    pub fn name(&self) -> Option<&str> {
        let (Edn::Word(text) | Edn::Quoted(text)) = self else { return None };
        Some(text.trim_start_matches(':'))
    }

    pub fn integer(&self) -> Option<i64> {
        self.name()?.parse().ok()
    }

    pub fn boolean(&self) -> Option<bool> {
        let name = self.name()?;
        [true, false].into_iter().find(|value| name.eq_ignore_ascii_case(if *value { "true" } else { "false" }))
    }

    /// A boolean, or a number or word that stands for one.
    pub fn flag(&self) -> Option<bool> {
        let is =
            |words: [&str; 2]| self.name().is_some_and(|name| words.iter().any(|it| name.eq_ignore_ascii_case(it)));
        self.boolean().or(is(["1", "yes"]).then_some(true)).or(is(["0", "no"]).then_some(false))
    }

    /// Looks up a key in a map, ignoring its case.
    pub fn get(&self, name: &str) -> Option<&Edn<'a>> {
        let Edn::Map(pairs) = self else { return None };
        let is_named = |key: &Edn| key.name().is_some_and(|key| key.eq_ignore_ascii_case(name));
        pairs.iter().find(|(key, _)| is_named(key)).map(|(_, value)| value)
    }

    /// The elements of a vector, a list or a set.
    pub fn members(&self) -> Option<&[Edn<'a>]> {
        let (Edn::Sequence(members) | Edn::Set(members)) = self else { return None };
        Some(members)
    }

    /// The elements of a two-element vector or list.
    pub fn two(&self) -> Option<(&Edn<'a>, &Edn<'a>)> {
        let Edn::Sequence(members) = self else { return None };
        let [one, other] = &members[..] else { return None };
        Some((one, other))
    }
}

/// A parser over a sequence of values.
pub struct Reader<'a> {
    rest: &'a str,
}

fn is_blank(byte: u8) -> bool {
    byte.is_ascii_whitespace() || byte == b','
}

/// The length of the word at the start of a text.
fn word_length(text: &str) -> usize {
    let ends = |byte| is_blank(byte) || matches!(byte, b'[' | b']' | b'(' | b')' | b'{' | b'}' | b';' | b'"');
    text.bytes().position(ends).unwrap_or(text.len())
}

impl<'a> Reader<'a> {
    pub fn of(text: &'a str) -> Reader<'a> {
        Reader { rest: text }
    }

    /// The unread input.
    pub fn rest(&self) -> &'a str {
        self.rest
    }

    /// The next value; none at the end of the input.
    pub fn next(&mut self) -> Result<Option<Edn<'a>>, Text> {
        self.value(0)
    }

    /// Skips whitespace, commas, comments and `#_` discards.
    pub fn skip(&mut self) -> Result<(), Text> {
        self.pass(0)
    }

    fn pass(&mut self, depth: u32) -> Result<(), Text> {
        loop {
            self.rest = &self.rest[self.rest.bytes().take_while(|byte| is_blank(*byte)).count()..];
            if self.rest.starts_with(';') {
                self.rest = self.rest.split_once('\n').map_or("", |(_, rest)| rest);
            } else if let Some(rest) = self.rest.strip_prefix("#_") {
                self.rest = rest;
                self.value(depth + 1)?;
            } else {
                return Ok(());
            }
        }
    }

    fn value(&mut self, depth: u32) -> Result<Option<Edn<'a>>, Text> {
        if depth > DEPTH_MAX {
            return Err(say!("nesting is deeper than {DEPTH_MAX} levels", "括号嵌套超过 {DEPTH_MAX} 层"));
        }
        self.pass(depth)?;
        let mut characters = self.rest.chars();
        let Some(first) = characters.next() else { return Ok(None) };
        Ok(Some(match first {
            '[' => Edn::Sequence(self.members(1, ']', depth)?),
            '(' => Edn::Sequence(self.members(1, ')', depth)?),
            '{' => self.map(depth)?,
            '"' => self.quoted()?,
            ']' | ')' | '}' => return Err(say!("“{first}” has no opening bracket", "“{first}”没有对应的左括号")),
            '#' => match characters.next() {
                Some('{') => Edn::Set(self.members(2, '}', depth)?),
                // A regex literal.
                Some('"') => {
                    self.rest = &self.rest[1..];
                    self.quoted()?
                }
                // An unreadable object, as old Clojure versions print it: `#<Object …>`.
                Some('<') => self.word(self.rest.find('>').map_or(self.rest.len(), |end| end + 1)),
                Some('#') => self.word(2 + word_length(&self.rest[2..])),
                _ => {
                    let name;
                    (name, self.rest) = self.rest[1..].split_at(word_length(&self.rest[1..]));
                    let value =
                        self.value(depth + 1)?.ok_or_else(|| say!("“#{name}” has no value", "“#{name}”后面缺少值"))?;
                    Edn::Tagged(name, Box::new(value))
                }
            },
            // A character, which may be a bracket.
            '\\' => {
                let name = 1 + characters.next().map_or(0, char::len_utf8);
                self.word(name + word_length(&self.rest[name..]))
            }
            _ => match self.word(word_length(self.rest)) {
                Edn::Word(word) if word == "nil" || word == "null" => Edn::Nil,
                word => word,
            },
        }))
    }

    fn word(&mut self, length: usize) -> Edn<'a> {
        let (word, rest) = self.rest.split_at(length);
        self.rest = rest;
        // `3N` is 3 as a BigInt.
        let whole = word.strip_suffix('N').filter(|digits| digits.trim_start_matches('-').parse::<u64>().is_ok());
        Edn::Word(whole.unwrap_or(word).into())
    }

    fn map(&mut self, depth: u32) -> Result<Edn<'a>, Text> {
        let mut members = self.members(1, '}', depth)?.into_iter();
        let mut pairs = Vec::with_capacity(members.len() / 2);
        while let Some(key) = members.next() {
            pairs.push((
                key,
                members.next().ok_or(Text::new("a map has a key without a value", "map 中有一个 key 缺少对应的值"))?,
            ));
        }
        Ok(Edn::Map(pairs))
    }

    /// The elements of a collection whose opening delimiter is `open` bytes long.
    fn members(&mut self, open: usize, close: char, depth: u32) -> Result<Vec<Edn<'a>>, Text> {
        self.rest = &self.rest[open..];
        let mut members = Vec::new();
        loop {
            self.pass(depth)?;
            if let Some(rest) = self.rest.strip_prefix(close) {
                self.rest = rest;
                return Ok(members);
            }
            match self.value(depth + 1)? {
                Some(member) => members.push(member),
                None => return Err(say!("“{close}” is missing", "缺少“{close}”")),
            }
        }
    }

    fn quoted(&mut self) -> Result<Edn<'a>, Text> {
        if let Some((text, rest)) = self.rest[1..].split_once('"').filter(|(text, _)| !text.contains('\\')) {
            self.rest = rest;
            return Ok(Edn::Quoted(text.into()));
        }
        let mut text = String::new();
        let mut characters = self.rest.char_indices().skip(1);
        while let Some((place, character)) = characters.next() {
            match character {
                '"' => {
                    self.rest = &self.rest[place + 1..];
                    return Ok(Edn::Quoted(text.into()));
                }
                '\\' => match characters.next() {
                    Some((_, 'n')) => text.push('\n'),
                    Some((_, 't')) => text.push('\t'),
                    Some((_, 'r')) => text.push('\r'),
                    Some((_, 'f')) => text.push('\u{c}'),
                    Some((_, 'b')) => text.push('\u{8}'),
                    Some((_, other)) => text.push(other),
                    None => break,
                },
                other => text.push(other),
            }
        }
        Err(Text::new("a string has no closing quote", "字符串缺少结束的引号"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Vec<String>, Text> {
        let mut reader = Reader::of(text);
        let mut all = Vec::new();
        while let Some(value) = reader.next()? {
            all.push(value.shown().into_owned());
        }
        Ok(all)
    }

    #[test]
    fn values_are_read_one_after_the_other() {
        assert_eq!(read("0\t:invoke :cas [3 0]").unwrap(), ["0", ":invoke", ":cas", "[3 0]"]);
        assert_eq!(
            read("{:f :get, :key \"a b\"} nil (1 [2 nil])").unwrap(),
            ["{:f :get, :key a b}", "nil", "[1 [2 nil]]"]
        );
        assert_eq!(read(r#""say \"x\" \\ \n""#).unwrap(), ["say \"x\" \\ \n"]);
        assert!(read("  ").unwrap().is_empty());
    }

    #[test]
    fn all_clojure_syntax_is_parsed() {
        for (text, values) in [
            ("#{3 1 2} #{2 3 1}", &["#{1 2 3}", "#{1 2 3}"][..]),
            ("{:b 1 :a 2}", &["{:a 2, :b 1}"]),
            ("#inst \"2024-01-02\" #foo.Bar{:a 1}", &["#inst 2024-01-02", "#foo.Bar {:a 1}"]),
            ("#:node{:a 1}", &["#:node {:a 1}"]),
            ("1 #_2 #_ [3 4] 5 [6 #_7] ; 8\n9", &["1", "5", "[6]", "9"]),
            ("\\a \\newline \\[ \\) x", &["\\a", "\\newline", "\\[", "\\)", "x"]),
            (
                "1/3 -2.5e10 3N -4N 123456789012345678901234567890N ##Inf ##NaN",
                &["1/3", "-2.5e10", "3", "-4", "123456789012345678901234567890N", "##Inf", "##NaN"],
            ),
            ("\"a\\f\\b\" #\"n[0-9]+\"", &["a\u{c}\u{8}", "n[0-9]+"]),
            (
                "#object[a.b$c__1 \"0x1\" {:status :pending}] #<Object a b> 1",
                &["#object [a.b$c__1 0x1 {:status :pending}]", "#<Object a b>", "1"],
            ),
        ] {
            assert_eq!(read(text).unwrap(), values, "{text}");
        }
    }

    #[test]
    fn malformed_input_is_rejected() {
        for (text, named) in [
            ("[1 2", "“]” is missing"),
            ("1 ]", "“]” has no opening bracket"),
            ("{:a}", "without a value"),
            ("#inst", "“#inst” has no value"),
            ("\"open", "no closing quote"),
            ("\"open\\", "no closing quote"),
            (&"[".repeat(100_000), "nesting is deeper"),
            (&"#_".repeat(100_000), "nesting is deeper"),
            (&"#a ".repeat(100_000), "nesting is deeper"),
        ] {
            assert!(read(text).unwrap_err().en.contains(named), "{text:.20}");
        }
    }
}
