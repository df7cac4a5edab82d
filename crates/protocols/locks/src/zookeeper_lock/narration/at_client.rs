//! Narration of client events.

use super::{Event, format_timeout};
use crate::components::locking::stage::{Stage, Timer};
use crate::components::zookeeper::client::Timer as LibraryTimer;
use crate::components::zookeeper::message::ToClient;
use crate::components::zookeeper::{Error, Response, sequence};
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn on_server_message(&self, from: NodeId, connection: u32, said: &ToClient) -> Option<Text> {
        let here = self.name();
        let server = self.context.display_name(from);
        let before = self.before()?;
        let library = before.recipe().library();
        if !library.listens_to(from, connection) {
            return Some(say!("{here} ignores a message on an old connection", "{here:#}忽略旧连接上的消息"));
        }
        let holds = matches!(before.stage(), Stage::Holding(_));
        Some(match said {
            ToClient::Connected { timeout, .. } if library.session().is_some() => {
                let timeout = format_timeout(*timeout);
                say!(
                    "{here} reconnects with its session intact, and the {timeout} session timeout is reset",
                    "{here:#}重连成功，会话仍有效，会话超时（{timeout}）重新计时"
                )
            }
            ToClient::Connected { timeout, .. } => {
                let timeout = format_timeout(*timeout);
                say!(
                    "{here} establishes a session, which expires at the first tick after {timeout} without a heartbeat",
                    "{here:#}建立会话；{timeout} 内没有心跳，会话就在下一个 tick 过期"
                )
            }
            ToClient::Expired if holds => say!(
                "{here} finally learns that its session has expired and it has lost the lock",
                "{here:#}此时才得知会话已过期，锁已丢失"
            ),
            ToClient::Expired if before.awaits_user() => say!("{here}'s session has expired", "{here:#}的会话已过期"),
            ToClient::Expired => say!(
                "{here}'s session has expired, and it has lost its place in the queue",
                "{here:#}的会话已过期，它在队列中的节点随之被删除"
            ),
            ToClient::Closed if holds => say!(
                "{server} closes the connection: {here} cannot tell whether it still holds the lock",
                "{server:#}断开连接，{here:#}无法确定是否仍持有锁"
            ),
            ToClient::Closed => {
                say!(
                    "{server} closes the connection, and {here} will reconnect",
                    "{server:#}断开连接，{here:#}稍后重连"
                )
            }
            ToClient::Pong => {
                say!("{server} acknowledges {here}'s heartbeat", "{server:#}响应{here:#}的心跳")
            }
            ToClient::Happened { event, .. } => {
                let number = sequence(&event.path).unwrap_or_default();
                say!(
                    "Znode {number} is deleted, but it may have belonged to a waiter, not the holder, so {here} lists the children again",
                    "{number} 号节点已删除，但它可能属于等待者而非持有者，{here:#}重新查询子节点"
                )
            }
            ToClient::Reply { response, .. } => return self.on_response(response),
        })
    }

    fn on_response(&self, response: &Result<Response, Error>) -> Option<Text> {
        let here = self.name();
        let before = self.before()?;
        let after = self.after()?;
        Some(match (response, before.stage(), after.stage()) {
            (Ok(Response::Created(path, _)), ..) => {
                let number = sequence(path).unwrap_or_default();
                say!(
                    "{here} has znode {number} and lists the children to find its predecessor",
                    "{here:#}创建了 {number} 号节点，接着查询子节点以确定前驱节点"
                )
            }
            (Ok(Response::Children(_)), Stage::Asking, Stage::Holding(holding)) => match holding.fencing_token {
                Some(token) => say!(
                    "{here} is first in the queue and believes it holds the lock, with fencing token {token}",
                    "{here:#}序号最小，认为自己持有锁，fencing token 为 {token}"
                ),
                None => say!(
                    "{here} is first in the queue and believes it holds the lock",
                    "{here:#}的节点序号最小，于是认为自己持有锁"
                ),
            },
            (Ok(Response::Children(_)), ..) if self.context.sends("get-data") => {
                let watched = after.recipe().watched().and_then(|watched| sequence(&watched.path)).unwrap_or_default();
                say!(
                    "{here} is not first in the queue, so it watches znode {watched} instead of polling",
                    "{here:#}的序号不是最小的，于是监听 {watched} 号节点，无需轮询"
                )
            }
            (Ok(Response::Children(_)), ..) if self.context.sends("exists") => say!(
                "{here} finds a znode with its GUID: the create succeeded, and only the response was lost",
                "{here:#}找到带自己 GUID 的节点：create 已成功，只是响应丢了"
            ),
            (Ok(Response::Children(_)), ..) if self.context.sends("create") => say!(
                "No znode has {here}'s GUID: the create failed and is safe to retry",
                "未找到带有{here:#}的 GUID 的节点，说明 create 未成功，可以安全重试"
            ),
            (Ok(Response::Children(_)), ..) => {
                say!("{here} assumes that the first znode is its own", "{here:#}把序号最小的节点当成了自己的")
            }
            (Ok(Response::Data(..)), _, Stage::Waiting) => {
                let owner = after
                    .recipe()
                    .watched()
                    .and_then(|watched| watched.owner)
                    .map_or(Text::same("?"), |owner| self.context.display_name(owner.client));
                say!(
                    "The watch is set: {here} will be notified when {owner}'s znode is deleted",
                    "监听已注册：{owner:#}的节点被删除时，{here:#}会收到通知"
                )
            }
            (Err(Error::NoNode), Stage::Asking, _) => say!(
                "The znode was deleted before the watch was set, so {here} lists the children again",
                "节点在注册 watch 之前已被删除，{here:#}重新查询子节点"
            ),
            (Ok(Response::Done), Stage::Releasing, _) => {
                say!("{here} learns that its delete succeeded", "{here:#}得知节点删除成功")
            }
            (Err(Error::NoNode), Stage::Releasing, _) => {
                say!("The znode no longer exists: there is nothing to release", "节点已不存在，无需释放锁")
            }
            (Ok(Response::Stat(_)), ..) => say!(
                "{here} retrieves its znode's czxid, because the create response was lost",
                "{here:#}重新获取所建节点的 czxid"
            ),
            (Ok(Response::Done), Stage::Done, _) => {
                say!("{here} has closed its session", "{here:#}已关闭会话")
            }
            _ => return None,
        })
    }

    /// Overrides the shared narration of client timers.
    pub(super) fn fired(&self, timer: Timer) -> Option<Text> {
        let here = self.name();
        Some(match timer {
            Timer::Want(_) if self.context.sends("connect") => {
                say!("{here} needs the lock and first opens a session", "{here:#}准备加锁，先建立会话")
            }
            Timer::Want(_) => {
                say!(
                    "{here} requests the lock by creating an ephemeral sequential znode",
                    "{here:#}创建临时顺序节点，申请加锁"
                )
            }
            _ => match (self.before()?.stage(), self.after()?.stage()) {
                (Stage::Holding(was), Stage::Holding(is)) if is.writes == was.writes => say!(
                    "{here} does not write: its connection has timed out, so the session may have expired",
                    "{here:#}没有写入：连接已超时，会话可能已过期"
                ),
                _ => return None,
            },
        })
    }

    pub(super) fn library_fired(&self, timer: LibraryTimer) -> Option<Text> {
        let here = self.name();
        Some(match timer {
            LibraryTimer::Ping => {
                say!("{here} sends a heartbeat to keep its session alive", "{here:#}发送心跳，维持会话")
            }
            LibraryTimer::Silence => say!(
                "No response for 2/3 of the session timeout: {here} drops the connection and will reconnect",
                "已过会话超时时间的 2/3，仍未收到响应：{here:#}断开连接，准备重连"
            ),
            LibraryTimer::Reconnect => {
                let server = self
                    .after()?
                    .recipe()
                    .library()
                    .server()
                    .map_or(Text::same("?"), |server| self.context.display_name(server));
                say!("{here} tries to connect to {server}", "{here:#}尝试连接{server:#}")
            }
        })
    }

    pub(super) fn disconnected(&self, peer: NodeId) -> Option<Text> {
        let here = self.name();
        let peer = self.context.display_name(peer);
        let before = self.before()?;
        let was_connected = before.recipe().library().is_connected();
        self.after().filter(|after| was_connected && !after.recipe().library().is_connected())?;
        Some(match before.stage() {
            Stage::Asking | Stage::Releasing => say!(
                "{here} loses its connection to {peer} and cannot tell whether its request was applied",
                "{here:#}与{peer:#}的连接断开，无法确定请求是否已执行"
            ),
            Stage::Holding(_) => say!(
                "{here} loses its connection to {peer} and cannot tell whether it still holds the lock",
                "{here:#}与{peer:#}的连接断开，无法确定是否仍持有锁"
            ),
            _ => say!("{here} loses its connection to {peer}", "{here:#}与{peer:#}的连接断开"),
        })
    }
}
