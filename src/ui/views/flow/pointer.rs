//! Pointer input on the flow. A click opens the fault menu; a drag marks an outage or a partition.

use super::super::ViewContext;
use super::renderer::Renderer;
use faultline_picture::flow::hit::{Here, REACH_PX};
use faultline_picture::flow::{Area, FlowLayout, Point, Target as Marked};
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_state::selection::{Selection, Sweep, Target};
use faultline_state::{Action, Pointing, sentence};

/// A pointer event, in viewport pixels.
#[derive(Clone, Copy, Debug)]
pub struct PointerSample {
    pub x: f64,
    pub y: f64,
    /// The hit-test radius.
    pub reach: f64,
    /// Whether dragging draws a fault.
    pub draws: bool,
    /// Whether its main button is down.
    pub pressed: bool,
    pub pointer: i32,
    pub is_touch: bool,
}

/// How far a pointer moves before it drags, in pixels.
const DRAG_PX: f64 = 6.0;
/// The distance within which the end of a drag snaps to an event.
const SNAP_PX: f64 = 8.0;

/// A press that may become a drag.
#[derive(Clone, Copy, Debug)]
struct Press {
    touch: PointerSample,
    at: Point,
    dragged: bool,
}

/// The gesture in progress.
#[derive(Default)]
pub struct Pointer {
    /// Whether touch drags draw faults.
    pub touch_draws: bool,
    press: Option<Press>,
    sweep: Option<Sweep>,
    /// The active touches. Two make a pinch.
    fingers: Vec<PointerSample>,
    /// A touch that ended without moving. It is handled when the browser's click follows.
    tapped: Option<(Point, PointerSample)>,
}

impl Pointer {
    pub fn press(&mut self, renderer: &mut Renderer, _stage: &ViewContext, touch: PointerSample) {
        self.sweep = None;
        self.press = None;
        self.tapped = None;
        if touch.is_touch {
            self.fingers.retain(|finger| finger.pointer != touch.pointer);
            self.fingers.push(touch);
            if self.fingers.len() > 1 {
                return renderer.sweep(None);
            }
        }
        if touch.pressed {
            self.press = renderer.locate(touch.x, touch.y).map(|at| Press { touch, at, dragged: false });
        }
    }

    pub fn on_move(&mut self, renderer: &mut Renderer, ctx: &ViewContext, touch: PointerSample) {
        if self.pinch(renderer, touch) {
            return;
        }
        let Some(at) = renderer.locate(touch.x, touch.y) else { return };
        let Some(press) = self.press.as_mut().filter(|_| touch.pressed) else {
            self.press = None;
            let in_reach = |flow: FlowLayout| !targets(renderer, &flow, at, touch.reach).is_empty();
            let pointing = renderer.is_head(at) || renderer.flow().is_some_and(in_reach);
            return renderer.set_hover(pointing);
        };
        let far = (touch.x - press.touch.x).hypot(touch.y - press.touch.y) >= DRAG_PX;
        if far && !press.dragged {
            press.dragged = true;
            if touch.draws {
                renderer.capture_pointer(touch.pointer);
            }
        }
        if press.dragged && touch.draws {
            let from = press.at;
            self.sweep = renderer.flow().and_then(|flow| swept(&flow, from, at, ctx));
            renderer.sweep(self.sweep.clone());
        }
    }

    /// Zooms by the change in distance between two fingers.
    fn pinch(&mut self, renderer: &mut Renderer, touch: PointerSample) -> bool {
        let apart = |fingers: &[PointerSample]| match fingers {
            [one, other, ..] => Some((one.x - other.x).hypot(one.y - other.y).max(1.0)),
            _ => None,
        };
        let Some(before) = apart(&self.fingers) else { return false };
        let mut moved = self.fingers.clone();
        moved.iter_mut().filter(|finger| finger.pointer == touch.pointer).for_each(|finger| *finger = touch);
        let by = apart(&moved).unwrap_or(before) / before;
        // A new layout for a smaller change would only jitter.
        if (by - 1.0).abs() > 0.04 {
            self.fingers = moved;
            renderer.zoom(by);
        }
        true
    }

