//! The root component: the application state and its bindings to the browser.

use super::comparison::ComparisonPage;
use super::context::{AppContext, Dialog, Dispatcher, Store};
use super::deferred::{Content, Deferred};
use super::embedding;
use super::figure::{self, Editor};
use super::jobs::use_jobs;
use super::page::bad_link::BadLinkPage;
use super::page::bar::bar;
use super::page::front::front;
use super::page::help::use_help;
use super::page::notice::use_notice;
use super::page::scenario::ScenarioPage;
use super::page::visited;
use super::player::use_player;
use super::playhead::Playhead;
use super::presenting::Presenting;
use super::sharing::{Sharing, import};
use super::sql::SqlPage;
use super::{chunks, environment, history, live, shop};
use faultline_index::front::CHECK_SQL;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::SearchPhase;
use faultline_state::shared::Shared;
use faultline_state::{Action, Browser, Route, State, address, words};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The debounce delay for writing the URL: browsers throttle the History API.
const URL_DELAY_MS: u32 = 300;
/// The delay while seeking. Writing the URL takes longer than a frame, and a paused drag may resume.
const URL_DELAY_SEEKING_MS: u32 = 1_000;

/// The pending URL write.
type PendingWrite = Rc<RefCell<Option<Timeout>>>;
type Latest = Rc<RefCell<Option<Shared<State>>>>;

#[component]
pub fn App() -> Html {
    let reducer = use_reducer(|| {
        let browser = Browser {
            language: environment::language(),
            theme: environment::theme(),
            still: environment::prefers_reduced_motion(),
            framed: environment::is_framed(),
        };
        let mut state = address::first(&environment::fragment(), browser);
        state.prefer(environment::picture());
        Store(Shared::new(state))
    });
    let state = reducer.0.clone();
    let now = use_mut_ref(|| state.clone());
    now.replace(state.clone());
    let breakpoint = use_state_eq(|| environment::breakpoint(state.frame.embedded));
    let playhead = use_memo((), |()| Playhead::default());
    let dialog = use_state_eq(|| Dialog::Share);
    let dispatcher = Dispatcher::new(reducer.dispatcher(), now, (*playhead).clone(), dialog.setter());

    {
        let dispatcher = dispatcher.clone();
        let breakpoint = breakpoint.clone();
        use_effect_with((), move |()| {
            let listeners = [
                EventListener::new(&environment::window(), "hashchange", {
                    let dispatcher = dispatcher.clone();
                    move |event| visit(dispatcher.clone(), environment::new_fragment(event))
                }),
                EventListener::new(&environment::window(), "resize", {
                    let dispatcher = dispatcher.clone();
                    move |_| breakpoint.set(environment::breakpoint(dispatcher.state().frame.embedded))
                }),
                key_listener(dispatcher),
            ];
            move || drop(listeners)
        });
    }
    use_url_sync(&state);
    use_effect_with((state.language, state.theme, title(&state), visited::shown(&state)), |document| {
        let (language, theme, title, shown) = document;
        environment::show(*language, *theme, title);
        if let Some(shown) = shown {
            visited::note(shown);
        }
    });

    let app = AppContext {
        state: state.clone(),
        dispatcher,
        playhead: (*playhead).clone(),
        breakpoint: *breakpoint,
        dialog: state.shares.then_some(*dialog),
    };
    use_player(&app);
    use_jobs(&app);
    let host = use_mut_ref(|| None);
    {
        let app = app.clone();
        use_effect(move || {
            if app.state.frame.embedded {
                embedding::sync(&host, &app);
            }
        });
    }
    use_effect_with((state.frame.embedded, app.dispatcher.clone()), |(is_embedded, dispatcher)| {
        if !is_embedded {
            let dispatcher = dispatcher.clone();
            spawn_local(async move {
                chunks::input_handlers_loaded().await;
                import::install(&dispatcher);
            });
        }
    });
    use_effect_with((state.frame.embedded, app.dispatcher.clone()), |(is_embedded, dispatcher)| {
        if !is_embedded && let Some(stored) = environment::kept_in_tab(environment::EDITOR_KEY) {
            let dispatcher = dispatcher.clone();
            spawn_local(async move {
                if chunks::load_named(&format!("later {stored}")).await {
                    figure::reopen(&dispatcher, &stored);
                }
            });
        }
    });
    let notice = use_notice(&app);
    let help = use_help(&app);
    // A link that looks like a composed figure has loaded only that, but an error in the figure shows the whole run.
    let scenario = &state.player.run.scenario;
    let is_uncomposed = state.frame.embedded && scenario.figure_edits.is_some() && !state.is_composed_embed();
    let has_chunks = chunks::use_chunks(is_uncomposed.then(|| format!("later {}", scenario.protocol.id())));
    let page = match &state.route {
        Route::Scenario if is_uncomposed && !has_chunks => Html::default(),
        Route::Front => front(&app),
        Route::Scenario if state.is_composed_embed() => html! { <main>{ live::stage(&app) }</main> },
        Route::Scenario | Route::Uncompiled(_) => html! { <ScenarioPage app={app.clone()} /> },
        Route::Comparison(comparison) => {
            html! { <ComparisonPage app={app.clone()} comparison={*comparison} /> }
        }
        Route::Shop(design) => shop::page(&app, design),
        Route::Sql(_) => html! { <SqlPage app={app.clone()} /> },
        Route::History(packed) => history::page(&app, packed),
        Route::InvalidLink { .. } => html! { <BadLinkPage app={app.clone()} /> },
    };
    if state.stage.is_some() {
        return html! { <><Presenting {app} />{ notice }</> };
    }
    // Only a theme that the host has chosen is sure to be readable on the host's background.
    let is_clear = state.is_composed_embed() && state.theme != faultline_state::Theme::Auto;
    html! {
        <div class={classes!("app", state.frame.embedded.then_some("embedded"), is_clear.then_some("clear"))}>
            if !state.frame.embedded { <Deferred content={Content::Static(app.clone(), bar)} /> }
            { page }
            { notice }
            { help }
            if state.shares {
                if *dialog == Dialog::Share { <Sharing app={app.clone()} /> } else { <Editor app={app.clone()} /> }
            }
        </div>
    }
}

