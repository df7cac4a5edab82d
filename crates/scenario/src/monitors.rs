//! Property checking for one run: feeds each step to the monitors and computes the final verdicts.

use super::Scenario;
use super::run::{PropertyVerdict, Run};
use faultline_check::{Monitor, MonitorOutput, Property, PropertyKind, Verdict, View};
use faultline_protocol::Protocol;
use faultline_sim::node::Node;
use faultline_sim::recorder::{Recording, Watcher};
use faultline_sim::show::Condition;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Ending, EventIndex, NodeId, Step, Trace};
use faultline_text::Text;
use faultline_text::say;
use std::mem::discriminant;
use std::sync::Arc;

/// A property's monitor and its latest result.
struct Monitored {
    property: &'static Property,
    monitor: Box<dyn Monitor>,
    state: State,
    /// As [`PropertyVerdict::turns`].
    turns: Vec<EventIndex>,
}

impl Monitored {
    fn is_satisfied(&self) -> bool {
        match self.state {
            State::Initial => self.property.is_so_at_first(),
            State::Met => true,
            State::Violated(..) | State::Pending(_) => false,
        }
    }
}

enum State {
    Initial,
    Violated(EventIndex, Text),
    Met,
    Pending(Text),
}

/// The monitors of one run, and the conditions that only a global observer can see.
pub struct RunMonitors {
    protocol: &'static dyn Protocol,
    monitored: Vec<Monitored>,
    witnessed: Vec<(NodeId, Condition)>,
    /// The scenario's horizon.
    pub until: Instant,
    /// When the state of any property last changed.
    pub last_change: Instant,
    /// The limit of the interpreter that has ended the run.
    limit: Option<Text>,
    /// For the reasons of failures.
    names: Vec<(NodeId, Text)>,
}

impl RunMonitors {
    pub fn new(scenario: &Scenario) -> RunMonitors {
        let monitored = scenario.properties().map(|property| Monitored {
            property,
            monitor: (property.monitor)(),
            state: State::Initial,
            turns: Vec::new(),
        });
        RunMonitors {
            protocol: scenario.protocol,
            monitored: monitored.collect(),
            witnessed: Vec::new(),
            until: Instant::START + scenario.until,
            last_change: Instant::START,
            limit: None,
            names: Vec::new(),
        }
    }

    pub fn has_pending(&self) -> bool {
        self.monitored.iter().any(|monitored| matches!(monitored.state, State::Pending(_)))
    }

    /// The verdicts in property order, and the events that decided them.
    pub fn finish(self, trace: &Trace, ending: Ending) -> (Vec<PropertyVerdict>, Vec<EventIndex>) {
        let end = if ending == Ending::Horizon { self.until } else { trace.end() };
        let last = trace.events.len().saturating_sub(1) as EventIndex;
        let mut settled = Vec::new();
        let mut verdicts = Vec::new();
        for monitored in self.monitored {
            let limit = monitored.monitor.limit().or(self.limit.as_ref()).cloned();
            let verdict = match (monitored.property.kind, monitored.state) {
                (_, State::Violated(at, why)) => Verdict::Violated { at, why },
                (PropertyKind::Always | PropertyKind::Eventually, _) if limit.is_some() => {
                    Verdict::NotYet { why: limit.unwrap_or(Text::NONE) }
                }
                (PropertyKind::Always, _) | (_, State::Met) => Verdict::Holds,
                (PropertyKind::Sometimes, _) => Verdict::NotSeen,
                (PropertyKind::Eventually, State::Initial) => Verdict::Holds,
                (PropertyKind::Eventually, State::Pending(why)) if ending == Ending::Quiescent => {
                    Verdict::Violated { at: last, why }
                }
                (PropertyKind::Eventually, State::Pending(why)) => Verdict::NotYet { why: unresolved_at(&why, end) },
            };
            if let Verdict::Violated { at, .. } = &verdict {
                settled.push(*at);
            }
            if matches!(monitored.property.kind, PropertyKind::Eventually | PropertyKind::Sometimes)
                && verdict == Verdict::Holds
            {
                settled.extend(monitored.turns.last());
            }
            let line = monitored.monitor.failed_line();
            verdicts.push(PropertyVerdict { property: monitored.property, verdict, line, turns: monitored.turns });
        }
        (verdicts, settled)
    }
}

impl Watcher for RunMonitors {
    /// Feeds a step to every monitor. A violation is final.
    fn observe(&mut self, step: Step, trace: &Trace, nodes: &[Arc<dyn Node>]) {
        let view = View::new(step, trace, nodes).with_names(&self.names);
        let event = trace.events.len().saturating_sub(1) as EventIndex;
        self.limit = nodes[step.node.index()].limit().cloned();
        self.witnessed = self.protocol.witnessed(&view);
        for monitored in &mut self.monitored {
            if matches!(monitored.state, State::Violated(..)) {
                continue;
            }
            let state = match monitored.monitor.observe(&view) {
                MonitorOutput::Unchanged => continue,
                MonitorOutput::Broken(why) => State::Violated(event, why),
                MonitorOutput::Met => State::Met,
                MonitorOutput::Pending(why) => State::Pending(why),
            };
            if discriminant(&state) != discriminant(&monitored.state) {
                self.last_change = step.at;
            }
            let was_satisfied = monitored.is_satisfied();
            monitored.state = state;
            if monitored.is_satisfied() != was_satisfied {
                monitored.turns.push(event);
            }
        }
    }

    fn witnessed(&self) -> &[(NodeId, Condition)] {
        &self.witnessed
    }
}

/// A run's verdicts with the names of its topology in their reasons. It checks the run again, up to its last failure.
/// A run that was made in the worker cannot be replayed, and keeps its reasons.
pub fn reworded(run: &Run) -> Vec<PropertyVerdict> {
    let mut verdicts = run.verdicts.clone();
    let Some(last) = verdicts.iter().filter_map(|result| failing_event(run, result)).max() else { return verdicts };
    let Some(mut driver) = run.replay() else { return verdicts };

    let monitors = RunMonitors { names: run.topology.renamed.clone(), ..RunMonitors::new(&run.scenario) };
    let mut recording = Recording::new(run.topology.nodes.len(), run.scenario.faults.len(), monitors);
    while driver.steps() < run.end_of(last) && driver.advance(&mut recording).is_none() {}

    let (named, _) = recording.watcher.finish(&run.trace, run.ending);
    for (result, named) in verdicts.iter_mut().zip(named) {
        if let Verdict::Violated { why, .. } | Verdict::NotYet { why } = &mut result.verdict
            && let Verdict::Violated { why: reworded, .. } | Verdict::NotYet { why: reworded } = named.verdict
        {
            *why = reworded;
        }
    }
    verdicts
}

fn failing_event(run: &Run, result: &PropertyVerdict) -> Option<EventIndex> {
    match result.verdict {
        Verdict::Violated { at, .. } => Some(at),
        Verdict::NotYet { .. } => run.len().checked_sub(1),
        Verdict::Holds | Verdict::NotSeen => None,
    }
}

fn unresolved_at(why: &Text, end: Instant) -> Text {
    let en = &why.en;
    let zh = &why.zh;
    let end = crate::words::instant(end);
    say!("{en} (unresolved when the run ends at {end})", "{zh}（运行到 {end} 结束时仍未解决）")
}
