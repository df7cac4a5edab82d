//! Session properties, checked against what users see and against the stored sessions.

use super::browser::{Browser, LoginState};
use super::message::{Action, HttpRequest, HttpResponse, Message, Page};
use super::server::{Server, key_of};
use super::session::{Contents, Holds, Session, SessionId};
use super::settings::{Settings, Storage, is_foreign, user_of};
use faultline_components::redis;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The properties' IDs and wording.
pub mod property {
    use faultline_check::{PropertySpec, always, eventually};

    pub const STAYS: PropertySpec =
        always("stays-logged-in", "An active user is never asked to log in again", "活跃用户不会被要求重新登录")
            .so_far("No unexpected logout so far", "目前没有用户被意外登出")
            .broken("A user was unexpectedly logged out", "有用户被意外登出")
            .held("No user was unexpectedly logged out", "没有用户被意外登出")
            .source("Tomcat, Clustering/Session Replication How-To");
    pub const SEES: PropertySpec = always(
        "sees-own-writes",
        "Read your writes: a page shows every confirmed item",
        "读己之写：已确认加购的商品都会显示在页面上",
    )
    .so_far("No items missing so far", "目前页面未遗漏商品")
    .broken("A page was missing confirmed items", "页面缺少已加购的商品")
    .held("No page was missing items", "页面未丢失商品")
    .source("Terry and others, Session Guarantees, 1994: read your writes");
    pub const OUT_IS_OUT: PropertySpec = always("out-is-out", "Logout invalidates the session", "登出后会话立即失效")
        .so_far("No session has survived logout so far", "目前登出的会话都已失效")
        .broken("A session stayed valid after logout", "登出后会话仍然有效")
        .held("No session stayed valid after logout", "登出的会话都已失效")
        .source("OWASP Web Security Testing Guide, WSTG-SESS-06: logout");
    pub const OWN_ONLY: PropertySpec =
        always("own-session-only", "No user sees another user's page", "用户不会看到他人的页面")
            .so_far("No cross-user data leak so far", "目前没有越权访问")
            .broken("A user saw another user's page", "有用户看到了他人的页面")
            .held("Users saw only their own pages", "没有发生越权访问")
            .source("OWASP Web Security Testing Guide: session management");
    pub const KEPT: PropertySpec = eventually(
        "updates-kept",
        "No lost updates: every replica eventually has all confirmed items",
        "不丢失更新：会话的每个副本最终都包含已确认的商品",
    )
    .so_far("Some session data is currently missing", "部分会话的数据暂不完整")
    .broken("Session data was lost", "会话数据丢失")
    .held("No session data was lost", "会话数据没有丢失")
    .source("Tomcat, Clustering/Session Replication How-To");
    pub const ANSWERED: PropertySpec = eventually(
        "every-request-answered",
        "Every request gets a non-error response",
        "每个请求都得到正常响应，而不是错误页",
    )
    .so_far("Some requests are still pending", "还有用户的请求没完成")
    .broken("Not every request succeeded", "有请求未得到正常响应")
    .held("Every request succeeded", "所有请求都得到正常响应")
    .source("RFC 9110, §15.6: a 5xx is a server error");
}

/// In display order.
pub static PROPERTIES: &[Property] = &[
    property::STAYS.watched(stays_logged_in),
    property::SEES.watched(sees_own_writes),
    property::OUT_IS_OUT.watched(logout_invalidates),
    property::OWN_ONLY.watched(own_only),
    property::KEPT.watched(updates_kept),
    property::ANSWERED.watched(all_requests_succeed),
];

/// The Redis role.
pub type Store = redis::server::Server<Message>;

fn browser<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Browser> {
    view.node::<Browser>(node)?.0
}

/// The request that a browser sent in this step.
fn request<'a>(view: &View<'a>) -> Option<(&'a Browser, &'a HttpRequest)> {
    let message = view.sent()?;
    match message.payload.get::<Message>()? {
        Message::Request(request) => Some((browser(view, message.name.from)?, request)),
        _ => None,
    }
}

/// The response that a browser received in this step.
fn response<'a>(view: &View<'a>) -> Option<(&'a Browser, &'a HttpResponse)> {
    let message = view.delivered()?;
    match message.payload.get::<Message>()? {
        Message::Response(response) => Some((browser(view, view.step.node)?, response)),
        _ => None,
    }
}

/// The time of each user's last request, and the requests that followed an idle timeout.
#[derive(Clone, Default, Serialize)]
struct Activity {
    last: SortedMap<u8, Instant>,
    rested: SortedSet<u32>,
}

