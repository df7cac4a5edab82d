//! An application instance, which routes sequential requests by its own routing table.

use super::message::{Message, Reply, Request, Timer, Verb};
use super::operations::{LOOK_UP, READ, UPDATE};
use super::placement::{Epoch, Layout};
use super::settings::{Strategy, Work};
use super::store::{Key, RowChange};
use crate::numbering::skipped_numbers;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::sync::Arc;

/// The second instance's start delay.
const STAGGER: Span = Span::millis(1);
/// The think time of the steady workload; two instances make about 200 requests per second.
const STEADY_GAP: Span = Span::millis(7);
/// The delay between the last write and the read that checks it.
const READ_AFTER: Span = Span::millis(500);

#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    layout: Arc<Layout>,
    place: u8,
    epoch: Epoch,
    /// Redis: slot owners learned from redirects.
    slots: SortedMap<u16, u8>,
    /// The number of completed requests, plus the numbers skipped after a restart in a sandbox.
    done: u32,
    /// The request in flight, and its shard.
    pub pending: Option<(NodeId, Request)>,
    /// These three are for the state card only.
    #[serde(skip)]
    pub(super) last_write: Option<RowChange>,
    #[serde(skip)]
    pub(super) last_read: Option<RowChange>,
    #[serde(skip)]
    pub(super) redirects: u32,
}

impl Client {
    pub(super) fn epoch(&self) -> Epoch {
        self.epoch
    }

    fn remember(&mut self, Request { key, verb, .. }: Request, reply: Reply) {
        match (verb, reply) {
            (_, Reply::Moved { .. } | Reply::Ask(_)) => self.redirects += 1,
            (_, Reply::Row(row)) => self.last_read = Some(RowChange { key, row: Some(row) }),
            (Verb::Read, _) => self.last_read = Some(RowChange { key, row: None }),
            (_, Reply::Written(row)) => {
                self.last_write = Some(RowChange { key, row });
                self.last_read = None;
            }
            (_, Reply::ZeroRows) => {}
        }
    }

    /// An update with a value that no other request has.
    fn update(&self) -> Verb {
        Verb::Update(2 * self.done + u32::from(self.place) + 1)
    }

    /// The next request, and its delay after the previous one.
    fn next(&self, turn: &Turn<Client>) -> Option<(Span, Key, Verb)> {
        let settings = &self.layout.settings;
        let update = self.update();
        let moving = |nth| self.layout.keys().filter(|key| self.layout.moves(*key)).nth(nth).unwrap_or(nth as Key + 1);
        Some(match (settings.work, self.place, self.done) {
            _ if settings.is_sandbox => return None,
            (Work::Steady, _, done) if done < settings.requests => {
                let draw = |purpose, choices: u32| {
                    (turn.draw(purpose, &[self.place.into(), done.into()]) % u64::from(choices)) as u32
                };
                let verb = match draw("verb", 100) {
                    0..5 => Verb::Delete,
                    5..30 => Verb::Read,
                    _ => update,
                };
                (STEADY_GAP, 1 + draw("row", settings.rows), verb)
            }
            (Work::Steady, ..) => return None,
            (Work::Delete, _, 0) => (Span::ZERO, moving(0), Verb::Delete),
            (_, _, 0) => (Span::ZERO, moving(0), update),
            (Work::Twice, _, 1) => (Span::millis(20), moving(0), update),
            (Work::Mixed, 0, 1) => (Span::millis(1), moving(1), Verb::Delete),
            (Work::Twice, _, 2) | (Work::Update | Work::Delete | Work::TwoEdits, 0, 1) => {
                (READ_AFTER, moving(0), Verb::Read)
            }
            _ => return None,
        })
    }

    fn owner(&self, key: Key) -> u8 {
        let cached = if self.slots.is_empty() { None } else { self.slots.get(&self.layout.slot(key)) };
        cached.copied().unwrap_or_else(|| self.layout.owner(self.epoch, key))
    }

