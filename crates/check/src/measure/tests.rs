use super::*;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::name::{LocalName, MessageName};
use faultline_sim::payload::Payload;
use faultline_sim::show::Condition;
use faultline_sim::trace::{Local, Message, MessageIndex, Step, StepIndex};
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
        let name = MessageName { from, to, kind: "word", subject: Subject(1), ordinal: index + 1 };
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

fn decision_total(builder: &TraceBuilder, faults: &[Fault]) -> (Total, Total) {
    let decisions = Decisions::read(&builder.0, faults);
    (decisions.time_to_decision(&builder.0), decisions.divergence(&builder.0))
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
    assert_eq!(Responses::read(&builder.0, |node| node == CLIENT).longest_chain(), Some(4));
}

#[test]
fn round_trips_are_undefined_without_a_response() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.send(5, COORDINATOR, CLIENT, Tone::Decision(Outcome::Commit));
    assert_eq!(Responses::read(&builder.0, |node| node == CLIENT).longest_chain(), None);
}

#[test]
fn durations_are_summed_and_flag_open_intervals() {
    let mut builder = TraceBuilder::default();
    builder.ticks(0, 20);
    builder.lasts(FIRST, ConditionKind::Holds, 2, Some(7));
    builder.lasts(SECOND, ConditionKind::Holds, 3, Some(6));
    builder.lasts(FIRST, ConditionKind::InDoubt, 5, None);
    assert_eq!(lasting(&builder.0, ConditionKind::Holds), ended(8));
    let in_doubt = lasting(&builder.0, ConditionKind::InDoubt);
    assert_eq!(in_doubt, Total { value: Some(15_000), goes_on: true });
    assert_eq!(in_doubt.at_the_end(Ending::Quiescent), (None, Extent::ForEver));
    assert_eq!(in_doubt.at_the_end(Ending::Horizon), (Some(15_000), Extent::GoesOn));
    assert_eq!(ended(8).at_the_end(Ending::Horizon), (Some(8_000), Extent::Over));
}

#[test]
fn divergence_lasts_until_the_last_node_decides() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.decides(10, COORDINATOR, Outcome::Commit);
    builder.decides(15, FIRST, Outcome::Commit);
    builder.decides(30, SECOND, Outcome::Commit);
    builder.ticks(32, 40);
    builder.lasts(FIRST, ConditionKind::InDoubt, 5, Some(16));
    builder.lasts(SECOND, ConditionKind::InDoubt, 5, Some(31));
    let (time, divergence) = decision_total(&builder, &[]);
    assert_eq!(time, ended(31), "from the request at 0 to the last decision, durable at 31");
    assert_eq!(divergence, ended(20), "from 11, when the first was durable, to 31");
}

#[test]
fn a_crashed_node_stays_in_doubt() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.decides(10, COORDINATOR, Outcome::Commit);
    builder.ticks(12, 60);
    builder.lasts(FIRST, ConditionKind::InDoubt, 5, Some(20));
    builder.stretch(FIRST, StretchKind::Down, 20, None);
    let (time, divergence) = decision_total(&builder, &[]);
    assert_eq!(divergence, Total { value: Some(49_000), goes_on: true });
    assert!(time.goes_on, "no time to a decision that one node never learns");
}

#[test]
fn different_decisions_diverge_forever() {
    let mut builder = TraceBuilder::default();
    builder.decides(10, FIRST, Outcome::Commit);
    builder.decides(14, SECOND, Outcome::Abort);
    builder.ticks(16, 20);
    let (time, divergence) = decision_total(&builder, &[]);
    assert_eq!(divergence, Total { value: Some(5_000), goes_on: true });
    assert_eq!(time, Total::default(), "without a request there is no decision time");
}

#[test]
fn a_crash_keeps_unsynced_decisions_and_a_power_loss_only_the_first() {
    use faultline_sim::fault::InjectionPoint;
    let place = InjectionPoint::At(Instant::START);
    let builder = |fault: Fault| {
        let mut builder = TraceBuilder::default();
        builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
        builder.write(6, COORDINATOR, Tone::Reply);
        builder.write(6, COORDINATOR, Tone::Decision(Outcome::Commit));
        builder.step(8, COORDINATOR, StepKind::Strike(0));
        decision_total(&builder, &[fault]).0
    };
    assert_eq!(builder(Fault::Crash { node: COORDINATOR, place }), ended(8));
    assert_eq!(builder(Fault::PowerLoss { node: COORDINATOR, place, kept: 2 }), ended(8));
    assert_eq!(builder(Fault::PowerLoss { node: COORDINATOR, place, kept: 1 }), Total::default());
}

#[test]
fn a_decision_that_was_never_synced_decides_nothing() {
    let mut builder = TraceBuilder::default();
    builder.passes(0, CLIENT, COORDINATOR, Tone::Request);
    builder.write(6, COORDINATOR, Tone::Decision(Outcome::Commit));
    builder.ticks(7, 20);
    assert_eq!(decision_total(&builder, &[]).0, Total::default());
}
