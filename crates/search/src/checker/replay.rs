//! From a path of the model checker to an ordinary timed run.
//!
//! The path becomes a [`Script`] of named events, with a time for the end of each fault. A timed run then follows the
//! script. Whenever it is about to deviate, a fault is added or adjusted, and the run starts again.

use super::change::StateChange;
use super::model::{Model, Ordinals};
use super::moves::{Action, Deadline, Hold, InFlight, Injection, Move};
use super::state::State;
use super::steering::steered;
use super::tables::{Output, Picks, ReactionId};
use super::timing::Key;
use super::ttl;
use crate::counterexample::{Found, Trial};
use crate::downtime::DowntimeLimit;
use crate::fault_injection::SearchParameters;
use faultline_check::Property;
use faultline_protocol::Assumptions;
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::breach;
use faultline_scenario::durations::Durations;
use faultline_scenario::window::plain;
use faultline_sim::choice::{ChoiceKind, LATE_START, Tally, USUAL_LATENESS};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, LocalName, MessageName};
use faultline_sim::node::Node;
use faultline_sim::payload::Payload;
use faultline_sim::role::Effect;
use faultline_sim::schedule::Scheduled;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use std::sync::Arc;

/// A fault ends this far into the range of instants that the path allows, if the range is wide enough. In microseconds.
const SLACK_MICROS: i64 = 400_000;

/// How far ahead a [`Key::Marker`] is set, in microseconds: beyond any run.
const MARKER_MICROS: i64 = 1 << 55;

/// How a path violates its property.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    Violation,
    DeadEnd,
    Cycle,
}

#[derive(Clone, Default)]
pub(super) struct Script {
    pub cues: Vec<Cue>,
    pub faults: Vec<Fault>,
    /// The messages that were in flight when the path ended. Any other that has no cue has no effect.
    pub undelivered: Vec<MessageName>,
    /// Each power loss of a node that syncs in the background, with how many of its records survive, synced or not.
    pub surviving: Vec<(usize, u16)>,
    /// What the delivered messages carry.
    pub payloads: Vec<(MessageName, Arc<dyn Payload>)>,
    /// The nodes when the path ends.
    pub nodes: Vec<Arc<dyn Node>>,
}

/// Faults are named by their index in the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cue {
    Event(Scheduled),
    /// The node starts or restarts, which the driver does not schedule like other events.
    Start(NodeId),
    /// The message runs into a partition, and waits on its connection.
    Blocked(MessageName),
    /// The next event starts an instant, from which the ends of later faults are timed.
    Instant,
    /// A fault without an anchor starts, this long after the latest instant.
    Begin(usize, Span),
    End(usize, Span),
}

impl Cue {
    pub fn node(self) -> Option<NodeId> {
        let Cue::Event(event) = self else { return None };
        match event {
            Scheduled::Arrives(name) => Some(name.to),
            Scheduled::Fires { node, .. } | Scheduled::Syncs(node) | Scheduled::Disconnects { node, .. } => Some(node),
            Scheduled::Breaks { .. } => None,
        }
    }
}

/// Names the events and the faults of a path.
pub(super) fn script(model: &mut Model, initial: State, moves: &[Move]) -> Option<Script> {
    model.ordinals = Some(Ordinals::default());
    let script = ScriptWriter::new(model, initial).write(moves);
    model.ordinals = None;
    script
}

/// A shrunk timed run that violates the property as the script does, if one is found.
pub(super) fn counterexample(
    model: &Model,
    script: &Script,
    property: &'static Property,
    ending: Ending,
) -> Option<Found> {
    let space = &model.space;
    let scenario = &model.space.scenario;
    let topology = scenario.protocol.topology(&scenario.values);
    let aftermath = scenario.until + Durations::of(scenario).outlasting();
    let attempt = |script: &Script, is_strict: bool| {
        let lateness = is_strict.then_some(space.usual_burst);
        let (mut faults, end) = steered(scenario, &topology, script, lateness, &space.faults.assumptions)?;
        for fault in faults.iter_mut() {
            clamp(fault, &space.faults.assumptions);
        }
        let until = plain((end.since(Instant::START) + aftermath).times(if ending == Ending::Cycle { 2 } else { 1 }));
        let to = Some(Instant::START + scenario.until);
        let parameters = SearchParameters { to, ..SearchParameters::of(Scenario { until, ..scenario.clone() }) };
        let assumptions = space.faults.assumptions.clone();
        let trial = Trial::new(&parameters, topology.clone())
            .after_recovery(assumptions.stops)
            .restarting_within(DowntimeLimit::of(&assumptions));
        let is_inside = move |faults: &[Fault]| faults.iter().all(|fault| breach(&assumptions, fault).is_none());
        trial.content_with_never(ending == Ending::Cycle).allowing(is_inside).minimised(faults, property)
    };

    // The checker's drift covers both directions, but a timed run needs one.
    let mut slow = script.clone();
    for fault in &mut slow.faults {
        if let Fault::ClockRate { error_ppm, .. } = fault {
            *error_ppm = -*error_ppm;
        }
    }
    let scripts = [Some(script), Some(&slow).filter(|slow| slow.faults != script.faults)];

    // The faults alone often suffice, and give the simpler counterexample.
    [false, true]
        .into_iter()
        .find_map(|is_strict| scripts.iter().flatten().find_map(|script| attempt(script, is_strict)))
}