    fn begin(&mut self, key: Key, verb: Verb, turn: &mut Turn<Client>) {
        self.send(self.owner(key), Request { key, verb, number: self.done, epoch: self.epoch, is_asking: false }, turn);
        if verb.is_first_write() {
            turn.set(Timer::Limit, self.layout.settings.limit);
        }
    }

    fn send(&mut self, index: u8, request: Request, turn: &mut Turn<Client>) {
        let shard = self.layout.settings.shard(index);
        let request = Request { epoch: self.epoch, ..request };
        self.pending = Some((shard, request));
        turn.send_connected(shard, Message::Request(request));
    }

    fn on_reply(&mut self, request: Request, reply: Reply, turn: &mut Turn<Client>) {
        let settings = self.layout.settings;
        let key = request.key;
        let needs_second_write = settings.strategy.writes_twice() && request.epoch == 0 && self.layout.moves(key);
        match reply {
            Reply::Moved { owner, epoch } => {
                if settings.strategy == Strategy::Slots {
                    self.slots.insert(self.layout.slot(key), owner);
                } else {
                    self.epoch = self.epoch.max(epoch);
                }
                self.send(self.owner(key), Request { is_asking: false, ..request }, turn);
            }
            Reply::Ask(target) => {
                if settings.remembers_ask {
                    self.slots.insert(self.layout.slot(key), target);
                }
                self.send(target, Request { is_asking: true, ..request }, turn);
            }
            Reply::Written(row) if request.verb.is_first_write() && needs_second_write => {
                turn.cancel(Timer::Limit);
                self.send(self.layout.owner(1, key), Request { verb: Verb::SecondWrite(row), ..request }, turn);
            }
            Reply::Written(_) | Reply::Row(_) | Reply::ZeroRows => self.finish(request, turn),
        }
    }

    fn finish(&mut self, request: Request, turn: &mut Turn<Client>) {
        if request.verb.is_first_write() {
            turn.cancel(Timer::Limit);
        }
        self.pending = None;
        self.done += 1;
        if let Some((after, ..)) = self.next(turn) {
            turn.set(Timer::Next, after);
        }
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = (Arc<Layout>, u8);

    fn start((layout, index): &Self::Setup, turn: &mut Turn<Client>) -> Client {
        let settings = &layout.settings;
        if !settings.is_sandbox {
            turn.set(Timer::Next, settings.begins + STAGGER.times((*index).into()));
        }

        Client {
            layout: layout.clone(),
            place: *index,
            epoch: 0,
            slots: SortedMap::new(),
            done: if settings.is_sandbox { skipped_numbers(turn.now(), settings.latency) } else { 0 },
            pending: None,
            last_write: None,
            last_read: None,
            redirects: 0,
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        match *message {
            Message::Table(epoch) => self.epoch = self.epoch.max(epoch),
            Message::Reply { request, reply } if self.pending == Some((from, request)) => {
                self.remember(request, reply);
                self.on_reply(request, reply, turn);
            }
            _ => {}
        }
    }

    /// The client keeps waiting past the limit, so that the full wait is measured.
    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Client>) {
        let (Timer::Next, Some((_, key, verb))) = (timer, self.next(turn)) else { return };
        self.begin(key, verb, turn);
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Client>) -> bool {
        if !self.layout.settings.is_sandbox || self.pending.is_some() {
            return false;
        }

        match (key, arguments) {
            (UPDATE, _) => self.begin(self.layout.first_moving(), self.update(), turn),
            (READ, _) => self.begin(self.layout.first_moving(), Verb::Read, turn),
            (LOOK_UP, [row]) if self.layout.keys().contains(row) => self.begin(*row, Verb::Read, turn),
            _ => return false,
        }
        true
    }

    /// The request fails and is not retried.
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Client>) {
        if let Some((_, request)) = self.pending.filter(|(shard, _)| *shard == peer) {
            self.finish(request, turn);
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.pending.is_some() {
            NodeStatus::new("Waiting", "等待响应", StatusKind::Waiting)
        } else {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        }
    }
}
