//! The read coordinator: queries all N and merges the first R responses. Anti-entropy is a read without a client, which
//! repairs every replica.

use super::super::message::{ClientMessage, Message, RequestId, Timer};
use super::super::settings::{Mistake, ReadRepair};
use super::super::versions::Versions;
use super::{PendingRequest, Server};
use faultline_protocol::prelude::*;

/// A read or repair in progress.
#[derive(Clone, Debug, Serialize)]
pub struct Read {
    pub stage: Stage,
    replicas: Vec<NodeId>,
    stand_ins: Vec<NodeId>,
    /// Each node's response, or the repair sent to it since.
    pub copies: Vec<(NodeId, Versions)>,
}

#[derive(Clone, Debug, Serialize)]
pub enum Stage {
    /// It has fewer than R responses.
    Collecting(PendingRequest),
    /// Blocking read repair: the response waits for these replicas' acknowledgements.
    WritingBack(PendingRequest, Vec<NodeId>),
    /// No client is waiting. Each late response is compared with the others.
    Comparing,
}

impl Read {
    fn merged(&self) -> Versions {
        Versions::merged(self.copies.iter().map(|(_, versions)| versions))
    }

    fn has_all_responses(&self) -> bool {
        self.copies.len() == self.replicas.len() + self.stand_ins.len()
    }
}

impl Server {
    /// The open read or repair with this ID.
    pub fn read(&self, ticket: RequestId) -> Option<&Read> {
        self.reads.get(&ticket)
    }

    pub(super) fn begin_read(&mut self, asker: Option<PendingRequest>, turn: &mut Turn<Self>) {
        let (ticket, replicas) = (self.next_ticket(turn), self.settings.replicas(turn.now()));
        for &replica in &replicas {
            self.send(replica, Message::Fetch { ticket, of_stand_in: false }, turn);
        }
        let stage = asker.map_or(Stage::Comparing, Stage::Collecting);
        self.reads.insert(ticket, Read { stage, replicas, stand_ins: Vec::new(), copies: Vec::new() });
    }

    pub(super) fn on_read_response(
        &mut self,
        ticket: RequestId,
        from: NodeId,
        versions: &Versions,
        turn: &mut Turn<Self>,
    ) {
        let Some(mut read) = self.reads.remove(&ticket) else { return };
        let is_new = read.copies.iter().all(|(server, _)| *server != from);
        if is_new && !matches!(read.stage, Stage::WritingBack(..)) {
            read.copies.push((from, versions.clone()));
        }
        if let Stage::Collecting(asker) = read.stage
            && self.has_quorum(&read)
        {
            let repair = self.settings.read_repair;
            let stale = if repair == ReadRepair::Before { self.repair(ticket, &mut read, turn) } else { Vec::new() };
            if stale.is_empty() {
                self.respond(asker, &read, turn);
                if repair != ReadRepair::After {
                    return turn.cancel(Timer::Silence { ticket });
                }
            }
            read.stage = if stale.is_empty() { Stage::Comparing } else { Stage::WritingBack(asker, stale) };
        }
        if matches!(read.stage, Stage::Comparing) {
            self.repair(ticket, &mut read, turn);
            if read.has_all_responses() {
                return turn.cancel(Timer::Silence { ticket });
            }
        }
        self.reads.insert(ticket, read);
    }

    pub(super) fn on_repair_ack(&mut self, ticket: RequestId, from: NodeId, turn: &mut Turn<Self>) {
        let Some(Read { stage: Stage::WritingBack(asker, stale), .. }) = self.reads.get_mut(&ticket) else { return };
        stale.retain(|replica| *replica != from);
        let asker = *asker;
        if stale.is_empty()
            && let Some(read) = self.reads.remove(&ticket)
        {
            self.respond(asker, &read, turn);
            turn.cancel(Timer::Silence { ticket });
        }
    }

    pub(super) fn on_read_timeout(&mut self, ticket: RequestId, turn: &mut Turn<Self>) {
        let Some(mut read) = self.reads.remove(&ticket) else { return };
        let fallbacks = self.fallbacks(turn);
        match read.stage {
            Stage::Collecting(_) if read.stand_ins.is_empty() && !fallbacks.is_empty() => {
                read.stand_ins = fallbacks.into_iter().take(read.replicas.len() - read.copies.len()).collect();
                for &fallback in &read.stand_ins {
                    self.send(fallback, Message::Fetch { ticket, of_stand_in: true }, turn);
                }
                self.reads.insert(ticket, read);
                turn.set(Timer::Silence { ticket }, self.settings.replica_timeout());
            }
            Stage::Collecting(PendingRequest { client, number })
            | Stage::WritingBack(PendingRequest { client, number }, _) => {
                turn.send(client, Message::Client(ClientMessage::Error { number }));
            }
            Stage::Comparing => {}
        }
    }

    fn has_quorum(&self, read: &Read) -> bool {
        let empty_counts = self.settings.not_found_counts || read.has_all_responses();
        read.copies.iter().filter(|(_, versions)| empty_counts || *versions != Versions::Nothing).count()
            >= self.settings.r.into()
    }

    /// Sends the merged versions to each stale replica, and returns those replicas.
    fn repair(&mut self, ticket: RequestId, read: &mut Read, turn: &mut Turn<Self>) -> Vec<NodeId> {
        let (merged, mut stale) = (read.merged(), Vec::new());
        for (server, versions) in &mut read.copies {
            let differs = match self.settings.mistake {
                Mistake::TimestampDigest => versions.stamp() != merged.stamp(),
                _ => *versions != merged,
            };
            if differs && read.replicas.contains(server) {
                versions.clone_from(&merged);
                stale.push(*server);
                self.send(*server, Message::Repair { ticket, versions: merged.clone() }, turn);
            }
        }
        stale
    }

    fn respond(&self, PendingRequest { client, number }: PendingRequest, read: &Read, turn: &mut Turn<Self>) {
        let merged = read.merged();
        let mut values = merged.values();
        if self.settings.mistake == Mistake::FirstSibling {
            values.truncate(1);
        }
        turn.send(client, Message::Client(ClientMessage::Value { number, values, session: merged.context() }));
    }
}
