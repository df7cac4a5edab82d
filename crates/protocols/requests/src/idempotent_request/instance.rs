//! A stateless instance of the payment service. One handler per request executes the strategy's steps.

mod in_redis;

use super::message::{Call, Message, Receipt, Reply, Request, Verb};
use super::settings::{Errors, Mistake, Settings};
use super::strategy::Step;
use super::tables::{Key, Payment, Row, State};
use faultline_components::NoTimer;
use faultline_components::redis::message::Message as Redis;
use faultline_components::store::{self, Query, Response, Write};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The custom fault after which the next step throws an exception.
pub const THROW: &str = "throw";
/// The custom fault that runs the job which finishes abandoned payments.
pub const SWEEP: &str = "sweep";

/// More keys than a client ever uses, so the keys of two customers never collide at the provider.
const KEYS_PER_CUSTOMER: u32 = 100;

#[derive(Clone, Serialize)]
pub struct Instance {
    #[serde(skip)]
    settings: Settings,
    /// Blocked handlers by number, each with the peer it is waiting for.
    waiting: SortedMap<u32, (NodeId, Handler)>,
    /// The number of handlers created so far.
    handlers: u32,
    /// The map of [`Strategy::Memory`](super::way::Strategy::Memory).
    memory: SortedMap<Key, Payment>,
    redis_master: NodeId,
    throws: bool,
}

/// The thread that serves one request.
#[derive(Clone, Copy, Serialize)]
struct Handler {
    number: u32,
    /// None for the sweeper.
    client: Option<NodeId>,
    request: Request,
    /// The key's row as this handler last wrote or read it; version 0 before that.
    row: Payment,
    /// The remaining steps.
    rest: &'static [Step],
    /// The response to send after the last step.
    reply: Reply,
    /// Its latest Redis command. Unlike the database's, a response from Redis doesn't name the step.
    redis_step: Option<Step>,
}

impl Handler {
    /// The next version of its row.
    fn write(&mut self, state: State) -> Row {
        self.row = Payment { version: self.row.version + 1, state, ..self.row };
        Row::Payment(self.row)
    }

    fn respond(self, reply: Reply, turn: &mut Turn<Instance>) {
        if let Some(client) = self.client {
            turn.send(client, Message::Reply { request: self.request, reply });
        }
    }
}

fn receipt(Request { number, customer, amount, .. }: Request) -> Receipt {
    Receipt { number, customer, amount }
}

impl Instance {
    pub fn memory(&self) -> impl Iterator<Item = &Payment> {
        self.memory.values()
    }

    /// The idempotency key of the oldest request that it is handling.
    pub(super) fn handled_key(&self) -> Option<u32> {
        self.waiting.values().find_map(|(_, handler)| handler.request.key)
    }

    /// Whether its next step throws an exception.
    pub fn throws(&self) -> bool {
        self.throws
    }

    fn on_request(&mut self, client: NodeId, request: Request, turn: &mut Turn<Instance>) {
        let Some(key) = request.key.filter(|_| request.amount > 0) else {
            return turn.send(client, Message::Reply { request, reply: Reply::Invalid });
        };
        let customer = (self.settings.mistake != Mistake::SharedKeys).then_some(request.customer);
        let handler = self.handler(Some(client), request, Key::Payment { customer, key });
        self.advance(handler, turn);
    }

    fn handler(&mut self, client: Option<NodeId>, request: Request, key: Key) -> Handler {
        let (rest, reply): (&[Step], _) = match request.verb {
            Verb::Pay => (self.settings.strategy.steps(), Reply::Paid(receipt(request))),
            Verb::Query => (&[Step::Look], Reply::NotFound),
            // The unique key decides between this row and that of a payment which is still in flight.
            Verb::Close => (&[Step::Insert], Reply::Closed),
        };
        self.handlers += 1;
        let row = Payment { key, first: request, version: 0, state: State::Released };
        Handler { number: self.handlers, client, request, row, rest, reply, redis_step: None }
    }

    fn advance(&mut self, handler: Handler, turn: &mut Turn<Instance>) {
        if std::mem::take(&mut self.throws) {
            return self.on_exception(handler, turn);
        }
        match handler.rest {
            [step, rest @ ..] => self.execute(*step, Handler { rest, ..handler }, turn),
            [] => handler.respond(handler.reply, turn),
        }
    }

