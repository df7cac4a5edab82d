//! # A web session
//!
//! **The problem.** HTTP forgets everything between two requests. So an application names a *session* in a cookie, and keeps under
//! that name who has logged in and what they have put together. That is simple on one server. On several the next
//! request may reach another.
//!
//! **The ideas.** Send the user back to the server that has the session (*sticky*): by a route in the cookie, or by a hash of
//! the address. Give the session to others: to *all*, or to one *backup*. Keep it in a *store* that all servers share:
//! either the container does that, which loads and saves whole sessions, or a layer above it, which saves changed
//! attributes. Or keep nothing, and let the browser bring the session along, *signed*, so that it cannot be changed.
//!
//! **What can go wrong.** What is in one memory dies with it, in a crash as in a deployment. An address is no user: behind a NAT
//! many have the same one, and one who moves has several; a server more, and hashes point elsewhere. What is copied is
//! late: the next request may read before the copy comes. Two requests at once both read, both write, and one of them has
//! written for nothing. The store fails, evicts, or its clock jumps, and everybody is out. A token is valid until it
//! expires, whoever has it and whatever its user has clicked; it grows with what is in it; and its key must be changed some day.
//!
//! **Where to read.** [`server`], [`browser`] and [`balancer`], each with one function for each thing that can happen to
//! it; [`session`] has what travels; [`settings`] says what can be varied; [`properties`] what is judged.
//!
//! **Sources.** Apache Tomcat, *Clustering/Session Replication How-To* and *The Cluster Manager object* (`DeltaManager`,
//! `BackupManager`). · Spring Session, *Redis Configurations*. · nginx, `ngx_http_upstream_module` (`ip_hash`, `sticky`). ·
//! RFC 6265 (cookies), RFC 7519 (JWT), RFC 8725 (JWT best practices).

pub mod balancer;
pub mod browser;
mod cards;
mod labels;
mod measures;
pub mod message;
mod narration;
mod panels;
pub mod properties;
pub mod server;
pub mod session;
pub mod settings;
#[cfg(test)]
mod tests;
mod words;

use balancer::Balancer;
use browser::Browser;
use faultline_check::Measure;
use faultline_components::redis::server::Setup;
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::trace::{Ending, Message as Sent, Trace};
use properties::Store;
use server::Server;
use settings::{BALANCER, SERVER_NAMES, SERVERS_MAX, STANDBY_MAX, STORE, Settings, USER_NAMES};

/// The protocol of this folder.
pub struct WebSession;

faultline_protocol::scenarios!(WebSession, "web_session");

fn is_server(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('s')
}

fn is_browser(node: NodeId, topology: &Topology) -> bool {
    topology.name(node).starts_with('u')
}

static INTERVENTIONS: &[Intervention] = &[
    Intervention {
        key: "join",
        name: Text::new("The server joins", "加入"),
        help: Text::new(
            "It fetches from the others what it must know of sessions, and then takes requests.",
            "先向其他服务器取得会话信息，之后开始接收请求。",
        ),
        applies: is_server,
        arguments: &[],
    },
    Intervention {
        key: "leave",
        name: Text::new("The server leaves", "下线"),
        help: Text::new(
            "It finishes what it has and gets nothing more, as before a deployment.",
            "处理完手头的请求，不再接收新的，即发布前的摘流量。",
        ),
        applies: is_server,
        arguments: &[],
    },
    Intervention {
        key: "publish-key",
        name: Text::new("The next key is made known", "公布下一把密钥"),
        help: Text::new(
            "The server accepts tokens that are signed with the next key, and goes on to sign with the present one.",
            "服务器开始接受用下一把密钥签名的令牌，自己仍用当前密钥签名。",
        ),
        applies: is_server,
        arguments: &[],
    },
    Intervention {
        key: "rotate-key",
        name: Text::new("The next key signs", "改用下一把密钥签名"),
        help: Text::new(
            "The server signs with the next key from now on; what older ones have signed it still accepts.",
            "服务器此后用下一把密钥签名，仍接受用旧密钥签名的令牌。",
        ),
        applies: is_server,
        arguments: &[],
    },
    Intervention {
        key: "roam",
        name: Text::new("The user's address changes", "更换网络地址"),
        help: Text::new(
            "From wireless to mobile: the same browser, the same cookie, another address.",
            "从 Wi-Fi 换到移动网络：浏览器和 Cookie 没变，地址变了。",
        ),
        applies: is_browser,
        arguments: &[],
    },
    Intervention {
        key: "replay",
        name: Text::new("Somebody uses a copy of the cookie", "Cookie 被人复制使用"),
        help: Text::new(
            "Somebody who has copied the browser's last cookie asks for the user's page with it.",
            "有人复制了浏览器最近的 Cookie，用它访问该用户的页面。",
        ),
        applies: is_browser,
        arguments: &[],
    },
    Intervention {
        key: "forge",
        name: Text::new("Somebody makes up a cookie", "发出伪造的 Cookie"),
        help: Text::new(
            "A token in another user's name that is not signed; where cookies only name sessions, a guess.",
            "以别人的名义伪造一个没有签名的令牌；如果 Cookie 里只有会话 ID，就随便猜一个。",
        ),
        applies: is_browser,
        arguments: &[],
    },
    Intervention {
        key: "evict",
        name: Text::new("Redis evicts a key", "内存不足，淘汰一个键"),
        help: Text::new(
            "Memory is full, and Redis deletes a key to make room; which one, by the order of the keys.",
            "内存已满，Redis 淘汰一个键来腾出空间；参数指定按键名排序的第几个。",
        ),
        applies: |node, topology| topology.name(node) == STORE,
        arguments: &[Argument::number("place", "place", "序号", 1..=20)],
    },
];

/// Positions of browsers beyond the first come after all servers'.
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
    const INTERVENTIONS: &'static [Intervention] = INTERVENTIONS;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const TERMS: &'static [Term] = words::TERMS;
    const SERVICE_PROPERTIES: &'static [&'static str] = &["stays-logged-in", "every-request-answered"];
    const KEY_TIMEOUTS: &'static [&'static str] = &["time-out", "store-wait"];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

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
        for (place, name) in settings.places().zip(SERVER_NAMES) {
            let (title, position) = (Text::new("Server", "服务器"), Position::Service(1 + place));
            nodes.push(node::<Server>(name, title, position, fsync, &(*settings, place)));
        }
        if settings.has_store() {
            let (persistence, clients) = (settings.persistence(), Vec::new());
            let setup = Setup { persistence, master: None, clients, restart_delay: Span::ZERO };
            nodes.push(node::<Store>(STORE, Text::same("Redis"), Position::Store, fsync, &setup));
        }
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    fn narrate(moment: &Moment) -> Option<Text> {
        narration::narrate(moment)
    }

    fn cards(moment: &Moment, _world: &World, settings: &Settings) -> Vec<Card> {
        cards::cards(moment, settings)
    }

    fn label(message: &Sent, moment: &Moment, settings: &Settings) -> Option<MessageLabel> {
        labels::label(message, moment, settings)
    }

    fn measures(trace: &Trace, topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
        measures::measures(trace, topology, faults, ending)
    }

    fn panels(_moment: &Moment, world: &World, settings: &Settings) -> Vec<Panel> {
        panels::panels(world, settings)
    }
}
