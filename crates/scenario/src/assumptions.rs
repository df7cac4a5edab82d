//! Which faults lie beyond a scenario's assumptions, and both in words.

use crate::Scenario;
use crate::assumed::in_force;
use crate::words::{Words, span};
use faultline_protocol::assumptions::DUPLICATES;
use faultline_protocol::{Assumptions, Clocks};
use faultline_sim::disk::STALL;
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, counted, say};

/// Why a run lies beyond the assumptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Breach {
    TooManyFaults(u8),
    NeverRestarts(NodeId),
    NeverHeals,
    /// A stalled disk.
    NeverResumes(NodeId),
    /// A node that is assumed not to.
    Crashes(NodeId),
    Pauses(NodeId),
    DiskStalls(NodeId),
    ClockFails(NodeId),
    LongPause(Span),
    LongDelay(Span),
    LongDowntime(Span),
    /// One of the protocol's own faults, by its key.
    Excluded(&'static str),
}

/// Why the assumptions exclude a fault, whether or not it ends.
pub fn breach(assumptions: &Assumptions, fault: &Fault) -> Option<Breach> {
    let Assumptions { clients, reliable, pause_max, delay_max, clocks, excluded, .. } = assumptions;
    match *fault {
        Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } => {
            (clients.contains(&node) || reliable.contains(&node)).then_some(Breach::Crashes(node))
        }
        Fault::Pause { node, .. } if reliable.contains(&node) => Some(Breach::Pauses(node)),
        Fault::Pause { lasting, .. } => exceeded(*pause_max, lasting).map(Breach::LongPause),
        Fault::Duplicate { .. } if excluded.contains(&DUPLICATES) => Some(Breach::Excluded(DUPLICATES)),
        Fault::Delay { by: length, .. }
        | Fault::Duplicate { after: length, .. }
        | Fault::SlowLink { by: length, .. }
        | Fault::Partition { lasting: Some(length), .. } => exceeded(*delay_max, length).map(Breach::LongDelay),
        Fault::Partition { lasting: None, .. } => delay_max.map(Breach::LongDelay),
        Fault::ClockJump { node, .. } => {
            (*clocks == Clocks::Synchronized || reliable.contains(&node)).then_some(Breach::ClockFails(node))
        }
        Fault::ClockRate { node, error_ppm, .. } => {
            let is_excessive = error_ppm.unsigned_abs() > clocks.drift_max_ppm().unsigned_abs();
            (is_excessive || reliable.contains(&node)).then_some(Breach::ClockFails(node))
        }
        Fault::CustomFault { node, key: STALL, .. } => {
            (pause_max.is_some() || reliable.contains(&node)).then_some(Breach::DiskStalls(node))
        }
        Fault::CustomFault { key, .. } => excluded.contains(&key).then_some(Breach::Excluded(key)),
        Fault::Choose { node, .. } if reliable.contains(&node) && !fault.is_free_choice() => Some(Breach::Pauses(node)),
        Fault::Choose { .. } => exceeded(*pause_max, fault.lateness()?).map(Breach::LongPause),
        Fault::Drop { .. } | Fault::Reset { .. } | Fault::Restart { .. } | Fault::First { .. } => None,
    }
}

/// The limit, if there is one and the length exceeds it.
fn exceeded(limit: Option<Span>, length: Span) -> Option<Span> {
    limit.filter(|limit| length > *limit)
}

impl Breach {
    /// Whether it is a fault that never ends. Only a liveness violation can need that.
    pub fn is_permanent(self) -> bool {
        matches!(self, Breach::NeverRestarts(_) | Breach::NeverHeals | Breach::NeverResumes(_))
    }

    /// Drops the assumption that it breaks, so that a run's next breach shows.
    pub fn grant(self, assumptions: &mut Assumptions) {
        match self {
            Breach::TooManyFaults(_) => assumptions.faults = u8::MAX,
            Breach::NeverRestarts(_) => assumptions.stops = u8::MAX,
            Breach::NeverHeals | Breach::NeverResumes(_) => {}
            Breach::Crashes(node) | Breach::Pauses(node) => {
                assumptions.clients.retain(|client| *client != node);
                assumptions.reliable.retain(|reliable| *reliable != node);
            }
            Breach::DiskStalls(node) => {
                assumptions.reliable.retain(|reliable| *reliable != node);
                assumptions.pause_max = None;
            }
            Breach::ClockFails(node) => {
                assumptions.reliable.retain(|reliable| *reliable != node);
                assumptions.clocks = Clocks::Unreliable;
            }
            Breach::LongPause(_) => assumptions.pause_max = None,
            Breach::LongDelay(_) => assumptions.delay_max = None,
            Breach::LongDowntime(_) => assumptions.downtime_max = None,
            Breach::Excluded(key) => assumptions.excluded.retain(|excluded| *excluded != key),
        }
    }

