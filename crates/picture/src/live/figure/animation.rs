//! A figure's frames, as placements of drawings that are each stored once.

use super::arcs;
use super::text::Block;
use super::{Figure, Side};
use crate::flow::{Area, Point};
use crate::live::countdown::Arc;
use crate::live::{Key, Sprite, Stage};
use std::collections::BTreeMap;

pub const FRAME_MS: f64 = 50.0;
/// Each length of a lease's bar is a drawing, so it changes only at events and after this many frames.
const COUNTDOWN_FRAMES: usize = 8;
/// The share of its remaining distance that a waiter or a key moves in a frame.
const GLIDE: f64 = 0.4;
/// How far a node's status and log reach beyond its body.
const OVERHANG_PX: f64 = 40.0;
/// The room for a countdown, and for a tile or a key, around its position.
const COUNTDOWN: Area = Area { x: -155.0, y: -110.0, width: 310.0, height: 220.0 };
const ITEM: Area = Area { x: -100.0, y: -60.0, width: 360.0, height: 120.0 };

pub struct Animation<'a> {
    pub(super) figure: &'a Figure<'a>,
    pub(super) height: f64,
    pub(super) drawings: Vec<Drawing>,
    pub(super) frames: Vec<Vec<Placement>>,
    /// The index of each drawing, by its SVG.
    indices: BTreeMap<String, usize>,
}

pub(super) struct Drawing {
    pub svg: String,
    /// It draws nothing outside this area around its position.
    pub extent: Area,
    /// Of the sprite that first used it. Text has none.
    pub key: Option<Key>,
}

/// A drawing in a frame.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Placement {
    pub drawing: usize,
    pub at: Point,
    pub(super) key: Option<Key>,
    /// False in the second run of a pair, whose sprites have the same keys.
    pub(super) is_own: bool,
    /// How much of a timer's circle is left. For other drawings it is 1.
    pub(super) share: f64,
}

impl Placement {
    /// Whether the drawing is visible at this offset from its position.
    pub fn reveals(&self, offset: Point) -> bool {
        self.share >= 1.0 || arcs::turns(offset) < self.share
    }
}

impl<'a> Animation<'a> {
    /// One frame for each of these positions, which must be in ascending order.
    pub fn of(figure: &'a Figure<'a>, positions_ms: &[f64]) -> Animation<'a> {
        let mut animation =
            Animation { figure, height: 0.0, drawings: Vec::new(), frames: Vec::new(), indices: BTreeMap::new() };
        let header = Block::header(figure);
        let (sides, bottom) = figure.sides(header.height);
        let title = animation.place_text(header, Point::ORIGIN);
        animation.frames = vec![vec![title]; positions_ms.len()];

