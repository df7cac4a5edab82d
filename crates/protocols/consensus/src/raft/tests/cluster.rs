//! A test harness: a cluster in which messages are delivered and time passes only on request.

use super::super::Raft;
use super::super::log::EntryId;
use super::super::message::{Append, Message, Timer};
use super::super::server::Server;
use crate::tests::scenario;
use faultline_components::consensus::parameters::disk;
use faultline_protocol::prelude::*;
use faultline_sim::name::MessageName;
use faultline_sim::recorder::{Silent, Status};
use faultline_sim::trace::FaultIndex;
use faultline_sim::world::Action;

/// Replaces the first client. It sends reads, and seeds logs by acting as an earlier leader.
#[derive(Clone, Serialize)]
struct Driver;

const DRIVER: NodeId = NodeId(0);

impl Role for Driver {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = ();

    fn start(_setup: &(), _turn: &mut Turn<Driver>) -> Driver {
        Driver
    }

    fn receive(&mut self, _from: NodeId, _message: &Message, _turn: &mut Turn<Driver>) {}

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Driver>) -> bool {
        let (server, message) = match (key, arguments) {
            ("read", &[server, number]) => (server, Message::Read { number }),
            ("seed", &[server, term, ref log @ ..]) => {
                let entries = super::entries(log);
                (server, Message::Append(Append { term, previous: EntryId::default(), entries, commit: 0, round: 0 }))
            }
            _ => return false,
        };
        turn.send(NodeId(server as u8), message);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        NodeStatus::new("idle", "空闲", StatusKind::Idle)
    }
}

/// The status of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Read {
    Pending,
    Redirected,
    /// Served by a server with this lastApplied.
    Answered(u32),
}

pub struct Cluster {
    pub world: World,
    servers: u8,
    cuts: Vec<Vec<Vec<NodeId>>>,
    /// In the order in which they were sent.
    pub reads: Vec<Read>,
}

impl Cluster {
    /// `parameters` uses link syntax.
    pub fn of(parameters: &str) -> Cluster {
        let scenario = scenario(&format!("1/raft?candidate=0&{parameters}"));
        let mut topology = Raft.topology(&scenario.values);
        topology.nodes[0] =
            node::<Driver>("c1", Text::same("Driver"), Position::Initiator, disk(Span::ZERO, false), &());
        let world = World::new(&topology, 1);
        let servers = topology.nodes.len() as u8 - 1;
        let mut cluster = Cluster { world, servers, cuts: Vec::new(), reads: Vec::new() };
        cluster.deliver_all();
        cluster
    }

    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.servers).map(NodeId)
    }

    pub fn server(&self, server: NodeId) -> &Server {
        look::<Server>(&*self.world.nodes()[server.index()]).and_then(|(server, _)| server).expect("it is up")
    }

    pub fn leads(&self, server: NodeId) -> bool {
        self.world.status(server) == Status::Running && self.server(server).leadership().is_some()
    }

    /// Restarts the server with this term and entries of these terms on its disk.
    pub fn seed(&mut self, server: NodeId, term: u32, log: &[u32]) {
        self.on_custom_fault(DRIVER, "seed", &[&[server.0.into(), term], log].concat());
        self.deliver_all();
        self.restart(server);
    }

    pub fn restart(&mut self, server: NodeId) {
        self.world.crash_now(server, None, &mut Silent);
        self.world.restart_now(server, &mut Silent);
        self.deliver_if(|_| false);
    }

    pub fn on_custom_fault(&mut self, at: NodeId, key: &'static str, arguments: &[u32]) -> bool {
        self.world.inject_custom_now(at, key, arguments, &mut Silent)
    }

    pub fn read(&mut self, at: NodeId) {
        self.on_custom_fault(DRIVER, "read", &[at.0.into(), self.reads.len() as u32]);
        self.reads.push(Read::Pending);
    }

    /// Runs until only timers are left, delivering the selected messages. The others stay in flight.
    pub fn deliver_if(&mut self, is_selected: impl Fn(&MessageName) -> bool) {
        let is_next = |world: &World, action: &Action| match action {
            Action::Fire { .. } | Action::Break { .. } => false,
            Action::Deliver(index) => world.message_in_flight(*index).is_none_or(|message| is_selected(&message)),
            _ => true,
        };
        while let Some(action) = self.world.enabled().into_iter().find(|action| is_next(&self.world, action)) {
            self.world.apply(action, &mut Silent);
            self.record_responses();
        }
    }

    pub fn deliver_all(&mut self) {
        self.deliver_if(|_| true);
    }

    /// Delivers only messages of these kinds between two servers.
    pub fn deliver_between(&mut self, one: NodeId, other: NodeId, kinds: &[&str]) {
        let is_between = |message: &MessageName| [(one, other), (other, one)].contains(&(message.from, message.to));
        self.deliver_if(|message| is_between(message) && kinds.contains(&message.kind));
    }

    /// Drops all messages in flight except those of this kind.
    pub fn drop_all_except(&mut self, kind: &str) {
        for (index, _) in self.world.datagrams() {
            if self.world.message_in_flight(index).is_some_and(|message| message.kind != kind) {
                self.world.lose_now(index, &mut Silent);
            }
        }
    }

    /// Records responses when they are sent, since the server may apply more before they arrive.
    fn record_responses(&mut self) {
        let in_flight = self.world.datagrams().into_iter().filter_map(|(index, _)| self.world.message_in_flight(index));
        for message in in_flight.collect::<Vec<_>>() {
            let response = match message.kind {
                "value" => Read::Answered(self.server(message.from).applied),
                "elsewhere" => Read::Redirected,
                _ => continue,
            };
            let read = &mut self.reads[message.subject.0 as usize];
            if *read == Read::Pending {
                *read = response;
            }
        }
    }

    /// Fires the server's heartbeat timer, whether it is due or not.
    pub fn fire_heartbeat(&mut self, at: NodeId) {
        let is_heartbeat = |action: &Action| matches!(action, Action::Fire { node, kind: "beat", .. } if *node == at);
        if let Some(timer) = self.world.enabled().into_iter().find(is_heartbeat) {
            self.world.apply(timer, &mut Silent);
        }
    }

    /// Advances time, firing this server's timers except for the election timeout.
    pub fn advance_time(&mut self, at: NodeId, time: Span) {
        let until = self.world.now() + time;
        let is_own_timer =
            |action: &Action| matches!(action, Action::Fire { node, kind, .. } if *node == at && *kind != "election");
        loop {
            let timers = self.world.enabled().into_iter().filter(is_own_timer);
            let due = timers.filter_map(|action| Some((self.world.fires_at(action)?, action)));
            let Some((due, timer)) = due.min_by_key(|(due, _)| *due).filter(|(due, _)| *due <= until) else { break };
            self.world.pass_until(due);
            self.world.apply(timer, &mut Silent);
            self.deliver_all();
        }
        self.world.pass_until(until);
    }

    pub fn cut(&mut self, one: NodeId, others: Vec<NodeId>) {
        let sides = vec![vec![one], others];
        self.world.cut_now(self.cuts.len() as FaultIndex, &sides, false, &mut Silent);
        self.cuts.push(sides);
    }

    /// Partitions a server from the others. The driver can still reach it.
    pub fn isolate(&mut self, alone: NodeId) {
        self.cut(alone, self.servers().filter(|other| *other != alone).collect());
    }

    pub fn heal(&mut self) {
        for (number, sides) in std::mem::take(&mut self.cuts).iter().enumerate() {
            self.world.heal_now(number as FaultIndex, sides, &mut Silent);
        }
    }
}
