//! The ways in which the [guided runs](super::guided) vary a run: another fault or choice, other times, or a race inside a statement.

use super::Sampler;
use super::draw::Draw;
use crate::counterexample::TIMES;
use crate::default_search::candidate::Candidate;
use crate::default_search::choices::Occasion;
use crate::default_search::execution::Setup;
use crate::default_search::hash_of;
use crate::default_search::races::PREEMPTIONS_MAX;
use crate::default_search::sites::Site;
use crate::default_search::source::Source;
use crate::fault_space::is_preemption;
use faultline_program::preemption::{MILLIS_MAX, PREEMPT, is_database};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::{Anchor, MessageName};
use faultline_sim::time::{Instant, Span, TICK, TIME_MAX_MICROS};
use faultline_sim::trace::{NodeId, StepKind, Trace};

/// Two statements meet if they arrive within this many latencies, with at most this many others between them.
const MEETING_LATENCIES: u64 = 4;
const MEETING_DISTANCE: usize = 4;
/// The later repetitions of a statement count as one.
const ORDINAL_MAX: u32 = 4;
/// A statement has a step for each of its locks, so most have only a few. Each limit is as likely as the next.
const STEP_LIMITS: [u64; 4] = [4, 8, 16, 64];
/// The longest preemption, in message latencies. It is no fault, so it only lets a few other statements pass.
const PREEMPTION_LATENCIES: u64 = 16;
const MILLISECOND: Span = Span::millis(1);
/// A run in which timers may drift apart is this many times as long.
const PROLONGATIONS: [u64; 2] = [8, 64];
/// A time changes by at least one part in this many.
const FINEST_CHANGE: u64 = 256;

/// What a proof leaves out, apart from what any fault may lead to.
#[derive(Clone, Copy)]
pub(in crate::default_search) struct Focus {
    pub races: bool,
    pub drift: bool,
}

pub(super) struct Variation<'a> {
    /// In the parent's run.
    pub draw: Draw<'a>,
    pub sampler: &'a Sampler,
    pub focus: Focus,
    pub parent: &'a Candidate,
    /// Another run that holds a record.
    pub other: &'a Candidate,
    pub meetings: &'a [(NodeId, Instant)],
    pub choices: &'a [Occasion],
}

/// Two statements that a database can run at once.
pub(super) struct Meeting {
    pub node: NodeId,
    /// When the first arrives.
    pub at: Instant,
    /// A hash of both.
    pub statements: u64,
}

pub(super) fn meetings(setup: &Setup, trace: &Trace) -> Vec<Meeting> {
    let mut meetings = Vec::new();
    let window = setup.topology.base_latency.times(MEETING_LATENCIES);
    for node in setup.injector.nodes().filter(|node| setup.has_database() && is_database(*node, &setup.topology)) {
        let mut arrivals = Vec::new();
        for (position, step) in (0..).zip(&trace.steps).filter(|(_, step)| step.node == node) {
            let StepKind::Deliver(index) = step.kind else { continue };
            let second = trace.message(index);
            let name = MessageName { ordinal: second.name.ordinal.min(ORDINAL_MAX), ..second.name };

            for &(first, at, delivered) in arrivals.iter().rev().take(MEETING_DISTANCE) {
                let first: MessageName = first;
                if step.at.since(at) <= window && (first.from != name.from || second.sent < delivered) {
                    meetings.push(Meeting { node, at, statements: hash_of(&(first, name)) });
                }
            }
            arrivals.push((name, step.at, position));
        }
    }
    meetings
}

impl<'a> Variation<'a> {
    /// `None` if the way that it has drawn does not apply. The result may be beyond the assumptions.
    pub fn candidate(&mut self) -> Option<Candidate> {
        let space = &self.draw.setup.space;
        let has_room = space.count(&self.parent.faults) < space.budget.in_all();
        let has_slow_link = self.parent.faults.iter().any(|fault| matches!(fault, Fault::SlowLink { .. }));
        let random = &mut *self.draw.random;

        let mut candidate = if self.focus.races && random.one_in(if self.meetings.is_empty() { 16 } else { 3 }) {
            self.preempted()?
        } else if self.focus.races && random.one_in(5) {
            self.brought_together(has_room)?
        } else if self.focus.drift && random.one_in(32) {
            self.prolonged()?
        } else if !self.sampler.actions.is_empty() && random.one_in(4) {
            self.draw.candidate(&self.sampler.actions)?
        } else if !self.choices.is_empty() && random.one_in(6) {
            self.draw.choice(self.choices)?
        } else if has_slow_link && random.one_in(if has_room { 4 } else { 2 }) {
            self.slower()?
        } else if has_room && !random.one_in(4) {
            self.extended()?
        } else {
            self.retimed(None)?
        };

        for breach in space.breaches(&candidate.faults) {
            candidate.faults = space.shortened(&candidate.faults, breach);
        }
        (candidate.last_effect().as_micros() < TIME_MAX_MICROS / 2).then_some(candidate)
    }

