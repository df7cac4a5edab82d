//! The renderer's support for pointer input: zoom, coordinate conversion, drag outlines and the cursor.

use super::layout::Layout;
use super::renderer::Renderer;
use super::tiles::set;
use faultline_picture::flow::Orientation;
use faultline_picture::flow::lanes::{Area, Point};
use faultline_state::selection::{Anchor, Sweep};

impl Renderer {
    pub fn zoom(&mut self, by: f64) {
        const ZOOM_RANGE: (f64, f64) = (0.5, 4.0);
        let zoom_factor = (self.zoom_factor * by).clamp(ZOOM_RANGE.0, ZOOM_RANGE.1);
        if zoom_factor != self.zoom_factor {
            self.zoom_factor = zoom_factor;
            self.lay_out();
            self.sync();
        }
    }

    /// Converts a viewport point to canvas coordinates; `None` over the panel.
    pub fn locate(&self, x: f64, y: f64) -> Option<Point> {
        let layout = self.layout.as_ref()?;
        let skeleton = self.skeleton.as_ref()?;
        let rect = skeleton.root.get_bounding_client_rect();
        let x = (x - rect.left()) / self.scale;
        let y = (y - rect.top()) / self.scale;
        if layout.picture.panel.is_some_and(|panel| x < panel.area.width && y < panel.area.height) {
            return None;
        }
        let offset = self.offset(layout);
        Some(Point { x: x - offset.x, y: y - offset.y })
    }

    /// The position of the axis's origin in the picture.
    fn offset(&self, layout: &Layout) -> Point {
        let lanes = layout.picture.lanes();
        let start = layout.picture.camera.start(self.displayed);
        let start = layout.picture.geometry.point(start, 0.0);
        Point { x: lanes.x - start.x, y: lanes.y - start.y }
    }

    /// Whether a canvas point is under the lane headers.
    pub fn is_head(&self, at: Point) -> bool {
        let Some(layout) = &self.layout else { return false };
        let along = match layout.picture.geometry.orientation {
            Orientation::Right => at.x,
            Orientation::Down => at.y,
        };
        along < layout.picture.camera.start(self.displayed) * layout.picture.geometry.zoom
    }

    /// The visible part of a canvas area, in viewport coordinates.
    pub fn anchor(&self, area: Area) -> Option<Anchor> {
        let layout = self.layout.as_ref()?;
        let skeleton = self.skeleton.as_ref()?;
        let rect = skeleton.root.get_bounding_client_rect();
        let offset = self.offset(layout);
        let left = area.x + offset.x;
        let top = area.y + offset.y;
        let right = (left + area.width).min(self.size.0);
        let bottom = (top + area.height).min(self.size.1);
        let left = left.max(0.0);
        let top = top.max(0.0);
        Some(Anchor {
            left: rect.left() + left * self.scale,
            top: rect.top() + top * self.scale,
            width: (right - left).max(0.0) * self.scale,
            height: (bottom - top).max(0.0) * self.scale,
        })
    }

    /// Shows or clears the outline of a drag.
    pub fn sweep(&mut self, sweep: Option<Sweep>) {
        if self.sweep != sweep {
            self.sweep = sweep;
            self.marked = None;
            self.sync();
        }
    }

    /// Sets the mouse cursor to show whether there is a target under it.
    pub fn set_hover(&mut self, pointing: bool) {
        if let Some(skeleton) = self.skeleton.as_ref().filter(|_| self.is_hovering != pointing) {
            self.is_hovering = pointing;
            set(&skeleton.root, "data-pointing", if pointing { "yes" } else { "no" });
        }
    }

    /// Keeps receiving a pointer's events after it leaves the container.
    pub fn capture_pointer(&self, pointer: i32) {
        if let Some(container) = &self.container {
            // Fails if the pointer has already been released.
            drop(container.set_pointer_capture(pointer));
        }
    }
}
