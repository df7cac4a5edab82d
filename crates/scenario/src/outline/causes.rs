//! The faults that cause a program's failure. Each is confirmed by a run without it, in which the property holds.

use super::labels::joined;
use super::order::{Item, Part, numbered};
use super::{Source, consequences, fields};
use crate::Scenario;
use crate::program::PREEMPT;
use crate::run::Run;
use crate::words::{clock_jump, span};
use faultline_check::Verdict;
use faultline_protocol::card::Icon;
use faultline_sim::disk::STALL;
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, say};

/// Each fault takes a run, and a clause of one sentence.
const FAULTS_MAX: usize = 4;
const EVENTS_MAX: EventIndex = 3000;

#[derive(Debug)]
pub(super) struct Cause {
    pub item: Item,
    /// For a message, it is only the predicate, which the messages of a broadcast share.
    clause: Text,
}

/// The same scenario with only these faults.
pub(super) fn rerun(run: &Run, faults: Vec<Fault>) -> Run {
    bounded(Scenario { faults, schedule: None, ..run.scenario.clone() })
}

pub(super) fn bounded(scenario: Scenario) -> Run {
    Run::within(scenario, Limits { events_max: EVENTS_MAX, ..Limits::default() })
}

/// Whether the property that fails in `run` holds to the end of `other`.
pub(super) fn holds_in(run: &Run, other: &Run) -> bool {
    let id = run.failed().map(|failed| failed.property.id);
    let result = other.verdicts.iter().find(|result| Some(result.property.id) == id);
    !other.ending.is_limit() && result.is_some_and(|result| matches!(result.verdict, Verdict::Holds))
}

/// Empty if a scheduling choice takes part, because the faults are then only half of the explanation.
pub(super) fn of(source: Source) -> Vec<Cause> {
    let run = source.run;
    let faults = &run.scenario.faults;
    let is_scheduled = run.scenario.schedule.is_some() || faults.iter().any(|it| matches!(it, Fault::First { .. }));
    let suspects: Vec<usize> = (0..faults.len()).filter(|index| is_harmful(run, &faults[*index])).collect();
    if is_scheduled || suspects.len() > FAULTS_MAX {
        return Vec::new();
    }

    let is_needed = |index: &usize| {
        let mut others = faults.clone();
        others.remove(*index);
        holds_in(run, &rerun(run, others))
    };
    let causes: Option<Vec<Cause>> = suspects.into_iter().filter(is_needed).map(|it| cause(source, it)).collect();
    causes.unwrap_or_default()
}

/// Whether it is one of the program's own actions, which are its workload.
pub(super) fn is_action(run: &Run, fault: &Fault) -> bool {
    matches!(fault, Fault::Intervention { key, .. } if run.scenario.protocol.requests().contains(key))
}

fn is_harmful(run: &Run, fault: &Fault) -> bool {
    !is_action(run, fault) && !fault.is_recovery()
}

/// "Trigger: Shop crashes and forgets “seen” (step 3)". "Cause" would blame the fault for a bug in the design.
pub(super) fn sentence(source: Source, parts: &[Part]) -> Option<Text> {
    let causes = &source.diagnosis.causes;
    let steps = numbered(parts);
    let mut clauses = Vec::new();
    let mut consequence = None;

    for (part, step) in steps.iter().zip(1..) {
        let own: Vec<&Cause> = causes.iter().filter(|cause| part.items.contains(&cause.item)).collect();
        for alike in own.chunk_by(|one, other| one.clause == other.clause) {
            let clause = shared_clause(source, alike)?;
            consequence = consequences::of(source, &steps, alike.first()?.item).filter(|_| clauses.is_empty());
            clauses.push(say!("{clause} (step {step})", "{}（第 {step} 步）", clause.zh));
        }
    }

    // Beside a fix, a list of all the faults would only repeat their rows.
    let faults = source.run.scenario.faults.iter().filter(|fault| is_harmful(source.run, fault)).count();
    let is_news = causes.len() < faults || source.diagnosis.fix.is_none();
    let consequence = consequence.or(is_news.then_some(Text::NONE))?;

    let has_row = |cause: &Cause| steps.iter().any(|part| part.items.contains(&cause.item));
    let is_complete = !causes.is_empty() && causes.iter().all(has_row);
    let all = joined(clauses.into_iter(), "; ");
    is_complete.then(|| say!("Trigger: {all}{consequence}.", "触发条件：{}{}。", all.zh, consequence.zh))
}

