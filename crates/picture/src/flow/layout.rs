//! The layout of the picture, and its layers as SVG. The page, the static first frame and the exports all use it.

use super::Flow;
use super::camera::{Camera, FIT_MAX, NIB_PX};
use super::cards;
use super::draw::Drawn;
use super::flow_layout::{FlowLayout, LEAD_PX};
use super::lanes::{Area, Geometry, LANE_GAP_PX_MIN, Orientation, Point};
use super::recap::Recap;
use super::ruler::{self, RULER_RIGHT_PX};
use crate::axis::{Axis, Scale};
use crate::panel::{Dock, Painter};
use crate::path::written;
use crate::svg;
use faultline_figure::ShownRun;
use faultline_scenario::run::Scene;

/// A picture is narrow if less than this remains for the cards and the past, in pixels.
const NARROW_PX: f64 = 500.0;

/// Where the panel, the cards, the ruler and the lanes are in a picture, and which part of the axis is in view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Layout {
    pub geometry: Geometry,
    pub camera: Camera,
    /// The width of the column of cards, or the height of their row.
    pub cards: f64,
    pub panel: Option<Dock>,
}

/// The contents of a picture's layers. The page starts with empty ones, and fills and moves them itself.
#[derive(Default)]
pub struct Layers {
    pub past: String,
    pub future: String,
    pub labels: String,
    pub ruler: String,
    pub playhead: String,
    pub cards: String,
    pub panel: String,
    pub recap: String,
    /// How far the playhead is from the start of the view, and how much of the view is past, in pixels.
    pub playhead_px: f64,
    pub past_px: f64,
}

impl Layout {
    /// Fits a run into a picture of this size, so that its resting frame shows as much before the decisive event as can be
    /// read. `closer` multiplies the zoom. With too many lanes the picture grows.
    pub fn fit(
        run: &ShownRun,
        axis: &Axis,
        flow: &Flow,
        orientation: Orientation,
        size: (f64, f64),
        closer: f64,
    ) -> Layout {
        let panel = dock(run, orientation, size);
        Layout { panel, ..Layout::fit_flow(run, axis, flow, orientation, Dock::rest(panel, size), closer) }
    }

    /// The same without a panel.
    pub fn fit_flow(
        run: &ShownRun,
        axis: &Axis,
        flow: &Flow,
        orientation: Orientation,
        size: (f64, f64),
        closer: f64,
    ) -> Layout {
        let lanes = run.topology.nodes.len();
        let (along, across) = match orientation {
            Orientation::Right => (size.0, size.1 - RULER_RIGHT_PX),
            Orientation::Down => (size.1, size.0),
        };
        let geometry = Geometry::fit(orientation, lanes, across, 0);
        let trail = flow.trail(orientation);
        // A narrow picture takes the room for its note from the cards.
        let is_narrow = orientation == Orientation::Right && along - trail < NARROW_PX;
        let cards = cards::extent(&geometry, if is_narrow { along - trail } else { along });
        let view = (along - cards).max(1.0);
        let zoom = zoom(run, axis, orientation, view - trail) * closer;
        let camera = Camera::new(view / zoom, flow.length()).with_trail(trail / zoom);
        Layout { geometry: Geometry { zoom, past: view - trail, ..geometry }, camera, cards, panel: None }
    }

    /// The height that a run's picture needs at this width, with its panel.
    pub fn height(run: &ShownRun, orientation: Orientation, width: f64) -> f64 {
        let lanes = run.topology.nodes.len();
        let panel = |height| dock(run, orientation, (width, height)).map_or(0.0, |dock| dock.flow.y);
        let flow = match orientation {
            Orientation::Right => {
                // From a card with one field to one with three. A tall panel leaves less for them.
                let room = (520.0 - panel(f64::MAX)).min(420.0);
                let lane = (room / lanes as f64).clamp(58.0, 96.0).floor();
                RULER_RIGHT_PX + lanes as f64 * lane + 4.0
            }
            Orientation::Down => {
                let axis = Axis::of(run, Scale::Folded);
                let cards = cards::extent(&Geometry::fit(orientation, lanes, width, 0), f64::MAX);
                // The whole embed should still fit a phone's screen.
                let past = (LEAD_PX + axis.px(run.trace.event(run.story().decisive).at)).clamp(220.0, 260.0);
                (cards + past + Flow::of(run, &axis).trail(orientation)).ceil()
            }
        };
        // A panel may be smaller, or left out, in a picture of that height.
        flow + panel(flow + panel(f64::MAX))
    }

    /// The axis for the resting frame, if the faults that lead to a failure are out of view on `axis`. The layout suits both.
    pub fn resting_axis(&self, run: &ShownRun, axis: &Axis) -> Option<Axis> {
        resting_axis(run, axis, &self.geometry, self.camera.start(axis.px(run.trace.event(run.story().decisive).at)))
    }

