//! A run's charts on a linear time axis, with a numbered line at each fault and note.

use super::super::canvas::{Canvas, MUTED, STRONG};
use super::super::ring::colour;
use super::notes::{self, BADGE_PX, Note};
use crate::chart::{DASHES, Frame, WIDTH};
use crate::flow::Area;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::wrapped;
use faultline_check::chart::{Chart, Point, Series, Shape};
use faultline_figure::ShownRun;
use faultline_figure::measures::amount;
use faultline_protocol::card::literal;
use faultline_scenario::run::Scene;
use faultline_scenario::words::instant;
use faultline_sim::time::Instant;
use faultline_text::{Text, say};

const MARGIN_PX: f64 = 12.0;
/// The room for the value axis.
const AXIS_PX: f64 = 58.0;
const LINE_PX: f64 = 17.0;
/// The height of a plot that series share, and of a node's own.
const PLOT_PX: f64 = 104.0;
const TRACK_PX: f64 = 40.0;
const BAR_PX: f64 = 20.0;
const TICK_GAP_PX: f64 = 64.0;
/// Green comes last, because the third series is usually the failures.
const COLOURS: [usize; 8] = [0, 4, 3, 1, 5, 6, 7, 2];
const VALUE: Style = Style { class: "key tiny end", ..MUTED };

/// The ends of the axes.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Axes {
    /// In microseconds.
    end: u64,
    /// By the ID of each chart.
    greatest: Vec<(String, u64)>,
}

impl Axes {
    pub fn of(charts: &[Chart], notes: &[Note]) -> Axes {
        let points = charts.iter().flat_map(|chart| &chart.series).filter_map(|series| series.points.last());
        let end = points.map(|point| point.at).chain(notes.iter().map(|note| note.at)).map(Instant::as_micros).max();
        Axes {
            end: end.unwrap_or(0).max(1),
            greatest: charts.iter().map(|it| (it.id.clone(), it.greatest())).collect(),
        }
    }

    pub fn widen(&mut self, other: &Axes) {
        self.end = self.end.max(other.end);
        for (id, greatest) in &mut self.greatest {
            *greatest = other.greatest_of(id).max(*greatest);
        }
    }

    fn greatest_of(&self, chart: &str) -> u64 {
        self.greatest.iter().find(|(id, _)| id == chart).map_or(0, |(_, greatest)| *greatest)
    }
}

/// Whether it is drawn as a bar for each node. Without a fault, the shares matter more than when they grew.
pub(super) fn is_bars(run: &ShownRun, chart: &Chart) -> bool {
    let is_count = |series: &Series| series.points.iter().filter_map(|point| point.value).is_sorted();
    is_by_node(chart) && run.scenario.faults.is_empty() && chart.series.iter().all(is_count)
}

fn is_by_node(chart: &Chart) -> bool {
    chart.series.len() > 1 && chart.series.iter().all(|series| series.node.is_some())
}

/// Returns the height.
pub(super) fn draw(
    canvas: &mut Canvas,
    width: f64,
    (charts, axes): (&[Chart], &Axes),
    notes: &[Note],
    scene: &Scene,
) -> f64 {
    let mut plots = Plots { canvas, right: width - 2.0 * MARGIN_PX, top: 0.0, axes, notes, now: scene.at };
    for chart in charts {
        plots.chart(chart);
    }
    plots.top + 4.0
}

/// A rate is known at the end of its period. Drawn only there, it would lag behind the notes.
fn over_periods(points: &[Point]) -> Vec<Point> {
    let is_periodic = points
        .iter()
        .zip(1..)
        .all(|(point, number)| point.at.as_micros() == points[0].at.as_micros().saturating_mul(number));
    if !is_periodic {
        return points.to_vec();
    }

    let starts = [Instant::START].into_iter().chain(points.iter().map(|point| point.at));
    starts.zip(points).flat_map(|(at, point)| [Point { at, ..*point }, *point]).collect()
}

