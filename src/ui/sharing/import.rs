//! File import by drop or paste. An exported file reopens its run; a history opens on the history page, a
//! program or a diagram in the playground, and SQL or a server's log on the SQL page.

use super::exporter::{Reply, submit};
use crate::ui::chunks::{self, ANY_PROGRAM};
use crate::ui::context::Dispatcher;
use crate::ui::environment::{self, window};
use crate::ui::{history, playground, sql};
use faultline_export::wire::{Work, looked_at};
use faultline_state::Action;
use faultline_text::Text;
use gloo::events::EventListener;
use js_sys::{Array, Uint8Array};
use std::cell::Cell;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, ClipboardEvent, File};
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    /// `static/boot.js` captures drops from the start, so that the browser does not open the file itself.
    #[wasm_bindgen(js_namespace = faultlineParts, js_name = takeDropped)]
    fn take_dropped() -> Option<File>;
}

thread_local! {
    static IS_INSTALLED: Cell<bool> = const { Cell::new(false) };
}

/// Installs the drop and paste listeners on the first call.
pub fn install(dispatcher: &Dispatcher) {
    if IS_INSTALLED.replace(true) {
        return;
    }
    let handle = dispatcher.clone();
    let read = move || {
        if let Some(file) = take_dropped() {
            open(&handle, file);
        }
    };
    // A file may have been dropped before this chunk loaded.
    read();
    EventListener::new(&window(), "drop", move |_| read()).forget();
    let handle = dispatcher.clone();
    EventListener::new(&window(), "paste", move |event| {
        let data = event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data);
        if let Some(file) = data.and_then(|data| data.files()).and_then(|files| files.get(0)) {
            open(&handle, file);
        }
    })
    .forget();
}

/// Opens the run embedded in a file, or shows the error.
fn open(dispatcher: &Dispatcher, file: File) {
    let name = file.name().to_ascii_lowercase();
    if name.ends_with(".py") {
        return open_with(playground::file::open, ANY_PROGRAM, dispatcher, file);
    }
    // Elsewhere, such a file may be a history.
    let is_log = name.ends_with(".log") || name.ends_with(".txt");
    if name.ends_with(".sql") || (is_log && environment::element(sql::PAGE_ID).is_some()) {
        return open_with(sql::open_file, "sql", dispatcher, file);
    }
    let may_be_diagram = playground::file::may_be_diagram(&name);
    let dispatcher = dispatcher.clone();
    spawn_local(async move {
        let Some(head_and_tail) = head_and_tail(&file).await else {
            return dispatcher.emit(Action::Say(UNREADABLE));
        };
        let mentions =
            |words: &str| is_log && String::from_utf8_lossy(&head_and_tail.to_vec()).to_lowercase().contains(words);
        match submit(Work::Read, Some(&head_and_tail), Callback::noop()).await {
            Some(Reply::Carried(link)) => {
                dispatcher.emit(Action::Share(false));
                // As if the user had followed the link.
                drop(window().location().set_hash(&link));
                dispatcher.emit(Action::Say(REOPENED));
            }
            // Unless it was exported with its link.
            Some(Reply::History | Reply::Refused(_)) if may_be_diagram => {
                open_with(playground::file::open, ANY_PROGRAM, &dispatcher, file)
            }
            // PostgreSQL's log in JSON looks like a history.
            Some(Reply::History) if mentions("\"error_severity\"") => {
                open_with(sql::open_file, "sql", &dispatcher, file)
            }
            Some(Reply::Refused(_)) if (is_log && !history::is_shown()) || mentions("deadlock") => {
                open_with(sql::open_file, "sql", &dispatcher, file);
            }
            Some(Reply::History) => history::open_file(file),
            // The history page gives a more specific error.
            Some(Reply::Refused(_)) if history::is_shown() => history::open_file(file),
            Some(Reply::Refused(message) | Reply::Failed(message)) => dispatcher.emit(Action::Say(message)),
            Some(Reply::Made(_)) | None => {}
        }
    });
}

/// Passes a file to a page's reader once its chunks have loaded.
fn open_with(read: fn(&Dispatcher, File), need: &'static str, dispatcher: &Dispatcher, file: File) {
    let dispatcher = dispatcher.clone();
    spawn_local(async move {
        if chunks::load_named(need).await {
            read(&dispatcher, file);
        }
    });
}

pub const UNREADABLE: Text = Text::new("The browser could not read the file", "浏览器无法读取该文件");
const REOPENED: Text = Text::new("Opened the run from this file.", "已打开该文件中保存的运行。");

/// The start and the end of a file, where a link can be embedded.
async fn head_and_tail(file: &Blob) -> Option<Uint8Array> {
    let parts = Array::new();
    for (from, to) in looked_at(file.size() as u64) {
        let part = file.slice_with_f64_and_f64(from as f64, to as f64).ok()?;
        parts.push(&part);
    }
    let buffer = JsFuture::from(Blob::new_with_blob_sequence(&parts).ok()?.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer))
}
