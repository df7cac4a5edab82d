//! State cards, which head the lanes: each node's name, status and fields.

mod fields;
mod icon;
mod status;

pub(crate) use fields::Fields;
pub use fields::value_text;
pub(crate) use icon::icon;
pub(crate) use status::Badge;
pub use status::status;

use super::draw::hatch;
use super::flow_layout::FlowLayout;
use super::lanes::{Area, Geometry, Orientation};
use super::ruler::RULER_RIGHT_PX;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::{self, BOLD};
use faultline_protocol::card::Card;
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

/// The height of a card's first line, of each field where time runs right, and of each where it runs down.
const HEADER_PX: f64 = 28.0;
const ROW_PX: f64 = 20.0;
const STACK_PX: f64 = 31.0;
/// Where time runs down: the margin above the cards, and the height of name and status.
const TOP_PX: f64 = 11.0;
const HEADER_DOWN_PX: f64 = 43.0;

/// How much of a picture's length the cards take.
pub(crate) fn extent(geometry: &Geometry, along: f64) -> f64 {
    match geometry.orientation {
        Orientation::Right if along >= 1_100.0 => 284.0,
        Orientation::Right if along >= 680.0 => svg::HEADS_RIGHT_PX,
        Orientation::Right => 168.0,
        Orientation::Down => {
            let fields = if geometry.lane_gap >= 68.0 && along >= 390.0 { 2.0 } else { 1.0 };
            TOP_PX + HEADER_DOWN_PX + fields * STACK_PX + 6.0
        }
    }
}

/// One SVG group for each node's card, in a column or row of this extent.
pub fn draw(flow: &FlowLayout, extent: f64, scene: &Scene) -> Vec<String> {
    let empty = Card::default();
    let mut groups = Vec::new();
    for index in 0..flow.run.topology.nodes.len() {
        let node = NodeId(index as u8);
        let card = scene.cards.get(index).unwrap_or(&empty);
        let painter = CardPainter { flow, scene, node, card, badge: Badge::of(flow.run, scene, node) };

        let mut text = String::from("<g class=\"head\">");
        match flow.geometry.orientation {
            Orientation::Right => painter.beside(&mut text, extent),
            Orientation::Down => painter.above(&mut text, extent),
        }
        groups.push(text + "</g>");
    }
    groups
}

struct CardPainter<'a> {
    flow: &'a FlowLayout<'a>,
    scene: &'a Scene,
    node: NodeId,
    card: &'a Card,
    badge: Badge,
}

