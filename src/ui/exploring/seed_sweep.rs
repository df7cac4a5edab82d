//! A seed sweep's results: each measure's distribution, and each property's violation rate.

use crate::ui::context::AppContext;
use crate::ui::views::measures::amount;
use faultline_scenario::Scenario;
use faultline_scenario::window::long_enough;
use faultline_search::seed_sweep::{Bar, Quantiles, Spread, SweepResults, Tally};
use faultline_state::Action;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::Inquiry;
use faultline_state::exploring::saved_run::Opening;
use faultline_text::Text;
use faultline_text::say;
use faultline_text::{counted, grouped};
use yew::prelude::*;

/// Properties, then histograms of the measures, then the same data as a table.
pub fn results(app: &AppContext, inquiry: &Inquiry, results: &SweepResults) -> Html {
    if results.done == 0 {
        return Html::default();
    }
    let translate = |en, zh| app.text(&Text::new(en, zh));
    let checked = results.properties.iter().filter(|tally| !tally.only_possible);
    let (charts, same) = results.costs.iter().partition::<Vec<_>, _>(|spread| spread.bars.len() > 1);
    html! {
        <div class="survey">
            <h3>{ translate("Runs that violated a property", "违反性质的运行") }</h3>
            <ul class="shares">{ for checked.map(|tally| share(app, inquiry, tally)) }</ul>
            <h3>{ translate("Metrics", "指标") }</h3>
            <div class="charts">{ for charts.into_iter().map(|spread| chart(app, spread)) }</div>
            if !same.is_empty() {
                <p class="muted small">
                    { translate("The same in every run: ", "每次运行都相同：") }
                    { for same.iter().map(|spread| html! { <span class="same">{ constant(app, spread) }</span> }) }
                </p>
            }
            <details>
                <summary>{ translate("Show as a table", "以表格显示") }</summary>
                <div class="scroll" tabindex="0" role="region" aria-label={translate("Metrics", "指标")}>{ table(app, results) }</div>
            </details>
        </div>
    }
}

/// A property's violation rate as a bar, with a button that opens the first failing seed.
fn share(app: &AppContext, inquiry: &Inquiry, tally: &Tally) -> Html {
    let width = format!("{:.2}%", 100.0 * f64::from(tally.violated) / f64::from(tally.runs().max(1)));
    let failed = grouped(tally.violated.into());
    let runs = grouped(tally.runs().into());
    let first = tally.violated_first.zip(inquiry.property(&tally.id));
    let open = first.map(|(seed, property)| {
        let scenario = long_enough(Scenario { seed, ..inquiry.asked.scenario.clone() });
        let opening = Opening { scenario, scenario_spec: inquiry.asked.scenario_spec, property };
        let on_press =
            app.dispatcher.on(move |_: MouseEvent| Action::Explore(Command::Open(Box::new(opening.clone()))));
        html! {
            <button type="button" class="button" onclick={on_press}>
                { app.text(&say!("Open the first such run: seed {seed}", "打开首个此类运行（种子 {seed}）")) }
            </button>
        }
    });
    html! {
        <li key={tally.id.clone()}>
            <span class="title">{ app.text(&tally.title) }</span>
            <svg class="share" aria-hidden="true">
                <line class="ground" x1="0" x2="100%" y1="50%" y2="50%" />
                <rect class="failed" x="0" y="4" width={width} height="8" />
            </svg>
            <span class="number">{ tally.share_failed() }</span>
            <span class="muted number">{ app.text(&say!("{failed} of {runs}", "{runs} 次中 {failed} 次")) }</span>
            { open.unwrap_or_default() }
        </li>
    }
}

/// The height of a histogram's tallest bar, in pixels.
const CHART_PX: f64 = 64.0;

