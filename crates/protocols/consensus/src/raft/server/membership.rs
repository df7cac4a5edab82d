//! Cluster membership changes. Each step is a configuration entry, which takes effect as soon as it is appended.

use super::super::log::Command;
use super::super::settings::ChangeOfMembers;
use super::{RaftState, Server};
use faultline_components::consensus::voters::{nodes, numbered, set};
use faultline_components::consensus::{Members, MembershipChange};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

impl Server {
    /// Makes servers `first` to `last` the target voters. Returns whether the request was accepted.
    pub(super) fn change_members(&mut self, first: u32, last: u32, turn: &mut Turn<Server>) -> bool {
        let wanted = numbered(first, last, self.settings.servers);
        let RaftState::Leader(leadership) = &mut self.state else { return false };
        leadership.wanted = Some(wanted).filter(|wanted| *wanted != 0);
        self.advance_membership_change(turn);
        wanted != 0
    }

    /// Proposes the next configuration once the previous one is committed.
    pub(super) fn advance_membership_change(&mut self, turn: &mut Turn<Server>) {
        if self.leadership().is_none() || self.changed_at > self.commit {
            return;
        }
        let members = self.members;
        if self.changed_at > 0 && (members.voters | members.outgoing) & set(turn.me()) == 0 {
            // The entry that removes this leader is committed.
            return self.become_follower(None, turn);
        }
        let may_begin = self.has_committed_in_term() || !self.settings.own_entry_first;
        let wanted = self.leadership().and_then(|leadership| leadership.wanted).filter(|_| may_begin);
        if let Some(next) = wanted.and_then(|wanted| self.next_configuration(wanted)) {
            self.propose(Command::Members(next), turn);
        }
    }

    /// `None` if the change is complete, or a learner is still catching up.
    fn next_configuration(&self, wanted: NodeSet) -> Option<Members> {
        let members = self.members;
        if members.is_joint() {
            return members.settled().ok();
        }
        let new = wanted & !members.voters;
        let last = self.written.log.last().index;
        let is_caught_up = |server: &NodeId| {
            let follower = self.leadership().and_then(|leadership| leadership.followers.get(server));
            follower.is_some_and(|follower| follower.progress.matched >= last)
        };
        if self.settings.learners && new != 0 {
            let new_learners: Vec<MembershipChange> =
                nodes(new & !members.learners).map(MembershipChange::Learn).collect();
            if !new_learners.is_empty() {
                return members.changed(&new_learners).ok();
            }
            if !nodes(new).all(|server| is_caught_up(&server)) {
                return None;
            }
        }
        let mut changes = nodes(new)
            .map(MembershipChange::Vote)
            .chain(nodes(members.voters & !wanted).map(MembershipChange::Leave))
            .peekable();
        changes.peek()?;
        match self.settings.change {
            ChangeOfMembers::OneByOne => members.changed(&[changes.next()?]).ok(),
            ChangeOfMembers::Joint => members.joint(&changes.collect::<Vec<_>>()).ok(),
            ChangeOfMembers::AtOnce => Some(Members::of(wanted)),
        }
    }
}
