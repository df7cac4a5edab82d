//! Draws one fault from a run: its target, its instant and its duration.
//!
//! Each choice is a mixture. Some parts aim at the run's steps and the design's timeouts, and one has no preference.

use super::random::Random;
use crate::default_search::candidate::{Candidate, recovery};
use crate::default_search::choices::Occasion;
use crate::default_search::execution::Setup;
use crate::default_search::planner::Scope;
use crate::default_search::sites::{Site, subject_of};
use crate::default_search::source::Source;
use faultline_protocol::protocol::{Argument, ArgumentKind};
use faultline_scenario::durations::Durations;
use faultline_sim::choice::{ChoiceKind, USUAL_LATENESS};
use faultline_sim::disk::STALL;
use faultline_sim::fault::{Fault, GROUPS_MAX, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::{Anchor, MessageName};
use faultline_sim::partitions::Sides;
use faultline_sim::time::{Instant, Span, TICK, TIME_MAX_MICROS};
use faultline_sim::trace::NodeId;
use std::collections::BTreeSet;

/// How many steps after the start or the end of a fault count as close to it.
const NEARBY_SITES: usize = 6;
/// The longest fault lasts this many times the longest timeout, and at least this long.
const LONG_FACTOR: u64 = 100;
const LONG_MIN: Span = Span::seconds(3_600);
/// The shortest fault, in the range of a step that rounding still tells apart.
const SHORTEST: Span = Span::micros(10);
/// Several faults in a row must fit into a run.
const DURATION_MAX: Span = Span::micros(TIME_MAX_MICROS / 4);
/// The least clock drift, in parts per million: that of a good crystal.
const DRIFT_MIN_PPM: u64 = 100;
/// A power loss keeps fewer than this many unsynced writes.
const KEPT_WRITES_LIMIT: u64 = 4;
/// A reset of one transaction picks among this many of a client's.
const SESSIONS_MAX: u64 = 4;

pub(super) struct Draw<'a> {
    pub random: &'a mut Random,
    pub setup: &'a Setup,
    pub scope: Scope,
    pub durations: &'a Durations,
    /// The classes of steps in the scenario's own run.
    pub usual: &'a BTreeSet<u64>,
    /// Of the run with the previous faults.
    pub sites: &'a [Site],
    pub previous: Option<&'a Candidate>,
    /// Whether a fault may last far beyond every timeout.
    pub allows_long: bool,
}

/// A fault, with the times at which it takes effect and ends.
struct Drawn {
    fault: Fault,
    begins: Instant,
    ends: Instant,
}

impl Drawn {
    fn lasting(duration: Span, begins: Instant, fault: Fault) -> Drawn {
        Drawn { fault, begins, ends: begins + duration }
    }
}

impl<'a> Draw<'a> {
    /// The previous faults and one more, of one of these kinds. `None` if that kind does not apply to the run.
    pub fn candidate(&mut self, sources: &[Source]) -> Option<Candidate> {
        let source = self.random.among(sources)?;
        let Drawn { fault, begins, ends } = self.fault(source)?;
        if self.scope.from.is_some_and(|from| begins <= from) || ends.as_micros() >= TIME_MAX_MICROS {
            return None;
        }

        let may_stay_down = self.setup.space.assumptions.stops > 0 && source.kind != FaultKind::DiskStall;
        let recovers = !(may_stay_down && self.random.one_in(3));
        let recovery = recovery(&fault, InjectionPoint::At(ends)).filter(|_| recovers);

        let candidate = Candidate::new([fault].into_iter().chain(recovery).collect(), source, begins, ends);
        Some(match self.previous {
            Some(previous) => candidate.after(previous, 0),
            None => candidate,
        })
    }

    /// The previous faults, and another option for one of these choices.
    pub fn choice(&mut self, occasions: &[Occasion]) -> Option<Candidate> {
        let occasion = self.random.among(occasions)?;
        let option = match occasion.point.kind {
            ChoiceKind::TaskStart if self.random.one_in(3) => {
                self.duration(occasion.at, self.setup.space.assumptions.pause_max).as_micros()
            }
            ChoiceKind::TaskStart => self.random.logarithmic(SHORTEST, USUAL_LATENESS).as_micros(),
            _ => 1 + self.random.below(occasion.point.options - 1),
        };
        Some(occasion.candidate(self.previous, option)).filter(|it| it.ends.as_micros() < TIME_MAX_MICROS)
    }

