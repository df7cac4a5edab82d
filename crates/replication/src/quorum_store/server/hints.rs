//! Hinted handoff: a missed write is stored and replayed until it is acknowledged or expires.

use super::super::disk::{Change, Hint};
use super::super::message::{Message, Timer};
use super::super::settings::Mistake;
use super::super::versions::Versions;
use super::Server;
use faultline_protocol::prelude::*;

/// Bounds of the replay backoff, which equals the hint's age.
const OFFER_AFTER_LEAST: Span = Span::seconds(1);
const OFFER_AFTER_MOST: Span = Span::seconds(5);

impl Server {
    /// The coordinator keeps a hint, unless the replica has been silent for the whole window.
    pub(super) fn on_missed(&mut self, replica: NodeId, versions: &Versions, turn: &mut Turn<Self>) {
        let since = *self.silent_since.entry(replica).or_insert(turn.now());
        // Its own copy is only waiting for a slow disk.
        if replica != turn.me() && turn.now().since(since) < self.settings.hint_window {
            self.keep_hint(replica, versions, turn);
        }
    }

    pub(super) fn keep_hint(&mut self, replica: NodeId, versions: &Versions, turn: &mut Turn<Self>) {
        let earlier = self.state.hints.remove(&replica);
        let versions = Versions::merged(earlier.iter().map(|hint| &hint.versions).chain([versions]));
        self.state.hints.insert(replica, Hint { versions, made: turn.wall() });
        self.due.change = Some(Change::Hinted);
        if earlier.is_none() {
            self.plan_hand_off(replica, turn);
        }
    }

    pub(super) fn plan_hand_off(&self, replica: NodeId, turn: &mut Turn<Self>) {
        if let Some(hint) = self.state.hints.get(&replica) {
            let age = turn.wall().since(hint.made);
            turn.set(self.hand_off_timer(replica), age.clamp(OFFER_AFTER_LEAST, OFFER_AFTER_MOST));
        }
    }

    /// A hint that is older than tombstones get could bring back what was deleted since.
    pub(super) fn hand_off(&mut self, replica: NodeId, turn: &mut Turn<Self>) {
        let Some(hint) = self.state.hints.get(&replica) else { return };
        if turn.wall().since(hint.made) >= self.settings.gc_grace {
            return self.remove_hint(replica, turn);
        }
        self.send(replica, Message::Hint { versions: hint.versions.clone() }, turn);
        self.plan_hand_off(replica, turn);
    }

    pub(super) fn on_hint(&mut self, from: NodeId, versions: &Versions, turn: &mut Turn<Self>) {
        let mut hinted = versions.clone();
        if let (Mistake::RestampedHint, Versions::Last(cell)) = (self.settings.mistake, &mut hinted) {
            cell.stamp = turn.wall();
        }
        self.store(&hinted, turn);
        self.due.when_durable.push((from, Message::Taken { versions: versions.clone() }));
    }

    /// A hint that has grown since it was offered stays.
    pub(super) fn on_taken(&mut self, replica: NodeId, versions: &Versions, turn: &mut Turn<Self>) {
        if self.state.hints.get(&replica).is_some_and(|hint| hint.versions == *versions) {
            self.remove_hint(replica, turn);
        }
    }

    /// Links know it by the number in its replica's name.
    fn hand_off_timer(&self, replica: NodeId) -> Timer {
        Timer::HandOff { number: u32::from(replica.0 + 1).saturating_sub(self.settings.server(0).0.into()), replica }
    }

    fn remove_hint(&mut self, replica: NodeId, turn: &mut Turn<Self>) {
        self.state.hints.remove(&replica);
        self.due.change = Some(Change::HintRemoved);
        turn.cancel(self.hand_off_timer(replica));
    }
}
