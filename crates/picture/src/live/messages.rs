//! Messages in flight: labels that travel along their routes, in their owners' colours. One that finds no free room shrinks
//! to a dot. Under load all are dots, coloured by age, and a dropped request falls off its route. A message that a try's ending
//! keeps rests at its receiver, and says what became of it.

use super::markup::Markup;
use super::route::Route;
use super::{Key, Source, Sprite, links, queue};
use crate::colour::{filled, stroked};
use crate::flow::{Area, Point};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_figure::live::{Arrival, Flight};
use faultline_figure::load::Load;
use faultline_figure::ownership::Colour;
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::recorder::Status;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Loss, MessageIndex};
use faultline_text::{Text, say};
use std::rc::Rc;

const HEIGHT_PX: f64 = 20.0;
const DOT_PX: f64 = 16.0;
/// How often a label gives way to what it would cover, and how far its edge may then be from its route.
const ESCAPES_MAX: usize = 3;
const DETACHED_PX_MAX: f64 = 14.0;
/// A long label is used if it fits the route, or else the first of these widths. No label exceeds the second.
const LABEL_PX: (f64, f64) = (112.0, 190.0);
/// How far along its route a delayed message waits, and one to a crashed node is marked as lost.
const WAITS_AT: f64 = 0.5;
const UNDELIVERABLE_AT: f64 = 0.7;
/// Where a message that has arrived rests: the first of these shares of its route that has room for its label.
const RESTS_AT: [f64; 9] = [1.0, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2];
/// More labels than this would keep displacing each other. The other messages are dots.
const LABELS_MAX: usize = 12;
/// Under load: the size of a response, how far it travels beside the requests, and how far a dropped request falls.
const RESPONSE_PX: f64 = 6.0;
const RESPONSE_OFFSET_PX: f64 = 8.0;
const FALL_PX: f64 = 44.0;

/// A message, or several equal ones that travel together.
pub(super) struct Packet {
    message: MessageIndex,
    link: links::Link,
    route: Route,
    field: Area,
    sent: f64,
    /// The flight time without faults.
    trip: f64,
    /// The share of its route at which it stops, and when it arrives after all.
    stops_at: f64,
    arrives: Option<f64>,
    motion: Motion,
    look: Look,
    /// From this share of its flight time on, it looks lost.
    lost: Option<(f64, Look)>,
    description: Rc<str>,
}

#[derive(Clone, Copy)]
enum Motion {
    /// At this distance from its route.
    Along(Point),
    Falling,
    /// It has arrived.
    Resting,
}

/// The symbol at the end of a label.
#[derive(Clone, Copy)]
enum Sign {
    /// In flight, in this direction.
    Arrow(Point),
    /// Delivered: an arrow that has reached a bar.
    ArrowToBar(Point),
    /// Rejected.
    NoEntry,
    /// Lost.
    Cross,
}

/// A message's elements stay the same until the next event, so that no frame lays out its text.
struct Look {
    /// The label's SVG and its width.
    label: Option<(Rc<str>, f64)>,
    dot: Rc<str>,
    both: Markup,
}

/// In the order in which they claim room for their labels. Updates the list of those that have one.
pub(super) fn packets(source: &Source, labelled: &mut Vec<MessageIndex>, obstacles: &[Area]) -> Vec<Packet> {
    let has_arrived = source.moment.flights.iter().any(|flight| flight.arrival.is_some());
    if let Some(load) = source.load.filter(|_| !has_arrived) {
        return source.moment.flights.iter().map(|flight| Packet::under_load(source, flight, load)).collect();
    }

    let mut groups: Vec<(&Flight, usize)> = Vec::new();
    for flight in &source.moment.flights {
        match groups.iter_mut().find(|(first, _)| travel_together(source, first, flight)) {
            Some((_, count)) => *count += 1,
            None => groups.push((flight, 1)),
        }
    }

    // A message keeps its label until it arrives. The newest one then takes it over.
    let rank = |flight: &Flight| (fault_of(source, flight).is_none(), flight.label.is_routine);
    let mut candidates: Vec<_> =
        groups.iter().rev().map(|(it, _)| (rank(it), !labelled.contains(&it.message), it.message)).collect();
    sort_by_key(&mut candidates, |(rank, is_new, _)| (*rank, *is_new));
    *labelled = candidates.into_iter().take(LABELS_MAX).map(|(.., message)| message).collect();

    sort_by_key(&mut groups, |(flight, _)| (!labelled.contains(&flight.message), rank(flight)));
    let mut packets = Vec::new();
    let is_crowded = has_arrived && !have_room_to_rest(source, groups.iter().map(|(flight, _)| *flight), obstacles);
    for (flight, count) in groups {
        let words = labelled.contains(&flight.message).then(|| match flight.arrival {
            None => wording(source, flight, count, obstacles),
            Some(_) if is_crowded => flight.label.short.in_language(source.language).to_owned(),
            arrival => with_arrival(&flight.label.short, arrival).in_language(source.language).to_owned(),
        });
        packets.push(Packet::of(source, flight, words.as_deref()));
    }
    packets
}

