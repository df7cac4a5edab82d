//! The picture as marks with the classes of `crates/picture/styles/history.css`.

use super::bars::{Bar, BarStyle};
use super::{Frame, Label, Picture, ViolationMarker, Weight};
use crate::marks::{Group, Marks, corners};
use crate::path::Path;

/// The spacing of the hatching.
const HATCH: f64 = 5.0;

impl Picture {
    /// Groups for the faults, the lanes, each operation, the linearization or violation marker, and the labels.
    pub fn marks(&self) -> Vec<Group> {
        let bars = self.bars.iter().map(|bar| self.bar(bar));
        let effects = self.effects.as_ref().map(|_| self.order());
        let marker = self.violation_marker.as_ref().map(|marker| self.violation_marker(marker));
        let bands = (!self.bands.is_empty()).then(|| self.faults());
        bands.into_iter().chain([self.lanes()]).chain(bars).chain(effects).chain(marker).chain([self.words()]).collect()
    }

    fn faults(&self) -> Group {
        let mut marks = Marks::default();
        let foot = self.frame.values(self.clients.len()) - 20.0;
        for band in &self.bands {
            marks.path("band", |path| _ = path.outline(&corners(band.from, 0.0, band.to - band.from, foot)));
        }
        for label in self.bands.iter().filter_map(|band| band.label.as_ref()) {
            marks.words("band-name", label.x, label.y, &label.words);
        }
        marks.group(u32::MAX - 2, "faults".to_owned())
    }

    fn lanes(&self) -> Group {
        let frame = &self.frame;
        let mut marks = Marks::default();
        for (lane, name) in self.clients.iter().enumerate() {
            marks.words("who", 0.0, frame.y(lane, 0.0) + 5.0, name);
        }
        marks.path("lane", |path| {
            for lane in 0..self.clients.len() {
                segments(frame, frame.lanes, self.width, |from, to| {
                    let y = frame.y(lane, to);
                    path.stroke((from, y), (to, y));
                });
            }
        });
        marks.words("what", 0.0, frame.values(self.clients.len()), self.value.unwrap_or_default());
        marks.group(0, "lanes".to_owned())
    }

    fn bar(&self, bar: &Bar) -> Group {
        let frame = &self.frame;
        let half = frame.size.half;
        let mut marks = Marks::default();
        let class = match bar.look {
            BarStyle::Changes => "bar changes",
            BarStyle::Reads => "bar",
            BarStyle::Open => "open",
        };
        marks.path(class, |path| {
            segments(frame, bar.from, bar.to, |from, to| {
                let y = frame.y(bar.lane, to);
                match bar.look {
                    BarStyle::Open => hatch(path, from, to, y, half),
                    _ => drop(path.outline(&corners(from + 0.75, y - half, (to - from - 1.5).max(1.5), 2.0 * half))),
                }
            });
        });
        marks.group(bar.operation + 1, weight(bar.weight).to_owned())
    }

    fn order(&self) -> Group {
        let effects = self.effects.iter().flat_map(|effects| &effects.at);
        let radius = (self.frame.step * 0.4).clamp(3.0, self.frame.size.half + 1.0);
        let mut marks = Marks::default();
        marks.path("order", |path| {
            for (x, y) in effects.clone() {
                if path.is_empty() {
                    path.to(*x, *y)
                } else {
                    path.line(*x, *y)
                };
            }
        });
        marks.path("effect", |path| {
            for (x, y) in effects {
                path.circle(*x, *y, radius);
            }
        });
        let y = self.frame.values(self.clients.len());
        let held = || self.effects.iter().flat_map(|effects| &effects.held);
        marks.path("tick", |path| {
            for held in held() {
                path.stroke((held.x, y - 13.0), (held.x, y + 3.0));
            }
        });
        for label in held().filter_map(|held| held.value.as_ref()) {
            self.label(&mut marks, label);
        }
        marks.group(u32::MAX, "effects".to_owned())
    }

    fn violation_marker(&self, marker: &ViolationMarker) -> Group {
        let mut marks = Marks::default();
        marks.path("why", |path| {
            for [from, to] in &marker.why {
                path.stroke(*from, *to);
            }
        });
        marks.path("break", |path| {
            path.stroke((marker.x, 0.0), (marker.x, marker.foot));
        });
        if let Some(possible) = &marker.possible {
            self.label(&mut marks, possible);
        }
        marks.group(u32::MAX, "tear".to_owned())
    }

    /// The labels, drawn last so that lines pass behind them.
    fn words(&self) -> Group {
        let mut marks = Marks::default();
        self.labels.iter().for_each(|label| self.label(&mut marks, label));
        marks.group(u32::MAX - 1, "words".to_owned())
    }

    fn label(&self, marks: &mut Marks, label: &Label) {
        marks.words(format!("{}{}", self.frame.size.class, weight(label.weight)), label.x, label.y, &label.words);
    }
}

fn weight(weight: Weight) -> &'static str {
    match weight {
        Weight::Aside => "aside",
        Weight::Plain => "plain",
        Weight::Excludes => "excludes",
        Weight::Wrong => "wrong",
    }
}

/// Splits a span at the violation marker.
fn segments(frame: &Frame, from: f64, to: f64, mut draw: impl FnMut(f64, f64)) {
    match frame.violation.filter(|marker| from < *marker && *marker < to) {
        Some(marker) => {
            draw(from, marker);
            draw(marker, to);
        }
        None => draw(from, to),
    }
}

fn hatch(path: &mut Path, from: f64, to: f64, y: f64, half: f64) {
    path.stroke((from + 0.75, y - half), (from + 0.75, y + half));
    let strokes = ((to - from - HATCH) / HATCH).max(0.0) as u32;
    for stroke in 0..strokes {
        let x = from + 2.0 + f64::from(stroke) * HATCH;
        path.stroke((x, y + half), (x + HATCH, y - half));
    }
}
