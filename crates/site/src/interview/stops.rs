//! A stop of the interview path: its entry in the list, and its page.

use super::figure::Drawing;
use super::{Alternatives, href};
use crate::document::Document;
use crate::failure::Failure;
use crate::live;
use crate::prose::{bullets, with_key_terms};
use faultline_chapters::{CHAPTERS, Chapter};
use faultline_index::front::{INTERVIEW, INTERVIEW_FOLDER};
use faultline_index::interview::{Stop, all_stops, folder_of, parts};
use faultline_link::parsing::ParseError;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::TRIES;
use faultline_state::live::words::{NEXT_QUESTION, STOP_FRAME};
use faultline_text::{Text, say};
use maud::{Markup, html};

/// A stop with its runs, which both languages share.
pub(super) struct Lesson {
    pub stop: &'static Stop,
    /// From 1.
    number: usize,
    pub chapter: &'static Chapter,
    pub name: &'static Text,
    pub question: &'static Text,
    answer: &'static Text,
    pub drawing: Drawing,
    pub alternatives: Vec<Alternatives>,
}

fn chapter_of(stop: &Stop) -> Option<&'static Chapter> {
    CHAPTERS.iter().find(|chapter| chapter.id == stop.chapter)
}

/// A stop's name, question and answer.
pub(super) fn texts(stop: &'static Stop) -> Option<[&'static Text; 3]> {
    let own = stop.own.as_ref().map(|own| [&own.name, &own.question, &own.answer]);
    own.or_else(|| chapter_of(stop).map(|it| [&it.name, &it.question, &it.answer]))
}

impl Lesson {
    pub fn of(index: usize, catalogue: Catalogue) -> Result<Lesson, Failure> {
        let stop = &all_stops()[index];
        let failed = |reason: &str| Failure::Input(format!("stop {}: {reason}", stop.id));
        let unreadable = |bad: Box<ParseError>| failed(&bad.sentence().en);
        let (chapter, [name, question, answer]) =
            chapter_of(stop).zip(texts(stop)).ok_or_else(|| failed("no such chapter"))?;
        if stop.sandbox.is_some_and(|id| catalogue.sandboxes().all(|listed| listed.scenario_spec.id != id)) {
            return Err(failed("no such sandbox"));
        }

        let drawing = Drawing::of(&stop.figure, catalogue).map_err(unreadable)?;
        let alternatives = Alternatives::of_stop(stop.id, catalogue).map_err(unreadable)?;
        Ok(Lesson { stop, number: index + 1, chapter, name, question, answer, drawing, alternatives })
    }

    /// Its line in the list of stops.
    pub fn entry(&self, document: &Document) -> Markup {
        let edition = document.edition;
        let id = self.stop.id;
        html! {
            a.stop id=(id) data-chapter=(self.chapter.id) href=(document.href(&folder_of(id))) {
                span.number { (self.number) }
                b { (edition.words(self.name)) }
                span.small.muted data-known=(id) {}
                small { (edition.words(self.question)) }
            }
        }
    }

    /// Its page and its figure's images: each one's path in the site, and its text.
    pub fn files(&self, document: &Document) -> Result<Vec<(String, String)>, Failure> {
        let Text { en, zh } = &self.stop.short;
        let description = Text { en: en.replace("**", "").into(), zh: zh.replace("**", "").into() };

        let mut files = self.drawing.images(document)?;
        files.push(document.study_page([self.question, &description], "question-page", &self.page(document))?);
        Ok(files)
    }

    fn page(&self, document: &Document) -> Markup {
        let edition = document.edition;
        let figure = self.drawing.html(self.question, document);
        let compared = edition.say("The alternatives compared", "方案对比");
        let tables = html! { h2.unseen { (compared) } @for table in &self.alternatives { (table.html(document)) } };
        html! {
            (self.position(document))
            h1.question data-stop=(self.stop.id) { (edition.words(self.question)) }
            p.short { (with_key_terms(&edition.words(&self.stop.short))) }
            @if let Some(id) = self.stop.sandbox {
                (sandbox(id, document))
                details { summary { (edition.say("The answer as a figure", "图解")) } (figure) }
                @if !self.alternatives.is_empty() {
                    details { summary { (compared) } (tables) }
                }
            } @else {
                @if !self.alternatives.is_empty() { (tables) }
                (figure)
            }
            details { summary { (edition.say("The full answer", "完整回答")) } (bullets(&edition.words(self.answer))) }
            @if !self.stop.points.is_empty() { (self.points(document)) }
            (self.onward(document))
        }
    }

    fn position(&self, document: &Document) -> Markup {
        let edition = document.edition;
        let part = parts().iter().find(|part| part.stops.contains(&self.stop.id));
        html! {
            nav.position.small aria-label=(edition.words(&INTERVIEW)) {
                a href={ (document.href(INTERVIEW_FOLDER)) "#path/" (self.stop.id) } { (edition.words(&INTERVIEW)) }
                span.muted { @if let Some(part) = part { (edition.words(&part.title)) " · " } (self.number) " / " (all_stops().len()) }
            }
        }
    }

    fn points(&self, document: &Document) -> Markup {
        let edition = document.edition;
        let count = self.stop.points.len();
        html! {
            details {
                summary { (edition.words(&say!("Also know ({count})", "补充要点（{count}）"))) }
                ul.bullets.prose {
                    @for point in self.stop.points {
                        li {
                            (edition.words(&point.text))
                            @if let Some(id) = point.scenario {
                                " " a href=(document.address(&format!("1/{id}"))) { (edition.say("See it run", "看运行过程")) }
                            }
                        }
                    }
                }
            }
        }
    }

    /// A sandbox has the page's main button, and its last try follows `#next`.
    fn onward(&self, document: &Document) -> Markup {
        let edition = document.edition;
        let count = 1 + self.chapter.follow_ups.len();
        let cards = format!("{}#cards", document.href(INTERVIEW_FOLDER));
        let (next, name) = match all_stops().get(self.number) {
            Some(next) => (document.href(&folder_of(next.id)), NEXT_QUESTION),
            None => (cards.clone(), Text::new("Test yourself", "用闪卡自测")),
        };
        html! {
            p.tools.ways-on {
                a.button href={ (href(self.chapter, document)) "?stop=" (self.stop.id) } { (edition.say("Read the chapter", "看专题讲解")) }
                @if let Some(essay) = self.stop.essay {
                    a.button href=(document.href(&format!("manual/examples/{essay}"))) { (edition.say("Read the essay", "读图解文章")) }
                }
                a.button.scripted href={ (cards) "/" (self.stop.id) } { (edition.words(&say!("{count} flashcards", "{count} 张闪卡"))) }
                @if self.stop.sandbox.is_some() { a.button id="next" href=(next) { (edition.words(&name)) } }
            }
            @if self.stop.sandbox.is_none() { p.pinned { a.button.first id="next" href=(next) { (edition.words(&name)) } } }
        }
    }
}

/// The embed, over its opening frame, and a button that stands for its main one while that is below the screen.
fn sandbox(id: &str, document: &Document) -> Markup {
    let link = format!("1/{id}");
    html! {
        fault-line.scripted src=(document.address(&link)) view=(TRIES) theme="host" name=(STOP_FRAME) {
            div inert { (live::first_frame(&link, document.edition)) }
        }
        p.pinned id="to-sandbox" hidden { button.button.first { (document.edition.say("Watch it run ↓", "看它运行 ↓")) } }
    }
}
