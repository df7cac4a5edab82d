//! Mapping of faults between two topologies of one protocol. A `NodeId` is an index, so it shifts when a parameter adds
//! or removes nodes; names are stable.

use faultline_protocol::Protocol;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, LocalName, MessageName};
use faultline_sim::schedule::Scheduled;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;

/// Maps each node of one topology to the node of the same name in another.
#[derive(Clone, Copy)]
pub struct NodeMap<'a> {
    pub protocol: &'static dyn Protocol,
    pub from: &'a Topology,
    pub to: &'a Topology,
}

impl NodeMap<'_> {
    /// The same fault in the new topology; `None` if it needs a node that was removed.
    pub fn fault(&self, fault: &Fault) -> Option<Fault> {
        let mut fault = fault.clone();
        match &mut fault {
            Fault::Partition { groups, one_way, .. } => *groups = self.sides(groups, *one_way)?,
            Fault::Drop { message } | Fault::Duplicate { message, .. } | Fault::Delay { message, .. } => {
                *message = self.message(*message)?;
            }
            Fault::SlowLink { from, to, .. } | Fault::Reset { one: from, other: to, .. } => {
                *from = self.node(*from)?;
                *to = self.node(*to)?;
            }
            Fault::First { action, .. } => *action = self.action(action)?,
            Fault::Choose { node, .. } => *node = self.node(*node)?,
            at_node => {
                let (node, point) = at_node.target_mut()?;
                *node = self.node(*node)?;
                *point = self.injection_point(*point)?;
            }
        }

        if let Fault::CustomFault { node, key, .. } = &fault {
            let known = self.protocol.custom_fault(key)?;
            if !(known.applies)(*node, self.to) {
                return None;
            }
        }
        Some(fault)
    }

    pub fn action(&self, action: &Scheduled) -> Option<Scheduled> {
        Some(match *action {
            Scheduled::Arrives(name) => Scheduled::Arrives(self.message(name)?),
            Scheduled::Fires { node, kind, subject } => Scheduled::Fires { node: self.node(node)?, kind, subject },
            Scheduled::Syncs(node) => Scheduled::Syncs(self.node(node)?),
            Scheduled::Disconnects { node, peer } => {
                Scheduled::Disconnects { node: self.node(node)?, peer: self.node(peer)? }
            }
            Scheduled::Breaks { one, other } => Scheduled::Breaks { one: self.node(one)?, other: self.node(other)? },
        })
    }

    fn node(&self, node: NodeId) -> Option<NodeId> {
        self.to.named(self.from.nodes.get(node.index())?.name)
    }

    fn message(&self, name: MessageName) -> Option<MessageName> {
        Some(MessageName { from: self.node(name.from)?, to: self.node(name.to)?, ..name })
    }

    fn injection_point(&self, point: InjectionPoint) -> Option<InjectionPoint> {
        Some(match point {
            InjectionPoint::At(_) => point,
            InjectionPoint::Before(anchor) => InjectionPoint::Before(self.anchor(anchor)?),
            InjectionPoint::After(anchor) => InjectionPoint::After(self.anchor(anchor)?),
        })
    }

    fn local(&self, name: LocalName) -> Option<LocalName> {
        Some(LocalName { node: self.node(name.node)?, ..name })
    }

    fn anchor(&self, anchor: Anchor) -> Option<Anchor> {
        Some(match anchor {
            Anchor::Sends(name) => Anchor::Sends(self.message(name)?),
            Anchor::Receives(name) => Anchor::Receives(self.message(name)?),
            Anchor::Writes(name) => Anchor::Writes(self.local(name)?),
            Anchor::Durable(name) => Anchor::Durable(self.local(name)?),
            Anchor::Fires(name) => Anchor::Fires(self.local(name)?),
        })
    }

    /// The sides of a partition, including new nodes; `None` if fewer than two sides remain.
    fn sides(&self, old: &[Vec<NodeId>], one_way: bool) -> Option<Vec<Vec<NodeId>>> {
        let mut sides: Vec<Vec<NodeId>> =
            old.iter().map(|side| side.iter().filter_map(|node| self.node(*node)).collect()).collect();

        // The first side of a one-way partition has the senders: no other side can take its place.
        if one_way && sides.first()?.is_empty() {
            return None;
        }
        sides.retain(|side| !side.is_empty());
        if sides.len() < 2 {
            return None;
        }

        for (node, spec) in (0..=u8::MAX).map(NodeId).zip(&self.to.nodes) {
            if self.from.named(spec.name).is_none()
                && let Some(side) = self.side_for(node, old, &sides)
            {
                sides[side].push(node);
            }
        }
        Some(sides)
    }

    /// The side that a new node joins: the one with the most nodes of its kind, so that a majority stays a majority,
    /// but not an isolated node's. It joins no side of a partial partition, which leaves out some nodes of its kind.
    fn side_for(&self, node: NodeId, old: &[Vec<NodeId>], sides: &[Vec<NodeId>]) -> Option<usize> {
        let kind = &self.to.nodes[node.index()].title;
        let has_peers = self.from.nodes.iter().any(|other| other.title == *kind);
        let mut templates =
            (0..=u8::MAX).map(NodeId).zip(&self.from.nodes).filter(|(_, other)| !has_peers || other.title == *kind);
        if !templates.all(|(other, _)| old.iter().any(|side| side.contains(&other))) {
            return None;
        }

        (0..sides.len()).max_by_key(|index| {
            let side = &sides[*index];
            let peers = side.iter().filter(|other| self.to.nodes[other.index()].title == *kind).count();
            (side.len() > 1).then_some((peers, side.len()))
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::link::Link;
    use crate::notation::Notation;
    use crate::{Scenario, fixture, program};
    use faultline_protocol::Value;

    /// `db` comes after the servers, so its ID depends on their number.
    const CLUSTER: &str = "
SERVERS = param(3, range(1, 6))

class Client(Node):
    def main(self):
        servers[0].pay()

class Server(Node):
    def pay(self):
        db.charge()

class Ledger(Node):
    charges = durable(0)

    def charge(self):
        self.charges += 1

client = Client()
servers = many(Server, SERVERS)
db = Ledger()
";

    /// The faults of a link's query after the number of servers is set.
    fn faults_after(query: &str, servers: u32) -> String {
        let link = Link::of(Scenario::of(program::compile(CLUSTER).unwrap()));
        let mut scenario = fixture::scenario(&format!("{link}&{query}"));
        scenario.set("servers", Value::Number(servers));

        let topology = scenario.protocol.topology(&scenario.values);
        let notation = Notation::new(scenario.protocol, &topology);
        scenario.faults.iter().map(|fault| notation.write(fault)).collect::<Vec<_>>().join("&")
    }

    #[test]
    fn a_fault_follows_its_node_by_name() {
        let query = "servers=2&crash=db@2ms&drop=server1:charge.1:db";
        for servers in [1, 4] {
            assert_eq!(faults_after(query, servers), "crash=db@2ms&drop=server1:charge.1:db");
        }
        assert_eq!(faults_after("servers=2&crash=server2@2ms", 1), "");
    }

    #[test]
    fn a_disk_stall_follows_its_node() {
        let query = "servers=2&do=db@2ms:stall-disk";
        assert_eq!(faults_after(query, 4), "do=db@2ms:stall-disk");
    }

    #[test]
    fn a_partition_survives_the_removal_of_some_nodes() {
        assert_eq!(
            faults_after("servers=5&partition=server1,server5/server2,server3,server4@1s", 4),
            "partition=server1/server2,server3,server4@1s"
        );
        assert_eq!(faults_after("servers=5&oneway=server5/server1/server2@1s", 4), "");
    }
}
