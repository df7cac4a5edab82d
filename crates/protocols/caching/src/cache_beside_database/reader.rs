//! The cache-aside read path, common to all strategies. A reader's requests run concurrently.

use super::message::{Call, Message, Row, Timer};
use super::operations::READ;
use super::settings::{Local, Settings, Sharing};
use faultline_protocol::prelude::*;

/// The retry delay of a reader that did not get the lease.
const WAIT: Span = Span::millis(10);
/// After this many retries, it queries the database without filling the cache.
const WAITS_MAX: u8 = 3;

/// A process that serves reads.
#[derive(Clone, Serialize)]
pub struct Reader {
    #[serde(skip)]
    pub(super) settings: Settings,
    /// The cache server that it uses.
    pub(super) cache: NodeId,
    reads_left: u8,
    last_call: Call,
    pub(super) pending: Vec<Read>,
    /// Completed requests in order, each with the price returned.
    pub(super) answered: Vec<(Request, u32)>,
    /// The client-side cache.
    pub(super) local: Option<Row>,
}

/// A read request, with what the user already knew when making it.
#[derive(Clone, Copy, Serialize)]
pub(super) struct Request {
    pub call: Call,
    /// The price that the user has just saved.
    pub saved: Option<u32>,
    /// The number of responses that this reader had already returned.
    pub answers_before: u32,
}

#[derive(Clone, Serialize)]
pub(super) struct Read {
    pub request: Request,
    stage: Stage,
    waits: u8,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
enum Stage {
    /// An invalidation removes the placeholder.
    Asking {
        has_placeholder: bool,
    },
    Waiting,
    Loading {
        fills: bool,
        token: Option<u64>,
        is_shared: bool,
    },
    /// Coalesced with another read's query.
    Joined(Call),
}

impl Reader {
    /// Whether the read is coalesced with another read's query.
    pub(super) fn has_joined(&self, call: Call) -> bool {
        self.pending.iter().any(|read| read.request.call == call && matches!(read.stage, Stage::Joined(_)))
    }

    fn read_on_schedule(&mut self, turn: &mut Turn<Reader>) {
        self.begin(None, turn);
        self.reads_left = self.reads_left.saturating_sub(1);
        if self.reads_left > 0 {
            turn.set(Timer::Read, self.settings.every);
        }
    }

    fn begin(&mut self, saved: Option<u32>, turn: &mut Turn<Reader>) {
        self.last_call += 1;
        let request = Request { call: self.last_call, saved, answers_before: self.answered.len() as u32 };
        if let Some(row) = self.local {
            return self.answered.push((request, row.price));
        }
        self.pending.push(Read { request, stage: Stage::Asking { has_placeholder: true }, waits: 0 });
        turn.send(self.cache, Message::Get { call: request.call });
    }

    fn reload(&mut self, saved: u32, turn: &mut Turn<Reader>) {
        for read in &mut self.pending {
            if let Stage::Loading { is_shared, .. } = &mut read.stage {
                *is_shared &= self.settings.sharing != Sharing::UntilWrite;
            }
        }
        self.begin(Some(saved), turn);
    }

    /// The read that is waiting for this response from the cache.
    fn awaiting_cache(&mut self, call: Call) -> Option<&mut Read> {
        self.pending.iter_mut().find(|read| read.request.call == call && matches!(read.stage, Stage::Asking { .. }))
    }

    fn hit(&mut self, call: Call, row: Row) {
        let Some(&mut Read { stage, .. }) = self.awaiting_cache(call) else { return };
        match (self.settings.local, stage) {
            (Local::On, _) | (Local::Placeholder, Stage::Asking { has_placeholder: true }) => self.local = Some(row),
            _ => {}
        }
        self.complete(call, row);
    }

    fn load(&mut self, call: Call, fills: bool, token: Option<u64>, is_marked: bool, turn: &mut Turn<Reader>) {
        let shared = self.pending.iter().find(|read| matches!(read.stage, Stage::Loading { is_shared: true, .. }));
        let shared = shared.map(|read| read.request.call);
        let settings = self.settings;
        let Some(read) = self.awaiting_cache(call) else { return };
        if let Some(other) = shared {
            read.stage = Stage::Joined(other);
            return;
        }
        read.stage = Stage::Loading { fills, token, is_shared: settings.sharing != Sharing::Off };
        turn.send(settings.replica().filter(|_| !is_marked).unwrap_or(settings.database()), Message::Load { call });
    }

