//! The broker's log and the state derived from it: queued, half, parked and dead-lettered messages.

use super::{Body, Topic};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{GrowingMap, SortedMap};
use std::collections::VecDeque;

/// A message's offset in the log, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Offset(pub u32);

/// Events about a message are identified by its offset, counted from 1.
impl About for Offset {
    fn subject(&self) -> Subject {
        Subject(self.0 + 1)
    }
}

/// A message that waits in its topic until it is consumed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry<B> {
    pub topic: Topic,
    pub body: B,
    /// The number of failed consumption attempts.
    pub failures: u8,
    /// The next retry time on the broker's wall clock; none if it is due now.
    pub due: Option<WallTime>,
}

/// A half message without a record in the operation topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Half<B> {
    pub topic: Topic,
    pub body: B,
    /// The number of check-backs so far.
    pub checks: u8,
    /// When it was first stored, by the broker's wall clock.
    pub born: WallTime,
}

impl<B: Body> About for Half<B> {
    fn subject(&self) -> Subject {
        self.body.subject()
    }
}

/// How a half message was resolved.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum End {
    Resolved(Outcome),
    /// It was checked and re-appended.
    Reappended,
    /// It reached the check-back limit.
    Parked,
}

/// A resolved half message, which stays in the append-only log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Resolved<B> {
    pub half: Half<B>,
    pub end: End,
}

/// A log record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record<B: Body> {
    /// A message appended to a topic in the broker's log.
    #[word("append", "追加", "追加到某个主题的消息，记录在消息队列的日志中。")]
    #[about(body)]
    Append { offset: Offset, topic: Topic, body: B },
    /// The consumer's progress; if it is lost, messages are redelivered.
    ///
    /// Never forced.
    #[word("progress", "消费进度", "消费进度；该记录丢失会导致消息重复投递。")]
    Progress { subject: Subject, offset: Offset },
    /// A failed message and its next retry time.
    #[word("retry", "重试", "消费失败的消息及其下次投递时间。")]
    Retry { subject: Subject, offset: Offset, due: WallTime },
    /// Retries are exhausted: the message moves to the dead-letter queue for manual handling.
    #[word("dead-letter" = "dead letter", "死信（dead letter）", "重试次数用尽：消息移入死信队列，等待人工处理。")]
    DeadLetter { subject: Subject, offset: Offset },
    /// A half message appended to the half topic, or re-appended for a check-back.
    ///
    /// `replaces` is the earlier copy, if it is re-appended.
    #[word("append-half" = "append half message", "追加半消息", "首次收到半消息或发起回查时，将其追加到半消息主题。")]
    #[about(half)]
    AppendHalf { offset: Offset, half: Half<B>, replaces: Option<Offset> },
    /// An op topic record: this half message is committed.
    ///
    /// In the op topic: this half message is rolled back. It stays in the log.
    #[commit("op-commit" = "op: commit", "Op：提交", "Op 主题中的记录：这条半消息已提交。")]
    #[abort("op-rollback" = "op: rollback", "Op：回滚", "Op 主题中的记录：这条半消息已回滚，但仍留在日志里。")]
    Operation { subject: Subject, half: Offset, outcome: Outcome },
    /// Check-back attempts are exhausted: the message is moved to a separate topic and is not delivered.
    #[word("park", "停止回查", "回查次数用尽仍没有结果：消息移到专门的主题，不再自动投递。")]
    Park { subject: Subject, half: Offset },
}

/// The broker's durable state. Finished messages are retained for a while, as in real brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Log<B> {
    next: Offset,
    waiting: GrowingMap<Offset, Entry<B>>,
    consumed: VecDeque<(Offset, Entry<B>)>,
    halves: SortedMap<Offset, Half<B>>,
    resolved: SortedMap<Offset, Resolved<B>>,
    dead: Vec<Entry<B>>,
    parked: Vec<Half<B>>,
    /// An index of the waiting and dead messages, and of the unresolved and parked half messages.
    #[serde(skip)]
    kept: GrowingMap<(Subject, Offset), ()>,
}

impl<B> Default for Log<B> {
    fn default() -> Log<B> {
        Log {
            next: Offset(0),
            waiting: GrowingMap::new(),
            consumed: VecDeque::new(),
            halves: SortedMap::new(),
            resolved: SortedMap::new(),
            dead: Vec::new(),
            parked: Vec::new(),
            kept: GrowingMap::new(),
        }
    }
}

impl<B: Body> Log<B> {
    /// The number of consumed messages, and of resolved half messages, retained.
    const RETAINED: usize = 32;