/// Charts in progress, drawn down to `top`.
struct Plots<'a, 'run> {
    canvas: &'a mut Canvas<'run>,
    right: f64,
    top: f64,
    axes: &'a Axes,
    notes: &'a [Note],
    now: Instant,
}

impl Plots<'_, '_> {
    fn x(&self, at: Instant) -> f64 {
        AXIS_PX + (self.right - AXIS_PX) * (at.as_micros() as f64 / self.axes.end as f64).min(1.0)
    }

    fn paragraph(&mut self, style: Style, text: &Text) {
        let text = text.in_language(self.canvas.language);
        for line in wrapped(text, self.right, style.size) {
            self.top += LINE_PX;
            svg::words(&mut self.canvas.svg, style.class, MARGIN_PX, self.top - 4.0, &line);
        }
        self.canvas.description.push(text.to_owned());
    }

    fn chart(&mut self, chart: &Chart) {
        self.paragraph(STRONG, &chart.title);
        if is_bars(self.canvas.run, chart) {
            return self.bars(chart);
        }

        // The lines of similar nodes would hide each other.
        let has_tracks = is_by_node(chart);
        let series: Vec<(usize, &Series)> = chart.series.iter().enumerate().collect();
        for shared in series.chunks(if has_tracks { 1 } else { series.len().max(1) }) {
            self.legend(chart, shared);
            if shared[0].0 == 0 {
                self.badges();
            }
            self.plot(chart, shared, if has_tracks { TRACK_PX } else { PLOT_PX });
        }
        self.time_axis();
    }

    /// Each node's count at the playhead.
    fn bars(&mut self, chart: &Chart) {
        let names = chart.series.iter().map(|series| self.canvas.width(MUTED, &series.name)).fold(0.0, f64::max);
        let left = names.min(self.right / 2.0) + 2.0 * MARGIN_PX;
        let scale = (self.right - AXIS_PX / 2.0 - left) / self.axes.greatest_of(&chart.id).max(1) as f64;

        for Series { name, points, .. } in &chart.series {
            let count =
                points.iter().rev().filter(|point| point.at <= self.now).find_map(|point| point.value).unwrap_or(0);
            let area = Area { x: left, y: self.top + 8.0, width: (count as f64 * scale).max(1.0), height: BAR_PX };
            let baseline = area.y + BAR_PX - 6.0;

            self.canvas.say(MUTED, (MARGIN_PX, baseline), name, left - MARGIN_PX);
            svg::rect(&mut self.canvas.svg, "activation leader", area, 2.0);
            self.canvas.say(STRONG, (left + area.width + 6.0, baseline), &literal(amount(count, chart.unit)), AXIS_PX);
            self.top = area.y + BAR_PX;
        }
        self.top += MARGIN_PX;
    }

    /// The notes' numbers, each as near to its line as the others allow.
    fn badges(&mut self) {
        let mut free = 0.0;
        let mut leaders = Path::default();
        for (position, note) in self.notes.iter().enumerate() {
            let most = self.right + MARGIN_PX - (self.notes.len() - position) as f64 * BADGE_PX;
            let x = (self.x(note.at) - BADGE_PX / 2.0).max(free).min(most);
            notes::badge(self.canvas, note.number, (x, self.top + 2.0));
            leaders
                .stroke((x + BADGE_PX / 2.0, self.top + 2.0 + BADGE_PX), (self.x(note.at), self.top + BADGE_PX + 8.0));
            free = x + BADGE_PX;
        }

        if !leaders.is_empty() {
            svg::path(&mut self.canvas.svg, "line", leaders);
            self.top += BADGE_PX + 4.0;
        }
    }

