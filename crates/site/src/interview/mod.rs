//! The interview path: the fundamentals in order, each with its answer and a figure, and flashcards.

mod alternatives;
mod cards;
mod stops;
#[cfg(test)]
mod tests;

pub(crate) use alternatives::Alternatives;

use crate::document::Document;
use crate::edition::EDITIONS;
use crate::failure::Failure;
use crate::files::CHAPTERS_FOLDER;
use crate::shell::Shell;
use faultline_chapters::{CHAPTERS, Chapter};
use faultline_index::front::{INTERVIEW, INTERVIEW_FOLDER};
use faultline_index::interview::{PARTS, STOPS};
use faultline_scenario::catalogue::Catalogue;
use faultline_text::{Text, say};
use maud::{Markup, html};
use stops::Lesson;

const INTRODUCTION: Text = Text::new(
    "The fundamentals of distributed systems, in order. Each question has the standard answer and a figure of the normal flow, and leads to a chapter, a sandbox and flashcards.",
    "按顺序学完分布式系统的基础知识。每道题都有标准回答和正常流程图，还可以看专题讲解、玩沙盒、做闪卡。",
);

/// Those that its stops lead to, each once.
fn chapters() -> impl Iterator<Item = &'static Chapter> {
    let is_home = |stop: &&faultline_index::interview::Stop| {
        stop.id == stop.chapter || STOPS.iter().all(|other| other.id != stop.chapter)
    };
    STOPS.iter().filter(is_home).filter_map(|stop| CHAPTERS.iter().find(|chapter| chapter.id == stop.chapter))
}

fn href(chapter: &Chapter, document: &Document) -> String {
    document.href(&format!("{CHAPTERS_FOLDER}/{}", chapter.id))
}

/// The page and its figures in both languages: each one's path in the site, and its text.
pub(crate) fn files(catalogue: Catalogue, shell: &Shell, base: Option<&str>) -> Result<Vec<(String, String)>, Failure> {
    let lessons = STOPS.iter().map(|stop| Lesson::of(stop, catalogue)).collect::<Result<Vec<_>, _>>()?;

    let mut files = Vec::new();
    for edition in EDITIONS {
        let document = Document { folder: INTERVIEW_FOLDER.to_owned(), edition, shell, base };
        files.push(document.study_page([&INTERVIEW, &INTRODUCTION], "interview", &main(&lessons, &document))?);
        for lesson in &lessons {
            files.extend(lesson.figures(&document)?);
        }
    }
    Ok(files)
}

fn main(lessons: &[Lesson], document: &Document) -> Markup {
    let edition = document.edition;
    let mut numbered = (1..).zip(lessons);
    html! {
        h1.question { (edition.words(&INTERVIEW)) }
        p.prose.begins { (edition.words(&INTRODUCTION)) }
        nav.tabs.scripted aria-label=(edition.words(&INTERVIEW)) {
            a.button href="#path" { (edition.say("Questions", "题目")) }
            a.button href="#cards" { (edition.say("Flashcards", "闪卡")) }
            a.button href="#mistakes" { (edition.say("Mistakes", "错题")) span id="mistake-count" {} }
        }
        div id="path" {
            p.progress.scripted { progress max=(lessons.len()) aria-labelledby="read-count" {} span.small.muted id="read-count" {} }
            @for part in PARTS {
                section {
                    h2 { (edition.words(&part.title)) }
                    @for (number, lesson) in numbered.by_ref().take(part.stops.len()) { (lesson.html(number, document)) }
                }
            }
        }
        (cards::flashcards(document))
        (cards::mistakes(document))
        footer.scripted { details { summary { (edition.say("Back up your progress", "备份学习进度")) } div id="backup" {} } }
    }
}

/// A link from a chapter on the path to its place there.
pub(crate) fn way_back(chapter: &str, document: &Document) -> Markup {
    html! {
        @if let Some((number, _)) = (1..).zip(STOPS).find(|(_, stop)| stop.id == chapter) {
            @let count = STOPS.len();
            p.following {
                b { (document.edition.words(&say!("{INTERVIEW}: question {number} of {count}", "{INTERVIEW:#}：第 {number} 题，共 {count} 题"))) }
                a.button href={ (document.href(INTERVIEW_FOLDER)) "#" (chapter) } {
                    (document.edition.say("Back to the path", "回到面试路线"))
                }
            }
        }
    }
}

/// For each stop that leads to a chapter, the way on from there. The chapter's script shows the one that the reader came by.
pub(crate) fn next_stops(chapter: &str, document: &Document) -> Markup {
    let edition = document.edition;
    let page = document.href(INTERVIEW_FOLDER);
    html! {
        @for (index, stop) in STOPS.iter().enumerate().filter(|(_, stop)| stop.chapter == chapter) {
            p.following data-stop=(stop.id) hidden {
                @if let Some((next, [name, question, _])) = STOPS.get(index + 1).and_then(|it| Some(it).zip(stops::texts(it))) {
                    span { b { (index + 2) " " (edition.words(name)) } br; (edition.words(question)) }
                    a.button.first href={ (page) "#" (next.id) } { (edition.say("Next question", "下一题")) }
                } @else {
                    a.button.first href={ (page) "#cards" } { (edition.say("Flashcards", "闪卡")) }
                }
            }
        }
    }
}
