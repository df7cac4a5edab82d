//! Presentation mode: the link's picture under its question, then one step per click, in large type. It reuses the
//! page's run, and hides everything else.

mod fullscreen;
mod place;
mod slide;

use super::context::{AppContext, AppProps, Dispatcher};
use super::embedding::seek_animation::SeekAnimation;
use super::environment::{self, window};
use super::icon::{self, icon};
use super::live;
use super::views::ViewContext;
use super::views::companion::Companion;
use super::views::flow::Flow;
use super::views::steps::use_size;
use crate::ui::style_sheet::style_sheet;
use faultline_figure::talk::Scene;
use faultline_picture::layout::EDITED;
use faultline_picture::text_metrics::is_long;
use faultline_scenario::link::Picture;
use faultline_state::presenting::{Command, Presented, is_shown, next};
use faultline_state::{Action, address, words};
use faultline_text::{Language, Text, say};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use slide::{Shown, use_slide};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Presents the run, or the collected talk. Call it from an input handler: browsers allow full screen only after a user
/// gesture.
pub fn present(dispatcher: &Dispatcher, talk: bool) {
    let before = fullscreen::page_state();
    fullscreen::enter();
    dispatcher.emit(Action::Present(if talk { Command::Talk(before) } else { Command::Begin(before) }));
}

#[component]
pub fn Presenting(AppProps { app }: &AppProps) -> Html {
    let state = &app.state;
    let blank = use_state_eq(|| false);
    let container = use_node_ref();
    let seek_animation = use_mut_ref(SeekAnimation::default);
    let last = use_mut_ref(String::new);
    let room = use_node_ref();
    let size = use_size(&room);
    let slide = use_slide(app, state.stage.as_ref(), size);

    // The key listener outlives the slides.
    let latest = use_mut_ref(|| slide.clone());
    latest.replace(slide.clone());
    let remote = Remote { dispatcher: app.dispatcher.clone(), slide: latest };
    place::use_place(app, &slide);
    {
        let app = app.clone();
        use_effect(move || seek_animation.borrow_mut().follow(&app.state.player, &app.playhead));
    }
    {
        let remote = remote.clone();
        let blank = blank.clone();
        let container = container.clone();
        let before = state.stage.as_ref().map(|presented| presented.before.clone());
        use_effect_with(*blank, move |is_blank| {
            let subscription = keys(remote, blank, *is_blank);
            if let Some(container) = container.cast::<HtmlElement>() {
                drop(container.focus());
            }
            move || drop(subscription)
        });
        use_effect_with((), move |()| move || before.into_iter().for_each(fullscreen::restore));
    }
    {
        let dispatcher = app.dispatcher.clone();
        use_effect_with((), move |()| {
            // The user may leave full screen through the browser.
            let subscription = EventListener::new(&gloo::utils::document(), "fullscreenchange", move |_| {
                if !fullscreen::is_active() {
                    dispatcher.emit(Action::Present(Command::Leave));
                }
            });
            move || drop(subscription)
        });
    }
    use_effect_with(state.player.run.topology.nodes.len(), |lanes| {
        // The style sheet shrinks the text when there are many lanes.
        environment::set_lanes(Some(*lanes));
        || environment::set_lanes(None)
    });
    let Some(presented) = &state.stage else { return Html::default() };
    let is_live = state.player.is_live() && is_shown(state, presented);
    // In Live, a click is for the system.
    let on_click = (!is_live).then(|| {
        let remote = remote.clone();
        Callback::from(move |event: MouseEvent| {
            let width = window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default();
            // A click in the left third goes back.
            let goes_back = f64::from(event.client_x()) * 3.0 < width;
            remote.press(if goes_back { Command::Back } else { Command::Onward });
        })
    });
    // The timeline cannot be edited while presenting.
    let ctx = ViewContext { read_only: true, ..app.view_context() };
    // Keep the previous sentence until the new scene is ready.
    if let Some(sentence) = sentence(app, presented, &slide) {
        last.replace(sentence);
    }
    let sentence = last.borrow().clone();
    let picture = match state.diagram() {
        Picture::Timeline => html! { <><Flow {ctx} /><Companion app={app.clone()} /></> },
        Picture::Live => html! { <div class="screen">{ live::stage(app) }</div> },
        _ => slide.view(app).unwrap_or_default(),
    };
    html! {
        <main ref={container} class={classes!("presenting", blank.then_some("blank"))} data-picture={state.diagram().word()} tabindex="-1" onclick={on_click}
            aria-label={app.text(&Text::new("Presentation", "全屏讲解"))}>
            { style_sheet("presenting") }
            <h1 class={classes!(is_long(&sentence).then_some("long"))} aria-live="polite">{ sentence }</h1>
            <div ref={room} class="shown">
                if is_shown(state, presented) { { picture } }
            </div>
            { footer(app, presented, &remote) }
        </main>
    }
}

/// Sends a presenter's command to the slide on the screen.
#[derive(Clone)]
struct Remote {
    dispatcher: Dispatcher,
    slide: Rc<RefCell<Shown>>,
}

