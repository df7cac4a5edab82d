//! The controls of an embed that reveals its steps one by one.

use super::full_page_link;
use crate::ui::context::AppProps;
use faultline_state::Action;
use faultline_text::Text;
use yew::prelude::*;

#[component]
pub fn Reveal(AppProps { app }: &AppProps) -> Html {
    let state = &app.state;
    let (name, event) = match state.next_stop() {
        Some(event) => (Text::new("Next", "下一步"), event),
        None => (Text::new("Start over", "从头再看"), 0),
    };
    let back = state.previous_stop().unwrap_or(0);
    let go = |event| app.dispatcher.on(move |_: MouseEvent| Action::Go(event));
    html! {
        <div class="reveal-controls">
            <button class="button" id="reveal-back" disabled={state.bench.cursor == 0} onclick={go(back)}>
                { app.text(&Text::new("Back", "上一步")) }
            </button>
            <button class="button first" id="reveal-next" onclick={go(event)}>{ app.text(&name) }</button>
            { full_page_link(app) }
        </div>
    }
}