    /// The next offset.
    pub fn next(&self) -> Offset {
        self.next
    }

    /// The unconsumed messages.
    pub fn waiting(&self) -> impl Iterator<Item = (Offset, &Entry<B>)> {
        self.waiting.iter().map(|(offset, entry)| (*offset, entry))
    }

    pub fn entry(&self, offset: Offset) -> Option<&Entry<B>> {
        self.waiting.get(&offset)
    }

    /// Recently consumed messages.
    pub fn consumed(&self) -> impl Iterator<Item = &Entry<B>> {
        self.consumed.iter().map(|(_, entry)| entry)
    }

    /// The half messages without a record in the operation topic.
    pub fn halves(&self) -> impl Iterator<Item = (Offset, &Half<B>)> {
        self.halves.iter().map(|(offset, half)| (*offset, half))
    }

    /// Recently resolved half messages.
    pub fn resolved(&self) -> impl Iterator<Item = &Resolved<B>> {
        self.resolved.values()
    }

    /// The resolution of the half message at an offset, if it is retained.
    pub fn resolved_at(&self, offset: Offset) -> Option<End> {
        self.resolved.get(&offset).map(|resolved| resolved.end)
    }

    /// The half message at an offset, resolved or not, if it is retained.
    pub fn half(&self, offset: Offset) -> Option<&Half<B>> {
        self.halves.get(&offset).or_else(|| self.resolved.get(&offset).map(|resolved| &resolved.half))
    }

    /// The dead-letter queue.
    pub fn dead(&self) -> &[Entry<B>] {
        &self.dead
    }

    /// The half messages that reached the check-back limit.
    pub fn parked(&self) -> &[Half<B>] {
        &self.parked
    }

    /// Whether the log holds a message on this subject for delivery, check-back or manual handling.
    pub fn keeps(&self, subject: Subject) -> bool {
        self.kept.key_from(&(subject, Offset(0))).is_some_and(|(own, _)| *own == subject)
    }

    /// Applies one record.
    pub fn read(&mut self, record: &Record<B>) {
        match record {
            Record::Append { offset, topic, body } => {
                self.advance_past(*offset);
                let entry = Entry { topic: *topic, body: body.clone(), failures: 0, due: None };
                self.waiting.insert(*offset, entry);
                self.kept.insert((body.subject(), *offset), ());
            }
            Record::Progress { offset, .. } => {
                if let Some(entry) = self.waiting.remove(offset) {
                    self.kept.remove(&(entry.body.subject(), *offset));
                    self.consumed.push_back((*offset, entry));
                    if self.consumed.len() > Self::RETAINED {
                        self.consumed.pop_front();
                    }
                }
            }
            Record::Retry { offset, due, .. } => {
                if let Some(entry) = self.waiting.get_mut(offset) {
                    entry.failures = entry.failures.saturating_add(1);
                    entry.due = Some(*due);
                }
            }
            Record::DeadLetter { offset, .. } => self.dead.extend(self.waiting.remove(offset)),
            Record::AppendHalf { offset, half, replaces } => {
                self.advance_past(*offset);
                self.halves.insert(*offset, half.clone());
                self.kept.insert((half.body.subject(), *offset), ());
                if let Some(earlier) = replaces {
                    self.resolve(*earlier, End::Reappended);
                }
            }
            Record::Operation { half, outcome, .. } => self.resolve(*half, End::Resolved(*outcome)),
            Record::Park { half, .. } => {
                self.parked.extend(self.halves.get(half).cloned());
                self.resolve(*half, End::Parked);
            }
        }
    }

    fn advance_past(&mut self, offset: Offset) {
        self.next = self.next.max(Offset(offset.0 + 1));
    }

    /// Resolves a half message. The op topic's view keeps the first resolution; the log has all of them.
    fn resolve(&mut self, offset: Offset, end: End) {
        if let Some(half) = self.halves.remove(&offset) {
            if !matches!(end, End::Parked) {
                self.kept.remove(&(half.body.subject(), offset));
            }
            self.resolved.insert(offset, Resolved { half, end });
            let oldest = self.resolved.first().map(|(oldest, _)| *oldest);
            if let Some(oldest) = oldest.filter(|_| self.resolved.len() > Self::RETAINED) {
                self.resolved.remove(&oldest);
            }
        }
    }
}

impl<B: Body> Durable for Log<B> {
    type Record = Record<B>;

    fn apply(&mut self, record: &Record<B>) {
        self.read(record);
    }
}
