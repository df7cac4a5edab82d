//! Membership changes, which are ordinary commands that take effect α slots later.

use super::super::log::Command;
use super::super::message::Message;
use super::super::settings::Mistake;
use super::{Server, ServerState};
use faultline_components::consensus::voters::{nodes, set};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

impl Server {
    /// Proposes a configuration, and returns whether it could: one change at a time.
    pub(super) fn change_members(&mut self, members: NodeSet, turn: &mut Turn<Server>) -> bool {
        let can_begin = members != 0 && self.leadership().is_some() && !self.is_changing();
        if can_begin {
            self.enqueue(Command::Members(members), turn);
        }
        can_begin
    }

    /// Whether a change is not yet chosen or not yet in effect.
    fn is_changing(&self) -> bool {
        let is_change = |command: &Command| matches!(command, Command::Members(_));
        let open = self.written.accepted.iter().filter(|(slot, _)| **slot > self.applied);
        let is_open = open.map(|(_, proposal)| &proposal.command).any(is_change);
        let is_queued = self.leadership().is_some_and(|leadership| leadership.queue.iter().any(is_change));
        is_open || is_queued || self.groups.next_change(self.applied).is_some()
    }

    /// The slot at which a change chosen in `slot` takes effect.
    pub(super) fn effective_from(&self, slot: u32) -> u32 {
        slot + if self.is(Mistake::ChangeAtOnce) { 1 } else { self.settings.window }
    }

    /// Whether it votes in the current or the next configuration.
    pub fn has_vote(&self, me: NodeId) -> bool {
        self.voters().groups.iter().any(|group| group & set(me) != 0)
    }

    /// Sends Prepare to new members, which may have accepted another leader's proposals.
    pub(super) fn prepare_new_members(&mut self, turn: &mut Turn<Server>) {
        let Some(leadership) = self.leadership().filter(|_| !self.has_promises()) else { return };
        let number = leadership.number;
        let first = leadership.next;
        let all = self.voters().groups.into_iter().fold(0, |all, group| all | group);
        nodes(all & !leadership.promised).for_each(|server| turn.send(server, Message::Prepare { number, first }));
    }

    /// An idle leader fills slots with no-ops until the change takes effect.
    pub(super) fn finish_change(&mut self, turn: &mut Turn<Server>) {
        self.prepare_new_members(turn);
        let (Some(from), next) = (self.groups.next_change(self.applied), self.next()) else { return };
        if let ServerState::Leader(leadership) = &mut self.state
            && leadership.queue.is_empty()
        {
            leadership.queue.extend((next..from).map(|_| Command::Nothing));
            self.fill_slots(turn);
        }
    }
}
