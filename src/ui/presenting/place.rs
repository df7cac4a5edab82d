//! Keeps the step of a talk's slide for as long as the tab is open, so that it survives a reload. The address has only the
//! slide, so that a link to it begins with its question.

use super::slide::Shown;
use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_state::presenting::Command;
use faultline_state::{Action, State, address};
use yew::prelude::*;

const KEY: &str = "faultline.slide";

/// It stores how many steps are revealed, the event of the timeline's sentence if it has one, and the slide's address.
#[hook]
pub(super) fn use_place(app: &AppContext, slide: &Shown) {
    let state = &app.state;
    let is_restored = use_mut_ref(|| state.links_opened != 1);
    let stage = state.stage.as_ref().filter(|stage| stage.scene.is_some() && slide.is_ready());
    let place = stage.map(|stage| (stage.scene, slide.revealed(), (!stage.asks).then_some(state.player.cursor)));

    let app = app.clone();
    let slide = slide.clone();
    use_effect_with(place, move |place| {
        let Some((_, revealed, event)) = *place else { return };
        if !is_restored.replace(true)
            && let Some(action) = restoring(&app.state, &slide)
        {
            return app.dispatcher.emit(action);
        }
        let event = event.map(|event| event.to_string()).unwrap_or_default();
        environment::keep_in_tab(KEY, Some(&format!("{revealed},{event} {}", address::of(&app.state))));
    });
    use_effect_with((), |()| || environment::keep_in_tab(KEY, None));
}

fn restoring(state: &State, slide: &Shown) -> Option<Action> {
    let text = environment::kept_in_tab(KEY)?;
    let (revealed, event) = text.strip_suffix(&address::of(state))?.trim_end_matches(' ').split_once(',')?;
    match event.parse() {
        Ok(event) => Some(Action::Present(Command::ReturnTo(event))),
        Err(_) => revealed.parse().ok().filter(|steps| *steps != slide.revealed()).map(|steps| slide.reveal(steps)),
    }
}
