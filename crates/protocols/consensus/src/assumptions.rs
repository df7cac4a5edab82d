//! What Raft and Multi-Paxos both assume.

use faultline_protocol::{Assumptions, Clocks};
use faultline_sim::role::Role;
use faultline_sim::topology::Topology;

/// A minority of the voting members may stay down, and lease reads need bounded clock drift.
pub(crate) fn of_replicated_log<Client: Role>(topology: &Topology, members: u8, has_leases: bool) -> Assumptions {
    Assumptions {
        stops: (members - 1) / 2,
        clocks: if has_leases { Clocks::BoundedDrift } else { Clocks::Unreliable },
        source: "Ongaro, Ousterhout 2014, §2; Ongaro 2014, §6.4.1",
        ..Assumptions::with_clients::<Client>(topology)
    }
}
