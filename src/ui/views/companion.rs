//! The view that is shown next to the messages on the first screen: a run's history, or its charts.

use super::{Spot, Stage, View, charts, history};
use crate::ui::context::LaboratoryProps;
use crate::ui::following::{Draw, Part};
use faultline::picture::panel::Kind;
use faultline::protocols::ShownBy;
use faultline::scenario::run::Run;
use faultline::text::Text;
use yew::prelude::*;

static HISTORY: View = View { spot: Spot::Beside { in_pieces: false }, needs: history::needed, draw: history::panels };
static CHARTS: View = View {
    spot: Spot::Beside { in_pieces: false },
    needs: charts::needed,
    draw: |stage| html! { <charts::Charts {stage} is_brief=true /> },
};

/// Whether the run's question is about what its clients saw.
pub fn is_history(stage: &Stage) -> bool {
    let scenario = &stage.run.scenario;
    scenario.about.as_ref().is_some_and(|about| scenario.protocol.shown_by(about.property) == ShownBy::History)
}

/// Charts say little about a short run, and a ring leaves no room for them.
fn has_charts(run: &Run) -> bool {
    const EVENTS_MIN: u32 = 60;
    run.has_charts() && run.len() >= EVENTS_MIN && Kind::of(run) != Some(Kind::Ring)
}

/// Nothing, if the run has neither.
#[component]
pub fn Companion(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    let stage = laboratory.stage();
    let has_charts = *use_memo(stage.run.clone(), |run| has_charts(run));
    let (class, name, view) = if is_history(&stage) {
        ("of-history", Text::new("Client history", "客户端操作历史"), &HISTORY)
    } else if has_charts {
        ("of-charts", Text::new("Charts of the run", "运行图表"), &CHARTS)
    } else {
        return Html::default();
    };
    html! {
        <div class={classes!("companion", class)} role="group" tabindex="0" aria-label={stage.words(&name)}>
            <Part draw={Draw::View(laboratory.clone(), view)} />
        </div>
    }
}
