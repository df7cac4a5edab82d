//! Live: the system at the playhead, with its nodes and what they hold, its links, timers, messages in flight and subject.
//! Shape says a node's role, and colour follows a client or an order, or under load a request's age.
//!
//! A [`Stage`] is laid out again only for a partition, or for a node that outgrows its room. It draws a [`Shot`] for each
//! event, from which the frames until the next event are interpolated. A frame is a list of keyed [`Sprite`]s, so that the
//! page redraws only what changes.

mod chart;
mod countdown;
pub mod figure;
mod grid;
mod layout;
mod line;
mod links;
mod markup;
mod messages;
mod node;
mod owners;
mod queue;
mod ring;
mod route;
mod status;
mod subject;
mod system;
mod tiers;
mod zones;

pub use grid::Direction;

use crate::contents::Detail;
use crate::flow::{Area, Point};
use crate::path::written;
use crate::svg;
use countdown::{Dial, Lease};
use faultline_figure::ShownRun;
use faultline_figure::live::{Flight, Grade, Moment, Outcome};
use faultline_figure::load::Load;
use faultline_figure::ownership::{Colour, Ownership};
use faultline_scenario::run::{Digest, Scene};
use faultline_sim::driver::Limits;
use faultline_sim::recorder::Status;
use faultline_sim::trace::{MessageIndex, NodeId};
use faultline_text::Language;
use layout::{Layout, Shape};
use links::Link;
use markup::Markup;
use messages::Packet;
use owners::Origins;
use route::{Route, Routes};
use std::rc::Rc;
use subject::{Part, Subject};
use system::System;

/// A picture that is larger than this is magnified, up to [`ZOOM_MAX`].
const NATURAL_PX: (f64, f64) = (700.0, 350.0);
const ZOOM_MAX: f64 = 1.5;
/// A picture with too many nodes shrinks in such steps until they fit.
const ZOOM_STEP: f64 = 0.9;
const SIDE_PX_MIN: f64 = 160.0;
/// The heights that a composed figure chooses from.
const HEIGHTS_PX: [f64; 6] = [180.0, 240.0, 300.0, 360.0, 440.0, 540.0];
/// Room for messages, and for contents that only a fault brings.
const SPARE_PX: f64 = 40.0;
const BEGINNING_EVENTS: u32 = 1_000;
/// How far a tap may miss a message, and a link.
const MESSAGE_REACH_PX: f64 = 20.0;
const LINK_REACH_PX: f64 = 16.0;

/// Identifies a sprite from frame to frame, or what a tap means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Key {
    Subject,
    /// A part of the subject that changes places, such as a waiter or a key.
    Item(u32),
    Zones,
    Routes,
    /// One of the routes. It is a sprite of its own while a message colours it.
    Link([NodeId; 2]),
    Walls,
    Node(NodeId),
    /// The arcs of all timers.
    Arcs,
    TimeLeft(NodeId),
    Message(MessageIndex),
    /// Under load: the duct in which requests wait for a node.
    Queue(NodeId),
    /// A request at a node, by its number and the attempts before it that are there too.
    Queued(NodeId, u32, u8),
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
    /// Whether a message shows its dot instead of its label.
    pub is_shrunk: bool,
    /// Where a client has its name and its contents, outside its disc.
    text_area: Option<Area>,
    markup: Markup,
}

impl Sprite {
    /// Of shapes and texts without children.
    fn new(key: Key, at: Point, svg: &str) -> Sprite {
        Sprite::of(key, at, Markup::leaves(svg))
    }

    fn of(key: Key, at: Point, markup: Markup) -> Sprite {
        Sprite {
            key,
            at,
            svg: markup.text.clone(),
            description: None,
            bounds: None,
            is_shrunk: false,
            text_area: None,
            markup,
        }
    }

    /// Whether it has the same [elements](Sprite::elements) as another.
    pub fn has_elements_of(&self, other: &Sprite) -> bool {
        self.markup.text == other.markup.text
    }

    /// The elements that it was drawn with. Together they are its `svg`, but a message has both its label and its dot, with
    /// the classes `full` and `shrunk`.
    pub fn elements(&self) -> Vec<&str> {
        self.markup.elements()
    }
}

