//! The run on a stage: its question, then a sentence a press, large enough for the last row. It is the page's own run, in
//! the page's own view of it; only what is around it leaves.

mod screen;

use super::context::{Act, Laboratory, LaboratoryProps};
use super::embedding::glide::Glide;
use super::environment::{self, window};
use super::icon::{self, icon};
use super::views::Stage;
use super::views::companion::Companion;
use super::views::flow::Flow;
use crate::ui::style_sheet::style_sheet;
use faultline::picture::letters::is_long;
use faultline::say;
use faultline::state::presenting::{Command, Presented, is_shown, next};
use faultline::state::{Action, address, words};
use faultline::text::Text;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Puts the run on the stage, or the talk that was collected. To be called while something is being pressed: only then does a
/// browser give all of the screen.
pub fn present(act: &Act, talk: bool) {
    let before = screen::page_now();
    screen::fill();
    act.emit(Action::Present(if talk { Command::Talk(before) } else { Command::Begin(before) }));
}

/// The stage, for as long as something is on it.
#[component]
pub fn Presenting(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    let state = &laboratory.state;
    let blank = use_state_eq(|| false);
    let holder = use_node_ref();
    let glide = use_mut_ref(Glide::default);
    let last = use_mut_ref(String::new);
    {
        let laboratory = laboratory.clone();
        use_effect(move || glide.borrow_mut().follow(&laboratory.state.bench, &laboratory.pen));
    }
    {
        let (act, blank, holder) = (laboratory.act.clone(), blank.clone(), holder.clone());
        let before = state.stage.as_ref().map(|stage| stage.before.clone());
        use_effect_with(*blank, move |is_blank| {
            let listening = keys(act, blank, *is_blank);
            if let Some(holder) = holder.cast::<HtmlElement>() {
                drop(holder.focus());
            }
            move || drop(listening)
        });
        use_effect_with((), move |()| move || before.into_iter().for_each(screen::restore));
    }
    {
        let act = laboratory.act.clone();
        use_effect_with((), move |()| {
            // The browser's own way out of it.
            let listening = EventListener::new(&gloo::utils::document(), "fullscreenchange", move |_| {
                if !screen::is_full() {
                    act.emit(Action::Present(Command::Leave));
                }
            });
            move || drop(listening)
        });
    }
    use_effect_with(state.bench.run.topology.nodes.len(), |lanes| {
        // The style sheet makes words smaller where many lanes need the room.
        environment::set_lanes(Some(*lanes));
        || environment::set_lanes(None)
    });
    let Some(presented) = &state.stage else { return Html::default() };
    let turn = {
        let act = laboratory.act.clone();
        Callback::from(move |event: MouseEvent| {
            let width = window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default();
            // The left third leads back.
            let goes_back = f64::from(event.client_x()) * 3.0 < width;
            act.emit(Action::Present(if goes_back { Command::Back } else { Command::Onward }));
        })
    };
    // Nothing can be edited while presenting.
    let stage = Stage { read_only: true, ghost: None, ..laboratory.stage() };
    // Until it is known what happens there, what was said before stands.
    if let Some(sentence) = sentence(laboratory, presented) {
        last.replace(sentence);
    }
    let sentence = last.borrow().clone();
    html! {
        <main ref={holder} class={classes!("presenting", blank.then_some("blank"))} tabindex="-1" onclick={turn}
            aria-label={laboratory.words(&Text::new("Stage", "讲台"))}>
            { style_sheet("presenting") }
            <h1 class={classes!(is_long(&sentence).then_some("long"))} aria-live="polite">{ sentence }</h1>
            <div class="shown">
                if is_shown(state, presented) { <Flow {stage} /><Companion laboratory={laboratory.clone()} /> }
            </div>
            { foot(laboratory, presented) }
        </main>
    }
}

/// What stands on top; none if that is not known yet.
fn sentence(laboratory: &Laboratory, presented: &Presented) -> Option<String> {
    let state = &laboratory.state;
    let scene = presented.scene.and_then(|place| Some((place + 1, state.talk.scenes.get(place)?)));
    if let Some((number, Err(why))) = scene.map(|(number, scene)| (number, &scene.link)) {
        let why = say!("Scene {number} cannot be shown: {why}.", "第 {number} 场无法显示：{}。", why.zh);
        return Some(laboratory.words(&why));
    }
    if presented.asks {
        return Some(laboratory.words(&state.bench.title()));
    }
    (!state.bench.behind).then(|| laboratory.words(&state.bench.scene.narration))
}

/// Where a talk is, what comes next once this is over, and the ways that a hand without keys needs.
fn foot(laboratory: &Laboratory, presented: &Presented) -> Html {
    let state = &laboratory.state;
    let count = state.talk.scenes.len();
    let is_over = !is_shown(state, presented) || next(state, presented).is_none();
    let coming = presented.scene.filter(|_| is_over).and_then(|scene| state.talk.scenes.get(scene + 1));
    let coming = coming.map(|scene| {
        let name = scene.name(address::CATALOGUE);
        say!("Next: {name}", "下一场：{}", name.zh)
    });
    let button = |id: &'static str, name: Text, sign, press: fn(&Act)| {
        let act = laboratory.act.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            event.stop_propagation();
            press(&act);
        });
        let name = laboratory.words(&name);
        html! { <button class="quiet" {id} aria-label={name.clone()} title={name} {onclick}>{ icon(sign) }</button> }
    };
    html! {
        <footer>
            if let Some(scene) = presented.scene { <span>{ format!("{} / {count}", scene + 1) }</span> }
            <span class="coming">{ coming.map(|coming| laboratory.words(&coming)) }</span>
            if screen::can_fill() {
                { button("fill-screen", words::FULL_SCREEN, icon::FULL_SCREEN, |_| screen::fill()) }
            }
            { button("leave-stage", words::CLOSE, icon::CLOSE, leave) }
        </footer>
    }
}

fn leave(act: &Act) {
    screen::shrink();
    act.emit(Action::Present(Command::Leave));
}

/// The keys that speakers press and clickers send. They go before all others of the page.
fn keys(act: Act, blank: UseStateHandle<bool>, is_blank: bool) -> EventListener {
    let first = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&window(), "keydown", first, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let on_button = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
        let on_button = on_button.is_some_and(|element| element.tag_name() == "BUTTON");
        let key = event.key();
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
            ("Escape", _) => leave(&act),
            ("f" | "F", _) if screen::is_full() => leave(&act),
            ("f" | "F", _) => screen::fill(),
            // Whatever is pressed brings the picture back.
            (_, None) => blank.set(!is_blank),
            _ if is_blank => blank.set(false),
            (_, Some(command)) => act.emit(Action::Present(command)),
        }
    })
}
