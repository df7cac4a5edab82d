//! A page's Markdown as HTML, with the links and anchors of the site.

use crate::figures::Figure;
use crate::links::Links;
use maud::html;
use pulldown_cmark::{Alignment, CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

pub struct Article {
    pub html: String,
    pub headings: Vec<Heading>,
}

pub struct Heading {
    pub level: HeadingLevel,
    pub text: String,
    pub anchor: String,
}

pub fn parse(markdown: &str) -> Vec<Event<'_>> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH).collect()
}

/// The text of the events before an end tag.
pub fn text_until(events: &[Event], end: TagEnd) -> String {
    let inside = events.iter().take_while(|event| **event != Event::End(end));
    inside
        .filter_map(|event| if let Event::Text(text) | Event::Code(text) = event { Some(&**text) } else { None })
        .collect()
}

pub fn render(markdown: &str, links: &Links, figures: &[Figure]) -> Article {
    let events = parse(markdown);
    let mut figures = figures.iter();
    let mut is_in_figure = false;
    let mut output = Vec::new();
    let mut headings: Vec<Heading> = Vec::new();
    // Within a link: whether it is kept, or has become plain text.
    let mut link: Option<bool> = None;
    let raw = |html: &str| Event::Html(html.to_owned().into());
    for (index, event) in events.iter().cloned().enumerate() {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = &event
            && info.contains(" faultline")
            && let Some(figure) = figures.next()
        {
            output.push(raw(&figure.html(links, headings.last().map_or("", |heading| &heading.text)).0));
            // A program is for the reader too.
            is_in_figure = !info.starts_with("python");
        }
        if is_in_figure {
            is_in_figure = event != Event::End(TagEnd::CodeBlock);
            continue;
        }

        match event {
            Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
                let text = text_until(&events[index..], TagEnd::Heading(level));
                let anchor = anchor(&text, &headings);
                output.push(Event::Start(Tag::Heading { level, id: Some(anchor.clone().into()), classes, attrs }));
                headings.push(Heading { level, text, anchor });
            }
            Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
                let url = links.resolve(&dest_url);
                link = Some(url.is_some());
                output.extend(url.map(|url| Event::Start(Tag::Link { link_type, dest_url: url.into(), title, id })));
            }
            Event::End(TagEnd::Link) => output.extend((link.take() == Some(true)).then_some(event)),
            Event::Start(Tag::Image { link_type, dest_url, title, id }) => {
                let dest_url = links.resolve(&dest_url).map_or(dest_url, Into::into);
                output.push(Event::Start(Tag::Image { link_type, dest_url, title, id }));
            }
            Event::Code(code) => output.push(match links.to_scenario(&code).filter(|_| link.is_none()) {
                Some(url) => raw(&html! { a href=(url) { code { (&*code) } } }.0),
                None => Event::Code(code),
            }),
            // What scrolls sideways must be reachable by keyboard.
            Event::Start(Tag::CodeBlock(_)) => output.push(raw("<pre tabindex=\"0\"><code>")),
            // Alignment would be an inline style, which the content security policy forbids.
            Event::Start(Tag::Table(columns)) => {
                let table = Tag::Table(vec![Alignment::None; columns.len()]);
                output.extend([raw("<div class=\"table\" tabindex=\"0\">"), Event::Start(table)]);
            }
            Event::End(TagEnd::Table) => output.extend([event, raw("</div>")]),
            Event::Html(html) | Event::InlineHtml(html) => output.push(raw(&with_resolved_attributes(&html, links))),
            _ => output.push(event),
        }
    }
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, output.into_iter());
    Article { html, headings }
}

/// A heading's anchor as GitHub derives it, so that one link serves both.
fn anchor(text: &str, earlier: &[Heading]) -> String {
    let mut plain = text.to_lowercase().replace(' ', "-");
    plain.retain(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_'));
    let mut anchor = plain.clone();
    let mut repetition = 0;
    while earlier.iter().any(|heading| heading.anchor == anchor) {
        repetition += 1;
        anchor = format!("{plain}-{repetition}");
    }
    anchor
}

/// Resolves the URLs in HTML that a page has for what Markdown cannot say, such as a picture for each theme.
fn with_resolved_attributes(html: &str, links: &Links) -> String {
    let mut is_url = false;
    let resolve = |piece: &str| {
        let url = if is_url { links.resolve(piece) } else { None };
        is_url = [" src=", " srcset=", " href="].iter().any(|attribute| piece.ends_with(attribute));
        url.unwrap_or_else(|| piece.to_owned())
    };
    html.split('"').map(resolve).collect::<Vec<_>>().join("\"")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::links::Page;

    fn rendered(file: &str, markdown: &str, source: Option<&str>) -> String {
        let files =
            ["README.md", "docs/guide/tour.md", "docs/guide/tour.zh.md", "docs/pictures/a.png"].map(str::to_owned);
        render(markdown, &Links { page: &Page::of(file).unwrap(), files: &files, source }, &[]).html
    }

    #[test]
    fn links_lead_to_pages_pictures_and_scenarios() {
        for (file, markdown, expected) in [
            ("README.md", "[a](docs/guide/tour.md#b)", "href=\"../manual/tour/#b\""),
            (
                "README.md",
                "<img alt=\"docs\" src=\"docs/pictures/a.png\">",
                "alt=\"docs\" src=\"../manual/pictures/a.png\"",
            ),
            ("docs/guide/tour.md", "[a](tour.zh.md)", "href=\"../../manual/tour/zh/\""),
            (
                "docs/guide/tour.md",
                "[a](#b) [c](https://example.org/d)",
                "href=\"#b\">a</a> <a href=\"https://example.org/d\"",
            ),
            ("docs/guide/tour.zh.md", "[a](../../README.md)", "href=\"../../../manual/\""),
            ("docs/guide/tour.md", "![a](../pictures/a.png)", "src=\"../../manual/pictures/a.png\""),
            ("docs/guide/tour.md", "`1/2pc?a=1&b=2`", "<a href=\"../../#1/2pc?a=1&amp;b=2\"><code>"),
            ("docs/guide/tour.md", "`1/<id>`", "<p><code>"),
            ("docs/guide/tour.md", "[`1/2pc`](#b)", "<a href=\"#b\"><code>"),
        ] {
            let html = rendered(file, markdown, None);
            assert!(html.contains(expected), "{markdown}: {html}");
        }
    }

    #[test]
    fn a_source_file_is_linked_only_if_the_source_has_a_url() {
        let link = |source| rendered("docs/guide/tour.md", "[a](../../src/lib.rs)", source);
        assert_eq!(link(None), "<p>a</p>\n");
        assert_eq!(link(Some("https://example.org/b")), "<p><a href=\"https://example.org/b/src/lib.rs\">a</a></p>\n");
    }

    #[test]
    fn headings_have_the_anchors_of_github() {
        let html = rendered("README.md", "# 1. The `run` command\n## 文档\n## 文档", None);
        let anchors: Vec<&str> = html.split('"').skip(1).step_by(2).collect();
        assert_eq!(anchors, ["1-the-run-command", "文档", "文档-1"]);
    }

    #[test]
    fn tables_have_no_inline_styles() {
        let html = rendered("README.md", "| a |\n| ---: |\n| 1 |", None);
        assert!(html.contains("<td>1</td>"), "{html}");
    }
}
