//! A load test's progress and results: statistics, and charts on a linear axis of virtual time.

use crate::ui::context::AppContext;
use crate::ui::player::scrubber;
use crate::ui::views::charts::{TimeAxis, drawn, evenly, figure, format_value, percent, table};
use faultline_check::chart::{Chart, Figure};
use faultline_scenario::words::span;
use faultline_search::load_test::LoadReport;
use faultline_sim::time::{Instant, Span};
use faultline_state::exploring::inquiry::Inquiry;
use faultline_text::Text;
use faultline_text::grouped;
use yew::prelude::*;

pub fn load(app: &AppContext, inquiry: &Inquiry, report: &LoadReport) -> Html {
    let translate = |en, zh| app.text(&Text::new(en, zh));
    let done = report.settled.to_string();
    let of = report.requests.to_string();
    html! {
        <div class="load-test">
            if inquiry.is_in_progress() {
                <progress max={of} value={done} aria-label={translate("Completed requests", "已完成的请求")}></progress>
            }
            { speeds(app, inquiry, report) }
            if !report.charts.is_empty() {
                <h3>{ translate("Results", "结果") }</h3>
                <div class="scroll" tabindex="0" role="region" aria-label={translate("Results", "结果")}>
                    <table class="came-to"><tbody>{ for report.figures.iter().map(|figure| line(app, figure)) }</tbody></table>
                </div>
                <h3>{ translate("Metrics over virtual time", "指标随虚拟时间的变化") }</h3>
                { charts(app, report) }
                <details>
                    <summary>{ translate("Show as tables", "以表格显示") }</summary>
                    <div class="tables">{ for report.charts.iter().map(|chart| table(chart, app.language())) }</div>
                </details>
            }
        </div>
    }
}

/// Progress and simulation speed.
fn speeds(app: &AppContext, inquiry: &Inquiry, report: &LoadReport) -> Html {
    let took = inquiry.took_micros;
    let per_second = |count: u64| (count * 1_000_000).checked_div(took).map_or_else(|| "–".to_owned(), grouped);
    let took = span(Span::millis(took.div_ceil(1_000)));
    let figures = [
        ("settled", Text::new("Completed requests", "已完成的请求"), grouped(report.settled.into())),
        (
            "per-second",
            Text::new("Requests simulated per second", "每秒模拟的请求数"),
            per_second(report.settled.into()),
        ),
        ("events", Text::new("Events", "事件数"), grouped(report.events.into())),
        ("took", Text::new("Elapsed", "耗时"), took),
        ("lasted", Text::new("Virtual time", "虚拟时间"), span(report.lasted)),
        ("digest", Text::new("Digest", "摘要"), report.digest.to_string()),
    ];
    // The digest is final only when the run has ended.
    let shown = figures.into_iter().filter(|(key, ..)| *key != "digest" || !inquiry.is_in_progress());
    html! {
        <dl class="figures">
            { for shown.map(|(key, name, figure)| html! {
                <div key={key} data-figure={key}><dt>{ app.text(&name) }</dt><dd>{ figure }</dd></div>
            }) }
        </dl>
    }
}

fn line(app: &AppContext, figure: &Figure) -> Html {
    let value = figure.value.map_or_else(|| "–".to_owned(), |value| format_value(value, figure.unit));
    html! {
        <tr key={figure.id.clone()} data-figure={figure.id.clone()}>
            <th scope="row">{ app.text(&figure.name) }</th>
            <td class="number">{ value }</td>
        </tr>
    }
}

fn charts(app: &AppContext, report: &LoadReport) -> Html {
    let end = Instant::START + report.lasted;
    let micros = report.lasted.as_micros().max(1);
    let place = |at: Instant| at.as_micros() as f64 / micros as f64;
    let marks = html! {
        <>
            <line class="track" x1="0" x2="100%" y1="50%" y2="50%" />
            { for report.faults.iter().take(scrubber::MARKS_MAX).map(|at| scrubber::fault_mark(percent(place(*at)))) }
        </>
    };
    let time_axis = TimeAxis {
        place: &place,
        ticks: evenly(report.lasted),
        faults: report.faults.iter().copied().take(scrubber::MARKS_MAX).collect(),
        marks,
    };
    let one = |chart: &Chart| figure(chart, &drawn(chart, &time_axis), app.language(), end, Html::default());
    html! { <div class="charts-over-time">{ for report.charts.iter().map(one) }</div> }
}
