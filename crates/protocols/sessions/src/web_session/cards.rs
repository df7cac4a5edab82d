//! State cards: what each user has seen, how the balancer routes, and where the sessions are.

use super::balancer::Balancer;
use super::browser::{Browser, Incident, LoginState};
use super::properties::Store;
use super::server::{DENIED, Keys, ReplicaRole, Server};
use super::session::{Holds, Session, SessionId};
use super::settings::{Routing, Settings, Storage};
use faultline_components::timing::clock;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

const SESSIONS: Text = Text::new("sessions", "会话");
const ITEMS_MISSING: Text = Text::new("Incomplete", "缺少商品");

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    let card = |node| {
        if let Some((browser, _)) = view.node::<Browser>(node) {
            user(view, browser, settings)
        } else if let Some((balancer, _)) = view.node::<Balancer>(node) {
            routing(view, balancer, settings)
        } else if let Some((server, disk)) = view.node::<Server>(node) {
            match settings.storage {
                Storage::Token => signer(server.map_or(*disk, Server::keys)),
                Storage::Container | Storage::Above if !settings.local_copy => {
                    Card::new(Icon::Server).field(SESSIONS, Text::new("in Redis", "存于 Redis"))
                }
                _ => memory(view, server, settings),
            }
        } else {
            store(view, node, settings).unwrap_or_default()
        }
    };
    view.nodes().map(card).collect()
}

pub(super) fn items(count: u32) -> Text {
    let plural = if count == 1 { "" } else { "s" };
    say!("{count} item{plural}", "{count} 件商品")
}

/// "1, 3", or `None` for no numbers.
fn list(numbers: &mut dyn Iterator<Item = u8>) -> Option<String> {
    let numbers: Vec<String> = numbers.collect::<SortedSet<u8>>().iter().map(u8::to_string).collect();
    (!numbers.is_empty()).then(|| numbers.join(", "))
}

/// The `usual` list of some nodes by their numbers, or else their names if any is renamed.
fn listed(view: &View, nodes: Vec<(NodeId, Text)>, usual: Text) -> Text {
    if !view.renamed().iter().any(|(renamed, _)| nodes.iter().any(|(node, _)| node == renamed)) {
        return usual;
    }
    let names = nodes.into_iter().map(|(_, name)| name);
    names.reduce(|all, next| say!("{all}, {next}", "{all:#}, {next:#}")).unwrap_or(usual)
}

/// "User 1, 3"
fn users(view: &View, users: &mut dyn Iterator<Item = u8>, settings: &Settings) -> Option<Text> {
    let users: SortedSet<u8> = users.collect();
    let numbers = list(&mut users.iter().copied())?;
    let nodes = users.iter().map(|user| (settings.browser(*user), settings.user_name(view, *user))).collect();
    Some(listed(view, nodes, say!("User {numbers}", "用户 {numbers}")))
}

fn server_name(view: &View, index: u8, settings: &Settings) -> Text {
    let number = index + 1;
    view.name_or(settings.server(index), say!("Server {number}", "服务器 {number}"))
}

