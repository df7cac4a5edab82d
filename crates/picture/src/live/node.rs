//! A node with its state: a shape with its contents, a client's disc, a disc among its peers or on the hash ring, or a queue's band.
//! Its origin is its centre.

use super::layout::{self, CLIENT_NAME_PX, PEER_RADIUS_PX, Shape, Slot};
use super::status::Status;
use super::subject::Part;
use super::{Key, Source, Sprite};
use crate::card::{self, CLIENT_RADIUS_PX, PILL_PX, Posture};
use crate::contents::{Alignment, Contents, Detail, Painter, ROW_PX};
use crate::flow::cards::{Badge, Fields, value_text};
use crate::flow::{Area, Point};
use crate::panel::canvas::Canvas;
use crate::panel::ring::{DISC_PX, Server};
use crate::svg::{self, Style};
use crate::text_metrics::abbreviated;
use faultline_figure::ownership::Colour;
use faultline_protocol::card::{Card, Field, FieldValue};
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

const SMALL: Style = Style { class: "key small middle", size: 12.0 };

/// A node as it was last drawn.
pub(super) struct Drawn {
    pub sprite: Sprite,
    /// Where it has text, which no label may cover.
    pub obstacles: Vec<Area>,
    /// What it was drawn from, unless it is a peer or an owner.
    inputs: Option<Inputs>,
}

#[derive(PartialEq)]
struct Inputs {
    slot: Slot,
    name: Text,
    status: Status,
    colour: Option<Colour>,
    contents: Contents,
    posture: Posture,
}

/// A node that has not changed is not drawn again.
pub(super) fn draw(
    source: &Source,
    node: NodeId,
    contents: &Contents,
    part: Option<Part>,
    before: Option<Drawn>,
) -> Drawn {
    let slot = source.layout.slots[node.index()];
    let name = source.run.topology.display_name(node);
    let colour = source.ownership.of_node(node);
    let inputs = matches!(slot.shape, Shape::Card(_) | Shape::Client { .. }).then(|| Inputs {
        slot,
        name: name.clone(),
        status: Status::of(source, node).with(part.as_ref()),
        posture: if let Some(Part::Queued(posture)) = part { posture } else { Posture::Awake },
        colour,
        contents: contents.clone(),
    });
    let before = match before {
        Some(before) if inputs.is_some() && before.inputs == inputs => return before,
        before => before.and_then(|before| before.inputs).filter(|before| before.slot.shape == slot.shape),
    };
    // Under load, counters change too often to light up.
    let before = if source.load.is_some() { None } else { before.as_ref().map(|before| &before.contents) };

    let empty = Card::default();
    let card = source.scene.cards.get(node.index()).unwrap_or(&empty);
    let badge = Badge::of(source.run, source.scene, node);
    let mut painter = NodePainter { source, name, card, badge, svg: String::new(), obstacles: vec![slot.shape.body()] };
    match (slot.shape, &inputs) {
        (Shape::Card(shape), Some(inputs)) => painter.card(shape, inputs, before),
        (_, Some(inputs)) => painter.client(inputs, before),
        (Shape::Band { .. }, _) => painter.band(slot.shape.body()),
        _ => match part {
            Some(Part::Server(server)) => painter.owner(server),
            _ => painter.peer(),
        },
    }

    let description = Some(painter.description(node).into());
    let text_area = slot.shape.text().map(|area| area.moved(slot.centre));
    let sprite = Sprite {
        description,
        bounds: Some(slot.body()),
        text_area,
        ..Sprite::new(Key::Node(node), slot.centre, &painter.svg)
    };
    let obstacles = painter.obstacles.iter().map(|area| area.moved(slot.centre)).collect();
    Drawn { sprite, obstacles, inputs }
}

/// The centre and the radius of the circle on which its timer runs down.
pub(super) fn dial(shape: Shape) -> (Point, f64) {
    match shape {
        Shape::Card(card) => (Point { x: card.frame().x - 1.0, y: card.frame().y - 1.0 }, 5.0),
        Shape::Client { .. } => (Point::ORIGIN, CLIENT_RADIUS_PX + 3.5),
        Shape::Peer => (Point::ORIGIN, PEER_RADIUS_PX),
        Shape::Owner => (Point::ORIGIN, DISC_PX + 3.0),
        Shape::Band { size: (width, height) } => (Point { x: -width / 2.0, y: -height / 2.0 }, 5.0),
    }
}

