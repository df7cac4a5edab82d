//! The iframe's side of the embedding API (`docs/guide/embedding.md`): commands from the host page, and events sent to it.
//!
//! Only well-formed messages from the parent window are accepted. Events go only to that window, after its `hello`.

mod controls;
pub mod height;
mod order;
mod poster;
mod report;
pub mod reveal;
pub mod seek_animation;

use super::context::AppContext;
use super::environment::{element, is_framed, window};
use super::faults::targets::FLOW_ID;
use super::resize::ResizeListener;
use super::sql;
pub use controls::{full_page_link, restore_button, section};
use faultline_figure::ShownRun;
use faultline_figure::live::violations;
use faultline_scenario::Scenario;
use faultline_scenario::link::Range;
use faultline_scenario::run::PropertyVerdict;
use faultline_state::Route;
use faultline_state::embedding::{Order, has_played};
use faultline_state::shared::Shared;
use faultline_state::{Action, State, address, verdict};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use poster::Poster;
use report::HostEvent;
use seek_animation::SeekAnimation;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;

/// The iframe's connection to its host.
pub struct Embedding {
    /// The sender of the latest `hello`.
    host: Rc<RefCell<Option<Host>>>,
    poster: Rc<Poster>,
    /// The run whose picture is observed, or `None` for the SQL page.
    observed: Option<(Option<Shared<ShownRun>>, Option<ResizeListener>)>,
    seek_animation: SeekAnimation,
    /// Restarts a looping run.
    restart: Option<Timeout>,
    _listener: EventListener,
}

/// The host page, and the state last reported to it.
struct Host {
    origin: String,
    /// The height that it was told last.
    height: Option<u32>,
    reported: Reported,
}

#[derive(Default)]
struct Reported {
    scenario: Option<Scenario>,
    cursor: Option<u32>,
    playing: bool,
}

/// Called after every render of an embed. Starts listening on the first call, and reports changes to the host.
pub fn sync(embedding: &RefCell<Option<Embedding>>, app: &AppContext) {
    let mut embedding = embedding.borrow_mut();
    let embedding = embedding.get_or_insert_with(|| Embedding::begin(app));
    // To the host, the playhead has not moved for the poster.
    let is_poster = embedding.poster.is_shown();
    if let Some(host) = embedding.host.borrow_mut().as_mut().filter(|_| !is_poster) {
        host.report_changes(&app.state);
    }
    embedding.observe(app);
    embedding.seek_animation.follow(&app.state.player, &app.playhead);
    if !(app.state.frame.repeats && has_played(&app.state)) || app.state.still || is_poster {
        embedding.restart = None;
    } else if embedding.restart.is_none() {
        let dispatcher = app.dispatcher.clone();
        let play = move || dispatcher.emit(Action::Obey(Rc::new(Order::Play(Range::default()))));
        embedding.restart = Some(Timeout::new(LOOP_PAUSE_MS, play));
    }
}

/// Asks the stop to go on to the next question. It is a page of this site.
pub fn leave_stop() {
    if let Ok(Some(parent)) = window().parent() {
        drop(parent.post_message(&HostEvent::new("next").into(), "/"));
    }
}

/// The pause before a looping run restarts. It matches the `<fault-line>` element's.
const LOOP_PAUSE_MS: u32 = 1_500;

impl Embedding {
    fn begin(app: &AppContext) -> Embedding {
        let host = Rc::new(RefCell::new(None));
        let poster = Rc::new(Poster::default());
        let dispatcher = app.dispatcher.clone();
        let host_handle = host.clone();
        let poster_handle = poster.clone();
        let listener = EventListener::new(&window(), "message", move |event| {
            let Some(event) = event.dyn_ref::<MessageEvent>().filter(|event| is_from_host(event)) else { return };
            match order::read(&event.data()) {
                Some(Order::Hello) => {
                    let mut host = Host { origin: event.origin(), height: None, reported: Reported::default() };
                    let state = dispatcher.state();
                    host.report_changes(&state);
                    host.report_height(&state);
                    host_handle.replace(Some(host));
                }
                // A poster shows the ending.
                Some(Order::Poster) if dispatcher.state().frame.reveals || dispatcher.state().is_composed_embed() => {}
                Some(Order::Poster) => poster_handle.show(&dispatcher),
                Some(order) => {
                    if !matches!(order, Order::Pause | Order::Theme(_)) {
                        poster_handle.hide(&dispatcher);
                    }
                    dispatcher.emit(Action::Obey(Rc::new(order)));
                }
                // Not one of our messages.
                None => {}
            }
        });
        let seek_animation = SeekAnimation::default();
        Embedding { host, poster, observed: None, seek_animation, restart: None, _listener: listener }
    }

