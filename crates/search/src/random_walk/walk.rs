//! A run as a sequence of steps. Each is identified by its cause, so it can be replayed after earlier steps are removed
//! or changed.

use super::step::{Cause, Extent, Step};
use crate::watch::{Record, Tape, Watch};
use faultline_check::Property;
use faultline_check::state_space::Ordered;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::MessageName;
use faultline_sim::schedule::{Schedule, pace};
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{MessageIndex, NodeId};
use faultline_sim::world::{Action, World};
use std::ops::Range;

/// The origin of a message.
#[derive(Clone, Copy)]
struct Origin {
    /// The number of the step that sent it.
    by: u32,
    /// Whether it is a response.
    is_response: bool,
}

pub(super) struct Walk {
    pub world: World,
    /// Maps actions to instants, `pace` apart.
    schedule: Schedule,
    pace: Span,
    record: Record,
    watch: Watch,
    /// The indices of the violated properties.
    pub violated: Vec<usize>,
    pub steps: Vec<Step>,
    /// The number of steps that count: a timeout that writes to disk, an operation, a power loss, a request with its
    /// response, a late response. A timer that only sends belongs to its request, an fsync to its write, and a client's
    /// response to its command.
    pub length: u32,
    /// By message.
    origins: Vec<Origin>,
    /// The interleaving so far, as links name it.
    pub order: Vec<Ordered>,
    /// The number of actions in `order`, and of instants used by faults since the last action.
    actions: usize,
    in_gap: u64,
}

