//! The kinds of faults that searches inject, with their keys and names.

use super::disk::{RESUME, STALL};
use super::fault::Fault;
use faultline_text::Text;

/// The default number of faults that a search adds to a run.
pub const FAULTS_DEFAULT: u8 = 2;

/// A kind of fault that a search can inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultKind {
    Crash,
    Restart,
    PowerLoss,
    Drop,
    Duplicate,
    Delay,
    Pause,
    Partition,
    OneWayPartition,
    Reset,
    ClockJump,
    /// One of the protocol's own, such as a failover.
    CustomFault,
    SlowLink,
    DiskStall,
    ClockRate,
}

/// The names of a kind.
struct Words {
    /// The key in links.
    key: &'static str,
    /// The singular: "crash".
    one: Text,
    /// The plural: "crashes".
    several: Text,
}

impl FaultKind {
    /// Every kind that a fault budget can name, simplest first, which is the search order.
    pub const ALL: [FaultKind; 12] = [
        FaultKind::Crash,
        FaultKind::Restart,
        FaultKind::PowerLoss,
        FaultKind::Drop,
        FaultKind::Duplicate,
        FaultKind::Delay,
        FaultKind::Pause,
        FaultKind::Partition,
        FaultKind::OneWayPartition,
        FaultKind::Reset,
        FaultKind::ClockJump,
        FaultKind::CustomFault,
    ];

    /// The kinds that a fault budget cannot name: their magnitude is continuous.
    pub const NOT_SEARCHED: [(&'static str, Text); 2] =
        [("slow", Text::new("slow links", "慢链路")), ("rate", Text::new("clock drift", "时钟漂移"))];

    fn words(self) -> Words {
        let (key, one, several, zh) = match self {
            FaultKind::Crash => ("crash", "crash", "crashes", "宕机"),
            FaultKind::Restart => ("restart", "restart", "restarts", "重启"),
            FaultKind::PowerLoss => ("power", "power loss", "power losses", "断电"),
            FaultKind::Drop => ("drop", "dropped message", "dropped messages", "消息丢失"),
            FaultKind::Duplicate => ("twice", "duplicated message", "duplicated messages", "消息重复"),
            FaultKind::Delay => ("delay", "delayed message", "delayed messages", "消息延迟"),
            FaultKind::Pause => ("pause", "pause", "pauses", "停顿"),
            FaultKind::Partition => ("partition", "partition", "partitions", "网络分区"),
            FaultKind::OneWayPartition => ("oneway", "one-way partition", "one-way partitions", "单向分区"),
            FaultKind::Reset => ("reset", "connection reset", "connection resets", "连接重置"),
            FaultKind::ClockJump => ("jump", "clock jump", "clock jumps", "时钟跳变"),
            FaultKind::CustomFault => ("do", "protocol-specific fault", "protocol-specific faults", "协议特有故障"),
            FaultKind::SlowLink => ("slow", "slow link", "slow links", "慢链路"),
            FaultKind::DiskStall => ("do.stall-disk", "disk stall", "disk stalls", "磁盘卡顿"),
            FaultKind::ClockRate => ("rate", "clock drift", "clock drift", "时钟漂移"),
        };
        Words { key, one: Text::new(one, zh), several: Text::new(several, zh) }
    }

    /// The key in links and budgets.
    pub fn key(self) -> &'static str {
        self.words().key
    }

    /// The singular or plural name, to suit `number`.
    pub fn name(self, number: u8) -> Text {
        let Words { one, several, .. } = self.words();
        if number == 1 { one } else { several }
    }

    /// Parses a key or its alias.
    pub fn of_key(key: &str) -> Option<FaultKind> {
        match key {
            "duplicate" => Some(FaultKind::Duplicate),
            _ => FaultKind::ALL.into_iter().find(|kind| kind.key() == key),
        }
    }

    /// The default kinds (crashes, drops and the kinds of `faults`) and faults per run. A fault with a duration may end
    /// anywhere, so two of those would take minutes.
    pub fn usual<'a>(faults: impl IntoIterator<Item = &'a Fault>) -> (Vec<FaultKind>, u8) {
        let mut kinds = vec![FaultKind::Crash, FaultKind::Drop];
        kinds.extend(faults.into_iter().filter_map(FaultKind::of));
        kinds.sort();
        kinds.dedup();
        let is_brief = |kind: &FaultKind| *kind <= FaultKind::Duplicate;
        let at_most = if kinds.iter().all(is_brief) { FAULTS_DEFAULT } else { 1 };
        (kinds, at_most)
    }

    /// The kind of a fault, if a fault budget can name it.
    pub fn of(fault: &Fault) -> Option<FaultKind> {
        match fault.kind()? {
            FaultKind::DiskStall => Some(FaultKind::CustomFault),
            kind => Some(kind).filter(|kind| FaultKind::ALL.contains(kind)),
        }
    }
}

impl Fault {
    /// `None` for a choice, of the schedule or of something unspecified.
    pub fn kind(&self) -> Option<FaultKind> {
        Some(match self {
            Fault::Crash { .. } => FaultKind::Crash,
            Fault::PowerLoss { .. } => FaultKind::PowerLoss,
            Fault::Restart { .. } => FaultKind::Restart,
            Fault::Pause { .. } => FaultKind::Pause,
            Fault::Partition { one_way: false, .. } => FaultKind::Partition,
            Fault::Partition { one_way: true, .. } => FaultKind::OneWayPartition,
            Fault::Reset { .. } => FaultKind::Reset,
            Fault::Drop { .. } => FaultKind::Drop,
            Fault::Duplicate { .. } => FaultKind::Duplicate,
            Fault::Delay { .. } => FaultKind::Delay,
            Fault::ClockJump { .. } => FaultKind::ClockJump,
            Fault::CustomFault { key: STALL, .. } => FaultKind::DiskStall,
            Fault::CustomFault { .. } => FaultKind::CustomFault,
            Fault::SlowLink { .. } => FaultKind::SlowLink,
            Fault::ClockRate { .. } => FaultKind::ClockRate,
            Fault::Choose { .. } if !self.is_free_choice() => FaultKind::Pause,
            Fault::First { .. } | Fault::Choose { .. } => return None,
        })
    }

    /// Whether it ends another fault.
    pub fn is_recovery(&self) -> bool {
        matches!(self, Fault::Restart { .. } | Fault::CustomFault { key: RESUME, .. })
    }
}
