//! The proposer: finds out what may be chosen already, and has that accepted; its own value only where there is nothing.
//!
//! It asks twice, and each time any majority will do. The first time it asks for promises, which also tell it what was accepted
//! so far. The second time it asks for acceptance. If somebody with a higher number comes between, it begins again with one
//! that is higher still.

use super::message::{Message, Timer};
use super::rules::{Number, Proposal, Value, value_to_propose};
use super::settings::{Mistake, Retry, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// What a proposer writes down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// The proposer's disk has the number of its round: it uses none twice.
    #[word("round", "轮次记录（round）", "提议者把这一轮的编号落盘：编号不能重复使用。")]
    Round { number: Number },
}

/// The proposer's disk: the last round that it has begun.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LastRound(pub u32);

impl Durable for LastRound {
    type Record = Record;

    fn apply(&mut self, Record::Round { number }: &Record) {
        self.0 = number.round;
    }
}

/// Where a proposer stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// Between two rounds, or before the first.
    Waits,
    /// Phase 1: who has promised, and what each had accepted.
    Prepares { number: Number, promises: SortedMap<NodeId, Option<Proposal>> },
    /// Phase 2: who has accepted.
    Proposes { proposal: Proposal, accepted: SortedSet<NodeId> },
    /// It knows what is chosen.
    Knows { value: Value },
}

/// The proposer's memory.
#[derive(Clone, Debug, Serialize)]
pub struct Proposer {
    #[serde(skip)]
    settings: Settings,
    /// From 1: it is part of its numbers.
    id: u8,
    /// The highest round that it has used or heard of.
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

    /// What its client wants.
    pub fn own(&self) -> Value {
        Value::wanted_of(self.id)
    }

    /// The number that it asks about now.
    pub fn number(&self) -> Option<Number> {
        match &self.stage {
            Stage::Prepares { number, .. } => Some(*number),
            Stage::Proposes { proposal, .. } => Some(proposal.number),
            Stage::Waits | Stage::Knows { .. } => None,
        }
    }

    /// Whether so many answers suffice.
    fn suffice(&self, answers: usize, needed: usize) -> bool {
        match self.settings.mistake {
            Mistake::Half => answers >= usize::from(self.settings.acceptors / 2),
            _ => answers >= needed,
        }
    }

    /// Phase 1 begins, with a number that nobody has used.
    fn begin(&mut self, turn: &mut Turn<Self>) {
        self.round += 1;
        let number = Number { round: self.round, proposer: self.id };
        self.stage = Stage::Prepares { number, promises: SortedMap::new() };
        turn.write(Record::Round { number });
        turn.fsync();
        self.ask(turn);
        self.begin_again_after(self.settings.timeout, turn);
    }

    /// Asks whoever has not answered, and will do so again. It changes nothing: asked twice, an acceptor answers twice.
    fn ask(&self, turn: &mut Turn<Self>) {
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

    /// Phase 1: with a majority of promises the value is settled, and phase 2 begins.
    fn promised(&mut self, from: NodeId, answered: Number, last: Option<Proposal>, turn: &mut Turn<Self>) {
        let Stage::Prepares { number, promises } = &mut self.stage else { return };
        let number = *number;
        if answered != number && self.settings.mistake != Mistake::AnyAnswer {
            return;
        }
        promises.insert(from, last);
        let promises = promises.clone();
        if !self.suffice(promises.len(), self.settings.promises()) {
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
        // All are asked, also those that have not promised.
        self.stage = Stage::Proposes { proposal: Proposal { number, value }, accepted };
        self.ask(turn);
        self.begin_again_after(self.settings.timeout, turn);
    }

    /// Phase 2: accepted by a majority under one number, the value is chosen. The proposer is the first to know.
    fn accepted(&mut self, from: NodeId, answered: Proposal, turn: &mut Turn<Self>) {
        let Stage::Proposes { proposal, accepted } = &mut self.stage else { return };
        if answered != *proposal {
            return;
        }
        accepted.insert(from);
        let (Proposal { number, value }, answers) = (*proposal, accepted.len());
        if self.suffice(answers, self.settings.acceptances()) {
            self.stage = Stage::Knows { value };
            turn.cancel(Timer::AskAgain);
            turn.cancel(Timer::NewRound);
            for learner in self.settings.acceptors() {
                turn.send(learner, Message::Chosen { number, value });
            }
        }
    }

    /// Somebody has a higher number. Its round is worth knowing: the next one must be above it.
    fn refused(&mut self, answered: Number, promised: Number, turn: &mut Turn<Self>) {
        self.round = self.round.max(promised.round);
        if self.number() == Some(answered) {
            self.stage = Stage::Waits;
            turn.cancel(Timer::AskAgain);
            self.begin_again_after(Span::ZERO, turn);
        }
    }

    /// When the next round begins, unless this one succeeds before.
    fn begin_again_after(&self, wait: Span, turn: &mut Turn<Self>) {
        match self.settings.retry {
            Retry::AtOnce => turn.set(Timer::NewRound, wait),
            Retry::OneLeader if self.id != 1 => turn.cancel(Timer::NewRound),
            Retry::RandomWait | Retry::OneLeader => turn.set(Timer::NewRound, wait + self.random_wait(turn)),
        }
    }

    /// Whoever waits another time than its rival gets through. The later the round, the longer it may be.
    fn random_wait(&self, turn: &Turn<Self>) -> Span {
        let doubled = self.round.saturating_sub(1).min(4);
        let longest = self.settings.back_off.times(1 << doubled).as_micros();
        Span::micros(turn.draw("back-off", &[self.id.into(), self.round.into()]) % (longest + 1))
    }
}

impl Role for Proposer {
    type Message = Message;
    type Timer = Timer;
    type Durable = LastRound;
    type Setup = (Settings, u8);

    /// A client asks at its time, and after a crash at once.
    fn start((settings, id): &(Settings, u8), turn: &mut Turn<Self>) -> Self {
        let round = match settings.mistake {
            Mistake::ReuseNumber => 0,
            _ => turn.disk().0,
        };
        let running = turn.now().since(LocalTime::default());
        turn.set(Timer::NewRound, settings.starts(*id).max(running) - running);
        Proposer { settings: *settings, id: *id, round, stage: Stage::Waits }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Promise { number, accepted } => self.promised(from, number, accepted, turn),
            Message::Accepted { number, value } => self.accepted(from, Proposal { number, value }, turn),
            Message::Refuse { number, promised } => self.refused(number, promised, turn),
            Message::Prepare { .. } | Message::Accept { .. } | Message::Chosen { .. } => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer {
            Timer::NewRound => self.begin(turn),
            Timer::AskAgain => self.ask(turn),
        }
    }

    fn face(&self, _disk: &LastRound) -> Face {
        let (word, mood) = match &self.stage {
            Stage::Waits => (Text::new("Idle", "空闲"), Mood::Idle),
            Stage::Prepares { number, .. } => (say!("Prepare {number}", "准备 {number}"), Mood::Waiting),
            Stage::Proposes { proposal: Proposal { value, .. }, .. } => {
                (say!("Proposing {value}", "提议 {value}"), Mood::Waiting)
            }
            Stage::Knows { value } => (say!("Learned {value}", "得知 {value}"), Mood::Decided(Outcome::Commit)),
        };
        Face { word, mood }
    }
}
