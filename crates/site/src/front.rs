//! The front page as static HTML, laid out like `src/ui/page/front.rs`. It is complete without the app: its links work, and
//! `static/boot.js` repeats input to a control with `data-for` on the app's control with that ID.

use crate::edition::{EDITIONS, Edition};
use crate::files::{CHAPTERS_FOLDER, SCENARIOS};
use crate::live;
use faultline_header::{Entry, Header, TOOLS, WAYS};
use faultline_index::front as texts;
use faultline_index::subjects::{Subject, groups, numbered};
use faultline_state::address::of_scenario;
use faultline_state::words;
use faultline_text::Text;
use maud::{Markup, html};

/// The page in both languages. static/boot.js decides which one is visible. `source` is the URL of the source code.
pub(crate) fn frames(source: Option<&str>) -> Markup {
    html! {
        @for edition in EDITIONS {
            div.app.first-frame lang=(edition.tag) {
                (header(edition).html(&html! {}))
                main.page.front {
                    div.hero { (pitch(edition, source)) (live::front_sandbox(edition)) }
                    div.ways { (described_links(&WAYS, edition)) }
                    (contents(edition))
                    section.tool-list { h2 { (edition.words(&texts::TOOLS)) } (described_links(&TOOLS, edition)) }
                }
            }
        }
    }
}

/// An ID that is unique among both languages and the app.
fn anchor(name: &str, edition: Edition) -> String {
    format!("{name}-{}", edition.code())
}

fn header(edition: Edition) -> Header<'static> {
    Header { language: edition.language, root: "./", folder: "", translation: None }
}

fn pitch(edition: Edition, source: Option<&str>) -> Markup {
    html! {
        div.pitch {
            h1.question { @for part in &texts::HEADLINE { span { (edition.words(part)) } } }
            p { (edition.words(&texts::PITCH)) }
            small {
                span { (edition.words(&texts::FINE_PRINT)) }
                @if let Some(source) = source { a href=(source) { (edition.words(&texts::SOURCE)) } }
            }
        }
    }
}

fn described_links(links: &[(Entry, Text)], edition: Edition) -> Markup {
    html! {
        ul {
            @for (Entry { name, target }, purpose) in links {
                li { a href=(header(edition).href(*target)) { (edition.words(name)) } small { (edition.words(purpose)) } }
            }
        }
    }
}

fn contents(edition: Edition) -> Markup {
    let family = |index: usize| anchor(&format!("family-{index}"), edition);
    let mut subjects = numbered();
    html! {
        nav.contents id=(anchor("topics", edition)) aria-label=(edition.words(&texts::TOPICS)) {
            header {
                h2 { (edition.words(&texts::TOPICS)) }
                div.jump {
                    @for (index, group) in groups().iter().enumerate() {
                        a href={ "#" (family(index)) } data-jump=(family(index)) { (edition.words(&group.title)) }
                    }
                }
                label.find {
                    input type="search" data-for="search" autocomplete="off" placeholder=(edition.words(&texts::SOUGHT))
                        aria-label=(edition.words(&words::SEARCH_SCENARIOS));
                }
            }
            div {
                @for (index, group) in groups().iter().enumerate() {
                    section.family id=(family(index)) {
                        h3 { (edition.words(&group.title)) small { (edition.words(&texts::topic_count(group.subjects.len()))) } }
                        button.open-family data-for={ "open-family-" (index) } aria-label=(edition.words(&group.title)) aria-expanded="false" {}
                        ol {
                            @for (number, subject) in subjects.by_ref().take(group.subjects.len()) {
                                (card(number, subject, edition))
                            }
                        }
                    }
                }
            }
        }
    }
}

fn card(number: usize, subject: &Subject, edition: Edition) -> Markup {
    html! {
        li {
            a.subject href=(href(subject, edition)) {
                span.drawing data-picture=(subject.picture) {}
                span.name { (edition.words(&subject.name)) }
                span.asks { (edition.words(&subject.question)) }
            }
            @if let Some(id) = subject.sandbox {
                a.to-sandbox href=(of_scenario(id)) aria-label=(edition.words(&texts::sandbox_of(subject))) { (edition.words(&texts::SANDBOX)) }
            }
            button.unfold data-for={ "unfold-" (number) } aria-label=(edition.words(&texts::runs_of(subject))) {}
        }
    }
}

fn href(subject: &Subject, edition: Edition) -> String {
    match (subject.chapter(), subject.scenarios.first()) {
        (Some(id), _) => format!("{CHAPTERS_FOLDER}/{id}/{}", edition.under),
        (None, Some(id)) => format!("{SCENARIOS}/{id}/{}", edition.under),
        // A comparison is computed in the app, and has no static page.
        (None, None) => format!("#1/{}", subject.answer()),
    }
}
