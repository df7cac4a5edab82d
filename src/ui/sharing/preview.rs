//! The preview of an export: an image, an iframe or text.

use super::export::{Export, ExportStatus};
use super::settings::ExportRequest;
use super::{RequestOrError, snippet};
use crate::ui::context::AppContext;
use faultline_text::Text;
use faultline_text::say;
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlIFrameElement};
use yew::prelude::*;

const SHOWN_BYTES_MAX: usize = 12_000;

/// Keeps showing the previous export of this format until the next is ready.
pub fn preview(app: &AppContext, request: &RequestOrError, made: Option<&ExportStatus>, busy: bool) -> Html {
    let format = request.as_ref().ok().map(ExportRequest::format);
    let label = app.text(&Text::new("Preview", "预览"));
    html! {
        <div class="preview" role="group" aria-label={label} aria-busy={busy.to_string()}>
            { match made {
                Some(ExportStatus::Made(export)) if Some(export.format) == format => shown(app, request, export),
                Some(ExportStatus::Running(Some((done, of)))) => progress(app, *done, *of),
                _ => Html::default(),
            } }
        </div>
    }
}

fn progress(app: &AppContext, done: u32, of: u32) -> Html {
    let label = say!("{done} of {of} frames", "第 {done} 帧，共 {of} 帧");
    let label = app.text(&label);
    html! { <label class="small muted"><progress value={done.to_string()} max={of.to_string()}></progress><span>{ label }</span></label> }
}

fn shown(app: &AppContext, request: &RequestOrError, export: &Export) -> Html {
    let Ok(request) = request else { return Html::default() };
    let text = export.text.as_deref().map(|text| html! { <pre tabindex="0">{ truncated(app, text) }</pre> });
    // The key restarts an animation when the image changes.
    let picture = export.file.as_ref().filter(|_| export.format.has_image()).map(|file| {
        html! { <img key={file.address.clone()} src={&file.preview} alt={request.title_in(app.language()).to_owned()} /> }
    });
    if export.format.is_image() {
        return picture.unwrap_or_default();
    }
    html! {
        <>
            { text }
            { picture }
            if export.format.is_interactive() {
                <LiveFrame key={snippet::frame_address(request)} title={request.title_in(app.language()).to_owned()}
                    address={snippet::frame_address(request)} height_px={request.frame_height_px} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct LiveFrameProps {
    address: AttrValue,
    title: AttrValue,
    height_px: u32,
}

/// The live iframe. Its key events do not reach the dialog, so Escape is forwarded.
#[component]
fn LiveFrame(props: &LiveFrameProps) -> Html {
    let subscription = use_mut_ref(|| None);
    let onload = Callback::from(move |event: Event| {
        let frame = event.target().and_then(|target| target.dyn_into::<HtmlIFrameElement>().ok());
        *subscription.borrow_mut() = frame.and_then(|frame| close_on_escape(&frame));
    });
    html! { <iframe title={&props.title} src={&props.address} height={props.height_px.to_string()} {onload}></iframe> }
}

/// Closes the dialog on Escape in the iframe, until the listener is dropped.
fn close_on_escape(frame: &HtmlIFrameElement) -> Option<EventListener> {
    let dialog = frame.closest("dialog").ok().flatten()?.dyn_into::<HtmlDialogElement>().ok()?;
    // A cross-origin iframe exposes no document.
    let document = frame.content_document()?;
    Some(EventListener::new(&document, "keydown", move |event| {
        // The event comes from another realm, so `instanceof` would fail.
        let event: &KeyboardEvent = event.unchecked_ref();
        if event.key() == "Escape" && !event.default_prevented() {
            dialog.close();
        }
    }))
}

/// Truncates long text, and appends its line count.
fn truncated(app: &AppContext, text: &str) -> String {
    if text.len() <= SHOWN_BYTES_MAX {
        return text.to_owned();
    }
    let end = (0..=SHOWN_BYTES_MAX).rev().find(|end| text.is_char_boundary(*end)).unwrap_or_default();
    let lines = text.lines().count();
    let more = say!("… {lines} lines in total", "……共 {lines} 行");
    format!("{}\n{}", &text[..end], app.text(&more))
}