/// Whether all their labels have room to say what became of them. Otherwise only their signs do.
fn have_room_to_rest<'f>(source: &Source, flights: impl Iterator<Item = &'f Flight>, obstacles: &[Area]) -> bool {
    let mut obstacles = obstacles.to_vec();
    for flight in flights {
        let name = source.run.trace.message(flight.message).name;
        let route = source.routes.between(name.from, name.to);
        let width = label_px(with_arrival(&flight.label.short, flight.arrival).in_language(source.language));
        let Some(bounds) = resting_place(&route, width, source.field, &obstacles) else { return false };
        obstacles.push(bounds);
    }
    true
}

fn travel_together(source: &Source, one: &Flight, other: &Flight) -> bool {
    if one.sent != other.sent {
        return false;
    }

    let [journey, other_journey] = [one, other].map(|flight| {
        let name = source.run.trace.message(flight.message).name;
        (name.from, name.to, flight.ends, flight.loss, flight.arrival)
    });
    journey == other_journey && one.label.short == other.label.short
}

pub(super) fn draw(sprites: &mut Vec<Sprite>, packets: &[Packet], obstacles: &[Area], now_micros: f64) {
    let first = sprites.len();
    let mut obstacles = obstacles.to_vec();
    for packet in packets {
        let (point, look) = packet.progress(now_micros);
        let label = look.label.as_ref().and_then(|(svg, width)| {
            let bounds = match packet.motion {
                Motion::Resting => resting_place(&packet.route, *width, packet.field, &obstacles),
                _ => place(point, *width, packet.field, &obstacles),
            };
            Some((svg, bounds?))
        });
        obstacles.extend(label.map(|(_, bounds)| bounds));

        let (svg, bounds) = label.unwrap_or((&look.dot, Area::around(point, (DOT_PX, DOT_PX))));
        sprites.push(Sprite {
            svg: svg.clone(),
            description: Some(packet.description.clone()),
            bounds: Some(bounds),
            is_shrunk: label.is_none() && look.label.is_some(),
            ..Sprite::of(packet.key(), bounds.middle(), look.both.clone())
        });
    }
    // A frame is drawn from back to front, and the messages that claimed room first belong in front.
    sprites[first..].reverse();
}

/// The free room for a label that is nearest to its point on the route.
fn place(point: Point, width: f64, field: Area, obstacles: &[Area]) -> Option<Area> {
    let size = (width, HEIGHT_PX);
    let mut area = Area::around(field.confine(point, size), size);
    for _ in 0..=ESCAPES_MAX {
        let Some(obstacle) = obstacles.iter().find(|obstacle| obstacle.meets(&area)) else {
            return area.grown(DETACHED_PX_MAX).has(point).then_some(area);
        };
        area = Area::around(field.confine(area.middle() + area.escape_from(obstacle), size), size);
    }
    None
}

/// The free room for a label that is nearest to the receiver.
fn resting_place(route: &Route, width: f64, field: Area, obstacles: &[Area]) -> Option<Area> {
    RESTS_AT.into_iter().find_map(|share| place(route.at(share), width, field, obstacles))
}

impl Packet {
    pub fn key(&self) -> Key {
        Key::Message(self.message)
    }

    pub fn link(&self) -> Key {
        Key::Link(self.link)
    }

    fn of(source: &Source, flight: &Flight, words: Option<&str>) -> Packet {
        let message = source.run.trace.message(flight.message);
        let class = match message.payload.tone() {
            _ if flight.arrival.is_none() && fault_of(source, flight).is_some() => "delayed",
            _ if flight.label.is_routine => "routine",
            Tone::Reply => "outlined",
            Tone::Request | Tone::Decision(_) => "asks",
        };
        let colour = if class == "routine" { None } else { source.colour_of(flight.message) };
        let direction = source.routes.between(message.name.from, message.name.to).direction();
        let (sign, motion) = match flight.arrival {
            None => (Sign::Arrow(direction), Motion::Along(Point::ORIGIN)),
            Some(Arrival::Delivered) => (Sign::ArrowToBar(direction), Motion::Resting),
            Some(Arrival::Rejected) => (Sign::NoEntry, Motion::Resting),
        };

        let look = Look::of(words, class, colour, sign);
        Packet { motion, ..Packet::travelling(source, flight, look, words) }
    }

