//! The labels of a page before placement: their texts, anchors and priorities.

use super::flow_layout::FlowLayout;
use super::lanes::Orientation;
use super::marks::{Arrow, End, Mark, MarkKind, Shape, Target, fault_mark_kind};
use super::note;
use super::place::{LabelCandidate, Spot};
use super::words::{fault_label, repeats, term};
use faultline_sim::fault::Fault;
use faultline_sim::payload::{Outcome, Tone};
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, FaultIndex, Loss, StepKind};
use faultline_text::{Language, Text, say, without_gloss};

/// Labels are placed in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Priority {
    Note,
    Culprit,
    Fault,
    KeyStep,
    Message,
    Fold,
    Timer,
    /// An arrow whose neighbour has the same label.
    Duplicate,
}

/// Arrows with the same label that leave this close to each other are one fan, in pixels along the axis.
const FAN_PX: f64 = 24.0;
/// Equal arrows whose ends are this close share a label that counts them.
const COINCIDE_PX: f64 = 6.0;

pub(super) struct Collector<'a> {
    pub flow: &'a FlowLayout<'a>,
    pub candidates: Vec<LabelCandidate>,
}

impl Collector<'_> {
    fn text(&self, text: &Text) -> String {
        text.in_language(self.flow.language).to_owned()
    }

    fn add(&mut self, event: EventIndex, at: (f64, f64), spot: Spot, text: &Text, kind: (&'static str, Priority)) {
        let (along, across) = at;
        let (class, priority) = kind;
        let texts = vec![self.text(text)];
        self.candidates.push(LabelCandidate { event, target: None, along, across, spot, texts, class, priority });
    }

    /// The labels of the arrows that leave on the page.
    pub fn messages(&mut self, marks: &[Mark]) {
        let run = self.flow.run;
        let story = self.flow.run.story();
        let first = self.candidates.len();
        let mut counted = Vec::new();
        for (index, mark) in marks.iter().enumerate() {
            let Shape::Arrow(arrow) = &mark.shape else { continue };
            if counted.contains(&arrow.message) {
                continue;
            }
            let Some(leg) = arrow.legs.first() else { continue };
            let message = run.trace.message(arrow.message);
            let event = run.trace.event_of(message.sent);
            let mut texts = match story.arrows.get(arrow.message as usize) {
                Some(own) if own.label.long == own.label.short => vec![self.text(&own.label.long)],
                Some(own) => vec![self.text(&own.label.long), self.text(&own.label.short)],
                None => {
                    vec![without_gloss(&term(run.scenario.protocol, message.name.kind, self.flow.language)).to_owned()]
                }
            };

            let before = counted.len();
            if story.is_detailed {
                for other in marks[index + 1..].iter().take_while(|other| other.from - mark.from <= COINCIDE_PX) {
                    if let Shape::Arrow(other) = &other.shape
                        && self.coincide(arrow, other)
                    {
                        counted.push(other.message);
                    }
                }
            }
            if counted.len() > before {
                for text in &mut texts {
                    *text += &format!(" ×{}", counted.len() - before + 1);
                }
            }

            let mut near = self.candidates[first..].iter().rev().take_while(|other| mark.from - other.along <= FAN_PX);
            let twin = near.find(|other| other.texts == texts).map(|twin| twin.event);
            let is_key = story.is_detailed && message.ends.iter().any(|end| story.is_step(run.trace.event_of(*end)));
            let (class, priority) = match (arrow.tone, twin) {
                _ if self.is_culprit(arrow) => ("label culprit", Priority::Culprit),
                // A broadcast has one label.
                (_, Some(twin)) if !is_key && (twin == event || !story.is_detailed) => continue,
                (tone, twin) => {
                    let class = match tone {
                        Tone::Request => "label request",
                        Tone::Reply => "label reply",
                        Tone::Decision(Outcome::Commit) => "label decision",
                        Tone::Decision(Outcome::Abort) => "label decision abort",
                    };
                    let usual = if is_key { Priority::KeyStep } else { Priority::Message };
                    (class, if twin.is_some() { Priority::Duplicate } else { usual })
                }
            };

            let (start, end) = self.flow.segment(arrow, leg);
            let along = mark.from;
            let across = self.flow.geometry.lane(arrow.sender);
            let spot = Spot::Line { start, end };
            self.candidates.push(LabelCandidate {
                event,
                target: mark.target,
                along,
                across,
                spot,
                texts,
                class,
                priority,
            });
        }
    }

    /// Whether two arrows that leave together look like one. The one that causes the violation has its own colour.
    fn coincide(&self, one: &Arrow, other: &Arrow) -> bool {
        let ([leg], [other_leg]) = (&one.legs[..], &other.legs[..]) else { return false };
        let arrows = &self.flow.run.story().arrows;
        let [label, other_label] =
            [one, other].map(|arrow| arrows.get(arrow.message as usize).map(|own| &own.label.long));

        one.sender == other.sender
            && one.receiver == other.receiver
            && self.is_culprit(one) == self.is_culprit(other)
            && label == other_label
            && leg.end == other_leg.end
            && (leg.at - other_leg.at).abs() <= COINCIDE_PX
    }

    fn is_culprit(&self, arrow: &Arrow) -> bool {
        self.flow.run.story().note.as_ref().is_some_and(|note| note.message == Some(arrow.message))
    }

    /// What a fault did to a message: dropped, duplicated or delayed.
    pub fn fate(&mut self, arrow: &Arrow) {
        let run = self.flow.run;
        let geometry = self.flow.geometry;
        let message = run.trace.message(arrow.message);
        let kind = ("label fault", Priority::Fault);
        for (nth, (leg, step)) in arrow.legs.iter().zip(&message.ends).enumerate() {
            let event = run.trace.event_of(*step);
            let at = (leg.at, geometry.at_lane(leg.lane));
            let mut faults = run.scenario.faults.iter();
            let delay =
                faults.find(|fault| matches!(fault, Fault::Delay { message: name, .. } if *name == message.name));
            match leg.end {
                End::Lost(Loss::Dropped) => self.add(event, at, Spot::Beside, &MarkKind::Dropped.word(), kind),
                End::Lost(loss) if self.flow.flow.first.get(&loss.into()) == Some(&arrow.message) => {
                    self.add(event, at, Spot::Beside, &MarkKind::from(loss).word(), ("label event", Priority::Timer));
                }
                End::Delivered if nth > 0 => self.add(event, at, Spot::Point, &MarkKind::Duplicated.word(), kind),
                _ => {}
            }

            if nth == 0
                && let Some(delay) = delay
            {
                let (start, mut end) = self.flow.segment(arrow, leg);
                let mut event = event;
                // If it is still in flight in the resting frame, the label is on the part that is drawn there.
                let resting = self.flow.axis.px(run.trace.event(run.story().decisive).at);
                if (arrow.sent..leg.at).contains(&resting) {
                    let share = (resting - arrow.sent) / (leg.at - arrow.sent);
                    (end.x, end.y) = (start.x + (end.x - start.x) * share, start.y + (end.y - start.y) * share);
                    event = run.trace.event_of(message.sent);
                }
                self.add(event, (arrow.sent, at.1), Spot::Line { start, end }, &fault_label(run, delay), kind);
            }
        }
    }

    /// The label of a mark that is not an arrow, if it has one.
    pub fn mark(&mut self, mark: &Mark) {
        let run = self.flow.run;
        let geometry = self.flow.geometry;
        let trace = &run.trace;
        let story = run.story();
        let here = |node| (mark.from, geometry.lane(node));
        match (&mark.shape, mark.target) {
            (Shape::Timer { node }, Some(Target::Event { event, .. })) => {
                let StepKind::Fire(timer) = trace.event(event).kind else { return };
                let word = term(run.scenario.protocol, trace.local(timer).name.kind, self.flow.language);
                let word = faultline_protocol::card::literal(without_gloss(&word));
                // Only timeouts are labelled, not timers that pace the workload.
                let label = term(run.scenario.protocol, trace.local(timer).name.kind, Language::English);
                let is_timeout = label.contains("timeout");
                if story.is_detailed && is_timeout && !self.candidates.iter().any(|other| other.texts[0] == word.en) {
                    self.add(event, here(*node), Spot::Point, &word, ("label event", Priority::Timer));
                }
            }
            (Shape::Timer { node }, None) => {
                let expiry = story.expiries.iter().find(|it| it.node == *node && self.flow.axis.px(it.at) == mark.from);
                if let Some(expiry) = expiry {
                    self.add(expiry.event, here(*node), Spot::Point, &expiry.label, ("label event", Priority::KeyStep));
                }
            }
            (Shape::Disconnected { node }, Some(Target::Event { event, .. })) => {
                let word = MarkKind::Disconnected.word();
                if self.flow.flow.first.get(&MarkKind::Disconnected) == Some(&event) {
                    self.add(event, here(*node), Spot::Point, &word, ("label event", Priority::Timer));
                }
            }
            (
                Shape::Restart { node } | Shape::Clock { node } | Shape::CustomFault { node },
                Some(Target::Fault(fault)),
            ) => {
                self.fault(fault, here(*node), Spot::Point);
            }
            (Shape::Down { node }, Some(Target::Fault(fault))) => {
                self.fault(fault, here(*node), Spot::Stretch { until: mark.from + 60.0 });
            }
            (Shape::Outage { node, opens: true, .. }, Some(Target::Fault(fault))) => {
                self.fault(fault, here(*node), Spot::Stretch { until: mark.to });
            }
            (Shape::Wall { after, opens: true, .. }, Some(Target::Fault(fault))) => {
                let across = geometry.at_lane(f64::from(after.0) + 0.5);
                self.fault(fault, (mark.from, across), Spot::Stretch { until: mark.to });
            }
            (Shape::Fold { lanes, .. }, Some(Target::Message(message))) => {
                let Some(fold) = self.flow.flow.folds.iter().find(|fold| fold.message == message) else { return };
                let middle = (mark.from + mark.to) / 2.0;
                let [start, end] = [lanes.0, lanes.1].map(|node| geometry.point(middle, geometry.lane(node)));
                let texts = fold.labels.iter().map(|label| self.text(label)).collect();
                let event = fold.event;
                let target = mark.target;
                let spot = Spot::Line { start, end };
                let class = "label reply";
                let priority = Priority::Fold;
                self.candidates.push(LabelCandidate {
                    event,
                    target,
                    along: mark.from,
                    across: 0.0,
                    spot,
                    texts,
                    class,
                    priority,
                });
            }
            // A phone has no ruler.
            (Shape::Gap { lasting }, _)
                if geometry.orientation == Orientation::Down && *lasting >= Span::millis(900) =>
            {
                let lasting = lasting.short();
                let middle = (mark.from + mark.to) / 2.0;
                let event = trace.event_at(self.flow.axis.instant(middle)) + 1;
                let kind = ("label elapsed", Priority::Timer);
                self.add(event, (middle, 0.0), Spot::Point, &say!("+{lasting}", "+{lasting}"), kind);
            }
            (Shape::Repeat { period }, _) if geometry.orientation == Orientation::Down => {
                let event = trace.event_at(self.flow.axis.instant(mark.from));
                let at = ((mark.from + mark.to) / 2.0, geometry.across / 2.0);
                self.add(event, at, Spot::Beside, &repeats(*period), ("label event", Priority::Fault));
            }
            (Shape::Violation { event }, target) => {
                let Some(note) = &story.note else { return };
                let class = if note.is_violation { "note violation" } else { "note unmet" };
                let (along, across) = here(note.node);
                let texts = note::texts(self.flow, note);
                let event = *event;
                let spot = Spot::Note;
                let priority = Priority::Note;
                self.candidates.push(LabelCandidate { event, target, along, across, spot, texts, class, priority });
            }
            _ => {}
        }
    }

    fn fault(&mut self, index: FaultIndex, at: (f64, f64), spot: Spot) {
        let run = self.flow.run;
        let Some(fault) = run.scenario.faults.get(usize::from(index)) else { return };
        let Some(step) = run.trace.injected.get(usize::from(index)).and_then(|steps| steps.first()) else { return };
        let long = fault_label(run, fault);
        self.add(run.trace.event_of(*step), at, spot, &long, ("label fault", Priority::Fault));
        let short =
            fault_mark_kind(fault).map(MarkKind::word).filter(|short| *short != long).map(|short| self.text(&short));
        if let Some(candidate) = self.candidates.last_mut() {
            candidate.target = Some(Target::Fault(index));
            candidate.texts.extend(short);
        }
    }
}
