//! Side-by-side comparison: the same seed and faults under another protocol, and the first point at which the runs
//! diverge.
//!
//! Node, link and clock faults are mapped by the node's position (coordinator, second data node) and injected at the
//! same time. A message fault carries over only if the other protocol has a message of that kind. All other faults are
//! reported as omitted.

use super::program::NO_ERRORS;
use super::run::Run;
use super::window::long_enough;
use super::words::Words;
use super::{About, Scenario};
use faultline_protocol::{Protocol, Values};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::MessageName;
use faultline_sim::payload::{Outcome, Tone};
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::{Position, Topology};
use faultline_sim::trace::{EventIndex, FaultIndex, NodeId, StepIndex, StepKind};
use faultline_text::say;
use faultline_text::{Language, Text};

/// A scenario translated to another protocol, with what could not be translated.
#[derive(Clone)]
pub struct Carried {
    pub scenario: Scenario,
    /// For each fault of the new scenario, its index in the original.
    pub origins: Vec<FaultIndex>,
    pub left_behind: Vec<LeftBehind>,
    /// Parameters set in the original that the other protocol does not have, or not with that value.
    pub parameters_left: Vec<&'static str>,
}

/// A fault of the original that is missing from the other run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftBehind {
    pub fault: FaultIndex,
    pub why: Text,
}

/// Whether two protocols solve the same problem: they are in one family and share a property.
pub fn are_comparable(one: &dyn Protocol, other: &dyn Protocol) -> bool {
    if one.id() == other.id() || one.family() != other.family() {
        return false;
    }

    let mut properties = one.properties().iter().filter(|ours| ours.id != NO_ERRORS);
    properties.any(|ours| other.properties().iter().any(|theirs| theirs.title == ours.title))
}

/// Translates a run's scenario to another protocol, keeping the seed, the shared parameters and the faults. The new run
/// is at least as long.
pub fn carry(run: &Run, protocol: &'static dyn Protocol) -> Carried {
    let carried = translated(run, protocol);
    Carried { scenario: long_enough(carried.scenario), ..carried }
}

/// The same with the original's length, which needs no simulation.
pub fn translated(run: &Run, protocol: &'static dyn Protocol) -> Carried {
    let from = &run.scenario;
    let (values, parameters_left) = carry_values(from, protocol);
    let topology = protocol.topology(&values);
    let translator = Translator { run, protocol, topology: &topology };

    let mut faults = Vec::new();
    let mut origins = Vec::new();
    let mut left_behind = Vec::new();
    for (index, fault) in from.faults.iter().enumerate() {
        let index = index as FaultIndex;
        match translator.fault(index, fault) {
            Ok(fault) => {
                faults.push(fault);
                origins.push(index);
            }
            Err(why) => left_behind.push(LeftBehind { fault: index, why }),
        }
    }

    let mut about = from.about.clone();
    if let Some(About { faults: Some(assumed), .. }) = &mut about {
        let carried =
            faults.iter().zip(&origins).filter(|(_, origin)| assumed.contains(&from.faults[usize::from(**origin)]));
        *assumed = carried.map(|(fault, _)| fault.clone()).collect();
    }

    // The schedule is dropped, because its actions are specific to the original protocol.
    let scenario = Scenario { values, seed: from.seed, faults, until: from.until, about, ..Scenario::of(protocol) };
    Carried { scenario, origins, left_behind, parameters_left }
}

impl Carried {
    /// The omitted faults, plus those that never triggered in the translated run.
    pub fn left_behind_by(&self, run: &Run) -> Vec<LeftBehind> {
        let mut all = self.left_behind.clone();
        for (index, origin) in self.origins.iter().enumerate() {
            if !run.trace.applied(index as FaultIndex) {
                let name = self.scenario.protocol.name();
                all.push(LeftBehind {
                    fault: *origin,
                    why: say!(
                        "The fault never triggered in this run of {name}.",
                        "在{name:#}的本次运行中，该故障未触发。"
                    ),
                });
            }
        }
        all.sort_by_key(|left| left.fault);
        all
    }
}

