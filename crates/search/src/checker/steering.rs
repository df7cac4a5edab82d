//! Finds the faults with which a timed run follows a [`Script`].

use super::replay::{Cue, Script};
use crate::bursts::reordering_max;
use faultline_protocol::Assumptions;
use faultline_scenario::Scenario;
use faultline_sim::choice::ChoiceKind;
use faultline_sim::driver::{Choice, Driver, Limits, Next};
use faultline_sim::fault::{FAULTS_MAX, Fault, InjectionPoint};
use faultline_sim::name::{LocalName, MessageName};
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::schedule::Scheduled;
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{FaultIndex, Local, LocalIndex, Message, MessageIndex, NodeId, Step, StepKind, Trace};
use std::sync::Arc;

/// Between a fault and the events around it. It leaves room for rounding.
const GAP: Span = Span::micros(10);
/// The length of a fault whose end is not chosen yet, and the start of one that has not begun.
const OPEN: Span = Span::micros(TIME_MAX_MICROS);
/// Steering gives up after simulating this many actions in all.
const ACTIONS_MAX: u32 = 400_000;

/// The script's faults with their times, followed by those that force its order, and the instant at which it ends.
///
/// With `lateness`, every node sees its events in the script's order, for which timers may be late by that much. Otherwise
/// only the faults wait for their cues.
pub(super) fn steered(
    scenario: &Scenario,
    topology: &Topology,
    script: &Script,
    lateness: Option<Span>,
    assumptions: &Assumptions,
) -> Option<(Vec<Fault>, Instant)> {
    let mut plan =
        Plan { faults: script.faults.clone(), instants: vec![None; script.cues.len()], actions_left: ACTIONS_MAX };
    // Every fault starts out open. Each attempt then fixes one time, or adds one fault.
    for (index, fault) in plan.faults.iter_mut().enumerate() {
        set_length(fault, OPEN);
        if script.cues.iter().any(|cue| matches!(cue, Cue::Begin(other, _) if *other == index)) {
            *fault = fault.at_point(InjectionPoint::At(Instant::START + OPEN))?;
        }
    }

    while plan.faults.len() < FAULTS_MAX {
        let until = Instant::from_micros(TIME_MAX_MICROS - 1);
        let driver = Driver::new(topology, scenario.seed, &plan.faults, until, Limits::default()).without_digest();
        let mut attempt = Attempt {
            plan: &mut plan,
            script,
            lateness,
            assumptions,
            driver,
            log: Log::default(),
            instant: Instant::START,
            is_forced: false,
        };
        match attempt.follow() {
            Ok(()) => {
                let end = attempt.driver.now();
                attempt.end_open_faults();
                return Some((plan.faults, end));
            }
            Err(Stop::Amended) => {}
            Err(Stop::Failed) => break,
        }
    }
    None
}

struct Plan {
    faults: Vec<Fault>,
    /// For each cue at which a fault starts or ends, when it does, once that is chosen.
    instants: Vec<Option<Instant>>,
    actions_left: u32,
}

enum Stop {
    /// The plan has changed, so the run starts again.
    Amended,
    Failed,
}

/// One run of a plan.
struct Attempt<'a> {
    plan: &'a mut Plan,
    script: &'a Script,
    lateness: Option<Span>,
    assumptions: &'a Assumptions,
    driver: Driver,
    log: Log,
    /// From which the next fault is timed.
    instant: Instant,
    /// Whether a fault already puts the awaited event first, however far time advances.
    is_forced: bool,
}

#[derive(Default)]
struct Log {
    trace: Trace,
    /// The events that have happened and that no cue has been matched with, each with its time.
    unmatched: Vec<(Scheduled, Instant)>,
    /// Likewise for the starts of nodes.
    started: Vec<NodeId>,
    /// When faults began, by their index.
    began: Vec<(usize, Instant)>,
    /// That of the latest step.
    now: Instant,
    /// The records that no fsync and no restart has followed.
    unsynced: Vec<LocalName>,
}

fn set_length(fault: &mut Fault, length: Span) {
    match fault {
        Fault::Pause { lasting: span, .. } | Fault::Delay { by: span, .. } | Fault::Duplicate { after: span, .. } => {
            *span = length
        }
        Fault::Partition { lasting, .. } => *lasting = Some(length),
        Fault::Choose { pick, .. } if pick.kind == ChoiceKind::TaskStart => pick.option = length.as_micros(),
        _ => {}
    }
}

fn is_open(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::Pause { lasting: OPEN, .. }
            | Fault::Delay { by: OPEN, .. }
            | Fault::Duplicate { after: OPEN, .. }
            | Fault::Partition { lasting: Some(OPEN), .. }
    ) || fault.lateness() == Some(OPEN)
}

