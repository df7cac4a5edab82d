//! Live: the system at the playhead, with its nodes, timers, messages in flight and subject.
//!
//! A [`Stage`] is laid out once. It draws a [`Shot`] for each event, from which the frames until the next event are
//! interpolated. A frame is a list of keyed [`Sprite`]s, so that the page redraws only what changes.

mod countdown;
pub mod figure;
mod geometry;
mod layout;
mod messages;
mod node;
mod ring;
mod route;
mod subject;
mod tiers;
mod wall;

use crate::flow::{Area, Point};
use crate::path::written;
use crate::svg;
use countdown::Dial;
use faultline_scenario::live::Moment;
use faultline_scenario::run::{Run, Scene};
use faultline_sim::driver::Limits;
use faultline_sim::trace::{MessageIndex, NodeId};
use faultline_text::Language;
use layout::Slot;
use messages::Packet;
use route::Routes;
use std::rc::Rc;
use subject::Subject;

/// A picture that is larger than this is magnified, up to [`ZOOM_MAX`].
const NATURAL_PX: (f64, f64) = (760.0, 400.0);
const ZOOM_MAX: f64 = 1.35;
/// A picture with too many nodes shrinks in such steps until they fit.
const ZOOM_STEP: f64 = 0.9;
const SIDE_PX_MIN: f64 = 160.0;
const BEGINNING_EVENTS: u32 = 1_000;
/// How far a tap may miss a message.
const REACH_PX: f64 = 14.0;

/// Identifies a sprite from frame to frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Key {
    Subject,
    /// A part of the subject that changes places, such as a waiter or a key.
    Item(u32),
    Routes,
    Walls,
    Node(NodeId),
    /// The arcs of all timers.
    Arcs,
    TimeLeft(NodeId),
    Message(MessageIndex),
}

/// SVG elements at a position.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Sprite {
    pub key: Key,
    pub at: Point,
    pub svg: Rc<str>,
    /// What a screen reader says.
    pub description: Option<Rc<str>>,
    /// Where a node or a message is.
    pub bounds: Option<Area>,
}

impl Sprite {
    fn new(key: Key, at: Point, svg: &str) -> Sprite {
        Sprite { key, at, svg: svg.into(), description: None, bounds: None }
    }
}

/// The layout of a run at one size. It also fits every edit of the run that keeps its parameters.
pub struct Stage {
    /// In its own units, which are `zoom` pixels long.
    size: (f64, f64),
    zoom: f64,
    language: Language,
    /// The room for the nodes.
    field: Area,
    slots: Vec<Slot>,
    subject: Subject,
    routes: Routes,
    /// The messages that had a label in the last shot.
    labelled: Vec<MessageIndex>,
}

/// What is drawn from one event until the next.
pub struct Shot {
    still: Vec<Sprite>,
    dials: Vec<Dial>,
    packets: Vec<Packet>,
}

/// What the parts of a shot are drawn from.
struct Source<'a> {
    run: &'a Run,
    scene: &'a Scene,
    moment: &'a Moment,
    language: Language,
    field: Area,
    slots: &'a [Slot],
    routes: &'a Routes,
}

impl Stage {
    pub fn of(run: &Run, (width, height): (f64, f64), language: Language) -> Stage {
        let [width, height] = [width, height].map(|side| side.max(SIDE_PX_MIN));
        // A run from the worker has no scenes here, so its beginning is simulated again.
        let limits = Limits { events_max: BEGINNING_EVENTS, ..Limits::default() };
        let beginning = run.is_remote().then(|| Run::within(run.scenario.clone(), limits));
        let run = beginning.as_ref().unwrap_or(run);

        // By then every node has started.
        let scene = run.scene(run.topology.nodes.len() as u32);
        let tiers = tiers::of(run, &scene);

        let natural_width = NATURAL_PX.0 + subject::beside_px(&scene);
        let mut zoom = (width / natural_width).min(height / NATURAL_PX.1).clamp(1.0, ZOOM_MAX);
        loop {
            let size = (width / zoom, height / zoom);
            let (subject, field) = Subject::of(run, &scene, size);
            let slots = match &subject {
                Subject::Ring(ring) => ring.slots(),
                _ => layout::arrange(&tiers, &scene, field),
            };
            if let Some(slots) = slots {
                let routes = Routes::new(slots.len());
                return Stage { size, zoom, language, field, slots, subject, routes, labelled: Vec::new() };
            }
            zoom = if zoom > 1.0 { (zoom * ZOOM_STEP).max(1.0) } else { zoom * ZOOM_STEP };
        }
    }

    /// The length of its unit in pixels.
    pub fn zoom(&self) -> f64 {
        self.zoom
    }

    pub fn view_box(&self) -> String {
        format!("0 0 {} {}", written(self.size.0), written(self.size.1))
    }

    pub fn shot(&mut self, run: &Run, scene: &Scene, moment: &Moment) -> Shot {
        let source = Source {
            run,
            scene,
            moment,
            language: self.language,
            field: self.field,
            slots: &self.slots,
            routes: &self.routes,
        };
        let nodes = || (0..self.slots.len() as u8).map(NodeId);
        let packets = messages::packets(&source, &mut self.labelled);

        let mut still = self.subject.draw(&source);
        still.push(messages::routes(&source, &packets));
        still.push(wall::draw(&source));
        still.extend(nodes().map(|node| node::draw(&source, node, self.subject.share_of(node))));
        Shot { still, dials: nodes().filter_map(|node| Dial::of(&source, node)).collect(), packets }
    }

    /// The nodes on one side of the line through two points.
    pub fn side_of(&self, from: Point, to: Point) -> Vec<NodeId> {
        let normal = (to - from).normal();
        let nodes = self.slots.iter().zip(0..=u8::MAX);
        nodes.filter(|(slot, _)| (slot.centre - from).dot(normal) > 0.0).map(|(_, node)| NodeId(node)).collect()
    }

    /// A frame as one element of the stage's size in pixels. It needs the picture's style sheet.
    pub fn write(&self, frame: &[Sprite]) -> String {
        let [width, height] = [self.size.0, self.size.1].map(|side| written(side * self.zoom));
        let view_box = self.view_box();
        let sprites: String = frame.iter().map(|sprite| svg::moved(&sprite.svg, sprite.at.x, sprite.at.y)).collect();
        format!(
            "<svg class=\"paper\" aria-hidden=\"true\" width=\"{width}\" height=\"{height}\" viewBox=\"{view_box}\">{sprites}</svg>\n"
        )
    }
}

impl Shot {
    /// The frame at a virtual time, from back to front.
    pub fn frame(&self, now_micros: f64) -> Vec<Sprite> {
        let mut sprites = self.still.clone();
        countdown::draw(&mut sprites, &self.dials, now_micros);
        messages::draw(&mut sprites, &self.packets, now_micros);
        sprites
    }
}

/// What a tap at this point means. Labels pass over the edges of nodes, so they count more there, but not in the middle.
pub fn target_at(frame: &[Sprite], point: Point) -> Option<Key> {
    let rank = |sprite: &Sprite| match (sprite.key, sprite.bounds?) {
        (Key::Node(_), bounds) if bounds.grown(-REACH_PX).has(point) => Some(-3.0),
        (Key::Node(_), bounds) => bounds.has(point).then_some(-1.0),
        (_, bounds) if bounds.has(point) => Some(-2.0),
        (_, bounds) => bounds.grown(REACH_PX).has(point).then(|| (sprite.at - point).length()),
    };
    let near = frame.iter().filter_map(|sprite| Some((rank(sprite)?, sprite.key)));
    near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, key)| key)
}
