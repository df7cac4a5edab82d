//! Draws a line at a lock: the service as a band with a tile for each entry, an arc for each watch, and each client below its
//! tile. A strip has no clients, so its tiles have their names.

use super::super::canvas::{Canvas, MUTED};
use super::line::{Line, Place, Role};
use crate::card::{self, CLIENT_RADIUS_PX};
use crate::colour::{filled, stroked};
use crate::flow::{Area, Point};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_scenario::run::Scene;
use faultline_sim::show::Lease;
use faultline_text::say;

/// The usual and the least height with the clients, and that of a strip.
pub(crate) const HEIGHT_PX: f64 = 286.0;
const HEIGHT_PX_MIN: f64 = 196.0;
pub(crate) const COMPACT_PX: f64 = 64.0;
const HEADLINE_PX: f64 = 32.0;
const BAND_PX: f64 = 54.0;
const TILE_PX: f64 = 28.0;
/// A client's disc, its name and its state.
const CLIENT_PX: f64 = 2.0 * CLIENT_RADIUS_PX + 42.0;
/// From a client's centre to the baseline of its state.
const STATE_PX: f64 = CLIENT_RADIUS_PX + 35.0;
/// The least and the greatest distance from one place to the next.
const PITCH_PX: (f64, f64) = (56.0, 136.0);
const MARGIN_PX: f64 = 6.0;

pub(crate) struct Sheet {
    area: Area,
    pub band: Area,
    /// The height of the highest arc.
    arcs_px: f64,
    /// Of the first place, and from one to the next.
    left: f64,
    pub pitch: f64,
    /// The height of the clients' centres. A strip has none.
    clients_y: Option<f64>,
    /// How many places fit.
    count: usize,
}

impl Sheet {
    pub fn of(area: Area, line: &Line) -> Sheet {
        let area = Area::around(area.middle(), (area.width, area.height.min(HEIGHT_PX + 30.0)));
        let spare = (area.height - HEADLINE_PX - BAND_PX - CLIENT_PX).max(0.0);
        let count = line.places.len();
        let pitch = ((area.width - 2.0 * MARGIN_PX) / count.max(1) as f64).min(PITCH_PX.1);
        let width = (pitch * count as f64).max(2.0 * PITCH_PX.1).min(area.width - 2.0 * MARGIN_PX);
        let band =
            Area { x: area.middle().x - width / 2.0, y: area.y + HEADLINE_PX + 0.45 * spare, width, height: BAND_PX };

        let clients_y = Some(band.y + BAND_PX + 0.55 * spare + CLIENT_RADIUS_PX);
        let left = area.middle().x - pitch * count as f64 / 2.0;
        Sheet { area, band, arcs_px: 0.45 * spare + 4.0, left, pitch, clients_y, count }
    }

    pub fn compact(area: Area, line: &Line) -> Sheet {
        let band = Area { x: area.x + MARGIN_PX, y: area.y + 19.0, width: area.width - 2.0 * MARGIN_PX, height: 42.0 };
        let fitting = ((band.width / (PITCH_PX.0 + 10.0)) as usize).max(2);
        let count = if line.places.len() > fitting { fitting - 1 } else { line.places.len() };
        let pitch = (band.width / line.places.len().clamp(1, fitting) as f64).min(PITCH_PX.1 + 30.0);
        Sheet { area, band, arcs_px: 20.0, left: band.x, pitch, clients_y: None, count }
    }

    pub fn is_legible(&self) -> bool {
        self.pitch >= PITCH_PX.0 && self.area.height >= HEIGHT_PX_MIN
    }

