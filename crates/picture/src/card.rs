//! The shape around what a node holds, in Live and in a subject. It says the node's role.

use crate::colour::{filled, stroked};
use crate::flow::cards::Badge;
use crate::flow::{Area, Point};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_figure::ownership::Colour;
use faultline_protocol::card::Icon;
use faultline_text::Language;

/// The width of a shape without its name.
pub(crate) const NAME_MARGIN_PX: f64 = 22.0;
pub(crate) const PILL_PX: f64 = 16.0;
/// How far the status reaches above the shape.
pub(crate) const OVERHANG_PX: f64 = 10.0;
/// Half the depth of a cylinder's lid, and of a pipe's opening.
const CAP_PX: f64 = 7.0;
const HEADER_PX: f64 = 25.0;
const PADDING_PX: f64 = 6.0;
const CORNER_PX: f64 = 10.0;

const NAME: Style = Style { class: "name middle", ..Style::NAME };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// A service.
    Box,
    /// A service that directs others. Its header is dark.
    Router,
    /// A store.
    Cylinder,
    /// A queue.
    Pipe,
}

impl Form {
    pub fn of(icon: Icon) -> Form {
        match icon {
            Icon::Client | Icon::Server => Form::Box,
            Icon::Coordinator | Icon::Balancer => Form::Router,
            Icon::Cache | Icon::Database => Form::Cylinder,
            Icon::Queue => Form::Pipe,
        }
    }

    /// Above its contents, beside them and below them.
    const fn margins(self) -> (f64, f64, f64) {
        match self {
            Form::Box => (HEADER_PX, PADDING_PX, PADDING_PX),
            Form::Router => (HEADER_PX + 3.0, PADDING_PX, PADDING_PX),
            Form::Cylinder => (2.0 * CAP_PX + 20.0, PADDING_PX, CAP_PX + 2.0),
            Form::Pipe => (HEADER_PX - 2.0, 2.0 * CAP_PX + 2.0, PADDING_PX),
        }
    }

    pub const fn height(self, contents_px: f64) -> f64 {
        let (above, _, below) = self.margins();
        above + contents_px + below
    }

    /// The room for its contents.
    pub fn inner(self, area: Area) -> Area {
        let (above, beside, below) = self.margins();
        let right = if self == Form::Pipe { CAP_PX } else { beside };
        Area {
            x: area.x + beside,
            y: area.y + above,
            width: area.width - beside - right,
            height: area.height - above - below,
        }
    }

    /// `class` is the node's state. Without contents, its name is in the middle. A competitor's header has its colour.
    pub fn draw(
        self,
        text: &mut String,
        area: Area,
        (class, colour): (&str, Option<Colour>),
        name: &str,
        is_empty: bool,
    ) {
        let body = format!("body {class}");
        let inner = self.inner(area);
        let mut baseline = inner.y - if self == Form::Router { 10.5 } else { 6.5 };
        if is_empty {
            baseline = area.y + area.height / 2.0 + if self == Form::Cylinder { CAP_PX + 3.0 } else { 4.5 };
        }

        let is_dark = (self == Form::Router || (self == Form::Box && colour.is_some())) && class != "fault";
        match self {
            _ if is_dark && is_empty => {
                svg::rect(text, &filled(&format!("{body} dark"), colour), area, CORNER_PX + 6.0)
            }
            Form::Box | Form::Router => svg::rect(text, &body, area, CORNER_PX),
            Form::Cylinder => cylinder(text, area, class),
            Form::Pipe => pipe(text, area, class),
        }
        if is_dark && !is_empty {
            let header = filled("fault", colour);
            let height = inner.y - area.y - 2.0;
            svg::rect(text, &header, Area { height, ..area }, CORNER_PX);
            svg::rect(text, &header, Area { y: area.y + CORNER_PX, height: height - CORNER_PX, ..area }, 0.0);
        }

        let style = if is_dark { Style { class: "name middle fault", ..NAME } } else { NAME };
        style.write(text, (inner.x + inner.width / 2.0, baseline), name, inner.width);
    }
}

fn cylinder(text: &mut String, Area { x, y, width, height }: Area, class: &str) {
    let radii = (width / 2.0, CAP_PX);
    let top = y + CAP_PX;
    let bottom = y + height - CAP_PX;

    let mut body = Path::default();
    body.to(x, top)
        .half_ellipse(radii, (x + width, top))
        .line(x + width, bottom)
        .half_ellipse(radii, (x, bottom))
        .close();
    let mut lid = Path::default();
    lid.to(x, top).half_ellipse(radii, (x + width, top)).half_ellipse(radii, (x, top));
    svg::path(text, &format!("body {class}"), body);
    svg::path(text, &format!("body lid {class}"), lid);
}

