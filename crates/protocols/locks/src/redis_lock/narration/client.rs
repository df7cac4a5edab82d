//! Narration of events at clients, and of notifications and replication.

use super::{Event, LockEvent};
use crate::components::locking::recipe::Recipe;
use crate::components::locking::redis_key::{LOCK, owner};
use crate::components::locking::stage::{Holding, Stage, Timer as Common};
use crate::redis_lock::recipe::Timer;
use faultline_components::redis::Reply;
use faultline_components::redis::message::Message as Redis;
use faultline_protocol::prelude::*;

impl Event<'_> {
    /// A message that is neither a command nor its reply.
    pub(super) fn notification(&self, from: NodeId, message: &Redis) -> Option<Text> {
        let node = self.name();
        let sender = self.context.display_name(from);
        Some(match message {
            Redis::Published { .. } => match self.before()?.stage() {
                Stage::Waiting => {
                    say!("{node} is notified of the release and retries at once", "{node:#}收到释放通知，立即重试")
                }
                _ => say!(
                    "{node} is notified of the release, but is not waiting for the lock",
                    "{node:#}收到释放通知，但此时并未等锁"
                ),
            },
            Redis::Promoted => say!("{node} switches to the new primary", "{node:#}切换到新主库"),
            Redis::Synchronise => {
                say!("{node} starts replicating to {sender} asynchronously", "{node:#}开始向{sender:#}异步复制")
            }
            Redis::Everything { .. } => {
                say!("{node} completes a full sync from {sender}", "{node:#}完成全量同步")
            }
            Redis::Changed { .. } => {
                say!("{node} applies the write replicated from {sender}", "{node:#}应用了从{sender:#}复制来的写入")
            }
            Redis::Follow => say!(
                "{node} is demoted to a replica; a full sync will replace its data",
                "{node:#}降为从库，原有数据将被全量同步覆盖"
            ),
            Redis::GetAck { .. } => say!("{node} acknowledges its replication offset", "{node:#}上报复制偏移量"),
            Redis::ThisFar { .. } if self.context.sends("integer") => {
                say!("{node} replies to WAIT: the lock is replicated", "锁已复制到从库，{node:#}响应 WAIT")
            }
            Redis::ThisFar { .. } => say!("{node} confirms that its replica is online", "{node:#}确认从库在线"),
            Redis::Request { .. } | Redis::Response { .. } => return None,
        })
    }

    pub(super) fn response(&self, number: u32, reply: &Reply) -> Option<Text> {
        let node = self.name();
        let before = self.before()?;
        let after = self.after()?;
        if !before.recipe().awaits(number) {
            return Some(say!("{node} ignores a response that it no longer expects", "{node:#}忽略了已不再需要的响应"));
        }
        Some(match (before.stage(), after.stage()) {
            (Stage::Asking, Stage::Holding(Holding { fencing_token: Some(token), .. })) => say!(
                "{node} now holds the lock, with fencing token {token}",
                "{node:#}拿到锁，fencing token 为 {token}"
            ),
            (Stage::Asking, Stage::Waiting) if self.context.sends("eval-unlock") => say!(
                "The lock was not replicated, so {node} releases it and will retry",
                "锁未复制到从库，{node:#}释放锁，稍后重试"
            ),
            (Stage::Asking, Stage::Waiting) if matches!(reply, Reply::Failed(_)) => {
                say!("{node} gets an error and will retry", "{node:#}加锁报错，稍后重试")
            }
            (Stage::Asking | Stage::Releasing, Stage::Asking | Stage::Releasing)
                if matches!(reply, Reply::Failed(_)) =>
            {
                say!(
                    "{node} gets READONLY, finds the new primary and retries there",
                    "{node:#}收到 READONLY，改向新主库重试"
                )
            }
            (Stage::Asking, Stage::Asking) if self.context.sends("wait") => say!(
                "{node} is granted the lock and sends WAIT to confirm replication",
                "{node:#}加锁成功，再用 WAIT 等待从库确认"
            ),
            (Stage::Asking, Stage::Waiting) => {
                let Reply::Integer(left) = reply else { return self.progressed() };
                let left = Span::millis(u64::try_from(*left).unwrap_or(0)).short();
                say!(
                    "{node} waits up to the remaining TTL ({left}) for a release notification",
                    "{node:#}等待释放通知，锁将在 {left} 后过期"
                )
            }
            (Stage::Asking, Stage::Asking) if after.recipe().is_setting_ttl() => {
                say!("{node} has the lock, but no TTL until PEXPIRE", "{node:#}拿到锁，还需 PEXPIRE 设置过期时间")
            }
            (Stage::Asking, Stage::Asking) if self.context.sends("subscribe") => {
                say!(
                    "{node} fails to acquire the lock and subscribes to release notifications",
                    "{node:#}加锁失败，订阅释放通知"
                )
            }
            (Stage::Asking, Stage::Asking) if !self.context.sends("get") => {
                say!("{node} retries in case it missed the release notification", "{node:#}再试一次，以防错过释放通知")
            }
            (Stage::Releasing, _) => match reply {
                Reply::Integer(1) => say!("{node} has released the lock", "{node:#}已释放锁"),
                Reply::Failed(_) => say!(
                    "{node} fails to release the lock, which stays held until it expires",
                    "{node:#}解锁失败，只能等锁过期"
                ),
                Reply::Integer(0) if before.recipe().is_re_entrant() => {
                    say!("{node} still owns the lock: its hold count is above zero", "{node:#}仍持锁：重入计数未归零")
                }
                _ => self.nothing_released(before.recipe().repeats()),
            },
            (Stage::Holding(was), Stage::Holding(is)) if is.until > was.until => {
                say!("{node}'s lock is renewed", "{node:#}续期成功")
            }
            (Stage::Holding(_), Stage::Holding(_)) => say!(
                "{node}'s renewal fails; the watchdog stops without notifying the worker thread",
                "{node:#}续期失败；看门狗停止，但不通知业务线程"
            ),
            _ => return self.progressed(),
        })
    }

    pub(super) fn client_timer(&self, timer: Timer) -> Option<Text> {
        let node = self.name();
        Some(match timer {
            Timer::Reply(_) if self.context.sends("eval-unlock") && self.before()?.stage() == Stage::Asking => say!(
                "{node}'s WAIT times out, so it releases the lock and will retry",
                "{node:#}的 WAIT 超时，释放锁，稍后重试"
            ),
            Timer::Reply(_) if self.before()?.recipe().is_renewing() => {
                if self.after()?.recipe().is_renewing() {
                    say!(
                        "{node}'s renewal times out, and Redisson will resend it",
                        "{node:#}续期超时，Redisson 稍后重发"
                    )
                } else {
                    say!(
                        "{node}'s last retry times out; the next renewal is due after a third of the TTL",
                        "{node:#}的重试次数已耗尽，等待 1/3 租期后再次续期"
                    )
                }
            }
            Timer::Reply(_) => self.unanswered(),
            Timer::RenewRetry(_) => say!("{node}'s watchdog resends the renewal", "{node:#}的看门狗重发续期请求"),
            Timer::Watchdog(_) => say!(
                "A third of the TTL has passed, so {node}'s watchdog renews the lock",
                "租期过了 1/3，{node:#}的看门狗发起续期"
            ),
        })
    }

    /// A subscribed client retries without having been notified.
    pub(super) fn missed_notification(&self, timer: Common) -> Option<Text> {
        let is_late = matches!(timer, Common::Retry(_)) && self.before()?.recipe().is_subscribed();
        let node = self.name();
        is_late.then(|| {
            say!(
                "{node} got no notification, but the TTL has elapsed, so it retries",
                "{node:#}没有收到释放通知，但锁的 TTL 已到，于是重试"
            )
        })
    }

    /// The effect of a client's crash on the lock.
    pub(super) fn client_fault(&self) -> Option<Text> {
        let node = self.name();
        let before = self.before()?;
        if self.after().is_some() {
            return None;
        }
        let nodes = (0..self.context.before.len() as u8).map(NodeId);
        let has_no_ttl = nodes
            .filter_map(|node| LockEvent::server(self.context.before, node)?.keys().kept(LOCK))
            .any(|entry| entry.expires.is_none() && owner(entry).is_some_and(|hold| hold.client == self.node));
        match before.stage() {
            _ if has_no_ttl => Some(say!(
                "{node} crashes before setting a TTL, so its lock will never expire",
                "{node:#}在设置过期时间之前宕机，锁永远不会过期"
            )),
            Stage::Holding(_) => Some(say!(
                "{node} crashes while holding the lock, which stays held until it expires",
                "{node:#}持锁时宕机，只能等锁过期"
            )),
            _ => None,
        }
    }
}