/// Centres a log in a row. Every log has as many cells as the longest, and small ones, as on a narrow card.
fn log_area(scene: &Scene, row: Area) -> (Area, f64) {
    const WIDTH_PX: f64 = 98.0;
    const CELL_PX: f64 = 22.0;
    let values = scene.cards.iter().flat_map(|card| &card.fields).map(|field| &field.value);
    let lengths = values.filter_map(|it| {
        if let FieldValue::Log { first, cells } = it { Some(*first as usize + cells.len()) } else { None }
    });

    let width = row.width.min(WIDTH_PX);
    let used = (lengths.max().unwrap_or(0).saturating_sub(1) as f64).min((width / CELL_PX).floor()) * CELL_PX;
    (Area { x: row.middle().x - used / 2.0, width, ..row }, used)
}

struct NodePainter<'a> {
    source: &'a Source<'a>,
    name: Text,
    card: &'a Card,
    badge: Badge,
    svg: String,
    obstacles: Vec<Area>,
}

impl NodePainter<'_> {
    fn card(
        &mut self,
        shape: layout::Card,
        Inputs { status, contents, colour, .. }: &Inputs,
        before: Option<&Contents>,
    ) {
        let language = self.source.language;
        let frame = shape.frame();
        shape.form.draw(
            &mut self.svg,
            frame,
            (status.state, *colour),
            self.name.in_language(language),
            contents.height(1) == 0.0,
        );
        if status.is_shown {
            self.obstacles.push(card::status(&mut self.svg, frame, &status.badge, language));
        }

        let alignment = Alignment::Justified;
        let mut painter = Painter { svg: &mut self.svg, language, before, is_still: false, alignment };
        contents.draw(&mut painter, shape.form.inner(frame), shape.columns);
    }

    fn client(&mut self, inputs: &Inputs, before: Option<&Contents>) {
        let Inputs { status, colour, posture, .. } = inputs;
        card::client(&mut self.svg, *colour, if status.state == "fault" { Posture::Stopped } else { *posture });
        if matches!(status.state, "wrong" | "good") {
            self.disc(&format!("halo {}", status.state), CLIENT_RADIUS_PX + 3.5);
        }

        if let Some(is_held) = status.holds_lock {
            card::worn_padlock(&mut self.svg, *colour, is_held, self.source.field.x - inputs.slot.centre.x);
        }
        if status.is_shown {
            self.status_above(inputs);
        }
        self.client_text(inputs, before);
    }

    fn status_above(&mut self, Inputs { slot, status, .. }: &Inputs) {
        let room = if status.holds_lock.is_some() { f64::MAX } else { slot.shape.extent().width.max(96.0) };
        let size = (card::pill_px(&status.badge, self.source.language).min(room), PILL_PX);
        let wanted = slot.centre + Point { x: 0.0, y: -CLIENT_RADIUS_PX - 5.0 - PILL_PX / 2.0 };
        let pill = Area::around(self.source.field.confine(wanted, size) - slot.centre, size);
        card::pill(&mut self.svg, pill, &status.badge, self.source.language);
        self.obstacles.push(pill);
    }

    fn client_text(&mut self, Inputs { slot, contents, .. }: &Inputs, before: Option<&Contents>) {
        let language = self.source.language;
        let Some(mut area) = slot.shape.text() else { return };
        let is_beside = matches!(slot.shape, Shape::Client { is_beside: true, .. });
        let used = CLIENT_NAME_PX + contents.drawn_height();
        if is_beside {
            area.y = area.y.max(-used / 2.0);
        }

        let name = self.name.in_language(language);
        let (style, x, alignment) = if is_beside {
            (Style::NAME, area.x + 4.0, Alignment::Left)
        } else {
            (Style { class: "name middle", ..Style::NAME }, 0.0, Alignment::Centre)
        };

        // Links pass behind its words.
        let width = style.width(name).min(area.width - 4.0);
        let plate = Area { x: if is_beside { x } else { -width / 2.0 }, width, height: CLIENT_NAME_PX, ..area };
        svg::rect(&mut self.svg, "ground", plate, 4.0);
        style.write(&mut self.svg, (x, area.y + 13.0), name, width);

        let mut painter = Painter { svg: &mut self.svg, language, before, is_still: false, alignment };
        contents.draw(
            &mut painter,
            Area { y: area.y + CLIENT_NAME_PX, height: area.height - CLIENT_NAME_PX, ..area },
            1,
        );
        self.obstacles.push(Area { height: used.min(area.height), ..area });
    }

    fn peer(&mut self) {
        let Source { scene, language, .. } = *self.source;
        let Area { width, height, .. } = Shape::Peer.extent();
        self.disc(&format!("body {}", self.badge.class), PEER_RADIUS_PX);

        let size = (card::pill_px(&self.badge, language).min(width), PILL_PX + 2.0);
        let pill = Area::around(Point { x: 0.0, y: (size.1 - height) / 2.0 }, size);
        card::pill(&mut self.svg, pill, &self.badge, language);

        // Its log, or else its main field, is below it. Another field is inside, if that fits.
        let fields = || self.card.fields.iter().filter(|field| !matches!(field.value, FieldValue::Lease(_)));
        let below = fields().find(|field| matches!(field.value, FieldValue::Log { .. })).or(fields().next());
        let room = 2.0 * PEER_RADIUS_PX - 10.0;
        let inside = fields().find(|field| Some(*field) != below);
        let is_wrong = inside.is_some_and(|field| matches!(field.value, FieldValue::Wrong(_)));
        let style = if is_wrong { Style { class: "small middle wrong", ..SMALL } } else { SMALL };
        let inside = inside.map(|field| self.labelled(field)).filter(|words| SMALL.width(words) <= 1.4 * room);

        self.short_name("caption middle", if inside.is_some() { -1.0 } else { 6.0 }, room);
        style.write(&mut self.svg, (0.0, 15.0), &inside.unwrap_or_default(), room);

        let row = Area { x: -width / 2.0, y: height / 2.0 - ROW_PX, width, height: ROW_PX - 1.0 };
        let used = if let Some(Field { value: FieldValue::Log { first, cells }, .. }) = below {
            let (area, used) = log_area(scene, row);
            Fields { scene, fields: &[], changed: 0, language }.log(&mut self.svg, (*first, cells), area, false);
            used + 8.0
        } else {
            let words = below.map(|field| self.labelled(field)).unwrap_or_default();
            Style::VALUE_BELOW.write(&mut self.svg, (0.0, height / 2.0 - 5.0), &words, width);
            Style::VALUE_BELOW.width(&words).min(width)
        };
        self.obstacles.extend([pill, Area::around(row.middle(), (used, row.height))]);
    }

    fn owner(&mut self, server: Server) {
        let mut canvas = Canvas::new(self.source.run, self.source.language);
        // The ring is as its balancer last had it, and that may be down too.
        let colour = server.colour.filter(|_| self.badge.class != "fault");
        Server { colour, ..server }.draw(&mut canvas, Point::ORIGIN, DISC_PX);
        self.svg = canvas.svg;
    }

    /// Its queue shows through it.
    fn band(&mut self, area: Area) {
        let language = self.source.language;
        let is_stopped = self.badge.class == "fault";
        svg::rect(&mut self.svg, if is_stopped { "zone" } else { "bare" }, area, 12.0);

        let baseline = area.y + area.height - 5.0;
        Style::KEY.write(&mut self.svg, (area.x + 10.0, baseline), self.name.in_language(language), area.width / 2.0);
        if card::state(&self.badge) != "plain" {
            self.obstacles.push(card::status(&mut self.svg, area, &self.badge, language));
        }
    }

    fn disc(&mut self, class: &str, radius: f64) {
        svg::rect(&mut self.svg, class, Area::around(Point::ORIGIN, (2.0 * radius, 2.0 * radius)), radius);
    }

    fn short_name(&mut self, class: &str, y: f64, room: f64) {
        match abbreviated(&self.name) {
            Some(name) => svg::words(&mut self.svg, class, 0.0, y, &name),
            None => Style::NAME_ABOVE.write(&mut self.svg, (0.0, y), self.name.in_language(self.source.language), room),
        }
    }

    fn labelled(&self, Field { label, value }: &Field) -> String {
        let Source { scene, language, .. } = *self.source;
        // "term 2", but "x = 2".
        let separator = if label.en.len() == 1 { " = " } else { " " };
        format!("{}{separator}{}", label.in_language(language), value_text(value, scene.at).in_language(language))
    }

    /// With all its fields, and the tables that it has at the greatest detail.
    fn description(&self, node: NodeId) -> String {
        let Source { scene, language, .. } = *self.source;
        let mut parts = [&self.name, &self.badge.word].map(|text| text.in_language(language).to_owned()).to_vec();
        parts.extend(self.card.fields.iter().map(|field| self.labelled(field)));

        let mut held =
            Contents::of(scene, node, Detail { fields: 0, counters: 0, ..Detail::ALL[0] }).description(language);
        held.retain(|words| !parts.contains(words));
        [parts, held].concat().join(", ")
    }
}
