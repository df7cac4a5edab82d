//! Replicated logs side by side: each server's entries, their durability, and the quorums. `crates/picture/src/log`
//! lays them out. A server's row re-renders only when it changes.

use super::marks::{marked, rem, use_space};
use super::{ViewContext, has_panel};
use crate::ui::environment;
use crate::ui::style_sheet::style_sheet;
use faultline_figure::ShownRun;
use faultline_picture::log::{Picture, Room, Shown, describe};
use faultline_picture::path::written;
use faultline_scenario::run::Scene;
use faultline_sim::show::{Logs, Panel};
use faultline_state::shared::Shared;
use yew::prelude::*;

pub fn needed(ctx: &ViewContext) -> bool {
    has_panel(ctx, |panel| matches!(panel, Panel::Logs(_)))
}

pub fn panels(ctx: ViewContext) -> Html {
    let count = logs(&ctx.scene).count();
    html! { <>{ for (0..count).map(|index| html! { <Replicas key={index} ctx={ctx.clone()} {index} /> }) }</> }
}

fn logs(scene: &Scene) -> impl Iterator<Item = &Logs> {
    scene.panels.iter().filter_map(|panel| match panel {
        Panel::Logs(logs) => Some(logs),
        _ => None,
    })
}

#[derive(Clone, PartialEq, Properties)]
struct ReplicasProps {
    ctx: ViewContext,
    /// The index among the run's logs.
    index: usize,
}

/// The last two scenes rendered, latest first.
type RecentScenes = [Option<(Shared<ShownRun>, Shared<Scene>)>; 2];

#[component]
fn Replicas(ReplicasProps { ctx, index }: &ReplicasProps) -> Html {
    let container = use_node_ref();
    let space = use_space(&container);
    let recent = use_mut_ref(RecentScenes::default);
    let entries = use_memo((ctx.run.clone(), *index), |(run, index)| entries(run, *index));
    let before = before(&mut recent.borrow_mut(), ctx);
    let Some(logs) = logs(&ctx.scene).nth(*index) else { return Html::default() };
    let shown = Shown {
        logs,
        before: before.as_ref().and_then(|scene| self::logs(scene).nth(*index)),
        name: &|node| ctx.run.topology.name(node),
        now: ctx.at(),
        language: ctx.language,
    };
    let name = |node| ctx.run.topology.display_name(node);
    let picture = space.map(|space| {
        let room = Room::new(space.width, space.height, logs.servers.len(), *entries);
        let picture = Picture::named(&shown, &room, &name);
        let width = written(picture.width);
        let height = written(picture.height);
        // It scales with the browser's font size, and is hidden until its style sheet has loaded.
        html! {
            <svg class="replicas" visibility="hidden" role="img" aria-label={ctx.text(&describe(&shown, &name))}
                width={rem(picture.width)} height={rem(picture.height)} viewBox={format!("0 0 {width} {height}")}>
                { for picture.marks().into_iter().map(marked) }
            </svg>
        }
    });
    html! {
        <section class="logs" aria-label={ctx.text(&logs.title)}>
            { style_sheet("logs") }
            <h2>{ ctx.text(&logs.title) }</h2>
            <div ref={container}>{ picture }</div>
        </section>
    }
}

/// The length of the longest log at the end of the run.
fn entries(run: &ShownRun, index: usize) -> u32 {
    let end = run.scene(run.len().saturating_sub(1));
    let servers = logs(&end).nth(index).map_or(&[][..], |logs| &logs.servers);
    servers.iter().map(|server| server.snapshot + server.entries.len() as u32).max().unwrap_or(0)
}

/// The previously rendered scene of this run, for animating new commits. `None` with reduced motion.
fn before(recent: &mut RecentScenes, ctx: &ViewContext) -> Option<Shared<Scene>> {
    let now = Some((ctx.run.clone(), ctx.scene.clone()));
    if recent[0] != now {
        recent.swap(0, 1);
        recent[0] = now;
    }
    let before = recent[1].as_ref().filter(|(run, _)| *run == ctx.run && !environment::prefers_reduced_motion());
    before.map(|(_, scene)| scene.clone())
}
