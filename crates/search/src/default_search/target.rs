//! The candidates that aim at the sites of a run.

use super::candidate::Candidate;
use super::execution::Setup;
use super::hash_of;
use super::sites::{Site, rank_of, subject_of};
use super::source::Source;
use crate::injection::{Magnitudes, Point};
use faultline_protocol::CustomFault;
use faultline_protocol::protocol::{Argument, ArgumentKind};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::{Anchor, MessageName};
use faultline_sim::partitions::all_shapes;
use faultline_sim::payload::Tone;
use faultline_sim::rules::Cut;
use faultline_sim::time::{Span, TICK};
use faultline_sim::trace::{NodeId, StepKind, Trace};
use std::collections::BTreeSet;

/// The shortest clock jump; the longest outlasts every timeout.
const SHORT_JUMP: Span = Span::millis(5);
/// How many subjects (keys, orders) a protocol's own fault is tried on.
const SUBJECTS_MAX: usize = 3;
/// Many nodes have thousands of partial partitions. The sampler draws the others.
const PARTIAL_PARTITIONS_MAX: usize = 64;

/// How many of a client's open transactions are reset one by one. The sampler draws the others.
const SESSIONS_MAX: u8 = 2;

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
fn injection_point(site: &Site) -> InjectionPoint {
    if site.is_event() { InjectionPoint::Before(site.anchor) } else { InjectionPoint::After(site.anchor) }
}

