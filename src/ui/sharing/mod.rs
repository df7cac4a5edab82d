//! The share dialog: the run's link with a preview image, a collapsed list of other formats, and the figure editor.

pub mod clipboard;
pub mod export;
pub mod exporter;
mod format;
mod format_list;
pub mod import;
mod job;
mod options;
mod preview;
mod primary;
pub mod raster;
mod settings;
pub mod snippet;
mod talk;
mod web_share;

use super::context::{AppContext, AppProps};
use super::environment;
use super::figure::Editor;
use super::icon::{self, icon};
use crate::ui::style_sheet::style_sheet;
use clipboard::COPIED;
use faultline_scenario::words::instant;
use faultline_state::{Action, words};
use faultline_text::Text;
use faultline_text::say;
use format::Format;
use format_list::{FormatList, use_format_list};
use job::use_export;
use settings::{ExportRequest, Settings};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

const COPY_ID: &str = "copy";

type SettingsHandle = UseStateHandle<Settings>;

/// An export request, or the error in its settings.
type RequestOrError = Result<ExportRequest, Text>;

/// Whether copying succeeded, once it has been tried.
type Copied = UseStateHandle<Option<bool>>;

/// The dialog is open while it is mounted.
#[component]
pub fn Sharing(AppProps { app }: &AppProps) -> Html {
    let handle = use_state_eq(|| Settings::new(&app.state));
    let dialog = use_node_ref();
    {
        let dialog = dialog.clone();
        let dispatcher = app.dispatcher.clone();
        use_effect_with((), move |()| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                // Fails only if the dialog is open already or out of the document.
                drop(dialog.show_modal());
            }
            // Enter copies the link.
            environment::focus(COPY_ID);
            // The default settings have already read whether the run was playing.
            dispatcher.emit(Action::Pause);
        });
    }
    let plain = Settings { from_here: handle.from_here, ..Settings::new(&app.state) };
    let link = plain.request(&app.state);
    let picture = use_export(Some(link.clone()), app.language());
    let feedback = use_state_eq(|| None);
    {
        let feedback = feedback.clone();
        use_effect_with((handle.from_here, app.state.bench.run.clone()), move |_| feedback.set(None));
    }
    let is_editing = use_state_eq(|| false);
    // The export worker runs one job at a time, and the preview image goes first.
    let format_list = use_format_list(app, &handle, picture.is_idle());
    let talk = talk::use_talk(app);
    let onclose = app.dispatcher.on(|_: Event| Action::Share(false));
    let close = Callback::from({
        let dialog = dialog.clone();
        move |_: MouseEvent| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        }
    });
    let name = app.text(&words::CLOSE);
    html! {
        <dialog ref={dialog} class="sharing" aria-labelledby="sharing-title" {onclose}>
            { style_sheet("sharing") }
            <div class="dialog-head">
                <h2 id="sharing-title">{ app.text(&if *is_editing { words::EDIT_FIGURE } else { words::SHARE }) }</h2>
                { editor_button(app, &is_editing) }
                <button class="quiet" id="close-sharing" aria-label={name.clone()} title={name} onclick={close}>{ icon(icon::CLOSE) }</button>
            </div>
            if *is_editing {
                <Editor app={app.clone()}>
                    { reveal(app, &handle) }
                    if let (Ok(link), Ok(frame)) = (&link, frame(app, &handle)) {
                        { primary::for_figure(app, [link, &frame], &picture, &feedback) }
                    }
                </Editor>
            } else {
                if let Ok(link) = &link { { primary::draw(app, link, &picture, &feedback) } }
                { from_here(app, &handle) }
                { others(app, &format_list, talk) }
            }
        </dialog>
    }
}

/// Opens the figure editor in the dialog's place, or leaves it.
fn editor_button(app: &AppContext, is_editing: &UseStateHandle<bool>) -> Html {
    let name = if **is_editing { Text::new("Done", "完成") } else { words::EDIT_FIGURE };
    let is_editing = is_editing.clone();
    let onclick = move |_| is_editing.set(!*is_editing);
    html! { <button class="button" id="edit-figure" {onclick}>{ app.text(&name) }</button> }
}

/// The iframe that the editor copies.
fn frame(app: &AppContext, handle: &SettingsHandle) -> RequestOrError {
    Settings { format: Format::Frame, reveals: handle.reveals, from_here: false, ..Settings::new(&app.state) }
        .request(&app.state)
}

fn reveal(app: &AppContext, handle: &SettingsHandle) -> Html {
    let onchange = options::choose(handle, |settings, _: Event| settings.reveals ^= true);
    html! {
        if !app.state.bench.is_sandbox() {
            <label class="check">
                <input type="checkbox" id="reveal" checked={handle.reveals} {onchange} /><span>{ app.text(&options::REVEAL) }</span>
            </label>
        }
    }
}

/// A click handler that copies the text and records the result.
fn copy_handler(text: String, copied: &Copied) -> Callback<MouseEvent> {
    let copied = copied.clone();
    clipboard::on_click(text, Callback::from(move |is_copied| copied.set(Some(is_copied))))
}

fn copy_status(app: &AppContext, copied: Option<bool>) -> String {
    copied.map_or_else(String::new, |copied| app.text(&if copied { COPIED } else { NOT_COPIED }))
}

const NOT_COPIED: Text = Text::new(
    "The browser blocked copying. Select the text and copy it:",
    "浏览器阻止了复制操作。请选中文本后手动复制：",
);

/// The checkbox that makes the link open paused at the playhead.
fn from_here(app: &AppContext, handle: &SettingsHandle) -> Html {
    let at = instant(app.state.bench.at());
    let onchange = options::choose(handle, |settings, _: Event| settings.from_here ^= true);
    html! {
        <label class="check">
            <input type="checkbox" id="from-here" checked={handle.from_here} {onchange} />
            <span>{ app.text(&say!("Open paused at {at}", "打开后暂停在 {at}")) }</span>
        </label>
    }
}

fn others(app: &AppContext, format_list: &FormatList, talk: Html) -> Html {
    html! {
        <details class="others">
            <summary>{ app.text(&Text::new("More formats", "更多格式")) }</summary>
            <ul>{ format_list.draw(app) }{ talk }</ul>
        </details>
    }
}
