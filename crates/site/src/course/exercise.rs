//! An exercise's page. `static/study/exercise.js` fills it in, from `data-exercise` or from the exercise in a link.

use super::legend::legend;
use super::{Lesson, onward, status};
use crate::document::Document;
use crate::edition::Edition;
use crate::failure::Failure;
use crate::files::CHAPTERS_FOLDER;
use crate::prose::{with_code, without_code_marks};
use faultline_chapters::CHAPTERS;
use faultline_course::Listed;
use faultline_course::live::Shown;
use faultline_index::front::COURSE_FOLDER;
use faultline_index::front::MANUAL_FOLDER;
use faultline_text::{Text, say};
use maud::{Markup, html};

pub(super) fn page(
    number: usize,
    listed: &Listed,
    next: Option<&Lesson>,
    document: &Document,
) -> Result<(String, String), Failure> {
    let exercise = listed.exercise();
    let edition = document.edition;
    let shown = serde_json::to_string(&Shown::of(listed.id, &exercise, listed.file, edition.language));
    let title = Lesson::of_exercise((number, listed)).title;
    let chapter = CHAPTERS.iter().find(|chapter| exercise.chapter.as_deref() == Some(chapter.id));
    let chapter = html! {
        @if let Some(chapter) = chapter {
            @let name = &chapter.name;
            a.onward id="chapter" href=(document.href(&format!("{CHAPTERS_FOLDER}/{}", chapter.id))) {
                (edition.words(&say!("Read the chapter: {name}", "阅读相关专题：{name:#}")))
            }
        }
    };
    let main = html! {
        h1.question { (edition.words(&title)) }
        p.prose.begins id="brief" { (with_code(&edition.words(&exercise.brief))) }
        (workspace(Some(&shown.expect("an exercise is plain data")), &chapter, document))
        footer { (onward(next, document)) (sharing(edition)) }
        p.whole-chapter.small { a href="./" { (edition.words(&title)) " · Faultline" } }
    };
    let brief = without_code_marks(&exercise.brief);
    document.study_page([&title, &brief], "exercise", &main)
}

/// The page for an exercise that comes in a link or a file.
pub(super) fn own_page(document: &Document) -> Result<(String, String), Failure> {
    let edition = document.edition;
    let title = Text::new("Your own exercise", "自己出题");
    let brief = Text::new(
        "Open an exercise file. The address of this page then carries the exercise, and you can send it to your students.",
        "打开一个题目文件后，这个页面的地址就会带上整道题，可以直接发给学生。",
    );
    let author = html! {
        span.muted { (edition.say("This exercise and its text were written by the link's author.", "这道题及其文字由链接的作者编写。")) }
    };
    let main = html! {
        h1.question { (edition.words(&title)) }
        p.prose.begins id="brief" { (edition.words(&brief)) }
        p.tools id="choose" {
            label.button { input.unseen type="file" accept=".toml"; (edition.say("Open an exercise file", "打开题目文件")) }
            a href={ (document.up()) (MANUAL_FOLDER) "/course/#writing-an-exercise" } { (edition.say("The file format", "文件格式（英文）")) }
        }
        (workspace(None, &author, document))
        footer hidden { (sharing(edition)) }
        p.whole-chapter.small { a href="./" { "Faultline" } }
    };
    document.study_page([&title, &brief], "exercise", &main)
}