    fn under_load(source: &Source, flight: &Flight, load: &Load) -> Packet {
        let message = source.run.trace.message(flight.message);
        if load.is_drop(message) {
            let look = Look::of(None, "dropped", None, Sign::Cross);
            return Packet { motion: Motion::Falling, ..Packet::travelling(source, flight, look, None) };
        }

        let class = queue::class(load.age(message.name.subject, source.scene.at));
        let is_response = message.payload.tone() != Tone::Request;
        let look = Look::new(None, &queue::dot(class, if is_response { RESPONSE_PX } else { queue::DOT_PX }));
        let packet = Packet::travelling(source, flight, look, None);
        let offset = if is_response { packet.route.direction().normal() * RESPONSE_OFFSET_PX } else { Point::ORIGIN };
        Packet { motion: Motion::Along(offset), ..packet }
    }

    fn travelling(source: &Source, flight: &Flight, look: Look, words: Option<&str>) -> Packet {
        let Source { run, scene, language, .. } = *source;
        let message = run.trace.message(flight.message);
        let name = message.name;
        let route = source.routes.between(name.from, name.to);

        let wall = links::crossing(source, &route, name.from, name.to);
        let fault = fault_of(source, flight);
        let is_late = flight.ends.map_or(wall.is_some() || fault.is_some(), |ends| ends > message.due);
        let is_in_inbox = scene.nodes.get(name.to.index()).is_some_and(|node| node.status == Status::Paused);
        let is_receiver_down = scene.nodes.get(name.to.index()).is_some_and(|node| node.status == Status::Down);
        let (stops_at, lost_at) = match flight.loss {
            Some(Loss::Dropped) => (WAITS_AT, Some(0.0)),
            Some(Loss::Partitioned) if wall.is_some() => (wall.unwrap_or(WAITS_AT), wall),
            _ if is_late && (wall.is_some() || !is_in_inbox) => (wall.unwrap_or(WAITS_AT), None),
            Some(_) if is_receiver_down => (1.0, Some(UNDELIVERABLE_AT)),
            _ => (1.0, None),
        };

        let [from, to] = [name.from, name.to].map(|node| run.topology.display_name(node));
        let label = with_arrival(&flight.label.long, flight.arrival);
        Packet {
            message: flight.message,
            link: links::between(name.from, name.to),
            route,
            field: source.field,
            sent: micros(flight.sent),
            // Never zero, because `progress` divides by it.
            trip: (micros(message.due) - micros(flight.sent)).max(1.0),
            stops_at,
            arrives: if flight.loss.is_none() { flight.ends.map(micros) } else { None },
            motion: Motion::Along(Point::ORIGIN),
            look,
            lost: lost_at.map(|share| (share, Look::of(words, "dropped", None, Sign::Cross))),
            description: say!("{from} → {to}: {label}", "{from:#} → {to:#}：{}", label.zh).in_language(language).into(),
        }
    }

    /// Where it is, and how it looks there.
    fn progress(&self, now: f64) -> (Point, &Look) {
        let flown = (now - self.sent) / self.trip;
        // A message that waits on its route moves on at its usual speed, just in time for its real arrival.
        let approach = self.arrives.map_or(0.0, |arrives| 1.0 - (arrives - now) / self.trip);
        let lost = self.lost.as_ref().filter(|(from, _)| flown >= *from);
        let share = flown.min(self.stops_at).max(approach).clamp(0.0, 1.0);

        let point = match self.motion {
            Motion::Along(offset) => self.route.at(share) + offset,
            Motion::Resting => self.route.at(1.0),
            Motion::Falling => {
                let fall =
                    self.route.direction() * (DOT_PX * (0.5 + share)) + Point { x: 0.0, y: FALL_PX * share * share };
                self.field.confine(self.route.at(0.0) + fall, (DOT_PX, DOT_PX))
            }
        };
        (point, lost.map_or(&self.look, |(_, look)| look))
    }
}

fn micros(at: Instant) -> f64 {
    at.as_micros() as f64
}

/// The latest fault that hits it.
fn fault_of<'a>(source: &Source<'a>, flight: &Flight) -> Option<&'a Fault> {
    let name = source.run.trace.message(flight.message).name;
    source.run.scenario.faults.iter().rfind(|fault| fault.message() == Some(name))
}

fn with_arrival(label: &Text, arrival: Option<Arrival>) -> Text {
    let Text { en, zh } = label;
    match arrival {
        None => label.clone(),
        Some(Arrival::Delivered) => say!("{en} (delivered)", "{zh}（已送达）"),
        Some(Arrival::Rejected) => say!("{en} (rejected)", "{zh}（被拒绝）"),
    }
}

