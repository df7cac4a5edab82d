//! The client side of RedLock: acquires a majority of the instances and releases all of them.

use super::round::Round;
use super::settings::Settings;
use crate::components::locking::Hold;
use crate::components::locking::client::{Turn, first_number};
use crate::components::locking::message::{self, Timer as TimerOf};
use crate::components::locking::recipe::{Load, Progress, Recipe};
use crate::components::locking::redis_key::{acquire, release, renew, renewed_after, whose};
use faultline_components::redis::message::Message as Redis;
use faultline_components::redis::{Command, Reply};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// A message of this protocol.
pub type Message = message::Message<Majority>;

/// The timers specific to this recipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Timer {
    /// The round with this number timed out.
    #[kind("no-reply")]
    Reply(u32),
    /// Extends the lock on all instances every third of its TTL.
    #[word("extend", "续期", "每隔 1/3 租期，在所有节点上续期。")]
    Extend(u32),
}

/// The purpose of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Request {
    Acquire,
    LookAgain,
    Release,
}

/// The client's state for a lock on several instances.
#[derive(Clone, Debug, Serialize)]
pub struct Majority {
    #[serde(skip)]
    settings: Settings,
    /// The number of its last round.
    rounds: u32,
    asking: Option<(Request, Round)>,
    extending: Option<Round>,
    /// The round that acquired the current hold, and the instances that granted it.
    acquired_in: u32,
    granted: SortedSet<NodeId>,
    /// The end of the current hold's validity.
    valid_until: LocalTime,
    /// Extensions of the current hold. For display only, so it is not part of the hashed state.
    #[serde(skip)]
    extensions: u32,
}

impl Majority {
    /// The number of successful responses in the current round.
    pub fn agreed(&self) -> usize {
        self.asking.as_ref().map_or(0, |(_, round)| round.agreed().len())
    }

    pub fn quorum(&self) -> u8 {
        self.settings.quorum()
    }

    fn broadcast(&mut self, command: &Command, turn: &mut Turn<Self>) -> Round {
        let masters: Vec<NodeId> = self.settings.masters().collect();
        self.send_to(&masters, command, turn)
    }

    fn send_to(&mut self, masters: &[NodeId], command: &Command, turn: &mut Turn<Self>) -> Round {
        self.rounds += 1;
        let number = self.rounds;
        for master in masters {
            turn.send(*master, Message::Service(Redis::Request { number, command: command.clone() }));
        }
        Round::new(number, turn.now(), masters.len() as u8)
    }

    fn start_round(&mut self, request: Request, command: &Command, turn: &mut Turn<Self>) {
        let round = self.broadcast(command, turn);
        self.await_responses(request, round, turn);
    }

    fn await_responses(&mut self, request: Request, round: Round, turn: &mut Turn<Self>) {
        turn.set(TimerOf::Own(Timer::Reply(round.number)), self.settings.request_timeout);
        self.asking = Some((request, round));
    }

    fn end_round(&mut self, turn: &mut Turn<Self>) {
        if let Some((_, round)) = self.asking.take() {
            turn.cancel(TimerOf::Own(Timer::Reply(round.number)));
        }
    }

    /// Releases the lock on all instances, because one that did not respond may have granted it. With
    /// `unlock=where-granted`, releases only the confirmed grants.
    fn unlock(&mut self, hold: Hold, turn: &mut Turn<Self>) -> Round {
        let everywhere = self.settings.unlocks_everywhere;
        let masters: Vec<NodeId> =
            self.settings.masters().filter(|master| everywhere || self.granted.contains(master)).collect();
        self.send_to(&masters, &release(hold, self.settings.releases_always), turn)
    }

    /// Evaluates the responses so far.
    fn evaluate(&mut self, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let Some((request, round)) = &self.asking else { return Progress::Nothing };
        let quorum = self.settings.quorum();
        let sent = round.sent;
        match request {
            Request::Release if round.is_complete() => {
                self.end_round(turn);
                Progress::Released
            }
            Request::Acquire if round.has(quorum) => match self.settings.valid_until(sent, turn.now()) {
                Some(until) => {
                    self.end_round(turn);
                    self.valid_until = until;
                    Progress::Granted(Some(until))
                }
                None => self.fail(hold, turn),
            },
            Request::LookAgain if round.has(quorum) && turn.now() < self.valid_until => {
                self.end_round(turn);
                Progress::Granted(Some(self.valid_until))
            }
            Request::LookAgain if round.has(quorum) => self.fail(hold, turn),
            Request::Acquire | Request::LookAgain if round.is_hopeless(quorum) => self.fail(hold, turn),
            _ => Progress::Nothing,
        }
    }

