//! Keeps the flow in the document in step with the stage and the pen: moves the paper at once, and draws what is missing
//! in pieces, in the frames that follow.

use super::super::Stage;
use super::frame::{self, Parts};
use super::layout::Layout;
use super::mending::{Missing, Written};
use super::side::{move_by, set};
use super::window::{Window, enter, missing};
use super::{outline, words};
use crate::ui::breaking::targets::SELECTED_ID;
use crate::ui::choosing::list::numbers;
use crate::ui::environment::{self, now_ms};
use crate::ui::frames::{self, Slot, WAIT_MS_MAX};
use faultline::picture::flow::camera::{NIB_PX, tile_start};
use faultline::picture::flow::{Orientation, Sheet, cards, ruler};
use faultline::picture::path::written;
use faultline::sim::trace::EventIndex;
use faultline::state::selection::{Selection, Sweep};
use web_sys::Element;

/// What is moved at every frame, in pixels of the sheet.
#[derive(Clone, Copy, PartialEq)]
struct Moved {
    paper: f64,
    /// How much of the view the pen has passed.
    passed: f64,
    pen: f64,
}

/// A place of the pen that is to be seen.
#[derive(Clone, Copy)]
pub(super) struct Goal {
    pub place: f64,
    /// Since when the picture waits, for this place or those before it, in real milliseconds.
    since_ms: f64,
}

/// Where an event stands along the axis.
pub(super) fn px(stage: &Stage, event: EventIndex) -> f64 {
    stage.axis.px(stage.run.trace.event(event).at)
}

/// Whether the pen has got to the stage's event at a place, and not to the next.
pub(super) fn is_there(stage: &Stage, pen: f64) -> bool {
    let next = (stage.cursor + 1).min(stage.run.len().saturating_sub(1));
    (px(stage, stage.cursor)..=px(stage, next)).contains(&pen)
}

/// How large a holder is in pixels of the sheet, and how many pixels of the viewport each of those is: as many as the
/// browser's text is larger than usual, if the lanes still have room then.
fn measure(holder: &Element, stage: Option<&Stage>) -> ((f64, f64), f64) {
    /// As much as a lane needs on a phone.
    const LANE_PX: f64 = 52.0;
    let (width, height) = (f64::from(holder.client_width()), f64::from(holder.client_height()));
    let lanes = stage.map_or(0.0, |stage| stage.run.topology.nodes.len() as f64);
    let scale = environment::text_scale().min(width / (lanes * LANE_PX)).max(1.0);
    ((width / scale, height / scale), scale)
}

/// Replaces those children of an element that have changed: laying out text is the costliest part of a frame.
fn update(parent: &Element, shown: &mut Vec<String>, children: Vec<String>) {
    if shown.is_empty() {
        parent.set_inner_html(&children.concat());
    }
    let mut next = parent.first_element_child();
    for (child, shown) in children.iter().zip(&*shown) {
        let Some(element) = next else { break };
        next = element.next_element_sibling();
        if child != shown {
            element.set_outer_html(child);
        }
    }
    *shown = children;
}

/// The flow in the document.
pub struct Renderer {
    pub(super) holder: Option<Element>,
    pub(super) stage: Option<Stage>,
    pub(super) parts: Option<Parts>,
    pub(super) layout: Option<Layout>,
    /// Of the holder, in pixels of the sheet.
    pub(super) size: (f64, f64),
    /// How many pixels of the viewport one of the sheet is: its words grow with all others.
    pub(super) scale: f64,
    /// Where the pen stands.
    pen: f64,
    /// Where it stands in the picture: behind, while what is in view of its place is still being drawn.
    pub(super) seen: f64,
    /// What is being drawn while the picture waits.
    pub(super) goal: Option<Goal>,
    pub(super) window: Option<Window>,
    /// Whether all marks in view are in the document.
    pub(super) complete: bool,
    /// Whether the ghost is another than the one in the document.
    conjured: bool,
    moved: Option<Moved>,
    pub(super) written: Option<Written>,
    /// The cards, the panel, the band labels and the recap that are in the document.
    cards: Vec<String>,
    panel: Vec<String>,
    pub(super) band_labels: String,
    pub(super) recap: String,
    /// Whether the pointer says that there is something to point at.
    pub(super) beckons: bool,
    /// How much closer than usual somebody wants to look.
    pub(super) closer: f64,
    /// Dragged out just now.
    pub(super) sweep: Option<Sweep>,
    /// The selection whose outline is in the document.
    pub(super) marked: Option<Selection>,
    /// The event for which the document shows what may come next, and from where its places are counted.
    pub(super) pending: Option<(EventIndex, f64)>,
    /// The events for which the document says that all marks are drawn, and that all words are written.
    pub(super) told: [Option<EventIndex>; 2],
    /// In whose name frames are asked for.
    pub slot: Slot,
}

