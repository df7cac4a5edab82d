//! Bands and outages on the lifelines, and the labels that slide along bands so that they stay in view.

use super::labels::Label;
use super::lanes::{Area, Geometry, Orientation};
use super::marks::{Mark, Shape};
use super::place::{Anchor, LABEL_HEIGHT_PX, label_width};
use super::{Flow, FlowLayout};
use crate::axis::Axis;
use faultline_figure::ShownRun;
use faultline_figure::story::BandSpan;
use faultline_protocol::card::BandKind;
use faultline_sim::show::ConditionKind;
use faultline_sim::trace::{EventIndex, NodeId};

impl Geometry {
    /// Half the thickness of a band, in pixels.
    pub(super) fn band_reach(&self) -> f64 {
        match self.orientation {
            Orientation::Right if self.lane_gap >= 56.0 => 11.0,
            Orientation::Right => 9.5,
            Orientation::Down => 5.0,
        }
    }

    /// Half the thickness of the hatching over a crashed or paused node.
    pub(super) fn outage_reach(&self) -> f64 {
        match self.orientation {
            Orientation::Right => (self.lane_gap / 2.0 - 3.0).min(33.0),
            Orientation::Down => 13.0,
        }
    }
}

/// The band that stands for a condition in a run without a story.
pub(crate) fn band_of(kind: ConditionKind) -> BandKind {
    match kind {
        ConditionKind::Holds => BandKind::Held,
        ConditionKind::BelievesToHold => BandKind::FalseBelief,
        ConditionKind::WaitsForLock | ConditionKind::InDoubt => BandKind::Waiting,
        ConditionKind::Leads => BandKind::Leader,
    }
}

/// The classes of a band's label; what follows "label " is the class of the band itself.
pub(super) fn label_class(kind: BandKind) -> &'static str {
    match kind {
        BandKind::Value => "label value",
        BandKind::Held => "label held",
        BandKind::Leader => "label leader",
        BandKind::Waiting => "label waiting",
        BandKind::FalseBelief => "label belief",
        BandKind::Wrong => "label wrong",
    }
}

impl Flow {
    /// The bands that meet a window, each with its ends in pixels along the axis.
    fn spans<'a>(&self, run: &'a ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<(&'a BandSpan, f64, f64)> {
        let bands = &run.story().bands;
        let meeting = self.bands.meeting(axis.instant(from - 1.0), axis.instant(to + 1.0));
        let spans = meeting.map(|index| &bands[index as usize]);
        let spans = spans.map(|span| (span, axis.px(span.from), span.to.map_or(f64::INFINITY, |at| axis.px(at))));
        spans.filter(|(_, start, end)| *start <= to && *end >= from).collect()
    }

    /// The bands in a window, cut at its edges.
    pub(super) fn band_marks(&self, run: &ShownRun, axis: &Axis, from: f64, to: f64) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (span, start, end) in self.spans(run, axis, from, to) {
            if start < to && end > from && end - start >= 2.0 {
                let shape = Shape::Band {
                    node: span.node,
                    kind: span.band.kind,
                    opens: start >= from,
                    closes: end <= to,
                    tasks: span.band.tasks,
                };
                marks.push(Mark { from: start.max(from), to: end.min(to), target: None, shape });
            }
        }
        marks
    }
}

impl FlowLayout<'_> {
    /// How far from a lifeline an arrow starts or ends: at the edge of the band, if there is one.
    pub(super) fn rim(&self, node: NodeId, along: f64) -> f64 {
        let spans = self.flow.spans(self.run, self.axis, along, along);
        if spans.iter().any(|(span, ..)| span.node == node) { self.geometry.band_reach() } else { 0.0 }
    }

    /// The labels of the bands that have begun by an event, inside a window and clear of the given areas.
    pub fn band_labels(&self, at: EventIndex, (from, to): (f64, f64), mut taken: Vec<Area>) -> Vec<Label> {
        let geometry = self.geometry;
        let mut labels = Vec::new();
        // A mark at the start of a band stays visible; one in its middle may be covered.
        let points = self.flow.points(self.run, self.axis, from, to);
        // The latest first: where room is short, they matter most.
        for (span, start, end) in self.flow.spans(self.run, self.axis, from, to).into_iter().rev() {
            if span.event > at {
                continue;
            }

            let start = start.max(from);
            let end = end.min(to).min(self.end());
            let class = label_class(span.band.kind);
            let lane = geometry.lane(span.node);
            let room = geometry.along_px(end - start);
            let corner = geometry.point(start, lane);
            let inset = if points.iter().any(|point| (point.from - start).abs() < 3.0) { 7.0 } else { 1.5 };

            let texts = [&span.band.label, &span.band.short].map(|text| text.in_language(self.language));
            let shortest = usize::from(geometry.orientation == Orientation::Down);
            for &text in &texts[shortest..] {
                let width = label_width(text, class);
                let height = LABEL_HEIGHT_PX;
                let offsets = (0..24).map(|step| inset + 12.0 * f64::from(step));
                let mut areas = offsets.filter_map(|by| match geometry.orientation {
                    Orientation::Right => (by + width + 2.0 <= room).then_some(Area {
                        x: corner.x + by,
                        y: corner.y - height / 2.0,
                        width,
                        height,
                    }),
                    Orientation::Down => {
                        let x = (corner.x - width / 2.0).min(geometry.across - width - 1.0).max(1.0);
                        let fits = by + height <= room + 8.0 && width <= geometry.lane_gap * 1.5;
                        let is_whole = start + (by + height + 4.0) / geometry.zoom <= to;
                        (fits && is_whole).then_some(Area { x, y: corner.y + by + 4.0, width, height })
                    }
                });
                let Some(area) = areas.find(|area| taken.iter().all(|other| !other.meets(area))) else { continue };

                taken.push(area);
                let event = span.event;
                let text = text.to_owned();
                labels.push(Label { event, target: None, text, class, area, anchor: Anchor::Middle, points_at: None });
                break;
            }
        }
        labels
    }
}
