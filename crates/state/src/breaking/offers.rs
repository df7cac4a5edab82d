//! What is offered at this instant, one press each: what the scenario suggests, by what it is for; and faults for whoever acts
//! or arrives next.

use super::purpose::{self, Purpose};
use super::verbs::Verb;
use crate::address::CATALOGUE;
use crate::{Bench, Change};
use faultline_protocol::entry::{Change as Suggested, Suggestion};
use faultline_scenario::notation::Notation;
use faultline_scenario::run::Run;
use faultline_scenario::words::Words;
use faultline_sim::fault::{Fault, Place};
use faultline_sim::recorder::Status;
use faultline_sim::time::Instant;
use faultline_sim::topology::Position;
use faultline_sim::trace::{EventIndex, Message, NodeId, StepKind};
use faultline_text::Text;
use faultline_text::say;

/// One press.
pub struct Offer {
    pub name: Text,
    pub purpose: Purpose,
    /// What it does; none if that has been done.
    pub change: Option<Change>,
}

/// So many faults are offered at least.
const FAULTS_MIN: usize = 2;

/// What to offer at the pen, with what has been done.
pub fn offers(bench: &Bench, purposes: &[Purpose]) -> Vec<Offer> {
    let suggestions = bench.entry.map_or(&[][..], |entry| entry.0.suggestions);
    let mut offers: Vec<Offer> = Vec::new();
    for (suggestion, purpose) in suggestions.iter().zip(purposes) {
        let done = bench.history.has(&suggestion.name);
        let change = read(&bench.run, suggested_at(&bench.run, bench.cursor), suggestion).filter(|_| !done);
        if done || change.is_some() {
            offers.push(Offer { name: suggestion.name.clone(), purpose: *purpose, change });
        }
    }
    // What was done otherwise can be taken back here too.
    if let Some(last) = bench.history.last().filter(|last| offers.iter().all(|offer| offer.name != last.edit)) {
        let purpose = purpose::of_edit(&last.scenario, &bench.run.scenario);
        offers.push(Offer { name: last.edit.clone(), purpose, change: None });
    }
    for Verb { name, change } in at_hand(bench) {
        let faults = || offers.iter().filter(|offer| offer.purpose == Purpose::Break && offer.change.is_some());
        let is_known = faults().filter_map(|offer| offer.change.as_ref()).any(|known| is_same(known, &change));
        if faults().count() < FAULTS_MIN && !is_known && !bench.history.has(&name) {
            offers.push(Offer { name, purpose: Purpose::Break, change: Some(change) });
        }
    }
    offers
}

/// Whether two do the same, whatever they are called: strike one node, or one message, in one way.
fn is_same(one: &Change, other: &Change) -> bool {
    let (Change::Add(one), Change::Add(other)) = (one, other) else { return false };
    let ([one, ..], [other, ..]) = (&one[..], &other[..]) else { return false };
    let struck = |fault: &Fault| (std::mem::discriminant(fault), fault.node(), fault.message());
    let strikes_one = one.node().is_some() || one.message().is_some();
    if strikes_one { struck(one) == struck(other) } else { one == other }
}

/// The instant that `now` means in a suggested fault. A run rests on its decisive event, which is often the crash itself, so
/// there it means the instant by which the consequences have played out.
pub fn suggested_at(run: &Run, playhead: EventIndex) -> Instant {
    match run.beats.last() {
        _ if playhead != run.story().decisive => run.trace.event(playhead).at,
        Some(last) => run.trace.event(last.event).at,
        None => run.trace.end(),
    }
}