    /// Each series with its greatest value.
    fn legend(&mut self, chart: &Chart, series: &[(usize, &Series)]) {
        const SAMPLE_PX: f64 = 22.0;
        let mut x = AXIS_PX;
        self.top += LINE_PX;
        for (position, (index, Series { name, points, .. })) in series.iter().enumerate() {
            let values = || points.iter().filter_map(|point| point.value);
            let most = amount(values().max().unwrap_or(0), chart.unit);
            let label = match values().is_sorted() {
                true if values().min() == values().max() => say!("{name} ({most})", "{}（{most}）", name.zh),
                true => say!("{name} (ends at {most})", "{}（最终 {most}）", name.zh),
                false => say!("{name} (peak {most})", "{}（峰值 {most}）", name.zh),
            };
            let width = SAMPLE_PX + self.canvas.width(MUTED, &label);
            if x > AXIS_PX && x + width > self.right {
                x = AXIS_PX;
                self.top += LINE_PX;
            }

            let mut sample = Path::default();
            sample.stroke((x, self.top - 8.0), (x + SAMPLE_PX - 5.0, self.top - 8.0));
            self.line(*index, position, &sample.text());
            self.canvas.say(MUTED, (x + SAMPLE_PX, self.top - 4.0), &label, self.right + MARGIN_PX - x - SAMPLE_PX);
            x += width + MARGIN_PX;
        }
    }

    fn line(&mut self, index: usize, position: usize, path: &str) {
        let dashes = Some(DASHES[position % DASHES.len()]).filter(|it| !it.is_empty()).unwrap_or("none");
        self.canvas.svg += &format!(
            "<path class=\"series {}\" stroke-dasharray=\"{dashes}\" d=\"{path}\"/>",
            colour(COLOURS[index % COLOURS.len()])
        );
    }

    fn plot(&mut self, chart: &Chart, series: &[(usize, &Series)], height: f64) {
        let area = Area { x: AXIS_PX, y: self.top + 4.0, width: self.right - AXIS_PX, height };
        let bottom = area.y + height;
        let most = self.axes.greatest_of(&chart.id);

        let mut levels = Path::default();
        for (y, value) in [(area.y, most), (bottom, 0)] {
            levels.stroke((area.x - 3.0, y), (self.right, y));
            VALUE.write(&mut self.canvas.svg, (area.x - 6.0, y + 4.0), &amount(value, chart.unit), AXIS_PX - 8.0);
        }
        let mut marks = Path::default();
        for Note { at, .. } in self.notes {
            marks.stroke((self.x(*at), area.y), (self.x(*at), bottom));
        }
        let mut playhead = Path::default();
        playhead.stroke((self.x(self.now), area.y), (self.x(self.now), bottom));
        for (class, path) in [("hatch", levels), ("border", marks), ("playhead", playhead)] {
            svg::path(&mut self.canvas.svg, class, path);
        }

        for (position, (index, series)) in series.iter().enumerate() {
            let frame = Frame { place: &|at| self.x(at) / WIDTH, most, top: area.y, bottom };
            let path = match chart.shape {
                Shape::Steps => frame.line_until(&series.points, Shape::Steps, self.right),
                Shape::Slopes => frame.line(&over_periods(&series.points), Shape::Slopes),
            };
            self.line(*index, position, &path);
        }
        self.top = bottom + 3.0;
    }

    /// Ticks at multiples of 1, 2 or 5.
    fn time_axis(&mut self) {
        let least = (self.axes.end as f64 * TICK_GAP_PX / (self.right - AXIS_PX)) as u64 + 1;
        let unit = 10_u64.pow(least.ilog10());
        let step = [unit, 2 * unit, 5 * unit].into_iter().find(|step| *step >= least).unwrap_or(10 * unit);
        for at in (0..=self.axes.end / step).map(|number| Instant::from_micros(number * step)) {
            let x = self.x(at);
            svg::words(&mut self.canvas.svg, "tick", x, self.top + 14.0, &instant(at));
        }
        self.top += LINE_PX + 9.0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn points(all: &[(u64, u64)]) -> Vec<Point> {
        all.iter().map(|&(at, value)| Point { at: Instant::from_micros(at), value: Some(value) }).collect()
    }

    #[test]
    fn a_rate_is_level_over_its_period() {
        assert_eq!(over_periods(&points(&[(10, 7), (20, 3)])), points(&[(0, 7), (10, 7), (10, 3), (20, 3)]));

        let irregular = points(&[(10, 7), (13, 3)]);
        assert_eq!(over_periods(&irregular), irregular);
    }
}
