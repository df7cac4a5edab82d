//! A list of faults to try, and the ways in which its last fault can end sooner.

use super::sites::{Site, rank_of};
use super::source::Source;
use faultline_scenario::durations::Durations;
use faultline_sim::disk::{RESUME, STALL};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span, TICK, TIME_MAX_MICROS};

/// How long after a threshold a fault ends.
const MARGIN: Span = Span::millis(100);

#[derive(Clone)]
pub(super) struct Candidate {
    /// Each may be followed by its recovery, such as a restart.
    pub faults: Vec<Fault>,
    /// The kind of the last fault.
    pub kind: Source,
    pub is_pair: bool,
    /// When the last fault takes effect.
    pub begins: Instant,
    /// When all faults that end have ended.
    pub ends: Instant,
    /// When the workload continues, if the list begins with pauses that postpone it.
    pub resumes: Option<Instant>,
    /// Whether the last fault has its longest duration, so that shorter ones are still to be derived.
    pub is_open: bool,
    /// Whether its last fault has neither its shortest nor its longest duration.
    pub is_intermediate: bool,
    /// Lower ranks are tried first.
    pub rank: u32,
    /// Whether it goes before the others of its rank, so that a small budget does not end before it.
    pub is_promising: bool,
    /// Whether it is one of the other [lengths](super::lengths) of a single fault.
    pub is_other_length: bool,
}

/// The sum of the backward clock jumps. A deadline on that clock comes so much later.
pub(super) fn setback(faults: &[Fault]) -> Span {
    let back =
        |fault: &Fault| if let Fault::ClockJump { by_micros: by @ ..0, .. } = *fault { by.unsigned_abs() } else { 0 };
    Span::micros(faults.iter().map(back).fold(0, u64::saturating_add).min(TIME_MAX_MICROS))
}

/// The entry of a fault list that ends this fault, if it takes one.
pub(super) fn recovery(fault: &Fault, point: InjectionPoint) -> Option<Fault> {
    match *fault {
        Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } => {
            Some(Fault::Restart { node, injection_point: point })
        }
        Fault::CustomFault { node, key: STALL, .. } => {
            Some(Fault::CustomFault { node, injection_point: point, key: RESUME, arguments: Vec::new() })
        }
        _ => None,
    }
}

impl Candidate {
    /// A single fault whose duration is final.
    pub fn new(faults: Vec<Fault>, kind: Source, begins: Instant, ends: Instant) -> Candidate {
        Candidate {
            faults,
            kind,
            is_pair: false,
            begins,
            ends,
            resumes: None,
            is_open: false,
            is_intermediate: false,
            rank: 0,
            is_promising: false,
            is_other_length: false,
        }
    }

    /// This fault after those of `first`.
    pub fn after(self, first: &Candidate, penalty: u32) -> Candidate {
        let faults = [&first.faults[..], &self.faults].concat();
        let ends = self.ends.max(first.ends);
        let rank = self.rank + first.rank + penalty;
        Candidate { faults, is_pair: true, ends, resumes: first.resumes, rank, ..self }
    }

    /// The same with its last fault ending at once, and just after each class of event that occurs while it lasts.
    /// `breaks` is when it first breaks a connection, which loses the requests on it.
    /// A comparison with the clock changes its result without any event, so it also ends just after each of `thresholds`.
    ///
    /// This is a heuristic: it misses a fault that must end between two repetitions of an event.
    pub fn endings(&self, sites: &[Site], breaks: Option<Instant>, thresholds: Option<&Durations>) -> Vec<Candidate> {
        let is_permanent = self.is_permanent();
        let events = sites.iter().filter(|site| site.is_event() && site.rank == 0).map(|site| site.step.at);
        let flips = thresholds.into_iter().flat_map(Durations::iter).map(|threshold| self.begins + threshold + MARGIN);
        let is_within = |at: &Instant| *at > self.begins && (is_permanent || *at < self.ends);
        let mut instants: Vec<Instant> = events.chain(breaks).chain(flips).filter(is_within).collect();
        instants.sort_unstable();
        instants.dedup();

        // A copy that arrives at once finds its original still being handled.
        let is_duplicate = matches!(self.faults.last(), Some(Fault::Duplicate { .. }));
        let first = (is_permanent || is_duplicate).then_some(self.begins);
        let ordered = first.into_iter().chain(instants.into_iter().rev()).enumerate();
        let extremes = usize::from(first.is_some()) + usize::from(is_permanent);
        let ended = |(index, at)| {
            let rank = self.rank + 1 + rank_of(index);
            let is_intermediate = index >= extremes;
            Some(Candidate { rank, is_intermediate, ..self.ended(at + TICK)? })
        };
        ordered.filter_map(ended).collect()
    }

    /// Whether its last fault never ends.
    pub fn is_permanent(&self) -> bool {
        self.faults.last().is_some_and(|last| {
            matches!(last, Fault::Partition { lasting: None, .. })
                || recovery(last, InjectionPoint::At(self.begins)).is_some()
        })
    }

    /// How long its last fault keeps a node down, if that is a crash with a restart.
    pub fn downtime(&self) -> Option<Span> {
        match self.faults[..] {
            [
                ..,
                Fault::Crash { .. } | Fault::PowerLoss { .. },
                Fault::Restart { injection_point: InjectionPoint::At(at), .. },
            ] => Some(at.max(self.begins).since(self.begins)),
            _ => None,
        }
    }

    /// When the last message that its faults hold up can arrive. A slow link delays even what is sent just before it heals.
    pub(crate) fn last_effect(&self) -> Instant {
        let arrivals = self.faults.iter().filter_map(|fault| match fault {
            Fault::SlowLink { at, lasting, by, .. } => Some(*at + (*lasting)? + *by),
            _ => None,
        });
        arrivals.fold(self.ends, Instant::max)
    }

    /// The same with its last fault no longer than this.
    pub fn shortened(&self, longest: Span) -> Option<Candidate> {
        Some(Candidate { is_open: true, ..self.ended(self.begins + longest)? })
    }

    /// The same with its last fault ending at this instant.
    pub fn ended(&self, at: Instant) -> Option<Candidate> {
        let mut faults = self.faults.clone();
        let duration = at.since(self.begins);
        match faults.last_mut()? {
            Fault::Pause { lasting: span, .. }
            | Fault::Delay { by: span, .. }
            | Fault::Duplicate { after: span, .. }
            | Fault::SlowLink { by: span, .. } => *span = duration,
            Fault::Partition { lasting, .. } => *lasting = Some(duration),
            last => {
                let recovery = recovery(last, InjectionPoint::At(at))?;
                faults.push(recovery);
            }
        }

        Some(Candidate { faults, ends: at, is_open: false, ..*self })
    }
}