    /// With one more fault. Most last for long, because a proof has covered what a short one does.
    fn extended(&mut self) -> Option<Candidate> {
        let kinds = &self.sampler.kinds;
        let has_slow_links = kinds.iter().any(|source| source.kind == FaultKind::SlowLink);
        match self.draw.random.below(8) {
            0 => Some(self.other.clone().after(self.parent, 0)),
            1 | 2 if has_slow_links => self.slow_link(),
            3 | 4 => self.draw.candidate(kinds),
            _ => {
                let mut candidate = self.draw.candidate(kinds)?;
                candidate.faults.pop_if(|last| last.is_recovery());
                let is_crash = matches!(candidate.kind.kind, FaultKind::Crash | FaultKind::PowerLoss);
                let limit = self.draw.setup.space.assumptions.downtime_max.filter(|_| is_crash);
                let lasting = self.sustained();
                let lasting = lasting.min(limit.unwrap_or(lasting));
                let longer = candidate.ended(candidate.begins + lasting)?;
                Some(Candidate { ends: longer.ends.max(self.parent.ends), ..longer })
            }
        }
    }

    /// Beyond every timeout, and sometimes far beyond.
    fn sustained(&mut self) -> Span {
        if self.draw.allows_long && self.draw.random.one_in(4) {
            return self.draw.long();
        }
        let outlasting = self.draw.durations.outlasting();
        let drawn = self.draw.random.uniform(outlasting, outlasting.times(3));
        self.draw.capped(drawn)
    }

    /// A link that stays slow for the rest of the run, often just within a timeout. It may be the way back of one that is.
    fn slow_link(&mut self) -> Option<Candidate> {
        let back = self.parent.faults.iter().find_map(|fault| match *fault {
            Fault::SlowLink { from, to, by, .. } => Some((to, from, by)),
            _ => None,
        });
        let back = back.filter(|_| !self.draw.random.one_in(3));
        let is_on =
            |site: &Site, link| matches!(site.anchor, Anchor::Sends(message) if (message.from, message.to) == link);
        let (site, message) = self.draw.sent_message(true)?;
        let (from, to, there) = back.unwrap_or((message.from, message.to, Span::ZERO));

        let on_link = || self.draw.sites.iter().filter(|site| is_on(site, (from, to)));
        let messages = on_link().count() as u64;
        let first = on_link().next()?;
        let at = if back.is_some() || self.draw.random.one_in(2) { first.gap } else { site.gap };

        let timeout = self.draw.timeout();
        let margin = self.draw.brief() + self.draw.setup.topology.base_latency.times(2);
        let left = Span::micros(timeout.as_micros().saturating_sub((there + margin).as_micros())).max(TICK);
        let by = match self.draw.random.below(4) {
            0 => timeout,
            1 => left,
            2 => Span::micros(left.as_micros() / 2).max(TICK),
            _ => self.draw.random.logarithmic(Span::micros(left.as_micros() / messages / 2), left),
        };
        let by = by.min(self.draw.setup.space.assumptions.delay_max.unwrap_or(by));

        // Both directions may come to delay every message.
        let rest = self.draw.sites.last()?.step.at.since(at);
        let lasting = self.draw.capped(rest + by.times(2 * messages) + self.draw.durations.outlasting());
        let slow = Fault::SlowLink { from, to, at, lasting: Some(lasting), by };
        Some(self.with(slow, FaultKind::SlowLink, at, lasting))
    }

    /// With one of its slow links a little slower, and for as much longer.
    fn slower(&mut self) -> Option<Candidate> {
        let random = &mut *self.draw.random;
        let mut faults = self.parent.faults.clone();
        let index = random.index(faults.len());
        let Fault::SlowLink { at, lasting: Some(lasting), by, .. } = &mut faults[index] else { return None };

        let parts = 1 << random.below(FINEST_CHANGE.ilog2().into());
        let finest = Span::micros(by.as_micros() / parts / 2);
        *by += random.uniform(finest, finest.times(2));
        *lasting += Span::micros(lasting.as_micros() / parts);
        let ends = self.parent.ends.max(*at + *lasting);
        Some(Candidate { faults, ends, ..self.parent.clone() })
    }

