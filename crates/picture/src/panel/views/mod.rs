//! The views that a program declares, side by side: each has a title, a reading and a figure below them.

mod bucket;
mod queue;
mod states;
mod window;

use super::canvas::{Canvas, MUTED, STRONG};
use super::{VIEW_ROW_PX, views_per_row};
use crate::flow::Area;
use crate::flow::cards::status;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics;
use faultline_protocol::card::literal;
use faultline_scenario::run::Scene;
use faultline_sim::recorder::Status;
use faultline_sim::show::{Figure, View};
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

const MARGIN_PX: f64 = 7.0;
/// The baseline of the title, and the top of the figure, from the top of a row.
const TITLE_PX: f64 = 15.0;
const FIGURE_PX: f64 = 21.0;
/// The most pixels for one unit of [`weight`].
const WEIGHT_PX_MAX: f64 = 110.0;

const CENTRED: Style = Style { class: "key tiny middle", ..MUTED };

/// A figure's share of its row.
fn weight(view: &View) -> f64 {
    match view.figure {
        Figure::Bucket(_) | Figure::Queue(_) => 2.2,
        Figure::Window(_) | Figure::States(_) => 4.0,
    }
}

pub(super) fn draw(canvas: &mut Canvas, area: Area, views: &[View], scene: &Scene) {
    let rows = views.chunks(views_per_row(area.width)).take((area.height / VIEW_ROW_PX) as usize);
    for (row, index) in rows.zip(0u32..) {
        let unit = (area.width / row.iter().map(weight).sum::<f64>()).min(WEIGHT_PX_MAX);
        let y = f64::from(index) * VIEW_ROW_PX;
        let mut x = 0.0;
        for view in row {
            if x > 0.0 {
                let mut border = Path::default();
                border.stroke((x, y + MARGIN_PX), (x, y + VIEW_ROW_PX - MARGIN_PX));
                svg::path(&mut canvas.svg, "hatch", border);
            }
            let width = (unit * weight(view)).floor();
            let cell = Area { x: x + MARGIN_PX, y, width: width - 2.0 * MARGIN_PX, height: VIEW_ROW_PX };
            draw_one(canvas, cell, view, scene);
            x += width;
        }
    }
}

fn draw_one(canvas: &mut Canvas, cell: Area, view: &View, scene: &Scene) {
    let figure = Area { y: cell.y + FIGURE_PX, height: cell.height - FIGURE_PX - 3.0, ..cell };
    let is_down = |node: &NodeId| scene.nodes.get(node.index()).is_some_and(|it| it.status == Status::Down);
    let outage = view.node.filter(is_down).map(|node| {
        let name = canvas.name(node);
        let status = status(canvas.run, scene, node);
        say!("{name}: {status}", "{name:#}：{status:#}")
    });
    let problem = outage.as_ref().or(view.problem.as_ref());
    let legend_px = match &view.figure {
        Figure::Window(window) if problem.is_none() => window::legend(canvas, cell, window, &view.title),
        _ => 0.0,
    };
    canvas.say(STRONG, (cell.x, cell.y + TITLE_PX), &view.title, cell.width - legend_px);
    match (problem, &view.figure) {
        (Some(problem), _) => {
            let lines = text_metrics::wrapped(problem.in_language(canvas.language), figure.width, MUTED.size);
            for (line, index) in lines.iter().zip(0..3u32) {
                let point = (figure.x, figure.y + 11.0 + 14.0 * f64::from(index));
                canvas.say(MUTED, point, &literal(line), figure.width);
            }
        }
        (None, Figure::Bucket(bucket)) => bucket::draw(canvas, figure, bucket),
        (None, Figure::Queue(backlog)) => queue::draw(canvas, figure, backlog),
        (None, Figure::Window(window)) => window::draw(canvas, figure, window),
        (None, Figure::States(states)) => states::draw(canvas, figure, states),
    }
}

/// A count against its limit, as in "2 / 3", with the class of its colour.
fn reading(count: i64, limit: Option<i64>) -> (Text, &'static str) {
    match limit {
        Some(limit) if count > limit => (say!("{count} / {limit}", "{count} / {limit}"), "wrong"),
        Some(limit) if count == limit => (say!("{count} / {limit} full", "{count} / {limit} 已满"), "waiting"),
        Some(limit) => (say!("{count} / {limit}", "{count} / {limit}"), "value"),
        None => (literal(count), "value"),
    }
}

/// An arrow through these points.
fn arrow(canvas: &mut Canvas, points: &[(f64, f64)]) {
    let [.., (from_x, from_y), (x, y)] = *points else { return };
    let length = (x - from_x).hypot(y - from_y).max(0.1);
    let along_x = (x - from_x) / length;
    let along_y = (y - from_y) / length;
    let mut path = Path::default();
    for pair in points.windows(2) {
        path.stroke(pair[0], pair[1]);
    }
    for side in [-3.0, 3.0] {
        path.stroke((x - 4.0 * along_x - side * along_y, y - 4.0 * along_y + side * along_x), (x, y));
    }
    svg::path(&mut canvas.svg, "glyph", path);
}
