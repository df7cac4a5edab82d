//! A customer's client: it wants one order paid, and asks until it knows how that ended.

use super::message::{Message, Reply, Request, Timer, Verb};
use super::settings::{Mistake, OnTimeout, Plan, Settings};
use faultline_protocol::prelude::*;

const PRICE: u32 = 100;
/// More than a client ever sends: the second customer's numbers begin behind them.
const NUMBERS_OF_A_CUSTOMER: u32 = 100;
/// How often a client backs off, each time twice as long, before it takes an answer as the last.
const BACK_OFFS_MAX: u8 = 10;

#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Settings,
    /// The latest that was sent.
    pub(super) request: Request,
    /// The numbers of those whose answers are still listened for.
    awaited: Vec<u32>,
    /// The place of the instance that it talks to.
    instance: u8,
    /// Attempts that ended in silence or in an error.
    failures: u8,
    back_offs: u8,
    belief: Belief,
    /// The last response that it acted on, for its card.
    #[serde(skip)]
    pub(super) response: Option<Reply>,
}

/// What the customer is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Belief {
    Waiting,
    Paid,
    Unpaid,
    /// Turned away because of an earlier request, whose outcome it is not told.
    TurnedAway,
    /// Told what is wrong with the request.
    Rejected,
    Unknown,
}

impl Client {
    pub fn customer(&self) -> u8 {
        self.request.customer
    }

    pub fn belief(&self) -> Belief {
        self.belief
    }

    pub fn awaits(&self, request: &Request) -> bool {
        self.awaited.contains(&request.number)
    }

    fn ask(&mut self, verb: Verb, turn: &mut Turn<Client>) {
        self.request = Request { number: self.request.number + 1, verb, ..self.request };
        self.awaited.push(self.request.number);
        turn.send(self.settings.instance(self.instance), Message::Request(self.request));
        turn.set(Timer::Timeout, self.settings.timeout);
    }

    fn pay_again(&mut self, turn: &mut Turn<Client>) {
        if self.settings.mistake == Mistake::KeyPerAttempt {
            self.take_new_key();
        }
        self.ask(Verb::Pay, turn);
    }

    fn take_new_key(&mut self) {
        self.request.key = self.request.key.map(|key| key + 1);
    }

    fn turn_to_next_instance(&mut self) {
        self.instance = (self.instance + 1) % self.settings.instances;
    }

    fn answered(&mut self, reply: Reply, turn: &mut Turn<Client>) {
        self.response = Some(reply);
        match reply {
            Reply::Paid(_) if self.settings.plan == Plan::OtherAmount && self.request.amount == PRICE => {
                self.request.amount = 2 * PRICE;
                self.ask(Verb::Pay, turn);
            }
            Reply::Paid(_) => self.belief = Belief::Paid,
            Reply::Closed => self.belief = Belief::Unpaid,
            Reply::Mismatch | Reply::Invalid => self.belief = Belief::Rejected,
            Reply::InProgress if self.back_offs < BACK_OFFS_MAX => self.back_off(turn),
            Reply::InProgress | Reply::Duplicate => self.belief = Belief::TurnedAway,
            Reply::Failed => self.failed(turn),
            Reply::NotFound => match self.settings.on_timeout {
                OnTimeout::QueryAndGiveUp => self.belief = Belief::Unpaid,
                OnTimeout::QueryAndClose => self.ask(Verb::Close, turn),
                OnTimeout::QueryAndRetry | OnTimeout::Retry => self.pay_again(turn),
            },
        }
    }

    fn failed(&mut self, turn: &mut Turn<Client>) {
        if self.settings.mistake == Mistake::KeyAfterError {
            self.take_new_key();
        }
        if self.spend_attempt() {
            self.back_off(turn);
        }
    }

    fn timed_out(&mut self, turn: &mut Turn<Client>) {
        self.awaited.clear();
        if !self.spend_attempt() {
            return;
        }
        self.turn_to_next_instance();
        match self.settings.on_timeout {
            OnTimeout::Retry => self.pay_again(turn),
            _ => self.ask(Verb::Query, turn),
        }
    }

    /// Says whether another is left.
    fn spend_attempt(&mut self) -> bool {
        self.failures += 1;
        if self.failures >= self.settings.attempts {
            self.belief = Belief::Unknown;
        }
        self.belief == Belief::Waiting
    }

    fn back_off(&mut self, turn: &mut Turn<Client>) {
        self.back_offs = BACK_OFFS_MAX.min(self.back_offs + 1);
        turn.set(Timer::BackOff, self.settings.timeout.times(1 << self.back_offs));
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = (Settings, u8);

    /// The key comes from the order, so a client that starts again has the same.
    fn start(&(settings, customer): &(Settings, u8), turn: &mut Turn<Client>) -> Client {
        let request = Request {
            number: u32::from(customer - 1) * NUMBERS_OF_A_CUSTOMER,
            verb: Verb::Pay,
            customer,
            key: (settings.plan != Plan::NoKey).then_some(1),
            amount: if settings.plan == Plan::NoAmount { 0 } else { PRICE },
        };
        let mut client = Client {
            settings,
            request,
            awaited: Vec::new(),
            instance: 0,
            failures: 0,
            back_offs: 0,
            belief: Belief::Waiting,
            response: None,
        };
        client.ask(Verb::Pay, turn);
        if settings.plan == Plan::DoubleClick {
            client.turn_to_next_instance();
            client.pay_again(turn);
        }
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        let Message::Reply { request, reply } = message else { return };
        if !self.awaits(request) {
            return;
        }
        self.awaited.retain(|number| *number != request.number);
        // Of two clicks the other may still succeed.
        if self.awaited.is_empty() || matches!(reply, Reply::Paid(_)) {
            self.awaited.clear();
            turn.cancel(Timer::Timeout);
            self.answered(*reply, turn);
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Client>) {
        match timer {
            Timer::Timeout => self.timed_out(turn),
            Timer::BackOff => self.pay_again(turn),
        }
    }

    fn face(&self, _disk: &Diskless) -> Face {
        match self.belief {
            Belief::Waiting => Face::new("Waiting", "等待结果", Mood::Waiting),
            Belief::Paid => Face::new("Paid", "支付成功", Mood::Decided(Outcome::Commit)),
            Belief::Unpaid => Face::new("Not paid", "未支付", Mood::Decided(Outcome::Abort)),
            Belief::TurnedAway | Belief::Rejected => Face::new("Rejected", "被拒绝", Mood::Decided(Outcome::Abort)),
            Belief::Unknown => Face::new("Unknown", "结果未知", Mood::Idle),
        }
    }
}
