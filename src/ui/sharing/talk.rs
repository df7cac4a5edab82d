//! The talk editor: a sequence of runs that the user collects, reorders, presents or shares as one link.
//!
//! Every change is stored as a draft. The editor opens on the talk that was edited last in any tab, or on a link's.

use super::outputs::length_warning;
use super::{Copied, code, copy_handler, copy_status};
use crate::ui::context::AppContext;
use crate::ui::icon::{self, icon};
use crate::ui::playground::drafts;
use crate::ui::presenting::present;
use crate::ui::select::{Select, option};
use crate::ui::{chunks, environment};
use faultline_figure::talk::{SCENES_MAX, Scene, Talk};
use faultline_scenario::link::Link;
use faultline_state::drafts::{Content, Draft, Kind, TALK};
use faultline_state::presenting::Command;
use faultline_state::{Action, address, words};
use faultline_text::Text;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

thread_local! {
    /// The talk that the editor put into the state last. Any other has come from a link.
    static COLLECTED: RefCell<Rc<Talk>> = RefCell::default();
}

/// The talk's row in the share dialog.
#[hook]
pub fn use_talk(app: &AppContext) -> Html {
    let is_open = use_state_eq(|| false);
    let copied: Copied = use_state_eq(|| None);
    let error = use_state_eq(|| None::<Text>);
    let field = use_node_ref();
    let talk = app.state.talk.clone();
    let names = use_memo((talk.clone(), *is_open), |(talk, is_open)| {
        let listed = talk.scenes.iter().filter(|_| *is_open);
        listed.map(|scene| scene.name(address::CATALOGUE)).collect::<Vec<_>>()
    });
    {
        let copied = copied.clone();
        use_effect_with(talk.clone(), move |_| copied.set(None));
    }
    let translate = |en, zh| app.text(&Text::new(en, zh));
    let toggle = {
        let is_open = is_open.clone();
        let app = app.clone();
        Callback::from(move |_: MouseEvent| {
            let talk = &app.state.talk;
            let is_from_link = !talk.scenes.is_empty() && !COLLECTED.with_borrow(|own| Rc::ptr_eq(own, talk));
            if !*is_open && !is_from_link {
                let is_open = is_open.clone();
                open_draft(&app, drafts::latest(Kind::Talk), move || is_open.set(true));
            } else {
                is_open.set(!*is_open);
            }
        })
    };
    let opened = || {
        let address = environment::site_url() + "#" + &talk.to_string();
        let has_none = talk.scenes.is_empty();
        let copy = copy_handler(address.clone(), &copied);
        let start = {
            let dispatcher = app.dispatcher.clone();
            Callback::from(move |_: MouseEvent| present(&dispatcher, true))
        };
        let this = {
            let app = app.clone();
            Callback::from(move |_: MouseEvent| {
                // A scene begins with its question.
                let mut link = address::to_share(&app.state, false);
                // What a try has played is no part of the slide.
                let opened = || Some(address::of_demonstration(&app.state)?.scenario);
                if let Some(scenario) = address::first_try(&app.state).or_else(opened) {
                    link = Link { scenario, digest: None, ..link };
                }
                change(&app, |scenes| scenes.push(Scene::of(&link)));
            })
        };
        let pasted = {
            let app = app.clone();
            let error = error.clone();
            let field = field.clone();
            Callback::from(move |event: SubmitEvent| {
                event.prevent_default();
                let Some(field) = field.cast::<HtmlInputElement>() else { return };
                spawn_local(add_pasted(app.clone(), field, error.clone()));
            })
        };
        let is_full = talk.scenes.len() >= SCENES_MAX;
        html! {
            <div class="form">
                { list(app) }
                <ol>{ for names.iter().enumerate().map(|(index, name)| line(app, index, name)) }</ol>
                <p class="acts">
                    <button class="button" id="add-run" onclick={this} disabled={is_full}>{ translate("Add this run", "添加本次运行") }</button>
                </p>
                <form class="acts" onsubmit={pasted}>
                    <input ref={field} class="field" id="add-link" autocomplete="off" spellcheck="false" disabled={is_full}
                        aria-label={translate("Link", "链接")} placeholder={translate("or paste a link", "或粘贴链接")} />
                    <button class="button" disabled={is_full}>{ app.text(&words::ADD) }</button>
                </form>
                if let Some(error) = &*error { <p class="small" role="alert">{ app.text(error) }</p> }
                <p class="acts">
                    <button class="button" id="start-talk" onclick={start} disabled={has_none}>
                        { translate("Present", "开始讲解") }
                    </button>
                    <button class="button" id="copy-talk" onclick={copy} disabled={has_none}>{ translate("Copy presentation link", "复制讲解链接") }</button>
                    <span class="muted small" role="status">{ copy_status(app, *copied) }</span>
                </p>
                if talk.scenes.iter().any(|scene| scene.link.as_ref().is_ok_and(|link| link.has_code())) {
                    <p class="has-code small">{ app.text(&code::IN_LINKS) }</p>
                }
                { length_warning(app, &address) }
                { drafts::warning(app, "warning") }
                if *copied == Some(false) { <pre class="by-hand" tabindex="0">{ address }</pre> }
                <p class="muted small">
                    { translate("Navigate with a clicker, Space or ← →. Press B to blank the screen and Esc to exit.", "翻页笔、空格、← → 都能翻页。B 黑屏，Esc 退出。") }
                </p>
            </div>
        }
    };
    html! {
        <li key="talk" class={classes!("talk", is_open.then_some("open"))}>
            <button class="opens" id="open-talk" aria-expanded={is_open.to_string()} onclick={toggle.clone()}>
                <span>{ translate("Presentation", "讲解") }</span>
                <span class="muted small">{ translate("several runs in sequence, full screen", "全屏依次演示多次运行") }</span>
            </button>
            if *is_open { { opened() } } else {
                <button class="hands" tabindex="-1" aria-hidden="true" onclick={toggle}>{ translate("Arrange", "编排") }</button>
            }
        </li>
    }
}

