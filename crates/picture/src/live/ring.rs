//! The hash ring or its buckets as the stage. The servers' discs are their nodes, and any other node stands at the edge.

use super::layout::{self, Card, Layout, Shape, Slot};
use super::markup::Markup;
use super::{Key, Source, Sprite};
use crate::card::Form;
use crate::contents::Detail;
use crate::flow::{Area, Point};
use crate::panel::canvas::Canvas;
use crate::panel::ring::{Cache, Lookup, Server, Sheet, ring_in};
use faultline_figure::ShownRun;
use faultline_figure::composition::ControlKind;
use faultline_protocol::card::Icon;
use faultline_scenario::run::Scene;
use faultline_sim::recorder::Status;
use faultline_sim::show::HashRing;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::Text;

const CARD: Shape =
    Shape::Card(Card { form: Form::Router, width: 96.0, height: Form::Router.height(0.0), columns: 1, queue_px: 0.0 });
const CLIENT: Shape = Shape::Client { text: (64.0, layout::CLIENT_NAME_PX), is_beside: false };
/// The room for a node that is no server. They stand in a column from this width on, and otherwise in a row.
const OTHER_PX: (f64, f64) = (116.0, 84.0);
const COLUMN_PX_MIN: f64 = 620.0;

pub(super) struct Ring {
    area: Area,
    /// Of the nodes that are no servers.
    slots: Vec<Slot>,
    cache: Cache,
    /// With what it was arranged for.
    sheet: Option<(HashRing, Sheet)>,
    /// What the reader has typed, and the sprites that change only with that or with the sheet.
    typed: String,
    still: Option<Vec<Sprite>>,
    /// What those sprites say.
    pub results: Vec<Text>,
    /// The latest request since then, and its event.
    request: Option<(Lookup, EventIndex)>,
}

/// The nodes that are neither servers nor hidden.
fn others(run: &ShownRun, ring: &HashRing, hidden: &[NodeId]) -> Vec<NodeId> {
    let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
    nodes.filter(|node| !hidden.contains(node) && ring.owners.iter().all(|owner| owner.node != *node)).collect()
}

/// The nodes that a picture of a ring hides. It needs its servers, and is itself the picture of their balancer, which
/// therefore comes back only while it has stopped.
pub(super) fn hidden(run: &ShownRun, scene: &Scene) -> Option<Vec<NodeId>> {
    let ring = ring_in(scene)?;
    let mut hidden: Vec<NodeId> = run.composition().hidden.iter().filter_map(|id| run.topology.named(id)).collect();
    hidden.retain(|node| !has_stopped(scene, *node) && ring.owners.iter().all(|owner| owner.node != *node));
    Some(hidden)
}

fn has_stopped(scene: &Scene, node: NodeId) -> bool {
    scene.nodes.get(node.index()).is_some_and(|state| matches!(state.status, Status::Down | Status::Paused))
}

/// The height at which a ring of this width is large, but leaves room for a post's text.
pub(super) fn height(run: &ShownRun, scene: &Scene, width: f64, hidden: &[NodeId]) -> f64 {
    let Some(ring) = ring_in(scene) else { return 0.0 };
    let has_row = width < COLUMN_PX_MIN && !others(run, ring, hidden).is_empty();
    Sheet::height(width, ring.owners.len()) + if has_row { OTHER_PX.1 } else { 0.0 }
}

impl Ring {
    pub fn of(run: &ShownRun, scene: &Scene, field: Area, hidden: &[NodeId]) -> Option<Ring> {
        let others = others(run, ring_in(scene)?, hidden);
        let (area, edge, pitch) = if others.is_empty() {
            (field, field, Point::ORIGIN)
        } else if field.width >= COLUMN_PX_MIN {
            let area = Area { x: OTHER_PX.0, width: field.width - OTHER_PX.0, ..field };
            (area, Area { width: OTHER_PX.0, ..field }, Point { x: 0.0, y: field.height / others.len() as f64 })
        } else {
            let area = Area { y: OTHER_PX.1, height: field.height - OTHER_PX.1, ..field };
            (area, Area { height: OTHER_PX.1, ..field }, Point { x: field.width / others.len() as f64, y: 0.0 })
        };

        let mut slots = vec![Slot::UNPLACED; run.topology.nodes.len()];
        for (index, node) in others.iter().enumerate() {
            let middle = edge.middle() + pitch * (index as f64 - (others.len() as f64 - 1.0) / 2.0);
            let shape =
                if scene.cards.get(node.index()).is_some_and(|it| it.icon == Icon::Client) { CLIENT } else { CARD };
            slots[node.index()] = Slot { centre: middle - shape.extent().middle(), shape };
        }

        let mut controls = run.composition().controls.iter();
        let typed = controls.find_map(|it| if let ControlKind::Key(key) = &it.kind { Some(key.clone()) } else { None });
        let typed = typed.unwrap_or_default();
        Some(Ring {
            area,
            slots,
            cache: Cache::default(),
            sheet: None,
            typed,
            still: None,
            results: Vec::new(),
            request: None,
        })
    }