/// The longest that has room in the middle of its route.
fn wording(source: &Source, flight: &Flight, count: usize, obstacles: &[Area]) -> String {
    let name = source.run.trace.message(flight.message).name;
    let route = source.routes.between(name.from, name.to);
    let room = (0.7 * (route.at(1.0) - route.at(0.0)).x.abs()).clamp(LABEL_PX.0, LABEL_PX.1);
    let fits = Style::KEY.width(flight.label.long.in_language(source.language)) <= room;

    let Text { en, zh } = &flight.label.short;
    let full = match fault_of(source, flight) {
        Some(Fault::Delay { .. }) => say!("{en} (delayed)", "{zh}（延迟）"),
        Some(Fault::Duplicate { .. }) => say!("{en} (duplicated)", "{zh}（重复）"),
        _ if count > 1 => say!("{en} ×{count}", "{zh} ×{count}"),
        _ if fits && !flight.label.is_routine => flight.label.long.clone(),
        _ => flight.label.short.clone(),
    };

    let full = full.in_language(source.language);
    let has_room = place(route.at(0.5), label_px(full), source.field, obstacles).is_some();
    if has_room { full } else { flight.label.short.in_language(source.language) }.to_owned()
}

fn label_px(words: &str) -> f64 {
    Style::NAME_ABOVE.width(words).min(LABEL_PX.1) + DOT_PX + 10.0
}

impl Look {
    fn new(label: Option<(String, f64)>, dot: &str) -> Look {
        let both = Markup::leaves(&[label.as_ref().map_or("", |(svg, _)| svg), dot].concat());
        Look { label: label.map(|(svg, width)| (svg.into(), width)), dot: dot.into(), both }
    }

    fn of(words: Option<&str>, class: &str, colour: Option<Colour>, sign: Sign) -> Look {
        let Some(words) = words else { return Look::new(None, &plate(class, colour, DOT_PX, 0.0, sign)) };
        let width = label_px(words);
        let points_left = matches!(sign, Sign::Arrow(ahead) | Sign::ArrowToBar(ahead) if ahead.x < -0.1);
        let side = if points_left { -1.0 } else { 1.0 };
        let mut label = plate(&format!("{class} full"), colour, width, side * (width - HEIGHT_PX) / 2.0, sign);

        let text_colour = if class == "outlined" { colour } else { None };
        let ink = filled(&format!("label packet {class} full"), text_colour);
        let style = Style { class: &ink, ..Style::NAME_ABOVE };
        style.write(&mut label, (-side * 5.0, 4.2), words, width - DOT_PX - 10.0);
        Look::new(Some((label, width)), &plate(&format!("{class} shrunk"), colour, DOT_PX, 0.0, sign))
    }
}

/// A request is filled, and a response outlined.
fn plate(class: &str, colour: Option<Colour>, width: f64, sign_x: f64, sign: Sign) -> String {
    let is_outlined = class.starts_with("outlined");
    let class = format!("packet {class}");
    let height = width.min(HEIGHT_PX);

    let mut text = String::new();
    let shape = if is_outlined { stroked(&class, colour) } else { filled(&class, colour) };
    svg::rect(&mut text, &shape, Area::around(Point::ORIGIN, (width, height)), height / 2.0);
    let ink = stroked(&class, if is_outlined { colour } else { None });
    svg::path(&mut text, &ink, sign.path(Point { x: sign_x, y: 0.0 }));
    text
}

impl Sign {
    fn path(self, centre: Point) -> Path {
        let mut path = Path::default();
        match self {
            Sign::Arrow(ahead) => arrow(&mut path, centre, ahead),
            Sign::ArrowToBar(ahead) => {
                arrow(&mut path, centre - ahead * 0.8, ahead);
                let [left, right] = [4.0, -4.0].map(|aside| centre + ahead * 4.6 + ahead.normal() * aside);
                path.stroke(left.pair(), right.pair());
            }
            Sign::NoEntry => {
                let Point { x, y } = centre;
                path.to(x - 2.3, y - 5.5);
                for (right, down) in OCTAGON {
                    path.line(x + right, y + down);
                }
                path.stroke((x - 3.0, y), (x + 3.0, y));
            }
            Sign::Cross => links::cross(&mut path, centre, 3.5),
        }
        path
    }
}

/// The corners of a stop sign, clockwise and back to the first.
const OCTAGON: [(f64, f64); 8] =
    [(2.3, -5.5), (5.5, -2.3), (5.5, 2.3), (2.3, 5.5), (-2.3, 5.5), (-5.5, 2.3), (-5.5, -2.3), (-2.3, -5.5)];

fn arrow(path: &mut Path, centre: Point, ahead: Point) {
    let tip = centre + ahead * 4.0;
    let [left, right] = [3.2, -3.2].map(|aside| centre + ahead * 0.6 + ahead.normal() * aside);
    path.stroke((centre - ahead * 4.5).pair(), tip.pair());
    path.stroke(left.pair(), tip.pair()).line(right.x, right.y);
}