impl Attempt<'_> {
    fn follow(&mut self) -> Result<(), Stop> {
        let mut starts_instant = false;
        for (position, cue) in self.script.cues.iter().copied().enumerate() {
            self.settle()?;
            match cue {
                Cue::Instant => starts_instant = true,
                Cue::Start(node) => self.await_start(node)?,
                Cue::Blocked(name) => self.release(name)?,
                Cue::Event(event) => {
                    let at = self.await_event(event, position)?;
                    if std::mem::take(&mut starts_instant) {
                        self.instant = at;
                    }
                }
                Cue::Begin(index, after) | Cue::End(index, after) => self.time_fault(position, index, after)?,
            }
        }
        self.settle()
    }

    fn advance(&mut self) -> Result<bool, Stop> {
        self.plan.actions_left = self.plan.actions_left.checked_sub(1).ok_or(Stop::Failed)?;
        let injected = self.log.began.len();
        let goes_on = self.driver.advance(&mut self.log).is_none();
        if let Some((index, _)) = self.log.began.get(injected) {
            self.keep_surviving_writes(*index)?;
        }
        Ok(goes_on)
    }

    /// A power loss counts only the unsynced writes, and which those are depends on its time.
    fn keep_surviving_writes(&mut self, index: usize) -> Result<(), Stop> {
        let Some((_, surviving)) = self.script.surviving.iter().find(|(own, _)| *own == index) else { return Ok(()) };
        let Fault::PowerLoss { node, kept, .. } = &mut self.plan.faults[index] else { return Ok(()) };
        let wanted = self.log.unsynced.iter().filter(|it| it.node == *node && it.ordinal <= u32::from(*surviving));
        let wanted = wanted.count() as u32;
        if std::mem::replace(kept, wanted) == wanted { Ok(()) } else { Err(Stop::Amended) }
    }

    /// Applies the effects of the latest handler.
    fn settle(&mut self) -> Result<(), Stop> {
        while !self.driver.is_between_events() && self.advance()? {}
        Ok(())
    }

    /// The enabled events by due time, without the messages that are held and the fsyncs that nothing waits for.
    fn choices(&self) -> Vec<Choice> {
        let mut choices = self.driver.choices();
        let is_background =
            |it| matches!(it, Scheduled::Syncs(node) if self.driver.nodes()[node.index()].syncs_in_background());
        choices.retain(|choice| choice.due < Instant::START + OPEN && !is_background(choice.action));
        choices
    }

    /// Runs until the node has started, but not beyond the present instant.
    fn await_start(&mut self, node: NodeId) -> Result<(), Stop> {
        while !self.log.started.contains(&node) && self.next_instant() == Some(self.driver.now()) && self.advance()? {}
        self.log.started.retain(|other| *other != node);
        Ok(())
    }

    /// Runs until the event has happened, and returns its time.
    fn await_event(&mut self, event: Scheduled, position: usize) -> Result<Instant, Stop> {
        if let Scheduled::Arrives(name) = event {
            self.release(name)?;
        }

        self.is_forced = false;
        let mut was_pending = false;
        // An event that never comes is awaited for very many others, so each is compared only once.
        let mut compared = 0;
        loop {
            if let Some(index) = self.log.unmatched[compared..].iter().position(|(other, _)| *other == event) {
                return Ok(self.log.unmatched.remove(compared + index).1);
            }
            compared = self.log.unmatched.len();

            self.settle()?;
            // A response waits for an fsync only while an earlier one is in progress, and that may have ended sooner here.
            if self.lateness.is_some()
                && matches!(event, Scheduled::Syncs(node) if !self.driver.world().is_syncing(node))
            {
                return Ok(self.driver.now());
            }

            let choices = self.choices();
            let wanted = choices.iter().find(|choice| choice.action == event);
            // A broken connection records no event of its own. And without the order, the event may never come.
            let is_expected = matches!(event, Scheduled::Arrives(name) if self.driver.world().due_of(&name).is_some());
            if wanted.is_none()
                && (was_pending || (self.lateness.is_none() && !is_expected && !self.driver.world().is_busy()))
            {
                return Ok(self.driver.now());
            }
            was_pending = wanted.is_some() && matches!(event, Scheduled::Breaks { .. });

            if let Some(next) = choices.first().filter(|next| next.action != event) {
                self.postpone(next, wanted, position)?;
            }
            if !self.advance()? {
                return if self.lateness.is_none() { Ok(self.driver.now()) } else { Err(Stop::Failed) };
            }
        }
    }

    /// Keeps an event from happening before the cue at `position`, if the script has it later or never.
    fn postpone(&mut self, next: &Choice, wanted: Option<&Choice>, position: usize) -> Result<(), Stop> {
        let cues = &self.script.cues;
        let node = Cue::Event(next.action).node();

        // The checker pauses a node as late as possible, after everything that does not depend on it.
        let pauses_node = |index| node.is_some_and(|node| self.is_paused_by(index, node));
        let is_pause = |cue: &Cue| matches!(cue, Cue::Begin(index, _) if pauses_node(*index));
        let own = (position..cues.len()).find(|later| is_pause(&cues[*later]) || cues[*later].node() == node);
        if let Some(later) = own
            && self.plan.instants[later].is_none()
            && next.due <= self.driver.now() + Span::millis(50)
            && let Cue::Begin(index, _) = cues[later]
        {
            return self.begin(later, index, self.driver.now() + GAP);
        }

        let Some(lateness) = self.lateness else { return Ok(()) };
        let fault = match (next.action, wanted) {
            (Scheduled::Arrives(name), _) if self.is_ignored(name, position) => return Ok(()),
            (Scheduled::Arrives(message), _) if self.can_hold(message) => return self.hold(message),
            (_, Some(wanted)) if wanted.due.since(next.due) <= reordering_max(lateness) => wanted.fault(),
            (_, Some(_)) => return Err(Stop::Failed),
            (_, None) => return Ok(()),
        };

        if self.plan.faults.contains(&fault) {
            self.is_forced |= matches!(fault, Fault::First { after: 0, .. });
            return Ok(());
        }
        // A second choice of the same timer would be left over, and fire its successor early.
        if self.is_forced {
            return Ok(());
        }
        self.plan.faults.push(fault);
        Err(Stop::Amended)
    }

    /// Whether the script never delivers a message because it has no effect.
    fn is_ignored(&self, name: MessageName, position: usize) -> bool {
        let is_cued = self.script.cues[position..]
            .iter()
            .any(|cue| [Cue::Event(Scheduled::Arrives(name)), Cue::Blocked(name)].contains(cue));
        !is_cued && !self.script.undelivered.contains(&name)
    }

    /// Whether a delay that keeps a message until now is inside the assumptions. It may have waited at a paused node for longer.
    fn can_hold(&self, name: MessageName) -> bool {
        let sent = self.log.trace.messages.iter().find(|sent| sent.name == name);
        let waited = sent.map_or(Span::ZERO, |sent| self.driver.now().since(sent.due + self.delay_of(name)));
        self.assumptions.delay_max.is_none_or(|longest| waited <= longest)
    }

    fn hold(&mut self, message: MessageName) -> Result<(), Stop> {
        let is_delayed = |fault: &Fault| matches!(fault, Fault::Delay { message: other, .. } if *other == message);
        // A delay of the script may end before the message's turn, and is then prolonged by a second one.
        let (scripted, added) = self.plan.faults.split_at(self.script.faults.len());
        if added.iter().chain(scripted.iter().filter(|fault| is_open(fault))).any(is_delayed) {
            return Ok(());
        }
        self.plan.faults.push(Fault::Delay { message, by: OPEN });
        Err(Stop::Amended)
    }

    /// Lets a message that steering holds arrive next.
    fn release(&mut self, name: MessageName) -> Result<(), Stop> {
        let is_held =
            |index: &usize| matches!(self.plan.faults[*index], Fault::Delay { message, by: OPEN } if message == name);
        let Some(index) = (self.script.faults.len()..self.plan.faults.len()).find(is_held) else { return Ok(()) };
        self.end(index, self.driver.now() + GAP);
        Err(Stop::Amended)
    }

    /// Starts or ends a fault of the script, and runs until that has happened.
    fn time_fault(&mut self, position: usize, index: usize, after: Span) -> Result<(), Stop> {
        let is_end = matches!(self.script.cues[position], Cue::End(..));
        if let Some(at) = self.plan.instants[position] {
            // A delayed message has its own cue, which may come after other events of the same instant.
            let awaits_cue =
                is_end && self.lateness.is_some() && matches!(self.plan.faults[index], Fault::Delay { .. });
            let is_due = |next: Instant| next < at || (next == at && !awaits_cue);
            while self.driver.now() < at && self.next_instant().is_some_and(is_due) && self.advance()? {}
            self.instant = at.max(self.instant);
            return Ok(());
        }

        let earliest = self.driver.now() + GAP;
        let planned = earliest.max(self.instant + after);
        let mut at = planned;
        for next in self.choices().iter().filter(|next| next.due <= planned + GAP) {
            match next.action {
                Scheduled::Arrives(name)
                    if self.lateness.is_some()
                        && !self.is_ignored(name, position)
                        && !self.is_paused_by(index, name.to) =>
                {
                    self.hold(name)?
                }
                Scheduled::Arrives(_) => {}
                // An overdue event happens in this instant, so the fault cannot wait for the next.
                _ if self.lateness.is_some() && !is_end && next.due <= self.driver.now() => at = self.driver.now(),
                _ => {
                    let just_before = Instant::from_micros(next.due.as_micros().saturating_sub(GAP.as_micros()));
                    at = at.min(earliest.max(just_before));
                }
            }
        }

        if !is_end {
            return self.begin(position, index, at);
        }
        self.plan.instants[position] = Some(at);
        self.end(index, at);
        Err(Stop::Amended)
    }

    fn is_paused_by(&self, index: usize, node: NodeId) -> bool {
        matches!(self.plan.faults[index], Fault::Pause { node: paused, .. } if paused == node)
    }

    fn next_instant(&self) -> Option<Instant> {
        match self.driver.next() {
            Next::Act(act) => Some(act.at),
            Next::Fault { at, .. } => Some(at),
            Next::End(_) => None,
        }
    }

    fn begin(&mut self, position: usize, index: usize, at: Instant) -> Result<(), Stop> {
        let fault = &self.plan.faults[index];
        // Something else happens at this very instant, so only an anchor can put the fault before the node's next event.
        // A crash at the instant itself would also lose the requests that have just arrived from its node.
        let is_crash = matches!(fault, Fault::Crash { .. } | Fault::PowerLoss { .. });
        let point = match self.driver.next() {
            Next::Act(act)
                if (act.at < at || is_crash) && Some(act.node) == fault.node() && act.at <= self.driver.now() =>
            {
                act.anchor.map_or(InjectionPoint::At(act.at), InjectionPoint::Before)
            }
            _ => InjectionPoint::At(at),
        };

        self.plan.faults[index] = fault.at_point(point).ok_or(Stop::Failed)?;
        let at = if let InjectionPoint::At(at) = point { at } else { self.driver.now() };
        self.plan.instants[position] = Some(at);
        Err(Stop::Amended)
    }

    fn end(&mut self, index: usize, at: Instant) {
        let injected = self.log.began.iter().find(|(other, _)| *other == index).map(|(_, at)| *at);
        let began = match self.plan.faults[index] {
            Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } => {
                // The checker lets a downtime exceed its limit by the latency around it.
                let at = injected.zip(self.assumptions.downtime_max).map_or(at, |(crash, most)| at.min(crash + most));
                return self.plan.faults.push(Fault::Restart { node, injection_point: InjectionPoint::At(at) });
            }
            Fault::Delay { message, .. } | Fault::Duplicate { message, .. } => {
                let sent = self.log.trace.messages.iter().find(|sent| sent.name == message);
                sent.map(|sent| sent.due + self.delay_of(message))
            }
            _ => injected,
        };

        set_length(&mut self.plan.faults[index], at.since(began.unwrap_or(at)).max(GAP));
    }

    /// The delays of a message whose lengths are chosen already. A further delay or a duplicate is timed from their end.
    fn delay_of(&self, name: MessageName) -> Span {
        let chosen = self.plan.faults.iter().filter_map(|fault| match *fault {
            Fault::Delay { message, by } if message == name && by != OPEN => Some(by),
            _ => None,
        });
        chosen.fold(Span::ZERO, |sum, by| sum + by)
    }

    fn end_open_faults(&mut self) {
        let mut at = self.driver.now();
        for index in 0..self.plan.faults.len() {
            if is_open(&self.plan.faults[index]) {
                at = at + GAP;
                self.end(index, at);
            }
        }
    }
}

