//! Message labels: requests and pages, session replication, and the commands sent to Redis.

use super::cards::items;
use super::message::{Action, HttpRequest, HttpResponse, Message, Page, Peer, SetCookie};
use super::server::DENIED;
use super::session::{ATTRIBUTE_NAMES, COOKIE_BYTES_MAX, Holds, Session, SessionId, USED_FIELD};
use super::settings::{Settings, is_foreign, user_of};
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::{Command, Reply};
use faultline_protocol::prelude::*;
use faultline_sim::trace::Message as Sent;

pub(super) fn label(message: &Sent, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
    Some(match message.payload.get::<Message>()? {
        Message::Request(http_request) => request(context, http_request, settings),
        Message::Response(answer) => response(context, answer, settings),
        Message::Join => MessageLabel::of(Text::new("join pool", "加入集群")),
        Message::Leave => MessageLabel::of(Text::new("leave pool", "摘除流量")),
        Message::Peer(message) => peer(message, context),
        Message::Store(Redis::Request { command, .. }) => store_command(command)?,
        Message::Store(Redis::Response { reply, .. }) => store_reply(reply, context),
        Message::Store(_) => return None,
    })
}

/// "page: 2 items", with the content alone as the short form.
fn carrying(what: &Text, content: Text) -> MessageLabel {
    MessageLabel::new(say!("{what}: {content}", "{what:#}：{content:#}"), content)
}

/// Behind the balancer, an arrow does not show whose request it is.
fn of_user(context: &EventContext, user: u8, text: Text, settings: &Settings) -> MessageLabel {
    if settings.users == 1 {
        MessageLabel::of(text)
    } else {
        carrying(&settings.user_name(&context.view(), user), text)
    }
}

fn request(context: &EventContext, request: &HttpRequest, settings: &Settings) -> MessageLabel {
    let text = match (request.action, &request.cookie) {
        (_, Some(cookie)) if is_foreign(request.number) => {
            let (long, short) = match &cookie.holds {
                Holds::Token(token) if token.key.is_none() => {
                    (Text::new("forged token, alg=none", "伪造令牌，alg=none"), Text::new("forged", "伪造"))
                }
                Holds::Identifier(SessionId(0)) => {
                    (Text::new("guessed session ID", "猜测的会话 ID"), Text::new("guess", "猜测"))
                }
                _ => (Text::new("replay stolen cookie", "重放窃取的 Cookie"), Text::new("replay", "重放")),
            };
            return MessageLabel::new(long, short);
        }
        (Action::LogIn { .. }, _) => Text::new("log in", "登录"),
        (Action::Add { attribute: 0, .. }, _) => Text::new("add to cart", "加购物车"),
        (Action::Add { .. }, _) => Text::new("record a view", "记录浏览"),
        (Action::View, _) => Text::new("view page", "查看页面"),
        (Action::LogOut, _) => Text::new("log out", "登出"),
    };
    of_user(context, user_of(request.number), text, settings)
}

fn response(context: &EventContext, response: &HttpResponse, settings: &Settings) -> MessageLabel {
    match (&response.page, &response.cookie) {
        (Page::Shows { session, .. }, SetCookie::Set(cookie)) if cookie.bytes() > COOKIE_BYTES_MAX => {
            carrying(&literal(format_args!("Cookie {} B", cookie.bytes())), items(session.contents.count()))
        }
        (Page::Shows { session, .. }, _) if settings.users > 1 && session.contents.count() == 0 => MessageLabel::new(
            of_user(context, session.user, Text::new("empty cart", "空购物车"), settings).long,
            items(0),
        ),
        (Page::Shows { session, .. }, _) if settings.users > 1 => {
            of_user(context, session.user, items(session.contents.count()), settings)
        }
        (Page::Shows { session, .. }, _) => carrying(&Text::new("page", "页面"), items(session.contents.count())),
        (Page::PleaseLogIn, _) => MessageLabel::of(Text::new("login form", "请登录")),
        (Page::Goodbye { .. }, _) => MessageLabel::of(Text::new("logged out", "已登出")),
        (Page::Error, _) => MessageLabel::of(Text::new("5xx error", "5xx 错误")),
    }
}

