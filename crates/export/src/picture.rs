//! The timeline as a still SVG image. By default it shows the page's resting frame, which spans from the cause to the decisive event.

use super::{EventRange, Export, too_long};
use faultline_figure::ShownRun;
use faultline_picture::flow::flow_layout::LEAD_PX;
use faultline_picture::flow::layout::resting_axis;
use faultline_picture::flow::ruler::RULER_RIGHT_PX;
use faultline_picture::flow::{FlowLayout, Layout};
use faultline_picture::panel::Dock;
use faultline_picture::svg::{self, ColourScheme, Extras, HEADS_RIGHT_PX, View};
use faultline_picture::{Axis, Flow, Geometry, Orientation, Scale};
use faultline_text::{Language, Text};

/// The usual width of a picture in pixels, and how far it grows to include the cause.
const WIDTH_PX: f64 = 1_040.0;
const WIDTH_TO_CAUSE_PX_MAX: f64 = 1_380.0;
/// The widest picture of a chosen range.
const WIDTH_PX_MAX: f64 = 12_000.0;
const SMALL_PX: (f64, f64) = (390.0, 560.0);

/// A run laid out for a file.
pub(super) struct Framing {
    axis: Axis,
    flow: Flow,
    geometry: Geometry,
    /// The part of the axis that is drawn, in pixels along it.
    pub window: (f64, f64),
    /// The events that are shown as past.
    pub range: EventRange,
}

impl Framing {
    /// The resting frame in a picture of this size.
    pub fn resting(run: &ShownRun, orientation: Orientation, size: (f64, f64)) -> Framing {
        let axis = Axis::of(run, Scale::Folded);
        let flow = Flow::of(run, &axis);
        let Layout { geometry, camera, .. } = Layout::fit_flow(run, &axis, &flow, orientation, size, 1.0);
        let last = run.story().decisive;
        let start = camera.start(axis.px(run.trace.event(last).at));
        let framing = Framing {
            axis,
            flow,
            geometry,
            window: (start, start + camera.view),
            range: EventRange { first: 0, last },
        };
        framing.starting_at(run, start)
    }

    /// For a still picture of the resting frame: brings the faults that lead to a failure into view.
    pub fn with_faults(self, run: &ShownRun) -> Framing {
        match resting_axis(run, &self.axis, &self.geometry, self.window.0) {
            Some(axis) => Framing { flow: Flow::of(run, &axis), axis, ..self },
            None => self,
        }
    }

    fn starting_at(self, run: &ShownRun, start: f64) -> Framing {
        let first = if start > 0.0 { run.trace.event_at(self.axis.instant(start)) + 1 } else { 0 };
        let range = EventRange { first: first.min(self.range.last), ..self.range };
        Framing { window: (start, self.window.1), range, ..self }
    }

    /// The range that the link names, or else the resting frame. Fails if the range is too long for one picture.
    pub fn for_export(export: &Export) -> Result<Framing, Text> {
        let lanes = export.run.topology.nodes.len() as f64;
        let lane_px = (520.0 / lanes).clamp(58.0, 104.0).floor();
        Framing::of(export, Orientation::Right, (WIDTH_PX, RULER_RIGHT_PX + lanes * lane_px + 4.0))
    }

    fn of(export: &Export, orientation: Orientation, size: (f64, f64)) -> Result<Framing, Text> {
        let run = &*export.run;
        let mut framing = Framing::resting(run, orientation, size);
        let px = |event| framing.axis.px(run.trace.event(event).at);
        let zoom = framing.geometry.zoom;
        let view = framing.window.1 - framing.window.0;
        if export.link.play.is_none() {
            let earliest = framing.window.1 - (WIDTH_TO_CAUSE_PX_MAX - HEADS_RIGHT_PX) / zoom;
            let cause = (px(run.story().cause) - 2.0 * LEAD_PX).max(-LEAD_PX);
            let start = if cause >= earliest { cause.min(framing.window.0) } else { framing.window.0 };
            return Ok(framing.starting_at(run, start));
        }
        let from = px(export.range.first) - LEAD_PX;
        let to = px(export.range.last);
        let trail = framing.flow.trail(orientation);
        let zoom = ((view * zoom - trail) / (to - from)).clamp(1.0, 3.0);
        if (to - from) * zoom > WIDTH_PX_MAX {
            return Err(too_long("a picture", "图片", WIDTH_PX_MAX as usize, "pixels", "像素"));
        }
        framing.geometry = framing.geometry.zoomed(zoom);
        framing.window = (from, to + trail / zoom);
        framing.range = export.range;
        Ok(framing)
    }

    pub fn flow<'a>(&'a self, run: &'a ShownRun, language: Language) -> FlowLayout<'a> {
        FlowLayout { run, axis: &self.axis, flow: &self.flow, geometry: self.geometry, language }
    }

    /// The window, with the playhead at its last event. Its length is whole pixels.
    pub fn view<'a>(&self, colour_scheme: ColourScheme, title: &'a str, address: &'a str) -> View<'a> {
        let from = self.window.0;
        let zoom = self.geometry.zoom;
        let window = (from, from + ((self.window.1 - from) * zoom).round() / zoom);
        View { colour_scheme, at: Some(self.range.last), window, title, address, extras: Extras::default() }
    }
}

/// In a small picture, time runs down.
pub(super) fn write(export: &Export, is_small: bool) -> Result<String, Text> {
    let framing =
        if is_small { Framing::of(export, Orientation::Down, SMALL_PX)? } else { Framing::for_export(export)? };
    let framing = if export.link.play.is_none() { framing.with_faults(&export.run) } else { framing };
    let flow = framing.flow(&export.run, export.language);
    let title = export.title();
    let view = framing.view(export.colour_scheme, &title, &export.address);
    let layout = with_panel(&flow, &view);
    Ok(svg::write_above(&layout, &flow, &view, &export.footer(layout.size().0)))
}

/// A view's layout, enlarged by the run's panel.
pub(super) fn with_panel(flow: &FlowLayout, view: &View) -> Layout {
    let layout = view.layout(flow);
    Layout { panel: Dock::of(flow.run, flow.geometry.orientation, layout.size()), ..layout }
}
