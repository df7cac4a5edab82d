//! The parameter sweep ("With our timeouts?"): its grid, and the form that changes its axes.

use crate::ui::context::AppContext;
use faultline_scenario::Scenario;
use faultline_search::share::Share;
use faultline_search::sweep::{Axis, Cell, Dimension, Grid, Outcome, Request, Sweep, default_values};
use faultline_state::address::CATALOGUE;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::{Inquiry, SubmittedTask};
use faultline_state::{Action, PlayerState};
use faultline_text::Text;
use faultline_worker::work::Task;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

pub const TITLE: Text = Text::new("Test your own timeouts", "测试你自己的超时配置");

/// The default sweep of the current run.
pub fn asked(player: &PlayerState) -> SubmittedTask {
    SubmittedTask::about(player, |link| Task::Sweep(Request::of(link)))
}

pub fn grid(app: &AppContext, inquiry: &Inquiry, request: &Request, grid: &Grid) -> Html {
    let Some((columns, values)) = grid.axes.first() else { return Html::default() };
    let rows = grid.axes.get(1).map(|(name, _)| app.text(name));
    let is_violated = grid.count(|outcome| matches!(outcome, Outcome::Violated(_))) > 0;
    let line = inquiry.said().unwrap_or(Text::new("Searching each configuration…", "正在逐一搜索各配置…"));
    let help = Text::new("Each cell links to its run.", "点任意一格可以打开对应的运行。");
    html! {
        <>
            <p class={classes!("outcome", is_violated.then_some("broken"))}>{ app.text(&line) }</p>
            <div class="swept" tabindex="0" role="group" aria-label={app.text(&TITLE)}>
                <table aria-busy={inquiry.is_in_progress().to_string()}>
                    <thead>
                        <tr>
                            if let Some(rows) = rows { <th scope="col" rowspan="2">{ rows }</th> }
                            <th scope="colgroup" colspan={values.len().to_string()}>{ app.text(columns) }</th>
                        </tr>
                        <tr>{ for values.iter().map(|value| html! { <th scope="col">{ value }</th> }) }</tr>
                    </thead>
                    <tbody>
                        { for grid.rows().map(|(value, cells)| html! {
                            <tr>
                                if let Some(value) = value { <th scope="row">{ value }</th> }
                                { for cells.iter().map(|it| cell(app, it)) }
                            </tr>
                        }) }
                    </tbody>
                </table>
            </div>
            <p class="muted small">{ app.text(&grid.faults) }{ " " }{ app.text(&help) }</p>
            <Axes app={app.clone()} axes={request.axes.clone()} />
        </>
    }
}

fn cell(app: &AppContext, Cell { link, outcome }: &Cell) -> Html {
    let label = app.text(&outcome.label());
    let title = app.text(&outcome.sentence());
    let (class, sign) = match outcome {
        Outcome::Violated(_) => ("violated", "✕ "),
        Outcome::Complete { .. } => ("complete", "○ "),
        Outcome::Verified { .. } => ("verified", "✓ "),
        Outcome::Incomplete { .. } | Outcome::Untriggered(_) | Outcome::NotChecked(_) => ("incomplete", ""),
        Outcome::Pending | Outcome::Refused(_) => return html! { <td class="muted" {title}>{ label }</td> },
    };
    html! {
        <td {class}>
            <a href={format!("#{link}")} {title}>
                <span aria-hidden="true">{ sign }</span>{ label }
                if let Some(cause) = outcome.cause() { <small>{ app.text(&cause) }</small> }
            </a>
        </td>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct AxesProps {
    app: AppContext,
    /// The axes of the displayed sweep.
    axes: Vec<Axis>,
}

#[component]
fn Axes(AxesProps { app, axes }: &AxesProps) -> Html {
    let draft = use_state(|| axes.clone());
    let error = use_state(|| None);
    let reset = draft.setter();
    use_effect_with(axes.clone(), move |axes| reset.set(axes.clone()));
    let onsubmit = {
        let app = app.clone();
        let draft = draft.clone();
        let error = error.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let mut bad = None;
            let asked = SubmittedTask::about(&app.now().state.player, |link| {
                let request = Request { axes: (*draft).clone(), ..Request::of(link) };
                bad = Sweep::new(&request, Share::WHOLE, CATALOGUE).err().map(|bad| bad.sentence());
                Task::Sweep(request)
            });
            if bad.is_none() {
                app.dispatcher.emit(Action::Explore(Command::Ask(Box::new(asked))));
            }
            error.set(bad);
        })
    };
    html! {
        <form class="axes" {onsubmit}>
            { axis(app, &draft, 0, Text::new("Columns", "列")) }
            { axis(app, &draft, 1, Text::new("Rows", "行")) }
            <p class="go">
                <button class="button" id="sweep-again">{ app.text(&Text::new("Search these values", "搜索这些取值")) }</button>
                <span role="status">{ for error.iter().map(|error| app.text(error)) }</span>
            </p>
        </form>
    }
}

/// The axes with another parameter at `index`, and its default values. An unknown key removes the rows.
fn with_key(mut axes: Vec<Axis>, index: usize, key: String, scenario: &Scenario) -> Vec<Axis> {
    let other = axes.get(1 - index).and_then(|other| other.dimension(scenario).ok());
    let chosen = Dimension::all(scenario).find(|dimension| dimension.key() == key);
    let axis = chosen.map(|dimension| Axis { key, values: default_values(scenario, dimension, other) });
    axes.splice(index..axes.len().min(index + 1), axis);
    axes
}

fn axis(app: &AppContext, draft: &UseStateHandle<Vec<Axis>>, index: usize, legend: Text) -> Html {
    let scenario = app.state.player.run.scenario.clone();
    let current = draft.get(index);
    let option = |dimension: Dimension| {
        let selected = current.is_some_and(|axis| axis.key == dimension.key());
        html! { <option value={dimension.key()} {selected}>{ app.text(&dimension.name()) }</option> }
    };
    let options: Html = Dimension::all(&scenario).map(option).collect();
    let chosen = draft.clone();
    let typed = draft.clone();
    let onchange = Callback::from(move |event: Event| {
        let key = event.target_unchecked_into::<HtmlSelectElement>().value();
        chosen.set(with_key((*chosen).clone(), index, key, &scenario));
    });
    let oninput = Callback::from(move |event: InputEvent| {
        let mut axes = (*typed).clone();
        if let Some(axis) = axes.get_mut(index) {
            axis.values = event.target_unchecked_into::<HtmlInputElement>().value();
        }
        typed.set(axes);
    });
    let translate = |en, zh| app.text(&Text::new(en, zh));
    html! {
        <fieldset class="ask">
            <legend>{ app.text(&legend) }</legend>
            <select class="field" aria-label={translate("Parameter", "参数")} {onchange}>
                if index > 0 { <option value="" selected={current.is_none()}>{ translate("None", "无") }</option> }
                { options }
            </select>
            if let Some(Axis { values, .. }) = current {
                <input class="field" value={values.clone()} {oninput} autocapitalize="off" spellcheck="false"
                    aria-label={translate("Values, separated by commas", "取值，用逗号分隔")} />
            }
        </fieldset>
    }
}
