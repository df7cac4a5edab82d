//! Which events a run without annotations is about, judged by their narration. Cards miss a cause that changes nothing, such as a delete
//! that leaves a lease valid.
//!
//! A sentence is relevant if it does not occur without the scenario's faults or settings.
//! Sentences that differ only in their numbers count as one.

use crate::ShownRun;
use crate::story::category;
use crate::variants;
use faultline_protocol::Values;
use faultline_scenario::Scenario;
use faultline_sim::driver::Limits;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

/// How much of a run is compared. Every variant takes a run and its narration.
const COMPARED_EVENTS_MAX: EventIndex = 400;
/// What the sentences that one variant lacks weigh together: usually, and if it has another verdict.
const VARIANT: u32 = 200;
const DECIDING_VARIANT: u32 = 900;

#[derive(Debug, Default)]
pub(super) struct Relevance {
    pub sentences: Vec<Sentence>,
    /// For each event that was read, the index of its sentence, and its exact words.
    of_event: Vec<Option<(usize, Text)>>,
}

#[derive(Debug)]
pub(super) struct Sentence {
    /// Its first event after a fault, or else its first.
    pub event: EventIndex,
    pub weight: u32,
    kind: u32,
}

impl Relevance {
    /// Of the events up to `last`.
    pub fn of(run: &ShownRun, last: EventIndex) -> Relevance {
        if run.is_remote() {
            return Relevance::default();
        }

        let mut relevance = Relevance::read(run, last.min(COMPARED_EVENTS_MAX));
        // A fixed interleaving fits no variant.
        if run.scenario.schedule.is_none() {
            relevance.weigh_differences(run);
        }
        relevance
    }

    pub fn at(&self, event: EventIndex) -> Option<(&Sentence, &Text)> {
        let (index, words) = self.of_event.get(event as usize)?.as_ref()?;
        Some((&self.sentences[*index], words))
    }

    fn read(run: &ShownRun, last: EventIndex) -> Relevance {
        let first_fault = run.trace.injected.iter().flatten().min().map_or(0, |step| run.trace.event_of(*step));
        let mut sentences: Vec<Sentence> = Vec::new();
        let mut of_event = Vec::new();

        for (event, narration) in (0..=last).zip(run.own_narration()) {
            let Some(narration) = narration else {
                of_event.push(None);
                continue;
            };

            let kind = category(0, &narration.en);
            let index = sentences.iter().position(|sentence| sentence.kind == kind).unwrap_or_else(|| {
                sentences.push(Sentence { event, weight: 0, kind });
                sentences.len() - 1
            });
            if sentences[index].event < first_fault && first_fault <= event {
                sentences[index].event = event;
            }
            of_event.push(Some((index, narration)));
        }
        Relevance { sentences, of_event }
    }

    fn weigh_differences(&mut self, run: &ShownRun) {
        let scenario = &run.scenario;
        let mut variants = variants::undone(run, Values::defaults(scenario.protocol.parameters()));
        if !scenario.faults.is_empty() {
            variants.push(Scenario { faults: Vec::new(), ..scenario.clone() });
        }

        for variant in variants {
            let variant = ShownRun::within(variant, Limits { events_max: COMPARED_EVENTS_MAX, ..Limits::default() });
            let usual = Relevance::read(&variant, COMPARED_EVENTS_MAX).sentences;
            let decides = !variant.ending.is_limit() && variant.failed().is_some() != run.failed().is_some();
            self.share(if decides { DECIDING_VARIANT } else { VARIANT }, &|sentence| {
                sentence.event < COMPARED_EVENTS_MAX && usual.iter().all(|other| other.kind != sentence.kind)
            });
        }
    }

    /// Divides a weight among some sentences: the fewer they are, the more each tells.
    fn share(&mut self, weight: u32, applies: &dyn Fn(&Sentence) -> bool) {
        let chosen: Vec<&mut Sentence> = self.sentences.iter_mut().filter(|sentence| applies(sentence)).collect();
        let count = chosen.len() as u32;
        for sentence in chosen {
            sentence.weight += weight / count;
        }
    }
}
