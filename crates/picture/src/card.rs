//! The frame of a node's card in Live and in a subject: its icon and name, and its status on its upper edge.

use crate::flow::cards::{Badge, icon};
use crate::flow::{Area, Point};
use crate::svg::{self, Style};
use faultline_protocol::card::Icon;
use faultline_text::Language;

pub(crate) const HEADER_PX: f64 = 28.0;
pub(crate) const PADDING_PX: f64 = 5.0;
pub(crate) const ICON_RADIUS_PX: f64 = 10.5;
/// The width of a header without its name.
pub(crate) const NAME_MARGIN_PX: f64 = 34.0;
pub(crate) const PILL_PX: f64 = 16.0;
/// How far the status reaches above the card.
pub(crate) const OVERHANG_PX: f64 = 10.0;

pub(crate) fn height(contents_px: f64) -> f64 {
    HEADER_PX + contents_px + if contents_px > 0.0 { PADDING_PX } else { 2.0 }
}

/// The room for its contents.
pub(crate) fn inner(card: Area) -> Area {
    let width = card.width - 2.0 * PADDING_PX;
    Area { x: card.x + PADDING_PX, y: card.y + HEADER_PX, width, height: card.height - HEADER_PX - PADDING_PX }
}

pub(crate) fn icon_centre(card: Area) -> Point {
    Point { x: card.x + 15.0, y: card.y + 15.0 }
}

pub(crate) fn frame(text: &mut String, card: Area, class: &str, kind: Icon, name: &str) {
    svg::rect(text, &format!("body {class}"), card, 10.0);

    let centre = icon_centre(card);
    icon(text, kind, centre.x - 8.0, centre.y - 8.0);
    Style::NAME.write(text, (card.x + NAME_MARGIN_PX - 4.0, card.y + 20.5), name, card.width - NAME_MARGIN_PX);
}

/// Returns the room that the status takes.
pub(crate) fn status(text: &mut String, card: Area, badge: &Badge, language: Language) -> Area {
    let width = pill_px(badge, language).min(card.width - 8.0);
    let area = Area { x: card.x + card.width - 4.0 - width, y: card.y - OVERHANG_PX, width, height: PILL_PX };
    pill(text, area, badge, language);
    area
}

pub(crate) fn pill_px(badge: &Badge, language: Language) -> f64 {
    Style::NAME_ABOVE.width(badge.word.in_language(language)) + 10.0
}

pub(crate) fn pill(text: &mut String, area: Area, Badge { word, class }: &Badge, language: Language) {
    svg::rect(text, &format!("pill {class}"), area, area.height / 2.0);

    let style = Style { class: &format!("label {class}"), ..Style::NAME_ABOVE };
    let point = (area.x + area.width / 2.0, area.y + area.height / 2.0 + 4.2);
    style.write(text, point, word.in_language(language), area.width - 6.0);
}
