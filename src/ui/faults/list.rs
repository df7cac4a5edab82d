//! The fault list: each fault as a sentence and in link notation, editable in place. It is the keyboard alternative to
//! clicking the flow.

use crate::ui::context::{AppContext, AppProps};
use crate::ui::draft::{Draft, DraftHandle, field, time};
use faultline_scenario::notation::{FAULTS, Notation};
use faultline_scenario::words::Words;
use faultline_sim::fault::Fault;
use faultline_sim::trace::FaultIndex;
use faultline_state::exploring::saved_run::is_new;
use faultline_state::{Action, ScenarioEdit, words};
use faultline_text::Text;
use yew::prelude::*;

#[component]
pub fn FaultList(AppProps { app }: &AppProps) -> Html {
    let draft_state = use_state_eq(Draft::default);
    let run = &app.state.player.run;
    let notation = Notation::new(run.scenario.protocol, &run.topology);
    let faults = &run.scenario.faults;
    html! {
        <>
            if faults.is_empty() { <p class="muted">{ app.text(&words::NO_FAULTS) }</p> }
            <ol class="faults">
                { for faults.iter().enumerate().map(|(index, fault)| {
                    row(app, &draft_state, index, fault, notation.write(fault))
                }) }
                if !app.state.frame.read_only { { new_row(app, &draft_state, faults.len()) } }
            </ol>
        </>
    }
}

/// Parses a typed fault against the current run's nodes and messages.
fn parse_fault(app: &AppContext, text: &str) -> Result<Fault, Text> {
    let run = &app.state.player.run;
    let notation = Notation::new(run.scenario.protocol, &run.topology).with_now(app.state.player.at());
    notation.fault(&time(text)).map_err(|bad| bad.sentence())
}

/// Applies a row's text: replaces its fault, or appends one after the last row.
fn apply_row(app: &AppContext, index: usize) -> Callback<String, Option<Text>> {
    let app = app.clone();
    Callback::from(move |text: String| match parse_fault(&app.now(), &text) {
        // The user only tabbed through the empty row.
        _ if text.is_empty() && index >= app.state.player.run.scenario.faults.len() => None,
        Ok(fault) => {
            let change = if index < app.state.player.run.scenario.faults.len() {
                ScenarioEdit::Replace(index, fault)
            } else {
                ScenarioEdit::Add(vec![fault])
            };
            app.dispatcher.emit(Action::Inject(change));
            None
        }
        Err(why) => Some(why),
    })
}

fn row(app: &AppContext, draft_state: &DraftHandle, index: usize, fault: &Fault, text: String) -> Html {
    let run = &app.state.player.run;
    let sentence = Words::new(run.scenario.protocol, &run.topology).fault(fault);
    let applied = run.trace.applied(index as FaultIndex);
    let read_only = app.state.frame.read_only;
    let is_new = is_new(app.state.player.saved_run.as_deref(), run, index);
    let input = field(draft_state, &format!("fault-{index}"), text.clone(), apply_row(app, index));
    let problem = input.error.map(|why| app.text(&why));
    let remove = app.dispatcher.on(move |_: MouseEvent| Action::Change(ScenarioEdit::Remove(index)));
    let label = format!("{} {}", app.text(&words::FAULT_TEXT), index + 1);
    let problem_id = format!("fault-problem-{index}");
    html! {
        <li class={classes!("fault", (!applied).then_some("idle"))} key={format!("{index} {text}")}>
            <span class="muted">{ if is_new { "+".to_owned() } else { (index + 1).to_string() } }</span>
            <span>
                { app.text(&sentence) }
                if !applied { <span class="muted">{ " · " }{ app.text(&words::DID_NOT_APPLY) }</span> }
            </span>
            <input class="field notation" value={input.text} readonly={read_only} aria-label={label}
                oninput={input.oninput} onchange={input.onchange}
                spellcheck="false" autocapitalize="off" autocomplete="off"
                aria-invalid={problem.is_some().to_string()} aria-describedby={problem_id.clone()} />
            if !read_only {
                <button class="quiet" onclick={remove} aria-label={format!("{} {}", app.text(&words::REMOVE), index + 1)}>
                    { app.text(&words::REMOVE) }
                </button>
            }
            <span class="wrong" id={problem_id} role="alert">{ problem.unwrap_or_default() }</span>
        </li>
    }
}

/// The row for a new fault, with an example of each kind. Blurring the field adds the fault, so the button needs no
/// handler.
fn new_row(app: &AppContext, draft_state: &DraftHandle, index: usize) -> Html {
    let input = field(draft_state, NEW_ID, String::new(), apply_row(app, index));
    let problem = input.error.map(|why| app.text(&why));
    html! {
        <li class="fault" key="new">
            <span class="muted">{ "+" }</span>
            <label for={NEW_ID}>{ app.text(&words::ADD_FAULT) }</label>
            <input id={NEW_ID} class="field notation" list="fault-kinds" placeholder={FAULTS[0].1}
                value={input.text} oninput={input.oninput} onchange={input.onchange}
                spellcheck="false" autocapitalize="off" autocomplete="off"
                aria-invalid={problem.is_some().to_string()} aria-describedby="new-fault-problem" />
            <datalist id="fault-kinds">
                { for FAULTS.iter().map(|(_, example)| html! { <option value={*example} /> }) }
            </datalist>
            <button class="button">{ app.text(&words::ADD) }</button>
            <span class="wrong" id="new-fault-problem" role="alert">{ problem.unwrap_or_default() }</span>
        </li>
    }
}

const NEW_ID: &str = "new-fault";
