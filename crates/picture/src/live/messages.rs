//! Messages in flight: labels that travel along their routes. One that finds no free room shrinks to a dot.

use super::geometry::ORIGIN;
use super::markup::Markup;
use super::route::Route;
use super::{Key, Source, Sprite, links};
use crate::flow::{Area, Point};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_scenario::live::Flight;
use faultline_sim::fault::Fault;
use faultline_sim::payload::{Outcome, Tone};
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
/// More labels than this would keep displacing each other. The other messages are dots.
const LABELS_MAX: usize = 12;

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
    look: Look,
    /// From this share of its flight time on, it looks lost.
    lost: Option<(f64, Look)>,
    description: Rc<str>,
}

struct Look {
    /// Each with its width, the longest first.
    labels: Vec<(Markup, f64)>,
    dot: Markup,
}

/// In the order in which they claim room for their labels. Updates the list of those that have one.
pub(super) fn packets(source: &Source, labelled: &mut Vec<MessageIndex>) -> Vec<Packet> {
    let journey = |flight: &Flight| {
        let name = source.run.trace.message(flight.message).name;
        (name.from, name.to, flight.ends, flight.loss)
    };

    let mut groups: Vec<(&Flight, usize)> = Vec::new();
    for flight in &source.moment.flights {
        match groups.iter_mut().find(|(first, _)| {
            first.sent == flight.sent && journey(first) == journey(flight) && first.label.short == flight.label.short
        }) {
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
    groups.into_iter().map(|(it, count)| Packet::of(source, it, count, labelled.contains(&it.message))).collect()
}

pub(super) fn draw(sprites: &mut Vec<Sprite>, packets: &[Packet], obstacles: &[Area], now_micros: f64) {
    let first = sprites.len();
    let mut obstacles = obstacles.to_vec();
    for packet in packets {
        let (share, look) = packet.progress(now_micros);
        let point = packet.route.at(share);
        let label = look
            .labels
            .iter()
            .find_map(|(markup, width)| Some((markup, place(point, *width, packet.field, &obstacles)?)));
        obstacles.extend(label.map(|(_, bounds)| bounds));

        let (markup, bounds) = label.unwrap_or((&look.dot, Area::around(point, (DOT_PX, DOT_PX))));
        let sprite = Sprite::of(packet.key(), bounds.middle(), markup.clone());
        sprites.push(Sprite { description: Some(packet.description.clone()), bounds: Some(bounds), ..sprite });
    }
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

impl Packet {
    pub fn key(&self) -> Key {
        Key::Message(self.message)
    }

    pub fn link(&self) -> Key {
        Key::Link(self.link)
    }

    fn of(source: &Source, flight: &Flight, count: usize, has_label: bool) -> Packet {
        let Source { run, scene, language, .. } = *source;
        let message = run.trace.message(flight.message);
        let name = message.name;
        let route = source.routes.between(name.from, name.to);
        let micros = |at: Instant| at.as_micros() as f64;

        let wall = links::crossing(source, &route, name.from, name.to);
        let fault = fault_of(source, flight);
        let is_late = flight.ends.map_or(wall.is_some() || fault.is_some(), |ends| ends > message.due);
        let is_in_inbox = scene.nodes.get(name.to.index()).is_some_and(|node| node.status == Status::Paused);
        let is_receiver_down = scene.nodes.get(name.to.index()).is_some_and(|node| node.status == Status::Down);
        let (stops_at, lost_at) = match flight.loss {
            Some(Loss::Dropped) => (WAITS_AT, Some(0.0)),
            Some(Loss::Partitioned) if wall.is_some() => (wall.unwrap_or(WAITS_AT), wall),
            _ if is_late && (wall.is_some() || !is_in_inbox) => (wall.unwrap_or(WAITS_AT), None),
            loss => (1.0, loss.filter(|_| is_receiver_down).and(Some(UNDELIVERABLE_AT))),
        };

        let words = if has_label { wordings(source, flight, &route, count) } else { Vec::new() };
        let words: &[&str] = &words.iter().map(|words| words.in_language(language)).collect::<Vec<_>>();
        let class = if fault.is_some() { "delayed" } else { class(flight, message.payload.tone()) };
        let [from, to] = [name.from, name.to].map(|node| run.topology.display_name(node));
        let label = &flight.label.long;
        Packet {
            message: flight.message,
            link: links::between(name.from, name.to),
            route,
            field: source.field,
            sent: micros(flight.sent),
            trip: (micros(message.due) - micros(flight.sent)).max(1.0),
            stops_at,
            arrives: flight.ends.filter(|_| flight.loss.is_none()).map(micros),
            look: Look::of(words, class, Some(route.direction())),
            lost: lost_at.map(|share| (share, Look::of(words, "dropped", None))),
            description: say!("{from} → {to}: {label}", "{from:#} → {to:#}：{}", label.zh).in_language(language).into(),
        }
    }

    /// How far it has come, and how it looks there.
    fn progress(&self, now: f64) -> (f64, &Look) {
        let flown = (now - self.sent) / self.trip;
        let approach = self.arrives.map_or(0.0, |arrives| 1.0 - (arrives - now) / self.trip);
        let lost = self.lost.as_ref().filter(|(from, _)| flown >= *from);
        (flown.min(self.stops_at).max(approach).clamp(0.0, 1.0), lost.map_or(&self.look, |(_, look)| look))
    }
}

/// The latest fault that hits it.
fn fault_of<'a>(source: &Source<'a>, flight: &Flight) -> Option<&'a Fault> {
    let name = source.run.trace.message(flight.message).name;
    source.run.scenario.faults.iter().rfind(|fault| fault.message() == Some(name))
}

fn class(flight: &Flight, tone: Tone) -> &'static str {
    match tone {
        _ if flight.label.is_routine => "routine",
        Tone::Request => "asks",
        Tone::Reply => "responds",
        Tone::Decision(Outcome::Commit) => "commits",
        Tone::Decision(Outcome::Abort) => "aborts",
    }
}