        for mut side in sides {
            animation.add(&mut side, positions_ms, bottom);
        }
        animation
    }

    /// Adds one picture with its text to every frame.
    fn add(&mut self, side: &mut Side, positions_ms: &[f64], bottom: f64) {
        let figure = self.figure;
        let run = side.run;
        let state_at = |position_ms: f64| {
            let now = figure.instant_at(position_ms);
            let stops = figure.played.map_or(0, |played| played.stops.partition_point(|stop| stop.at <= now));
            (run.trace.event_at(now), stops)
        };

        let mut frames: Vec<Vec<Placement>> = Vec::new();
        for positions_ms in positions_ms.chunk_by(|one, next| state_at(*one) == state_at(*next)) {
            let event = state_at(positions_ms[0]).0;
            let now = figure.instant_at(positions_ms[0]);
            let (shot, moment) = side.shot(figure, event, now);
            let blocks = Block::around(figure, side, (event, now), &moment, bottom);
            let texts: Vec<Placement> = blocks.into_iter().map(|(block, at)| self.place_text(block, at)).collect();

            for positions_ms in positions_ms.chunks(COUNTDOWN_FRAMES) {
                let first = shot.frame(figure.pace.micros_at(positions_ms[0]));
                for position_ms in positions_ms {
                    let mut frame = texts.clone();
                    let now_micros = figure.pace.micros_at(*position_ms);
                    for sprite in shot.frame(now_micros).into_iter().filter(|sprite| !sprite.svg.is_empty()) {
                        let held = first.iter().find(|it| matches!(it.key, Key::TimeLeft(_)) && it.key == sprite.key);
                        let arcs = shot.dials.iter().map(|dial| dial.arc(now_micros));
                        match sprite.key {
                            Key::Arcs => frame.extend(arcs.map(|arc| self.place_arc(&arc, side))),
                            _ => frame.push(self.place_sprite(held.unwrap_or(&sprite), side, frames.last())),
                        }
                    }
                    frames.push(frame);
                }
            }
        }

        for (all, own) in self.frames.iter_mut().zip(frames) {
            all.extend(own);
        }
    }

    fn place_text(&mut self, Block { svg, height }: Block, at: Point) -> Placement {
        self.height = self.height.max(at.y + height);
        let extent = Area { x: 0.0, y: 0.0, width: self.figure.width - at.x, height };
        self.place(Drawing { svg, extent, key: None }, at)
    }

    fn place_sprite(&mut self, sprite: &Sprite, side: &Side, previous: Option<&Vec<Placement>>) -> Placement {
        let stage = &side.stage;
        let drawing = Drawing { svg: sprite.svg.to_string(), extent: extent(sprite, stage), key: Some(sprite.key) };
        let at = glided(previous, sprite.key, sprite.at * stage.zoom + side.corner());
        Placement { is_own: side.is_own, ..self.place(drawing.zoomed(stage.zoom), at) }
    }

    fn place_arc(&mut self, arc: &Arc, side: &Side) -> Placement {
        let extent = Area::around(Point::ORIGIN, (8.0, 8.0)).grown(arc.radius);
        let circle = Drawing { svg: arc.circle(), extent, key: Some(Key::Arcs) };
        let at = arc.centre * side.stage.zoom + side.corner();
        Placement { share: arc.share, ..self.place(circle.zoomed(side.stage.zoom), at) }
    }

    fn place(&mut self, drawing: Drawing, at: Point) -> Placement {
        let key = drawing.key;
        let index = *self.indices.entry(drawing.svg.clone()).or_insert(self.drawings.len());
        if index == self.drawings.len() {
            self.drawings.push(drawing);
        }
        Placement { drawing: index, at, key, is_own: true, share: 1.0 }
    }
}

/// An item of the subject takes a few frames to reach its new position.
fn glided(previous: Option<&Vec<Placement>>, key: Key, target: Point) -> Point {
    if !matches!(key, Key::Item(_) | Key::Queued(..)) {
        return target;
    }

    match previous.and_then(|frame| frame.iter().find(|it| it.key == Some(key))) {
        Some(from) if (target - from.at).length() > 2.0 => from.at.towards(target, GLIDE),
        _ => target,
    }
}

impl Drawing {
    fn zoomed(self, zoom: f64) -> Drawing {
        if zoom == 1.0 {
            return self;
        }

        let extent = Area::around(self.extent.middle() * zoom, (self.extent.width * zoom, self.extent.height * zoom));
        Drawing { svg: format!("<g transform=\"scale({zoom:.3})\">{}</g>", self.svg), extent, ..self }
    }
}

fn extent(sprite: &Sprite, stage: &Stage) -> Area {
    let body = sprite.bounds.map(|bounds| Area::around(bounds.middle() - sprite.at, (bounds.width, bounds.height)));
    match (sprite.key, body) {
        (Key::Message(_), Some(body)) => body.grown(2.0),
        (Key::Node(node), Some(_)) => {
            // A client's status may be much wider than its place.
            let drawn = stage.nodes.iter().filter(|drawn| drawn.sprite.key == sprite.key);
            let labels = drawn.flat_map(|drawn| &drawn.obstacles).map(|area| area.moved(Point::ORIGIN - sprite.at));
            let usual = stage.layout.slots[node.index()].shape.extent().grown(OVERHANG_PX);
            labels.fold(usual, |all, label| all.with(&label.grown(2.0)))
        }
        (Key::Queued(..), _) => Area::around(Point::ORIGIN, (20.0, 20.0)),
        (Key::Queue(node), _) => stage.layout.slots[node.index()].shape.extent().grown(2.0),
        (Key::TimeLeft(_), _) => COUNTDOWN,
        (Key::Item(_), _) if sprite.at != Point::ORIGIN => ITEM,
        _ => Area { x: 0.0, y: 0.0, width: stage.size.0 - sprite.at.x, height: stage.size.1 - sprite.at.y },
    }
}
