//! The client side of the Redis lock: acquisition, renewal and release.

use super::settings::{CHANNEL, COUNTER, Settings};
use crate::components::locking::Hold;
use crate::components::locking::client::{ATTEMPTS_MAX, Turn, first_number};
use crate::components::locking::message::{self, Timer as TimerOf};
use crate::components::locking::recipe::{Load, Progress, Recipe};
use crate::components::locking::redis_key::{renewed_after, whose};
use faultline_components::Word;
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::{Command, Failure, Reply};
use faultline_protocol::prelude::*;

/// A message of this protocol.
pub type Message = message::Message<SingleInstance>;

/// The timeout of `WAIT` (Redisson: `slavesSyncTimeout`, 1,000 ms).
const WAIT_TIMEOUT_MS: u64 = 1_000;

/// How many times Redisson resends a renewal that timed out (`retryAttempts`).
const RENEWAL_RETRIES: u32 = 4;
/// The delay before each resend: `retryInterval`, and the mean of the jittered `retryDelay` that replaced it.
const RENEWAL_RETRY_DELAY: Span = Span::millis(1_500);

/// The timers specific to this recipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The request with this number timed out.
    #[kind("no-reply")]
    Reply(u32),
    /// Renews the lock every third of its TTL.
    #[word("watchdog", "看门狗", "每隔 1/3 租期续期一次。")]
    Watchdog(u32),
    /// Resends a renewal that timed out.
    #[word("renew-retry" = "renewal retry", "续期重试", "重发超时的续期请求。")]
    RenewRetry(u32),
}

/// The purpose of a pending request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Request {
    Acquire,
    /// The `PEXPIRE` after a `SET NX` without a TTL.
    Expire,
    /// Reads the latest fencing token, in case the client turns out to own the lock.
    Token,
    /// Reads the owner ID, to find out whether a request that timed out acquired the lock.
    IsItMine,
    Subscribe,
    Release,
    /// `WAIT` for the replica.
    Copy,
}

/// A pending request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Awaited {
    number: u32,
    request: Request,
    attempts: u32,
}

/// A pending renewal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Renewal {
    number: u32,
    sent: LocalTime,
    /// The number of resends so far.
    retries: u32,
    /// Whether it has timed out and waits to be resent; a late reply is then ignored.
    is_timed_out: bool,
}

impl Renewal {
    fn awaits(&self, number: u32) -> bool {
        self.number == number && !self.is_timed_out
    }
}

/// The client's state for a lock on a single Redis.
#[derive(Clone, Debug, Serialize)]
pub struct SingleInstance {
    #[serde(skip)]
    settings: Settings,
    /// The server that it believes is the primary.
    master: NodeId,
    /// The number of its last request.
    asked: u32,
    awaited: Option<Awaited>,
    renewal: Option<Renewal>,
    /// Renewals of the current hold. For display only, so it is not part of the hashed state.
    #[serde(skip)]
    renewals: u32,
    /// The time of its first request with this owner ID.
    first_asked: LocalTime,
    /// Whether a request with this owner ID timed out.
    in_doubt: bool,
    /// The fencing token issued with the lock, or the latest one that it read.
    fencing_token: Option<u64>,
    subscribed: bool,
    /// Whether a release notification has arrived since its last request.
    notified: bool,
}

impl SingleInstance {
    /// Whether that request is still pending.
    pub fn awaits(&self, number: u32) -> bool {
        let renewal = self.renewal.is_some_and(|renewal| renewal.awaits(number));
        renewal || self.awaited.is_some_and(|awaited| awaited.number == number)
    }

    /// Whether the pending request is a retry after a timeout.
    pub fn repeats(&self) -> bool {
        self.awaited.is_some_and(|awaited| awaited.attempts > 1)
    }

    /// Whether the pending request is the `PEXPIRE` after a `SET NX`.
    pub(super) fn is_setting_ttl(&self) -> bool {
        self.awaited.is_some_and(|awaited| awaited.request == Request::Expire)
    }

