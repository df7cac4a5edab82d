//! The kinds of faults that the timed search injects, each of which has its own queue.

use faultline_protocol::{CustomFault, Protocol};
use faultline_sim::fault_kind::FaultKind;
use faultline_text::Text;

/// A kind of fault. Each of a protocol's own, such as failover, counts as a kind by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Source {
    pub kind: FaultKind,
    /// The index among the protocol's custom faults.
    own: Option<usize>,
}

impl From<FaultKind> for Source {
    fn from(kind: FaultKind) -> Source {
        Source { kind, own: None }
    }
}

impl Source {
    /// All of a protocol, the most common in production first. A restart is of a node that the scenario leaves down.
    pub fn all(protocol: &dyn Protocol) -> Vec<Source> {
        use FaultKind::*;
        let own = (0..protocol.custom_faults().len()).map(|index| Source { kind: CustomFault, own: Some(index) });
        let rare = [Reset, PowerLoss, OneWayPartition, Restart, SlowLink, DiskStall, ClockJump, ClockRate];
        // A program's crash tends to need a restart too, so one fault on a message is the shorter counterexample.
        let common = match protocol.source() {
            Some(_) => [Drop, Delay, Pause, Crash, Partition, Duplicate],
            None => [Crash, Drop, Delay, Pause, Partition, Duplicate],
        };
        common.map(Source::from).into_iter().chain(own).chain(rare.map(Source::from)).collect()
    }

    pub fn custom_fault(self, protocol: &dyn Protocol) -> Option<&'static CustomFault> {
        protocol.custom_faults().get(self.own?)
    }

    /// Its key in links and in `--faults`, and its name.
    pub fn described(self, protocol: &dyn Protocol) -> (String, Text) {
        match self.custom_fault(protocol) {
            Some(own) => (format!("do.{}", own.key), own.name.clone()),
            None => (self.kind.key().to_owned(), self.kind.name(2)),
        }
    }
}
