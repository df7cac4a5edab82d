//! The list in an expanded subject card: its key scenarios, its comparison, and a button for all its scenarios.

use crate::ui::chunks::scenario_count;
use crate::ui::environment;
use crate::ui::page::all_scenarios::protocol_button_id;
use crate::ui::page::contents::ContentsProps;
use crate::ui::page::visited::Visited;
use faultline_catalogue::COMPARISONS;
use faultline_index::subjects::{SHOP, numbered};
use faultline_state::address::{self, CATALOGUE};
use faultline_state::{Action, Unfolded};
use faultline_text::Text;
use faultline_text::say;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct SubjectScenariosProps {
    pub contents: ContentsProps,
    /// The subject's number in the table of contents.
    pub number: usize,
}

/// A component is never inlined, which keeps the comparisons' text out of the initial load.
#[component]
pub fn SubjectScenarios(SubjectScenariosProps { contents, number }: &SubjectScenariosProps) -> Html {
    let Some((_, subject)) = numbered().find(|(other, _)| other == number) else { return Html::default() };
    let visited = Visited::stored();
    let translate = |text: &Text| text.in_language(contents.language).to_owned();
    let listed = subject.scenarios.iter().filter_map(|id| CATALOGUE.find(id));
    let compared = COMPARISONS.iter().filter(|comparison| subject.comparison == Some(comparison.id));
    let all = subject.protocol.map(|protocol| {
        let dispatcher = contents.dispatcher.clone();
        let unfolded = Unfolded { protocol: Some(protocol), ..contents.unfolded };
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatcher.emit(Action::Unfold(unfolded));
            // Wait until the list has rendered.
            Timeout::new(0, move || environment::go_to(&protocol_button_id(protocol))).forget();
        });
        let count = CATALOGUE.protocol(protocol).map_or(0, scenario_count);
        html! { <li><button class="all-of" data-needs={protocol} {onclick}>{ translate(&say!("All {count} scenarios", "全部 {count} 个场景")) }</button></li> }
    });
    html! {
        <ul>
            { for listed.map(|listed| html! {
                <li>
                    <a class={visited.has(listed.scenario_spec.id).then_some("read")} href={address::of_scenario(listed.scenario_spec.id)}>
                        { translate(&listed.scenario_spec.question) }
                    </a>
                </li>
            }) }
            { for compared.map(|comparison| html! {
                <li><a href={address::of_comparison(comparison.id)}>{ translate(&comparison.question) }</a></li>
            }) }
            if subject.is_the_shop() {
                <li><a href={address::of_scenario(SHOP)}>{ translate(&Text::new("Open the shop simulator", "打开商店模拟器")) }</a></li>
            }
            { for all }
        </ul>
    }
}