/// The longest first.
fn wordings(source: &Source, flight: &Flight, route: &Route, count: usize) -> Vec<Text> {
    let Text { en, zh } = &flight.label.short;
    let room = (0.7 * (route.at(1.0) - route.at(0.0)).x.abs()).clamp(LABEL_PX.0, LABEL_PX.1);
    let fits = Style::KEY.width(flight.label.long.in_language(source.language)) <= room;
    let full = match fault_of(source, flight) {
        Some(Fault::Delay { .. }) => say!("{en} (delayed)", "{zh}（延迟）"),
        Some(Fault::Duplicate { .. }) => say!("{en} (duplicated)", "{zh}（重复）"),
        _ if count > 1 => say!("{en} ×{count}", "{zh} ×{count}"),
        _ if fits && !flight.label.is_routine => flight.label.long.clone(),
        _ => flight.label.short.clone(),
    };

    let mut all = vec![full, flight.label.short.clone()];
    all.dedup();
    all
}

impl Look {
    /// It has an arrowhead in its direction. Without one it is lost, and has a cross.
    fn of(words: &[&str], class: &str, direction: Option<Point>) -> Look {
        let plate = |size: (f64, f64), sign_x: f64| {
            let mut text = String::new();
            svg::rect(&mut text, &format!("packet {class}"), Area::around(ORIGIN, size), size.1 / 2.0);
            svg::path(&mut text, &format!("packet {class}"), sign(Point { x: sign_x, y: 0.0 }, direction));
            text
        };

        let labels = words.iter().map(|words| {
            let style = Style { class: &format!("label packet {class}"), ..Style::NAME_ABOVE };
            let words_px = style.width(words).min(LABEL_PX.1);
            let width = words_px + DOT_PX + 10.0;
            let side = if direction.is_some_and(|direction| direction.x < -0.1) { -1.0 } else { 1.0 };

            let mut label = plate((width, HEIGHT_PX), side * (width - HEIGHT_PX) / 2.0);
            style.write(&mut label, (-side * 5.0, 4.2), words, words_px);
            (Markup::leaves(&label), width)
        });
        Look { labels: labels.collect(), dot: Markup::leaves(&plate((DOT_PX, DOT_PX), 0.0)) }
    }
}

fn sign(centre: Point, direction: Option<Point>) -> Path {
    let mut path = Path::default();
    match direction {
        Some(ahead) => {
            let tip = centre + ahead * 4.0;
            let [left, right] = [3.2, -3.2].map(|aside| centre + ahead * 0.6 + ahead.normal() * aside);
            path.stroke((centre - ahead * 4.5).pair(), tip.pair());
            path.stroke(left.pair(), tip.pair()).line(right.x, right.y);
        }
        None => links::cross(&mut path, centre, 3.5),
    }
    path
}
