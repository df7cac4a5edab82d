//! The hash ring as the stage: its servers stand around it, and the node that routes the requests is in its centre. Under
//! an algorithm without a ring, each key sits by its server.

use super::geometry::ORIGIN;
use super::layout::{self, Card, Layout, OWNER_RADIUS_PX, Shape, Slot};
use super::{Key, Source, Sprite};
use crate::card::Form;
use crate::contents::Detail;
use crate::flow::{Area, Point};
use crate::panel::canvas::Canvas;
use crate::panel::ring::{Circle, KEY_RADIUS_PX, KEYS_MAX, Placed, angle, colour, dot, holding, spread};
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use faultline_figure::ShownRun;
use faultline_protocol::card::{Icon, literal};
use faultline_protocol::placement::{self, Keys, Placement};
use faultline_scenario::run::Scene;
use faultline_sim::show::{HashRing, Owner, Panel};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::{Text, say};
use std::f64::consts::TAU;

const CARD: Shape =
    Shape::Card(Card { form: Form::Router, width: 96.0, height: Form::Router.height(0.0), columns: 1, queue_px: 0.0 });
const CLIENT: Shape = Shape::Client { text: (64.0, layout::CLIENT_NAME_PX), is_beside: false };
/// The height of a client with its status, and of the tally's headline.
const HEADER_PX: f64 = 66.0;
/// The distance from the ring to a server's centre.
const OWNER_OFFSET_PX: f64 = OWNER_RADIUS_PX + 11.0;
/// A smaller ring's keys would touch the card in its centre.
const RADIUS_PX_MIN: f64 = 91.0;
/// The widths of the columns beside the ring, and the least of a picture that has them. A narrower one has a row above it.
const CLIENTS_PX: f64 = 116.0;
const TALLY_PX: f64 = 190.0;
const COLUMNS_PX_MIN: f64 = 620.0;
const BRIEF_TALLY_PX: f64 = 32.0;
const KEY_PITCH_PX: f64 = 2.0 * KEY_RADIUS_PX + 3.0;
const BAR_PITCH_PX: f64 = 24.0;

/// What a server's disc shows. It has no colour while it is not on the ring.
pub(super) struct Share {
    pub colour: Option<String>,
    /// Its share of the ring, or else of the keys.
    pub words: Text,
}

pub(super) struct Ring {
    centre: Point,
    radius: f64,
    tally: Area,
    slots: Vec<Slot>,
    keys: Keys,
    /// Placing the keys can take longer than a frame, so it is done only when the owners change.
    latest: Option<(HashRing, Placement, Vec<Sprite>)>,
    /// The latest key that was looked up since then, and when.
    lookup: Option<(usize, EventIndex)>,
}

fn ring_in(scene: &Scene) -> Option<&HashRing> {
    scene.panels.iter().find_map(|panel| if let Panel::Ring(ring) = panel { Some(ring) } else { None })
}

/// The servers that have keys, or may get some. The ring needs them, whatever its author has hidden.
pub(super) fn members(scene: &Scene) -> impl Iterator<Item = NodeId> {
    ring_in(scene).into_iter().flat_map(|ring| &ring.owners).filter(|owner| owner.available).map(|owner| owner.node)
}

/// The height at which a ring of this width is large, but leaves room for a post's text.
pub(super) fn height(width: f64) -> f64 {
    if width >= COLUMNS_PX_MIN { 360.0 } else { width.clamp(320.0, 380.0) + BRIEF_TALLY_PX }
}