    fn execute(&mut self, step: Step, mut handler: Handler, turn: &mut Turn<Instance>) {
        let call = Call { request: handler.request.number, handler: handler.number, step };
        let version = handler.row.version;
        let done = State::Done(handler.reply);
        let claimed = State::Claimed { until: turn.wall().after(self.settings.lease) };
        let token = Key::Token { customer: handler.request.customer };
        let charge = Write::Insert(Row::Charge(receipt(handler.request)));
        let single_write = |write| Query::Transact(vec![write]);
        let query = match step {
            Step::Recall => return self.recall(handler, turn),
            Step::Remember => return self.remember(handler, turn),
            Step::CallProvider => return self.call_provider(call, handler, turn),
            Step::Insert if self.settings.in_redis => return self.insert_in_redis(handler, turn),
            Step::ClaimInRedis => return self.claim_in_redis(handler, turn),
            Step::ReadFromRedis => return self.read_from_redis(handler, turn),
            Step::StoreInRedis => return self.store_in_redis(handler, turn),
            Step::ReleaseInRedis => return self.release_in_redis(handler, turn),
            Step::Look => Query::Get(handler.row.key),
            Step::CheckToken => Query::Get(token),
            Step::Scan => Query::Scan,
            Step::DeleteToken => single_write(Write::Delete(token)),
            Step::Charge => single_write(charge),
            Step::Record => single_write(Write::Put(handler.write(done))),
            Step::Insert => single_write(Write::Insert(handler.write(done))),
            Step::InsertAndCharge => Query::Transact(vec![Write::Insert(handler.write(done)), charge]),
            Step::Claim => single_write(Write::Insert(handler.write(claimed))),
            Step::TakeOver => single_write(Write::Update(handler.write(claimed), version)),
            Step::Finish => single_write(Write::Update(handler.write(done), version)),
            Step::FinishAndCharge => Query::Transact(vec![Write::Update(handler.write(done), version), charge]),
            Step::Release if self.settings.mistake == Mistake::ReleaseAny => {
                single_write(Write::Put(handler.write(State::Released)))
            }
            Step::Release => single_write(Write::Update(handler.write(State::Released), version)),
        };
        self.call(self.settings.store(), Message::Store(store::Message::Request { call, query }), handler, turn);
    }

    fn call(&mut self, peer: NodeId, message: Message, handler: Handler, turn: &mut Turn<Instance>) {
        self.waiting.insert(handler.number, (peer, handler));
        turn.send_connected(peer, message);
    }

    /// The handler waiting for this response, if any.
    fn resume(&mut self, number: u32, peer: NodeId) -> Option<Handler> {
        self.waiting.get(&number).filter(|(awaited, _)| *awaited == peer)?;
        self.waiting.remove(&number).map(|(_, handler)| handler)
    }

    fn recall(&mut self, handler: Handler, turn: &mut Turn<Instance>) {
        let key = handler.row.key;
        let running = self.waiting.values().map(|(_, other)| &other.row).find(|row| row.key == key);
        match self.memory.get(&key).or(running) {
            Some(row) => self.on_duplicate(Step::Recall, handler, *row, turn),
            None => self.advance(handler, turn),
        }
    }

    fn remember(&mut self, handler: Handler, turn: &mut Turn<Instance>) {
        self.memory.insert(handler.row.key, Payment { state: State::Done(handler.reply), ..handler.row });
        self.advance(handler, turn);
    }

    fn call_provider(&mut self, call: Call, handler: Handler, turn: &mut Turn<Instance>) {
        let key = match handler.row.key {
            // Redis can lose its record, so the provider's key must follow from the request alone.
            Key::Payment { customer, key } if self.settings.strategy.claims_in_redis() => {
                u32::from(customer.unwrap_or(0)) * KEYS_PER_CUSTOMER + key
            }
            _ => handler.row.first.number,
        };
        let collect = Message::Collect { call, key, receipt: receipt(handler.request) };
        self.call(self.settings.provider(), collect, handler, turn);
    }

    fn on_store_response(&mut self, step: Step, handler: Handler, response: &Response<Row>, turn: &mut Turn<Instance>) {
        match (step, response) {
            (_, Response::Found(Row::Payment(row)) | Response::RolledBack(Some(Row::Payment(row)))) => {
                self.on_duplicate(step, handler, *row, turn)
            }
            // Too late to reject: the charge is committed.
            (Step::DeleteToken, _) if handler.rest.is_empty() => self.advance(handler, turn),
            (Step::CheckToken, Response::Missing) | (Step::DeleteToken, Response::RolledBack(_)) => {
                handler.respond(Reply::Duplicate, turn)
            }
            // The row was pruned meanwhile.
            (_, Response::RolledBack(_)) => handler.respond(Reply::Failed, turn),
            _ => self.advance(handler, turn),
        }
    }

