//! The front page's list of all scenarios, grouped by protocol.

use super::catalogue::scenario_list::Runs;
use super::contents::ContentsProps;
use super::subjects::group_button;
use crate::ui::chunks::scenario_count;
use faultline_index::subjects::subject_of;
use faultline_protocol::Protocol;
use faultline_state::address::CATALOGUE;
use faultline_state::{Action, Unfolded};
use faultline_text::say;
use yew::prelude::*;

/// The ID of the button that expands a protocol's scenarios.
pub fn protocol_button_id(protocol: &str) -> String {
    format!("all-{protocol}")
}

/// One protocol is expanded at a time, and lists its scenarios once they are loaded.
pub fn all_scenarios(contents: &ContentsProps, is_open: bool, is_loaded: bool, toggle: Callback<MouseEvent>) -> Html {
    let ContentsProps { language, dispatcher, unfolded } = contents;
    let count: usize = CATALOGUE.protocols().map(scenario_count).sum();
    let title = say!("All {count} scenarios", "全部 {count} 个场景").in_language(*language).to_owned();
    let protocol_button = |protocol: &'static dyn Protocol| {
        let id = protocol.id();
        let is_open = unfolded.protocol == Some(id);
        let unfolded = Unfolded { protocol: (!is_open).then_some(id), ..*unfolded };
        let subject = subject_of(id);
        let name = subject.map_or_else(|| protocol.name(), |(_, subject)| subject.name.clone());
        html! {
            <>
                <button id={protocol_button_id(id)} aria-expanded={is_open.to_string()} data-needs={id}
                    onclick={dispatcher.on(move |_: MouseEvent| Action::Unfold(unfolded))}>
                    { name.in_language(*language) }<span>{ format!(" {}", scenario_count(protocol)) }</span>
                </button>
                if is_open && is_loaded { <Runs language={*language} protocol={id} /> }
            </>
        }
    };
    html! {
        <section class="all" id="scenarios" tabindex="-1">
            <h2>{ title.clone() }</h2>
            { group_button("open-scenarios".to_owned(), title, is_open || unfolded.protocol.is_some(), toggle) }
            <div class="chapters">{ for CATALOGUE.protocols().map(protocol_button) }</div>
        </section>
    }
}
