//! A stop of the interview path: its answer, its figure, and where it leads.

use super::{Alternatives, href};
use crate::document::Document;
use crate::failure::Failure;
use crate::prose::bullets;
use crate::svg;
use faultline_chapters::{CHAPTERS, Chapter};
use faultline_export::Form;
use faultline_figure::subject::suited_to;
use faultline_index::interview::{STOPS, Stop};
use faultline_index::subjects::{SHOP, numbered};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::parsing::ParseError;
use faultline_scenario::run::Run;
use faultline_state::live::words::OPEN_SANDBOX;
use faultline_text::{Text, say};
use maud::{Markup, html};

/// A stop with its runs, which both languages share.
pub(super) struct Lesson {
    stop: &'static Stop,
    chapter: &'static Chapter,
    /// Its name, its question and its answer.
    texts: [&'static Text; 3],
    link: Link,
    run: Run,
    alternatives: Vec<Alternatives>,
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
    pub fn of(stop: &'static Stop, catalogue: Catalogue) -> Result<Lesson, Failure> {
        let failed = |reason: String| Failure::Input(format!("stop {}: {reason}", stop.id));
        let unreadable = |bad: Box<ParseError>| failed(bad.sentence().to_string());
        let (chapter, texts) = chapter_of(stop).zip(texts(stop)).ok_or_else(|| failed("no such chapter".to_owned()))?;

        let written = stop.own.as_ref().map_or(chapter.calm.run, |own| own.run);
        let mut link = Link::read(written, catalogue).map_err(unreadable)?.unframed();
        let run = Run::of(link.scenario.clone());
        link.picture = Some(suited_to(&run));

        let alternatives = Alternatives::of_stop(stop.id, catalogue).map_err(unreadable)?;
        Ok(Lesson { stop, chapter, texts, link, run, alternatives })
    }

    /// For a wide screen and for a phone: each one's path in the site, and its text.
    pub fn figures(&self, document: &Document) -> Result<Vec<(String, String)>, Failure> {
        let id = self.stop.id;
        let link = Link { language: Some(document.edition.language), ..self.link.clone() };
        let figure = |(form, suffix)| {
            let picture =
                svg::export(&self.run, &link, form).map_err(|why| Failure::Input(format!("stop {id}: {why}")))?;
            Ok((document.file(&format!("{id}{suffix}.svg")), picture))
        };
        [(Form::Picture, ""), (Form::Small, ".small")].into_iter().map(figure).collect()
    }

    pub fn html(&self, number: usize, document: &Document) -> Markup {
        let edition = document.edition;
        let [name, question, answer] = self.texts.map(|text| edition.words(text));
        let Stop { id, points, .. } = self.stop;
        let figure = edition.words(&say!("The normal flow: {name}", "正常流程：{name}"));
        html! {
            details.stop id=(id) data-chapter=(self.chapter.id) {
                summary { span.number { (number) } b { (name) } span.small.muted data-known=(self.chapter.id) {} small { (question) } }
                (bullets(&answer))
                a.figure href=(document.address(&self.link.to_string())) {
                    picture {
                        source media="(max-width: 44.99em)" srcset={ (id) ".small.svg" };
                        img src={ (id) ".svg" } loading="lazy" alt=(figure);
                    }
                }
                @if !points.is_empty() { (self.points(document)) }
                @for table in &self.alternatives { (table.html(document)) }
                (self.onward(number, document))
            }
        }
    }

    fn points(&self, document: &Document) -> Markup {
        let edition = document.edition;
        html! {
            h3 { (edition.say("Also know", "补充要点")) }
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

    fn onward(&self, number: usize, document: &Document) -> Markup {
        let edition = document.edition;
        let count = self.chapter.follow_ups.len();
        html! {
            p.tools {
                a.button href={ (href(self.chapter, document)) "?stop=" (self.stop.id) } { (edition.say("Read the chapter", "看专题讲解")) }
                @if let Some(id) = self.sandbox() {
                    a.button href=(document.address(&format!("1/{id}"))) { (edition.words(&OPEN_SANDBOX)) }
                }
                a.button.scripted href={ "#cards/" (self.chapter.id) } { (edition.words(&say!("{count} flashcards", "{count} 张闪卡"))) }
                @if let Some(next) = STOPS.get(number) { a.button.first href={ "#" (next.id) } { (edition.say("Next question", "下一题")) } }
            }
        }
    }

    /// That of its chapter's subject, or else of its figure's protocol.
    fn sandbox(&self) -> Option<&'static str> {
        let subject = numbered().find(|(_, subject)| subject.chapter().as_deref() == Some(self.stop.id));
        let own = subject.and_then(|(_, it)| if it.is_the_shop() { Some(SHOP) } else { it.sandbox() });
        own.or_else(|| Some(self.run.scenario.protocol.sandboxes().first()?.spec.id))
    }
}
