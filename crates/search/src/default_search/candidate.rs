//! A list of faults to try, and the ways in which its last fault can end sooner.

use super::sites::{Site, TICK, rank_of};
use super::source::Source;
use faultline_sim::disk::{RESUME, STALL};
use faultline_sim::fault::{Fault, Place};
use faultline_sim::time::Instant;

#[derive(Clone)]
pub(super) struct Candidate {
    /// One fault or two. Each may be followed by its recovery, such as a restart.
    pub faults: Vec<Fault>,
    /// The kind of the last fault.
    pub kind: Source,
    pub is_pair: bool,
    /// When the last fault takes effect.
    pub begins: Instant,
    /// When all faults that end have ended.
    pub ends: Instant,
    /// Whether the last fault has its longest duration, so that shorter ones are still to be derived.
    pub is_open: bool,
    /// Lower ranks are tried first.
    pub rank: u32,
}

/// Whether every fault ends: nodes restart, partitions heal, disks resume. Liveness is usually promised only then.
pub(super) fn heals(faults: &[Fault]) -> bool {
    faults.iter().all(|fault| match fault {
        Fault::Partition { lasting, .. } | Fault::SlowLink { lasting, .. } => lasting.is_some(),
        _ => {
            let place = Place::At(Instant::START);
            recovery(fault, place)
                .is_none_or(|wanted| faults.iter().any(|it| it.at_place(place).as_ref() == Some(&wanted)))
        }
    })
}

/// The entry of a fault list that ends this fault, if it takes one.
fn recovery(fault: &Fault, place: Place) -> Option<Fault> {
    match *fault {
        Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } => Some(Fault::Restart { node, place }),
        Fault::Intervention { node, key: STALL, .. } => {
            Some(Fault::Intervention { node, place, key: RESUME, arguments: Vec::new() })
        }
        _ => None,
    }
}

pub(super) fn is_recovery(fault: &Fault) -> bool {
    matches!(fault, Fault::Restart { .. } | Fault::Intervention { key: RESUME, .. })
}

impl Candidate {
    /// The same with its last fault ending at once, and just after each class of event that occurs while it lasts.
    pub fn endings(&self, sites: &[Site]) -> Vec<Candidate> {
        let is_permanent = !heals(&self.faults[self.faults.len() - 1..]);
        let is_within = |site: &&Site| site.step.at > self.begins && (is_permanent || site.step.at < self.ends);
        let events = sites.iter().filter(|site| site.is_event() && site.rank == 0).filter(is_within);
        let mut instants: Vec<Instant> = events.map(|site| site.step.at).collect();
        instants.dedup();
        let first = is_permanent.then_some(self.begins);
        // The extremes first, then the middles: a budget that runs out has still covered the whole range.
        let ordered = first.into_iter().chain(spread(&instants)).enumerate();
        let ended = |(index, at)| Some(Candidate { rank: self.rank + 1 + rank_of(index), ..self.ended(at + TICK)? });
        ordered.filter_map(ended).collect()
    }

    fn ended(&self, at: Instant) -> Option<Candidate> {
        let mut faults = self.faults.clone();
        let duration = at.since(self.begins);
        match faults.last_mut()? {
            Fault::Pause { lasting: span, .. }
            | Fault::Delay { by: span, .. }
            | Fault::Duplicate { after: span, .. }
            | Fault::SlowLink { by: span, .. } => *span = duration,
            Fault::Partition { lasting, .. } => *lasting = Some(duration),
            last => {
                let recovery = recovery(last, Place::At(at))?;
                faults.push(recovery);
            }
        }
        Some(Candidate { faults, ends: at, is_open: false, ..*self })
    }
}

/// The last item, then the middle of the rest, then the middles of the halves, and so on.
fn spread<T: Copy>(items: &[T]) -> Vec<T> {
    let Some((last, rest)) = items.split_last() else { return Vec::new() };
    let (mut spread, mut ranges) = (vec![*last], std::collections::VecDeque::from([rest]));
    while let Some(range) = ranges.pop_front() {
        let (before, after) = range.split_at(range.len() / 2);
        if let Some((middle, after)) = after.split_first() {
            spread.push(*middle);
            ranges.extend([before, after]);
        }
    }
    spread
}
