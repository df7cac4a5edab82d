//! The drawer: it opens beside the picture, or under it on a phone, so that the effect of an edit stays in view.

use super::choices::Choices;
use super::legend::Legend;
use super::lines::content;
use crate::ui::choosing::list::list;
use crate::ui::context::{Act, Laboratory};
use crate::ui::environment;
use crate::ui::following::{Draw, Part};
use crate::ui::icon::{self, icon};
use crate::ui::player::transport::pace;
use faultline::state::{Action, Section, words};
use faultline::text::Text;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

const DRAWER_ID: &str = "drawer";

/// What the drawer holds.
#[derive(Clone, Copy, PartialEq)]
pub enum Drawer {
    Actions,
    /// The events that may come next, which is one of the actions.
    NextEvents,
    Settings,
    Legend,
}

impl Drawer {
    /// The one that is open.
    pub fn open(laboratory: &Laboratory) -> Option<Drawer> {
        let bench = &laboratory.state.bench;
        // A found run opens with its faults listed, but a phone needs that room for the two pictures.
        let is_crowded =
            laboratory.breadth.is_phone() && bench.beside.is_some() && bench.section == Some(Section::Faults);
        match () {
            () if bench.choosing.is_some() => Some(Drawer::NextEvents),
            () if bench.sheet => Some(Drawer::Actions),
            () if bench.legend => Some(Drawer::Legend),
            () if bench.section.is_some_and(Section::is_settings) && !is_crowded => Some(Drawer::Settings),
            () => None,
        }
    }

    /// The ID and the icon of its button, and its title.
    fn label(self) -> (&'static str, &'static str, Text) {
        match self {
            Drawer::Actions | Drawer::NextEvents => ("break-it", icon::MORE, words::MORE_ACTIONS),
            Drawer::Settings => ("line-settings", icon::SETTINGS, words::SETTINGS),
            Drawer::Legend => ("open-legend", icon::LEGEND, words::LEGEND),
        }
    }

    /// Opens or closes it. The focus goes into it, or back to its button.
    fn toggle(self, act: &Act, open: bool) {
        act.emit(match self {
            Drawer::Actions | Drawer::NextEvents => Action::Sheet(open),
            Drawer::Settings => Action::Open(open.then_some(Section::Parameters)),
            Drawer::Legend => Action::Legend(open),
        });
        let id = if open { DRAWER_ID } else { self.label().0 };
        // It is drawn first.
        Timeout::new(0, move || environment::focus(id)).forget();
    }

    pub fn button(self, laboratory: &Laboratory) -> Html {
        let (id, sign, title) = self.label();
        let (name, act) = (laboratory.words(&title), laboratory.act.clone());
        let is_open = Drawer::open(laboratory) == Some(self);
        let onclick = Callback::from(move |_: MouseEvent| self.toggle(&act, !is_open));
        html! {
            <button class="button opens-drawer" {id} aria-label={name.clone()} title={name.clone()} aria-expanded={is_open.to_string()}
                aria-controls={is_open.then_some(DRAWER_ID)} {onclick}>{ icon(sign) }<span>{ name }</span></button>
        }
    }

    pub fn draw(self, laboratory: &Laboratory) -> Html {
        let body: fn(&Laboratory) -> Html = match self {
            // That list has a heading and keys of its own.
            Drawer::NextEvents => return html! { <div class="drawer">{ list(laboratory) }</div> },
            Drawer::Actions => |laboratory| html! { <Choices laboratory={laboratory.clone()} /> },
            Drawer::Settings => settings,
            Drawer::Legend => |laboratory| html! { <Legend laboratory={laboratory.clone()} /> },
        };
        let (button_id, _, title) = self.label();
        let title = laboratory.words(&title);
        let act = laboratory.act.clone();
        let close = Callback::from(move |()| self.toggle(&act, false));
        let onclick = close.reform(|_: MouseEvent| ());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                close.emit(());
            }
        });
        html! {
            <section key={button_id} class="drawer" id={DRAWER_ID} tabindex="0" aria-label={title.clone()} {onkeydown}>
                <div class="dialog-head">
                    <h2>{ title }</h2>
                    <button class="quiet" id="close-drawer" aria-label={laboratory.words(&words::CLOSE)} {onclick}>{ icon(icon::CLOSE) }</button>
                </div>
                <Part draw={Draw::Whole(laboratory.clone(), body)} />
            </section>
        }
    }
}

fn settings(laboratory: &Laboratory) -> Html {
    html! {
        <>
            { content(laboratory, Section::Faults) }
            { content(laboratory, Section::Parameters) }
            { pace(laboratory) }
        </>
    }
}
