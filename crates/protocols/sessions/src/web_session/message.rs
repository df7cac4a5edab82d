//! Messages between browsers, the load balancer, servers and Redis, and their timers.

use super::session::{Cookie, Session, SessionId};
use faultline_components::{carries, redis};
use faultline_protocol::prelude::*;

/// The action that a request performs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Action {
    /// Logs in with a username and password, which creates a session.
    #[request("log-in" = "log in", "登录（log in）", "凭用户名和密码登录，创建会话。")]
    LogIn { user: u8 },
    /// Adds one item to a session attribute, such as the cart.
    #[request("add", "加购", "往会话里加一件商品，比如加入购物车。")]
    Add { attribute: u8, item: u8 },
    /// Requests the page. An attacker with a stolen cookie sends the same request.
    #[request("view", "查看", "查看页面；盗用 Cookie 的攻击者也会发送这种请求。")]
    View,
    /// Ends the session.
    #[request("log-out" = "log out", "登出（log out）", "结束会话。")]
    LogOut,
}

/// An HTTP request, which the load balancer forwards unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(action)]
pub struct HttpRequest {
    pub number: u32,
    /// The client's IP address.
    pub address: u32,
    pub cookie: Option<Cookie>,
    pub action: Action,
}

/// The body of a response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum Page {
    /// The user's page, with the session's contents.
    #[word("page", "页面", "用户自己的页面，显示会话里的内容。")]
    Shows { id: SessionId, session: Session },
    /// The login form: the server treats the user as logged out.
    #[word("please-log-in" = "login form", "请登录", "登录页：服务器认为请求者没有登录。")]
    PleaseLogIn,
    /// The user is logged out.
    #[word("goodbye" = "logged out", "已登出", "用户已登出。")]
    Goodbye { id: SessionId },
    /// A server error: HTTP 500 or 502.
    #[word("broken" = "error", "服务器错误", "服务器出错，相当于 HTTP 500 或 502。")]
    Error,
}

/// The response's `Set-Cookie` header.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum SetCookie {
    Keep,
    Set(Cookie),
    Clear,
}

/// An HTTP response, which the load balancer forwards to the browser.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
#[named_by(page)]
pub struct HttpResponse {
    pub number: u32,
    pub page: Page,
    pub cookie: SetCookie,
    /// Whether the server now holds the session in memory. Used only by the measures.
    pub keeps: bool,
}

/// A session's location, as known to servers without a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Located {
    pub primary: NodeId,
    pub backup: Option<NodeId>,
}

/// Replication messages between servers, always sent over connections.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Peer {
    /// Replicates a changed attribute to every other server.
    ///
    /// Without an attribute, it only updates the last access time.
    #[word("delta", "增量", "把修改过的属性复制给其他所有服务器。")]
    Delta { number: u32, id: SessionId, user: u8, attribute: Option<(u8, u64)> },
    /// Replicates the whole session to its backup.
    #[word("copy" = "backup", "备份（backup）", "把整个会话复制给备份服务器。")]
    Copy { number: u32, id: SessionId, session: Session },
    /// The peer acknowledges a change or an invalidation.
    #[word("stored" = "ACK", "确认（ACK）", "对方服务器确认收到修改或失效通知。")]
    Stored { number: u32 },
    /// Tells servers without a replica where the session is.
    #[word("whereabouts" = "location", "会话位置（location）", "向没有副本的服务器通告会话所在的位置。")]
    Whereabouts { id: SessionId, located: Located },
    /// The user has logged out: delete any replica of the session.
    #[word("gone" = "invalidate", "失效（invalidate）", "用户已登出，各服务器删除该会话的副本。")]
    Gone { number: u32, id: SessionId },
    /// A server that has no copy of the session requests one.
    #[request("fetch", "拉取", "没有副本的服务器拉取会话。")]
    Fetch { number: u32, id: SessionId },
    /// Returns the session, if it exists.
    #[word("fetched", "拉取结果", "返回会话，或告知不存在。")]
    Fetched { number: u32, session: Option<Session> },
    /// A starting server requests a state transfer.
    #[request("transfer" = "get all", "拉取全部（get all）", "刚启动的服务器向其他服务器拉取会话。")]
    Transfer,
    /// The state transfer: all sessions, or their locations.
    #[word("everything" = "all sessions", "全部会话（all sessions）", "全量同步：所有会话或其位置。")]
    #[about]
    Everything { sessions: Vec<(SessionId, Session)>, located: Vec<(SessionId, Located)>, is_member: bool },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Message {
    /// A request.
    #[inner]
    Request(HttpRequest),
    /// The response.
    #[inner]
    Response(HttpResponse),
    /// The server is ready for requests.
    #[request("join", "加入", "服务器已就绪，可以接收请求。")]
    Join,
    /// The server drains: it finishes its requests and takes no new ones.
    #[request("leave", "下线", "服务器处理完已有的请求，不再接收新请求。")]
    Leave,
    #[inner]
    Peer(Peer),
    #[inner]
    Store(redis::message::Message),
}

carries! {
    Message {
        Store: redis::message::Message;
    }
}

/// The user's next action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[word("click", "用户操作", "用户的下一次操作。")]
pub struct Click(pub u32);

/// A server's timers, by request number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum ServerTimer {
    /// The request handler finishes.
    #[word("work", "处理", "业务逻辑执行完毕。")]
    Work(u32),
    /// Redis did not respond in time.
    #[word("no-store" = "Redis timeout", "Redis 超时", "服务器等待 Redis 超时。")]
    NoStore(u32),
}
