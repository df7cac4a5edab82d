//! The page for a history that somebody brings (docs/histories.md). What it finds is decided in `export/history`.

mod judging;
mod options;
mod result;
mod saving;

pub use judging::bring;

use super::context::Laboratory;
use super::environment;
use super::page::drop_zone::file_chooser;
use super::style_sheet::style_sheet;
use faultline::export::history::CONFIGURATIONS_MAX;
use faultline::say;
use faultline::state::address::HISTORY;
use faultline::text::{Language, Text};
use js_sys::Array;
use judging::{Judge, Judging, use_judge};
use result::Judged;
use std::rc::Rc;
use web_sys::File;
use yew::prelude::*;

pub const QUESTION: Text = Text::new("Is your history linearizable?", "你的历史记录满足线性一致吗？");
const INVITATION: Text = Text::new(
    "Drop a history.edn, history.txt or jepsen.log here, from Jepsen, Knossos or Maelstrom. Nothing leaves your browser.",
    "把 Jepsen、Knossos 或 Maelstrom 生成的 history.edn、history.txt 或 jepsen.log 拖到这里。检查全在浏览器里完成，不会上传。",
);
const EXAMPLE: (&str, &str) = ("lost-write.edn", include_str!("../../../tests/histories/lost-write.edn"));
const ID: &str = "own-history";

/// The page; `packed` is the history that the address holds, if any.
pub fn page(laboratory: &Laboratory, packed: &Rc<str>) -> Html {
    html! { <Page laboratory={laboratory.clone()} packed={packed.clone()} /> }
}

/// Whether this page is on the screen.
pub fn is_shown() -> bool {
    environment::element(ID).is_some()
}

/// Whether somebody who searches for these words may want this page.
pub fn is_sought(words: &str) -> bool {
    let words = words.to_ascii_lowercase();
    ["histor", "lineari", "jepsen", "knossos", "maelstrom", "porcupine", "历史", "线性"]
        .iter()
        .any(|word| words.contains(word))
}

/// A link to this page.
pub fn way_in(language: Language) -> Html {
    let words = Text::new("Check a history of your own for linearizability", "检查你自己的历史记录是否线性一致");
    html! { <p><a class="onward" href={format!("#{HISTORY}")}>{ words.in_language(language) }</a></p> }
}

#[derive(Clone, PartialEq, Properties)]
struct PageProps {
    laboratory: Laboratory,
    packed: Rc<str>,
}

#[component]
fn Page(PageProps { laboratory, packed }: &PageProps) -> Html {
    let judge = use_judge(packed);
    let is_embedded = laboratory.state.frame.embedded;
    html! {
        <main class="page own-history" id={ID}>
            { style_sheet("history") }
            if !is_embedded || packed.is_empty() { { invitation(laboratory, &judge) } }
            <div role="status">{ status(laboratory, &judge) }</div>
            <div>
                if let Judging::Done(opened) = &judge.judging {
                    <Judged laboratory={laboratory.clone()} opened={opened.clone()} />
                }
            </div>
            if !is_embedded { { options::options(laboratory, &judge) } }
        </main>
    }
}

fn invitation(laboratory: &Laboratory, judge: &Judge) -> Html {
    let example = |_: MouseEvent| {
        if let Ok(file) = File::new_with_str_sequence(&Array::of1(&EXAMPLE.1.into()), EXAMPLE.0) {
            bring(file);
        }
    };
    html! {
        <header>
            <h1 class="question">{ laboratory.words(&QUESTION) }</h1>
            <p class="prose">{ laboratory.words(&INVITATION) }</p>
            <div class="controls">
                { file_chooser(laboratory.language(), "button first") }
                <button class="button" onclick={example}>{ laboratory.words(&Text::new("Try an example", "看个例子")) }</button>
                <span class="muted">{ judge.file_name.clone() }</span>
            </div>
        </header>
    }
}

fn status(laboratory: &Laboratory, judge: &Judge) -> Html {
    let words = |text: Text| laboratory.words(&text);
    match &judge.judging {
        Judging::Nothing => Html::default(),
        Judging::UnderWay(tried) => html! {
            <div class="controls" aria-live="off">
                <progress max={CONFIGURATIONS_MAX.to_string()} value={tried.to_string()} aria-labelledby="tried" />
                <button class="button" onclick={judge.stop.reform(drop)}>{ words(Text::new("Stop", "停止")) }</button>
                <span id="tried">{ words(say!("Looking for an order: {tried} tried", "正在寻找顺序：已试 {tried} 种")) }</span>
            </div>
        },
        Judging::Interrupted(sentence) => {
            let reading = judge.reading.clone();
            let onclick = judge.read_as.reform(move |_| reading.clone());
            html! {
                <p class="controls">
                    { laboratory.words(sentence) }
                    <button class="button" {onclick}>{ words(Text::new("Start again", "重新检查")) }</button>
                </p>
            }
        }
        Judging::Refused(sentence) => html! { <p class="warning">{ laboratory.words(sentence) }</p> },
        Judging::Done(opened) => html! {
            <>
                <h2 class="narration">{ words(opened.verdict()) }</h2>
                { options::otherwise(laboratory, opened, judge) }
            </>
        },
    }
}
