//! Steering of a timed run into a given interleaving. Each datagram is held until its turn at the receiver, and each
//! fault is injected in its turn. Timers and disks keep their own timing, so steering can fail: the caller must replay
//! the result.

use faultline_check::state_space::{Ordered, apart};
use faultline_scenario::Scenario;
use faultline_sim::driver::{Driver, Limits, Next};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, MessageName};
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::schedule::Scheduled;
use faultline_sim::time::{Instant, Span, TICK};
use faultline_sim::topology::Topology;
use faultline_sim::trace::{FaultIndex, Local, LocalIndex, Message, MessageIndex, NodeId, Step, StepKind, Trace};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// Steering gives up after this many driver actions.
const ACTIONS_MAX: u32 = 100_000;

/// A node's next step in the interleaving.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Task {
    Action(Scheduled),
    /// Inject the fault with this index. A partition waits until every node has reached it.
    Fault(usize),
    /// End the fault with this index.
    End(usize),
}

/// A held datagram.
struct Held {
    /// The driver's indices of the faults that delay and duplicate it.
    by: FaultIndex,
    duplicated: Option<FaultIndex>,
    /// When it would have arrived.
    normal_arrival: Instant,
    /// When it and its duplicate, if any, were released.
    released: Vec<Instant>,
}

/// Each node's remaining tasks, in order.
struct Plan {
    nodes: Vec<VecDeque<Task>>,
    /// How often each message has arrived in its turn.
    arrived: BTreeMap<MessageName, usize>,
    /// The messages and timers that steps refer to.
    names: Trace,
}

/// A run that is being steered.
struct Steering {
    driver: Driver,
    plan: Plan,
    /// The interleaving's faults, and the driver's index of each once it is added.
    faults: Vec<Fault>,
    driver_indices: Vec<Option<FaultIndex>>,
    held: BTreeMap<MessageName, Held>,
    /// Longer than the run.
    forever: Span,
}

/// Faults that reproduce the interleaving; `None` if steering fails.
pub(super) fn steered(scenario: &Scenario, topology: &Topology, order: &[Ordered]) -> Option<Vec<Fault>> {
    let mut steering = Steering::new(scenario, topology, order);
    for _ in 0..ACTIONS_MAX {
        if steering.plan.is_done() {
            return Some(steering.faults());
        }
        steering.release_next();
        if !steering.advance() {
            break;
        }
    }
    steering.plan.is_done().then(|| steering.faults())
}

impl Steering {
    fn new(scenario: &Scenario, topology: &Topology, order: &[Ordered]) -> Steering {
        let forever = scenario.until + Span::seconds(1);
        let (mut faults, _) = apart(order);
        for fault in &mut faults {
            match fault {
                Fault::Duplicate { after: lasting, .. } | Fault::Pause { lasting, .. } => *lasting = forever,
                Fault::Partition { lasting, .. } => *lasting = None,
                _ => {}
            }
        }

        // Faults tied to an event or a message trigger by themselves.
        let is_self_triggering = |fault: &Fault| !matches!(fault.injection_point(), Some(InjectionPoint::At(_)));
        let mut indices = 0..;
        let driver_indices =
            faults.iter().map(|fault| is_self_triggering(fault).then(|| indices.next().unwrap_or(0))).collect();
        let named: Vec<Fault> = faults.iter().filter(|fault| is_self_triggering(fault)).cloned().collect();

        let until = Instant::START + scenario.until;
        Steering {
            driver: Driver::new(topology, scenario.seed, &named, until, Limits::default()),
            plan: Plan::new(order, &faults, topology.nodes.len()),
            faults,
            driver_indices,
            held: BTreeMap::new(),
            forever,
        }
    }

    /// Releases each node's next message, or injects or ends its next fault.
    fn release_next(&mut self) {
        let at = self.driver.now() + TICK;
        for node in 0..self.plan.nodes.len() {
            match self.plan.nodes[node].front().copied() {
                Some(Task::Action(Scheduled::Arrives(message))) => self.release(message, at),
                Some(Task::Fault(point)) if self.plan.all_reached(Task::Fault(point), &self.faults[point]) => {
                    self.plan.pass(Task::Fault(point));
                    if self.driver_indices[point].is_none() {
                        let fault = &self.faults[point];
                        // A message fault keeps its own trigger.
                        let fault = fault.at_point(InjectionPoint::At(at)).unwrap_or_else(|| fault.clone());
                        self.driver_indices[point] = Some(self.driver.add(fault));
                    }
                }
                // A fault cannot end before it has triggered.
                Some(Task::End(point))
                    if self.plan.all_reached(Task::End(point), &self.faults[point])
                        && self.driver_indices[point].is_some_and(|fault| self.driver.conclude(fault, at)) =>
                {
                    self.plan.pass(Task::End(point));
                }
                _ => {}
            }
        }
    }

    fn release(&mut self, message: MessageName, at: Instant) {
        let Some(held) = self.held.get_mut(&message) else { return };
        let deliveries = held.released.len();
        if self.plan.arrived.get(&message).copied().unwrap_or(0) < deliveries {
            return;
        }

        let fault = if deliveries == 0 { Some(held.by) } else { held.duplicated };
        let at = held.normal_arrival.max(at);
        if fault.is_some_and(|fault| self.driver.conclude(fault, at)) {
            held.released.push(at);
        }
    }

