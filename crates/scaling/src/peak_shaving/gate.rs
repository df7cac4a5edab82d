//! The gate: the service that buyers talk to. It keeps nothing about a click, which travels with its ticket.

use super::message::{Decision, Message, Reply, Ticket, Timer};
use super::settings::{BUYERS, FIRST_MASTER, Mistake, Settings, Way};
use faultline_protocol::prelude::*;

/// The gate's memory.
#[derive(Clone, Serialize)]
pub struct Gate {
    #[serde(skip)]
    settings: Settings,
    master: NodeId,
}

impl Gate {
    fn buy(&self, ticket: Ticket, turn: &mut Turn<Self>) {
        let settings = &self.settings;
        match settings.way {
            Way::Direct => turn.send(settings.database(), Message::Order { ticket, offset: None }),
            Way::Queue | Way::BoundedQueue => turn.send(settings.broker(), Message::Publish(ticket)),
            Way::InAdvance if settings.mistake == Mistake::TwoCommands => turn.send(self.master, Message::Get(ticket)),
            Way::InAdvance => turn.send(self.master, Message::Take(ticket)),
        }
    }

    fn rejected(&self, ticket: Ticket, turn: &mut Turn<Self>) {
        if self.settings.way == Way::InAdvance {
            turn.send(self.master, Message::PutBack(ticket));
        }
        answer(ticket, Reply::Busy, turn);
    }

    fn reply_to(&self, decision: Decision) -> Reply {
        match decision {
            Decision::Ordered | Decision::Duplicate => Reply::Bought,
            Decision::NoStock if self.settings.way == Way::Direct => Reply::SoldOut,
            Decision::NoStock => Reply::Failed,
            Decision::Expired => Reply::Closed,
        }
    }
}

fn answer(ticket: Ticket, reply: Reply, turn: &mut Turn<Gate>) {
    turn.send(BUYERS, Message::Answer { ticket, reply });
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
        let promises_too_much = self.settings.mistake == Mistake::BoughtAtOnce;
        match *message {
            Message::Buy(ticket) => self.buy(ticket, turn),
            Message::SomeLeft(ticket) => turn.send(self.master, Message::Decrement(ticket)),
            Message::NoneLeft(ticket) => answer(ticket, Reply::SoldOut, turn),
            Message::Marked(ticket) => answer(ticket, Reply::Repeated, turn),
            Message::Taken(ticket) => turn.send(self.settings.broker(), Message::Publish(ticket)),
            Message::Queued(ticket) if promises_too_much => answer(ticket, Reply::Bought, turn),
            Message::Queued(ticket) => answer(ticket, Reply::Accepted, turn),
            Message::Rejected(ticket) => self.rejected(ticket, turn),
            Message::Decided { ticket, decision, .. } => answer(ticket, self.reply_to(decision), turn),
            Message::NewMaster => self.master = from,
            _ => {}
        }
    }

    fn face(&self, _disk: &Diskless) -> Face {
        Face::new("Serving", "服务中", Mood::Idle)
    }
}
