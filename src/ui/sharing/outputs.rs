//! The run's image, and the buttons that copy, save and send it. *Share* and the figure editor both have them.

use super::clipboard::{self, COPIED, COPY_IMAGE, ImageCopy, MEDIA_TYPE};
use super::export::{ExportStatus, File, RENDER_FAILED, save};
use super::format::Format;
use super::job::{ExportJob, use_export};
use super::settings::{ExportRequest, Settings};
use super::{COPY_ID, NOT_COPIED, snippet, web_share};
use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_state::State;
use faultline_state::shared::Shared;
use faultline_text::{Text, grouped, say};
use js_sys::{Function, Promise, Uint8Array};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

const COPY_LINK: Text = Text::new("Copy link", "复制链接");
const LONG_PRESS: Text = Text::new("Press and hold the picture to save it.", "长按图片即可保存。");

/// The length of a message on Discord.
const POSTED_LINK_MAX: usize = 2_000;

/// The result of the last attempt to copy.
#[derive(PartialEq)]
enum Feedback {
    Done(Text),
    /// The user has to select this text.
    Blocked(String),
}

/// A click that waits for the image.
struct Waiting {
    /// [`State::acts`] at the click, after any edit that was still being typed.
    acts: u32,
    resolve: Function,
}

#[derive(Clone)]
pub struct Outputs {
    app: AppContext,
    settings: Settings,
    /// Gives the state that a click is about.
    now: Callback<(), Shared<State>>,
    picture: ExportJob,
    feedback: UseStateHandle<Option<(u32, Feedback)>>,
    waiting: Rc<RefCell<Vec<Waiting>>>,
    update: UseForceUpdateHandle,
}

/// No button is disabled while the image is being made: its click waits for it.
#[hook]
pub fn use_outputs(app: &AppContext, settings: Settings, now: Callback<(), Shared<State>>) -> Outputs {
    let picture = use_export(Some(settings.request(&app.state)), app.language());
    let feedback = use_state_eq(|| None);
    let waiting = use_mut_ref(Vec::new);
    let outputs = Outputs { app: app.clone(), settings, now, picture, feedback, waiting, update: use_force_update() };

    use_effect({
        let outputs = outputs.clone();
        move || outputs.deliver()
    });
    use_effect_with(outputs.settings.clone(), {
        let feedback = outputs.feedback.clone();
        move |_| feedback.set(None)
    });
    outputs
}

/// The run's image once it has been made, or else why there is none.
fn made(status: Option<&ExportStatus>) -> (Option<&File>, Option<&Text>) {
    match status {
        Some(ExportStatus::Made(export)) => (export.file.as_ref(), export.note.as_ref()),
        Some(ExportStatus::Refused(message) | ExportStatus::Failed(message)) => (None, Some(message)),
        _ => (None, None),
    }
}

pub fn is_touched() -> bool {
    environment::matches("(pointer: coarse)")
}

/// Warns of a link that sites and chat apps may cut off.
pub fn length_warning(app: &AppContext, url: &str) -> Option<Html> {
    if url.len() <= POSTED_LINK_MAX {
        return None;
    }

    let length = grouped(url.len() as u64);
    let most = grouped(POSTED_LINK_MAX as u64);
    let warning = say!(
        "This link has {length} characters. Chat apps may cut it off after {most}. Post the image, or link to a \
         page that embeds the run.",
        "此链接有 {length} 个字符。聊天软件可能只保留前 {most} 个。建议改发图片，或把运行嵌入网页后分享网页地址。"
    );
    Some(html! { <p class="small warning" id="long-link">{ app.text(&warning) }</p> })
}

impl Outputs {
    pub fn is_idle(&self) -> bool {
        self.picture.is_idle()
    }

    /// The top of the share dialog.
    pub(super) fn for_link(&self) -> Html {
        // On a phone, the native share sheet is the primary action.
        let sends_first = web_share::can_send() && is_touched();
        html! {
            <>
                { self.image() }
                <p class="acts">
                    if sends_first { { self.send_button("button first") } }
                    { self.link_button(if sends_first { "button" } else { "button first" }) }
                    { self.image_buttons() }
                    if web_share::can_send() && !sends_first { { self.send_button("button") } }
                    { self.verdicts_button() }
                </p>
                { self.said() }
            </>
        }
    }

    /// The same in the figure editor, where the embed and the text of the edits are one click away too.
    pub fn for_figure(&self, for_embed: Callback<(), Shared<State>>) -> Html {
        let embed = |outputs: &Outputs, state: &State| {
            // Only the element can be as tall as its content.
            if faultline_state::resolved::of(state).is_composed() {
                let settings = Settings { format: Format::Embed, ..outputs.settings.clone() };
                return Some(snippet::element(&settings.request(state).ok()?, state.language, None));
            }
            let settings = Settings { format: Format::Frame, ..outputs.settings.clone() };
            Some(snippet::frame(&settings.request(state).ok()?, state.language))
        };
        let edits =
            |outputs: &Outputs, state: &State| Some(snippet::edits(&outputs.settings.request(state).ok()?, state));
        html! {
            <>
                <p class="acts">
                    { self.image_buttons() }
                    { Outputs { now: for_embed, ..self.clone() }.copy_button("button", "copy-embed", &Text::new("Copy embed", "复制嵌入代码"), embed) }
                    { self.link_button("button") }
                    { self.copy_button("button", "copy-edits", &Text::new("Copy as text", "复制为文本"), edits) }
                </p>
                { self.said() }
            </>
        }
    }