    pub fn release(&mut self, renderer: &mut Renderer, ctx: &ViewContext, touch: PointerSample) {
        self.fingers.retain(|finger| finger.pointer != touch.pointer);
        let press = self.press.take();
        let sweep = self.sweep.take();
        let Some(press) = press else { return };
        if let Some(sweep) = sweep {
            let between = Area {
                x: press.touch.x.min(touch.x),
                y: press.touch.y.min(touch.y),
                width: (press.touch.x - touch.x).abs(),
                height: (press.touch.y - touch.y).abs(),
            };
            let Area { x: left, y: top, width, height } = between;
            renderer.sweep(None);
            return ctx
                .dispatcher
                .emit(Action::Swept(sweep, faultline_state::selection::Anchor { left, top, width, height }));
        }
        if press.dragged {
            return;
        }
        if touch.is_touch {
            // Wait for the tap's click, which would otherwise land on the menu opened here.
            self.tapped = Some((press.at, touch));
        } else {
            point(renderer, press.at, touch.reach, ctx);
        }
    }

    /// The last event of a tap.
    pub fn click(&mut self, renderer: &Renderer) {
        if let Some((at, touch)) = self.tapped.take()
            && let Some(ctx) = &renderer.ctx
        {
            point(renderer, at, touch.reach, ctx);
        }
    }

    pub fn drop(&mut self, renderer: &mut Renderer, _stage: &ViewContext, touch: PointerSample) {
        self.fingers.retain(|finger| finger.pointer != touch.pointer);
        self.press = None;
        self.sweep = None;
        renderer.sweep(None);
    }
}

fn point(renderer: &Renderer, at: Point, reach: f64, ctx: &ViewContext) {
    if let Some(action) = renderer.flow().and_then(|flow| pointed(renderer, &flow, at, reach, ctx)) {
        ctx.dispatcher.emit(action);
    }
}

/// The action for a click: the fault menu for a node's card or a nearby target, or else a seek.
fn pointed(renderer: &Renderer, flow: &FlowLayout, at: Point, reach: f64, ctx: &ViewContext) -> Option<Action> {
    let named = renderer.is_head(at).then(|| flow.here(at).node);
    let targets = match named {
        Some(node) if ctx.read_only => return Some(Action::Say(sentence::node(&ctx.run, &ctx.scene, node))),
        Some(node) => vec![Target::Node { node, event: ctx.cursor }],
        None => targets(renderer, flow, at, reach),
    };
    let Some(first) = targets.first().copied() else {
        let (along, _) = flow.geometry.along_across(at);
        return Some(Action::Go(flow.run.trace.event_at(flow.axis.nearest(along))));
    };
    if ctx.read_only {
        return Some(Action::Select(Selection::from(first)));
    }
    // Anchor the popover at the click, not at the whole of a long arrow.
    let here = Area { x: at.x, y: at.y, width: 0.0, height: 0.0 }.at_least(2.0 * reach);
    Some(Action::Point(Pointing { targets, anchor: renderer.anchor(here)? }))
}