/// Labels for two runs of one protocol that list only their differences: "Redis lock, lease 60 s".
pub fn told_apart(ours: &Run, theirs: &Run) -> [Text; 2] {
    [label_beside(ours, theirs), label_beside(theirs, ours)]
}

fn label_beside(run: &Run, other: &Run) -> Text {
    let scenario = &run.scenario;
    let beside = &other.scenario;
    let words = Words::new(scenario.protocol, &run.topology);

    let mut all = vec![scenario.protocol.name()];
    for parameter in scenario.protocol.parameters() {
        let value = scenario.values.get(parameter.key);
        if value != beside.values.get(parameter.key) {
            let value = value.map_or_else(|| Text::same("–"), |value| parameter.named(value));
            let name = &parameter.name;
            all.push(say!("{name} {value}", "{} {}", name.zh, value.zh));
        }
    }
    if scenario.seed != beside.seed {
        let seed = scenario.seed;
        all.push(say!("seed {seed}", "种子 {seed}"));
    }

    let own = scenario.faults.iter().filter(|fault| !beside.faults.contains(fault));
    all.extend(own.map(|fault| words.fault(fault)));
    if all.len() == 1 && scenario.faults.len() < beside.faults.len() {
        all.push(Text::new("without that fault", "没有该故障"));
    }

    let en = all.iter().map(|text| text.in_language(Language::English)).collect::<Vec<_>>().join(", ");
    let zh = all.iter().map(|text| text.in_language(Language::SimplifiedChinese)).collect::<Vec<_>>().join("，");
    say!("{en}", "{zh}")
}

/// Copies the parameters that both protocols have. Also returns the keys of changed parameters that could not be
/// copied.
fn carry_values(from: &Scenario, protocol: &'static dyn Protocol) -> (Values, Vec<&'static str>) {
    let mut values = Values::defaults(protocol.parameters());
    let mut left = Vec::new();
    for parameter in from.protocol.parameters() {
        let Some(value) = from.values.get(parameter.key) else { continue };
        let known = from.protocol.known_as(parameter.key);
        let theirs = protocol.parameters().iter().find(|theirs| protocol.known_as(theirs.key) == known);
        match theirs.map(|theirs| (theirs, theirs.parse(&value.to_string()))) {
            Some((theirs, Ok(value))) => values.set(theirs.key, value),
            _ if value != parameter.default() => left.push(parameter.key),
            _ => {}
        }
    }

    if protocol.conflict(&values).is_some() {
        return (Values::defaults(protocol.parameters()), from.protocol.parameters().iter().map(|p| p.key).collect());
    }
    (values, left)
}

/// Translates faults from a run to another protocol.
struct Translator<'a> {
    run: &'a Run,
    protocol: &'static dyn Protocol,
    topology: &'a Topology,
}

