//! The network model: latency, partitions, slow links and FIFO connections.

use super::fingerprint::Hasher;
use super::name::MessageName;
use super::random::Distribution;
use super::rules::Cut;
use super::time::{Instant, Span};
use super::topology::Topology;
use super::trace::{FaultIndex, MessageIndex, NodeId};
use crate::sorted::{SortedMap, SortedSet, map_of};
use serde::Serialize;
use std::collections::VecDeque;

/// A bit set of nodes.
pub type NodeSet = u64;

/// The maximum number of nodes in a topology.
pub const NODES_MAX: usize = 64;

pub(super) fn set_of(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().fold(0, |set, node| set | 1 << node.0)
}

/// An active partition.
#[derive(Clone, Debug, PartialEq, Serialize)]
struct Partition {
    fault: FaultIndex,
    cut: Cut,
}

/// One direction of a connection.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct Channel {
    /// In-flight messages in FIFO order.
    pub queue: VecDeque<MessageIndex>,
    /// The due time of the last message, which the next may not overtake.
    pub last_due: Instant,
    /// When a partition first blocked the head of the queue.
    pub held_since: Option<Instant>,
}

/// Latencies, active partitions, slow links and connections.
#[derive(Clone)]
pub struct Network {
    latency: Distribution,
    links: SortedMap<(NodeId, NodeId), Distribution>,
    pub(super) connection_timeout: Span,
    cuts: Vec<Partition>,
    slow: Vec<(FaultIndex, NodeId, NodeId, Span)>,
    /// Open connections, a channel for each direction.
    pub(super) channels: SortedMap<(NodeId, NodeId), Channel>,
    /// Connections closed by a crash that the peer has not noticed, keyed by survivor and crashed node.
    pub(super) half_open: SortedMap<(NodeId, NodeId), HalfOpen>,
}

/// A half-open connection. Anything sent on it is lost.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct HalfOpen {
    /// When the surviving end notices.
    pub detected_at: Instant,
    /// The other machine has no power, so it sends no reset.
    pub is_powered_off: bool,
}

impl Network {
    pub(super) fn new(topology: &Topology) -> Network {
        Network {
            latency: topology.latency,
            links: map_of(topology.links.iter().map(|link| ((link.from, link.to), link.latency))),
            connection_timeout: topology.connection_timeout,
            cuts: Vec::new(),
            slow: Vec::new(),
            channels: SortedMap::new(),
            half_open: SortedMap::new(),
        }
    }

    /// Samples a message's latency. It is keyed by the message's name, so other messages do not affect it.
    pub(super) fn latency(&self, seed: u64, name: &MessageName, copy: u64) -> Span {
        let draw = || {
            let mut hasher = Hasher::keyed(seed);
            hasher.text("latency").text(name.kind).number(u64::from(name.subject.0));
            hasher.number(u64::from(name.from.0) << 8 | u64::from(name.to.0));
            hasher.number(u64::from(name.ordinal) << 8 | copy).finish()
        };

        let slowdowns = self.slow.iter().filter(|(_, from, to, _)| (*from, *to) == (name.from, name.to));
        let slowed = slowdowns.fold(Span::ZERO, |sum, (.., by)| sum + *by);
        let distribution = self.links.get(&(name.from, name.to)).unwrap_or(&self.latency);
        distribution.sample(if distribution.is_fixed() { 0 } else { draw() }) + slowed
    }

    /// Whether a partition currently blocks traffic from `from` to `to`.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.iter().any(|partition| partition.cut.blocks(from, to))
    }

    pub(super) fn cut(&mut self, fault: FaultIndex, groups: &[Vec<NodeId>], one_way: bool) {
        self.cuts.push(Partition { fault, cut: Cut::new(groups, one_way) });
    }

    /// The fault indices of the active partitions.
    pub fn cuts(&self) -> impl Iterator<Item = FaultIndex> {
        self.cuts.iter().map(|cut| cut.fault)
    }

    pub(super) fn slow_down(&mut self, fault: FaultIndex, from: NodeId, to: NodeId, by: Span) {
        self.slow.push((fault, from, to, by));
    }

    /// Ends a partition or slow link. Returns whether it was active.
    pub(super) fn heal(&mut self, fault: FaultIndex) -> bool {
        let before = self.cuts.len() + self.slow.len();
        self.cuts.retain(|cut| cut.fault != fault);
        self.slow.retain(|(slow, ..)| *slow != fault);
        before != self.cuts.len() + self.slow.len()
    }

    /// Hashes the active partitions and slow links, regardless of their order.
    pub(super) fn hash_into(&self, hasher: &mut Hasher) {
        hasher.multiset(0, self.cuts.iter(), |Partition { cut, .. }, hasher| {
            hasher.number(u64::from(cut.is_one_way())).number(cut.groups().len() as u64);
            for group in cut.groups() {
                hasher.number(*group);
            }
        });
        hasher.multiset(2, self.slow.iter(), |(_, from, to, by), hasher| {
            hasher.number(u64::from(from.0) << 8 | u64::from(to.0)).number(by.as_micros());
        });
    }

    /// All mutable state except the channels.
    pub(super) fn faults(&self) -> impl PartialEq + Serialize {
        (&self.cuts, &self.slow, &self.half_open)
    }

    /// Whether any latency is random.
    pub(super) fn draws(&self) -> bool {
        !self.latency.is_fixed() || !self.links.values().all(Distribution::is_fixed)
    }

    /// Hashes the connections' timestamps relative to `now`.
    pub(super) fn hash_timing(&self, now: Instant, hasher: &mut Hasher) {
        let ahead = |at: Instant| at.since(now).as_micros();
        for channel in self.channels.values() {
            let held_for = channel.held_since.map_or(0, |since| 1 + now.since(since).as_micros());
            hasher.number(ahead(channel.last_due)).number(held_for);
        }
        for ((survivor, crashed), half) in &self.half_open {
            let ends = u64::from(survivor.0) << 16 | u64::from(crashed.0) << 8 | u64::from(half.is_powered_off);
            hasher.number(ends).number(ahead(half.detected_at));
        }
    }

    /// The nodes that have an open connection with this one.
    pub(super) fn peers(&self, node: NodeId) -> Vec<NodeId> {
        let peers: SortedSet<NodeId> = self
            .channels
            .keys()
            .filter_map(|(from, to)| if *from == node { Some(*to) } else { (*to == node).then_some(*from) })
            .collect();
        peers.into_iter().collect()
    }

    /// Closes a connection and returns its in-flight messages in both directions.
    pub(super) fn close(&mut self, one: NodeId, other: NodeId) -> Vec<MessageIndex> {
        [(one, other), (other, one)]
            .iter()
            .filter_map(|direction| self.channels.remove(direction))
            .flat_map(|channel| channel.queue)
            .collect()
    }
}
