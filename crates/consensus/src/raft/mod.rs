//! # Raft
//!
//! **The problem.** Several servers shall behave as one that never fails: whatever a client was told stays true although any of
//! them may crash, and messages may be lost or late. For that they must carry out the same commands in the same order.
//!
//! **The idea.** One *leader* puts all commands into its log and copies that to the others. An entry is *committed*, with all
//! entries before it, once the leader that created it has replicated it to a majority; then it is applied, and the client gets
//! its response. An entry from an earlier term is never committed by counting replicas. If the leader fails, another server stands
//! for election in a new *term*. It needs a majority's votes, and servers vote only for a log that is at least as new as their
//! own. Any two majorities share a server, so a new leader has all that was ever committed.
//!
//! **What can go wrong.** Nothing that loses a committed entry, as long as disks keep what they confirmed. With less than a
//! majority everything stops, and with a network that is half broken it may: see the options for elections. What clients see can
//! still be wrong if reads are answered without asking, or commands are repeated without sessions.
//!
//! **Where to read.** [`log`] has the rules for copies of a log; [`server`] has one function for each thing that can happen to a
//! server, with elections, replication and reads in files of their own; [`settings`] has what can be varied, and the mistakes.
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

use faultline_check::measure::Measure;
use faultline_components::consensus::cards::client_title;
use faultline_components::consensus::client::Client;
use faultline_components::consensus::measures::{measures, timeline};
use faultline_components::consensus::parameters::disk;
use faultline_components::consensus::{is_server, members, server};
use faultline_protocol::ShownBy;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{self, Ending, Trace};
use message::Message;
use server::Server;
use settings::Settings;

/// The protocol of this folder.
pub struct Raft;

faultline_protocol::scenarios!(Raft, "raft");

/// By node: the client that adds, then the servers. A client that reads stands behind the last of them.
const NAMES: [&str; 1 + settings::SERVERS_MAX as usize] = ["c1", "s1", "s2", "s3", "s4", "s5", "s6", "s7"];

/// A server's name.
fn name(server: NodeId) -> &'static str {
    NAMES.get(server.index()).copied().unwrap_or("?")
}

const MEMBERS: &[Argument] = &members::arguments(settings::SERVERS_MAX);

static INTERVENTIONS: &[Intervention] = &[
    Intervention {
        key: "stand",
        name: Text::new("Stand for election", "立即参选"),
        help: Text::new(
            "The server waits for a leader no longer, and asks for votes.",
            "服务器不再等待领导者，马上请求投票。",
        ),
        applies: is_server,
        arguments: &[],
    },
    Intervention {
        key: "write",
        name: Text::new("The leader writes an entry", "领导者写入一条"),
        help: Text::new(
            "The leader adds an entry that does nothing, and sends it to the others.",
            "领导者追加一条空条目，并发给其他服务器。",
        ),
        applies: is_server,
        arguments: &[],
    },
    Intervention {
        key: "hand-over",
        name: Text::new("The leader hands over", "移交领导权"),
        help: Text::new(
            "The leader takes no more commands, brings the other's log up to date and has it stand for election.",
            "领导者暂停接受命令，等对方日志补齐后，让它立刻参选。",
        ),
        applies: is_server,
        arguments: &[Argument::number("to", "to server", "接任者编号", 1..=settings::SERVERS_MAX as u32)],
    },
    members::intervention(MEMBERS),
    Intervention {
        key: "forget",
        name: Text::new("The disk forgets its last entry", "磁盘丢失最后一条"),
        help: Text::new(
            "The newest entry is gone from the disk; the server notices at its next start.",
            "磁盘上最新的一条日志丢失；服务器要到下次启动才会发现。",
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
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const REQUESTS: &'static [&'static str] = &["write", "members", "hand-over"];
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] =
        &["healthy-leader-stays", "answered", "elections-go-on", "replication-goes-on"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["election", "heartbeat"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let client = |name, position, reads| {
            let setup = settings.client(name, reads);
            node::<Client<Message>>(name, client_title(reads), position, disk(settings.fsync, false), &setup)
        };
        let server =
            |number| server::<Server>(number, name, disk(settings.fsync, settings.slow_disk == number), settings);
        let mut nodes = vec![client(NAMES[0], Position::Initiator, false)];
        nodes.extend((1..=settings.servers).map(server));
        if settings.queries > 0 {
            nodes.push(client("c2", Position::Store, true));
        }
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn is_judged(settings: &Settings, property: &Property) -> bool {
        property.id != properties::LEASE_ENDS.id || settings.reads == settings::Reads::Lease
    }

    fn holds_without_timing(settings: &Settings, property: &Property) -> bool {
        let leans_on_clocks = match property.id {
            id if id == properties::LINEARIZABLE.id => settings.reads == settings::Reads::Lease,
            id => id == properties::HEALTHY_LEADER_STAYS.id,
        };
        property.kind == PropertyKind::Always && !leans_on_clocks
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn shown_by(property: &str) -> ShownBy {
        let of_logs = [properties::COMMITTED_STAYS.id, properties::LOGS_MATCH.id, properties::SAME_ORDER.id];
        match property {
            _ if of_logs.contains(&property) => ShownBy::Logs,
            _ if property == properties::LINEARIZABLE.id => ShownBy::History,
            _ => ShownBy::Messages,
        }
    }

    fn measures(trace: &Trace, _topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::<Message>(trace, faults, ending, "vote")
    }

    fn timeline(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
        timeline::<Message>(trace, faults)
    }

    fn cards(moment: &Moment, world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, world, settings)
    }

    fn label(message: &trace::Message, moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        Some(cards::label(message.payload.get()?, moment))
    }

    fn panels(moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(moment, world, settings)
    }
}