impl Translator<'_> {
    fn fault(&self, index: FaultIndex, fault: &Fault) -> Result<Fault, Text> {
        Ok(match fault.clone() {
            Fault::Crash { node, .. } => {
                Fault::Crash { node: self.node(node)?, injection_point: self.injection_point(index)? }
            }
            Fault::PowerLoss { node, kept, .. } => {
                Fault::PowerLoss { node: self.node(node)?, injection_point: self.injection_point(index)?, kept }
            }
            Fault::Restart { node, .. } => {
                Fault::Restart { node: self.node(node)?, injection_point: self.injection_point(index)? }
            }
            Fault::Pause { node, lasting, .. } => {
                Fault::Pause { node: self.node(node)?, injection_point: self.injection_point(index)?, lasting }
            }
            Fault::ClockJump { node, by_micros, .. } => {
                Fault::ClockJump { node: self.node(node)?, injection_point: self.injection_point(index)?, by_micros }
            }
            Fault::ClockRate { node, error_ppm, .. } => {
                Fault::ClockRate { node: self.node(node)?, injection_point: self.injection_point(index)?, error_ppm }
            }
            Fault::Partition { groups, one_way, at, lasting } => {
                let groups = groups.iter().map(|group| self.nodes(group)).collect::<Result<_, _>>()?;
                Fault::Partition { groups, one_way, at, lasting }
            }
            Fault::SlowLink { from, to, at, lasting, by } => {
                Fault::SlowLink { from: self.node(from)?, to: self.node(to)?, at, lasting, by }
            }
            Fault::Reset { one, other, at, session } => {
                Fault::Reset { one: self.node(one)?, other: self.node(other)?, at, session }
            }
            Fault::Drop { message } => Fault::Drop { message: self.message(message)? },
            Fault::Duplicate { message, after } => Fault::Duplicate { message: self.message(message)?, after },
            Fault::Delay { message, by } => Fault::Delay { message: self.message(message)?, by },
            Fault::CustomFault { node, key, arguments, .. } => self.custom_fault(index, node, key, arguments)?,
            Fault::Choose { node, pick } => Fault::Choose { node: self.node(node)?, pick },
            Fault::First { .. } => {
                return Err(Text::new(
                    "A scheduling choice applies only to the run it was made in.",
                    "指定的调度顺序仅对原运行有效。",
                ));
            }
        })
    }

    fn nodes(&self, nodes: &[NodeId]) -> Result<Vec<NodeId>, Text> {
        nodes.iter().map(|node| self.node(*node)).collect()
    }

    /// The other protocol's node with the same position, and the same rank within that position.
    fn node(&self, node: NodeId) -> Result<NodeId, Text> {
        let ours = &self.run.topology;
        let position = ours.nodes[node.index()].position;
        let rank = nodes_at(ours, position).iter().position(|other| *other == node).unwrap_or(0);
        nodes_at(self.topology, position).get(rank).copied().ok_or_else(|| {
            let node = ours.display_name(node);
            let title = self.protocol.name();
            say!("{title} has no counterpart of {node}.", "{title:#}中没有与{node:#}对应的节点。")
        })
    }

    /// The time at which the fault was injected in the original run. A fault placed after a step moves 1 µs later, so
    /// that the other run also finishes that instant first.
    fn injection_point(&self, index: FaultIndex) -> Result<InjectionPoint, Text> {
        let written = self.run.scenario.faults[usize::from(index)].injection_point();
        let later = match written {
            Some(InjectionPoint::At(at)) => return Ok(InjectionPoint::At(at)),
            Some(InjectionPoint::After(_)) => Span::micros(1),
            _ => Span::ZERO,
        };

        let Some(step) = self.run.trace.injected.get(usize::from(index)).and_then(|steps| steps.first()) else {
            return Err(Text::new(
                "The fault never triggered in the original run, so it has no injection time.",
                "该故障在原来的运行中没有触发，无法确定注入时刻。",
            ));
        };
        Ok(InjectionPoint::At(self.run.trace.steps[*step as usize].at + later))
    }

    fn message(&self, name: MessageName) -> Result<MessageName, Text> {
        let kind = name.kind;
        let known = self.protocol.terms().iter().find(|term| term.kind == kind);
        let Some(term) = known else {
            let title = self.protocol.name();
            let label = Words::new(self.run.scenario.protocol, &self.run.topology).label(kind);
            return Err(say!("{title} has no {label} message.", "{title:#}中没有{label:#}消息。"));
        };
        Ok(MessageName { kind: term.kind, from: self.node(name.from)?, to: self.node(name.to)?, ..name })
    }

    fn custom_fault(
        &self,
        index: FaultIndex,
        node: NodeId,
        key: &'static str,
        arguments: Vec<u32>,
    ) -> Result<Fault, Text> {
        let title = self.protocol.name();
        let node = self.node(node)?;
        let theirs = faultline_protocol::disk::custom_fault(self.protocol.custom_faults(), key);
        match theirs {
            Some(theirs) if (theirs.applies)(node, self.topology) && theirs.arguments.len() == arguments.len() => {
                Ok(Fault::CustomFault {
                    node,
                    injection_point: self.injection_point(index)?,
                    key: theirs.key,
                    arguments,
                })
            }
            _ => Err(say!("{title} does not support this fault.", "{title:#}不支持这种故障。")),
        }
    }
}

