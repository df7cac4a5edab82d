//! The master node, which tracks the primary and the in-sync set.

use super::message::Message;
use super::settings::Settings;
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;

/// The custom fault that promotes the replica.
pub const FAIL_OVER: &str = "failover";

/// The primary term, primary and in-sync replica, as set by the master.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("cluster-state" = "cluster state", "集群状态记录", "主节点确定的任期、主分片和同步副本。")]
#[about]
pub struct Routing {
    pub term: u32,
    pub primary: NodeId,
    /// `None` once it is removed from the in-sync set.
    pub replica: Option<NodeId>,
}

impl Routing {
    /// The initial cluster state.
    pub fn initial(settings: &Settings) -> Routing {
        Routing { term: 1, primary: settings.copy(0), replica: (settings.replicas > 0).then(|| settings.copy(1)) }
    }

    /// The cluster state on the master's disk.
    pub fn decided(settings: &Settings, disk: &Records<Routing>) -> Routing {
        disk.0.last().copied().unwrap_or(Routing::initial(settings))
    }

    /// Within a term the in-sync set only shrinks.
    pub fn is_newer_than(&self, other: &Routing) -> bool {
        (self.term, self.replica.is_none()) > (other.term, other.replica.is_none())
    }
}

#[derive(Clone, Serialize)]
pub struct Master {
    routing: Routing,
}

impl Master {
    fn decide(&mut self, routing: Routing, turn: &mut Turn<Master>) {
        self.routing = routing;
        turn.write(routing);
    }

    /// Cluster state is published only once it is durable.
    fn publish(&self, nodes: &[NodeId], turn: &mut Turn<Master>) {
        turn.fsync();
        for copy in nodes.iter() {
            turn.send(*copy, Message::Routing(self.routing));
        }
    }
}

impl Role for Master {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Records<Routing>;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Master>) -> Master {
        Master { routing: Routing::decided(settings, turn.disk()) }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Master>) {
        // A stale primary may not fail a replica; it is told that it has been replaced.
        if matches!(message, Message::FailReplica { term } if *term == self.routing.term) {
            self.decide(Routing { replica: None, ..self.routing }, turn);
        }
        self.publish(&[from], turn);
    }

    /// Only an in-sync replica may be promoted.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Master>) -> bool {
        let Routing { term, primary, replica } = self.routing;
        let Some(replica) = replica.filter(|_| key == FAIL_OVER) else { return false };
        self.decide(Routing { term: term + 1, primary: replica, replica: None }, turn);
        self.publish(&[replica, primary], turn);
        true
    }

    fn status(&self, _disk: &Records<Routing>) -> NodeStatus {
        NodeStatus::new("Ready", "就绪", StatusKind::Idle)
    }
}