    /// As a condition: "if db never restarts". Chinese says "if" once for several, so the caller adds that.
    pub fn condition(self, scenario: &Scenario, topology: &Topology) -> Text {
        let about = |node, en: &str, zh: &str| {
            let node = topology.display_name(node);
            say!("if {node} {en}", "{node:#}{zh}")
        };
        match self {
            Breach::TooManyFaults(0) => Text::new("if any fault occurs", "发生故障"),
            Breach::TooManyFaults(most) => {
                let faults = counted(most.into(), "fault");
                say!("with more than {faults}", "故障超过 {most} 个")
            }
            Breach::NeverRestarts(node) => about(node, "never restarts", "一直不重启"),
            Breach::NeverHeals => Text::new("if a partition never heals", "网络分区一直不恢复"),
            Breach::NeverResumes(node) => about(node, "has a disk that stays stalled", "的磁盘一直卡顿"),
            Breach::Crashes(node) => about(node, "crashes", "宕机"),
            Breach::Pauses(node) => about(node, "pauses", "停顿"),
            Breach::DiskStalls(node) => about(node, "has a stalled disk", "的磁盘卡顿"),
            Breach::ClockFails(node) => about(node, "has a faulty clock", "的时钟跳变或漂移"),
            Breach::LongPause(most) => {
                let most = span(most);
                say!("if a pause exceeds {most}", "停顿超过 {most}")
            }
            Breach::LongDelay(most) => {
                let most = span(most);
                say!("if a delay or partition exceeds {most}", "消息延迟或网络分区超过 {most}")
            }
            Breach::LongDowntime(most) => {
                let most = span(most);
                say!("if a node is down for more than {most}", "节点宕机超过 {most}")
            }
            Breach::Excluded(DUPLICATES) => Text::new("if a message is duplicated", "消息被重复投递"),
            Breach::Excluded(key) => {
                let fault = Words::new(scenario.protocol, topology).custom_fault(key, &[]);
                say!("with “{fault}”", "发生“{fault:#}”")
            }
        }
    }
}

/// The scenario's assumptions, in one or two sentences.
pub fn statement(scenario: &Scenario) -> Text {
    let topology = scenario.protocol.topology(&scenario.values);
    stated(&in_force(scenario, &topology), scenario, &topology)
}

/// These assumptions, in one or two sentences.
pub fn stated(assumptions: &Assumptions, scenario: &Scenario, topology: &Topology) -> Text {
    let faults = assumptions.faults;
    let actions = free_actions(scenario, topology);
    let count = counted(faults.into(), "fault");
    let count = match (faults, scenario.faults.is_empty()) {
        (0, true) if actions.is_none_or(|free| free == 0) => return Text::new("Assumes no faults.", "假设没有故障。"),
        (_, true) => say!("Assumes up to {count}", "假设最多发生 {faults} 个故障"),
        (_, false) => say!(
            "Assumes the run's own faults and up to {faults} more",
            "假设除本次运行的故障外，最多再发生 {faults} 个故障"
        ),
    };
    let count = match actions {
        None => count,
        Some(0) => say!("{count}, counting actions", "{count:#}（动作也计入）"),
        Some(free) => {
            let actions = counted(free.into(), "action");
            say!("{count} and {actions}", "{count:#}，另有最多 {free} 个动作")
        }
    };
    with_conditions(count, assumptions, scenario, topology)
}

/// The same for verdicts that do not depend on the number of faults.
pub fn stated_for_any_faults(assumptions: &Assumptions, scenario: &Scenario, topology: &Topology) -> Text {
    with_conditions(Text::new("Assumes any number of faults", "假设故障次数不限"), assumptions, scenario, topology)
}

