//! What the drawer says about the run besides its settings: what was changed, the original answer and the simulated time.

use crate::ui::context::AppProps;
use faultline_figure::difference::Edit;
use faultline_scenario::settings::non_default;
use faultline_scenario::window::{comes_round, left_open, told};
use faultline_state::variation::variation;
use faultline_state::{PlayerState, words};
use faultline_text::Text;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

const CHANGES: Text = Text::new("Changed from the scenario", "相对原场景的改动");
const ORIGINAL_ANSWER: Text = Text::new("Answer before the change", "改动前的答案");
/// The delay before simulating past the end of an edited run, so that it renders first.
const WAIT_MS: u32 = 120;

/// They follow the controls, so that an edit does not move the one in use.
#[component]
pub fn Details(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let is_written = player.written().is_some();
    let known = use_memo((player.run.clone(), is_written), |_| entries(player));
    let cycle = use_state(|| None);
    use_effect_with((player.run.clone(), is_written), {
        let cycle = cycle.clone();
        move |(run, is_written)| {
            cycle.set(None);
            let run = run.clone();
            let waiting = (!is_written).then(|| Timeout::new(WAIT_MS, move || cycle.set(comes_round(&run))));
            move || drop(waiting)
        }
    });

    let (entries, window) = &*known;
    let window = (*cycle).clone().or(window.clone()).map(|window| (words::SIMULATED_TIME, vec![window]));
    let entry = |(title, lines): &(Text, Vec<Text>)| {
        html! { <><dt>{ app.text(title) }</dt>{ for lines.iter().map(|line| html! { <dd>{ app.text(line) }</dd> }) }</> }
    };
    html! { <dl class="legend-terms run-details">{ for entries.iter().chain(&window).map(entry) }</dl> }
}

type Entries = Vec<(Text, Vec<Text>)>;

/// The titles with their lines, and what is known about the simulated time without a further run.
fn entries(player: &PlayerState) -> (Entries, Option<Text>) {
    let run = &player.run;
    let mut entries = Vec::new();
    if player.written().is_some() {
        entries.extend(non_default(&run.scenario).map(|settings| (words::SETTINGS_USED, vec![settings])));
        return (entries, left_open(run));
    }

    let changes = Edit::of(run).map(|edit| edit.changes()).filter(|changes| !changes.is_empty());
    entries.extend(changes.map(|changes| (CHANGES, changes)));
    let original = variation(player).map(|(spec, _)| spec).or(player.asks().map(|spec| spec.0));
    entries.extend(original.map(|spec| (ORIGINAL_ANSWER, vec![spec.answer.clone()])));
    (entries, told(run))
}
