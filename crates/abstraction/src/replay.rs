//! From a path of the abstraction to the faults of a timed run.
//!
//! Only the order of each node's own events matters, so every event happens as early as it can. A message that would come too
//! early is delayed, and a node whose timer would fire too early is paused. The caller checks the result and shrinks it.

use crate::clocks::is_deadline;
use crate::local::{Input, Local, LocalId, Locals};
use crate::message::{Calls, MessageId};
use crate::obstacle::{line_of, line_of_request};
use crate::prover::Suspect;
use crate::space::Step;
use faultline_lang::{Packed, Timer, TimerKind, TurnReport, Wait};
use faultline_sim::choice::{ChoiceKind, ChoicePoint, Tally};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, MessageName};
use faultline_sim::payload::Subject;
use faultline_sim::rules::BACKGROUND_FSYNC;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;

/// The least time between two events of a node.
const GAP: Span = Span::micros(20);

struct Flight {
    /// `None` once it can have no effect.
    message: Option<MessageId>,
    name: MessageName,
    sent: Instant,
    arrives: Instant,
    deliveries: u8,
    is_connected: bool,
}

struct Node {
    local: LocalId,
    /// Its latest event.
    acted: Option<Instant>,
    synced: Instant,
    crashed: Instant,
    timers: Vec<(Timer, Instant)>,
    /// The latest message that it has sent, while it is stopped in the middle of an event.
    stopped_after: Option<usize>,
    /// Its background tasks that have yet to start, each with when it was created and the index of its fault.
    late_tasks: Vec<(Timer, Instant, usize)>,
    /// If it syncs in the background: its latest durable fields, and when it wrote those that have reached its disk.
    written: Option<Packed>,
    kept_writes: Vec<Instant>,
}

struct Schedule<'a> {
    locals: &'a mut Locals,
    nodes: Vec<Node>,
    flights: Vec<Flight>,
    faults: Vec<Fault>,
    wait: Option<u16>,
    /// The line of the latest command that has added a TTL.
    ttl: Option<u16>,
    /// The line of the latest comparison with a clock reading.
    clock: Option<u16>,
    /// Those of the next event's guesses.
    outcomes: u32,
    tally: Tally,
}

pub fn suspect(locals: &mut Locals, steps: Vec<Step>, properties: u32) -> Suspect {
    let all = locals.design.nodes();
    let node = |node| Node {
        local: locals.initial(node),
        acted: None,
        synced: Instant::START,
        crashed: Instant::START,
        timers: Vec::new(),
        stopped_after: None,
        late_tasks: Vec::new(),
        written: None,
        kept_writes: Vec::new(),
    };
    let nodes = all.clone().map(node).collect();

    let mut schedule = Schedule {
        locals,
        nodes,
        flights: Vec::new(),
        faults: Vec::new(),
        wait: None,
        ttl: None,
        clock: None,
        outcomes: 0,
        tally: Tally::default(),
    };
    let mut line = 1;
    for step in without_unused_answers(steps) {
        let node = usize::from(step.node);
        let resumed = line_of(schedule.locals, (schedule.nodes[node].local, step.input));
        line = resumed.unwrap_or(schedule.locals.design.system.nodes[node].at.line);
        schedule.follow(step.node, step.input);
    }

    let end = schedule.latest();
    for node in all {
        schedule.hold_stage(node, end);
        schedule.hold_timers(node, end);
        schedule.start_tasks(node, None, end + GAP);
    }
    schedule.hold_messages(end);
    Suspect { properties, faults: schedule.faults, end, wait: schedule.wait, clock: schedule.clock, line }
}

fn without_unused_answers(mut steps: Vec<Step>) -> Vec<Step> {
    let mut used = Vec::new();
    steps.reverse();
    steps.retain(|step| {
        let is_needed = step.answer.is_none_or(|answer| used.contains(&answer));
        used.retain(|message| Some(*message) != step.answer);
        if let (Input::Deliver(message), true) = (step.input, is_needed) {
            used.push(message);
        }
        is_needed
    });
    steps.reverse();
    steps
}

