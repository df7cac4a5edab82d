//! The timeline of a sample run: one lane per client, one bar per request, and a dashed line for the partition.

use super::Row;
use crate::ui::context::AppContext;
use faultline_search::comparison_table::link;
use faultline_sim::show::{Service, TimedRequest, Timeline};
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use yew::prelude::*;

pub const LEGEND: Text = Text::new(
    "Below each strategy is a sample run. The dashed line is the partition, with the minority above it. Filled: write. Hollow: read. Hatched: failed request. ×: lost acknowledged write.",
    "每种方案下方是它的一次示例运行，横轴为时间。虚线表示网络分区，虚线上方是少数派。实心表示写，空心表示读，斜线表示失败的请求，× 表示确认后又丢失的写入。",
);

/// In pixels: the height of a lane, and of a bar in it.
const LANE: usize = 18;
const BAR: usize = 9;

/// The timeline as a link to its run, or a placeholder while it is being measured.
pub fn timeline(app: &AppContext, row: Row) -> Html {
    let Some((seed, timeline)) = row.results.and_then(|results| results.timeline.as_ref()) else {
        return html! { <div class="timeline" /> };
    };
    let name = app.text(&Text::new("Open this run: ", "打开这次运行：")) + &app.text(&row.strategy.name);
    html! { <a class="timeline" href={format!("#{}", link(row.strategy, row.load, *seed))} aria-label={name}>{ picture(timeline) }</a> }
}

fn picture(timeline: &Timeline) -> Html {
    let mut lanes: Vec<(bool, NodeId)> = timeline
        .requests
        .iter()
        .map(|request| (!timeline.minority.contains(&request.client), request.client))
        .collect();
    lanes.sort_unstable();
    lanes.dedup();
    let end =
        timeline.requests.iter().map(|request| request.ended).fold(timeline.healed, Instant::max).as_micros().max(1);
    let percent = |micros: u64| format!("{:.2}%", 99.0 * micros as f64 / end as f64);
    let mark = |request: &TimedRequest| {
        let lane = lanes.iter().position(|(_, client)| *client == request.client).unwrap_or(0);
        let x = percent(request.called.as_micros());
        let y = (lane * LANE + (LANE - BAR) / 2).to_string();
        // Keep the shortest request visible.
        let width = percent(request.ended.since(request.called).as_micros().max(end / 300));
        let class = match (request.service, request.writes) {
            (Service::Lost, _) => {
                return html! { <svg {x} {y} overflow="visible"><path class="lost" d="M-2 1l7 7m0-7l-7 7" /></svg> };
            }
            (Service::Failed, _) => "failed",
            (Service::Served, true) => "write",
            (Service::Served, false) => "read",
        };
        html! { <rect {class} {x} {y} {width} height={BAR.to_string()} /> }
    };
    let partition_y = (lanes.iter().filter(|(is_large, _)| !is_large).count() * LANE).to_string();
    html! {
        <svg height={(lanes.len() * LANE).to_string()} aria-hidden="true">
            <pattern id="unserved" width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path d="M2 0v4" /></pattern>
            <line class="wall" x1={percent(timeline.cut.as_micros())} x2={percent(timeline.healed.as_micros())} y1={partition_y.clone()} y2={partition_y} />
            { for timeline.requests.iter().map(mark) }
        </svg>
    }
}
