//! The properties as small state machines: what users see, and where copies of their sessions are.

use super::browser::{Browser, Standing};
use super::message::{Action, Answer, Ask, Message, Page};
use super::server::{Server, key_of};
use super::session::{Contents, Holds, Session, SessionId};
use super::settings::{Keeping, Settings, is_foreign, user_of};
use faultline_components::redis;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The identifiers of the properties, as links and catalogue entries name them.
pub mod claim {
    use faultline_check::{Claim, always, eventually};

    pub const STAYS: Claim = always(
        "stays-logged-in",
        "Whoever has logged in and goes on is never asked to log in again",
        "用户登录后只要一直在用，就不会被要求重新登录",
    )
    .so_far("Nobody is unexpectedly logged out yet", "还没有用户被意外登出")
    .broken("A user was unexpectedly logged out", "有用户被意外登出")
    .held("Nobody was unexpectedly logged out", "没有用户被意外登出")
    .source("Tomcat, Clustering/Session Replication How-To");
    pub const SEES: Claim = always(
        "sees-own-writes",
        "A page shows everything that its user was told is in the session",
        "已确认放入会话的内容，页面上都能看到",
    )
    .so_far("Every page is complete so far", "页面目前都完整")
    .broken("Something is missing from a page", "页面少了已放入的内容")
    .held("Every page was complete", "页面都完整")
    .source("Terry and others, Session Guarantees, 1994: read your writes");
    pub const OUT_IS_OUT: Claim =
        always("out-is-out", "Nobody is let in with a session that was logged out", "登出之后，谁也不能再用这个会话")
            .so_far("No logged-out session was let in yet", "登出的会话还没再放行")
            .broken("A logged-out session was let in", "登出的会话又放行了")
            .held("No logged-out session was let in", "登出的会话没再放行")
            .source("OWASP Web Security Testing Guide, WSTG-SESS-06: log-out");
    pub const OWN_ONLY: Claim =
        always("own-session-only", "Nobody is shown another user's page", "任何人都看不到别人的页面")
            .so_far("All see only their own pages so far", "目前都只看到自己的页面")
            .broken("A user saw another's page", "有人看到了别人的页面")
            .held("All saw only their own pages", "都只看到自己的页面")
            .source("OWASP Web Security Testing Guide: session management");
    pub const KEPT: Claim = eventually(
        "updates-kept",
        "In the end every copy of a session has everything that its user was told is in it",
        "最终，会话的每个副本都包含已确认放入的全部内容",
    )
    .so_far("A session is incomplete for now", "有会话暂时不完整")
    .broken("A session is incomplete", "有会话不完整")
    .held("Every session is complete", "会话都完整")
    .source("Tomcat, Clustering/Session Replication How-To");
    pub const ANSWERED: Claim = eventually(
        "every-request-answered",
        "Every request is answered, and not with an error",
        "每个请求都得到正常答复，而不是错误页",
    )
    .so_far("Not every user is served yet", "还有用户没服务完")
    .broken("Not every user was served", "有用户没得到正常服务")
    .held("Every user was served", "用户都得到正常服务")
    .source("RFC 9110, §15.6: a 5xx is the server's fault");
}

/// All properties, in the order of the page.
pub static PROPERTIES: &[Property] = &[
    claim::STAYS.watched(stays_logged_in),
    claim::SEES.watched(sees_own_writes),
    claim::OUT_IS_OUT.watched(out_is_out),
    claim::OWN_ONLY.watched(own_only),
    claim::KEPT.watched(updates_kept),
    claim::ANSWERED.watched(answered_all),
];

/// The store of this protocol.
pub type Store = redis::server::Server<Message>;

fn browser<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Browser> {
    view.node::<Browser>(node)?.0
}

/// The request that a browser sent in this step.
fn asked<'a>(view: &View<'a>) -> Option<(&'a Browser, &'a Ask)> {
    let message = view.sent()?;
    match message.payload.get::<Message>()? {
        Message::Ask(ask) => Some((browser(view, message.name.from)?, ask)),
        _ => None,
    }
}

