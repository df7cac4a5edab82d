//! The faults of each kind that can be injected into a run.

use super::candidate::Candidate;
use super::execution::Setup;
use super::sites::{Site, TICK, rank_of, subject_of};
use super::source::Source;
use faultline_protocol::Intervention;
use faultline_protocol::protocol::{Argument, ArgumentKind};
use faultline_sim::clock::RATE_ERROR_MAX_PPM;
use faultline_sim::cuts;
use faultline_sim::disk::STALL;
use faultline_sim::fault::{Fault, Place};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::Moment;
use faultline_sim::time::Span;
use faultline_sim::trace::{NodeId, StepKind, Trace};
use std::collections::BTreeSet;

/// The shortest clock jump; the longest outlasts every timeout.
const SHORT_JUMP: Span = Span::millis(5);
/// How many subjects (keys, orders) a protocol's own fault is tried on.
const SUBJECTS_MAX: usize = 3;

/// The run into which faults are injected.
pub(super) struct Target<'a> {
    pub setup: &'a Setup,
    pub trace: &'a Trace,
    pub sites: &'a [Site],
    /// The longest that a pause or a delay lasts.
    pub longest: Span,
    /// Whether a partition may stay unhealed.
    pub allows_permanent: bool,
}

/// Where a node's fault can be injected. Just after an event is the same as before its first effect.
fn place(site: &Site) -> Place {
    if site.is_event() { Place::Before(site.moment) } else { Place::After(site.moment) }
}

