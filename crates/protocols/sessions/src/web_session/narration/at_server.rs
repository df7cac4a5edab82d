//! Narration of the servers' request handling and of Redis.

use super::super::message::{Action, HttpRequest, HttpResponse, Page, ServerTimer};
use super::super::server::{COMMANDS_OF_A_REQUEST, DENIED};
use super::super::session::{Cookie, Holds, SessionId};
use super::super::settings::{Mistake, Storage};
use super::{Command, Event, Redis, Server, counted, role};
use faultline_components::redis::Reply;
use faultline_protocol::prelude::*;

/// What a Redis key holds.
fn key_name(event: &Event, key: &str) -> Text {
    match key.rsplit(':').next().and_then(|id| id.parse().ok()) {
        Some(id) if !key.starts_with(DENIED) => event.session_name(SessionId(id)),
        _ => Text::new("the token's denylist entry", "令牌的黑名单记录"),
    }
}

impl Event<'_> {
    pub(super) fn request_at_server(&self, request: &HttpRequest) -> Option<Text> {
        let here = self.here;
        if let Action::LogIn { user } = request.action {
            let user = self.user_name(user);
            return Some(say!(
                "{here} authenticates {user} and creates a session",
                "{user:#}认证通过，{here:#}创建会话"
            ));
        }
        let session = self.session_name(request.cookie.as_ref().map_or(SessionId(0), Cookie::id));
        if let Some(response) = self.response() {
            return Some(self.immediate_response(request, &session, &response));
        }
        if let Some(command) = self.command() {
            return Some(match command {
                Command::Get { .. } | Command::Hgetall { .. } => {
                    say!("{here} requests {session} from Redis", "{here:#}从 Redis 读取{session:#}")
                }
                Command::Exists { .. } => {
                    say!(
                        "{here} verifies the token and checks the denylist in Redis",
                        "{here:#}验证令牌，再查 Redis 里的黑名单"
                    )
                }
                Command::Del { .. } => say!(
                    "{here} finds {session} in its local cache, then deletes the session from Redis",
                    "{here:#}命中本地缓存，接着从 Redis 删除{session:#}"
                ),
                _ => return None,
            });
        }
        if let Some(holder) = self.fetch_source() {
            return Some(say!(
                "{here} has no replica of {session} and fetches it from {holder}",
                "{here:#}没有{session:#}副本，向{holder:#}拉取"
            ));
        }
        Some(match self.settings.storage {
            Storage::Token => {
                say!("{here} accepts the token and reads the session from it", "{here:#}接受令牌，从中读出会话")
            }
            _ if request.action == Action::LogOut => say!(
                "{here} invalidates {session} and waits for its peers to acknowledge",
                "{here:#}删除{session:#}，并等待其他服务器确认"
            ),
            _ => say!("{here} finds {session} in memory", "{here:#}在内存里找到{session:#}"),
        })
    }

    fn immediate_response(&self, request: &HttpRequest, session: &Text, response: &HttpResponse) -> Text {
        let here = self.here;
        let token = request.cookie.as_ref().and_then(|cookie| match &cookie.holds {
            Holds::Token(token) => Some(token),
            Holds::Identifier(_) => None,
        });
        match (&response.page, token) {
            (Page::PleaseLogIn, Some(token)) => match token.key {
                None => say!("{here} rejects the unsigned token", "令牌没有签名，{here:#}拒绝接受"),
                Some(key) if self.accepts_key(key) => {
                    say!("{here} rejects the expired token", "令牌已过期，{here:#}拒绝接受")
                }
                Some(key) => say!(
                    "{here} rejects the token, because it doesn't accept signing key {key}",
                    "{here:#}拒绝该令牌：签名密钥 {key} 不受信任"
                ),
            },
            (Page::PleaseLogIn, None) => {
                say!("{here} does not have {session} and returns the login form", "{here:#}没有{session:#}，返回登录页")
            }
            (Page::Goodbye { .. }, Some(_)) => say!(
                "{here} only clears the cookie: the token stays valid until it expires",
                "{here:#}只清除 Cookie：到期之前，令牌仍然有效"
            ),
            _ if self.settings.mistake == Mistake::ClearsCookieOnly => {
                say!(
                    "{here} only clears the cookie: {session} stays valid",
                    "{here:#}只清除 Cookie：{session:#}仍然有效"
                )
            }
            _ => say!("{here} invalidates {session}", "{here:#}删除{session:#}"),
        }
    }

    fn accepts_key(&self, key: u32) -> bool {
        role::<Server>(self.context.before, self.node).is_some_and(|server| server.keys().accepted().contains(&key))
    }

    pub(super) fn server_timer(&self, timer: ServerTimer) -> Option<Text> {
        let here = self.here;
        let ServerTimer::Work(number) = timer else {
            return Some(say!(
                "{here}'s call to Redis times out, so it returns an error page",
                "{here:#}等待 Redis 超时，返回错误页"
            ));
        };
        let request = self.request_name(number);
        if let Some(command) = self.command() {
            return Some(match command {
                Command::Set { .. } => say!(
                    "{here} finishes {request} and saves the whole session unconditionally",
                    "{here:#}处理完{request:#}，把整个会话直接写回 Redis"
                ),
                Command::Exists { .. } => say!(
                    "{here} finishes {request} and checks that the session still exists",
                    "{here:#}处理完{request:#}，写入前先确认会话还在"
                ),
                Command::Hset { .. } => {
                    say!("{here} writes the new session to Redis as a hash", "{here:#}把新会话以 Hash 结构写入 Redis")
                }
                _ => {
                    say!(
                        "The request is read-only, so {here} only renews the TTL",
                        "请求没有修改会话，{here:#}只给会话续期"
                    )
                }
            });
        }
        if self.mutated_in_place(number) && self.settings.replicates() {
            return Some(say!(
                "{here} mutates an attribute without setAttribute, so the change is not replicated",
                "{here:#}修改了属性却没有调用 setAttribute，改动不会被复制"
            ));
        }
        let count = self.replications();
        let peers = counted(count, "peer", "节点");
        Some(match (self.response().map(|response| response.page), self.settings.storage, count) {
            (Some(Page::PleaseLogIn), ..) => {
                say!(
                    "The session was invalidated while {here} was processing {request}",
                    "{here:#}处理{request:#}期间，会话已失效"
                )
            }
            (Some(_), Storage::Token, _) => {
                say!("{here} finishes {request} and signs a new token", "{here:#}处理完{request:#}，签发新令牌")
            }
            (Some(_), Storage::AllToAll, 1..) => say!(
                "{here} responds and replicates the change to {peers} asynchronously",
                "{here:#}返回响应，同时把改动异步复制到{peers:#}"
            ),
            (None, Storage::Backup, 1..) => {
                say!(
                    "{here} replicates the session to its backup before responding",
                    "{here:#}先把会话复制到备份节点，收到确认后再响应"
                )
            }
            (None, _, 1..) => say!(
                "{here} replicates the change to {peers} before responding",
                "{here:#}把改动复制到{peers:#}，收到全部确认后再响应"
            ),
            _ => say!(
                "{here} finishes {request} and keeps the session in memory",
                "{here:#}处理完{request:#}，会话保存在内存里"
            ),
        })
    }

    /// Whether the request changed an attribute without calling `setAttribute`.
    fn mutated_in_place(&self, number: u32) -> bool {
        let action = role::<Server>(self.context.before, self.node).and_then(|server| server.action(number));
        self.settings.mistake == Mistake::ChangesInPlace && matches!(action, Some(Action::Add { .. }))
    }

    pub(super) fn redis_message(&self, sender: &Text, message: &Redis) -> Option<Text> {
        match message {
            Redis::Request { command, .. } => self.at_redis(sender, command),
            Redis::Response { number, reply } => Some(self.redis_reply(number / COMMANDS_OF_A_REQUEST, reply)),
            _ => None,
        }
    }

    fn redis_reply(&self, number: u32, reply: &Reply) -> Text {
        let here = self.here;
        let uses_tokens = self.settings.storage == Storage::Token;
        match (reply, self.response().map(|response| response.page), self.command()) {
            (_, None, Some(Command::Del { .. })) => {
                say!("{here} deletes the session to log the user out", "用户登出，{here:#}删除会话")
            }
            (_, None, Some(Command::Set { .. })) => {
                say!("{here} adds the token to the denylist", "{here:#}把令牌加入黑名单")
            }
            (Reply::Text(_), ..) => say!(
                "{here} has loaded the whole session; saving it will overwrite any concurrent update",
                "{here:#}读取了整个会话，写回时会覆盖其他请求的并发修改"
            ),
            (Reply::Fields(fields), None, _) if !fields.is_empty() => {
                say!("{here} has loaded the session's fields", "{here:#}读取了会话的各个字段")
            }
            (Reply::Fields(fields), Some(Page::Error), _) if !fields.is_empty() => say!(
                "The session is missing the fields set at login, so {here} returns an error page",
                "会话缺少创建时写入的字段，{here:#}抛出异常，返回错误页"
            ),
            (Reply::Nil | Reply::Fields(_), ..) => {
                say!(
                    "Redis has no such session, so {here} returns the login form",
                    "Redis 里没有这个会话，{here:#}返回登录页"
                )
            }
            (_, Some(Page::PleaseLogIn), _) if uses_tokens => {
                say!("The token is on the denylist, so {here} rejects it", "令牌在黑名单里，{here:#}拒绝接受")
            }
            (_, Some(Page::PleaseLogIn), _) => {
                say!(
                    "The session no longer exists, so {here} returns the login form",
                    "会话已不存在，{here:#}返回登录页"
                )
            }
            (Reply::Integer(0), Some(Page::Error), _) => {
                say!(
                    "The session no longer exists, so {here} returns an error page",
                    "会话已不存在，{here:#}抛出异常，返回错误页"
                )
            }
            (Reply::Failed(_), ..) => {
                say!(
                    "Redis rejects the command, so {here} returns an error page",
                    "Redis 拒绝执行命令，{here:#}返回错误页"
                )
            }
            (_, Some(Page::Goodbye { .. }), _) if uses_tokens => {
                Text::new("The token is revoked, so no server accepts it", "令牌已加入黑名单，所有服务器都不再接受")
            }
            (_, Some(Page::Goodbye { .. }), _) => Text::new("The session is deleted from Redis", "会话已从 Redis 删除"),
            (_, Some(_), _) if self.settings.local_copy => {
                say!(
                    "The session is saved, and {here} caches it locally and responds",
                    "会话已保存，{here:#}存入本地缓存并返回响应"
                )
            }
            (_, Some(_), _) if self.settings.storage == Storage::Above && self.mutated_in_place(number) => {
                say!("{here} responds, but the new item was not saved", "{here:#}返回响应，但新加的商品没有保存")
            }
            (_, Some(_), _) => say!("The session is saved, and {here} responds", "会话已保存，{here:#}返回响应"),
            (_, None, Some(Command::Hset { .. })) if self.mutated_in_place(number) => say!(
                "Because setAttribute was not called, {here} saves only the last access time",
                "没有调用 setAttribute，{here:#}只写入最后访问时间"
            ),
            (_, None, Some(Command::Hset { .. })) => say!(
                "The session still exists, so {here} writes the changed attributes",
                "会话仍然存在，{here:#}只写入修改过的属性"
            ),
            (_, None, Some(Command::Pexpire { .. })) => {
                say!("The write completes, and {here} renews the session's TTL", "写入完成，{here:#}接着给会话续期")
            }
            (_, None, _) => {
                let request = self.request_name(number);
                say!("{here} continues with {request}", "{here:#}继续处理{request:#}")
            }
        }
    }

    fn at_redis(&self, sender: &Text, command: &Command) -> Option<Text> {
        let reply = self.sent(|_, message| match message {
            super::Message::Store(Redis::Response { reply, .. }) => Some(reply.clone()),
            _ => None,
        });
        let key = match command {
            Command::Get { key }
            | Command::Hgetall { key }
            | Command::Set { key, .. }
            | Command::Hset { key, .. }
            | Command::Del { key }
            | Command::Exists { key }
            | Command::Pexpire { key, .. } => key_name(self, key),
            _ => return None,
        };
        Some(match (command, reply) {
            (Command::Get { .. } | Command::Hgetall { .. }, Some(Reply::Nil))
            | (Command::Exists { .. }, Some(Reply::Integer(0))) => {
                say!("Redis does not have {key}", "Redis 里没有{key:#}")
            }
            (Command::Exists { .. }, _) => say!("Redis confirms that {key} exists", "Redis 确认{key:#}存在"),
            (Command::Set { .. }, _) => {
                say!("Redis sets {key} to the value from {sender}", "Redis 把{sender:#}发来的值写入{key:#}")
            }
            (Command::Hset { fields, .. }, _) => {
                let fields = counted(fields.len(), "field", "字段");
                say!("Redis writes {fields} of {key}", "Redis 向{key:#}写入{fields:#}")
            }
            (Command::Del { .. }, _) => say!("Redis deletes {key}", "Redis 删除{key:#}"),
            (Command::Pexpire { .. }, _) => say!("Redis renews the TTL of {key}", "Redis 给{key:#}续期"),
            _ => say!("Redis looks up {key} for {sender}", "Redis 为{sender:#}查找{key:#}"),
        })
    }
}
