//! Reads the `data-trunk` elements of `index.html`, so that Trunk and `cargo xtask` build the same page from one list.

use crate::process::Outcome;
use std::ops::Range;

/// One `<link data-trunk …>` or `<script data-trunk …></script>`.
pub struct Directive<'a> {
    /// The element's byte range in the page.
    pub range: Range<usize>,
    attributes: Vec<(&'a str, &'a str)>,
}

impl Directive<'_> {
    /// The value of an attribute; empty if it has none.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(known, _)| *known == name).map(|(_, value)| *value)
    }

    pub fn require(&self, name: &str) -> Outcome<&str> {
        self.get(name).ok_or_else(|| format!("index.html: a data-trunk element lacks the attribute `{name}`."))
    }
}

pub fn read(page: &str) -> Outcome<Vec<Directive<'_>>> {
    let directive = |(at, _): (usize, &str)| {
        let start = page[..at].rfind('<')?;
        let tag_end = at + page[at..].find('>')?;
        let closing = if page[start..].starts_with("<script") { "</script>" } else { ">" };
        let end = tag_end + page[tag_end..].find(closing)? + closing.len();
        Some(Directive { range: start..end, attributes: attributes(&page[at..tag_end])? })
    };
    let all: Option<Vec<Directive>> = page.match_indices("data-trunk").map(directive).collect();
    all.ok_or("index.html: a data-trunk element is malformed. Attribute values need double quotes.".to_owned())
}

/// Removes the comments that document the directives. The rest stays byte for byte, because later steps match on it.
pub fn without_comments(page: &str) -> String {
    let mut pieces = page.split("<!--");
    let mut bare = pieces.next().unwrap_or_default().to_owned();
    bare.extend(pieces.filter_map(|piece| Some(piece.split_once("-->")?.1)));
    bare.lines().filter(|line| !line.trim().is_empty()).flat_map(|line| [line, "\n"]).collect()
}

fn attributes(mut rest: &str) -> Option<Vec<(&str, &str)>> {
    let mut attributes = Vec::new();
    loop {
        rest = rest.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '/');
        if rest.is_empty() {
            return Some(attributes);
        }
        let name_end = rest.find(|letter: char| letter.is_whitespace() || letter == '=').unwrap_or(rest.len());
        let (name, after) = rest.split_at(name_end);
        let (value, after) = match after.strip_prefix('=') {
            Some(quoted) => quoted.strip_prefix('"')?.split_once('"')?,
            None => ("", after),
        };
        attributes.push((name, value));
        rest = after;
    }
}

#[cfg(test)]
mod tests {
    use super::{read, without_comments};

    #[test]
    fn the_page_loses_its_comments() {
        let page = "<head>\n  <!-- Why\n  so. -->\n  <meta />\n</head>\n";
        assert_eq!(without_comments(page), "<head>\n  <meta />\n</head>\n");
    }

    #[test]
    fn links_and_scripts_are_read_with_their_attributes() {
        let page = "<link rel=\"x\"><link\n data-trunk rel=\"rust\"\n data-shim />\n<script data-trunk src=\"a/b.js\"></script>!";
        let [link, script] = &read(page).unwrap()[..] else { panic!("there are two") };
        assert_eq!([link.get("rel"), link.get("data-shim"), link.get("src")], [Some("rust"), Some(""), None]);
        assert_eq!((script.get("src"), &page[script.range.end..]), (Some("a/b.js"), "!"));
        assert!(read("<link data-trunk rel=css>").is_err());
    }
}
