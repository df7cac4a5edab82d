//! The top of the share dialog: the run's image, and the buttons that copy, save and send.

use super::clipboard::{self, COPIED, COPY_IMAGE, ImageCopy};
use super::export::{ExportStatus, File};
use super::job::ExportJob;
use super::settings::ExportRequest;
use super::{COPY_ID, NOT_COPIED, snippet, web_share};
use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_text::Text;
use yew::prelude::*;

const COPY_LINK: Text = Text::new("Copy link", "复制链接");
const LONG_PRESS: Text = Text::new("Press and hold the picture to save it.", "长按图片即可保存。");

/// The result of the last attempt to copy.
#[derive(PartialEq)]
pub(super) enum Feedback {
    Done(Text),
    /// The user has to select this address.
    Blocked(String),
}

type FeedbackHandle = UseStateHandle<Option<Feedback>>;

/// The run's image once it has been made, or else why there is none.
fn made(status: Option<&ExportStatus>) -> (Option<&File>, Option<&Text>) {
    match status {
        Some(ExportStatus::Made(export)) => (export.file.as_ref(), export.note.as_ref()),
        Some(ExportStatus::Refused(message) | ExportStatus::Failed(message)) => (None, Some(message)),
        _ => (None, None),
    }
}

pub(super) fn draw(app: &AppContext, link: &ExportRequest, picture: &ExportJob, feedback: &FeedbackHandle) -> Html {
    let status = picture.now();
    let (file, _) = made(status.as_ref());

    // On a phone, the native share sheet is the primary action.
    let sends_first = web_share::can_send() && is_touched();
    html! {
        <>
            { image(app, link, picture) }
            <p class="acts">
                if sends_first { { send_button(app, link, "button first") } }
                <button class={classes!("button", (!sends_first).then_some("first"))} id={COPY_ID} onclick={on_copy(link.share_url(), feedback)}>
                    { app.text(&COPY_LINK) }
                </button>
                { image_buttons(app, file, feedback) }
                if web_share::can_send() && !sends_first { { send_button(app, link, "button") } }
                { verdicts_button(app, feedback) }
            </p>
            { said(app, feedback) }
        </>
    }
}

/// The same under the figure editor, where the embed and the text of the edits are one click away too.
pub(super) fn for_figure(
    app: &AppContext,
    [link, frame]: [&ExportRequest; 2],
    picture: &ExportJob,
    feedback: &FeedbackHandle,
) -> Html {
    let status = picture.now();
    let button = |id: &'static str, label: Text, text: String| {
        html! { <button class="button" {id} onclick={on_copy(text, feedback)}>{ app.text(&label) }</button> }
    };
    html! {
        <>
            <p class="acts">
                { image_buttons(app, made(status.as_ref()).0, feedback) }
                { button("copy-embed", Text::new("Copy embed", "复制嵌入代码"), snippet::frame(frame, app.language())) }
                { button(COPY_ID, COPY_LINK, link.share_url()) }
                { button("copy-edits", Text::new("Copy as text", "复制为文本"), snippet::edits(link, &app.state)) }
            </p>
            { said(app, feedback) }
            if is_touched() { { image(app, link, picture) } }
        </>
    }
}

fn is_touched() -> bool {
    environment::matches("(pointer: coarse)")
}

fn image(app: &AppContext, link: &ExportRequest, picture: &ExportJob) -> Html {
    let status = picture.now();
    let (file, why_not) = made(status.as_ref());
    html! {
        <>
            <div class="sent" aria-busy={(!picture.is_idle()).to_string()}>
                if let Some(file) = file {
                    <img src={&file.preview} alt={link.title_in(app.language()).to_owned()} />
                } else {
                    <p class="small muted">{ why_not.map(|message| app.text(message)) }</p>
                }
            </div>
            if is_touched() { <p class="small muted">{ app.text(&LONG_PRESS) }</p> }
        </>
    }
}

fn said(app: &AppContext, feedback: &FeedbackHandle) -> Html {
    let (said, by_hand) = match &**feedback {
        Some(Feedback::Done(message)) => (app.text(message), None),
        Some(Feedback::Blocked(address)) => (app.text(&NOT_COPIED), Some(address.clone())),
        None => (String::new(), None),
    };
    html! {
        <>
            <p class="small muted" role="status">{ said }</p>
            if let Some(address) = by_hand { <pre class="by-hand" tabindex="0">{ address }</pre> }
        </>
    }
}

fn send_button(app: &AppContext, link: &ExportRequest, class: &'static str) -> Html {
    let title = link.title_in(app.language()).to_owned();
    let address = link.share_url();
    let onclick = move |_| web_share::send(&title, &address);
    html! { <button {class} id="send" {onclick}>{ app.text(&Text::new("Send…", "发给…")) }</button> }
}

fn image_buttons(app: &AppContext, file: Option<&File>, feedback: &FeedbackHandle) -> Html {
    let [copy, save] = [COPY_IMAGE, Text::new("Save image", "保存图片")].map(|label| app.text(&label));
    let Some(File { name, contents, address, .. }) = file else {
        return html! { { for [copy, save].map(|label| html! { <button class="button" disabled=true>{ label }</button> }) } };
    };

    let captured = (contents.clone(), name.clone(), feedback.clone());
    let onclick = move |_| {
        let (contents, name, feedback) = captured.clone();
        let then = move |result: ImageCopy| feedback.set(Some(Feedback::Done(result.message())));
        clipboard::copy_image(std::future::ready(Some(contents)), name, then.into());
    };
    html! {
        <>
            <button class="button" id="copy-image" {onclick}>{ copy }</button>
            <a class="button" id="save" href={address.clone()} download={name.clone()}>{ save }</a>
        </>
    }
}

/// A counterexample's own link opens exactly that run. This one opens the design, and repeats its search.
fn verdicts_button(app: &AppContext, feedback: &FeedbackHandle) -> Option<Html> {
    app.state.default_search()?;
    let design = app.state.bench.beside.as_ref()?;

    let onclick = on_copy([&environment::base_url(), "#", &design.address].concat(), feedback);
    let label = app.text(&Text::new("Copy link with all verdicts", "复制包含全部结论的链接"));
    Some(html! { <button class="button" id="copy-search" {onclick}>{ label }</button> })
}

fn on_copy(address: String, feedback: &FeedbackHandle) -> Callback<MouseEvent> {
    let feedback = feedback.clone();
    let text = address.clone();
    let result = move |is_copied| if is_copied { Feedback::Done(COPIED) } else { Feedback::Blocked(address.clone()) };
    clipboard::on_click(text, Callback::from(move |is_copied| feedback.set(Some(result(is_copied)))))
}