impl CardPainter<'_> {
    fn text<'t>(&self, text: &'t Text) -> &'t str {
        text.in_language(self.flow.language)
    }

    fn fields(&self) -> Fields<'_> {
        let changed = self.flow.run.story().changed_fields(self.node, self.scene.event);
        Fields { scene: self.scene, fields: &self.card.fields, changed, language: self.flow.language }
    }

    /// To the left of its lane.
    fn beside(&self, text: &mut String, extent: f64) {
        let geometry = self.flow.geometry;
        let topology = &self.flow.run.topology;
        let name = topology.display_name(self.node);
        let word = self.text(&self.badge.word);
        let name = self.text(&name);
        let id = topology.name(self.node);
        let width = extent - 20.0;
        let name_px = text_metrics::width(name) * BOLD;
        let pill_px = Style::PILL.width(word) + 12.0;
        // Among many lanes a card gives up its padding before its first field.
        let padding = if geometry.lane_gap < HEADER_PX + ROW_PX + 6.0 { 0.0 } else { 3.0 };
        let header = HEADER_PX - 6.0 + 2.0 * padding;
        let mut rows = (((geometry.lane_gap - 2.0 - padding - header) / ROW_PX) as usize).min(3);
        // A narrow card gives its status a line of its own.
        let is_stacked = rows > 1 && name_px + pill_px > (width - 42.0) * 1.15;
        rows = (rows - usize::from(is_stacked)).min(self.card.fields.len());
        let lines = (rows + usize::from(is_stacked)) as f64;
        let height = header + lines * ROW_PX + if lines > 0.0 { padding } else { 0.0 };
        let lane = RULER_RIGHT_PX + geometry.lane(self.node);
        let area = Area { x: 10.0, y: (lane - height / 2.0).round(), width, height };
        let mut stub = Path::default();
        stub.stroke((area.x + width, lane), (extent, lane));
        svg::path(text, "line", stub);
        self.frame(text, area, area.x + 8.0);

        let area = Area { y: area.y + padding - 3.0, ..area };
        icon(text, self.card.icon, area.x + 8.0, area.y + 6.0);
        let pill_px = pill_px.min(if is_stacked { width - 16.0 } else { (width - 42.0 - name_px).max(width * 0.42) });
        let room = width - 36.0 - if is_stacked { 0.0 } else { pill_px + 6.0 };
        Style::NAME.write(text, (area.x + 30.0, area.y + 18.5), name, room);
        // Links and the command line call the node by its ID.
        if id != name && name_px + Style::ID.width(id) + 5.0 <= room {
            Style::ID.write(text, (area.x + 35.0 + name_px, area.y + 18.5), id, room);
        }

        let (x, y) = if is_stacked {
            (area.x + 8.0, area.y + HEADER_PX - 1.0)
        } else {
            (area.x + width - 6.0 - pill_px, area.y + 5.0)
        };
        self.pill(text, self.badge.class, word, Area { x, y, width: pill_px, height: 18.0 });
        let top = area.y + HEADER_PX - 4.0 + padding + if is_stacked { ROW_PX } else { 0.0 };
        self.fields().rows(text, Area { x: area.x + 9.0, y: top, width: width - 18.0, height: ROW_PX }, rows);
    }

    /// Above its lane.
    fn above(&self, text: &mut String, extent: f64) {
        let geometry = self.flow.geometry;
        let lane = geometry.lane(self.node);
        let width = geometry.lane_gap.min(150.0) - 4.0;
        let area = Area { x: lane - width / 2.0, y: TOP_PX, width, height: extent - TOP_PX - 5.0 };
        self.frame(text, area, area.x);
        let name = self.flow.run.topology.display_name(self.node);
        Style::NAME_ABOVE.write(text, (lane, area.y + 17.5), self.text(&name), width - 4.0);
        let pill = Area { x: area.x + 2.0, y: area.y + 23.0, width: width - 4.0, height: 17.0 };
        self.pill(text, self.badge.class, self.text(&self.badge.word), pill);
        let count = ((area.height - HEADER_DOWN_PX) / STACK_PX) as usize;
        self.fields().stack(text, Area { y: area.y + HEADER_DOWN_PX, height: STACK_PX, ..pill }, count);
    }

    /// The card's outline; hatched while the node does not run, and tagged while it is partitioned.
    fn frame(&self, text: &mut String, area: Area, tag_x: f64) {
        let is_partitioned = status::is_partitioned(self.flow.run, self.scene, self.node);
        let class = if is_partitioned { "fault" } else { self.badge.class };
        svg::rect(text, &format!("card {class}"), area, 9.0);
        if self.badge.class == "fault" {
            let mut path = Path::default();
            hatch(
                &mut path,
                Area { x: area.x + 2.0, y: area.y + 2.0, width: area.width - 4.0, height: area.height - 4.0 },
                0.0,
            );
            svg::path(text, "hatch", path);
        }
        if is_partitioned {
            let word = Text::new("Partitioned", "已隔离");
            let width = (Style::PILL.width(self.text(&word)) + 10.0).min(area.width);
            self.pill(text, "fault", self.text(&word), Area { x: tag_x, y: area.y - 11.0, width, height: 13.5 });
        }
    }

    fn pill(&self, text: &mut String, class: &str, word: &str, area: Area) {
        svg::rect(text, &format!("pill {class}"), area, area.height / 2.0);
        let class = format!("status middle {class}");
        let point = (area.x + area.width / 2.0, area.y + area.height / 2.0 + 4.0);
        Style { class: &class, ..Style::PILL }.write(text, point, word, area.width - 5.0);
    }
}