impl Remote {
    fn press(&self, command: Command) {
        let slide = self.slide.borrow().clone();
        self.dispatcher.emit(slide.act(command));
    }
}

/// The heading; `None` while the scene is being computed.
fn sentence(app: &AppContext, presented: &Presented, slide: &Shown) -> Option<String> {
    let state = &app.state;
    let scene = presented.scene.and_then(|index| Some((index + 1, state.talk.scenes.get(index)?)));
    if let Some((number, Err(why))) = scene.map(|(number, scene)| (number, &scene.link)) {
        let why = say!("Scene {number} cannot be shown: {why}.", "第 {number} 个场景无法显示：{why:#}。");
        return Some(app.text(&why));
    }
    if let Some(headline) = slide.headline() {
        return Some(app.text(headline));
    }
    if presented.asks {
        return Some(app.text(&state.player.title()));
    }
    (!state.player.behind).then(|| app.text(&state.player.scene.narration))
}

#[derive(PartialEq, Properties)]
struct UpcomingProps {
    scene: Scene,
    language: Language,
}

/// The name of the next scene, which takes a run.
#[component]
fn Upcoming(UpcomingProps { scene, language }: &UpcomingProps) -> Html {
    let name = scene.name(address::CATALOGUE);
    html! { { say!("Next: {name}", "下一个场景：{name:#}").in_language(*language) } }
}

/// The position in the talk, the next scene's name at the end of this one, and buttons for touch devices.
fn footer(app: &AppContext, presented: &Presented, remote: &Remote) -> Html {
    let state = &app.state;
    let count = state.talk.scenes.len();
    let is_over =
        !is_shown(state, presented) || (next(state, presented).is_none() && remote.slide.borrow().is_finished());
    let upcoming = presented.scene.filter(|_| is_over).and_then(|scene| state.talk.scenes.get(scene + 1));
    let button = |id: &'static str, name: Text, sign, press: fn(&Remote)| {
        let remote = remote.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            event.stop_propagation();
            press(&remote);
        });
        let name = app.text(&name);
        html! { <button class="quiet" {id} aria-label={name.clone()} title={name} {onclick}>{ icon(sign) }</button> }
    };
    html! {
        <footer>
            if let Some(scene) = presented.scene { <span>{ format!("{} / {count}", scene + 1) }</span> }
            if state.player.run.figure_edits().is_some() && is_shown(state, presented) {
                <span title={app.text(&EDITED)}>{ app.text(&Text::new("Edited by its author", "此图经作者编辑")) }</span>
            }
            <span class="coming">if let Some(scene) = upcoming { <Upcoming scene={scene.clone()} language={app.language()} /> }</span>
            if state.player.is_live() && presented.scene.is_some() {
                { button("previous-scene", Text::new("Previous slide", "上一页"), icon::BACK, |remote| remote.press(Command::Back)) }
                { button("next-scene", Text::new("Next slide", "下一页"), icon::ON, |remote| remote.press(Command::Onward)) }
            }
            if fullscreen::is_supported() {
                { button("fill-screen", words::FULL_SCREEN, icon::FULL_SCREEN, |_| fullscreen::enter()) }
            }
            { button("leave-stage", words::CLOSE, icon::CLOSE, |remote| leave(&remote.dispatcher)) }
        </footer>
    }
}

fn leave(dispatcher: &Dispatcher) {
    fullscreen::exit();
    dispatcher.emit(Action::Present(Command::Leave));
}

/// Presenter keys, including those that remotes send. They are captured before the page's other shortcuts.
fn keys(remote: Remote, blank: UseStateHandle<bool>, is_blank: bool) -> EventListener {
    let first = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&window(), "keydown", first, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let on_button = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
        let on_button = on_button.is_some_and(|element| element.tag_name() == "BUTTON");
        let key = event.key();
        let dispatcher = &remote.dispatcher;
        if is_for_live(event, &key) {
            return;
        }

        let command = match key.as_str() {
            "Enter" | " " if on_button => return,
            "PageDown" | "ArrowRight" | "ArrowDown" | " " | "Enter" => Some(Command::Onward),
            "PageUp" | "ArrowLeft" | "ArrowUp" | "Backspace" => Some(Command::Back),
            "b" | "B" | "." | "f" | "F" | "Escape" => None,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        match (key.as_str(), command) {
            ("Escape", _) => leave(dispatcher),
            ("f" | "F", _) if fullscreen::is_active() => leave(dispatcher),
            ("f" | "F", _) => fullscreen::enter(),
            // Any of these keys ends a blank screen.
            (_, None) => blank.set(!is_blank),
            _ if is_blank => blank.set(false),
            (_, Some(command)) => remote.press(command),
        }
    })
}

/// Whether a key operates Live, because it has the focus. A remote's keys always turn the slide.
fn is_for_live(event: &KeyboardEvent, key: &str) -> bool {
    let is_within = |selector: &str| {
        let target = event.target_dyn_into::<web_sys::Element>();
        target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
    };
    match key {
        "Enter" | " " => is_within(".live-view"),
        "Escape" => is_within(".live-view:has(.live-menu, .picking)"),
        _ => key.starts_with("Arrow") && is_within(".live-menu, input"),
    }
}
