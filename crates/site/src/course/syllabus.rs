//! The list of tracks, with the reader's progress.

use super::folder_of;
use crate::document::Document;
use crate::failure::Failure;
use faultline_course::{OWN, TRACKS, numbered};
use faultline_text::Text;
use maud::{Markup, html};

const TITLE: Text = Text::new("A course that the model checker grades", "用模型检查判题的分布式系统课程");
const INTRODUCTION: Text = Text::new(
    "Each track opens with a puzzle that needs no typing: break a plausible design. Then write a few lines of Python that survive \
     lost messages, crashes and races. You get either a pass within stated bounds or the run that breaks your code.",
    "每个单元从一道不用写代码的挑战开始：攻破一个看似合理的设计。然后用几行 Python 写出能扛住消息丢失、宕机和并发竞争的代码。\
     判题要么在注明的范围内通过，要么给出一个反例。",
);

pub(super) fn page(document: &Document) -> Result<(String, String), Failure> {
    let edition = document.edition;
    let mut exercises = numbered();
    let main = html! {
        h1.question { (edition.words(&TITLE)) }
        p.prose.begins { (edition.words(&INTRODUCTION)) }
        p.go {
            a.button.first id="continue" href=(document.href(&folder_of(TRACKS[0].puzzle_id())))
                data-continue=(edition.say("Continue", "继续")) { (edition.say("Start", "开始")) }
            span.muted id="tally" {}
        }
        div.tracks {
            @for track in &TRACKS {
                @let puzzle = track.puzzle();
                section {
                    h2 { (edition.words(&track.title)) }
                    ol.lessons {
                        li {
                            a href=(document.href(&folder_of(track.puzzle_id()))) data-puzzle=(track.puzzle_id()) {
                                span.pill { (edition.say("Puzzle", "挑战")) } span { (edition.words(&puzzle.title)) } small {}
                            }
                        }
                        @for (number, listed) in exercises.by_ref().take(track.exercises.len()) {
                            li {
                                a href=(document.href(&folder_of(listed.id))) data-exercise=(listed.id) {
                                    span.muted { (number) } span { (edition.words(&listed.exercise().title)) } small {}
                                }
                            }
                        }
                    }
                }
            }
            section id="from-links" hidden {
                h2 { (edition.say("Exercises from links", "来自链接的练习")) }
                ol.lessons data-page=(document.href(&folder_of(OWN))) {}
            }
        }
        (footer(document))
    };
    document.study_page([&TITLE, &INTRODUCTION], "syllabus", &main)
}

fn footer(document: &Document) -> Markup {
    let say = |en, zh| document.edition.say(en, zh);
    html! {
        footer.scripted {
            div id="backup" {}
            p.tools {
                a href=(document.href(&folder_of(OWN))) { (say("For teachers: open your own exercise", "教师：打开自己出的题")) }
            }
        }
    }
}