/// The stored talks, once there is one.
fn list(app: &AppContext) -> Option<Html> {
    const NEW: &str = "new";
    let stored = drafts::list(Kind::Talk);
    if stored.is_empty() {
        return None;
    }

    let text = text_of(&app.state.talk);
    let is_from_link = !text.is_empty() && drafts::choice(&stored, &text).is_none();
    let value = drafts::choice(&stored, &text).unwrap_or_else(|| if is_from_link { "" } else { NEW }.to_owned());
    let entries = drafts::entries(app, &stored, drafts::choice(&stored, &text).is_some());
    let handle = app.clone();
    let onchange = move |choice: String| {
        if let Some(draft) = drafts::chosen(Kind::Talk, &choice) {
            // The next run is added to this one.
            drafts::change(|drafts| drafts.save(&draft.content, None));
            open_draft(&handle, Some(draft), || ());
        } else if choice == NEW
            || (choice == drafts::DELETE && drafts::delete(&handle, drafts::find(Kind::Talk, &text)))
        {
            collect(&handle, Talk::default());
        }
    };
    let translate = |en, zh| app.text(&Text::new(en, zh));
    Some(html! {
        <p class="acts">
            <Select label={translate("Your presentations", "我的讲解")} {value} onchange={Callback::from(onchange)}>
                if is_from_link { { option("", &translate("From the link", "来自链接")) } }
                { option(NEW, &translate("New presentation", "新建讲解")) }
                { entries }
            </Select>
        </p>
    })
}

/// A scene with buttons to move and remove it.
fn line(app: &AppContext, index: usize, name: &Text) -> Html {
    let name = app.text(name);
    let count = app.state.talk.scenes.len();
    let button = |what: Text, sign, enabled: bool, does: fn(&mut Vec<Scene>, usize)| {
        let app = app.clone();
        let what = app.text(&what);
        let onclick = Callback::from(move |_: MouseEvent| change(&app, |scenes| does(scenes, index)));
        html! {
            <button class="quiet" aria-label={format!("{what}: {name}")} title={what} disabled={!enabled} {onclick}>{ icon(sign) }</button>
        }
    };
    html! {
        <li>
            <span class="muted">{ index + 1 }</span>
            <span class="name">{ name.clone() }</span>
            { button(Text::new("Earlier", "上移"), icon::UP, index > 0, |scenes, index| scenes.swap(index - 1, index)) }
            { button(Text::new("Later", "下移"), icon::DOWN, index + 1 < count, |scenes, index| scenes.swap(index, index + 1)) }
            { button(words::REMOVE, icon::CLOSE, true, |scenes, index| drop(scenes.remove(index))) }
        </li>
    }
}

/// Edits the talk, truncating it to the maximum length.
fn change(app: &AppContext, change: impl FnOnce(&mut Vec<Scene>)) {
    let mut talk = Talk::clone(&app.state.talk);
    change(&mut talk.scenes);
    talk.scenes.truncate(SCENES_MAX);
    let content = |talk: &Talk| Content::new(TALK, &text_of(talk));
    drafts::change(|drafts| drafts.save(&content(&talk), Some(&content(&app.state.talk))));
    collect(app, talk);
}

fn collect(app: &AppContext, talk: Talk) {
    let talk = Rc::new(talk);
    COLLECTED.set(talk.clone());
    app.dispatcher.emit(Action::Present(Command::Collect(talk)));
}

/// The text of its draft; empty if it has no scenes.
fn text_of(talk: &Talk) -> String {
    if talk.scenes.is_empty() { String::new() } else { talk.to_string() }
}

/// Puts a stored talk, or else an empty one, into the state once the protocols of its scenes have loaded.
fn open_draft(app: &AppContext, draft: Option<Draft>, then: impl FnOnce() + 'static) {
    let app = app.clone();
    spawn_local(async move {
        let text = draft.map(|draft| draft.content.text).unwrap_or_default();
        if text.is_empty() || chunks::load_for(&text).await {
            collect(&app, Talk::read_draft(&text, address::CATALOGUE).unwrap_or_default());
            then();
        }
    });
}

async fn add_pasted(app: AppContext, field: HtmlInputElement, error: UseStateHandle<Option<Text>>) {
    let link = field.value();
    if !chunks::load_for(&link).await {
        return;
    }

    // The talk may have changed meanwhile.
    let app = AppContext { state: app.dispatcher.state(), ..app };
    match Talk::scenes_of(&link, address::CATALOGUE) {
        Ok(more) => {
            change(&app, |scenes| scenes.extend(more));
            field.set_value("");
            error.set(None);
        }
        Err(message) => error.set(Some(message)),
    }
}