impl Target<'_> {
    /// Every single fault of a kind, each with the site that it aims at.
    pub fn faults(&self, source: Source) -> Vec<(Candidate, &Site)> {
        let (kind, own) = (source.kind, source.intervention(self.setup.scenario.protocol));
        let cuts = match kind {
            FaultKind::Partition => cuts::both_ways(self.setup.topology.nodes.len()),
            FaultKind::OneWayPartition => cuts::one_way(self.setup.topology.nodes.len()),
            _ => Vec::new(),
        };
        let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
        let arguments = own.map_or_else(Vec::new, |own| self.arguments(own));
        for site in self.sites {
            let faults = match kind {
                FaultKind::Drop | FaultKind::Duplicate | FaultKind::Delay | FaultKind::SlowLink => {
                    self.on_message(kind, site).into_iter().collect()
                }
                FaultKind::Partition | FaultKind::OneWayPartition => self.partitions(kind, &cuts, site),
                FaultKind::Intervention => own.map_or_else(Vec::new, |own| self.interventions(own, &arguments, site)),
                FaultKind::Restart => self.restarts(site),
                _ => self.on_node(kind, site),
            };
            for (fault, penalty) in faults.into_iter().filter(|(fault, _)| seen.insert(fault.clone())) {
                all.push((self.candidate(source, fault, site, penalty), site));
            }
        }
        all
    }

    fn candidate(&self, source: Source, fault: Fault, site: &Site, penalty: u32) -> Candidate {
        let kind = source.kind;
        let begins = match (fault.place(), site.step.kind) {
            (Some(Place::At(at)), _) if kind != FaultKind::SlowLink => at,
            (_, StepKind::Send(message)) if fault.node().is_none() => self.trace.message(message).due,
            _ => site.step.at,
        };
        let (is_open, duration) = match &fault {
            Fault::Crash { .. } | Fault::PowerLoss { .. } => (true, Span::ZERO),
            Fault::Partition { lasting, .. } => (true, lasting.unwrap_or(Span::ZERO)),
            Fault::Pause { .. } | Fault::Delay { .. } | Fault::Duplicate { .. } | Fault::SlowLink { .. } => {
                (true, self.longest)
            }
            _ => (kind == FaultKind::DiskStall, Span::ZERO),
        };
        let (ends, rank) = (begins + duration, site.rank + penalty);
        Candidate { faults: vec![fault], kind: source, is_pair: false, begins, ends, is_open, rank }
    }

    fn on_message(&self, kind: FaultKind, site: &Site) -> Option<(Fault, u32)> {
        let StepKind::Send(index) = site.step.kind else { return None };
        let sent = self.trace.message(index);
        let (message, longest) = (sent.name, self.longest);
        let fault = match kind {
            // A connection neither drops nor duplicates.
            FaultKind::Drop if !sent.connected => Fault::Drop { message },
            FaultKind::Duplicate if !sent.connected => Fault::Duplicate { message, after: longest },
            FaultKind::Delay => Fault::Delay { message, by: longest },
            FaultKind::SlowLink => Fault::SlowLink {
                from: message.from,
                to: message.to,
                at: site.gap,
                lasting: Some(longest),
                by: longest,
            },
            _ => return None,
        };
        Some((fault, 0))
    }

    fn on_node(&self, kind: FaultKind, site: &Site) -> Vec<(Fault, u32)> {
        let (node, place) = (site.node(), place(site));
        let micros = |span: Span| span.as_micros() as i64;
        match kind {
            FaultKind::Crash => vec![(Fault::Crash { node, place }, 0)],
            FaultKind::PowerLoss => vec![(Fault::PowerLoss { node, place, kept: 0 }, 0)],
            FaultKind::Pause => {
                // Between reading its clock or a response and acting on it.
                let before_send = matches!(site.moment, Moment::Sends(_)).then_some(Place::Before(site.moment));
                let pause = |place| Fault::Pause { node, place, lasting: self.longest };
                before_send.into_iter().chain([place]).map(pause).zip(0..).collect()
            }
            FaultKind::DiskStall if matches!(site.moment, Moment::Writes(_)) => {
                vec![(Fault::Intervention { node, place, key: STALL, arguments: Vec::new() }, 0)]
            }
            // A handler reads the clock when it starts.
            FaultKind::ClockJump if site.is_event() => {
                let jumps = [micros(self.longest), -micros(self.longest), -micros(SHORT_JUMP), micros(SHORT_JUMP)];
                jumps
                    .map(|by_micros| Fault::ClockJump { node, place, by_micros })
                    .into_iter()
                    .zip([0, 0, 1, 1])
                    .collect()
            }
            FaultKind::ClockRate if site.is_event() => [-RATE_ERROR_MAX_PPM, RATE_ERROR_MAX_PPM]
                .map(|error_ppm| (Fault::ClockRate { node, place, error_ppm }, 0))
                .into(),
            _ => Vec::new(),
        }
    }

    /// A partition matters from the first message that would cross it.
    fn partitions(&self, kind: FaultKind, cuts: &[cuts::Sides], site: &Site) -> Vec<(Fault, u32)> {
        let Moment::Receives(message) = site.moment else { return Vec::new() };
        let one_way = kind == FaultKind::OneWayPartition;
        let crosses = |groups: &&cuts::Sides| {
            let (from, to) = (groups[0].contains(&message.from), groups[0].contains(&message.to));
            from != to && (from || !one_way)
        };
        let lasting = (!self.allows_permanent).then_some(self.longest);
        let partition =
            |groups: &cuts::Sides| Fault::Partition { groups: groups.clone(), one_way, at: site.gap, lasting };
        cuts.iter().filter(crosses).map(|groups| (partition(groups), 0)).collect()
    }

    /// Restarts of the nodes that the scenario's own faults have taken down.
    fn restarts(&self, site: &Site) -> Vec<(Fault, u32)> {
        let crashed = self.setup.scenario.faults.iter().filter_map(|fault| match fault {
            Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } if site.is_event() => Some(*node),
            _ => None,
        });
        crashed.map(|node| (Fault::Restart { node, place: Place::At(site.step.at + TICK) }, 0)).collect()
    }

    /// A protocol's own fault can hit an idle node, such as a replica that is promoted, so every event is a site for it.
    fn interventions(&self, own: &Intervention, arguments: &[Vec<u32>], site: &Site) -> Vec<(Fault, u32)> {
        let topology = &self.setup.topology;
        let nodes = (0..topology.nodes.len() as u8).map(NodeId).filter(|node| (own.applies)(*node, topology));
        let mut faults = Vec::new();
        for node in nodes {
            let here = (node == site.node()).then(|| place(site));
            let later = site.is_event().then_some(Place::At(site.step.at + TICK));
            for (place, penalty) in here.into_iter().chain(later).zip(0..) {
                let fault = |arguments: &Vec<u32>| Fault::Intervention {
                    node,
                    place,
                    key: own.key,
                    arguments: arguments.clone(),
                };
                faults
                    .extend(arguments.iter().enumerate().map(|(index, them)| (fault(them), penalty + rank_of(index))));
            }
        }
        faults
    }

    /// Every combination of argument values that a protocol's own fault is tried with.
    fn arguments(&self, own: &Intervention) -> Vec<Vec<u32>> {
        own.arguments.iter().fold(vec![Vec::new()], |combinations, argument| {
            let values = self.values(argument);
            let extended =
                |given: &Vec<u32>| values.iter().map(|value| [&given[..], &[*value]].concat()).collect::<Vec<_>>();
            combinations.iter().flat_map(extended).collect()
        })
    }

    fn values(&self, argument: &Argument) -> Vec<u32> {
        let range = argument.minimum..=argument.maximum;
        let mut values: Vec<u32> = match argument.kind {
            ArgumentKind::Subject => {
                let seen: BTreeSet<u32> = self.sites.iter().map(|site| subject_of(site.moment)).collect();
                seen.into_iter().filter(|subject| range.contains(subject)).take(SUBJECTS_MAX).collect()
            }
            ArgumentKind::Number => {
                let middle = argument.maximum.isqrt();
                [argument.maximum, middle, middle + 1, argument.minimum]
                    .into_iter()
                    .filter(|value| range.contains(value))
                    .collect()
            }
        };
        values.dedup();
        values
    }
}

impl Candidate {
    /// This fault after those of `first`.
    pub fn after(self, first: &Candidate, penalty: u32) -> Candidate {
        let faults = [&first.faults[..], &self.faults].concat();
        let ends = self.ends.max(first.ends);
        Candidate { faults, is_pair: true, ends, rank: self.rank + first.rank + penalty, ..self }
    }
}
