//! Closed-form queueing results, shown beside the measured figures.

use super::settings::{Chance, Mistake, Policy, Settings, Strategy};
use faultline_check::chart::Figure;
use faultline_check::measure::Unit;
use faultline_protocol::prelude::*;

/// Fractions are in billionths.
pub const ONE: u128 = 1_000_000_000;

/// The fluid approximation of a burst that exceeds the capacity.
#[derive(Debug, PartialEq, Eq)]
pub struct Burst {
    /// (λ − μ) · t, or the queue's limit.
    pub backlog: u64,
    /// The backlog divided by μ.
    pub wait: Span,
    pub refused: u64,
}

impl Burst {
    pub fn of(settings: &Settings) -> Burst {
        let buyers = u64::from(settings.buyers);
        let workers = u64::from(settings.workers);
        let service = settings.service.as_micros();
        let served = buyers * workers * 1_000_000 / (u64::from(settings.rate) * service);
        let excess = buyers.saturating_sub(served);
        let backlog = settings.queue_capacity().map_or(excess, |capacity| excess.min(capacity.into()));
        Burst { backlog, wait: Span::micros(backlog * service / workers), refused: excess - backlog }
    }
}

/// The blocking probability of M/M/1/K, (1 − ρ)ρᴷ / (1 − ρᴷ⁺¹), by recurrence so that no power overflows.
pub fn blocking_probability(settings: &Settings) -> u128 {
    let load = u128::from(settings.rate) * u128::from(settings.service.as_micros()) * ONE / 1_000_000;
    (0..settings.limit).fold(ONE, |share, _| load * share * ONE / (ONE * ONE + load * share))
}

/// The formulas that apply to a fault-free run. They don't cover retries, row locks or other policies.
pub fn figures(settings: &Settings) -> Vec<Figure> {
    let figure = |id: &str, en, zh, unit, value| Figure { id: id.to_owned(), name: Text::new(en, zh), unit, value };
    let refused =
        |count| figure("refused-formula", "Rejected (predicted)", "拒绝数（理论值）", Unit::Count, Some(count));
    let is_plain = settings.policy == Policy::OldestFirst && settings.mistake == Mistake::None && settings.clicks == 1;
    if !is_plain || settings.strategy == Strategy::InAdvance || settings.hold > Span::ZERO {
        return Vec::new();
    }
    if (settings.strategy, settings.chance, settings.workers, settings.retries)
        == (Strategy::BoundedQueue, Chance::Both, 1, 0)
    {
        return vec![refused((blocking_probability(settings) * u128::from(settings.buyers) / ONE) as u64)];
    }
    let burst = Burst::of(settings);
    let has_retries = settings.retries > 0 && burst.wait + settings.service > settings.timeout;
    if burst.backlog == 0 || has_retries {
        return Vec::new();
    }
    let wait = Some(burst.wait.as_micros());
    vec![
        figure("backlog-formula", "Peak backlog (predicted)", "最大积压（理论值）", Unit::Count, Some(burst.backlog)),
        figure("wait-formula", "Maximum latency (predicted)", "最大延迟（理论值）", Unit::Micros, wait),
        refused(burst.refused),
    ]
}