/// The checker lets a fault exceed its limit by the latency around it, which a timed run has by itself.
fn clamp(fault: &mut Fault, assumptions: &Assumptions) {
    if let Fault::Choose { pick, .. } = fault
        && pick.kind == ChoiceKind::TaskStart
    {
        pick.option = pick.option.min(assumptions.pause_max.unwrap_or(USUAL_LATENESS).min(USUAL_LATENESS).as_micros());
    }

    let (length, limit) = match fault {
        Fault::Pause { lasting, .. } => (lasting, assumptions.pause_max),
        Fault::Delay { by: length, .. }
        | Fault::Duplicate { after: length, .. }
        | Fault::Partition { lasting: Some(length), .. } => (length, assumptions.delay_max),
        _ => return,
    };
    *length = limit.map_or(*length, |limit| limit.min(*length));
}

/// Follows a path again, and names what happens on it.
struct ScriptWriter<'a> {
    model: &'a mut Model,
    state: State,
    script: Script,
    /// Each fault that has a duration, with its index in the script.
    holds: Vec<(Hold, usize)>,
    /// The same for the duplicates that arrive in the instant of their original.
    copies: Vec<(MessageName, usize)>,
    /// Each node that has stopped syncing, with how many records it had written by then.
    unsynced: Vec<(NodeId, u16)>,
    /// Where the latest action was interrupted.
    interrupted: Option<InjectionPoint>,
    picks: Picks,
    tally: Tally,
    /// The background tasks that have yet to start: each with its node, its deadline once that is set, and its fault's index.
    late_tasks: Vec<(NodeId, Option<Deadline>, usize)>,
}

