//! The topology view: the nodes with their status, and the messages in flight at the playhead.
//!
//! The set of in-flight messages changes only at events, so it is rendered once per event and only translated per
//! frame.

use crate::ui::faults::targets::anchor_of;
use crate::ui::views::{Breakpoint, ViewContext, ViewProps};
use faultline::picture::map::{self, Cut, Flight, Layout, Map, PLATE_HEIGHT, PLATE_NARROW_WIDTH, PLATE_WIDTH, Point};
use faultline::picture::path::written;
use faultline::picture::text_metrics;
use faultline::scenario::run::NodeScene;
use faultline::sim::fault::Fault;
use faultline::sim::payload::{Outcome, Tone};
use faultline::sim::recorder::Status;
use faultline::sim::show::{ConditionKind, StatusKind};
use faultline::sim::time::Instant;
use faultline::sim::trace::NodeId;
use faultline::state::selection::{Selection, Target};
use faultline::state::{Action, Pointing, sentence};
use faultline::text::Text;
use web_sys::Element;
use yew::prelude::*;

#[component]
pub fn Topology(props: &ViewProps) -> Html {
    let ctx = &props.ctx;
    let layout = if ctx.breakpoint == Breakpoint::Phone { Layout::Narrow } else { Layout::Wide };
    let map = use_memo((ctx.run.clone(), layout), |(run, layout)| Map::of(&run.topology, *layout));
    let links = use_memo(ctx.run.clone(), |run| map::links(&run.trace));
    let numbered = use_memo(ctx.run.clone(), |run| map::several_subjects(&run.trace));
    let flights = use_memo((ctx.run.clone(), ctx.cursor), |(run, cursor)| map::flights(&run.trace, *cursor));
    let plate = if layout == Layout::Narrow { PLATE_NARROW_WIDTH } else { PLATE_WIDTH };
    let routes: Vec<Route> = flights.iter().map(|flight| Route::of(&map, plate, flight)).collect();

    let moving = use_node_ref();
    {
        let moving = moving.clone();
        let axis = ctx.axis.clone();
        let flights = flights.clone();
        let routes = routes.clone();
        let playhead = ctx.playhead.clone();
        use_effect_with((flights.clone(), layout), move |_| {
            let subscription = playhead.subscribe(move |px| {
                let Some(group) = moving.cast::<Element>() else { return };
                let now = axis.instant(px);
                let marks = group.children();
                for (index, (flight, route)) in flights.iter().zip(&routes).enumerate() {
                    if let Some(mark) = marks.item(index as u32) {
                        // Fails only if the element has been removed.
                        let _ = mark.set_attribute("transform", &route.transform(flight, now));
                    }
                }
            });
            move || drop(subscription)
        });
    }
    let now = ctx.axis.instant(ctx.playhead.position()).max(ctx.at());
    let width = written(map.width);
    let height = written(map.height);
    let faults: Vec<&Fault> = map::lasting_faults(&ctx.run.trace, ctx.cursor)
        .into_iter()
        .filter_map(|index| ctx.run.scenario.faults.get(usize::from(index)))
        .collect();
    let nodes = (0..ctx.run.topology.nodes.len()).map(|index| NodeId(index as u8));
    let flying = flights.iter().zip(&routes).enumerate().map(|(index, (flight, route))| {
        let before = &flights[..index];
        draw_flight(ctx, flight, route, now, before, *numbered)
    });
    html! {
        <div class="topology">
            <svg width={width.clone()} height={height.clone()} viewBox={format!("0 0 {width} {height}")} role="group"
                aria-label={ctx.text(&Text::new("Nodes and the messages between them", "节点与在途消息"))}>
                <defs>
                    <pattern id="topology-hatch" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                        <path class="hatch" d="M0 0v5" />
                    </pattern>
                </defs>
                { for links.iter().map(|(low, high)| draw_link(ctx, &map, &faults, *low, *high)) }
                { for nodes.map(|node| draw_node(ctx, &map, plate, node)) }
                <g class="flights" ref={moving}>{ for flying }</g>
            </svg>
        </div>
    }
}

/// A message's path between two nodes' boxes.
#[derive(Clone, Copy)]
struct Route {
    from: Point,
    to: Point,
}

impl Route {
    fn of(map: &Map, plate: f64, flight: &Flight) -> Route {
        let from = map.nodes[flight.from.index()];
        let to = map.nodes[flight.to.index()];
        // An arrow is drawn behind its position, so it starts where all of it has cleared the box.
        Route { from: edge(from, to, plate, ROOM_PX + MARK_PX), to: edge(to, from, plate, ROOM_PX) }
    }

    fn at(&self, flight: &Flight, now: Instant) -> Point {
        self.from.towards(self.to, flight.share(now))
    }

    fn transform(&self, flight: &Flight, now: Instant) -> String {
        let Point { x, y } = self.at(flight, now);
        format!("translate({} {})", written(x), written(y))
    }