fn nodes_at(topology: &Topology, position: Position) -> Vec<NodeId> {
    let all = (0..topology.nodes.len()).map(|index| NodeId(index as u8));
    all.filter(|node| topology.nodes[node.index()].position == position).collect()
}

/// The point at which two runs diverge: the first step of each that the other does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Difference {
    /// `None` if that run has no more steps.
    pub ours: Option<StepIndex>,
    pub theirs: Option<StepIndex>,
    /// The earlier of the two.
    pub at: Instant,
    /// Whether the runs take equivalent steps throughout, and differ only in timing.
    pub only_in_time: bool,
}

impl Difference {
    /// The events that the two steps belong to.
    pub fn events(&self, ours: &Run, theirs: &Run) -> (Option<EventIndex>, Option<EventIndex>) {
        (self.ours.map(|step| ours.trace.event_of(step)), self.theirs.map(|step| theirs.trace.event_of(step)))
    }
}

/// The first difference between two runs, if any.
///
/// Runs of one protocol are compared step by step. Different protocols use different message names, so each node is
/// compared with its counterpart on abstract steps, such as receiving a request or making a decision durable. The
/// result is the earliest step without an equivalent, or else the earliest that happens at a different time.
pub fn first_difference(ours: &Run, theirs: &Run) -> Option<Difference> {
    if ours.scenario.protocol.id() == theirs.scenario.protocol.id() {
        return first_different_step(ours, theirs);
    }

    let mine = abstract_steps(ours);
    let yours = abstract_steps(theirs);
    let counterparts: SortedSet<_> = mine.keys().chain(yours.keys()).copied().collect();
    let none = Vec::new();
    let earliest = |same: &dyn Fn(&AbstractStep, &AbstractStep) -> bool| {
        let divergences = counterparts.iter().filter_map(|counterpart| {
            let mine = mine.get(counterpart).unwrap_or(&none);
            let yours = yours.get(counterpart).unwrap_or(&none);
            let count = mine.iter().zip(yours).take_while(|(mine, yours)| same(mine, yours)).count();
            difference(ours, theirs, mine.get(count).map(|item| item.step), yours.get(count).map(|item| item.step))
        });
        divergences.min_by_key(|difference| difference.at)
    };

    if let Some(in_kind) = earliest(&|mine, yours| mine.kind == yours.kind) {
        return Some(in_kind);
    }
    let in_time = earliest(&|mine, yours| time_of(ours, mine.step) == time_of(theirs, yours.step))?;
    Some(Difference { only_in_time: true, ..in_time })
}

fn time_of(run: &Run, step: StepIndex) -> Instant {
    run.trace.steps[step as usize].at
}

fn difference(
    ours: &Run,
    theirs: &Run,
    our_step: Option<StepIndex>,
    their_step: Option<StepIndex>,
) -> Option<Difference> {
    let our_time = our_step.map(|step| time_of(ours, step));
    let their_time = their_step.map(|step| time_of(theirs, step));
    let at = [our_time, their_time].into_iter().flatten().min()?;
    Some(Difference { ours: our_step, theirs: their_step, at, only_in_time: false })
}

/// The first step at which two runs of one protocol differ, including in names and due times.
pub fn first_different_step(ours: &Run, theirs: &Run) -> Option<Difference> {
    let mine = &ours.trace.steps;
    let yours = &theirs.trace.steps;
    let same = (0..mine.len().min(yours.len())).take_while(|step| same_step(ours, theirs, *step)).count();
    let our_step = (same < mine.len()).then_some(same as StepIndex);
    let their_step = (same < yours.len()).then_some(same as StepIndex);
    difference(ours, theirs, our_step, their_step)
}

