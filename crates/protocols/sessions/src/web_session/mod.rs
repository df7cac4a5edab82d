//! # Web sessions
//!
//! **The problem.** HTTP is stateless. So an application puts a *session* ID in a cookie, and stores the user's login
//! and cart under that ID. With several servers, the next request may reach one that does not have the session.
//!
//! **The ideas.** Route each user to the server that has the session (*sticky sessions*), by a route in the cookie or
//! by an IP hash. Replicate the session to *all* servers, or to one *backup*. Keep it in a shared *store*: either the
//! container loads and saves whole sessions, or Spring Session saves only changed attributes. Or store nothing, and put
//! the session in a *signed token* (JWT) that the browser sends with each request.
//!
//! **What can go wrong.** An in-memory session is lost in a crash or a deployment. An IP address does not identify a
//! user: a NAT shares it, roaming changes it, and adding a server remaps the hashes. Asynchronous replication lags, so
//! the next request may read a stale session. Concurrent requests cause lost updates. If the store crashes, evicts keys
//! or has a clock jump, users are logged out. A token is valid until it expires, even after a logout. It also grows
//! with its contents, and its signing key must be rotated.
//!
//! **Where to read.** [`server`], [`browser`] and [`balancer`] are the roles. [`session`] has the session and cookie
//! types, [`settings`] the parameters, and [`properties`] the properties.
//!
//! **Sources.** Apache Tomcat, *Clustering/Session Replication How-To* and *The Cluster Manager object*
//! (`DeltaManager`, `BackupManager`). · Spring Session, *Redis Configurations*. · nginx, `ngx_http_upstream_module`
//! (`ip_hash`, `sticky`). · RFC 6265 (cookies), RFC 7519 (JWT), RFC 8725 (JWT best practices).

pub mod balancer;
pub mod browser;
mod cards;
mod contents;
mod labels;
mod measures;
pub mod message;
mod narration;
mod operations;
mod panels;
pub mod properties;
#[cfg(test)]
mod sandbox_tests;
pub mod server;
pub mod session;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use balancer::Balancer;
use browser::Browser;
use faultline_check::{Finished, Measure};
use faultline_components::redis::server::Setup;
use faultline_protocol::prelude::*;
use faultline_sim::trace::Message as Sent;
use properties::Store;
use server::Server;
use settings::{BALANCER, SERVER_NAMES, SERVERS_MAX, STANDBY_MAX, STORE, Settings, USER_NAMES};

/// The web session protocol.
pub struct WebSession;

fn is_server(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('s')
}

fn is_browser(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('u')
}

static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: "join",
        name: Text::new("Join the pool", "加入集群"),
        help: Text::new(
            "The server fetches any replicated sessions from its peers, then accepts requests.",
            "先从其他服务器拉取会话，再开始接收请求。",
        ),
        applies: is_server,
        arguments: &[],
    },
    CustomFault {
        key: "leave",
        name: Text::new("Drain the server", "摘除流量"),
        help: Text::new(
            "The server finishes in-flight requests and accepts no new ones, as before a deployment.",
            "处理完已有的请求，不再接收新请求，即发布前的优雅下线。",
        ),
        applies: is_server,
        arguments: &[],
    },
    CustomFault {
        key: "publish-key",
        name: Text::new("Publish the next key", "下发新密钥"),
        help: Text::new(
            "The server accepts tokens signed with the next key, but still signs with the current one.",
            "服务器开始接受新密钥签名的令牌，自己仍用当前密钥签名。",
        ),
        applies: is_server,
        arguments: &[],
    },
    CustomFault {
        key: "rotate-key",
        name: Text::new("Rotate the signing key", "轮换签名密钥"),
        help: Text::new(
            "The server signs with the next key, and still accepts tokens signed with older ones.",
            "服务器改用新密钥签名，仍接受旧密钥签名的令牌。",
        ),
        applies: is_server,
        arguments: &[],
    },
    CustomFault {
        key: "roam",
        name: Text::new("IP address change", "更换 IP"),
        help: Text::new(
            "The user moves from Wi-Fi to mobile data: same cookie, new IP address.",
            "从 Wi-Fi 换到移动网络：Cookie 没变，IP 变了。",
        ),
        applies: is_browser,
        arguments: &[],
    },
    CustomFault {
        key: "replay",
        name: Text::new("Cookie replay", "Cookie 被盗用"),
        help: Text::new(
            "An attacker requests the user's page with a stolen copy of the last cookie.",
            "攻击者窃取了最近的 Cookie，用它访问该用户的页面。",
        ),
        applies: is_browser,
        arguments: &[],
    },
    CustomFault {
        key: "forge",
        name: Text::new("Cookie forgery", "伪造 Cookie"),
        help: Text::new(
            "An attacker sends an unsigned token for another user, or guesses a session ID.",
            "攻击者冒用他人身份伪造未签名的令牌，或者猜测会话 ID。",
        ),
        applies: is_browser,
        arguments: &[],
    },
    CustomFault {
        key: "evict",
        name: Text::new("Key eviction", "键被淘汰"),
        help: Text::new(
            "Redis is out of memory and evicts a key, selected by its index in sorted order.",
            "内存已满，Redis 淘汰一个键；参数指定淘汰按名称排序后的第几个键。",
        ),
        applies: |node, topology| topology.name(node) == STORE,
        arguments: &[Argument::number("place", "rank", "序号", 1..=20)],
    },
];

