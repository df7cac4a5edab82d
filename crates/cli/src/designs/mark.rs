//! The words of a fence's info string that mark a design. Other words belong to site generators.

use faultline_database::Engine;

const MARK: &str = "faultline";
const PYTHON: [&str; 6] = ["python", "python3", "py", "py3", "ipython", "ipython3"];
/// Each name of SQL, with the engine that it implies.
const SQL: [(&str, Option<Engine>); 6] = [
    ("sql", None),
    ("mysql", Some(Engine::InnoDb)),
    ("postgresql", Some(Engine::Postgres)),
    ("postgres", Some(Engine::Postgres)),
    ("pgsql", Some(Engine::Postgres)),
    ("psql", Some(Engine::Postgres)),
];
const TOML: &str = "toml";
const MERMAID: &str = "mermaid";
const SHELLS: [&str; 6] = ["bash", "console", "powershell", "sh", "shell", "zsh"];
/// Attributes whose value is a list of further words.
const LISTS: [&str; 3] = ["class", "classname", "tags"];
/// Options of site generators that could be mistaken for the words of a title.
const FLAGS: [&str; 7] = ["copy", "expandable", "linenos", "linenums", "lines", "live", "wrap"];

#[derive(Debug, Default, PartialEq)]
pub(super) struct Mark {
    pub syntax: Syntax,
    /// Parameters and faults, as in a link.
    pub query: String,
    pub expected: Expected,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum Syntax {
    #[default]
    Python,
    /// With the engine that the block's language names.
    Sql(Option<Engine>),
    /// A run's link with edits of its figure. It is drawn, but not searched.
    Figure,
    /// A sequence diagram, until it is converted.
    Mermaid,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Expected {
    #[default]
    NoViolation,
    /// Of the property with this ID, or of any that the program defines.
    Violation(Option<String>),
}

/// `name`, `.name`, `name=value` or `name?value`.
struct Word<'a> {
    text: &'a str,
    /// In lower case.
    name: String,
    value: &'a str,
}

impl<'a> Word<'a> {
    fn new(text: &'a str) -> Self {
        let (name, value) = text.split_once(['=', '?']).unwrap_or((text, ""));
        let name = name.trim_start_matches('.').to_ascii_lowercase();
        Word { text, name, value: value.trim_matches(['"', '\'']) }
    }

    /// Hugo's attributes need a value, so `true` stands for none.
    fn argument(&self) -> Option<&'a str> {
        Some(self.value).filter(|value| !["", "true"].contains(value))
    }

    fn is_mark(&self) -> bool {
        self.name.rsplit(':').next() == Some(MARK)
    }

    /// Such as `faultline-fails`, but not a file's name, an ID or quoted text.
    fn resembles_mark(&self) -> bool {
        let is_file = self.name.ends_with(".py") || self.name.ends_with(".sql");
        self.name.contains(MARK) && !self.name.contains(['/', '#', '"', '\'', '[']) && !is_file
    }

    /// VitePress appends options to the language, as in `python:line-numbers` and `python-vue`.
    fn language(&self) -> &str {
        self.name.split([':', '-', '.']).next().unwrap_or_default()
    }

    fn is_python(&self) -> bool {
        PYTHON.contains(&self.language())
    }

    fn as_sql(&self) -> Option<Syntax> {
        SQL.iter().find(|(name, _)| *name == self.language()).map(|(_, engine)| Syntax::Sql(*engine))
    }

    fn is_prose(&self) -> bool {
        let text = self.text.strip_prefix("title=").unwrap_or(self.text);
        let is_camel_case = text.starts_with(char::is_lowercase) && text.contains(char::is_uppercase);
        let is_option = is_camel_case || text.contains(['=', '.', '-', '#', ':']) || FLAGS.contains(&text);
        text.ends_with(char::is_alphabetic) && !is_option && !self.is_mark() && !self.is_python()
    }
}

