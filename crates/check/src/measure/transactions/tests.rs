use super::*;
use crate::Extent;
use faultline_sim::fault::Fault;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::name::{LocalName, MessageName};
use faultline_sim::payload::Payload;
use faultline_sim::payload::{Named, Tone};
use faultline_sim::random::Distribution;
use faultline_sim::role::{Diskless, Role, Turn};
use faultline_sim::show::Condition;
use faultline_sim::show::{NodeStatus, StatusKind};
use faultline_sim::time::Span;
use faultline_sim::topology::{Topology, node};
use faultline_sim::trace::{Ending, LocalIndex, StepKind, Trace};
use faultline_sim::trace::{Local, Message, MessageIndex, Step, StepIndex};
use serde::Serialize;
use std::any::Any;
use std::sync::Arc;

const CLIENT: NodeId = NodeId(0);
const COORDINATOR: NodeId = NodeId(1);
const FIRST: NodeId = NodeId(2);
const SECOND: NodeId = NodeId(3);

/// A payload for transaction 1.
#[derive(Debug)]
struct TestPayload(Tone);

impl Payload for TestPayload {
    fn kind(&self) -> &'static str {
        "word"
    }
    fn subject(&self) -> Subject {
        Subject(1)
    }
    fn tone(&self) -> Tone {
        self.0
    }
    fn hash_into(&self, _: &mut Hasher) {}
    fn as_any(&self) -> &dyn Any {
        self
    }
}

/// Builds a trace; times are in milliseconds.
#[derive(Default)]
struct TraceBuilder(Trace);

impl TraceBuilder {
    fn step(&mut self, millis: u64, node: NodeId, kind: StepKind) -> StepIndex {
        let index = self.0.steps.len() as StepIndex;
        if kind.is_event() {
            self.0.events.push(index);
        }
        self.0.steps.push(Step { at: Instant::START + Span::millis(millis), node, kind });
        index
    }

    fn send(&mut self, millis: u64, from: NodeId, to: NodeId, tone: Tone) -> MessageIndex {
        let index = self.0.messages.len() as MessageIndex;
        let sent = self.step(millis, from, StepKind::Send(index));
        let kind = if to == CLIENT && matches!(tone, Tone::Decision(_)) { SCHEME.result } else { "word" };
        let name = MessageName { from, to, kind, subject: Subject(1), ordinal: index + 1 };
        let due = Instant::START + Span::millis(millis + 5);
        let payload = Arc::new(TestPayload(tone));
        self.0.messages.push(Message { name, payload, connected: false, sent, due, ends: Vec::new() });
        index
    }

    /// Sent at an instant, delivered 5 ms later.
    fn passes(&mut self, millis: u64, from: NodeId, to: NodeId, tone: Tone) {
        let message = self.send(millis, from, to, tone);
        self.step(millis + 5, to, StepKind::Deliver(message));
    }

    fn write(&mut self, millis: u64, node: NodeId, tone: Tone) -> LocalIndex {
        let index = self.0.locals.len() as LocalIndex;
        let name = LocalName { node, kind: "word", subject: Subject(1), ordinal: index + 1 };
        let due = Instant::START + Span::millis(millis);
        self.0.locals.push(Local { name, payload: Arc::new(TestPayload(tone)), due });
        self.step(millis, node, StepKind::Write(index));
        index
    }

    /// Written, and durable 1 ms later.
    fn decides(&mut self, millis: u64, node: NodeId, outcome: Outcome) {
        let record = self.write(millis, node, Tone::Decision(outcome));
        self.step(millis, node, StepKind::Fsync);
        self.step(millis + 1, node, StepKind::Durable(record));
    }

    /// A condition between two events that are already in the trace.
    fn lasts(&mut self, node: NodeId, kind: ConditionKind, from: u64, to: Option<u64>) {
        let what = StretchKind::Condition(Condition { kind, subject: Subject(1) });
        self.stretch(node, what, from, to);
    }

