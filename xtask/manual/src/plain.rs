//! `llms.txt`: what a coding assistant needs in order to write and check a program, as one text without links.

use pulldown_cmark::{Event, Options, Parser, Tag};

pub const PAGES: [&str; 6] = [
    "docs/reference/language.md",
    "docs/guide/playground.md",
    "docs/reference/databases.md",
    "docs/guide/sql.md",
    "docs/reference/sql-syntax.md",
    "docs/guide/ci.md",
];

const INTRODUCTION: &str = "\
# Faultline

> Faultline is a deterministic simulator and model checker for distributed protocols. A design is a program in a subset of Python,
> which `faultline explore design.py` checks. This file has the language's reference, a tutorial, the model of databases, the format
> of SQL files, and how to check designs in CI.
";

pub fn reference(pages: &[String]) -> String {
    pages.iter().fold(INTRODUCTION.to_owned(), |all, page| all + "\n" + &as_section(page))
}

/// A page one level down, with the text of its links, and without its pictures and comments.
fn as_section(page: &str) -> String {
    let mut text = String::new();
    let mut copied = 0;
    for (event, range) in Parser::new_ext(page, Options::ENABLE_TABLES).into_offset_iter() {
        let source = &page[range.clone()];
        let (replacement, end) = match event {
            _ if range.start < copied => continue,
            Event::Start(Tag::Heading { .. }) => ("#", range.start),
            Event::Start(Tag::HtmlBlock | Tag::Image { .. }) => ("", range.end),
            Event::Start(Tag::Link { dest_url, .. }) if !dest_url.contains("://") => {
                (source.rsplit_once("](").map_or(source, |(label, _)| &label[1..]), range.end)
            }
            _ => continue,
        };
        text = text + &page[copied..range.start] + replacement;
        copied = end;
    }
    text + &page[copied..]
}

#[cfg(test)]
mod tests {
    #[test]
    fn links_become_their_text_and_code_stays_as_it_is() {
        let page = "# A\n\n<!-- note -->\nSee [`b[0]`](b.md#c).\n\n```python\n# d[e](f)\n```\n";
        assert_eq!(super::as_section(page), "## A\n\nSee `b[0]`.\n\n```python\n# d[e](f)\n```\n");
    }
}