impl Walk {
    pub fn new(topology: &Topology, seed: u64, properties: &[&'static Property]) -> Walk {
        let mut walk = Walk {
            world: World::new(topology, seed),
            schedule: Schedule { from: None, actions: [].into() },
            pace: pace(topology),
            record: Record::default(),
            watch: Watch::new(properties),
            violated: Vec::new(),
            steps: Vec::new(),
            length: 0,
            origins: Vec::new(),
            order: Vec::new(),
            actions: 0,
            in_gap: 0,
        };

        walk.start();
        walk.note_origins(0, None);
        walk
    }

    pub fn has_violation(&self) -> bool {
        !self.violated.is_empty()
    }

    /// The number of events; at least 1, so that an empty walk still uses up budget.
    pub fn events(&self) -> u64 {
        self.order.len().max(1) as u64
    }

    /// Replays these steps, skipping disabled ones, until a property is violated.
    pub fn follow(&mut self, steps: &[Step]) {
        for step in steps {
            self.take(step.clone());
        }
    }

    /// Takes a step if it is enabled and no property is violated yet. Returns the messages sent.
    pub fn take(&mut self, mut step: Step) -> Option<Range<MessageIndex>> {
        let first = self.record.messages();
        if self.has_violation() {
            return None;
        }

        let mut requester = None;
        let has_happened = match &mut step.cause {
            Cause::Requested { node, key, arguments } => self.request(*node, key, arguments),
            Cause::Fires { node, kind, subject } => self.act(Action::Fire { node: *node, kind, subject: *subject }),
            Cause::Syncs(node) => self.act(Action::Sync(*node)),
            Cause::LosesPower(node) => self.lose_power(*node),
            Cause::Arrives { by, name } => {
                let message = self.closest_match(*by, *name)?;
                let origin = self.origins[message as usize];
                *by = origin.by;
                *name = self.record.message(message);
                requester = Some(name.from).filter(|_| !origin.is_response);
                self.act(Action::Deliver(message))
            }
        };
        if !has_happened {
            return None;
        }

        let node = step.cause.node();
        let writes = self.world.is_syncing(node);
        self.length += u32::from(match step.cause {
            Cause::Fires { .. } => writes,
            Cause::Syncs(_) => false,
            Cause::Arrives { .. } => self.world.has_written(node) || self.record.messages() > first,
            _ => true,
        });

        if step.extent > Extent::Begun || !writes {
            self.end_fsyncs(node);
            step.extent = step.extent.max(Extent::Durable);
        }

        self.note_origins(step.number, requester);
        if step.extent == Extent::Answered
            && !requester.is_some_and(|requester| self.deliver_response(requester, first))
        {
            step.extent = Extent::Durable;
        }
        self.note_origins(step.number, None);

        self.steps.push(step);
        Some(first..self.record.messages())
    }

    /// The messages in flight.
    pub fn in_flight(&self) -> impl Iterator<Item = MessageIndex> {
        (0..self.record.messages()).filter(|message| self.world.message_in_flight(*message).is_some())
    }

    /// The cause that delivers a message; `None` if it is not in flight.
    pub fn arrival(&self, message: MessageIndex) -> Option<Cause> {
        let name = self.world.message_in_flight(message)?;
        Some(Cause::Arrives { by: self.origins[message as usize].by, name })
    }

    pub fn is_response(&self, message: MessageIndex) -> bool {
        self.origins[message as usize].is_response
    }

    /// The closest in-flight match between the same two nodes: same kind or same sending step, preferably both, then
    /// the newest.
    fn closest_match(&self, by: u32, name: MessageName) -> Option<MessageIndex> {
        let similarity = |message: MessageIndex| {
            let other = Some(self.record.message(message)).filter(|it| (it.from, it.to) == (name.from, name.to))?;
            let has_kind = other.kind == name.kind;
            let has_step = self.origins[message as usize].by == by;
            let is_similar = (has_kind || has_step) && self.world.message_in_flight(message).is_some();
            is_similar.then_some((has_kind, has_step, other.subject == name.subject, other == name, message))
        };
        (0..self.record.messages()).filter_map(similarity).max().map(|(.., message)| message)
    }

    /// Attributes new messages to step `by`. Those sent to `requester` are responses.
    fn note_origins(&mut self, by: u32, requester: Option<NodeId>) {
        for message in self.origins.len() as MessageIndex..self.record.messages() {
            self.origins.push(Origin { by, is_response: Some(self.record.message(message).to) == requester });
        }
    }

    /// Delivers the first response from index `first` on. Returns whether there was one.
    fn deliver_response(&mut self, requester: NodeId, first: MessageIndex) -> bool {
        let response = (first..self.record.messages()).find(|message| self.is_response(*message));
        let is_delivered =
            !self.has_violation() && response.is_some_and(|response| self.act(Action::Deliver(response)));
        if is_delivered {
            self.end_fsyncs(requester);
        }
        is_delivered
    }

    fn end_fsyncs(&mut self, node: NodeId) {
        while self.world.is_syncing(node) && !self.has_violation() && self.act(Action::Sync(node)) {}
    }

    fn act(&mut self, action: Action) -> bool {
        faultline_meter::count(1);
        let named = self.world.name_in_order(action);
        self.world.pass_until(self.schedule.instant(self.actions, self.pace));
        let mut tape = Tape { record: &mut self.record, watch: &mut self.watch, broken: &mut self.violated };
        let has_happened = self.world.apply_now(action, &mut tape);
        if has_happened && let Some(named) = named {
            self.order.push(Ordered::Action(named));
            self.actions += 1;
            self.in_gap = 0;
        }
        has_happened
    }

    /// The next instant for a fault: after the last action, and before another.
    fn next_in_gap(&mut self) -> Instant {
        let at = self.schedule.gap(self.actions, self.pace) + Span::micros(self.in_gap);
        self.in_gap += 1;
        self.world.pass_until(at);
        at
    }

    fn request(&mut self, node: NodeId, key: &'static str, arguments: &[u32]) -> bool {
        let point = InjectionPoint::At(self.next_in_gap());
        let mut tape = Tape { record: &mut self.record, watch: &mut self.watch, broken: &mut self.violated };
        let has_happened = self.world.inject_custom_now(node, key, arguments, &mut tape);
        if has_happened {
            let arguments = arguments.to_vec();
            self.order.push(Ordered::Fault(Fault::CustomFault { node, injection_point: point, key, arguments }));
        }
        has_happened
    }

    fn lose_power(&mut self, node: NodeId) -> bool {
        let at = self.next_in_gap();
        let mut tape = Tape { record: &mut self.record, watch: &mut self.watch, broken: &mut self.violated };
        self.world.crash_now(node, Some(0), &mut tape);

        let after = self.next_in_gap();
        let mut tape = Tape { record: &mut self.record, watch: &mut self.watch, broken: &mut self.violated };
        self.world.restart_now(node, &mut tape);

        self.order.push(Ordered::Fault(Fault::PowerLoss { node, injection_point: InjectionPoint::At(at), kept: 0 }));
        self.order.push(Ordered::Fault(Fault::Restart { node, injection_point: InjectionPoint::At(after) }));
        self.start();
        true
    }

    /// Runs all pending node starts.
    fn start(&mut self) {
        let mut tape = Tape { record: &mut self.record, watch: &mut self.watch, broken: &mut self.violated };
        let starts = |action: &Action| matches!(action, Action::Start(_));
        while let Some(action) = self.world.enabled().into_iter().find(starts) {
            self.world.apply_now(action, &mut tape);
        }
    }
}