fn peer(message: &Peer, context: &EventContext) -> MessageLabel {
    let replicate = |what: Text, count| MessageLabel { short: what.clone(), ..carrying(&what, items(count)) };
    match message {
        Peer::Delta { attribute: Some((_, value)), .. } => {
            replicate(Text::new("replicate", "复制"), value.count_ones())
        }
        Peer::Delta { attribute: None, .. } => MessageLabel::of(Text::new("replicate", "复制")),
        Peer::Copy { session, .. } => replicate(Text::new("backup", "备份"), session.contents.count()),
        Peer::Stored { .. } => MessageLabel::routine(Text::same("ACK")),
        Peer::Whereabouts { located, .. } => MessageLabel {
            long: carrying(&Text::new("primary", "主副本"), context.display_name(located.primary)).long,
            ..MessageLabel::routine(Text::new("location", "会话位置"))
        },
        Peer::Gone { .. } => MessageLabel::of(Text::new("invalidate", "会话失效")),
        Peer::Fetch { .. } => MessageLabel::new(Text::new("fetch session", "拉取会话"), Text::new("fetch", "拉取")),
        Peer::Fetched { session, .. } => stored(*session),
        Peer::Transfer => {
            MessageLabel::new(Text::new("get all sessions", "拉取全部会话"), Text::new("get all", "拉取全部"))
        }
        Peer::Everything { sessions, located, .. } => {
            let count = sessions.len() + located.len();
            let plural = if count == 1 { "" } else { "s" };
            MessageLabel::of(say!("{count} session{plural}", "{count} 个会话"))
        }
    }
}

fn stored(session: Option<Session>) -> MessageLabel {
    match session {
        Some(session) => carrying(&Text::new("session", "会话"), items(session.contents.count())),
        None => MessageLabel::of(Text::new("no session", "没有会话")),
    }
}

fn store_command(command: &Command) -> Option<MessageLabel> {
    let (verb, key) = match command {
        Command::Set { value, key, .. } => match Session::read(value) {
            Some(session) => {
                let long = carrying(&Text::same("SET session"), items(session.contents.count())).long;
                return Some(MessageLabel::new(long, Text::same("SET")));
            }
            None => ("SET", key),
        },
        Command::Hset { fields, key } => match fields.first().map(|(name, _)| &**name) {
            Some(name) if name == USED_FIELD || ATTRIBUTE_NAMES.contains(&name) => {
                return Some(MessageLabel::new(literal(format_args!("HSET {name}")), Text::same("HSET")));
            }
            _ => ("HSET", key),
        },
        Command::Pexpire { .. } => return Some(MessageLabel::routine(Text::same("PEXPIRE"))),
        Command::Get { key } => ("GET", key),
        Command::Hgetall { key } => ("HGETALL", key),
        Command::Exists { key } => ("EXISTS", key),
        Command::Del { key } => ("DEL", key),
        _ => return None,
    };
    let object = if key.starts_with(DENIED) { "denied" } else { "session" };
    Some(MessageLabel::new(literal(format_args!("{verb} {object}")), Text::same(verb)))
}

fn store_reply(reply: &Reply, context: &EventContext) -> MessageLabel {
    let is_lookup =
        matches!(context.delivered(), Some(Message::Store(Redis::Request { command: Command::Exists { .. }, .. })));
    match reply {
        Reply::Text(text) => stored(Session::read(text)),
        Reply::Fields(fields) => match Session::from_fields(fields) {
            None if !fields.is_empty() => {
                MessageLabel::new(Text::new("partial session", "会话不完整"), Text::new("partial", "残缺"))
            }
            session => stored(session),
        },
        Reply::Nil => stored(None),
        Reply::Integer(0) if is_lookup => MessageLabel::of(Text::new("not found", "不存在")),
        Reply::Integer(_) if is_lookup => MessageLabel::of(Text::new("exists", "存在")),
        Reply::Ok | Reply::Integer(_) => MessageLabel::routine(Text::same("OK")),
        Reply::Failed(_) => MessageLabel::of(Text::new("error", "出错")),
    }
}
