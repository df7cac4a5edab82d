//! A bucket of keys for each server, for an algorithm without a ring. Under hash mod N each key shows its hash, and each bucket
//! its remainder.

use super::super::canvas::Canvas;
use super::marks::{CHIP_PX, DISC_PX, Emphasis, chip, paint, short_name};
use super::{KEYS_MAX, Lookup, Placed, words};
use crate::colour::{filled, stroked};
use crate::flow::{Area, Point};
use crate::svg::{self, Style};
use faultline_text::{Text, say};

const WIDTH_PX_MAX: f64 = 168.0;
const HEIGHT_PX_MAX: f64 = 290.0;
const GAP_PX: f64 = 6.0;
const LINE_PX: f64 = 18.0;
const PITCH_PX: f64 = CHIP_PX + 5.0;
/// The least width of a chip with its key and hash, and of one that also says where the key has come from.
const NAMED_PX_MIN: f64 = 52.0;
const ORIGIN_PX_MIN: f64 = 132.0;
const DOT_PITCH_PX: f64 = 14.0;
const NOTE: Style = Style { class: "key small middle", ..Style::KEY };

pub(super) struct Buckets {
    area: Area,
    /// For each of the servers that are shown.
    columns: Vec<(usize, Area)>,
}

impl Buckets {
    pub fn of(area: Area, shown: &[usize]) -> Buckets {
        let area = Area::around(area.middle(), (area.width, area.height.min(HEIGHT_PX_MAX)));
        let pitch = (area.width / shown.len().max(1) as f64).min(WIDTH_PX_MAX);
        let left = area.middle().x - (pitch * shown.len() as f64 - GAP_PX) / 2.0;
        let column = |place: usize| Area {
            x: left + place as f64 * pitch,
            width: pitch - GAP_PX,
            height: area.height - LINE_PX - 4.0,
            ..area
        };
        Buckets { area, columns: shown.iter().enumerate().map(|(place, index)| (*index, column(place))).collect() }
    }

    pub fn disc_px(&self) -> f64 {
        self.columns.first().map_or(DISC_PX, |(_, column)| (column.width / 2.0).clamp(1.0, DISC_PX))
    }

    pub fn discs(&self) -> Vec<(usize, Point)> {
        let centre = |column: &Area| Point { x: column.middle().x, y: column.y + 6.0 + self.disc_px() };
        self.columns.iter().map(|(index, column)| (*index, centre(column))).collect()
    }

    /// The room for a bucket's keys, below its disc and its rule.
    fn inside(&self, column: Area) -> Area {
        let above = 2.0 * self.disc_px() + LINE_PX + 14.0;
        Area { x: column.x + 4.0, y: column.y + above, width: column.width - 8.0, height: column.height - above - 4.0 }
    }

    pub fn draw(&self, canvas: &mut Canvas, placed @ Placed { ring, keys, placement }: Placed) {
        let count = ring.owners.iter().filter(|owner| owner.available).count();
        let most = placement.shares.iter().map(|share| share.keys).max().unwrap_or(0).max(1);
        for &(index, column) in &self.columns {
            let owner = &ring.owners[index];
            let class = if owner.available { filled("mark tint", paint(index)) } else { "zone".to_owned() };
            svg::rect(&mut canvas.svg, &class, column, 10.0);

            let own = placement.shares.get(index).map_or(0, |share| share.keys);
            let remainder = ring.owners[..index].iter().filter(|owner| owner.available).count();
            let rule = match words::absence(owner) {
                Some(absence) => [absence.clone(), absence],
                None if keys.hashes.is_empty() => [words::keys(own as usize), say!("{own}", "{own}")],
                None => {
                    [format!("hash mod {count} = {remainder}"), format!("mod {count} = {remainder}")].map(words::same)
                }
            };
            let inside = self.inside(column);
            let style = Style { class: "small middle", ..NOTE };
            canvas.description.push(canvas.name(owner.node).in_language(canvas.language).to_owned());
            canvas.say(
                style,
                (column.middle().x, inside.y - 9.0),
                canvas.fitting(style, &rule, inside.width),
                column.width - 2.0,
            );

            if placement.now.len() > KEYS_MAX {
                let moved = owned_by(placed, index).filter(|key| placement.moved_from(*key).is_some()).count();
                for (class, number) in
                    [(stroked("hollow", paint(index)), own), (filled("mark", paint(index)), moved as u32)]
                {
                    let height = inside.height * f64::from(number) / f64::from(most);
                    svg::rect(
                        &mut canvas.svg,
                        &class,
                        Area { y: inside.y + inside.height - height, height, ..inside },
                        4.0,
                    );
                }
            }
        }

        if !keys.hashes.is_empty() && self.has_names(placed) {
            let modulus = words::modulus(ring);
            let note = [
                say!(
                    "Hashes are shown mod {modulus}, which keeps every remainder",
                    "哈希值按 mod {modulus} 显示，余数不受影响"
                ),
                say!("Hashes are shown mod {modulus}", "哈希值按 mod {modulus} 显示"),
            ];
            let point = (self.area.middle().x, self.area.y + self.area.height - 5.0);
            canvas.say(NOTE, point, canvas.fitting(NOTE, &note, self.area.width), self.area.width);
        }
    }