pub(super) fn stays_logged_in() -> Box<dyn Monitor> {
    watching(Activity::default(), |activity, view| {
        if let Some((browser, http_request)) =
            request(view).filter(|(_, http_request)| !is_foreign(http_request.number))
        {
            let last = activity.last.insert(user_of(http_request.number), view.step.at);
            if last.is_some_and(|last| view.step.at.since(last) >= browser.settings().time_out) {
                activity.rested.insert(http_request.number);
            }
        }
        let Some((browser, reply)) = response(view) else { return MonitorOutput::Unchanged };
        let number = reply.number;
        if browser.has_forgotten(number) {
            return MonitorOutput::Unchanged;
        }
        let is_logging_out = matches!(browser.login_state(), LoginState::LoggingOut | LoginState::LoggedOut);
        if reply.page != Page::PleaseLogIn || is_foreign(number) || is_logging_out || activity.rested.contains(&number)
        {
            return MonitorOutput::Unchanged;
        }
        let user = browser.settings().user_name(view, user_of(number));
        let time_out = browser.settings().time_out.short();
        MonitorOutput::Broken(say!(
            "{user} is asked to log in again, although they have not logged out or been idle for {time_out}",
            "{user:#}未退出登录，空闲时间也未达到 {time_out}，却被要求重新登录"
        ))
    })
}

/// By request: the items that had been confirmed when it was sent.
type Expected = SortedMap<u32, (SessionId, Contents)>;

pub(super) fn sees_own_writes() -> Box<dyn Monitor> {
    watching(Expected::new(), |expected, view| {
        if let Some((browser, http_request)) = request(view)
            && let Some(confirmed) = browser.confirmed().filter(|_| !is_foreign(http_request.number))
        {
            expected.insert(http_request.number, confirmed);
        }
        let Some((browser, HttpResponse { number, page: Page::Shows { id, session }, .. })) = response(view) else {
            return MonitorOutput::Unchanged;
        };
        let Some((_, confirmed)) = expected.remove(number).filter(|(of, _)| of == id) else {
            return MonitorOutput::Unchanged;
        };
        match session.contents.lacks(&confirmed) {
            0 => MonitorOutput::Unchanged,
            missing => {
                let user = browser.settings().user_name(view, user_of(*number));
                let all = confirmed.count();
                let plural = if all == 1 { "" } else { "s" };
                MonitorOutput::Broken(say!(
                    "{user} had already added {all} item{plural}, but the page is missing {missing}",
                    "{user:#}已成功加购 {all} 件商品，页面上却少了 {missing} 件"
                ))
            }
        }
    })
}

/// The replicas of a session that a request could read, each with its node (`None` for the cookie).
fn replicas(view: &View, settings: &Settings, browser: &Browser, id: SessionId) -> Vec<(Option<NodeId>, Session)> {
    let in_memory = || {
        settings.server_indices().filter_map(|index| {
            let kept = view.node::<Server>(settings.server(index))?.0?.local_session(id)?;
            Some((Some(settings.server(index)), kept.session))
        })
    };
    match settings.storage {
        Storage::Memory | Storage::AllToAll | Storage::Backup => in_memory().collect(),
        Storage::Container | Storage::Above => {
            let store = settings.store().and_then(|store| view.node::<Store>(store));
            let entry = store.and_then(|(store, disk)| store.map_or(disk.keys(), Store::keys).kept(&key_of(id)));
            let session = entry.and_then(|entry| Session::stored(&entry.value));
            session.map(|session| (settings.store(), session)).into_iter().collect()
        }
        Storage::Token => match browser.cookie().map(|cookie| &cookie.holds) {
            Some(Holds::Token(token)) if token.id == id => vec![(None, token.session)],
            _ => Vec::new(),
        },
    }
}

/// Describes a replica of the user's session that lacks confirmed items, if there is one.
fn missing(view: &View, user: u8, browser: &Browser) -> Option<Text> {
    let (id, confirmed) = browser.confirmed()?;
    let replicas = replicas(view, browser.settings(), browser, id);
    let name = || browser.settings().user_name(view, user);
    if replicas.is_empty() {
        let user = name();
        return Some(say!("{user}'s session no longer exists", "{user:#}的会话已经不存在了"));
    }
    let mut shortfalls = replicas.iter().map(|(node, session)| (*node, session.contents.lacks(&confirmed)));
    let (node, lacks) = shortfalls.find(|(_, lacks)| *lacks > 0)?;
    let user = name();
    Some(match node.map(|node| display_name(view, browser.settings(), node)) {
        None => say!(
            "{user}'s cookie is missing {lacks} of the confirmed items",
            "{user:#}的 Cookie 里少了 {lacks} 件已确认的商品"
        ),
        Some(node) => say!(
            "{user}'s session on {node} is missing {lacks} of the confirmed items",
            "{user:#}在{node:#}上的会话缺少 {lacks} 件已成功加购的商品"
        ),
    })
}