    /// The top left corner of the flow with its cards.
    fn origin(&self) -> Point {
        self.panel.map_or(Point { x: 0.0, y: 0.0 }, |panel| panel.flow)
    }

    /// The part of the picture that shows the lanes.
    pub fn lanes(&self) -> Area {
        let Area { width, height, .. } = self.geometry.area(0.0, self.camera.view, 0.0, self.geometry.across);
        let Point { x, y } = self.origin();
        match self.geometry.orientation {
            Orientation::Right => Area { x: x + self.cards, y: y + RULER_RIGHT_PX, width, height },
            Orientation::Down => Area { x, y: y + self.cards, width, height },
        }
    }

    /// The part of the picture that shows the cards.
    pub fn column(&self) -> Area {
        let Point { x, y } = self.origin();
        match self.geometry.orientation {
            Orientation::Right => Area { x, y, width: self.cards, height: self.size().1 - y },
            Orientation::Down => Area { y, height: self.cards, ..self.lanes() },
        }
    }

    /// The width and the height of the picture.
    pub fn size(&self) -> (f64, f64) {
        let lanes = self.lanes();
        (lanes.x + lanes.width, lanes.y + lanes.height)
    }

    /// The playhead's `transform`, so many pixels from the start of the view.
    pub fn playhead_at(&self, px: f64) -> String {
        let lanes = self.lanes();
        let Point { x, y } = self.along(px);
        translate(lanes.x + x, lanes.y + y)
    }

    fn along(&self, px: f64) -> Point {
        self.geometry.from_origin(0.0).zoomed(1.0).point(px, 0.0)
    }

    /// The layers as the children of an `svg` element.
    pub fn compose(&self, layers: &Layers) -> String {
        let lanes = self.lanes();
        let split = self.along(layers.past_px);
        let unmoved = self.along(0.0);
        let future = Area {
            x: lanes.x + split.x,
            y: lanes.y + split.y,
            width: lanes.width - split.x,
            height: lanes.height - split.y,
        };
        let past = match self.geometry.orientation {
            Orientation::Right => Area { width: split.x, ..lanes },
            Orientation::Down => Area { height: split.y, ..lanes },
        };

        let mut text = String::new();
        svg::rect(&mut text, "column", self.column(), 0.0);
        text += &viewport("ghost", lanes, unmoved, "");
        text += &viewport("ahead", future, self.along(-layers.past_px), &layers.future);
        let ruler = Area { y: self.origin().y, height: if lanes.x > 0.0 { RULER_RIGHT_PX } else { 0.0 }, ..lanes };
        text += &viewport("ruler", ruler, unmoved, &layers.ruler);
        text +=
            &format!("<g class=\"pen\" transform=\"{}\">{}</g>", self.playhead_at(layers.playhead_px), layers.playhead);
        text += &viewport("gone", past, unmoved, &layers.past);
        text += &viewport("over", lanes, unmoved, &layers.labels);
        if let Some(panel) = self.panel {
            text += &panel.group(&layers.panel);
        }
        text + &self.cards_group(&layers.cards, &layers.recap)
    }

    fn cards_group(&self, cards: &str, recap: &str) -> String {
        let Point { x, y } = self.origin();
        format!("<g class=\"heads\" transform=\"{}\">{cards}</g><g class=\"recap\">{recap}</g>", translate(x, y))
    }

    /// The cards and the panel in one scene, each opaque and with its area. Animations overlay them on a still frame.
    pub fn state(&self, flow: &FlowLayout, start: f64, scene: &Scene) -> Vec<(Area, String)> {
        let cards = cards::draw(flow, self.cards, scene).concat();
        let cards = self.cards_group(&cards, &Recap::of(self, flow, start, scene.event).svg);
        let mut parts = vec![opaque("column", self.column(), &cards)];

        if let Some(panel) = self.panel {
            let contents = Painter::default().draw(self, flow, scene).groups.concat();
            parts.push(opaque("ground", panel.area, &panel.group(&contents)));
        }
        parts
    }

