//! The replica role: applies updates locally, and resends its state until every peer acknowledges it.
//!
//! Nothing is sent before it is durable. Otherwise a power loss could make the replica reuse a dot.

use super::history::History;
use super::message::{Cause, Message, Record, Snapshot, Timer};
use super::settings::{Merge, Mistake, Settings, Spread, next_identity};
use super::value::{Item, Name, Update};
use crate::components::causality::VersionVector;
use faultline_protocol::prelude::*;

/// The newest record, which replaces all before it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk(Option<Record>);

impl Disk {
    /// The durable snapshot, if any.
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.0.as_ref().map(|record| &record.snapshot)
    }

    /// The cause of the last write.
    pub(super) fn cause(&self) -> Option<Cause> {
        self.0.as_ref().map(|record| record.cause)
    }
}

impl Durable for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        if self.0.as_ref().is_none_or(|held| held.number < record.number) {
            self.0 = Some(record.clone());
        }
    }
}

/// One replica and its user.
#[derive(Clone, Serialize)]
pub struct Replica {
    #[serde(skip)]
    settings: Settings,
    /// The replica ID in its dots: initially the node's, and a new one after each data loss.
    identity: NodeId,
    snapshot: Snapshot,
    /// The number of its latest record.
    written: u32,
    /// The peers that have not acknowledged all its updates. Sync rounds continue until there are none.
    unconfirmed: Vec<NodeId>,
    /// The due time of the latest scheduled update.
    planned: LocalTime,
    /// Display only: it has refused a sale for lack of quota since its last write.
    #[serde(skip)]
    pub(super) has_refused: bool,
}

impl Role for Replica {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Replica {
        let mut replica = Replica {
            settings: *settings,
            identity: turn.me(),
            snapshot: Snapshot::initial(settings),
            written: 0,
            unconfirmed: Vec::new(),
            planned: turn.now(),
            has_refused: false,
        };
        if let Disk(Some(Record { number, identity, snapshot, .. })) = turn.disk().clone() {
            replica.written = number;
            replica.identity = identity;
            replica.snapshot = snapshot;
            replica.await_peers(settings.peers(turn.me()), turn);
        }
        if !settings.is_sandbox {
            replica.schedule_update(turn);
        }
        replica
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::State(theirs) => {
                self.merge(from, theirs, turn);
                self.respond(from, theirs, turn);
            }
            Message::StateBack(theirs) => self.merge(from, theirs, turn),
            Message::Ack(seen) => self.confirm(from, seen, self.unconfirmed.clone(), turn),
            Message::Operation(made) => {
                self.snapshot.state.update(made.dot.replica, made.update, turn.wall());
                self.snapshot.history.insert(*made);
                self.save(Cause::Merge, turn);
            }
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::User(update) => {
                self.schedule_update(turn);
                self.update(update, turn);
            }
            Timer::Round => self.sync_round(turn),
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let update = match key {
            "add-milk" => Update::Add(Item::Milk),
            "add-eggs" => Update::Add(Item::Eggs),
            "remove-milk" => Update::Remove(Item::Milk),
            "remove-eggs" => Update::Remove(Item::Eggs),
            "like" => Update::Like,
            "sell" => Update::Sell,
            "restock" => Update::Restock,
            "rename" => Update::Rename(Name(turn.me())),
            "reinstall" => return self.reinstall(turn),
            _ => return false,
        };
        self.update(update, turn)
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        if self.unconfirmed.is_empty() {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        } else {
            NodeStatus::new("Syncing", "同步中", StatusKind::Busy)
        }
    }
}

impl Replica {
    /// Its current state, including writes that await fsync.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// The replica ID in its updates' dots.
    pub fn author(&self, me: NodeId) -> NodeId {
        if self.settings.mistake == Mistake::SameIdentity { me } else { self.identity }
    }

    /// Applies a local update if it is allowed. The user sees "saved" once it is durable.
    fn update(&mut self, update: Update, turn: &mut Turn<Self>) -> bool {
        let author = self.author(turn.me());
        let peers = self.settings.peers(turn.me());
        let Snapshot { state, history } = &mut self.snapshot;
        let lacks_quota = self.settings.merge == Merge::Shares && update == Update::Sell && state.share(author) <= 0;
        self.has_refused |= lacks_quota;
        if lacks_quota || !state.value().allows(update) {
            return false;
        }
        state.update(author, update, turn.wall());
        let made = history.record(self.identity, update);
        self.await_peers(peers.clone(), turn);
        self.save(Cause::Update(update), turn);
        if self.settings.spread == Spread::Operations {
            for peer in peers {
                turn.send(peer, Message::Operation(made));
            }
        }
        true
    }

