//! The modal dialog around *Share* and *Edit figure*.

use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::icon::{self, icon};
use crate::ui::style_sheet::style_sheet;
use faultline_state::{Action, words};
use faultline_text::Text;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ModalProps {
    pub app: AppContext,
    pub title: Text,
    /// The ID of the element that gets the focus.
    pub focus: &'static str,
    /// Is told whether a pointer is down in it.
    #[prop_or_default]
    pub on_press: Callback<bool>,
    /// Whether the run goes on playing, because the dialog shows it.
    #[prop_or_default]
    pub plays: bool,
    /// Whether it has work in progress, which must be ended first.
    #[prop_or_default]
    pub stays: bool,
    pub children: Html,
}

/// It is open while it is mounted.
#[component]
pub fn Modal(ModalProps { app, title, focus, on_press, plays, stays, children }: &ModalProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(*focus, {
        let dialog = dialog.clone();
        let dispatcher = app.dispatcher.clone();
        let plays = *plays;
        move |focus| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                // Fails only if the dialog is open already or out of the document.
                drop(dialog.show_modal());
            }
            environment::focus(focus);
            // The default settings have already read whether the run was playing.
            if !plays {
                dispatcher.emit(Action::Pause);
            }
        }
    });

    let close = Callback::from({
        let dialog = dialog.clone();
        move |_: MouseEvent| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        }
    });
    // A page cannot stop a second Escape from closing it.
    let onclose = {
        let dialog = dialog.clone();
        let dispatcher = app.dispatcher.clone();
        let stays = *stays;
        move |_: Event| match dialog.cast::<HtmlDialogElement>().filter(|_| stays) {
            Some(dialog) => drop(dialog.show_modal()),
            None => dispatcher.emit(Action::Share(false)),
        }
    };
    let name = app.text(&words::CLOSE);
    html! {
        <dialog ref={dialog} class="sharing" aria-labelledby="sharing-title" {onclose}
            onpointerdown={on_press.reform(|_| true)} onpointerup={on_press.reform(|_| false)} onpointercancel={on_press.reform(|_| false)}>
            { style_sheet("sharing") }
            <div class="dialog-head">
                <h2 id="sharing-title">{ app.text(title) }</h2>
                <button class="quiet" id="close-sharing" aria-label={name.clone()} title={name} disabled={*stays} onclick={close}>{ icon(icon::CLOSE) }</button>
            </div>
            { children.clone() }
        </dialog>
    }
}
