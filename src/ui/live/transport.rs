//! Live's playback controls: play, the scrubber with the clock, speed, undo, start over and the list of events.

use super::{Message, Parts, is_editable};
use crate::ui::context::{AppContext, Dialog};
use crate::ui::embedding::full_page_link;
use crate::ui::icon::{self, icon};
use crate::ui::player::picture_switch::picture_switch;
use crate::ui::player::speed::speeds;
use faultline_picture::path::written;
use faultline_scenario::words::instant;
use faultline_state::live::words::{FAST_FORWARD, RECENT_EVENTS, START_OVER};
use faultline_state::live::{Command, Playback};
use faultline_state::{Action, words};
use faultline_text::Text;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The scrubber's granularity, and how often it and the clock are updated.
const STEP_MS: f64 = 100.0;

#[derive(Default)]
pub(super) struct Transport {
    scrubber: NodeRef,
    clock: NodeRef,
    /// The start, the end and the position that are shown, in steps.
    shown: Option<[f64; 3]>,
}

impl Transport {
    /// Play and the scrubber alone, for a composed figure.
    pub fn plain(&self, parts: &Parts) -> Html {
        html! { <div class="live-transport" role="group" aria-label={parts.app.text(&words::TRANSPORT)}>{ self.playing(parts) }</div> }
    }

    fn playing(&self, parts: &Parts) -> Html {
        let (name, sign) = match parts.playback.toggle(&parts.app.state.player) {
            Action::Pause => (words::PAUSE, icon::PAUSE),
            Action::Play | Action::Live(Command::StartOver) => (words::AGAIN, icon::PLAY),
            _ => (words::PLAY, icon::PLAY),
        };
        let oninput = parts.link.callback(|event: InputEvent| {
            Message::Scrub(event.target_unchecked_into::<HtmlInputElement>().value_as_number() * STEP_MS)
        });
        html! {
            <>
                { button(parts, "play", name, sign, Some(Message::PlayOrPause)) }
                <div>
                    <input ref={&self.scrubber} id="scrubber" type="range" aria-label={parts.app.text(&words::POSITION)} {oninput} />
                    <time ref={&self.clock} />
                </div>
            </>
        }
    }

    pub fn view(&self, parts: &Parts) -> Html {
        let app = parts.app;
        let player = &app.state.player;
        let is_free = parts.playback.current_try().is_none();
        html! {
            <div class="live-transport" role="group" aria-label={app.text(&words::TRANSPORT)}>
                { self.playing(parts) }
                { speeds(app) }
                if is_editable(app) && is_free {
                    if player.history.is_edited() || !app.state.frame.embedded {
                        { button(parts, "live-undo", words::UNDO, icon::UNDO, player.history.is_edited().then_some(Message::Dispatch(Action::Undo))) }
                    }
                    { button(parts, "start-over", START_OVER, icon::REPLAY, Some(Message::Dispatch(Action::Live(Command::StartOver)))) }
                }
                if is_free {
                    <button class="quiet" id="recent-events" aria-label={app.text(&RECENT_EVENTS)} title={app.text(&RECENT_EVENTS)}
                        aria-expanded={parts.shows_events.to_string()} onclick={parts.on_click(Some(Message::ToggleEvents))}>
                        { icon(icon::LIST) }
                    </button>
                }
                // A sandbox has the switch in its header.
                if !player.is_sandbox() && app.dialog != Some(Dialog::FigureEditor) { { picture_switch(app) } }
                if app.state.frame.embedded { { full_page_link(app) } }
            </div>
        }
    }

    pub fn draw(&mut self, app: &AppContext, playback: &Playback) {
        let Some((scrubber, clock)) = self.scrubber.cast::<HtmlInputElement>().zip(self.clock.get()) else { return };
        let player = &app.state.player;
        let range = playback.range_ms(player);
        let steps = [range.start() - STEP_MS, *range.end(), playback.position_ms()].map(|ms| (ms / STEP_MS).ceil());
        let shown = self.shown.replace(steps);
        if shown == Some(steps) && player.playing {
            return;
        }

        let [start, end, position] = steps.map(written);
        // Setting a limit lays out the control again, even if it is the same.
        if shown.is_none_or(|shown| shown[..2] != steps[..2]) {
            scrubber.set_min(&start);
            scrubber.set_max(&end);
        }
        scrubber.set_value(&position);

        let time = match player.run.scenario.schedule {
            Some(_) => app.text(&words::ORDER_ONLY),
            None if playback.is_hurried() && player.playing => app.text(&FAST_FORWARD),
            None => instant(playback.now()),
        };
        clock.set_text_content(Some(&time));
        drop(scrubber.set_attribute("aria-valuetext", &time));
    }
}

fn button(parts: &Parts, id: &'static str, name: Text, sign: &'static str, message: Option<Message>) -> Html {
    let name = parts.app.text(&name);
    html! {
        <button class="quiet" {id} aria-label={name.clone()} title={name} aria-disabled={message.is_none().then_some("true")}
            onclick={parts.on_click(message.clone())}>{ icon(sign) }</button>
    }
}
