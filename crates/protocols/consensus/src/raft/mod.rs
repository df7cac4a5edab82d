//! # Raft
//!
//! **The problem.** State machine replication: several servers must behave as one reliable server although any of them
//! may crash and messages may be dropped or delayed. To do so, they must apply the same commands in the same order.
//!
//! **The idea.** A *leader* appends commands to its log and replicates them with AppendEntries. An entry is
//! *committed*, with all entries before it, once the leader that created it has replicated it to a majority; then it is
//! applied, and the client gets its response. An entry from an earlier term is never committed by counting replicas. If
//! the leader fails, a follower times out, starts a new *term* and sends RequestVote. It needs votes from a majority,
//! and a server votes only for a log that is at least as up to date as its own. Any two majorities overlap, so a new
//! leader has every committed entry.
//!
//! **What can go wrong.** No committed entry is lost as long as disks keep what they acknowledged. The cluster is
//! unavailable without a majority, and can be under a partial partition unless it has PreVote and CheckQuorum. Clients
//! can still see stale reads if the leader reads locally, and duplicate commands if there are no sessions.
//!
//! **Where to read.** [`server`] is the paper's Figure 2, with leader election, log replication, reads and membership
//! changes in separate files. [`message`] has the RPCs, [`log`] the persistent state, [`progress`] nextIndex and
//! matchIndex, and [`settings`] the parameters and mistakes.
//!
//! **Sources.** D. Ongaro, J. Ousterhout, *In Search of an Understandable Consensus Algorithm (Extended Version)*, 2014. ·
//! D. Ongaro, *Consensus: Bridging Theory and Practice*, 2014. · H. Howard, I. Abraham, *Raft does not Guarantee Liveness in the
//! face of Network Faults*, 2020. · etcd-io/raft and its tests.

mod cards;
mod figures;
pub mod log;
pub mod message;
mod narration;
mod panels;
pub mod progress;
mod properties;
pub mod server;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use faultline_check::{Finished, Measure};
use faultline_components::consensus::cards::client_title;
use faultline_components::consensus::client::{Client, REQUEST};
use faultline_components::consensus::measures::{measures, timeline};
use faultline_components::consensus::parameters::disk;
use faultline_components::consensus::{is_server, members, server};
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Trace};
use message::Message;
use server::Server;
use settings::Settings;

/// The Raft consensus algorithm.
pub struct Raft;

/// Node IDs by index: the writing client, then the servers. The reading client, if any, follows the last server.
const NODE_IDS: [&str; 1 + settings::SERVERS_MAX as usize] = ["c1", "s1", "s2", "s3", "s4", "s5", "s6", "s7"];

/// A server's ID in links.
fn node_id(server: NodeId) -> &'static str {
    NODE_IDS.get(server.index()).copied().unwrap_or("?")
}

const MEMBERS: &[Argument] = &members::arguments(settings::SERVERS_MAX);

static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: "stand",
        name: Text::new("Start an election", "发起选举"),
        help: Text::new("The server's election timeout fires immediately.", "立即触发该服务器的选举超时。"),
        applies: is_server,
        arguments: &[],
    },
    CustomFault {
        key: "write",
        name: Text::new("Append an entry", "追加一条日志"),
        help: Text::new(
            "The leader appends a no-op entry and replicates it.",
            "Leader 追加一条空日志（no-op），并复制给 Follower。",
        ),
        applies: is_server,
        arguments: &[],
    },
    CustomFault {
        key: "hand-over",
        name: Text::new("Transfer leadership", "转移 Leader"),
        help: Text::new(
            "The leader stops accepting requests, brings the target's log up to date and sends it TimeoutNow.",
            "Leader 暂停接受请求，补齐目标节点的日志后向它发送 TimeoutNow。",
        ),
        applies: is_server,
        arguments: &[Argument::number("to", "target server", "目标服务器", 1..=settings::SERVERS_MAX as u32)],
    },
    members::custom_fault(MEMBERS),
    CustomFault {
        key: "forget",
        name: Text::new("Lose the last entry on disk", "磁盘丢失最后一条日志"),
        help: Text::new(
            "The disk loses its last log entry. This takes effect when the server restarts.",
            "磁盘丢失最后一条日志，服务器重启后生效。",
        ),
        applies: is_server,
        arguments: &[],
    },
];

impl Definition for Raft {
    type Settings = Settings;
    const ID: &'static str = "raft";
    const FAMILY: Family = Family::Consensus;
    const NAME: Text = Text::same("Raft");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const REQUESTS: &'static [&'static str] = &["write", "members", "hand-over"];
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["healthy-leader-stays", "answered", "elections-go-on", "replication-goes-on"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["election", "heartbeat"];
    const OPERATIONS: &'static [CustomFault] = &[REQUEST];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["election", "handover", "patience"];

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let client = |name, position, reads| {
            let setup = settings.client(name, reads);
            node::<Client<Message>>(name, client_title(reads), position, disk(settings.fsync, false), &setup)
        };
        let server =
            |number| server::<Server>(number, node_id, disk(settings.fsync, settings.slow_disk == number), settings);
        let mut nodes = vec![client(NODE_IDS[0], Position::Initiator, false)];
        nodes.extend((1..=settings.servers).map(server));
        if settings.queries > 0 {
            nodes.push(client("c2", Position::Store, true));
        }
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn assumptions(settings: &Settings, topology: &Topology) -> Assumptions {
        let has_leases = settings.reads == settings::Reads::Lease;
        crate::assumptions::of_replicated_log::<Client<Message>>(topology, settings.members(), has_leases)
            .excluding(&["forget"])
    }

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_checked(settings: &Settings, property: &Property) -> bool {
        match property.id {
            id if id == properties::LEASE_REVOCATION.id => settings.reads == settings::Reads::Lease,
            // In a sandbox, the user deposes healthy leaders on purpose.
            id => id != properties::LEADER_STABILITY.id || !settings.is_sandbox,
        }
    }

    fn holds_without_timing(settings: &Settings, property: &Property) -> bool {
        let depends_on_clocks = match property.id {
            id if id == properties::LINEARIZABLE.id => settings.reads == settings::Reads::Lease,
            id => id == properties::LEADER_STABILITY.id,
        };
        property.kind == PropertyKind::Always && !depends_on_clocks
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn shown_by(property: &str) -> ShownBy {
        let log_properties =
            [properties::LEADER_COMPLETENESS.id, properties::LOG_MATCHING.id, properties::STATE_MACHINE_SAFETY.id];
        match property {
            _ if log_properties.contains(&property) => ShownBy::Logs,
            _ if property == properties::LINEARIZABLE.id => ShownBy::History,
            _ => ShownBy::Messages,
        }
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::<Message>(run, "vote")
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        timeline::<Message>(trace, faults)
    }

    fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, world, settings)
    }

    fn label(message: &trace::Message, context: &EventContext, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, context))
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(context, world, settings)
    }
}
