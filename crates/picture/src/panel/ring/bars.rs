//! Each server's share of the whole hash space, against its fair share. A dozen keys are too few to show how even a ring is.

use super::super::canvas::Canvas;
use super::marks::{DISC_PX, Server, paint};
use super::{Placed, words};
use crate::colour::filled;
use crate::flow::{Area, Point};
use crate::path::Path;
use crate::svg::{self, Style};
use faultline_text::{Text, say};

pub(super) const PITCH_PX: f64 = 2.0 * DISC_PX + 2.0;
pub(super) const LABEL_PX: f64 = 20.0;
const SHARE_PX: f64 = 46.0;
/// In narrower rows the shares would overlap, so the bars speak for themselves.
const WORDED_PITCH_PX_MIN: f64 = 13.0;
/// A bar of this many fair shares fills its row, so that the mark stays in place while the bars change.
const FAIR_SHARES: f64 = 2.2;

pub(super) struct Bars {
    area: Area,
    pitch: f64,
}

impl Bars {
    /// In the middle of its room.
    pub fn of(room: Area, count: usize) -> Bars {
        let pitch = ((room.height - LABEL_PX) / count.max(1) as f64).clamp(1.0, PITCH_PX + 8.0);
        Bars { area: Area::around(room.middle(), (room.width, LABEL_PX + pitch * count as f64)), pitch }
    }

    pub fn disc_px(&self) -> f64 {
        (self.pitch / 2.0 - 1.0).clamp(1.0, DISC_PX)
    }

    /// The centre of a row's disc.
    pub fn disc(&self, row: usize) -> Point {
        Point { x: self.area.x + self.disc_px(), y: self.area.y + LABEL_PX + (row as f64 + 0.5) * self.pitch }
    }

    pub fn draw(&self, canvas: &mut Canvas, Placed { ring, placement, .. }: Placed, shown: &[usize]) {
        let members = || ring.owners.iter().filter(|owner| owner.available);
        let weights: f64 = members().map(|owner| f64::from(owner.weight)).sum();
        let fair = |weight: u32| f64::from(weight) / weights.max(1.0);
        let share = |index: usize| placement.shares.get(index).map_or(0, |share| share.millionths);
        let heaviest = members().map(|owner| owner.weight).max().unwrap_or(1);
        let largest = shown.iter().map(|index| f64::from(share(*index)) / 1e6).fold(0.0, f64::max);

        let left = self.area.x + 2.0 * self.disc_px() + 8.0;
        let right = self.area.x + self.area.width;
        let scale = (right - left - SHARE_PX) / (FAIR_SHARES * fair(heaviest)).max(largest).min(1.0);
        let height = (self.pitch - 4.0).clamp(1.0, 18.0);
        let mut marks = Path::default();
        for (row, &index) in shown.iter().enumerate() {
            let owner = &ring.owners[index];
            let y = self.disc(row).y;
            let bar = Area { x: left, y: y - height / 2.0, width: scale * f64::from(share(index)) / 1e6, height };
            svg::rect(&mut canvas.svg, &filled("mark", paint(index)), bar, 4.0);
            if owner.available {
                let x = left + scale * fair(owner.weight);
                marks.stroke((x, y - self.pitch / 2.0), (x, y + self.pitch / 2.0));
            }

            canvas.description.push(canvas.name(owner.node).in_language(canvas.language).to_owned());
            let words = words::absence(owner).unwrap_or_else(|| words::percent(share(index)));
            if self.pitch >= WORDED_PITCH_PX_MIN {
                canvas.say(Style { class: "name end", ..Style::NAME }, (right, y + 4.5), &words, SHARE_PX - 2.0);
            } else {
                canvas.description.push(words.in_language(canvas.language).to_owned());
            }
        }
        svg::path(&mut canvas.svg, "fair", marks);

        let Some(first) = members().next() else { return };
        let percent = words::percent((fair(first.weight) * 1e6) as u32);
        let label = if members().all(|owner| owner.weight == heaviest) {
            say!("fair share: {percent}", "平均份额：{percent}")
        } else {
            Text::new("fair share by weight", "按权重应得的份额")
        };
        let style = Style { class: "key small middle", ..Style::KEY };
        let size = (canvas.width(style, &label).min(self.area.width), 0.0);
        let x = self.area.confine(Point { x: left + scale * fair(first.weight), y: 0.0 }, size).x;
        canvas.say(style, (x, self.area.y + 14.0), &label, self.area.width);
    }

    /// For the servers whose own disc is on the ring.
    pub fn draw_disc(&self, canvas: &mut Canvas, row: usize, server: Server) {
        server.draw(canvas, self.disc(row), self.disc_px());
    }
}