impl Ring {
    pub fn of(run: &ShownRun, scene: &Scene, field: Area, hidden: &[NodeId]) -> Option<Ring> {
        let owners = ring_in(scene)?;
        let is_owner = |node: &usize| owners.owners.iter().any(|owner| owner.node.index() == *node);
        let mut others: Vec<usize> = (0..run.topology.nodes.len()).filter(|node| !is_owner(node)).collect();
        let router = others.iter().position(|node| scene.cards.get(*node).is_some_and(|it| it.icon != Icon::Client))?;
        others.remove(router);
        others.retain(|node| !hidden.contains(&NodeId(*node as u8)));

        let has_columns = field.width >= COLUMNS_PX_MIN;
        let [clients, square, tally] = divide(field, has_columns, others.len());
        let centre = square.middle();
        let radius = square.width.min(square.height) / 2.0 - OWNER_OFFSET_PX - OWNER_RADIUS_PX - 3.0;

        let mut slots = vec![Slot { centre, shape: CARD }; run.topology.nodes.len()];
        let pitch = if has_columns { Point { x: 0.0, y: HEADER_PX + 16.0 } } else { Point { x: CLIENTS_PX, y: 0.0 } };
        for (index, node) in others.iter().enumerate() {
            let middle = clients.middle() + pitch * (index as f64 - (others.len() as f64 - 1.0) / 2.0);
            let shape = if scene.cards.get(*node).is_some_and(|it| it.icon == Icon::Client) { CLIENT } else { CARD };
            slots[*node] = Slot { centre: middle - shape.extent().middle(), shape };
        }

        let orbit = radius.max(1.0) + OWNER_OFFSET_PX;
        for (node, angle) in angles(run, owners, (2.0 * OWNER_RADIUS_PX + 4.0) / orbit)? {
            *slots.get_mut(node.index())? =
                Slot { centre: centre + Point::on_dial(angle) * orbit, shape: Shape::Owner };
        }

        for node in hidden {
            *slots.get_mut(node.index())? = Slot::UNPLACED;
        }

        let keys = (run.scenario.protocol.hashing()?.keys)(&run.scenario.values);
        Some(Ring { centre, radius, tally, slots, keys, latest: None, lookup: None })
    }

    /// `None` if the picture is too small.
    pub fn layout(&self) -> Option<Layout> {
        let fits = self.radius >= RADIUS_PX_MIN && self.tally.width >= 0.8 * TALLY_PX && layout::are_apart(&self.slots);
        fits.then(|| Layout { slots: self.slots.clone(), detail: Detail::ALL.len() - 1, walls: Vec::new(), axis: None })
    }

    pub(crate) fn share_of(&self, node: NodeId) -> Option<Share> {
        let (ring, placement, _) = self.latest.as_ref()?;
        let (index, owner) = ring.owners.iter().enumerate().find(|(_, owner)| owner.node == node)?;
        let share = placement.shares.get(index)?;
        let has_arcs = !placement.arcs.is_empty() && !owner.full;
        let words = if has_arcs {
            literal(format_args!("{}%", (share.millionths + 5_000) / 10_000))
        } else {
            holding(owner, share.keys)
        };
        Some(Share { colour: owner.available.then(|| colour(index)), words })
    }

    pub fn draw(&mut self, source: &Source) -> Vec<Sprite> {
        let scenario = &source.run.scenario;
        let known = self.latest.take();
        let Some((ring, hashing)) = ring_in(source.scene).zip(scenario.protocol.hashing()) else { return Vec::new() };

        let (ring, placement, still) = known.filter(|(known, ..)| known == ring).unwrap_or_else(|| {
            let placement = (hashing.place)(&scenario.values, ring, &self.keys);
            let still = self.placement(source, Placed { ring, keys: &self.keys, placement: &placement });
            self.lookup = None;
            (ring.clone(), placement, still)
        });

        let placed = Placed { ring: &ring, keys: &self.keys, placement: &placement };
        let event = source.scene.event;
        self.lookup = lookup(source, placed).map(|key| (key, event)).or(self.lookup.filter(|(_, at)| *at <= event));

        let mut sprites = still.clone();
        if let Some((key, _)) = self.lookup {
            sprites.push(Sprite::new(Key::Item(u32::MAX), ORIGIN, &self.circle().lookup(placed, key)));
        }
        self.latest = Some((ring, placement, still));
        sprites
    }

    fn circle(&self) -> Circle {
        Circle::untagged(self.centre.x, self.centre.y, self.radius)
    }

    fn placement(&self, source: &Source, placed: Placed) -> Vec<Sprite> {
        let mut canvas = Canvas::new(source.run, source.language);
        let has_ring = !placed.placement.arcs.is_empty();
        if has_ring {
            canvas.svg = self.circle().draw(source.run, placed);
            self.stems(&mut canvas.svg, placed);
        }
        self.tally(&mut canvas, placed);

        let description = Some(canvas.description.join(", ").into());
        let mut sprites = vec![Sprite { description, ..Sprite::new(Key::Subject, ORIGIN, &canvas.svg) }];
        if !has_ring && placed.placement.now.len() <= KEYS_MAX {
            sprites.extend((0..placed.placement.now.len()).filter_map(|key| self.key_by_owner(placed, key)));
        }
        sprites
    }