impl Default for Renderer {
    fn default() -> Renderer {
        Renderer {
            holder: None,
            stage: None,
            parts: None,
            layout: None,
            size: (0.0, 0.0),
            scale: 1.0,
            pen: 0.0,
            seen: 0.0,
            goal: None,
            window: None,
            complete: false,
            conjured: false,
            moved: None,
            written: None,
            cards: Vec::new(),
            panel: Vec::new(),
            band_labels: String::new(),
            recap: String::new(),
            beckons: false,
            closer: 1.0,
            sweep: None,
            marked: None,
            pending: None,
            told: [None; 2],
            slot: frames::slot(),
        }
    }
}

impl Renderer {
    /// Takes another stage.
    pub fn show(&mut self, holder: &Element, stage: &Stage) {
        let before = self.stage.replace(stage.clone());
        self.holder = Some(holder.clone());
        self.pen = stage.pen.position();
        let same = |part: fn(&Stage, &Stage) -> bool| before.as_ref().is_some_and(|before| part(before, stage));
        let same_paper =
            same(|a, b| a.run == b.run && a.axis == b.axis && a.language == b.language && a.breadth == b.breadth);
        if !same_paper || self.layout.is_none() {
            if !is_there(stage, self.pen) {
                // The pen is about to be put there.
                self.pen = px(stage, stage.cursor);
            }
            self.lay_out();
        } else if !same(|a, b| a.ghost == b.ghost && a.preview == b.preview) {
            self.conjure();
        }
        if !same(|a, b| a.scene == b.scene) {
            self.show_scene();
        }
        self.sweep = None;
        self.turn();
    }

    /// The holder has another size.
    pub fn resize(&mut self) {
        let Some(holder) = &self.holder else { return };
        if measure(holder, self.stage.as_ref()) != (self.size, self.scale) {
            self.lay_out();
            self.turn();
        }
    }

    /// The pen moved: once a frame while playing.
    pub fn pen_at(&mut self, position: f64) {
        self.pen = position;
        self.turn();
    }

    /// Makes everything anew: another run, another size.
    pub(super) fn lay_out(&mut self) {
        let (Some(holder), Some(stage)) = (&self.holder, &self.stage) else { return };
        (self.size, self.scale) = measure(holder, Some(stage));
        let (width, height) = self.size;
        if width < 1.0 || height < 1.0 {
            return;
        }
        let layout = Layout::of(stage, self.size, self.closer);
        self.parts = frame::set_up(holder, stage, &layout, self.scale);
        self.layout = Some(layout);
        (self.moved, self.written, self.marked, self.told) = (None, None, None, [None; 2]);
        (self.window, self.complete, self.beckons) = (None, false, false);
        self.pending = None;
        self.cards.clear();
        self.panel.clear();
        self.band_labels.clear();
        self.recap.clear();
        self.conjure();
        self.show_scene();
        // Nothing stands there that could wait: what is in view is drawn at once.
        self.turn();
        while let Some(missing) = self.next_missing().filter(|missing| *missing != Missing::Nearby) {
            self.mend(missing);
        }
    }

    fn conjure(&mut self) {
        if let (Some(stage), Some(layout)) = (&self.stage, &mut self.layout) {
            layout.conjure(stage);
        }
        (self.goal, self.conjured) = (None, true);
    }

    /// Updates the playhead's time, the cards and the panel.
    fn show_scene(&mut self) {
        let (Some(stage), Some(layout), Some(parts)) = (&self.stage, &mut self.layout, &self.parts) else { return };
        parts.pen.set_inner_html(&ruler::playhead(&layout.picture.geometry, stage.scene.at));
        let cards = cards::draw(&layout.sheet(stage), layout.picture.cards, &stage.scene);
        update(&parts.heads, &mut self.cards, cards);
        if let Some(element) = &parts.panel {
            let panel = layout.panel(stage);
            if panel.groups != self.panel {
                set(&parts.root, "aria-description", &panel.description);
                update(element, &mut self.panel, panel.groups);
            }
        }
    }

