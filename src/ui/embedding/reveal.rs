//! An embed that reveals its figure step by step: the buttons and the caption, the figure below them, and a footer.

use super::full_page_link;
use crate::ui::context::{AppContext, AppProps};
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::page::scenario::figure_notice;
use crate::ui::views::steps::scrolling::{EarlierSteps, scroll_to_playhead};
use crate::ui::views::steps::subject::SubjectView;
use crate::ui::views::steps::{CURRENT_ID, svg, use_size};
use faultline_picture::layout::{Frame, Layout, Part, Role};
use faultline_picture::panel::Subject;
use faultline_picture::steps::stage::subject_below;
use faultline_sim::trace::EventIndex;
use faultline_state::shared::Shared;
use faultline_state::{Action, resolved, words};
use faultline_text::Text;
use yew::prelude::*;

/// Any wider, and the labels would be far apart.
const WIDTH_PX_MAX: f64 = 1_040.0;

/// Several steps may share an event, so the playhead alone does not say how many are revealed.
#[derive(Clone, Copy, PartialEq)]
struct Position {
    steps: usize,
    cursor: EventIndex,
}

impl Position {
    /// The host page may have moved the playhead since.
    fn revealed(self, layout: &Layout, cursor: EventIndex) -> usize {
        let steps = if cursor == self.cursor { self.steps } else { layout.steps_until(cursor) };
        steps.max(1).min(layout.steps.len())
    }
}

#[component]
pub fn Reveal(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let container = use_node_ref();
    let size = use_size(&container);
    let width = size.map(|(width, _)| width);
    let key = (player.run.clone(), player.compared.clone(), app.state.diagram(), width, app.language());
    let drawn = use_memo(key, |_| {
        let width = f64::from(width?);
        let figure = resolved::of(&app.state);
        let layout = Layout::of(&figure, &Frame::bare(width.min(WIDTH_PX_MAX), app.language()));
        Some((layout, subject_below(&figure, width).map(Shared::new)))
    });

    let position = use_state_eq(|| Position { steps: 1, cursor: player.cursor });
    let layout = (*drawn).as_ref().map(|(layout, _)| layout);
    let steps = layout.map_or(&[][..], |layout| &layout.steps);
    let revealed = layout.map_or(0, |layout| position.revealed(layout, player.cursor));
    let header_px = layout.and_then(|layout| Some(layout.parts.first()?.strip.height));
    use_effect_with((revealed, size, header_px), {
        let container = container.clone();
        move |_| scroll_to_playhead(&container, header_px)
    });

    let go = |to: usize| {
        let cursor = steps.get(to.checked_sub(1)?)?.event;
        let position = position.clone();
        Some(app.dispatcher.on(move |()| {
            position.set(Position { steps: to, cursor });
            Action::Go(cursor)
        }))
    };
    let back = go(revealed.saturating_sub(1));
    let onward = go(revealed + 1);
    let (name, next) = match &onward {
        None if revealed > 0 => (Text::new("Start over", "从头再看"), go(1)),
        _ => (Text::new("Next", "下一步"), onward.clone()),
    };
    let headline = revealed.checked_sub(1).map(|last| app.text(&steps[last].headline));

    html! {
        <div class="stage reveals" onkeydown={on_key(back.clone(), onward)}>
            <div class="reveal-controls">
                <button class="button" id="reveal-back" aria-disabled={back.is_none().to_string()} onclick={back.map(on_click)}>
                    { app.text(&Text::new("Back", "上一步")) }
                </button>
                <button class="button first" id="reveal-next" onclick={next.map(on_click)}>{ app.text(&name) }</button>
                <p class="reveal-caption" aria-live="polite">{ headline }</p>
            </div>
            <div class="stage-body">
                <div id={FLOW_ID} class="flow" role="group" aria-label={app.text(&words::FLOW)}>
                    <div ref={&container} class="sequence" tabindex="0" data-event={player.cursor.to_string()}>
                        if let Some((layout, subject)) = &*drawn { { figure(app, &container, layout, subject.clone(), revealed) } }
                    </div>
                </div>
            </div>
            <footer>{ figure_notice(app) }{ full_page_link(app) }</footer>
        </div>
    }
}

fn on_click(go: Callback<()>) -> Callback<MouseEvent> {
    go.reform(|_| ())
}

fn on_key(back: Option<Callback<()>>, onward: Option<Callback<()>>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| match (event.key().as_str(), &back, &onward) {
        ("ArrowLeft", Some(go), _) | ("ArrowRight", _, Some(go)) => go.emit(()),
        _ => {}
    })
}

fn figure(
    app: &AppContext,
    container: &NodeRef,
    layout: &Layout,
    subject: Option<Shared<Subject>>,
    revealed: usize,
) -> Html {
    let shown = layout.parts_shown(revealed);
    let is_finished = shown == layout.parts.len();
    let picture =
        |part: &Part, is_shown: bool| svg(layout.width, part.strip.height, &part.marks(is_shown, is_finished));

    let mut items = Vec::new();
    for (index, part) in layout.parts.iter().enumerate().skip(1) {
        let class = match part.role {
            _ if index >= shown => "unrevealed",
            Role::Heading => "heading",
            _ if layout.steps.iter().any(|step| step.parts == index + 1) => "step",
            _ => "",
        };
        items.push(html! {
            <li {class} id={(index + 1 == shown).then_some(CURRENT_ID)} aria-hidden={(index >= shown).then_some("true")}>
                { picture(part, index < shown) }
                if index < shown { <span class="unseen">{ part.spoken.clone() }</span> }
            </li>
        });
    }

    html! {
        <div class="sequence-stage">
            <div class="sequence-diagram">
                <div class="sequence-header">
                    if let Some(part) = layout.parts.first() { { picture(part, true) }<span class="unseen">{ part.spoken.clone() }</span> }
                    <EarlierSteps container={container.clone()} language={app.language()} />
                </div>
                <ol role="list" aria-label={app.text(&Text::new("Steps of the run", "运行步骤"))}>{ for items }</ol>
            </div>
            if let Some(subject) = subject { <SubjectView app={app.clone()} {subject} room={None} /> }
        </div>
    }
}
