//! Column headings and cell contents of a comparison table.

use super::Row;
use crate::ui::context::AppContext;
use crate::ui::views::measures::amount;
use faultline_protocol::comparison::Column;
use faultline_search::comparison_table::{Figure, failed, figure, link};
use faultline_search::seed_sweep::{Spread, SweepResults, Tally};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// A column's heading, once one of its values is known.
pub fn name(column: Column, example: Option<Figure<'_>>) -> Text {
    match (column, example) {
        (Column::Guarantees, _) => Text::new("Guarantees", "提供的保证"),
        // A cell is the median over all runs, even of a measure such as the longest wait.
        (_, Some(Figure::Cost(Spread { name, .. }))) => {
            say!("{name} · median of runs", "{name:#} · 多次运行的中位数")
        }
        (_, Some(Figure::Failed(tally))) => {
            let title = &tally.title;
            title.clone()
        }
        _ => Text::same("…"),
    }
}

/// A measure's median, in short form.
pub fn cost(app: &AppContext, spread: &Spread, results: &SweepResults) -> String {
    match spread.quantiles {
        _ if spread.is_for_ever(results.done) => app.text(&Text::new("forever", "永久")),
        Some(quantiles) => spread.bound().to_owned() + &amount(quantiles.median, spread.unit),
        None => "–".to_owned(),
    }
}

/// The number of runs that violated a property.
pub fn share(app: &AppContext, tally: &Tally) -> String {
    let broken = tally.broken();
    let runs = tally.runs();
    app.text(&match broken {
        0 => say!("held in all {runs} runs", "{runs} 次运行均成立"),
        _ => say!("violated in {broken} of {runs} runs", "{runs} 次运行中有 {broken} 次违反"),
    })
}

/// A table cell. Each number links to a run that shows it.
pub fn shown(app: &AppContext, row: Row, column: Column) -> Html {
    let Some(results) = row.results else { return html! { <span class="muted">{ "…" }</span> } };
    let linked = |seed: Option<u64>, text: String| match seed {
        Some(seed) => html! { <a href={format!("#{}", link(row.strategy, row.load, seed))}>{ text }</a> },
        None => html! { { text } },
    };
    match figure(results, column) {
        None => html! { { "–" } },
        Some(Figure::Cost(spread)) => {
            // If most runs never finish, seed 1 serves as the example.
            let seed = spread.median_seed.or_else(|| spread.is_for_ever(results.done).then_some(1));
            linked(seed, cost(app, spread, results))
        }
        // The property held in every run, so any seed will do.
        Some(Figure::Failed(tally)) if tally.broken() == 0 => {
            html! { <a class="kept" href={format!("#{}", row.strategy.under(row.load))}>{ share(app, tally) }</a> }
        }
        Some(Figure::Failed(tally)) => linked(tally.broken_first(), share(app, tally)),
        Some(Figure::Guarantees(tallies)) => {
            let broken: Vec<&Tally> = failed(tallies).collect();
            let checked = tallies.iter().filter(|tally| !tally.only_possible).count();
            if broken.is_empty() {
                return html! { { app.text(&say!("all {checked} properties hold", "{checked} 项均成立")) } };
            }
            html! {
                <ul>{ for broken.into_iter().map(|tally| html! {
                    <li>
                        { linked(tally.broken_first(), app.text(&tally.title)) }
                        <span class="muted">{ " " }{ share(app, tally) }</span>
                    </li>
                }) }</ul>
            }
        }
    }
}
