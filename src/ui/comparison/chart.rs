//! A comparison's charts: one row per strategy and condition, on a shared scale.

use super::{Row, TrialResults, figure};
use faultline_protocol::comparison::Column;
use faultline_search::comparison_table::{Figure, figure as figure_of};
use faultline_search::seed_sweep::{Quantiles, Spread, SweepResults, Tally};
use faultline_text::Text;
use yew::prelude::*;

/// One chart per column that has non-zero data.
pub fn charts(results: TrialResults) -> Html {
    html! { <div class="charts">{ for results.trial().columns.iter().filter_map(|column| chart(results, *column)) }</div> }
}

enum Line<'a> {
    Cost(&'a Spread, &'a SweepResults),
    Failed(&'a Tally),
}

fn line(row: Row<'_>, column: Column) -> Option<Line<'_>> {
    match figure_of(row.results?, column)? {
        Figure::Cost(spread) => Some(Line::Cost(spread, row.results?)),
        Figure::Failed(tally) => Some(Line::Failed(tally)),
        Figure::Guarantees(_) => None,
    }
}

impl Line<'_> {
    /// The largest value drawn.
    fn max(&self) -> u64 {
        match self {
            Line::Cost(spread, _) => spread.quantiles.map_or(0, |quantiles| quantiles.percentile_95),
            Line::Failed(tally) => tally.runs().into(),
        }
    }

    fn has_data(&self) -> bool {
        match self {
            Line::Cost(spread, results) => self.max() > 0 || spread.is_for_ever(results.done),
            Line::Failed(tally) => tally.broken() > 0,
        }
    }
}

fn chart(results: TrialResults, column: Column) -> Option<Html> {
    let lines: Vec<(Row, Line)> = results.rows().filter_map(|row| Some((row, line(row, column)?))).collect();
    if !lines.iter().any(|(_, line)| line.has_data()) {
        return None;
    }
    let max = lines.iter().map(|(_, line)| line.max()).max().unwrap_or(0).max(1);
    let caption = results.text(&results.name(column));
    Some(html! {
        <figure class="lines" key={caption.clone()}>
            <figcaption>{ caption }</figcaption>
            <ul>{ for lines.iter().map(|(row, line)| chart_row(results, *row, line, max)) }</ul>
            if matches!(column, Column::Cost(_)) {
                <p class="muted small">
                    { results.text(&Text::new("Thick bar: interquartile range. Thin line: up to p95.", "粗线：四分位距；细线：延伸到 P95")) }
                </p>
            }
        </figure>
    })
}

fn chart_row(results: TrialResults, row: Row, line: &Line, max: u64) -> Html {
    let at = |value: u64| format!("{:.2}%", 100.0 * value.min(max) as f64 / max as f64);
    let (marks, value) = match line {
        Line::Cost(spread, sweep_results) if spread.is_for_ever(sweep_results.done) => {
            let mark = html! { <line class="ever" x1="0" x2="100%" y1="8" y2="8" /> };
            (mark, figure::cost(results.app, spread, sweep_results))
        }
        Line::Cost(spread, sweep_results) => {
            let marks = spread.quantiles.map(|quantiles| box_plot(quantiles, at)).unwrap_or_default();
            (marks, figure::cost(results.app, spread, sweep_results))
        }
        Line::Failed(tally) => {
            let mark = html! { <rect class="failed" x="0" y="4" width={at(tally.broken().into())} height="8" /> };
            (mark, figure::share(results.app, tally))
        }
    };
    let load = results.text(&row.load.name);
    html! {
        <li class={row.is_first.then_some("first")}>
            <span class="way">{ results.text(&row.strategy.name) }</span>
            <span class="load muted">{ load }</span>
            <svg aria-hidden="true"><line class="ground" x1="0" x2="100%" y1="8" y2="8" />{ marks }</svg>
            <span class="number">{ value }</span>
        </li>
    }
}

/// A box plot: the interquartile range, a whisker to p95, and the median.
fn box_plot(quantiles: Quantiles, at: impl Fn(u64) -> String) -> Html {
    html! {
        <>
            <line class="most" x1={at(quantiles.lower_quartile)} x2={at(quantiles.percentile_95)} y1="8" y2="8" />
            <line class="half" x1={at(quantiles.lower_quartile)} x2={at(quantiles.upper_quartile)} y1="8" y2="8" />
            <svg x={at(quantiles.median)} overflow="visible"><line class="median" x1="0" x2="0" y1="2" y2="14" /></svg>
        </>
    }
}
