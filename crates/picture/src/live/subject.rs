//! The run's subject: a strip or a chart below the nodes, a headline above them, or a stage of its own that places them. Logs
//! and locks are part of the nodes.

use super::layout::Layout;
use super::line::{self, QueueStage};
use super::markup::Markup;
use super::ring::Ring;
use super::system::System;
use super::{Key, Source, Sprite, chart};
use crate::card::Posture;
use crate::flow::cards::Badge;
use crate::flow::{Area, Point};
use crate::panel::canvas::Canvas;
use crate::panel::queue::{COMPACT_PX, Line, Sheet, queue_in};
use crate::panel::ring::Server;
use crate::panel::{Kind, Painter};
use crate::path::written;
use crate::svg;
use faultline_figure::ShownRun;
use faultline_protocol::card::Icon;
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

/// It brings a panel's smallest text to 12 px.
const SCALE: f64 = 1.1;
/// So many clients at a lock without a queue are a crowd, which has a headline of this height.
const CROWD_MIN: usize = 3;
const HEADLINE_PX: f64 = 34.0;

pub(super) enum Subject {
    None,
    Strip(Kind, Area),
    Chart(Area),
    Crowd(Area, Option<Box<Line>>),
    Ring(Box<Ring>),
    Queue(Box<QueueStage>),
}

/// What a node is to the subject.
#[derive(Clone, PartialEq)]
pub(super) enum Part {
    Server(Server),
    /// A client at a queue, which says its state.
    Queued(Posture),
    /// One of a crowd, with its refusals or whom it has overtaken.
    Polling(Badge),
}

impl Subject {
    /// The subject in a picture of this size, and the room that it leaves to the nodes.
    pub fn of(
        run: &ShownRun,
        (system, scene): (&System, &Scene),
        (width, height): (f64, f64),
        hidden: &[NodeId],
    ) -> (Subject, Area) {
        let whole = Area { x: 0.0, y: 0.0, width, height };
        let clients = system.icons.iter().filter(|icon| **icon == Icon::Client).count();
        let kind = Kind::of(run);
        if kind == Some(Kind::Queue)
            && let Some(stage) = QueueStage::of(run, system, whole, hidden)
        {
            return (Subject::Queue(Box::new(stage)), whole);
        }

        match kind {
            Some(Kind::Ring) => {
                (Ring::of(run, scene, whole, hidden).map_or(Subject::None, |it| Subject::Ring(Box::new(it))), whole)
            }
            Some(Kind::Lock) if clients >= CROWD_MIN => {
                let field = Area { y: HEADLINE_PX, height: height - HEADLINE_PX, ..whole };
                (Subject::Crowd(Area { height: HEADLINE_PX, ..whole }, None), field)
            }
            // The nodes show a ledger's parts, and who holds a lock.
            Some(kind) if !matches!(kind, Kind::Sum | Kind::Lock) => {
                let strip = SCALE * crate::panel::strip_px(kind, (width / SCALE, height));
                let field = Area { height: height - strip, ..whole };
                (Subject::Strip(kind, Area { y: field.height, height: strip, ..whole }), field)
            }
            _ if system.is_under_load => {
                let field = Area { height: height - chart::HEIGHT_PX, ..whole };
                (Subject::Chart(Area { y: field.height, height: chart::HEIGHT_PX, ..whole }), field)
            }
            _ => (Subject::None, whole),
        }
    }

    /// The nodes' places in a scene, if it places them.
    pub fn follow(&mut self, run: &ShownRun, scene: &Scene) -> Option<Layout> {
        match self {
            Subject::Ring(ring) => Some(ring.follow(run, scene)),
            Subject::Queue(stage) => Some(stage.follow(run, scene)),
            _ => None,
        }
    }

    /// Whether the nodes that it has placed are legible.
    pub fn fits(&mut self, run: &ShownRun, scene: &Scene) -> bool {
        match self {
            Subject::Ring(ring) => ring.fits(run, scene),
            Subject::Queue(stage) => stage.fits(),
            _ => true,
        }
    }

    pub fn draw(&mut self, source: &Source) -> Vec<Sprite> {
        let Source { run, scene, language, .. } = *source;
        match (self, queue_in(scene)) {
            (Subject::None, _) | (Subject::Crowd(..), None) => Vec::new(),
            (Subject::Chart(area), _) => Vec::from_iter(source.load.map(|load| chart::draw(source, load, *area))),
            (Subject::Ring(ring), _) => ring.draw(source),
            (Subject::Queue(stage), _) => stage.draw(source),
            (Subject::Crowd(area, latest), Some(queue)) => {
                let mut canvas = Canvas::new(run, language);
                canvas.headline(*area, &latest.insert(Box::new(Line::of_lock(run, queue, Kind::Lock, scene))).headline);
                let description = Some(canvas.description.join(" ").into());
                vec![Sprite { description, ..Sprite::new(Key::Subject, Point::ORIGIN, &canvas.svg) }]
            }
            (Subject::Strip(kind, area), Some(queue)) => {
                let line = Line::of_lock(run, queue, *kind, scene).without_bystanders();
                line::sprites(source, &line, &Sheet::compact(Area { height: COMPACT_PX, ..*area }, &line), false)
            }
            (Subject::Strip(kind, area), None) => {
                let drawing = Painter::default().draw_in(run, language, *kind, (inner(*area), 0.0), scene);
                vec![backdrop(*area, &drawing.groups.concat(), &drawing.description)]
            }
        }
    }

    /// What its headline says, as it was last drawn.
    pub fn results(&self) -> &[Text] {
        let line = match self {
            Subject::Ring(ring) => return &ring.results,
            Subject::Queue(stage) => stage.line(),
            Subject::Crowd(_, line) => line.as_deref(),
            _ => None,
        };
        line.map_or(&[], |line| std::slice::from_ref(&line.result))
    }

    /// As it was last drawn.
    pub fn part_of(&self, node: NodeId) -> Option<Part> {
        match self {
            Subject::Ring(ring) => ring.server(node).map(Part::Server),
            Subject::Queue(stage) => stage.posture(node).map(Part::Queued),
            Subject::Crowd(_, line) => {
                let place = line.as_ref()?.places.iter().find(|place| place.node == Some(node))?;
                let ([word, _], _) = place.state.clone().filter(|(_, class)| *class == "waiting")?;
                Some(Part::Polling(Badge { word, class: "waiting" }))
            }
            _ => None,
        }
    }
}

/// An area in the panel's own coordinates.
fn inner(area: Area) -> Area {
    Area { x: 0.0, y: 0.0, width: area.width / SCALE, height: area.height / SCALE }
}

fn backdrop(area: Area, contents: &str, description: &str) -> Sprite {
    let mut text = String::new();
    svg::rect(&mut text, "column", inner(area), 0.0);
    let scaled = Markup::group(&format!("<g transform=\"scale({})\">{text}{contents}</g>", written(SCALE)));
    Sprite { description: Some(description.into()), ..Sprite::of(Key::Subject, Point { x: area.x, y: area.y }, scaled) }
}
