//! Half messages: hidden until resolved, checked periodically, and parked when check-backs run out.

use super::message::{Message, Timer};
use super::server::Server;
use super::{Body, Half, Offset, Record, Topic};
use crate::Carries;
use faultline_protocol::prelude::*;

impl<M: Carries<Message<B>>, B: Body> Server<M, B> {
    /// Stores a half message, hidden from consumers.
    pub(super) fn store_half(&mut self, from: NodeId, topic: Topic, body: B, turn: &mut Turn<Self>) {
        let offset = self.log.next();
        let subject = body.subject();
        let leaked = self.setup.checking.shows_halves.then(|| body.clone());
        let half = Half { topic, body, checks: 0, born: turn.wall() };
        self.append(Record::AppendHalf { offset, half, replaces: None }, turn);
        self.flush(turn);
        turn.send(from, M::carrying(Message::HalfStored { subject, half: offset }));
        if let Some(body) = leaked {
            self.append(Record::Append { offset: self.log.next(), topic, body }, turn);
            self.flush(turn);
            self.deliver(turn);
        }
        self.schedule_scan(turn);
    }

    /// Commit copies the message to its topic and then resolves the half message, even if it was already resolved.
    /// Rollback only resolves it. Unknown changes nothing.
    pub(super) fn end_transaction(&mut self, offset: Offset, outcome: Option<Outcome>, turn: &mut Turn<Self>) {
        let (Some(half), Some(outcome)) = (self.log.half(offset), outcome) else { return };
        let Some(offset) = self.resolved_by_end(offset, half, turn) else { return };
        let topic = half.topic;
        let body = half.body.clone();
        let subject = half.body.subject();
        if outcome == Outcome::Commit {
            self.append(Record::Append { offset: self.log.next(), topic, body }, turn);
            self.flush(turn);
        }
        self.append(Record::Operation { subject, half: offset, outcome }, turn);
        self.flush(turn);
        self.deliver(turn);
    }

    /// The half message that a commit or rollback resolves, or `None` if it is rejected. This is `offset`, unless the
    /// message has its own immunity time and the outcome is the producer's own, not a check-back response.
    fn resolved_by_end(&self, offset: Offset, half: &Half<B>, turn: &Turn<Self>) -> Option<Offset> {
        let checking = self.setup.checking;
        let Some(immunity) = checking.message_immunity.filter(|_| half.checks == 0) else { return Some(offset) };
        let age = turn.wall().since(half.born);
        // `EndTransactionProcessor.rejectCommitOrRollback`: too late, so a check-back must decide.
        if age > immunity.max(checking.immune_for) {
            return None;
        }
        // `checkPrepareQueueOffset`: a scan matches the copy with its original only while the message is immune.
        let is_matched = age + self.until_next_scan(turn) < immunity;
        let is_copy = |copy: &Half<B>| is_matched && copy.born == half.born && copy.body == half.body;
        Some(self.log.halves().find(|(_, copy)| is_copy(copy)).map_or(offset, |(copy, _)| copy))
    }

    /// Scans unresolved half messages up to the first that is too young. Each is parked at the check limit, or else
    /// re-appended and checked with a live producer. One within its own immunity time is re-appended without a
    /// check-back, which still counts as a check.
    pub(super) fn scan_halves(&mut self, turn: &mut Turn<Self>) {
        let checking = self.setup.checking;
        let unresolved: Vec<(Offset, Half<B>)> =
            self.log.halves().map(|(offset, half)| (offset, half.clone())).collect();
        for (offset, half) in unresolved {
            let subject = half.body.subject();
            if half.checks >= checking.checks_max {
                self.append(Record::Park { subject, half: offset }, turn);
                self.flush(turn);
                continue;
            }
            let age = turn.wall().since(half.born);
            if checking.message_immunity.is_none() && age <= checking.immune_for {
                break;
            }
            let reappended = self.log.next();
            let body = half.body.clone();
            let half = Half { checks: half.checks + 1, ..half };
            self.append(Record::AppendHalf { offset: reappended, half, replaces: Some(offset) }, turn);
            self.flush(turn);
            let is_immune = checking.message_immunity.is_some_and(|immunity| age < immunity);
            if !is_immune && let Some(producer) = self.next_producer() {
                turn.send(producer, M::carrying(Message::CheckBack { half: reappended, body }));
            }
        }
        self.schedule_scan(turn);
    }

    /// Round robin, starting with the second producer, like RocketMQ's counter.
    fn next_producer(&mut self) -> Option<NodeId> {
        self.asked = self.asked.wrapping_add(1);
        let producer_count = self.producers.len().max(1) as u32;
        self.producers.iter().nth((self.asked % producer_count) as usize).copied()
    }

    /// Schedules the next scan, at fixed intervals from the broker's start, while half messages remain.
    pub(super) fn schedule_scan(&self, turn: &mut Turn<Self>) {
        if self.log.halves().next().is_some() {
            turn.set(Timer::CheckHalves, self.until_next_scan(turn));
        }
    }

    fn until_next_scan(&self, turn: &Turn<Self>) -> Span {
        let interval = self.setup.checking.interval.as_micros().max(1);
        Span::micros(interval - turn.now().since(self.started).as_micros() % interval)
    }

    /// Whether half messages carry their own immunity time.
    pub fn has_message_immunity(&self) -> bool {
        self.setup.checking.message_immunity.is_some()
    }
}