    /// Sends the durable state to every unconfirmed peer or, with gossip, to a random one.
    fn sync_round(&self, turn: &mut Turn<Self>) {
        if self.unconfirmed.is_empty() {
            return;
        }
        turn.set(Timer::Round, self.settings.interval);
        let Some(saved) = turn.disk().snapshot().cloned() else { return };
        let random = turn.draw("peer", &[turn.me().0.into(), turn.now().as_micros()]);
        let count = self.unconfirmed.len() as u64;
        for (index, peer) in (0..).zip(&self.unconfirmed) {
            if self.settings.spread != Spread::Gossip || index == random % count {
                turn.send(*peer, Message::State(saved.clone()));
            }
        }
    }

    /// Merges a peer's state, however stale. New updates are propagated to the other peers.
    fn merge(&mut self, from: NodeId, theirs: &Snapshot, turn: &mut Turn<Self>) {
        let before = self.snapshot.history.clone();
        self.snapshot.state.merge(&theirs.state, self.settings.mistake);
        self.snapshot.history.merge(&theirs.history);
        let has_new_updates = self.snapshot.history != before;
        let unconfirmed = if has_new_updates { self.settings.peers(turn.me()) } else { self.unconfirmed.clone() };
        self.confirm(from, theirs.history.seen(), unconfirmed, turn);
        // Also covers an earlier write that awaits fsync, because the response acknowledges it too.
        if turn.disk().snapshot() != Some(&self.snapshot) {
            self.save(Cause::Merge, turn);
        }
    }

    /// Acknowledges a state, or replies with the merged state if the sender lacks updates.
    fn respond(&self, to: NodeId, theirs: &Snapshot, turn: &mut Turn<Self>) {
        let seen = self.snapshot.history.seen();
        if theirs.history.seen().includes(seen) {
            turn.send(to, Message::Ack(seen.clone()));
        } else {
            turn.send(to, Message::StateBack(self.snapshot.clone()));
        }
    }

    /// Waits for these peers, except `peer` if `seen` covers this replica's history.
    fn confirm(&mut self, peer: NodeId, seen: &VersionVector, mut unconfirmed: Vec<NodeId>, turn: &mut Turn<Self>) {
        if seen.includes(self.snapshot.history.seen()) {
            unconfirmed.retain(|other| *other != peer);
        }
        self.await_peers(unconfirmed, turn);
    }

    /// Starts or stops the sync rounds.
    fn await_peers(&mut self, unconfirmed: Vec<NodeId>, turn: &mut Turn<Self>) {
        if self.settings.spread == Spread::Operations {
            return;
        }
        match (self.unconfirmed.is_empty(), unconfirmed.is_empty()) {
            (true, false) => turn.set(Timer::Round, self.settings.interval),
            (false, true) => turn.cancel(Timer::Round),
            _ => {}
        }
        self.unconfirmed = unconfirmed;
    }

    /// Wipes all data, including its own update counter.
    fn reinstall(&mut self, turn: &mut Turn<Self>) -> bool {
        let Some(identity) = next_identity(self.identity) else { return false };
        self.identity = identity;
        self.snapshot = Snapshot { history: History::after_loss(identity), ..Snapshot::initial(&self.settings) };
        self.await_peers(self.settings.peers(turn.me()), turn);
        self.save(Cause::Blank, turn);
        true
    }

    fn save(&mut self, cause: Cause, turn: &mut Turn<Self>) {
        self.written += 1;
        self.has_refused = false;
        turn.write(Record { cause, number: self.written, identity: self.identity, snapshot: self.snapshot.clone() });
        turn.fsync();
    }

    /// Schedules the user's next update. Updates that fall due while the replica is down are skipped.
    fn schedule_update(&mut self, turn: &mut Turn<Self>) {
        if let Some((due, update)) = self.settings.plan.next(turn.me(), self.settings.replicas, self.planned) {
            self.planned = due;
            turn.set(Timer::User(update), due.since(turn.now()));
        }
    }
}
