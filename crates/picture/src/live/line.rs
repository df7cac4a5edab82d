//! A lock's queue as the stage. The service is the band, each client stands below its entry, and a store is below them.

use super::layout::{self, Card, Layout, Shape, Slot};
use super::links::{self, Link};
use super::system::System;
use super::{Key, Source, Sprite};
use crate::card::{Form, Posture};
use crate::flow::{Area, Point};
use crate::panel::Kind;
use crate::panel::canvas::Canvas;
use crate::panel::queue::{self, Line, Sheet, queue_in};
use faultline_figure::ShownRun;
use faultline_protocol::card::Icon;
use faultline_scenario::run::Scene;
use faultline_sim::show::Lease;
use faultline_sim::trace::NodeId;

/// How much a store shows, as an index into `Detail::ALL`.
const DETAIL: usize = 1;
const STORE_PX: f64 = 172.0;
/// Above a store, for the messages to it.
const STORE_GAP_PX: f64 = 26.0;
/// From this width on, a store is beside the clients.
const BESIDE_PX_MIN: f64 = 760.0;
/// The items of the tiles and of the states come after those of the clients' nodes.
const ITEMS: u32 = 256;

pub(super) struct QueueStage {
    area: Area,
    service: NodeId,
    /// Of the service and the store, if they are shown.
    slots: Vec<Slot>,
    hidden: Vec<NodeId>,
    latest: Option<(Line, Sheet)>,
}

/// The lock service and the store that the lock protects, if the run has no other nodes but clients.
fn servers(system: &System) -> Option<(NodeId, Option<NodeId>)> {
    let nodes = system.icons.iter().zip((0..=u8::MAX).map(NodeId));
    match nodes.filter(|(icon, _)| **icon != Icon::Client).collect::<Vec<_>>()[..] {
        [(_, service)] => Some((service, None)),
        [(_, service), (Icon::Database, store)] => Some((service, Some(store))),
        _ => None,
    }
}

impl QueueStage {
    /// `None` for a service of several nodes, and where an author has placed the nodes or hidden the service.
    pub fn of(run: &ShownRun, system: &System, field: Area, hidden: &[NodeId]) -> Option<QueueStage> {
        let has_grid = run.composition().authored.is_some_and(|authored| authored.has_grid);
        let (service, store) = servers(system).filter(|(service, _)| !has_grid && !hidden.contains(service))?;

        let mut area = field;
        let mut slots = vec![Slot::UNPLACED; system.icons.len()];
        if let Some(store) = store.filter(|store| !hidden.contains(store)) {
            let height = Form::Cylinder.height(system.contents_px(store, DETAIL));
            let shape = Shape::Card(Card { form: Form::Cylinder, width: STORE_PX, height, columns: 1, queue_px: 0.0 });
            let centre = if field.width >= BESIDE_PX_MIN {
                area.width -= STORE_PX + 30.0;
                Point { x: field.width - STORE_PX / 2.0 - 10.0, y: field.height - height / 2.0 - 10.0 }
            } else {
                area.height -= height + STORE_GAP_PX + 4.0;
                Point { x: field.middle().x, y: field.height - height / 2.0 - 4.0 }
            };
            slots[store.index()] = Slot { centre, shape };
        }
        Some(QueueStage { area, service, slots, hidden: hidden.to_vec(), latest: None })
    }

    /// The height of a composed figure, of which this one has `height`.
    pub fn wanted_height(&self, height: f64) -> f64 {
        height - self.area.height + queue::HEIGHT_PX
    }

    pub fn fits(&self) -> bool {
        self.latest.as_ref().is_none_or(|(_, sheet)| sheet.is_legible())
    }

    /// The nodes' places in a scene.
    pub fn follow(&mut self, run: &ShownRun, scene: &Scene) -> Layout {
        if let Some(queue) = queue_in(scene) {
            let mut line = Line::of_lock(run, queue, Kind::Queue, scene);
            line.hide(&self.hidden);
            let sheet = Sheet::of(self.area, &line);
            self.latest = Some((line, sheet));
        }

        let mut slots = self.slots.clone();
        if let Some((line, sheet)) = &self.latest {
            let shape = Shape::Band { size: (sheet.band.width, sheet.band.height) };
            slots[self.service.index()] = Slot { centre: sheet.band.middle(), shape };
            for (index, place) in sheet.places(line) {
                let shape = Shape::Client { text: (sheet.pitch + 2.0, layout::CLIENT_NAME_PX), is_beside: false };
                if let Some(node) = place.node {
                    slots[node.index()] = Slot { centre: sheet.client(index), shape };
                }
            }
        }
        Layout { slots, detail: DETAIL, walls: Vec::new(), axis: None }
    }

    pub fn line(&self) -> Option<&Line> {
        self.latest.as_ref().map(|(line, _)| line)
    }

    pub fn posture(&self, node: NodeId) -> Option<Posture> {
        let (line, _) = self.latest.as_ref()?;
        Some(line.places.iter().find(|place| place.node == Some(node))?.posture())
    }

    /// The link from each client to the service.
    pub fn stems(&self) -> impl Iterator<Item = Link> {
        let places = self.latest.iter().flat_map(|(line, _)| &line.places);
        places.filter_map(|place| Some(links::between(place.node?, self.service)))
    }

    /// Where a client's state is written.
    pub fn states(&self) -> Vec<Area> {
        let Some((line, sheet)) = &self.latest else { return Vec::new() };
        sheet.places(line).filter(|(_, place)| place.state.is_some()).map(|(index, _)| sheet.state(index)).collect()
    }

    /// The holder's lease: the service, the centre of its tile, and its bar there.
    pub fn lease(&self) -> Option<(NodeId, Point, Area, Lease)> {
        let (line, sheet) = self.latest.as_ref()?;
        let (index, lease) = sheet.places(line).find_map(|(index, place)| Some((index, place.lease?)))?;
        Some((self.service, sheet.tile(index).middle(), sheet.lease_track(), lease))
    }

    pub fn draw(&self, source: &Source) -> Vec<Sprite> {
        self.latest.as_ref().map_or_else(Vec::new, |(line, sheet)| sprites(source, line, sheet, true))
    }
}

/// Each tile is a sprite of its own, so that it moves up the queue.
pub(super) fn sprites(source: &Source, line: &Line, sheet: &Sheet, has_clients: bool) -> Vec<Sprite> {
    let mut canvas = Canvas::new(source.run, source.language);
    let mut items = Vec::new();
    sheet.draw_ground(&mut canvas, line);
    for (index, place) in sheet.places(line) {
        let id = place.node.map_or(ITEMS + index as u32, |node| node.0.into());
        items.push(Sprite::new(Key::Item(id), sheet.tile(index).middle(), &sheet.draw_tile(&mut canvas, place)));
        if has_clients && place.node.is_some() {
            items.push(Sprite::new(
                Key::Item(2 * ITEMS + id),
                sheet.client(index),
                &sheet.draw_state(&mut canvas, place),
            ));
        }
    }

    let description = Some(canvas.description.join(", ").into());
    let ground = Sprite { description, ..Sprite::new(Key::Subject, Point::ORIGIN, &canvas.svg) };
    [ground].into_iter().chain(items.into_iter().filter(|item| !item.svg.is_empty())).collect()
}
