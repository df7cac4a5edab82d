//! Arranges the parts of the picture in an area: a headline above the ring and its bars, or above the buckets.

use super::super::canvas::Canvas;
use super::bars::{self, Bars};
use super::buckets::Buckets;
use super::marks::{DISC_PX, Server};
use super::{Circle, KEYS_MAX, Lookup, Placed, roll, words};
use crate::flow::{Area, Point};
use crate::svg::Style;
use faultline_text::Text;

const MARGIN_PX: f64 = 8.0;
const WIDTH_PX_MAX: f64 = 720.0;
/// The headline with its second line and without it, and the least height of a picture that has that line.
const HEADLINE_PX: (f64, f64) = (52.0, 32.0);
const TWO_LINES_PX_MIN: f64 = 230.0;
/// From this width on, the bars are beside a large ring.
const WIDE_PX: f64 = 520.0;
/// The usual side of a ring's square, in a wide picture and in a narrow one, and the least that is legible.
const RING_PX: (f64, f64) = (284.0, 244.0);
const RING_PX_MIN: f64 = 150.0;
const BARS_PX_MIN: f64 = 140.0;
/// Bars below a ring are longer, which is worth a somewhat smaller ring.
const ABOVE_SHARE_MIN: f64 = 0.85;

pub(crate) struct Sheet {
    headline: Area,
    /// For the names of keys that are only dots.
    roll: Option<Area>,
    form: Form,
    /// The owners that are shown, by their index.
    shown: Vec<usize>,
    /// The centre of each one's disc, and their radius. The caller draws them, because in Live they are nodes.
    pub discs: Vec<(usize, Point)>,
    pub disc_px: f64,
}

enum Form {
    Ring(Circle, Bars),
    Buckets(Buckets),
}

fn bars_px(servers: usize) -> f64 {
    bars::LABEL_PX + servers as f64 * bars::PITCH_PX
}

impl Sheet {
    /// The height at which a picture of this width has a large ring, and room for so many servers.
    pub fn height(width: f64, servers: usize) -> f64 {
        let body = if width >= WIDE_PX { RING_PX.0.max(bars_px(servers)) } else { RING_PX.1 + bars_px(servers) };
        HEADLINE_PX.0 + body + MARGIN_PX
    }

    /// It shows the members, those that have just left, and those that have stopped.
    pub fn of(area: Area, placed: Placed) -> Sheet {
        let owners = &placed.ring.owners;
        let is_shown = |index: &usize| {
            let owner = &owners[*index];
            owner.available || owner.was_available || owner.outage.is_some()
        };
        Sheet::showing(area, placed, (0..owners.len()).filter(is_shown).collect())
    }

    /// Whether it would be legible with all its servers at once.
    pub fn fits(area: Area, placed: Placed) -> bool {
        let sheet = Sheet::showing(area, placed, (0..placed.ring.owners.len()).collect());
        let is_tiny = matches!(sheet.form, Form::Ring(circle, _) if circle.side() < RING_PX_MIN);
        sheet.disc_px >= DISC_PX && !is_tiny
    }

    fn showing(area: Area, placed: Placed, shown: Vec<usize>) -> Sheet {
        let area = Area::around(area.middle(), ((area.width - 2.0 * MARGIN_PX).min(WIDTH_PX_MAX), area.height));
        let headline =
            Area { height: if area.height >= TWO_LINES_PX_MIN { HEADLINE_PX.0 } else { HEADLINE_PX.1 }, ..area };
        let body =
            Area { y: area.y + headline.height, height: area.height - headline.height - MARGIN_PX / 2.0, ..area };

        let sheet = Sheet::arranged(headline, body, placed, shown);
        if sheet.has_names(placed) || placed.placement.now.len() > KEYS_MAX || headline.height < HEADLINE_PX.0 {
            return sheet;
        }
        let below = Area { y: body.y + roll::HEIGHT_PX, height: body.height - roll::HEIGHT_PX, ..body };
        let roll = Some(Area { height: roll::HEIGHT_PX, ..body });
        Sheet { roll, ..Sheet::arranged(headline, below, placed, sheet.shown) }
    }