/// A histogram, with the interquartile range and the median below it.
fn chart(app: &AppContext, spread: &Spread) -> Html {
    let Some(quantiles) = spread.quantiles else { return Html::default() };
    let tallest = spread.bars.iter().map(|bar| bar.count).max().unwrap_or(0).max(1);
    let width = 100.0 / spread.bars.len().max(1) as f64;
    let bar = |(index, bar): (usize, &Bar)| {
        // Keep non-empty bars visible.
        let height = if bar.count > 0 { (CHART_PX * f64::from(bar.count) / f64::from(tallest)).max(1.0) } else { 0.0 };
        html! {
            <rect x={format!("{:.3}%", width * index as f64)} width={format!("{:.3}%", width * 0.86)}
                y={format!("{:.2}", CHART_PX - height)} height={format!("{height:.2}")}>
                <title>{ bar_tooltip(app, spread, bar) }</title>
            </rect>
        }
    };
    // The last bucket may extend beyond the maximum.
    let least = quantiles.least;
    let beyond = spread.bars.last().map_or(quantiles.greatest, |bar| bar.to);
    let at = |value: u64| format!("{:.2}%", 100.0 * (value - least) as f64 / (beyond - least).max(1) as f64);
    let [low, median, high, most] =
        [least, quantiles.median, quantiles.percentile_95, quantiles.greatest].map(|value| amount(value, spread.unit));
    let name = &spread.name;
    let description = say!(
        "{name}: from {low} to {most}, median {median}, p95 {high}",
        "{name:#}：从 {low} 到 {most}，中位数 {median}，P95 {high}"
    );
    let middle = say!("median {median} · p95 {high}", "中位数 {median} · P95 {high}");
    html! {
        <figure class="chart" key={spread.id.clone()}>
            <figcaption>{ app.text(name) }</figcaption>
            <svg role="img" aria-label={app.text(&description)} width="100%" height="76">
                <g class="bars">{ for spread.bars.iter().enumerate().map(bar) }</g>
                <line class="ground" x1="0" x2="100%" y1="64.5" y2="64.5" />
                <line class="half" x1={at(quantiles.lower_quartile)} x2={at(quantiles.upper_quartile)} y1="70" y2="70" />
                <svg x={at(quantiles.median)} overflow="visible"><line class="median" x1="0" x2="0" y1="66" y2="75" /></svg>
            </svg>
            <p class="ends">
                <span>{ low }</span><span class="muted">{ app.text(&middle) }</span><span>{ most }</span>
            </p>
            if let Some(unfinished) = unfinished(spread) { <p class="muted small">{ app.text(&unfinished) }</p> }
        </figure>
    }
}

/// A bar's tooltip: "12ms–13ms: 40 runs".
fn bar_tooltip(app: &AppContext, spread: &Spread, bar: &Bar) -> String {
    let from = amount(bar.from, spread.unit);
    let to = amount(bar.to, spread.unit);
    let count = grouped(bar.count.into());
    let runs = counted(bar.count.into(), "run");
    let range = if from == to { from } else { format!("{from}–{to}") };
    app.text(&say!("{range}: {runs}", "{range}：{count} 次"))
}

/// A measure that has the same value in every run.
fn constant(app: &AppContext, spread: &Spread) -> String {
    let value = spread
        .quantiles
        .map_or_else(|| "–".to_owned(), |quantiles| spread.bound().to_owned() + &amount(quantiles.median, spread.unit));
    let name = &spread.name;
    app.text(&say!("{name} {value}", "{name:#} {value}"))
}

/// The number of runs in which a measured duration had not ended.
fn unfinished(spread: &Spread) -> Option<Text> {
    let ongoing = grouped(spread.goes_on.into());
    let forever = grouped(spread.for_ever.into());
    let open = counted(spread.goes_on.into(), "run");
    let endless = counted(spread.for_ever.into(), "run");
    match (spread.goes_on, spread.for_ever) {
        (0, 0) => None,
        (_, 0) => Some(say!("still ongoing in {open}", "在 {ongoing} 次运行中仍在持续")),
        (0, _) => Some(say!("never ends in {endless} (not shown)", "在 {forever} 次运行中永不结束（未画出）")),
        _ => Some(say!(
            "still ongoing in {open}; never ends in {forever} (not shown)",
            "{ongoing} 次运行结束时仍在持续，{forever} 次运行中永不结束（图中未显示）"
        )),
    }
}

/// The quantiles of every measure.
fn table(app: &AppContext, results: &SweepResults) -> Html {
    let heads = [
        Text::new("Metric", "指标"),
        Text::new("Runs", "运行次数"),
        Text::new("Min", "最小"),
        Text::new("p25", "P25"),
        Text::new("Median", "中位数"),
        Text::new("Mean", "平均"),
        Text::new("p75", "P75"),
        Text::new("p95", "P95"),
        Text::new("p99", "P99"),
        Text::new("Max", "最大"),
    ];
    let line = |spread: &Spread| {
        let values = spread.quantiles.map(|of: Quantiles| {
            let low = [of.least, of.lower_quartile, of.median, of.mean];
            let high = [of.upper_quartile, of.percentile_95, of.percentile_99, of.greatest];
            [low, high].concat().into_iter().map(|value| amount(value, spread.unit)).collect::<Vec<_>>()
        });
        let values = values.unwrap_or_else(|| vec!["–".to_owned(); 8]);
        html! {
            <tr key={spread.id.clone()}>
                <th scope="row">{ app.text(&spread.name) }</th>
                <td class="number">{ grouped(spread.count.into()) }</td>
                { for values.into_iter().map(|value| html! { <td class="number">{ value }</td> }) }
            </tr>
        }
    };
    html! {
        <table class="quantiles">
            <thead><tr>{ for heads.iter().enumerate().map(|(index, head)| html! {
                <th scope="col" class={(index > 0).then_some("number")}>{ app.text(head) }</th>
            }) }</tr></thead>
            <tbody>{ for results.costs.iter().map(line) }</tbody>
        </table>
    }
}
