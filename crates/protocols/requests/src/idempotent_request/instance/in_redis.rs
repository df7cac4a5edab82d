//! The steps that an instance runs against Redis. None of them shares a transaction with the charge.

use super::super::message::{Message, Reply};
use super::super::redis_value::RedisValue;
use super::super::settings::Mistake;
use super::super::strategy::Step;
use super::super::tables::State;
use super::{Handler, Instance};
use faultline_components::Word;
use faultline_components::redis::script::Script;
use faultline_components::redis::{self, Command, message::Message as Redis};
use faultline_protocol::prelude::*;

impl Handler {
    fn redis_key(&self) -> Word {
        self.row.key.to_string().into()
    }

    fn redis_claim(&self, instance: NodeId) -> Word {
        RedisValue::InProgress { amount: self.request.amount, instance, handler: self.number }.encode()
    }
}

/// The argument of `PX`.
fn milliseconds(ttl: Span) -> i64 {
    ttl.as_micros().div_ceil(1_000) as i64
}

impl Instance {
    /// For `keys-in=redis`: a bare marker, with no in-progress state, response or TTL.
    pub(super) fn insert_in_redis(&mut self, handler: Handler, turn: &mut Turn<Instance>) {
        let set = Command::Set { key: handler.redis_key(), value: "paid".into(), only_new: true, expires_ms: None };
        self.call_redis(Step::Insert, set, handler, turn);
    }

    pub(super) fn claim_in_redis(&mut self, mut handler: Handler, turn: &mut Turn<Instance>) {
        let lease = self.settings.lease;
        handler.row.state = State::Claimed { until: turn.wall().after(lease) };
        let key = handler.redis_key();
        let value = handler.redis_claim(turn.me());
        let set = Command::Set { key, value, only_new: true, expires_ms: Some(milliseconds(lease)) };
        self.call_redis(Step::ClaimInRedis, set, handler, turn);
    }

    pub(super) fn read_from_redis(&mut self, handler: Handler, turn: &mut Turn<Instance>) {
        self.call_redis(Step::ReadFromRedis, Command::Get { key: handler.redis_key() }, handler, turn);
    }

    pub(super) fn store_in_redis(&mut self, mut handler: Handler, turn: &mut Turn<Instance>) {
        handler.row.state = State::Done(handler.reply);
        let amount = handler.request.amount;
        let value = match handler.reply {
            Reply::Paid(receipt) => RedisValue::Paid { amount, receipt },
            _ => RedisValue::Failed { amount },
        };
        let expires_ms = Some(milliseconds(self.settings.retention()));
        let set = Command::Set { key: handler.redis_key(), value: value.encode(), only_new: false, expires_ms };
        self.call_redis(Step::StoreInRedis, set, handler, turn);
    }

    pub(super) fn release_in_redis(&mut self, mut handler: Handler, turn: &mut Turn<Instance>) {
        handler.row.state = State::Released;
        let key = handler.redis_key();
        let delete = match self.settings.mistake {
            Mistake::ReleaseAny => Command::Del { key },
            _ => Command::Eval(Script::DeleteIfMine { key, token: handler.redis_claim(turn.me()) }),
        };
        self.call_redis(Step::ReleaseInRedis, delete, handler, turn);
    }

    fn call_redis(&mut self, step: Step, command: Command, handler: Handler, turn: &mut Turn<Instance>) {
        let message = Message::Redis(Redis::Request { number: handler.number, command });
        self.call(self.redis_master, message, Handler { redis_step: Some(step), ..handler }, turn);
    }

    pub(super) fn on_redis_response(
        &mut self,
        from: NodeId,
        handler: Handler,
        reply: &redis::Reply,
        turn: &mut Turn<Instance>,
    ) {
        use redis::Reply::{Failed, Integer, Nil, Ok, Text};
        match (handler.redis_step, reply) {
            (Some(Step::Insert | Step::ClaimInRedis | Step::StoreInRedis), Ok)
            | (Some(Step::ReleaseInRedis), Integer(_)) => self.advance(handler, turn),
            (Some(Step::Insert), Nil) => handler.respond(Reply::Duplicate, turn),
            (Some(Step::ClaimInRedis), Nil) => self.execute(Step::ReadFromRedis, handler, turn),
            // The key expired or was deleted between the two commands.
            (Some(Step::ReadFromRedis), Nil) => self.execute(Step::ClaimInRedis, handler, turn),
            (Some(Step::ReadFromRedis), Text(text)) => {
                let replay = |value: RedisValue| self.replay(handler.request, value.amount(), value.response());
                handler.respond(RedisValue::decode(text).map_or(Reply::Failed, replay), turn);
            }
            (_, Failed(_)) => handler.respond(Reply::Failed, turn),
            // A duplicate of the response to an earlier command: keep waiting.
            _ => {
                self.waiting.insert(handler.number, (from, handler));
            }
        }
    }
}