fn with_conditions(count: Text, assumptions: &Assumptions, scenario: &Scenario, topology: &Topology) -> Text {
    let Assumptions { excluded, source, .. } = assumptions;
    let conditions = conditions(assumptions, topology).into_iter().chain(ordered_connections(scenario, topology));
    let all = conditions.fold(count, |all, next| say!("{all}; {next}", "{all:#}；{next:#}"));
    let all = if source.is_empty() {
        say!("{all}.", "{all:#}。")
    } else {
        say!("{all} ({source}).", "{all:#}（{source}）。")
    };
    if excluded.is_empty() {
        return all;
    }

    let words = Words::new(scenario.protocol, topology);
    let quoted = excluded.iter().map(|key| words.custom_fault(key, &[])).map(|name| say!("“{name}”", "“{name:#}”"));
    let quoted = Text::list(quoted);
    say!("{all} Excludes {quoted}.", "{all:#}不包括{quoted:#}。")
}

/// How many actions do not count as faults, if the scenario is a program in which a node has one.
pub fn free_actions(scenario: &Scenario, topology: &Topology) -> Option<u8> {
    let protocol = scenario.protocol;
    let source = protocol.source()?;
    let mut actions = protocol.custom_faults().iter().filter(|custom| protocol.requests().contains(&custom.key));
    let nodes = (0..topology.nodes.len() as u8).map(NodeId);
    let has_actions = actions.any(|action| nodes.clone().any(|node| (action.applies)(node, topology)));
    has_actions.then(|| source.free_actions(&scenario.values))
}

/// The assumption that no request overtakes one that has timed out, if a program makes it.
pub fn ordered_connections(scenario: &Scenario, topology: &Topology) -> Option<Text> {
    let ordered = scenario.protocol.source()?.ordered_connections(&scenario.values);
    let calls = match (listed(&ordered.clients, topology), listed(&ordered.servers, topology)) {
        (Some(clients), Some(servers)) => {
            say!("from {clients} and to {servers}", "{clients:#} 发出的和发往 {servers:#} 的")
        }
        (Some(clients), None) => say!("from {clients}", "{clients:#} 发出的"),
        (None, Some(servers)) => say!("to {servers}", "发往 {servers:#} 的"),
        (None, None) => return None,
    };
    Some(say!(
        "calls {calls} arrive at most once, and in order within a connection",
        "{}调用最多送达一次，且在同一连接内保持顺序",
        calls.zh
    ))
}

/// `None` without any nodes.
fn listed(nodes: &[NodeId], topology: &Topology) -> Option<Text> {
    if nodes.is_empty() {
        return None;
    }
    Some(Text::list(nodes.iter().map(|node| topology.display_name(*node))))
}

fn conditions(assumptions: &Assumptions, topology: &Topology) -> Vec<Text> {
    let Assumptions { stops, clients, reliable, pause_max, delay_max, downtime_max, clocks, .. } = assumptions;
    let recovery = if *stops == 0 {
        Text::new("crashed nodes restart and partitions heal", "宕机的节点会重启，网络分区会恢复")
    } else {
        let nodes = counted((*stops).into(), "crashed node");
        say!("partitions heal, and {nodes} may stay down", "网络分区会恢复，最多 {stops} 个节点可以一直宕机")
    };

    let mut all = vec![recovery];
    if let Some(nodes) = listed(clients, topology) {
        all.push(say!("no crash of {nodes}", "{nodes:#}不会宕机"));
    }
    if let Some(nodes) = listed(reliable, topology) {
        all.push(say!("no crash, pause or clock fault at {nodes}", "{nodes:#}不会宕机或停顿，时钟也正常"));
    }
    if let Some(most) = pause_max.map(span) {
        all.push(say!("pauses last at most {most}", "停顿不超过 {most}"));
    }
    if let Some(most) = delay_max.map(span) {
        all.push(say!("delays and partitions last at most {most}", "消息延迟和网络分区不超过 {most}"));
    }
    if let Some(most) = downtime_max.map(span) {
        all.push(say!("a restart takes at most {most}", "宕机到重启不超过 {most}"));
    }
    match clocks {
        Clocks::Unreliable => {}
        Clocks::BoundedDrift => all.push(Text::new("clocks drift by at most 1%", "时钟漂移不超过 1%")),
        Clocks::Synchronized => all.push(Text::new("clocks are synchronized", "时钟是同步的")),
    }
    all
}
