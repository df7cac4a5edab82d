//! The text transcript of a run: one line per event and one column per node. `faultline run` prints it.
//! It uses node IDs and link notation, so that any step can be copied into a fault.

use super::link::Link;
use super::notation::Notation;
use super::run::Run;
use super::untriggered::{reason, untriggered};
use faultline_check::Verdict;
use faultline_protocol::ScenarioSpec;
use faultline_sim::fault::Fault;
use faultline_sim::name::Anchor;
use faultline_sim::recorder::Status;
use faultline_sim::trace::{Ending, EventIndex, Loss, NodeId, Step, StepKind};
use faultline_sim::world::World;
use std::fmt::{self, Write};

/// The width of a node's column, including its marker. It is fixed, so that a longer status changes only one line of a
/// diff.
const COLUMN_WIDTH: usize = 14;

/// The transcript of a run. Its link is relative to `spec`, if given.
pub fn transcript(run: &Run, spec: Option<&'static ScenarioSpec>) -> String {
    let mut text = String::new();
    // Writing to a string cannot fail.
    let _ = write_transcript(run, spec, &mut text);
    text
}

/// Streams the transcript, for long runs.
pub(crate) fn write_transcript(
    run: &Run,
    scenario_spec: Option<&'static ScenarioSpec>,
    out: &mut dyn Write,
) -> fmt::Result {
    let link = Link { scenario_spec, ..Link::of(run.scenario.clone()) };
    writeln!(out, "{link}")?;
    writeln!(out, "model {}", run.scenario.protocol.version())?;
    let transcriber = Transcriber { run, notation: Notation::new(run.scenario.protocol, &run.topology) };
    writeln!(out, "{}", transcriber.heading())?;
    let mut awaits_start = vec![true; run.topology.nodes.len()];

    // Not from scenes, which list every condition of every node.
    let Some(mut driver) = run.replay() else { return write_verdicts(run, out) };
    let mut statuses = vec![String::new(); awaits_start.len()];
    for event in 0..run.len() {
        driver.replay_to(run.end_of(event));
        let Step { node, kind, .. } = run.trace.event(event);
        awaits_start[node.index()] &= !starts_or_crashes(run, kind);

        // A status can take a scan of the node's state, and only a fault changes other nodes than the event's.
        let steps = run.trace.steps_of(event);
        let has_fault = steps.iter().any(|step| matches!(step.kind, StepKind::Inject(_) | StepKind::Heal(_)));
        for (index, status) in statuses.iter_mut().enumerate() {
            if awaits_start[index] {
                "-".clone_into(status);
            } else if has_fault || index == node.index() {
                *status = node_status(driver.world(), NodeId(index as u8));
            }
        }
        writeln!(out, "{}", transcriber.line(event, &statuses))?;
    }
    write_verdicts(run, out)
}

/// The word in a node's column.
fn node_status(world: &World, node: NodeId) -> String {
    let status = match (world.status(node), world.nodes()[node.index()].status()) {
        (Status::Down, _) | (_, None) => "(down)".to_owned(),
        (Status::Paused, Some(status)) => format!("({})", status.word),
        (Status::Running, Some(status)) => status.word.to_string(),
    };
    status.chars().take(COLUMN_WIDTH - 2).collect()
}

/// What happened in an event and what the node did, in link notation and without display text.
pub fn describe_event(run: &Run, event: EventIndex) -> String {
    Transcriber { run, notation: Notation::new(run.scenario.protocol, &run.topology) }.describe(event)
}

fn starts_or_crashes(run: &Run, kind: StepKind) -> bool {
    let StepKind::Inject(fault) = kind else { return kind == StepKind::Start };
    matches!(run.scenario.faults.get(usize::from(fault)), Some(Fault::Crash { .. } | Fault::PowerLoss { .. }))
}

/// Writes the verdicts, the number of events and the digest.
pub(crate) fn write_verdicts(run: &Run, out: &mut dyn Write) -> fmt::Result {
    for result in &run.verdicts {
        let word = result.verdict.word();
        let id = result.property.id;
        match &result.verdict {
            Verdict::Violated { at, why } => writeln!(out, "{word:<10}{id}, event {at}: {why}")?,
            Verdict::NotYet { why } => writeln!(out, "{word:<10}{id}: {why}")?,
            Verdict::Holds | Verdict::NotSeen => writeln!(out, "{word:<10}{id}")?,
        }
    }
    for fault in untriggered(run) {
        let notation = Notation::new(run.scenario.protocol, &run.topology);
        writeln!(out, "never triggered: {} ({})", notation.write(fault), reason(run, fault))?;
    }
    write_ending(run, out)
}

/// Writes why and when the run ended, and its digest.
pub fn write_ending(run: &Run, out: &mut dyn Write) -> fmt::Result {
    writeln!(out, "{} after {} events at {}", ending_word(run.ending), run.len(), run.trace.end())?;
    writeln!(out, "digest {}", run.digest)
}

