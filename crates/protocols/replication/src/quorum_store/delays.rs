//! Production latency distributions, and the published probabilities of a fresh read (Bailis et al. 2012).
//!
//! The paper's WARS model has four legs: write, acknowledgement, read, response. Each is sampled per replica from a
//! mixture. A topology has no mixtures, so the sender delays the message and the link has zero latency.

use super::plans::Clients;
use super::settings::Settings;
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;

/// The source of latencies between servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Delays {
    /// from the latency model
    #[word("plain", "按延迟模型")]
    Plain,
    /// LinkedIn, SSDs
    #[word("linkedin-ssd", "LinkedIn，SSD")]
    LinkedInSsd,
    /// LinkedIn, spinning disks
    #[word("linkedin-disk", "LinkedIn，机械硬盘")]
    LinkedInDisk,
    /// Yammer
    #[word("yammer", "Yammer")]
    Yammer,
}

/// A Pareto body and an exponential tail.
#[derive(Clone, Copy)]
pub struct Mixture {
    /// The body's weight, in ten-thousandths.
    weight: u64,
    body: Distribution,
    tail: Distribution,
}

/// The paper's parameters, with the tail's rate per millisecond in ten-thousandths.
const fn mixture(weight: u64, minimum_micros: u64, alpha_thousandths: u32, rate: u64) -> Mixture {
    let body = Distribution::Pareto { minimum: Span::micros(minimum_micros), alpha_thousandths };
    Mixture { weight, body, tail: Distribution::Exponential { mean: Span::micros(10_000_000 / rate) } }
}

const SSD: Mixture = mixture(9_122, 235, 10_000, 16_600);
const DISK_WRITE: Mixture = mixture(3_800, 1_050, 1_510, 1_830);
const YAMMER_WRITE: Mixture = mixture(9_390, 3_000, 3_350, 28);
const YAMMER_OTHER: Mixture = mixture(9_820, 1_500, 3_800, 217);

impl Mixture {
    /// Samples a delay from two independent random values.
    pub fn sample(self, component: u64, quantile: u64) -> Span {
        if one_of(component, 10_000) < self.weight { self.body.sample(quantile) } else { self.tail.sample(quantile) }
    }
}

impl Delays {
    /// The distribution of the write leg, or of the other legs; `None` if link latency applies.
    pub fn of_leg(self, is_write: bool) -> Option<Mixture> {
        match (self, is_write) {
            (Delays::Plain, _) => None,
            (Delays::LinkedInSsd, _) | (Delays::LinkedInDisk, false) => Some(SSD),
            (Delays::LinkedInDisk, true) => Some(DISK_WRITE),
            (Delays::Yammer, true) => Some(YAMMER_WRITE),
            (Delays::Yammer, false) => Some(YAMMER_OTHER),
        }
    }
}

/// For N = 3 and W = 1: delays, R, the time from acknowledgement to read, and fresh reads per thousand.
const PUBLISHED: [(Delays, u8, Span, u64); 7] = [
    (Delays::LinkedInSsd, 1, Span::ZERO, 974),
    (Delays::LinkedInSsd, 1, Span::micros(1_850), 999),
    (Delays::LinkedInDisk, 1, Span::ZERO, 439),
    (Delays::LinkedInDisk, 1, Span::micros(45_500), 999),
    (Delays::Yammer, 1, Span::ZERO, 893),
    (Delays::Yammer, 1, Span::millis(1_364), 999),
    (Delays::Yammer, 2, Span::millis(202), 999),
];

/// The paper's fresh reads per thousand, if these settings match one of its experiments, which use neither hints nor
/// anti-entropy.
pub fn published(settings: &Settings) -> Option<u64> {
    let is_bare = [settings.hint_window, settings.repair_every, settings.distance] == [Span::ZERO; 3];
    let is_comparable = is_bare && settings.clients == Clients::Staleness && (settings.n, settings.w) == (3, 1);
    let row = PUBLISHED.iter().find(|row| (row.0, row.1, row.2) == (settings.delays, settings.r, settings.wait));
    row.filter(|_| is_comparable).map(|row| row.3)
}
