//! The table of the ring's nodes: each one's share, the keys it gained or lost, and a button to add or remove it.

use super::super::ViewContext;
use super::Algorithms;
use faultline_picture::panel::ring::colour;
use faultline_protocol::placement::{Keys, Moved, Placement};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::recorder::Status;
use faultline_sim::show::{HashRing, Owner};
use faultline_state::{Action, ScenarioEdit};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// The label of a node at its load bound.
pub const FULL: Text = Text::new("full", "已满");

pub struct Owners<'a> {
    pub ctx: &'a ViewContext,
    pub algorithms: Algorithms,
    pub ring: &'a HashRing,
    pub placement: &'a Placement,
    /// Receives the index of the node whose button is hovered or focused.
    pub on_preview: Callback<Option<u16>>,
    pub on_press: Callback<ScenarioEdit>,
}

impl Owners<'_> {
    fn text(&self, en: &'static str, zh: &'static str) -> String {
        self.ctx.text(&Text::new(en, zh))
    }
}

pub fn owners(table: &Owners) -> Html {
    let on_a_ring = !table.placement.arcs.is_empty();
    let mut before = vec![0i64; table.ring.owners.len()];
    for owner in table.placement.before.iter().flatten().flatten() {
        before[usize::from(*owner)] += 1;
    }
    let edits = !table.ctx.read_only;
    let row = |(index, owner): (u16, &Owner)| {
        let node = table.ctx.node_name(owner.node);
        let share = table.placement.shares.get(usize::from(index)).copied().unwrap_or_default();
        let fraction = format!("{}.{} %", share.millionths / 10_000, share.millionths / 1_000 % 10);
        let gained = i64::from(share.keys) - before[usize::from(index)];
        let gained = if table.placement.before.is_some() && gained != 0 { signed(gained) } else { String::new() };
        html! {
            <tr key={node.as_str()} class={classes!((!owner.available).then_some("gone"))}>
                <th scope="row"><i class={classes!("owner", colour(index.into()))} />{ node }
                    if owner.full { <span class="muted">{ " " }{ table.ctx.text(&FULL) }</span> }
                </th>
                if on_a_ring {
                    <td class="number">{ share.points }</td>
                    <td class="number">{ fraction }</td>
                }
                <td class="number">{ share.keys }</td>
                <td class="number muted">{ gained }</td>
                if edits { <td class="act">{ button(table, index, owner) }</td> }
            </tr>
        }
    };
    html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ table.text("node", "节点") }</th>
                    if on_a_ring {
                        <th scope="col" class="number">{ table.text("vnodes", "虚拟节点") }</th>
                        <th scope="col" class="number">{ table.text("share", "占比") }</th>
                    }
                    <th scope="col" class="number">{ table.text("keys", "key 数") }</th>
                    <th scope="col" class="number"><span class="unseen">{ table.text("gained or lost", "增减") }</span></th>
                    if edits { <th scope="col"><span class="unseen">{ table.text("add or remove", "加入或移除") }</span></th> }
                </tr>
            </thead>
            <tbody>{ for (0..).zip(&table.ring.owners).map(row) }</tbody>
        </table>
    }
}

fn signed(number: i64) -> String {
    let sign = if number < 0 { '−' } else { '+' };
    format!("{sign}{}", number.unsigned_abs())
}