    /// Joins each server that has one point to that point.
    fn stems(&self, text: &mut String, Placed { ring, placement, .. }: Placed) {
        for arc in &placement.arcs {
            let index = usize::from(arc.owner);
            let Some(owner) = ring.owners.get(index) else { continue };
            if placement.shares.get(index).is_none_or(|share| share.points != 1) {
                continue;
            }

            let point = self.centre + Point::on_dial(angle(arc.until)) * self.radius;
            let mut stem = Path::default();
            stem.stroke(point.pair(), self.slots[owner.node.index()].centre.pair());
            svg::path(text, &format!("series {}", colour(index)), stem);
            svg::rect(text, &format!("point {}", colour(index)), Area::around(point, (17.0, 17.0)), 8.5);
        }
    }

    fn key_by_owner(&self, Placed { ring, placement, .. }: Placed, key: usize) -> Option<Sprite> {
        const PER_ROW: usize = 4;
        let owner = placement.now[key]?;
        let rank = placement.now[..key].iter().filter(|other| **other == Some(owner)).count();
        let count = placement.shares.get(usize::from(owner))?.keys as usize;
        let outward = (self.slots[ring.owners.get(usize::from(owner))?.node.index()].centre - self.centre).unit();

        let aside = ((rank % PER_ROW) as f64 - (count.min(PER_ROW) as f64 - 1.0) / 2.0) * KEY_PITCH_PX;
        let distance = self.radius - 4.0 - (rank / PER_ROW) as f64 * KEY_PITCH_PX;
        let mut text = String::new();
        dot(&mut text, placement, key, (0.0, 0.0), KEY_RADIUS_PX);
        Some(Sprite::new(Key::Item(key as u32), self.centre + outward * distance + outward.normal() * aside, &text))
    }

    /// How many keys the last change has moved and, if there is room, each server's share as a bar, with its keys before and after it.
    fn tally(&self, canvas: &mut Canvas, placed: Placed) {
        let Area { x, y, width, height } = self.tally;
        let (number, words) = headline(canvas, placed);
        if height <= BRIEF_TALLY_PX {
            let right = x + width - 8.0;
            canvas.say(Style { class: "caption end", size: 16.0 * BOLD }, (right, y + 15.0), &number, width - 8.0);
            return canvas.say(Style { class: "key small end", ..Style::KEY }, (right, y + 30.0), &words, width - 8.0);
        }

        let bars_px = placed.ring.owners.len() as f64 * BAR_PITCH_PX;
        let has_bars = bars_px + HEADER_PX <= height;
        let top = y + (height - HEADER_PX - if has_bars { bars_px } else { 0.0 }) / 2.0;
        canvas.say(Style { class: "tally", size: 22.0 * BOLD }, (x, top + 26.0), &number, width - 8.0);
        canvas.say(Style::KEY, (x, top + 45.0), &words, width - 8.0);
        if has_bars {
            bars(canvas, Point { x, y: top + HEADER_PX + 6.0 }, placed);
        }
    }
}

/// The rooms for the clients, the ring and the tally.
fn divide(field: Area, has_columns: bool, clients: usize) -> [Area; 3] {
    if has_columns {
        let left = if clients == 0 { 0.0 } else { CLIENTS_PX };
        let side = (field.width - left - TALLY_PX).min(1.25 * field.height);
        let x = (field.width - side - TALLY_PX + left) / 2.0;
        return [(x - left, left), (x, side), (x + side, TALLY_PX)].map(|(x, width)| Area { x, width, ..field });
    }

    let row = Area { width: clients as f64 * CLIENTS_PX, height: HEADER_PX + 12.0, ..field };
    // The clients fit into the corner beside the ring, so only the tally takes height from it, and less in a wide picture.
    let top = if field.width > field.height + CLIENTS_PX { BRIEF_TALLY_PX / 2.0 } else { BRIEF_TALLY_PX };
    let square = Area { y: top, height: field.height - top, ..field };
    [row, square, Area { x: row.width, width: field.width - row.width, height: BRIEF_TALLY_PX, ..row }]
}

