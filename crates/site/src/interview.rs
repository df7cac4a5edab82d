//! The interview path: chapters in an order for revision, their follow-up questions as flashcards, and the reader's mistakes.

use crate::chapters::{better_answer, shown_options};
use crate::document::Document;
use crate::edition::EDITIONS;
use crate::failure::Failure;
use crate::files::CHAPTERS_FOLDER;
use crate::prose::bullets;
use crate::shell::Shell;
use faultline_chapters::{CHAPTERS, Chapter, FollowUp, INTERVIEW_PATH};
use faultline_index::front::{COURSE, COURSE_FOLDER, INTERVIEW, INTERVIEW_FOLDER};
use faultline_text::{Text, say};
use maud::{Markup, html};

const INTRODUCTION: Text = Text::new(
    "Common interview questions, from CAP to Raft. Read the thirty-second answer, watch the failure in its chapter, then test yourself on the follow-up questions.",
    "从 CAP 到 Raft 的高频面试题。先看三十秒的回答，再到专题里看故障是怎么发生的，最后用常见追问自测。",
);

fn chapters() -> impl Iterator<Item = &'static Chapter> {
    INTERVIEW_PATH.iter().filter_map(|id| CHAPTERS.iter().find(|chapter| chapter.id == *id))
}

fn href(chapter: &Chapter, document: &Document) -> String {
    document.href(&format!("{CHAPTERS_FOLDER}/{}", chapter.id))
}

/// The page in both languages: each one's path in the site, and its text.
pub(crate) fn files(shell: &Shell, base: Option<&str>) -> Result<Vec<(String, String)>, Failure> {
    let page = |edition| {
        let document = Document { folder: INTERVIEW_FOLDER.to_owned(), edition, shell, base };
        let main = html! {
            h1.question { (edition.words(&INTERVIEW)) }
            p.prose.begins { (edition.words(&INTRODUCTION)) }
            nav.tabs.scripted aria-label=(edition.words(&INTERVIEW)) {
                a.button href="#path" { (edition.say("Questions", "题目")) }
                a.button href="#cards" { (edition.say("Flashcards", "闪卡")) }
                a.button href="#mistakes" { (edition.say("Mistakes", "错题")) span id="mistake-count" {} }
            }
            div id="path" { @for (number, chapter) in (1..).zip(chapters()) { (question(number, chapter, &document)) } }
            (flashcards(&document))
            (mistakes(&document))
            footer.scripted { details { summary { (edition.say("Back up your progress", "备份学习进度")) } div id="backup" {} } }
        };
        document.study_page([&INTERVIEW, &INTRODUCTION], "interview", (COURSE_FOLDER, &COURSE), &main)
    };
    EDITIONS.into_iter().map(page).collect()
}

/// A link from a chapter on the path to its place there.
pub(crate) fn way_back(chapter: &str, document: &Document) -> Markup {
    html! {
        @if let Some((number, _)) = (1..).zip(INTERVIEW_PATH).find(|(_, id)| *id == chapter) {
            @let count = INTERVIEW_PATH.len();
            p.following {
                b { (document.edition.words(&say!("{INTERVIEW}: question {number} of {count}", "{INTERVIEW:#}：第 {number} 题，共 {count} 题"))) }
                a.button href={ (document.href(INTERVIEW_FOLDER)) "#" (chapter) } {
                    (document.edition.say("Back to the path", "回到面试路线"))
                }
            }
        }
    }
}

fn question(number: usize, chapter: &Chapter, document: &Document) -> Markup {
    let edition = document.edition;
    let count = chapter.follow_ups.len();
    html! {
        section id=(chapter.id) {
            p.small.muted { (number) " · " (edition.words(&chapter.name)) }
            h2 { (edition.words(&chapter.question)) }
            (bullets(&edition.words(&chapter.answer)))
            p.tools {
                a.button href=(href(chapter, document)) { (edition.say("Watch it fail", "看故障怎么发生")) }
                a.button.scripted href={ "#cards/" (chapter.id) } { (edition.words(&say!("{count} flashcards", "{count} 张闪卡"))) }
                span.small.muted data-known=(chapter.id) {}
            }
        }
    }
}

