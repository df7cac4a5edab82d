//! Tells the reader that a figure's wording is its author's, offers the unedited figure, and lists what does not apply.

use crate::ui::context::{AppContext, AppProps};
use faultline_figure::outline::{Reason, Unapplied};
use faultline_picture::layout::EDITED;
use faultline_state::{Action, figure, resolved};
use faultline_text::say;
use faultline_text::{Text, counted};
use yew::prelude::*;

const UNEDITED: Text = Text::new("Show the unedited figure", "查看未编辑的图");
const SHOW_EDITED: Text = Text::new("Show the edited figure", "查看编辑后的图");

pub(super) fn to_review(count: usize) -> Text {
    let edits = counted(count as u64, "edit");
    say!("{edits} to review", "{count} 处编辑需要检查")
}

#[component]
pub fn Notice(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let run = &player.run;
    // The editor covers this notice, and must not wait for it after each edit.
    let shown = (!app.state.shares).then(|| (run.clone(), player.compared.clone(), app.state.diagram()));
    let all = use_memo(shown, |_| resolved::of(&app.state).unapplied());
    if let Some(error) = run.figure_error() {
        return html! { <p class="warning" id="figure-error" role="status" tabindex="0">{ app.text(&error) }</p> };
    }

    let is_edited = run.figure_edits().is_some();
    let has_edits = is_edited || app.state.hidden_edits.is_some();
    let dispatcher = app.dispatcher.clone();
    let onclick = app.dispatcher.on(move |_: MouseEvent| {
        if has_edits { Action::HideEdits(is_edited) } else { figure::restoring(&dispatcher.state().player) }
    });
    let words =
        if app.state.frame.embedded { Text::new("Edited by its author.", "此图经作者编辑。") } else { EDITED };
    html! {
        <div class="figure-notice small muted">
            if is_edited { { app.text(&words) }{ " " } }
            <button class="topic-link" id="unedited-figure" {onclick}>{ app.text(&if is_edited { UNEDITED } else { SHOW_EDITED }) }</button>
            { unapplied(app, &all) }
        </div>
    }
}

/// A note may give the ending away.
fn unapplied(app: &AppContext, all: &[Unapplied]) -> Option<Html> {
    if all.is_empty() || app.state.hides_future() {
        return None;
    }

    // What was written for another run is no mistake, and would be false here.
    let count = all.len();
    let needs_review = all.iter().any(|unapplied| unapplied.reason != Reason::OtherRun);
    let edits = counted(count as u64, "edit");
    let summary = if needs_review {
        to_review(count)
    } else {
        say!("{edits} kept for another run", "{count} 处编辑属于另一次运行")
    };
    Some(html! {
        <details id="unapplied-edits" open={needs_review && !app.state.frame.embedded}>
            <summary>{ app.text(&summary) }</summary>
            <ul>{ for all.iter().map(|unapplied| html! { <li>{ app.text(&unapplied.sentence_in(&app.state.player.run)) }</li> }) }</ul>
        </details>
    })
}
