//! What happens at clients.

use super::{Event, LockEvent};
use crate::redis_lock::recipe::Timer;
use faultline_components::locking::recipe::Recipe;
use faultline_components::locking::redis_key::{LOCK, owner};
use faultline_components::locking::stage::{Holding, Stage, Timer as Common};
use faultline_components::redis::Reply;
use faultline_components::redis::message::Message as Redis;
use faultline_protocol::prelude::*;

impl Event<'_> {
    /// Somebody is told something that is no answer.
    pub(super) fn informed(&self, from: NodeId, message: &Redis) -> Option<Text> {
        let (here, sender) = (self.here, self.moment.name(from));
        Some(match message {
            Redis::Published { .. } => match self.before()?.stage() {
                Stage::Waiting => {
                    say!("{here} hears that the lock is free, and asks at once", "{here} 收到释放通知，立即去抢")
                }
                _ => say!(
                    "{here} hears that the lock is free, and is just asking anyway",
                    "{here} 收到释放通知，而它正好已经在抢"
                ),
            },
            Redis::Promoted => say!("From now on {here} asks {sender}", "从此 {here} 改为请求 {sender}"),
            Redis::Synchronise => say!(
                "{sender} is a replica of {here} from now on, and gets every change after it is acknowledged",
                "{sender} 成为 {here} 的从库；此后每次改动都先回复客户端，再复制给它"
            ),
            Redis::Everything { .. } => {
                say!("{here} has all that {sender} held when it sent this", "{here} 收到 {sender} 发送时的全部数据")
            }
            Redis::Changed { .. } => say!(
                "{here} has the change too; until now it was on {sender} only",
                "{here} 也有了这次改动；在此之前只有 {sender} 有"
            ),
            Redis::Follow => say!(
                "{here} is a replica now: {sender} will send it everything, and what it had itself goes",
                "{here} 成为从库：它将从 {sender} 全量同步，自己原有的数据作废"
            ),
            Redis::HowFar { .. } => say!(
                "{here} has received all that {sender} sent before this question, and says so",
                "{here} 已收到 {sender} 在此之前发来的全部改动，回报给它"
            ),
            Redis::ThisFar { .. } if self.moment.sends("integer") => say!(
                "The replica has the lock too: {here} tells the client that waits for that",
                "从库也有了这把锁：{here} 告诉正在等待的客户端"
            ),
            Redis::ThisFar { .. } => say!("{here} hears that its replica is there", "{here} 确认从库还在"),
            Redis::Ask { .. } | Redis::Answer { .. } => return None,
        })
    }

    pub(super) fn answered(&self, number: u32, reply: &Reply) -> Option<Text> {
        let here = self.here;
        let (before, after) = (self.before()?, self.after()?);
        if !before.recipe().awaits(number) {
            return Some(say!("{here} no longer waits for this answer", "{here} 已不再等这条回复"));
        }
        Some(match (before.stage(), after.stage()) {
            (Stage::Asking, Stage::Holding(Holding { fencing_token: Some(token), .. })) => say!(
                "{here} believes that it holds the lock, with fencing token {token}",
                "{here} 认为自己持有锁，fencing token 为 {token}"
            ),
            (Stage::Asking, Stage::Waiting) if self.moment.sends("eval-unlock") => say!(
                "No replica has the lock: {here} gives it back, and will try again",
                "没有从库收到这把锁：{here} 放弃它，稍后重试"
            ),
            (Stage::Asking, Stage::Waiting) if matches!(reply, Reply::Failed(_)) => {
                say!("{here} gets an error instead of the lock, and will try again", "{here} 加锁报错，稍后重试")
            }
            (Stage::Asking | Stage::Releasing, Stage::Asking | Stage::Releasing)
                if matches!(reply, Reply::Failed(_)) =>
            {
                say!(
                    "{here} learns that its server is a replica now, finds the new master, and asks there",
                    "{here} 得知所连的服务器已是从库，于是找到新主库，改为请求它"
                )
            }
            (Stage::Asking, Stage::Asking) if self.moment.sends("wait") => say!(
                "{here} is granted the lock, and waits until the replica has it too",
                "{here} 加锁成功，但还要等从库也收到"
            ),
            (Stage::Asking, Stage::Waiting) => {
                let Reply::Integer(left) = reply else { return self.progressed() };
                let left = Span::millis(u64::try_from(*left).unwrap_or(0)).short();
                say!(
                    "{here} learns that the lease runs for {left} more, and waits for a message or for that time",
                    "{here} 得知租期还剩 {left}，于是等释放通知，最多等到那时"
                )
            }
            (Stage::Asking, Stage::Asking) if self.moment.sends("pexpire") => {
                say!("{here} has the lock, and so far the lock has no end", "{here} 拿到了锁，但此刻锁还没有过期时间")
            }
            (Stage::Asking, Stage::Asking) if self.moment.sends("subscribe") => say!(
                "{here} did not get the lock, and subscribes to hear of its release",
                "{here} 没抢到锁，于是订阅释放通知"
            ),
            (Stage::Asking, Stage::Asking) if !self.moment.sends("get") => say!(
                "{here} asks once more: the lock may have been released before it could hear of it",
                "{here} 再试一次：锁也许在它订阅之前就已释放"
            ),
            (Stage::Releasing, _) => match reply {
                Reply::Integer(1) => say!("{here} has released the lock", "{here} 已释放锁"),
                Reply::Failed(_) => say!(
                    "{here} cannot release the lock: it stays taken until its lease ends",
                    "{here} 释放失败：锁仍被占着，要等租期结束"
                ),
                Reply::Integer(0) if before.recipe().is_re_entrant() => say!(
                    "{here} is told that the lock is not free yet: it had entered it more than once",
                    "{here} 得知锁还没有完全释放：它重入过不止一次"
                ),
                _ => self.nothing_released(before.recipe().repeats()),
            },
            (Stage::Holding(was), Stage::Holding(is)) if is.until > was.until => {
                say!("The lease of {here} is renewed", "{here} 续期成功")
            }
            (Stage::Holding(_), Stage::Holding(_)) => say!(
                "The renewal of {here} has failed: its watchdog stops, and tells nobody who works under the lock",
                "{here} 续期失败：看门狗就此停止，却没有通知正在干活的线程"
            ),
            _ => return self.progressed(),
        })
    }

    pub(super) fn fired(&self, timer: Timer) -> Option<Text> {
        let here = self.here;
        Some(match timer {
            Timer::Reply(_) if self.moment.sends("eval-unlock") && self.before()?.stage() == Stage::Asking => say!(
                "{here} has not heard that a replica has the lock: it gives the lock back, and will try again",
                "{here} 没有等到从库收到锁的消息：它放弃这把锁，稍后重试"
            ),
            Timer::Reply(_) if self.before()?.recipe().is_renewing() => match self.after()?.recipe().is_renewing() {
                true => say!(
                    "The renewal of {here} times out, and Redisson will resend it",
                    "{here} 的续期请求超时，Redisson 稍后重发"
                ),
                false => say!(
                    "The last retry of {here} times out: the next renewal is a third of the lease away",
                    "{here} 的最后一次续期重试也超时了：再过三分之一租期才会下一次续期"
                ),
            },
            Timer::Reply(_) => self.unanswered(),
            Timer::RenewRetry(_) => say!("The watchdog of {here} resends the renewal", "{here} 的看门狗重发续期请求"),
            Timer::Watchdog(_) => say!(
                "A third of the lease is over: the watchdog of {here} asks for more time",
                "租期过了三分之一，{here} 的看门狗请求续期"
            ),
        })
    }

    /// A client that waited for a message asks again without one.
    pub(super) fn not_notified(&self, timer: Common) -> Option<Text> {
        let is_late = matches!(timer, Common::Retry(_)) && self.before()?.recipe().is_subscribed();
        let here = self.here;
        is_late.then(|| {
            say!(
                "By now the lease should be over, and no message has come: {here} asks again",
                "租期应该已过，却没等到释放通知：{here} 再试一次"
            )
        })
    }

    /// What a client's crash means to the lock.
    pub(super) fn client_struck(&self) -> Option<Text> {
        let here = self.here;
        let before = self.before()?;
        if self.after().is_some() {
            return None;
        }
        let nodes = (0..self.moment.before.len() as u8).map(NodeId);
        let has_no_end = nodes
            .filter_map(|node| LockEvent::server(self.moment.before, node)?.keys().kept(LOCK))
            .any(|entry| entry.expires.is_none() && owner(entry).is_some_and(|hold| hold.client == self.node));
        match before.stage() {
            _ if has_no_end => Some(say!(
                "{here} crashes before it has given its lock an end: no lease will free it",
                "{here} 还没来得及设过期时间就宕机：这把锁永远不会自动释放"
            )),
            Stage::Holding(_) => Some(say!(
                "{here} crashes with the lock: only the end of its lease can free it now",
                "{here} 持锁宕机：现在只能等租期结束，锁才会释放"
            )),
            _ => None,
        }
    }
}