/// Quoted text and a `[label]` are not split. `None` if one of them is not closed.
fn words(info: &str) -> Option<Vec<Word<'_>>> {
    let mut words = Vec::new();
    let mut start = 0;
    let mut closers = Vec::new();
    let mut is_query = false;
    let mut letters = info.char_indices();
    while let Some((at, letter)) = letters.next() {
        let starts_value = at == start || info[..at].ends_with(['=', ':']);
        match (letter, closers.last()) {
            ('\\', Some(_)) => _ = letters.next(),
            (_, Some(closer)) if letter == *closer => _ = closers.pop(),
            ('[', Some(']')) => closers.push(']'),
            (_, Some(_)) => {}
            ('"' | '\'' | '`', None) if starts_value => closers.push(letter),
            ('“', None) => closers.push('”'),
            ('[', None) if !is_query => {
                closers.push(']');
                if !starts_value {
                    words.push(&info[start..at]);
                    start = at;
                }
            }
            ('?', None) => is_query = true,
            _ if letter.is_whitespace() || "{}".contains(letter) || letter == ',' && !is_query => {
                words.push(&info[start..at]);
                start = at + letter.len_utf8();
                is_query = false;
            }
            _ => {}
        }
        if letter == ']' && closers.is_empty() && !is_query {
            words.push(&info[start..=at]);
            start = at + 1;
        }
    }
    words.push(&info[start..]);

    let items = words.into_iter().map(Word::new).flat_map(|word| {
        if is_list(&word.name) {
            word.value.split([' ', ',', '[', ']', '"', '\'']).map(Word::new).collect()
        } else {
            vec![word]
        }
    });
    closers.is_empty().then(|| items.filter(|word| !word.text.is_empty()).collect())
}

pub(super) fn is_list(attribute: &str) -> bool {
    LISTS.contains(&attribute)
}

/// Whether a design's block may have this name in place of its language.
pub(super) fn is_language(name: &str) -> bool {
    let word = Word::new(name);
    word.is_python() || word.as_sql().is_some() || word.is_mark() || [TOML, MERMAID].contains(&word.language())
}

/// SQL counts only as the first word or as a class, because a program's title may mention it.
fn syntax_of(words: &[Word]) -> Option<Syntax> {
    let first = words.first()?.as_sql();
    let python = words.iter().any(Word::is_python).then_some(Syntax::Python);
    let class = words.iter().filter(|word| word.text.starts_with('.')).find_map(Word::as_sql);
    let figure = (words[0].language() == TOML).then_some(Syntax::Figure);
    let diagram = (words[0].language() == MERMAID).then_some(Syntax::Mermaid);
    first.or(figure).or(diagram).or(python).or(class)
}

/// Whether the next word continues a title without quotes, which Hexo allows.
fn ends_in_title(words: &[Word]) -> bool {
    let has_language = words.first().is_some_and(|first| first.as_sql().is_some() || first.language() == MERMAID);
    words.iter().skip(has_language.into()).rev().take_while(|word| !word.is_mark()).any(Word::is_prose)
}

/// Such as `bash Install faultline`.
fn is_titled_command(words: &[Word]) -> bool {
    matches!(words, [language, rest @ ..] if SHELLS.contains(&language.name.as_str()) && rest.iter().any(Word::is_prose))
}

/// `None` if the block is not marked, and an error if its mark is unclear.
pub(super) fn read(info: &str) -> Option<Result<Mark, &'static str>> {
    if !info.to_ascii_lowercase().contains(MARK) {
        return None;
    }

    // Markdown formatters write these escapes.
    let info = info.replace("&amp;", "&").replace("\\&", "&").replace("\\_", "_");
    let Some(words) = words(&info) else {
        return Some(Err("a quotation mark or a bracket on this fence is not closed; close it"));
    };
    if is_titled_command(&words) {
        return None;
    }
    if words.iter().any(Word::is_mark) {
        return Some(mark_of(&words));
    }

    let is_joined = words.first().is_some_and(|first| ["py", "sql", "fails"].iter().any(|it| first.name.contains(it)));
    let is_mistyped = (is_joined || syntax_of(&words).is_some()) && words.iter().any(Word::resembles_mark);
    is_mistyped.then_some(Err("`faultline` must be a word of its own; write `python faultline` or `sql faultline`"))
}

