//! Raft's state cards and message labels.

use super::log::{Command, Disk, Log};
use super::message::{Append, Message};
use super::server::{RaftState, Server};
use super::settings::Settings;
use faultline_components::consensus::Members;
use faultline_components::consensus::cards::{
    COUNTER, Clients, configuration_text, heartbeat_label, request_label, response_label, server_numbers, snapshot_cell,
};
use faultline_components::consensus::client::Response;
use faultline_components::consensus::voters::set;
use faultline_components::leading::{running_lease, with_leader_band};
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let clients = Clients::of::<Message>(&view);
    let servers: Vec<&Server> = view.all::<Server>().filter_map(|(_, server)| server).collect();
    let card = |node| {
        let Some((server, disk)) = view.node::<Server>(node) else { return clients.card(node, world) };
        let lease = running_lease(world, node, server.and_then(Server::lease), settings.lease);
        let card = fields(server, disk, context).lease(Text::new("lease", "租约"), lease);
        match server {
            Some(server) => with_band(card, node, server, &servers, lease).alert(alert(server, &servers)),
            None => card,
        }
    };
    view.nodes().map(card).collect()
}

fn fields(server: Option<&Server>, disk: &Disk, context: &EventContext) -> Card {
    let Disk { term, vote, log } = server.map_or(disk, |server| &server.written);
    let commit = server.map(|server| server.commit);
    Card::new(Icon::Server)
        .log(Text::new("log", "日志"), log.last().index, &|index| Some(cell(log, index, commit.unwrap_or(0))))
        .field(Text::new("term", "任期"), literal(term))
        .optional(Text::new("voted for", "投票给"), vote.map(|vote| context.display_name(vote)))
        .optional(Text::same("commitIndex"), commit.map(literal))
        .optional(COUNTER, server.map(|server| literal(server.counter.value)))
        .optional(Text::new("voters", "投票成员"), server.map(|server| literal(voters(server.members))))
}

fn cell(log: &Log, index: u32, commit: u32) -> LogCell {
    let Some(entry) = log.get(index) else { return snapshot_cell() };
    let text = match entry.command {
        Command::Nothing => format!("t{}", entry.term),
        Command::Add(_) => "+1".to_owned(),
        Command::Read(_) => "read".to_owned(),
        Command::Members(members) if members.is_joint() => "cfg&".to_owned(),
        Command::Members(members) => configuration_text(members.voters),
    };
    LogCell { text, term: entry.term, is_committed: index <= commit }
}

/// "1–3", and in joint consensus "1–3 & 3–5".
fn voters(members: Members) -> String {
    let voters = server_numbers(members.voters);
    if members.is_joint() { format!("{} & {voters}", server_numbers(members.outgoing)) } else { voters }
}

fn is_leader(server: &Server) -> bool {
    server.leadership().is_some()
}

fn with_band(card: Card, node: NodeId, server: &Server, servers: &[&Server], lease: Option<Lease>) -> Card {
    let term = server.term();
    let members = server.members;
    // Show the configuration only once it has changed on some server.
    let has_changed = servers.iter().any(|other| other.has_changed_members());
    let numbers = voters(members);
    let configuration = say!("voters {numbers}", "投票成员 {numbers}");
    let detail = if has_changed {
        say!("term {term}, {configuration}", "任期 {term}，{}", configuration.zh)
    } else {
        say!("term {term}", "任期 {term}")
    };
    let plain = |kind, text: Text| Some(Band::new(kind, text.clone(), text));
    let band = match server.state {
        RaftState::Leader(_) => {
            let is_stale = servers.iter().any(|other| is_leader(other) && other.term() > term);
            return with_leader_band(card, &detail, &format!("t{term}"), is_stale, lease);
        }
        RaftState::Candidate { .. } => {
            let label = say!("Candidate, {detail}", "Candidate，{}", detail.zh);
            Some(Band::new(BandKind::Waiting, label, Text::same("Candidate")))
        }
        RaftState::PreCandidate { .. } => plain(BandKind::Waiting, Text::new("PreVote", "预投票")),
        RaftState::Follower if members.learners & set(node) != 0 => plain(BandKind::Waiting, Text::same("Learner")),
        RaftState::Follower if has_changed && server.has_vote(node) => {
            Some(Band::new(BandKind::Value, configuration, literal(numbers)))
        }
        RaftState::Follower => None,
    };
    card.band(band)
}

