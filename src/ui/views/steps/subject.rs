//! The run's subject beside its steps, at the playhead.

use super::svg;
use crate::ui::context::AppContext;
use faultline::picture::panel::{Painter, Subject};
use std::cell::RefCell;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct SubjectProps {
    pub app: AppContext,
    pub subject: Subject,
}

#[component]
pub(super) fn SubjectView(SubjectProps { app, subject }: &SubjectProps) -> Html {
    let player = &app.state.bench;
    let painter = use_memo((player.run.clone(), *subject, app.language()), |_| RefCell::new(Painter::default()));
    let drawn = use_memo((player.scene.clone(), *subject, app.language()), |(scene, subject, language)| {
        let drawing = subject.draw(&mut painter.borrow_mut(), &player.run, *language, scene);
        (svg(subject.width, subject.height, &drawing.groups.concat()), drawing.description)
    });

    let (picture, description) = (*drawn).clone();
    html! { <div class="sequence-subject" role="img" aria-label={description}>{ picture }</div> }
}