    /// Reports the height for a new run, and whenever its picture changes size.
    fn observe(&mut self, app: &AppContext) {
        let run = (!matches!(app.state.route, Route::Sql(_))).then(|| app.state.player.run.clone());
        if self.observed.as_ref().is_some_and(|(observed, observer)| *observed == run && observer.is_some()) {
            return;
        }
        let host = self.host.clone();
        let dispatcher = app.dispatcher.clone();
        let report = move || {
            if let Some(host) = &mut *host.borrow_mut() {
                host.report_height(&dispatcher.state());
            }
        };
        let picture = element(super::live::COMPOSED_ID).or_else(|| element(FLOW_ID)).or_else(|| element(sql::PAGE_ID));
        let observer = picture.and_then(|picture| ResizeListener::new([picture], report));
        self.observed = Some((run, observer));
    }
}

/// Whether the message comes from the parent window of an iframe.
fn is_from_host(event: &MessageEvent) -> bool {
    let parent = window().parent().ok().flatten();
    let source = event.source();
    is_framed() && parent.zip(source).is_some_and(|(parent, source)| JsValue::from(parent) == JsValue::from(source))
}

impl Host {
    /// Reports changes since the last call, once the scene is up to date.
    fn report_changes(&mut self, state: &State) {
        let player = &state.player;
        if player.behind {
            return;
        }
        let link = address::here(state);
        let scenario = &player.run.scenario;
        let is_sql = matches!(state.route, Route::Sql(_));
        // A sandbox moves its horizon by itself, which is no edit.
        if let Some(reported) = self.reported.scenario.as_mut().filter(|_| player.is_sandbox()) {
            reported.until = scenario.until;
        }
        if self.reported.scenario.as_ref() != Some(scenario) {
            let name = if self.reported.scenario.is_none() { "ready" } else { "edit" };
            // An input in a sandbox keeps its past, whose violations have been reported.
            let cursor = self.reported.cursor.filter(|_| player.is_sandbox());
            self.reported = Reported { scenario: Some(scenario.clone()), cursor, playing: false };
            self.post(HostEvent::new(name).text("link", &link).number("of", if is_sql { 0 } else { player.run.len() }));
        }
        // An answer has no playback.
        if is_sql {
            return;
        }
        let before = self.reported.cursor.replace(player.cursor);
        let moved = before != Some(player.cursor);
        if !moved && self.reported.playing == player.playing {
            return;
        }
        self.reported.playing = player.playing;
        let step = |name| {
            HostEvent::new(name)
                .number("number", player.cursor + 1)
                .number("of", player.run.len())
                .text("t", &player.at().to_string())
                .flag("playing", player.playing)
                .flag("ended", has_played(state))
                .text("link", &link)
        };
        self.post(step("step"));
        if moved && state.stops().contains(&player.cursor) {
            self.post(step("beat").text("words", player.scene.narration.in_language(state.language)));
        }
        // Seeking backwards does not retract a verdict.
        let passed = |event: u32| before.is_none_or(|before| before < event) && event <= player.cursor;
        // Playback ends on the decisive event, so the verdicts that are still open are reported there.
        // A sandbox has no end, and reports only violations.
        let rest = if player.is_sandbox() { u32::MAX } else { player.resting_event() };
        let is_reported = |result: &&PropertyVerdict| {
            !player.is_sandbox() || violations(&player.run).any(|(_, property)| property.id == result.property.id)
        };
        for result in player.run.verdicts.iter().filter(is_reported) {
            if passed(verdict::decided_at(&player.run, result).min(rest)) {
                let id = result.property.id;
                let word = result.verdict.word();
                self.post(HostEvent::new("verdict").text("property", id).text("verdict", word));
            }
        }
    }

    fn report_height(&mut self, state: &State) {
        // Rounding must not make the host and the embed resize each other forever.
        let is_new = |height: &u32| self.height.is_none_or(|before| before.abs_diff(*height) > 2);
        if let Some(height) = height::measured(state).filter(is_new) {
            self.height = Some(height);
            self.post(HostEvent::new("size").number("height", height));
        }
    }

    fn post(&self, report: HostEvent) {
        let Some(parent) = window().parent().ok().flatten() else { return };
        // A host with an opaque origin, such as a local file, can only be addressed as `*`.
        let target = if self.origin.is_empty() || self.origin == "null" { "*" } else { &self.origin };
        // The host may have navigated away.
        drop(parent.post_message(&report.into(), target));
    }
}