    fn fault(&mut self, source: Source) -> Option<Drawn> {
        use FaultKind::*;
        match source.kind {
            Crash | PowerLoss => self.crash(source.kind),
            Restart => self.restart(),
            Pause => self.pause(),
            DiskStall => self.stall(),
            Drop | Duplicate | Delay => self.message_fault(source.kind),
            SlowLink => self.slow_link(),
            Partition | OneWayPartition => self.partition(source.kind == OneWayPartition),
            Reset => self.reset(),
            ClockJump => self.clock_jump(),
            ClockRate => self.clock_rate(),
            CustomFault => self.custom_fault(source),
        }
    }

    fn crash(&mut self, kind: FaultKind) -> Option<Drawn> {
        let (node, injection_point, begins) = self.node_point()?;
        // A quick restart meets the messages and timeouts from before the crash.
        let limit = self.setup.space.assumptions.downtime_max;
        let downtime = if self.random.one_in(3) { self.brief() } else { self.duration(begins, limit) };
        let downtime = limit.map_or(downtime, |limit| downtime.min(limit));

        let fault = match kind {
            FaultKind::PowerLoss => {
                let kept = if self.random.one_in(2) { 0 } else { self.random.below(KEPT_WRITES_LIMIT) };
                Fault::PowerLoss { node, injection_point, kept: kept as u32 }
            }
            _ => Fault::Crash { node, injection_point },
        };
        Some(Drawn::lasting(downtime, begins, fault))
    }

    /// Of a node that the scenario's own faults have taken down.
    fn restart(&mut self) -> Option<Drawn> {
        let node = self.random.among(&self.setup.crashed_nodes())?;
        let at = self.instant();
        Some(Drawn::lasting(Span::ZERO, at, Fault::Restart { node, injection_point: InjectionPoint::At(at) }))
    }

    fn pause(&mut self) -> Option<Drawn> {
        let (node, injection_point, begins) = self.node_point()?;
        let lasting = self.duration(begins, self.setup.space.assumptions.pause_max);
        Some(Drawn::lasting(lasting, begins, Fault::Pause { node, injection_point, lasting }))
    }

    fn stall(&mut self) -> Option<Drawn> {
        let site = self.site(&|site| matches!(site.anchor, Anchor::Writes(_)))?;
        let begins = site.step.at;
        let injection_point = InjectionPoint::After(site.anchor);
        let fault = Fault::CustomFault { node: site.node(), injection_point, key: STALL, arguments: Vec::new() };
        Some(Drawn::lasting(self.duration(begins, None), begins, fault))
    }

    fn message_fault(&mut self, kind: FaultKind) -> Option<Drawn> {
        // A connection neither drops nor duplicates.
        let (site, message) = self.sent_message(kind == FaultKind::Delay)?;
        let begins = site.step.at + self.setup.topology.base_latency;
        if kind == FaultKind::Drop {
            return Some(Drawn::lasting(Span::ZERO, begins, Fault::Drop { message }));
        }

        let by = self.duration(begins, self.setup.space.assumptions.delay_max);
        let fault = if kind == FaultKind::Delay {
            Fault::Delay { message, by }
        } else {
            Fault::Duplicate { message, after: by }
        };
        Some(Drawn::lasting(by, begins, fault))
    }

    fn slow_link(&mut self) -> Option<Drawn> {
        let (site, MessageName { from, to, .. }) = self.sent_message(true)?;
        let at = site.gap;
        let by = self.duration(site.step.at, self.setup.space.assumptions.delay_max);

        // It differs from a delay only if it lasts for several messages.
        let several = by.times(1 + self.random.below(16));
        let further = self.duration(site.step.at, None);
        let lasting = self.capped(site.step.at.since(at) + several + further);
        Some(Drawn::lasting(lasting, at, Fault::SlowLink { from, to, at, lasting: Some(lasting), by }))
    }

    fn partition(&mut self, one_way: bool) -> Option<Drawn> {
        let (from, to, at) = if self.random.one_in(4) {
            (self.node(), self.node(), self.instant())
        } else {
            let site = self.site(&|site| matches!(site.anchor, Anchor::Receives(_)))?;
            let Anchor::Receives(message) = site.anchor else { return None };
            (message.from, message.to, site.gap)
        };
        if from == to {
            return None;
        }

        let groups = self.sides(from, to, one_way);
        let lasting = self.duration(at, self.setup.space.assumptions.delay_max);
        Some(Drawn::lasting(lasting, at, Fault::Partition { groups, one_way, at, lasting: Some(lasting) }))
    }

    /// While a message is in flight, or at any instant, when the connection may be idle.
    fn reset(&mut self) -> Option<Drawn> {
        let site = self.site(&|site| site.is_connected && site.is_event())?;
        let Anchor::Receives(message) = site.anchor else { return None };
        let at = if self.random.one_in(2) { self.just_before(site) } else { self.instant() };
        let fault = if self.setup.has_database() && self.random.one_in(2) {
            let most = 1 + self.random.below(SESSIONS_MAX);
            Fault::session_reset(message.from, message.to, at, self.random.below(most) as u8)
        } else {
            Fault::reset(message.from, message.to, at)
        };
        Some(Drawn::lasting(Span::ZERO, at, fault))
    }

