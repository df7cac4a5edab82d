//! Card and label helpers shared by both protocols.

use faultline_components::redis::Reply;
use faultline_protocol::prelude::*;

/// A comma-separated list, or `None` if there are no items.
pub fn joined(items: Vec<Text>) -> Option<Text> {
    items.into_iter().reduce(|list, item| say!("{list}, {item}", "{}、{}", list.zh, item.zh))
}

/// The instant at which a node's wall clock reaches `time`, or `None` if it already has.
pub fn instant_of(world: &World, node: NodeId, time: WallTime) -> Option<Instant> {
    let clock = world.clock(node);
    let now = world.clock(node).wall(world.now());
    (now < time).then(|| clock.instant_of(world.monotonic(node).after(time.since(now))))
}

/// The only commands that return a number are those that release a lock or a claim.
pub fn redis_reply(reply: &Reply) -> MessageLabel {
    MessageLabel::of(match reply {
        Reply::Ok => Text::same("OK"),
        Reply::Nil => Text::same("nil"),
        Reply::Integer(0) => Text::new("not held", "未持有"),
        Reply::Integer(_) => Text::new("released", "已释放"),
        _ => Text::new("error", "出错"),
    })
}
