//! The share dialog: the run's link with a preview image, the usual formats, and a collapsed list of the others.

pub mod clipboard;
pub mod code;
mod destination;
pub mod dialog;
pub mod export;
pub mod exporter;
pub mod format;
mod format_list;
pub mod import;
mod job;
pub mod options;
pub mod outputs;
mod preview;
pub mod raster;
pub mod settings;
pub mod snippet;
mod talk;
mod web_share;

use super::context::{AppContext, AppProps};
use clipboard::COPIED;
use dialog::Modal;
use faultline_scenario::words::instant;
use faultline_state::words;
use faultline_text::Text;
use faultline_text::say;
use format::{FORMAT_GROUPS, GROUPS_SHOWN};
use format_list::{FormatList, use_format_list};
use outputs::use_outputs;
use settings::{ExportRequest, Settings};
use yew::prelude::*;

const OTHERS_ID: &str = "more-formats";
const COPY_ID: &str = "copy";

type SettingsHandle = UseStateHandle<Settings>;

/// An export request, or the error in its settings.
type RequestOrError = Result<ExportRequest, Text>;

/// Whether copying succeeded, once it has been tried.
type Copied = UseStateHandle<Option<bool>>;

#[component]
pub fn Sharing(AppProps { app }: &AppProps) -> Html {
    let handle = use_state_eq(|| Settings::new(&app.state));
    let plain =
        Settings { from_here: handle.from_here, includes_code: handle.includes_code, ..Settings::new(&app.state) };
    let dispatcher = app.dispatcher.clone();
    let outputs = use_outputs(app, plain, Callback::from(move |()| dispatcher.state()));

    // The export worker runs one job at a time, and the preview image goes first.
    let format_list = use_format_list(app, &handle, outputs.is_idle());
    let talk = talk::use_talk(app);
    html! {
        // Enter copies the link.
        <Modal app={app.clone()} title={words::SHARE} focus={COPY_ID}>
            { outputs.for_link() }
            { code::notice(app, &handle) }
            { from_here(app, &handle) }
            { format_list.destinations(app) }
            <ul class="formats">{ format_list.draw(app, 0..GROUPS_SHOWN) }</ul>
            { others(app, &format_list, talk) }
        </Modal>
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
    let at = instant(app.state.player.position().instant);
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
        <details class="others" id={OTHERS_ID}>
            <summary>{ app.text(&Text::new("More formats", "更多格式")) }</summary>
            <ul>{ format_list.draw(app, GROUPS_SHOWN..FORMAT_GROUPS.len()) }{ talk }</ul>
        </details>
    }
}