    /// The sides of a partition that blocks at least this link.
    fn sides(&mut self, from: NodeId, to: NodeId, is_one_way: bool) -> Sides {
        const NO_SIDE: usize = usize::MAX;
        let sides_max = if is_one_way { 2 } else { self.setup.topology.nodes.len().min(GROUPS_MAX) };
        let count = 2 + self.random.index(sides_max - 1);
        let shape = self.random.below(6);

        let mut sides = vec![Vec::new(); count];
        for node in self.setup.injector.nodes() {
            let side = match shape {
                _ if node == from => 0,
                _ if node == to => 1,
                // One end is isolated.
                0 => 0,
                1 => 1,
                // Only this link is broken.
                2 => NO_SIDE,
                3 | 4 => self.random.index(2),
                _ => self.random.index(count + 1),
            };
            sides.get_mut(side).into_iter().for_each(|members| members.push(node));
        }

        sides.retain(|members| !members.is_empty());
        sides
    }

    fn clock_jump(&mut self) -> Option<Drawn> {
        let (node, injection_point, begins) = self.node_point()?;
        // Unlike a long pause, a large jump does not make the run longer.
        let size = if self.random.one_in(2) { self.long() } else { self.duration(begins, None) };
        let by_micros = self.random.signed(size.as_micros());
        Some(Drawn::lasting(Span::ZERO, begins, Fault::ClockJump { node, injection_point, by_micros }))
    }

    fn clock_rate(&mut self) -> Option<Drawn> {
        let most = u64::from(self.setup.space.assumptions.clocks.drift_max_ppm().unsigned_abs());
        let any = self.random.logarithmic(Span::micros(DRIFT_MIN_PPM), Span::micros(most)).as_micros();
        let error = if self.random.one_in(3) { any } else { most };
        let error_ppm = self.random.signed(error) as i32;

        // Drift adds up, so it matters most if it begins early.
        let earliest = self.scope.from.map_or(Instant::START, |from| from + TICK);
        let at = if self.random.one_in(2) { earliest } else { self.instant() };
        let fault = Fault::ClockRate { node: self.node(), injection_point: InjectionPoint::At(at), error_ppm };
        (most > 0).then_some(Drawn::lasting(Span::ZERO, at, fault))
    }

    fn custom_fault(&mut self, source: Source) -> Option<Drawn> {
        let custom = source.custom_fault(self.setup.scenario.protocol)?;
        let nodes = self.setup.injector.nodes().filter(|node| (custom.applies)(*node, &self.setup.topology));
        let node = self.random.among(&nodes.collect::<Vec<_>>())?;

        let site = if self.random.one_in(3) { self.site(&|site| site.node() == node) } else { None };
        let (injection_point, begins) = match site {
            Some(site) => (self.side_of(site), site.step.at),
            None => {
                let at = self.instant();
                (InjectionPoint::At(at), at)
            }
        };

        let arguments = custom.arguments.iter().map(|argument| self.argument(argument)).collect();
        Some(Drawn::lasting(
            Span::ZERO,
            begins,
            Fault::CustomFault { node, injection_point, key: custom.key, arguments },
        ))
    }

    fn argument(&mut self, argument: &Argument) -> u32 {
        let range = argument.minimum..=argument.maximum;
        let is_subject =
            |site: &Site| argument.kind == ArgumentKind::Subject && range.contains(&subject_of(site.anchor));
        match self.site(&is_subject) {
            Some(site) => subject_of(site.anchor),
            None if self.random.one_in(3) => argument.maximum,
            None => argument.minimum + self.random.below(u64::from(argument.maximum - argument.minimum) + 1) as u32,
        }
    }

    fn node(&mut self) -> NodeId {
        NodeId(self.random.index(self.setup.topology.nodes.len()) as u8)
    }

    /// A node at one of its own steps, or at any instant, when it may be idle.
    fn node_point(&mut self) -> Option<(NodeId, InjectionPoint, Instant)> {
        if self.random.one_in(2) {
            let at = self.instant();
            return Some((self.node(), InjectionPoint::At(at), at));
        }

        let reliable = &self.setup.space.assumptions.reliable;
        let site = self.site(&|site| !reliable.contains(&site.node()))?;
        Some((site.node(), self.side_of(site), site.step.at))
    }

