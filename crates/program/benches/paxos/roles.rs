//! `paxos.py` as Rust roles: two proposers with two rounds each, and three acceptors with a quorum of two.

use faultline_check::{MonitorOutput, Property, View, always, watching};
use faultline_sim::payload::{Named, Subject};
use faultline_sim::random::Distribution;
use faultline_sim::role::{Durable, Role, Turn};
use faultline_sim::show::{NodeStatus, StatusKind};
use faultline_sim::time::Span;
use faultline_sim::topology::{Position, Topology, node};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use serde::Serialize;

const ACCEPTORS: [NodeId; 3] = [NodeId(2), NodeId(3), NodeId(4)];
const QUORUM: usize = 2;
const ROUNDS: u8 = 2;
const UP: NodeStatus = NodeStatus::new("Up", "运行中", StatusKind::Idle);

/// A ballot and a value; zeros for none.
type Proposal = (u8, u8);

#[derive(Clone, Debug, Serialize)]
enum Message {
    Prepare(u8),
    Accept(Proposal),
    /// The ballot, whether it answers an `Accept`, and the accepted proposal unless it refuses.
    Reply(u8, bool, Option<Proposal>),
}

#[derive(Clone, Debug, Serialize)]
struct Timeout;

/// All durable fields. A record replaces them.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
struct Fields {
    /// The promise of an acceptor, or the round of a proposer.
    ballot: u8,
    /// The accepted proposal, or the chosen one.
    proposal: Proposal,
}

macro_rules! named {
    ($type:ty, $kind:expr) => {
        impl Named for $type {
            fn kind(&self) -> &'static str {
                $kind(self)
            }

            fn subject(&self) -> Subject {
                Subject::NONE
            }
        }
    };
}

named!(Timeout, |_| "timeout");
named!(Fields, |_| "fields");
named!(Message, |message: &Message| match message {
    Message::Prepare(_) => "prepare",
    Message::Accept(_) => "accept",
    Message::Reply(_, false, _) => "prepare-reply",
    Message::Reply(_, true, _) => "accept-reply",
});

impl Durable for Fields {
    type Record = Fields;

    fn apply(&mut self, record: &Fields) {
        self.clone_from(record);
    }
}

#[derive(Clone, Serialize)]
struct Acceptor(Fields);

impl Role for Acceptor {
    type Message = Message;
    type Timer = Timeout;
    type Durable = Fields;
    type Setup = ();

    fn start(_: &(), turn: &mut Turn<Self>) -> Self {
        Acceptor(turn.disk().clone())
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let before = self.0.clone();
        let reply = match *message {
            Message::Prepare(ballot) => {
                self.0.ballot = ballot.max(before.ballot);
                Message::Reply(ballot, false, (ballot > before.ballot).then_some(before.proposal))
            }
            Message::Accept(proposal @ (ballot, _)) if ballot >= before.ballot => {
                self.0 = Fields { ballot, proposal };
                Message::Reply(ballot, true, Some(proposal))
            }
            Message::Accept((ballot, _)) => Message::Reply(ballot, true, None),
            Message::Reply(..) => return,
        };
        if self.0 != before {
            turn.write(self.0.clone());
        }
        if self.0 != *turn.disk() {
            turn.fsync();
        }
        turn.send(from, reply);
    }

    fn status(&self, _: &Fields) -> NodeStatus {
        UP
    }
}

#[derive(Clone, Serialize)]
struct Proposer {
    fields: Fields,
    /// The ballot that awaits replies, and whether it is in its second phase.
    awaited: Option<(u8, bool)>,
    replies: Vec<(NodeId, Option<Proposal>)>,
}

impl Proposer {
    fn next_round(&mut self, turn: &mut Turn<Self>) {
        self.awaited = None;
        self.replies = Vec::new();
        if self.fields.ballot == ROUNDS {
            return turn.cancel(Timeout);
        }
        self.fields.ballot += 1;
        let ballot = 10 * self.fields.ballot + turn.me().0 + 1;
        self.awaited = Some((ballot, false));
        turn.set(Timeout, Span::seconds(1));
        turn.write(self.fields.clone());
        turn.fsync();
        for acceptor in ACCEPTORS {
            turn.send(acceptor, Message::Prepare(ballot));
        }
    }
}

impl Role for Proposer {
    type Message = Message;
    type Timer = Timeout;
    type Durable = Fields;
    type Setup = ();

    fn start(_: &(), turn: &mut Turn<Self>) -> Self {
        let mut proposer = Proposer { fields: turn.disk().clone(), awaited: None, replies: Vec::new() };
        proposer.next_round(turn);
        proposer
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let Message::Reply(ballot, is_second, reply) = *message else { return };
        if self.awaited != Some((ballot, is_second)) {
            return;
        }
        self.replies.push((from, reply));
        if self.replies.len() < QUORUM {
            return;
        }
        let granted: Option<Vec<Proposal>> = self.replies.drain(..).map(|(_, reply)| reply).collect();
        match granted.and_then(|proposals| proposals.into_iter().max()) {
            None => self.next_round(turn),
            Some(proposal) if is_second => {
                self.fields.proposal = (0, proposal.1);
                self.awaited = None;
                turn.cancel(Timeout);
                turn.write(self.fields.clone());
                turn.fsync();
            }
            Some((_, value)) => {
                let value = if value == 0 { turn.me().0 + 1 } else { value };
                self.awaited = Some((ballot, true));
                for acceptor in ACCEPTORS {
                    turn.send(acceptor, Message::Accept((ballot, value)));
                }
                turn.set(Timeout, Span::seconds(1));
            }
        }
    }

    fn fire(&mut self, _: &Timeout, turn: &mut Turn<Self>) {
        self.next_round(turn);
    }

    fn status(&self, _: &Fields) -> NodeStatus {
        UP
    }
}

pub static ONE_VALUE: Property = always("one-value", "At most one value is chosen", "至多选定一个值").watched(|| {
    watching((), |(), view: &View| {
        let chosen = [0, 1].map(|node| view.node::<Proposer>(NodeId(node)).map_or(0, |(_, disk)| disk.proposal.1));
        match chosen {
            [one, other] if one != 0 && other != 0 && one != other => {
                MonitorOutput::Broken(Text::new("two values", "两个值"))
            }
            _ => MonitorOutput::Unchanged,
        }
    })
});

pub fn topology() -> Topology {
    let millisecond = Span::millis(1);
    let position = Position::Decider;
    let delay = Distribution::Fixed(millisecond);
    let proposers = ["p1", "p2"].map(|name| node::<Proposer>(name, Text::same(name), position, delay, &()));
    let acceptors = ["a1", "a2", "a3"].map(|name| node::<Acceptor>(name, Text::same(name), position, delay, &()));
    Topology::of(proposers.into_iter().chain(acceptors).collect(), delay, millisecond)
}