fn alert(server: &Server, servers: &[&Server]) -> Option<Text> {
    let committed = |server: &Server| server.commit.min(server.written.log.last().index);
    servers.iter().filter(|other| !std::ptr::eq(**other, server)).find_map(|other| {
        let agreed = server.written.log.agrees_up_to(&other.written.log);
        let own = committed(server) > agreed;
        let theirs = committed(other) > agreed;
        if is_leader(server) && is_leader(other) && server.term() == other.term() {
            Some(Text::new("Split brain", "脑裂"))
        } else if is_leader(server) && server.term() >= other.term() && theirs && !own {
            Some(Text::new("Lost entry", "条目丢失"))
        } else {
            (is_leader(other) && other.term() >= server.term() && own && theirs)
                .then(|| Text::new("Diverged", "日志分叉"))
        }
    })
}

pub(super) fn label(message: &Message, context: &EventContext) -> MessageLabel {
    let with_index =
        |name: Text, index: u32| MessageLabel::new(say!("{name} index {index}", "{} 索引 {index}", name.zh), name);
    let with_term =
        |name: Text, term: u32| MessageLabel::new(say!("{name} term {term}", "{} 任期 {term}", name.zh), name);
    match message {
        Message::PreVote { term, .. } => with_term(Text::same("PreVote"), *term),
        Message::PreVoted { granted: true, .. } => MessageLabel::of(Text::new("yes", "同意")),
        Message::PreVoted { granted: false, .. } => MessageLabel::of(Text::new("no", "拒绝")),
        Message::RequestVote { term, .. } => with_term(Text::same("RequestVote"), *term),
        Message::Voted { granted: true, .. } => MessageLabel::of(Text::new("granted", "投票")),
        Message::Voted { granted: false, .. } => MessageLabel::of(Text::new("denied", "拒绝")),
        Message::Append(append) => append_label(append),
        Message::Heartbeat(_) => heartbeat_label(),
        Message::Appended { .. } if matches!(context.delivered(), Some(Message::Heartbeat(_))) => {
            MessageLabel { long: Text::same("ack"), ..heartbeat_label() }
        }
        Message::Appended { matched: 0, .. } => MessageLabel::of(Text::same("ack")),
        Message::Appended { matched, .. } => with_index(Text::same("ack"), *matched),
        Message::Refused { term, asked, .. } => match context.delivered().and_then(Message::term) {
            Some(sent) if sent < *term => {
                MessageLabel::new(say!("reject: now term {term}", "拒绝：已是任期 {term}"), Text::new("reject", "拒绝"))
            }
            _ => MessageLabel::new(
                say!("reject: no match at index {asked}", "拒绝：索引 {asked} 不匹配"),
                Text::new("reject", "拒绝"),
            ),
        },
        Message::Snapshot { snapshot, .. } => MessageLabel {
            short: Text::same("Snapshot"),
            ..with_index(Text::same("InstallSnapshot"), snapshot.last.index)
        },
        Message::TimeoutNow { .. } => MessageLabel::of(Text::same("TimeoutNow")),
        Message::AskIndex { .. } => MessageLabel::of(Text::same("ReadIndex")),
        Message::Index { index, .. } => {
            MessageLabel::new(literal(format_args!("commitIndex = {index}")), Text::same("commitIndex"))
        }
        Message::Add { .. } => request_label(false),
        Message::Read { .. } => request_label(true),
        &Message::Value { number, value } => response_label(Response::Value { number, value }, context),
        &Message::NotLeader { number, leader } => response_label(Response::NotLeader { number, leader }, context),
    }
}

fn append_label(Append { previous, entries, .. }: &Append) -> MessageLabel {
    let first = previous.index + 1;
    let last = previous.index + entries.len() as u32;
    let long = match entries.len() {
        0 => Text::same("AppendEntries"),
        1 => say!("AppendEntries index {first}", "AppendEntries 索引 {first}"),
        _ => say!("AppendEntries index {first}–{last}", "AppendEntries 索引 {first}–{last}"),
    };
    MessageLabel::new(long, Text::same("Append"))
}
