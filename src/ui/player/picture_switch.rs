//! The switch between the run's pictures.

use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::icon::{self, icon};
use faultline_picture::panel::Topic;
use faultline_scenario::link::Picture;
use faultline_state::Action;
use faultline_state::live::words::LIVE;
use faultline_text::Text;
use yew::prelude::*;

pub fn picture_switch(app: &AppContext) -> Html {
    html! { <PictureSwitch app={app.clone()} /> }
}

#[component]
fn PictureSwitch(AppProps { app }: &AppProps) -> Html {
    // In a sandbox, the subject is part of Live.
    let topic =
        use_memo(app.state.player.run.clone(), |run| (!run.scenario.values.is_sandbox()).then(|| Topic::of(run)));
    let shown = app.state.diagram();
    let has_pair = shown == Picture::Pair || app.state.player.has_pair();
    let button = |(picture, name, sign): (Picture, Text, &'static str)| {
        let preference = app.state.preference(picture);
        let onclick = app.dispatcher.on(move |_: MouseEvent| {
            environment::remember_picture(preference);
            Action::Picture(picture)
        });
        let name = app.text(&name);
        html! {
            <button id={format!("show-{}", picture.word())} aria-label={name.clone()} title={name.clone()} aria-pressed={(picture == shown).to_string()}
                data-needs={(picture == Picture::Timeline).then_some("timeline")} {onclick}>
                { icon(sign) }<span>{ name }</span>
            </button>
        }
    };

    let pictures = [
        Some((Picture::Steps, Text::new("Steps", "步骤"), icon::STEPS)),
        Some((Picture::Live, LIVE, icon::LIVE)),
        topic.map(|topic| (Picture::Subject, topic.name(), icon::SUBJECT)),
        Some((Picture::Timeline, Text::new("Timeline", "时间线"), icon::TIMELINE)),
        has_pair.then_some((Picture::Pair, Text::new("Pair", "对比"), icon::PAIR)),
    ];
    html! {
        <div class="picture-switch" role="group" aria-label={app.text(&Text::new("Picture", "视图"))}>
            { for pictures.into_iter().flatten().map(button) }
        </div>
    }
}
