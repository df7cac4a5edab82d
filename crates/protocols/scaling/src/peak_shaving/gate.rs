//! The gateway: a stateless service between the buyers and the backend. Each message carries its request's ID.

use super::message::{Decision, Message, Reply, RequestId, Timer};
use super::settings::{BUYERS, FIRST_MASTER, Mistake, Settings, Strategy};
use faultline_protocol::prelude::*;

#[derive(Clone, Serialize)]
pub struct Gate {
    #[serde(skip)]
    settings: Settings,
    master: NodeId,
}

impl Gate {
    fn buy(&self, request_id: RequestId, turn: &mut Turn<Self>) {
        let settings = &self.settings;
        match settings.strategy {
            Strategy::Direct => turn.send(settings.database(), Message::Order { request_id, offset: None }),
            Strategy::Queue | Strategy::BoundedQueue => turn.send(settings.broker(), Message::Publish(request_id)),
            Strategy::InAdvance if settings.mistake == Mistake::TwoCommands => {
                turn.send(self.master, Message::Get(request_id))
            }
            Strategy::InAdvance => turn.send(self.master, Message::Take(request_id)),
        }
    }

    fn on_rejected(&self, request_id: RequestId, turn: &mut Turn<Self>) {
        if self.settings.strategy == Strategy::InAdvance {
            turn.send(self.master, Message::PutBack(request_id));
        }
        respond(request_id, Reply::Busy, turn);
    }

    fn reply_to(&self, decision: Decision) -> Reply {
        match decision {
            Decision::Ordered | Decision::Duplicate => Reply::Bought,
            Decision::NoStock if self.settings.strategy == Strategy::Direct => Reply::SoldOut,
            Decision::NoStock => Reply::Failed,
            Decision::Expired => Reply::Closed,
        }
    }
}

fn respond(request_id: RequestId, reply: Reply, turn: &mut Turn<Gate>) {
    turn.send(BUYERS, Message::Response { request_id, reply });
}

impl Role for Gate {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, _turn: &mut Turn<Self>) -> Self {
        Gate { settings: *settings, master: FIRST_MASTER }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let confirms_early = self.settings.mistake == Mistake::BoughtAtOnce;
        match *message {
            Message::Buy(request_id) => self.buy(request_id, turn),
            Message::SomeLeft(request_id) => turn.send(self.master, Message::Decrement(request_id)),
            Message::NoneLeft(request_id) => respond(request_id, Reply::SoldOut, turn),
            Message::Marked(request_id) => respond(request_id, Reply::Repeated, turn),
            Message::Taken(request_id) => turn.send(self.settings.broker(), Message::Publish(request_id)),
            Message::Queued(request_id) if confirms_early => respond(request_id, Reply::Bought, turn),
            Message::Queued(request_id) => respond(request_id, Reply::Accepted, turn),
            Message::Rejected(request_id) => self.on_rejected(request_id, turn),
            Message::Decided { request_id, decision, .. } => respond(request_id, self.reply_to(decision), turn),
            Message::NewMaster => self.master = from,
            _ => {}
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        NodeStatus::new("Serving", "服务中", StatusKind::Idle)
    }
}