    /// Another request with this key has written the row.
    fn on_duplicate(&mut self, step: Step, handler: Handler, mut row: Payment, turn: &mut Turn<Instance>) {
        if step == Step::Claim && row.state == State::Released && self.settings.errors == Errors::Forgotten {
            row.first = handler.request;
        }
        let response = if let State::Done(reply) = row.state { Some(reply) } else { None };
        match self.replay(handler.request, row.first.amount, response) {
            Reply::InProgress if step == Step::Claim && row.is_abandoned(turn.wall()) => {
                self.execute(Step::TakeOver, Handler { row, ..handler }, turn)
            }
            reply => handler.respond(reply, turn),
        }
    }

    /// The response to a retry, given the first request's amount and its stored response, if it has finished.
    fn replay(&self, retry: Request, amount: u32, response: Option<Reply>) -> Reply {
        let mistake = self.settings.mistake;
        match response {
            _ if amount != retry.amount && mistake != Mistake::NoFingerprint => Reply::Mismatch,
            Some(_) if mistake == Mistake::NoReply => Reply::Duplicate,
            Some(reply) => reply,
            None => Reply::InProgress,
        }
    }

    /// Only the owner of a claim has anything to clean up.
    fn on_exception(&mut self, handler: Handler, turn: &mut Turn<Instance>) {
        let handler = Handler { rest: &[], reply: Reply::Failed, ..handler };
        let (finish, release) = if self.settings.strategy.claims_in_redis() {
            (Step::StoreInRedis, Step::ReleaseInRedis)
        } else {
            (Step::Finish, Step::Release)
        };
        match (handler.row.state, self.settings.errors) {
            (State::Claimed { .. }, Errors::Stored) => self.execute(finish, handler, turn),
            (State::Claimed { .. }, _) => self.execute(release, handler, turn),
            _ => handler.respond(Reply::Failed, turn),
        }
    }

    /// The sweeper retries abandoned requests as their clients would.
    fn on_scan_result(&mut self, rows: &[Row], turn: &mut Turn<Instance>) {
        for row in rows {
            if let Row::Payment(row) = row
                && row.is_abandoned(turn.wall())
            {
                let handler = self.handler(None, row.first, row.key);
                self.advance(handler, turn);
            }
        }
    }
}

impl Role for Instance {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, _turn: &mut Turn<Instance>) -> Instance {
        Instance {
            settings: *settings,
            waiting: SortedMap::new(),
            handlers: 0,
            memory: SortedMap::new(),
            redis_master: settings.redis(),
            throws: false,
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Instance>) {
        match message {
            Message::Request(request) => self.on_request(from, *request, turn),
            Message::Store(store::Message::Response { response: Response::Rows(rows), .. }) => {
                self.on_scan_result(rows, turn)
            }
            Message::Store(store::Message::Response { call, response }) => {
                let Some(handler) = self.resume(call.handler, from) else { return };
                self.on_store_response(call.step, handler, response, turn);
            }
            Message::Collected { call, receipt } => {
                let Some(handler) = self.resume(call.handler, from) else { return };
                self.advance(Handler { reply: Reply::Paid(*receipt), ..handler }, turn);
            }
            Message::Redis(Redis::Response { number, reply }) => {
                let Some(handler) = self.resume(*number, from) else { return };
                self.on_redis_response(from, handler, reply, turn);
            }
            Message::Redis(Redis::Promoted) => self.redis_master = from,
            _ => {}
        }
    }

    /// Whether the step took effect is not known, so claims are left to expire.
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Instance>) {
        for (_, handler) in self.waiting.values().filter(|(awaited, _)| *awaited == peer) {
            handler.respond(Reply::Failed, turn);
        }
        self.waiting.retain(|_, (awaited, _)| *awaited != peer);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Instance>) -> bool {
        match key {
            THROW => !std::mem::replace(&mut self.throws, true),
            SWEEP => {
                let call = Call { request: 0, handler: 0, step: Step::Scan };
                turn.send_connected(
                    self.settings.store(),
                    Message::Store(store::Message::Request { call, query: Query::Scan }),
                );
                true
            }
            _ => false,
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.waiting.is_empty() {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        } else {
            NodeStatus::new("Working", "处理中", StatusKind::Busy)
        }
    }
}