    /// The places that fit, with their indices.
    pub fn places<'a>(&self, line: &'a Line) -> impl Iterator<Item = (usize, &'a Place)> + use<'a> {
        line.places.iter().enumerate().take(self.count)
    }

    pub fn tile(&self, index: usize) -> Area {
        let x = self.left + (index as f64 + 0.5) * self.pitch;
        match self.clients_y {
            Some(_) => {
                Area::around(Point { x, y: self.band.y + 7.0 + TILE_PX / 2.0 }, ((self.pitch - 8.0).min(84.0), TILE_PX))
            }
            None => Area::around(Point { x, y: self.band.middle().y }, (self.pitch - 8.0, self.band.height - 6.0)),
        }
    }

    /// The centre of the client at a place.
    pub fn client(&self, index: usize) -> Point {
        Point { x: self.tile(index).middle().x, y: self.clients_y.unwrap_or(self.band.y) }
    }

    /// The room for that client's state.
    pub fn state(&self, index: usize) -> Area {
        Area::around(self.client(index) + Point { x: 0.0, y: STATE_PX - 4.0 }, (self.pitch.min(80.0), 14.0))
    }

    /// The bar on which a tile's lease runs down, around the tile's centre.
    pub fn lease_track(&self) -> Area {
        let Area { width, height, .. } = self.tile(0);
        Area { x: 6.0 - width / 2.0, y: height / 2.0 - 5.0, width: width - 12.0, height: 2.5 }
    }

    /// What does not move: the headline, the band and the watches.
    pub fn draw_ground(&self, canvas: &mut Canvas, line: &Line) {
        svg::rect(&mut canvas.svg, "idle", self.band, 12.0);
        if self.clients_y.is_some() {
            canvas.headline(self.area, &line.headline);
        } else if line.places.is_empty() {
            let point = (self.band.x + 12.0, self.band.middle().y + 4.0);
            canvas.say(Style::KEY, point, &line.headline.rest[0], self.band.width - 24.0);
        }

        let more = line.places.len() - self.count;
        if more > 0 {
            let Point { x, y } = self.tile(self.count).middle();
            canvas.say(Style::NAME_ABOVE, (x, y + 4.0), &say!("+{more}", "+{more}"), self.pitch);
        }
        self.draw_watches(canvas, line);
    }

    /// Arcs nest by the distance that they span, so none crosses another.
    fn draw_watches(&self, canvas: &mut Canvas, line: &Line) {
        let watches = || self.places(line).filter_map(|(index, place)| Some((index, place, place.watches?)));
        let longest = watches().map(|(index, _, watched)| index - watched).max().unwrap_or(1).max(2);
        for (index, place, watched) in watches() {
            let [own, other] = [index, watched].map(|index| self.tile(index));
            let span = index - watched;
            let from = Point { x: own.middle().x - 0.15 * own.width, y: own.y };
            let to = Point { x: other.middle().x + other.width * (0.35 - 0.14 * span as f64), y: other.y - 1.0 };
            // A cubic curve rises by three quarters of its control points' height.
            let rise = self.arcs_px * (0.4 + 0.6 * span as f64 / longest as f64) / 0.78;

            let mut arc = Path::default();
            arc.to(from.x, from.y).curve([(from.x, from.y - rise), (to.x, to.y - rise), to.pair()]);
            arc.to(to.x - 3.5, to.y - 6.0).line(to.x, to.y).line(to.x + 5.0, to.y - 5.0);
            svg::path(&mut canvas.svg, &stroked("watch", place.colour), arc);

            let [name, watched] = [place, &line.places[watched]].map(|place| &place.name);
            canvas.description.push(
                say!("{name} watches {watched}", "{name:#}监听{watched:#}").in_language(canvas.language).to_owned(),
            );
        }
    }

    /// A place's tile around the origin. It is empty for a client that has no entry, unless this is a strip.
    pub fn draw_tile(&self, canvas: &mut Canvas, place: &Place) -> String {
        let start = canvas.svg.len();
        let Area { width, height, .. } = self.tile(0);
        let (body, ink) = match place.role {
            Role::Holder => (filled("asks", place.colour), "held".to_owned()),
            Role::Former => ("place lost".to_owned(), "key".to_owned()),
            _ => (stroked("hollow", place.colour), filled("", place.colour)),
        };
        let strong = Style { class: &format!("name small middle {ink}"), ..Style::NAME_ABOVE };

        if self.clients_y.is_none() {
            let weak = Style { class: &format!("tiny middle {ink}"), ..MUTED };
            svg::rect(&mut canvas.svg, &body, Area::around(Point::ORIGIN, (width, height)), 7.0);
            canvas.say(strong, (0.0, -4.0), &place.name, width - 6.0);
            canvas.say(weak, (0.0, 9.5), canvas.fitting(weak, &place.brief(), width - 6.0), width - 6.0);
        } else if let Some(entry) = &place.entry {
            svg::rect(&mut canvas.svg, &body, Area::around(Point::ORIGIN, (width, height)), 7.0);
            canvas.say(strong, (0.0, 3.5), entry, width - 6.0);
        }
        canvas.svg.split_off(start)
    }

    /// Around a client's centre: a halo if it has been woken, and its state below its name.
    pub fn draw_state(&self, canvas: &mut Canvas, place: &Place) -> String {
        let start = canvas.svg.len();
        if place.is_woken {
            let radius = CLIENT_RADIUS_PX + 7.0;
            let halo = Area::around(Point::ORIGIN, (2.0 * radius, 2.0 * radius));
            svg::rect(&mut canvas.svg, &filled("mark tint woken", place.colour), halo, radius);
        }
        if let Some((words, class)) = &place.state {
            let style = Style { class: &format!("name small middle {class}"), ..Style::NAME_ABOVE };
            let room = self.pitch - 2.0;
            canvas.say(style, (0.0, STATE_PX), canvas.fitting(style, words, room), room);
        }
        canvas.svg.split_off(start)
    }

    /// All of it, as a still picture.
    pub(crate) fn draw_whole(&self, canvas: &mut Canvas, line: &Line, scene: &Scene) {
        self.draw_ground(canvas, line);
        for (index, place) in self.places(line) {
            let centre = self.tile(index).middle();
            if self.clients_y.is_some() && place.node.is_some() {
                self.draw_client(canvas, index, place);
            }

            let mut tile = self.draw_tile(canvas, place);
            if let Some(Lease { ends, length }) = place.lease {
                let share = ends.max(scene.at).since(scene.at).as_micros() as f64 / length.as_micros().max(1) as f64;
                let track = self.lease_track();
                svg::rect(&mut tile, "remaining", Area { width: track.width * share.min(1.0), ..track }, 1.0);
            }
            canvas.svg += &svg::moved(&tile, centre.x, centre.y);
        }
    }

    fn draw_client(&self, canvas: &mut Canvas, index: usize, place: &Place) {
        let centre = self.client(index);
        if place.entry.is_some() {
            let mut stem = Path::default();
            stem.stroke(self.tile(index).middle().pair(), centre.pair());
            svg::path(&mut canvas.svg, &stroked("stem link", place.colour.filter(|_| place.is_woken)), stem);
        }

        let mut client = self.draw_state(canvas, place);
        card::client(&mut client, place.colour, place.posture());
        if place.role == Role::Holder {
            card::worn_padlock(&mut client, place.colour, true, self.area.x - centre.x);
        }
        canvas.svg += &svg::moved(&client, centre.x, centre.y);
        canvas.say(Style::NAME_ABOVE, (centre.x, centre.y + CLIENT_RADIUS_PX + 18.0), &place.name, self.pitch - 2.0);
    }
}
