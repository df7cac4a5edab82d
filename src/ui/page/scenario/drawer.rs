//! The drawer: it opens beside the picture, or under it on a phone, so that the effect of an edit stays in view.

use super::details::Details;
use super::sections::content;
use super::suggestions::ActionList;
use crate::ui::context::{AppContext, Dispatcher};
use crate::ui::deferred::{Content, Deferred};
use crate::ui::environment;
use crate::ui::faults::next_event::list;
use crate::ui::icon::{self, icon};
use crate::ui::player::transport::pace;
use crate::ui::views::details::legend::Legend;
use faultline_state::{Action, Section, words};
use faultline_text::Text;
use yew::prelude::*;

const DRAWER_ID: &str = "drawer";
const FAULTS_AND_SETTINGS: Text = Text::new("Faults and settings", "故障和参数");

#[derive(Clone, Copy, PartialEq)]
pub enum Drawer {
    Actions,
    /// The events that may come next, which is one of the actions.
    NextEvents,
    Settings,
    Legend,
}

impl Drawer {
    /// The open drawer, if any.
    pub fn open(app: &AppContext) -> Option<Drawer> {
        let player = &app.state.player;
        match () {
            () if player.choosing.is_some() => Some(Drawer::NextEvents),
            () if player.is_action_list_open => Some(Drawer::Actions),
            () if player.legend => Some(Drawer::Legend),
            () if player.section.is_some_and(Section::is_settings) => Some(Drawer::Settings),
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
    pub fn toggle(self, dispatcher: &Dispatcher, open: bool) {
        dispatcher.emit(match self {
            Drawer::Actions | Drawer::NextEvents => Action::ActionList(open),
            Drawer::Settings => Action::Open(open.then_some(Section::Parameters)),
            Drawer::Legend => Action::Legend(open),
        });

        // A document opens the legend from its list of actions.
        let opener = if self == Drawer::Legend && dispatcher.state().is_document() { Drawer::Actions } else { self };
        environment::focus_when_rendered(if open { DRAWER_ID } else { opener.label().0 });
    }

    pub fn button(self, app: &AppContext) -> Html {
        let (id, sign, title) = self.label();
        let title = if self == Drawer::Settings && app.state.is_document() { FAULTS_AND_SETTINGS } else { title };
        let name = app.text(&title);
        let dispatcher = app.dispatcher.clone();
        let is_open = Drawer::open(app) == Some(self);
        let onclick = Callback::from(move |_: MouseEvent| self.toggle(&dispatcher, !is_open));
        html! {
            <button class="button opens-drawer" {id} aria-label={name.clone()} title={name.clone()} aria-expanded={is_open.to_string()}
                aria-controls={is_open.then_some(DRAWER_ID)} {onclick}>{ icon(sign) }<span>{ name }</span></button>
        }
    }

    pub fn draw(self, app: &AppContext) -> Html {
        let body: fn(&AppContext) -> Html = match self {
            // That list has a heading and keys of its own.
            Drawer::NextEvents => return html! { <div class="drawer">{ list(app) }</div> },
            Drawer::Actions => |app| html! { <ActionList app={app.clone()} /> },
            Drawer::Settings => settings,
            Drawer::Legend => |app| html! { <Legend app={app.clone()} /> },
        };
        let (button_id, _, title) = self.label();
        let title = app.text(&title);
        let dispatcher = app.dispatcher.clone();
        let close = Callback::from(move |()| self.toggle(&dispatcher, false));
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
                    <button class="quiet" id="close-drawer" aria-label={app.text(&words::CLOSE)} {onclick}>{ icon(icon::CLOSE) }</button>
                </div>
                <Deferred content={Content::Full(app.clone(), body)} />
            </section>
        }
    }
}

/// The protocol's own settings come first, unless the list of faults was asked for.
fn settings(app: &AppContext) -> Html {
    let faults = content(app, Section::Faults);
    let parameters = content(app, Section::Parameters);
    let is_about_faults = app.state.player.section == Some(Section::Faults);
    let sections = if is_about_faults { [faults, parameters] } else { [parameters, faults] };
    html! { <>{ for sections }<Details app={app.clone()} />{ pace(app) }</> }
}
