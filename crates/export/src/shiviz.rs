//! ShiViz export, in its default log format (<https://bestchai.bitbucket.io/shiviz/>): a line with the event, then a
//! line with its host and vector clock. An event and its immediate effects are one entry. Network faults belong to no
//! host and are omitted. A first line with the run's link is ignored by ShiViz.

use super::Export;
use faultline_picture::table::Table;
use faultline_scenario::words::exactly;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, Step, StepKind};
use std::collections::BTreeMap;
use std::fmt::Write;

/// A vector clock.
type Clock = BTreeMap<NodeId, u32>;

pub(super) fn write(export: &Export) -> String {
    let run = &*export.run;
    let table = Table::with_ids(run, export.language);
    let mut clocks: Vec<Clock> = vec![Clock::new(); run.topology.nodes.len()];
    // The sender's clock for each message. Messages sent before the range have none.
    let mut sent: BTreeMap<MessageIndex, Clock> = BTreeMap::new();
    let mut text = export.carried_link().map_or_else(String::new, |link| format!("{link}\n"));
    for event in export.range.events() {
        let Step { at, node, kind } = run.trace.event(event);
        if !is_host_event(export, kind) {
            continue;
        }
        if let StepKind::Deliver(message) = kind {
            for (host, seen) in sent.get(&message).into_iter().flatten() {
                let known = clocks[node.index()].entry(*host).or_default();
                *known = (*known).max(*seen);
            }
        }
        *clocks[node.index()].entry(node).or_default() += 1;
        let clock = &clocks[node.index()];
        for step in &run.trace.steps_of(event)[1..] {
            if let StepKind::Send(message) = step.kind {
                sent.insert(message, clock.clone());
            }
        }
        let written: Vec<String> =
            clock.iter().map(|(host, acted)| format!("\"{}\":{acted}", run.topology.name(*host))).collect();
        let words = words(&table, event);
        let host = run.topology.name(node);
        let clock = written.join(",");
        writeln!(text, "{} {words}\n{host} {{{clock}}}", exactly(at)).expect("writing to a String cannot fail");
    }
    text
}

/// Whether an event happens on a host rather than in the network.
fn is_host_event(export: &Export, kind: StepKind) -> bool {
    match kind {
        StepKind::Lose(..) => false,
        StepKind::Inject(fault) | StepKind::Heal(fault) => {
            export.run.scenario.faults.get(usize::from(fault)).is_some_and(|fault| fault.node().is_some())
        }
        _ => true,
    }
}

fn words(table: &Table, event: EventIndex) -> String {
    let happens = table.event(event);
    let effects = table.effects(event);
    if effects.is_empty() { happens } else { format!("{happens} | {effects}") }
}
