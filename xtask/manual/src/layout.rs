//! The document around an article: the head, the top bar and the navigation.

use crate::Outcome;
use crate::figures::SOURCE;
use crate::links::Links;
use crate::markdown::Article;
use crate::navigation::Navigation;
use faultline_header::Header;
use faultline_text::Language;
use maud::{DOCTYPE, Markup, PreEscaped, html};
use pulldown_cmark::HeadingLevel;

const POLICY: &str = "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'none'";
/// The navigation's ID. No heading's anchor has a capital letter.
const CONTENTS: &str = "Contents";

/// The site's files whose names only the build knows.
pub struct Assets {
    style_sheet: String,
    icon: String,
    /// The image of the front page's link preview, if it has one. It is a URL if the build knows the site's.
    card: Option<String>,
    front_page: String,
}

impl Assets {
    pub fn among(names: &[String], front_page: &str) -> Outcome<Assets> {
        let find = |start: &str, end: &str| {
            let name = names.iter().find(|name| name.starts_with(start) && name.ends_with(end));
            name.cloned().ok_or_else(|| format!("The site has no {start}…{end}: it is not built."))
        };
        let card = front_page.split_once("property=\"og:image\" content=\"").and_then(|(_, rest)| rest.split_once('"'));
        Ok(Assets {
            style_sheet: find("faultline-", ".css")?,
            icon: find("icon-", ".svg")?,
            card: card.map(|(card, _)| card.to_owned()),
            front_page: front_page.to_owned(),
        })
    }
}

fn say(links: &Links, english: &'static str, chinese: &'static str) -> &'static str {
    if links.page.is_chinese { chinese } else { english }
}

pub fn document(links: &Links, article: &Article, navigation: &Navigation, assets: &Assets) -> Markup {
    let say = |english, chinese| say(links, english, chinese);
    let title = article.headings.first().map_or(links.page.file, |heading| &heading.text);
    html! {
        (DOCTYPE)
        html lang=(say("en", "zh-Hans")) {
            head {
                meta charset="utf-8";
                (faultline_header::restore_address(&assets.front_page))
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title {
                    @if links.page.file != links.page.readme() { (title) " · " }
                    (say("Faultline manual", "Faultline 手册"))
                }
                meta property="og:title" content=(title);
                meta property="og:site_name" content=(say("Faultline manual", "Faultline 手册"));
                @if let Some(card) = &assets.card {
                    meta property="og:image" content=(if card.contains("://") { card.clone() } else { links.in_site(card) });
                }
                meta name="twitter:card" content=(if assets.card.is_some() { "summary_large_image" } else { "summary" });
                link rel="icon" href=(links.in_site(&assets.icon)) type="image/svg+xml";
                link rel="stylesheet" href=(links.in_site(&assets.style_sheet));
                link rel="stylesheet" href=(links.in_site("manual.css"));
                // It applies the reader's theme.
                script src=(links.in_site("chapter/first.js")) {}
                (faultline_header::offline(&assets.front_page, &links.in_site("")))
                @if links.page.is_essay() { script src=(links.in_site("fault-line.js")) defer {} }
            }
            body {
                (header(links))
                div.page.manual {
                    main.essay[links.page.is_essay()] {
                        a.to-contents.small href={ "#" (CONTENTS) } { (say("Contents", "目录")) }
                        (PreEscaped(&article.html))
                        @if links.page.is_essay() {
                            p {
                                a.button href=(SOURCE) download=[links.page.file.rsplit('/').next()] {
                                    (say("Download this essay's Markdown", "下载本文的 Markdown"))
                                }
                            }
                        }
                    }
                    (contents(links, article, navigation))
                }
            }
        }
    }
}

fn header(links: &Links) -> Markup {
    let language = if links.page.is_chinese { Language::SimplifiedChinese } else { Language::English };
    let translation = links.translation().and_then(|other| links.to_file(other.file));
    Header { language, root: &links.in_site(""), folder: "manual", translation: translation.as_deref() }.html(&html! {})
}

/// Every page, and the sections of this one.
fn contents(links: &Links, article: &Article, navigation: &Navigation) -> Markup {
    let translation = links.translation();
    let item = |name: &str, file: &str| {
        // The Chinese README lists the English pages.
        let is_current = file == links.page.file || translation.as_ref().is_some_and(|other| other.file == file);
        let file = if is_current { links.page.file } else { file };
        html! {
            li {
                a href=[links.to_file(file)] aria-current=[is_current.then_some("page")] { (name) }
                @if is_current {
                    ul {
                        @for heading in article.headings.iter().filter(|heading| heading.level == HeadingLevel::H2) {
                            li { a href={ "#" (heading.anchor) } { (heading.text) } }
                        }
                    }
                }
            }
        }
    };
    html! {
        nav id=(CONTENTS) aria-label=(say(links, "Contents", "目录")) {
            ul { (item(say(links, "Overview", "概览"), links.page.readme())) }
            @if let Some(source) = links.source { ul { li { a href=(source) { (say(links, "Source code", "源代码")) } } } }
            @for group in &navigation.0 {
                h2 { (group.title) }
                ul { @for (name, file) in &group.pages { (item(name, file)) } }
            }
        }
    }
}
