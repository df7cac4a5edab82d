//! Incremental rendering over successive frames: the visible marks first, then their labels, then nearby tiles.

use super::super::ViewContext;
use super::labels;
use super::renderer::{Renderer, is_at_cursor, px};
use super::skeleton::Skeleton;
use super::tiles::{TileSet, set};
use super::window::{Window, enter, missing, mount, undrawn};
use crate::ui::scheduler::{Cost, Priority};
use faultline_picture::flow::camera::{LABEL_AHEAD_PX, tile_start};
use faultline_picture::flow::flow_layout::LEAD_PX;
use faultline_picture::flow::recap::Recap;
use faultline_sim::trace::EventIndex;
use web_sys::Element;

/// How far the canvas may scroll before the labels at its edges are updated, in pixels. Labels lag by a frame or two,
/// so those within twice this distance of an edge are hidden and never get clipped.
const SLACK_PX: f64 = 6.0;

/// The outstanding rendering work, most urgent first.
#[derive(Clone, Copy, PartialEq)]
pub enum PendingWork {
    /// Visible tiles must be drawn.
    Marks,
    /// Visible tiles are drawn and must be mounted.
    Mount,
    Labels,
    /// Tiles near the viewport must be drawn and mounted.
    Nearby,
}

impl PendingWork {
    pub fn work(self) -> (Priority, Cost) {
        match self {
            PendingWork::Marks => (Priority::Picture, Cost::Computes),
            PendingWork::Mount => (Priority::Picture, Cost::FillsFrame),
            PendingWork::Labels => (Priority::Detail, Cost::Writes),
            PendingWork::Nearby => (Priority::Idle, Cost::FillsFrame),
        }
    }
}

/// The inputs for which the mounted labels were selected.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct LabelKey {
    at: EventIndex,
    start: f64,
    origin: i64,
}

/// The event at a playhead position: the dragged-to event, or else the cursor. `None` while a seek is in progress.
fn event_at(ctx: &ViewContext, place: f64) -> Option<EventIndex> {
    let dragged_to = ctx.playhead.dragged_to().filter(|event| px(ctx, *event) == place);
    dragged_to.or_else(|| is_at_cursor(ctx, place).then_some(ctx.cursor))
}

/// Updates or removes an attribute that holds an event index.
fn announce(root: &Element, name: &str, before: Option<EventIndex>, now: Option<EventIndex>) {
    match now {
        _ if now == before => {}
        Some(event) => set(root, name, &event.to_string()),
        None => drop(root.remove_attribute(name)),
    }
}

impl Renderer {
    pub fn next_pending(&self) -> Option<PendingWork> {
        let window = self.window?;
        let skeleton = self.skeleton.as_ref()?;
        if !self.complete {
            let place = self.seek_target.map_or(self.displayed, |seek_target| seek_target.place);
            Some(if self.has_undrawn(self.window_at(place)?, skeleton) {
                PendingWork::Marks
            } else {
                PendingWork::Mount
            })
        } else if self.are_labels_stale() {
            Some(PendingWork::Labels)
        } else {
            (!missing(&skeleton.sides, window.nearby()).is_empty()).then_some(PendingWork::Nearby)
        }
    }

    /// Whether visible tiles are undrawn. During a seek, that includes the arrows that enter at the new edges.
    fn has_undrawn(&self, window: Window, skeleton: &Skeleton) -> bool {
        let view = window.in_view();
        let nearby = window.nearby();
        let unprepared = |side: usize| skeleton.sides[side].unprepared(view[side], nearby[side]).is_some();
        undrawn(&skeleton.sides, view, window.at_playhead).is_some()
            || self.seek_target.is_some() && (unprepared(0) || unprepared(1))
    }

    /// Does one step of the pending work, and returns whether more of the same kind remains.
    pub fn render_step(&mut self, wanted: PendingWork) -> bool {
        // The playhead may have moved since this step was scheduled.
        if self.next_pending() != Some(wanted) {
            return false;
        }
        match wanted {
            PendingWork::Marks => self.draw(),
            PendingWork::Mount => self.mount(),
            PendingWork::Labels => self.write(),
            PendingWork::Nearby => self.prefetch(),
        }
        self.next_pending() == Some(wanted)
    }

    /// Draws the next visible tile.
    fn draw(&mut self) {
        let place = self.seek_target.map_or(self.displayed, |seek_target| seek_target.place);
        let Some(window) = self.window_at(place) else { return };
        let Some(ctx) = &self.ctx else { return };
        let Some(layout) = &self.layout else { return };
        let Some(skeleton) = &mut self.skeleton else { return };
        let flow = layout.flow(ctx);
        match undrawn(&skeleton.sides, window.in_view(), window.at_playhead) {
            Some((side, tile)) => skeleton.sides[side].draw(&flow, tile),
            None => {
                let view = window.in_view();
                let nearby = window.nearby();
                for side in [0, 1] {
                    skeleton.sides[side].prepare(&flow, view[side], nearby[side]);
                }
            }
        }
    }

