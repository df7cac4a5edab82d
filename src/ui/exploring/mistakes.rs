//! The protocol's deliberate mistakes. A click enables one and searches for a short counterexample.

use super::result::answer;
use crate::ui::context::AppContext;
use faultline_protocol::Parameter;
use faultline_protocol::parameter::Choice;
use faultline_search::Request;
use faultline_state::Action;
use faultline_state::address::{self, CATALOGUE};
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::SubmittedTask;
use faultline_text::Text;
use faultline_text::say;
use faultline_worker::work::Task;
use yew::prelude::*;

/// Empty if the protocol has no mistakes.
pub fn gallery(app: &AppContext) -> Html {
    let protocol = app.state.player.run.scenario.protocol;
    let all = protocol
        .parameters()
        .iter()
        .flat_map(|parameter| parameter.mistakes().map(move |mistake| (parameter, mistake)));
    let mistakes: Vec<(&'static Parameter, &'static Choice)> = all.collect();
    if mistakes.is_empty() {
        return Html::default();
    }
    html! {
        <section class="gallery">
            <h2>{ app.text(&Text::new("Deliberate mistakes", "故意引入的错误")) }</h2>
            <p class="help">{ app.text(&Text::new(
                "Each is a one-line bug in the protocol. Click one to enable it in a fresh run and search for a short counterexample.",
                "每一项都是协议实现中的一个单行 bug。点击即可在新的运行中启用，并搜索简短的反例。",
            )) }</p>
            <ul>{ for mistakes.into_iter().map(|(parameter, mistake)| row(app, parameter, mistake)) }</ul>
        </section>
    }
}

fn row(app: &AppContext, parameter: &'static Parameter, mistake: &'static Choice) -> Html {
    let player = &app.state.player;
    let protocol = player.run.scenario.protocol;
    // Mistake keys are unique only within a parameter.
    let mistake_key = (parameter.key, mistake.key);
    let on_press = app.dispatcher.on(move |_: MouseEvent| {
        let (scenario, question) = Request::of_mistake(CATALOGUE, protocol, parameter, mistake);
        let task = Task::SearchFaults(question);
        Action::Explore(Command::Ask(Box::new(SubmittedTask {
            task,
            scenario,
            from: None,
            scenario_spec: None,
            mistake: Some(mistake_key),
        })))
    });
    let properties = protocol.properties();
    let breaks = properties.iter().find(|property| Some(property.id) == mistake.breaks);
    let inquiry = app.state.inquiry.as_ref().filter(|inquiry| {
        inquiry.asked.mistake == Some(mistake_key) && inquiry.asked.scenario.protocol.id() == protocol.id()
    });
    // A choice's name alone may be as vague as “always”.
    let of = &parameter.name;
    let choice = &mistake.name;
    let name = app.text(&say!("{of}: {choice}", "{of:#}：{choice:#}"));
    let id = format!("explore-{}-{}", parameter.key, mistake.key);
    html! {
        <li key={id.clone()}>
            <div class="wrong-line">
                <span class="name">{ name.clone() }</span>
                if let Some(property) = breaks { <span class="muted">{ app.text(&property.title) }</span> }
                <button type="button" class="button" {id} onclick={on_press}
                    aria-label={format!("{}: {name}", app.text(&BREAK_IT))}>
                    { app.text(&BREAK_IT) }
                </button>
            </div>
            if let Some(inquiry) = inquiry {
                <div class="found">
                    { answer(app, inquiry) }
                    if inquiry.found().is_none() {
                        { recorded(app, parameter, mistake) }
                    }
                </div>
            }
        </li>
    }
}

/// A link to the catalogue's scenario for the mistake, in case a short search does not find it.
fn recorded(app: &AppContext, parameter: &Parameter, mistake: &Choice) -> Html {
    let protocol = app.state.player.run.scenario.protocol;
    let Some((prefix, listed)) = Request::recorded(CATALOGUE, protocol, parameter, mistake) else {
        return Html::default();
    };
    html! {
        <p>
            { app.text(&prefix) }
            <a href={address::of_scenario(listed.scenario_spec.id)}>{ app.text(&listed.scenario_spec.question) }</a>
        </p>
    }
}

const BREAK_IT: Text = Text::new("Show a counterexample", "查看反例");
