//! A node with its state: a card, or a disc among its peers or beside the hash ring. Its origin is its centre.

use super::geometry::ORIGIN;
use super::layout::{OWNER_RADIUS_PX, PEER_RADIUS_PX, Shape, Slot};
use super::ring::Share;
use super::{Key, Source, Sprite};
use crate::card::{self, ICON_RADIUS_PX, PILL_PX};
use crate::contents::{Contents, Detail, Painter, ROW_PX};
use crate::flow::cards::{Badge, Fields, value_text};
use crate::flow::{Area, Point};
use crate::svg::{self, Style};
use crate::text_metrics::abbreviated;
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
    /// Where the time that is left is written, from its centre.
    pub countdown: Option<Area>,
    /// What a card was drawn from.
    card: Option<(Slot, Text, Badge, Contents)>,
}

/// A card that has not changed is not drawn again.
pub(super) fn draw(source: &Source, node: NodeId, share: Option<Share>, before: Option<Drawn>) -> Drawn {
    let slot = source.layout.slots[node.index()];
    let name = source.run.topology.display_name(node);
    let badge = Badge::of(source.run, source.scene, node);
    let contents = matches!(slot.shape, Shape::Card { .. }).then(|| source.contents(node));
    let inputs = contents.map(|contents| (slot, name.clone(), badge.clone(), contents));
    let before = match before {
        Some(before) if inputs.is_some() && before.card == inputs => return before,
        before => before.and_then(|before| before.card).filter(|(own, ..)| own.shape == slot.shape),
    };

    let empty = Card::default();
    let card = source.scene.cards.get(node.index()).unwrap_or(&empty);
    let body = Area::around(ORIGIN, (slot.body().width, slot.body().height));
    let mut painter = NodePainter { source, name, card, badge, svg: String::new(), obstacles: vec![body] };

    let mut countdown = None;
    match (slot.shape, &inputs) {
        (Shape::Card { columns, .. }, Some((.., contents))) => {
            painter.card(body, (contents, columns), before.as_ref().map(|(.., before)| before));
            countdown = contents.countdown(card::inner(body), columns);
        }
        (Shape::Owner, _) => painter.owner(share),
        _ => painter.peer(),
    }

    let description = Some(painter.description(node).into());
    let sprite =
        Sprite { description, bounds: Some(slot.body()), ..Sprite::new(Key::Node(node), slot.centre, &painter.svg) };
    let obstacles = painter.obstacles.iter().map(|area| area.moved(slot.centre)).collect();
    Drawn { sprite, obstacles, countdown, card: inputs }
}

/// The centre and the radius of the circle on which its timer runs down.
pub(super) fn dial(shape: Shape) -> (Point, f64) {
    match shape {
        Shape::Card { .. } => (card::icon_centre(Area::around(ORIGIN, shape.size())), ICON_RADIUS_PX),
        Shape::Peer => (ORIGIN, PEER_RADIUS_PX),
        Shape::Owner => (ORIGIN, OWNER_RADIUS_PX + 3.0),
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
    fn card(&mut self, area: Area, (contents, columns): (&Contents, usize), before: Option<&Contents>) {
        let language = self.source.language;
        card::frame(&mut self.svg, area, self.badge.class, self.card.icon, self.name.in_language(language));
        let has_room = card::pill_px(&self.badge, language) <= 1.3 * area.width;
        if (self.source.detail().has_status && has_room) || matches!(self.badge.class, "fault" | "wrong" | "leader") {
            self.obstacles.push(card::status(&mut self.svg, area, &self.badge, language));
        }
        contents.draw(
            &mut Painter { svg: &mut self.svg, language, before, is_still: false },
            card::inner(area),
            columns,
        );
    }

    fn peer(&mut self) {
        let Source { scene, language, .. } = *self.source;
        let (width, height) = Shape::Peer.size();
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

    fn owner(&mut self, share: Option<Share>) {
        let is_stopped = self.badge.class == "fault";
        let (class, ink, words) = match share.filter(|_| !is_stopped) {
            Some(Share { colour: Some(colour), words }) => (colour, "held", words),
            _ => ("body fault".to_owned(), "key", self.badge.word.clone()),
        };

        let room = 2.0 * OWNER_RADIUS_PX - 9.0;
        self.disc(&class, OWNER_RADIUS_PX);
        self.short_name(&format!("name middle {ink}"), -4.0, room);
        let style = Style { class: &format!("small middle {ink}"), ..SMALL };
        style.write(&mut self.svg, (0.0, 11.0), words.in_language(self.source.language), room);
    }

    fn disc(&mut self, class: &str, radius: f64) {
        svg::rect(&mut self.svg, class, Area::around(ORIGIN, (2.0 * radius, 2.0 * radius)), radius);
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
