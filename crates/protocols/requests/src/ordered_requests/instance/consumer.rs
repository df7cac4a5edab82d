//! The consumer: partition ownership and offset commits.
//!
//! A partition is always released the same way: running steps are finished and committed, and the
//! rest are left to the next owner. Only then does a Kafka consumer rejoin, or a RocketMQ consumer unlock.

use super::super::message::{BrokerMessage, Message, Step, Timer};
use super::super::settings::{FRONT, Mistake, Settings, Strategy};
use super::Instance;
use super::workers::{Job, Origin, Workers};
use faultline_components::broker::partitioned::{Partition, locks};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::ops::Range;

#[derive(Clone, Serialize)]
pub struct Consumer {
    #[serde(skip)]
    settings: Settings,
    membership: Membership,
    generation: u32,
    assigned: Range<Partition>,
    reading: SortedMap<Partition, Reading>,
    /// Whether a lock request is outstanding.
    is_locking: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
enum Membership {
    Disconnected,
    /// It rejoins after releasing all its partitions.
    Rejoining,
    Joining,
    Member,
}

#[derive(Clone, Default, Serialize)]
struct Reading {
    /// The delivered but unfinished offsets, and the next offset to deliver.
    unfinished: SortedSet<u32>,
    next: u32,
    /// With queue locks: the local expiry of this lock.
    trusted_until: Option<LocalTime>,
    is_given_up: bool,
}

fn send_to_broker(message: BrokerMessage, turn: &mut Turn<Instance>) {
    turn.send_connected(FRONT, Message::Broker(message));
}

impl Consumer {
    pub fn new(settings: Settings) -> Consumer {
        Consumer {
            settings,
            membership: Membership::Disconnected,
            generation: 0,
            assigned: 0..0,
            reading: SortedMap::new(),
            is_locking: false,
        }
    }

    fn has_locks(&self) -> bool {
        self.settings.strategy == Strategy::LockedQueue
    }

    pub fn report(&mut self, turn: &mut Turn<Instance>) {
        match self.membership {
            Membership::Disconnected => self.membership = Membership::Rejoining,
            Membership::Joining => {}
            _ if self.has_locks() => self.lock(turn),
            _ => send_to_broker(BrokerMessage::Heartbeat { generation: self.generation }, turn),
        }
        turn.set(Timer::Report, if self.has_locks() { locks::RENEWED } else { self.settings.heartbeat });
    }

    pub fn disconnected(&mut self) {
        self.membership = Membership::Disconnected;
        self.is_locking = false;
    }

    pub fn receive(&mut self, message: &BrokerMessage, workers: &mut Workers, turn: &mut Turn<Instance>) {
        match (message, self.membership) {
            (BrokerMessage::Assigned { generation, partitions }, Membership::Joining | Membership::Member) => {
                self.on_assigned(*generation, partitions.clone(), turn)
            }
            (BrokerMessage::Refused(_), Membership::Member) => self.membership = Membership::Rejoining,
            (BrokerMessage::Locked { acquired, renewed }, _) => self.on_locked(acquired, renewed, turn.now()),
            (&BrokerMessage::Deliver { body, partition, offset }, _) => {
                self.on_delivered(body, partition, offset, workers)
            }
            _ => {}
        }
    }

    fn on_assigned(&mut self, generation: u32, partitions: Range<Partition>, turn: &mut Turn<Instance>) {
        self.membership = Membership::Member;
        self.generation = generation;
        self.assigned = partitions.clone();
        if self.has_locks() {
            return self.lock(turn);
        }
        for partition in partitions {
            self.reading.entry(partition).or_default();
        }
    }

    fn lock(&mut self, turn: &mut Turn<Instance>) {
        if !std::mem::replace(&mut self.is_locking, true) {
            let acquire = self.assigned.clone().filter(|queue| !self.reading.contains_key(queue)).collect();
            send_to_broker(BrokerMessage::Lock { acquire, renew: self.reading.keys().copied().collect() }, turn);
        }
    }

    fn on_locked(&mut self, acquired: &[Partition], renewed: &[Partition], now: LocalTime) {
        self.is_locking = false;
        let trusted_until = Some(now.after(locks::TRUSTED));
        for queue in acquired {
            self.reading.insert(*queue, Reading { trusted_until, ..Reading::default() });
        }
        for (_, reading) in self.reading.iter_mut().filter(|(queue, _)| renewed.contains(queue)) {
            reading.trusted_until = trusted_until;
        }
    }

    fn on_delivered(&mut self, step: Step, partition: Partition, offset: u32, workers: &mut Workers) {
        let Some(reading) = self.reading.get_mut(&partition).filter(|reading| offset >= reading.next) else { return };
        reading.unfinished.insert(offset);
        reading.next = offset + 1;
        workers.enqueue(step, Some(Origin { partition, offset, generation: self.generation }));
    }

    /// A committed offset covers all earlier ones, so it must not pass the lowest unfinished offset.
    pub fn finished(&mut self, job: &Job, turn: &mut Turn<Instance>) {
        let Some(Origin { partition, offset: finished, .. }) = job.origin else { return };
        let Some(reading) = self.reading.get_mut(&partition) else { return };
        reading.unfinished.remove(&finished);
        let offset = match self.settings.mistake {
            Mistake::CommitHighest => finished + 1,
            _ => reading.unfinished.first().copied().unwrap_or(reading.next),
        };
        if offset > finished {
            send_to_broker(
                BrokerMessage::Commit { partition, offset, generation: (!self.has_locks()).then_some(self.generation) },
                turn,
            );
        }
    }

    pub fn hand_over(&mut self, workers: &mut Workers, turn: &mut Turn<Instance>) {
        let mut queues = Vec::new();
        for (partition, reading) in self.reading.iter_mut() {
            reading.is_given_up |= self.membership != Membership::Member
                || !self.assigned.contains(partition)
                || reading.trusted_until.is_some_and(|until| until < turn.now());
            if reading.is_given_up && workers.abandon(*partition) {
                queues.push(*partition);
            }
        }
        self.reading.retain(|partition, _| !queues.contains(partition));
        if self.has_locks() && !queues.is_empty() {
            send_to_broker(BrokerMessage::Unlock { queues }, turn);
        }
        if self.membership == Membership::Rejoining && self.reading.is_empty() {
            self.membership = Membership::Joining;
            send_to_broker(BrokerMessage::Join, turn);
        }
    }
}
