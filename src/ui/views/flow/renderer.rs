//! The flow's renderer. It keeps the DOM in sync with the view context and the playhead: it scrolls the canvas at once,
//! and draws missing tiles in the following frames.

use super::super::ViewContext;
use super::incremental::{LabelKey, PendingWork};
use super::layout::Layout;
use super::skeleton::{self, Skeleton};
use super::tiles::{move_by, set};
use super::window::{Window, enter, missing};
use super::{labels, outline};
use crate::ui::environment::{self, now_ms};
use crate::ui::faults::next_event::numbers;
use crate::ui::faults::targets::SELECTED_ID;
use crate::ui::patch::patch;
use crate::ui::scheduler::{self, Slot, WAIT_MS_MAX};
use faultline_picture::flow::camera::{NIB_PX, tile_start};
use faultline_picture::flow::{FlowLayout, Orientation, cards, ruler};
use faultline_picture::path::written;
use faultline_sim::trace::EventIndex;
use faultline_state::selection::{Selection, Sweep};
use web_sys::Element;

/// The offsets updated every frame, in canvas pixels.
#[derive(Clone, Copy, PartialEq)]
struct Moved {
    canvas: f64,
    /// The length of the viewport before the playhead.
    passed: f64,
    playhead: f64,
}

/// A playhead position whose tiles are still being drawn.
#[derive(Clone, Copy)]
pub(super) struct SeekTarget {
    pub place: f64,
    /// When the picture began to wait, for this target or an earlier one.
    since_ms: f64,
}

/// An event's position on the axis.
pub(super) fn px(ctx: &ViewContext, event: EventIndex) -> f64 {
    ctx.axis.px(ctx.run.trace.event(event).at)
}

/// Whether a playhead position is between the current event and the next.
pub(super) fn is_at_cursor(ctx: &ViewContext, playhead: f64) -> bool {
    let next = (ctx.cursor + 1).min(ctx.run.len().saturating_sub(1));
    (px(ctx, ctx.cursor)..=px(ctx, next)).contains(&playhead)
}

/// A container's size in canvas pixels, and the viewport pixels per canvas pixel. The scale follows the browser's font
/// size, as long as the lanes still fit.
fn measure(container: &Element, ctx: Option<&ViewContext>) -> ((f64, f64), f64) {
    /// The minimum width of a lane on a phone.
    const LANE_PX: f64 = 52.0;
    let width = f64::from(container.client_width());
    let height = f64::from(container.client_height());
    let lanes = ctx.map_or(0.0, |ctx| ctx.run.topology.nodes.len() as f64);
    let scale = environment::text_scale().min(width / (lanes * LANE_PX)).max(1.0);
    ((width / scale, height / scale), scale)
}

/// Shows these children of an element, and remembers them.
fn update(parent: &Element, shown: &mut Vec<String>, children: Vec<String>) {
    let before: Vec<&str> = shown.iter().map(String::as_str).collect();
    let after: Vec<&str> = children.iter().map(String::as_str).collect();
    patch(parent, &before, &after);
    *shown = children;
}

pub struct Renderer {
    pub(super) container: Option<Element>,
    pub(super) ctx: Option<ViewContext>,
    pub(super) skeleton: Option<Skeleton>,
    pub(super) layout: Option<Layout>,
    /// The container's size in canvas pixels.
    pub(super) size: (f64, f64),
    /// Viewport pixels per canvas pixel.
    pub(super) scale: f64,
    /// The playhead's position.
    playhead: f64,
    /// The displayed position. It lags behind the playhead while the tiles there are being drawn.
    pub(super) displayed: f64,
    pub(super) seek_target: Option<SeekTarget>,
    pub(super) window: Option<Window>,
    /// Whether all visible marks are mounted.
    pub(super) complete: bool,
    is_ghost_dirty: bool,
    moved: Option<Moved>,
    pub(super) written: Option<LabelKey>,
    /// The cards, the panel, the band labels and the recap that are in the document.
    cards: Vec<String>,
    panel: Vec<String>,
    pub(super) band_labels: String,
    pub(super) recap: String,
    /// Whether the mouse cursor indicates a target.
    pub(super) is_hovering: bool,
    /// The user's zoom factor.
    pub(super) zoom_factor: f64,
    /// The drag in progress.
    pub(super) sweep: Option<Sweep>,
    /// The selection whose outline is in the document.
    pub(super) marked: Option<Selection>,
    /// The event and the origin for which in-flight messages are numbered.
    pub(super) pending: Option<(EventIndex, f64)>,
    /// The current values of `data-drawn` and `data-written`.
    pub(super) announced: [Option<EventIndex>; 2],
    pub slot: Slot,
}

