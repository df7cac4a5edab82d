//! Copies of one log, side by side: which server has which entries, how certain each is, and who agrees. What is drawn is
//! said in `picture/log`; a server's row is drawn again only when it has changed.

use super::marked::{marked, rem, use_space};
use super::{Stage, has_panel};
use crate::ui::environment;
use crate::ui::style_sheet::style_sheet;
use faultline::picture::log::{Picture, Room, Shown, told};
use faultline::picture::path::written;
use faultline::scenario::run::{Run, Scene};
use faultline::sim::show::{Logs, Panel};
use faultline::state::shared::Shared;
use yew::prelude::*;

/// Whether the run has logs.
pub fn needed(stage: &Stage) -> bool {
    has_panel(stage, |panel| matches!(panel, Panel::Logs(_)))
}

/// The view.
pub fn panels(stage: Stage) -> Html {
    let count = logs(&stage.scene).count();
    html! { <>{ for (0..count).map(|place| html! { <Replicas key={place} stage={stage.clone()} {place} /> }) }</> }
}

fn logs(scene: &Scene) -> impl Iterator<Item = &Logs> {
    scene.panels.iter().filter_map(|panel| match panel {
        Panel::Logs(logs) => Some(logs),
        _ => None,
    })
}

#[derive(Clone, PartialEq, Properties)]
struct ReplicasProps {
    stage: Stage,
    /// Which of the run's logs.
    place: usize,
}

/// What was drawn last, and before that.
type Seen = [Option<(Shared<Run>, Shared<Scene>)>; 2];

#[component]
fn Replicas(ReplicasProps { stage, place }: &ReplicasProps) -> Html {
    let holder = use_node_ref();
    let space = use_space(&holder);
    let seen = use_mut_ref(Seen::default);
    let entries = use_memo((stage.run.clone(), *place), |(run, place)| entries(run, *place));
    let before = before(&mut seen.borrow_mut(), stage);
    let Some(logs) = logs(&stage.scene).nth(*place) else { return Html::default() };
    let shown = Shown {
        logs,
        before: before.as_ref().and_then(|scene| self::logs(scene).nth(*place)),
        name: &|node| stage.run.topology.name(node),
        now: stage.at(),
        language: stage.language,
    };
    let picture = space.map(|space| {
        let room = Room::new(space.width, space.height, logs.servers.len(), *entries);
        let picture = Picture::of(&shown, &room);
        let (width, height) = (written(picture.width), written(picture.height));
        // It grows with the browser's text. Until its style sheet has come it is not to be seen.
        html! {
            <svg class="replicas" visibility="hidden" role="img" aria-label={stage.words(&told(&shown))}
                width={rem(picture.width)} height={rem(picture.height)} viewBox={format!("0 0 {width} {height}")}>
                { for picture.marks().into_iter().map(marked) }
            </svg>
        }
    });
    html! {
        <section class="logs" aria-label={stage.words(&logs.title)}>
            { style_sheet("logs") }
            <h2>{ stage.words(&logs.title) }</h2>
            <div ref={holder}>{ picture }</div>
        </section>
    }
}

/// How many entries the longest log has when the run is over.
fn entries(run: &Run, place: usize) -> u32 {
    let end = run.scene(run.len().saturating_sub(1));
    let servers = logs(&end).nth(place).map_or(&[][..], |logs| &logs.servers);
    servers.iter().map(|server| server.snapshot + server.entries.len() as u32).max().unwrap_or(0)
}

/// What was to be seen of this run before: what has been decided since moves, where things may move.
fn before(seen: &mut Seen, stage: &Stage) -> Option<Shared<Scene>> {
    let now = Some((stage.run.clone(), stage.scene.clone()));
    if seen[0] != now {
        seen.swap(0, 1);
        seen[0] = now;
    }
    let before = seen[1].as_ref().filter(|(run, _)| *run == stage.run && !environment::wants_less_motion());
    before.map(|(_, scene)| scene.clone())
}