    /// Whether a renewal is in flight or waits to be resent.
    pub(super) fn is_renewing(&self) -> bool {
        self.renewal.is_some()
    }

    /// Whether the lock is reentrant, and so needs one release per acquisition.
    pub fn is_re_entrant(&self) -> bool {
        self.settings.redisson
    }

    fn request(&mut self, request: Request, attempts: u32, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let command = match request {
            Request::Acquire => self.settings.acquire(hold),
            Request::Expire => self.settings.expire(),
            Request::Token => Command::Get { key: Word::from(COUNTER) },
            Request::IsItMine => whose(),
            Request::Subscribe => Command::Subscribe { channel: Word::from(CHANNEL) },
            Request::Release => self.settings.release(hold),
            Request::Copy => Command::Wait { replicas: 1, milliseconds: WAIT_TIMEOUT_MS },
        };
        let number = self.send(command, turn);
        self.awaited = Some(Awaited { number, request, attempts });
        turn.set(TimerOf::Own(Timer::Reply(number)), self.settings.request_timeout);
        Progress::Nothing
    }

    fn send(&mut self, command: Command, turn: &mut Turn<Self>) -> u32 {
        self.asked += 1;
        let number = self.asked;
        turn.send(self.master, Message::Service(Redis::Request { number, command }));
        number
    }

    /// Sends an acquire request, possibly a retry with the same owner ID.
    fn try_acquire(&mut self, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        self.notified = false;
        if !self.in_doubt {
            self.first_asked = turn.now();
        }
        self.request(Request::Acquire, 1, hold, turn)
    }

    /// The primary granted the lock; waits for the replica if so configured. A promoted replica has no replica of its
    /// own, so there is nothing to wait for (Redisson checks how many are connected).
    fn on_granted(&mut self, token: Option<u64>, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        self.fencing_token = token;
        if self.settings.waits_for_replica() && self.master == self.settings.master() {
            self.request(Request::Copy, 1, hold, turn)
        } else {
            self.complete_acquisition(turn)
        }
    }

    /// The lease counts from the first request, because one that timed out may have acquired the lock.
    fn complete_acquisition(&mut self, turn: &mut Turn<Self>) -> Progress {
        self.renewals = 0;
        if std::mem::take(&mut self.subscribed) {
            self.send(Command::Unsubscribe { channel: Word::from(CHANNEL) }, turn);
        }
        Progress::Granted(Some(self.first_asked.after(self.settings.lease)))
    }

    /// No replica acknowledged the lock. A failover could lose it, so the client releases it and retries.
    fn release_unreplicated(&mut self, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        self.in_doubt = true;
        self.send(self.settings.release(hold), turn);
        Progress::Refused
    }

    /// Switches to the other server after `READONLY`, if the client rediscovers the primary.
    fn rediscover_primary(&mut self, reply: &Reply) -> bool {
        let should_switch = self.settings.finds_master && *reply == Reply::Failed(Failure::ReadOnly);
        let first = self.settings.master();
        let other = if self.master == first { self.settings.replica() } else { Some(first) };
        self.master = other.filter(|_| should_switch).unwrap_or(self.master);
        should_switch && other.is_some()
    }

