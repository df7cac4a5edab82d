//! The kinds of faults that the default search injects.

use crate::fault_search::Kind;
use faultline_protocol::Protocol;
use faultline_sim::disk::STALL;
use faultline_text::Text;

/// A kind of fault. Each of a protocol's own, such as failover, is a kind by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FaultKind {
    Crash,
    Drop,
    Delay,
    Pause,
    Partition,
    Duplicate,
    /// By its index among the protocol's interventions.
    Intervention(usize),
    PowerLoss,
    OneWayPartition,
    /// Of a node that the scenario's own faults leave down.
    Restart,
    SlowLink,
    DiskStall,
    ClockJump,
    ClockRate,
}

impl FaultKind {
    /// All kinds of a protocol, the most common in production first.
    pub fn all(protocol: &dyn Protocol) -> Vec<FaultKind> {
        use FaultKind::*;
        let own = (0..protocol.interventions().len()).map(Intervention);
        let rare = [PowerLoss, OneWayPartition, Restart, SlowLink, DiskStall, ClockJump, ClockRate];
        // A program's crash tends to need a restart too, so one fault on a message is the shorter counterexample.
        let common = match protocol.source() {
            Some(_) => [Drop, Delay, Pause, Crash, Partition, Duplicate],
            None => [Crash, Drop, Delay, Pause, Partition, Duplicate],
        };
        common.into_iter().chain(own).chain(rare).collect()
    }

    /// Its key in links and in `--faults`, and its name.
    pub fn described(self, protocol: &dyn Protocol) -> (String, Text) {
        let [slow, rate] = Kind::NOT_SEARCHED.map(|(key, name)| (key.to_owned(), name));
        let kind = match self {
            FaultKind::Crash => Kind::Crash,
            FaultKind::Drop => Kind::Drop,
            FaultKind::Delay => Kind::Delay,
            FaultKind::Pause => Kind::Pause,
            FaultKind::Partition => Kind::Partition,
            FaultKind::Duplicate => Kind::Duplicate,
            FaultKind::PowerLoss => Kind::PowerLoss,
            FaultKind::OneWayPartition => Kind::OneWayPartition,
            FaultKind::Restart => Kind::Restart,
            FaultKind::ClockJump => Kind::ClockJump,
            FaultKind::DiskStall => return (format!("do.{STALL}"), Text::new("disk stalls", "磁盘卡顿")),
            FaultKind::SlowLink => return slow,
            FaultKind::ClockRate => return rate,
            FaultKind::Intervention(index) => {
                let own = &protocol.interventions()[index];
                return (format!("do.{}", own.key), own.name.clone());
            }
        };
        (kind.key().to_owned(), kind.name(2))
    }
}
