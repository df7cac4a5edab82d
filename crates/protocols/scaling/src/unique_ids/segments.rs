//! Leaf's segments: a generator serves one from memory, and fetches the next once more than a tenth is used.

use super::id::Id;
use super::message::{Message, Reason, Timer};
use super::settings::{SEGMENT_MAX, Settings};
use faultline_protocol::prelude::*;
use std::collections::VecDeque;
use std::ops::Range;

/// Leaf's target lifetime for a segment.
const TARGET_LIFETIME: Span = Span::seconds(15 * 60);
/// How long requests wait for a segment that is being fetched.
const FETCH_WAIT: Span = Span::millis(10);

#[derive(Clone, Serialize)]
pub struct SegmentGenerator {
    #[serde(skip)]
    settings: Settings,
    /// The rest of the current segment, and its original length.
    current: Range<u64>,
    current_length: u64,
    spare: Option<Range<u64>>,
    is_fetching: bool,
    /// The latest segment's length and arrival time. Leaf does not time the first segment.
    fetched: Option<(u32, Option<WallTime>)>,
    /// Requests waiting for a segment, with their senders.
    queue: VecDeque<(NodeId, u32)>,
}

/// The next segment's length, given how long the previous one lasted.
pub fn next_length(length: u32, lasted: Span, least: u32) -> u32 {
    match lasted {
        _ if lasted < TARGET_LIFETIME && length * 2 <= SEGMENT_MAX => length * 2,
        _ if lasted >= TARGET_LIFETIME.times(2) && length / 2 >= least => length / 2,
        _ => length,
    }
}

impl SegmentGenerator {
    /// How many IDs it can issue without the database.
    pub fn left(&self) -> u64 {
        [&self.current].into_iter().chain(&self.spare).map(|ids| ids.end - ids.start).sum()
    }

    /// The whole segment in use.
    pub(super) fn segment(&self) -> Option<Range<u64>> {
        (self.current_length > 0).then(|| self.current.end - self.current_length..self.current.end)
    }

    pub(super) fn spare(&self) -> Option<&Range<u64>> {
        self.spare.as_ref()
    }

    fn fetch(&mut self, turn: &mut Turn<Self>) {
        let length = match self.fetched {
            Some((length, Some(at))) => next_length(length, turn.wall().since(at), self.settings.segment),
            _ => self.settings.segment,
        };
        self.is_fetching = true;
        turn.send_connected(self.settings.store(), Message::Reserve { length });
    }

    fn take(&mut self, turn: &mut Turn<Self>) -> Option<u64> {
        if self.current.is_empty()
            && let Some(spare) = self.spare.take()
        {
            self.current_length = spare.end - spare.start;
            self.current = spare;
        }
        let runs_low = self.current.is_empty() || 10 * self.left() < 9 * self.current_length;
        if runs_low && self.spare.is_none() && !self.is_fetching {
            self.fetch(turn);
        }
        self.current.next()
    }

    fn on_request(&mut self, client: NodeId, request: u32, turn: &mut Turn<Self>) {
        if let Some(id) = self.take(turn) {
            return turn.send(client, Message::Issued { request, id: Id::Counted(id) });
        }
        if self.queue.is_empty() {
            turn.set(Timer::SegmentWait, FETCH_WAIT);
        }
        self.queue.push_back((client, request));
    }

    fn on_segment(&mut self, ids: Range<u64>, turn: &mut Turn<Self>) {
        self.is_fetching = false;
        self.fetched = Some(((ids.end - ids.start) as u32, self.fetched.map(|_| turn.wall())));
        self.spare = Some(ids);
        for (client, request) in self.stop_waiting(turn) {
            self.on_request(client, request, turn);
        }
    }

    fn stop_waiting(&mut self, turn: &mut Turn<Self>) -> VecDeque<(NodeId, u32)> {
        if !self.queue.is_empty() {
            turn.cancel(Timer::SegmentWait);
        }
        std::mem::take(&mut self.queue)
    }
}

fn refuse(waiting: VecDeque<(NodeId, u32)>, turn: &mut Turn<SegmentGenerator>) {
    for (client, request) in waiting {
        turn.send(client, Message::Refused { request, reason: Reason::NoSegment });
    }
}

impl Role for SegmentGenerator {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(&settings: &Settings, _turn: &mut Turn<Self>) -> Self {
        let current = 0..0;
        let queue = VecDeque::new();
        SegmentGenerator { settings, current, current_length: 0, spare: None, is_fetching: false, fetched: None, queue }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Next { request } => self.on_request(from, *request, turn),
            Message::Segment { ids } if self.is_fetching => self.on_segment(ids.clone(), turn),
            _ => {}
        }
    }

    fn fire(&mut self, _timer: &Timer, turn: &mut Turn<Self>) {
        refuse(std::mem::take(&mut self.queue), turn);
    }

    /// The fetch has failed. The next request tries again.
    fn disconnected(&mut self, _peer: NodeId, turn: &mut Turn<Self>) {
        self.is_fetching = false;
        refuse(self.stop_waiting(turn), turn);
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.queue.is_empty() {
            NodeStatus::new("Ready", "就绪", StatusKind::Idle)
        } else {
            NodeStatus::new("Waiting", "等待号段", StatusKind::Waiting)
        }
    }
}
