//! What clients asked and were told, and whether one order explains it. What is drawn is said in `picture/history`.

use super::marked::{marked, rem, use_space};
use super::{Stage, has_panel};
use crate::ui::environment;
use crate::ui::icon::glyph;
use crate::ui::style_sheet::style_sheet;
use faultline::picture::history::{Picture, Room, Shown, told};
use faultline::picture::marks::Group;
use faultline::picture::path::written;
use faultline::scenario::run::{Run, Scene};
use faultline::sim::show::{Explained, History, Panel};
use faultline::state::verdict::Standing;
use web_sys::Element;
use yew::prelude::*;

/// Where the eye is led in a picture that is too wide, as a part of what is seen of it.
const FOCUS: f64 = 0.8;

/// Whether the run has clients whose answers are judged.
pub fn needed(stage: &Stage) -> bool {
    has_panel(stage, |panel| matches!(panel, Panel::History(_)))
}

/// The view.
pub fn panels(stage: Stage) -> Html {
    let count = histories(&stage.scene).count();
    html! { <>{ for (0..count).map(|place| html! { <Asked key={place} stage={stage.clone()} {place} /> }) }</> }
}

fn histories(scene: &Scene) -> impl Iterator<Item = &History> {
    scene.panels.iter().filter_map(|panel| match panel {
        Panel::History(history) => Some(history),
        _ => None,
    })
}

#[derive(Clone, PartialEq, Properties)]
struct AskedProps {
    stage: Stage,
    /// Which of the run's histories.
    place: usize,
}

#[component]
fn Asked(AskedProps { stage, place }: &AskedProps) -> Html {
    let holder = use_node_ref();
    let space = use_space(&holder);
    let steps = use_memo((stage.run.clone(), *place), |(run, place)| steps(run, *place));
    let name = |node| stage.run.topology.name(node);
    let history = histories(&stage.scene).nth(*place);
    let shown = history.map(|history| Shown { history, name: &name, language: stage.language });
    let picture = shown.as_ref().zip(space).map(|(shown, space)| {
        Picture::of(shown, &Room::new(space.width, space.height, shown.history.clients.len(), *steps))
    });
    use_focus(&holder, picture.as_ref());
    let Some(shown) = shown else { return Html::default() };
    let picture = picture.map(|picture| drawing(picture.width, picture.height, picture.marks()));
    let standing = match shown.history.explained {
        Explained::Not(_) => Standing::Violated,
        Explained::InOrder(_) if stage.cursor + 1 >= stage.run.len() => Standing::Holds,
        _ => Standing::Undecided,
    };
    html! {
        <section class="told-by-clients" aria-label={stage.words(&shown.history.title)}>
            { style_sheet("history") }
            <h2>{ stage.words(&shown.history.title) }</h2>
            <p class="told-first">{ glyph(standing) }<span>{ stage.words(&told(&shown)) }</span></p>
            <div class="scroll" ref={holder}>{ picture }</div>
        </section>
    }
}

/// How many calls and answers there are when the run is over.
fn steps(run: &Run, place: usize) -> u32 {
    let end = run.scene(run.len().saturating_sub(1));
    histories(&end).nth(place).map_or(0, History::steps)
}

/// Scrolls a picture that is too wide for its holder to where one looks.
#[hook]
pub fn use_focus(holder: &NodeRef, picture: Option<&Picture>) {
    let focus = picture.map(|picture| picture.focus as i32);
    use_effect_with((holder.clone(), focus), |(holder, focus)| {
        if let (Some(holder), Some(focus)) = (holder.cast::<Element>(), focus) {
            let focus = f64::from(*focus) * environment::text_scale();
            holder.set_scroll_left((focus - f64::from(holder.client_width()) * FOCUS).max(0.0) as i32);
        }
    });
}

/// Marks of a history. They grow with the browser's text, and are hidden until their style sheet has come. A sentence beside
/// them says what they show.
pub fn drawing(width: f64, height: f64, marks: Vec<Group>) -> Html {
    html! {
        <svg class="client-history" visibility="hidden" aria-hidden="true" width={rem(width)} height={rem(height)}
            viewBox={format!("0 0 {} {}", written(width), written(height))}>
            { for marks.into_iter().map(marked) }
        </svg>
    }
}