/// What a suggestion does to a run at an instant; none if that would change nothing.
pub fn read(run: &Run, at: Instant, suggestion: &Suggestion) -> Option<Change> {
    let scenario = &run.scenario;
    Some(match suggestion.change {
        Suggested::Fault(text) => {
            let notation = Notation::new(scenario.protocol, &run.topology).with_now(at);
            let fault = notation.fault(text).ok()?;
            if scenario.faults.contains(&fault) {
                return None;
            }
            Change::Add(vec![fault])
        }
        Suggested::Instead(texts) => {
            let notation = Notation::new(scenario.protocol, &run.topology);
            let faults = texts.iter().map(|text| notation.fault(text).ok()).collect::<Option<Vec<_>>>()?;
            Change::Faults(Some(faults).filter(|faults| scenario.faults != *faults)?)
        }
        Suggested::Protocol(id) => {
            let protocol = CATALOGUE.protocol(id).filter(|protocol| protocol.id() != scenario.protocol.id())?;
            Change::Protocol(protocol)
        }
        Suggested::Parameter(key, value) => {
            let parameter = scenario.protocol.parameters().iter().find(|parameter| parameter.key == key)?;
            let value = parameter.parse(value).ok().filter(|value| scenario.values.get(key) != Some(*value))?;
            Change::Set(parameter.key, value)
        }
    })
}

/// What can be done to any run at any instant.
fn at_hand(bench: &Bench) -> Vec<Verb> {
    let (run, topology) = (&bench.run, &bench.run.topology);
    let mut verbs = Vec::new();
    let next = next_to_act(bench);
    let at = bench.at();
    if let Some(node) = next {
        let name = topology.name(node);
        let crash = Fault::Crash { node, place: Place::At(at) };
        verbs.push(Verb { name: say!("Crash {name}", "让 {name} 宕机"), change: Change::Add(vec![crash]) });
    }
    let under_way = next_to_arrive(bench);
    if let Some(message) = under_way {
        let what = Words::new(run.scenario.protocol, topology).message(&message.name);
        let lose = Fault::Drop { message: message.name };
        verbs.push(Verb { name: say!("Lose {what}", "丢失 {}", what.zh), change: Change::Add(vec![lose]) });
    }
    if let Some(node) = next {
        let name = topology.name(node);
        let others = (0..topology.nodes.len() as u8).map(NodeId).filter(|other| *other != node).collect();
        let cut = Fault::Partition { groups: vec![vec![node], others], one_way: false, at, lasting: None };
        verbs.push(Verb { name: say!("Cut {name} off", "断开 {name} 的网络"), change: Change::Add(vec![cut]) });
    }
    verbs
}

/// How many messages before the pen are looked at for one that is still under way.
const LOOKED_BACK: usize = 64;

/// A datagram that can still be lost: under way at the pen, else the next to be sent.
fn next_to_arrive(bench: &Bench) -> Option<&Message> {
    let trace = &bench.run.trace;
    // Messages stand in the order in which they were sent.
    let later = trace.messages.partition_point(|message| trace.event_of(message.sent) <= bench.cursor);
    let arrives_later = |message: &&Message| match message.ends.first() {
        Some(end) => trace.event_of(*end) > bench.cursor,
        None => true,
    };
    let datagrams = trace.messages[later.saturating_sub(LOOKED_BACK)..].iter().filter(|message| !message.connected);
    datagrams.take(2 * LOOKED_BACK).find(arrives_later)
}

/// The next node to act, or else any that is up. Clients come last: a fault there only stops the workload.
fn next_to_act(bench: &Bench) -> Option<NodeId> {
    let trace = &bench.run.trace;
    let serves = |node: &NodeId| bench.run.topology.nodes[node.index()].position != Position::Initiator;
    let acts = |event: &EventIndex| {
        let step = trace.event(*event);
        matches!(step.kind, StepKind::Deliver(_) | StepKind::Fire(_) | StepKind::Durable(_)) && serves(&step.node)
    };
    let here = bench.run.len().checked_sub(1).map(|last| bench.cursor.min(last))?;
    let next = (here + 1..bench.run.len()).find(acts).unwrap_or(here);
    let runs = |node: &NodeId| bench.scene.nodes[node.index()].status != Status::Down;
    let others = (0..bench.run.topology.nodes.len() as u8).rev().map(NodeId);
    [trace.event(next).node].into_iter().chain(others).filter(runs).min_by_key(|node| !serves(node))
}
