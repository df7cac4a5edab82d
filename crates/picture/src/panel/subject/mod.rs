//! What a run is about, as a large picture that follows the playhead: its panel, charts, logs or lists, or else what its nodes hold.

mod cards;
mod charts;
mod lists;
mod logs;
mod notes;

use super::canvas::Canvas;
use super::{
    Drawing, Kind, LANE_PX, Painter, Size, TABLES_PX, VIEW_ROW_PX, queue, ring, shards, sum, tables, views_per_row,
};
use crate::contents;
use crate::flow::Area;
use charts::Axes;
use faultline_check::chart::Chart;
use faultline_figure::ShownRun;
use faultline_figure::subject;
use faultline_protocol::annotation::Show;
use faultline_scenario::run::Scene;
use faultline_sim::show::Panel;
use faultline_text::{Language, Text};
use notes::Note;

/// A subject is drawn about this wide, and then enlarged. The least scale brings its smallest text to 12 px.
const PANEL_PX: f64 = 380.0;
const SCALES: (f64, f64) = (1.1, 1.2);
const TOP_PX: f64 = 10.0;
const RING_PX_MIN: f64 = 260.0;
const WIDTH_PX_MIN: f64 = 240.0;
/// From this width on, the notes are beside the subject, and take so much of it.
const NOTES_BESIDE_PX: f64 = 960.0;
const NOTES_PX: f64 = 360.0;

/// What kind of subject a run has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Topic {
    Panel(Kind),
    Charts,
    Logs,
    /// The queues for a ledger's rows.
    RowLocks,
    /// What each node stores, such as the tables of each shard.
    Lists,
    /// The nodes' cards, which every run has.
    Nodes,
}

impl Topic {
    pub fn of(run: &ShownRun) -> Topic {
        if subject::shows_charts(run) {
            return Topic::Charts;
        }

        let scene = run.scene(run.story().decisive);
        match Kind::of(run).filter(|kind| !subject::is_optional(*kind, run)) {
            Some(kind) => Topic::Panel(kind),
            None if logs::has_logs(&scene) => Topic::Logs,
            None if queue::has_row_queue(run) => Topic::RowLocks,
            None if lists::of(&scene).is_some() && contents::sections(&scene).is_none() => Topic::Lists,
            None => Topic::Nodes,
        }
    }

    /// Whether it is worth the room below the steps. Their rows name the nodes' state and lists, if anything changes them.
    pub(crate) fn adds_to(self, run: &ShownRun) -> bool {
        if let Some(show) = run.outline().annotations().show {
            return show != Show::Steps;
        }

        match self {
            Topic::Nodes | Topic::RowLocks => false,
            // A user's program may use its database as a mere store.
            Topic::Panel(Kind::Tables { .. }) if run.scenario.own_source().is_some() => {
                run.scene(run.story().decisive).panels.iter().any(is_contended)
            }
            Topic::Lists => run.outline().rows.iter().all(|row| row.effects.is_empty()),
            _ => true,
        }
    }

    pub fn name(self) -> Text {
        match self {
            Topic::Panel(Kind::Queue | Kind::Lock) | Topic::RowLocks => Text::new("Queue", "等待队列"),
            Topic::Panel(Kind::Ring) => Text::new("Keys", "key 分布"),
            Topic::Panel(Kind::Shards { .. }) => Text::new("Shards", "分片"),
            Topic::Panel(Kind::Tables { .. }) => Text::new("Index", "索引"),
            Topic::Charts => Text::new("Charts", "图表"),
            Topic::Logs => Text::new("Logs", "日志"),
            Topic::Panel(_) | Topic::Lists | Topic::Nodes => Text::new("State", "状态"),
        }
    }

    fn key(self) -> &'static str {
        match self {
            Topic::Panel(kind) => super::key(kind),
            Topic::Charts => "charts",
            Topic::Logs => "logs",
            Topic::RowLocks => "queue",
            Topic::Lists => "lists",
            Topic::Nodes => "nodes",
        }
    }
}

fn is_contended(panel: &Panel) -> bool {
    matches!(panel, Panel::Tables(tables) if tables.lanes.iter().any(|lane| !lane.waits_for.is_empty()))
}

/// A run's subject at one width.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Subject {
    pub topic: Topic,
    pub width: f64,
    size: Size,
    scale: f64,
    /// The height of a ring with its bars.
    ring_px: f64,
    /// They take the whole trace, so they are computed once.
    charts: Vec<Chart>,
    axes: Axes,
    /// They are the same at every step. Empty if nothing shows them.
    notes: Vec<Note>,
    notes_place: NotesPlace,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum NotesPlace {
    InSteps,
    Below,
    Beside,
}

impl Subject {
    /// Below the steps.
    pub fn of(run: &ShownRun, width: f64) -> Subject {
        let topic = Topic::of(run);
        let width = width.clamp(
            WIDTH_PX_MIN,
            match topic {
                Topic::Logs | Topic::Nodes | Topic::RowLocks => 600.0,
                _ => 860.0,
            },
        );
        let scale = match topic {
            Topic::Panel(Kind::Ring | Kind::Queue | Kind::Lock) | Topic::Charts | Topic::Nodes => SCALES.0,
            _ => ((width / PANEL_PX * 10.0).floor() / 10.0).clamp(SCALES.0, SCALES.1),
        };
        let charts = if topic == Topic::Charts { subject::charts(run) } else { Vec::new() };
        let servers = || ring::ring_in(&run.scene(run.story().decisive)).map_or(0, |ring| ring.owners.len());
        let ring_px =
            if topic == Topic::Panel(Kind::Ring) { ring::Sheet::height(width / scale, servers()) } else { 0.0 };

        // Beside the steps, only charts mark the notes.
        let notes = if topic == Topic::Charts { notes::of(run, false) } else { Vec::new() };
        Subject {
            topic,
            width,
            size: Size::Compact,
            scale,
            ring_px,
            axes: Axes::of(&charts, &notes),
            charts,
            notes,
            notes_place: NotesPlace::InSteps,
        }
    }

