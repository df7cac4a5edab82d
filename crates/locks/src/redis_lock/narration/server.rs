//! What happens at a Redis, and what faults mean to it.

use super::{Event, LockEvent};
use crate::redis_lock::recipe::Message;
use faultline_components::locking::redis_key::LOCK;
use faultline_components::locking::stage::Stage;
use faultline_components::locking::{CLIENTS_MAX, Hold, name};
use faultline_components::redis::message::Timer;
use faultline_components::redis::script::Script;
use faultline_components::redis::server::Server;
use faultline_components::redis::{Command, Reply, Value};
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn asked(&self, from: NodeId, command: &Command) -> Option<Text> {
        if let Some(Reply::Failed(failure)) = self.reply() {
            let (here, failure) = (self.here, failure.sentence());
            return Some(say!("{here} refuses: {failure}", "{here} 报错：{failure}"));
        }
        let (asker, here) = (name(from), self.here);
        let was = LockEvent::holder(self.moment.before, self.node);
        Some(match command {
            Command::Set { .. } | Command::Eval(Script::SetWithFence { .. } | Script::Enter { .. }) => {
                self.wanted(from, command)
            }
            Command::Pexpire { .. } => {
                say!("Only now does the lock of {asker} have an end", "直到此刻，{asker} 的锁才有了过期时间")
            }
            Command::Get { key } if **key == *LOCK => {
                say!("{asker} looks whose token is there", "{asker} 查看锁里是谁的标识")
            }
            Command::Get { .. } => {
                say!("{asker} asks for the newest fencing token", "{asker} 查询最新的 fencing token")
            }
            Command::Del { .. } => match was.filter(|hold| hold.client != from).map(|hold| name(hold.client)) {
                Some(other) => say!(
                    "DEL does not ask whose lock it is: {asker} deletes the lock of {other}",
                    "DEL 不管锁是谁的：{asker} 删掉了 {other} 的锁"
                ),
                None => say!("{asker} deletes the key: the lock is free", "{asker} 删除了键，锁已释放"),
            },
            Command::Eval(Script::DeleteIfMine { .. } | Script::Leave { .. }) => self.released(from),
            Command::Eval(Script::ExpireIfMine { .. } | Script::Renew { .. }) => self.renewed(from),
            Command::Subscribe { .. } => say!(
                "{asker} will hear when the lock is released, if the message reaches it",
                "锁一释放，{asker} 就会收到通知，除非通知在路上丢失"
            ),
            Command::Wait { .. } => say!(
                "{asker} does not count on its lock yet: {here} asks the replica whether it has it too",
                "{asker} 还不算加锁成功：{here} 先问从库有没有收到这把锁"
            ),
            Command::Unsubscribe { .. } => {
                say!("{asker} no longer needs to hear of releases", "{asker} 退订，不再需要释放通知")
            }
            _ => return None,
        })
    }

    /// Somebody wants the lock.
    fn wanted(&self, from: NodeId, command: &Command) -> Text {
        let asker = name(from);
        let (was, is) =
            (LockEvent::holder(self.moment.before, self.node), LockEvent::holder(self.moment.after, self.node));
        let other = was.filter(|hold| hold.client != from);
        let granted = is.is_some_and(|hold| hold.client == from) && is != was;
        let has_no_end = matches!(command, Command::Set { expires_ms: None, .. });
        match (granted, other.map(|hold| (name(hold.client), self.believes(hold)))) {
            (true, Some((other, true))) => say!(
                "By this clock the lease of {other} is over, so Redis grants the lock to {asker}; {other} still believes \
                 that it holds it",
                "按 Redis 的时钟，{other} 的租期已过，于是 {asker} 加锁成功；而 {other} 仍以为自己持有锁"
            ),
            (true, Some((other, false))) => say!(
                "By this clock the lease of {other} is over: Redis grants the lock to {asker}",
                "按 Redis 的时钟，{other} 的租期已过：{asker} 加锁成功"
            ),
            (true, None) if has_no_end => say!(
                "Nothing is under the key: the lock is {asker}'s, and has no end yet",
                "键不存在：{asker} 加锁成功，但锁还没有过期时间"
            ),
            (true, None) => say!(
                "Nothing is under the key: the lock is {asker}'s until its lease ends",
                "键不存在：{asker} 加锁成功，租期开始计时"
            ),
            (false, Some((other, _))) => say!(
                "{other} holds the lock; Redis remembers nobody who waits, so {asker} will have to ask again",
                "锁在 {other} 手里；Redis 不记录谁在等，{asker} 只能稍后再试"
            ),
            (false, None) if self.entered() > 1 => say!(
                "The lock is {asker}'s already, by a request whose reply it never got. It enters once more, and will have \
                 to leave as often",
                "锁本来就是 {asker} 的，只是它没收到那次回复。这次算重入，计数加一，之后要释放同样多次"
            ),
            (false, None) => say!(
                "The token of {asker} is there already: its first request took the lock, and the reply was lost",
                "锁里已经是 {asker} 的标识：第一次请求其实成功了，只是回复丢了"
            ),
        }
    }

    /// How often a re-entrant lock has been entered.
    fn entered(&self) -> i64 {
        let server = LockEvent::server(self.moment.after, self.node);
        match server.and_then(|server| server.keys().kept(LOCK)).map(|entry| &entry.value) {
            Some(Value::Hash(fields)) => fields.values().copied().sum(),
            _ => 0,
        }
    }

    /// Somebody releases the lock, by a script that looks whose it is.
    fn released(&self, from: NodeId) -> Text {
        let asker = name(from);
        let (was, is) =
            (LockEvent::holder(self.moment.before, self.node), LockEvent::holder(self.moment.after, self.node));
        let done = self.reply().is_none_or(|reply| *reply == Reply::Integer(1));
        match was.map(|hold| (hold.client == from, name(hold.client))) {
            Some((false, other)) => say!(
                "The token is not {asker}'s any more but {other}'s: the script leaves the lock alone",
                "锁里的标识已经是 {other} 的，不是 {asker} 的：脚本没有动这把锁"
            ),
            Some((true, _)) if is.is_some() => say!(
                "{asker} had entered twice and leaves once: the lock stays taken until its lease ends",
                "{asker} 重入过两次，只释放了一次：锁仍被占着，要等租期结束"
            ),
            Some((true, _)) if done => {
                say!("The token is {asker}'s own: the lock is free", "标识确实是 {asker} 的：锁已释放")
            }
            Some((true, _)) => say!(
                "There is nothing to release: the lease of {asker} has ended already",
                "没有锁可释放：{asker} 的租期已过"
            ),
            None if done => say!(
                "{asker} had released the lock before; it is told so once more",
                "{asker} 先前已经释放成功，这里只是再回复一次"
            ),
            None => say!(
                "Nothing is under the key: there is no lock of {asker}'s to release",
                "键不存在：没有 {asker} 的锁可释放"
            ),
        }
    }

    fn renewed(&self, from: NodeId) -> Text {
        let asker = name(from);
        let (was, is) =
            (LockEvent::holder(self.moment.before, self.node), LockEvent::holder(self.moment.after, self.node));
        match (was.filter(|hold| hold.client != from).map(|hold| name(hold.client)), was, is) {
            (Some(other), ..) => say!("Too late to renew: the lock is {other}'s", "续期来晚了：锁已归 {other}"),
            (None, _, Some(_)) => {
                say!("The lease of {asker} runs anew from here", "{asker} 的租期从此刻重新计时")
            }
            (None, Some(_), None) => {
                say!("Too late to renew: the lease of {asker} has ended", "续期来晚了：{asker} 的租期已过")
            }
            (None, None, None) => say!(
                "There is nothing to renew: nothing is under the key, whatever {asker} believes",
                "无从续期：键已不存在，只是 {asker} 还不知道"
            ),
        }
    }

    pub(super) fn server_fired(&self, timer: Timer) -> Text {
        let here = self.here;
        match timer {
            Timer::Fsync => self.fsynced(),
            Timer::ComeBack => say!("{here} answers again", "{here} 恢复服务"),
            Timer::Reconnect => say!("{here} tries its master again", "{here} 重新连接主库"),
            Timer::Waited { client, .. } => {
                let client = name(client);
                say!(
                    "A second is over, and no replica has the lock of {client} yet: it is told so",
                    "一秒过去，还没有从库收到 {client} 的锁：如实回复它"
                )
            }
            Timer::Report => say!("{here} asks whether its replica is still there", "{here} 询问从库是否还在"),
        }
    }

    // -- Faults ------------------------------------------------------------------------------------------------------

    /// What a crash, a fail-over or an operator's hand means to the lock.
    pub(super) fn struck(&self) -> Option<Text> {
        if self.before().is_some() {
            return self.client_struck();
        }
        let here = self.here;
        let before = LockEvent::server(self.moment.before, self.node)?;
        let (after, disk) = look::<Server<Message>>(&*self.moment.after[self.node.index()])?;
        let Some(after) = after else {
            let holder = name(LockEvent::holder(self.moment.before, self.node)?.client);
            return Some(match disk.keys().kept(LOCK) {
                Some(_) => say!(
                    "{here} crashes; that {holder} holds the lock is in its file",
                    "{here} 宕机；{holder} 持有锁这件事已写进 AOF"
                ),
                None => say!(
                    "{here} crashes; that {holder} holds the lock was in its memory only",
                    "{here} 宕机；{holder} 持有锁这件事只在内存里，随之丢失"
                ),
            });
        };
        if before.is_master() || !after.is_master() {
            return self.operated(before, after);
        }
        Some(match self.unknown_to(self.node) {
            Some(holder) => say!(
                "{here} becomes the master; of the lock that {holder} holds it has never heard",
                "{here} 升为主库；可它从未收到 {holder} 加锁的那次改动"
            ),
            None => {
                say!("{here} becomes the master, with all that it has received", "{here} 升为主库，带着它已收到的数据")
            }
        })
    }

    /// What an operator, or a full memory, means to the lock.
    fn operated(&self, before: &Server<Message>, after: &Server<Message>) -> Option<Text> {
        let here = self.here;
        if before.keys().all().next().is_some() && after.keys().all().next().is_none() {
            return Some(match self.unknown_to(self.node) {
                Some(holder) => say!(
                    "{here} deletes every key, and the lock with them; {holder} is not told",
                    "{here} 删除了所有键，锁也在其中；持有者 {holder} 并不知情"
                ),
                None => say!("{here} deletes every key", "{here} 删除了所有键"),
            });
        }
        match (before.is_full(), after.is_full()) {
            (false, true) => Some(say!(
                "The memory of {here} is full: from now on it refuses whatever takes memory, and a new lock does",
                "{here} 内存写满：此后拒绝一切占内存的写入，加锁也不例外"
            )),
            (true, false) => {
                Some(say!("{here} has memory again, and takes new locks", "{here} 腾出了内存，又可以加锁了"))
            }
            _ => None,
        }
    }

    /// A client that believes to hold the lock, of which that server knows nothing.
    fn unknown_to(&self, node: NodeId) -> Option<&'static str> {
        let known = LockEvent::holder(self.moment.after, node);
        let held = (0..CLIENTS_MAX).filter_map(|number| {
            let client = self.client_after(NodeId(number))?;
            matches!(client.stage(), Stage::Holding(_)).then(|| client.hold())
        });
        held.into_iter().find(|hold: &Hold| Some(*hold) != known).map(|hold| name(hold.client))
    }
}