    fn stretch(&mut self, node: NodeId, what: StretchKind, from: u64, to: Option<u64>) {
        let event = |millis| self.0.event_at(Instant::START + Span::millis(millis));
        let stretch = Stretch { node, what, from: event(from), to: to.map(event) };
        self.0.stretches.push(stretch);
    }

    /// Adds an event every millisecond, for intervals to refer to.
    fn ticks(&mut self, from: u64, to: u64) {
        for millis in from..=to {
            self.step(millis, CLIENT, StepKind::Start);
        }
    }
}

const SCHEME: Scheme = Scheme { result: "result", commit: Commit::Atomic, balance: None };

#[derive(Clone, Debug, Serialize)]
struct Idle;

impl Named for Idle {
    fn kind(&self) -> &'static str {
        "idle"
    }
    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

impl Role for Idle {
    type Message = Idle;
    type Timer = Idle;
    type Durable = Diskless;
    type Setup = ();

    fn start((): &(), _: &mut Turn<Idle>) -> Idle {
        Idle
    }
    fn receive(&mut self, _: NodeId, _: &Idle, _: &mut Turn<Idle>) {}
    fn fire(&mut self, _: &Idle, _: &mut Turn<Idle>) {}
    fn status(&self, _: &Diskless) -> NodeStatus {
        NodeStatus::new("Idle", "空闲", StatusKind::Idle)
    }
}

/// Reads the trace as a run that reaches its horizon at 100 ms.
fn finished<T>(builder: &TraceBuilder, faults: &[Fault], read: impl Fn(&Finished) -> T) -> T {
    let instant = Distribution::Fixed(Span::ZERO);
    let positions = [Position::Initiator, Position::Decider, Position::Service(1), Position::Service(2)];
    let nodes = positions.map(|position| node::<Idle>("n", Text::NONE, position, instant, &()));
    let topology = Topology::of(nodes.into(), instant, Span::ZERO);
    let horizon = Instant::START + Span::millis(100);
    read(&Finished { trace: &builder.0, topology: &topology, faults, ending: Ending::Horizon, horizon, turns: &[] })
}

fn total(builder: &TraceBuilder, read: fn(&Orders) -> Total) -> Total {
    finished(builder, &[], |run| read(&Orders::of(run, &SCHEME)))
}

fn decision_total(builder: &TraceBuilder, faults: &[Fault]) -> Total {
    finished(builder, faults, |run| Orders::of(run, &SCHEME).time_to_decision())
}

fn ongoing(millis: u64) -> Total {
    Total { goes_on: true, ..ended(millis) }
}

fn ended(millis: u64) -> Total {
    Total::of(millis * 1_000)
}

#[test]
fn a_chain_of_four_messages_is_two_round_trips() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    let prepares = [FIRST, SECOND].map(|node| builder.send(5, COORDINATOR, node, Tone::Request));
    for (node, prepare) in [FIRST, SECOND].into_iter().zip(prepares) {
        builder.step(10, node, StepKind::Deliver(prepare));
    }
    for node in [FIRST, SECOND] {
        builder.passes(10, node, COORDINATOR, Tone::Reply);
    }
    builder.passes(15, COORDINATOR, CLIENT, Tone::Decision(Outcome::Commit));
    // Messages after the response are not on the critical path.
    builder.passes(20, COORDINATOR, FIRST, Tone::Decision(Outcome::Commit));
    builder.passes(25, FIRST, COORDINATOR, Tone::Reply);
    builder.passes(30, COORDINATOR, CLIENT, Tone::Reply);
    assert_eq!(total(&builder, |orders| orders.longest_chain()).value, Some(4));
}