    fn on_reply(&mut self, request: Request, reply: &Reply, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        if self.rediscover_primary(reply) {
            return self.request(request, 1, hold, turn);
        }
        match (request, reply) {
            (Request::Acquire, Reply::Ok) if self.settings.two_commands => self.request(Request::Expire, 1, hold, turn),
            (Request::Acquire, Reply::Ok) | (Request::Expire, Reply::Integer(_)) => self.on_granted(None, hold, turn),
            // From a script, nil means success for Redisson and failure for the plain lock.
            (Request::Acquire, Reply::Nil) if self.settings.redisson => self.on_granted(None, hold, turn),
            // Reads the token before the owner ID: if the client still owns the lock afterwards, no newer token was
            // issued.
            (Request::Acquire, Reply::Nil) if self.in_doubt && self.settings.fencing => {
                self.request(Request::Token, 1, hold, turn)
            }
            (Request::Acquire, Reply::Nil) if self.in_doubt => self.request(Request::IsItMine, 1, hold, turn),
            (Request::Token, Reply::Text(token)) => {
                self.fencing_token = token.parse().ok();
                self.request(Request::IsItMine, 1, hold, turn)
            }
            // An integer is the remaining TTL for Redisson, and the fencing token for the plain lock.
            (Request::Acquire, Reply::Integer(left)) if self.settings.redisson => {
                match (self.subscribed, self.notified) {
                    (true, false) => Progress::Queued(Some(Span::millis(u64::try_from(*left).unwrap_or(0)))),
                    (true, true) => self.try_acquire(hold, turn),
                    (false, _) => self.request(Request::Subscribe, 1, hold, turn),
                }
            }
            (Request::Acquire, Reply::Integer(token)) => self.on_granted(u64::try_from(*token).ok(), hold, turn),
            // A string is Redisson's fencing token.
            (Request::Acquire, Reply::Text(token)) => self.on_granted(token.parse().ok(), hold, turn),
            (Request::IsItMine, Reply::Text(token)) if *token == hold.token() => {
                self.on_granted(self.fencing_token, hold, turn)
            }
            (Request::Copy, Reply::Integer(1..)) => self.complete_acquisition(turn),
            (Request::Copy, _) => self.release_unreplicated(hold, turn),
            (Request::Subscribe, Reply::Integer(_)) => {
                self.subscribed = true;
                self.try_acquire(hold, turn)
            }
            (Request::Release, _) => Progress::Released,
            _ => Progress::Refused,
        }
    }

    fn on_timeout(
        &mut self,
        Awaited { request, attempts, .. }: Awaited,
        hold: Hold,
        turn: &mut Turn<Self>,
    ) -> Progress {
        match request {
            Request::Acquire if self.settings.new_token => Progress::GivenUp,
            Request::Acquire => {
                self.in_doubt = true;
                Progress::Refused
            }
            Request::Release if attempts >= ATTEMPTS_MAX => Progress::Released,
            Request::Copy => self.release_unreplicated(hold, turn),
            Request::Expire | Request::Token | Request::IsItMine | Request::Subscribe | Request::Release => {
                self.request(request, attempts.saturating_add(1), hold, turn)
            }
        }
    }

    /// Redisson schedules the next renewal only when this one has succeeded or run out of retries.
    fn renew(&mut self, retries: u32, hold: Hold, turn: &mut Turn<Self>) {
        let number = self.send(self.settings.renew(hold), turn);
        self.renewal = Some(Renewal { number, sent: turn.now(), retries, is_timed_out: false });
        if self.settings.retries_renewals() {
            turn.set(TimerOf::Own(Timer::Reply(number)), self.settings.request_timeout);
        } else {
            self.works(hold, turn);
        }
    }

    fn on_renewal_timeout(&mut self, renewal: Renewal, hold: Hold, turn: &mut Turn<Self>) {
        if renewal.retries < RENEWAL_RETRIES {
            self.renewal = Some(Renewal { is_timed_out: true, ..renewal });
            turn.set(TimerOf::Own(Timer::RenewRetry(hold.number)), RENEWAL_RETRY_DELAY);
        } else {
            self.works(hold, turn);
        }
    }

    fn on_renewal_reply(&mut self, renewal: Renewal, reply: &Reply, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        turn.cancel(TimerOf::Own(Timer::Reply(renewal.number)));
        if *reply == Reply::Integer(1) {
            self.renewals += 1;
            if self.settings.retries_renewals() {
                self.works(hold, turn);
            }
            return Progress::Granted(Some(renewal.sent.after(self.settings.lease)));
        }
        // Redisson stops renewing without notifying the worker thread.
        turn.cancel(TimerOf::Own(Timer::Watchdog(hold.number)));
        Progress::Nothing
    }
}