    /// The distance from one chip to the next.
    fn pitch(&self, placed: Placed) -> f64 {
        let most = placed.placement.shares.iter().map(|share| share.keys).max().unwrap_or(0);
        let height = self.columns.first().map_or(0.0, |(_, column)| self.inside(*column).height);
        (height / f64::from(most + 1)).min(PITCH_PX)
    }

    pub fn has_names(&self, placed: Placed) -> bool {
        let is_wide = self.columns.iter().all(|(_, column)| self.inside(*column).width >= NAMED_PX_MIN);
        is_wide && self.pitch(placed) >= CHIP_PX - 2.0
    }

    /// Of the key in this place of a bucket: its centre and its size.
    fn slot(&self, placed: Placed, column: Area, place: usize) -> (Point, (f64, f64)) {
        let inside = self.inside(column);
        if self.has_names(placed) {
            let pitch = self.pitch(placed);
            let centre = Point { x: inside.middle().x, y: inside.y + (place as f64 + 0.5) * pitch };
            return (centre, (inside.width, CHIP_PX.min(pitch - 2.0)));
        }

        let per_row = ((inside.width / DOT_PITCH_PX) as usize).max(1);
        let x = inside.middle().x + ((place % per_row) as f64 - (per_row - 1) as f64 / 2.0) * DOT_PITCH_PX;
        let y = inside.y + ((place / per_row) as f64 + 0.5) * DOT_PITCH_PX;
        (inside.confine(Point { x, y }, (0.0, DOT_PITCH_PX)), (DOT_PITCH_PX - 4.0, DOT_PITCH_PX - 4.0))
    }

    pub fn keys(
        &self,
        canvas: &mut Canvas,
        placed @ Placed { ring, keys, placement }: Placed,
    ) -> Vec<(usize, Point, String)> {
        let mut chips = Vec::new();
        for &(index, column) in self.columns.iter().filter(|_| placement.now.len() <= KEYS_MAX) {
            for (place, key) in owned_by(placed, index).enumerate() {
                let (centre, size) = self.slot(placed, column, place);
                let from = placement.moved_from(key).and_then(|from| ring.owners.get(usize::from(from)));
                let label = words::labelled(ring, &keys.labels[key], keys.hashes.get(key).copied());
                let origin = from.map_or(Text::NONE, |from| {
                    let name = short_name(&canvas.name(from.node));
                    say!("from {name}", "来自 {name}")
                });

                let all = [label.as_str(), origin.in_language(canvas.language)];
                let fitting = if !self.has_names(placed) {
                    0
                } else if size.0 >= ORIGIN_PX_MIN {
                    2
                } else {
                    1
                };
                let area = Area::around(Point::ORIGIN, size);
                chips.push((key, centre, chip(Some(index as u16), placed.emphasis(key), area, &all[..fitting])));
            }
        }
        chips
    }

    /// Outlines the bucket of a key. A key that the reader has typed joins the others.
    pub fn draw_lookup(&self, canvas: &mut Canvas, placed: Placed, lookup: &Lookup) {
        let owner = usize::from(lookup.owner);
        let Some(&(_, column)) = self.columns.iter().find(|(index, _)| *index == owner) else { return };
        svg::rect(&mut canvas.svg, "sought", column, 10.0);

        if lookup.is_typed && self.has_names(placed) {
            let place = owned_by(placed, owner).take_while(|key| placed.keys.labels[*key] != lookup.label).count();
            let (centre, size) = self.slot(placed, column, place);
            let label = words::labelled(placed.ring, &lookup.label, lookup.hash);
            canvas.svg += &chip(None, Emphasis::None, Area::around(centre, size), &[&label]);
        }
    }
}

fn owned_by(placed: Placed, owner: usize) -> impl Iterator<Item = usize> {
    placed.placement.now.iter().enumerate().filter(move |(_, own)| **own == Some(owner as u16)).map(|(key, _)| key)
}
