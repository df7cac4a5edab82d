//! The sandbox's operations, and their narration.

use super::cache::Cache;
use super::client::Client;
use super::message::HOT_KEY;
use super::narration::arrival;
use super::settings::Settings;
use faultline_protocol::prelude::*;

pub const READ: &str = "read";
pub const BURST: &str = "burst";
pub const EXPIRE: &str = "expire";

pub static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: READ,
        name: Text::new("Send a read", "发送一个读请求"),
        help: Text::new("Sends one read to the next instance.", "向下一个实例发送一个读请求。"),
        applies: |node, _| node == Settings::CLIENTS,
        arguments: &[],
    },
    CustomFault {
        key: BURST,
        name: Text::new("Send a burst of reads", "发送突发读请求"),
        help: Text::new("Sends several reads in quick succession.", "在短时间内连续发送多个读请求。"),
        applies: |node, _| node == Settings::CLIENTS,
        arguments: &[],
    },
    CustomFault {
        key: EXPIRE,
        name: Text::new("Expire the hot key", "让热点键过期"),
        help: Text::new("Ends the TTL of key 1 now.", "让键 1 立即过期。"),
        applies: |node, topology| topology.name(node).starts_with('r'),
        arguments: &[],
    },
];

pub fn narrate(context: &EventContext) -> Option<Text> {
    let StepKind::Inject(_) = context.step().kind else { return None };
    let Some((client, _)) = context.runs::<Client>() else { return expiry(context) };
    if !client.settings.is_sandbox || !context.sends("read") {
        return None;
    }

    match client.unsent + 1 {
        1 => arrival(context, client),
        reads => Some(say!("Clients start a burst of {reads} reads", "客户端开始连续发出 {reads} 个读请求")),
    }
}

fn expiry(context: &EventContext) -> Option<Text> {
    let before = context.ran::<Cache>()?.0.entries.get(&HOT_KEY)?;
    let (cache, _) = context.runs::<Cache>()?;
    let expires = cache.entries.get(&HOT_KEY)?.expires;

    (expires < before.expires).then(|| {
        if cache.is_gone(expires, expires) {
            Text::new("The hot key expires, so reads miss until it is reloaded", "热点键过期，回填之前的请求都不会命中")
        } else {
            Text::new("The hot key expires, but its stale value is still served", "热点键逻辑过期，缓存仍会返回旧值")
        }
    })
}
