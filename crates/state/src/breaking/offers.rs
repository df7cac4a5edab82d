//! One-click actions: the scenario's suggestions, and default faults for the next node or message.

use super::purpose::{self, Purpose, Trial};
use super::verbs::Verb;
use crate::address::CATALOGUE;
use crate::{PlayerState, ScenarioEdit};
use faultline_figure::ShownRun;
use faultline_figure::suggested;
use faultline_protocol::scenario::{SuggestedChange, Suggestion};
use faultline_scenario::notation::Notation;
use faultline_scenario::words::Words;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::recorder::Status;
use faultline_sim::time::Instant;
use faultline_sim::topology::Position;
use faultline_sim::trace::{EventIndex, Message, NodeId, StepKind};
use faultline_text::Text;
use faultline_text::say;

/// A one-click action.
pub struct Offer {
    pub name: Text,
    pub purpose: Purpose,
    /// `None` if it has been applied already.
    pub change: Option<ScenarioEdit>,
}

/// Default faults pad the list to this many.
const FAULTS_MIN: usize = 2;

/// The actions that apply at the playhead, and those already applied. Both follow from the run, not from how the user got there.
pub fn offers(player: &PlayerState, trials: &[Trial]) -> Vec<Offer> {
    let suggestions = player.scenario_spec.map_or(&[][..], |spec| spec.0.suggestions);
    let mut offers: Vec<Offer> = Vec::new();
    for (suggestion, trial) in suggestions.iter().zip(trials) {
        let change = open_change(player, now(player), suggestion).filter(|_| trial.applies);
        if change.is_some() || is_applied(player, suggestion) {
            offers.push(Offer { name: suggestion.name.clone(), purpose: trial.purpose, change });
        }
    }
    // List the last manual edit too, so that it can be undone here.
    if let Some(last) = player.history.last().filter(|last| offers.iter().all(|offer| offer.name != last.edit)) {
        let purpose = purpose::of_edit(&last.scenario, &player.run.scenario);
        offers.push(Offer { name: last.edit.clone(), purpose, change: None });
    }
    for Verb { name, change } in default_faults(player) {
        let faults = || offers.iter().filter(|offer| offer.purpose == Purpose::Break && offer.change.is_some());
        let is_known = faults().filter_map(|offer| offer.change.as_ref()).any(|known| is_same(known, &change));
        let is_suggested = suggestions.iter().any(|suggestion| suggestion.name == name);
        if faults().count() < FAULTS_MIN && !is_known && !is_suggested && may_apply(&player.run, &change) {
            offers.push(Offer { name, purpose: Purpose::Break, change: Some(change) });
        }
    }
    offers
}

/// A suggestion's edit, unless the run has it already or shows that it cannot apply.
pub(super) fn open_change(player: &PlayerState, now: Instant, suggestion: &Suggestion) -> Option<ScenarioEdit> {
    let change = read(&player.run, now, suggestion).filter(|change| may_apply(&player.run, change))?;
    // A node that has crashed again can be restarted again.
    let is_restart = matches!(&change, ScenarioEdit::Add(faults) if matches!(faults[..], [Fault::Restart { .. }]));
    (is_restart || !is_applied(player, suggestion)).then_some(change)
}

fn may_apply(run: &ShownRun, change: &ScenarioEdit) -> bool {
    let ScenarioEdit::Add(faults) = change else { return true };
    faults.iter().all(|fault| suggested::may_apply(run, fault))
}

/// Whether the run has what a suggestion adds to its scenario.
pub(super) fn is_applied(player: &PlayerState, suggestion: &Suggestion) -> bool {
    let run = &player.run;
    let scenario = &run.scenario;
    let notation = Notation::new(scenario.protocol, &run.topology);
    let faults = |texts: &[&str]| texts.iter().filter_map(|text| notation.fault(text).ok()).collect::<Vec<_>>();
    match suggestion.change {
        SuggestedChange::Fault(text) => {
            let own = faults(player.scenario_spec.map_or(&[], |spec| spec.0.faults));
            let mut added = scenario.faults.iter().enumerate().filter(|(_, fault)| !own.contains(fault));
            added.any(|(index, _)| suggested::is_instance(run, text, index))
        }
        SuggestedChange::Instead(texts) => scenario.faults.len() == texts.len() && scenario.faults == faults(texts),
        SuggestedChange::Protocol(id) => scenario.protocol.id() == id,
        SuggestedChange::Parameter(key, text) => {
            let parameter = scenario.protocol.parameters().iter().find(|parameter| parameter.key == key);
            parameter.is_some_and(|parameter| parameter.parse(text).ok() == scenario.values.get(key))
        }
    }
}

/// What `now` means at the playhead. It is the same whichever picture the run has opened on.
pub(super) fn now(player: &PlayerState) -> Instant {
    let playhead = if player.cursor == player.resting_event() { player.run.story().decisive } else { player.cursor };
    suggested_at(&player.run, playhead)
}

/// Whether two edits inject the same kind of fault at the same node or message.
fn is_same(one: &ScenarioEdit, other: &ScenarioEdit) -> bool {
    let (ScenarioEdit::Add(one), ScenarioEdit::Add(other)) = (one, other) else { return false };
    let ([one, ..], [other, ..]) = (&one[..], &other[..]) else { return false };
    let target = |fault: &Fault| (std::mem::discriminant(fault), fault.node(), fault.message());
    let has_target = one.node().is_some() || one.message().is_some();
    if has_target { target(one) == target(other) } else { one == other }
}