    /// The sheet of the stage's run.
    pub fn sheet(&self) -> Option<Sheet<'_>> {
        Some(self.layout.as_ref()?.sheet(self.stage.as_ref()?))
    }

    /// Which tiles there must be with the pen at a place.
    pub(super) fn window_at(&self, pen: f64) -> Option<Window> {
        let layout = self.layout.as_ref()?;
        let shown_to = pen + NIB_PX / layout.picture.geometry.zoom;
        Some(Window::of(&layout.picture.camera, (pen, shown_to), self.window))
    }

    /// Brings what is in the document in step with the pen. Where something is missing in view of its place, the picture
    /// stays as it is until that is drawn: no blank paper is ever seen.
    pub(super) fn turn(&mut self) {
        // Whoever has gone on wants to see the new place, and something at all before long.
        let is_left = |goal: Goal| goal.place != self.pen && now_ms() < goal.since_ms + WAIT_MS_MAX;
        if self.goal.is_none_or(is_left) {
            let before = self.goal.take();
            let lacks = |window: Window, parts: &Parts| !missing(&parts.sides, window.in_view()).is_empty();
            match (self.window_at(self.pen), &self.parts) {
                (Some(window), Some(parts)) if self.window.is_some() && lacks(window, parts) => {
                    let since_ms = before.map_or_else(now_ms, |goal| goal.since_ms);
                    self.goal = Some(Goal { place: self.pen, since_ms });
                }
                _ => self.seen = self.pen,
            }
        }
        let Some(window) = self.window_at(self.seen) else { return };
        let (Some(stage), Some(layout), Some(parts)) = (&self.stage, &self.layout, &mut self.parts) else { return };
        let sheet = layout.sheet(stage);
        let before = self.window;
        let origin = tile_start(window.origin);
        let moved = std::mem::take(&mut self.conjured) || before != Some(window);
        if moved {
            for (side, tiles) in parts.sides.iter_mut().zip(window.nearby()) {
                side.keep(&layout.picture.geometry, tiles, origin);
            }
            let ghost = layout.ghost(stage, origin, window.near);
            if !ghost.is_empty() || parts.ghost_paper.has_child_nodes() {
                parts.ghost_paper.set_inner_html(&ghost);
            }
            if before.is_some_and(|before| before.origin != window.origin) {
                // Words are placed from the same zero, and those that are there lie far from this view.
                words::keep((&mut parts.labels, &mut parts.ticks), |_| false);
                self.written = None;
            }
            self.window = Some(window);
        }
        if moved || self.marked.as_ref() != Some(&stage.selection) || self.sweep.is_some() {
            let own = sheet.from_origin(origin);
            let path = match &self.sweep {
                Some(sweep) => Some(outline::sweep(&own, sweep)),
                None => outline::selected(&own, &stage.selection),
            };
            // Only what is there has the name by which a popover finds it.
            match path {
                Some(path) => {
                    set(&parts.selected, "d", &path);
                    set(&parts.selected, "id", SELECTED_ID);
                }
                None => {
                    drop(parts.selected.remove_attribute("id"));
                    drop(parts.selected.remove_attribute("d"));
                }
            }
            self.marked = Some(stage.selection.clone());
        }
        let pending = stage.choosing.then_some((stage.cursor, origin));
        if pending != self.pending {
            let own = sheet.from_origin(origin);
            parts.pending.set_inner_html(&pending.map_or_else(String::new, |_| numbers(&own, stage.cursor)));
            self.pending = pending;
        }
        if missing(&parts.sides, window.in_view()).is_empty() {
            // Where a piece has left, its arrows come in from before the next one.
            enter(&sheet, &mut parts.sides);
        }
        self.move_paper(origin);
        self.look();
    }

    /// The paper moves; what the pen has passed shows in the inks. By whole pixels of the screen, so that what is on it
    /// stays sharp.
    fn move_paper(&mut self, origin: f64) {
        let (Some(layout), Some(parts)) = (&self.layout, &self.parts) else { return };
        let (geometry, camera) = (layout.picture.geometry, layout.picture.camera);
        let (orientation, zoom, start) = (geometry.orientation, geometry.zoom, camera.start(self.seen));
        let shown_to = self.seen + NIB_PX / zoom;
        let pixels = environment::window().device_pixel_ratio().max(1.0);
        let whole = |px: f64| (px * pixels).round() / pixels;
        let now = Moved {
            paper: whole((origin - start) * zoom),
            passed: whole((shown_to - start).clamp(0.0, camera.view) * zoom),
            pen: (self.seen - start) * zoom,
        };
        let before = self.moved.replace(now);
        if before == Some(now) {
            return;
        }
        for paper in [&parts.ghost_paper, &parts.gone_group, &parts.over, &parts.ruler] {
            move_by(paper, orientation, now.paper);
        }
        move_by(&parts.ahead_group, orientation, now.paper - now.passed);
        let lanes = layout.picture.lanes();
        let (corner, extent, edge) = match orientation {
            Orientation::Right => ("x", "width", lanes.x),
            Orientation::Down => ("y", "height", lanes.y),
        };
        if before.is_none_or(|before| before.passed != now.passed) {
            set(&parts.gone, extent, &written(now.passed));
            set(&parts.ahead, corner, &written(edge + now.passed));
            set(&parts.ahead, extent, &written((camera.view * zoom - now.passed).max(0.0)));
        }
        if before.is_none_or(|before| before.pen != now.pen) {
            set(&parts.pen, "transform", &layout.picture.playhead_at(now.pen));
        }
    }
}