/// The ID of the reason why a run ended.
pub fn ending_word(ending: Ending) -> &'static str {
    match ending {
        Ending::Quiescent => "quiescent",
        Ending::Horizon => "horizon",
        Ending::Order => "end-of-order",
        Ending::TooManyEvents => "too-many-events",
        Ending::TooManyAtOneInstant => "too-many-at-one-instant",
        Ending::NodeLimit => "node-limit",
    }
}

/// The ID of the reason why a message was lost.
pub fn loss_word(loss: Loss) -> &'static str {
    match loss {
        Loss::Dropped => "dropped",
        Loss::Partitioned => "partitioned",
        Loss::ReceiverDown => "receiver-down",
        Loss::ConnectionBroken => "connection-broken",
    }
}

struct Transcriber<'a> {
    run: &'a Run,
    notation: Notation<'a>,
}

impl Transcriber<'_> {
    fn heading(&self) -> String {
        let mut line = format!("{:>6} {:>12}  ", "event", "time");
        for node in &self.run.topology.nodes {
            let _ = write!(line, " {:<1$}", node.name, COLUMN_WIDTH - 1);
        }
        line.push_str("what happened -> what the node did");
        line
    }

    /// One event: `>` marks the node at which it happens, and `-` one that has not started yet.
    fn line(&self, event: EventIndex, statuses: &[String]) -> String {
        let Step { at, node, .. } = self.run.trace.event(event);
        let mut line = format!("{event:>6} {:>12}  ", at.to_string());
        for (index, status) in statuses.iter().enumerate() {
            let mark = if index == node.index() { '>' } else { ' ' };
            let _ = write!(line, "{mark}{status:<0$}", COLUMN_WIDTH - 1);
        }
        line.push_str(&self.describe(event));
        line
    }

    fn describe(&self, event: EventIndex) -> String {
        let steps = self.run.trace.steps_of(event);
        let mut description = String::new();
        for (index, step) in steps.iter().enumerate() {
            description.push_str(match index {
                0 => "",
                1 => " -> ",
                _ => ", ",
            });
            description.push_str(&self.step(*step));
        }
        description
    }

    /// A step, in link notation where there is one.
    fn step(&self, step: Step) -> String {
        let trace = &self.run.trace;
        let message = |index| trace.message(index).name;
        let local = |index| trace.local(index).name;
        match step.kind {
            StepKind::Start => "start".to_owned(),
            StepKind::Deliver(index) => self.notation.anchor_name(&Anchor::Receives(message(index))),
            StepKind::Fire(index) => self.notation.anchor_name(&Anchor::Fires(local(index))),
            StepKind::Durable(index) => self.notation.anchor_name(&Anchor::Durable(local(index))),
            StepKind::Disconnected(peer) => format!("disconnected from {}", self.run.topology.name(peer)),
            StepKind::Lose(index, loss) => {
                format!("lost {} ({})", self.notation.message_name(&message(index)), loss_word(loss))
            }
            StepKind::Inject(fault) => format!("inject {}", self.fault(fault)),
            StepKind::Heal(fault) => format!("ends {}", self.fault(fault)),
            StepKind::Send(index) => self.notation.anchor_name(&Anchor::Sends(message(index))),
            StepKind::Write(index) => self.notation.anchor_name(&Anchor::Writes(local(index))),
            StepKind::Fsync => "fsync".to_owned(),
            StepKind::Set(index) => {
                format!("set {} until {}", self.notation.local_name(&local(index)), trace.local(index).due)
            }
            StepKind::Cancel(index) => format!("cancel {}", self.notation.local_name(&local(index))),
        }
    }

    fn fault(&self, index: u16) -> String {
        self.run.scenario.faults.get(usize::from(index)).map_or_else(String::new, |fault| self.notation.write(fault))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::CATALOGUE;

    #[test]
    fn a_line_per_event_and_a_column_per_node() {
        let link = Link::read("1/errand-lost?delay=w1:all-done.1:a+1ms&crash=w2@before:a:ask.1", CATALOGUE);
        let link = link.unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        let run = Run::of(link.scenario);
        let expected = "\
1/errand-lost?delay=w1:all-done.1:a+1ms&crash=w2@before:a:ask.1
model 2
 event         time   a             w1            w2           what happened -> what the node did
     0          0ms  >calm          -             -            start -> ask.1:w1, ask.1:w2, set patience until 30ms
     1          0ms   calm         >calm          -            start
     2          0ms   calm          calm         >calm         start
     3          2ms   calm         >calm          calm         a:ask.1 -> write:noted.1, fsync
     4          2ms   calm          calm         >(down)       inject crash=w2@before:a:ask.1
     5          2ms   calm          calm         >(down)       lost a:ask.1:w2 (receiver-down)
     6          3ms   calm         >calm          (down)       durable:noted.1 -> all-done.1:a
     7          6ms  >calm          calm          (down)       w1:all-done.1
     8         30ms  >calm          calm          (down)       timer:patience
holds     answered
quiescent after 9 events at 30ms
digest ";
        let text = transcript(&run, link.scenario_spec);
        assert!(text.starts_with(expected), "{text}");
        assert_eq!(text.trim_end().strip_prefix(expected), Some(run.digest.to_string().as_str()));
    }
}
