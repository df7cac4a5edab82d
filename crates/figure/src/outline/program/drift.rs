//! How long a wait really takes on a clock that runs fast or slow.

use crate::outline::Source;
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, StepKind};
use faultline_text::{Text, say};

impl Source<'_> {
    /// How long a timer that fires at this event has really taken, if its node's clock drifts.
    pub(super) fn drift(self, fires: EventIndex) -> Option<Text> {
        let run = self.run;
        let node = self.node_of(fires)?;
        let mut own =
            run.scenario.faults.iter().zip(&run.trace.injected).filter(|(fault, _)| fault.node() == Some(node));
        let ((Fault::ClockRate { error_ppm, .. }, steps), None) = (own.next()?, own.next()) else { return None };

        let set = self.at(self.timer_set(fires)?);
        let begins = self.at(run.trace.event_of(*steps.first()?)).max(set);
        let drifting = self.at(fires).max(begins).since(begins).as_micros() as f64;
        let real = self.at(fires).since(set);
        let intended = Span::micros((real.as_micros() as f64 + drifting * f64::from(*error_ppm) / 1e6).round() as u64);

        let name = self.name(node);
        let [intended, real] = [intended, real].map(Span::short);
        if intended == real {
            return None;
        }
        Some(say!(
            "A wait of {intended} on {name}'s clock really takes {real}",
            "{name:#}按自己的时钟等待 {intended}，实际是 {real}"
        ))
    }

    /// The drift of the next timer of each node whose clock runs slow, if it is pending at this event.
    pub(crate) fn slow_timers(self, event: EventIndex) -> Vec<Text> {
        let mut sentences = Vec::new();
        for fault in &self.run.scenario.faults {
            let Fault::ClockRate { node, error_ppm: ..0, .. } = *fault else { continue };
            let next = (event + 1..self.run.len())
                .find(|it| self.node_of(*it) == Some(node) && matches!(self.kind(*it), StepKind::Fire(_)));
            if let Some(fires) = next
                && let Some(words) = self.drift(fires)
                && self.timer_set(fires) < Some(event)
            {
                sentences.push(say!("{words}, and is not over yet", "{words:#}，此时还没结束"));
            }
        }
        sentences
    }
}
