//! Opening programs and diagrams, and saving `.py` files.

use crate::ui::context::Dispatcher;
use crate::ui::environment;
use crate::ui::sharing::export;
use crate::ui::sharing::import::UNREADABLE;
use faultline_export::encoding::checked;
use faultline_mermaid::presence;
use faultline_scenario::program::PATH;
use faultline_state::Action;
use faultline_text::Text;
use faultline_text::say;
use js_sys::Promise;
use std::cell::RefCell;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::File;
use yew::Callback;

const BYTES_MAX: usize = 64 << 10;

pub struct Opened {
    pub name: String,
    pub text: String,
}

thread_local! {
    static RECEIVER: RefCell<Option<Callback<Opened>>> = const { RefCell::new(None) };
    /// A file that was dropped on another page, until the playground is shown.
    static WAITING: RefCell<Option<Opened>> = const { RefCell::new(None) };
}

/// Sets or clears the receiver of opened files, and returns the file that was waiting for one.
pub(super) fn receive(receiver: Option<Callback<Opened>>) -> Option<Opened> {
    RECEIVER.set(receiver);
    WAITING.take()
}

pub fn may_be_diagram(name: &str) -> bool {
    [".mmd", ".mermaid", ".md"].iter().any(|ending| name.to_ascii_lowercase().ends_with(ending))
}

/// Opens a program or a diagram in the playground, from any page, or says why it cannot.
pub fn open(dispatcher: &Dispatcher, file: File) {
    let dispatcher = dispatcher.clone();
    spawn_local(async move {
        match (read(&file, BYTES_MAX).await, RECEIVER.with_borrow(Clone::clone)) {
            (Err(why), _) => dispatcher.emit(Action::Say(why)),
            (Ok(Opened { name, text }), _) if may_be_diagram(&name) && presence(&text).is_none() => {
                dispatcher.emit(Action::Say(say!(
                    "{name} has no Mermaid sequence diagram. One begins with the line “sequenceDiagram”.",
                    "{name} 里没有 Mermaid 时序图。时序图以 sequenceDiagram 这一行开头。"
                )));
            }
            (Ok(opened), Some(receiver)) => receiver.emit(opened),
            (Ok(opened), None) => {
                WAITING.set(Some(opened));
                drop(environment::window().location().set_hash(PATH));
            }
        }
    });
}

pub async fn read(file: &File, bytes_max: usize) -> Result<Opened, Text> {
    let name = file.name();
    if file.size() > bytes_max as f64 {
        let most =
            if bytes_max >= 1 << 20 { format!("{} MB", bytes_max >> 20) } else { format!("{} KB", bytes_max >> 10) };
        return Err(say!(
            "{name} is too large: this page opens files of up to {most}",
            "{name} 太大：只能打开不超过 {most} 的文件"
        ));
    }
    let text = text_of(file).await.ok_or(UNREADABLE)?;
    let text = checked(&name, text, true).map_err(|why| say!("{name}{why}", "{name}{why:#}"))?;
    // A text area has only LF line endings.
    Ok(Opened { name, text: text.replace("\r\n", "\n").replace('\r', "\n") })
}

/// Downloads a text.
pub(super) fn save(name: &str, text: &str) {
    export::save(&js_sys::Uint8Array::from(text.as_bytes()), "text/x-python", name);
}

/// Unlike `File.text`, this follows a byte-order mark.
async fn text_of(file: &File) -> Option<String> {
    let reader = web_sys::FileReader::new().ok()?;
    let ended = Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve)));
    reader.read_as_text(file).ok()?;
    JsFuture::from(ended).await.ok()?;
    reader.result().ok()?.as_string()
}