    pub(crate) fn beside(run: &ShownRun, width: f64) -> Subject {
        Subject { size: Size::Large, ..Subject::of(run, width) }
    }

    /// With the faults and the notes, which the steps would otherwise show.
    pub fn alone(run: &ShownRun, width: f64) -> Subject {
        let notes = notes::of(run, true);
        if width < NOTES_BESIDE_PX || notes.is_empty() {
            return Subject { notes, notes_place: NotesPlace::Below, ..Subject::beside(run, width) };
        }

        let subject = Subject::beside(run, width - NOTES_PX);
        Subject { width: subject.width + NOTES_PX, notes, notes_place: NotesPlace::Beside, ..subject }
    }

    /// Gives the charts of two subjects the same axes.
    pub(crate) fn match_with(&mut self, other: &mut Subject) {
        self.axes.widen(&other.axes);
        other.axes.widen(&self.axes);
    }

    /// The same with a ring that fits into this height, as far as it stays legible. Other subjects scroll.
    #[must_use]
    pub fn within(self, height: f64) -> Subject {
        Subject { ring_px: ((height - TOP_PX - 1.0) / self.scale).max(RING_PX_MIN).min(self.ring_px), ..self }
    }

    /// The picture of a scene, and its height.
    pub fn draw(&self, painter: &mut Painter, run: &ShownRun, language: Language, scene: &Scene) -> (Drawing, f64) {
        let Subject { topic, size, scale, .. } = *self;
        let width = (self.width - if self.notes_place == NotesPlace::Beside { NOTES_PX } else { 0.0 }) / scale;
        let mut canvas = Canvas::new(run, language);
        let height = match topic {
            Topic::Panel(kind) => {
                let large = if size == Size::Large { large_panel(&mut canvas, kind, width, scene) } else { None };
                large.unwrap_or_else(|| panel(&mut canvas, painter, kind, (width, self.ring_px), scene))
            }
            Topic::Charts => charts::draw(&mut canvas, width, (&self.charts, &self.axes), &self.notes, scene),
            Topic::Lists => lists::draw(&mut canvas, width, scene, size),
            Topic::RowLocks => queue::draw_rows(&mut canvas, width, scene),
            Topic::Nodes => cards::draw(&mut canvas, width, scene),
            Topic::Logs => logs::draw(&mut canvas, width, scene, size),
        };

        // A run that follows a schedule has only an order.
        let has_times = run.scenario.schedule.is_none() && self.charts.iter().any(|chart| !charts::is_bars(run, chart));
        let mut list = |corner| notes::draw(&mut canvas, &self.notes, corner, self.width / scale, has_times);
        let height = match self.notes_place {
            NotesPlace::InSteps => height,
            NotesPlace::Below => list((0.0, height)),
            NotesPlace::Beside => list((width, 0.0)).max(height),
        };

        let key = topic.key();
        let group =
            format!("<g data-panel=\"{key}\" transform=\"translate(0 {TOP_PX}) scale({scale})\">{}</g>", canvas.svg);
        (Drawing { description: canvas.description.join(", "), groups: vec![group] }, (height * scale + TOP_PX).ceil())
    }
}

/// Draws a panel that has a large form, and returns its height.
fn large_panel(canvas: &mut Canvas, kind: Kind, width: f64, scene: &Scene) -> Option<f64> {
    scene.panels.iter().find_map(|panel| match (panel, kind) {
        (Panel::Shards(all), Kind::Shards { .. }) => Some(shards::draw(canvas, width, all, Size::Large)),
        (Panel::Tables(all), Kind::Tables { lanes }) => Some(tables::draw_large(canvas, width, (all, lanes), scene)),
        _ => None,
    })
}

/// Draws a panel, and returns its height.
fn panel(canvas: &mut Canvas, painter: &mut Painter, kind: Kind, (width, ring_px): (f64, f64), scene: &Scene) -> f64 {
    let height = match kind {
        Kind::Queue | Kind::Lock => queue::HEIGHT_PX - 30.0,
        Kind::Ring => ring_px,
        Kind::Shards { count } => shards::height(count, width),
        Kind::Sum => sum::HEIGHT_PX,
        Kind::Views { count } => count.div_ceil(views_per_row(width)) as f64 * VIEW_ROW_PX,
        Kind::Tables { lanes } => TABLES_PX + lanes as f64 * LANE_PX,
    };
    let area = Area { x: 0.0, y: 0.0, width, height };

    match queue::queue_in(scene) {
        Some(queue) => queue::draw_large(canvas, area, (queue, kind), scene),
        None => {
            let drawing = painter.draw_in(canvas.run, canvas.language, kind, (area, 0.0), scene);
            canvas.svg = drawing.groups.concat();
            canvas.description.push(drawing.description);
        }
    }
    height
}