#[test]
fn an_order_without_a_result_waits_until_the_horizon() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.passes(5, COORDINATOR, CLIENT, Tone::Reply);
    builder.decides(10, COORDINATOR, Outcome::Commit);
    builder.send(11, COORDINATOR, CLIENT, Tone::Decision(Outcome::Commit));
    assert_eq!(total(&builder, |orders| orders.longest_chain()).value, None);
    assert_eq!(total(&builder, |orders| orders.response_time()), ongoing(100));
    assert_eq!(total(&builder, |orders| orders.decided_per_second()), Total::of(100), "one in 100 ms, in tenths");
}

#[test]
fn durations_are_summed_and_flag_open_intervals() {
    let mut builder = TraceBuilder::default();
    builder.ticks(0, 20);
    builder.lasts(FIRST, ConditionKind::Holds, 2, Some(7));
    builder.lasts(SECOND, ConditionKind::Holds, 3, Some(6));
    builder.lasts(FIRST, ConditionKind::InDoubt, 5, None);
    let lasting = |kind| finished(&builder, &[], |run| Total::sum(run.durations(kind)));
    assert_eq!(lasting(ConditionKind::Holds), ended(8));
    let in_doubt = lasting(ConditionKind::InDoubt);
    assert_eq!(in_doubt, ongoing(95));
    assert_eq!(in_doubt.at_the_end(Ending::Quiescent), (None, Extent::ForEver));
    assert_eq!(in_doubt.at_the_end(Ending::Horizon), (Some(95_000), Extent::GoesOn));
    assert_eq!(ended(8).at_the_end(Ending::Horizon), (Some(8_000), Extent::Over));
}

#[test]
fn an_order_is_decided_when_its_last_node_decides() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.decides(10, COORDINATOR, Outcome::Commit);
    builder.decides(15, FIRST, Outcome::Commit);
    builder.decides(30, SECOND, Outcome::Commit);
    builder.ticks(32, 40);
    builder.lasts(FIRST, ConditionKind::InDoubt, 5, Some(16));
    builder.lasts(SECOND, ConditionKind::InDoubt, 5, Some(31));
    let time = decision_total(&builder, &[]);
    assert_eq!(time, ended(31), "from the request at 0 to the last decision, durable at 31");
}

#[test]
fn a_crashed_node_stays_in_doubt() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.decides(10, COORDINATOR, Outcome::Commit);
    builder.ticks(12, 60);
    builder.lasts(FIRST, ConditionKind::InDoubt, 5, Some(20));
    builder.stretch(FIRST, StretchKind::Down, 20, None);
    let time = decision_total(&builder, &[]);
    assert!(time.goes_on, "no time to a decision that one node never learns");
}

#[test]
fn different_decisions_are_final_too() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.decides(10, FIRST, Outcome::Commit);
    builder.decides(14, SECOND, Outcome::Abort);
    builder.ticks(16, 20);
    let time = decision_total(&builder, &[]);
    assert_eq!(time, ended(15), "both decisions are final");
}

#[test]
fn a_crash_keeps_unsynced_decisions_and_a_power_loss_only_the_first() {
    use faultline_sim::fault::InjectionPoint;
    let injection_point = InjectionPoint::At(Instant::START);
    let builder = |fault: Fault| {
        let mut builder = TraceBuilder::default();
        builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
        builder.write(6, COORDINATOR, Tone::Reply);
        builder.write(6, COORDINATOR, Tone::Decision(Outcome::Commit));
        builder.step(8, COORDINATOR, StepKind::Inject(0));
        decision_total(&builder, &[fault])
    };
    assert_eq!(builder(Fault::Crash { node: COORDINATOR, injection_point }), ended(8));
    assert_eq!(builder(Fault::PowerLoss { node: COORDINATOR, injection_point, kept: 2 }), ended(8));
    assert_eq!(builder(Fault::PowerLoss { node: COORDINATOR, injection_point, kept: 1 }), ongoing(100));
}

#[test]
fn a_decision_that_was_never_synced_decides_nothing() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.write(6, COORDINATOR, Tone::Decision(Outcome::Commit));
    builder.ticks(7, 20);
    assert_eq!(decision_total(&builder, &[]), ongoing(100));
}
