//! The page follows the playhead. So does a list of steps that is taller than its box, which also says how many are above.

use super::CURRENT_ID;
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::faults::targets::FLOW_ID;
use faultline_picture::steps::stage::SCROLL_MARGIN_PX;
use faultline_text::say;
use faultline_text::{Language, counted};
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// A row has this much blank space above its label.
const BLANK_PX: i32 = 6;
/// What may cover the page: the controls and the columns' names, and on a phone the caption and the actions.
const ABOVE_PX: f64 = 120.0;
const BELOW_PX: f64 = 120.0;

/// Scrolls only the list, and no further than needed. `scrollIntoView` would scroll the page too, or an embed's host.
pub fn scroll_to_playhead(container: &NodeRef, header_px: Option<f64>) {
    let Some((container, header_px)) = container.cast::<Element>().zip(header_px) else { return };
    let Some(row) = environment::element(CURRENT_ID).and_then(|row| row.dyn_into::<HtmlElement>().ok()) else {
        return container.set_scroll_top(0);
    };

    let docked = container.query_selector(".docked").ok().flatten().map_or(0, |subject| subject.client_height());
    let least = row.offset_top() + row.offset_height() + SCROLL_MARGIN_PX as i32 + docked - container.client_height();
    let most = row.offset_top() - header_px as i32;
    container.set_scroll_top(container.scroll_top().max(least).min(most));
}

/// Scrolls the list on, as far as the row at the playhead stays in view, so that what follows it is seen too.
pub fn scroll_past_playhead(container: &NodeRef, header_px: Option<f64>) {
    container.cast::<Element>().inspect(|list| list.set_scroll_top(list.scroll_height()));
    scroll_to_playhead(container, header_px);
}

/// Keeps the current row of a whole figure in the window. A new run starts at its first step, unless its link names another.
#[hook]
pub fn use_page_following(app: &AppContext, has_rows: bool) {
    let player = &app.state.player;
    let may_scroll = app.state.is_figure_whole() && player.popover.is_none();
    let is_linked = player.placed.is_some();
    let previous = use_mut_ref(|| None);
    use_effect_with((has_rows.then(|| player.run.clone()), player.cursor), move |(run, _)| {
        let is_same_run = previous.replace(run.clone()) == *run;
        if may_scroll && (is_same_run || is_linked) {
            // After Back or a reload, the page may be further down already, where its reader left it.
            reveal_current_row(is_same_run);
        }
    });
}

fn reveal_current_row(may_scroll_up: bool) -> Option<()> {
    let row = environment::element(CURRENT_ID)?.get_bounding_client_rect();
    let window = environment::window();
    let height = window.inner_height().ok()?.as_f64()?;
    let distance = (row.bottom() + BELOW_PX - height).max(0.0).min(row.top() - ABOVE_PX);
    if may_scroll_up || distance > 0.0 {
        window.scroll_by_with_x_and_y(0.0, distance);
    }
    Some(())
}

#[derive(PartialEq, Properties)]
pub struct EarlierStepsProps {
    pub container: NodeRef,
    pub language: Language,
}

/// A button that scrolls back to the first step. It belongs in the list's header.
#[component]
pub fn EarlierSteps(EarlierStepsProps { container, language }: &EarlierStepsProps) -> Html {
    let count = use_state_eq(|| 0);
    use_effect_with(container.clone(), {
        let count = count.clone();
        move |container| {
            let listener = container.cast::<Element>().map(|list| {
                EventListener::new(&list.clone(), "scroll", move |_| count.set(steps_above(&list).unwrap_or(0)))
            });
            move || drop(listener)
        }
    });

    let container = container.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        // The button goes away.
        environment::focus(FLOW_ID);
        container.cast::<Element>().inspect(|list| list.set_scroll_top(0));
    });

    let count = *count;
    let steps = counted(count, "earlier step");
    let name = say!("↑{steps}", "↑{count} 步在上方").in_language(*language).to_owned();
    html! { if count > 0 { <button id="earlier-steps" aria-label={name.clone()} title={name} {onclick}>{ "↑" }{ count }</button> } }
}

/// How many numbered rows the header covers, even in part.
fn steps_above(container: &Element) -> Option<u64> {
    let header = container.query_selector(".sequence-header").ok()??;
    let edge = container.scroll_top() + header.client_height() - BLANK_PX;

    let rows = std::iter::successors(container.query_selector("li").ok()?, Element::next_element_sibling);
    let covered = rows.take_while(|row| row.unchecked_ref::<HtmlElement>().offset_top() < edge);
    Some(covered.filter(|row| row.class_name().contains("step")).count() as u64)
}
