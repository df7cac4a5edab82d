//! Narration of client requests, server timers and faults.

use super::{Event, format_timeout, number, queue};
use crate::components::locking::Hold;
use crate::components::locking::stage::Stage;
use crate::components::zookeeper::message::{FromClient, Timer};
use crate::components::zookeeper::{Request, sequence};
use crate::zookeeper_lock::settings::LOCK;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn on_client_message(&self, from: NodeId, said: &FromClient) -> Option<Text> {
        let here = self.name();
        let client = self.context.display_name(from);
        Some(match said {
            FromClient::Connect { .. } if self.context.sends("closed") => say!(
                "{here} closes the connection: it either has no leader or is behind the last zxid that {client} has seen",
                "{here:#}当前没有 Leader，或 zxid 落后于{client:#}，于是断开连接"
            ),
            FromClient::Connect { session: None, timeout, .. } => {
                let timeout = format_timeout(*timeout);
                say!(
                    "{client} requests a session timeout of {timeout}; the server clamps it to the range 2–20 ticks",
                    "{client:#}申请的会话超时为 {timeout}；服务器会将其限制在 2 到 20 个 tick 之间"
                )
            }
            FromClient::Connect { .. } => say!(
                "{client} reconnects with its existing session, which the leader must validate",
                "{client:#}带着原会话重连，由 Leader 校验是否有效"
            ),
            FromClient::Ping if !super::server(self.context.before, self.node)?.is_leader() => say!(
                "{here} receives {client}'s heartbeat, but only the leader can reset the session timeout",
                "{here:#}收到{client:#}的心跳，但只有 Leader 才能重置会话超时"
            ),
            FromClient::Ping => {
                say!("{client}'s heartbeat resets its session timeout", "收到{client:#}的心跳，会话超时重新计时")
            }
            FromClient::Renew { .. } => say!(
                "{here} re-registers {client}'s watches and sends any missed events",
                "{client:#}在{here:#}上重新注册 watch，错过的事件随即补发"
            ),
            FromClient::Request { request, .. } => return self.on_request(client, request),
        })
    }

    fn on_request(&self, client: Text, request: &Request) -> Option<Text> {
        let here = self.name();
        Some(match request {
            Request::Create { .. } if self.context.sends("forward") => say!(
                "{here} forwards {client}'s create request to the leader, which assigns sequence numbers",
                "{here:#}把{client:#}的 create 转发给 Leader，由它分配序号"
            ),
            Request::Create { .. } => say!(
                "{client} requests an ephemeral sequential znode, which must be persisted first",
                "{client:#}请求创建临时顺序节点，落盘后才生效"
            ),
            Request::Delete { path, .. } => {
                let number = sequence(path).unwrap_or_default();
                let entries = queue(self.context.before, self.node);
                let owner = entries.iter().find(|entry| path.ends_with(&*entry.name)).map(|entry| self.owner(entry));
                match owner {
                    Some(owner) if owner != client => say!(
                        "{client} deletes {owner}'s znode {number}: ZooKeeper does not check ownership",
                        "{client:#}删除{owner:#}的 {number} 号节点：ZooKeeper 不校验创建者"
                    ),
                    Some(_) => say!("{client} deletes its own znode {number}", "{client:#}删除自己的 {number} 号节点"),
                    None => say!(
                        "{client} tries to delete znode {number}, which no longer exists",
                        "{client:#}要删除 {number} 号节点，但它已不存在"
                    ),
                }
            }
            Request::GetChildren { .. } => {
                let entries = queue(self.context.before, self.node);
                let Some(first) = entries.first() else {
                    return Some(say!(
                        "{client} lists the children: the queue is empty",
                        "{client:#}查询子节点：队列为空"
                    ));
                };
                let count = entries.len();
                let owner = self.owner(first);
                let number = number(first);
                say!(
                    "{client} lists the child znodes ({count} in total); {owner}'s znode {number} has the lowest sequence number",
                    "{client:#}查询子节点：共 {count} 个，{owner:#}的 {number} 号节点序号最小"
                )
            }
            Request::GetData { path, .. } if self.context.sends("error") => {
                let number = sequence(path).unwrap_or_default();
                say!("Znode {number} is already deleted, so no watch is set", "{number} 号节点已被删除，无法监听")
            }
            Request::GetData { path, .. } => {
                let number = sequence(path).unwrap_or_default();
                let node = format!("{LOCK}{}", path.trim_start_matches('/'));
                let watching = super::server(self.context.after, self.node)?.watchers(&node).count();
                match watching {
                    0 | 1 => say!(
                        "{here} sets a one-time watch on znode {number} for {client}; no other client is watching it",
                        "{here:#}为{client:#}在 {number} 号节点上注册一次性 watch，没有其他客户端监听该节点"
                    ),
                    _ => say!(
                        "Znode {number} now has {watching} watchers, so deleting it will wake them all (the herd effect)",
                        "已有 {watching} 个客户端监听 {number} 号节点：节点删除时会全部被唤醒（羊群效应）"
                    ),
                }
            }
            Request::Exists { .. } => {
                say!("{client} reads its znode's czxid", "{client:#}查询自己节点的 czxid")
            }
            Request::Close => say!(
                "{client} closes its session without waiting for the timeout",
                "{client:#}主动关闭会话，不必等超时"
            ),
            Request::SetData { .. } | Request::Sync { .. } => return None,
        })
    }

    pub(super) fn server_fired(&self, timer: Timer) -> Text {
        let here = self.name();
        match timer {
            Timer::Expiry if self.context.effects().iter().any(|effect| self.is_write(effect.kind)) => say!(
                "A session times out: {here} expires it and deletes its ephemeral znodes",
                "{here:#}发现有会话超时，将其判定为过期，并删除该会话的临时节点"
            ),
            Timer::Expiry => {
                say!("{here} checks for expired sessions and finds none", "{here:#}检查会话，未发现过期会话")
            }
            Timer::Vote => say!("{here} resends its vote", "{here:#}重发选票"),
            Timer::Elected if self.context.sends("follow") => {
                say!(
                    "A quorum agrees on a leader and no better candidate appears, so {here} becomes a follower",
                    "多数派已选出 Leader，且未收到更优的选票，{here:#}成为 Follower"
                )
            }
            Timer::Elected => say!(
                "{here} is elected, but must establish a new epoch and sync with a quorum before serving clients",
                "{here:#}当选，但要先确立新 epoch 并与多数派同步，才能提供服务"
            ),
            Timer::Join => say!(
                "{here} retries connecting to the new leader, which may not yet know that it has won the election",
                "{here:#}重试连接 Leader：对方可能还不知道自己已当选"
            ),
            Timer::HalfTick if self.context.sends("vote") => say!(
                "{here} loses contact with the quorum, disconnects its clients and starts an election",
                "{here:#}与多数派失联，断开客户端连接并发起选举"
            ),
            Timer::HalfTick if self.context.sends("heartbeat") => say!(
                "{here} pings its followers and collects their lists of active sessions",
                "{here:#}向 Follower 发送心跳，收集活跃会话"
            ),
            Timer::HalfTick => {
                say!("{here} checks its peers, and none has timed out", "{here:#}检查其他服务器，均未超时")
            }
        }
    }

    /// Narrates an fsync that leaves the queue unchanged.
    pub(super) fn logged(&self) -> Option<Text> {
        super::server(self.context.after, self.node)?;
        let here = self.name();
        Some(if self.context.sends("connected") {
            say!("{here} persists the new session, which is now established", "新会话已在{here:#}落盘，会话建立成功")
        } else if self.context.sends("ok") || self.context.sends("error") || self.context.sends("closed") {
            say!("{here} persists the transaction, then responds to the client", "事务已在{here:#}落盘，随后响应客户端")
        } else if self.context.sends("ack") {
            say!(
                "{here} persists the transaction and sends ACK to the leader",
                "事务已在{here:#}落盘，向 Leader 返回 ACK"
            )
        } else if ["new-epoch", "promised", "new-leader", "loaded"].iter().any(|kind| self.context.sends(kind)) {
            say!(
                "{here} persists the epoch before sending it, so the epoch survives a crash",
                "{here:#}先持久化 epoch 再发消息，宕机也不会丢失"
            )
        } else {
            say!("{here} persists the record, which now survives a crash", "记录已在{here:#}落盘，宕机也不会丢失")
        })
    }

    fn is_write(&self, kind: faultline_sim::trace::StepKind) -> bool {
        matches!(kind, faultline_sim::trace::StepKind::Write(_))
    }

    pub(super) fn on_fault(&self) -> Option<Text> {
        let here = self.name();
        if let (Some(before), None) = (self.before(), self.after()) {
            return match before.stage() {
                Stage::Holding(_) => Some(say!(
                    "{here} crashes holding the lock: its znode stays until the session expires",
                    "{here:#}持锁时宕机：会话过期后，它的节点才会删除"
                )),
                Stage::Waiting => Some(say!(
                    "{here} crashes while waiting: its znode stays queued until the session expires",
                    "{here:#}在等锁时宕机：会话过期前，它的节点仍在队列里"
                )),
                _ => None,
            };
        }
        let before = super::server(self.context.before, self.node)?;
        if super::server(self.context.after, self.node).is_some() {
            return self.changed();
        }
        let holder: Option<Hold> = queue(self.context.before, self.node).first().map(|entry| entry.owner);
        let leads = before.is_leader();
        Some(match holder.map(|hold| self.context.display_name(hold.client)) {
            Some(holder) if leads => say!(
                "{here} crashes, leaving the ensemble without a leader; {holder}'s lock is already persisted",
                "{here:#}宕机，暂时没有 Leader；{holder:#}的锁已经落盘"
            ),
            _ => say!(
                "{here} crashes; committed transactions are persisted on a quorum",
                "{here:#}宕机；已提交的事务已在多数派落盘"
            ),
        })
    }
}
