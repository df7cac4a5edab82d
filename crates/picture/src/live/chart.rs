//! Under load: the measure that the lesson is about, as its current value and as a line up to the playhead.

use super::{Key, Source, Sprite};
use crate::flow::{Area, Point};
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use faultline_figure::ShownRun;
use faultline_figure::load::{Load, traffic};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::StepKind;
use faultline_text::{Language, say};

pub(super) const HEIGHT_PX: f64 = 58.0;
const VALUE_PX: f64 = 136.0;
const MARGIN_PX: f64 = 10.0;
const COLUMNS: u32 = 64;
/// The seconds of playback that a sandbox's chart shows.
const WINDOW_SECONDS: u64 = 14;

pub(super) fn draw(source: &Source, load: &Load, area: Area) -> Sprite {
    let Source { run, scene, language, .. } = *source;
    let value = load.value(scene.at);
    let is_over = load.limit.is_some_and(|limit| value > limit);
    let [name, number] = [load.name(run), load.written(value)].map(|text| text.in_language(language).to_owned());

    let mut text = String::new();
    svg::rect(&mut text, "column", area.grown(-2.0), 10.0);
    let left = area.x + MARGIN_PX + 2.0;
    Style::KEY.write(&mut text, (left, area.y + 20.0), &name, VALUE_PX - MARGIN_PX);
    let style = Style { class: if is_over { "tally wrong" } else { "tally" }, size: 22.0 * BOLD };
    style.write(&mut text, (left, area.y + 46.0), &number, VALUE_PX - MARGIN_PX);

    let plot =
        Area { x: left + VALUE_PX, width: area.width - VALUE_PX - 2.0 * MARGIN_PX - 4.0, ..area.grown(-MARGIN_PX) };
    let plot = Plot::of(run, load, scene.at, plot);
    plot.draw(&mut text, is_over);
    plot.name_limit(&mut text, language);
    Sprite { description: Some(format!("{name} {number}").into()), ..Sprite::new(Key::Subject, Point::ORIGIN, &text) }
}

struct Plot<'a> {
    run: &'a ShownRun,
    load: &'a Load,
    area: Area,
    start: Instant,
    window: Span,
    now: Instant,
    /// The value at the top. It leaves room above the limit, so that a healthy line stays low.
    top: f64,
}

impl<'a> Plot<'a> {
    fn of(run: &'a ShownRun, load: &'a Load, now: Instant, area: Area) -> Plot<'a> {
        let whole = run.trace.end().since(Instant::START);
        let window = traffic(run).map_or(whole, |traffic| traffic.second.times(WINDOW_SECONDS)).max(Span::micros(1));
        let start = Instant::from_micros(now.as_micros().saturating_sub(window.as_micros()));
        let top = load.peak(start, now).max(load.limit.unwrap_or(0) * 3 / 2).max(1) as f64;
        Plot { run, load, area, start, window, now, top }
    }

    fn x(&self, at: Instant) -> f64 {
        self.area.x + self.area.width * at.since(self.start).as_micros() as f64 / self.window.as_micros() as f64
    }

    fn y(&self, value: u64) -> f64 {
        self.area.y + self.area.height * (1.0 - value as f64 / self.top)
    }

    fn draw(&self, text: &mut String, is_over: bool) {
        let mut line = Path::default();
        let mut from = self.start;
        line.to(self.area.x, self.y(self.load.value(from)));
        for column in 1..=u64::from(COLUMNS) {
            let to = (self.start + Span::micros(self.window.as_micros() * column / u64::from(COLUMNS))).min(self.now);
            if to > from {
                line.line(self.x(to), self.y(self.load.peak(from, to)));
            }
            from = to;
        }

        let mut below = line.clone();
        below.line(self.x(from), self.y(0)).line(self.area.x, self.y(0)).close();
        svg::path(text, if is_over { "area over" } else { "area" }, below);
        svg::path(text, "border", self.marks());
        svg::path(text, if is_over { "gauge wrong" } else { "gauge" }, line);
    }

    /// At the left, where the line is still low.
    fn name_limit(&self, text: &mut String, language: Language) {
        let Some(limit) = self.load.limit else { return };
        let value = self.load.written(limit);
        let name = say!("limit {value}", "上限 {value}");
        let baseline = (self.y(limit) - 3.0).max(self.area.y + 6.0);
        Style::KEY.write(text, (self.area.x, baseline), name.in_language(language), self.area.width);
    }

    /// A level line at the limit, and an upright one at each fault or operation.
    fn marks(&self) -> Path {
        let mut marks = Path::default();
        if let Some(limit) = self.load.limit {
            marks.stroke((self.area.x, self.y(limit)), (self.area.x + self.area.width, self.y(limit)));
        }

        let trace = &self.run.trace;
        let begun = self.start.max(self.run.warmed_up() + Span::micros(1));
        for step in trace.injected.iter().flatten().map(|step| trace.steps[*step as usize]) {
            if matches!(step.kind, StepKind::Inject(_)) && begun < step.at && step.at <= self.now {
                marks.stroke((self.x(step.at), self.area.y), (self.x(step.at), self.y(0)));
            }
        }
        marks
    }
}
