//! The results of one run of the shop.

use super::layout::{Kind, Request, TierKind};
use super::simulation::LASTS;
use faultline_check::chart::Histogram;
use faultline_sim::time::{Instant, Span};
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;

/// A run is divided into this many time slots, and the first request of each is sampled.
pub const SLOTS: usize = 240;

/// A design's maximum throughput, in requests per second, and the tier that saturates at that rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Limit {
    /// The tier.
    pub tier: TierKind,
    pub rate: u64,
}

/// Above this utilisation, queueing delay rises steeply and little headroom is left for spikes.
pub const UTILISATION_TARGET_PERCENT: u64 = 80;

/// How close a tier's offered load is to its capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saturation {
    /// At most [`UTILISATION_TARGET_PERCENT`].
    Headroom,
    Near,
    /// Exactly at capacity: a backlog never drains.
    Saturated,
    Overloaded,
}

/// A tier's load and capacity, per second and in its own unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// The tier.
    pub tier: TierKind,
    /// Of all its machines.
    pub capacity: u64,
    /// The offered load, by [`Kind::ALL`]: what it would receive if no tier in front of it were saturated.
    pub offered: [u64; 4],
    /// The admitted load, by [`Kind::ALL`]: what reached its queue in the run.
    pub asked: [u64; 4],
}

impl Usage {
    /// The admitted load.
    pub fn total(&self) -> u64 {
        self.asked.iter().sum()
    }

    pub fn offered_total(&self) -> u64 {
        self.offered.iter().sum()
    }

    /// Utilisation: the offered load as a percentage of the capacity. Nothing is rounded to 100, which means saturated.
    pub fn percent(&self) -> u64 {
        let rounded = (100 * self.offered_total() + self.capacity / 2) / self.capacity;
        match self.offered_total().cmp(&self.capacity) {
            Ordering::Greater => rounded.max(101),
            Ordering::Equal => rounded,
            Ordering::Less => rounded.min(99),
        }
    }

    pub fn saturation(&self) -> Saturation {
        match self.offered_total().cmp(&self.capacity) {
            Ordering::Greater => Saturation::Overloaded,
            Ordering::Equal => Saturation::Saturated,
            Ordering::Less if self.percent() > UTILISATION_TARGET_PERCENT => Saturation::Near,
            Ordering::Less => Saturation::Headroom,
        }
    }

    /// Whether it is offered more than its capacity.
    pub fn is_full(&self) -> bool {
        self.saturation() == Saturation::Overloaded
    }

    /// The kind of request that gives it the most work.
    pub fn busiest(&self) -> Kind {
        Kind::ALL.into_iter().max_by_key(|kind| self.offered[*kind as usize]).unwrap_or(Kind::Page)
    }
}

/// A request's latency, or its timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Wait {
    Answered(Span),
    GaveUp,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// The run's current time while it is in progress.
    pub in_progress: Option<Instant>,
    /// Each tier's usage; in a sale, during the sale's second.
    pub tiers: Vec<Usage>,
    /// One per slot; `None` if no request arrived, or it is still pending.
    pub sample: Vec<Option<Wait>>,
    /// The arrival time of the first request that timed out.
    pub first_gave_up: Option<Instant>,
    pub gave_up: u32,
    /// How many of those timeouts were a sale's buyers.
    pub buyers_gave_up: u32,
    /// Latencies of the requests that didn't time out, once the run is over; rounded up to three digits.
    pub median: Span,
    pub p99: Span,
    pub longest: Span,
}

impl Outcome {
    pub(super) fn of(
        tiers: Vec<Usage>,
        arrivals: &[(Instant, Request)],
        waits: &[Option<Span>],
        timeout: Span,
        in_progress: Option<Instant>,
    ) -> Outcome {
        let mut outcome = Outcome { in_progress, tiers, ..Outcome::default() };
        let mut answered = Histogram::default();
        for ((at, request), wait) in arrivals.iter().zip(waits) {
            let ended = match wait {
                Some(wait) if *wait <= timeout => Some(Wait::Answered(*wait)),
                _ => in_progress.is_none_or(|now| now.since(*at) > timeout).then_some(Wait::GaveUp),
            };
            let slot = (at.as_micros() * SLOTS as u64 / LASTS.as_micros()) as usize;
            if outcome.sample.len() <= slot {
                outcome.sample.resize(slot, None);
                outcome.sample.push(ended);
            }
            match ended {
                Some(Wait::GaveUp) => {
                    outcome.first_gave_up.get_or_insert(*at);
                    outcome.gave_up += 1;
                    outcome.buyers_gave_up += u32::from(request.is_of_the_sale());
                }
                Some(Wait::Answered(wait)) if in_progress.is_none() => answered.add(wait.as_micros()),
                _ => {}
            }
        }
        [outcome.median, outcome.p99, outcome.longest] =
            [50, 99, 100].map(|hundredths| Span::micros(answered.percentile(hundredths).unwrap_or(0)));
        outcome
    }

    pub fn usage(&self, tier: TierKind) -> Option<&Usage> {
        self.tiers.iter().find(|usage| usage.tier == tier)
    }

    /// The tier with the highest utilisation, if it is overloaded.
    pub fn fullest(&self) -> Option<&Usage> {
        self.most_utilised().filter(|usage| usage.is_full())
    }

    /// Ties go to the tier that requests reach first.
    pub(super) fn most_utilised(&self) -> Option<&Usage> {
        let weighted = |usage: &Usage, other: &Usage| u128::from(usage.offered_total()) * u128::from(other.capacity);
        self.tiers.iter().min_by(|one, other| weighted(other, one).cmp(&weighted(one, other)))
    }
}
