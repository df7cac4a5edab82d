//! The list of steps, and what a click on one does.

use super::{CURRENT_ID, on_fold};
use crate::ui::context::{AppContext, Dispatcher};
use crate::ui::environment;
use crate::ui::faults::targets::anchor_of;
use faultline_figure::outline::{Ending, Row, RowKind};
use faultline_picture::steps::spoken;
use faultline_state::selection::Anchor;
use faultline_state::{Action, PlayerState, Pointing};
use faultline_text::say;
use faultline_text::{Text, counted, grouped};
use web_sys::Element;
use yew::prelude::*;

/// A click this close to a row's left edge is on its number.
const NUMBER_PX: f64 = 36.0;

pub(super) fn list(app: &AppContext, pictures: &[Html]) -> Html {
    let player = &app.state.player;
    let outline = player.outline();
    let reached = outline.reached(player.cursor);
    let current = current_row(player);
    let shown = if app.state.hides_future() { reached } else { outline.rows.len() };

    let item = |(index, (row, picture)): (usize, (&Row, &Html))| {
        // That a property holds is about the whole run, like the verdict above the picture.
        let is_ahead = index >= reached && row.kind != RowKind::Verdict(Ending::Holds);
        let kind = if row.kind == RowKind::Fold { Some("fold") } else { row.number.map(|_| "step") };
        let class = classes!(is_ahead.then_some("to-come"), kind);
        let id = (index + 1 == reached).then_some(CURRENT_ID);
        html! {
            <li {class} {id} aria-current={(Some(index) == current).then_some("step")} onclick={on_click(&app.dispatcher, index)}>
                { picture.clone() }
                <span class="unseen">{ spoken(row, app.language()) }</span>
                { fold_button(app, row) }
            </li>
        }
    };
    // Safari drops the role of a list without markers.
    html! {
        <ol role="list" aria-label={app.text(&Text::new("Steps of the run", "运行步骤"))}>
            { for outline.rows.iter().zip(pictures).enumerate().take(shown).map(item) }
        </ol>
    }
}

/// The last numbered row that has happened.
fn current_row(player: &PlayerState) -> Option<usize> {
    let outline = player.outline();
    outline.rows[..outline.reached(player.cursor)].iter().rposition(|row| row.number.is_some())
}

fn fold_button(app: &AppContext, row: &Row) -> Option<Html> {
    let fold = row.fold.as_ref()?;
    let messages = counted(fold.messages.into(), "message");
    let count = grouped(fold.messages.into());
    let label = app.text(&say!("Show {messages} one by one", "逐条显示 {count} 条消息"));

    let onclick = on_fold(app, Some(fold.events.clone()));
    Some(
        html! { <button class="open-fold" aria-label={label.clone()} title={label} {onclick}><span>{ "+" }</span></button> },
    )
}

/// Moves the playhead to a row. Unless the click is on its number, it also opens the row's fault menu.
fn on_click(dispatcher: &Dispatcher, index: usize) -> Callback<MouseEvent> {
    let dispatcher = dispatcher.clone();
    Callback::from(move |event: MouseEvent| {
        let state = dispatcher.state();
        let Some(row) = state.player.outline().rows.get(index) else { return };
        let Some(item) = event.target_dyn_into::<Element>().and_then(|target| target.closest("li").ok()?) else {
            return;
        };
        dispatcher.emit(Action::Go(row.event));

        let bounds = anchor_of(&item);
        let x = f64::from(event.client_x());
        if row.number.is_some() && x > bounds.left + NUMBER_PX {
            let anchor = Anchor { left: x, width: 0.0, ..bounds };
            dispatcher.emit(Action::Point(Pointing { targets: state.player.targets_of(row), anchor }));
        }
    })
}

/// The fault targets that Enter opens the menu for. `None` before the first row.
pub fn point_at_playhead(player: &PlayerState) -> Option<Pointing> {
    let row = &player.outline().rows[current_row(player)?];
    let bounds = anchor_of(&environment::element(CURRENT_ID)?);
    let anchor = Anchor { left: bounds.left + bounds.width / 2.0, width: 0.0, ..bounds };
    Some(Pointing { targets: player.targets_of(row), anchor })
}