impl Recorder for Log {
    fn message(&mut self, _index: MessageIndex, message: Message) {
        self.trace.messages.push(message);
    }

    fn local(&mut self, _index: LocalIndex, local: Local) {
        self.trace.locals.push(local);
    }

    fn injected(&mut self, fault: FaultIndex) {
        self.began.push((fault.into(), self.now));
    }

    fn step(&mut self, Step { at, node, kind }: Step, _nodes: &[Arc<dyn Node>]) {
        self.now = at;
        let event = match kind {
            StepKind::Deliver(index) | StepKind::Lose(index, _) => Scheduled::Arrives(self.trace.message(index).name),
            StepKind::Fire(index) => {
                let name = self.trace.local(index).name;
                Scheduled::Fires { node, kind: name.kind, subject: name.subject }
            }
            StepKind::Write(index) => return self.unsynced.push(self.trace.local(index).name),
            StepKind::Durable(index) => {
                let last = self.trace.local(index).name;
                self.unsynced.retain(|record| record.node != node || record.ordinal > last.ordinal);
                Scheduled::Syncs(node)
            }
            StepKind::Disconnected(peer) => Scheduled::Disconnects { node, peer },
            StepKind::Start => {
                self.unsynced.retain(|record| record.node != node);
                return self.started.push(node);
            }
            StepKind::Inject(index) => return self.began.push((index.into(), at)),
            _ => return,
        };

        self.unmatched.push((event, at));
    }
}
