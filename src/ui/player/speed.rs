//! The choice of the playback speed.

use crate::ui::context::AppContext;
use faultline_state::{Action, Speed, words};
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

pub fn speeds(app: &AppContext) -> Html {
    let now = app.state.player.speed;
    let onchange = app.dispatcher.on(|event: Event| {
        let value = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
        Action::Speed(value.and_then(|select| select.value().parse().ok()).map_or(Speed::NORMAL, Speed))
    });
    html! {
        <select class="field wide" aria-label={app.text(&words::SPEED)} {onchange}>
            { for Speed::ALL.iter().map(|speed| html! {
                <option value={speed.0.to_string()} selected={*speed == now}>
                    { times(*speed) }
                </option>
            }) }
        </select>
    }
}

/// Formats a speed: 0.25×, 0.5×, 1×.
fn times(speed: Speed) -> String {
    let number = format!("{}.{:02}", speed.0 / 100, speed.0 % 100);
    format!("{}×", number.trim_end_matches('0').trim_end_matches('.'))
}
