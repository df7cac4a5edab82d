//! Steps: the run's outline as a numbered sequence diagram. It is an ordered list, with a picture and a sentence in each item.

mod rows;
mod subject;

pub use rows::point_at_playhead;

use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use faultline::picture::path::written;
use faultline::picture::steps::Strip;
use faultline::picture::steps::stage::{SCROLL_MARGIN_PX, Stage};
use faultline::say;
use faultline::scenario::outline::Column;
use faultline::state::selection::{Anchor, Target};
use faultline::state::{Action, Pointing};
use faultline::text::Text;
use subject::SubjectView;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

/// The ID of the row at the playhead.
const CURRENT_ID: &str = "current-step";

/// A stage with its strips as elements, which compare by identity when the playhead moves.
struct Drawn {
    stage: Stage,
    header: Html,
    rows: Vec<Html>,
}

/// Fills its parent.
#[component]
pub fn StepsView(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.bench;
    let container = use_node_ref();
    let size = use_size(&container);

    let key = (player.run.clone(), player.unfolded.clone(), size.map(|(width, _)| width), app.language());
    let drawn = use_memo(key, |(run, _, width, language)| {
        let stage = Stage::of(run, player.outline(), f64::from((*width)?), *language);
        let picture = |strip: &Strip| svg(stage.steps.width, strip.height, &strip.svg);
        Some(Drawn {
            header: picture(&stage.steps.header),
            rows: stage.steps.rows.iter().map(picture).collect(),
            stage,
        })
    });

    // Opening a fold leaves the list where it is.
    let header_px = (*drawn).as_ref().map(|drawn| drawn.stage.steps.header.height);
    use_effect_with((player.run.clone(), player.cursor, size, header_px), {
        let container = container.clone();
        move |_| scroll_to_playhead(&container, header_px)
    });

    let contents = (*drawn).as_ref().map(|drawn| {
        let stage = &drawn.stage;
        html! {
            <div class={classes!("sequence-stage", stage.is_subject_beside.then_some("has-subject-beside"))}>
                <div class={classes!("sequence-diagram", stage.steps.is_narrow.then_some("narrow"))}>
                    <div class="sequence-header">{ drawn.header.clone() }{ nodes(app) }</div>
                    { rows::list(app, &drawn.rows) }
                </div>
                if let Some(subject) = stage.subject { <SubjectView app={app.clone()} {subject} /> }
            </div>
        }
    });
    html! { <div ref={container} class="sequence">{ contents }</div> }
}

/// A picture whose meaning is given in text beside it.
fn svg(width: f64, height: f64, elements: &str) -> Html {
    let [width, height] = [width, height].map(written);
    let svg =
        format!("<svg class=\"paper\" aria-hidden=\"true\" width=\"{width}\" height=\"{height}\">{elements}</svg>");
    Html::from_html_unchecked(AttrValue::from(svg))
}

/// A button over each column's name, and one that closes the open folds.
fn nodes(app: &AppContext) -> Html {
    let player = &app.state.bench;
    let button = |column: &Column| {
        let name = &column.name;
        let label = app.text(&say!("Inject a fault into {name}", "向{name:#}注入故障"));
        let nodes = column.nodes.clone();
        let dispatcher = app.dispatcher.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            let cursor = dispatcher.state().bench.cursor;
            let targets = nodes.iter().map(|node| Target::Node { node: *node, event: cursor }).collect();
            let anchor = event.target_dyn_into::<Element>().map(|button| anchor_of(&button)).unwrap_or_default();
            dispatcher.emit(Action::Point(Pointing { targets, anchor }));
        });
        html! { <button aria-label={label.clone()} title={label} {onclick} /> }
    };

    html! {
        <>
            if player.unfolded.is_some() {
                <button class="button" id="close-folds" onclick={app.dispatcher.on(|_: MouseEvent| Action::OpenFold(None))}>
                    { app.text(&Text::new("Fold", "收起")) }
                </button>
            }
            if !app.state.frame.read_only { <div class="sequence-nodes">{ for player.outline().columns.iter().map(button) }</div> }
        </>
    }
}

fn anchor_of(element: &Element) -> Anchor {
    let bounds = element.get_bounding_client_rect();
    Anchor { left: bounds.left(), top: bounds.top(), width: bounds.width(), height: bounds.height() }
}

/// Scrolls only the list, and no further than needed. `scrollIntoView` would scroll the page too, or an embed's host.
fn scroll_to_playhead(container: &NodeRef, header_px: Option<f64>) {
    let Some((container, header_px)) = container.cast::<Element>().zip(header_px) else { return };
    let Some(row) = environment::element(CURRENT_ID).and_then(|row| row.dyn_into::<HtmlElement>().ok()) else {
        return container.set_scroll_top(0);
    };

    let least = row.offset_top() + row.offset_height() + SCROLL_MARGIN_PX as i32 - container.client_height();
    let most = row.offset_top() - header_px as i32;
    container.set_scroll_top(container.scroll_top().max(least).min(most));
}

/// An element's inner width and height, once it is mounted.
#[hook]
fn use_size(element: &NodeRef) -> Option<(i32, i32)> {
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

            let resized = Closure::<dyn Fn()>::new(measure);
            let observer = ResizeObserver::new(resized.as_ref().unchecked_ref()).ok();
            if let Some((observer, element)) = observer.as_ref().zip(element) {
                observer.observe(&element);
            }
            move || {
                observer.iter().for_each(ResizeObserver::disconnect);
                drop(resized);
            }
        }
    });
    *size
}