impl Target<'_> {
    /// Every single fault of a kind, each with the site that it aims at.
    pub fn faults(&self, source: Source) -> Vec<(Candidate, &Site)> {
        let own = source.custom_fault(self.setup.scenario.protocol).map(|own| own.key);
        let subjects = self.sites.iter().filter(|_| own.is_some()).map(|site| subject_of(site.anchor)).collect();
        let magnitudes = Longest { target: self, own, subjects };

        let mut all = Vec::new();
        let mut seen = BTreeSet::new();
        for site in self.sites {
            for (point, penalty) in self.points(source.kind, site) {
                let faults = self.setup.injector.faults(source.kind, point, &magnitudes).into_iter();
                let faults = faults.chain(self.cut_from_receivers(source.kind, site, &magnitudes));
                let faults = faults.chain(self.session_resets(source.kind, site)).enumerate();
                for (index, fault) in faults.filter(|(_, fault)| affects(fault, site) && seen.insert(hash_of(fault))) {
                    let penalty = penalty + magnitude_penalty(source.kind, index);
                    all.push((self.candidate(source, fault, site, penalty), site));
                }
            }
        }
        all
    }

    /// The points at which a kind of fault aims at a site, each with its penalty in rank.
    fn points(&self, kind: FaultKind, site: &Site) -> Vec<(Point, u32)> {
        use FaultKind::*;
        let here = Point::Node(site.node(), injection_point(site));
        let later = InjectionPoint::At(site.step.at + TICK);
        let points = match (kind, site.anchor) {
            (Drop | Duplicate | Delay, Anchor::Sends(name)) => {
                vec![Point::Message { name, is_connected: site.is_connected }]
            }
            (SlowLink, Anchor::Sends(name)) => vec![Point::Link { from: name.from, to: name.to, at: site.gap }],
            (Partition | OneWayPartition, Anchor::Receives(_)) => vec![Point::Network(site.gap)],
            // While the message is in flight. And just after it has arrived, when a transaction may be idle.
            (Reset, Anchor::Receives(name)) if site.is_connected => {
                let idle = self.setup.has_database().then_some(site.step.at + TICK);
                let link = |at| Point::Link { from: name.from, to: name.to, at };
                [site.gap].into_iter().chain(idle).map(link).collect()
            }
            // Between reading its clock or a response and acting on it.
            (Pause, Anchor::Sends(_)) => vec![Point::Node(site.node(), InjectionPoint::Before(site.anchor)), here],
            // Before a timer fires, the other nodes are often idle. A crash then loses their state, but no message.
            (Crash, Anchor::Fires(_)) => {
                let others = self.setup.injector.nodes().filter(|node| *node != site.node());
                let idle = others.map(|node| (Point::Node(node, InjectionPoint::At(site.gap)), 1));
                return std::iter::once((here, 0)).chain(idle).collect();
            }
            (Crash | PowerLoss | Pause, _) | (DiskStall, Anchor::Writes(_)) => vec![here],
            // A handler reads the clock when it starts.
            (ClockJump | ClockRate, _) if site.is_event() => vec![here],
            // Of the nodes that the scenario's own faults have taken down.
            (Restart, _) if site.is_event() => {
                return self.setup.crashed_nodes().into_iter().map(|node| (Point::Node(node, later), 0)).collect();
            }
            // A protocol's own fault can hit an idle node, such as a replica that is promoted, so every event is a site for it.
            (CustomFault, _) => {
                let at_node = |node| {
                    let here = (node == site.node()).then_some(here);
                    let later = Point::Node(node, later);
                    here.into_iter().chain(site.is_event().then_some(later)).zip(0..)
                };
                return self.setup.injector.nodes().flat_map(at_node).collect();
            }
            _ => Vec::new(),
        };
        points.into_iter().zip(0..).collect()
    }

    /// Separates a message's sender from all the receivers of its kind, such as a primary from its replicas, and leaves the
    /// other links up.
    fn cut_from_receivers(&self, kind: FaultKind, site: &Site, magnitudes: &Longest) -> Option<Fault> {
        let (FaultKind::Partition, Anchor::Receives(message), 0) = (kind, site.anchor, site.rank) else { return None };
        let names = self.trace.messages.iter().map(|sent| sent.name);
        let alike = names.filter(|name| name.from == message.from && name.kind == message.kind && name.to != name.from);
        let receivers: BTreeSet<NodeId> = alike.map(|name| name.to).collect();

        let groups = vec![vec![message.from], receivers.into_iter().collect()];
        let partition = Fault::Partition { groups, one_way: false, at: site.gap, lasting: magnitudes.partition() };
        (message.to != message.from).then_some(partition)
    }

    /// Resets of a single transaction's connection, which leave the message that is about to arrive alone.
    fn session_resets(&self, kind: FaultKind, site: &Site) -> Vec<Fault> {
        let (FaultKind::Reset, Anchor::Receives(MessageName { from, to, .. })) = (kind, site.anchor) else {
            return Vec::new();
        };

        // An estimate from the requests before it. A reset that finds no such transaction has no effect.
        let mut open: u8 = 0;
        for message in self.trace.messages.iter().take_while(|it| it.due < site.gap) {
            if message.connected && [(from, to), (to, from)].contains(&(message.name.from, message.name.to)) {
                match message.name.kind {
                    "begin" => open = open.saturating_add(1),
                    "commit" | "rollback" => open = open.saturating_sub(1),
                    _ => {}
                }
            }
        }
        (0..open.min(SESSIONS_MAX)).map(|session| Fault::session_reset(from, to, site.gap, session)).collect()
    }

    /// A crash with an immediate restart just after each kind of response, so that its sender forgets what it has said.
    pub(crate) fn amnesias(&self) -> Vec<Candidate> {
        let amnesia = |site: &Site| {
            let StepKind::Send(index) = site.step.kind else { return None };
            let message = Some(self.trace.message(index)).filter(|it| it.payload.tone() == Tone::Reply)?;

            // A crash would take a message on a connection with it.
            let (injection_point, begins) = if message.connected {
                (InjectionPoint::At(message.due + TICK + TICK), message.due + TICK + TICK)
            } else {
                (InjectionPoint::After(site.anchor), site.step.at)
            };
            let node = site.node();
            let restart = Fault::Restart { node, injection_point: InjectionPoint::At(begins + TICK) };
            let crash = if self.setup.topology.nodes[node.index()].node.syncs_in_background() {
                Fault::PowerLoss { node, injection_point, kept: 0 }
            } else {
                Fault::Crash { node, injection_point }
            };
            let kind = crash.kind()?.into();
            Some(Candidate::new(vec![crash, restart], kind, begins, begins + TICK))
        };
        self.sites.iter().filter(|site| site.rank == 0).filter_map(amnesia).collect()
    }

    /// The two-sided partitions that leave some nodes on neither side, from the first message on. Of those that block the
    /// same links of this run, it has one.
    pub(crate) fn initial_partial_partitions(&self) -> Vec<Candidate> {
        let Some(site) = self.sites.iter().find(|site| matches!(site.anchor, Anchor::Receives(_))) else {
            return Vec::new();
        };
        let links: BTreeSet<_> = self.trace.messages.iter().map(|sent| (sent.name.from, sent.name.to)).collect();
        let count = self.setup.topology.nodes.len();
        let lasting = (!self.allows_permanent).then_some(self.longest);

        let mut classes = BTreeSet::new();
        let mut candidates = Vec::new();
        for (groups, one_way) in all_shapes(count).into_iter().filter(|(sides, one_way)| sides.len() == 2 && !one_way) {
            let cut = Cut::new(&groups, one_way);
            let blocked: Vec<_> = links.iter().filter(|(from, to)| cut.blocks(*from, *to)).collect();

            // The ordinary partitions come first, and are planned elsewhere.
            if !blocked.is_empty() && classes.insert(blocked) && groups.concat().len() < count {
                let partition = Fault::Partition { groups, one_way, at: site.gap, lasting };
                candidates.push(self.candidate(FaultKind::Partition.into(), partition, site, 1));
            }
        }

        candidates.truncate(PARTIAL_PARTITIONS_MAX);
        candidates
    }

    /// The partitions that begin when a connection falls silent. They end a session that has nothing to send.
    pub(crate) fn idle_partitions(&self) -> Vec<Candidate> {
        let magnitudes = Longest { target: self, own: None, subjects: BTreeSet::new() };
        let mut candidates = Vec::new();
        for (index, site) in self.sites.iter().enumerate().filter(|(_, site)| site.is_connected) {
            let Anchor::Receives(message) = site.anchor else { continue };
            let mut same_instant = self.sites[index..].iter().take_while(|later| later.step.at == site.step.at);
            if same_instant.any(
                |it| matches!(it.anchor, Anchor::Sends(next) if (next.from, next.to) == (message.to, message.from)),
            ) {
                continue;
            }

            for kind in [FaultKind::Partition, FaultKind::OneWayPartition] {
                let faults = self.setup.injector.faults(kind, Point::Network(site.step.at + TICK), &magnitudes);
                for fault in faults.into_iter().filter(|fault| affects(fault, site)) {
                    candidates.push(self.candidate(kind.into(), fault, site, 0));
                }
            }
        }
        candidates
    }

    fn candidate(&self, source: Source, fault: Fault, site: &Site, penalty: u32) -> Candidate {
        let kind = source.kind;
        let begins = match (fault.injection_point(), site.step.kind) {
            (Some(InjectionPoint::At(at)), _) if kind != FaultKind::SlowLink => at,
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

        Candidate {
            is_open,
            rank: site.rank + penalty,
            ..Candidate::new(vec![fault], source, begins, begins + duration)
        }
    }
}