/// The fault targets within reach, nearest first: messages, and the node whose lifeline is near.
fn targets(renderer: &Renderer, flow: &FlowLayout, at: Point, reach: f64) -> Vec<Target> {
    let Here { along, at: instant, node, away, event } = flow.here(at);
    // Between two of the node's events, the nearer one may be the later, when the fault would come too late.
    let is_between = (flow.axis.px(flow.run.trace.event(event).at) - along) * flow.geometry.zoom > REACH_PX;
    let event = if is_between { flow.run.trace.event_at(instant) } else { event };
    let on_canvas = (-reach..=flow.flow.length() + reach).contains(&along);
    let mut targets: Vec<Target> = Vec::new();
    let mut add = |target: Target| {
        if !targets.contains(&target) {
            targets.push(target);
        }
    };
    let node_here = Target::Node { node, event };
    let label = labelled(renderer, flow, at);
    if let Some(Marked::Message(message)) = label {
        add(Target::Message(message));
    }
    // Elsewhere on the lifeline the node wins, even where arrows end on it.
    if on_canvas && away <= reach / 3.0 {
        add(node_here);
    }
    for marked in label.into_iter().chain(flow.targets(at, reach)) {
        match marked {
            Marked::Message(message) => add(Target::Message(message)),
            Marked::Event { node, event } => add(Target::Node { node, event }),
            Marked::Fault(_) | Marked::Stretch(_) => {}
        }
    }
    if on_canvas && away <= reach {
        add(node_here);
    }
    targets
}

/// The target of the label under a point.
fn labelled(renderer: &Renderer, flow: &FlowLayout, at: Point) -> Option<Marked> {
    let (along, across) = flow.geometry.along_across(at);
    let cursor = renderer.ctx.as_ref()?.cursor;
    renderer.layout.as_ref()?.pages.iter().find_map(|(page, (labels, _))| {
        // Labels are placed relative to the start of their page.
        let own = flow.from_origin(flow.page_ends(*page).0);
        let Point { x, y } = own.geometry.point(along, across);
        let pointer = Area { x, y, width: 0.0, height: 0.0 };
        let shown = labels.visible(&own, cursor, (f64::MIN, f64::MAX), f64::MAX);
        shown.into_iter().find(|label| label.area.meets(&pointer))?.target
    })
}

/// The interval that a drag marks: along a lifeline, or across a gap between lanes.
fn swept(flow: &FlowLayout, from: Point, to: Point, ctx: &ViewContext) -> Option<Sweep> {
    let here = flow.here(from);
    let there = flow.here(to);
    let start = here.along.min(there.along);
    let end = here.along.max(there.along);
    let snap = |along: f64| {
        let near = flow.axis.nearest(along);
        if (flow.axis.px(near) - along).abs() <= SNAP_PX { near } else { rounded(flow.axis.instant(along)) }
    };
    let (_, across_from) = flow.geometry.along_across(from);
    let (_, across_to) = flow.geometry.along_across(to);
    let along_more = end - start >= (across_to - across_from).abs();
    let on_lane = here.away <= f64::min(12.0, flow.geometry.lane_gap / 3.0);
    let from = snap(start);
    let to = snap(end);
    if on_lane && along_more {
        return (from < to).then_some(Sweep::Along { node: here.node, from, to });
    }
    // The gap that the drag starts in, or crosses first.
    let across = if on_lane { across_from.midpoint(across_to) } else { across_from };
    let lane = ((across - flow.geometry.first_lane) / flow.geometry.lane_gap).floor();
    let nodes = ctx.run.topology.nodes.len() as u8;
    if nodes < 2 {
        return None;
    }
    let last_before = lane.clamp(0.0, f64::from(nodes - 2)) as u8;
    let sides = [(0..=last_before).map(NodeId).collect(), (last_before + 1..nodes).map(NodeId).collect()];
    // A partition drawn straight across lasts four base latencies, so that it is visible. The popover can change that.
    let to = if end - start >= DRAG_PX && from < to { to } else { from + ctx.run.topology.base_latency.times(4) };
    Some(Sweep::Across { sides, from, to })
}

/// Rounds a time to two or three significant digits, to keep links readable.
fn rounded(at: Instant) -> Instant {
    let micros = at.as_micros();
    let size = match micros {
        0..10_000 => 100,
        10_000..1_000_000 => 1_000,
        1_000_000..60_000_000 => 100_000,
        _ => 1_000_000,
    };
    Instant::from_micros((micros + size / 2) / size * size)
}
