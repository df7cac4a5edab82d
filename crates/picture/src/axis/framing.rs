//! The axis of a failed run's resting frame, which has its faults and its violation in one view.
//!
//! It keeps the stations of the faults and of the decisive event, then those of the key steps, then those of the messages
//! nearest to them, as long as there is room. Each stretch that is left becomes an axis break. Nothing moves from the decisive
//! event on, so the picture can switch between the two axes under a resting playhead.

use super::{Axis, Scale};
use faultline_figure::ShownRun;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, Message, StepKind};

/// The width of an axis break, which is also the greatest distance between stations.
const BREAK_PX: f64 = 52.0;
/// How far the axis is squeezed to keep more messages, and how far to keep every fault.
const SQUEEZE: f64 = 0.85;
const SQUEEZE_FOR_FAULTS: f64 = 0.3;

impl Axis {
    /// This axis with every fault before the decisive event at `from_px` or later. `None` if they are there already, if the run
    /// does not fail, or if there are too many of them.
    pub(crate) fn framing(&self, run: &ShownRun, from_px: f64) -> Option<Axis> {
        let story = run.story();
        let note = story.note.as_ref()?;
        if !story.is_detailed || self.is_shared || self.scale != Scale::Folded {
            return None;
        }

        let stations = Stations { axis: self, run };
        let faults = story.faults.iter().take_while(|(event, _)| *event <= story.decisive);
        let mut required: Vec<usize> = faults
            .flat_map(|(event, fault)| stations.of_fault(*event, &run.scenario.faults[usize::from(*fault)]))
            .collect();
        let first = *required.iter().min().filter(|first| self.pixels[**first] < from_px)?;

        let last = stations.at(run.trace.event(story.decisive).at);
        let room = self.pixels[last] - from_px;
        required.extend(stations.of_event(story.decisive));
        if let Some(culprit) = note.message {
            required.extend(stations.of_message(run.trace.message(culprit)));
        }

        let mut selection = Selection::of(self, first, last);
        selection.keep(&required);
        if selection.length() * SQUEEZE_FOR_FAULTS > room {
            return None;
        }
        let limit = selection.length().max(room / SQUEEZE);
        for wanted in stations.by_importance(&required) {
            let mut more = selection.clone();
            more.keep(&wanted);
            if more.length() <= limit {
                selection = more;
            }
        }
        Some(selection.axis(self, room))
    }
}

/// Finds the stations that a part of a run needs, as indices into the axis.
struct Stations<'a> {
    axis: &'a Axis,
    run: &'a ShownRun,
}

impl Stations<'_> {
    fn at(&self, instant: Instant) -> usize {
        self.axis.instants.partition_point(|station| *station <= instant) - 1
    }

    fn of_message(&self, message: &Message) -> Vec<usize> {
        let steps = message.ends.iter().chain([&message.sent]);
        steps.map(|step| self.at(self.run.trace.steps[*step as usize].at)).collect()
    }

    /// An event with the message that arrives in it.
    fn of_event(&self, event: EventIndex) -> Vec<usize> {
        let step = self.run.trace.event(event);
        match step.kind {
            StepKind::Deliver(message) | StepKind::Lose(message, _) => self.of_message(self.run.trace.message(message)),
            _ => vec![self.at(step.at)],
        }
    }

    fn of_fault(&self, event: EventIndex, fault: &Fault) -> Vec<usize> {
        if let Fault::Drop { message } | Fault::Delay { message, .. } | Fault::Duplicate { message, .. } = fault
            && let Some(hit) = self.run.trace.messages.iter().find(|sent| sent.name == *message)
        {
            return self.of_message(hit);
        }
        vec![self.at(self.run.trace.event(event).at)]
    }

    /// The key steps, the latest first; then the drawn messages, the nearest to a required station first.
    fn by_importance(&self, required: &[usize]) -> Vec<Vec<usize>> {
        let story = self.run.story();
        let drawn = self.run.trace.messages.iter().zip(&story.arrows).filter(|(_, arrow)| !arrow.is_folded);
        let mut messages: Vec<Vec<usize>> = drawn.map(|(message, _)| self.of_message(message)).collect();
        let distance = |station: &usize| required.iter().map(|other| other.abs_diff(*station)).min();
        sort_by_key(&mut messages, |stations| stations.iter().map(distance).max());
        story.steps.iter().rev().map(|step| self.of_event(*step)).chain(messages).collect()
    }
}

/// The stations that are kept between the first fault and the decisive event.
#[derive(Clone)]
struct Selection {
    first: usize,
    /// For each station from the first on: its distance from the first, and whether it is kept.
    stations: Vec<(f64, bool)>,
}

impl Selection {
    fn of(axis: &Axis, first: usize, last: usize) -> Selection {
        let mut stations = vec![(0.0, true)];
        let mut px = 0.0;
        for next in first + 1..=last {
            px += (axis.pixels[next] - axis.pixels[next - 1]).min(BREAK_PX);
            stations.push((px, next == last));
        }
        Selection { first, stations }
    }

    fn keep(&mut self, stations: &[usize]) {
        for index in stations.iter().filter_map(|station| station.checked_sub(self.first)) {
            if let Some((_, is_kept)) = self.stations.get_mut(index) {
                *is_kept = true;
            }
        }
    }

    /// Each kept station but the first: its index in `stations`, that of the previous one, and their distance without a break.
    fn stretches(&self) -> impl Iterator<Item = (usize, usize, f64)> + '_ {
        let mut previous = 0;
        (1..self.stations.len()).filter(|index| self.stations[*index].1).map(move |index| {
            let from = std::mem::replace(&mut previous, index);
            (from, index, self.stations[index].0 - self.stations[from].0)
        })
    }

    fn length(&self) -> f64 {
        self.stretches().map(|(.., distance)| distance.min(BREAK_PX)).sum()
    }

    /// The axis on which the selection is `room` pixels long.
    fn axis(&self, whole: &Axis, room: f64) -> Axis {
        let first = self.first;
        let last = self.first + self.stations.len() - 1;
        let scale = room / self.length();
        let mut px = whole.pixels[last] - room;
        let mut axis = Axis { instants: Vec::new(), pixels: Vec::new(), ..whole.clone() };
        let mut place = |station: usize, px: f64| {
            axis.instants.push(whole.instants[station]);
            axis.pixels.push(px);
        };

        for station in 0..first {
            place(station, px - whole.pixels[first] + whole.pixels[station]);
        }

        let mut elided = Vec::new();
        for (from, to, distance) in self.stretches() {
            // A stretch that is no longer than a break stays as it is.
            let is_elided = to > from + 1 && distance > BREAK_PX;
            for index in from..if is_elided { from + 1 } else { to } {
                place(first + index, px + (self.stations[index].0 - self.stations[from].0) * scale);
            }
            if is_elided {
                elided.push(whole.instants[first + from]..whole.instants[first + to]);
            }
            px += distance.min(BREAK_PX) * scale;
        }

        for station in last..whole.instants.len() {
            place(station, whole.pixels[station]);
        }
        Axis { elided, ..axis }
    }
}
