//! The load on each node: total, in-flight and queued requests, with a bar that is hatched for queued ones.

use super::{ViewContext, has_panel};
use faultline_sim::show::{Load, Loads, Panel};
use faultline_text::Text;
use yew::prelude::*;

/// The maximum number of requests drawn as blocks.
const BLOCKS_MAX: u32 = 12;

pub fn needed(ctx: &ViewContext) -> bool {
    has_panel(ctx, |panel| matches!(panel, Panel::Loads(_)))
}

pub fn panels(ctx: ViewContext) -> Html {
    let ctx = &ctx;
    let loads = ctx.scene.panels.iter().filter_map(|panel| match panel {
        Panel::Loads(loads) => Some(loads),
        _ => None,
    });
    html! { <>{ for loads.map(|loads| draw(ctx, loads)) }</> }
}

fn draw(ctx: &ViewContext, loads: &Loads) -> Html {
    let head = |en, zh| ctx.text(&Text::new(en, zh));
    html! {
        <section class="loads scroll" tabindex="0" aria-label={ctx.text(&loads.title)}>
            <table>
                <caption>{ ctx.text(&loads.title) }</caption>
                <thead>
                    <tr>
                        <th scope="col">{ head("node", "节点") }</th>
                        <th scope="col" class="number">{ head("requests", "请求") }</th>
                        <th scope="col" class="number">{ head("in flight", "在途") }</th>
                        <th scope="col" class="number">{ head("queued", "排队") }</th>
                        <th scope="col"><span class="unseen">{ head("chart", "图示") }</span></th>
                    </tr>
                </thead>
                <tbody>{ for loads.nodes.iter().map(|load| draw_load(ctx, load)) }</tbody>
            </table>
        </section>
    }
}

fn draw_load(ctx: &ViewContext, load: &Load) -> Html {
    let node = ctx.node_name(load.node);
    let waiting = load.waiting.min(BLOCKS_MAX);
    let served = load.in_flight.saturating_sub(load.waiting).min(BLOCKS_MAX - waiting);
    let gone = ctx.text(&Text::new("unavailable", "不可用"));
    html! {
        <tr key={node.as_str()} class={classes!((!load.available).then_some("gone"))}>
            <th scope="row">
                { node }
                if !load.available { <span class="muted">{ " " }{ gone }</span> }
            </th>
            <td class="number">{ load.requests }</td>
            <td class="number">{ load.in_flight }</td>
            <td class="number">{ load.waiting }</td>
            <td aria-hidden="true">
                { for (0..served).map(|_| html! { <i class="block" /> }) }
                { for (0..waiting).map(|_| html! { <i class="block queued" /> }) }
            </td>
        </tr>
    }
}