impl<'a> ScriptWriter<'a> {
    fn new(model: &'a mut Model, state: State) -> ScriptWriter<'a> {
        ScriptWriter {
            model,
            state,
            script: Script::default(),
            holds: Vec::new(),
            copies: Vec::new(),
            unsynced: Vec::new(),
            interrupted: None,
            picks: Picks::default(),
            tally: Tally::default(),
            late_tasks: Vec::new(),
        }
    }

    fn write(mut self, moves: &[Move]) -> Option<Script> {
        // Each cue with a time, and the markers of the latest instant and of its own.
        let mut timed = Vec::new();
        let mut latest = 0;
        self.mark(latest);
        for (number, step) in (1..).zip(moves.iter().copied()) {
            let count = self.script.cues.len();
            let next = moves[number as usize..].iter().find(|it| !matches!(it, Move::StopSyncing(_) | Move::Choose(_)));
            if let Some(fault) = self.late_task_started_by(step) {
                self.script.cues.push(Cue::End(fault, Span::ZERO));
            } else if matches!((step, next), (Move::Reach(_) | Move::Lapse(..), Some(Move::Apply(..)))) {
                self.script.cues.push(Cue::Instant);
            }
            self.follow(step)?;

            match self.script.cues.get(count) {
                Some(Cue::Begin(..) | Cue::End(..)) => timed.push((count, latest, number)),
                Some(Cue::Instant) if timed.iter().all(|(_, from, to)| ![*from, *to].contains(&latest)) => {
                    self.state.timing.remove(Key::Marker(latest), &mut self.model.zones)
                }
                Some(Cue::Instant) => {}
                _ => continue,
            }
            latest = number;
            self.mark(latest);
        }

        // Fixing one distance narrows the zone, so the later ones stay consistent with it.
        let timing = &self.state.timing;
        let mut zone = self.model.zones.get(self.state.timing.zone).clone();
        for (cue, from, to) in timed {
            let from = timing.variable(Key::Marker(from))?;
            let to = timing.variable(Key::Marker(to))?;
            let (least, most) = zone.between(from, to);
            let micros = least + SLACK_MICROS.min((most - least) / 2);
            zone.fix(from, to, micros);
            if let Cue::Begin(_, after) | Cue::End(_, after) = &mut self.script.cues[cue] {
                *after = Span::micros(micros as u64);
            }
        }

        let undelivered = self.state.network.flights.iter().map(|flight| flight.name(&self.model.tables)).collect();
        let nodes = self.state.locals.iter().map(|local| self.model.tables.local(*local).local.node.clone()).collect();
        Some(Script { undelivered, nodes, ..self.script })
    }

    /// The index of its fault.
    fn late_task_started_by(&mut self, step: Move) -> Option<usize> {
        let Move::Reach(deadline) = step else { return None };
        let position = self.late_tasks.iter().rposition(|(_, own, _)| *own == Some(deadline))?;
        Some(self.late_tasks.remove(position).2)
    }

    /// Writes the options that a handler has taken.
    fn choose(&mut self, node: NodeId, reaction: ReactionId) {
        let tables = &self.model.tables;
        for point in &tables.reaction(reaction).choices {
            let pick = self.tally.count(node, point);
            if point.taken == 0 {
                continue;
            }
            if point.kind == ChoiceKind::TaskStart {
                self.late_tasks.push((node, None, self.script.faults.len()));
            }
            self.script.faults.push(Fault::Choose { node, pick });
        }

        // After a pause, the timers are set only when the node resumes.
        for output in &tables.reaction(reaction).outputs {
            if let Output::Set(timer, _) = *output
                && tables.timer(timer).kind() == LATE_START
                && let Some(task) =
                    self.late_tasks.iter_mut().find(|(own, deadline, _)| *own == node && deadline.is_none())
            {
                task.1 = Some(Deadline::Timer(node, timer));
            }
        }
    }

    fn mark(&mut self, marker: u32) {
        self.state.timing.insert(Key::Marker(marker), (MARKER_MICROS, MARKER_MICROS), &mut self.model.zones);
    }

    fn follow(&mut self, step: Move) -> Option<()> {
        self.note_lost_writes(step);
        self.cue(step)?;
        let timing = self.state.timing.clone();
        let mut change = StateChange::new(&mut self.state, self.model);
        change.picks = self.picks;
        change.apply(step)?;
        self.picks = change.picks;
        let outcome = change.outcome;
        self.holds.extend(outcome.hold.map(|hold| (hold, self.script.faults.len() - 1)));

        if let Some(Hold::Down(node)) = outcome.hold {
            self.late_tasks.retain(|(own, ..)| *own != node);
        }
        if let Some(reaction) = outcome.reaction {
            self.choose(self.model.tables.local(self.model.tables.reaction(reaction).next).me, reaction);
        }

        self.interrupted = None;
        let node = match step {
            Move::Apply(action, _) => action.node(),
            Move::Inject(Injection::Custom(index, _)) => Some(self.model.space.custom_faults[usize::from(index)].node),
            _ => None,
        };
        if let (Some(node), Some(reaction)) = (node, outcome.reaction) {
            let reaction = self.model.tables.reaction(reaction);
            self.script.cues.extend((0..reaction.syncs).map(|_| Cue::Event(Scheduled::Syncs(node))));
            let effect = reaction.interrupted.as_ref().zip(self.model.ordinals.as_mut());
            self.interrupted = effect.and_then(|(effect, ordinals)| {
                if let Some(anchor) = anchor(node, effect, ordinals) {
                    return Some(InjectionPoint::Before(anchor));
                }

                // Setting a timer has no name, but the send before it has.
                let sent = |it: &Output| if let Output::Send(message) = it { Some(*message) } else { None };
                let last = self.model.tables.message(reaction.outputs.iter().rev().find_map(sent)?);
                Some(InjectionPoint::After(Anchor::Sends(MessageName {
                    from: node,
                    to: last.to,
                    kind: last.payload.kind(),
                    subject: last.payload.subject(),
                    ordinal: u32::from(*ordinals.count(node, Some(last.to), &*last.payload)),
                })))
            });
        }

        // A new connection timeout means that a message has run into a partition.
        for (_, deadline) in self.state.timing.deadlines().filter(|(_, deadline)| !timing.has(*deadline)) {
            let Deadline::Break { from, to } = deadline else { continue };
            let mut flights = self.state.network.flights.iter();
            let blocked = flights.find(|it| it.is_connected && !it.has_arrived && (it.from, it.to) == (from, to));
            self.script.cues.extend(blocked.map(|flight| Cue::Blocked(flight.name(&self.model.tables))));
        }
        Some(())
    }

    fn note_lost_writes(&mut self, step: Move) {
        let (Move::StopSyncing(node) | Move::Inject(Injection::PowerLoss(node, _))) = step else { return };
        if !self.model.space.topology.nodes[node.index()].node.syncs_in_background() {
            return;
        }

        let written = self.model.ordinals.as_ref().map_or(0, |ordinals| ordinals.records(node));
        match (step, self.unsynced.iter().position(|(other, _)| *other == node)) {
            (Move::StopSyncing(_), _) => self.unsynced.push((node, written)),
            (_, known) => {
                let surviving = known.map_or(written, |index| self.unsynced.remove(index).1);
                self.script.surviving.push((self.script.faults.len(), surviving));
            }
        }
    }

    /// Adds the cues and the fault of a move that is about to be made.
    fn cue(&mut self, step: Move) -> Option<()> {
        let Model { space, tables, .. } = &*self.model;
        let state = &self.state;
        let Script { cues, faults, payloads, .. } = &mut self.script;
        let name = |message: InFlight| state.network.flight(message).name(tables);
        let arrives = |message| Cue::Event(Scheduled::Arrives(name(message)));

        match step {
            Move::Choose(_)
            | Move::Reach(_)
            | Move::Miss(_)
            | Move::Lapse(..)
            | Move::Stop(_)
            | Move::StopSyncing(_) => {}
            Move::Apply(Action::Arrive(_) | Action::Expire(Deadline::Ttl(..)), _) => {}
            Move::Apply(Action::Start(node), _) => cues.push(Cue::Start(node)),
            Move::Wait(_) => {
                let doomed = state.network.in_flight().filter(|(_, flight)| state.is_doomed(space, flight));
                cues.extend(doomed.map(|(message, _)| arrives(message)));
            }
            Move::Lose(message) | Move::Apply(Action::Deliver(message), _) => {
                let is_copy = cues.contains(&arrives(message));
                let ended = self.copies.iter().filter(|(copied, _)| is_copy && *copied == name(message));
                cues.extend(ended.map(|(_, index)| Cue::End(*index, Span::ZERO)));
                cues.push(arrives(message));
                payloads.push((name(message), tables.message(state.network.flight(message).message).payload.clone()));
            }
            Move::Apply(Action::Sync(node), _) => cues.push(Cue::Event(Scheduled::Syncs(node))),
            Move::Apply(Action::Notice { node, peer } | Action::Expire(Deadline::Disconnect { node, peer }), _) => {
                cues.push(Cue::Event(Scheduled::Disconnects { node, peer }))
            }
            Move::Apply(Action::Expire(Deadline::Timer(node, timer)), _) => {
                let kind = tables.timer(timer).kind();
                let subject = tables.timer(timer).subject();
                cues.push(Cue::Event(Scheduled::Fires { node, kind, subject }));
            }
            Move::Apply(Action::Expire(Deadline::Sweep(node)), _) => {
                let timer = ttl::watcher(&*tables.local(state.locals[node.index()]).local.node);
                cues.extend(
                    timer.map(|it| Cue::Event(Scheduled::Fires { node, kind: it.kind(), subject: it.subject() })),
                );
            }
            Move::Apply(Action::Expire(Deadline::Break { from, to }), _) => {
                cues.push(Cue::Event(Scheduled::Breaks { one: from.min(to), other: from.max(to) }))
            }
            Move::Inject(injection) => {
                let fault = injection.fault(space, name);
                let anchored = self.interrupted.and_then(|point| fault.at_point(point));
                if anchored.is_none() && fault.injection_point().is_some() && !matches!(injection, Injection::Drift(_))
                {
                    cues.push(Cue::Begin(faults.len(), Span::ZERO));
                }
                if let Injection::Duplicate { message, is_late: false } = injection {
                    self.copies.push((name(message), faults.len()));
                }
                faults.push(anchored.unwrap_or(fault));
            }
            Move::Recover(hold) => {
                cues.push(Cue::End(self.holds.iter().rfind(|(other, _)| *other == hold)?.1, Span::ZERO))
            }
        }
        Some(())
    }
}

/// The name that a node's next send or write will have.
fn anchor(node: NodeId, effect: &Effect, ordinals: &mut Ordinals) -> Option<Anchor> {
    let (to, payload) = match effect {
        Effect::Send { to, payload, .. } => (Some(*to), payload),
        Effect::Write { record } => (None, record),
        _ => return None,
    };

    let kind = payload.kind();
    let subject = payload.subject();
    let ordinal = u32::from(*ordinals.count(node, to, &**payload)) + 1;
    Some(match to {
        Some(to) => Anchor::Sends(MessageName { to, kind, subject, from: node, ordinal }),
        None => Anchor::Writes(LocalName { node, kind, subject, ordinal }),
    })
}