    /// The arrow's direction in degrees.
    fn angle(&self) -> f64 {
        (self.to.y - self.from.y).atan2(self.to.x - self.from.x).to_degrees()
    }
}

/// An arrow's length, and its gap to a box.
const MARK_PX: f64 = 16.0;
const ROOM_PX: f64 = 4.0;
/// The width of a box that its node's name leaves free.
const NAME_MARGIN_PX: f64 = 16.0;

/// The point where the line from a box's centre to `to` has cleared the box by `room`.
fn edge(middle: Point, to: Point, plate: f64, room: f64) -> Point {
    let (x, y) = (to.x - middle.x, to.y - middle.y);
    let across = if x == 0.0 { f64::INFINITY } else { (plate / 2.0) / x.abs() };
    let down = if y == 0.0 { f64::INFINITY } else { (PLATE_HEIGHT / 2.0) / y.abs() };
    let room = room / middle.distance(to).max(1.0);
    middle.towards(to, (across.min(down) + room).min(0.5))
}

/// The link between two nodes, with any partition or slowdown on it.
fn draw_link(ctx: &ViewContext, map: &Map, faults: &[&Fault], low: NodeId, high: NodeId) -> Html {
    let from = map.nodes[low.index()];
    let to = map.nodes[high.index()];
    let cut = faults.iter().find_map(|fault| map::cut(fault, low, high));
    let slow = faults.iter().any(
        |fault| matches!(fault, Fault::SlowLink { from, to, .. } if [(low, high), (high, low)].contains(&(*from, *to))),
    );
    let middle = from.towards(to, 0.5);
    let angle = (to.y - from.y).atan2(to.x - from.x).to_degrees();
    let turn = format!("translate({} {}) rotate({})", written(middle.x), written(middle.y), written(angle));
    html! {
        <g class={classes!("link", cut.map(|_| "cut"), slow.then_some("slow"))} key={format!("{}-{}", low.0, high.0)}>
            <line x1={written(from.x)} y1={written(from.y)} x2={written(to.x)} y2={written(to.y)} />
            if let Some(cut) = cut {
                <g class="wall" transform={turn}>
                    <path d="M0 -18V18" class="dashes" />
                    <path d="M-5 -18h10M-5 18h10" />
                    // In a one-way partition, an arrow shows the open direction.
                    { match cut {
                        Cut::Both => Html::default(),
                        Cut::Forth => html! { <path d="M14 0H-14l6 -4m-6 4l6 4" class="passes" /> },
                        Cut::Back => html! { <path d="M-14 0H14l-6 -4m6 4l-6 4" class="passes" /> },
                    } }
                </g>
            } else if slow {
                <text x={written(middle.x)} y={written(middle.y - 6.0)}>{ ctx.text(&Text::new("slow", "变慢")) }</text>
            }
        </g>
    }
}

fn draw_flight(
    ctx: &ViewContext,
    flight: &Flight,
    route: &Route,
    now: Instant,
    before: &[Flight],
    numbered: bool,
) -> Html {
    let (class, head) = match flight.tone {
        Tone::Request => ("request", "M-14 0H0M0 0l-8 -3v6z"),
        Tone::Reply => ("reply", "M-14 0H0M-8 -4L0 0L-8 4"),
        Tone::Decision(_) => ("decision", "M-16 0H0M-7 -4.5L0 0L-7 4.5M-13 -4.5L-6 0L-13 4.5"),
    };
    let name = ctx.run.trace.message(flight.message).name;
    let fan = |other: &Flight| {
        let theirs = ctx.run.trace.message(other.message).name;
        let together = (theirs.kind, theirs.subject, other.left) == (name.kind, name.subject, flight.left);
        together && (other.from == flight.from || other.to == flight.to)
    };
    // Label a fan-out or fan-in only once.
    let label = (!before.iter().any(fan)).then(|| {
        let protocol = ctx.run.scenario.protocol;
        let label = ctx.text(&sentence::label(name.kind, protocol));
        if numbered { format!("{label} {}", protocol.number(name.subject)) } else { label }
    });
    html! {
        <g class={classes!("flight", class, flight.lost.then_some("lost"))} key={format!("{}-{}", flight.message, flight.copy)}
            transform={route.transform(flight, now)}>
            <path d={head} transform={format!("rotate({})", written(route.angle()))} />
            if let Some(label) = label { <text y="-10">{ label }</text> }
        </g>
    }
}

