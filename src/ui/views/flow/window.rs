//! The window of tiles needed on each side of the playhead.

use super::tiles::TileSet;
use faultline_picture::flow::FlowLayout;
use faultline_picture::flow::camera::{Camera, tile_at};

/// The origin is moved when the viewport is this many tiles away from it, to preserve floating-point precision.
const ORIGIN_TILES_MAX: i64 = 40;

/// The needed tiles and their origin.
#[derive(Clone, Copy, PartialEq)]
pub struct Window {
    /// The first and the last tile in view.
    pub view: (i64, i64),
    /// The same, including the tiles that may scroll into view next.
    pub near: (i64, i64),
    pub at_playhead: i64,
    /// A tile index.
    pub origin: i64,
}

impl Window {
    /// The window for a playhead position, with marks revealed up to `shown_to`.
    pub fn of(camera: &Camera, (playhead, shown_to): (f64, f64), before: Option<Window>) -> Window {
        let view = camera.in_view(playhead);
        let near = camera.nearby(playhead);
        let origin =
            before.map(|before| before.origin).filter(|origin| origin.abs_diff(view.0) as i64 <= ORIGIN_TILES_MAX);
        Window { view, near, at_playhead: tile_at(shown_to), origin: origin.unwrap_or(view.0) }
    }

    /// The visible tiles up to the playhead, and from it on.
    pub fn in_view(&self) -> Tiles {
        self.sides(self.view, self.at_playhead)
    }

    /// The same, including the tiles that the viewport or the playhead may reach next.
    pub fn nearby(&self) -> Tiles {
        self.sides(self.near, self.at_playhead + 1)
    }

    fn sides(&self, (first, last): (i64, i64), past_to: i64) -> Tiles {
        let some = |first: i64, last: i64| (first <= last).then_some((first, last));
        [some(first, last.min(past_to)), some(first.max(self.at_playhead), last)]
    }
}

/// A side (0 for the past, 1 for the future) and a tile index.
pub type TileRef = (usize, i64);

/// An inclusive range of tiles for each side.
pub type Tiles = [Option<(i64, i64)>; 2];

/// The undrawn tile nearest to the playhead.
pub fn undrawn(sides: &[TileSet; 2], tiles: Tiles, at_playhead: i64) -> Option<TileRef> {
    let mut next: Option<TileRef> = None;
    for (side, tile) in missing(sides, tiles) {
        let is_nearer =
            next.is_none_or(|(of, best)| of == side && tile.abs_diff(at_playhead) < best.abs_diff(at_playhead));
        if is_nearer && !sides[side].is_drawn(tile) {
            next = Some((side, tile));
        }
    }
    next
}

/// The tiles in these ranges that are not mounted.
pub fn missing(sides: &[TileSet; 2], tiles: Tiles) -> Vec<TileRef> {
    let mut missing = Vec::new();
    for side in [0, 1] {
        let Some((first, last)) = tiles[side] else { continue };
        for tile in first..=last {
            if !sides[side].is_mounted(tile) {
                missing.push((side, tile));
            }
        }
    }
    missing
}

/// Tiles that took at most this long to draw are mounted in one frame. Style and layout take the browser about a third
/// of that.
const MOUNT_BUDGET_MS: f64 = 12.0;

/// Mounts as many of these drawn tiles as fit in one frame.
pub fn mount(sides: &mut [TileSet; 2], tiles: Tiles) {
    let mut took_ms = 0.0;
    for (side, tile) in missing(sides, tiles) {
        let is_first = took_ms == 0.0;
        took_ms += sides[side].took_ms(tile);
        if took_ms > MOUNT_BUDGET_MS && !is_first {
            return;
        }
        sides[side].mount(tile);
    }
}

/// Draws the missing arrows that enter each side's first tile.
pub fn enter(flow: &FlowLayout, sides: &mut [TileSet; 2]) {
    for side in sides.iter_mut().filter(|side| !side.has_entered()) {
        side.enter(flow);
    }
}
