//! The ABD register (Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995). Reads and
//! writes both query a majority for the latest value, then write to a majority.

use super::{INITIAL, Message, NoTimer, Registers, Servers, constants, status};
use crate::{ReferenceModel, searched};
use faultline_sim::payload::{Named, Subject};
use faultline_sim::role::{Diskless, Role, Turn};
use faultline_sim::show::NodeStatus;
use faultline_sim::trace::NodeId;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

pub static MODEL: ReferenceModel = ReferenceModel {
    id: "stateright-abd",
    names: &["linearizable-register", "abd"],
    title: "the replicated register of Attiya, Bar-Noy and Dolev",
    source: "Stateright 0.31, examples/linearizable-register.rs",
    constants: &constants(2, 5),
    by_symmetry: None,
    search: |values, options, watch| {
        Ok(searched(&Registers::new::<Replica, Internal>(values[0], values[1]), options, watch))
    },
};

/// A logical timestamp and its writer, which order values.
type Timestamp = (u32, u8);

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
enum Internal {
    Query(u32),
    AckQuery(u32, Timestamp, char),
    Record(u32, Timestamp, char),
    AckRecord(u32),
}

impl Named for Internal {
    fn kind(&self) -> &'static str {
        match self {
            Internal::Query(..) => "query",
            Internal::AckQuery(..) => "ack-query",
            Internal::Record(..) => "record",
            Internal::AckRecord(..) => "ack-record",
        }
    }

    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

/// The request in progress. A server handles one at a time.
#[derive(Clone, Serialize)]
enum Phase {
    /// The query phase. `write` is `None` for a read.
    Asking { request: u32, client: u8, write: Option<char>, responses: BTreeMap<u8, (Timestamp, char)> },
    /// The write phase. `read` is the value that a read will return.
    Telling { request: u32, client: u8, read: Option<char>, told: BTreeSet<u8> },
}

#[derive(Clone, Serialize)]
struct Replica {
    stamp: Timestamp,
    value: char,
    phase: Option<Phase>,
    servers: u8,
}

impl Replica {
    fn broadcast(&self, message: Internal, turn: &mut Turn<Self>) {
        let me = turn.me().0;
        for peer in (0..self.servers).filter(|peer| *peer != me) {
            turn.send(NodeId(peer), Message::Internal(message.clone()));
        }
    }

    fn begin(&mut self, from: NodeId, request: u32, write: Option<char>, turn: &mut Turn<Self>) {
        if self.phase.is_none() {
            self.broadcast(Internal::Query(request), turn);
            let responses = BTreeMap::from([(turn.me().0, (self.stamp, self.value))]);
            self.phase = Some(Phase::Asking { request, client: from.0, write, responses });
        }
    }

    fn store_if_newer(&mut self, stamp: Timestamp, value: char) {
        if stamp > self.stamp {
            self.stamp = stamp;
            self.value = value;
        }
    }

    fn on_query_ack(&mut self, from: NodeId, request_id: u32, stamp: Timestamp, value: char, turn: &mut Turn<Self>) {
        let majority = Servers { count: self.servers }.majority();
        let Some(Phase::Asking { request, client, write, responses }) = &mut self.phase else { return };
        if *request != request_id {
            return;
        }
        responses.insert(from.0, (stamp, value));
        if responses.len() != majority {
            return;
        }
        let (latest, held) = responses.values().copied().max_by_key(|(stamp, _)| *stamp).unwrap_or((stamp, value));
        let me = turn.me().0;
        let request = *request;
        let client = *client;
        let write = *write;
        let (stamp, value) = write.map_or((latest, held), |value| ((latest.0 + 1, me), value));
        self.broadcast(Internal::Record(request, stamp, value), turn);
        self.store_if_newer(stamp, value);
        let read = if write.is_none() { Some(held) } else { None };
        self.phase = Some(Phase::Telling { request, client, read, told: BTreeSet::from([me]) });
    }

    fn on_record_ack(&mut self, from: NodeId, request_id: u32, turn: &mut Turn<Self>) {
        let majority = Servers { count: self.servers }.majority();
        let Some(Phase::Telling { request, client, read, told }) = &mut self.phase else { return };
        if *request == request_id && told.insert(from.0) && told.len() == majority {
            let response = read.map_or(Message::PutOk(request_id), |value| Message::GetOk(request_id, value));
            turn.send(NodeId(*client), response);
            self.phase = None;
        }
    }
}

impl Role for Replica {
    type Message = Message<Internal>;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Servers;

    fn start(setup: &Servers, turn: &mut Turn<Self>) -> Self {
        Replica { stamp: (0, turn.me().0), value: INITIAL, phase: None, servers: setup.count }
    }

    fn receive(&mut self, from: NodeId, message: &Message<Internal>, turn: &mut Turn<Self>) {
        match *message {
            Message::Put(request, value) => self.begin(from, request, Some(value), turn),
            Message::Get(request) => self.begin(from, request, None, turn),
            Message::Internal(Internal::Query(request)) => {
                turn.send(from, Message::Internal(Internal::AckQuery(request, self.stamp, self.value)));
            }
            Message::Internal(Internal::AckQuery(request, stamp, value)) => {
                self.on_query_ack(from, request, stamp, value, turn);
            }
            Message::Internal(Internal::Record(request, stamp, value)) => {
                turn.send(from, Message::Internal(Internal::AckRecord(request)));
                self.store_if_newer(stamp, value);
            }
            Message::Internal(Internal::AckRecord(request)) => self.on_record_ack(from, request, turn),
            Message::PutOk(_) | Message::GetOk(..) => {}
        }
    }

    fn fire(&mut self, timer: &NoTimer, _turn: &mut Turn<Self>) {
        match *timer {}
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        status()
    }
}
