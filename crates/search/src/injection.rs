//! The faults of each kind that can be injected at a point of a timed run.
//!
//! A search chooses the points, and supplies the [`Magnitudes`] that it wants to try there.

use faultline_protocol::protocol::{Argument, ArgumentKind};
use faultline_protocol::{CustomFault, Protocol};
use faultline_sim::clock::RATE_ERROR_MAX_PPM;
use faultline_sim::disk::STALL;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::name::MessageName;
use faultline_sim::partitions::{self, Sides};
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use std::collections::BTreeSet;

/// Where a fault can be injected.
#[derive(Clone, Copy)]
pub(crate) enum Point {
    Node(NodeId, InjectionPoint),
    Message {
        name: MessageName,
        is_connected: bool,
    },
    /// From this instant on.
    Network(Instant),
    /// The same for the link in one direction.
    Link {
        from: NodeId,
        to: NodeId,
        at: Instant,
    },
}

/// The lengths, sizes and arguments with which a search tries a fault at one point.
pub(crate) trait Magnitudes {
    /// How long a pause or a slow link lasts, and how late a datagram or its copy is.
    fn length(&self) -> Span;
    /// How long a partition lasts, unless it never heals.
    fn partition(&self) -> Option<Span>;
    /// The delays of a message on a connection.
    fn connection_delays(&self) -> Vec<Span>;
    /// In microseconds.
    fn clock_jumps(&self) -> Vec<i64>;
    /// A power loss keeps fewer than this many of the node's unsynced writes.
    fn kept_writes_limit(&self, node: NodeId) -> u32;
    /// Whether one of the protocol's own faults is wanted.
    fn tries(&self, custom_fault: &CustomFault) -> bool;
    fn values(&self, argument: &Argument) -> Vec<u32>;
}

pub(crate) struct Injector {
    protocol: &'static dyn Protocol,
    topology: Topology,
    cuts: Vec<Sides>,
    one_way_partitions: Vec<Sides>,
}

impl Injector {
    pub fn new(protocol: &'static dyn Protocol, topology: Topology) -> Injector {
        let count = topology.nodes.len();
        Injector {
            protocol,
            topology,
            cuts: partitions::both_ways(count),
            one_way_partitions: partitions::one_way(count),
        }
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.topology.nodes.len() as u8).map(NodeId)
    }

    /// The faults of a kind at a point. There are none if the kind does not apply to such points.
    pub fn faults(&self, kind: FaultKind, point: Point, magnitudes: &dyn Magnitudes) -> Vec<Fault> {
        let length = magnitudes.length();
        match (kind, point) {
            (_, Point::Node(node, injection_point)) => self.at_node(kind, node, injection_point, magnitudes),
            // A connection neither drops nor duplicates.
            (FaultKind::Drop, Point::Message { name, is_connected: false }) => vec![Fault::Drop { message: name }],
            (FaultKind::Duplicate, Point::Message { name, is_connected: false }) => {
                vec![Fault::Duplicate { message: name, after: length }]
            }
            (FaultKind::Delay, Point::Message { name, is_connected }) => {
                let delays = if is_connected { magnitudes.connection_delays() } else { vec![length] };
                delays.into_iter().map(|by| Fault::Delay { message: name, by }).collect()
            }
            (FaultKind::SlowLink, Point::Link { from, to, at }) => {
                vec![Fault::SlowLink { from, to, at, lasting: Some(length), by: length }]
            }
            (FaultKind::Reset, Point::Link { from, to, at }) => vec![Fault::reset(from, to, at)],
            (FaultKind::Partition | FaultKind::OneWayPartition, Point::Network(at)) => {
                let one_way = kind == FaultKind::OneWayPartition;
                let lasting = magnitudes.partition();
                let partition = |groups: &Sides| Fault::Partition { groups: groups.clone(), one_way, at, lasting };
                if one_way { &self.one_way_partitions } else { &self.cuts }.iter().map(partition).collect()
            }
            _ => Vec::new(),
        }
    }

    fn at_node(&self, kind: FaultKind, node: NodeId, point: InjectionPoint, magnitudes: &dyn Magnitudes) -> Vec<Fault> {
        match kind {
            FaultKind::Crash => vec![Fault::Crash { node, injection_point: point }],
            FaultKind::Restart => vec![Fault::Restart { node, injection_point: point }],
            FaultKind::PowerLoss => (0..magnitudes.kept_writes_limit(node))
                .map(|kept| Fault::PowerLoss { node, injection_point: point, kept })
                .collect(),
            FaultKind::Pause => vec![Fault::Pause { node, injection_point: point, lasting: magnitudes.length() }],
            FaultKind::DiskStall => {
                vec![Fault::CustomFault { node, injection_point: point, key: STALL, arguments: Vec::new() }]
            }
            FaultKind::ClockJump => magnitudes
                .clock_jumps()
                .into_iter()
                .map(|by_micros| Fault::ClockJump { node, injection_point: point, by_micros })
                .collect(),
            FaultKind::ClockRate => [-RATE_ERROR_MAX_PPM, RATE_ERROR_MAX_PPM]
                .map(|error_ppm| Fault::ClockRate { node, injection_point: point, error_ppm })
                .into(),
            FaultKind::CustomFault => {
                let all =
                    self.custom_faults(node, &|own| magnitudes.tries(own), &|argument| magnitudes.values(argument));
                all.into_iter()
                    .map(|(key, arguments)| Fault::CustomFault { node, injection_point: point, key, arguments })
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    /// The keys of the protocol's own faults at a node, each with every combination of its arguments' values.
    pub fn custom_faults(
        &self,
        node: NodeId,
        is_wanted: &dyn Fn(&CustomFault) -> bool,
        values: &dyn Fn(&Argument) -> Vec<u32>,
    ) -> Vec<(&'static str, Vec<u32>)> {
        let mut found = Vec::new();
        let applies = |own: &&CustomFault| is_wanted(own) && (own.applies)(node, &self.topology);
        for own in self.protocol.custom_faults().iter().filter(applies) {
            let mut combinations: Vec<Vec<u32>> = vec![Vec::new()];
            for values in own.arguments.iter().map(values) {
                let extended = |given: &Vec<u32>| Vec::from_iter(values.iter().map(|it| [&given[..], &[*it]].concat()));
                combinations = combinations.iter().flat_map(extended).collect();
            }
            found.extend(combinations.into_iter().map(|arguments| (own.key, arguments)));
        }
        found
    }
}

/// The subjects of a run's messages and records so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Subjects(pub BTreeSet<u32>);

impl Subjects {
    /// Each of them that an argument can be, or else the ends of its range.
    ///
    /// This is a sample: it misses a fault that needs a number in between, or a subject that has not occurred yet.
    pub fn values_of(&self, argument: &Argument) -> Vec<u32> {
        let minimum = argument.minimum;
        let maximum = argument.maximum;
        match argument.kind {
            ArgumentKind::Subject => self.0.range(minimum..=maximum).copied().collect(),
            ArgumentKind::Number if minimum == maximum => vec![minimum],
            ArgumentKind::Number => vec![minimum, maximum],
        }
    }
}
