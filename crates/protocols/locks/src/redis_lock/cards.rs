//! State cards: the lock's key and the token counter at each Redis.

use super::active_primary;
use super::recipe::SingleInstance;
use super::settings::{COUNTER, Settings};
use crate::components::locking::{cards, redis_cards};
use faultline_components::redis::Value;
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    let grant = active_primary(view).map(|(node, server)| redis_cards::grant(view, node, server.keys()));
    cards::cards::<SingleInstance>(context, grant.as_ref().map(Option::as_slice), settings.fencing, &|node| {
        let card = redis_cards::card::<SingleInstance>(context, node, settings.lease, settings.persistence);
        if !settings.fencing {
            return card;
        }
        let counter =
            redis_cards::keys::<SingleInstance>(view, node).and_then(|keys| match &keys.kept(COUNTER)?.value {
                Value::Text(token) => Some(literal(token)),
                Value::Hash(_) => None,
            });
        card.optional(Text::new("last token", "最新 token"), counter)
    })
}
