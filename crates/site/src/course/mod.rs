//! The course: its syllabus, and a page for each puzzle and exercise. `static/study/` makes them work.

mod exercise;
mod legend;
mod puzzle;
mod syllabus;

use crate::document::Document;
use crate::edition::EDITIONS;
use crate::failure::Failure;
use crate::shell::Shell;
use faultline_course::{Listed, OWN, TRACKS, numbered};
use faultline_index::front::COURSE_FOLDER;
use faultline_text::{Text, say};
use maud::{Markup, html};
use std::sync::LazyLock;

/// A page of the course, as others link to it.
struct Lesson {
    folder: String,
    title: Text,
}

impl Lesson {
    fn of_exercise((number, listed): (usize, &Listed)) -> Lesson {
        let title = listed.exercise().title;
        Lesson {
            folder: folder_of(listed.id), title: say!("Exercise {number}: {title}", "练习 {number}：{title:#}")
        }
    }

    /// In the order of the course.
    fn all() -> Vec<Lesson> {
        let mut exercises = numbered().map(Lesson::of_exercise);
        let mut all = Vec::new();
        for track in &TRACKS {
            let title = track.puzzle().title;
            all.push(Lesson {
                folder: folder_of(track.puzzle_id()),
                title: say!("Puzzle: {title}", "挑战：{title:#}"),
            });
            all.extend(exercises.by_ref().take(track.exercises.len()));
        }
        all
    }

    fn link(&self, document: &Document, label: &str, is_primary: bool) -> Markup {
        html! {
            p.following {
                b { (document.edition.words(&self.title)) }
                a.button.first[is_primary] href=(document.href(&self.folder)) { (label) }
            }
        }
    }
}

fn folder_of(id: &str) -> String {
    format!("{COURSE_FOLDER}/{id}")
}

/// The folders of the pages that search engines should find.
pub(crate) fn folders() -> impl Iterator<Item = String> {
    [COURSE_FOLDER.to_owned()].into_iter().chain(Lesson::all().into_iter().map(|lesson| lesson.folder))
}

/// Each file's path in the site, and its text.
pub(crate) fn files(shell: &Shell, base: Option<&str>) -> Result<Vec<(String, String)>, Failure> {
    let lessons = Lesson::all();
    let mut files = Vec::new();
    let after = |id: &str| lessons.iter().skip_while(|lesson| lesson.folder != folder_of(id)).nth(1);
    for edition in EDITIONS {
        let document = |folder| Document { folder, edition, shell, base };
        files.push(syllabus::page(&document(COURSE_FOLDER.to_owned()))?);
        files.push(exercise::own_page(&document(folder_of(OWN)))?);
        for (number, listed) in numbered() {
            files.push(exercise::page(number, listed, after(listed.id), &document(folder_of(listed.id)))?);
        }
        for track in &TRACKS {
            files.extend(puzzle::files(track, after(track.puzzle_id()), &document(folder_of(track.puzzle_id())))?);
        }
    }
    Ok(files)
}

/// Links from a chapter to the exercises that practise it.
pub(crate) fn exercises_of(chapter: &str, document: &Document) -> Markup {
    static CHAPTERS: LazyLock<Vec<Option<String>>> =
        LazyLock::new(|| numbered().map(|(_, listed)| listed.exercise().chapter).collect());
    let own = numbered().filter(|(number, _)| CHAPTERS[number - 1].as_deref() == Some(chapter));
    let label = document.edition.say("Solve the exercise", "去做练习");
    html! { @for lesson in own.map(Lesson::of_exercise) { (lesson.link(document, &label, false)) } }
}

/// The link to the next page of the course.
fn onward(next: Option<&Lesson>, document: &Document) -> Markup {
    let syllabus = Lesson {
        folder: COURSE_FOLDER.to_owned(),
        title: Text::new("That was the last exercise.", "这是最后一道练习。"),
    };
    match next {
        Some(next) => next.link(document, &document.edition.say("Next", "下一题"), false),
        None => syllabus.link(document, &document.edition.say("All exercises", "全部练习"), false),
    }
}

/// Where `static/chapter/worker.js` shows a result.
fn status() -> Markup {
    html! { div.outcome role="status" { p.headline {} p.detail.small {} } }
}