impl Default for Renderer {
    fn default() -> Renderer {
        Renderer {
            container: None,
            ctx: None,
            skeleton: None,
            layout: None,
            size: (0.0, 0.0),
            scale: 1.0,
            playhead: 0.0,
            displayed: 0.0,
            seek_target: None,
            window: None,
            complete: false,
            is_ghost_dirty: false,
            moved: None,
            written: None,
            cards: Vec::new(),
            panel: Vec::new(),
            band_labels: String::new(),
            recap: String::new(),
            is_hovering: false,
            zoom_factor: 1.0,
            sweep: None,
            marked: None,
            pending: None,
            announced: [None; 2],
            slot: scheduler::slot(),
        }
    }
}

impl Renderer {
    /// Renders a new view context.
    pub fn show(&mut self, container: &Element, ctx: &ViewContext) {
        let before = self.ctx.replace(ctx.clone());
        self.container = Some(container.clone());
        self.playhead = ctx.playhead.position();
        let same =
            |part: fn(&ViewContext, &ViewContext) -> bool| before.as_ref().is_some_and(|before| part(before, ctx));
        let same_canvas =
            same(|a, b| a.run == b.run && a.axis == b.axis && a.language == b.language && a.breakpoint == b.breakpoint);
        if !same_canvas || !self.is_laid_out() {
            if !is_at_cursor(ctx, self.playhead) {
                // The playhead is about to move there.
                self.playhead = px(ctx, ctx.cursor);
            }
            self.lay_out();
        } else if !same(|a, b| a.preview == b.preview) {
            self.update_ghost();
        }
        if !same(|a, b| a.scene == b.scene) {
            self.show_scene();
        }
        self.sweep = None;
        self.sync();
    }

    pub fn resize(&mut self) {
        let Some(container) = &self.container else { return };
        if measure(container, self.ctx.as_ref()) != (self.size, self.scale) {
            self.lay_out();
            self.sync();
        }
    }

    /// Called once per frame during playback.
    pub fn set_playhead(&mut self, position: f64) {
        self.playhead = position;
        if self.layout.is_some() && !self.is_laid_out() {
            self.lay_out();
        }
        self.sync();
    }

    fn is_resting(&self) -> bool {
        let rests = |ctx: &ViewContext| ctx.cursor == ctx.run.story().decisive && self.playhead == px(ctx, ctx.cursor);
        self.ctx.as_ref().is_some_and(|ctx| !ctx.playing && rests(ctx))
    }

    fn is_laid_out(&self) -> bool {
        self.layout.as_ref().is_some_and(|layout| layout.suits(self.is_resting()))
    }