/// Of a server or Redis.
fn display_name(view: &View, settings: &Settings, node: NodeId) -> Text {
    let usual = match settings.server_index(node).map(|index| index + 1) {
        Some(_) if settings.server_indices().len() == 1 => Text::new("Server", "服务器"),
        Some(number) => say!("Server {number}", "服务器 {number}"),
        None => Text::same("Redis"),
    };
    view.name_or(node, usual)
}

/// Every user's browser, or `None` while it is down.
fn browsers<'a>(view: &'a View<'a>) -> impl Iterator<Item = (u8, Option<&'a Browser>)> {
    view.nodes().map_while(|node| Some((node.0 + 1, view.node::<Browser>(node)?.0)))
}

pub(super) fn updates_kept() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |last, view| {
        let can_change = matches!(view.step.kind, StepKind::Deliver(_) | StepKind::Fire(_) | StepKind::Inject(_));
        if last.has_begun() && !can_change {
            return MonitorOutput::Unchanged;
        }
        let outstanding = browsers(view).find_map(|(user, browser)| missing(view, user, browser?));
        last.evaluate(outstanding, |why| why)
    })
}

/// Sessions with a confirmed logout, and the requests that have used them since.
#[derive(Clone, Default, Serialize)]
struct Logouts {
    sessions: SortedSet<SessionId>,
    since: SortedSet<u32>,
}

pub(super) fn logout_invalidates() -> Box<dyn Monitor> {
    watching(Logouts::default(), |logouts, view| {
        if let Some((_, http_request)) = request(view) {
            let is_out = http_request.cookie.as_ref().is_some_and(|cookie| logouts.sessions.contains(&cookie.id()));
            if is_out && http_request.action != Action::LogOut {
                logouts.since.insert(http_request.number);
            }
        }
        match response(view) {
            Some((_, HttpResponse { page: Page::Goodbye { id }, .. })) => {
                logouts.sessions.insert(*id);
                MonitorOutput::Unchanged
            }
            Some((browser, HttpResponse { page: Page::Shows { .. }, number, .. }))
                if logouts.since.contains(number) =>
            {
                let user = browser.settings().user_name(view, user_of(*number));
                MonitorOutput::Broken(say!(
                    "{user}'s cookie is still accepted after the logout",
                    "{user:#}已经登出，其 Cookie 却仍然有效"
                ))
            }
            _ => MonitorOutput::Unchanged,
        }
    })
}

pub(super) fn own_only() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let Some((browser, HttpResponse { number, page: Page::Shows { session, .. }, .. })) = response(view) else {
            return MonitorOutput::Unchanged;
        };
        let requester = user_of(*number);
        let owner = session.user;
        if requester == owner {
            return MonitorOutput::Unchanged;
        }
        let requester = browser.settings().user_name(view, requester);
        let owner = browser.settings().user_name(view, owner);
        MonitorOutput::Broken(say!("{requester} is shown {owner}'s page", "{requester:#}看到了{owner:#}的页面"))
    })
}

/// Why a user has not had a response to every request, if that is so.
fn unfinished(view: &View, number: u8, browser: Option<&Browser>) -> Option<Text> {
    if browser.is_some_and(|browser| browser.unanswered().is_none() && browser.is_done()) {
        return None;
    }

    let user = view.name_or(NodeId(number - 1), say!("User {number}", "用户 {number}"));
    let Some(browser) = browser else { return Some(say!("{user}'s browser is down", "{user:#}的浏览器已宕机")) };
    Some(match browser.unanswered() {
        Some(number) if browser.has_failed(number) => say!("A request from {user} failed", "{user:#}有请求失败了"),
        Some(_) => say!("{user} is still waiting for a response", "{user:#}还在等待响应"),
        None => say!("{user} has not finished yet", "{user:#}的操作尚未完成"),
    })
}

pub(super) fn all_requests_succeed() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |last, view| {
        let can_change = matches!(
            view.step.kind,
            StepKind::Deliver(_) | StepKind::Fire(_) | StepKind::Inject(_) | StepKind::Disconnected(_)
        );
        // A sandbox's browser has nothing left to do after a restart.
        let is_back = view.step.kind == StepKind::Start
            && browser(view, view.step.node).is_some_and(|browser| browser.settings().is_sandbox);
        if last.has_begun() && !can_change && !is_back {
            return MonitorOutput::Unchanged;
        }
        let outstanding = browsers(view).find_map(|(user, browser)| unfinished(view, user, browser));
        last.evaluate(outstanding, |why| why)
    })
}
