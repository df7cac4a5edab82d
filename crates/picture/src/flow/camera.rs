//! The camera: the visible part of the axis. The playhead stays near the far edge, to show as much of the past as
//! possible.

use super::flow_layout::{LEAD_PX, TRAIL_PX};

/// How far past the playhead marks are drawn, so that those at its instant are not clipped.
pub const NIB_PX: f64 = 8.0;
/// How far past the playhead a label may start: enough for an arrow that has just left.
pub const LABEL_AHEAD_PX: f64 = 44.0;
/// The length of a tile, the unit of drawing. A dense tile takes less than a frame even on a slow machine.
pub const TILE_PX: f64 = 240.0;

/// The maximum zoom for fitting a short run to its view.
pub(crate) const FIT_MAX: f64 = 3.0;

/// The zoom that fits a short run to the view.
pub fn fitting(view_px: f64, length: f64) -> f64 {
    (view_px / (LEAD_PX + length + TRAIL_PX)).clamp(1.0, FIT_MAX)
}

/// A view of the canvas. Lengths are in pixels along the axis.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    pub view: f64,
    /// The position of the last instant.
    pub length: f64,
    /// How much of the view lies ahead of the playhead.
    trail: f64,
}

impl Camera {
    pub fn new(view: f64, length: f64) -> Camera {
        Camera { view, length, trail: TRAIL_PX }
    }

    /// Sets how much of the view is ahead of the playhead.
    #[must_use]
    pub(crate) fn with_trail(self, trail: f64) -> Camera {
        Camera { trail, ..self }
    }

    /// Where the canvas ends.
    pub fn end(&self) -> f64 {
        self.length + self.trail
    }

    /// The start of the view for a playhead position.
    pub fn start(&self, playhead: f64) -> f64 {
        (playhead.min(self.length) + self.trail - self.view).max(-LEAD_PX)
    }

    /// The first and last visible tiles.
    pub fn in_view(&self, playhead: f64) -> (i64, i64) {
        let start = self.start(playhead);
        let (first, last) = self.all();
        (tile_at(start).max(first), tile_at(start + self.view).min(last))
    }

    /// The visible tiles plus one on each side, for prefetching.
    pub fn nearby(&self, playhead: f64) -> (i64, i64) {
        let (from, to) = self.in_view(playhead);
        let (first, last) = self.all();
        ((from - 1).max(first), (to + 1).min(last))
    }

    /// The first and last tiles of the canvas.
    fn all(&self) -> (i64, i64) {
        (tile_at(-LEAD_PX), tile_at(self.end()))
    }
}

/// The tile at a position along the axis.
pub fn tile_at(along: f64) -> i64 {
    (along / TILE_PX).floor() as i64
}

/// Where a tile begins along the axis.
pub fn tile_start(tile: i64) -> f64 {
    tile as f64 * TILE_PX
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_runs_fit_and_long_ones_scroll() {
        let short = Camera::new(800.0, 500.0);
        assert_eq!(short.start(0.0), -LEAD_PX);
        assert_eq!(short.start(500.0), -LEAD_PX);
        let long = Camera::new(1_000.0, 50_000.0);
        assert_eq!(long.start(0.0), -LEAD_PX, "no blank canvas before the start");
        assert_eq!(long.start(20_000.0), 20_000.0 + TRAIL_PX - 1_000.0);
        assert_eq!(long.start(50_000.0) + 1_000.0, 50_000.0 + TRAIL_PX, "no blank canvas after the end");
    }

    #[test]
    fn only_short_runs_are_zoomed_in() {
        assert_eq!(fitting(800.0, 400.0 - LEAD_PX - TRAIL_PX), 2.0);
        assert_eq!(fitting(800.0, 10.0), FIT_MAX);
        assert_eq!(fitting(800.0, 2_000.0), 1.0);
    }

    #[test]
    fn tiles_cover_the_view_and_neighbours_are_prefetched() {
        let camera = Camera::new(900.0, 10_000.0);
        for playhead in [0.0, 300.0, 5_000.0, 9_990.0] {
            let (first, last) = camera.in_view(playhead);
            assert!(tile_start(first) <= camera.start(playhead));
            assert!(tile_start(last + 1) >= (camera.start(playhead) + 900.0).min(10_000.0 + TRAIL_PX));
            assert!(last - first <= (900.0 / TILE_PX).ceil() as i64, "nothing else is in view");
            let near = camera.nearby(playhead);
            assert!((0..=1).contains(&(first - near.0)) && (0..=1).contains(&(near.1 - last)), "{near:?}");
            // Playing for half a tile shows only prefetched tiles.
            let (_, soon) = camera.in_view(playhead + TILE_PX / 2.0);
            assert!(soon <= near.1);
        }
        assert_eq!(camera.nearby(0.0).0, tile_at(-LEAD_PX), "there is no canvas before the first tile");
    }
}