    /// Rebuilds everything, for a new run or a new size.
    pub(super) fn lay_out(&mut self) {
        let Some(container) = &self.container else { return };
        let Some(ctx) = &self.ctx else { return };
        (self.size, self.scale) = measure(container, Some(ctx));
        let (width, height) = self.size;
        if width < 1.0 || height < 1.0 {
            // It is hidden, and the old layout may belong to another run.
            self.layout = None;
            self.skeleton = None;
            self.window = None;
            return;
        }
        let layout = Layout::of(ctx, self.size, self.zoom_factor, self.is_resting());
        self.skeleton = skeleton::set_up(container, ctx, &layout, self.scale);
        self.layout = Some(layout);
        self.moved = None;
        self.written = None;
        self.marked = None;
        self.announced = [None; 2];
        self.window = None;
        self.complete = false;
        self.is_hovering = false;
        self.pending = None;
        self.cards.clear();
        self.panel.clear();
        self.band_labels.clear();
        self.recap.clear();
        self.update_ghost();
        self.show_scene();
        // There is no old picture to keep showing, so draw the visible part synchronously.
        self.sync();
        while let Some(missing) = self.next_pending().filter(|missing| *missing != PendingWork::Nearby) {
            self.render_step(missing);
        }
    }

    fn update_ghost(&mut self) {
        if let Some(ctx) = &self.ctx
            && let Some(layout) = &mut self.layout
        {
            layout.update_ghost(ctx);
        }
        self.seek_target = None;
        self.is_ghost_dirty = true;
    }

    /// Updates the playhead's time, the cards and the panel.
    fn show_scene(&mut self) {
        let Some(ctx) = &self.ctx else { return };
        let Some(layout) = &mut self.layout else { return };
        let Some(skeleton) = &self.skeleton else { return };
        let flow = layout.flow(ctx);
        let mut playhead = ruler::playhead(&layout.picture.geometry, ctx.scene.at);
        // During playback, heartbeats would flicker.
        if let Some(message) = flow.folded_at(ctx.scene.event).filter(|_| !ctx.playing) {
            playhead += &faultline_picture::flow::unfolded::draw(&flow, message);
        }
        skeleton.playhead.set_inner_html(&playhead);
        let cards = cards::draw(&flow, layout.picture.cards, &ctx.scene);
        update(&skeleton.heads, &mut self.cards, cards);
        if let Some(element) = &skeleton.panel {
            let panel = layout.panel(ctx);
            if panel.groups != self.panel {
                set(&skeleton.root, "aria-description", &panel.description);
                update(element, &mut self.panel, panel.groups);
            }
        }
    }

