//! Steps: the run's outline as a numbered sequence diagram. It is an ordered list, with a picture and a sentence in each item.

mod pair;
mod rows;
pub mod scrolling;
pub mod subject;

pub use pair::PairView;
pub use rows::point_at_playhead;
pub use subject::SubjectAlone;

use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::faults::targets::{FLOW_ID, anchor_of};
use crate::ui::resize::ResizeListener;
use faultline_figure::outline::Column;
use faultline_picture::panel::Subject;
use faultline_picture::path::written;
use faultline_picture::steps::Strip;
use faultline_picture::steps::stage::Stage;
use faultline_sim::trace::EventIndex;
use faultline_state::selection::Target;
use faultline_state::shared::Shared;
use faultline_state::{Action, Pointing};
use faultline_text::Text;
use faultline_text::say;
use scrolling::{EarlierSteps, scroll_past_playhead, scroll_to_playhead, use_page_following};
use std::ops::Range;
use subject::SubjectView;
use web_sys::Element;
use yew::prelude::*;

/// The ID of the row at the playhead.
pub const CURRENT_ID: &str = "current-step";
/// Under a host's captions, a subject below the steps stays in view if it takes no more than this share of the height.
const DOCKED_SHARE: f64 = 0.42;

/// A stage with its strips as elements, which compare by identity when the playhead moves.
struct Drawn {
    stage: Stage,
    header: Html,
    rows: Vec<Html>,
    subject: Option<Shared<Subject>>,
}

/// Fills its parent.
#[component]
pub fn StepsView(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let container = use_node_ref();
    let size = use_size(&container);
    let (width, height) = size.unzip();
    let height = height.filter(|_| !app.state.is_figure_whole());
    use_page_following(app, size.is_some());

    let key = (player.run.clone(), player.unfolded.clone(), width, app.language());
    let drawn = use_memo(key, |(run, _, width, language)| {
        let mut stage = Stage::of(run, player.outline(), (*width)?.into(), *language);
        let picture = |strip: &Strip| svg(stage.steps.width, strip.height, &strip.svg);
        Some(Drawn {
            header: picture(&stage.steps.header),
            rows: stage.steps.rows.iter().map(picture).collect(),
            subject: stage.subject.take().map(Shared::new),
            stage,
        })
    });

    // Opening a fold leaves the list where it is.
    let header_px = (*drawn).as_ref().map(|drawn| drawn.stage.steps.header.height);
    use_effect_with((player.run.clone(), player.cursor, size, header_px), {
        let container = container.clone();
        let scroll = if app.state.is_one_of_two() { scroll_past_playhead } else { scroll_to_playhead };
        move |_| scroll(&container, header_px)
    });

    let contents = (*drawn).as_ref().map(|drawn| {
        let stage = &drawn.stage;
        let room = height.filter(|_| stage.is_subject_beside);
        let may_dock = app.state.frame.only.is_some() && !stage.is_subject_beside;
        let docks_up_to = height.filter(|_| may_dock).map(|height| f64::from(height) * DOCKED_SHARE);
        html! {
            <div class={classes!("sequence-stage", stage.is_subject_beside.then_some("has-subject-beside"))}>
                <div class="sequence-diagram">
                    <div class="sequence-header">
                        { drawn.header.clone() }
                        { nodes(app, &stage.steps.edges) }
                        <EarlierSteps container={container.clone()} language={app.language()} />
                    </div>
                    { rows::list(app, &drawn.rows) }
                </div>
                if let Some(subject) = drawn.subject.clone() { <SubjectView app={app.clone()} {subject} {room} {docks_up_to} /> }
            </div>
        }
    });
    // Without its rows' buttons, the keyboard could not scroll it.
    let tabindex = (app.state.frame.only.is_some() && app.state.frame.read_only).then_some("0");
    html! { <div ref={container} class="sequence" {tabindex} data-event={player.cursor.to_string()}>{ contents }</div> }
}

/// A picture whose meaning is given in text beside it.
pub fn svg(width: f64, height: f64, elements: &str) -> Html {
    let [width, height] = [width, height].map(written);
    let svg =
        format!("<svg class=\"paper\" aria-hidden=\"true\" width=\"{width}\" height=\"{height}\">{elements}</svg>");
    Html::from_html_unchecked(AttrValue::from(svg))
}

/// A button over each column's name, and one that closes the open folds.
fn nodes(app: &AppContext, edges: &[f64]) -> Html {
    let player = &app.state.player;
    let button = |(column, edges): (&Column, &[f64])| {
        let name = &column.name;
        let label = app.text(&say!("Inject a fault into {name}", "向{name:#}注入故障"));
        let nodes = column.nodes.clone();
        let dispatcher = app.dispatcher.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            let cursor = dispatcher.state().player.cursor;
            let targets = nodes.iter().map(|node| Target::Node { node: *node, event: cursor }).collect();
            let anchor = event.target_dyn_into::<Element>().map(|button| anchor_of(&button)).unwrap_or_default();
            dispatcher.emit(Action::Point(Pointing { targets, anchor }));
        });
        // The content security policy forbids inline styles, so an empty picture gives the button its width.
        html! { <button aria-label={label.clone()} title={label} {onclick}>{ svg(edges[1] - edges[0], 1.0, "") }</button> }
    };

    let close = app.text(&Text::new("Close the open folds", "收起展开的消息"));
    html! {
        <>
            if !player.outline().opened.is_empty() {
                <button class="button" id="close-folds" aria-label={close.clone()} title={close}
                    onclick={on_fold(app, None)}>{ "−" }</button>
            }
            if !app.state.frame.read_only { <div class="sequence-nodes">{ for player.outline().columns.iter().zip(edges.windows(2)).map(button) }</div> }
        </>
    }
}

/// Opens a fold, or closes all. Its button disappears, so the picture takes the focus and the arrow keys.
fn on_fold(app: &AppContext, events: Option<Range<EventIndex>>) -> Callback<MouseEvent> {
    app.dispatcher.on(move |event: MouseEvent| {
        event.stop_propagation();
        environment::focus(FLOW_ID);
        Action::OpenFold(events.clone())
    })
}

/// An element's inner width and height, once it is mounted.
#[hook]
pub fn use_size(element: &NodeRef) -> Option<(i32, i32)> {
    let size = use_state_eq(|| None);
    use_effect_with(element.clone(), {
        let size = size.clone();
        move |element| {
            let element = element.cast::<Element>();
            let measure = {
                let element = element.clone();
                move || size.set(element.as_ref().map(|element| (element.client_width(), element.client_height())))
            };
            measure();

            let listener = ResizeListener::new(element, measure);
            move || drop(listener)
        }
    });
    *size
}
