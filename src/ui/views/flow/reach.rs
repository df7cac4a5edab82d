//! What the visitor's hand finds on the renderer: places, outlines, signs.

use super::layout::Layout;
use super::renderer::Renderer;
use super::side::set;
use faultline::picture::flow::Orientation;
use faultline::picture::flow::lanes::{Area, Point};
use faultline::state::selection::{Anchor, Sweep};

impl Renderer {
    /// Looks closer, or from farther away.
    pub fn zoom(&mut self, by: f64) {
        /// Beyond these nothing new is seen.
        const CLOSER: (f64, f64) = (0.5, 4.0);
        let closer = (self.closer * by).clamp(CLOSER.0, CLOSER.1);
        if closer != self.closer {
            self.closer = closer;
            self.lay_out();
            self.turn();
        }
    }

    /// A point of the viewport as a point of the sheet; none on the panel.
    pub fn locate(&self, x: f64, y: f64) -> Option<Point> {
        let (layout, parts) = (self.layout.as_ref()?, self.parts.as_ref()?);
        let rect = parts.root.get_bounding_client_rect();
        let (x, y) = ((x - rect.left()) / self.scale, (y - rect.top()) / self.scale);
        if layout.picture.panel.is_some_and(|panel| x < panel.area.width && y < panel.area.height) {
            return None;
        }
        let offset = self.offset(layout);
        Some(Point { x: x - offset.x, y: y - offset.y })
    }

    /// Where the origin of the axis is in the picture.
    fn offset(&self, layout: &Layout) -> Point {
        let (lanes, start) = (layout.picture.lanes(), layout.picture.camera.start(self.seen));
        let start = layout.picture.geometry.point(start, 0.0);
        Point { x: lanes.x - start.x, y: lanes.y - start.y }
    }

    /// Whether a point of the sheet lies under the heads of the lanes, which cover what has gone.
    pub fn is_head(&self, at: Point) -> bool {
        let Some(layout) = &self.layout else { return false };
        let along = match layout.picture.geometry.orientation {
            Orientation::Right => at.x,
            Orientation::Down => at.y,
        };
        along < layout.picture.camera.start(self.seen) * layout.picture.geometry.zoom
    }

    /// Where an area of the sheet is in the viewport, as far as it is in view.
    pub fn anchor(&self, area: Area) -> Option<Anchor> {
        let (layout, parts) = (self.layout.as_ref()?, self.parts.as_ref()?);
        let rect = parts.root.get_bounding_client_rect();
        let offset = self.offset(layout);
        let (left, top) = (area.x + offset.x, area.y + offset.y);
        let (right, bottom) = ((left + area.width).min(self.size.0), (top + area.height).min(self.size.1));
        let (left, top) = (left.max(0.0), top.max(0.0));
        Some(Anchor {
            left: rect.left() + left * self.scale,
            top: rect.top() + top * self.scale,
            width: (right - left).max(0.0) * self.scale,
            height: (bottom - top).max(0.0) * self.scale,
        })
    }

    /// Shows what is being dragged out, or takes it away.
    pub fn sweep(&mut self, sweep: Option<Sweep>) {
        if self.sweep != sweep {
            self.sweep = sweep;
            self.marked = None;
            self.turn();
        }
    }

    /// Says by the pointer whether there is something to point at.
    pub fn beckon(&mut self, pointing: bool) {
        if let Some(parts) = self.parts.as_ref().filter(|_| self.beckons != pointing) {
            self.beckons = pointing;
            set(&parts.root, "data-pointing", if pointing { "yes" } else { "no" });
        }
    }

    /// Keeps receiving a pointer that leaves the holder.
    pub fn hold_pointer(&self, pointer: i32) {
        if let Some(holder) = &self.holder {
            // It may have been released in the meantime; then there is nothing to hold.
            drop(holder.set_pointer_capture(pointer));
        }
    }
}