    /// Advances the driver by one action, holding any datagram that it sends. Returns whether the run continues.
    fn advance(&mut self) -> bool {
        let mut sent = None;
        if let Next::Act(act) = self.driver.next()
            && let Some(Anchor::Sends(message)) = act.anchor
            && !act.connected
            && !self.faults.contains(&Fault::Drop { message })
        {
            sent = Some((message, self.driver.add(Fault::Delay { message, by: self.forever })));
        }

        let ending = self.driver.advance(&mut self.plan);
        if let Some((message, by)) = sent
            && let Some(due) = self.driver.world().due_of(&message)
        {
            let normal_arrival = Instant::START + (due.since(Instant::START) - self.forever);
            let duplicates =
                |fault: &Fault| matches!(fault, Fault::Duplicate { message: other, .. } if *other == message);
            let duplicated = self.faults.iter().position(duplicates).and_then(|point| self.driver_indices[point]);
            self.held.insert(message, Held { by, duplicated, normal_arrival, released: Vec::new() });
        }
        ending.is_none()
    }

    /// The added delays, then the interleaving's faults, so that shrinking removes delays first.
    fn faults(self) -> Vec<Fault> {
        let end = self.driver.now();
        let added = self.driver_indices.iter().flatten();
        let mut faults: Vec<Fault> = added.map(|index| self.driver.faults()[usize::from(*index)].clone()).collect();

        let mut delays = Vec::new();
        for (message, Held { normal_arrival, released, .. }) in self.held {
            // A message that was never released is delayed past the end.
            let by = released.first().map_or(end.since(normal_arrival) + TICK, |at| at.since(normal_arrival));
            if by > Span::ZERO {
                delays.push(Fault::Delay { message, by });
            }
            for fault in &mut faults {
                if let Fault::Duplicate { message: duplicated, after } = fault
                    && *duplicated == message
                {
                    *after = released.get(1).map_or(TICK, |at| at.since(released[0]));
                }
            }
        }

        delays.extend(faults);
        delays
    }
}

impl Plan {
    fn new(order: &[Ordered], faults: &[Fault], nodes: usize) -> Plan {
        let mut plan = Plan { nodes: vec![VecDeque::new(); nodes], arrived: BTreeMap::new(), names: Trace::default() };
        let mut fault_count = 0;
        for step in order {
            match step {
                Ordered::Action(action) => plan.nodes[node_of(action).index()].push_back(Task::Action(*action)),
                Ordered::Fault(fault) => {
                    if matches!(fault.injection_point(), Some(InjectionPoint::At(_))) {
                        plan.add(Task::Fault(fault_count), fault);
                    }
                    fault_count += 1;
                }
                Ordered::End(point) => plan.add(Task::End(*point), &faults[*point]),
            }
        }
        plan
    }

    /// A node fault waits for that node; a network fault waits for all nodes.
    fn add(&mut self, task: Task, fault: &Fault) {
        match fault.node() {
            Some(node) => self.nodes[node.index()].push_back(task),
            None => self.nodes.iter_mut().for_each(|tasks| tasks.push_back(task)),
        }
    }

    fn all_reached(&self, task: Task, fault: &Fault) -> bool {
        fault.node().is_some() || self.nodes.iter().all(|tasks| tasks.front() == Some(&task))
    }

    fn pass(&mut self, task: Task) {
        for tasks in &mut self.nodes {
            if tasks.front() == Some(&task) {
                tasks.pop_front();
            }
        }
    }

    fn is_done(&self) -> bool {
        self.nodes.iter().all(VecDeque::is_empty)
    }
}

fn node_of(action: &Scheduled) -> NodeId {
    match action {
        Scheduled::Arrives(name) => name.to,
        Scheduled::Fires { node, .. } | Scheduled::Syncs(node) | Scheduled::Disconnects { node, .. } => *node,
        Scheduled::Breaks { one, .. } => *one,
    }
}

impl Recorder for Plan {
    fn message(&mut self, _index: MessageIndex, message: Message) {
        self.names.messages.push(message);
    }

    fn local(&mut self, _index: LocalIndex, local: Local) {
        self.names.locals.push(local);
    }

    /// Completes a node's next task when it happens.
    fn step(&mut self, step: Step, _nodes: &[Arc<dyn Node>]) {
        let tasks = &mut self.nodes[step.node.index()];
        let Some(Task::Action(next)) = tasks.front() else { return };
        let done = match (next, step.kind) {
            (Scheduled::Arrives(name), StepKind::Deliver(index) | StepKind::Lose(index, _)) => {
                self.names.message(index).name == *name
            }
            (Scheduled::Fires { kind, subject, .. }, StepKind::Fire(index)) => {
                let name = self.names.local(index).name;
                (name.kind, name.subject) == (*kind, *subject)
            }
            (Scheduled::Syncs(_), StepKind::Durable(_)) => true,
            (Scheduled::Disconnects { peer, .. }, StepKind::Disconnected(gone)) => *peer == gone,
            _ => false,
        };

        if done {
            if let Scheduled::Arrives(name) = next {
                *self.arrived.entry(*name).or_default() += 1;
            }
            tasks.pop_front();
        }
    }
}
