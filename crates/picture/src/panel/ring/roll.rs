//! The names of the keys that the headline counts, in a row below it. A small picture has only dots for its keys.

use super::super::canvas::Canvas;
use super::marks::{CHIP_PX, chip};
use super::{Placed, newly_unreachable};
use crate::flow::{Area, Point};
use crate::svg::Style;
use faultline_sim::sorted::sort_by_key;
use faultline_text::say;

pub(super) const HEIGHT_PX: f64 = CHIP_PX + 4.0;
const GAP_PX: f64 = 3.0;
/// For the number of keys that do not fit.
const MORE_PX: f64 = 26.0;

pub(super) fn draw(canvas: &mut Canvas, area: Area, placed @ Placed { keys, placement, .. }: Placed) {
    let mut counted = counted(placed);
    let width = |key: &usize| Style::NAME_ABOVE.width(&keys.labels[*key]) + 7.0;
    let length = |keys: &[usize]| keys.iter().map(|key| width(key) + GAP_PX).sum::<f64>();

    let mut more = 0;
    let mut more_px = 0.0;
    while length(&counted) + more_px > area.width && counted.pop().is_some() {
        more += 1;
        more_px = MORE_PX;
    }

    let y = area.middle().y;
    let mut x = area.middle().x - (length(&counted) + more_px - GAP_PX) / 2.0;
    for key in counted {
        let label = &keys.labels[key];
        let place = Area::around(Point { x: x + width(&key) / 2.0, y }, (width(&key), CHIP_PX - 2.0));
        canvas.svg += &chip(placement.now[key], placed.emphasis(key), place, &[label]);
        canvas.description.push(label.clone());
        x += width(&key) + GAP_PX;
    }
    if more > 0 {
        canvas.say(Style::KEY, (x, y + 4.2), &say!("+{more}", "+{more}"), MORE_PX);
    }
}

/// Clockwise, as their dots are.
fn counted(Placed { ring, keys, placement }: Placed) -> Vec<usize> {
    let unreachable = newly_unreachable(ring);
    let is_counted = |key: &usize| match unreachable {
        Some(owner) => placement.now[*key].map(usize::from) == Some(owner),
        None => placement.moved_from(*key).is_some(),
    };
    let mut counted: Vec<usize> = (0..placement.now.len()).filter(is_counted).collect();
    sort_by_key(&mut counted, |key| keys.positions.get(*key).copied());
    counted
}
