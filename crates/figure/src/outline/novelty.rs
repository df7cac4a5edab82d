//! What is new about a wave, given those before it.

use super::Source;
use super::exchanges::Wave;
use super::weights::{NOTABLE, WEIGHT_MIN};
use crate::story::{category, hash};
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The first wave of its kind.
const NEW_KIND: u32 = 120;
/// The first message that a fault loses or delays, and a response of a new kind, such as a rejection.
const TURN: u32 = 2 * NOTABLE;
/// The first request to succeed after one of its kind was lost.
const RECOVERY: u32 = 3 * NOTABLE;

#[derive(Default)]
pub(super) struct Novelty {
    /// The hashes of the exchanges' senders and words.
    wordings: SortedSet<u32>,
    /// For each kind of wave, the kinds of its responses in the order of their first occurrence.
    outcomes: SortedMap<u32, Vec<Option<u32>>>,
    /// The kinds whose latest wave was lost or late.
    failing: SortedSet<u32>,
    /// How many faults there had been at the latest such wave.
    epoch_of_hit: Option<usize>,
}

pub(super) struct News {
    pub weight: u32,
    /// Whether the same node has had the same exchange before, word for word.
    pub is_repeat: bool,
}

impl Novelty {
    /// `hit` is how many faults there have been, if a message of the wave is lost or late.
    pub fn of(&mut self, source: Source, wave: &Wave, hit: Option<usize>) -> News {
        let first = &wave.exchanges[0];
        let labels = [Some(first.request), first.response].map(|it| it.map(|it| source.label(it)));
        let name = source.message(first.request).name;
        // A program may write to its replicas one by one.
        let ends = u16::from_le_bytes([name.from.0, if source.is_own_program() { name.to.0 } else { 0 }]);
        let mut words = labels.iter().flatten().flat_map(|label| label.long.en.bytes());
        let is_repeat = !self.wordings.insert(hash(ends.into(), &mut words));

        if hit.is_some() {
            let is_first =
                !source.label(first.request).is_routine && std::mem::replace(&mut self.epoch_of_hit, hit) != hit;
            let is_new = self.failing.insert(wave.kind);
            return News {
                weight: TURN * u32::from(is_first) + NEW_KIND * u32::from(is_new),
                is_repeat: is_repeat && !is_first,
            };
        }

        let outcome = labels[1].as_ref().map(|label| category(0, &label.short.en));
        let outcomes = self.outcomes.entry(wave.kind).or_default();
        let position = outcomes.iter().position(|known| *known == outcome);
        let is_usual = position.unwrap_or(outcomes.len()) == 0;
        if position.is_none() {
            outcomes.push(outcome);
        }

        if is_usual && self.failing.remove(&wave.kind) {
            return News { weight: RECOVERY, is_repeat: false };
        }
        match position {
            None if is_usual || outcome.is_none() => News { weight: NEW_KIND, is_repeat },
            None => News { weight: NEW_KIND + TURN, is_repeat },
            Some(_) => News { weight: if is_repeat { 0 } else { WEIGHT_MIN }, is_repeat },
        }
    }
}
