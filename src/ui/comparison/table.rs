//! A trial's table, with one row per strategy and condition.

use super::{Row, TrialResults, figure, timeline};
use faultline_protocol::comparison::Column;
use faultline_text::Text;
use yew::prelude::*;

pub fn table(results: TrialResults) -> Html {
    let trial = results.trial();
    let several = trial.loads.len() > 1;
    let head = |column: &Column| {
        html! { <th scope="col" class={class(*column)}>{ results.text(&results.name(*column)) }</th> }
    };
    let is_timed = trial.has_timelines();
    let cell = |row: Row, column: Column| {
        // On a phone the rows are stacked, and `data-name` replaces the column head.
        html! {
            <td class={class(column)} data-name={results.text(&results.name(column))}>
                <div>{ figure::shown(results.app, row, column) }</div>
            </td>
        }
    };
    let row = |row: Row| {
        let rows = (trial.loads.len() * (1 + usize::from(is_timed))).to_string();
        html! {
            <>
                <tr class={row.is_first.then_some("first")}>
                    if row.is_first { <th scope="rowgroup" rowspan={rows}>{ results.text(&row.strategy.name) }</th> }
                    if several { <th scope="row" class="load">{ results.text(&row.load.name) }</th> }
                    { for trial.columns.iter().map(|column| cell(row, *column)) }
                </tr>
                if is_timed {
                    <tr class="one-run">
                        <td colspan={(trial.columns.len() + usize::from(several)).to_string()}>{ timeline::timeline(results.app, row) }</td>
                    </tr>
                }
            </>
        }
    };
    html! {
        <div class="scroll" tabindex="0" role="region" aria-label={results.text(&trial.title)}>
            <table class={classes!("compared", is_timed.then_some("timed"))}>
                <thead><tr>
                    <th scope="col">{ results.text(&Text::new("Strategy", "方案")) }</th>
                    if several { <th scope="col">{ results.text(&Text::new("Condition", "条件")) }</th> }
                    { for trial.columns.iter().map(head) }
                </tr></thead>
                <tbody>{ for results.rows().map(row) }</tbody>
            </table>
        </div>
    }
}

fn class(column: Column) -> Option<&'static str> {
    (column != Column::Guarantees).then_some("number")
}