fn mark_of(words: &[Word]) -> Result<Mark, &'static str> {
    let starts_with_mark = words.first().is_some_and(|first| first.name == MARK);
    let syntax = syntax_of(words).or(starts_with_mark.then_some(Syntax::Python)).ok_or(
        "this block is marked `faultline`, but is not Python or SQL; \
         write `python faultline` or `sql faultline`, or remove the mark",
    )?;

    let mut queries = Vec::new();
    let mut expected = Expected::NoViolation;
    for (index, word) in words.iter().enumerate() {
        if word.is_mark() {
            queries.extend(word.argument().map(|query| query.trim_start_matches('?')));
        } else if word.text.starts_with(['?', '&']) && word.text.contains('=') {
            return Err("a query has no spaces; write it as in `faultline?a=1&b=2`");
        } else if word.text == "fails" && ends_in_title(&words[..index]) {
            return Err("`fails` may be part of a title here; quote the title, or put `fails` right after `faultline`");
        } else if word.text.trim_start_matches('.').split('=').next() == Some("fails") {
            expected = Expected::Violation(word.argument().map(|id| id.replace('_', "-")));
        }
    }
    Ok(Mark { syntax, query: queries.join("&"), expected })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_generator_can_mark_a_block_and_no_title_makes_it_fail() {
        for info in [
            "faultline",
            "Python3 Faultline",
            "python,faultline",
            "python:faultline",
            "python:line-numbers=2 faultline",
            "py{1,3-4}[it's [a] bug: it fails today]faultline",
            "{ #id .python .faultline }",
            "{python} faultline",
            "python {faultline=true,hl_lines=[2,\"4-5\"]}",
            "python {class=\"wide faultline\"}",
            r#"python faultline title="why it fails today""#,
            r#"python title="a \" fails \" b" faultline"#,
            "python faultline title='a fails b' \"c fails d\" title={`e fails f`} “g fails h” title=fails",
            r#"python faultline title:"why it fails today""#,
            "python faultline Why It Fails",
        ] {
            assert_eq!(read(info), Some(Ok(Mark::default())), "{info}");
        }
    }

    #[test]
    fn a_mark_carries_a_query_and_the_expected_violation() {
        for (info, query, property) in [
            ("py faultline?a=1,2&amp;b=3 fails", "a=1,2&b=3", None),
            ("python faultline showLineNumbers copy fails", "", None),
            ("Python{2} fails=no_loss faultline", "", Some("no-loss")),
            ("{ .python .faultline .fails }", "", None),
            ("python {faultline=true fails=true}", "", None),
            (r#"{ .python faultline="a=1&b=2" fails="no-loss" }"#, "a=1&b=2", Some("no-loss")),
        ] {
            let expected = Expected::Violation(property.map(str::to_owned));
            assert_eq!(
                read(info),
                Some(Ok(Mark { syntax: Syntax::Python, query: query.to_owned(), expected })),
                "{info}"
            );
        }
    }

    #[test]
    fn a_block_is_sql_by_its_language_and_not_by_its_title() {
        for (info, expected) in [
            ("SQL faultline", Syntax::Sql(None)),
            ("sql fails faultline", Syntax::Sql(None)),
            ("sql:line-numbers faultline From Python", Syntax::Sql(None)),
            ("{ #id .faultline .sql }", Syntax::Sql(None)),
            ("mysql {faultline=true}", Syntax::Sql(Some(Engine::InnoDb))),
            ("pgsql faultline", Syntax::Sql(Some(Engine::Postgres))),
            ("python faultline MySQL failover", Syntax::Python),
            ("faultline MySQL failover", Syntax::Python),
        ] {
            assert_eq!(read(info).unwrap().unwrap().syntax, expected, "{info}");
        }
    }

    #[test]
    fn a_title_is_no_mark() {
        for info in [
            "py title=\"a faultline b\"",
            "py [faultline]",
            "py title=faultline",
            "py:faultline.py",
            "sql faultline.sql",
            "bash Install faultline",
        ] {
            assert_eq!(read(info), None, "{info}");
        }
    }

    #[test]
    fn an_unclear_mark_is_an_error() {
        for (info, why) in [
            ("pyhton faultline", "is not Python"),
            ("sh faultline", "is not Python"),
            ("faultline-python", "a word of its own"),
            ("sql-faultline", "a word of its own"),
            ("sql faultline MySQL fails", "part of a title"),
            ("faultline:fails", "a word of its own"),
            ("python，faultline", "a word of its own"),
            ("python-faultline", "a word of its own"),
            ("python faultline:fails", "a word of its own"),
            ("{.python.faultline}", "a word of its own"),
            ("python title=\"a faultline", "is not closed"),
            ("python faultline ?a=1", "no spaces"),
            ("python faultline why it fails today", "part of a title"),
            ("python faultline Why read-repair fails", "part of a title"),
            ("python faultline why the copy fails", "part of a title"),
            ("python faultline Example 2: fails", "part of a title"),
            ("python faultline retry fails", "part of a title"),
            ("python faultline Retry fails", "part of a title"),
            ("python faultline title=it fails", "part of a title"),
        ] {
            assert!(read(info).unwrap().unwrap_err().contains(why), "{info}");
        }
    }
}