/// The answer that reached a browser in this step.
fn answered<'a>(view: &View<'a>) -> Option<(&'a Browser, &'a Answer)> {
    let message = view.delivered()?;
    match message.payload.get::<Message>()? {
        Message::Answer(answer) => Some((browser(view, view.step.node)?, answer)),
        _ => None,
    }
}

/// When each user last asked with a cookie; and which requests came after too long a rest.
#[derive(Clone, Default, Serialize)]
struct Rests {
    last: SortedMap<u8, Instant>,
    rested: SortedSet<u32>,
}

pub(super) fn stays_logged_in() -> Box<dyn Monitor> {
    watching(Rests::default(), |rests, view| {
        if let Some((browser, ask)) = asked(view).filter(|(_, ask)| !is_foreign(ask.number)) {
            let last = rests.last.insert(user_of(ask.number), view.step.at);
            if last.is_some_and(|last| view.step.at.since(last) >= browser.settings().time_out) {
                rests.rested.insert(ask.number);
            }
        }
        let Some((browser, answer)) = answered(view) else { return Judgement::Unchanged };
        let number = answer.number;
        let leaves = matches!(browser.standing(), Standing::LoggingOut | Standing::LoggedOut);
        if answer.page != Page::PleaseLogIn || is_foreign(number) || leaves || rests.rested.contains(&number) {
            return Judgement::Unchanged;
        }
        let (user, time_out) = (user_of(number), browser.settings().time_out.short());
        Judgement::Broken(say!(
            "User {user} is asked to log in again, without having logged out or been idle for {time_out}",
            "用户 {user} 被要求重新登录，但既没有登出，也没有闲置达到 {time_out}"
        ))
    })
}

/// What each user had been told of when a request was sent, by the request.
type Expected = SortedMap<u32, (SessionId, Contents)>;

pub(super) fn sees_own_writes() -> Box<dyn Monitor> {
    watching(Expected::new(), |expected, view| {
        if let Some((browser, ask)) = asked(view)
            && let Some(told) = browser.told().filter(|_| !is_foreign(ask.number))
        {
            expected.insert(ask.number, told);
        }
        let Some((_, Answer { number, page: Page::Shows { id, session }, .. })) = answered(view) else {
            return Judgement::Unchanged;
        };
        let Some((_, told)) = expected.remove(number).filter(|(of, _)| of == id) else { return Judgement::Unchanged };
        match session.contents.lacks(&told) {
            0 => Judgement::Unchanged,
            missing => {
                let (user, all) = (user_of(*number), told.count());
                Judgement::Broken(say!(
                    "User {user}'s page is missing confirmed items: {missing} of {all}",
                    "用户 {user} 已确认放入 {all} 件商品，看到的页面却少了 {missing} 件"
                ))
            }
        }
    })
}

/// The copies of a session that requests may come to work on, and where each is.
pub(super) fn copies(
    view: &View,
    settings: &Settings,
    browser: &Browser,
    id: SessionId,
) -> Vec<(&'static str, Session)> {
    let in_memory = || {
        settings.places().filter_map(|place| {
            let kept = view.node::<Server>(settings.server(place))?.0?.kept(id)?;
            Some((super::settings::SERVER_NAMES[usize::from(place)], kept.session))
        })
    };
    match settings.keeping {
        Keeping::Memory | Keeping::AllToAll | Keeping::Backup => in_memory().collect(),
        Keeping::Container | Keeping::Above => {
            let store = settings.store().and_then(|store| view.node::<Store>(store));
            let entry = store.and_then(|(store, disk)| store.map_or(disk.keys(), Store::keys).kept(&key_of(id)));
            let session = entry.and_then(|entry| Session::stored(&entry.value));
            session.map(|session| (super::settings::STORE, session)).into_iter().collect()
        }
        Keeping::Token => match browser.cookie().map(|cookie| &cookie.holds) {
            Some(Holds::Token(token)) if token.id == id => vec![("?", token.session)],
            _ => Vec::new(),
        },
    }
}

