//! Time-series charts of a run. They share the scrubber's time axis and fault marks, and each is a slider that moves
//! the playhead.

mod plot;
mod ticks;

pub use plot::{Drawn, TimeAxis, drawn, figure, format_value, percent, table};
pub use ticks::evenly;

use super::ViewContext;
use crate::ui::player::{keys, scrubber};
use crate::ui::scheduler;
use faultline_check::chart::Chart;
use faultline_picture::path::written;
use faultline_sim::time::Instant;
use faultline_text::Text;
use plot::describe;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

pub fn needed(ctx: &ViewContext) -> bool {
    ctx.run.has_charts()
}

/// A run's charts with their static markup.
type StaticCharts = Vec<(Chart, Drawn)>;

fn static_charts(ctx: &ViewContext) -> StaticCharts {
    let run = &ctx.run;
    let axis = &ctx.axis;
    let length = axis.length().max(1.0);
    let place = |at: Instant| axis.px(at) / length;
    let faults = run.trace.injected.iter().filter_map(|steps| steps.first());
    let time_axis = TimeAxis {
        place: &place,
        ticks: ticks::along(axis),
        faults: faults.take(scrubber::MARKS_MAX).map(|step| run.trace.steps[*step as usize].at).collect(),
        marks: scrubber::marks(run, axis),
    };
    let charts = run.charts().into_iter().filter(Chart::has_lines);
    charts.map(|chart| (drawn(&chart, &time_axis), chart)).map(|(drawn, chart)| (chart, drawn)).collect()
}

#[derive(Clone, PartialEq, Properties)]
pub struct ChartsProps {
    pub ctx: ViewContext,
    /// Without the tables of numbers.
    #[prop_or_default]
    pub is_brief: bool,
}

#[component]
pub fn Charts(ChartsProps { ctx, is_brief }: &ChartsProps) -> Html {
    let container = use_node_ref();
    let tables = use_state_eq(|| false);
    let deps = (ctx.run.clone(), ctx.axis.clone());
    let static_charts = use_memo(deps, |_| static_charts(ctx));
    {
        // Runs every frame. One CSS property moves all playhead lines, and on a long run it rarely changes.
        let playhead = ctx.playhead.clone();
        let container = container.clone();
        use_effect_with((ctx.run.clone(), ctx.axis.clone()), move |(_, axis)| {
            let axis = axis.clone();
            let last_share = Cell::new(None);
            let show = move |px: f64| {
                let share = scrubber::hundredths(px, &axis);
                if let Some(container) =
                    container.cast::<HtmlElement>().filter(|_| last_share.replace(Some(share)) != Some(share))
                {
                    move_playhead(&container, share, px);
                }
            };
            show(playhead.position());
            let subscription = playhead.subscribe(show);
            move || drop(subscription)
        });
    }
    let slot = *use_memo((), |()| scheduler::slot());
    let oninput = scrubber::on_drag(&ctx.dispatcher, slot);
    let onkeydown = keys::on_scrubber(&ctx.dispatcher);
    let at = ctx.at();
    let slider = |chart: &Chart| {
        let title = ctx.text(&chart.title);
        let name = ctx.text(&Text::new("Position in the run", "播放位置"));
        html! {
            <>
                <i class="now" aria-hidden="true"></i>
                <input type="range" class="hand" min="0" max={written(ctx.axis.length().max(1.0).round())} step="1"
                    aria-label={format!("{title} · {name}")} aria-valuetext={describe(chart, ctx.language, at)}
                    oninput={oninput.clone()} onkeydown={onkeydown.clone()} />
            </>
        }
    };
    let onclick = {
        let tables = tables.clone();
        Callback::from(move |_: MouseEvent| tables.set(!*tables))
    };
    html! {
        <div class="charts-over-time" ref={container}>
            { for static_charts.iter().map(|(chart, drawn)| figure(chart, drawn, ctx.language, at, slider(chart))) }
            if static_charts.is_empty() { <p>{ ctx.text(&Text::new("Charts need a longer run.", "运行时间太短，无法绘制图表。")) }</p> }
            if !is_brief && !static_charts.is_empty() { <p>
                <button type="button" class="button" id="charts-tables" aria-expanded={tables.to_string()} {onclick}>
                    { ctx.text(&Text::new("Show as tables", "以表格显示")) }
                </button>
            </p> }
            if *tables { <div class="tables">{ for static_charts.iter().map(|(chart, _)| table(chart, ctx.language)) }</div> }
        </div>
    }
}

/// Moves each chart's playhead line and slider.
fn move_playhead(container: &HtmlElement, share: u32, px: f64) {
    // On failure the lines stay where they are.
    let _ = container.style().set_property("--share", &format!("{}.{:04}", share / 10_000, share % 10_000));
    let Ok(sliders) = container.query_selector_all(".hand") else { return };
    for index in 0..sliders.length() {
        if let Some(slider) = sliders.get(index).and_then(|slider| slider.dyn_into::<HtmlInputElement>().ok()) {
            slider.set_value(&written(px.round()));
        }
    }
}