thread_local! {
    /// The followed link that is waiting for its chunks. Until then the state is that of the page being left.
    static PENDING_VISIT: RefCell<Option<Rc<str>>> = const { RefCell::new(None) };
}

fn is_visit_pending() -> bool {
    PENDING_VISIT.with_borrow(Option::is_some)
}

/// Navigates to a URL fragment once the chunks it needs have loaded, unless another link has been followed by then.
pub fn visit(dispatcher: Dispatcher, fragment: String) {
    let visit: Rc<str> = Rc::from(fragment.as_str());
    PENDING_VISIT.set(Some(visit.clone()));
    spawn_local(async move {
        let is_loaded = chunks::load_for(&fragment).await;
        let latest = PENDING_VISIT.with_borrow_mut(|pending| pending.take_if(|pending| Rc::ptr_eq(pending, &visit)));
        if latest.is_none() {
            return;
        }

        if is_loaded {
            dispatcher.emit(Action::Visit(fragment));
        } else {
            environment::write_fragment(&address::of(&dispatcher.state()), false);
        }
    });
}

/// The document title.
fn title(state: &State) -> String {
    let name = words::FAULTLINE.in_language(state.language).to_owned();
    let question = match &state.route {
        Route::Scenario => state.player.title(),
        Route::Comparison(comparison) => comparison.0.question.clone(),
        Route::Shop(_) => faultline_shop::QUESTION,
        Route::Sql(_) => CHECK_SQL,
        Route::History(_) => history::QUESTION,
        Route::Front | Route::Uncompiled(_) | Route::InvalidLink { .. } => return name,
    };
    format!("{} · {name}", question.in_language(state.language))
}

