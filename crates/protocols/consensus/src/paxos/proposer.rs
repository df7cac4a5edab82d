//! The proposer role. Phase 1 collects promises and the proposals accepted so far; phase 2 proposes a value. Each phase
//! may use any quorum. When preempted, the proposer retries with a higher number.

use super::message::{Message, Timer};
use super::operations::{PROPOSE, TIME_OUT};
use super::rules::{Number, Proposal, Value, value_to_propose};
use super::settings::{Mistake, Retry, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::renaming;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// A proposer's log record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// The proposer persists its proposal number so that it never reuses it.
    #[word("round", "轮次记录", "提议者把这一轮的编号落盘：编号不能重复使用。")]
    Round { number: Number },
}

/// The proposer's durable state: the last round that it started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LastRound(pub u32);

impl Durable for LastRound {
    type Record = Record;

    fn apply(&mut self, Record::Round { number }: &Record) {
        self.0 = number.round;
    }
}

/// A proposer's phase.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// Between two rounds, or before the first.
    Waits,
    /// Phase 1: the promises so far, each with its reported proposal.
    Prepares {
        number: Number,
        #[serde(serialize_with = "renaming::keys")]
        promises: SortedMap<NodeId, Option<Proposal>>,
    },
    /// Phase 2: the acceptors that have accepted.
    Proposes {
        proposal: Proposal,
        #[serde(serialize_with = "renaming::members")]
        accepted: SortedSet<NodeId>,
    },
    /// It has learned the chosen value.
    Knows { value: Value },
}

/// The proposer's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Proposer {
    #[serde(skip)]
    settings: Settings,
    /// Starts at 1, and makes its proposal numbers unique.
    id: u8,
    /// The highest round that it has used or seen.
    round: u32,
    stage: Stage,
}

impl Proposer {
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn stage(&self) -> &Stage {
        &self.stage
    }

    /// Its client's value.
    pub fn own(&self) -> Value {
        Value::wanted_of(self.id)
    }

    /// The current proposal number.
    pub fn number(&self) -> Option<Number> {
        match &self.stage {
            Stage::Prepares { number, .. } => Some(*number),
            Stage::Proposes { proposal, .. } => Some(proposal.number),
            Stage::Waits | Stage::Knows { .. } => None,
        }
    }

    /// Whether this many responses are a quorum.
    fn is_quorum(&self, responses: usize, needed: usize) -> bool {
        match self.settings.mistake {
            Mistake::Half => responses >= usize::from(self.settings.acceptors / 2),
            _ => responses >= needed,
        }
    }

    /// Starts phase 1 with an unused proposal number.
    fn start_round(&mut self, turn: &mut Turn<Self>) {
        self.round += 1;
        let number = Number { round: self.round, proposer: self.id };
        self.stage = Stage::Prepares { number, promises: SortedMap::new() };
        turn.write(Record::Round { number });
        turn.fsync();
        self.send_requests(turn);
        self.retry_after(self.settings.timeout, turn);
    }

    /// Sends the current request to acceptors that have not responded, and schedules a retransmission. Requests are
    /// idempotent.
    fn send_requests(&self, turn: &mut Turn<Self>) {
        for acceptor in self.settings.acceptors() {
            match &self.stage {
                Stage::Prepares { number, promises } if !promises.contains_key(&acceptor) => {
                    let value = (self.settings.mistake == Mistake::PrepareWithValue).then(|| self.own());
                    turn.send(acceptor, Message::Prepare { number: *number, value });
                }
                Stage::Proposes { proposal: Proposal { number, value }, accepted } if !accepted.contains(&acceptor) => {
                    turn.send(acceptor, Message::Accept { number: *number, value: *value });
                }
                _ => {}
            }
        }
        turn.set(Timer::AskAgain, Span::micros(self.settings.timeout.as_micros() * 2 / 3));
    }

    /// Handles a Promise. A quorum of them fixes the value and starts phase 2.
    fn on_promise(&mut self, from: NodeId, acknowledged: Number, last: Option<Proposal>, turn: &mut Turn<Self>) {
        let Stage::Prepares { number, promises } = &mut self.stage else { return };
        let number = *number;
        if acknowledged != number && self.settings.mistake != Mistake::AnyAnswer {
            return;
        }
        promises.insert(from, last);
        let promises = promises.clone();
        if !self.is_quorum(promises.len(), self.settings.promises()) {
            return;
        }
        let mut reported = promises.values().copied();
        let value = match self.settings.mistake {
            Mistake::OwnValue => self.own(),
            Mistake::AnyValue => reported.find_map(|last| last).map_or(self.own(), |any| any.value),
            _ => value_to_propose(reported, self.own()),
        };
        let reported_it =
            |(from, last): (&NodeId, &Option<Proposal>)| last.filter(|it| it.value == value).map(|_| *from);
        let accepted = match self.settings.mistake {
            Mistake::CountByValue => promises.iter().filter_map(reported_it).collect(),
            _ => SortedSet::new(),
        };
        // Accept goes to all acceptors, including those that have not promised.
        self.stage = Stage::Proposes { proposal: Proposal { number, value }, accepted };
        self.send_requests(turn);
        self.retry_after(self.settings.timeout, turn);
    }