/// Why the copies of a user's session do not have what the user was told of, if they do not.
fn missing(view: &View, user: u8, browser: &Browser) -> Option<Text> {
    let (id, told) = browser.told()?;
    let copies = copies(view, browser.settings(), browser, id);
    if copies.is_empty() {
        return Some(say!("User {user}'s session no longer exists", "用户 {user} 的会话已经不存在了"));
    }
    let (place, lacks) =
        copies.iter().map(|(place, session)| (*place, session.contents.lacks(&told))).find(|(_, lacks)| *lacks > 0)?;
    Some(match place {
        "?" => say!(
            "User {user}'s cookie is missing {lacks} of the confirmed items",
            "用户 {user} 的 Cookie 里少了 {lacks} 件已确认放入的商品"
        ),
        place => {
            let place = place.strip_prefix('s').map_or(Text::same("Redis"), |n| say!("Server {n}", "服务器 {n}"));
            say!(
                "User {user}'s session on {place} is missing {lacks} of the confirmed items",
                "{} 上用户 {user} 的会话少了 {lacks} 件已确认放入的商品",
                place.zh
            )
        }
    })
}

/// Every user's browser; none while it is down.
fn browsers<'a>(view: &'a View<'a>) -> impl Iterator<Item = (u8, Option<&'a Browser>)> {
    view.nodes().map_while(|node| Some((node.0 + 1, view.node::<Browser>(node)?.0)))
}

pub(super) fn updates_kept() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |last, view| {
        let moves = matches!(view.step.kind, StepKind::Deliver(_) | StepKind::Fire(_) | StepKind::Strike(_));
        if last.has_begun() && !moves {
            return Judgement::Unchanged;
        }
        let outstanding = browsers(view).find_map(|(user, browser)| missing(view, user, browser?));
        last.judge(outstanding, |why| why)
    })
}

/// Sessions whose users have read that they are out; and requests that were sent with them since.
#[derive(Clone, Default, Serialize)]
struct Outs {
    sessions: SortedSet<SessionId>,
    since: SortedSet<u32>,
}

pub(super) fn out_is_out() -> Box<dyn Monitor> {
    watching(Outs::default(), |outs, view| {
        if let Some((_, ask)) = asked(view) {
            let is_out = ask.cookie.as_ref().is_some_and(|cookie| outs.sessions.contains(&cookie.id()));
            if is_out && ask.action != Action::LogOut {
                outs.since.insert(ask.number);
            }
        }
        match answered(view).map(|(_, answer)| answer) {
            Some(Answer { page: Page::Goodbye { id }, .. }) => {
                outs.sessions.insert(*id);
                Judgement::Unchanged
            }
            Some(Answer { page: Page::Shows { .. }, number, .. }) if outs.since.contains(number) => {
                let user = user_of(*number);
                Judgement::Broken(say!(
                    "User {user}'s cookie is still accepted after the logout",
                    "用户 {user} 已经登出，其 Cookie 却仍能进入会话"
                ))
            }
            _ => Judgement::Unchanged,
        }
    })
}

pub(super) fn own_only() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let Some((_, Answer { number, page: Page::Shows { session, .. }, .. })) = answered(view) else {
            return Judgement::Unchanged;
        };
        let (asker, owner) = (user_of(*number), session.user);
        if asker == owner {
            return Judgement::Unchanged;
        }
        Judgement::Broken(say!("User {asker} is shown User {owner}'s page", "用户 {asker} 看到了用户 {owner} 的页面"))
    })
}

pub(super) fn answered_all() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |last, view| {
        let moves = matches!(
            view.step.kind,
            StepKind::Deliver(_) | StepKind::Fire(_) | StepKind::Strike(_) | StepKind::Disconnected(_)
        );
        if last.has_begun() && !moves {
            return Judgement::Unchanged;
        }
        let outstanding = browsers(view).find_map(|(user, browser)| match browser {
            None => Some(say!("User {user}'s browser is down", "用户 {user} 的浏览器已宕机")),
            Some(browser) => match browser.unanswered() {
                Some(number) if browser.has_failed(number) => {
                    Some(say!("A request from User {user} failed", "用户 {user} 有请求失败了"))
                }
                Some(_) => Some(say!("User {user} is still waiting for a response", "用户 {user} 还在等待响应")),
                None if browser.is_done() => None,
                None => Some(say!("User {user} has not finished yet", "用户 {user} 的操作还没有做完")),
            },
        });
        last.judge(outstanding, |why| why)
    })
}
