//! A SQL file and its options as a link: `1/sql?engine=mysql&code=…` (`docs/reference/links.md`).

use crate::SOURCE_BYTES_MAX;
use crate::error::Error;
use crate::examples::{EXAMPLES, Example};
use crate::options::Options;
use faultline_link::packing::{pack, unescaped, unpack};
use faultline_link::{Address, Route};
use faultline_text::{Language, Text, say};
use std::fmt;

/// These change only how the page looks. An embed may add those of a run too.
const VIEW_KEYS: [&str; 10] = ["embed", "lang", "loop", "only", "picture", "play", "readonly", "t", "theme", "view"];

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Link {
    pub source: String,
    pub options: Options,
}

impl Link {
    pub fn new(source: impl Into<String>, options: Options) -> Link {
        Link { source: source.into(), options }
    }

    /// Reads a link or a whole URL. It may name an example instead of having code; `1/sql` alone is the first example.
    /// `language` is that of an example's comments.
    pub fn parse(text: &str, language: Language) -> Result<Link, Error> {
        Address::read(text, |address| Link::of_address(address, language))
    }

    fn of_address(address: &Address, language: Language) -> Result<Link, Error> {
        let Ok(Route::Sql) = address.route() else { return Err(corrupted()) };
        let pairs = address.pairs().map(|pair| (pair.key.text(), pair.value.text()));
        let mut options = pairs.filter(|(key, _)| !["code", "example"].contains(key) && !VIEW_KEYS.contains(key));

        let mut link = match (address.value("code"), address.value("example")) {
            (Some(code), _) => {
                Link::new(unpack(code.text(), SOURCE_BYTES_MAX).ok_or_else(corrupted)?, Options::default())
            }
            (None, Some(id)) => Example::named(id.text()).ok_or_else(|| unknown_example(id.text()))?.link(language),
            (None, None) if options.next().is_none() => EXAMPLES[0].link(language),
            (None, None) => return Err(corrupted()),
        };
        for (key, value) in options {
            link.options.set(key, &unescaped(value))?;
        }
        Ok(link)
    }
}

impl fmt::Display for Link {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let options = self.options.to_string();
        let separator = if options.is_empty() { "" } else { "&" };
        write!(out, "{}?{options}{separator}code={}", Route::Sql, pack(&self.source))
    }
}

fn unknown_example(id: &str) -> Error {
    let known = Vec::from_iter(EXAMPLES.iter().map(|example| example.id)).join(", ");
    Error::new(say!("There is no example “{id}”. Expected one of: {known}.", "没有名为“{id}”的示例。可选值：{known}。"))
}

fn corrupted() -> Error {
    Error::new(Text::new(
        "This link was cut off or corrupted. Ask for the full link or the original file.",
        "链接不完整或已损坏。请向分享者索取完整链接或原文件。",
    ))
}