/// The instant that `now` means in a suggested fault. A failing run rests on its decisive event, which is often the crash itself, so
/// there it means the instant by which the consequences have played out.
pub fn suggested_at(run: &ShownRun, playhead: EventIndex) -> Instant {
    match run.key_events.last() {
        _ if playhead != run.story().decisive || run.story().note.is_none() => run.trace.event(playhead).at,
        Some(last) => run.trace.event(last.event).at,
        None => run.trace.end(),
    }
}

/// The edit that a suggestion makes at a given time; `None` if it would change nothing.
pub fn read(run: &ShownRun, at: Instant, suggestion: &Suggestion) -> Option<ScenarioEdit> {
    let scenario = &run.scenario;
    Some(match suggestion.change {
        SuggestedChange::Fault(text) => {
            let fault = suggested::fault(run, text, at)?;
            if scenario.faults.contains(&fault) {
                return None;
            }
            ScenarioEdit::Add(vec![fault])
        }
        SuggestedChange::Instead(texts) => {
            let notation = Notation::new(scenario.protocol, &run.topology);
            let faults = texts.iter().map(|text| notation.fault(text).ok()).collect::<Option<Vec<_>>>()?;
            ScenarioEdit::Faults(Some(faults).filter(|faults| scenario.faults != *faults)?)
        }
        SuggestedChange::Protocol(id) => {
            let protocol = CATALOGUE.protocol(id).filter(|protocol| protocol.id() != scenario.protocol.id())?;
            ScenarioEdit::Protocol(protocol)
        }
        SuggestedChange::Parameter(key, value) => {
            let parameter = scenario.protocol.parameters().iter().find(|parameter| parameter.key == key)?;
            let value = parameter.parse(value).ok().filter(|value| scenario.values.get(key) != Some(*value))?;
            ScenarioEdit::Set(parameter.key, value)
        }
    })
}

/// Faults that apply to any run at any time.
fn default_faults(player: &PlayerState) -> Vec<Verb> {
    let run = &player.run;
    let topology = &player.run.topology;
    let mut verbs = Vec::new();
    let next = next_to_act(player);
    let at = player.at();
    if let Some(node) = next {
        let name = topology.display_name(node);
        let crash = Fault::Crash { node, injection_point: InjectionPoint::At(at) };
        verbs.push(Verb { name: say!("Crash {name}", "让{name:#}宕机"), change: ScenarioEdit::Add(vec![crash]) });
    }
    let in_flight = next_to_arrive(player);
    if let Some(message) = in_flight {
        let what = Words::new(run.scenario.protocol, topology).message(&message.name);
        let drop = Fault::Drop { message: message.name };
        verbs.push(Verb { name: say!("Drop {what}", "丢弃{what:#}"), change: ScenarioEdit::Add(vec![drop]) });
    }
    if let Some(node) = next {
        let name = topology.display_name(node);
        let others = (0..topology.nodes.len() as u8).map(NodeId).filter(|other| *other != node).collect();
        let partition = Fault::Partition { groups: vec![vec![node], others], one_way: false, at, lasting: None };
        verbs.push(Verb { name: say!("Isolate {name}", "隔离{name:#}"), change: ScenarioEdit::Add(vec![partition]) });
    }
    verbs
}

/// How many messages before the playhead are searched for one in flight.
const LOOKBACK: usize = 64;

/// A datagram that can still be dropped: in flight at the playhead, or else the next to be sent.
fn next_to_arrive(player: &PlayerState) -> Option<&Message> {
    let trace = &player.run.trace;
    // Messages are sorted by send time.
    let later = trace.messages.partition_point(|message| trace.event_of(message.sent) <= player.cursor);
    let arrives_later = |message: &&Message| match message.ends.first() {
        Some(end) => trace.event_of(*end) > player.cursor,
        None => true,
    };
    let datagrams = trace.messages[later.saturating_sub(LOOKBACK)..].iter().filter(|message| !message.connected);
    datagrams.take(2 * LOOKBACK).find(arrives_later)
}

/// The next node to act, or else any that is up. Clients come last: a fault there only stops the workload.
fn next_to_act(player: &PlayerState) -> Option<NodeId> {
    let trace = &player.run.trace;
    let is_server = |node: &NodeId| player.run.topology.nodes[node.index()].position != Position::Initiator;
    let acts = |event: &EventIndex| {
        let step = trace.event(*event);
        matches!(step.kind, StepKind::Deliver(_) | StepKind::Fire(_) | StepKind::Durable(_)) && is_server(&step.node)
    };
    let here = player.run.len().checked_sub(1).map(|last| player.cursor.min(last))?;
    let next = (here + 1..player.run.len()).find(acts).unwrap_or(here);
    let is_up = |node: &NodeId| player.scene.nodes[node.index()].status != Status::Down;
    let others = (0..player.run.topology.nodes.len() as u8).rev().map(NodeId);
    [trace.event(next).node].into_iter().chain(others).filter(is_up).min_by_key(|node| !is_server(node))
}