/// A partition matters from the first message that would cross it.
fn affects(fault: &Fault, site: &Site) -> bool {
    let (Fault::Partition { groups, one_way, .. }, Anchor::Receives(message)) = (fault, site.anchor) else {
        return true;
    };
    let from = groups[0].contains(&message.from);
    let to = groups[0].contains(&message.to);
    from != to && (from || !one_way)
}

/// What it costs in rank that a fault is this far down the list of its magnitudes.
fn magnitude_penalty(kind: FaultKind, index: usize) -> u32 {
    match kind {
        FaultKind::ClockJump => index as u32 / 2,
        FaultKind::CustomFault => rank_of(index),
        _ => 0,
    }
}

/// Magnitudes that outlast every timeout. Shorter ones are derived from the runs that these cause.
///
/// They are samples: a power loss keeps no unsynced write, and a clock jump or an argument has at most four values.
struct Longest<'a> {
    target: &'a Target<'a>,
    /// The key of the protocol's own fault that is wanted.
    own: Option<&'static str>,
    subjects: BTreeSet<u32>,
}

impl Magnitudes for Longest<'_> {
    fn length(&self) -> Span {
        self.target.longest
    }

    fn partition(&self) -> Option<Span> {
        (!self.target.allows_permanent).then_some(self.length())
    }

    fn connection_delays(&self) -> Vec<Span> {
        vec![self.length()]
    }

    fn clock_jumps(&self) -> Vec<i64> {
        let long = self.length().as_micros() as i64;
        let short = SHORT_JUMP.as_micros() as i64;
        vec![long, -long, -short, short]
    }

    fn kept_writes_limit(&self, _node: NodeId) -> u32 {
        1
    }

    fn tries(&self, custom_fault: &CustomFault) -> bool {
        self.own == Some(custom_fault.key)
    }

    fn values(&self, argument: &Argument) -> Vec<u32> {
        let range = argument.minimum..=argument.maximum;
        let middle = argument.maximum.isqrt();
        let mut values: Vec<u32> = match argument.kind {
            ArgumentKind::Subject => self.subjects.range(range).copied().take(SUBJECTS_MAX).collect(),
            ArgumentKind::Number => {
                let all = [argument.maximum, middle, middle + 1, argument.minimum];
                all.into_iter().filter(|value| range.contains(value)).collect()
            }
        };
        values.dedup();
        values
    }
}