/// A run at one size. It also fits every edit of the run that keeps its parameters.
pub struct Stage {
    /// In its own units, which are `zoom` pixels long.
    size: (f64, f64),
    zoom: f64,
    language: Language,
    /// The room for the nodes.
    field: Area,
    subject: Subject,
    system: System,
    first_scene: Scene,
    reading: Reading,
    origins: Origins,
    /// The node that a try's outcome is about.
    outcome: Option<(NodeId, Grade)>,
    decisive: Vec<Flight>,
    layout: Layout,
    /// The nodes that have no place.
    hidden: Vec<NodeId>,
    /// Of the partition that the layout was sought for.
    sides: Vec<Vec<NodeId>>,
    routes: Routes,
    /// Those of the last shot, and its messages that had a label.
    nodes: Vec<node::Drawn>,
    labelled: Vec<MessageIndex>,
}

/// What a run's trace says about colours and load. Every input makes another run.
struct Reading {
    digest: Digest,
    ownership: Ownership,
    load: Option<Load>,
}

impl Reading {
    fn of(run: &ShownRun, first_scene: &Scene) -> Reading {
        let ownership = Ownership::of(run, &system::icons(run, first_scene));
        Reading { digest: run.digest, load: Load::of(run, &ownership), ownership }
    }
}

/// What is drawn from one event until the next.
#[derive(Default)]
pub struct Shot {
    /// Messages pass over the first, and behind the second, so that none covers a name or a value.
    ground: Vec<Sprite>,
    nodes: Vec<Sprite>,
    obstacles: Vec<Area>,
    links: Vec<(Link, Route)>,
    dials: Vec<Dial>,
    leases: Vec<Lease>,
    packets: Vec<Packet>,
}

/// What the parts of a shot are drawn from.
struct Source<'a> {
    run: &'a ShownRun,
    scene: &'a Scene,
    first_scene: &'a Scene,
    moment: &'a Moment,
    /// Also those that the moment hides.
    flights: &'a [Flight],
    ownership: &'a Ownership,
    load: Option<&'a Load>,
    outcome: Option<(NodeId, Grade)>,
    language: Language,
    field: Area,
    system: &'a System,
    layout: &'a Layout,
    routes: &'a Routes,
}

impl Source<'_> {
    /// Under load, colour says a request's age instead.
    fn colour_of(&self, message: MessageIndex) -> Option<Colour> {
        if self.load.is_some() { None } else { self.ownership.of_message(message) }
    }
}

impl Stage {
    pub fn of(run: &ShownRun, size: (f64, f64), language: Language) -> Stage {
        Stage::without(None, run, size, language)
    }

    /// The least height at which a picture of this width shows all that a taller one would.
    pub fn height(run: &ShownRun, width: f64, language: Language) -> f64 {
        let [lower @ .., tallest] = HEIGHTS_PX;
        let tall = Stage::of(run, (width, tallest), language);
        match &tall.subject {
            Subject::Ring(_) => return ring::height(run, &tall.first_scene, width, &tall.hidden),
            Subject::Queue(stage) => return (stage.wanted_height(tall.size.1) * tall.zoom).round(),
            _ => {}
        }

        let below = tall.size.1 - tall.field.height;
        let shows_all = |height: &f64| {
            let layout = tall.system.arrange(&[], room_for_nodes(run, Area { x: 0.0, y: 0.0, width, height: *height }));
            layout.is_some_and(|layout| layout.detail <= tall.layout.detail.max(1) && layout.has_room_for_labels())
        };
        lower.into_iter().find(shows_all).map_or(tallest, |height| (height + SPARE_PX + below).min(tallest).round())
    }

