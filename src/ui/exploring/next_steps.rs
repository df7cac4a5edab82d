//! The buttons under the verdicts: apply the next fix, search longer, or take the result elsewhere.

use super::default_search::{PANEL_ID, reported};
use super::verdicts::shown_violation;
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::icon::{self, icon};
use crate::ui::sharing::clipboard;
use faultline_index::limits::limits_of;
use faultline_scenario::link::Link;
use faultline_search::fault_injection::Counterexample;
use faultline_search::markdown::Review;
use faultline_state::Action;
use faultline_state::address::SEARCH;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::fixes::{Fix, FixStatus};
use faultline_state::exploring::inquiry::{Inquiry, SearchPhase, SubmittedTask};
use faultline_state::variation::heading;
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

pub fn next_steps(app: &AppContext, inquiry: &Inquiry) -> Html {
    let button = |id: &'static str, label: Text, onclick: Callback<MouseEvent>| {
        html! { <button class="button" {id} {onclick}>{ app.text(&label) }</button> }
    };
    let parameters =
        |asked: SubmittedTask| app.dispatcher.on(move |_| Action::Explore(Command::Ask(Box::new(asked.clone()))));
    let search = match inquiry.phase {
        SearchPhase::InProgress => Some(button(
            "search-stop",
            Text::new("Cancel", "取消"),
            app.dispatcher.on(|_| Action::Explore(Command::Stop)),
        )),
        SearchPhase::Answered => inquiry
            .longer()
            .map(|longer| button("search-longer", Text::new("Search longer", "加大预算再搜索"), parameters(longer))),
        SearchPhase::Stopped | SearchPhase::Lost => {
            Some(button("search-again", Text::new("Search again", "重新搜索"), parameters(inquiry.asked.clone())))
        }
    };
    html! {
        <div class="next-steps">
            { fix_button(app, "next-fix") }
            { search }
            if !inquiry.is_in_progress() && inquiry.answer.is_some() { { copy_button(app) } }
        </div>
    }
}

/// Applies the next fix, which is then searched. It is green only if the fix survives that search. If it is not for the
/// violation in the picture, it says what it is for.
pub fn fix_button(app: &AppContext, id: &'static str) -> Html {
    let inquiry = app.state.default_search();
    let shown = shown_violation(app);
    let Some((inquiry, fix)) = inquiry.and_then(|inquiry| Some((inquiry, inquiry.fix(shown)?))) else {
        return Html::default();
    };
    let Fix { property, name, change } = fix.clone();
    let purpose = inquiry.property(property).filter(|_| shown != Some(property)).map(|property| {
        let title = &property.title;
        app.text(&say!("For “{title}”", "针对“{title:#}”"))
    });
    let status = inquiry.fix_status(fix);
    let survives = status == FixStatus::Survives;
    let (key, label, hint) = describe(status, &name);

    let dispatcher = app.dispatcher.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::Explore(Command::ShowResult(true)));
        dispatcher.emit(Action::Try(name.clone(), change.clone()));

        // A narrow screen shows either the replayed fault or the result, and what is hidden cannot take the focus.
        environment::focus_when_rendered(FLOW_ID);
        environment::focus_when_rendered(PANEL_ID);
    });
    html! {
        <button class={if survives { "button next-fix fix" } else { "button next-fix" }} {id} {onclick}
            data-status={key} title={app.text(&hint)}>
            if survives { { icon(icon::FIX) } }
            <span>{ app.text(&label) }if let Some(purpose) = purpose { <small>{ purpose }</small> }</span>
        </button>
    }
}

/// A fix's `data-status`, label and tooltip.
fn describe(status: FixStatus, name: &Text) -> (&'static str, Text, Text) {
    const APPLY: Text = Text::new("Apply this change and search again", "应用这项改动并重新搜索");
    match status {
        FixStatus::Survives => (
            "survives",
            name.clone(),
            Text::new(
                "With this fix, the search finds no violation of the property. Apply it and search again",
                "应用这个修复后，搜索未发现该性质的反例。点击应用并重新搜索",
            ),
        ),
        FixStatus::Partial => (
            "partial",
            say!("Partial fix: {name}", "部分修复：{name:#}"),
            Text::new(
                "With this change, the search still violates the property, or violates another. Apply it and search again",
                "应用这项改动后，该性质仍有反例，或者会违反其他性质。点击应用并重新搜索",
            ),
        ),
        FixStatus::Checking => ("checking", say!("{name} (checking…)", "{name:#}（检查中…）"), APPLY),
        _ => ("not-checked", say!("{name} (not checked)", "{name:#}（未检查）"), APPLY),
    }
}

fn copy_button(app: &AppContext) -> Html {
    let current = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let Some(text) = markdown(&current.now()) else { return };
        let copied = current.dispatcher.on(|is_copied| {
            Action::Say(if is_copied {
                Text::new("Copied the verdicts as Markdown", "已将结论复制为 Markdown")
            } else {
                Text::new("The browser refused access to the clipboard", "浏览器拒绝访问剪贴板")
            })
        });
        clipboard::copy(text, copied);
    });
    let has_code = app.state.player.run.scenario.own_source().is_some();
    html! {
        <>
            <button class="button" id="copy-verdicts" {onclick}>{ app.text(&Text::new("Copy as Markdown", "复制为 Markdown")) }</button>
            if has_code {
                <span class="small muted">{ app.text(&Text::new("Its links contain your whole program.", "其中的链接包含完整的程序源码。")) }</span>
            }
        </>
    }
}

fn markdown(app: &AppContext) -> Option<String> {
    let inquiry = app.state.default_search()?;
    let (report, verdicts) = reported(inquiry)?;
    let SubmittedTask { scenario, scenario_spec, .. } = &inquiry.asked;
    let url = |link: Link| environment::site_url() + &link.fragment();
    let counterexample_url = |found: &Counterexample| {
        let run = inquiry.opening_of(found).map(|opening| opening.run());
        run.map_or_else(String::new, |run| url(Link::of(run.scenario.clone()).sharing(&run, None)))
    };
    let design = Link {
        scenario_spec: scenario_spec.map(|scenario_spec| scenario_spec.0),
        view: vec![SEARCH.to_owned()],
        ..Link::of(scenario.clone())
    };
    let matters = |limit: &&Text| verdicts.rows.iter().any(|row| limits_of(scenario, &row.property).contains(limit));
    let limits: Vec<&Text> = scenario.protocol.not_modelled().iter().filter(matters).collect();
    let review = Review {
        title: &heading(&app.state.player).0,
        scenario,
        url: &url(design),
        verdicts: &verdicts,
        limits: &limits,
        counterexample_url: &counterexample_url,
        language: app.language(),
    };

    let first = verdicts.rows.iter().find_map(|row| inquiry.opening_of(row.counterexample.as_ref()?));
    let text =
        if inquiry.phase == SearchPhase::Answered { review.with_brief(&report.brief) } else { review.to_markdown() };
    Some(
        text + &first.map_or_else(String::new, |opening| {
            review.steps(opening.run().outline().rows_without_verdict().map(|row| (row.number, &row.sentence)))
        }),
    )
}
