//! Which nodes a figure shows, and its zones.

use super::{Editing, button, changing, field, section};
use faultline_figure::composition::change::Change;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use yew::prelude::*;

pub(super) fn view(editing: &Editing) -> Html {
    let run = &editing.app.state.player.run;
    let composition = run.composition();
    let is_shown = |id: &str| composition.hidden.iter().all(|hidden| hidden != id);
    let has_own_grid = run.stored_edits().is_some_and(|edits| edits.description.get("grid").is_some());

    let zones = composition.zones.iter().enumerate().map(|(index, zone)| {
        let is_inside = |id: &str| zone.nodes.iter().any(|own| own == id);
        let on_name = Callback::from(move |name| Change::NameZone(index, name));
        html! {
            <div class="figure-form">
                { field(editing, format!("zone-{index}"), Text::new("Zone", "区域"), &zone.name, on_name) }
                { chips(editing, &format!("zone-{index}"), &is_inside, &|id, is_inside| Change::Enclose(index, id, !is_inside)) }
                <p>{ button(editing, &format!("remove-zone-{index}"), &Text::new("Remove the zone", "删除区域"), Change::RemoveZone(index)) }</p>
            </div>
        }
    });

    let contents = html! {
        <>
            { chips(editing, "show", &is_shown, &Change::Hide) }
            <>{ for zones }</>
            <p class="composer-buttons">
                { button(editing, "add-zone", &Text::new("Add a zone", "添加区域"), Change::AddZone(Text::new("Zone", "区域"))) }
                if has_own_grid { { button(editing, "reset-grid", &Text::new("Automatic layout", "自动布局"), Change::Grid(Vec::new())) } }
            </p>
        </>
    };
    section(editing, &Text::new("Nodes", "节点"), contents)
}

/// A toggle for each node. `change` gets its ID, and whether it is on.
fn chips(
    editing: &Editing,
    prefix: &str,
    is_on: &dyn Fn(&str) -> bool,
    change: &dyn Fn(String, bool) -> Change,
) -> Html {
    let topology = &editing.app.state.player.run.topology;
    let chips = (0..topology.nodes.len() as u8).map(NodeId).map(|node| {
        let id = topology.name(node);
        html! {
            <button class="button" id={format!("{prefix}-{id}")} aria-pressed={is_on(id).to_string()}
                onclick={changing(editing, change(id.to_owned(), is_on(id)))}>
                { editing.app.text(&topology.display_name(node)) }
            </button>
        }
    });
    html! { <p class="composer-chips">{ for chips }</p> }
}