    pub fn flow(&self) -> Option<FlowLayout<'_>> {
        Some(self.layout.as_ref()?.flow(self.ctx.as_ref()?))
    }

    /// The tiles needed for a playhead position.
    pub(super) fn window_at(&self, playhead: f64) -> Option<Window> {
        let layout = self.layout.as_ref()?;
        let shown_to = playhead + NIB_PX / layout.picture.geometry.zoom;
        Some(Window::of(&layout.picture.camera, (playhead, shown_to), self.window))
    }

    /// Syncs the DOM with the playhead. If tiles are missing at its position, the old picture stays until they are
    /// drawn, so the canvas is never blank.
    pub(super) fn sync(&mut self) {
        // Retarget if the playhead has moved on, unless the picture has already waited too long.
        let is_left = |seek_target: SeekTarget| {
            seek_target.place != self.playhead && now_ms() < seek_target.since_ms + WAIT_MS_MAX
        };
        if self.seek_target.is_none_or(is_left) {
            let before = self.seek_target.take();
            let lacks = |window: Window, skeleton: &Skeleton| !missing(&skeleton.sides, window.in_view()).is_empty();
            match (self.window_at(self.playhead), &self.skeleton) {
                (Some(window), Some(skeleton)) if self.window.is_some() && lacks(window, skeleton) => {
                    let since_ms = before.map_or_else(now_ms, |seek_target| seek_target.since_ms);
                    self.seek_target = Some(SeekTarget { place: self.playhead, since_ms });
                }
                _ => self.displayed = self.playhead,
            }
        }
        let Some(window) = self.window_at(self.displayed) else { return };
        let Some(ctx) = &self.ctx else { return };
        let Some(layout) = &self.layout else { return };
        let Some(skeleton) = &mut self.skeleton else { return };
        let flow = layout.flow(ctx);
        let before = self.window;
        let origin = tile_start(window.origin);
        let moved = std::mem::take(&mut self.is_ghost_dirty) || before != Some(window);
        if moved {
            for (side, tiles) in skeleton.sides.iter_mut().zip(window.nearby()) {
                side.keep(&layout.picture.geometry, tiles, origin);
            }
            let ghost = layout.ghost(ctx, origin, window.near);
            if !ghost.is_empty() || skeleton.ghost_canvas.has_child_nodes() {
                skeleton.ghost_canvas.set_inner_html(&ghost);
            }
            if before.is_some_and(|before| before.origin != window.origin) {
                // Labels are positioned relative to the origin, and the mounted ones are far from this viewport.
                labels::keep((&mut skeleton.labels, &mut skeleton.ticks), |_| false);
                self.written = None;
            }
            self.window = Some(window);
        }
        if moved || self.marked.as_ref() != Some(&ctx.selection) || self.sweep.is_some() {
            let own = flow.from_origin(origin);
            let path = match &self.sweep {
                Some(sweep) => Some(outline::sweep(&own, sweep)),
                None => outline::selected(&own, &ctx.selection),
            };
            // The popover finds the outline by ID, so only a drawn outline has it.
            match path {
                Some(path) => {
                    set(&skeleton.selected, "d", &path);
                    set(&skeleton.selected, "id", SELECTED_ID);
                }
                None => {
                    drop(skeleton.selected.remove_attribute("id"));
                    drop(skeleton.selected.remove_attribute("d"));
                }
            }
            self.marked = Some(ctx.selection.clone());
        }
        let pending = ctx.choosing.then_some((ctx.cursor, origin));
        if pending != self.pending {
            let own = flow.from_origin(origin);
            skeleton.pending.set_inner_html(&pending.map_or_else(String::new, |_| numbers(&own, ctx.cursor)));
            self.pending = pending;
        }
        if missing(&skeleton.sides, window.in_view()).is_empty() {
            // After a tile is unmounted, its arrows enter the next one from outside.
            enter(&flow, &mut skeleton.sides);
        }
        self.scroll_canvas(origin);
        self.update_completeness();
    }

    /// Scrolls the canvas, and reveals the past in colour. Offsets are whole device pixels, to keep it sharp.
    fn scroll_canvas(&mut self, origin: f64) {
        let Some(layout) = &self.layout else { return };
        let Some(skeleton) = &self.skeleton else { return };
        let geometry = layout.picture.geometry;
        let camera = layout.picture.camera;
        let orientation = geometry.orientation;
        let zoom = geometry.zoom;
        let start = camera.start(self.displayed);
        let shown_to = self.displayed + NIB_PX / zoom;
        let pixels = environment::window().device_pixel_ratio().max(1.0);
        let whole = |px: f64| (px * pixels).round() / pixels;
        let now = Moved {
            canvas: whole((origin - start) * zoom),
            passed: whole((shown_to - start).clamp(0.0, camera.view) * zoom),
            playhead: (self.displayed - start) * zoom,
        };
        let before = self.moved.replace(now);
        if before == Some(now) {
            return;
        }
        for canvas in [&skeleton.ghost_canvas, &skeleton.past_group, &skeleton.over, &skeleton.ruler] {
            move_by(canvas, orientation, now.canvas);
        }
        move_by(&skeleton.future_group, orientation, now.canvas - now.passed);
        let lanes = layout.picture.lanes();
        let (corner, extent, edge) = match orientation {
            Orientation::Right => ("x", "width", lanes.x),
            Orientation::Down => ("y", "height", lanes.y),
        };
        if before.is_none_or(|before| before.passed != now.passed) {
            set(&skeleton.past, extent, &written(now.passed));
            set(&skeleton.future, corner, &written(edge + now.passed));
            set(&skeleton.future, extent, &written((camera.view * zoom - now.passed).max(0.0)));
        }
        if before.is_none_or(|before| before.playhead != now.playhead) {
            set(&skeleton.playhead, "transform", &layout.picture.playhead_at(now.playhead));
        }
    }
}