fn draw_node(ctx: &ViewContext, map: &Map, plate: f64, node: NodeId) -> Html {
    let here: &NodeScene = &ctx.scene.nodes[node.index()];
    let spec = &ctx.run.topology.nodes[node.index()];
    let Point { x, y } = map.nodes[node.index()];
    let left = x - plate / 2.0;
    let top = y - PLATE_HEIGHT / 2.0;
    let has = |kind: ConditionKind| here.conditions.iter().any(|condition| condition.kind == kind);
    let waits = has(ConditionKind::InDoubt) || has(ConditionKind::WaitsForLock);
    let (status, word) = match (here.status, &here.face) {
        (Status::Down, _) | (_, None) => ("down", Text::new("down", "宕机")),
        (Status::Paused, _) => ("paused", Text::new("paused", "停顿")),
        (Status::Running, Some(node_status)) => ("", node_status.word.clone()),
    };
    let status_kind = here.face.as_ref().map(|node_status| node_status.mood).filter(|_| here.status == Status::Running);
    let selected = matches!(ctx.selection, Selection::Node { node: selected, .. } if selected == node);
    let name = ctx.node_name(node);
    // A long name is condensed to fit its box.
    let name_width = (text_metrics::width(&name) > plate - NAME_MARGIN_PX).then(|| written(plate - NAME_MARGIN_PX));
    let lines = wrap(&ctx.text(&word), plate - 28.0);
    let first = y + if lines.len() > 1 { -14.0 } else { -5.0 };
    let point = point_at(ctx, node);
    let on_key = {
        let point = point.clone();
        Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                point.emit(event.target_unchecked_into());
            }
        })
    };
    let on_click = Callback::from(move |event: MouseEvent| {
        if let Some(target) = event.current_target() {
            point.emit(wasm_bindgen::JsCast::unchecked_into(target));
        }
    });
    html! {
        <g class={classes!("node", status, selected.then_some("selected"))} key={spec.name} role="button" tabindex="0"
            aria-label={ctx.text(&sentence::node(&ctx.run, &ctx.scene, node))} onclick={on_click} onkeydown={on_key}>
            if here.status == Status::Paused {
                <rect class="outer" x={written(left - 3.0)} y={written(top - 3.0)} width={written(plate + 6.0)} height={written(PLATE_HEIGHT + 6.0)} rx="2" />
            }
            <rect class="plate" x={written(left)} y={written(top)} width={written(plate)} height={written(PLATE_HEIGHT)} rx="2" />
            if has(ConditionKind::Holds) {
                <rect class="holds" x={written(left)} y={written(top)} width="8" height={written(PLATE_HEIGHT)} />
            } else if has(ConditionKind::BelievesToHold) {
                <rect class="believes" x={written(left + 0.75)} y={written(top + 0.75)} width="7" height={written(PLATE_HEIGHT - 1.5)} />
            }
            if waits {
                <rect class="waits" x={written(left + plate - 8.0)} y={written(top)} width="8" height={written(PLATE_HEIGHT)} fill="url(#topology-hatch)" />
            }
            { match status_kind {
                Some(StatusKind::Decided(Outcome::Commit)) => html! { <circle class="commit" cx={written(left + plate - 18.0)} cy={written(top)} r="5" /> },
                Some(StatusKind::Decided(Outcome::Abort)) => html! { <rect class="abort" x={written(left + plate - 24.0)} y={written(top - 2.5)} width="12" height="5" /> },
                _ => Html::default(),
            } }
            if status == "down" {
                <path class="cross" d={format!("M{} {}l8 8m0 -8l-8 8", written(left + plate - 22.0), written(top - 4.0))} />
            }
            <text class="name" x={written(x)} y={written(first)} textLength={name_width} lengthAdjust="spacingAndGlyphs">{ name }</text>
            { for lines.iter().enumerate().map(|(line, content)| html! {
                <text class="state" x={written(x)} y={written(first + 18.0 + 17.0 * line as f64)}>{ content.clone() }</text>
            }) }
        </g>
    }
}

/// Opens the fault menu for a node, or only selects it in read-only mode.
fn point_at(ctx: &ViewContext, node: NodeId) -> Callback<Element> {
    let dispatcher = ctx.dispatcher.clone();
    let event = ctx.cursor;
    let read_only = ctx.read_only;
    Callback::from(move |element: Element| {
        if read_only {
            dispatcher.emit(Action::Select(Selection::Node { node, event }));
            return;
        }
        let anchor = anchor_of(&element);
        dispatcher.emit(Action::Point(Pointing { targets: vec![Target::Node { node, event }], anchor }));
    })
}

/// Wraps a short text onto at most two lines, near its middle.
fn wrap(text: &str, width: f64) -> Vec<String> {
    if text_metrics::width(text) <= width {
        return vec![text.to_string()];
    }
    let letters: Vec<char> = text.chars().collect();
    let middle = letters.len() / 2;
    let spaces = letters.iter().enumerate().filter(|(_, letter)| **letter == ' ').map(|(index, _)| index);
    match spaces.min_by_key(|index| index.abs_diff(middle)) {
        Some(space) => vec![letters[..space].iter().collect(), letters[space + 1..].iter().collect()],
        None if text_metrics::is_han(letters[0]) => {
            vec![letters[..middle].iter().collect(), letters[middle..].iter().collect()]
        }
        None => vec![text.to_string()],
    }
}
