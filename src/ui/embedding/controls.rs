//! Controls that only an embed has.

use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::icon::{self, icon};
use crate::ui::page::scenario::sections::content;
use faultline_state::{Action, address, words};
use yew::prelude::*;

/// Restores the author's run after the reader has edited it.
pub fn restore_button(app: &AppContext) -> Html {
    let player = &app.state.player;
    // A sandbox starts over in Live.
    if *player.author == player.run.scenario || player.is_sandbox() {
        return Html::default();
    }
    let onclick = app.dispatcher.on(|_: MouseEvent| Action::Restore);
    html! { <button class="quiet" id="restore" {onclick}>{ app.text(&words::AUTHORS_RUN) }</button> }
}

pub fn full_page_link(app: &AppContext) -> Html {
    let href = address::full_page_link(&app.state, environment::language());
    let name = app.text(&words::OPEN_IN_FULL);
    html! {
        <a class="quiet way-out" target="_blank" {href} aria-label={name.clone()}>
            { icon(icon::EXTERNAL_LINK) }<span class="wide">{ name }</span>
        </a>
    }
}

/// The section that the link selects, below the controls.
pub fn section(app: &AppContext) -> Html {
    let Some(section) = app.state.player.section else { return Html::default() };
    html! {
        <section class="section" id="section" tabindex="0" aria-label={app.text(&section.title())}>
            { content(app, section) }
        </section>
    }
}
