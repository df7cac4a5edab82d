//! Views of both databases, their message tables and the ledger.

use super::consumer::{self, Inbox, Receiver};
use super::tables::Tables;
use super::{Event, RECEIVER, SENDER};
use crate::components::business::{Business, PRICE_YUAN};
use crate::components::database::Transaction;
use crate::components::eventual::{Account, InTransit, Site, panel};
use faultline_components::Carries;
use faultline_components::broker::{self, server::Server};
use faultline_protocol::prelude::*;

/// Read access to a run's nodes: a monitor's view, or a world.
pub trait NodeAccess {
    /// The node's volatile state (none while it is down) and its disk, if it runs that role.
    fn node<R: Role>(&self, node: NodeId) -> Option<(Option<&R>, &R::Durable)>;
}

impl NodeAccess for faultline_check::View<'_> {
    fn node<R: Role>(&self, node: NodeId) -> Option<(Option<&R>, &R::Durable)> {
        faultline_check::View::node(self, node)
    }
}

impl NodeAccess for faultline_sim::world::World {
    fn node<R: Role>(&self, node: NodeId) -> Option<(Option<&R>, &R::Durable)> {
        faultline_sim::node::look(&**self.nodes().get(node.index())?)
    }
}

/// Whether the node is a broker or a receiver that holds the order's message, for delivery or manual handling.
pub(crate) fn is_held_downstream<M>(look: &impl NodeAccess, node: NodeId, transaction: Transaction) -> bool
where
    M: Carries<consumer::Message> + Carries<broker::message::Message<Event>>,
{
    if let Some((server, disk)) = look.node::<Server<M, Event>>(node) {
        server.map_or(disk, Server::log).keeps(transaction.subject())
    } else if let Some((receiver, disk)) = look.node::<Receiver<M>>(node) {
        let working = receiver.is_some_and(|receiver| receiver.volatile_state().tables().has(transaction));
        working || disk.table.has_rejected(transaction)
    } else {
        false
    }
}

/// A service's node, its volatile state (none while it is down) and its disk.
pub struct ServiceNode<'a, T> {
    pub node: NodeId,
    pub working: Option<&'a Tables<T>>,
    pub stored: &'a Tables<T>,
}

impl<'a, T> ServiceNode<'a, T> {
    fn site(&self, business: &Business, number: u8) -> Site<'a> {
        Site {
            node: self.node,
            schema: business.schema(number),
            working: self.working.map(|tables| &tables.rows),
            stored: &self.stored.rows,
            journals: Vec::new(),
        }
    }
}

/// Both databases, and the value of the orders in flight.
pub fn ledger<S, R>(
    business: &Business,
    sender: &ServiceNode<S>,
    receiver: &ServiceNode<R>,
    in_hands: impl Fn(Transaction) -> bool,
) -> Panel {
    let stock = &sender.stored;
    let payments = &receiver.stored;
    let unapplied = stock.done.difference(&payments.done).map(Transaction).next();
    let is_in_flight = unapplied.is_some_and(in_hands);
    let missing_yuan = -(stock.rows.net_change() * PRICE_YUAN + payments.rows.net_change());
    let in_transit = InTransit {
        name: Text::new("in flight", "在途资金"),
        yuan: if is_in_flight { missing_yuan.max(0) } else { 0 },
    };
    let sites = [sender.site(business, SENDER), receiver.site(business, RECEIVER)];
    panel(Account::Direct, &sites, vec![in_transit], is_in_flight)
}

/// The receiver's dedup table as a queue.
pub fn inbox(node: NodeId, inbox: &Inbox) -> Mailbox {
    let letters = inbox.rows().map(|(transaction, is_rejected)| QueuedMessage {
        name: transaction.to_string(),
        state: if is_rejected {
            Text::new("rejected, needs manual handling", "已拒绝，待人工处理")
        } else {
            Text::new("processed", "已处理")
        },
        kind: if is_rejected { StatusKind::Decided(Outcome::Abort) } else { StatusKind::Decided(Outcome::Commit) },
    });
    Mailbox { node, name: Text::new("Dedup table", "去重表"), letters: letters.collect() }
}
