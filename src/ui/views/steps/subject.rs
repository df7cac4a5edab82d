//! The run's subject at the playhead: with its steps, or alone.

use super::{svg, use_size};
use crate::ui::context::{AppContext, AppProps};
use faultline_picture::panel::{Painter, Subject};
use faultline_state::shared::Shared;
use std::cell::RefCell;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct SubjectProps {
    pub app: AppContext,
    pub subject: Shared<Subject>,
    /// The height to fit into, if it is limited.
    pub room: Option<i32>,
    /// The greatest height at which it stays at the lower edge while the steps scroll.
    #[prop_or_default]
    pub docks_up_to: Option<f64>,
}

#[component]
pub fn SubjectView(SubjectProps { app, subject, room, docks_up_to }: &SubjectProps) -> Html {
    let player = &app.state.player;
    let fitted = use_memo((subject.clone(), *room), |(subject, room)| {
        Shared::new(Subject::clone(subject).within(room.map_or(f64::INFINITY, f64::from)))
    });
    let subject = &*fitted;

    let painter = use_memo((player.run.clone(), subject.clone(), app.language()), |_| RefCell::new(Painter::default()));
    let drawn = use_memo((player.scene.clone(), subject.clone(), app.language()), |(scene, subject, language)| {
        let (drawing, height) = subject.draw(&mut painter.borrow_mut(), &player.run, *language, scene);
        (svg(subject.width, height, &drawing.groups.concat()), height, drawing.description)
    });

    let (picture, height, description) = (*drawn).clone();
    let docked = docks_up_to.is_some_and(|most| height <= most).then_some("docked");
    html! { <div class={classes!("sequence-subject", docked)} role="img" aria-label={description}>{ picture }</div> }
}

/// Fills its parent.
#[component]
pub fn SubjectAlone(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let container = use_node_ref();
    let (width, height) = use_size(&container).unzip();
    let room = height.filter(|_| !app.state.is_figure_whole());
    let subject = use_memo((player.run.clone(), width), |(run, width)| {
        width.map(|width| Shared::new(Subject::alone(run, width.into())))
    });

    html! {
        <div ref={container} class="sequence" data-event={player.cursor.to_string()}>
            <div class="sequence-stage">
                if let Some(subject) = (*subject).clone() { <SubjectView app={app.clone()} {subject} {room} /> }
            </div>
        </div>
    }
}
