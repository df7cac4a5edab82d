//! Narration of the browsers, the load balancer and faults.

mod at_server;
mod replication;

use super::browser::{Browser, LoginState};
use super::cards::items;
use super::message::{Action, Click, HttpRequest, HttpResponse, Message, Page, ServerTimer, SetCookie};
use super::properties::Store;
use super::server::{Keys, Server};
use super::session::{COOKIE_BYTES_MAX, SessionId};
use super::settings::{Routing, Settings, Storage, is_foreign, user_of};
use faultline_components::redis::{Command, message::Message as Redis};
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::sync::Arc;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let first = role::<Browser>(context.after, NodeId(0)).or(role::<Browser>(context.before, NodeId(0)));
    let second = role::<Browser>(context.after, NodeId(1)).filter(|browser| browser.settings().is_sandbox);
    let settings = *first.or(second)?.settings();
    let event = Event { context, node: step.node, here: &context.display_name(step.node), settings };
    match step.kind {
        StepKind::Start => event.started(),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            event.delivered(message.name.from, message.payload.get()?)
        }
        StepKind::Fire(timer) => {
            let payload = &context.trace.local(timer).payload;
            match (payload.get::<Click>(), payload.get::<ServerTimer>()) {
                (Some(_), _) => event.user_action(),
                (_, Some(timer)) => event.server_timer(*timer),
                _ => None,
            }
        }
        StepKind::Durable(record) => {
            let keys = context.trace.local(record).payload.get::<Keys>();
            let here = event.here;
            keys.map(|_| say!("{here} has persisted its signing keys", "{here:#}的密钥已落盘"))
        }
        StepKind::Disconnected(peer) => event.disconnected(peer),
        StepKind::Inject(_) => event.fault(),
        _ => None,
    }
}

/// The volatile state of a node that runs that role.
fn role<R: Role>(nodes: &[Arc<dyn Node>], node: NodeId) -> Option<&R> {
    look::<R>(&**nodes.get(node.index())?)?.0
}

fn counted(count: usize, noun: &str, zh: &str) -> Text {
    let plural = if count == 1 { "" } else { "s" };
    say!("{count} {noun}{plural}", "{count} 个{zh}")
}

/// An event at its node.
struct Event<'a> {
    context: &'a EventContext<'a>,
    node: NodeId,
    here: &'a Text,
    settings: Settings,
}

