//! The interview path: the fundamentals in order, each on a page of its own, and flashcards.

mod alternatives;
mod architecture;
mod cards;
mod figure;
mod offline;
mod stops;
#[cfg(test)]
mod tests;

pub(crate) use alternatives::Alternatives;

use crate::document::Document;
use crate::edition::EDITIONS;
use crate::failure::Failure;
use crate::files::CHAPTERS_FOLDER;
use crate::shell::Shell;
use faultline_chapters::Chapter;
use faultline_header::TOPICS;
use faultline_index::front::{COURSE, COURSE_FOLDER, INTERVIEW, INTERVIEW_FOLDER};
use faultline_index::interview::{Stop, all_stops, folder_of, parts};
use faultline_scenario::catalogue::Catalogue;
use faultline_text::{Text, say};
use maud::{Markup, html};
use stops::Lesson;

const INTRODUCTION: Text = Text::new(
    "The fundamentals of distributed systems, in order. Each question has a short answer, and a system to break or a figure.",
    "按顺序学完分布式系统的基础知识。每道题都有简短的回答，再配一个可以亲手制造故障的沙盒或一张图。",
);

/// Whether a stop's deck is where its chapter's flashcards are listed. Two stops may share a chapter.
fn is_home(stop: &Stop) -> bool {
    stop.id == stop.chapter || all_stops().iter().all(|other| other.id != stop.chapter)
}

fn href(chapter: &Chapter, document: &Document) -> String {
    document.href(&format!("{CHAPTERS_FOLDER}/{}", chapter.id))
}

/// The list of stops, their pages and their figures, in both languages: each one's path in the site, and its text.
pub(crate) fn files(catalogue: Catalogue, shell: &Shell, base: Option<&str>) -> Result<Vec<(String, String)>, Failure> {
    let lessons = (0..all_stops().len()).map(|index| Lesson::of(index, catalogue)).collect::<Result<Vec<_>, _>>()?;

    let mut files = Vec::new();
    for edition in EDITIONS {
        let mut stops = Vec::new();
        for lesson in &lessons {
            stops.extend(lesson.files(&Document { folder: folder_of(lesson.stop.id), edition, shell, base })?);
        }

        let document = Document { folder: INTERVIEW_FOLDER.to_owned(), edition, shell, base };
        let main = main(&lessons, &offline::button(&stops, &document)?, &document);
        files.push(document.study_page([&INTERVIEW, &INTRODUCTION], "interview", &main)?);
        files.extend(stops);
    }
    Ok(files)
}

/// Those of all its pages.
pub(crate) fn folders() -> impl Iterator<Item = String> {
    [INTERVIEW_FOLDER.to_owned()].into_iter().chain(all_stops().iter().map(|stop| folder_of(stop.id)))
}

fn main(lessons: &[Lesson], save_offline: &Markup, document: &Document) -> Markup {
    let edition = document.edition;
    let mut rest = lessons.iter();
    html! {
        h1.question { (edition.words(&INTERVIEW)) }
        p.prose.begins { (edition.words(&INTRODUCTION)) }
        nav.tabs.scripted aria-label=(edition.words(&INTERVIEW)) {
            a.button href="#path" { (edition.say("Questions", "题目")) }
            a.button id="to-cards" href="#cards" { (edition.say("Flashcards", "闪卡")) }
            a.button href="#mistakes" { (edition.say("Mistakes", "错题")) span id="mistake-count" {} }
        }
        div id="path" {
            p.progress.scripted { progress max=(lessons.len()) aria-labelledby="read-count" {} span.small.muted id="read-count" {} }
            p.tools.scripted { a.button.first id="next-stop" href="#continue" hidden {} (save_offline) }
            @for part in parts() {
                section {
                    h2 { (edition.words(&part.title)) }
                    @for lesson in rest.by_ref().take(part.stops.len()) { (lesson.entry(document)) }
                }
            }
        }
        (cards::flashcards(lessons, document))
        (cards::mistakes(document))
        footer {
            p.tools {
                a.button href=(edition.header(&document.up(), &document.folder).href(TOPICS.target)) { (edition.say("All topics", "全部专题")) }
                a.button href=(document.href(COURSE_FOLDER)) { (edition.words(&COURSE)) }
            }
            details.scripted { summary { (edition.say("Back up your progress", "备份学习进度")) } div id="backup" {} }
        }
    }
}

/// A link from a chapter on the path to its place there.
pub(crate) fn way_back(chapter: &str, document: &Document) -> Markup {
    html! {
        @if let Some((number, _)) = (1..).zip(all_stops()).find(|(_, stop)| stop.id == chapter) {
            @let count = all_stops().len();
            p.following {
                b { (document.edition.words(&say!("{INTERVIEW}: question {number} of {count}", "{INTERVIEW:#}：第 {number} 题，共 {count} 题"))) }
                a.button href=(document.href(&folder_of(chapter))) {
                    (document.edition.say("Back to the question", "回到这道题"))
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
        @for (index, stop) in all_stops().iter().enumerate().filter(|(_, stop)| stop.chapter == chapter) {
            p.following data-stop=(stop.id) hidden {
                @if let Some((next, [name, question, _])) = all_stops().get(index + 1).and_then(|it| Some(it).zip(stops::texts(it))) {
                    span { b { (index + 2) " " (edition.words(name)) } br; (edition.words(question)) }
                    a.button.first href=(document.href(&folder_of(next.id))) { (edition.say("Next question", "下一题")) }
                } @else {
                    a.button.first href={ (page) "#cards" } { (edition.say("Flashcards", "闪卡")) }
                }
            }
        }
    }
}
