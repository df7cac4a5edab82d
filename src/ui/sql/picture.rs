//! A picture of locks or of a cycle, laid out for the width that it has.

use crate::ui::resize::ResizeListener;
use faultline_picture::path::written;
use faultline_picture::sql::{cycle, locks};
use faultline_sql::answer::{Step, Wait};
use faultline_text::Language;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub enum Subject {
    Locks { step: Box<Step>, sessions: Vec<String> },
    Cycle(Vec<Wait>),
}

#[derive(PartialEq, Properties)]
pub struct PictureProps {
    pub subject: Subject,
    pub language: Language,
    pub title: String,
}

#[component]
pub fn Picture(PictureProps { subject, language, title }: &PictureProps) -> Html {
    let node = use_node_ref();
    let room = use_state_eq(|| 0);
    use_effect_with(node.clone(), {
        let room = room.setter();
        move |node| {
            let listener = node.cast::<Element>().and_then(|element| {
                room.set(element.client_width());
                ResizeListener::new([element.clone()], move || room.set(element.client_width()))
            });
            move || drop(listener)
        }
    });

    // The measured width may have been rounded up.
    let room = f64::from(*room - 1);
    let drawing = match subject {
        Subject::Locks { step, sessions } => locks(step, sessions, *language, room),
        Subject::Cycle(waits) => cycle(waits, *language, room),
    };
    let [width, height] = [drawing.width, drawing.height].map(written);
    // The drawing has escaped its text.
    let svg = format!("<svg class=\"paper\" width=\"{width}\" height=\"{height}\">{}</svg>", drawing.elements);
    html! {
        <div class="sql-scroller" ref={node} role="img" tabindex="0" aria-label={title.clone()}>
            { Html::from_html_unchecked(svg.into()) }
        </div>
    }
}
