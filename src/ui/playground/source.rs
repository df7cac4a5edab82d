//! A catalogue program's read-only source, with the lines that ran at the playhead, and the incident that it reproduces.

use super::drafts;
use super::editor::{self, EDITOR_ID, TEXT_ID};
use super::pane::checkbox;
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::style_sheet::style_sheet;
use faultline_protocol::Incident;
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::program::copy;
use faultline_state::drafts::Content;
use faultline_state::program::{marks, text_of};
use faultline_state::words;
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

pub const SOURCE_ID: &str = "source";

#[component]
pub fn SourcePane(AppProps { app }: &AppProps) -> Html {
    let scenario = &app.state.player.run.scenario;
    let text = text_of(scenario);
    let area = use_node_ref();
    let label = app.text(&words::SOURCE);
    use_effect_with((text, area.clone()), |(text, area)| {
        if let Some(area) = area.cast() {
            editor::write(&area, text);
            editor::load();
        }
    });
    let dispatcher = app.dispatcher.clone();
    let onclick = move |_| edit_copy(&dispatcher.state().player.run.scenario);
    html! {
        <section class="source-pane" id={SOURCE_ID} tabindex="-1" aria-label={label.clone()}>
            { style_sheet("playground") }
            if let Some(incident) = scenario.protocol.source().and_then(|source| source.incident()) { { story(app, incident) } }
            <div class="program-pane">
                <div class="program-tools">
                    <h2>{ label.clone() }</h2>
                    if !app.state.frame.read_only {
                        <button class="button" id="edit-copy" {onclick}>{ app.text(&Text::new("Edit a copy", "复制并编辑")) }</button>
                    }
                </div>
                <faultline-editor id={EDITOR_ID} data-marks={marks(&app.state)} data-label={label.clone()}>
                    <textarea id={TEXT_ID} ref={area} aria-label={label} wrap="off" readonly=true />
                </faultline-editor>
            </div>
        </section>
    }
}

/// Opens the same run in the playground, as a draft.
fn edit_copy(scenario: &Scenario) {
    let Some(copy) = copy(scenario) else { return };
    let text = text_of(&copy);
    let link = Link::of(copy).to_string();
    drafts::change(|drafts| drafts.save(&Content::new(&link, text), None));
    drop(environment::window().location().set_hash(&link));
}

fn story(app: &AppContext, incident: &Incident) -> Html {
    let protocol = app.state.player.run.scenario.protocol;
    let fix = protocol.parameters().iter().find(|parameter| parameter.key == incident.fix);
    let fix = fix.filter(|_| !app.state.frame.read_only).map(|fix| {
        let name = &fix.name;
        html! {
            <>
                <label class="program-switch">{ checkbox(app, fix.key) }<b>{ app.text(&say!("Fix: {name}", "修复：{name:#}")) }</b></label>
                <p class="muted">{ app.text(&fix.help) }</p>
            </>
        }
    });
    html! {
        <div class="incident">
            <h2>{ app.text(&Text::new("What happened", "故障经过")) }</h2>
            <p>{ app.text(&incident.story) }</p>
            <p>
                { app.text(&Text::new("Post-mortem: ", "复盘原文：")) }
                <a href={incident.url} lang="en" target="_blank" rel="noopener noreferrer">{ incident.source }</a>
            </p>
            { fix }
            <details>
                <summary>{ app.text(&Text::new("What the model leaves out", "模型省略了什么")) }</summary>
                <ul>{ for protocol.not_modelled().iter().map(|sentence| html! { <li>{ app.text(sentence) }</li> }) }</ul>
            </details>
        </div>
    }
}