/// Each server is at its point, also before it joins, and at least `gap` from the next. Servers with several points or none
/// are evenly spaced.
fn angles(run: &ShownRun, ring: &HashRing, gap: f64) -> Option<Vec<(NodeId, f64)>> {
    let owners = ring.owners.iter().map(|owner| Owner { available: true, ..*owner }).collect();
    let complete = HashRing { owners, changed: false, title: Text::NONE };
    let mut arcs = (run.scenario.protocol.hashing()?.place)(&run.scenario.values, &complete, &Keys::default()).arcs;
    sort_by_key(&mut arcs, |arc| arc.until);

    let count = ring.owners.len();
    if arcs.len() != count || (0..count).any(|owner| arcs.iter().all(|arc| usize::from(arc.owner) != owner)) {
        return Some(
            ring.owners.iter().enumerate().map(|(index, it)| (it.node, TAU * index as f64 / count as f64)).collect(),
        );
    }
    let spread = spread(arcs.iter().map(|arc| angle(arc.until)).collect(), gap);
    Some(arcs.iter().map(|arc| ring.owners[usize::from(arc.owner)].node).zip(spread).collect())
}

/// The key of a request on its way to the key's owner.
fn lookup(source: &Source, Placed { ring, placement, .. }: Placed) -> Option<usize> {
    source.moment.flights.iter().rev().find_map(|flight| {
        let message = source.run.trace.message(flight.message);
        let key = source.run.scenario.protocol.hashed_key(message)? as usize;
        let owner = ring.owners.get(usize::from((*placement.now.get(key)?)?))?;
        (owner.node == message.name.to).then_some(key)
    })
}

fn headline(canvas: &Canvas, Placed { ring, placement, .. }: Placed) -> (Text, Text) {
    let all = placement.now.len();
    let Some(moved) = placement.moved(ring).map(|moved| moved.keys) else {
        let rule = if placement.arcs.is_empty() {
            Text::new("none has moved", "尚无迁移")
        } else {
            Text::new("% is a server's share of the ring", "百分比是各服务器在环上的占比")
        };
        return (say!("{all} keys", "{all} 个 key"), rule);
    };

    let mut sources = (0..all).filter_map(|key| placement.moved_from(key));
    let only = sources.next().filter(|first| sources.all(|other| other == *first));
    let words = match only.and_then(|index| ring.owners.get(usize::from(index))).map(|owner| canvas.name(owner.node)) {
        Some(from) => say!("moved, all from {from}", "发生迁移，都来自{from:#}"),
        None => Text::new("moved", "发生迁移"),
    };
    (say!("{moved} of {all} keys", "{moved} / {all} 个 key"), words)
}

fn bars(canvas: &mut Canvas, Point { x, mut y }: Point, Placed { ring, placement, .. }: Placed) {
    const NAME_PX: f64 = 70.0;
    const BAR_PX: f64 = 50.0;
    // A dozen keys are too few to show how even a ring is.
    let size = |share: &placement::Share| if placement.arcs.is_empty() { share.keys } else { share.millionths };
    let most = placement.shares.iter().map(size).max().unwrap_or(0).max(1);

    for ((owner, share), index) in ring.owners.iter().zip(&placement.shares).zip(0u16..) {
        if !owner.available && !owner.was_available {
            continue;
        }

        let before = placement.before.as_ref().map(|before| before.iter().filter(|it| **it == Some(index)).count());
        let count = match before.filter(|before| *before != share.keys as usize) {
            Some(before) => literal(format_args!("{before} → {}", share.keys)),
            None => holding(owner, share.keys),
        };

        let width = BAR_PX * f64::from(size(share)) / f64::from(most);
        canvas.say(Style::KEY, (x, y + 12.0), &canvas.name(owner.node), NAME_PX - 4.0);
        svg::rect(&mut canvas.svg, &colour(index.into()), Area { x: x + NAME_PX, y, width, height: 15.0 }, 3.0);
        canvas.say(Style::KEY, (x + NAME_PX + width + 5.0, y + 12.0), &count, TALLY_PX - NAME_PX - width - 10.0);
        y += BAR_PITCH_PX;
    }
}