    pub fn request(&self) -> Option<ExportRequest> {
        self.settings.request(&self.app.state).ok()
    }

    /// Keeps showing the previous image until the next is ready.
    pub fn image(&self) -> Html {
        let app = &self.app;
        let (file, why_not) = made(self.picture.last());
        html! {
            <>
                <div class="sent" aria-busy={(!self.is_idle()).to_string()}>
                    if let Some(file) = file {
                        <img src={&file.preview} alt={app.text(&app.state.player.title())} />
                    } else {
                        <p class="small muted">{ why_not.map(|message| app.text(message)) }</p>
                    }
                </div>
                if is_touched() { <p class="small muted">{ app.text(&LONG_PRESS) }</p> }
            </>
        }
    }

    fn said(&self) -> Html {
        let app = &self.app;
        let (said, by_hand) = match self.feedback.as_ref().filter(|(acts, _)| *acts == app.state.acts) {
            Some((_, Feedback::Done(message))) => (app.text(message), None),
            Some((_, Feedback::Blocked(text))) => (app.text(&NOT_COPIED), Some(text.clone())),
            None => (String::new(), None),
        };
        html! {
            <>
                <p class="small muted" role="status">{ said }</p>
                if let Some(text) = by_hand { <pre class="by-hand" tabindex="0">{ text }</pre> }
                { self.request().and_then(|request| length_warning(app, &request.share_url())) }
            </>
        }
    }

    fn link_button(&self, class: &'static str) -> Html {
        self.copy_button(class, COPY_ID, &COPY_LINK, |outputs, state| {
            Some(outputs.settings.request(state).ok()?.share_url())
        })
    }

    /// A counterexample's own link opens exactly that run. This one opens the design, and repeats its search.
    fn verdicts_button(&self) -> Option<Html> {
        self.app.state.default_search()?;
        self.app.state.player.saved_run.as_ref()?;

        let label = Text::new("Copy link with all verdicts", "复制包含全部结论的链接");
        Some(self.copy_button("button", "copy-search", &label, |_, state| {
            Some([&environment::site_url(), "#", &state.player.saved_run.as_ref()?.address].concat())
        }))
    }

    fn copy_button(
        &self,
        class: &'static str,
        id: &'static str,
        label: &Text,
        text: fn(&Outputs, &State) -> Option<String>,
    ) -> Html {
        let outputs = self.clone();
        let onclick = move |_| {
            let state = outputs.now.emit(());
            let Some(text) = text(&outputs, &state) else { return };
            let feedback = outputs.feedback.clone();
            let blocked = text.clone();
            let then = move |is_copied| {
                let result = if is_copied { Feedback::Done(COPIED) } else { Feedback::Blocked(blocked.clone()) };
                feedback.set(Some((state.acts, result)));
            };
            clipboard::copy(text, then.into());
        };
        html! { <button {class} {id} {onclick}>{ self.app.text(label) }</button> }
    }

    fn send_button(&self, class: &'static str) -> Option<Html> {
        let request = self.request()?;
        let title = request.title_in(self.app.language()).to_owned();
        let onclick = move |_| web_share::send(&title, &request.share_url());
        Some(html! { <button {class} id="send" {onclick}>{ self.app.text(&Text::new("Send…", "发给…")) }</button> })
    }

    fn image_buttons(&self) -> Html {
        let outputs = self.clone();
        let on_copy = move |_| {
            let state = outputs.now.emit(());
            let name = outputs.file_name(&state);
            let png = outputs.png(&state);
            let feedback = outputs.feedback.clone();
            let then = move |result: ImageCopy| feedback.set(Some((state.acts, Feedback::Done(result.message()))));
            clipboard::copy_image(png, name, then.into());
        };

        let outputs = self.clone();
        let on_save = move |_| {
            let state = outputs.now.emit(());
            let name = outputs.file_name(&state);
            let png = outputs.png(&state);
            let feedback = outputs.feedback.clone();
            spawn_local(async move {
                if png.await.and_then(|png| save(&png, MEDIA_TYPE, &name)).is_none() {
                    feedback.set(Some((state.acts, Feedback::Done(RENDER_FAILED))));
                }
            });
        };
        html! {
            <>
                <button class="button" id="copy-image" onclick={on_copy}>{ self.app.text(&COPY_IMAGE) }</button>
                <button class="button" id="save" onclick={on_save}>{ self.app.text(&Text::new("Save image", "保存图片")) }</button>
            </>
        }
    }

    fn file_name(&self, state: &State) -> String {
        self.settings.request(state).map_or_else(|_| "faultline".to_owned(), |request| request.name) + ".png"
    }

    /// The image of this state, once it has been made.
    fn png(&self, state: &State) -> impl Future<Output = Option<Uint8Array>> + use<> {
        let promise =
            Promise::new(&mut |resolve, _| self.waiting.borrow_mut().push(Waiting { acts: state.acts, resolve }));
        self.update.force_update();
        async move { JsFuture::from(promise).await.ok()?.dyn_into().ok() }
    }

    /// Gives the image to the clicks that wait for it.
    fn deliver(&self) {
        let mut waiting = self.waiting.borrow_mut();
        if !self.is_idle() || waiting.iter().any(|click| click.acts > self.app.state.acts) {
            return;
        }

        let status = self.picture.now();
        let png = made(status.as_ref()).0.map_or(JsValue::NULL, |file| file.contents.clone().into());
        for click in waiting.drain(..) {
            // A promise's resolve function does not throw.
            drop(click.resolve.call1(&JsValue::NULL, &png));
        }
    }
}
