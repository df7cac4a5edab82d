//! The consistent-hashing view: the ring or lookup table, a key's lookup, adding and removing nodes, the balance by
//! number of virtual nodes, and other algorithms.
//!
//! A scene only lists the available nodes. The keys are placed again only when that list changes.

mod algorithms;
mod balance;
mod lookup_table;
mod owners;
mod walk;

use super::{ViewContext, has_panel};
use algorithms::AlgorithmComparison;
use balance::Balance;
use faultline_figure::ShownRun;
use faultline_picture::flow::Area;
use faultline_picture::panel::ring::{Circle, Placed};
use faultline_protocol::placement::{Hashing, Keys, Placement, Points};
use faultline_protocol::{Value, Values};
use faultline_scenario::replay::Replay;
use faultline_sim::show::{HashRing, Panel, RingChange};
use faultline_sim::trace::EventIndex;
use faultline_state::{Action, ScenarioEdit};
use faultline_text::Text;
use owners::Owners;
use std::rc::Rc;
use walk::Walk;
use web_sys::Element;
use yew::prelude::*;

pub fn needed(ctx: &ViewContext) -> bool {
    has_panel(ctx, |panel| matches!(panel, Panel::Ring(_)))
}

pub fn panels(ctx: ViewContext) -> Html {
    let Some(algorithms) = ctx.run.scenario.protocol.hashing().map(Algorithms) else { return Html::default() };
    let Some(ring) = ring_of(&ctx.scene.panels).cloned() else { return Html::default() };
    html! { <Ring {ctx} {algorithms} {ring} /> }
}

fn ring_of(panels: &[Panel]) -> Option<&HashRing> {
    panels.iter().find_map(|panel| if let Panel::Ring(ring) = panel { Some(ring) } else { None })
}

