//! The polite ARIA live region, and the toast that confirms an edit.

use crate::ui::context::AppContext;
use faultline_state::Route;
use faultline_text::Text;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long a toast is shown.
const NOTICE_MS: u32 = 5_000;

#[hook]
pub fn use_notice(app: &AppContext) -> Html {
    let announcement = &app.state.announcement;
    let shown = use_state_eq(|| None::<u32>);
    // Narration during playback must not dismiss the toast.
    let latest = use_mut_ref(|| None::<(u32, Text)>);
    if announcement.notice {
        latest.replace(Some((announcement.number, announcement.text.clone())));
    }
    let latest = latest.borrow().clone();
    {
        let shown = shown.clone();
        use_effect_with(latest.as_ref().map(|(number, _)| *number), move |number| {
            let waiting = number.map(|number| {
                shown.set(Some(number));
                Timeout::new(NOTICE_MS, move || shown.set(None))
            });
            move || drop(waiting)
        });
    }
    let notice = latest.filter(|(number, _)| *shown == Some(*number));
    // A run's narration must not linger on a page without a run.
    let is_current = announcement.notice || matches!(app.state.route, Route::Front | Route::Scenario);
    html! {
        <>
            <div class="unseen" role="status" aria-live="polite" id="speech">
                if is_current { <span key={announcement.number}>{ app.text(&announcement.text) }</span> }
            </div>
            if let Some((_, text)) = notice { <p class="notice" aria-hidden="true">{ app.text(&text) }</p> }
        </>
    }
}
