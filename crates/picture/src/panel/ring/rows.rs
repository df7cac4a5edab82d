//! Keys by owner, for an algorithm without a ring: a row of dots for each owner, or a bar where the keys are many.

use super::super::canvas::{Canvas, MUTED};
use super::{KEY_RADIUS_PX, KEYS_MAX, Placed, colour, dot, holding};
use crate::flow::Area;
use crate::svg::{self, Style};

const NAME_PX: f64 = 72.0;
const COUNT_PX: f64 = 62.0;

pub(super) fn draw(canvas: &mut Canvas, area: Area, Placed { ring, placement, .. }: Placed) {
    let pitch = ((area.height - 4.0) / ring.owners.len().max(1) as f64).min(44.0);
    let top = area.y + (area.height - pitch * ring.owners.len() as f64) / 2.0;
    let most = f64::from(placement.shares.iter().map(|share| share.keys).max().unwrap_or(0).max(1));
    let left = area.x + 10.0 + NAME_PX;
    let has_dots = placement.now.len() <= KEYS_MAX;
    let room = area.x + area.width - left - if has_dots { 4.0 } else { COUNT_PX };
    let step = (room / most).min(pitch).min(2.0 * KEY_RADIUS_PX + 3.0);
    for ((owner, share), index) in ring.owners.iter().zip(&placement.shares).zip(0u16..) {
        let y = top + (f64::from(index) + 0.5) * pitch;
        canvas.say(Style { class: "tiny", ..MUTED }, (area.x + 10.0, y + 4.0), &canvas.name(owner.node), NAME_PX - 4.0);
        let keys = (0..).zip(&placement.now).filter(|(_, owner)| **owner == Some(index)).map(|(key, _)| key);
        let holding = holding(owner, share.keys);
        if has_dots && share.keys > 0 {
            canvas.description.push(holding.in_language(canvas.language).to_owned());
            for (key, slot) in keys.zip(0u32..) {
                let radius = (step / 2.0 - 1.0).clamp(1.0, KEY_RADIUS_PX);
                dot(&mut canvas.svg, placement, key, (left + (f64::from(slot) + 0.5) * step, y), radius);
            }
            continue;
        }
        let moved = keys.filter(|key| placement.moved_from(*key).is_some()).count() as f64;
        let width = room * f64::from(share.keys) / most;
        let height = (pitch - 4.0).clamp(1.0, 16.0);
        let bar = Area { x: left, y: y - height / 2.0, width, height };
        svg::rect(&mut canvas.svg, "track", bar, 2.0);
        svg::rect(&mut canvas.svg, &colour(index.into()), Area { width: room * moved / most, ..bar }, 2.0);
        canvas.say(MUTED, (left + width + 4.0, y + 4.0), &holding, COUNT_PX - 6.0);
    }
}
