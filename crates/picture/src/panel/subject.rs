//! A run's panel as the subject of a picture: on its own, and larger than in a strip above the timeline.

use super::canvas::Canvas;
use super::{Drawing, Kind, LANE_PX, Painter, TABLES_PX, VIEW_ROW_PX, queue, shards, sum, views_per_row};
use crate::flow::Area;
use faultline_scenario::run::{Run, Scene};
use faultline_sim::show::{ConditionKind, Panel};
use faultline_sim::trace::{NodeId, StretchKind};
use faultline_text::Language;

/// A panel is drawn about this wide, and then enlarged. The least scale brings its smallest text to 12 px.
const PANEL_PX: f64 = 380.0;
const SCALES: (f64, f64) = (1.1, 1.6);
const TOP_PX: f64 = 10.0;

/// The room for a run's subject. It is the same throughout the run.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Subject {
    pub kind: Kind,
    pub width: f64,
    pub height: f64,
    scale: f64,
}

impl Subject {
    /// Its least and greatest width beside the steps.
    pub const WIDTHS_PX: (f64, f64) = (400.0, 560.0);

    /// `None` if the run has no panel, or only one that adds little to its steps.
    pub fn of(run: &Run, width: f64) -> Option<Subject> {
        let kind = Kind::of(run).filter(|kind| !kind.is_optional(run))?;
        // A lock's list needs height rather than width.
        let width = if matches!(kind, Kind::Queue | Kind::Lock) { width.min(Subject::WIDTHS_PX.0) } else { width };
        let scale = ((width / PANEL_PX * 10.0).floor() / 10.0).clamp(SCALES.0, SCALES.1);
        let inner = width / scale;
        let height = match kind {
            Kind::Queue | Kind::Lock => queue::list_height(contenders(run)),
            Kind::Ring => inner.min(420.0 / scale),
            Kind::Shards { count } => shards::height(count, inner),
            Kind::Sum => sum::HEIGHT_PX,
            Kind::Views { count } => count.div_ceil(views_per_row(inner)) as f64 * VIEW_ROW_PX,
            Kind::Tables { lanes } => TABLES_PX + lanes as f64 * LANE_PX,
        };
        Some(Subject { kind, width, height: (height * scale + TOP_PX).ceil(), scale })
    }

    pub fn draw(self, painter: &mut Painter, run: &Run, language: Language, scene: &Scene) -> Drawing {
        let area = Area { x: 0.0, y: 0.0, width: self.width / self.scale, height: (self.height - TOP_PX) / self.scale };
        let queue =
            scene.panels.iter().find_map(|panel| if let Panel::Queue(queue) = panel { Some(queue) } else { None });

        let mut drawing = match queue {
            Some(queue) => {
                let mut canvas = Canvas::new(run, language);
                queue::draw_list(&mut canvas, area, (queue, self.kind), scene);
                Drawing { description: canvas.description.join(", "), groups: vec![canvas.svg] }
            }
            None => painter.draw_in(run, language, self.kind, (area, 0.0), scene),
        };

        let Subject { kind, scale, .. } = self;
        let contents = drawing.groups.concat();
        let group = format!(
            "<g data-panel=\"{}\" transform=\"translate(0 {TOP_PX}) scale({scale})\">{contents}</g>",
            kind.key()
        );
        drawing.groups = vec![group];
        drawing
    }
}

/// How many nodes ever hold or await a lock.
fn contenders(run: &Run) -> usize {
    let contends = |node: NodeId| {
        let mut own = run.trace.stretches.iter().filter(|stretch| stretch.node == node);
        own.any(|it| matches!(&it.what, StretchKind::Condition(it) if matches!(it.kind, ConditionKind::Holds | ConditionKind::WaitsForLock)))
    };
    (0..run.topology.nodes.len() as u8).map(NodeId).filter(|node| contends(*node)).count()
}