fn same_step(ours: &Run, theirs: &Run, step: usize) -> bool {
    let mine = ours.trace.steps[step];
    let yours = theirs.trace.steps[step];
    if (mine.at, mine.node) != (yours.at, yours.node) {
        return false;
    }

    let message = |mine, yours| ours.trace.message(mine).name == theirs.trace.message(yours).name;
    match (mine.kind, yours.kind) {
        (StepKind::Deliver(mine), StepKind::Deliver(yours)) | (StepKind::Send(mine), StepKind::Send(yours)) => {
            message(mine, yours)
        }
        (StepKind::Lose(mine, why), StepKind::Lose(yours, other)) => why == other && message(mine, yours),
        (StepKind::Fire(mine), StepKind::Fire(yours))
        | (StepKind::Durable(mine), StepKind::Durable(yours))
        | (StepKind::Write(mine), StepKind::Write(yours))
        | (StepKind::Set(mine), StepKind::Set(yours))
        | (StepKind::Cancel(mine), StepKind::Cancel(yours)) => {
            let mine = ours.trace.local(mine);
            let yours = theirs.trace.local(yours);
            (mine.name, mine.due) == (yours.name, yours.due)
        }
        (StepKind::Inject(mine), StepKind::Inject(yours)) | (StepKind::Heal(mine), StepKind::Heal(yours)) => {
            ours.scenario.faults.get(usize::from(mine)) == theirs.scenario.faults.get(usize::from(yours))
        }
        (mine, yours) => mine == yours,
    }
}

/// A step without its protocol-specific names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AbstractKind {
    Starts,
    Receives(Tone),
    Sends(Tone),
    Loses(Tone),
    Decides(Outcome),
    TimesOut,
    Disconnected,
    FaultBegins,
    FaultEnds,
}

#[derive(Clone, Copy)]
struct AbstractStep {
    step: StepIndex,
    kind: AbstractKind,
}

/// Each node's abstract steps in order, keyed by the node's position and rank.
fn abstract_steps(run: &Run) -> SortedMap<(Position, u8), Vec<AbstractStep>> {
    let mut ranks: SortedMap<Position, u8> = SortedMap::new();
    let mut counterparts = Vec::new();
    for node in &run.topology.nodes {
        let rank = ranks.entry(node.position).or_default();
        counterparts.push((node.position, *rank));
        *rank += 1;
    }

    let mut abstract_steps: SortedMap<_, Vec<_>> = SortedMap::new();
    let tone = |message| run.trace.message(message).payload.tone();
    for (index, step) in run.trace.steps.iter().enumerate() {
        let kind = match step.kind {
            StepKind::Start => AbstractKind::Starts,
            StepKind::Deliver(message) => AbstractKind::Receives(tone(message)),
            StepKind::Send(message) => AbstractKind::Sends(tone(message)),
            StepKind::Lose(message, _) => AbstractKind::Loses(tone(message)),
            StepKind::Durable(record) => match run.trace.local(record).payload.tone() {
                Tone::Decision(outcome) => AbstractKind::Decides(outcome),
                _ => continue,
            },
            StepKind::Fire(_) => AbstractKind::TimesOut,
            StepKind::Disconnected(_) => AbstractKind::Disconnected,
            StepKind::Inject(_) => AbstractKind::FaultBegins,
            StepKind::Heal(_) => AbstractKind::FaultEnds,
            StepKind::Write(_) | StepKind::Fsync | StepKind::Set(_) | StepKind::Cancel(_) => continue,
        };
        abstract_steps
            .entry(counterparts[step.node.index()])
            .or_default()
            .push(AbstractStep { step: index as StepIndex, kind });
    }
    abstract_steps
}
