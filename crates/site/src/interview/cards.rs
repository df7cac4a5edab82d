//! The path's questions and its chapters' follow-up questions as flashcards, and the reader's mistakes.

use super::stops::Lesson;
use super::{href, is_home};
use crate::chapters::{better_answer, shown_options};
use crate::document::Document;
use crate::prose::with_key_terms;
use faultline_chapters::{CHAPTERS, Chapter, FollowUp};
use faultline_index::interview::folder_of;
use faultline_text::say;
use maud::{Markup, html};

pub(super) fn flashcards(lessons: &[Lesson], document: &Document) -> Markup {
    let say = |en, zh| document.edition.say(en, zh);
    html! {
        section id="cards" hidden {
            header {
                select.field id="deck" aria-label=(say("Deck", "闪卡范围")) {
                    option value="" { (say("All questions", "全部题目")) }
                    option value="mistakes" { (say("Only my mistakes", "只看错题")) }
                    @for lesson in lessons { option value=(lesson.stop.id) { (document.edition.words(lesson.name)) } }
                }
                button.quiet id="undo" hidden { (say("Undo", "撤销")) }
                span.small.muted id="position" role="status" {}
            }
            @for lesson in lessons {
                (first_card(lesson, document))
                @if is_home(lesson.stop) {
                    @for asked in lesson.chapter.follow_ups { (flashcard(lesson.chapter, asked, document)) }
                }
            }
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

/// A stop's deck begins with its own question. Its key differs from those of the chapter's guess and follow-up questions.
fn first_card(lesson: &Lesson, document: &Document) -> Markup {
    let edition = document.edition;
    let id = lesson.stop.id;
    html! {
        article data-card={ "stop." (id) } hidden {
            p.small.muted { (edition.words(lesson.name)) }
            h2 tabindex="-1" { (edition.words(lesson.question)) }
            div.back tabindex="-1" {
                p.prose { (with_key_terms(&edition.words(&lesson.stop.short))) }
                a.onward.small href=(document.href(&folder_of(id))) { (edition.say("Open the question", "查看这道题")) }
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
pub(super) fn mistakes(document: &Document) -> Markup {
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