    /// Releases any partial grants after a failed or late round.
    fn fail(&mut self, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        self.end_round(turn);
        self.unlock(hold, turn);
        Progress::Refused
    }

    fn on_extended(&mut self, sent: LocalTime, turn: &mut Turn<Self>) -> Progress {
        self.extending = None;
        match self.settings.valid_until(sent, turn.now()) {
            Some(until) => {
                self.valid_until = until;
                self.extensions += 1;
                Progress::Granted(Some(until))
            }
            None => Progress::Nothing,
        }
    }

    fn stop_extending(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.extending = None;
        turn.cancel(TimerOf::Own(Timer::Extend(hold.number)));
    }
}

fn is_success(request: Request, reply: &Reply, hold: Hold) -> bool {
    match request {
        Request::Acquire => *reply == Reply::Ok,
        Request::LookAgain => matches!(reply, Reply::Text(token) if *token == hold.token()),
        Request::Release => true,
    }
}

impl Recipe for Majority {
    type Service = Redis;
    type Timer = Timer;
    type Settings = Settings;

    fn load(settings: &Settings) -> Load {
        Load {
            turns: settings.turns,
            begins_after: Span::ZERO,
            think: settings.think,
            work: settings.work,
            retry: if settings.fixed_retry {
                Distribution::Fixed(settings.retry)
            } else {
                Distribution::Uniform { from: Span::ZERO, to: settings.retry }
            },
            timeout: settings.request_timeout,
            heeds_lease: settings.heeds_lease,
            looks_again: settings.looks_again,
            releases_lost: false,
            resource: NodeId(settings.clients + settings.masters),
            counter: settings.fencing.then_some(NodeId(settings.clients + settings.masters + 1)),
        }
    }

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Majority {
        Majority {
            settings: *settings,
            rounds: first_number(turn.now()),
            asking: None,
            extending: None,
            acquired_in: 0,
            granted: SortedSet::default(),
            valid_until: turn.now(),
            extensions: 0,
        }
    }

    fn is_sandbox(&self) -> bool {
        self.settings.is_sandbox
    }

    fn is_renewed(&self) -> bool {
        self.settings.extends
    }

    fn acquire(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.granted = SortedSet::default();
        self.extensions = 0;
        self.start_round(Request::Acquire, &acquire(hold, Some(self.settings.lease)), turn);
        self.acquired_in = self.rounds;
    }

    fn look_again(&mut self, _hold: Hold, turn: &mut Turn<Self>) {
        self.start_round(Request::LookAgain, &whose(), turn);
    }

    fn holds(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        if self.settings.extends {
            turn.set(TimerOf::Own(Timer::Extend(hold.number)), renewed_after(self.settings.lease));
        }
    }

    fn release(&mut self, hold: Hold, turn: &mut Turn<Self>) {
        self.stop_extending(hold, turn);
        let round = self.unlock(hold, turn);
        self.await_responses(Request::Release, round, turn);
    }

    fn give_up(&mut self, hold: &mut Hold, turn: &mut Turn<Self>) {
        self.stop_extending(*hold, turn);
        self.unlock(*hold, turn);
    }

    fn renewals(&self) -> u32 {
        self.extensions
    }

    fn receive(&mut self, from: NodeId, message: &Redis, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        let Redis::Response { number, reply } = message else { return Progress::Nothing };
        if *number == self.acquired_in && *reply == Reply::Ok {
            self.granted.insert(from);
        }
        if let Some((request, round)) = self.asking.as_mut().filter(|(_, round)| round.number == *number) {
            round.note(from, is_success(*request, reply, hold));
            return self.evaluate(hold, turn);
        }
        let quorum = self.settings.quorum();
        let Some(round) = self.extending.as_mut().filter(|round| round.number == *number) else {
            return Progress::Nothing;
        };
        round.note(from, *reply == Reply::Integer(1));
        match round.has(quorum).then_some(round.sent) {
            Some(sent) => self.on_extended(sent, turn),
            None => Progress::Nothing,
        }
    }

    fn fire(&mut self, timer: &Timer, hold: Hold, turn: &mut Turn<Self>) -> Progress {
        match (timer, &self.asking) {
            (Timer::Reply(number), Some((request, round))) if round.number == *number => match request {
                Request::Acquire | Request::LookAgain => self.fail(hold, turn),
                Request::Release => {
                    self.asking = None;
                    Progress::Released
                }
            },
            (Timer::Reply(_), _) => Progress::Nothing,
            (Timer::Extend(_), _) => {
                self.extending = Some(self.broadcast(&renew(hold, self.settings.lease), turn));
                turn.set(TimerOf::Own(Timer::Extend(hold.number)), renewed_after(self.settings.lease));
                Progress::Nothing
            }
        }
    }
}
