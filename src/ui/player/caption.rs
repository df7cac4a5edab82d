//! What happened and why it matters: the sentence of the step at the pen, at a fixed height so that nothing moves.

use crate::ui::context::{Laboratory, LaboratoryProps};
use faultline::picture::letters::is_long;
use faultline::scenario::words::instant;
use faultline::state::words;
use yew::prelude::*;

/// The instant and the sentence at the pen. Where only the order of things is known, instants mean nothing.
pub fn caption(laboratory: &Laboratory) -> Html {
    html! { <Caption laboratory={laboratory.clone()} /> }
}

/// While the pen passes what is not news, the sentence of before stands: nobody can read ten a second.
#[component]
fn Caption(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    let bench = &laboratory.state.bench;
    let read = use_mut_ref(|| None);
    let mut read = read.borrow_mut();
    let scene = match read.take() {
        Some((run, scene)) if run == bench.run && bench.playing && (bench.passes || bench.behind) => scene,
        _ => bench.scene.clone(),
    };
    *read = Some((bench.run.clone(), scene.clone()));
    let sentence = laboratory.words(&scene.narration);
    let long = is_long(&sentence).then_some("long");
    html! {
        <div class="caption">
            <div>
                if bench.run.scenario.schedule.is_some() {
                    <span class="order-only">{ laboratory.words(&words::ORDER_ONLY) }</span>
                } else {
                    <time>{ instant(scene.at) }</time>
                }
                // A new sentence is a new element: one with fewer lines would otherwise count as a layout shift.
                <p key={scene.event} class={classes!("narration", long)}>{ sentence }</p>
            </div>
        </div>
    }
}
