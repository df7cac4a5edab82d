//! The clients' operation history and its linearizability verdict. `crates/picture/src/history` lays it out.

use super::marks::{marked, rem, use_space};
use super::{ViewContext, has_panel};
use crate::ui::environment;
use crate::ui::icon::glyph;
use crate::ui::style_sheet::style_sheet;
use faultline_figure::ShownRun;
use faultline_picture::history::{Picture, Room, Shown, told};
use faultline_picture::marks::Group;
use faultline_picture::path::written;
use faultline_scenario::run::Scene;
use faultline_sim::show::{Explained, History, Panel};
use faultline_sim::trace::NodeId;
use faultline_state::verdict::PropertyStatus;
use web_sys::Element;
use yew::prelude::*;

/// Where the focus is scrolled to in an overflowing picture, as a fraction of the visible width.
const FOCUS: f64 = 0.8;

/// Whether the run has a client history.
pub fn needed(ctx: &ViewContext) -> bool {
    has_panel(ctx, |panel| matches!(panel, Panel::History(_)))
}

pub fn panels(ctx: ViewContext) -> Html {
    let count = histories(&ctx.scene).count();
    html! { <>{ for (0..count).map(|index| html! { <ClientHistory key={index} ctx={ctx.clone()} {index} /> }) }</> }
}

fn histories(scene: &Scene) -> impl Iterator<Item = &History> {
    scene.panels.iter().filter_map(|panel| match panel {
        Panel::History(history) => Some(history),
        _ => None,
    })
}

#[derive(Clone, PartialEq, Properties)]
struct ClientHistoryProps {
    ctx: ViewContext,
    /// The index among the run's histories.
    index: usize,
}

#[component]
fn ClientHistory(ClientHistoryProps { ctx, index }: &ClientHistoryProps) -> Html {
    let container = use_node_ref();
    let space = use_space(&container);
    let steps = use_memo((ctx.run.clone(), *index), |(run, index)| steps(run, *index));
    let names: Vec<String> = (0..ctx.run.topology.nodes.len() as u8).map(|node| ctx.node_name(NodeId(node))).collect();
    let name = |node: NodeId| names.get(node.index()).map_or("?", String::as_str);
    let history = histories(&ctx.scene).nth(*index);
    let shown = history.map(|history| Shown { history, name: &name, language: ctx.language });
    let picture = shown.as_ref().zip(space).map(|(shown, space)| {
        Picture::of(shown, &Room::new(space.width, space.height, shown.history.clients.len(), *steps))
    });
    use_focus(&container, picture.as_ref());
    let Some(shown) = shown else { return Html::default() };
    let picture = picture.map(|picture| drawing(picture.width, picture.height, picture.marks()));
    let status = match shown.history.explained {
        Explained::Not(_) => PropertyStatus::Violated,
        Explained::InOrder(_) if ctx.cursor + 1 >= ctx.run.len() => PropertyStatus::Holds,
        _ => PropertyStatus::Undecided,
    };
    html! {
        <section class="told-by-clients" aria-label={ctx.text(&shown.history.title)}>
            { style_sheet("history") }
            <h2>{ ctx.text(&shown.history.title) }</h2>
            <p class="told-first">{ glyph(status) }<span>{ ctx.text(&told(&shown)) }</span></p>
            <div class="scroll" ref={container}>{ picture }</div>
        </section>
    }
}

/// The number of invocations and responses at the end of the run.
fn steps(run: &ShownRun, index: usize) -> u32 {
    let end = run.scene(run.len().saturating_sub(1));
    histories(&end).nth(index).map_or(0, History::steps)
}

/// Scrolls an overflowing picture to its focus.
#[hook]
pub fn use_focus(container: &NodeRef, picture: Option<&Picture>) {
    let focus = picture.map(|picture| picture.focus as i32);
    use_effect_with((container.clone(), focus), |(container, focus)| {
        if let Some(container) = container.cast::<Element>()
            && let Some(focus) = focus
        {
            let focus = f64::from(*focus) * environment::text_scale();
            container.set_scroll_left((focus - f64::from(container.client_width()) * FOCUS).max(0.0) as i32);
        }
    });
}

/// A history's SVG. It scales with the browser's font size, and is hidden until its style sheet has loaded. The
/// sentence next to it is its text alternative.
pub fn drawing(width: f64, height: f64, marks: Vec<Group>) -> Html {
    html! {
        <svg class="client-history" visibility="hidden" aria-hidden="true" width={rem(width)} height={rem(height)}
            viewBox={format!("0 0 {} {}", written(width), written(height))}>
            { for marks.into_iter().map(marked) }
        </svg>
    }
}