    /// Whether it has room for all its servers at once.
    pub fn fits(&mut self, run: &ShownRun, scene: &Scene) -> bool {
        let Some(placed) = ring_in(scene).and_then(|ring| self.cache.place(run, ring)) else { return true };
        Sheet::fits(self.area, placed) && layout::are_apart(&self.slots)
    }

    /// The nodes' places in a scene. While the balancer is down, they stay where they were.
    pub fn follow(&mut self, run: &ShownRun, scene: &Scene) -> Layout {
        if let Some(ring) = ring_in(scene)
            && self.sheet.as_ref().is_none_or(|(known, _)| known != ring)
            && let Some(placed) = self.cache.place(run, ring)
        {
            self.sheet = Some((ring.clone(), Sheet::of(self.area, placed)));
            self.still = None;
            self.request = None;
        }

        let mut slots = self.slots.clone();
        if let Some((ring, sheet)) = &self.sheet {
            for &(index, centre) in &sheet.discs {
                slots[ring.owners[index].node.index()] = Slot { centre, shape: Shape::Owner };
            }
        }
        Layout { slots, detail: Detail::ALL.len() - 1, walls: Vec::new(), axis: None }
    }

    /// Returns whether that changes the picture.
    pub fn look_up(&mut self, key: &str) -> bool {
        if self.typed == key {
            return false;
        }
        key.clone_into(&mut self.typed);
        self.still = None;
        true
    }

    pub fn server(&self, node: NodeId) -> Option<Server> {
        let (ring, _) = self.sheet.as_ref()?;
        Some(Server::of(ring, ring.owners.iter().position(|owner| owner.node == node)?))
    }

    pub fn draw(&mut self, source: &Source) -> Vec<Sprite> {
        let Source { run, scene, language, .. } = *source;
        let Some((ring, sheet)) = self.sheet.as_ref().filter(|_| ring_in(scene).is_some()) else {
            return Vec::new();
        };
        let Some(placed) = self.cache.place(run, ring) else { return Vec::new() };

        // A new key has a new sprite, so that its walk starts again.
        let overlay = |lookup: &Lookup, id: u32| {
            let mut canvas = Canvas::new(run, language);
            sheet.draw_lookup(&mut canvas, placed, lookup);
            Sprite::of(Key::Item(id | 1 << 31), Point::ORIGIN, Markup::group(&format!("<g>{}</g>", canvas.svg)))
        };

        let mut sprites = self
            .still
            .get_or_insert_with(|| {
                let typed = Lookup::typed(run, ring, self.typed.trim());
                let mut canvas = Canvas::new(run, language);
                sheet.draw(&mut canvas, placed, typed.as_ref());
                self.results = Sheet::results(&canvas, placed, typed.as_ref());
                let description = Some(canvas.description.join(", ").into());
                let mut sprites = vec![Sprite { description, ..Sprite::new(Key::Subject, Point::ORIGIN, &canvas.svg) }];

                if typed.is_none() || !sheet.has_ring() {
                    let keys = sheet.keys(&mut canvas, placed).into_iter();
                    sprites.extend(keys.map(|(key, at, chip)| Sprite::new(Key::Item(key as u32), at, &chip)));
                }
                let id = self.typed.bytes().fold(0u32, |id, byte| id.wrapping_mul(31).wrapping_add(byte.into()));
                sprites.extend(typed.map(|lookup| overlay(&lookup, id)));
                sprites
            })
            .clone();

        let mut flights = source.flights.iter().rev();
        let request = flights.find_map(|flight| Lookup::of_message(run, placed, flight.message));
        let earlier = self.request.take().filter(|(_, at)| *at <= scene.event);
        self.request = request.map(|lookup| (lookup, scene.event)).or(earlier);
        sprites.extend(self.request.iter().filter(|_| self.typed.is_empty()).map(|(lookup, _)| overlay(lookup, 0)));
        sprites
    }
}
