//! The help dialog.

mod shortcuts;

use crate::ui::context::AppContext;
use faultline_state::{Action, words};
use shortcuts::Shortcuts;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// The dialog is always in the DOM; its content only while it is open.
#[hook]
pub fn use_help(app: &AppContext) -> Html {
    let dialog = use_node_ref();
    let open = app.state.help;
    {
        let dialog = dialog.clone();
        use_effect_with(open, move |open| {
            let Some(dialog) = dialog.cast::<HtmlDialogElement>() else { return };
            if *open && !dialog.open() {
                // Fails only if the dialog is open already or out of the document.
                drop(dialog.show_modal());
            } else if !*open && dialog.open() {
                dialog.close();
            }
        });
    }
    let onclose = app.dispatcher.on(|_: Event| Action::Help(false));
    let close = app.dispatcher.on(|_: MouseEvent| Action::Help(false));
    html! {
        <dialog ref={dialog} aria-labelledby="help-title" {onclose}>
            <div class="dialog-head">
                <h2 id="help-title">{ app.text(&words::HELP) }</h2>
                <button class="button" onclick={close}>{ app.text(&words::CLOSE) }</button>
            </div>
            if open { <Shortcuts app={app.clone()} /> }
        </dialog>
    }
}