    /// `hidden` is `None` for the nodes that are hidden at the start.
    fn without(hidden: Option<Vec<NodeId>>, run: &ShownRun, (width, height): (f64, f64), language: Language) -> Stage {
        let [width, height] = [width, height].map(|side| side.max(SIDE_PX_MIN));
        // A run from the worker has no scenes here, so its beginning is simulated again.
        let limits = Limits { events_max: BEGINNING_EVENTS, ..Limits::default() };
        let beginning = run.is_remote().then(|| ShownRun::within(run.scenario.clone(), limits));
        let first_scene = system::first_scene(beginning.as_ref().unwrap_or(run));
        let reading = Reading::of(run, &first_scene);
        let run = beginning.as_ref().unwrap_or(run);
        let hidden = hidden.unwrap_or_else(|| hidden_in(run, &first_scene, None));
        let mut system = System::of(run, &first_scene, language, reading.load.is_some());
        system.hide(&hidden);

        let mut zoom = (width / NATURAL_PX.0).min(height / NATURAL_PX.1).clamp(1.0, ZOOM_MAX);
        let (size, subject, field, layout) = loop {
            let size = (width / zoom, height / zoom);
            let (mut subject, field) = Subject::of(run, (&system, &first_scene), size, &hidden);
            let layout = match subject.follow(run, &first_scene) {
                Some(layout) => subject.fits(run, &first_scene).then_some(layout),
                // Magnifying the picture must not cost it any contents.
                None => system.arrange(&[], room_for_nodes(run, field)).filter(|it| zoom <= 1.0 || it.detail <= 1),
            };
            if let Some(layout) = layout {
                break (size, subject, field, layout);
            }
            zoom = if zoom > 1.0 { (zoom * ZOOM_STEP).max(1.0) } else { zoom * ZOOM_STEP };
        };

        Stage {
            size,
            zoom,
            language,
            field,
            subject,
            system,
            first_scene,
            reading,
            origins: Origins::default(),
            outcome: None,
            decisive: Vec::new(),
            routes: Routes::new(&layout, field),
            layout,
            hidden,
            sides: Vec::new(),
            nodes: Vec::new(),
            labelled: Vec::new(),
        }
    }

    /// Marks the node that a try's outcome is about in the next shots, and keeps its decisive messages. Returns whether that
    /// changes them.
    pub fn mark(&mut self, outcome: Option<&Outcome>) -> bool {
        let marked = outcome.and_then(|outcome| Some((outcome.focus?, outcome.grade)));
        let decisive = outcome.map_or(&[][..], |outcome| &outcome.decisive);
        if self.outcome == marked && self.decisive == decisive {
            return false;
        }
        self.outcome = marked;
        self.decisive = decisive.to_vec();
        true
    }

    /// Shows where a key that the reader has typed belongs. Returns whether that changes the next shots.
    pub fn look_up(&mut self, key: &str) -> bool {
        if let Subject::Ring(ring) = &mut self.subject { ring.look_up(key) } else { false }
    }

    /// The results that the last shot has in words, for a screen reader. Each stays the same until there is news.
    pub fn results(&self) -> Vec<String> {
        self.subject.results().iter().map(|result| result.in_language(self.language).to_owned()).collect()
    }

    /// The length of its unit in pixels.
    pub fn zoom(&self) -> f64 {
        self.zoom
    }

    pub fn view_box(&self) -> String {
        format!("0 0 {} {}", written(self.size.0), written(self.size.1))
    }

