//! A node with its state: a card, or a disc among its peers or beside the hash ring. Its origin is its centre.

use super::geometry::ORIGIN;
use super::layout::{HEADER_PX, OWNER_RADIUS_PX, PEER_RADIUS_PX, ROW_PX, Shape};
use super::ring::Share;
use super::{Key, Source, Sprite};
use crate::flow::cards::{Badge, Fields, icon, value_text};
use crate::flow::{Area, Point};
use crate::svg::{self, Style};
use crate::text_metrics::{BOLD, abbreviated};
use faultline_protocol::card::{Card, Field, FieldValue};
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

const PADDING_PX: f64 = 7.0;
const PILL_PX: f64 = 18.0;
const ICON_RADIUS_PX: f64 = 12.5;
/// A narrower card has its icon on its corner, which leaves the line to its name.
const INLINE_ICON_PX_MIN: f64 = 130.0;
const FIELDS_MAX: usize = 2;

const SMALL: Style = Style { class: "key small middle", size: 12.0 };

pub(super) fn draw(source: &Source, node: NodeId, share: Option<Share>) -> Sprite {
    let slot = source.slots[node.index()];
    let empty = Card::default();
    let mut painter = NodePainter {
        source,
        name: source.run.topology.display_name(node),
        card: source.scene.cards.get(node.index()).unwrap_or(&empty),
        badge: Badge::of(source.run, source.scene, node),
        svg: String::new(),
    };

    match slot.shape {
        Shape::Card { rows, .. } => painter.card(slot.shape, rows),
        Shape::Peer => painter.peer(),
        Shape::Owner => painter.owner(share),
    }
    let description = Some(painter.description().into());
    Sprite { description, bounds: Some(slot.body()), ..Sprite::new(Key::Node(node), slot.centre, &painter.svg) }
}

/// The centre and the radius of the circle on which its timer runs down.
pub(super) fn dial(shape: Shape) -> (Point, f64) {
    let Area { x, y, width, .. } = Area::around(ORIGIN, shape.size());
    match shape {
        Shape::Card { .. } if width < INLINE_ICON_PX_MIN => (Point { x: x + 8.0, y: y + 8.0 }, ICON_RADIUS_PX),
        Shape::Card { .. } => (Point { x: x + 19.0, y: y + 17.0 }, ICON_RADIUS_PX),
        Shape::Peer => (ORIGIN, PEER_RADIUS_PX),
        Shape::Owner => (ORIGIN, OWNER_RADIUS_PX + 3.0),
    }
}

/// The fields that a card has room for. A lease runs down, so it is drawn with the timers.
pub(super) fn shown_fields(card: &Card, rows: usize) -> impl Iterator<Item = &Field> {
    let is_lease = |field: &Field| matches!(field.value, FieldValue::Lease(_));
    let has_row_for_lease = rows > 1 && card.fields.iter().any(is_lease);
    card.fields
        .iter()
        .filter(move |field| !is_lease(field))
        .take((rows - usize::from(has_row_for_lease)).min(FIELDS_MAX))
}

pub(super) fn row(shape: Shape, index: usize) -> Area {
    let Area { x, y, width, .. } = Area::around(ORIGIN, shape.size());
    let top = y + HEADER_PX - 4.0 + index as f64 * ROW_PX;
    Area { x: x + PADDING_PX, y: top, width: width - 2.0 * PADDING_PX, height: ROW_PX - 1.0 }
}

/// Writes a label at the left and its value at the right. If both do not fit, they share the room.
pub(super) fn write_row(text: &mut String, area: Area, label: &str, value: &str, class: &str) {
    let style = Style { class: &format!("small end {class}"), size: 12.0 * BOLD };
    let room = area.width - 5.0;
    let label_px = Style::KEY.width(label);
    let value_px = style.width(value);
    let label_room = (room * label_px / (label_px + value_px)).min((room - 0.8 * value_px).max(0.36 * room));

    Style::KEY.write(text, (area.x, area.y + 12.5), label, label_room);
    style.write(text, (area.x + area.width, area.y + 12.5), value, room - label_room);
}

/// Centres a log in a row. Every log has as many cells as the longest, and small ones, as on a narrow card.
fn log_area(scene: &Scene, row: Area) -> Area {
    const WIDTH_PX: f64 = 98.0;
    const CELL_PX: f64 = 22.0;
    let values = scene.cards.iter().flat_map(|card| &card.fields).map(|field| &field.value);
    let lengths = values.filter_map(|it| {
        if let FieldValue::Log { first, cells } = it { Some(*first as usize + cells.len()) } else { None }
    });

    let width = row.width.min(WIDTH_PX);
    let used = (lengths.max().unwrap_or(0).saturating_sub(1) as f64).min((width / CELL_PX).floor()) * CELL_PX;
    Area { x: row.middle().x - used / 2.0, width, ..row }
}

struct NodePainter<'a> {
    source: &'a Source<'a>,
    name: Text,
    card: &'a Card,
    badge: Badge,
    svg: String,
}

