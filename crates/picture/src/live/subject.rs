//! The run's subject: a strip or a chart below the nodes, or the ring between them. Logs and locks are part of the nodes.

use super::markup::Markup;
use super::ring::{Ring, Share};
use super::{Key, Source, Sprite, chart};
use crate::flow::{Area, Point};
use crate::panel::canvas::Canvas;
use crate::panel::{Kind, Painter, queue};
use crate::path::written;
use crate::svg::{self, Style};
use faultline_figure::ShownRun;
use faultline_scenario::run::Scene;
use faultline_sim::show::{LockState, Panel, Queue};
use faultline_sim::trace::NodeId;

/// It brings a panel's smallest text to 12 px.
const SCALE: f64 = 1.1;

pub(super) enum Subject {
    None,
    Strip(Kind, Area),
    Chart(Area),
    Ring(Box<Ring>),
}

impl Subject {
    /// The subject in a picture of this size, and the room that it leaves to the nodes.
    pub fn of(
        run: &ShownRun,
        scene: &Scene,
        (width, height): (f64, f64),
        is_under_load: bool,
        hidden: &[NodeId],
    ) -> (Subject, Area) {
        let whole = Area { x: 0.0, y: 0.0, width, height };
        // The nodes show a ledger's parts, and who holds a lock.
        match Kind::of(run).filter(|kind| !matches!(kind, Kind::Sum | Kind::Lock)) {
            Some(Kind::Ring) => {
                (Ring::of(run, scene, whole, hidden).map_or(Subject::None, |it| Subject::Ring(Box::new(it))), whole)
            }
            Some(kind) => {
                let strip = SCALE * crate::panel::strip_px(kind, (width / SCALE, height));
                let field = Area { height: height - strip, ..whole };
                (Subject::Strip(kind, Area { y: field.height, height: strip, ..whole }), field)
            }
            None if is_under_load => {
                let field = Area { height: height - chart::HEIGHT_PX, ..whole };
                (Subject::Chart(Area { y: field.height, height: chart::HEIGHT_PX, ..whole }), field)
            }
            None => (Subject::None, whole),
        }
    }

    pub fn draw(&mut self, source: &Source) -> Vec<Sprite> {
        let Source { run, scene, language, .. } = *source;
        let canvas = Canvas { competitors: source.ownership.competitors().to_vec(), ..Canvas::new(run, language) };
        let queue = scene.panels.iter().find_map(|panel| if let Panel::Queue(it) = panel { Some(it) } else { None });

        match (self, queue) {
            (Subject::None, _) => Vec::new(),
            (Subject::Chart(area), _) => Vec::from_iter(source.load.map(|load| chart::draw(source, load, *area))),
            (Subject::Ring(ring), _) => ring.draw(source),
            (Subject::Strip(kind, area), Some(queue)) => lock(canvas, (queue.clone(), *kind), *area, scene),
            (Subject::Strip(kind, area), None) => {
                let drawing = Painter::default().draw_in(run, language, *kind, (inner(*area), 0.0), scene);
                vec![backdrop(*area, &drawing.groups.concat(), &drawing.description)]
            }
        }
    }

    /// A node's part of the ring, as it was last drawn.
    pub(crate) fn share_of(&self, node: NodeId) -> Option<Share> {
        if let Subject::Ring(ring) = self { ring.share_of(node) } else { None }
    }
}

/// Each client's tile is a sprite of its own, so that it moves up the queue.
fn lock(mut canvas: Canvas, (mut queue, kind): (Queue, Kind), area: Area, scene: &Scene) -> Vec<Sprite> {
    // The lease runs down at its node. Here it would stand still between events.
    if let LockState::Held(holder) = &mut queue.lock {
        holder.lease = None;
    }
    let width = inner(area).width - 8.0;
    canvas.say(Style::ID, (8.0, 13.0), &queue::heading(kind).0, width);
    let tiles = queue::row_of_tiles(&mut canvas, (width, 40.0), &queue, scene);

    let mut sprites = vec![backdrop(area, &canvas.svg, &canvas.description.join(", "))];
    for (tile, spare) in tiles.iter().zip(u32::from(u8::MAX) + 1..) {
        let own = tile.node.map(|node| Key::Item(node.0.into())).filter(|key| sprites.iter().all(|it| it.key != *key));
        let at = Point { x: area.x, y: area.y } + Point { x: tile.x + 8.0, y: 18.0 } * SCALE;
        sprites.push(Sprite::of(own.unwrap_or(Key::Item(spare)), at, scaled(&tile.svg)));
    }
    sprites
}

/// An area in the panel's own coordinates.
fn inner(area: Area) -> Area {
    Area { x: 0.0, y: 0.0, width: area.width / SCALE, height: area.height / SCALE }
}

fn scaled(svg: &str) -> Markup {
    Markup::group(&format!("<g transform=\"scale({})\">{svg}</g>", written(SCALE)))
}

fn backdrop(area: Area, contents: &str, description: &str) -> Sprite {
    let mut text = String::new();
    svg::rect(&mut text, "column", inner(area), 0.0);
    let sprite = Sprite::of(Key::Subject, Point { x: area.x, y: area.y }, scaled(&(text + contents)));
    Sprite { description: Some(description.into()), ..sprite }
}