    fn arranged(headline: Area, body: Area, placed: Placed, shown: Vec<usize>) -> Sheet {
        if placed.placement.arcs.is_empty() {
            let buckets = Buckets::of(body, &shown);
            return Sheet {
                headline,
                roll: None,
                discs: buckets.discs(),
                disc_px: buckets.disc_px(),
                shown,
                form: Form::Buckets(buckets),
            };
        }

        // The ring keeps its place while servers come and go.
        let [square, rest] = divide(body, bars_px(placed.ring.owners.len()));
        let circle = Circle::fit(square);
        let bars = Bars::of(rest, shown.len());
        let on_ring = circle.servers(placed);
        let disc = |(row, index): (usize, &usize)| {
            on_ring.iter().find(|(own, _)| own == index).copied().unwrap_or((*index, bars.disc(row)))
        };
        let discs = shown.iter().enumerate().map(disc).collect();
        Sheet { headline, roll: None, discs, disc_px: bars.disc_px(), shown, form: Form::Ring(circle, bars) }
    }

    fn has_names(&self, placed: Placed) -> bool {
        match &self.form {
            Form::Ring(circle, _) => circle.named_px(placed.keys).is_some(),
            Form::Buckets(buckets) => buckets.has_names(placed),
        }
    }

    /// All but the keys and the discs. A key that the reader has typed takes the headline.
    pub fn draw(&self, canvas: &mut Canvas, placed: Placed, typed: Option<&Lookup>) {
        let (headline, line) = match typed {
            Some(lookup) => words::of_lookup(canvas, placed.ring, lookup),
            None => words::of_placement(canvas, placed),
        };
        canvas.headline(self.headline, &headline);
        if self.headline.height >= HEADLINE_PX.0 {
            let point = (self.headline.middle().x, self.headline.y + 43.0);
            let style = Style { class: "key middle", size: 13.0 };
            canvas.say(style, point, canvas.fitting(style, &line, self.headline.width), self.headline.width);
        }
        if let Some(area) = self.roll.filter(|_| typed.is_none()) {
            roll::draw(canvas, area, placed);
        }

        match &self.form {
            Form::Buckets(buckets) => buckets.draw(canvas, placed),
            Form::Ring(circle, bars) => {
                circle.draw_band(&mut canvas.svg, placed);
                if typed.is_none() {
                    circle.draw_balance(canvas, placed);
                }
                bars.draw(canvas, placed, &self.shown);
                for (row, (index, _)) in self.discs.iter().enumerate().filter(|(row, (_, at))| *at != bars.disc(*row)) {
                    bars.draw_disc(canvas, row, Server::of(placed.ring, *index));
                }
            }
        }
    }

    /// What a reader's action may change, as sentences for a screen reader.
    pub fn results(canvas: &Canvas, placed: Placed, typed: Option<&Lookup>) -> Vec<Text> {
        let mut results = vec![words::spoken(words::of_placement(canvas, placed))];
        results.extend(words::of_balance(placed));
        results.extend(typed.map(|lookup| words::spoken(words::of_lookup(canvas, placed.ring, lookup))));
        results
    }

    /// Each of a few keys with its centre, and its chip around the origin.
    pub fn keys(&self, canvas: &mut Canvas, placed: Placed) -> Vec<(usize, Point, String)> {
        match &self.form {
            Form::Ring(circle, _) => circle.keys(placed),
            Form::Buckets(buckets) => buckets.keys(canvas, placed),
        }
    }

    pub fn has_ring(&self) -> bool {
        matches!(self.form, Form::Ring(..))
    }

    pub fn draw_lookup(&self, canvas: &mut Canvas, placed: Placed, lookup: &Lookup) {
        if !lookup.is_typed {
            let (headline, _) = words::of_lookup(canvas, placed.ring, lookup);
            canvas.description.push(headline.sentence().in_language(canvas.language).to_owned());
        }
        match &self.form {
            Form::Ring(circle, _) => circle.draw_lookup(&mut canvas.svg, placed, lookup),
            Form::Buckets(buckets) => buckets.draw_lookup(canvas, placed, lookup),
        }
    }
}

/// The ring's square and the bars' room: one above the other, unless the ring is much larger beside them.
fn divide(body: Area, bars_px: f64) -> [Area; 2] {
    let gap = if body.width >= WIDE_PX { 36.0 } else { 10.0 };
    let above = body.width.min(body.height - bars_px);
    let beside = body.height.min(body.width - gap - BARS_PX_MIN.max(0.36 * body.width)).max(1.0);
    if above > ABOVE_SHARE_MIN * beside {
        let rest = Area { y: body.y + above, height: bars_px, ..body };
        return [Area { height: above, ..body }, Area::around(rest.middle(), (body.width.min(360.0), bars_px))];
    }

    let width = (body.width - beside - gap).min(320.0);
    let x = body.middle().x - (beside + gap + width) / 2.0;
    [Area { x, width: beside, ..body }, Area { x: x + beside + gap, width, ..body }]
}