fn shared_clause(source: Source, alike: &[&Cause]) -> Option<Text> {
    let message = |cause: &&Cause| if let Item::Send(it) | Item::End(it, _) = cause.item { Some(it) } else { None };
    let clause = &alike.first()?.clause;
    let Some(first) = alike.iter().find_map(message) else { return Some(clause.clone()) };

    let receivers: Vec<NodeId> = alike.iter().filter_map(message).map(|it| source.message(it).name.to).collect();
    let to = source.names(&receivers);
    let what = source.message_name(first);
    Some(say!("{what} to {to} {clause}", "发给{to:#}的{what:#}{}", clause.zh))
}

fn cause(source: Source, index: usize) -> Option<Cause> {
    let run = source.run;
    let fault = run.scenario.faults.get(index)?;
    if let Some(name) = fault.message() {
        let message = run.trace.messages.iter().position(|message| message.name == name)?;
        return of_message(source, fault, message as MessageIndex);
    }

    let event =
        (0..run.len()).find(|it| matches!(source.kind(*it), StepKind::Strike(own) if usize::from(own) == index))?;
    let clause = match fault {
        Fault::Partition { groups, one_way: false, .. } if groups.len() == 2 => {
            let [one, other] = [groups.first()?, groups.last()?].map(|side| source.names(side));
            say!("a partition separates {one} from {other}", "{one:#}与{other:#}之间发生网络分区")
        }
        Fault::Partition { groups, one_way: true, .. } => source.one_way(groups),
        Fault::Partition { .. } => Text::new("the network is partitioned", "发生网络分区"),
        Fault::SlowLink { from, to, .. } => {
            let [from, to] = [from, to].map(|node| source.name(*node));
            say!("the link from {from} to {to} is slow", "{from:#}到{to:#}的链路变慢")
        }
        _ => at_node(source, fault, event)?,
    };
    Some(Cause { item: Item::Local(event), clause })
}

fn of_message(source: Source, fault: &Fault, message: MessageIndex) -> Option<Cause> {
    let (item, clause) = match (fault, source.ends(message).nth(1)) {
        (Fault::Drop { .. }, _) => (Item::Send(message), Text::new("is dropped", "丢失")),
        (Fault::Delay { .. }, _) => (Item::Send(message), Text::new("is delayed", "被延迟")),
        (_, again) => (Item::End(message, again?), Text::new("is duplicated", "被重复投递")),
    };
    Some(Cause { item, clause })
}

fn at_node(source: Source, fault: &Fault, event: EventIndex) -> Option<Text> {
    let node = fault.node()?;
    let name = source.name(node);
    Some(match fault {
        Fault::Crash { .. } => with_loss(source, event, say!("{name} crashes", "{name:#}宕机")),
        Fault::PowerLoss { .. } => with_loss(source, event, say!("{name} loses power", "{name:#}断电")),
        Fault::Pause { lasting, .. } => {
            let lasting = span(*lasting);
            say!("{name} pauses for {lasting}", "{name:#}停顿 {lasting}")
        }
        Fault::ClockJump { by_micros, .. } => {
            let jump = clock_jump(*by_micros);
            say!("the clock of {name} jumps {jump}", "{name:#}的时钟{jump:#}")
        }
        Fault::ClockRate { error_ppm: ..0, .. } => say!("the clock of {name} runs slow", "{name:#}的时钟偏慢"),
        Fault::ClockRate { .. } => say!("the clock of {name} runs fast", "{name:#}的时钟偏快"),
        Fault::Intervention { key, .. } if *key == STALL => say!("{name}'s disk stalls", "{name:#}的磁盘卡住"),
        Fault::Intervention { key: PREEMPT, .. } => say!("{name} preempts a statement", "{name:#}的一条语句被抢占"),
        Fault::Intervention { key, .. } if *key == "failover" => {
            say!("a failover promotes {name}", "{name:#}被提升为主库")
        }
        _ => return None,
    })
}

fn with_loss(source: Source, crash: EventIndex, clause: Text) -> Text {
    match forgotten(source, crash) {
        Some(_) if source.icon(source.run.trace.event(crash).node) == Icon::Cache => {
            say!("{clause} and loses its data", "{}，数据丢失", clause.zh)
        }
        Some(field) => say!("{clause} and forgets “{field}”", "{}，丢失了 {field}", clause.zh),
        None => clause,
    }
}

/// What a crash loses and is known to matter: a field that a deciding condition then reads, or a Redis's keys.
pub(super) fn forgotten(source: Source<'_>, crash: EventIndex) -> Option<&str> {
    let matters = |loss: &&fields::Loss| {
        source.icon(loss.node) == Icon::Cache || source.diagnosis.branches.iter().any(|branch| branch.misses(loss))
    };
    Some(&source.diagnosis.losses.iter().filter(|loss| loss.crash == crash).find(matters)?.field)
}
