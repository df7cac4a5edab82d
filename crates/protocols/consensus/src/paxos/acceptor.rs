//! The acceptor role, which is also a learner. It persists its state before it responds: safety relies on the acceptor
//! in the intersection of two majorities remembering the first.

use super::message::Message;
use super::rules::{AcceptorState, Number, Proposal, Value};
use super::settings::{Mistake, Settings};
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;

/// A log record: the acceptor's new durable state, and the proposal number that caused it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// The acceptor persists its promise to reject lower-numbered proposals.
    #[word("promised", "承诺记录", "接受者把承诺落盘：不再接受编号更小的提案。")]
    Promised {
        number: Number,
        /// The state.
        state: AcceptorState,
    },
    /// The acceptor persists the proposal that it accepted.
    #[word("proposal", "提案记录", "接受者把接受的提案落盘。")]
    Proposal {
        number: Number,
        /// The state.
        state: AcceptorState,
    },
}

impl Durable for AcceptorState {
    type Record = Record;

    fn apply(&mut self, (Record::Promised { state, .. } | Record::Proposal { state, .. }): &Record) {
        *self = *state;
    }

    /// `garble` corrupts the value on disk.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32]) -> bool {
        let accepted = self.accepted.as_mut().filter(|_| key == "garble");
        accepted.is_some_and(|proposal| std::mem::replace(&mut proposal.value, Value::Garbled) != Value::Garbled)
    }
}

/// The acceptor's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Acceptor {
    #[serde(skip)]
    settings: Settings,
    /// The durable state, including writes that await fsync.
    state: AcceptorState,
    /// The learned value. It can be volatile, because any new round finds it again.
    learned: Option<Value>,
}

impl Acceptor {
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn state(&self) -> &AcceptorState {
        &self.state
    }

    pub fn learned(&self) -> Option<Value> {
        self.learned
    }

    fn prepare(&mut self, from: NodeId, number: Number, value: Option<Value>, turn: &mut Turn<Self>) {
        let accepted = self.state.accepted;
        match self.state.promise(number) {
            Ok(state) => {
                // Only `Mistake::PrepareWithValue` sends a value.
                let state =
                    AcceptorState { accepted: value.map(|value| Proposal { number, value }).or(accepted), ..state };
                self.persist(state, Record::Promised { number, state }, turn);
                self.respond(from, Message::Promise { number, accepted }, turn);
            }
            Err(promised) => turn.send(from, Message::Refuse { number, promised }),
        }
    }

    fn accept(&mut self, from: NodeId, proposal: Proposal, turn: &mut Turn<Self>) {
        let Proposal { number, value } = proposal;
        let state = match self.settings.mistake {
            Mistake::IgnorePromise => AcceptorState::default().accept(proposal),
            Mistake::LowPromise => {
                self.state.accept(proposal).map(|state| AcceptorState { promised: self.state.promised, ..state })
            }
            _ => self.state.accept(proposal),
        };
        match state {
            Ok(state) => {
                self.persist(state, Record::Proposal { number, state }, turn);
                self.respond(from, Message::Accepted { number, value }, turn);
            }
            Err(promised) => turn.send(from, Message::Refuse { number, promised }),
        }
    }

    fn persist(&mut self, kept: AcceptorState, record: Record, turn: &mut Turn<Self>) {
        if kept != self.state {
            self.state = kept;
            turn.write(record);
        }
    }

    /// Responds once all promises and acceptances are durable.
    fn respond(&self, to: NodeId, message: Message, turn: &mut Turn<Self>) {
        let is_on_disk = *turn.disk() == self.state;
        if !is_on_disk && !self.settings.answers_early {
            turn.fsync();
        }
        turn.send(to, message);
        if !is_on_disk && self.settings.answers_early {
            turn.fsync();
        }
    }
}

impl Role for Acceptor {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = AcceptorState;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let state = match settings.mistake {
            Mistake::Forget => AcceptorState::default(),
            _ => *turn.disk(),
        };
        Acceptor { settings: *settings, state, learned: None }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Prepare { number, value } => self.prepare(from, number, value, turn),
            Message::Accept { number, value } => self.accept(from, Proposal { number, value }, turn),
            Message::Chosen { value, .. } => self.learned = Some(value),
            Message::Promise { .. } | Message::Refuse { .. } | Message::Accepted { .. } => {}
        }
    }

    /// `garble` reloads the state from disk.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        if key == "garble" {
            self.state = *turn.disk();
        }
        false
    }

    fn status(&self, _disk: &AcceptorState) -> NodeStatus {
        let (word, kind) = match (self.learned, self.state) {
            (Some(value), _) => (say!("Learned {value}", "得知 {value}"), StatusKind::Decided(Outcome::Commit)),
            (None, AcceptorState { accepted: Some(Proposal { value, .. }), .. }) => {
                (say!("Accepted {value}", "已接受 {value}"), StatusKind::Busy)
            }
            (None, AcceptorState { promised: Some(number), .. }) => {
                (say!("Promised {number}", "承诺 {number}"), StatusKind::Busy)
            }
            (None, _) => (Text::new("Empty", "空"), StatusKind::Idle),
        };
        NodeStatus { word, kind }
    }
}
