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
        match settings.way {
            Strategy::Direct => turn.send(settings.database(), Message::Order { ticket: request_id, offset: None }),
            Strategy::Queue | Strategy::BoundedQueue => turn.send(settings.broker(), Message::Publish(request_id)),
            Strategy::InAdvance if settings.mistake == Mistake::TwoCommands => {
                turn.send(self.master, Message::Get(request_id))
            }
            Strategy::InAdvance => turn.send(self.master, Message::Take(request_id)),
        }
    }

    fn on_rejected(&self, request_id: RequestId, turn: &mut Turn<Self>) {
        if self.settings.way == Strategy::InAdvance {
            turn.send(self.master, Message::PutBack(request_id));
        }
        respond(request_id, Reply::Busy, turn);
    }

    fn reply_to(&self, decision: Decision) -> Reply {
        match decision {
            Decision::Ordered | Decision::Duplicate => Reply::Bought,
            Decision::NoStock if self.settings.way == Strategy::Direct => Reply::SoldOut,
            Decision::NoStock => Reply::Failed,
            Decision::Expired => Reply::Closed,
        }
    }
}

fn respond(request_id: RequestId, reply: Reply, turn: &mut Turn<Gate>) {
    turn.send(BUYERS, Message::Answer { ticket: request_id, reply });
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
            Message::Buy(ticket) => self.buy(ticket, turn),
            Message::SomeLeft(ticket) => turn.send(self.master, Message::Decrement(ticket)),
            Message::NoneLeft(ticket) => respond(ticket, Reply::SoldOut, turn),
            Message::Marked(ticket) => respond(ticket, Reply::Repeated, turn),
            Message::Taken(ticket) => turn.send(self.settings.broker(), Message::Publish(ticket)),
            Message::Queued(ticket) if confirms_early => respond(ticket, Reply::Bought, turn),
            Message::Queued(ticket) => respond(ticket, Reply::Accepted, turn),
            Message::Rejected(ticket) => self.on_rejected(ticket, turn),
            Message::Decided { ticket, decision, .. } => respond(ticket, self.reply_to(decision), turn),
            Message::NewMaster => self.master = from,
            _ => {}
        }
    }

    fn face(&self, _disk: &Diskless) -> NodeStatus {
        NodeStatus::new("Serving", "服务中", StatusKind::Idle)
    }
}
