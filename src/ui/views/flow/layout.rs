//! The flow's layout for a container of a given size.

use super::super::ViewContext;
use crate::ui::views::Breakpoint;
use faultline_figure::ShownRun;
use faultline_picture::axis::Axis;
use faultline_picture::flow::camera::tile_start;
use faultline_picture::flow::labels::Page;
use faultline_picture::flow::place::Placing;
use faultline_picture::flow::ruler::Tick;
use faultline_picture::flow::{self, Flow, FlowLayout, Orientation};
use faultline_picture::panel::{Drawing, Painter};
use faultline_picture::svg;
use faultline_sim::sorted::SortedMap;
use faultline_state::shared::Shared;

/// Another run, drawn faintly behind the current one.
struct Ghost {
    run: Shared<ShownRun>,
    axis: Axis,
    flow: Flow,
}

pub struct Layout {
    pub flow: Flow,
    pub picture: flow::Layout,
    /// The resting frame's own axis, if it has one, and whether this is the layout of that frame.
    resting_axis: Option<Axis>,
    is_resting: bool,
    painter: Painter,
    ghost: Option<Ghost>,
    /// The pages whose labels have been placed.
    pub pages: SortedMap<usize, (Page, Vec<Tick>)>,
    /// The page whose labels are being placed.
    placing: Option<(usize, Placing)>,
}

impl Layout {
    pub fn of(ctx: &ViewContext, size: (f64, f64), zoom_factor: f64, is_resting: bool) -> Layout {
        let orientation = if ctx.breakpoint == Breakpoint::Phone { Orientation::Down } else { Orientation::Right };
        let flow = Flow::of(&ctx.run, &ctx.axis);
        let picture = flow::Layout::fit(&ctx.run, &ctx.axis, &flow, orientation, size, zoom_factor);
        let may_frame = zoom_factor <= 1.0;
        let resting_axis = may_frame.then(|| picture.resting_axis(&ctx.run, &ctx.axis)).flatten();
        let flow = resting_axis.as_ref().filter(|_| is_resting).map_or(flow, |axis| Flow::of(&ctx.run, axis));
        let painter = Painter::default();
        let pages = SortedMap::new();
        Layout { flow, picture, resting_axis, is_resting, painter, ghost: None, pages, placing: None }
    }

    /// Whether it has the right axis for a playhead that rests on the decisive event, or for one that does not.
    pub fn suits(&self, is_resting: bool) -> bool {
        self.resting_axis.is_none() || self.is_resting == is_resting
    }

    fn axis<'a>(&'a self, ctx: &'a ViewContext) -> &'a Axis {
        self.resting_axis.as_ref().filter(|_| self.is_resting).unwrap_or(&ctx.axis)
    }

    /// The ghost is the previewed run.
    pub fn update_ghost(&mut self, ctx: &ViewContext) {
        self.ghost = ctx.preview.as_ref().filter(|ghost| **ghost != ctx.run).map(|run| {
            let axis = self.axis(ctx).extended(run);
            let flow = Flow::of(run, &axis);
            Ghost { run: run.clone(), axis, flow }
        });
    }

    /// The ghost's arrows in an inclusive range of tiles; empty if there is no ghost.
    pub fn ghost(&self, ctx: &ViewContext, origin: f64, (first, last): (i64, i64)) -> String {
        let Some(ghost) = &self.ghost else { return String::new() };
        let present = self.flow(ctx);
        let flow_layout =
            FlowLayout { run: &ghost.run, axis: &ghost.axis, flow: &ghost.flow, ..present }.from_origin(origin);
        let mut text = String::new();
        svg::marks(&mut text, &flow_layout.draw_ghost(&present, tile_start(first), tile_start(last + 1)));
        text
    }

    pub fn flow<'a>(&'a self, ctx: &'a ViewContext) -> FlowLayout<'a> {
        let run = &*ctx.run;
        let axis = self.axis(ctx);
        let language = ctx.language;
        FlowLayout { run, axis, flow: &self.flow, geometry: self.picture.geometry, language }
    }

    /// The panel for the current scene.
    pub fn panel(&mut self, ctx: &ViewContext) -> Drawing {
        let mut painter = std::mem::take(&mut self.painter);
        let drawing = painter.draw(&self.picture, &self.flow(ctx), &ctx.scene);
        self.painter = painter;
        drawing
    }

    /// The first page in an axis range whose labels have not been placed.
    pub fn missing_page(&self, ctx: &ViewContext, (from, to): (f64, f64)) -> Option<usize> {
        let flow = self.flow(ctx);
        (flow.page_at(from)..=flow.page_at(to)).find(|page| !self.pages.contains_key(page))
    }

    /// Places a batch of a page's labels, and returns whether the page is done. It then evicts the pages that are far
    /// from both this page and the `displayed` position.
    pub fn place(&mut self, ctx: &ViewContext, page: usize, displayed: f64) -> bool {
        /// The number of pages kept on each side.
        const KEPT: usize = 4;
        const LABELS_PER_STEP: usize = 24;
        let begun = self.placing.take().filter(|(begun, _)| *begun == page);
        let flow = self.flow(ctx);
        let own = flow.from_origin(flow.page_ends(page).0);
        let (placing, more) = match begun {
            Some((_, mut placing)) => {
                let more = placing.advance(&own, LABELS_PER_STEP);
                (placing, more)
            }
            None => (own.placing(page), true),
        };
        if more {
            self.placing = Some((page, placing));
            return false;
        }
        let placed = (placing.finish(), own.ruler(page));
        let in_view = flow.page_at(displayed);
        self.pages.retain(|other, _| other.abs_diff(page).min(other.abs_diff(in_view)) <= KEPT);
        self.pages.insert(page, placed);
        true
    }
}
