//! The faults under which a protocol guarantees its properties. A search's verdict is about these; what fails under other
//! faults is reported separately.

use faultline_sim::clock::RATE_ERROR_MAX_PPM;
use faultline_sim::fault_kind::FAULTS_DEFAULT;
use faultline_sim::node::look;
use faultline_sim::role::Role;
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;

/// Among [`Assumptions::excluded`]: duplicated messages. No custom fault's key has a dot.
pub const DUPLICATES: &str = "message.duplicates";

/// By default: any two faults, provided that crashed nodes restart and partitions heal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumptions {
    /// The most faults in one run. A crash with its restart counts as one.
    pub faults: u8,
    /// How many crashed nodes may stay down.
    pub stops: u8,
    /// The workload's clients, which do not crash.
    pub clients: Vec<NodeId>,
    /// Nodes that neither crash nor pause, and whose disks and clocks work.
    pub reliable: Vec<NodeId>,
    /// The longest pause. With a limit, disks are assumed not to stall.
    pub pause_max: Option<Span>,
    /// The longest message delay or partition.
    pub delay_max: Option<Span>,
    /// The longest time from a crash to its restart. It does not apply to the nodes that may stay down.
    pub downtime_max: Option<Span>,
    pub clocks: Clocks,
    /// The keys of the protocol's own faults that it does not tolerate, such as a lost disk or an operator's intervention.
    pub excluded: Vec<&'static str>,
    /// What justifies `stops` and `clocks`. Empty if they have their defaults.
    pub source: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clocks {
    /// They can jump and drift.
    Unreliable,
    /// They can jump, and drift by at most 1%.
    BoundedDrift,
    Synchronized,
}

impl Clocks {
    /// The most that a clock can run fast or slow, in parts per million.
    pub fn drift_max_ppm(self) -> i32 {
        match self {
            Clocks::Unreliable => RATE_ERROR_MAX_PPM,
            Clocks::BoundedDrift => 10_000,
            Clocks::Synchronized => 0,
        }
    }
}

impl Default for Assumptions {
    fn default() -> Assumptions {
        Assumptions {
            faults: FAULTS_DEFAULT,
            stops: 0,
            clients: Vec::new(),
            reliable: Vec::new(),
            pause_max: None,
            delay_max: None,
            downtime_max: None,
            clocks: Clocks::Unreliable,
            excluded: Vec::new(),
            source: "",
        }
    }
}

impl Assumptions {
    /// The defaults, with the nodes of this role as the workload's clients.
    pub fn with_clients<Client: Role>(topology: &Topology) -> Assumptions {
        let clients = (0..).zip(&topology.nodes).filter(|(_, spec)| look::<Client>(&*spec.node).is_some());
        Assumptions { clients: clients.map(|(index, _)| NodeId(index)).collect(), ..Assumptions::default() }
    }

    #[must_use]
    pub fn excluding(self, excluded: &'static [&'static str]) -> Assumptions {
        Assumptions { excluded: excluded.to_vec(), ..self }
    }
}