    pub fn shot(&mut self, run: &ShownRun, scene: &Scene, moment: &Moment) -> Shot {
        let hidden = hidden_in(run, scene, self.outcome.map(|(node, _)| node));
        if hidden != self.hidden {
            let size = (self.size.0 * self.zoom, self.size.1 * self.zoom);
            let decisive = std::mem::take(&mut self.decisive);
            *self = Stage { outcome: self.outcome, decisive, ..Stage::without(Some(hidden), run, size, self.language) };
        }
        let placed = self.subject.follow(run, scene);
        let is_own_stage = placed.is_some();
        if let Some(layout) = placed.filter(|layout| layout.slots != self.layout.slots) {
            self.routes = Routes::new(&layout, self.field);
            self.layout = layout;
        }

        let all_flights = &moment.flights;
        let visible =
            (is_own_stage || !self.hidden.is_empty() || !self.decisive.is_empty()).then(|| self.visible(run, moment));
        let moment = visible.as_ref().unwrap_or(moment);
        let flights = moment.flights.iter().map(|flight| run.trace.message(flight.message).name);
        let busy: Vec<Link> = flights.map(|name| links::between(name.from, name.to)).collect();
        // A cut between two nodes is drawn on their link, so that must exist even if no message has used it.
        let cut = moment.partitions.iter().filter_map(|(groups, _)| match &groups[..] {
            [one, other] if one.len() + other.len() == 2 => Some(links::between(*one.first()?, *other.first()?)),
            _ => None,
        });
        self.system.add_links(busy.iter().copied().chain(cut));
        if let Subject::Queue(stage) = &self.subject {
            self.system.add_links(stage.stems());
        }
        if !is_own_stage {
            self.rearrange(run, scene, moment);
        }

        if self.reading.digest != run.digest {
            self.reading = Reading::of(run, &self.first_scene);
        }
        self.origins.advance(scene.event);

        let Stage { language, field, outcome, ref system, ref layout, ref routes, ref first_scene, .. } = *self;
        let ownership = &self.reading.ownership;
        let load = self.reading.load.as_ref();
        let source = Source {
            run,
            scene,
            first_scene,
            moment,
            flights: all_flights,
            ownership,
            load,
            outcome,
            language,
            field,
            system,
            layout,
            routes,
        };

        // Links at rest would cross a ring, or the clients of a queue.
        let is_band = |node: &NodeId| matches!(layout.slots[node.index()].shape, Shape::Band { .. });
        let mut shown = system.links.clone();
        shown.retain(|link| {
            !is_own_stage || link.iter().any(is_band) || busy.contains(link) || !moment.partitions.is_empty()
        });
        shown.retain(|link| link.iter().all(|end| layout.slots[end.index()].is_placed()));

        let mut ground = self.subject.draw(&source);
        ground.extend(links::draw(&source, &shown));
        ground.extend(links::highlights(&source));
        ground.extend(zones::draw(&source));
        let links = shown.into_iter().map(|[one, other]| ([one, other], routes.between(one, other))).collect();
        let mut shot = Shot { ground, links, ..Shot::default() };

        let mut before = std::mem::take(&mut self.nodes).into_iter();
        let mut queues = Vec::new();
        for id in (0..layout.slots.len() as u8).map(NodeId).filter(|id| layout.slots[id.index()].is_placed()) {
            let part = self.subject.part_of(id);
            let is_queued = matches!(part, Some(Part::Queued(_)));
            let mut contents =
                system.contents(scene, id, Detail::ALL[if is_queued { Detail::ALL.len() - 1 } else { layout.detail }]);
            if matches!(layout.slots[id.index()].shape, Shape::Card(_)) {
                self.origins.colour(&source, id, &mut contents);
            }

            let node = node::draw(&source, id, &contents, part, before.next());
            shot.nodes.push(node.sprite.clone());
            shot.obstacles.extend(&node.obstacles);
            shot.dials.extend(
                Dial::of(&source, id).filter(|_| !is_queued || scene.nodes[id.index()].status == Status::Paused),
            );
            shot.leases.extend(Lease::of(&source, id, &contents));
            queues.extend(queue::draw(&source, id, &contents));
            self.nodes.push(node);
        }
        shot.nodes.extend(queues);
        if let Subject::Queue(stage) = &self.subject {
            shot.leases.extend(stage.lease().map(Lease::in_tile));
            shot.obstacles.extend(stage.states());
        }
        shot.packets = messages::packets(&source, &mut self.labelled, &shot.obstacles);
        shot
    }

    /// Without the messages of nodes that have no place. A queue also does without heartbeats, which would hide who is woken.
    /// A try's decisive messages replace all others.
    fn visible(&self, run: &ShownRun, moment: &Moment) -> Moment {
        let slots = self.layout.slots.iter().zip((0..=u8::MAX).map(NodeId));
        let unplaced: Vec<NodeId> = slots.filter(|(slot, _)| !slot.is_placed()).map(|(_, node)| node).collect();
        let mut all = moment.clone();
        if !self.decisive.is_empty() {
            all.flights.clone_from(&self.decisive);
        }

        let mut visible = all.without(run, &unplaced);
        if matches!(self.subject, Subject::Queue(_)) {
            visible.flights.retain(|flight| !flight.label.is_routine);
        }
        visible
    }