impl Schedule<'_> {
    fn follow(&mut self, node: u8, input: Input) {
        let Node { local, acted, timers, .. } = &self.nodes[usize::from(node)];
        let ready = acted.map_or(Instant::START, |acted| acted + GAP + GAP);
        let id = NodeId(node);

        let at = match input {
            Input::Start if acted.is_none() => ready,
            Input::Start => self.inject(self.latest(), |injection_point| Fault::Restart { node: id, injection_point }),
            Input::Crash => self.crash(node),
            Input::Action(action) => {
                let actions = &self.locals.design.instance.actions;
                let key = actions.iter().find(|(own, _)| own.0 == action).map_or("", |(_, key)| *key);
                self.inject(ready, |injection_point| Fault::CustomFault {
                    node: id,
                    injection_point,
                    key,
                    arguments: Vec::new(),
                })
            }
            Input::Deliver(message) => self.deliver(message, ready).unwrap_or(ready),
            Input::Fire(timer) | Input::Expire(_, timer) => {
                let task = self.locals.states[*local].process.task_of(timer);
                let line = if let Input::Expire(..) = input { self.ttl } else { task.map(|task| task.line) };
                self.wait = line.filter(|line| *line > 0).or(self.wait);
                timers.iter().find(|(own, _)| *own == timer).map_or(ready, |(_, due)| ready.max(*due))
            }
            Input::Resend(timer) => self.reset_call(node, timer, ready),
            // It stays in flight, and so is delayed until the end.
            Input::Lose(message) if self.locals.messages[message].is_independent() => return,
            Input::Lose(message) => return self.lose(message),
            Input::Detach(statement) => return self.detach(node, statement),
            Input::Guess(outcomes) => return self.outcomes = outcomes,
            Input::ResetSession { client, index } => {
                let at = ready.max(self.latest());
                self.faults.push(Fault::session_reset(NodeId(client), id, at, index));
                at
            }
            Input::Disconnect(client) => return self.disconnect(node, client, ready),
            Input::SkipId | Input::Reroute(_) | Input::Abandon(_) | Input::Abort(_) | Input::Hold(_) => {
                return self.update(node, input);
            }
        };

        match input {
            Input::Fire(timer) => self.start_tasks(node, Some(timer), at),
            Input::Crash => self.start_tasks(node, None, at + GAP),
            _ => {}
        }
        self.hold_timers(node, at);
        self.act(node, input, at);
    }

    /// Writes the options that a handler has taken.
    fn choose(&mut self, node: u8, report: &TurnReport, at: Instant) {
        let mut starts = report.timers.iter().map(|(timer, _)| *timer).filter(|it| it.kind == TimerKind::Start);
        for point in &report.choices {
            let pick = self.tally.count(NodeId(node), point);
            if point.taken == 0 {
                continue;
            }
            if point.kind == ChoiceKind::TaskStart {
                let late = starts.next().map(|timer| (timer, at, self.faults.len()));
                self.nodes[usize::from(node)].late_tasks.extend(late);
            }
            self.faults.push(Fault::Choose { node: NodeId(node), pick });
        }
    }

    /// Lets the late task with this timer start, or else all of them.
    fn start_tasks(&mut self, node: u8, timer: Option<Timer>, at: Instant) {
        self.nodes[usize::from(node)].late_tasks.retain(|(own, created, fault)| {
            let starts = timer.is_none_or(|timer| timer == *own);
            if starts && let Fault::Choose { pick, .. } = &mut self.faults[*fault] {
                pick.option = at.since(*created).max(GAP).as_micros();
            }
            !starts
        });
    }

    fn inject(&mut self, at: Instant, fault: impl Fn(InjectionPoint) -> Fault) -> Instant {
        self.faults.push(fault(InjectionPoint::At(at)));
        at
    }

    fn crash(&mut self, node: u8) -> Instant {
        let at = self.latest();
        let stopped_after = &mut self.nodes[usize::from(node)].stopped_after;

        // A datagram outlasts its sender, whereas a connection must stay open until its message has arrived.
        let injection_point = match stopped_after.take_if(|flight| !self.flights[*flight].is_connected) {
            Some(flight) => InjectionPoint::After(Anchor::Sends(self.flights[flight].name)),
            None => InjectionPoint::At(at),
        };
        self.hold_stage(node, at + GAP);

        let Node { local, written, kept_writes, .. } = &mut self.nodes[usize::from(node)];
        let kept = kept_writes.drain(..).filter(|write| *write + BACKGROUND_FSYNC >= at).count() as u32;
        let loses_writes = written.take().is_some_and(|written| written != self.locals.states[*local].disk);
        let node = NodeId(node);
        self.faults.push(if loses_writes {
            Fault::PowerLoss { node, injection_point, kept }
        } else {
            Fault::Crash { node, injection_point }
        });
        at
    }

    /// Pauses a node that has stopped in the middle of an event.
    fn hold_stage(&mut self, node: u8, until: Instant) {
        let Some(flight) = self.nodes[usize::from(node)].stopped_after.take() else { return };
        let Flight { name, sent, .. } = self.flights[flight];
        let injection_point = InjectionPoint::After(Anchor::Sends(name));
        self.faults.push(Fault::Pause { node: NodeId(node), injection_point, lasting: until.since(sent) });
    }

    /// When everything so far has happened and could have arrived.
    fn latest(&self) -> Instant {
        let ends = self.nodes.iter().flat_map(|node| node.acted.into_iter().chain([node.synced]));
        ends.fold(Instant::START, Instant::max) + self.locals.design.topology.base_latency + GAP
    }

    fn deliver(&mut self, message: MessageId, ready: Instant) -> Option<Instant> {
        let copies = self.flights.iter_mut().filter(|flight| flight.message == Some(message));
        let flight = copies.min_by_key(|flight| flight.deliveries)?;
        let at = flight.arrives.max(ready);
        let wait = at.since(flight.arrives);

        // A request outlasts its receiver's crash only if its sender is paused before it leaves.
        let is_request = !self.locals.messages[message].is_response();
        let is_unsent = flight.is_connected && is_request && flight.sent < self.nodes[flight.name.to.index()].crashed;
        match flight.deliveries {
            0 if is_unsent => {
                let injection_point = InjectionPoint::Before(Anchor::Sends(flight.name));
                self.faults.push(Fault::Pause { node: flight.name.from, injection_point, lasting: wait });
            }
            0 if wait > Span::ZERO => self.faults.push(Fault::Delay { message: flight.name, by: wait }),
            1 => self.faults.push(Fault::Duplicate { message: flight.name, after: wait }),
            _ => {}
        }
        flight.arrives = at;
        flight.deliveries = flight.deliveries.saturating_add(1);
        Some(at)
    }

    /// A connection breaks if a partition outlasts its timeout.
    fn lose(&mut self, message: MessageId) {
        let Some(flight) = self.flights.iter_mut().find(|it| it.message == Some(message) && it.deliveries == 0) else {
            return;
        };
        let lasting = flight.arrives.since(flight.sent) + self.locals.design.topology.connection_timeout + GAP;
        let groups = vec![vec![flight.name.from], vec![flight.name.to]];

        self.faults.push(Fault::Partition { groups, one_way: false, at: flight.sent + GAP, lasting: Some(lasting) });
        flight.message = None;
    }

    /// A reset explains a broken connection, unless a crash or a partition already does.
    fn disconnect(&mut self, server: u8, client: u8, ready: Instant) {
        let is_explained = |fault: &Fault| match fault {
            Fault::Crash { node, .. } => node.0 == client,
            Fault::Partition { groups, .. } => groups.concat() == [NodeId(client), NodeId(server)],
            _ => false,
        };
        if !self.faults.iter().any(is_explained) {
            let at = ready.max(self.latest());
            self.faults.push(Fault::reset(NodeId(client), NodeId(server), at));
            self.hold_timers(server, at);
            self.nodes[usize::from(server)].acted = Some(at);
        }
        self.update(server, Input::Disconnect(client));
    }

    /// Resets the connection of a task's call, and has it resend. A request that has not arrived is delayed, to outlive it.
    fn reset_call(&mut self, client: u8, timer: Timer, ready: Instant) -> Instant {
        let task = self.locals.states[self.nodes[usize::from(client)].local].process.task_of(timer);
        let Some(&Wait::Response { from, .. }) = task.map(|task| &task.wait) else { return ready };
        let server = from.trailing_zeros() as usize;
        let at = self.nodes[server].acted.map_or(ready, |acted| ready.max(acted + GAP));

        let node = NodeId(client);
        let pick = self.tally.count(node, &ChoicePoint { kind: ChoiceKind::Resend, options: 2, taken: 1, line: 0 });
        self.faults.extend([Fault::reset(node, NodeId(server as u8), at), Fault::Choose { node, pick }]);
        self.nodes[server].acted = Some(self.latest());
        at
    }

    /// The delay with which the statement arrives will detach it.
    fn detach(&mut self, node: u8, statement: MessageId) {
        let input = Input::Detach(statement);
        let bound = self.locals.react(self.nodes[usize::from(node)].local, input).sends.first().copied();
        if let Some(flight) = self.flights.iter_mut().find(|it| it.message == Some(statement) && it.deliveries == 0) {
            flight.message = bound;
        }
        self.update(node, input);
    }

    /// Pauses a node from its latest event on, if one of its timers would fire before `until`.
    fn hold_timers(&mut self, node: u8, until: Instant) {
        let Node { acted, synced, timers, .. } = &self.nodes[usize::from(node)];
        let from = acted.unwrap_or(Instant::START).max(*synced) + GAP;
        if from < until && timers.iter().any(|(_, due)| *due < until) {
            let injection_point = InjectionPoint::At(from);
            self.faults.push(Fault::Pause { node: NodeId(node), injection_point, lasting: until.since(from) });
        }
    }

    fn hold_messages(&mut self, end: Instant) {
        for flight in self.flights.iter().filter(|flight| flight.deliveries == 0 && flight.arrives < end) {
            self.faults.push(if flight.is_connected {
                Fault::Delay { message: flight.name, by: end.since(flight.sent) }
            } else {
                Fault::Drop { message: flight.name }
            });
        }
    }

    fn update(&mut self, node: u8, input: Input) {
        let local = &mut self.nodes[usize::from(node)].local;
        *local = self.locals.react_guessing(*local, input, std::mem::take(&mut self.outcomes)).local;
    }

    fn act(&mut self, id: u8, input: Input, at: Instant) {
        let outcomes = std::mem::take(&mut self.outcomes);
        let (_, report) = self.locals.run(self.nodes[usize::from(id)].local, input, outcomes);
        self.choose(id, &report, at);

        let node = &mut self.nodes[usize::from(id)];
        let reaction = self.locals.react_guessing(node.local, input, outcomes);
        let after = &self.locals.states[reaction.local];
        if report.guesses.compares_time {
            let line = Some(report.guessed_line).filter(|line| *line > 0);
            self.clock = line.or(line_of(self.locals, (node.local, input))).or(self.clock);
        }
        for (timer, micros) in report.timers.into_iter().filter(|(timer, _)| timer.kind != TimerKind::Start) {
            node.timers.retain(|(other, _)| *other != timer);
            node.timers.extend(micros.map(|micros| (timer, at + Span::micros(micros))));
        }
        node.timers.retain(|(timer, _)| after.process.task_of(*timer).is_some());

        let before = &self.locals.states[node.local];
        let deadlines = |local: &Local| local.process.stored_times().iter().filter(|it| is_deadline(**it)).count();
        if let Input::Deliver(command) = input
            && deadlines(after) > deadlines(before)
        {
            self.ttl = line_of_request(self.locals, command).or(self.ttl);
        }

        let writes = after.disk != before.disk;
        if self.locals.design.system.nodes[usize::from(id)].syncs_in_background {
            node.kept_writes.extend(writes.then_some(at));
            node.written = report.disk.or(node.written.take());
        } else if writes || (node.synced > at && !reaction.sends.is_empty()) {
            node.synced = at + self.locals.design.topology.nodes[usize::from(id)].fsync.sample(0);
        }
        node.local = reaction.local;
        node.acted = Some(at);
        if input == Input::Crash {
            node.crashed = at;
        }

        if after.stopped.is_some() {
            node.stopped_after = (self.flights.len() + reaction.sends.len()).checked_sub(1);
        }

        let sent = node.synced.max(at);
        self.end_calls(Calls { caller: id, numbers: reaction.ended }, at);
        reaction.sends.into_iter().for_each(|message| self.send(message, sent));
    }

    /// A response on a connection must come too late, but not so late that it holds up the next one.
    fn end_calls(&mut self, ended: Calls, at: Instant) {
        for index in 0..self.flights.len() {
            let Flight { message: Some(message), is_connected, deliveries, .. } = self.flights[index] else { continue };
            let after = self.locals.messages.after(message, ended);
            if after.is_none() && is_connected && deliveries == 0 {
                self.deliver(message, at + GAP);
            }
            self.flights[index].message = after;
        }

        for other in self.locals.design.nodes().filter(|other| *other != ended.caller) {
            self.update(other, Input::Abandon(ended));
        }
    }

    fn send(&mut self, message: MessageId, sent: Instant) {
        let design = &self.locals.design;
        let envelope = &self.locals.messages[message];
        let [from, to] = [envelope.from, envelope.to].map(NodeId);
        let kind = design.instance.kinds.get(&envelope.message);
        let earlier = self.flights.iter().filter(|it| (it.name.from, it.name.to, it.name.kind) == (from, to, kind));

        self.flights.push(Flight {
            message: Some(message),
            name: MessageName { to, kind, subject: Subject::NONE, from, ordinal: earlier.count() as u32 + 1 },
            sent,
            arrives: sent + design.topology.base_latency,
            deliveries: 0,
            is_connected: envelope.transport.is_connected(),
        });
    }
}
