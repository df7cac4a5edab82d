//! The verdicts of any search: one row for each property, what qualifies them, and what lies beyond the assumptions.

use super::result::counterexample_link;
use crate::ui::context::AppContext;
use faultline_search::verdicts::{BEYOND, Beyond, Row};
use faultline_search::{Verdict, Verdicts};
use faultline_state::verdict::fails;
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// The ID of the property whose violation is in the picture.
pub fn shown_violation(app: &AppContext) -> Option<&'static str> {
    app.state.player.run.asked().filter(|asked| fails(asked)).map(|asked| asked.property.id)
}

/// While the search `is_running`, only its counterexamples are final.
pub fn is_violated(row: &Row, is_running: bool) -> bool {
    row.verdict == Verdict::Violated && (row.counterexample.is_some() || !is_running)
}

pub fn table(app: &AppContext, verdicts: &Verdicts, is_listed: &dyn Fn(&Row) -> bool, is_running: bool) -> Html {
    let shown = shown_violation(app);
    let row = |(position, Row { property, verdict, title, detail, counterexample, .. }): (usize, &Row)| {
        let verdict = Some(*verdict).filter(|_| counterexample.is_some() || !is_running);
        let detail = match (counterexample, verdict) {
            (Some(found), _) => {
                let why = &found.why;
                let label = if found.is_new() {
                    say!("{detail}: {why}", "反例：{why:#}")
                } else {
                    say!("{detail}: {why}", "{detail:#}：{why:#}")
                };
                counterexample_link(app, found, "", app.text(&label).into())
            }
            (None, Some(_)) => app.text(detail).into(),
            (None, None) => app.text(&Text::new("searching…", "正在搜索…")).into(),
        };
        let is_shown = counterexample.is_some() && shown == Some(property);
        html! {
            <tr data-position={position.to_string()} data-verdict={verdict.map_or("pending", Verdict::word)} aria-current={is_shown.then_some("true")}>
                <th scope="row">{ sign(verdict) }{ app.text(title) }</th>
                <td>{ detail }</td>
            </tr>
        }
    };
    let rows: Vec<Html> = verdicts.rows.iter().enumerate().filter(|(_, row)| is_listed(row)).map(row).collect();
    html! {
        if !rows.is_empty() {
            <table class="verdict-table">
                <caption class="unseen">{ app.text(&Text::new("Verdict for each property", "每条性质的结论")) }</caption>
                <tbody>{ rows }</tbody>
            </table>
        }
    }
}

pub fn warnings(app: &AppContext, verdicts: &Verdicts) -> Html {
    verdicts.warning_sentences().map(|it| html! { <p class="warning line-warning">{ app.text(&it) }</p> }).collect()
}

pub fn sign(verdict: Option<Verdict>) -> Html {
    html! { <span class="sign" aria-hidden="true">{ verdict.map_or("…", Verdict::sign) }</span> }
}

/// What the search has left out, and its notes.
pub fn caveats(app: &AppContext, verdicts: &Verdicts) -> Html {
    let not_checked = |line: Text| {
        let verdict = Verdict::NotChecked;
        html! { <p class="left-out" data-verdict={verdict.word()}>{ sign(Some(verdict)) }{ app.text(&line) }</p> }
    };
    html! {
        <>
            { for verdicts.left_out_sentences().map(not_checked) }
            { for verdicts.notes.iter().map(|note| html! { <p class="note small">{ app.text(note) }</p> }) }
        </>
    }
}

pub fn assumptions(app: &AppContext, verdicts: &Verdicts) -> Html {
    html! { if let Some(text) = &verdicts.assumptions { <p class="assumed small">{ app.text(text) }</p> } }
}

pub fn beyond(app: &AppContext, verdicts: &Verdicts) -> Html {
    let link = |Beyond { sentence, counterexample }: &Beyond| {
        html! { <li>{ counterexample_link(app, counterexample, "", app.text(sentence).into()) }</li> }
    };
    html! {
        if !verdicts.beyond.is_empty() {
            <h3>{ app.text(&BEYOND) }</h3>
            <ul class="beyond">{ for verdicts.beyond.iter().map(link) }</ul>
        }
    }
}
