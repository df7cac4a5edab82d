//! A service instance, whose threads take steps from the router or the broker and write them to the
//! database.

mod consumer;
pub mod workers;

use super::message::{Message, Timer};
use super::settings::{FRONT, Settings, place};
use consumer::Consumer;
use faultline_components::redis::message::Message as Redis;
use faultline_components::store;
use faultline_protocol::prelude::*;
use workers::{Job, Workers};

/// The custom fault that brings a standby instance online.
pub const JOIN: &str = "join";

const RECONNECT_AFTER: Span = Span::seconds(1);

#[derive(Clone, Serialize)]
pub struct Instance {
    #[serde(skip)]
    settings: Settings,
    source: Source,
    workers: Workers,
}

/// The source of an instance's steps.
#[derive(Clone, Serialize)]
enum Source {
    /// It has not joined.
    None,
    Router,
    Broker(Consumer),
}

impl Instance {
    pub fn jobs(&self) -> &[Job] {
        self.workers.jobs()
    }

    fn join(&mut self, turn: &mut Turn<Instance>) {
        self.source = match self.settings.ownership() {
            Some(_) => Source::Broker(Consumer::new(self.settings)),
            None => Source::Router,
        };
        self.report(turn);
    }

    fn report(&mut self, turn: &mut Turn<Instance>) {
        match &mut self.source {
            Source::Broker(consumer) => consumer.report(turn),
            _ => turn.send_connected(FRONT, Message::Register),
        }
    }

    /// Runs after every event: acknowledges finished jobs, releases revoked partitions and dispatches queued jobs.
    fn advance(&mut self, turn: &mut Turn<Instance>) {
        for job in self.workers.take_ended() {
            match &mut self.source {
                Source::Broker(consumer) => consumer.finished(&job, turn),
                _ if self.settings.drains => turn.send_connected(FRONT, Message::Done(job.step)),
                _ => {}
            }
        }
        if let Source::Broker(consumer) = &mut self.source {
            consumer.hand_over(&mut self.workers, turn);
        }
        self.workers.dispatch(turn);
    }
}

impl Role for Instance {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Instance>) -> Instance {
        let mut instance = Instance { settings: *settings, source: Source::None, workers: Workers::new(*settings) };
        if place(turn.me()) < settings.instances {
            instance.join(turn);
            instance.advance(turn);
        }
        instance
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Instance>) {
        match (message, &mut self.source) {
            (Message::Do(step), _) => self.workers.enqueue(*step, None),
            (Message::Broker(message), Source::Broker(consumer)) => consumer.receive(message, &mut self.workers, turn),
            (Message::Store(store::Message::Response { call, response }), _) => {
                self.workers.written(call.job, response, turn)
            }
            (Message::Redis(Redis::Response { number, reply }), _) => self.workers.lock_answered(*number, reply, turn),
            _ => {}
        }
        self.advance(turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Instance>) {
        match *timer {
            Timer::Work { job, .. } => self.workers.worked(job, turn),
            Timer::Retry { job } => self.workers.retry(job, turn),
            Timer::Report => self.report(turn),
        }
        self.advance(turn);
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Instance>) {
        match &mut self.source {
            _ if peer != FRONT => self.workers.store_lost(turn),
            Source::Broker(consumer) => consumer.disconnected(),
            Source::Router => turn.set(Timer::Report, RECONNECT_AFTER),
            Source::None => {}
        }
        self.advance(turn);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Instance>) -> bool {
        let joins = key == JOIN && matches!(self.source, Source::None);
        if joins {
            self.join(turn);
            self.advance(turn);
        }
        joins
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match (self.jobs().len(), &self.source) {
            (0, Source::None) => NodeStatus::new("Standby", "未加入", StatusKind::Idle),
            (0, _) => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            _ => NodeStatus::new("Working", "处理中", StatusKind::Busy),
        }
    }
}
