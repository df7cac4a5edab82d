//! The logs that nodes replicate, one below the other.

use super::super::Size;
use super::super::canvas::{Canvas, MUTED, STRONG};
use crate::flow::Area;
use crate::flow::cards::{Fields, status, value_text};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_figure::outline::titled;
use faultline_protocol::card::{Card, Field, FieldValue};
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

const MARGIN_PX: f64 = 12.0;
const TITLE_PX: f64 = 24.0;
const NAME_PX: f64 = 112.0;
const ROW_PX: f64 = 20.0;
const LARGE_LOG_PX: f64 = 38.0;
const EMPTY_LOG_PX: f64 = 64.0;
const FIELDS_MAX: usize = 3;

fn is_log(field: &Field) -> bool {
    matches!(field.value, FieldValue::Log { .. })
}

/// Whether several nodes have a log to compare.
pub(super) fn has_logs(scene: &Scene) -> bool {
    scene.cards.iter().filter(|card| has_log(card)).count() > 1
}

fn has_log(card: &Card) -> bool {
    card.fields.iter().any(is_log)
}

/// Returns the height.
pub(super) fn draw(canvas: &mut Canvas, width: f64, scene: &Scene, size: Size) -> f64 {
    let room = width - 2.0 * MARGIN_PX;
    canvas.heading(&Text::new("Logs", "日志"), (MARGIN_PX, room), scene);

    let mut top = TITLE_PX;
    let mut rules = Path::default();
    for (card, node) in scene.cards.iter().zip(0..=u8::MAX).filter(|(card, _)| has_log(card)) {
        let fields: Vec<Field> = card.fields.iter().filter(|field| is_log(field)).take(FIELDS_MAX).cloned().collect();
        let is_large = size == Size::Large;
        let height = (fields.len() as f64 * ROW_PX).max(if is_large { LARGE_LOG_PX } else { 32.0 }) + 8.0;
        rules.stroke((MARGIN_PX, top), (width - MARGIN_PX, top));

        let style = if card.alert.is_some() { Style { class: "tiny wrong", ..MUTED } } else { MUTED };
        canvas.say(STRONG, (MARGIN_PX, top + 17.0), &canvas.name(NodeId(node)), NAME_PX - 6.0);
        canvas.say(style, (MARGIN_PX, top + 33.0), &status(canvas.run, scene, NodeId(node)), NAME_PX - 6.0);

        let y = top + (height - fields.len() as f64 * ROW_PX) / 2.0;
        let row = Area { x: MARGIN_PX + NAME_PX, y, width: room - NAME_PX, height: ROW_PX };
        match &fields[..] {
            [log] if is_large => {
                large_log(canvas, scene, card, log, Area { y: top + 4.0, height: LARGE_LOG_PX, ..row })
            }
            _ => list(canvas, scene, &fields, row),
        }
        top += height;
    }
    svg::path(&mut canvas.svg, "hatch", rules);

    let key = Text::new("Filled: entries that the node knows are committed.", "实心：该节点已确认提交的日志");
    canvas.say(MUTED, (MARGIN_PX, top + 12.0), &key, room);
    top + ROW_PX
}

/// An empty log leaves room for the card's other fields, such as the term and the vote during the first election.
fn large_log(canvas: &mut Canvas, scene: &Scene, card: &Card, log: &Field, area: Area) {
    let fields = std::slice::from_ref(log);
    describe(canvas, scene, fields);

    if let FieldValue::Log { first, cells } = &log.value
        && !cells.is_empty()
    {
        let painter = Fields { scene, fields, changed: 0, language: canvas.language };
        painter.log(&mut canvas.svg, (*first, cells), area, false);
        return;
    }

    canvas.say(MUTED, (area.x, area.y + area.height / 2.0 + 4.0), &value_text(&log.value, scene.at), EMPTY_LOG_PX);

    let others: Vec<Field> = card.fields.iter().filter(|field| !is_log(field)).take(2).cloned().collect();
    let y = area.y + (area.height - others.len() as f64 * ROW_PX) / 2.0;
    let row = Area { x: area.x + EMPTY_LOG_PX, y, width: area.width - EMPTY_LOG_PX, height: ROW_PX };
    list(canvas, scene, &others, row);
}

/// One field to a row, from this row down.
fn list(canvas: &mut Canvas, scene: &Scene, fields: &[Field], row: Area) {
    Fields { scene, fields, changed: 0, language: canvas.language }.rows(&mut canvas.svg, row, FIELDS_MAX);
    describe(canvas, scene, fields);
}

fn describe(canvas: &mut Canvas, scene: &Scene, fields: &[Field]) {
    for field in fields {
        let text = titled(&field.label, &value_text(&field.value, scene.at));
        canvas.description.push(text.in_language(canvas.language).to_owned());
    }
}