impl Event<'_> {
    fn user_name(&self, user: u8) -> Text {
        self.settings.user_name(&self.context.view(), user)
    }

    /// "User 1's request". Sentences name requests and sessions by their user, not by their number.
    fn request_name(&self, number: u32) -> Text {
        if is_foreign(number) {
            return Text::new("the attacker's request", "攻击者的请求");
        }
        let user = self.user_name(user_of(number));
        say!("{user}'s request", "{user:#}的请求")
    }

    fn session_name(&self, id: SessionId) -> Text {
        if user_of(id.0) == 0 {
            return Text::new("the forged session", "伪造的会话");
        }
        let user = self.user_name(user_of(id.0));
        say!("{user}'s session", "{user:#}的会话")
    }

    /// The first message sent in this event that `wanted` accepts.
    fn sent<T>(&self, wanted: impl Fn(NodeId, &Message) -> Option<T>) -> Option<T> {
        self.context.sent().find_map(|(to, message)| wanted(to, message))
    }

    /// The HTTP response sent in this event.
    fn response(&self) -> Option<HttpResponse> {
        self.sent(|_, message| if let Message::Response(response) = message { Some(response.clone()) } else { None })
    }

    /// The Redis command sent in this event.
    fn command(&self) -> Option<Command> {
        self.sent(|_, message| match message {
            Message::Store(Redis::Request { command, .. }) => Some(command.clone()),
            _ => None,
        })
    }

    fn server(&self) -> Option<&Server> {
        role::<Server>(self.context.after, self.node)
    }

    fn started(&self) -> Option<Text> {
        let here = self.here;
        if self.context.step().at == Instant::START {
            return (self.node == NodeId(0)).then(|| self.premise());
        }
        if let Some(store) = role::<Store>(self.context.after, self.node) {
            return Some(match store.keys().all().count() {
                0 => Text::new("Redis restarts with no data", "Redis 重启，内存中没有数据"),
                count => {
                    let keys = counted(count, "key", "键");
                    say!("Redis restarts and loads {keys} from its AOF", "Redis 重启，从 AOF 恢复{keys:#}")
                }
            });
        }
        self.server().map(|_| {
            if self.settings.replicates() {
                say!(
                    "{here} restarts with no sessions and requests a state transfer from its peers",
                    "{here:#}重启，内存为空：先从其他服务器拉取会话，再接收请求"
                )
            } else {
                say!("{here} restarts with no sessions", "{here:#}重启，内存为空")
            }
        })
    }

    /// Where this run stores sessions.
    fn premise(&self) -> Text {
        match self.settings.storage {
            Storage::Memory => Text::new(
                "Each session is stored only in the memory of the server that created it",
                "会话只保存在创建它的那台服务器的内存里",
            ),
            Storage::AllToAll => Text::new(
                "Every session is replicated to every server",
                "每台服务器都有全部会话的副本，每次修改都会同步",
            ),
            Storage::Backup => Text::new(
                "Each session has a primary and a backup, and the other servers know where to find it",
                "每个会话保存一主一备两份，其他服务器只记录它的位置",
            ),
            Storage::Container => Text::new(
                "Sessions are in Redis, and each request loads and saves the whole session",
                "会话保存在 Redis 里，每个请求都读出整个会话，再整个写回",
            ),
            Storage::Above => Text::new(
                "Sessions are Redis hashes, and each request writes only the attributes that it changes",
                "会话以 Hash 结构保存在 Redis 里，每个请求只写入自己修改过的属性",
            ),
            Storage::Token => Text::new(
                "The session is a signed token in the cookie, so servers store no sessions",
                "会话是 Cookie 里的签名令牌，服务器不保存会话",
            ),
        }
    }

    fn delivered(&self, from: NodeId, message: &Message) -> Option<Text> {
        let here = self.here;
        let sender = &self.context.display_name(from);
        match message {
            Message::Request(request) if self.server().is_some() => self.request_at_server(request),
            Message::Request(request) => Some(self.routed(request)),
            Message::Response(response) if self.settings.server_index(from).is_some() => Some(match response.page {
                Page::Error => {
                    say!("{here} forwards the error page from {sender}", "{here:#}转发{sender:#}返回的错误页")
                }
                _ => say!("{here} forwards the response from {sender}", "{here:#}转发{sender:#}的响应"),
            }),
            Message::Response(response) => self.response_at_browser(response),
            Message::Join => Some(say!("{here} adds {sender} to the pool", "{here:#}开始向{sender:#}转发请求")),
            Message::Leave => {
                Some(say!("{here} stops routing requests to {sender}", "{here:#}不再向{sender:#}转发请求"))
            }
            Message::Peer(peer) => self.peer_message(sender, peer),
            Message::Store(message) => self.redis_message(sender, message),
        }
    }

    fn user_action(&self) -> Option<Text> {
        let here = self.here;
        let action =
            self.sent(|_, message| if let Message::Request(request) = message { Some(request.action) } else { None })?;
        let tabs = self.settings.tabs;
        Some(match action {
            Action::LogIn { .. } => say!("{here} logs in with a username and password", "{here:#}输入用户名和密码登录"),
            Action::LogOut => say!("{here} logs out", "{here:#}请求登出"),
            _ if tabs > 1 => say!(
                "{here} sends requests from {tabs} tabs at once, with the same cookie",
                "{here:#}从 {tabs} 个标签页并发发起请求，携带同一个 Cookie"
            ),
            _ => say!(
                "{here} adds an item to the cart, sending the session cookie",
                "{here:#}携带会话 Cookie，向购物车添加一件商品"
            ),
        })
    }

    fn response_at_browser(&self, response: &HttpResponse) -> Option<Text> {
        let here = self.here;
        if is_foreign(response.number) {
            return Some(self.response_to_attacker(response));
        }
        let before = role::<Browser>(self.context.before, self.node)?;
        let is_logging_out = matches!(before.login_state(), LoginState::LoggingOut | LoginState::LoggedOut);
        let after = role::<Browser>(self.context.after, self.node)?;
        let ends_logout = is_logging_out && before.login_state() != after.login_state();
        Some(match &response.page {
            _ if before.has_forgotten(response.number) => say!(
                "{here}'s browser has restarted, so it ignores the response to an earlier request",
                "{here:#}的浏览器已重启，忽略此前请求的响应"
            ),
            Page::PleaseLogIn if ends_logout && self.settings.is_sandbox => say!(
                "{here} is logged out: the server did not find the session anyway",
                "{here:#}已登出：服务器本来就没有找到该会话"
            ),
            Page::Shows { session, .. } => {
                let count = session.contents.count();
                let shown = items(session.contents.count());
                let missing = before.confirmed().map_or(0, |(_, confirmed)| session.contents.lacks(&confirmed));
                match &response.cookie {
                    SetCookie::Set(cookie) if cookie.bytes() > COOKIE_BYTES_MAX => {
                        let bytes = cookie.bytes();
                        say!(
                            "The new {bytes}-byte cookie is too large, so {here}'s browser keeps the old one",
                            "新 Cookie 有 {bytes} 字节，超过上限：{here:#}的浏览器继续使用旧 Cookie"
                        )
                    }
                    _ if missing > 0 => say!(
                        "{here}'s page is missing {missing} of the confirmed items",
                        "{here:#}看到的页面少了 {missing} 件已确认的商品"
                    ),
                    SetCookie::Set(_) if count == 0 => {
                        say!("{here} is logged in and receives a cookie", "{here:#}登录成功，收到 Cookie")
                    }
                    SetCookie::Set(cookie) => {
                        let bytes = cookie.bytes();
                        say!(
                            "{here} sees {shown} and receives a new {bytes}-byte cookie",
                            "{here:#}看到{shown:#}，并收到 {bytes} 字节的新 Cookie"
                        )
                    }
                    _ => say!("{here} sees {shown} in the session", "{here:#}看到会话里有{shown:#}"),
                }
            }
            Page::PleaseLogIn if is_logging_out => say!(
                "{here} has just logged out, so a tab that was still loading gets the login form",
                "{here:#}刚刚登出，仍在加载的标签页显示登录页"
            ),
            Page::PleaseLogIn => say!("{here} is asked to log in again", "{here:#}被要求重新登录"),
            Page::Goodbye { .. } => {
                say!("{here} is logged out, and the browser deletes the cookie", "{here:#}已登出，浏览器删除 Cookie")
            }
            Page::Error => say!("{here} sees an error page", "{here:#}看到错误页"),
        })
    }

    fn response_to_attacker(&self, response: &HttpResponse) -> Text {
        let here = self.here;
        match &response.page {
            Page::Shows { session, .. } if session.user != user_of(response.number) => {
                let owner = self.user_name(session.user);
                say!(
                    "The forged cookie is accepted: {here} sees {owner}'s page",
                    "伪造的 Cookie 被接受：{here:#}看到了{owner:#}的页面"
                )
            }
            Page::Shows { .. } => {
                say!(
                    "The attacker reads {here}'s page with the stolen cookie",
                    "攻击者凭窃取的 Cookie 看到了{here:#}的页面"
                )
            }
            _ => Text::new("The attacker is denied access", "攻击者的访问被拒绝"),
        }
    }

    fn routed(&self, http_request: &HttpRequest) -> Text {
        let here = self.here;
        let request = self.request_name(http_request.number);
        let Some(to) = self.sent(|to, message| matches!(message, Message::Request(_)).then_some(to)) else {
            return say!("{here} has no server available, so {request} fails", "没有可用的服务器，{request:#}失败");
        };
        let server = self.context.display_name(to);
        let route = self.settings.route(http_request.cookie.as_ref());
        match self.settings.routing {
            Routing::Cookie if route.is_some() && route == self.settings.server_index(to) => {
                say!(
                    "{here} routes {request} to {server} based on its cookie",
                    "{here:#}按 Cookie 把{request:#}转发给{server:#}"
                )
            }
            Routing::Cookie if route.is_some() => say!(
                "The server named in the cookie is unavailable, so {here} routes {request} to {server}",
                "Cookie 指定的服务器不可用，{request:#}被转发给{server:#}"
            ),
            Routing::IpHash => {
                say!(
                    "{here} routes {request} to {server} by IP hash",
                    "{here:#}按 IP 哈希把{request:#}转发给{server:#}"
                )
            }
            _ => say!(
                "{here} routes {request} to {server} by round robin",
                "{here:#}按轮询把{request:#}转发给{server:#}"
            ),
        }
    }

    fn disconnected(&self, peer: NodeId) -> Option<Text> {
        let here = self.here;
        let peer = self.context.display_name(peer);
        if role::<Browser>(self.context.after, self.node).is_some() {
            return Some(say!("{here} loses the connection to {peer}", "{here:#}与{peer:#}的连接断开"));
        }
        let retries = self.sent(|_, message| matches!(message, Message::Request(_)).then_some(())).is_some();
        Some(match (self.server(), self.replications()) {
            (None, _) if self.response().is_some() => say!(
                "{here} loses its connection to {peer} with a write in flight, and returns an error without retrying",
                "{peer:#}不可用，且仍有写请求未得到响应：{here:#}不重试，直接返回错误页"
            ),
            (None, _) if retries => say!(
                "{here} detects that {peer} is unavailable and retries the pending read requests on another server",
                "{here:#}发现{peer:#}不可用，把未完成的读请求转发给其他服务器"
            ),
            (Some(_), count @ 1..) => {
                let sessions = counted(count, "session", "会话");
                say!(
                    "{here} detects that {peer} is unavailable and re-replicates {sessions}",
                    "{here:#}发现{peer:#}不可用，立即重新备份{sessions:#}"
                )
            }
            _ => say!("{here} detects that {peer} is unavailable", "{here:#}发现{peer:#}不可用"),
        })
    }

    fn fault(&self) -> Option<Text> {
        let here = self.here;
        if let Some(request) = self.attack().or_else(|| self.user_action()) {
            return Some(request);
        }
        if let Some(before) = role::<Store>(self.context.before, self.node) {
            let keys = counted(before.keys().all().count(), "key", "键");
            let is_down = role::<Store>(self.context.after, self.node).is_none();
            return is_down.then(|| say!("Redis crashes with {keys} in memory", "Redis 宕机，当时内存里有{keys:#}"));
        }
        let before = role::<Server>(self.context.before, self.node)?;
        let count = before.sessions().count();
        let sessions = counted(count, "session", "会话");
        let Some(after) = self.server() else {
            return Some(match count {
                0 => say!("{here} crashes with no sessions in memory", "{here:#}宕机，内存里没有会话"),
                _ => say!("{here} crashes and loses {sessions}", "{here:#}宕机，内存里的{sessions:#}丢失"),
            });
        };
        let old = before.signs_with();
        let new = after.signs_with();
        if new != old {
            return Some(say!(
                "{here} now signs with key {new}, while tokens signed with key {old} are still in use",
                "{here:#}改用密钥 {new} 签名，而密钥 {old} 签名的令牌仍在使用"
            ));
        }
        Some(match self.sent(|_, message| Some(message.clone()))? {
            Message::Leave => {
                say!("{here} starts draining, with {sessions} in memory", "{here:#}开始摘除流量，内存里有{sessions:#}")
            }
            Message::Join => say!("{here} joins and is ready immediately", "{here:#}加入集群，可以立即接收请求"),
            _ => say!("{here} requests a state transfer before joining", "{here:#}先从其他服务器拉取会话，再加入集群"),
        })
    }

    /// A replayed or forged cookie.
    fn attack(&self) -> Option<Text> {
        let here = self.here;
        let request =
            self.sent(|_, message| if let Message::Request(request) = message { Some(request.clone()) } else { None })?;
        if !is_foreign(request.number) {
            return None;
        }

        Some(if request.cookie.is_some_and(|cookie| cookie.id() == SessionId(0)) {
            say!("{here} sends a request with a forged cookie", "{here:#}用伪造的 Cookie 发出请求")
        } else {
            say!("An attacker replays {here}'s last cookie", "攻击者重放{here:#}最近的 Cookie")
        })
    }
}