    /// Mounts the visible tiles. During a seek, the canvas moves only after that.
    fn mount(&mut self) {
        let place = self.seek_target.map_or(self.displayed, |seek_target| seek_target.place);
        let Some(window) = self.window_at(place) else { return };
        let Some(ctx) = &self.ctx else { return };
        let Some(layout) = &self.layout else { return };
        let Some(skeleton) = &mut self.skeleton else { return };
        mount(&mut skeleton.sides, window.in_view());
        if !missing(&skeleton.sides, window.in_view()).is_empty() {
            return;
        }
        if self.seek_target.is_some() {
            // The target is complete. If the playhead has moved on, start on its new position.
            self.seek_target = None;
            self.displayed = place;
            self.sync();
        } else {
            enter(&layout.flow(ctx), &mut skeleton.sides);
            self.update_completeness();
        }
    }

    /// Draws or mounts the next tile near the viewport.
    fn prefetch(&mut self) {
        let Some(ctx) = &self.ctx else { return };
        let Some(layout) = &self.layout else { return };
        let Some(skeleton) = &mut self.skeleton else { return };
        let Some(window) = self.window else { return };
        let flow = layout.flow(ctx);
        if let Some((side, tile)) = undrawn(&skeleton.sides, window.nearby(), window.at_playhead) {
            return skeleton.sides[side].draw(&flow, tile);
        }
        if let Some((side, tile)) = missing(&skeleton.sides, window.nearby()).first() {
            skeleton.sides[*side].mount(*tile);
            enter(&flow, &mut skeleton.sides);
        }
    }

    fn label_key(&self) -> Option<LabelKey> {
        let ctx = self.ctx.as_ref()?;
        let layout = self.layout.as_ref()?;
        let window = self.window?;
        let start = layout.picture.camera.start(self.displayed);
        let nearest = || ctx.run.trace.event_at(ctx.axis.nearest(self.displayed));
        let at = event_at(ctx, self.displayed).unwrap_or_else(nearest);
        Some(LabelKey { at, start, origin: window.origin })
    }

    /// Whether the mounted labels are out of date.
    fn are_labels_stale(&self) -> bool {
        let is_near =
            |a: LabelKey, b: LabelKey| (a.start - b.start).abs() < SLACK_PX && LabelKey { start: b.start, ..a } == b;
        match (self.label_key(), self.written) {
            (Some(now), Some(before)) => !is_near(now, before),
            (now, _) => now.is_some(),
        }
    }

    /// Mounts a batch of the visible labels, once their pages have been laid out.
    fn write(&mut self) {
        let Some(now) = self.label_key() else { return };
        let Some(ctx) = &self.ctx else { return };
        let Some(layout) = &mut self.layout else { return };
        let Some(skeleton) = &mut self.skeleton else { return };
        let start = now.start;
        let end = now.start + layout.picture.camera.view;
        if let Some(page) = layout.missing_page(ctx, (start, end)) {
            if layout.place(ctx, page, self.displayed) {
                // Labels are keyed by memory address, so those of an evicted page must go before the address is reused.
                labels::keep((&mut skeleton.labels, &mut skeleton.ticks), |page| layout.pages.contains_key(&page));
            }
            return;
        }
        let camera = layout.picture.camera;
        let zoom = layout.picture.geometry.zoom;
        // Labels keep clear of the edges only while the view moves.
        let margin = if ctx.playing { 2.0 * SLACK_PX } else { 0.0 };
        let recap = Recap::of(&layout.picture, &layout.flow(ctx), start, now.at);
        let lead = if start > -LEAD_PX { margin } else { 0.0 };
        let ends = (recap.labels_from + lead, if end < camera.end() { end - margin } else { end });
        let view = labels::View {
            at: now.at,
            ends,
            ticks_from: recap.ticks_from + lead,
            labels_until: self.displayed + LABEL_AHEAD_PX / zoom,
            playhead: self.displayed,
            origin: tile_start(now.origin),
        };
        if labels::show((&mut skeleton.labels, &mut skeleton.ticks), &layout.flow(ctx), &layout.pages, &view) {
            return;
        }
        let band_labels = labels::band_labels(&layout.flow(ctx), &layout.pages, &view);
        if band_labels != self.band_labels {
            skeleton.band_labels.set_inner_html(&band_labels);
            self.band_labels = band_labels;
        }
        if recap.svg != self.recap {
            skeleton.recap.set_inner_html(&recap.svg);
            self.recap = recap.svg;
        }
        self.written = Some(now);
        self.announce();
    }

    /// Checks whether all visible marks are mounted.
    pub(super) fn update_completeness(&mut self) {
        let Some(skeleton) = &self.skeleton else { return };
        let Some(window) = self.window else { return };
        let is_whole = missing(&skeleton.sides, window.in_view()).is_empty();
        self.complete = is_whole && skeleton.sides.iter().all(TileSet::has_entered) && self.seek_target.is_none();
        self.announce();
    }

    /// Tells scripts and tests for which event all visible marks (`data-drawn`) and labels (`data-written`) are
    /// mounted.
    fn announce(&mut self) {
        let Some(ctx) = &self.ctx else { return };
        let Some(skeleton) = &self.skeleton else { return };
        let drawn = event_at(ctx, self.displayed).filter(|_| self.complete);
        let written = drawn.filter(|_| !self.are_labels_stale());
        announce(&skeleton.root, "data-drawn", self.announced[0], drawn);
        announce(&skeleton.root, "data-written", self.announced[1], written);
        self.announced = [drawn, written];
    }
}