    fn side_of(&mut self, site: &Site) -> InjectionPoint {
        if self.random.one_in(2) { InjectionPoint::Before(site.anchor) } else { InjectionPoint::After(site.anchor) }
    }

    pub(crate) fn sent_message(&mut self, may_be_connected: bool) -> Option<(&'a Site, MessageName)> {
        let site =
            self.site(&|site| matches!(site.anchor, Anchor::Sends(_)) && (may_be_connected || !site.is_connected))?;
        let Anchor::Sends(message) = site.anchor else { return None };
        Some((site, message))
    }

    /// One of the wanted steps.
    fn site(&mut self, is_wanted: &dyn Fn(&Site) -> bool) -> Option<&'a Site> {
        let wanted = || self.sites.iter().filter(|site| is_wanted(site));
        let since = |at: Instant| wanted().skip_while(move |site| site.step.at < at);
        let rank_max = self.random.below(3) as u32;

        let preferred: Vec<&Site> = match (self.previous, self.random.below(8)) {
            (Some(previous), 0) => since(previous.begins).take(NEARBY_SITES).collect(),
            (Some(previous), 1) => since(previous.ends).take(NEARBY_SITES).collect(),
            // A step that only the previous faults have caused.
            (Some(_), 2) => {
                wanted().filter(|site| site.rank <= rank_max && !self.usual.contains(&site.class)).collect()
            }
            (Some(previous), 3) => since(previous.begins).collect(),
            (_, 7) => Vec::new(),
            // Heartbeats would otherwise crowd out rare steps.
            _ => wanted().filter(|site| site.rank <= rank_max).collect(),
        };
        self.random.among(&if preferred.is_empty() { wanted().collect() } else { preferred })
    }

    /// An instant between two events, after the last one, or some time after the previous fault.
    fn instant(&mut self) -> Instant {
        let first = self.scope.from.unwrap_or(Instant::START);
        let last = self.sites.last().map_or(first, |site| site.step.at);

        let since = match (self.previous, self.random.below(12)) {
            (Some(previous), 0 | 1) => previous.begins,
            (Some(previous), 2) => previous.ends,
            (_, 3) => last,
            (_, 4) => return first + self.random.uniform(TICK, last.since(first)),
            _ => match self.site(&Site::is_event) {
                Some(site) => return self.just_before(site),
                None => self.previous.map_or(first, |previous| previous.begins),
            },
        };
        since + self.duration(since, None)
    }

    /// An instant between a step and the latest one before it.
    fn just_before(&mut self, site: &Site) -> Instant {
        match self.random.below(3) {
            0 => site.gap,
            1 => site.step.at,
            _ => site.gap + self.random.uniform(Span::ZERO, site.step.at.since(site.gap)),
        }
    }

    /// About as long as a few messages take.
    pub fn brief(&mut self) -> Span {
        self.random.logarithmic(SHORTEST, self.setup.topology.base_latency.times(16).max(SHORTEST))
    }

    /// Far beyond every timeout.
    pub fn long(&mut self) -> Span {
        let outlasting = self.durations.outlasting();
        let drawn = self.random.logarithmic(outlasting, outlasting.times(LONG_FACTOR).max(LONG_MIN));
        self.capped(drawn)
    }

    /// How long a fault that begins then lasts, within the assumptions' limit if there is one.
    fn duration(&mut self, begins: Instant, limit: Option<Span>) -> Span {
        let outlasting = self.durations.outlasting();
        let drawn = match self.random.below(10) {
            0 => self.brief(),
            1 | 2 => match self.site(&|site| site.is_event() && site.gap > begins) {
                Some(site) => self.just_before(site).since(begins),
                None => self.brief(),
            },
            3 => self.timeout() + self.brief(),
            4 => self.timeout() + self.timeout() + self.brief(),
            5 | 6 => {
                let timeout = self.timeout();
                self.random.uniform(SHORTEST, timeout.times(3))
            }
            9 if self.allows_long => self.long(),
            _ => self.random.uniform(SHORTEST, outlasting.times(2)),
        };

        let within = match limit {
            Some(limit) if drawn > limit && self.random.one_in(3) => self.random.uniform(TICK.min(limit), limit),
            Some(limit) if drawn > limit || self.random.one_in(8) => limit,
            _ => drawn,
        };
        self.capped(within)
    }

    /// One of the design's own durations.
    pub fn timeout(&mut self) -> Span {
        let index = self.random.index(self.durations.iter().count());
        self.durations.iter().nth(index).unwrap_or(self.durations.outlasting())
    }

    pub(crate) fn capped(&self, duration: Span) -> Span {
        duration.max(TICK).min(if self.scope.allows_permanent { DURATION_MAX } else { self.scope.longest })
    }
}