impl Recipe for SingleInstance {
    type Service = Redis;
    type Timer = Timer;
    type Settings = Settings;

    fn load(settings: &Settings) -> Load {
        Load {
            turns: settings.turns,
            begins_after: Span::ZERO,
            think: settings.think,
            work: settings.work,
            retry: Distribution::Uniform { from: Span::ZERO, to: settings.retry },
            timeout: settings.request_timeout,
            heeds_lease: settings.heeds_lease,
            looks_again: false,
            releases_lost: false,
            resource: NodeId(settings.clients + 1 + u8::from(settings.replica)),
            counter: None,
        }
    }

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> SingleInstance {
        SingleInstance {
            settings: *settings,
            master: settings.master(),
            asked: first_number(turn.now()),
            awaited: None,
            renewal: None,
            renewals: 0,
            first_asked: turn.now(),
            in_doubt: false,
            fencing_token: None,
            subscribed: false,
            notified: false,
        }
    }

    fn is_sandbox(&self) -> bool {
        self.settings.is_sandbox
    }

    fn is_renewed(&self) -> bool {
        self.settings.watchdog
    }

    fn acquire(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.in_doubt = false;
        self.try_acquire(hold, turn);
    }

    /// Keeps the owner ID, so that the client can detect that it already holds the lock.
    fn retry(&mut self, hold: &mut Hold, turn: &mut Turn<Self>) {
        self.try_acquire(*hold, turn);
    }

    fn attempt(&self, _hold: Hold) -> u32 {
        self.asked
    }

    fn release(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.request(Request::Release, 1, hold, turn);
    }

    fn give_up(&mut self, hold: &mut Hold, _turn: &mut Turn<Self>) {
        hold.number += 1;
        self.in_doubt = false;
    }

    fn works(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        if self.settings.watchdog {
            turn.set(TimerOf::Own(Timer::Watchdog(hold.number)), renewed_after(self.settings.lease));
        }
    }

    fn rests(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        if let Some(renewal) = self.renewal.take() {
            turn.cancel(TimerOf::Own(Timer::Reply(renewal.number)));
            turn.cancel(TimerOf::Own(Timer::RenewRetry(hold.number)));
        }
        turn.cancel(TimerOf::Own(Timer::Watchdog(hold.number)));
    }

    fn fencing_token(&self) -> Option<u64> {
        self.fencing_token
    }

    fn is_subscribed(&self) -> bool {
        self.subscribed
    }

    fn renewals(&self) -> u32 {
        self.renewals
    }

    fn receive(&mut self, from: NodeId, message: &Redis, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        match message {
            Redis::Response { number, reply } => {
                if let Some(awaited) = self.awaited.take_if(|awaited| awaited.number == *number) {
                    turn.cancel(TimerOf::Own(Timer::Reply(*number)));
                    return self.on_reply(awaited.request, reply, hold, turn);
                }
                match self.renewal.take_if(|renewal| renewal.awaits(*number)) {
                    Some(renewal) => self.on_renewal_reply(renewal, reply, hold, turn),
                    None => Progress::Nothing,
                }
            }
            Redis::Published { .. } => {
                self.notified = true;
                Progress::Free
            }
            Redis::Promoted => {
                self.master = from;
                self.subscribed = false;
                Progress::Nothing
            }
            _ => Progress::Nothing,
        }
    }

    fn fire(&mut self, timer: &Timer, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        match *timer {
            Timer::Reply(number) => {
                if let Some(awaited) = self.awaited.take_if(|awaited| awaited.number == number) {
                    return self.on_timeout(awaited, hold, turn);
                }
                if let Some(renewal) = self.renewal.take_if(|renewal| renewal.awaits(number)) {
                    self.on_renewal_timeout(renewal, hold, turn);
                }
            }
            Timer::Watchdog(_) => self.renew(0, hold, turn),
            Timer::RenewRetry(_) => {
                if let Some(renewal) = self.renewal {
                    self.renew(renewal.retries + 1, hold, turn);
                }
            }
        }
        Progress::Nothing
    }
}