    fn wait(&mut self, call: Call, is_marked: bool, turn: &mut Turn<Reader>) {
        let Some(read) = self.awaiting_cache(call) else { return };
        if read.waits == WAITS_MAX {
            return self.load(call, false, None, is_marked, turn);
        }
        read.stage = Stage::Waiting;
        read.waits += 1;
        turn.set(Timer::AskAgain, WAIT);
    }

    fn retry(&mut self, turn: &mut Turn<Reader>) {
        for read in self.pending.iter_mut().filter(|read| read.stage == Stage::Waiting) {
            read.stage = Stage::Asking { has_placeholder: true };
            turn.send(self.cache, Message::Get { call: read.request.call });
        }
    }

    fn loaded(&mut self, call: Call, row: Row, turn: &mut Turn<Reader>) {
        let read = self.pending.iter().find(|read| read.request.call == call);
        let Some(&Read { stage: Stage::Loading { fills, token, .. }, .. }) = read else { return };
        if fills {
            turn.send(self.cache, Message::Fill { row, call, token });
        }
        self.complete(call, row);
    }

    /// Completes a read and all reads coalesced with it.
    fn complete(&mut self, call: Call, row: Row) {
        let done = self.pending.extract_if(.., |read| read.request.call == call || read.stage == Stage::Joined(call));
        self.answered.extend(done.map(|read| (read.request, row.price)));
    }

    fn invalidate(&mut self) {
        self.local = None;
        for read in &mut self.pending {
            if let Stage::Asking { has_placeholder } = &mut read.stage {
                *has_placeholder = false;
            }
        }
    }
}

impl Role for Reader {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Reader>) -> Reader {
        let mut reader = Reader {
            settings: *settings,
            cache: settings.cache(),
            reads_left: settings.reads,
            // Keeps request IDs unique across restarts.
            last_call: turn.now().as_micros() << 8,
            pending: Vec::new(),
            answered: Vec::new(),
            local: None,
        };
        let stagger = settings.every.as_micros() * u64::from(turn.me().0) / u64::from(settings.readers);
        match Span::micros(settings.read_at.as_micros() + stagger) {
            _ if settings.reads == 0 || settings.is_sandbox => {}
            Span::ZERO => reader.read_on_schedule(turn),
            later => turn.set(Timer::Read, later),
        }
        reader
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Reader>) {
        match *message {
            Message::Hit { row, call } => self.hit(call, row),
            Message::Miss { call, token, is_marked } => self.load(call, true, token, is_marked, turn),
            Message::Wait { call, is_marked } => self.wait(call, is_marked, turn),
            Message::Loaded { row, call } => self.loaded(call, row, turn),
            Message::Reload { price } => self.reload(price, turn),
            Message::Invalidate => self.invalidate(),
            Message::Switch => {
                // The new server is not tracking this reader's local cache.
                self.invalidate();
                self.cache = from;
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Reader>) {
        match timer {
            Timer::AskAgain => self.retry(turn),
            _ => self.read_on_schedule(turn),
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Reader>) -> bool {
        let reads = key == READ && self.settings.is_sandbox;
        if reads {
            self.begin(None, turn);
        }
        reads
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        // A read whose message was dropped never ends, so a sandbox shows only the latest read.
        let shown = self.pending.last().filter(|read| !self.settings.is_sandbox || read.request.call == self.last_call);
        match (shown.map(|read| read.stage), self.answered.last()) {
            (Some(Stage::Asking { .. }), _) => NodeStatus::new("Reading", "读缓存", StatusKind::Busy),
            (Some(Stage::Loading { .. }), _) => NodeStatus::new("Loading", "回源中", StatusKind::Busy),
            (Some(Stage::Waiting | Stage::Joined(_)), _) => NodeStatus::new("Waiting", "等待中", StatusKind::Waiting),
            (None, Some(_)) => NodeStatus::new("Done", "已完成", StatusKind::Idle),
            (None, None) => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
        }
    }
}
