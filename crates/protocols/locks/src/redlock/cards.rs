//! State cards: the lock's key at each Redis, and how many of them each client has.

use super::recipe::Majority;
use super::settings::Settings;
use crate::components::locking::cards::{self, Grant};
use crate::components::locking::redis_cards;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::sort_by_key;
use std::cmp::Reverse;

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    // A key on the disk of a crashed server counts: that server will grant the lock to no other client.
    let key = |node| redis_cards::grant(view, node, redis_cards::keys::<Majority>(view, node)?);
    let mut keys: Vec<Grant> = settings.masters().filter_map(key).collect();
    sort_by_key(&mut keys, |key| Reverse(key.ends));
    // The lock is held until the key that completes the majority expires.
    let majority = keys.iter().find_map(|key| {
        keys.iter().filter(|other| other.hold == key.hold).nth(usize::from(settings.quorum()) - 1).copied()
    });
    let server = |node| redis_cards::card::<Majority>(context, node, settings.lease, settings.persistence);
    let cards = cards::cards::<Majority>(context, Some(majority.as_slice()), settings.fencing, &server);
    let with_keys = |(card, node): (Card, NodeId)| {
        if node.0 >= settings.clients {
            return card;
        }
        let own = keys.iter().filter(|key| key.hold.client == node).count();
        let all = settings.masters;
        let mut card = card.field(Text::new("locked on", "已加锁节点"), say!("{own} of {all}", "{own} / {all}"));
        // A small card has only the first two fields.
        card.fields.get_mut(1..).into_iter().filter(|rest| !rest.is_empty()).for_each(|rest| rest.rotate_right(1));
        card
    };
    cards.into_iter().zip(view.nodes()).map(with_keys).collect()
}
