//! What the default search's short verdict leaves out: the other properties, the design, the assumptions, the limits of the model and the runs tried.

use super::assumptions::AssumptionsForm;
use super::button::start_search;
use super::default_search::reported;
use super::result::unreached;
use super::verdicts::{self, shown_violation};
use super::{mutation, parameter_sweep};
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::page::scenario::SECTION_ID;
use faultline_index::limits::limits_of;
use faultline_protocol::{Parameter, ParameterKind};
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::statement;
use faultline_scenario::settings::non_default;
use faultline_scenario::words::instant;
use faultline_search::Verdicts;
use faultline_search::default_search::{Coverage, DefaultSearchReport, PropertyResult};
use faultline_search::sweep::{Dimension, default_axes};
use faultline_search::verdicts::ASSUMPTIONS;
use faultline_state::exploring::inquiry::{Inquiry, SearchPhase};
use faultline_state::{Action, Section, words};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// The form keeps its place while a search runs, so that editing it does not move it or take its focus.
pub fn scope(app: &AppContext, inquiry: &Inquiry) -> Html {
    let scenario = &inquiry.asked.scenario;
    let reported = reported(inquiry);
    let verdicts = reported.as_ref().map(|(_, verdicts)| &**verdicts);
    let finished = reported.as_ref().filter(|_| inquiry.phase == SearchPhase::Answered).map(|(report, _)| *report);
    let assumed = finished.and_then(|it| it.verdicts.assumptions.clone()).unwrap_or_else(|| statement(scenario));

    let from = inquiry.asked.from.map(instant);
    let from = from.map(|from| say!("Faults are added only after {from}.", "只在 {from} 之后注入故障。"));
    let design = from.into_iter().chain(non_default(scenario));
    let label = finished.map_or(Text::new("Details", "详情"), |report| report.brief.details());
    let is_running = inquiry.is_in_progress();
    html! {
        <>
            <details class="result-details">
                <summary>{ app.text(&label) }</summary>
                if let Some(verdicts) = verdicts {
                    { verdicts::table(app, verdicts, &|row| !verdicts::is_violated(row, is_running), is_running) }
                    { verdicts::warnings(app, verdicts) }
                }
                if let Some(report) = finished { { verdicts::caveats(app, &report.verdicts) } }
                <h3>{ app.text(&ASSUMPTIONS) }</h3>
                <p class="assumed small">{ app.text(&assumed) }</p>
                { for design.map(|text| html! { <p class="small">{ app.text(&text) }</p> }) }
                <AssumptionsForm app={app.clone()} />
                if let Some(verdicts) = verdicts {
                    { verdicts::beyond(app, verdicts) }
                    { limits(app, scenario, verdicts) }
                }
                if let Some(report) = finished { { tried(app, scenario, report) } }
            </details>
            if let Some(report) = finished { { go_further(app, report) } }
        </>
    }
}

/// The limits of the model for the violation in the picture, or else for the headline property.
fn limits(app: &AppContext, scenario: &Scenario, verdicts: &Verdicts) -> Html {
    let row = shown_violation(app).and_then(|id| verdicts.row(id)).or(verdicts.rows.first());
    let Some(row) = row else { return Html::default() };
    let limits = limits_of(scenario, &row.property);
    let title = &row.title;
    html! {
        if !limits.is_empty() {
            <h3>{ app.text(&say!("Not modelled, and relevant to “{title}”", "未建模，但与“{title:#}”有关")) }</h3>
            <ul class="limits small">{ for limits.into_iter().map(|limit| html! { <li>{ app.text(limit) }</li> }) }</ul>
        }
    }
}

fn tried(app: &AppContext, scenario: &Scenario, report: &DefaultSearchReport) -> Html {
    let headline = report.coverage.properties.first().map(|headline| headline.result);
    let is_negative = matches!(headline, Some(PropertyResult::NoViolationFound | PropertyResult::Undecided));
    let caveat = timeouts_caveat(scenario).filter(|_| is_negative);
    html! {
        <>
            { unreached(app, &report.coverage.unreached) }
            if let Some(caveat) = caveat { <p class="small">{ app.text(&caveat) }</p> }
            { coverage(app, &report.coverage) }
        </>
    }
}

fn go_further(app: &AppContext, report: &DefaultSearchReport) -> Html {
    let others = app.dispatcher.on(|_: MouseEvent| {
        environment::focus_when_rendered(SECTION_ID);
        Action::Open(Some(Section::Explore))
    });
    html! {
        <p class="go">
            if !report.has_violation() { { mutation::button(app, "mutate-next") } }
            <button class="button" id="sweep-next" onclick={start_search(app, parameter_sweep::asked)}>
                { app.text(&parameter_sweep::TITLE) }
            </button>
            <button class="button" id="other-searches" onclick={others}>{ app.text(&words::SEARCH_OTHERWISE) }</button>
        </p>
    }
}

/// One timeout can mask another, so a negative result names those that it depends on.
fn timeouts_caveat(scenario: &Scenario) -> Option<Text> {
    let setting = |dimension| {
        let Dimension::Parameter(parameter @ Parameter { kind: ParameterKind::Time { .. }, .. }) = dimension else {
            return None;
        };
        let name = &parameter.name;
        let value = scenario.values.get(parameter.key)?;
        Some(say!("“{name}” = {value}", "“{name:#}” = {value}"))
    };
    let axes = default_axes(scenario);
    let settings = axes.iter().filter_map(|axis| setting(axis.dimension(scenario).ok()?));
    let settings = settings.reduce(|one, other| say!("{one} and {other}", "{one:#}、{other:#}"))?;
    Some(say!(
        "This result applies only to {settings}. Other values may expose a violation.",
        "该结果仅适用于{settings:#}。换成其他取值仍可能出现反例。"
    ))
}

fn coverage(app: &AppContext, coverage: &Coverage) -> Html {
    let row = |(label, value): &(Text, Text)| {
        html! { <tr><th scope="row">{ app.text(label) }</th><td>{ app.text(value) }</td></tr> }
    };
    html! {
        <details class="coverage">
            <summary>{ app.text(&Coverage::TITLE) }</summary>
            { for coverage.sections().iter().map(|(heading, rows)| html! {
                <table class="judged">
                    <caption>{ app.text(heading) }</caption>
                    <tbody>{ for rows.iter().map(row) }</tbody>
                </table>
            }) }
        </details>
    }
}
