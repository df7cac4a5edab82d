//! The log panel: accepted proposals and their quorums.

use super::acceptor::Acceptor;
use super::properties::{accepted_in, recovered};
use super::rules::{AcceptanceLog, AcceptorState, Number, Proposal};
use super::settings::Settings;
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::sync::Arc;

/// Each acceptor with its volatile state, if it is up, and its disk.
pub fn acceptors(nodes: &[Arc<dyn Node>]) -> impl Iterator<Item = (NodeId, Option<&Acceptor>, &AcceptorState)> {
    (0..nodes.len() as u8).filter_map(|index| {
        let (acceptor, disk) = look::<Acceptor>(&*nodes[usize::from(index)])?;
        Some((NodeId(index), acceptor, disk))
    })
}

/// All acceptances up to and including this moment.
pub fn acceptances(context: &EventContext) -> AcceptanceLog {
    let mut acceptances = AcceptanceLog::default();
    for step in (0..=context.event).flat_map(|event| context.trace.steps_of(event)) {
        if let Some(proposal) = accepted_in(*step, context.trace) {
            acceptances.note(step.node, proposal);
        }
    }
    for (node, acceptor, disk) in acceptors(context.after) {
        if let Some(proposal) = recovered((acceptor, disk)) {
            acceptances.note(node, proposal);
        }
    }
    acceptances
}

fn epoch(number: Option<Number>) -> Epoch {
    number.map_or_else(Epoch::default, |number| Epoch {
        number: (number.round - 1) * 3 + u32::from(number.proposer),
        name: number.to_string(),
    })
}

/// An acceptor's state as a one-entry log.
fn server(context: &EventContext, node: NodeId, acceptor: Option<&Acceptor>, disk: &AcceptorState) -> ServerLog {
    let kept = acceptor.map_or(disk, Acceptor::state);
    let learned = acceptor.and_then(Acceptor::learned);
    let before = look::<Acceptor>(&*context.before[node.index()]).and_then(|(acceptor, _)| acceptor);
    let entry = kept.accepted.map(|proposal| LogEntry {
        epoch: epoch(Some(proposal.number)),
        value: Some(proposal.value.to_string()),
        state: match learned {
            Some(value) if value == proposal.value => EntryState::Decided,
            _ if disk.accepted == kept.accepted => EntryState::OnDisk,
            _ => EntryState::InMemory,
        },
        is_new: before.is_some_and(|before| before.state().accepted != kept.accepted),
    });
    ServerLog {
        node,
        role: if acceptor.is_some() { ServerRole::Follows } else { ServerRole::Down },
        epoch: epoch(kept.promised),
        snapshot: 0,
        applied: learned.map_or(0, |_| 1),
        entries: entry.into_iter().map(Some).collect(),
        lease: None,
    }
}

/// The acceptors that promised the highest number.
fn promised(context: &EventContext, settings: &Settings) -> Option<Quorum> {
    let number = acceptors(context.after).filter_map(|(.., disk)| disk.promised).max()?;
    let has_promised = |disk: &AcceptorState| disk.promised == Some(number);
    let servers: Vec<NodeId> =
        acceptors(context.after).filter(|(.., disk)| has_promised(disk)).map(|(node, ..)| node).collect();
    let count = servers.len();
    let all = settings.acceptors;
    Some(Quorum {
        on: QuorumOn::Epoch,
        decides: count >= settings.promises(),
        servers,
        text: say!("{number} promised by {count} of {all}", "{all} 台中 {count} 台已承诺 {number}"),
    })
}

/// The quorum of each chosen value or, if there is none, the acceptors of the highest-numbered proposal.
fn accepted(acceptances: &AcceptanceLog, settings: &Settings) -> Vec<Quorum> {
    let is_quorum = |servers: &[NodeId]| servers.len() >= settings.acceptances();
    let mut shown: Vec<(Proposal, Vec<NodeId>)> = Vec::new();
    for (proposal, acceptors) in acceptances.accepted() {
        let servers: Vec<NodeId> = acceptors.iter().copied().collect();
        // A value is shown once, with the highest number under which it is chosen.
        shown.retain(|(other, others)| is_quorum(others) && !(is_quorum(&servers) && other.value == proposal.value));
        if is_quorum(&servers) || shown.is_empty() {
            shown.push((proposal, servers));
        }
    }
    let quorum = |(Proposal { value, .. }, servers): (Proposal, Vec<NodeId>)| {
        let decides = is_quorum(&servers);
        let count = servers.len();
        let all = settings.acceptors;
        let text = if decides {
            say!("{value} chosen: accepted by {count} of {all}", "{value} 已选定：{all} 台中有 {count} 台已接受")
        } else {
            say!("{value} accepted by {count} of {all}: not chosen", "{value} 未选定：{all} 台中只有 {count} 台接受")
        };
        Quorum { on: QuorumOn::Entry(1), servers, decides, text }
    };
    shown.into_iter().map(quorum).collect()
}

pub fn logs(context: &EventContext, settings: &Settings) -> Logs {
    let acceptances = acceptances(context);
    let accepted = accepted(&acceptances, settings);
    let two_chosen = accepted.iter().filter(|quorum| quorum.decides).count() > 1;
    Logs {
        title: Text::new("Accepted proposals", "各接受者接受的提案"),
        epochs: Text::new("number", "编号"),
        servers: acceptors(context.after).map(|(node, acceptor, disk)| server(context, node, acceptor, disk)).collect(),
        quorums: promised(context, settings).into_iter().chain(accepted).collect(),
        broken: two_chosen.then_some(1),
    }
}
