//! The view that is shown next to the messages on the first screen: a run's history, or its charts.

use super::{Breakpoint, Location, View, ViewContext, charts, history};
use crate::ui::context::AppProps;
use crate::ui::deferred::{Content, Deferred};
use faultline_figure::ShownRun;
use faultline_figure::measures::LOAD_EVENTS_MIN;
use faultline_picture::panel::Kind;
use faultline_protocol::ShownBy;
use faultline_scenario::link::Picture;
use faultline_text::Text;
use yew::prelude::*;

static HISTORY: View =
    View { location: Location::Beside { fragmented: false }, needs: history::needed, draw: history::panels };
static CHARTS: View = View {
    location: Location::Beside { fragmented: false },
    needs: charts::needed,
    draw: |ctx| html! { <charts::Charts {ctx} is_brief=true /> },
};

/// Whether the run's question is about what its clients saw.
pub fn is_history(ctx: &ViewContext) -> bool {
    let scenario = &ctx.run.scenario;
    scenario.about.as_ref().is_some_and(|about| scenario.protocol.shown_by(about.property) == ShownBy::History)
}

/// Charts say little about a short run, and a ring leaves no room for them.
fn has_charts(run: &ShownRun) -> bool {
    run.has_charts() && run.len() >= LOAD_EVENTS_MIN && Kind::of(run) != Some(Kind::Ring)
}

/// Empty if the run has neither.
#[component]
pub fn Companion(AppProps { app }: &AppProps) -> Html {
    let ctx = app.view_context();
    let has_charts = *use_memo(ctx.run.clone(), |run| has_charts(run));
    // The other pictures have the charts as their subject, and on a phone the steps need the whole height.
    let has_timeline = app.state.diagram() == Picture::Timeline;
    let has_wide_steps = app.state.diagram() == Picture::Steps && app.breakpoint != Breakpoint::Phone;
    let (class, name, view) = if is_history(&ctx) && (has_timeline || has_wide_steps) {
        ("of-history", Text::new("Client history", "客户端操作历史"), &HISTORY)
    } else if has_charts && has_timeline {
        ("of-charts", Text::new("Charts of the run", "运行图表"), &CHARTS)
    } else {
        return Html::default();
    };
    html! {
        <div class={classes!("companion", class)} role="group" tabindex="0" aria-label={ctx.text(&name)}>
            <Deferred content={Content::View(app.clone(), view)} />
        </div>
    }
}