fn user(view: &View, browser: Option<&Browser>, settings: &Settings) -> Card {
    let confirmed = browser.and_then(Browser::confirmed).map(|(_, confirmed)| confirmed);
    let cookie = browser.and_then(Browser::cookie);
    let content = cookie.map(|cookie| match (&cookie.holds, cookie.route) {
        (Holds::Token(token), _) => {
            let bytes = token.bytes;
            let key = token.key.unwrap_or(0);
            say!("{bytes} B, key {key}", "{bytes} B，密钥 {key}")
        }
        (Holds::Identifier(_), Some(index)) => {
            let server = server_name(view, index, settings);
            say!("to {server}", "指向{server:#}")
        }
        (Holds::Identifier(_), None) => Text::new("session ID", "会话 ID"),
    });
    let mut card = Card::new(Icon::Client);
    if settings.routing == Routing::IpHash {
        card = card
            .optional(Text::same("IP"), browser.map(|browser| literal(std::net::Ipv4Addr::from(browser.address()))));
    }
    let card = card
        .optional(Text::new("added", "已加购"), confirmed.map(|confirmed| items(confirmed.count())))
        .optional(Text::new("cookie", "Cookie"), content);
    let Some(browser) = browser else { return card };
    if let Some(incident) = browser.incident() {
        let (label, alert) = describe(view, incident, settings);
        return card.band(Some(Band::new(BandKind::Wrong, label, alert.clone()))).alert(Some(alert));
    }
    let short = match browser.login_state() {
        LoginState::LoggingIn => return card,
        LoginState::LoggedIn { .. } | LoginState::LoggingOut => Text::new("logged in", "已登录"),
        LoginState::LoggedOut => Text::new("logged out", "已登出"),
    };
    let is_incomplete = match (cookie.map(|cookie| &cookie.holds), confirmed) {
        (Some(Holds::Token(token)), Some(confirmed)) => token.session.contents.lacks(&confirmed) > 0,
        _ => false,
    };
    card.band(Some(Band::new(BandKind::Value, short.clone(), short))).alert(is_incomplete.then_some(ITEMS_MISSING))
}

/// The band's label and the alert.
fn describe(view: &View, incident: Incident, settings: &Settings) -> (Text, Text) {
    match incident {
        Incident::LoggedOut => {
            (Text::new("must log in again", "被要求重新登录"), Text::new("Session lost", "会话丢失"))
        }
        Incident::Missing(count) => {
            let items = items(count);
            (say!("page lacks {items}", "页面少了{items:#}"), ITEMS_MISSING)
        }
        Incident::CookieDropped(bytes) => {
            (say!("drops {bytes} B cookie", "丢弃 {bytes} B 的 Cookie"), Text::new("Over 4 KB", "超过 4 KB"))
        }
        Incident::Replayed => {
            (Text::new("old cookie still works", "旧 Cookie 仍然有效"), Text::new("Hijacked", "会话被盗用"))
        }
        Incident::PageOf(user) => {
            let user = settings.user_name(view, user);
            (say!("sees {user}'s page", "看到{user:#}的页面"), Text::new("Impersonator", "冒充他人"))
        }
        Incident::Error => (Text::new("gets error pages", "看到错误页"), Text::new("Error page", "错误页")),
    }
}

fn routing(view: &View, balancer: Option<&Balancer>, settings: &Settings) -> Card {
    let rule = match settings.routing {
        Routing::Cookie => Text::new("sticky", "粘性会话"),
        Routing::IpHash => Text::same("ip_hash"),
        Routing::RoundRobin => Text::new("round robin", "轮询"),
    };
    let is_available = |index: &u8| balancer.is_some_and(|balancer| balancer.is_available(*index));
    let pool = list(&mut settings.server_indices().filter(is_available).map(|index| index + 1));
    let band = pool.as_ref().map(|pool| {
        let servers = settings.server_indices().filter(is_available);
        let servers: Vec<_> =
            servers.map(|index| (settings.server(index), server_name(view, index, settings))).collect();
        let pool = listed(view, servers, say!("servers {pool}", "服务器 {pool}"));
        Band::new(BandKind::Value, say!("{rule}: {pool}", "{rule:#}：{pool:#}"), rule.clone())
    });
    Card::new(Icon::Balancer)
        .field(Text::new("routing", "路由"), rule)
        .optional(Text::new("servers", "可用服务器"), pool.map(literal))
        .band(band)
}

fn signer(keys: Keys) -> Card {
    let signs = keys.signs;
    let (oldest, newest) = keys.accepted().into_inner();
    let accepted = if oldest == newest { literal(newest) } else { literal(format_args!("{oldest}–{newest}")) };
    let label = say!("signs with key {signs}, accepts {accepted}", "用密钥 {signs} 签名，接受 {accepted}");
    Card::new(Icon::Server)
        .field(Text::new("signing key", "签名密钥"), literal(signs))
        .field(Text::new("accepts", "验签密钥"), accepted)
        .band(Some(Band::new(BandKind::Value, label, say!("key {signs}", "密钥 {signs}"))))
}