fn flashcards(document: &Document) -> Markup {
    let say = |en, zh| document.edition.say(en, zh);
    html! {
        section id="cards" hidden {
            header {
                select.field id="deck" aria-label=(say("Deck", "闪卡范围")) {
                    option value="" { (say("All chapters", "全部专题")) }
                    option value="mistakes" { (say("Only my mistakes", "只看错题")) }
                    @for chapter in chapters() { option value=(chapter.id) { (document.edition.words(&chapter.name)) } }
                }
                span.small.muted id="position" role="status" {}
            }
            @for chapter in chapters() { @for asked in chapter.follow_ups { (flashcard(chapter, asked, document)) } }
            @for chapter in CHAPTERS { (guess_card(chapter, document)) }
            p.narration id="summary" tabindex="-1" hidden {}
            p.tools.card-buttons {
                button.button.first id="reveal" { (say("Show the answer", "看答案")) }
                button.button id="missed" { (say("I got it wrong", "没答对")) }
                button.button id="knew" { (say("I knew it", "答对了")) }
                a.button.first id="review" href="#mistakes" { (say("See my mistakes", "查看错题")) }
                a.button id="onward" href="#path" { (say("Next question", "下一题")) }
            }
        }
    }
}

fn flashcard(chapter: &Chapter, asked: &FollowUp, document: &Document) -> Markup {
    let edition = document.edition;
    html! {
        article data-card=(chapter.card_key(asked)) data-chapter=(chapter.id) hidden {
            p.small.muted { (edition.words(&chapter.name)) }
            h2 tabindex="-1" { (edition.words(&asked.question)) }
            div.back tabindex="-1" {
                (better_answer(asked, edition))
                a.onward.small href=(document.address(&format!("1/{}", asked.run))) { (edition.say("Watch the run", "查看运行过程")) }
            }
        }
    }
}

/// A chapter's guess as a flashcard. It is dealt only among the mistakes.
fn guess_card(chapter: &Chapter, document: &Document) -> Markup {
    let edition = document.edition;
    let guess = &chapter.guess;
    let right = &guess.options[guess.right];
    let because = &guess.because;
    html! {
        article data-guess=(chapter.id) data-right=(guess.right) hidden {
            p.small.muted { (edition.words(&chapter.name)) }
            h2 tabindex="-1" { (edition.words(&guess.question)) }
            ul.bullets { @for (_, option) in shown_options(chapter) { li { (edition.words(option)) } } }
            div.back tabindex="-1" {
                p.prose { (edition.words(&say!("The answer is “{right}”. {because}", "正确答案是“{right:#}”。{because:#}"))) }
                a.onward.small href={ (href(chapter, document)) "#guess" } { (edition.say("Watch the run", "查看运行过程")) }
            }
        }
    }
}

/// The script lists the flashcards that the reader has missed, and the guesses that were wrong, from any chapter.
fn mistakes(document: &Document) -> Markup {
    let edition = document.edition;
    html! {
        section id="mistakes" hidden {
            p.prose id="no-mistakes" {
                (edition.say(
                    "Nothing yet. Flashcards that you get wrong, and wrong guesses in the chapters, are listed here until you get them right.",
                    "还没有错题。没答对的闪卡和专题里猜错的题都会列在这里，直到你答对为止。",
                ))
            }
            p.tools { a.button.first id="practise" href="#cards/mistakes" { (edition.say("Practise these", "重练这些错题")) } }
            div id="missed-cards" {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_chapter_of_the_path_exists_and_every_flashcard_has_its_own_key() {
        assert_eq!(chapters().map(|chapter| chapter.id).collect::<Vec<_>>(), INTERVIEW_PATH);
        let keys: Vec<String> =
            chapters().flat_map(|chapter| chapter.follow_ups.iter().map(|asked| chapter.card_key(asked))).collect();
        assert_eq!(keys.iter().collect::<BTreeSet<_>>().len(), keys.len());
    }
}