/// The protocol's hashing functions, compared by address.
#[derive(Clone, Copy)]
pub struct Algorithms(pub &'static Hashing);

impl PartialEq for Algorithms {
    fn eq(&self, other: &Algorithms) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

#[derive(Clone, PartialEq, Properties)]
struct RingProps {
    ctx: ViewContext,
    algorithms: Algorithms,
    ring: HashRing,
}

#[component]
fn Ring(RingProps { ctx, algorithms, ring }: &RingProps) -> Html {
    let values = &ctx.run.scenario.values;
    let points = (algorithms.0.points)(values);
    // The previewed number of virtual nodes, and the node whose join or leave is previewed.
    let dragged_number = use_state_eq(|| None::<u32>);
    let previewed = use_state_eq(|| None::<u16>);
    let keys = use_memo((*algorithms, normalised(values, points)), |(algorithms, values)| (algorithms.0.keys)(values));
    let shown = with_preview(ring, *previewed);
    let placement = {
        let tried = with(values, points, *dragged_number);
        use_memo((*algorithms, tried, shown.clone(), keys.clone()), |(algorithms, values, ring, keys)| {
            (algorithms.0.place)(values, ring, keys)
        })
    };
    let press = use_membership_change(ctx, ring, previewed.setter());
    {
        let dragged_number = dragged_number.clone();
        use_effect_with(ctx.run.clone(), move |_| dragged_number.set(None));
    }
    let names: Vec<String> = ring.owners.iter().map(|owner| ctx.node_name(owner.node)).collect();
    let previewed_node = previewed.and_then(|index| {
        let index = usize::from(index);
        ring.owners.get(index).map(|owner| (ctx.run.topology.display_name(owner.node), owner.available))
    });
    let description = owners::moved(placement.moved(&shown), previewed_node, keys.names.len());
    let table = Owners {
        ctx,
        algorithms: *algorithms,
        ring,
        placement: &placement,
        on_preview: { Callback::from(move |index| previewed.set(index)) },
        on_press: press,
    };
    let now = points.map(|points| (points, dragged_number.unwrap_or_else(|| values.number(points.parameter))));
    html! {
        <section class="ring" aria-label={ctx.text(&ring.title)}>
            <h2>{ ctx.text(&ring.title) }</h2>
            if !placement.arcs.is_empty() {
                <Circular ctx={ctx.clone()} ring={shown.clone()} names={names.clone()} keys={keys.clone()} placement={placement.clone()} />
            }
            <p class="told" role="status">{ ctx.text(&description) }</p>
            <div class="scroll" tabindex="0" role="region" aria-label={ctx.text(&Text::new("Nodes", "节点"))}>
                { owners::owners(&table) }
            </div>
            if let Some(lookup) = &placement.table { { lookup_table::lookup(ctx, &names, lookup) } }
            if let Some((points, number)) = now {
                <Balance ctx={ctx.clone()} algorithms={*algorithms} ring={ring.clone()} shown={shown.clone()} values={normalised(values, Some(points))} {points} {number}
                    placement={placement.clone()} on_try={Callback::from(move |number| dragged_number.set(number))} />
            }
            <details>
                <summary>{ ctx.text(&Text::new("Which keys move", "哪些 key 会迁移")) }</summary>
                { owners::which(ctx, &names, &keys, &placement) }
            </details>
            <AlgorithmComparison ctx={ctx.clone()} algorithms={*algorithms} ring={shown} {names} values={with(values, points, now.map(|(_, number)| number))} />
        </section>
    }
}

/// Normalises the number of virtual nodes, so that values that differ only in it compare equal.
fn normalised(values: &Values, points: Option<Points>) -> Values {
    let any = points.and_then(|points| points.worth_trying.first().copied());
    with(values, points, any)
}

fn with(values: &Values, points: Option<Points>, number: Option<u32>) -> Values {
    let mut values = values.clone();
    if let Some(points) = points
        && let Some(number) = number
    {
        values.set(points.parameter, Value::Number(number));
    }
    values
}

/// The ring after the previewed node joins or leaves.
fn with_preview(ring: &HashRing, previewed: Option<u16>) -> HashRing {
    let mut ring = ring.clone();
    if let Some(index) = previewed.map(usize::from).filter(|index| *index < ring.owners.len()) {
        for owner in &mut ring.owners {
            owner.was_available = owner.available;
        }
        ring.owners[index].available = !ring.owners[index].available;
        ring.change = Some(RingChange::Registration);
    }
    ring
}

/// How many events after a membership change are searched for its effect on the ring.
const LOOKAHEAD_EVENTS: EventIndex = 400;

/// Applies a membership change, and seeks to the event at which the ring reflects it.
#[hook]
fn use_membership_change(
    ctx: &ViewContext,
    ring: &HashRing,
    previewed: UseStateSetter<Option<u16>>,
) -> Callback<ScenarioEdit> {
    // The ring and the fault count before the change. The count reveals a rejected change.
    let awaited = use_mut_ref(|| None::<(HashRing, usize)>);
    {
        let awaited = awaited.clone();
        let dispatcher = ctx.dispatcher.clone();
        let cursor = ctx.cursor;
        use_effect_with(ctx.run.clone(), move |run| {
            let before = awaited.borrow_mut().take().filter(|(_, faults)| run.scenario.faults.len() == faults + 1);
            if let Some(event) = before.and_then(|(before, _)| where_it_differs(run, cursor, &before)) {
                dispatcher.emit(Action::Go(event));
            }
        });
    }
    let dispatcher = ctx.dispatcher.clone();
    let ring = ring.clone();
    let faults = ctx.run.scenario.faults.len();
    Callback::from(move |change| {
        awaited.borrow_mut().replace((ring.clone(), faults));
        previewed.set(None);
        dispatcher.emit(Action::Change(change));
    })
}

fn where_it_differs(run: &ShownRun, from: EventIndex, before: &HashRing) -> Option<EventIndex> {
    let available = |ring: &HashRing| ring.owners.iter().map(|owner| owner.available).collect::<Vec<_>>();
    let before = available(before);
    let mut replay = Replay::default();
    (from..run.len().min(from + LOOKAHEAD_EVENTS)).find(|event| {
        let scene = run.approach(&mut replay, *event, EventIndex::MAX);
        scene.is_some_and(|scene| ring_of(&scene.panels).is_some_and(|ring| available(ring) != before))
    })
}

#[derive(Clone, PartialEq, Properties)]
struct CircularProps {
    ctx: ViewContext,
    ring: HashRing,
    names: Vec<String>,
    keys: Rc<Keys>,
    placement: Rc<Placement>,
}

/// The ring, on which a key is selected with the pointer or, like a slider, with the keyboard.
#[component]
fn Circular(CircularProps { ctx, ring, names, keys, placement }: &CircularProps) -> Html {
    // The first key is the hot key, if there is one.
    let chosen = use_state_eq(|| 0usize);
    let pointed = use_state_eq(|| None::<usize>);
    let drawn = use_node_ref();
    let along = use_memo(keys.clone(), |keys| {
        let mut along: Vec<u32> = (0..keys.positions.len() as u32).collect();
        faultline_sim::sorted::sort_by_key(&mut along, |key| keys.positions[*key as usize]);
        along
    });
    let side = if ctx.breakpoint.is_phone() { 288.0 } else { 352.0 };
    let placed = Placed { ring, keys, placement };
    let circle = Circle::fit(Area { x: 0.0, y: 0.0, width: side, height: side });
    let figure = use_memo((ring.clone(), keys.clone(), placement.clone(), circle), |_| {
        Html::from_html_unchecked(format!("<svg>{}</svg>", circle.draw(&ctx.run, ctx.language, placed)).into())
    });
    let key = pointed.unwrap_or(*chosen).min(keys.positions.len().saturating_sub(1));
    let walk = keys.positions.get(key).and_then(|position| Walk::of(placement, &keys.names[key], *position, key));
    let description = walk.as_ref().map(|walk| ctx.text(&walk.describe(&ctx.run.topology, ring)));
    let index = along.iter().position(|other| *other as usize == key).unwrap_or(0);
    let find = {
        let keys = keys.clone();
        let place_of = drawn.clone();
        move |event: &PointerEvent| {
            let bounds = place_of.cast::<Element>()?.get_bounding_client_rect();
            let scale = side / bounds.width().max(1.0);
            let x = f64::from(event.client_x()) - bounds.x();
            let y = f64::from(event.client_y()) - bounds.y();
            circle.key_near(&keys, x * scale, y * scale)
        }
    };
    let onpointermove = {
        let pointed = pointed.clone();
        let chosen = chosen.clone();
        let find = find.clone();
        Callback::from(move |event: PointerEvent| {
            let key = find(&event);
            // A touch has no hover, so a drag selects its last key.
            if let Some(key) = key.filter(|_| event.buttons() != 0) {
                chosen.set(key);
            }
            pointed.set(key);
        })
    };
    let onpointerdown = {
        let chosen = chosen.clone();
        Callback::from(move |event: PointerEvent| {
            if let Some(key) = find(&event) {
                chosen.set(key);
            }
        })
    };
    let onpointerleave = {
        let pointed = pointed.clone();
        Callback::from(move |_: PointerEvent| pointed.set(None))
    };
    let onkeydown = {
        let along = along.clone();
        Callback::from(move |event: KeyboardEvent| {
            let last = along.len().saturating_sub(1);
            let far = (along.len() / 20).max(1);
            let to = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => (index + 1).min(last),
                "ArrowLeft" | "ArrowDown" => index.saturating_sub(1),
                "PageUp" => (index + far).min(last),
                "PageDown" => index.saturating_sub(far),
                "Home" => 0,
                "End" => last,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            pointed.set(None);
            if let Some(key) = along.get(to) {
                chosen.set(*key as usize);
            }
        })
    };
    let size = side.to_string();
    // It scales with the browser's font size.
    let width = format!("{}rem", side / 16.0);
    let full = ctx.text(&owners::FULL);
    html! {
        <div class="walking">
            <div ref={drawn} class="circle" tabindex="0" role="slider" aria-label={ctx.text(&Text::new("Key", "key"))} aria-valuemin="1"
                aria-valuemax={along.len().to_string()} aria-valuenow={(index + 1).to_string()} aria-valuetext={description.clone()}
                {onpointermove} {onpointerdown} {onpointerleave} {onkeydown}>
                <svg class="paper" {width} viewBox={format!("0 0 {size} {size}")} aria-hidden="true">
                    { (*figure).clone() }
                    { Html::from_html_unchecked(format!("<svg>{}</svg>", circle.lookup(placed, key)).into()) }
                </svg>
            </div>
            <p class="told">{ description }</p>
            { for walk.iter().map(|walk| walk::unrolled(walk, names, &full)) }
        </div>
    }
}