    /// Handles Accepted. With a quorum under one number, the proposer learns that the value is chosen.
    fn on_accepted(&mut self, from: NodeId, acknowledged: Proposal, turn: &mut Turn<Self>) {
        let Stage::Proposes { proposal, accepted } = &mut self.stage else { return };
        if acknowledged != *proposal {
            return;
        }
        accepted.insert(from);
        let Proposal { number, value } = *proposal;
        let responses = accepted.len();
        if self.is_quorum(responses, self.settings.acceptances()) {
            self.stage = Stage::Knows { value };
            turn.cancel(Timer::AskAgain);
            turn.cancel(Timer::NewRound);
            for learner in self.settings.acceptors() {
                turn.send(learner, Message::Chosen { number, value });
            }
        }
    }

    /// Handles a rejection. The next round must exceed the promised number.
    fn on_reject(&mut self, rejected: Number, promised: Number, turn: &mut Turn<Self>) {
        self.round = self.round.max(promised.round);
        if self.number() == Some(rejected) {
            self.stage = Stage::Waits;
            turn.cancel(Timer::AskAgain);
            self.retry_after(Span::ZERO, turn);
        }
    }

    /// Schedules the next round, in case this one fails.
    fn retry_after(&self, wait: Span, turn: &mut Turn<Self>) {
        match self.settings.retry {
            Retry::AtOnce => turn.set(Timer::NewRound, wait),
            Retry::OneLeader if self.id != 1 => turn.cancel(Timer::NewRound),
            Retry::RandomWait | Retry::OneLeader => turn.set(Timer::NewRound, wait + self.backoff(turn)),
        }
    }

    /// Randomized exponential backoff, which breaks livelock.
    fn backoff(&self, turn: &Turn<Self>) -> Span {
        let exponent = self.round.saturating_sub(1).min(4);
        let longest = self.settings.back_off.times(1 << exponent).as_micros();
        Span::micros(turn.draw("back-off", &[self.id.into(), self.round.into()]) % (longest + 1))
    }
}

impl Role for Proposer {
    type Message = Message;
    type Timer = Timer;
    type Durable = LastRound;
    type Setup = (Settings, u8);

    /// The request arrives at its configured time, or immediately after a restart. In a sandbox, the user sends it.
    fn start((settings, id): &(Settings, u8), turn: &mut Turn<Self>) -> Self {
        let round = match settings.mistake {
            Mistake::ReuseNumber => 0,
            _ => turn.disk().0,
        };
        let running = turn.now().since(LocalTime::default());
        if !settings.is_sandbox {
            turn.set(Timer::NewRound, settings.starts(*id).max(running) - running);
        }
        Proposer { settings: *settings, id: *id, round, stage: Stage::Waits }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Promise { number, accepted } => self.on_promise(from, number, accepted, turn),
            Message::Accepted { number, value } => self.on_accepted(from, Proposal { number, value }, turn),
            Message::Refuse { number, promised } => self.on_reject(number, promised, turn),
            Message::Prepare { .. } | Message::Accept { .. } | Message::Chosen { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer {
            Timer::NewRound => self.start_round(turn),
            Timer::AskAgain => self.send_requests(turn),
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let possible = if self.number().is_some() { TIME_OUT.key } else { PROPOSE.key };
        let starts = self.settings.is_sandbox && key == possible;
        if starts {
            self.start_round(turn);
        }
        starts
    }

    fn status(&self, _disk: &LastRound) -> NodeStatus {
        let (word, kind) = match &self.stage {
            Stage::Waits => (Text::new("Idle", "空闲"), StatusKind::Idle),
            Stage::Prepares { number, .. } => (say!("Prepare {number}", "准备 {number}"), StatusKind::Waiting),
            Stage::Proposes { proposal: Proposal { value, .. }, .. } => {
                (say!("Proposing {value}", "提议 {value}"), StatusKind::Waiting)
            }
            Stage::Knows { value } => (say!("Learned {value}", "得知 {value}"), StatusKind::Decided(Outcome::Commit)),
        };
        NodeStatus { word, kind }
    }
}
