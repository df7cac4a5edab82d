//! Nodes by role: clients first, then the nodes that they call, and so on.

use super::links::{Link, between};
use faultline_figure::ShownRun;
use faultline_protocol::card::Icon;
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use std::ops::RangeInclusive;

/// How many peers make a circle.
const PEERS: RangeInclusive<usize> = 3..=12;

#[derive(Clone)]
pub(super) struct Tier {
    pub nodes: Vec<NodeId>,
    /// Whether they talk to each other, and so stand in a circle.
    pub are_peers: bool,
}

/// Each of the run's nodes is in exactly one tier. They come first in `names`.
pub(super) fn of(run: &ShownRun, scene: &Scene, names: &[&str], links: &[Link]) -> Vec<Tier> {
    if run.composition().grid.is_empty() { derived(run, scene, links) } else { declared(run, names) }
}

/// Nodes that the grid does not have join their namesakes, or else form a last tier.
fn declared(run: &ShownRun, names: &[&str]) -> Vec<Tier> {
    let mut tiers: Vec<Tier> = Vec::new();
    for listed in &run.composition().grid {
        let mut nodes = Vec::new();
        for index in listed.nodes.iter().filter_map(|id| names.iter().position(|name| name == id)) {
            let node = NodeId(index as u8);
            if !nodes.contains(&node) && tiers.iter().all(|tier| !tier.nodes.contains(&node)) {
                nodes.push(node);
            }
        }
        tiers.push(Tier { nodes, are_peers: listed.are_peers });
    }
    tiers.push(Tier { nodes: Vec::new(), are_peers: false });

    for node in (0..names.len() as u8).map(NodeId) {
        if tiers.iter().all(|tier| !tier.nodes.contains(&node)) {
            let own = tiers.iter().position(|tier| tier.nodes.iter().any(|other| are_namesakes(run, node, *other)));
            let index = own.unwrap_or(tiers.len() - 1);
            tiers[index].nodes.push(node);
        }
    }
    tiers.retain(|tier| !tier.nodes.is_empty());
    for tier in &mut tiers {
        tier.are_peers &= PEERS.contains(&tier.nodes.len());
    }
    tiers
}

/// A breadth-first search along the links, in which namesakes stay together.
fn derived(run: &ShownRun, scene: &Scene, links: &[Link]) -> Vec<Tier> {
    let is_client = |node: &NodeId| scene.cards.get(node.index()).is_some_and(|card| card.icon == Icon::Client);

    let mut tiers = Vec::new();
    let mut rest: Vec<NodeId> = nodes(run).collect();
    let mut reached: Vec<NodeId> = nodes(run).filter(is_client).collect();
    while let Some(first) = rest.first().copied() {
        // No message leads to the remaining nodes, so the search starts again.
        if reached.is_empty() {
            reached.push(first);
        }

        let level: Vec<NodeId> =
            rest.extract_if(.., |node| reached.iter().any(|other| are_namesakes(run, *node, *other))).collect();
        reached = rest.iter().copied().filter(|node| talks_to(links, *node, &level)).collect();

        let peers = peers_among(run, links, &level);
        let others = level.iter().copied().filter(|node| !peers.contains(node)).collect();
        tiers.extend([Tier { nodes: others, are_peers: false }, Tier { nodes: peers, are_peers: true }]);
    }
    tiers.retain(|tier| !tier.nodes.is_empty());
    tiers
}

fn talks_to(links: &[Link], node: NodeId, others: &[NodeId]) -> bool {
    others.iter().any(|&other| links.contains(&between(node, other)))
}

/// The first group of namesakes that makes a circle. Empty if there is none.
fn peers_among(run: &ShownRun, links: &[Link], level: &[NodeId]) -> Vec<NodeId> {
    for &node in level {
        let group: Vec<NodeId> = level.iter().copied().filter(|other| are_namesakes(run, node, *other)).collect();
        if PEERS.contains(&group.len()) && group.iter().any(|member| talks_to(links, *member, &group)) {
            return group;
        }
    }
    Vec::new()
}

fn nodes(run: &ShownRun) -> impl Iterator<Item = NodeId> {
    (0..run.topology.nodes.len() as u8).map(NodeId)
}

/// Whether two nodes have the same title, apart from a number.
pub(super) fn are_namesakes(run: &ShownRun, one: NodeId, other: NodeId) -> bool {
    let [one, other] = [one, other].map(|node| run.topology.nodes.get(node.index()));
    let [one, other] = [one, other].map(|node| Some(node?.title.en.trim_end_matches(|it: char| it.is_ascii_digit())));
    one.is_some() && one == other
}