/// Browsers after the first are drawn after all servers.
const FURTHER_USERS: u8 = (SERVERS_MAX + STANDBY_MAX) as u8;

impl Definition for WebSession {
    type Settings = Settings;
    const ID: &'static str = "session";
    const VERSION: u16 = 2;
    const FAMILY: Family = Family::Sessions;
    const NAME: Text = Text::new("Web session", "分布式会话");
    const SUMMARY: Text = words::SUMMARY;
    const MODELLED: &'static [Text] = words::MODELLED;
    const NOT_MODELLED: &'static [Text] = words::NOT_MODELLED;
    const CUSTOM_FAULTS: &'static [CustomFault] = CUSTOM_FAULTS;
    const OPERATIONS: &'static [CustomFault] = operations::OPERATIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["stays-logged-in", "every-request-answered"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["time-out", "store-wait"];
    const TIMEOUT_TIMERS: &'static [&'static str] = &["no-store"];

    fn conflict(settings: &Settings) -> Option<Text> {
        settings.conflict()
    }

    fn applies(settings: &Settings, key: &str) -> bool {
        settings.applies(key)
    }

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let mut nodes: Vec<NodeSpec> = Vec::new();
        for (user, name) in (1..=settings.users).zip(USER_NAMES) {
            let position = if user == 1 { Position::Initiator } else { Position::Service(FURTHER_USERS + user) };
            nodes.push(node::<Browser>(name, Text::new("User", "用户"), position, fsync, &(*settings, user)));
        }
        let title = Text::new("Balancer", "负载均衡");
        nodes.push(node::<Balancer>(BALANCER, title, Position::Decider, fsync, settings));
        for (index, name) in settings.server_indices().zip(SERVER_NAMES) {
            let title = Text::new("Server", "服务器");
            let position = Position::Service(1 + index);
            nodes.push(node::<Server>(name, title, position, fsync, &(*settings, index)));
        }
        if settings.has_store() {
            let persistence = settings.persistence();
            let clients = Vec::new();
            let setup = Setup { persistence, master: None, clients, restart_delay: Span::ZERO };
            nodes.push(node::<Store>(STORE, Text::same("Redis"), Position::Store, fsync, &setup));
        }
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn assumptions(_settings: &Settings, topology: &Topology) -> Assumptions {
        Assumptions::with_clients::<Browser>(topology)
    }

    fn narrate(context: &EventContext) -> Option<Text> {
        narration::narrate(context)
    }

    fn cards(context: &EventContext, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(context, settings)
    }

    fn label(message: &Sent, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
        labels::label(message, context, settings)
    }

    fn measures(run: &Finished) -> Vec<Measure> {
        measures::measures(run)
    }

    fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
        let mut panels = panels::panels(&context.view(), world, settings);
        panels.push(contents::of(context, world, settings));
        panels
    }
}
