//! The error page for an invalid link: the error and its position, a suggested fix, and the closest scenario. The link
//! stays in the URL and in an editable field.

use crate::ui::chunks::use_chunks;
use crate::ui::context::AppProps;
use crate::ui::environment;
use faultline_state::address::{self, CATALOGUE};
use faultline_state::{Route, words};
use faultline_text::Text;
use faultline_text::say;
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// How much of the link is shown on each side of the error.
const SHOWN_BYTES: usize = 600;

#[component]
pub fn BadLinkPage(AppProps { app }: &AppProps) -> Html {
    let suggested = if let Route::InvalidLink { problem, .. } = &app.state.route { problem.nearest } else { None };
    let suggested = suggested.or_else(|| CATALOGUE.protocols().next().map(|protocol| protocol.id()));
    let has_nearest = use_chunks(suggested.map(str::to_owned));

    let Route::InvalidLink { text, problem } = &app.state.route else { return Html::default() };
    let visit = {
        let dispatcher = app.dispatcher.clone();
        move |text: &str| {
            let text = text.trim().rsplit_once('#').map_or(text.trim(), |(_, after)| after).to_owned();
            environment::write_fragment(&text, true);
            crate::ui::app::visit(dispatcher.clone(), text);
        }
    };
    let likely = problem.instead.as_ref().and_then(|instead| {
        let before = text.get(..problem.range.start)?;
        let after = text.get(problem.range.end..)?;
        let visit = visit.clone();
        let fixed = format!("{before}{instead}{after}");
        let name = match instead.as_str() {
            "" => Text::new("Open without it", "去掉无效部分并打开"),
            _ => say!("Open with “{instead}”", "改为“{instead}”并打开"),
        };
        let onclick = Callback::from(move |_: MouseEvent| visit(&fixed));
        Some(html! { <p><button class="button first" id="likely" {onclick}>{ app.text(&name) }</button></p> })
    });
    let open = Callback::from(move |_: MouseEvent| {
        let field = environment::element("mend").and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok());
        if let Some(field) = field {
            visit(&field.value());
        }
    });
    let find_nearest = || problem.nearest.and_then(|id| CATALOGUE.find(id)).or_else(|| CATALOGUE.scenarios().next());
    let nearest = has_nearest.then(find_nearest).flatten();
    let [before, wrong, after] = around(text, problem.range.clone());
    html! {
        <main class="page">
            <div class="trouble" role="alert">
                <h1 class="question">{ app.text(&words::BAD_LINK) }</h1>
                <p class="prose">{ app.text(&problem.sentence()) }</p>
                <pre class="notation">{ before }<mark>{ wrong }</mark>{ after }</pre>
                { likely.clone() }
                <label for="mend">{ app.text(&words::EDIT_LINK) }</label>
                <textarea id="mend" class="field notation" spellcheck="false" defaultvalue={text.to_string()} />
                <p><button class={classes!("button", likely.is_none().then_some("first"))} onclick={open}>{ app.text(&words::OPEN_LINK) }</button></p>
                if let Some(listed) = nearest {
                    <p>
                        { app.text(&words::NEAREST) }{ app.text(&words::COLON) }
                        <a class="onward" href={address::of_scenario(listed.scenario_spec.id)}>{ app.text(&listed.scenario_spec.question) }</a>
                    </p>
                }
            </div>
        </main>
    }
}

/// Splits the text around a byte range, at character boundaries.
fn around(text: &str, range: Range<usize>) -> [String; 3] {
    let boundary = |mut at: usize| {
        at = at.min(text.len());
        while !text.is_char_boundary(at) {
            at -= 1;
        }
        at
    };
    let start = boundary(range.start);
    let end = boundary(range.end.max(range.start));
    let from = boundary(start.saturating_sub(SHOWN_BYTES));
    let to = boundary(end.saturating_add(SHOWN_BYTES));
    let shown_end = boundary(end.min(start.saturating_add(SHOWN_BYTES)));
    [text[from..start].to_owned(), text[start..shown_end].to_owned(), text[end.max(shown_end)..to].to_owned()]
}