fn memory(view: &View, server: Option<&Server>, settings: &Settings) -> Card {
    let kept = || server.into_iter().flat_map(Server::sessions);
    let sessions: Vec<(SessionId, Session)> = kept().map(|(id, kept)| (id, kept.session)).collect();
    let card = holder(view, Icon::Server, &sessions, settings);
    if settings.storage != Storage::Backup {
        return card;
    }
    let backups = kept().filter(|(_, kept)| matches!(kept.role, ReplicaRole::Backup { .. }));
    card.optional(
        Text::new("as backup", "备份会话"),
        users(view, &mut backups.map(|(_, kept)| kept.session.user), settings),
    )
}

fn store(view: &View, node: NodeId, settings: &Settings) -> Option<Card> {
    let (store, disk) = view.node::<Store>(node)?;
    let keys = store.map_or(disk.keys(), Store::keys);
    let now = clock(view, node).wall(view.step.at);
    let live = || keys.all().filter(|(key, _)| keys.get(key, now).is_some());
    if settings.storage == Storage::Token {
        let count = live().filter(|(key, _)| key.starts_with(DENIED)).count();
        let label = say!("revoked tokens: {count}", "已吊销 {count} 个令牌");
        let band = (count > 0).then(|| Band::new(BandKind::Value, label, Text::new("revoked", "已吊销")));
        return Some(Card::new(Icon::Cache).field(Text::new("revoked", "已吊销"), literal(count)).band(band));
    }
    let sessions: Vec<(SessionId, Session)> = live()
        .filter_map(|(key, entry)| {
            Some((SessionId(key.rsplit(':').next()?.parse().ok()?), Session::stored(&entry.value)?))
        })
        .collect();
    let card = holder(view, Icon::Cache, &sessions, settings);
    if live().count() == sessions.len() {
        return Some(card);
    }
    let band = Band::new(
        BandKind::Wrong,
        Text::new("partial session: no user", "会话残缺：没有用户字段"),
        Text::new("partial", "残缺"),
    );
    Some(card.band(Some(band)).alert(Some(Text::new("Corrupt", "会话损坏"))))
}

/// The card of a server or Redis that holds these sessions. It is flagged if one of them lacks a confirmed item.
fn holder(view: &View, icon: Icon, sessions: &[(SessionId, Session)], settings: &Settings) -> Card {
    let lacks = |(id, session): &(SessionId, Session)| {
        let (browser, _) =
            view.node::<Browser>(view.nodes().find(|node| settings.user(*node) == Some(session.user))?)?;
        let (_, confirmed) = browser?.confirmed().filter(|(current, _)| current == id)?;
        Some(session.contents.lacks(&confirmed))
    };
    let missing: u32 = sessions.iter().filter_map(lacks).sum();
    let count: u32 = sessions.iter().map(|(_, session)| session.contents.count()).sum();
    let owners = users(view, &mut sessions.iter().map(|(_, session)| session.user), settings);
    let card = Card::new(icon).optional(SESSIONS, owners.clone());
    let label = Text::new("items", "商品数");
    let Some(owners) = owners else { return card.optional(label, None) };
    if missing > 0 {
        let all = count + missing;
        let lacking = items(missing);
        let share = say!("{count} of {all}", "{count} / {all}");
        let band = Band::new(BandKind::Wrong, say!("session lacks {lacking}", "会话缺少{lacking:#}"), share.clone());
        return card.with(label, FieldValue::Wrong(share)).band(Some(band)).alert(Some(ITEMS_MISSING));
    }
    // With several users the count would change at every request.
    let band = match items(count) {
        items if settings.users == 1 => Band::new(BandKind::Value, say!("session: {items}", "会话：{items:#}"), items),
        _ => Band::new(BandKind::Value, say!("session of {owners}", "{owners:#}的会话"), owners),
    };
    card.field(label, literal(count)).band(Some(band))
}