    /// The layers of a still frame: the view that begins at `start` along the axis, with the playhead at a scene.
    pub fn still(&self, flow: &FlowLayout, start: f64, scene: &Scene) -> Layers {
        let flow = &FlowLayout { geometry: self.geometry.from_origin(start), ..*flow };
        let zoom = self.geometry.zoom;
        let end = (start + self.camera.view).min(flow.end());
        let playhead = flow.axis.px(scene.at);
        let split = (playhead + NIB_PX / zoom).min(end).max(start);

        let lasting = flow.draw_lasting(start, split);
        let points = flow.draw_points(start, split);
        // Of the future, a still frame shows only lifelines, bands, walls and messages in flight.
        let mut ahead = if split < end { flow.draw_lasting(split, end) } else { Vec::new() };
        ahead.retain(|mark| matches!(mark.class, "lifeline" | "band" | "wall"));

        let recap = Recap::of(self, flow, start, scene.event);
        let mut layers = Layers {
            recap: recap.svg,
            past: marks(&[lasting, flow.draw_entering(start), flow.draw_arrows(start, split), points]),
            future: marks(&[ahead, flow.draw_entering(split)]),
            playhead: ruler::playhead(&self.geometry, scene.at)
                + &flow.folded_at(scene.event).map_or_else(String::new, |it| super::unfolded::draw(flow, it)),
            cards: cards::draw(flow, self.cards, scene).concat(),
            panel: Painter::default().draw(self, flow, scene).groups.concat(),
            playhead_px: (playhead - start) * zoom,
            past_px: (split - start) * zoom,
            ..Layers::default()
        };
        for label in flow.still_labels(scene.event, (recap.labels_from, end)) {
            svg::label(&mut layers.labels, &label);
        }
        for page in flow.page_at(start)..=flow.page_at(end) {
            for tick in flow.ruler(page).iter() {
                if tick.is_shown((recap.ticks_from, end), playhead, scene.at, zoom) {
                    svg::tick(&mut layers.ruler, &flow.geometry, tick);
                }
            }
        }
        layers
    }
}

/// A nested `svg` element, which clips its contents to an area.
fn viewport(class: &str, area: Area, moved: Point, inside: &str) -> String {
    let [x, y, width, height] = [area.x, area.y, area.width, area.height].map(written);
    let moved = translate(moved.x, moved.y);
    let faint = if class == "ahead" { " opacity=\".4\"" } else { "" };
    format!(
        "<svg class=\"{class}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"{faint}>\
         <g class=\"moving\" transform=\"{moved}\">{inside}</g></svg>"
    )
}

fn opaque(class: &str, area: Area, contents: &str) -> (Area, String) {
    let mut text = String::new();
    svg::rect(&mut text, class, area, 0.0);
    (area, text + contents)
}

fn marks(layers: &[Vec<Drawn>]) -> String {
    let mut text = String::new();
    for layer in layers {
        svg::marks(&mut text, layer);
    }
    text
}

/// The room for a run's panel. One that would leave the flow too narrow beside it goes above it, as on a phone.
fn dock(run: &ShownRun, orientation: Orientation, size: (f64, f64)) -> Option<Dock> {
    const FLOW_PX_MIN: f64 = 460.0;
    let usual = Dock::of(run, orientation, size)?;
    let is_crowded = usual.flow.x > 0.0 && size.0 - usual.flow.x < FLOW_PX_MIN;
    let lanes = RULER_RIGHT_PX + run.topology.nodes.len() as f64 * LANE_GAP_PX_MIN + 4.0;
    if is_crowded
        && let Some(above) = Dock::of(run, Orientation::Down, size)
        && above.flow.y + lanes <= size.1
    {
        return Some(above);
    }
    Some(usual)
}

/// Like [`Layout::resting_axis`], for a view that begins at `start` along the axis.
pub fn resting_axis(run: &ShownRun, axis: &Axis, geometry: &Geometry, start: f64) -> Option<Axis> {
    // The first fault keeps room for its label, and does not count as scrolled out of view.
    let margin = if geometry.orientation == Orientation::Right { 36.0 } else { 28.0 };
    if start > -LEAD_PX { axis.framing(run, start + margin / geometry.zoom) } else { None }
}

fn translate(x: f64, y: f64) -> String {
    format!("translate({} {})", written(x), written(y))
}

/// The zoom at which `room` pixels show the whole run; or else everything up to the decisive event; or else its cause.
fn zoom(run: &ShownRun, axis: &Axis, orientation: Orientation, room: f64) -> f64 {
    let story = run.story();
    let whole = room / (LEAD_PX + axis.length());
    if !story.is_detailed || axis.is_shared() {
        return whole.clamp(1.0, FIT_MAX);
    }
    // Labels are legible down to these zooms, and arrows look too flat above those.
    let (least, most) = if orientation == Orientation::Right { (0.62, FIT_MAX) } else { (0.56, 1.4) };
    let px = |event| axis.px(run.trace.event(event).at);
    let to_decisive = room / (LEAD_PX + px(story.decisive));
    let from_cause = room / (px(story.decisive) - px(story.cause) + 3.0 * LEAD_PX);
    if whole >= 1.8 * least {
        whole.min(most)
    } else if to_decisive >= 1.25 * least {
        to_decisive.min(0.6 * most)
    } else {
        from_cause.clamp(least, 1.7 * least)
    }
}