fn pipe(text: &mut String, Area { x, y, width, height }: Area, class: &str) {
    let radii = (CAP_PX, height / 2.0);
    let left = x + CAP_PX;
    let right = x + width - CAP_PX;

    let mut body = Path::default();
    body.to(right, y)
        .half_ellipse(radii, (right, y + height))
        .line(left, y + height)
        .half_ellipse(radii, (left, y))
        .close();
    let mut opening = Path::default();
    opening.to(left, y).half_ellipse(radii, (left, y + height)).half_ellipse(radii, (left, y));
    svg::path(text, &format!("body {class}"), body);
    svg::path(text, &format!("body lid {class}"), opening);
}

/// Draws a status on a shape's upper edge, and returns the room that it takes.
pub(crate) fn status(text: &mut String, card: Area, badge: &Badge, language: Language) -> Area {
    let width = pill_px(badge, language).min(card.width + 4.0);
    let area = Area { x: card.x + card.width + 2.0 - width, y: card.y - OVERHANG_PX, width, height: PILL_PX };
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

/// The class of a shape whose node has this status. Only a fault and a failure change it.
pub(crate) fn state(badge: &Badge) -> &'static str {
    if matches!(badge.class, "fault" | "wrong") { badge.class } else { "plain" }
}

/// A padlock of 12 × 14 px around a point.
pub(crate) fn padlock(text: &mut String, (x, y): (f64, f64), [fill, stroke]: [&str; 2]) {
    let mut shackle = Path::default();
    shackle.to(x - 3.2, y).line(x - 3.2, y - 3.0).half_ellipse((3.2, 3.2), (x + 3.2, y - 3.0)).line(x + 3.2, y);
    svg::path(text, stroke, shackle);
    svg::rect(text, fill, Area { x: x - 5.5, y: y - 1.5, width: 11.0, height: 8.0 }, 1.5);
}

pub(crate) const CLIENT_RADIUS_PX: f64 = 21.0;

/// How a client is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Posture {
    Awake,
    /// It waits to be notified.
    Asleep,
    /// It takes no part for now.
    Away,
    /// It has crashed, or is paused.
    Stopped,
}

/// A client's disc around the origin.
pub(crate) fn client(text: &mut String, colour: Option<Colour>, posture: Posture) {
    let disc = Area::around(Point::ORIGIN, (2.0 * CLIENT_RADIUS_PX, 2.0 * CLIENT_RADIUS_PX));
    let (body, glyph) = match posture {
        Posture::Awake => (filled("body client", colour), "laptop".to_owned()),
        Posture::Away => ("body idle".to_owned(), "laptop fault".to_owned()),
        Posture::Stopped => (stroked("body fault", colour), "laptop fault".to_owned()),
        Posture::Asleep => {
            svg::rect(text, &stroked("body idle", colour), disc, CLIENT_RADIUS_PX);
            return svg::words(text, &filled("name middle", colour), 0.0, 4.5, "zz");
        }
    };
    svg::rect(text, &body, disc, CLIENT_RADIUS_PX);

    let mut laptop = Path::default();
    laptop.outline(&[(-8.0, -7.5), (8.0, -7.5), (8.0, 3.5), (-8.0, 3.5)]).stroke((-11.5, 7.5), (11.5, 7.5));
    svg::path(text, &glyph, laptop);
}

/// On the disc of a client that thinks it holds a lock, rightly or not.
pub(crate) fn worn_padlock(text: &mut String, colour: Option<Colour>, is_held: bool, left_edge: f64) {
    const RADIUS_PX: f64 = 11.0;
    let colour = colour.filter(|_| is_held);
    // It moves in where the picture's edge would cut it.
    let x = (-CLIENT_RADIUS_PX + 1.0).max(left_edge + RADIUS_PX + 1.0);
    let centre = Point { x, y: 0.6 * CLIENT_RADIUS_PX - 1.0 };
    let class = if is_held { stroked("hollow", colour) } else { "hollow doubted".to_owned() };
    svg::rect(text, &class, Area::around(centre, (2.0 * RADIUS_PX, 2.0 * RADIUS_PX)), RADIUS_PX);
    padlock(text, centre.pair(), [&filled("mark", colour), &stroked("shackle", colour)]);
}
