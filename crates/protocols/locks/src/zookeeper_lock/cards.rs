//! State cards: the queue of znodes at each server, and each client's place in it.

use super::labels::znode;
use super::recipe::{Message, Queueing};
use super::settings::{LOCK, Settings};
use super::{ZooKeeperLock, current_leader, owner_of};
use crate::components::locking::cards::{self, Grant};
use crate::components::locking::stage::Stage;
use crate::components::locking::{Hold, Probe};
use crate::components::zookeeper::server::Server;
use crate::components::zookeeper::tree::Tree;
use crate::components::zookeeper::{SessionId, sequence};
use faultline_components::Word;
use faultline_components::timing::clock;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::sort_by_key;

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    // A session ends in an event of its own, so a client's card needs no expiry.
    let grant =
        current_leader(view).map(|_| ZooKeeperLock::held(view).map(|held| Grant { hold: held.hold, ends: None }));
    let server = |node| server(context, node, settings);
    let cards = cards::cards::<Queueing>(context, grant.as_ref().map(Option::as_slice), settings.fencing, &server);
    let with_znode = |(mut card, node): (Card, NodeId)| {
        if node.0 >= settings.clients {
            return card;
        }
        let client = ZooKeeperLock::client(view, node);
        let waiter = client.filter(|client| client.displayed_stage() == Stage::Waiting);
        if let Some(watched) = waiter.and_then(|client| client.recipe().watched()) {
            let name = znode(&watched.path);
            card.band =
                Some(Band::new(BandKind::Waiting, say!("watches {name}", "监听 {name}"), Text::new("waiting", "等待")));
        }
        card.optional(Text::same("znode"), client.and_then(|client| client.recipe().znode()).map(znode))
    };
    cards.into_iter().zip(view.nodes()).map(with_znode).collect()
}

/// The owners and sessions of the znodes, lowest number first.
fn queue(tree: &Tree) -> Vec<(Hold, SessionId)> {
    let mut paths: Vec<&Word> = tree.children(LOCK).collect();
    sort_by_key(&mut paths, |path| sequence(path));
    paths.into_iter().filter_map(|path| Some((owner_of(tree, path)?, tree.stat(path)?.owner?))).collect()
}

fn server(context: &EventContext, node: NodeId, settings: &Settings) -> Card {
    let view = &context.view();
    let Some((server, disk)) = view.node::<Server<Message>>(node) else { return Card::default() };
    let queue = queue(server.map_or(disk.tree(), Server::tree));
    let now = view.step.at;
    let ends = |session| Some(clock(view, node).instant_of(server?.session_ends(session)?));
    let head = queue.first().copied();
    let holder = head.map(|(hold, _)| context.display_name(hold.client));
    let lease = head.and_then(|(_, session)| ends(session));
    let card = Card::new(Icon::Coordinator)
        .field(Text::new("lock", "锁"), holder.clone().unwrap_or(Text::new("free", "空闲")))
        .field(Text::new("znodes", "节点数"), literal(queue.len()))
        .lease(
            Text::new("session", "会话"),
            lease.map(|ends| Lease { ends, length: settings.granted().max(ends.since(now)) }),
        );
    let (Some((hold, session)), Some(holder)) = (head, holder) else { return card };

    // The owner keeps the session alive but will never delete the znode. A follower may merely lag behind.
    let is_leader = current_leader(view).is_some_and(|(leader, _)| leader == node);
    let owner = ZooKeeperLock::client(view, hold.client)
        .filter(|client| is_leader && client.hold() != hold && client.recipe().library().session() == Some(session));
    let is_orphaned = owner.is_some();
    let blocks_owner = owner.is_some_and(|client| client.displayed_stage() == Stage::Waiting);
    let remark = match queue.len() - 1 {
        _ if is_orphaned => Some(Text::new("orphaned", "无人释放")),
        0 => None,
        behind => Some(say!("{behind} queued", "{behind} 个等待者")),
    };
    let band = cards::lock_band(holder, remark);
    let first_to_expire = queue.iter().filter_map(|(hold, session)| Some((ends(*session)?, hold.client))).min();
    let expiry = first_to_expire.filter(|(at, _)| *at > now).map(|(at, client)| {
        let name = context.display_name(client);
        Expiry { at, label: Some(say!("{name}'s session expires", "{name:#}会话过期")), then: Some(band.clone()) }
    });
    card.band(Some(band)).expiry(expiry).alert(blocks_owner.then_some(Text::new("Orphan znode", "孤儿节点")))
}
