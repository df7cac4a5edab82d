//! The editor's controls for the whole figure: undo, its picture, and what it does without.

use super::Editing;
use crate::ui::context::AppContext;
use crate::ui::icon::{self, icon};
use crate::ui::sharing::options::{self, REVEAL};
use crate::ui::sharing::settings::Settings;
use faultline_figure::edits::FigureEdit;
use faultline_protocol::annotation::{Annotation, Extra};
use faultline_scenario::link::Picture;
use faultline_state::{Action, PlayerState, ScenarioEdit, figure, words};
use faultline_text::Text;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) fn checkbox(app: &AppContext, id: String, name: &Text, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="check"><input type="checkbox" {id} {checked} {onchange} /><span>{ app.text(name) }</span></label> }
}

/// The switches that apply to the picture, or else the way to the steps.
pub(super) fn picture(editing: &Editing, has_band: bool) -> Html {
    let app = &editing.app;
    if !matches!(app.state.chosen_picture(), Picture::Steps | Picture::Pair) {
        let handler = editing.clone();
        let onclick = move |_: MouseEvent| handler.then(Action::Picture(Picture::Steps));
        let name = app.text(&Text::new("Switch to the steps", "切换到步骤视图"));
        return html! { <p><button class="button" id="figure-steps" {onclick}>{ name }</button></p> };
    }

    html! {
        <div class="figure-switches">
            <>{ for Extra::ALL.map(|extra| without(editing, extra)) }</>
            { pair(editing) }
            { live(editing) }
            if has_band || editing.has(&Annotation::Without(Extra::Band)) { { without(editing, Extra::Band) } }
        </div>
    }
}

fn live(editing: &Editing) -> Html {
    let handler = editing.clone();
    let onclick = move |_: MouseEvent| handler.then(Action::Picture(Picture::Live));
    let name = editing.app.text(&Text::new("Make it interactive", "做成交互图"));
    html! { <button class="topic-link" id="figure-live" {onclick}>{ name }</button> }
}

/// An image has a title unless its author removes it. A composed embed has only one that its author has written.
pub(super) fn title(editing: &Editing) -> Html {
    let none = Annotation::Title(Text::NONE);
    let is_on = !editing.has(&none);
    let changes = [if is_on { FigureEdit::Set(none) } else { FigureEdit::Unset(none) }];
    let handler = editing.clone();
    let onchange = move |_: Event| drop(handler.apply(&changes));
    checkbox(
        &editing.app,
        "figure-has-title".to_owned(),
        &Text::new("Title in images", "图片中显示标题"),
        is_on,
        onchange.into(),
    )
}

fn without(editing: &Editing, extra: Extra) -> Html {
    let name = match extra {
        Extra::Times => Text::new("Times", "时间"),
        Extra::Tags => Text::new("State tags", "状态标签"),
        Extra::Band => Text::new("Band at the key difference", "标出关键差异"),
        _ => Text::new("Automatic notes", "自动生成的注释"),
    };
    let edit = Annotation::Without(extra);
    let is_on = !editing.has(&edit);

    let changes = [if is_on { FigureEdit::Set(edit) } else { FigureEdit::Unset(edit) }];
    let handler = editing.clone();
    let onchange = move |_: Event| drop(handler.apply(&changes));
    checkbox(&editing.app, format!("figure-{}", extra.word()), &name, is_on, onchange.into())
}

fn pair(editing: &Editing) -> Option<Html> {
    let app = &editing.app;
    let player = &app.state.player;
    if player.other_run().is_none() && figure::pairing(player).is_none() {
        return None;
    }

    let name = if figure::fails(&player.run) {
        Text::new("Beside a run that passes", "与不出错的运行并排")
    } else {
        Text::new("Beside the run before the change", "与改动前的运行并排")
    };
    let is_pair = app.state.chosen_picture() == Picture::Pair;
    let handler = editing.clone();
    let onchange = move |_: Event| {
        let state = handler.committed();
        let action = if is_pair { Some(Action::Picture(Picture::Steps)) } else { figure::pairing(&state.player) };
        if let Some(action) = action {
            handler.then(action);
        }
    };
    Some(checkbox(app, "figure-pair".to_owned(), &name, is_pair, onchange.into()))
}

/// Only an embed of rows can be revealed.
pub(super) fn reveal(app: &AppContext, settings: &UseStateHandle<Settings>) -> Option<Html> {
    if app.state.player.is_sandbox() || !matches!(app.state.chosen_picture(), Picture::Steps | Picture::Pair) {
        return None;
    }
    let onchange = options::choose(settings, |settings, _: Event| settings.reveals ^= true);
    Some(checkbox(app, "reveal".to_owned(), &REVEAL, settings.reveals, onchange))
}

/// The editor undoes only edits of the figure. In Live, what is played in the preview is one.
fn can_undo(player: &PlayerState) -> bool {
    player.history.last().is_some_and(|past| player.is_live() || past.scenario == player.run.scenario)
}

pub(super) fn history(editing: &Editing) -> Html {
    let player = &editing.app.state.player;
    let has_edits = player.run.scenario.figure_edits.is_some();
    html! {
        <p class="figure-history">
            { button(editing, "figure-undo", words::UNDO, Some(icon::UNDO), can_undo(player), Action::Undo) }
            { button(editing, "figure-redo", words::REDO, Some(icon::REDO), player.history.next_redo().is_some(), Action::Redo) }
            { button(editing, "figure-reset", Text::new("Reset all", "全部还原"), None, has_edits, Action::Change(ScenarioEdit::Figure(None))) }
        </p>
    }
}

fn button(
    editing: &Editing,
    id: &'static str,
    name: Text,
    sign: Option<&'static str>,
    is_enabled: bool,
    action: Action,
) -> Html {
    let handler = editing.clone();
    let onclick = is_enabled.then(|| Callback::from(move |_: MouseEvent| handler.then(action.clone())));
    // A disabled button would lose the focus.
    html! { <button class="button" {id} aria-disabled={(!is_enabled).then_some("true")} {onclick}>{ sign.map(icon) }{ editing.app.text(&name) }</button> }
}

/// The usual keys for undo and redo. A text field has its own.
pub(super) fn on_key(editing: &Editing) -> Callback<KeyboardEvent> {
    let editing = editing.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_typing = event.target_dyn_into::<HtmlInputElement>().is_some_and(|field| field.type_() == "text");
        if is_typing || !(event.ctrl_key() || event.meta_key()) || !event.key().eq_ignore_ascii_case("z") {
            return;
        }

        // The page has the same keys, and would undo a second edit.
        event.prevent_default();
        event.stop_propagation();
        if event.shift_key() {
            editing.then(Action::Redo);
        } else if can_undo(&editing.committed().player) {
            editing.then(Action::Undo);
        }
    })
}