fn workspace(shown: Option<&str>, origin: &Markup, document: &Document) -> Markup {
    let edition = document.edition;
    let say = |en, zh| edition.say(en, zh);
    html! {
        p.small.origin { (origin) }
        p.problem id="problem" role="alert" hidden {}
        noscript { p.problem { (say("Grading needs JavaScript, or the command line.", "判题需要 JavaScript，也可以使用命令行。")) } }
        div.workspace.scripted id="workspace" data-exercise=[shown] hidden[shown.is_none()] {
            div { (answer(document)) (help(edition)) }
            div {
                section id="result" hidden {
                    progress max="100" aria-label=(say("Search progress", "搜索进度")) hidden {}
                    (status())
                    ul.small id="details" {}
                    div id="run" {}
                    (legend(edition, false))
                }
                section id="given" {
                    header {
                        h2 { (say("Given code", "题目给定的代码")) }
                        select.field id="workload" aria-label=(say("Workload", "测试用例")) {}
                    }
                    p.small.muted {
                        (say(
                            "Read-only. It calls your class and checks the properties. Your answer must pass each workload (a set of test inputs).",
                            "只读。它会调用你的类，并检查各条性质。你的答案必须通过每一个测试用例。",
                        ))
                    }
                    (editor("given-code", &say("Given code", "题目给定的代码"), true))
                }
            }
        }
    }
}

fn editor(id: &str, label: &str, is_read_only: bool) -> Markup {
    html! {
        faultline-editor id=(id) data-label=(label) {
            textarea aria-label=(label) readonly[is_read_only] wrap="off" spellcheck="false" autocapitalize="off" autocomplete="off" {}
        }
    }
}

fn answer(document: &Document) -> Markup {
    let say = |en, zh| document.edition.say(en, zh);
    html! {
        section id="answer" {
            header { h2 { (say("Your answer", "你的答案")) } span.held.small id="passed" hidden { (say("Passed before", "曾经通过")) } }
            p.small.muted id="allowed" {}
            p.small.note id="from-link" hidden {
                (say("This answer comes from a link. ", "这份答案来自链接。"))
                button.quiet id="own-answer" { (say("Open my own", "打开我自己的答案")) }
            }
            (editor("answer-code", &say("Your answer", "你的答案"), false))
            p.small.note id="changed" hidden { span {} button.quiet { (say("Dismiss", "知道了")) } }
            p.small.note id="unsaved" hidden {
                (say("This page cannot store your answer. Copy it before you leave.", "这个页面无法保存你的答案，离开前请先复制。"))
            }
            p.tools {
                button.button.first id="grade" data-stop=(say("Stop", "停止")) disabled { (say("Grade", "判题")) }
                button.quiet id="reset" { (say("Reset to the starter", "恢复初始代码")) }
                button.quiet id="earlier" hidden { (say("Restore an earlier answer", "找回之前的答案")) }
            }
            p.small.muted id="stored" hidden {
                (say("Saved in this browser, which may clear it. ", "已保存在这个浏览器里，但可能被浏览器清除。"))
                a href={ (document.href(COURSE_FOLDER)) "#backup" } { (say("Back up", "去备份")) }
            }
        }
    }
}

fn help(edition: Edition) -> Markup {
    let say = |en, zh| edition.say(en, zh);
    html! {
        section id="help" {
            ol id="hints" aria-live="polite" {}
            button.button id="hint" {}
            details id="reference" {
                summary { (say("Language reference", "语言参考")) }
                faultline-help tabindex="0" role="region" aria-label=(say("Language reference", "语言参考")) {}
            }
            details id="solution" {
                summary { (say("Reference solution", "参考答案")) }
                (editor("solution-code", &say("Reference solution", "参考答案"), true))
                p id="explanation" { b { (say("Why it works: ", "思路：")) } }
            }
        }
    }
}

fn sharing(edition: Edition) -> Markup {
    let say = |en, zh| edition.say(en, zh);
    let copyable = |id: &str, name: String| {
        html! {
            details.scripted id=(id) {
                summary { (name) }
                div.copyable {
                    textarea.field.notation readonly aria-label=(name) {}
                    button.button aria-live="polite" data-copied=(say("Copied", "已复制")) { (say("Copy", "复制")) }
                }
            }
        }
    };
    html! {
        (copyable("share-answer", say("Share your answer as a link", "用链接分享你的答案")))
        (copyable("embed", say("Embed this exercise", "嵌入这道练习")))
    }
}
