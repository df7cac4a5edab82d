//! The history checker's page (docs/guide/histories.md). The checking itself is in `crates/history`.

mod check;
mod export;
mod file_chooser;
mod input;
mod options;
mod result;

pub use check::open_file;

use super::context::AppContext;
use super::environment;
use super::style_sheet::style_sheet;
use check::{Check, CheckStatus, use_check};
use faultline_export::history::CONFIGURATIONS_MAX;
use faultline_text::Text;
use faultline_text::say;
use input::Input;
use result::CheckResult;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

pub const QUESTION: Text = Text::new("Is your history linearizable?", "你的历史记录满足线性一致性吗？");
const ID: &str = "own-history";

/// `packed` is the history encoded in the URL, if any.
pub fn page(app: &AppContext, packed: &Rc<str>) -> Html {
    html! { <Page app={app.clone()} packed={packed.clone()} /> }
}

pub fn is_shown() -> bool {
    environment::element(ID).is_some()
}

#[derive(Clone, PartialEq, Properties)]
struct PageProps {
    app: AppContext,
    packed: Rc<str>,
}

#[component]
fn Page(PageProps { app, packed }: &PageProps) -> Html {
    let check = use_check(packed);
    let is_embedded = app.state.frame.embedded;
    let verdict = use_node_ref();
    // In an iframe, scrolling would also move the host page.
    let reveals = matches!(check.status, CheckStatus::Done(_)) && !environment::is_framed();
    use_effect_with((reveals, verdict.clone()), |(reveals, verdict)| {
        // On a phone, the input fills the screen.
        let height = environment::window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(0.0);
        if let Some(verdict) = verdict.cast::<Element>().filter(|_| *reveals)
            && verdict.get_bounding_client_rect().top() > height * 2.0 / 3.0
        {
            verdict.scroll_into_view();
        }
    });
    html! {
        <main class="page own-history" id={ID}>
            { style_sheet("history") }
            if !is_embedded || packed.is_empty() { <Input app={app.clone()} file={check.file.clone()} has_link={!packed.is_empty()} /> }
            <div role="status" ref={verdict}>{ status(app, &check) }</div>
            if !is_embedded { { options::mapping(app, &check) } }
            <div>
                if let CheckStatus::Done(opened) = &check.status {
                    <CheckResult app={app.clone()} opened={opened.clone()} />
                }
            </div>
            if !is_embedded { { options::options(app, &check) } }
        </main>
    }
}

fn status(app: &AppContext, check: &Check) -> Html {
    let translate = |text: Text| app.text(&text);
    match &check.status {
        CheckStatus::Nothing => Html::default(),
        CheckStatus::Running(tried) => html! {
            <div class="controls" aria-live="off">
                <progress max={CONFIGURATIONS_MAX.to_string()} value={tried.to_string()} aria-labelledby="tried" />
                <button class="button" onclick={check.stop.reform(drop)}>{ translate(Text::new("Stop", "停止")) }</button>
                <span id="tried">{ translate(say!("Searching for a linearization: {tried} configurations tried", "正在搜索线性化顺序：已尝试 {tried} 种")) }</span>
            </div>
        },
        CheckStatus::Interrupted(sentence) => {
            let reading = check.reading.clone();
            let onclick = check.recheck.reform(move |_| reading.clone());
            html! {
                <p class="controls">
                    { app.text(sentence) }
                    <button class="button" {onclick}>{ translate(Text::new("Check again", "重新检查")) }</button>
                </p>
            }
        }
        CheckStatus::Refused(sentence) => html! { <p class="warning">{ app.text(sentence) }</p> },
        CheckStatus::Done(opened) => html! {
            <>
                <h2 class="narration">{ translate(opened.verdict()) }</h2>
                { detected(&app.text(&opened.detected)) }
                { options::otherwise(app, opened, check) }
            </>
        },
    }
}

/// The format and the data type, and the warnings on the lines after them.
fn detected(text: &str) -> Html {
    let paragraph = |(index, line): (usize, &str)| {
        html! { <p class={if index == 0 { "small muted" } else { "warning" }}>{ line.to_owned() }</p> }
    };
    text.lines().enumerate().map(paragraph).collect()
}
