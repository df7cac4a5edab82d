//! The ways to give the page a history: a file, pasted text, or an example. The text is stored as a draft.

use super::QUESTION;
use super::check::{close, open_text};
use crate::ui::context::AppContext;
use crate::ui::environment::window;
use crate::ui::history::file_chooser::file_chooser;
use crate::ui::playground::drafts;
use crate::ui::playground::editor::Edit;
use crate::ui::select::{Select, placeholder};
use faultline_state::address::HISTORY;
use faultline_state::drafts::{Document, Kind};
use faultline_text::Text;
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, File, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

const INVITATION: Text = Text::new(
    "Drop or paste a history from Jepsen, or JSON or CSV from your own tests. Nothing leaves your browser.",
    "拖入或粘贴 Jepsen 的历史记录，或你自己的测试输出的 JSON、CSV。检查全在浏览器里完成，不会上传。",
);
const PASTE: Text = Text::new("Paste a history", "粘贴历史记录");
const PLACEHOLDER: &str = "client,op,value,start,end\nalice,write,1,10,20\nbob,read,1,30,40";
/// A longer text is checked without being shown, because editing it would be slow.
const SHOWN_BYTES_MAX: usize = 100_000;

/// Each example's button, file name and text.
const EXAMPLES: [(Text, &str, &str); 3] = [
    (Text::new("Lost write", "写入丢失"), "lost-write.edn", include_str!("../../../tests/histories/lost-write.edn")),
    (
        Text::new("Two lock holders", "两个客户端同时持锁"),
        "lock.jsonl",
        include_str!("../../../tests/histories/lock.jsonl"),
    ),
    (Text::new("Timed-out write", "写入超时"), "timeout.csv", include_str!("../../../tests/histories/timeout.csv")),
];

#[derive(Clone, PartialEq, Properties)]
pub struct InputProps {
    pub app: AppContext,
    /// The file that is being checked.
    pub file: Option<File>,
    /// Whether the address has a history of its own.
    pub has_link: bool,
}

#[component]
pub fn Input(InputProps { app, file, has_link }: &InputProps) -> Html {
    let field = use_node_ref();
    let redraw = use_force_update();
    let document = use_mut_ref(|| {
        let latest = drafts::latest(Kind::History).filter(|_| !has_link && file.is_none());
        document_of(latest.map(|draft| draft.content.text).unwrap_or_default())
    });
    // The text box must not show another history than the verdict. What the user wrote there is in the drafts.
    let own_file = use_mut_ref(|| None);
    use_effect_with((file.clone(), *has_link), {
        let document = document.clone();
        let own_file = own_file.clone();
        let redraw = redraw.clone();
        move |(file, has_link): &(Option<File>, bool)| {
            if *has_link || (file.is_some() && *file != *own_file.borrow()) {
                document.replace(document_of(String::new()));
                redraw.force_update();
            }
        }
    });
    let open = use_callback((), {
        let document = document.clone();
        let own_file = own_file.clone();
        let redraw = redraw.clone();
        move |(name, text): (&str, String), ()| {
            own_file.replace(open_text(name, &text));
            document.replace(document_of(if text.len() <= SHOWN_BYTES_MAX { text } else { String::new() }));
            drafts::change(|drafts| document.borrow().save(drafts));
            redraw.force_update();
        }
    });
    let oninput = {
        let document = document.clone();
        let redraw = redraw.clone();
        move |event: InputEvent| {
            let Edit { text, input, .. } = Edit::of(&event.target_unchecked_into(), &event);
            drafts::change(|drafts| document.borrow_mut().edit(drafts, text, input));
            close();
            redraw.force_update();
        }
    };
    let text = document.borrow().text().to_owned();
    let choose = {
        let app = app.clone();
        let open = open.clone();
        move |choice: String| {
            let text = document.borrow().text().to_owned();
            if let Some(draft) = drafts::chosen(Kind::History, &choice) {
                open.emit(("", draft.content.text));
            } else if choice == drafts::DELETE && drafts::delete(&app, drafts::find(Kind::History, &text)) {
                document.replace(document_of(String::new()));
                close();
                redraw.force_update();
            }
        }
    };
    use_effect_with(open.clone(), |open| {
        let open = open.clone();
        let listener = EventListener::new_with_options(
            &window(),
            "paste",
            EventListenerOptions::enable_prevent_default(),
            move |event| {
                if let Some(text) = pasted_history(event) {
                    event.prevent_default();
                    open.emit(("", text));
                }
            },
        );
        move || drop(listener)
    });
    let example = |(label, name, text): &(Text, &'static str, &'static str)| {
        let name = *name;
        let text = *text;
        html! { <button class="button" onclick={open.reform(move |_| (name, text.to_owned()))}>{ app.text(label) }</button> }
    };
    let check = {
        let field = field.clone();
        move |_: MouseEvent| {
            let text = field.cast::<HtmlTextAreaElement>().map(|it| it.value()).unwrap_or_default();
            own_file.replace(open_text("", &text));
        }
    };
    html! {
        <header>
            <h1 class="question">{ app.text(&QUESTION) }</h1>
            <p class="prose">{ app.text(&INVITATION) }</p>
            <div class="paste">
                <textarea class="field" ref={field} rows="3" wrap="off" spellcheck="false" autocapitalize="off"
                    aria-label={app.text(&PASTE)} placeholder={PLACEHOLDER} value={text.clone()} {oninput} />
            </div>
            <div class="controls">
                { file_chooser(app.language(), "button first") }
                <button class="button" onclick={check}>{ app.text(&Text::new("Check the text", "检查这段文本")) }</button>
                { list(app, &text, choose.into()) }
                <span class="muted">{ file.as_ref().map(File::name) }</span>
            </div>
            { drafts::warning(app, "warning") }
            <div class="controls">
                <span class="muted">{ app.text(&Text::new("Examples:", "示例：")) }</span>
                { for EXAMPLES.iter().map(example) }
            </div>
        </header>
    }
}

fn document_of(text: String) -> Document {
    // A text area has only LF line endings.
    let text = text.replace("\r\n", "\n");
    let is_example = EXAMPLES.iter().any(|(.., example)| *example == text);
    if is_example { Document::example(HISTORY.to_owned(), text) } else { Document::new(HISTORY.to_owned(), text) }
}

/// The drafts, once there is one.
fn list(app: &AppContext, text: &str, onchange: Callback<String>) -> Html {
    let stored = drafts::list(Kind::History);
    let label = app.text(&Text::new("Drafts", "草稿"));
    html! {
        if !stored.is_empty() {
            <Select label={label.clone()} value={drafts::choice(&stored, text).unwrap_or_default()} {onchange}>
                { placeholder(label) }
                { drafts::entries(app, &stored, drafts::choice(&stored, text).is_some()) }
            </Select>
        }
    }
}

/// The text of a paste, unless it is meant for another field or edits the text that is there.
fn pasted_history(event: &Event) -> Option<String> {
    let target = event.target()?;
    let is_edit = |field: &HtmlTextAreaElement| {
        let selected = field.selection_end().ok().flatten().zip(field.selection_start().ok().flatten());
        selected.is_some_and(|(end, start)| end - start < field.text_length())
    };
    let text = event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text/plain").ok()?;
    let is_in_another_field = target.has_type::<HtmlInputElement>() || target.dyn_ref().is_some_and(is_edit);
    (!is_in_another_field && !text.trim().is_empty()).then_some(text)
}