    /// Moves the nodes to the sides of a partition or back, and makes room for contents that are new. They stay where they
    /// are if that would not fit.
    fn rearrange(&mut self, run: &ShownRun, scene: &Scene, moment: &Moment) {
        let count = self.layout.slots.len();
        let mut partitions = moment.partitions.iter().map(|(groups, _)| &groups[..]);
        // A wall puts every node on a side, so a partition that leaves some out cannot have one.
        let sides = partitions.rfind(|groups| groups.concat().len() == count).unwrap_or_default();

        let has_grown = self.has_overfull_card(scene) && self.system.grow(scene);
        if !has_grown && sides == self.sides {
            return;
        }

        self.sides = sides.to_vec();
        let room = room_for_nodes(run, self.field);
        if let Some(layout) = self.system.arrange(sides, room).or_else(|| self.system.arrange(&[], room)) {
            self.layout = layout;
        } else {
            self.layout.walls.clear();
        }
        self.routes = Routes::new(&self.layout, self.field);
    }

    fn has_overfull_card(&self, scene: &Scene) -> bool {
        let detail = Detail::ALL[self.layout.detail];
        self.layout.slots.iter().zip(0..=u8::MAX).any(|(slot, node)| {
            let Shape::Card(card) = slot.shape else { return false };
            let contents = self.system.contents(scene, NodeId(node), detail);
            card.form.height(contents.height(card.columns)) > card.height
        })
    }

    /// The nodes on one side of the line through two points.
    pub fn side_of(&self, from: Point, to: Point) -> Vec<NodeId> {
        let normal = (to - from).normal();
        let nodes = self.layout.slots.iter().zip(0..=u8::MAX);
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

fn room_for_nodes(run: &ShownRun, field: Area) -> Area {
    if run.composition().zones.is_empty() { field } else { zones::inside(field) }
}

/// The node that a try's outcome is about is never hidden.
fn hidden_in(run: &ShownRun, scene: &Scene, focus: Option<NodeId>) -> Vec<NodeId> {
    // The condition keeps the code for hiding out of the page's initial load.
    if run.composition().hidden.is_empty() {
        return Vec::new();
    }
    let mut hidden = ring::hidden(run, scene).unwrap_or_else(|| run.hidden_at(scene.event));
    hidden.retain(|node| Some(*node) != focus);
    hidden
}

impl Shot {
    /// The frame at a virtual time, from back to front.
    pub fn frame(&self, now_micros: f64) -> Vec<Sprite> {
        let mut sprites = self.ground.clone();
        messages::draw(&mut sprites, &self.packets, &self.obstacles, now_micros);
        sprites.extend(self.nodes.iter().cloned());
        countdown::draw(&mut sprites, &self.dials, &self.leases, now_micros);
        sprites
    }

    /// What a tap on one of its frames means. A link stands for the nearest message on it, so that nobody needs to aim.
    pub fn target_at(&self, frame: &[Sprite], point: Point) -> Option<Key> {
        if let Some(target) = target_at(frame, point) {
            return Some(target);
        }

        let links = self.links.iter().map(|(link, route)| (route.distance_to(point), Key::Link(*link)));
        let link = nearest(&mut links.filter(|(distance, _)| *distance <= LINK_REACH_PX))?;

        let on_link = frame.iter().filter(|sprite| self.is_on_link(sprite.key, link));
        let message = nearest(&mut on_link.map(|sprite| ((sprite.at - point).length(), sprite.key)));
        message.or(Some(link))
    }

    fn is_on_link(&self, message: Key, link: Key) -> bool {
        self.packets.iter().any(|packet| packet.key() == message && packet.link() == link)
    }
}

/// The node or the message at a point, or else a message near it, or else the client whose text is there.
pub fn target_at(frame: &[Sprite], point: Point) -> Option<Key> {
    nearest(&mut frame.iter().filter_map(|sprite| Some((tap_distance(sprite, point)?, sprite.key))))
}

/// How far a tap is from a sprite, if it is within reach. Values that are no real distance rank the kinds of hit.
fn tap_distance(sprite: &Sprite, point: Point) -> Option<f64> {
    match (sprite.key, sprite.bounds?) {
        (Key::Node(_), bounds) if bounds.has(point) => Some(-2.0),
        (Key::Node(_), _) => sprite.text_area?.has(point).then_some(f64::MAX),
        (_, bounds) if bounds.has(point) => Some(-1.0),
        (_, bounds) => bounds.grown(MESSAGE_REACH_PX).has(point).then(|| (sprite.at - point).length()),
    }
}

fn nearest(distances: &mut dyn Iterator<Item = (f64, Key)>) -> Option<Key> {
    distances.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, key)| key)
}