impl NodePainter<'_> {
    fn card(&mut self, shape: Shape, rows: usize) {
        let area = Area::around(ORIGIN, shape.size());
        svg::rect(&mut self.svg, &format!("body {}", self.badge.class), area, 12.0);

        let (centre, radius) = dial(shape);
        self.disc("hub", centre, radius);
        icon(&mut self.svg, self.card.icon, centre.x - 8.0, centre.y - 8.0);

        let left = centre.x + radius + 4.0;
        let name = self.name.in_language(self.source.language);
        Style::NAME.write(&mut self.svg, (left, area.y + 22.0), name, area.width / 2.0 - 4.0 - left);
        self.pill(area.y + 42.0, area.width - 2.0 * PADDING_PX);

        for (index, field) in shown_fields(self.card, rows).enumerate() {
            self.field(field, row(shape, index));
        }
    }

    fn peer(&mut self) {
        let (width, height) = Shape::Peer.size();
        self.disc(&format!("body {}", self.badge.class), ORIGIN, PEER_RADIUS_PX);
        let word_px = Style::NAME_ABOVE.width(self.badge.word.in_language(self.source.language));
        self.pill((PILL_PX - height) / 2.0, (word_px + 14.0).min(width));

        // Its log, or else its main field, is below it. Another field is inside, if that fits.
        let fields = || self.card.fields.iter().filter(|field| !matches!(field.value, FieldValue::Lease(_)));
        let below = fields().find(|field| matches!(field.value, FieldValue::Log { .. })).or(fields().next());
        let room = 2.0 * PEER_RADIUS_PX - 10.0;
        let inside = fields().find(|field| Some(*field) != below).map(|field| self.labelled(field));
        let inside = inside.filter(|words| SMALL.width(words) <= 1.4 * room);

        self.short_name("caption middle", if inside.is_some() { -1.0 } else { 6.0 }, room);
        SMALL.write(&mut self.svg, (0.0, 15.0), &inside.unwrap_or_default(), room);
        match below {
            Some(log @ Field { value: FieldValue::Log { .. }, .. }) => {
                self.field(log, Area { x: -width / 2.0, y: height / 2.0 - ROW_PX, width, height: ROW_PX });
            }
            _ => {
                let words = below.map(|field| self.labelled(field)).unwrap_or_default();
                Style::VALUE_BELOW.write(&mut self.svg, (0.0, height / 2.0 - 5.0), &words, width);
            }
        }
    }

    fn owner(&mut self, share: Option<Share>) {
        let is_stopped = self.badge.class == "fault";
        let (class, ink, words) = match share.filter(|_| !is_stopped) {
            Some(Share { colour: Some(colour), keys }) => (colour, "held", keys),
            _ => ("body fault".to_owned(), "key", self.badge.word.clone()),
        };

        let room = 2.0 * OWNER_RADIUS_PX - 11.0;
        self.disc(&class, ORIGIN, OWNER_RADIUS_PX);
        self.short_name(&format!("name middle {ink}"), -4.0, room);
        let style = Style { class: &format!("small middle {ink}"), ..SMALL };
        style.write(&mut self.svg, (0.0, 11.0), words.in_language(self.source.language), room);
    }

    fn disc(&mut self, class: &str, centre: Point, radius: f64) {
        svg::rect(&mut self.svg, class, Area::around(centre, (2.0 * radius, 2.0 * radius)), radius);
    }

    fn short_name(&mut self, class: &str, y: f64, room: f64) {
        match abbreviated(&self.name) {
            Some(name) => svg::words(&mut self.svg, class, 0.0, y, &name),
            None => Style::NAME_ABOVE.write(&mut self.svg, (0.0, y), self.name.in_language(self.source.language), room),
        }
    }

    fn pill(&mut self, y: f64, width: f64) {
        let Badge { word, class } = &self.badge;
        svg::rect(
            &mut self.svg,
            &format!("pill {class}"),
            Area::around(Point { x: 0.0, y }, (width, PILL_PX)),
            PILL_PX / 2.0,
        );

        let style = Style { class: &format!("label {class}"), ..Style::NAME_ABOVE };
        style.write(&mut self.svg, (0.0, y + 4.2), word.in_language(self.source.language), width - 6.0);
    }

    fn field(&mut self, Field { label, value }: &Field, area: Area) {
        let Source { scene, language, .. } = *self.source;
        let fits = |text: &&Text| Style::KEY.width(text.in_language(language)) <= 0.7 * area.width;
        let shown = match value {
            FieldValue::Log { first, cells } => {
                let area = log_area(scene, area);
                return Fields { scene, fields: &[], changed: 0, language }.log(
                    &mut self.svg,
                    (*first, cells),
                    area,
                    false,
                );
            }
            FieldValue::Abridged(texts) => texts.iter().find(fits).or(texts.last()).cloned().unwrap_or(Text::NONE),
            _ => value_text(value, scene.at),
        };

        let class = if matches!(value, FieldValue::Wrong(_)) { "datum wrong" } else { "datum" };
        write_row(&mut self.svg, area, label.in_language(language), shown.in_language(language), class);
    }

    fn labelled(&self, Field { label, value }: &Field) -> String {
        let Source { scene, language, .. } = *self.source;
        // "term 2", but "x = 2".
        let separator = if label.en.len() == 1 { " = " } else { " " };
        format!("{}{separator}{}", label.in_language(language), value_text(value, scene.at).in_language(language))
    }

    fn description(&self) -> String {
        let heading = [&self.name, &self.badge.word].map(|text| text.in_language(self.source.language).to_owned());
        heading
            .into_iter()
            .chain(self.card.fields.iter().map(|field| self.labelled(field)))
            .collect::<Vec<_>>()
            .join(", ")
    }
}