/// Keeps the URL in sync. Navigation pushes a history entry; edits and seeks replace the current one.
#[hook]
fn use_url_sync(state: &Shared<State>) {
    let pending = use_mut_ref(|| None::<Timeout>);
    let latest = use_mut_ref(|| None::<Shared<State>>);
    use_effect_with(state.clone(), move |state| {
        let before = latest.replace(Some(state.clone()));
        if is_visit_pending() {
            return;
        }
        let has = |same: fn(&State, &State) -> bool| before.as_ref().is_some_and(|before| same(before, state));
        let moved = has(|before, now| before.acts == now.acts);
        if moved && has(|before, now| before.player.playing && now.player.playing) {
            // The URL does not change during playback.
            return;
        }
        // An iframe must not add to its host's history.
        if has(|before, now| before.visits != now.visits) && !state.frame.embedded {
            // Back must return to the latest step, whose address may still be waiting.
            if let Some((_, before)) = pending.take().zip(before) {
                environment::write_fragment(&address::of(&before), false);
            }
            environment::write_fragment(&address::of(state), true);
        } else if has(is_figure_edited) {
            // Only the URL keeps a figure's edits, so they are written at once.
            environment::write_fragment(&address::of(state), false);
        } else if !(moved || is_searching(state)) || pending.borrow().is_none() {
            let delay_ms = if moved { URL_DELAY_SEEKING_MS } else { URL_DELAY_MS };
            write_url_debounced(pending.clone(), latest.clone(), environment::fragment(), delay_ms);
        }
    });
}

fn is_figure_edited(before: &State, now: &State) -> bool {
    let [old, new] = [before, now].map(|state| state.player.run.scenario.figure_edits.as_ref());
    old != new && before.links_opened == now.links_opened
}

/// A search reports its progress so often that the state is never stable.
fn is_searching(state: &State) -> bool {
    state.inquiry.as_ref().is_some_and(|inquiry| inquiry.phase == SearchPhase::InProgress)
}

/// Writes the URL once the state has been stable for `delay_ms`. While seeking it polls, because resetting a timer on
/// every move costs more.
fn write_url_debounced(pending: PendingWrite, latest: Latest, fragment: String, delay_ms: u32) {
    let awaited = latest.borrow().clone();
    let slot = pending.clone();
    *slot.borrow_mut() = Some(Timeout::new(delay_ms, move || {
        *pending.borrow_mut() = None;
        let state = latest.borrow().clone();
        // Don't overwrite the URL if the user has navigated away.
        let Some(state) = state.filter(|_| environment::fragment() == fragment && !is_visit_pending()) else {
            return;
        };
        if state.player.playing || is_searching(&state) || awaited.is_some_and(|awaited| awaited == state) {
            environment::write_fragment(&address::of(&state), false);
        } else {
            write_url_debounced(pending, latest, fragment, URL_DELAY_SEEKING_MS);
        }
    }));
}

/// The browser closes it on Escape, after the key's listeners have run.
fn has_open_dialog() -> bool {
    matches!(gloo::utils::document().query_selector("dialog[open]"), Ok(Some(_)))
}

/// Returns whether it was open.
fn close_site_menu() -> bool {
    let Ok(Some(menu)) = gloo::utils::document().query_selector(".site-menu[open]") else { return false };
    drop(menu.remove_attribute("open"));
    environment::focus("site-menu");
    true
}

/// Global shortcuts, except in text fields: help, undo, redo, and closing a counterexample. All others need focus on
/// the flow.
fn key_listener(dispatcher: Dispatcher) -> EventListener {
    EventListener::new(&gloo::utils::document(), "keydown", move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if environment::is_typing(event.target()) {
            return;
        }
        let has_counterexample = dispatcher.state().player.saved_run.is_some();
        let with_control = event.ctrl_key() || event.meta_key();
        let action = match (event.key().as_str(), with_control) {
            ("?", false) => Action::Help(true),
            ("Escape", false) if close_site_menu() => return,
            // A handler that closed something else has prevented the default.
            ("Escape", false) if !event.default_prevented() && !has_open_dialog() && has_counterexample => {
                Action::Explore(Command::Return)
            }
            ("z", true) => Action::Undo,
            ("Z", true) | ("y", true) => Action::Redo,
            _ => return,
        };
        dispatcher.emit(action);
    })
}
