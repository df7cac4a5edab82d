//! The linearizability check of an uploaded history. It runs in the export worker whenever the history or its options
//! change.

use crate::ui::environment::window;
use crate::ui::sharing::exporter::{self, Reply};
use crate::ui::sharing::import::UNREADABLE;
use faultline_export::history::{COMMAND_LINE, MEGABYTES_MAX, Opened};
use faultline_export::wire::Work;
use faultline_history::Reading;
use faultline_state::address::HISTORY;
use faultline_state::shared::Shared;
use faultline_text::Text;
use faultline_text::say;
use gloo::events::EventListener;
use js_sys::{Array, Uint8Array};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::File;
use yew::prelude::*;

/// The DOM event that announces a new file.
const FILE_OPENED_EVENT: &str = "faultline-history";
const STOPPED: Text = Text::new("Stopped before a verdict.", "已停止，尚无结论。");
const FAILED: Text = Text::new(
    "The check could not run. It needs the hosted site, a network connection and enough memory.",
    "检查未能完成。请在网站上打开本页、保持联网，并确认内存充足。",
);

thread_local! {
    /// The latest file. It is kept across navigation.
    static FILE: RefCell<Option<File>> = const { RefCell::new(None) };
}

/// Opens a file on the history page, from any page.
pub fn open_file(file: File) {
    replace(Some(file));
}

/// Closes the history that is being checked, be it a file or a link, and its verdict with it.
pub fn close() {
    replace(None);
}

fn replace(file: Option<File>) {
    FILE.set(file);
    // Neither fails in the page's own window.
    drop(window().location().set_hash(HISTORY));
    drop(Event::new(FILE_OPENED_EVENT).and_then(|event| window().dispatch_event(&event)));
}

/// Opens a text as if it were a file, and returns that.
pub fn open_text(name: &str, text: &str) -> Option<File> {
    let file = File::new_with_str_sequence(&Array::of1(&text.into()), name).ok()?;
    open_file(file.clone());
    Some(file)
}

#[derive(Clone)]
pub enum CheckStatus {
    /// No history has been opened.
    Nothing,
    /// The number of configurations tried so far.
    Running(u32),
    Done(Shared<Opened>),
    /// The history is invalid.
    Refused(Text),
    /// The check stopped or failed, and can be retried.
    Interrupted(Text),
}

#[derive(Clone, PartialEq)]
enum Source {
    File(File),
    Link(Rc<str>),
}

/// The state of the check, and its controls.
pub struct Check {
    pub status: CheckStatus,
    pub file: Option<File>,
    /// The selected or detected options, once known.
    pub reading: Option<Reading>,
    /// Checks again. `None` detects the options.
    pub recheck: Callback<Option<Reading>>,
    /// What the user says that a file's fields and words mean. A link has no use for it.
    pub mapping: Option<Rc<str>>,
    /// Checks again with another mapping, and detects the options.
    pub remap: Callback<Rc<str>>,
    pub stop: Callback<()>,
}

/// Checks the history in the URL, or else the latest file.
#[hook]
pub fn use_check(packed: &Rc<str>) -> Check {
    let redraw = use_force_update();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), FILE_OPENED_EVENT, move |_| redraw.force_update());
        move || drop(listener)
    });
    let source = if packed.is_empty() {
        FILE.with_borrow(Clone::clone).map(Source::File)
    } else {
        Some(Source::Link(packed.clone()))
    };
    // Options apply only to the history they were selected for. Selecting the same options again also restarts the
    // check.
    let choice = use_state(|| Shared::new((None::<Source>, None::<Reading>, Rc::<str>::from(""))));
    let chosen = choice.1.clone().filter(|_| choice.0 == source);
    let mapping = if choice.0 == source { choice.2.clone() } else { "".into() };
    let status = use_state(|| CheckStatus::Nothing);
    let attempt = use_memo((source.clone(), (*choice).clone()), |_| Attempt {
        status: status.setter(),
        is_over: Cell::new(false),
    });
    use_effect_with((source.clone(), (*choice).clone()), {
        let attempt = attempt.clone();
        let reading = chosen.clone();
        let mapping = mapping.clone();
        move |(source, _)| {
            match source {
                Some(source) => spawn_local(attempt.clone().run(source.clone(), reading, mapping)),
                None => attempt.end(CheckStatus::Nothing),
            }
            move || attempt.stop()
        }
    });
    Check {
        file: if let Some(Source::File(file)) = &source { Some(file.clone()) } else { None },
        reading: chosen.or(if let CheckStatus::Done(opened) = &*status { Some(opened.reading.clone()) } else { None }),
        status: (*status).clone(),
        mapping: matches!(source, Some(Source::File(_))).then(|| mapping.clone()),
        remap: {
            let choice = choice.clone();
            let source = source.clone();
            Callback::from(move |mapping| choice.set(Shared::new((source.clone(), None, mapping))))
        },
        recheck: Callback::from(move |reading| choice.set(Shared::new((source.clone(), reading, mapping.clone())))),
        stop: Callback::from(move |()| attempt.stop()),
    }
}

/// One attempt at the check. It has no effect once it has ended.
struct Attempt {
    status: UseStateSetter<CheckStatus>,
    is_over: Cell<bool>,
}

impl Attempt {
    fn end(&self, status: CheckStatus) {
        if !self.is_over.replace(true) {
            self.status.set(status);
        }
    }

    fn stop(&self) {
        if !self.is_over.get() {
            exporter::stop();
        }
        self.end(CheckStatus::Interrupted(STOPPED));
    }

    async fn run(self: Rc<Self>, source: Source, reading: Option<Reading>, mapping: Rc<str>) {
        self.status.set(CheckStatus::Running(0));
        let (work, bytes) = match source {
            Source::Link(packed) => {
                (Work::Check { link: Some(packed.to_string()), reading, mapping: String::new() }, None)
            }
            Source::File(file) => match bytes_of(&file).await {
                Ok(bytes) => (Work::Check { link: None, reading, mapping: mapping.to_string() }, Some(bytes)),
                Err(sentence) => return self.end(CheckStatus::Refused(sentence)),
            },
        };
        if self.is_over.get() {
            return;
        }
        let status = self.status.clone();
        let progress = Callback::from(move |(tried, _)| status.set(CheckStatus::Running(tried)));
        self.end(match exporter::submit(work, bytes.as_ref(), progress).await {
            Some(Reply::Made(made)) => postcard::from_bytes(&made.to_vec())
                .map_or(CheckStatus::Interrupted(FAILED), |opened| CheckStatus::Done(Shared::new(opened))),
            Some(Reply::Refused(sentence)) => CheckStatus::Refused(sentence),
            Some(_) => CheckStatus::Interrupted(FAILED),
            None => CheckStatus::Interrupted(STOPPED),
        });
    }
}

async fn bytes_of(file: &File) -> Result<Uint8Array, Text> {
    if file.size() > f64::from(MEGABYTES_MAX << 20) {
        return Err(say!(
            "This page accepts files of up to {MEGABYTES_MAX} MB. {COMMAND_LINE}",
            "本页最多读取 {MEGABYTES_MAX} MB 的文件。{COMMAND_LINE:#}"
        ));
    }
    JsFuture::from(file.array_buffer()).await.map(|buffer| Uint8Array::new(&buffer)).map_err(|_| UNREADABLE)
}
