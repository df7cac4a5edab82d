//! Thumbnails of earlier runs, to reopen or to compare with the current run.

use super::targets::FLOW_ID;
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::page::thumbnail::thumbnail;
use faultline_figure::ShownRun;
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::words::Words;
use faultline_state::shared::Shared;
use faultline_state::{Action, words};
use std::rc::Rc;
use yew::prelude::*;

pub fn earlier(app: &AppContext) -> Html {
    let earlier = &app.state.player.earlier;
    if earlier.is_empty() {
        return Html::default();
    }
    html! {
        <section class="earlier-runs">
            <h2 class="small">{ app.text(&words::EARLIER_RUNS) }</h2>
            <div class="earlier">{ for earlier.iter().map(|(run, picture)| card(app, run, picture)) }</div>
        </section>
    }
}

fn card(app: &AppContext, run: &Shared<ShownRun>, picture: &Rc<Thumbnail>) -> Html {
    let name = match run.scenario.faults.last() {
        None => app.text(&words::WITHOUT_FAULTS),
        Some(fault) => app.text(&Words::new(run.scenario.protocol, &run.topology).fault(fault)),
    };
    let reopened = run.clone();
    let beside = run.clone();
    let reopen = app.dispatcher.on(move |_: MouseEvent| Action::Reopen(reopened.clone()));
    let compare = app.dispatcher.on(move |_: MouseEvent| {
        environment::go_to(FLOW_ID);
        Action::CompareEarlier(beside.clone())
    });
    html! {
        <figure key={run.digest.to_string()}>
            { thumbnail(picture.paths()) }
            <figcaption>{ name }</figcaption>
            <span>
                <button class="quiet" onclick={reopen}>{ app.text(&words::REOPEN) }</button>
                <button class="quiet" onclick={compare}>{ app.text(&words::COMPARE) }</button>
            </span>
        </figure>
    }
}
