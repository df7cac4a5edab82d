//! Narration of commands, timers and faults at a Redis server.

use super::{Event, LockEvent};
use crate::components::locking::redis_key::LOCK;
use crate::components::locking::stage::Stage;
use crate::components::locking::{CLIENTS_MAX, Hold};
use crate::redis_lock::recipe::Message;
use faultline_components::redis::message::Timer;
use faultline_components::redis::script::Script;
use faultline_components::redis::server::Server;
use faultline_components::redis::{Command, Reply, Value};
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn command(&self, from: NodeId, command: &Command) -> Option<Text> {
        if let Some(Reply::Failed(failure)) = self.reply() {
            let node = self.name();
            let failure = failure.sentence();
            return Some(say!("{node} returns an error: {failure}", "{node:#}报错：{failure}"));
        }
        let client = self.context.display_name(from);
        let node = self.name();
        let was = self.holder_seen_by(from);
        Some(match command {
            Command::Set { .. } | Command::Eval(Script::SetWithFence { .. } | Script::Enter { .. }) => {
                self.acquire(from, command)
            }
            Command::Pexpire { .. } => {
                say!("{client}'s lock now has a TTL", "{client:#}的锁已设置过期时间")
            }
            Command::Get { key } if **key == *LOCK => {
                say!("{client} reads the lock's owner ID", "{client:#}查询锁的持有者标识")
            }
            Command::Get { .. } => {
                say!("{client} reads the latest fencing token", "{client:#}查询最新的 fencing token")
            }
            Command::Del { .. } => match was.filter(|hold| hold.client != from).map(|hold| self.client_name(hold)) {
                Some(other) => say!(
                    "{client} deletes {other}'s lock: DEL does not check the owner",
                    "DEL 不校验持有者：{client:#}误删了{other:#}的锁"
                ),
                None => say!("After {client}'s DEL, no lock key exists", "{client:#}执行 DEL 后锁空闲"),
            },
            Command::Eval(Script::DeleteIfMine { .. } | Script::Leave { .. }) => self.release(from),
            Command::Eval(Script::ExpireIfMine { .. } | Script::Renew { .. }) => self.renew(from),
            Command::Subscribe { .. } => say!(
                "{node} subscribes {client} to release notifications",
                "{node:#}登记{client:#}的订阅，锁释放时通知它"
            ),
            Command::Wait { .. } => say!(
                "{node} blocks {client}'s WAIT until the replica acknowledges the lock",
                "{node:#}阻塞{client:#}的 WAIT，等待从库确认"
            ),
            Command::Unsubscribe { .. } => {
                say!("{client} unsubscribes from release notifications", "{client:#}退订释放通知")
            }
            _ => return None,
        })
    }

    /// The lock's owner before a client's command. An expired key counts only if it was that client's own.
    fn holder_seen_by(&self, client: NodeId) -> Option<Hold> {
        let own = LockEvent::holder(self.context.before, self.node).filter(|hold| hold.client == client);
        own.or_else(|| self.unexpired_holder(self.context.before, self.node))
    }

    fn acquire(&self, from: NodeId, command: &Command) -> Text {
        let client = self.context.display_name(from);
        let node = self.name();
        let was = LockEvent::holder(self.context.before, self.node);
        let is = LockEvent::holder(self.context.after, self.node);
        let other = was.filter(|hold| hold.client != from);
        let granted = is.is_some_and(|hold| hold.client == from) && is != was;
        let has_no_ttl = matches!(command, Command::Set { expires_ms: None, .. });
        match (granted, other.map(|hold| (self.client_name(hold), self.believes(hold)))) {
            (true, Some((other, true))) => say!(
                "{other}'s lock has expired, so {node} grants it to {client}; {other} still believes it holds the lock",
                "{other:#}的锁已过期，{client:#}加锁成功；{other:#}仍以为自己持锁"
            ),
            (true, Some((other, false))) => say!(
                "{other}'s lock has expired, so {node} grants it to {client}",
                "{other:#}的锁已过期，{client:#}加锁成功"
            ),
            (true, None) if has_no_ttl => {
                say!("{node} grants the lock to {client}, with no TTL yet", "{client:#}加锁成功，但锁还没有过期时间")
            }
            (true, None) => say!(
                "The key does not exist, so {node} grants the lock to {client} and starts its TTL",
                "key 不存在，{client:#}加锁成功，TTL 开始计时"
            ),
            (false, Some((other, _))) => say!(
                "{other} holds the lock, and Redis keeps no queue, so {client} must retry",
                "{other:#}持有锁；Redis 无等待队列，{client:#}需重试"
            ),
            (false, None) if self.hold_count() > 1 => say!(
                "{client} already holds the lock, so the retry counts as a reentrant acquisition and needs an extra release",
                "锁已归{client:#}，这次重试算作重入，需要多释放一次"
            ),
            (false, None) => say!(
                "{client} already owns the lock: an earlier request succeeded",
                "{client:#}已持有锁，说明之前的请求已经成功"
            ),
        }
    }

    /// The hold count of a reentrant lock.
    fn hold_count(&self) -> i64 {
        let server = LockEvent::server(self.context.after, self.node);
        match server.and_then(|server| server.keys().kept(LOCK)).map(|entry| &entry.value) {
            Some(Value::Hash(fields)) => fields.values().copied().sum(),
            _ => 0,
        }
    }

    /// A release by a script that checks the owner.
    fn release(&self, from: NodeId) -> Text {
        let client = self.context.display_name(from);
        let was = self.holder_seen_by(from);
        let is = LockEvent::holder(self.context.after, self.node);
        let done = self.reply().is_none_or(|reply| *reply == Reply::Integer(1));
        match was.map(|hold| (hold.client == from, self.client_name(hold))) {
            Some((false, other)) => say!(
                "The lock now belongs to {other}, so {client}'s Lua script does not delete it",
                "锁已归{other:#}，{client:#}的 Lua 脚本不会删除它"
            ),
            Some((true, _)) if is.is_some() => say!(
                "{client} only decrements the hold count, so the lock stays held until it expires",
                "{client:#}只把重入计数减一，锁要等过期才释放"
            ),
            Some((true, _)) if done => {
                say!(
                    "The Lua script confirms that {client} owns the lock and deletes it",
                    "Lua 脚本确认锁归{client:#}，将其删除"
                )
            }
            Some((true, _)) => say!(
                "{client}'s lock has already expired, so there is nothing to release",
                "{client:#}的锁已过期，无需释放"
            ),
            None if done => say!(
                "{client} has already released the lock and gets the same response",
                "{client:#}之前已释放成功，这次返回相同结果"
            ),
            None => {
                say!("The key does not exist, so {client} has nothing to release", "key 不存在，{client:#}没有锁可释放")
            }
        }
    }

    fn renew(&self, from: NodeId) -> Text {
        let client = self.context.display_name(from);
        let was = self.holder_seen_by(from);
        let is = LockEvent::holder(self.context.after, self.node);
        match (was.filter(|hold| hold.client != from).map(|hold| self.client_name(hold)), was, is) {
            (Some(other), ..) => say!("The renewal fails: {other} now holds the lock", "续期失败：锁已归{other:#}"),
            (None, _, Some(_)) => {
                say!("The TTL of {client}'s lock is reset", "{client:#}的锁已重置 TTL")
            }
            (None, Some(_), None) => {
                say!("The renewal fails: {client}'s lock has expired", "续期失败：{client:#}的锁已过期")
            }
            (None, None, None) => {
                say!("The renewal fails: {client}'s lock no longer exists", "续期失败：{client:#}的锁已不存在")
            }
        }
    }

    pub(super) fn server_timer(&self, timer: Timer) -> Text {
        let node = self.name();
        match timer {
            Timer::Fsync => self.fsynced(),
            Timer::ComeBack => say!("{node} resumes serving requests", "{node:#}恢复服务"),
            Timer::Reconnect => say!("{node} reconnects to its primary", "{node:#}重连主库"),
            Timer::Waited { client, .. } => {
                let client = self.context.display_name(client);
                say!(
                    "WAIT times out: no replica has acknowledged {client}'s lock",
                    "WAIT 超时：没有从库确认{client:#}的锁"
                )
            }
            Timer::Report => say!("{node} checks that its replica is online", "{node:#}检查从库是否在线"),
        }
    }

    // -- Faults ------------------------------------------------------------------------------------------------------

    /// The effect of a crash, a failover or an operator's command on the lock.
    pub(super) fn fault(&self) -> Option<Text> {
        if self.before().is_some() {
            return self.client_fault();
        }
        let node = self.name();
        let before = LockEvent::server(self.context.before, self.node)?;
        let (after, disk) = look::<Server<Message>>(&*self.context.after[self.node.index()])?;
        let Some(after) = after else {
            let holder = self.client_name(self.unexpired_holder(self.context.before, self.node)?);
            return Some(match disk.keys().kept(LOCK) {
                Some(_) => say!(
                    "{node} crashes, but {holder}'s lock is in its AOF",
                    "{node:#}宕机，但{holder:#}的锁已写入 AOF"
                ),
                None => say!(
                    "{node} crashes and loses {holder}'s lock, which was not on disk",
                    "{node:#}宕机，{holder:#}的锁未落盘，随之丢失"
                ),
            });
        };
        if before.is_master() || !after.is_master() {
            return self.administered(before, after);
        }
        Some(match self.holder_unknown_to(self.node) {
            Some(holder) => say!(
                "{node} is promoted to primary but does not have {holder}'s lock",
                "{node:#}升为主库，但它没有{holder:#}的锁"
            ),
            None => {
                say!(
                    "{node} is promoted to primary with the data replicated so far",
                    "{node:#}升为主库，保留已复制的数据"
                )
            }
        })
    }

    /// The effect of `FLUSHALL` or `maxmemory` on the lock.
    fn administered(&self, before: &Server<Message>, after: &Server<Message>) -> Option<Text> {
        let node = self.name();
        if before.keys().all().next().is_some() && after.keys().all().next().is_none() {
            return Some(match self.holder_unknown_to(self.node) {
                Some(holder) => say!(
                    "{node} deletes all keys, including the lock; {holder} is not notified",
                    "{node:#}删除所有 key，包括锁；{holder:#}并不知情"
                ),
                None => say!("{node} deletes all keys", "{node:#}删除所有 key"),
            });
        }
        match (before.is_full(), after.is_full()) {
            (false, true) => Some(say!("{node} reaches maxmemory and rejects new locks", "{node:#}内存写满，拒绝加锁")),
            (true, false) => {
                Some(say!("{node} has free memory and accepts locks again", "{node:#}内存已释放，恢复加锁"))
            }
            _ => None,
        }
    }

    /// A client that believes it holds a lock that this server does not have.
    fn holder_unknown_to(&self, node: NodeId) -> Option<Text> {
        let known = LockEvent::holder(self.context.after, node);
        let held = (0..CLIENTS_MAX).filter_map(|number| {
            let client = self.client_after(NodeId(number))?;
            matches!(client.stage(), Stage::Holding(_)).then(|| client.hold())
        });
        held.into_iter().find(|hold: &Hold| Some(*hold) != known).map(|hold| self.client_name(hold))
    }
}
