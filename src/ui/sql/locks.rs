//! The picture of the locks, laid out for the width that it has.

use crate::ui::resize::ResizeListener;
use faultline::picture::path::written;
use faultline::picture::sql::locks;
use faultline::text::Language;
use faultline_sql::answer::Step;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LockPictureProps {
    pub step: Step,
    pub sessions: Vec<String>,
    pub language: Language,
    pub title: String,
}

#[component]
pub fn LockPicture(LockPictureProps { step, sessions, language, title }: &LockPictureProps) -> Html {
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
    let drawing = locks(step, sessions, *language, f64::from(*room - 1));
    let [width, height] = [drawing.width, drawing.height].map(written);
    // The drawing has escaped its text.
    let svg = format!("<svg class=\"paper\" width=\"{width}\" height=\"{height}\">{}</svg>", drawing.elements);
    html! {
        <div class="sql-scroller" ref={node} role="img" tabindex="0" aria-label={title.clone()}>
            { Html::from_html_unchecked(svg.into()) }
        </div>
    }
}