    /// With one of its instants or lengths changed, by this amount if there is one.
    fn retimed(&mut self, amount: Option<Span>) -> Option<Candidate> {
        let random = &mut *self.draw.random;
        let mut faults = self.parent.faults.clone();
        let index = random.index(faults.len());
        let fault = faults.get_mut(index)?;
        let (read, write) = random.among(&TIMES)?;
        let old = read(fault)?;

        let size = Span::micros(old.unsigned_abs());
        let finest = Span::micros(size.as_micros() / FINEST_CHANGE);
        let amount = amount.unwrap_or_else(|| random.logarithmic(finest, size.times(2).max(TICK)));
        let new = old + random.signed(amount.as_micros());
        if new.signum() != old.signum() {
            return None;
        }

        write(fault, new);
        let ends = self.parent.ends + Span::micros(new.unsigned_abs().saturating_sub(old.unsigned_abs()));
        Some(Candidate { faults, ends, ..self.parent.clone() })
    }

    /// With a statement held up until a later one arrives.
    fn brought_together(&mut self, has_room: bool) -> Option<Candidate> {
        let one = self.statement()?;
        let other = self.statement().filter(|other| other.node() == one.node())?;
        let (first, second) = if one.step.at < other.step.at { (one, other) } else { (other, one) };
        let Anchor::Receives(message) = first.anchor else { return None };

        // Either of them may be the first to start.
        let gap = second.step.at.since(first.step.at).as_micros().checked_sub(self.draw.random.below(2))?;
        let lasting = Some(Span::micros(gap)).filter(|gap| *gap > Span::ZERO)?;
        if !has_room || self.draw.random.one_in(4) {
            return self.retimed(Some(lasting));
        }

        let sites = self.draw.sites;
        let sent = sites.iter().position(|site| site.anchor == Anchor::Sends(message))?;
        let mut before = sites[..sent].iter().rev().take_while(|site| site.step.at == sites[sent].step.at);
        let cause = before.find(|site| site.is_event() && site.node() == message.from).unwrap_or(&sites[sent]);
        let pause = |site: &Site| Fault::Pause {
            node: site.node(),
            injection_point: InjectionPoint::Before(site.anchor),
            lasting,
        };
        let (fault, kind) = match self.draw.random.below(4) {
            0 => (Fault::Delay { message, by: lasting }, FaultKind::Delay),
            1 => (pause(first), FaultKind::Pause),
            _ => (pause(cause), FaultKind::Pause),
        };
        Some(self.with(fault, kind, first.step.at, lasting))
    }

    /// With one more step of a statement preempted. Without a meeting, that may be one whose wait a commit ends.
    fn preempted(&mut self) -> Option<Candidate> {
        if self.parent.faults.iter().filter(|fault| is_preemption(fault)).count() >= PREEMPTIONS_MAX {
            return None;
        }
        let meeting = self.draw.random.among(self.meetings).filter(|_| !self.draw.random.one_in(8));
        let (node, at) = meeting.or_else(|| self.statement().map(|site| (site.node(), site.step.at)))?;

        let random = &mut *self.draw.random;
        let limit = random.among(&STEP_LIMITS)?;
        let step = 1 + random.below(limit) as u32;
        let longest = self.draw.setup.topology.base_latency.times(PREEMPTION_LATENCIES).max(MILLISECOND);
        let millis = random.logarithmic(MILLISECOND, longest).as_micros() / MILLISECOND.as_micros();
        let millis = millis.min(MILLIS_MAX.into());

        let arguments = vec![step, millis as u32];
        let preemption = Fault::CustomFault { node, injection_point: InjectionPoint::At(at), key: PREEMPT, arguments };
        Some(self.with(preemption, FaultKind::CustomFault, at, Span::millis(millis)))
    }

    /// The same faults in a longer run.
    fn prolonged(&mut self) -> Option<Candidate> {
        let factor = self.draw.random.among(&PROLONGATIONS)?;
        let ends = Instant::START + self.draw.scope.to.since(Instant::START).times(factor);
        (ends > self.parent.ends).then(|| Candidate { ends, ..self.parent.clone() })
    }

    /// The arrival of a statement.
    fn statement(&mut self) -> Option<&'a Site> {
        let topology = &self.draw.setup.topology;
        let is_statement = |site: &&Site| matches!(site.anchor, Anchor::Receives(it) if is_database(it.to, topology));
        let statements: Vec<&Site> = self.draw.sites.iter().filter(is_statement).collect();
        self.draw.random.among(&statements)
    }

    fn with(&self, fault: Fault, kind: FaultKind, begins: Instant, lasting: Span) -> Candidate {
        Candidate::new(vec![fault], Source::from(kind), begins, begins + lasting).after(self.parent, 0)
    }
}