/// Adds or removes the node at the playhead. Hovering previews which keys would move.
fn button(table: &Owners, index: u16, owner: &Owner) -> Html {
    let hashing = table.algorithms.0;
    let key = if owner.available { hashing.leave } else { hashing.join };
    let node = owner.node;
    let name = table.ctx.run.topology.display_name(node);
    let (word, label) = if owner.available {
        (Text::new("Remove", "移除"), say!("Remove {name}", "移除{name:#}"))
    } else {
        (Text::new("Add", "加入"), say!("Add {name}", "加入{name:#}"))
    };
    // A crashed node cannot join or leave by itself.
    let down = table.ctx.scene.nodes.get(node.index()).is_none_or(|scene| scene.status == Status::Down);
    let fault =
        Fault::CustomFault { node, injection_point: InjectionPoint::At(table.ctx.at()), key, arguments: Vec::new() };
    let change = ScenarioEdit::Add(vec![fault]);
    let previewed = |index: Option<u16>, change: Option<ScenarioEdit>| {
        let description = table.on_preview.clone();
        let dispatcher = table.ctx.dispatcher.clone();
        move || {
            description.emit(index);
            dispatcher.emit(Action::Preview(change.clone()));
        }
    };
    let point = previewed(Some(index), Some(change.clone()));
    let onpointerenter = point.clone();
    let focus = point;
    let leave = previewed(None, None);
    let onpointerleave = leave.clone();
    let blur = leave;
    let press = table.on_press.clone();
    let title =
        down.then(|| table.text("The node is down: restart it in the message flow", "已宕机：请先在时序图中重启"));
    html! {
        <button type="button" class="button" disabled={down} aria-label={table.ctx.text(&label)} {title}
            onclick={Callback::from(move |_: MouseEvent| press.emit(change.clone()))}
            onpointerenter={Callback::from(move |_: PointerEvent| onpointerenter())}
            onpointerleave={Callback::from(move |_: PointerEvent| onpointerleave())}
            onfocus={Callback::from(move |_: FocusEvent| focus())}
            onblur={Callback::from(move |_: FocusEvent| blur())}>
            { table.ctx.text(&word) }
        </button>
    }
}

/// The number of keys that the last or the previewed change moves, compared with the ideal.
pub fn moved(moved: Option<Moved>, previewed: Option<(Text, bool)>, keys: usize) -> Text {
    let Some(Moved { keys: moved, ideal }) = moved else {
        return say!("{keys} keys; no node has joined or left yet", "共 {keys} 个 key；还没有节点加入或离开");
    };
    // A new node may get less than its fair share by chance.
    let enough = if moved < ideal {
        say!("its fair share is {ideal}", "均分时应为 {ideal} 个")
    } else {
        say!("the minimum is {ideal}", "理论最少 {ideal} 个")
    };
    match previewed {
        Some((name, true)) => say!(
            "Removing {name} would remap {moved} of {keys} keys; {enough}",
            "移除{name:#}会迁移 {keys} 个 key 中的 {moved} 个；{enough:#}"
        ),
        Some((name, false)) => say!(
            "Adding {name} would remap {moved} of {keys} keys; {enough}",
            "加入{name:#}后，{keys} 个 key 中有 {moved} 个需要迁移；{enough:#}"
        ),
        None => say!(
            "The last change moved {moved} of {keys} keys; {enough}",
            "最近一次变动迁移了 {keys} 个 key 中的 {moved} 个；{enough:#}"
        ),
    }
}

/// Further moved keys are only counted.
const LISTED_MAX: usize = 200;

pub fn which(ctx: &ViewContext, names: &[String], keys: &Keys, placement: &Placement) -> Html {
    let name_of = |index: u16| names.get(usize::from(index)).map_or("?", String::as_str);
    let all = (0..keys.names.len()).filter_map(|key| Some((key, placement.moved_from(key)?)));
    let count = all.clone().count();
    let line = |(key, was): (usize, u16)| {
        let to = placement.now.get(key).copied().flatten().map_or("–", name_of);
        let content = format!("{}: {} → {to}", keys.names[key], name_of(was));
        html! { <li key={key}>{ content }</li> }
    };
    let rest = count.saturating_sub(LISTED_MAX);
    if count == 0 {
        return html! { <p class="muted">{ ctx.text(&Text::new("No keys were remapped.", "没有 key 迁移。")) }</p> };
    }
    html! {
        <>
            <ul class="which">{ for all.take(LISTED_MAX).map(line) }</ul>
            if rest > 0 { <p class="muted">{ ctx.text(&say!("and {rest} more", "另有 {rest} 个")) }</p> }
        </>
    }
}
