//! The relay, which publishes outbox rows to the broker or the receiver and then marks them as sent.
//!
//! It has no durable state. Rows in flight at a crash are still pending in the outbox, so they are resent.

use super::message::{Message, RelayTimer, Table};
use super::outbox::RowId;
use super::settings::{Mistake, Relaying, SENDER_NODE, Settings, Transport};
use crate::components::database::Transaction;
use crate::components::messaging::Event;
use faultline_components::broker::{self, Body};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A relay's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Relay {
    #[serde(skip)]
    settings: Settings,
    /// Unacknowledged messages, in order. Only the first of each product is in flight, so that a retry can't be
    /// overtaken.
    in_hand: SortedMap<RowId, Event>,
    /// The last batch was full.
    may_be_more: bool,
    /// Rows being marked before they are sent (a deliberate mistake).
    marking: SortedMap<RowId, Event>,
}

impl Relay {
    /// Whether the relay holds the order's message.
    pub fn has(&self, transaction: Transaction) -> bool {
        self.orders().any(|order| order == transaction)
    }

    /// The orders whose messages are not yet handed off.
    pub fn orders(&self) -> impl Iterator<Item = Transaction> + '_ {
        self.in_hand.values().chain(self.marking.values()).map(|event| event.transaction)
    }

    /// Whether the relay holds no messages.
    pub fn is_idle(&self) -> bool {
        self.in_hand.is_empty() && self.marking.is_empty()
    }

    /// Polls the outbox unless messages are still in flight, and schedules the next poll.
    fn fetch_rows(&self, turn: &mut Turn<Self>) {
        match self.settings.relaying {
            Relaying::Polling => {
                if self.is_idle() {
                    turn.send_connected(SENDER_NODE, Message::Table(Table::Poll));
                }
                turn.set(RelayTimer::Interval, self.settings.poll_interval);
            }
            Relaying::Capture => turn.send_connected(SENDER_NODE, Message::Table(Table::Capture)),
        }
    }

    /// Sends a row and marks it after the broker's acknowledgement, or immediately with direct calls.
    fn relay_row(&mut self, row: RowId, event: Event, turn: &mut Turn<Self>) {
        let transaction = event.transaction;
        match (self.settings.transport, self.settings.mistake) {
            (_, Mistake::MarkBeforeSend) => {
                self.marking.insert(row, event);
                self.mark(row, transaction, turn);
            }
            (Transport::Direct, _) => {
                self.send(event, turn);
                self.mark(row, transaction, turn);
            }
            (Transport::Broker, _) => {
                self.in_hand.insert(row, event);
                self.send_if_first(row, turn);
            }
        }
    }

    fn send(&self, event: Event, turn: &mut Turn<Self>) {
        turn.send(self.settings.next_hop(), self.settings.forward(event));
    }

    fn first_of(&self, key: u32) -> Option<(RowId, Event)> {
        self.in_hand.iter().map(|(row, event)| (*row, *event)).find(|(_, event)| event.key() == key)
    }

    fn send_if_first(&self, row: RowId, turn: &mut Turn<Self>) {
        let Some(event) = self.in_hand.get(&row) else { return };
        if self.first_of(event.key()) == Some((row, *event)) {
            self.send(*event, turn);
            turn.set(RelayTimer::Republish(event.transaction), self.settings.publish_retry);
        }
    }

    fn row_of(&self, transaction: Transaction) -> Option<RowId> {
        self.in_hand.iter().find(|(_, event)| event.transaction == transaction).map(|(row, _)| *row)
    }

    fn mark(&self, row: RowId, transaction: Transaction, turn: &mut Turn<Self>) {
        turn.send_connected(SENDER_NODE, Message::Table(Table::MarkSent { row, transaction }));
    }

    /// Polls again immediately after a full batch.
    fn poll_if_more(&mut self, turn: &mut Turn<Self>) {
        if self.is_idle() && std::mem::take(&mut self.may_be_more) {
            self.fetch_rows(turn);
        }
    }

    /// Handles a marked row, which matters only if it was marked before sending.
    fn on_marked(&mut self, row: RowId, turn: &mut Turn<Self>) {
        if let Some(event) = self.marking.remove(&row) {
            self.send(event, turn);
            self.poll_if_more(turn);
        }
    }

    /// Handles the broker's acknowledgement: marks the row and sends the next.
    fn on_published(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        let Some((row, event)) = self.row_of(transaction).and_then(|row| Some((row, self.in_hand.remove(&row)?)))
        else {
            return;
        };
        turn.cancel(RelayTimer::Republish(transaction));
        self.mark(row, transaction, turn);
        if let Some((next, _)) = self.first_of(event.key()) {
            self.send_if_first(next, turn);
        }
        self.poll_if_more(turn);
    }
}

impl Role for Relay {
    type Message = Message;
    type Timer = RelayTimer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let relay =
            Relay { settings: *settings, in_hand: SortedMap::new(), marking: SortedMap::new(), may_be_more: false };
        relay.fetch_rows(turn);
        relay
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Table(Table::Rows { rows }) => {
                for (row, event) in rows.iter() {
                    self.relay_row(*row, *event, turn);
                }
                let is_full = rows.len() as u32 >= self.settings.batch;
                self.may_be_more = is_full && self.settings.relaying == Relaying::Polling;
                self.poll_if_more(turn);
            }
            Message::Table(Table::Marked { row, .. }) => self.on_marked(*row, turn),
            Message::Broker(broker::message::Message::Published { subject }) => {
                self.on_published(Transaction(subject.0), turn);
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &RelayTimer, turn: &mut Turn<Self>) {
        match *timer {
            RelayTimer::Interval => self.fetch_rows(turn),
            RelayTimer::Republish(transaction) => {
                if let Some(row) = self.row_of(transaction) {
                    self.send_if_first(row, turn);
                }
            }
        }
    }

    /// A CDC relay must reconnect; a polling relay does so on its next poll.
    fn disconnected(&mut self, _peer: NodeId, turn: &mut Turn<Self>) {
        turn.set(RelayTimer::Interval, self.settings.poll_interval);
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.is_idle() {
            NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle }
        } else {
            NodeStatus { word: Text::new("sending", "发送中"), kind: StatusKind::Busy }
        }
    }
}
