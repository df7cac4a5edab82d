//! A checked history, one key at a time: the verdict, an overview, a detail window, and the source lines.

use super::export;
use crate::ui::context::AppContext;
use crate::ui::icon::glyph;
use crate::ui::views::history::{drawing, use_focus};
use crate::ui::views::marks::use_space;
use faultline_export::history::{Key, Opened};
use faultline_picture::history::{OVERVIEW_HEIGHT, Window, overview, overview_faults};
use faultline_sim::show::Explained;
use faultline_state::shared::Shared;
use faultline_state::verdict::PropertyStatus;
use faultline_text::Text;
use faultline_text::say;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The maximum number of selectable keys. Violated keys come first.
const KEYS_MAX: usize = 1_000;
const LEGEND: Text = Text::new(
    "Filled: write. Hollow: read. Hatched: no response. Dot: linearization point. The axis shows order, not time.",
    "实心表示写，空心表示读，斜线表示没有响应，圆点表示线性化点。横轴只表示先后顺序，不表示时长。",
);
const BANDS: Text = Text::new("Shaded: a fault injected by the nemesis.", "色带表示 nemesis 注入的故障。");

#[derive(Clone, PartialEq, Properties)]
pub struct CheckResultProps {
    pub app: AppContext,
    pub opened: Shared<Opened>,
}

#[component]
pub fn CheckResult(CheckResultProps { app, opened }: &CheckResultProps) -> Html {
    let translate = |text: Text| app.text(&text);
    let index = use_state_eq(|| 0);
    // The invocation or response on which the user has centred the window.
    let middle = use_state_eq(|| None::<u32>);
    let container = use_node_ref();
    let width = use_space(&container).map_or(0.0, |space| space.width);
    let key = opened.keys.get(*index).unwrap_or(&opened.keys[0]);
    let history = &key.history;
    let opening = Window::opening(history, width);
    let window = middle.map_or(opening, |step| opening.around(step));
    let picture = key.picture(window, width, app.language());
    use_focus(&container, Some(&picture));

    let (status, relevant) = match &history.explained {
        Explained::InOrder(_) => (PropertyStatus::Holds, Vec::new()),
        Explained::Not(not) => (PropertyStatus::Violated, [&not.excluded_by[..], &[not.operation]].concat()),
        Explained::Undecided => (PropertyStatus::Undecided, Vec::new()),
    };
    let sentence = key.sentence();
    let name = &key.name;
    let has_keys = opened.keys.len() > 1;
    let sentence =
        translate(if has_keys { say!("Key {name}: {sentence}", "key {name}：{sentence:#}") } else { sentence });
    let choose = {
        let index = index.setter();
        let middle = middle.setter();
        Callback::from(move |event: Event| {
            index.set(event.target_unchecked_into::<HtmlSelectElement>().selected_index().max(0) as usize);
            middle.set(None);
        })
    };
    let drawn = picture.bars.len();
    let all = key.lines.len();
    html! {
        <section class="judged-history">
            if has_keys { { keys(opened, *index, choose) } }
            <p class="told-first">{ glyph(status) }<span>{ sentence.clone() }</span></p>
            <div>if !window.is_whole() { { navigation(app, key, window, width, middle.setter()) } }</div>
            <div class="scroll" ref={container} tabindex="0" role="img" aria-label={sentence.clone()}>
                { drawing(picture.width, picture.height, picture.marks()) }
            </div>
            <p class="small muted">{ translate(if key.faults.is_empty() { LEGEND } else { say!("{LEGEND} {BANDS}", "{LEGEND:#}{BANDS:#}") }) }</p>
            if !relevant.is_empty() { { lines(app, key, &relevant) } }
            <details>
                <summary>{ translate(say!("Operations shown: {drawn} of {all}", "已显示 {drawn} 个操作，共 {all} 个")) }</summary>
                { lines(app, key, &picture.bars.iter().map(|bar| bar.operation).collect::<Vec<_>>()) }
            </details>
            if !app.state.frame.embedded { { export::buttons(app, opened, picture, sentence) } }
        </section>
    }
}

fn keys(opened: &Opened, chosen: usize, onchange: Callback<Event>) -> Html {
    let option = |(index, key): (usize, &Key)| {
        let sign = match key.history.explained {
            Explained::InOrder(_) => '✓',
            Explained::Not(_) => '✗',
            Explained::Undecided => '?',
        };
        html! { <option selected={index == chosen}>{ format!("{sign} {}", key.name) }</option> }
    };
    html! {
        <label>{ "Key" }<select class="field" {onchange}>{ for opened.keys.iter().take(KEYS_MAX).enumerate().map(option) }</select></label>
    }
}

/// The overview slider, and buttons that move the window by half its length.
fn navigation(
    app: &AppContext,
    Key { history, faults, .. }: &Key,
    window: Window,
    width: f64,
    middle: UseStateSetter<Option<u32>>,
) -> Html {
    let go = Callback::from(move |step| middle.set(step));
    let button = |name: Text, to: Option<u32>| {
        let disabled = to.is_some_and(|to| window.around(to) == window);
        html! { <button class="button" {disabled} onclick={go.reform(move |_| to)}>{ app.text(&name) }</button> }
    };
    let oninput = go.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value().parse().ok());
    html! {
        <>
            <div class="overview">
                { drawing(width, OVERVIEW_HEIGHT, vec![overview_faults(history, faults, width), overview(history, window, width)]) }
                <input type="range" min="1" max={history.steps().to_string()} value={window.middle().to_string()} {oninput}
                    aria-label={app.text(&Text::new("Position in the history", "在历史记录中的位置"))} />
            </div>
            <div class="controls">
                { button(Text::new("Earlier", "更早"), Some(*window.steps().start())) }
                { button(Text::new("Later", "更晚"), Some(*window.steps().end())) }
                if let Explained::Not(_) = history.explained { { button(Text::new("Go to the violation", "跳到违规处"), None) } }
            </div>
        </>
    }
}

/// The source lines of some operations.
fn lines(app: &AppContext, key: &Key, indices: &[u32]) -> Html {
    let line = |index: &u32| {
        let operation = &key.history.operations[*index as usize];
        let line = &key.lines[*index as usize];
        let number = line.number;
        html! {
            <li>
                <b>{ format!("{} {}", key.clients[operation.client.index()], app.text(&operation.text)) }</b>
                <span>{ app.text(&say!("line {number}", "第 {number} 行")) }</span>
                <code>{ line.text.clone() }</code>
            </li>
        }
    };
    html! { <ol class="file-lines small">{ for indices.iter().map(line) }</ol> }
}
